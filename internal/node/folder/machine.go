package folder

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/cityproof/cityproof/internal/ground/durable"
	"github.com/cityproof/cityproof/internal/ledger/trillianstore"
	"github.com/cityproof/cityproof/internal/node/config"
)

const (
	// machineFile marks a state directory whose log is in a store. It holds this machine's name in
	// that store. Such a directory may be out of date, so the node signs nothing without the store.
	machineFile = "machine"
	// writerFile, beside it, says since when this machine is the writer. The machine removes it
	// when it sees another writer.
	writerFile = "writer"
)

// OpenStore connects to the store that the configuration names.
func OpenStore(cfg config.Store) (*trillianstore.Store, error) {
	return trillianstore.Open(trillianstore.Options{Database: cfg.Database, Trillian: cfg.Trillian, TrillianCA: cfg.TrillianCA})
}

// Machine returns this machine's name in the store, or "" if the member's log is on this disk
// alone.
func Machine(m config.Member) (string, error) {
	b, err := os.ReadFile(filepath.Join(m.State, machineFile))
	if errors.Is(err, fs.ErrNotExist) {
		err = nil
	}
	return strings.TrimSpace(string(b)), err
}

// SetMachine marks the log as being in a store, in which this machine has that name.
func SetMachine(m config.Member, name string) error {
	return durable.WriteFile(filepath.Join(m.State, machineFile), []byte(name+"\n"), 0o600)
}

// RemoveMachine marks the log as being on this disk alone.
func RemoveMachine(m config.Member) error {
	if err := os.Remove(filepath.Join(m.State, machineFile)); err != nil {
		return err
	}
	if err := os.RemoveAll(filepath.Join(m.State, writerFile)); err != nil {
		return err
	}
	return durable.SyncDir(m.State)
}

// SetWriter records since when this machine is the log's writer.
func SetWriter(m config.Member, since time.Time) error {
	return durable.WriteFile(filepath.Join(m.State, writerFile), []byte(since.UTC().Format(time.RFC3339)+"\n"), 0o600)
}

// Retire deletes what only the writer keeps up to date. Erased texts would stay in the index and
// the mirror otherwise.
func Retire(m config.Member) error {
	return errors.Join(os.RemoveAll(filepath.Join(m.State, writerFile)), durable.SyncDir(m.State), os.RemoveAll(m.Index), os.RemoveAll(m.Mirror))
}

// CheckEmbedded refuses to run a log without the store that it was moved to.
func CheckEmbedded(cfg *config.Config) error {
	for _, m := range cfg.Members {
		if machine, err := Machine(m); err != nil {
			return err
		} else if machine != "" {
			return fmt.Errorf("the log in %s was moved to a store, and this disk may be behind it: put the store setting back. "+
				"To do without it, run cityproof-node move-store --to embedded first. If the store is lost, see cityproof-node help runbook#when-something-is-lost", m.Data)
		}
	}
	return nil
}

// WasWriter reports whether this machine was the log's writer when it last saw the store.
func WasWriter(m config.Member) bool {
	_, err := os.Stat(filepath.Join(m.State, writerFile))
	return err == nil
}
