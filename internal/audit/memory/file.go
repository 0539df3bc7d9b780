package memory

import (
	"errors"
	"io"
	"os"
)

// maxFile bounds what is read of a file, in bytes. A longer one fails its check.
const maxFile = 256 << 20

func readFile(path string) ([]byte, error) {
	f, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	b, err := io.ReadAll(io.LimitReader(f, maxFile))
	return b, errors.Join(err, f.Close())
}
