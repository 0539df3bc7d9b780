package memory

import (
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"sync"

	"github.com/cityproof/cityproof/internal/alliance/evidence"
	"github.com/cityproof/cityproof/internal/ground/durable"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// Heads is a folder of remembered heads. It is safe for concurrent use, also by several processes.
type Heads struct {
	Dir string
	// Note, if set, hears once that Dir can't be written, and once that a name has a new identity.
	Note func(line string)
	// Unkept, if set, hears of each write that failed.
	Unkept func(error)

	mu   sync.Mutex // guards said, Note and Unkept
	said map[string]bool
}

func (h *Heads) noteOnce(format string, args ...any) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.said == nil {
		h.said = map[string]bool{}
	}
	if h.Note != nil && !h.said[format] {
		h.said[format] = true
		h.Note(fmt.Sprintf(format, args...))
	}
}

// Log is the folder of one log.
type Log struct {
	Dir   string
	heads *Heads
}

// Log returns the folder of a log. name is that of its alliance, or a lone log's origin. identity
// tells namesakes apart: it is the fingerprint of the first root.json, or the lone log's key.
func (h *Heads) Log(name, identity, log string) Log {
	namesakes := filepath.Join(h.Dir, fileName(name))
	own := filepath.Join(namesakes, fmt.Sprintf("%.16x", sha256.Sum256([]byte(identity))))
	others, _ := os.ReadDir(namesakes)
	if _, err := os.Stat(own); errors.Is(err, fs.ErrNotExist) && len(others) > 0 {
		h.noteOnce("note: you have read %s under other keys before. This one is remembered anew, and is not compared with that one.", name)
	}
	return Log{filepath.Join(own, fileName(log)), h}
}

// fileName returns a name that is safe as one part of a path.
func fileName(s string) string {
	return strings.Map(func(r rune) rune {
		if 'a' <= r && r <= 'z' || '0' <= r && r <= '9' {
			return r
		}
		return '-'
	}, strings.ToLower(s[:min(len(s), 100)]))
}

// Head is a verified head.
type Head struct {
	checkpoint.Checkpoint `json:"-"` // as Read finds it in Note

	Note string `json:"note"`
	// Accepted says that the reader has moved an earlier folder of this log away after an alarm.
	Accepted bool  `json:"accepted,omitempty"`
	Tiles    Tiles `json:"tiles"`

	file string
}

func (l Log) fileOf(head []byte) string {
	return filepath.Join(l.Dir, fmt.Sprintf("%x.head", sha256.Sum256(head)))
}

// Read returns the remembered heads, of which there is usually one.
func (l Log) Read() (heads []Head, err error) {
	if _, err := os.Stat(l.Dir); err != nil {
		return nil, nil // If the folder is out of reach, Keep says so.
	}
	for range 100 {
		if heads, err = l.read(); !errors.Is(err, fs.ErrNotExist) { // Otherwise another command has just replaced one.
			break
		}
	}
	return heads, err
}

func (l Log) read() (heads []Head, err error) {
	files, err := os.ReadDir(l.Dir)
	for _, f := range files {
		if filepath.Ext(f.Name()) != ".head" || strings.HasPrefix(f.Name(), ".") {
			continue
		}
		h := Head{file: filepath.Join(l.Dir, f.Name())}
		b, err := readFile(h.file)
		if err != nil {
			return nil, err
		}
		if l.fileOf(b) != h.file || json.Unmarshal(b, &h) != nil {
			return nil, fmt.Errorf("%s is damaged", h.file)
		}
		if h.Checkpoint, err = checkpoint.Unverified([]byte(h.Note)); err != nil {
			return nil, fmt.Errorf("%s: %w", h.file, err)
		}
		heads = append(heads, h)
	}
	return heads, err
}

// Keep remembers a head in place of some that Read returned, and reports whether it could.
func (l Log) Keep(head Head, replaced []Head) bool {
	b, _ := json.Marshal(head) // It holds only strings and bytes.
	file := l.fileOf(b)
	if !l.write(file, b) {
		return false
	}
	for _, old := range replaced {
		if old.file != file {
			_ = os.Remove(old.file) // If it stays, it is compared once more.
		}
	}
	return true
}

// KeepDropped saves a head that the log has given up. It proves what the log once showed.
func (l Log) KeepDropped(h Head) {
	l.write(filepath.Join(l.Dir, fmt.Sprintf("%d-%.4x.dropped", h.Size, h.Root[:])), []byte(h.Note))
}

// Others returns the names of the other remembered logs of the same alliance.
func (l Log) Others() (names []string) {
	all, _ := os.ReadDir(filepath.Dir(l.Dir)) // Without the folder there are none.
	for _, other := range all {
		if other.IsDir() && other.Name() != filepath.Base(l.Dir) {
			names = append(names, other.Name())
		}
	}
	return names
}

// Under returns the heads that a lone log had under an earlier origin, whatever its keys were. Keep
// does not remove them.
func (l Log) Under(origin string) (heads []Head) {
	namesakes := filepath.Join(l.heads.Dir, fileName(origin))
	all, _ := os.ReadDir(namesakes) // Without the folder there are none.
	for _, identity := range all {
		found, _ := Log{Dir: filepath.Join(namesakes, identity.Name(), filepath.Base(l.Dir))}.Read()
		for _, h := range found {
			h.file = ""
			heads = append(heads, h)
		}
	}
	return heads
}

// KeepAlarm notes beside the folder that the reader was told how to give it up.
func (l Log) KeepAlarm() { l.write(l.Dir+".alarm", nil) }

// Alarmed reports whether KeepAlarm was called. That tells a moved folder from a memory that is new.
func (l Log) Alarmed() bool {
	_, err := os.Stat(l.Dir + ".alarm")
	return err == nil
}

// ForkFile returns the file of the proof with a name.
func (l Log) ForkFile(name string) string { return filepath.Join(l.Dir, name+".evidence") }

// KeepFork saves the proof of a fork and the head that showed it, and reports whether it could.
func (l Log) KeepFork(name string, proof, note []byte) bool {
	file := filepath.Join(l.Dir, name)
	return l.write(file+".note", note) && l.write(l.ForkFile(name), proof)
}

// Fork returns the proof that KeepFork saved under a name, or nil.
func (l Log) Fork(name string) (*evidence.Evidence, error) {
	file := l.ForkFile(name)
	if _, err := os.Stat(file); err != nil {
		return nil, nil
	}
	b, err := readFile(file)
	if err != nil {
		return nil, err
	}
	e, err := evidence.Parse(b)
	if err != nil {
		return nil, fmt.Errorf("%s is damaged: %w", file, err)
	}
	return e, nil
}

func (l Log) write(file string, b []byte) bool {
	err := durable.WriteShared(file, b)
	if err != nil {
		l.heads.noteOnce("warning: %s can't be written, so a later command may not notice that a log went back or was rewritten: %v.", l.heads.Dir, err)
		if l.heads.Unkept != nil {
			l.heads.mu.Lock()
			defer l.heads.mu.Unlock()
			l.heads.Unkept(err)
		}
	}
	return err == nil
}
