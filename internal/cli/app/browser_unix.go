//go:build unix

package app

import (
	"os"
	"os/exec"
	"runtime"
	"syscall"
)

// OpenBrowser shows url, or a file, in the desktop's browser, if there is a desktop. It ignores errors, because the caller also
// prints the address.
func OpenBrowser(url string) {
	opener := "xdg-open"
	if runtime.GOOS == "darwin" {
		opener = "open"
	} else if os.Getenv("DISPLAY") == "" && os.Getenv("WAYLAND_DISPLAY") == "" {
		return
	}
	cmd := exec.Command(opener, url)                      //nolint:gosec // an address of our own
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true} // Ctrl-C must not close the browser.
	if cmd.Start() == nil {
		_ = cmd.Process.Release()
	}
}
