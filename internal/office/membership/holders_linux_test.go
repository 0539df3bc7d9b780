package membership

import (
	"os"
	"runtime"
	"syscall"
	"testing"
)

func TestAFolderThatCannotBeEnteredNamesNoHolders(t *testing.T) {
	t.Chdir(t.TempDir())
	for _, err := range []error{os.Chmod(".", 0o711), os.Mkdir("closed", 0), os.WriteFile(HoldersFile, []byte("{}"), 0)} {
		if err != nil {
			t.Fatal(err)
		}
	}
	if os.Geteuid() == 0 { // Root enters every folder, so this one thread reads as nobody.
		runtime.LockOSThread()
		defer runtime.UnlockOSThread()
		if err := syscall.Setfsuid(65534); err != nil {
			t.Fatal(err)
		}
		defer func() { _ = syscall.Setfsuid(0) }()
	}
	if _, err := ReadHolders("closed"); err != nil {
		t.Errorf("ReadHolders of a closed folder: %v", err)
	}
	if _, err := ReadHolders("."); err == nil {
		t.Error("a file that can't be read gives no error")
	}
}
