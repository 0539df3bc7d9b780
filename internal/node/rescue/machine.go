package rescue

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"strings"
	"syscall"

	"github.com/cityproof/cityproof/internal/office"
)

// scratchError says that the temporary folder takes no folder, whatever the cause.
type scratchError struct{ error }

// MakeScratch makes a folder for a check in the temporary folder. Its error is a MachineFault.
func MakeScratch() (string, error) {
	dir, err := os.MkdirTemp("", "cityproof-backup-")
	if err != nil {
		return "", &scratchError{fmt.Errorf("using the temporary folder: %w", err)}
	}
	return dir, nil
}

// MachineFault returns the cause of an error if it lies in this machine, such as a full disk, and so
// says nothing about a backup. Otherwise it returns nil. The cause is without a store's advice, which
// is for a running node.
func MachineFault(err error) error {
	if err == nil {
		return nil
	}
	if scratch, is := errors.AsType[*scratchError](err); is {
		return scratch
	}
	for _, errno := range []syscall.Errno{syscall.ENOSPC, syscall.EDQUOT, syscall.EFBIG, syscall.EROFS, syscall.EMFILE, syscall.ENFILE, syscall.ENOMEM} {
		if failed, is := errors.AsType[*fs.PathError](err); is && errors.Is(failed, errno) {
			return failed
		}
		if strings.Contains(err.Error(), ": "+errno.Error()) || errors.Is(err, errno) { // Not every library wraps it.
			return errno
		}
	}
	return nil
}

// BlameMachine words the error of a restore anew if it is a MachineFault, and returns any other as it is.
func BlameMachine(err error) error {
	cause := MachineFault(err)
	if cause == nil {
		return err
	}
	return office.Refusal.Of(fmt.Errorf("this machine can't finish the restore: %w", cause),
		"that says nothing about the backup. Make room on the disk to which you restore, or mend what else is named, and run the same command again")
}
