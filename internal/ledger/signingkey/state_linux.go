package signingkey

import (
	"fmt"
	"os"
	"strconv"
	"time"

	"golang.org/x/sys/unix"
)

// lockIdentity returns the properties of an open file that no user can set: inode, creation time and device. The inode
// alone is not enough, because ext4 reuses inode numbers.
func lockIdentity(f *os.File) (identity, error) {
	var st unix.Statx_t
	if err := unix.Statx(int(f.Fd()), "", unix.AT_EMPTY_PATH, unix.STATX_INO|unix.STATX_BTIME, &st); err != nil {
		return identity{}, fmt.Errorf("looking at %s: %w", f.Name(), err)
	}
	i := identity{
		inode:  strconv.FormatUint(st.Ino, 10),
		born:   unknown,
		device: fmt.Sprintf("%d:%d", st.Dev_major, st.Dev_minor),
	}
	if st.Mask&unix.STATX_BTIME != 0 {
		i.born = fmt.Sprintf("%d.%09d", st.Btime.Sec, st.Btime.Nsec)
	}
	return i, nil
}

// changedAfter returns how long after its creation a file was last changed, or 0 if the file system does not record creation.
// It is negative for a copy that kept the original's time.
func changedAfter(f *os.File) (time.Duration, error) {
	var st unix.Statx_t
	if err := unix.Statx(int(f.Fd()), "", unix.AT_EMPTY_PATH, unix.STATX_MTIME|unix.STATX_BTIME, &st); err != nil {
		return 0, fmt.Errorf("looking at %s: %w", f.Name(), err)
	}
	if st.Mask&unix.STATX_BTIME == 0 {
		return 0, nil
	}
	return time.Unix(st.Mtime.Sec, int64(st.Mtime.Nsec)).Sub(time.Unix(st.Btime.Sec, int64(st.Btime.Nsec))), nil
}
