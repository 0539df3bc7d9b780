package durable

import (
	"fmt"
	"io/fs"
	"syscall"
	"testing"
)

func TestOnlyAWriteWithoutRoomIsAFullDisk(t *testing.T) {
	for _, tc := range []struct {
		err  error
		want bool
	}{
		{&fs.PathError{Op: "write", Err: syscall.ENOSPC}, true},
		{&fs.PathError{Op: "openat", Err: syscall.EDQUOT}, true},
		{&fs.PathError{Op: "write", Err: syscall.EFBIG}, true},
		{&fs.PathError{Op: "write", Err: syscall.EIO}, false},
		{&fs.PathError{Op: "sync", Err: syscall.ENOSPC}, false},
		{&fs.PathError{Op: "close", Err: syscall.ENOSPC}, false},
		{syscall.ENOSPC, false}, // Pebble's fdatasync fails like this.
	} {
		if got := IsFull(fmt.Errorf("halted: %w", tc.err)); got != tc.want {
			t.Errorf("IsFull(%v) = %v, want %v", tc.err, got, tc.want)
		}
	}
}
