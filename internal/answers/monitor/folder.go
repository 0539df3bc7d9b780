package monitor

import (
	"bytes"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/audit/watch"
	"github.com/cityproof/cityproof/internal/ground/durable"
	"github.com/cityproof/cityproof/internal/ground/userfile"
)

// maxFile bounds each file of a folder, in bytes.
const maxFile = 1 << 30

// ErrBusy says that another run has the folder open.
var ErrBusy = errors.New("another run is using it")

// state is the JSON in the file of that name.
type state struct {
	Version    int               `json:"version"` // 1
	Watch      watch.Saved       `json:"watch"`
	Statements map[string]string `json:"statements"` // the files' names, by the keys of Watch.Logs
	Waiting    []*waiting        `json:"waiting"`
}

// Folder is an open state folder. After any error but a *DeliveryError, it must be closed.
type Folder struct {
	dir    string
	lock   *os.File
	state  state
	stored []byte // state, as it is on disk
	write  func(path string, b []byte, mode fs.FileMode) error
}

// Open locks and reads a folder, or makes it. Its error may wrap ErrBusy or watch.ErrDamaged.
func Open(dir string) (*Folder, error) {
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return nil, err
	}
	lock, err := os.OpenFile(filepath.Join(dir, "lock"), os.O_RDWR|os.O_CREATE, 0o600)
	if err != nil {
		return nil, err
	}
	f := &Folder{dir: dir, lock: lock, write: durable.WriteFile}
	locked, err := durable.TryLock(lock)
	if locked {
		err = f.read()
	} else if err == nil {
		err = ErrBusy
	}
	if err != nil {
		f.Close()
		return nil, err
	}
	return f, nil
}

// Close frees the folder for the next run. It writes nothing.
func (f *Folder) Close() { _ = durable.CloseLocked(f.lock) }

// Saved returns the watcher's part of the state.
func (f *Folder) Saved() *watch.Saved { return &f.state.Watch }

// Path returns the path of a file in the folder.
func (f *Folder) Path(name string) string { return filepath.Join(f.dir, name) }

func hashOf(b []byte) string { return fmt.Sprintf("%x", sha256.Sum256(b)) }

const statementsExt = ".statements"

func (f *Folder) read() error {
	b, err := userfile.Read(f.Path("state"), maxFile)
	if errors.Is(err, fs.ErrNotExist) {
		return f.begin()
	}
	if err != nil {
		return err
	}
	sum, b, _ := bytes.Cut(b, []byte("\n"))
	if string(sum) != hashOf(b) {
		return fmt.Errorf("%w: the file state does not match its checksum", watch.ErrDamaged)
	}
	if json.Unmarshal(b, &f.state) != nil || f.state.Version != 1 {
		return errors.New("its format needs a newer program")
	}
	f.stored = b
	for key, log := range f.Saved().Logs {
		name := f.state.Statements[key]
		if log.Position.Statements, err = userfile.Read(f.Path(name), maxFile); err != nil {
			return fmt.Errorf("%w: %w", watch.ErrDamaged, err)
		}
		if hashOf(log.Position.Statements)+statementsExt != name {
			return fmt.Errorf("%w: the file %s does not match its checksum", watch.ErrDamaged, name)
		}
	}
	return f.readSent()
}

// begin writes the state before any other file, so that a folder with others alone has lost it.
func (f *Folder) begin() error {
	files, err := os.ReadDir(f.dir)
	if err != nil {
		return err
	}
	for _, file := range files {
		if name := file.Name(); name == "heads" || name == "sent" || strings.HasSuffix(name, statementsExt) {
			return fmt.Errorf("%w: it holds %s, but the file state is missing", watch.ErrDamaged, name)
		}
	}
	f.state.Version = 1
	return f.store()
}

// store writes the state, unless it is unchanged.
func (f *Folder) store() error {
	f.state.Waiting = slices.DeleteFunc(f.state.Waiting, func(w *waiting) bool { return len(w.Tries) == 0 })
	b, err := json.Marshal(f.state)
	if err != nil || bytes.Equal(b, f.stored) {
		return err
	}
	if err := f.write(f.Path("state"), append([]byte(hashOf(b)+"\n"), b...), 0o600); err != nil {
		return err
	}
	f.stored = b
	_ = os.Remove(f.Path("sent")) // Its lines name nothing that still waits.
	return nil
}

// Commit stores Saved, and queues the events that led to it for the channels.
func (f *Folder) Commit(events []watch.Event, channels []Channel) error {
	names := map[string]string{}
	for key, log := range f.Saved().Logs {
		if names[key] = hashOf(log.Position.Statements) + statementsExt; names[key] == f.state.Statements[key] {
			continue
		}
		if err := f.write(f.Path(names[key]), log.Position.Statements, 0o600); err != nil {
			return err
		}
	}
	f.state.Statements = names
	for _, e := range events {
		if e.Proof != nil {
			if err := f.write(f.ProofPath(e), e.Proof, 0o600); err != nil {
				return err
			}
		}
		f.queue(e, channels)
	}
	if err := f.store(); err != nil {
		return err
	}
	used := slices.Collect(maps.Values(names))
	files, _ := os.ReadDir(f.dir) // What stays is removed next time.
	for _, file := range files {
		if name := file.Name(); strings.Index(name, statementsExt) == 2*sha256.Size && !slices.Contains(used, name) {
			_ = os.Remove(f.Path(name))
		}
	}
	return nil
}

// ProofPath returns where Commit puts an event's proof.
func (f *Folder) ProofPath(e watch.Event) string { return f.Path(e.ID + ".evidence") }
