package profile

import (
	"bytes"
	"sync"

	"github.com/cityproof/cityproof/internal/alliance/root"
)

// LastRoot remembers the last root.json that was read. With its rule book that file takes
// milliseconds to check, and one page of the desk needs it four times. The zero value is ready.
type LastRoot struct {
	mu      sync.Mutex // guards the following
	content []byte
	root    *root.Root
	invalid error // what root.Verify has said
}

// read returns a file's root, which callers share. If only its signatures are wrong, it returns that error too.
func (l *LastRoot) read(file string) (*root.Root, error) {
	content, err := readRootFile(file)
	if err != nil {
		return nil, err
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.root != nil && bytes.Equal(content, l.content) {
		return l.root, l.invalid
	}
	v, err := parseRoot(file, content)
	if err != nil {
		return nil, err
	}
	l.content = content
	l.root = v
	l.invalid = v.Verify()
	return v, l.invalid
}
