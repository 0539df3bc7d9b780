package traces

import (
	"archive/zip"
	"bytes"
	"compress/gzip"
	"crypto/sha256"
	"encoding/base64"
	"encoding/hex"
	"errors"
	"fmt"
	"html"
	"io"
	"io/fs"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"
)

// Word returns 14 lower-case letters that no compression shortens.
func Word(seed any) string {
	sum := sha256.Sum256(fmt.Append(nil, seed))
	for i := range sum {
		sum[i] = 'a' + sum[i]%26
	}
	return string(sum[:14])
}

// spellings returns a word as it is, in hexadecimal, and in base64 at each of its three alignments.
func spellings(word string) []string {
	all := []string{word[1:], hex.EncodeToString([]byte(word))} // A page may begin it with a capital.
	for skip := range 3 {
		rest := word[skip:]
		all = append(all, base64.StdEncoding.EncodeToString([]byte(rest[:len(rest)/3*3])))
	}
	return all
}

// In reports whether b holds any of the words.
func In(b []byte, words ...string) bool {
	for _, word := range words {
		for _, spelling := range spellings(word) {
			if bytes.Contains(b, []byte(spelling)) {
				return true
			}
		}
	}
	if packed, err := gzip.NewReader(bytes.NewReader(b)); err == nil {
		inner, _ := io.ReadAll(packed) // A file may be half written.
		return In(inner, words...)
	}
	archive, err := zip.NewReader(bytes.NewReader(b), int64(len(b)))
	if err != nil {
		return false
	}
	for _, file := range archive.File {
		if inner, _ := fs.ReadFile(archive, file.Name); In(inner, words...) {
			return true
		}
	}
	return false
}

// InFolder returns the files that hold any of the words. Programs may work there meanwhile.
func InFolder(t testing.TB, dir string, words ...string) (files []string) {
	t.Helper()
	err := filepath.WalkDir(dir+"/", func(path string, e fs.DirEntry, err error) error {
		var b []byte
		if err == nil && e.Type().IsRegular() {
			b, err = os.ReadFile(path) //nolint:gosec // a test's own folder
		}
		if In(b, words...) {
			files = append(files, path)
		}
		if errors.Is(err, fs.ErrNotExist) && e != nil {
			return nil
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return files
}

// OnSite returns the addresses that give any of the words. It begins with some paths, and follows the links of
// English pages. It asks for a path once for each revision and entry, whatever else its query says.
func OnSite(t testing.TB, site string, paths []string, words ...string) (found []string) {
	t.Helper()
	seen, link := map[string]bool{}, regexp.MustCompile(`(?:href|src)="([^"#]+)`)
	for i := 0; i < len(paths); i++ {
		at, err := url.Parse(site + paths[i])
		if err != nil {
			t.Fatal(err)
		}
		key := at.Path + " " + at.Query().Get("revision") + " " + at.Query().Get("entry")
		if seen[key] {
			continue
		}
		seen[key] = true
		page := get(t, at.String())
		if In(page, words...) {
			found = append(found, at.String())
		}
		if !strings.HasPrefix(paths[i], "/en/") {
			continue
		}
		for _, m := range link.FindAllStringSubmatch(string(page), -1) {
			to, err := at.Parse(html.UnescapeString(m[1]))
			if err != nil {
				continue
			}
			path, isOwn := strings.CutPrefix(to.String(), site+"/")
			if language, _, _ := strings.Cut(path, "/"); isOwn && (language == "en" || len(language) != 2) {
				paths = append(paths, "/"+path)
			}
		}
	}
	return found
}

// get waits while the site is busy.
func get(t testing.TB, address string) []byte {
	t.Helper()
	for range 120 {
		req, err := http.NewRequestWithContext(t.Context(), http.MethodGet, address, nil)
		if err != nil {
			t.Fatal(err)
		}
		resp, err := http.DefaultClient.Do(req)
		if err != nil {
			t.Fatal(err)
		}
		b, err := io.ReadAll(resp.Body)
		if err := errors.Join(err, resp.Body.Close()); err != nil {
			t.Fatal(err)
		}
		if resp.Header.Get("Retry-After") == "" {
			return b
		}
		time.Sleep(time.Second)
	}
	t.Fatal(address, "stays busy")
	return nil
}
