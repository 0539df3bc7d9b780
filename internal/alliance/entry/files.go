package entry

import (
	"encoding/binary"
	"errors"
	"fmt"
)

// MaxFilesBundle is the maximum size of a bundle of files, in bytes.
const MaxFilesBundle = 16 << 20

// A bundle of files holds the first file of each entry in an entry bundle, prefixed by its length as a big-endian u32.
// Length 0 means that the entry has no file, the file was erased, or it did not fit. Bundles only save mirrors
// requests: each file is also served by its hash.

// AppendFile appends the next entry's file to a bundle of files. It writes length 0 if the file is nil or does not fit.
func AppendFile(dst, file []byte) []byte {
	if len(dst)+4+len(file) > MaxFilesBundle {
		file = nil
	}
	return append(binary.BigEndian.AppendUint32(dst, uint32(len(file))), file...) //nolint:gosec // at most MaxFilesBundle
}

// ParseFiles reads a bundle of files of at most width entries.
func ParseFiles(b []byte, width int) ([][]byte, error) {
	var out [][]byte
	for len(b) > 0 {
		if len(out) == width || len(b) < 4 {
			return nil, fmt.Errorf("reading a bundle of files: it does not end after file %d", len(out))
		}
		n := binary.BigEndian.Uint32(b)
		if b = b[4:]; uint64(n) > uint64(len(b)) {
			return nil, errors.New("reading a bundle of files: it is cut short")
		}
		var file []byte
		if n > 0 {
			file = b[:n:n]
		}
		out, b = append(out, file), b[n:]
	}
	return out, nil
}

// Bundled builds the bundle of files for entries. get returns a file, or nil if it is unavailable.
func Bundled(entries [][]byte, get func(f File) []byte) []byte {
	var out []byte
	for _, b := range entries {
		var file []byte
		if e, err := Parse(b); err == nil && len(e.Files) > 0 && len(out) < MaxFilesBundle/2 {
			file = get(e.Files[0])
		}
		out = AppendFile(out, file)
	}
	return out
}
