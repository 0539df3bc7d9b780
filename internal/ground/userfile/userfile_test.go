package userfile_test

import (
	"bytes"
	"crypto/rand"
	"errors"
	"io"
	"os"
	"path/filepath"
	"testing"

	"github.com/cityproof/cityproof/internal/ground/userfile"
)

func TestLimitIsExactForFilesAndStreams(t *testing.T) {
	path := filepath.Join(t.TempDir(), "file")
	for _, limit := range []int{0, 10, 4095, 4096, 100_000} {
		for _, size := range []int{limit, limit + 1} {
			content := bytes.Repeat([]byte("x"), size)
			if err := os.WriteFile(path, content, 0o600); err != nil {
				t.Fatal(err)
			}
			check := func(got []byte, err error) {
				t.Helper()
				refused := errors.As(err, new(*userfile.TooLargeError))
				if refused != (size > limit) || !refused && !bytes.Equal(got, content) {
					t.Errorf("%d bytes within %d: got %d bytes, %v", size, limit, len(got), err)
				}
			}
			check(userfile.Read(path, int64(limit)))
			check(userfile.ReadFrom(bytes.NewReader(content), "pipe", userfile.Exactly(int64(limit))))
		}
	}
}

func TestLargeFileIsRefusedUnread(t *testing.T) {
	f, err := os.Create(filepath.Join(t.TempDir(), "large"))
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	if err := f.Truncate(1 << 30); err != nil {
		t.Fatal(err)
	}
	_, err = userfile.ReadFrom(f, "large", userfile.Text(64<<20))
	const want = "large is too large: it has 1073741824 bytes (1 GiB), and the limit is 67108864 bytes (64 MiB)"
	if err == nil || err.Error() != want {
		t.Errorf("ReadFrom = %v, want %s", err, want)
	}
	if read, err := f.Seek(0, io.SeekCurrent); err != nil || read > 4096 {
		t.Errorf("%d bytes were read (%v), want only the head", read, err)
	}
}

func TestEndlessStreamIsRefused(t *testing.T) {
	_, err := userfile.ReadFrom(rand.Reader, "pipe", userfile.Exactly(1536))
	const want = "pipe is too large: it has more than the limit of 1536 bytes (1.5 KiB)"
	if err == nil || err.Error() != want {
		t.Errorf("ReadFrom = %v, want %s", err, want)
	}
}
