package app

import "golang.org/x/sys/windows"

// OpenBrowser shows url, or a file, in the desktop's browser. It ignores errors, because the caller also prints the address.
func OpenBrowser(url string) {
	if u, err := windows.UTF16PtrFromString(url); err == nil {
		_ = windows.ShellExecute(0, nil, u, nil, nil, windows.SW_SHOWNORMAL)
	}
}
