package demo

import (
	"os"
	"os/exec"
	"runtime"
	"syscall"
)

// openBrowser shows url in the desktop's browser, if there is a desktop. It ignores errors, because the demo also
// prints the address.
func openBrowser(url string) {
	opener := "xdg-open"
	if runtime.GOOS == "darwin" {
		opener = "open"
	} else if os.Getenv("DISPLAY") == "" && os.Getenv("WAYLAND_DISPLAY") == "" {
		return
	}
	cmd := exec.Command(opener, url)                      //nolint:gosec // the address of our own node
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true} // Ctrl-C must not close the browser.
	if cmd.Start() == nil {
		_ = cmd.Process.Release()
	}
}
