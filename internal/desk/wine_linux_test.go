package desk_test

import (
	"bufio"
	"context"
	"encoding/base64"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

var windowsProgram = flag.String("windows-program", "", "a built cityproof.exe, for a system that has Wine and no Go")

// windows is a new Windows computer under Wine, with the program on its drive C.
type windows struct {
	t      *testing.T
	drive  string
	clicks int
}

func startWindows(t *testing.T) *windows {
	t.Helper()
	testenv.Long(t)
	var version int
	said, _ := exec.CommandContext(t.Context(), "wine", "--version").Output() // Without Wine, the version stays 0.
	_, _ = fmt.Sscanf(string(said), "wine-%d", &version)
	testenv.Require(t, "wine", version >= 9, "Wine 9 or later (Go's runtime needs bcryptprimitives.dll, which Wine 8.0 lacks)")

	prefix := t.TempDir()
	w := &windows{t: t, drive: filepath.Join(prefix, "drive_c")}
	t.Cleanup(func() {
		for _, flag := range []string{"--kill", "--wait"} { // Both concern only this prefix.
			_ = w.command(context.WithoutCancel(t.Context()), "wineserver", flag).Run()
		}
	})
	// This computer's browser saves the page that it is given.
	must(t, w.command(t.Context(), "wine", "reg", "add", `HKCR\htmlfile\shell\open\command`, "/ve", "/f", "/d", `cmd /c copy "%1" C:\opened.html`).Run())
	must(t, w.command(t.Context(), "wine", "reg", "add", `HKCR\.html`, "/ve", "/f", "/d", "htmlfile").Run())
	if *windowsProgram != "" {
		must(t, os.Symlink(*windowsProgram, filepath.Join(w.drive, "cityproof.exe")))
		return w
	}
	build := exec.CommandContext(t.Context(), "go", "build", "-ldflags=-w", "-o", filepath.Join(w.drive, "cityproof.exe"), "./cmd/cityproof")
	build.Dir, build.Env = testenv.Root(t), append(os.Environ(), "GOOS=windows", "GOARCH=amd64")
	if out, err := build.CombinedOutput(); err != nil {
		t.Fatalf("building for Windows: %v\n%s", err, out)
	}
	return w
}

// command gets a home of its own, because Wine links the user's documents to those of the host.
func (w *windows) command(ctx context.Context, program string, args ...string) *exec.Cmd {
	prefix := filepath.Dir(w.drive)
	cmd := exec.CommandContext(ctx, program, args...)
	cmd.Env = []string{"PATH=" + os.Getenv("PATH"), "HOME=" + prefix, "WINEPREFIX=" + prefix, "WINEDEBUG=-all", "WINEDLLOVERRIDES=mscoree,mshtml="}
	return cmd
}

// typed prepares the program as it is typed in C:\.
func (w *windows) typed(args ...string) *exec.Cmd {
	cmd := w.command(w.t.Context(), "wine", append([]string{`C:\cityproof.exe`}, args...)...)
	cmd.Dir = w.drive
	return cmd
}

// doubleClick has explorer.exe start the program, and returns the address to which the browser was led.
func (w *windows) doubleClick() string {
	w.t.Helper()
	opened := filepath.Join(w.drive, "opened.html")
	must(w.t, os.RemoveAll(opened))
	w.clicks++ // Unlike the real one, Wine's explorer.exe ends at once unless it has a new desktop to show.
	explorer := w.command(w.t.Context(), "wine", "explorer", fmt.Sprintf("/desktop=click%d,800x600", w.clicks), `C:\cityproof.exe`)
	must(w.t, explorer.Start())
	w.t.Cleanup(func() { _ = explorer.Wait() }) // The end of the test kills it.
	for deadline := time.Now().Add(time.Minute); time.Now().Before(deadline); time.Sleep(100 * time.Millisecond) {
		page, _ := os.ReadFile(opened)
		if address := regexp.MustCompile(`url=(http[^"]+)"`).FindSubmatch(page); address != nil {
			return string(address[1])
		}
	}
	w.t.Fatal("the double-click has opened no browser")
	return ""
}

func TestWindowsOfficerPublishesAfterADoubleClick(t *testing.T) {
	t.Parallel()
	w, o := startWindows(t), startOperator(t)
	typed, err := w.command(t.Context(), "wine", "cmd", "/c", `C:\cityproof.exe`).Output()
	if err != nil || !strings.Contains(string(typed), "Commands for") {
		t.Errorf("typed in cmd.exe, the program ends with %v and says\n%s", err, typed)
	}

	home := w.doubleClick()
	b := newTab(t).visit(home).fill(say("start.address"), o.URL).press("Continue").shows(o.fingerprint()).press(say("start.compare.same")).
		shows(`\Documents\Cityproof`).fill("Passphrase", passphrase, "Once more", passphrase).press(say("start.make")).press(say("start.sheet.done"))
	public, err := base64.StdEncoding.DecodeString(regexp.MustCompile(`\S{43}=`).FindString(b.text()))
	must(t, err)
	o.add(public)
	watch := func() string {
		out, err := w.typed("watch", "--once", "--state", "watch", "--node", o.URL, "--trust", "Z:"+o.Trust).CombinedOutput()
		if err != nil {
			t.Fatalf("the monitor: %v\n%s", err, out)
		}
		return string(out)
	}
	watch()
	promiseAt(t, home).fill("Passphrase", passphrase).sign()
	if first, second := watch(), watch(); !strings.Contains(first, "com/1") || strings.Contains(second, "com/1") {
		t.Errorf("the monitor says %q and then %q, want com/1 once", first, second)
	}
	run(t, "show", "com/1", "--node", o.URL, "--trust", o.Trust).exit(t, 0, "We publish every camera.")
	if second := w.doubleClick(); second != home {
		t.Errorf("a second double-click leads to %s, want %s", second, home)
	}

	b.visit(home).lacks(say("desk.home.unknown")).closeDesk()
	next := home
	for tries := 0; next == home && tries < 10; tries++ { // Until the closed desk has ended, a double-click leads to it.
		next = w.doubleClick()
	}
	newTab(t).visit(next + "records").shows("We publish every camera.").closeDesk()
}

func TestWindowsShowsATableAsARegister(t *testing.T) {
	t.Parallel()
	w := startWindows(t)
	must(t, os.WriteFile(filepath.Join(w.drive, "systems.csv"), []byte("Name,Description,Status,Vendor\r\nPothole finder,Finds damage in roads.,In use,Oak Ltd\r\n"), 0o600))
	try := w.typed("try", "systems.csv")
	out, err := try.StdoutPipe()
	must(t, err)
	try.Stderr = try.Stdout
	must(t, try.Start())
	t.Cleanup(func() { _ = try.Wait() }) // The end of the test kills it.
	for lines := bufio.NewScanner(out); lines.Scan(); t.Log(lines.Text()) {
		if address := regexp.MustCompile(`http://\S+`).FindString(lines.Text()); address != "" {
			newTab(t).visit(address).shows("Pothole finder")
			return
		}
	}
	t.Error("try has printed no address")
}
