package userfile

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"

	"github.com/cityproof/cityproof/internal/ground/textfile"
)

// TooLargeError says that a file has more bytes than its kind may have.
type TooLargeError struct {
	Name  string
	Size  int64 // 0 if it is unknown, as for a pipe
	Limit int64
}

func (e *TooLargeError) Error() string {
	if e.Size == 0 {
		return fmt.Sprintf("%s is too large: it has more than the limit of %s", e.Name, Size(e.Limit))
	}
	return fmt.Sprintf("%s is too large: it has %s, and the limit is %s", e.Name, Size(e.Size), Size(e.Limit))
}

// Size spells a number of bytes exactly and, if it is large, also as people say it: "1572864 bytes
// (1.5 MiB)".
func Size(n int64) string {
	if n < 1<<10 {
		return fmt.Sprintf("%d bytes", n)
	}
	value, units := float64(n)/(1<<10), "KMGT"
	for value >= 1<<10 && len(units) > 1 {
		value, units = value/(1<<10), units[1:]
	}
	return fmt.Sprintf("%d bytes (%.4g %ciB)", n, value, units[0])
}

// A Limit returns, for a file that begins with head, the limit that a refusal names and the most
// bytes that are read. head has at most 4 KiB.
type Limit func(head []byte) (named, most int64)

// Exactly allows n bytes.
func Exactly(n int64) Limit {
	return func([]byte) (int64, int64) { return n, n }
}

// Text allows a text of n bytes, however it was saved. The parser checks the exact limit.
func Text(n int64) Limit {
	return func(head []byte) (int64, int64) { return n, textfile.MaxSaved(head, n) }
}

// Read returns the bytes of a file of at most limit bytes.
func Read(path string, limit int64) ([]byte, error) { return ReadWithin(path, Exactly(limit)) }

// ReadText returns the bytes of a text file as they are, within Text(limit).
func ReadText(path string, limit int64) ([]byte, error) { return ReadWithin(path, Text(limit)) }

// ReadWithin opens a file for ReadFrom.
func ReadWithin(path string, limit Limit) ([]byte, error) {
	f, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer func() { _ = f.Close() }() // only read
	return ReadFrom(f, path, limit)
}

// ReadFrom reads r to its end. If r is a regular file that is too large, it reads only the head.
// name is for the error.
func ReadFrom(r io.Reader, name string, limit Limit) ([]byte, error) {
	const headSize = 4 << 10
	in := bufio.NewReaderSize(r, headSize)
	head, err := in.Peek(headSize)
	if err != nil && !errors.Is(err, io.EOF) {
		return nil, err
	}
	named, most := limit(head)
	size := sizeOf(r)
	if size > most {
		return nil, &TooLargeError{name, size, named}
	}
	// The size is no bound, because a pipe has none and a file can grow. A terminal reports its
	// end only once, so it is not asked again.
	content := bytes.NewBuffer(make([]byte, 0, size+bytes.MinRead))
	if err != nil {
		content.Write(head)
	} else if _, err := content.ReadFrom(io.LimitReader(in, most+1)); err != nil {
		return nil, err
	}
	if int64(content.Len()) > most {
		return nil, &TooLargeError{name, 0, named}
	}
	return content.Bytes(), nil
}

// sizeOf returns the size of a regular file, and 0 for anything else.
func sizeOf(r io.Reader) int64 {
	if f, ok := r.(fs.File); ok {
		if st, err := f.Stat(); err == nil && st.Mode().IsRegular() {
			return st.Size()
		}
	}
	return 0
}
