package launch

import (
	"archive/zip"
	"bytes"
	"encoding/xml"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// unpackedDownload packs a program that prints its arguments, and returns the folder with the
// archive's files. It checks that time zone, clock and file modes leave no trace in the archive.
func unpackedDownload(t *testing.T, target string) string {
	t.Helper()
	_, err := exec.LookPath("zip")
	testenv.Require(t, "zip", err == nil, "the program zip")
	var archive []byte
	for zone, mode := range map[string]fs.FileMode{"UTC": 0o600, "JST-9": 0o755} {
		from := t.TempDir()
		for _, name := range []string{"cityproof", "cityproof.exe", "cityproof-verify", "cityproof-verify.exe", "LICENSE", "README.md"} {
			must(t, os.WriteFile(filepath.Join(from, name), []byte("#!/bin/sh\necho \"$0\" \"$@\"\n"), mode))
		}
		cmd := exec.CommandContext(t.Context(), "bash", "../../../deploy/zip.sh", from, target, "1.2.3~rc1")
		cmd.Env, cmd.Stderr = append(os.Environ(), "SOURCE_DATE_EPOCH=1700000000", "TZ="+zone), t.Output()
		out, err := cmd.Output()
		must(t, err)
		if archive != nil && !bytes.Equal(archive, out) {
			t.Error("two runs gave different archives")
		}
		archive = out
	}
	files, err := zip.NewReader(bytes.NewReader(archive), int64(len(archive)))
	must(t, err)
	for _, f := range files.File {
		if f.Modified.Unix() != 1700000000 {
			t.Errorf("%s has the time %v, want the commit's", f.Name, f.Modified)
		}
	}
	dir := filepath.Join(t.TempDir(), "My downloads")
	must(t, os.CopyFS(dir, files))
	return dir
}

func TestTheDownloadForWindowsHasTheProgramAtItsTop(t *testing.T) {
	got, err := fs.Glob(os.DirFS(unpackedDownload(t, "windows/amd64")), "*")
	if want := []string{"LICENSE", "README.md", "cityproof-verify.exe", "cityproof.exe"}; err != nil || !slices.Equal(got, want) {
		t.Errorf("the archive has %q, %v, want %q", got, err, want)
	}
}

func TestTheBundleStartsTheProgramAsADoubleClick(t *testing.T) {
	contents := filepath.Join(unpackedDownload(t, "darwin/amd64"), "Cityproof.app", "Contents")
	text, err := os.ReadFile(filepath.Join(contents, "Info.plist"))
	must(t, err)
	var info struct {
		Keys   []string `xml:"dict>key"`
		Values []string `xml:"dict>string"`
		Arch   string   `xml:"dict>array>string"`
	}
	must(t, xml.Unmarshal(text, &info))
	value := func(key string) string { return info.Values[slices.Index(info.Keys, key)] }
	if value("CFBundleVersion") != "1.2.3" || info.Arch != "x86_64" {
		t.Errorf("Info.plist is %+v, want version 1.2.3 for x86_64", info)
	}
	out, err := exec.CommandContext(t.Context(), filepath.Join(contents, "MacOS", value("CFBundleExecutable")), "-psn_0_1").Output()
	must(t, err)
	start := Start{OS: "darwin", Args: []string{strings.TrimSpace(string(out))}, Parent: 1}
	if filepath.Base(start.Args[0]) != "cityproof" || !start.IsDoubleClick() {
		t.Errorf("the bundle started %q, which opens no desk", out)
	}
}
