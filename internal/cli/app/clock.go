package app

import (
	"fmt"
	"os"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/cityproof/cityproof/internal/ground/textfile"
)

// maxClockFile bounds a clock file, in bytes.
const maxClockFile = 64

// OpenClock returns a clock that differs from the system's by the duration in a file, such as "-8760h". It reads the
// file on every call, so all processes that share the file move at once. While the file can't be read, the last
// duration applies.
func OpenClock(file string) (func() time.Time, error) {
	var last atomic.Int64
	read := func() (time.Duration, error) {
		b, err := readClock(file)
		if err != nil {
			return time.Duration(last.Load()), err
		}
		offset, err := time.ParseDuration(string(textfile.Trim(b)))
		if err != nil {
			return time.Duration(last.Load()), err
		}
		last.Store(int64(offset))
		return offset, nil
	}
	if _, err := read(); err != nil {
		return nil, Usage(fmt.Errorf("reading the clock: %w", err), "the file holds one duration, such as -24h")
	}
	return func() time.Time {
		offset, _ := read()
		return time.Now().Add(offset)
	}, nil
}

// readClock makes three system calls, where package os makes many more. A witness asks for the time
// several times for each request.
func readClock(file string) ([]byte, error) {
	fd, err := syscall.Open(file, syscall.O_RDONLY|syscall.O_CLOEXEC, 0)
	if err != nil {
		return nil, &os.PathError{Op: "open", Path: file, Err: err}
	}
	defer func() { _ = syscall.Close(fd) }() // only read
	b := make([]byte, maxClockFile+1)
	n, err := syscall.Read(fd, b)
	if err != nil || n > maxClockFile {
		return ReadLimited(file, maxClockFile) // for its error
	}
	return b[:n], nil
}

// SetClock replaces the file that OpenClock reads.
func SetClock(file string, offset time.Duration) error {
	if err := os.WriteFile(file+".new", []byte(offset.String()+"\n"), 0o600); err != nil {
		return err
	}
	return os.Rename(file+".new", file)
}
