package rescue

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/audit"
	"github.com/cityproof/cityproof/internal/ground/durable"
	"github.com/cityproof/cityproof/internal/ground/userfile"
	"github.com/cityproof/cityproof/internal/ledger/mirrorstore"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// The files of a backup.
const (
	headsFile = "heads"
	logsDir   = "logs"
)

// headsVersion is the one that is written. Version 1 has no signed heads.
const headsVersion = 2

// heads says what a backup holds. Its store may have more, from a run that was interrupted.
type heads struct {
	Version int       `json:"version"`
	Pilot   string    `json:"pilot,omitempty"` // the fingerprint of a pilot's first root.json
	Made    time.Time `json:"made"`
	Checked time.Time `json:"checked"` // when all of the store was last read
	// Final has a note for each log, by its ID. It is empty if no head of the log is final.
	Final map[string]string `json:"final"`
	// Signed has a log's newest note, unless that is the final one.
	Signed map[string]string `json:"signed,omitempty"`

	checksum string // the file's first line
}

// LogID returns the name under which a member's log is saved: its city's id, or "" for the registry.
func LogID(m config.Member) string {
	if m.Registry {
		return ""
	}
	return m.City
}

func logName(id string) string { return cmp.Or(id, "the registry") }

func readHeads(dir string) (*heads, error) {
	b, err := userfile.Read(filepath.Join(dir, headsFile), audit.MaxSaved)
	if err != nil {
		return nil, err
	}

	sum, rest, _ := bytes.Cut(b, []byte("\n"))
	h := &heads{checksum: string(sum)}
	switch {
	case h.checksum != fmt.Sprintf("%x", sha256.Sum256(rest)):
		return nil, fmt.Errorf("the backup in %s is damaged: its file %s does not match its checksum", dir, headsFile)
	case json.Unmarshal(rest, h) != nil || h.Version < 1 || h.Version > headsVersion:
		return nil, fmt.Errorf("the backup in %s needs a newer program", dir)
	}
	return h, nil
}

// readPilotHeads also wants the backup to be of the pilot with this first root.json.
func readPilotHeads(dir string, first *root.Root) (*heads, error) {
	h, err := readHeads(dir)
	if err != nil {
		return nil, err
	}
	return h, h.checkPilot(dir, first.ID.String())
}

func (h *heads) checkPilot(dir, fingerprint string) error {
	if h.Pilot != fingerprint {
		return fmt.Errorf("%s holds the backup of another pilot, whose first root.json has the fingerprint %.64s", dir, h.Pilot)
	}
	return nil
}

func (h *heads) write(dir string) error {
	h.Version = headsVersion
	b, _ := json.Marshal(h) // It has only texts and times.
	h.checksum = fmt.Sprintf("%x", sha256.Sum256(b))
	return durable.WriteFile(filepath.Join(dir, headsFile), fmt.Appendf(nil, "%s\n%s", h.checksum, b), 0o600)
}

// note returns the newest one of a log, up to which the store has it.
func (h *heads) note(id string) []byte { return []byte(cmp.Or(h.Signed[id], h.Final[id])) }

// head returns what note says. It does not verify it.
func (h *heads) head(id string) checkpoint.Checkpoint { return headIn(h.note(id)) }

// headIn returns the head of an empty log for an empty note.
func headIn(note []byte) checkpoint.Checkpoint {
	if head, err := checkpoint.Unverified(note); err == nil {
		return head
	}
	return checkpoint.Checkpoint{Root: proof.EmptyRoot()}
}

// open returns a log in a backup's store, without what lies beyond its head. Logs are filed by member,
// so that a restored node can go on with the same backup.
func (h *heads) open(ctx context.Context, store *mirrorstore.Store, id string) (*mirrorstore.Log, error) {
	log, err := store.Log(sha256.Sum256([]byte(id)))
	if err != nil {
		return nil, err
	}
	if size, _ := log.Head(); size > h.head(id).Size {
		err = log.Cut(ctx, h.head(id).Size)
	}
	return log, err
}

// entries counts those of all logs.
func (h *heads) entries() (sum uint64) {
	for id := range h.Final {
		sum += h.head(id).Size
	}
	return sum
}

// ErrAhead says that a node lacks a head of its backup. If it signed, it could begin a second history.
var ErrAhead = errors.New("the backup has entries that this node lacks")

// Ahead returns the ErrAhead of a log.
func Ahead(id string, saved checkpoint.Checkpoint) error {
	return fmt.Errorf("%w: it has the log of %s at size %d", ErrAhead, logName(id), saved.Size)
}

// SavedHeads are those of one log in a backup. The zero value binds nobody.
type SavedHeads struct {
	final, newest checkpoint.Checkpoint
	signers       []uint32 // the IDs of the keys that have signed newest
}

func (h *heads) saved(id string) SavedHeads {
	s := SavedHeads{final: headIn([]byte(h.Final[id])), newest: h.head(id)}
	if note, err := checkpoint.ParseNote(h.note(id)); err == nil {
		for _, signature := range note.Sigs {
			s.signers = append(s.signers, signature.KeyID)
		}
	}
	return s
}

// ReadSavedHeads returns the heads of all logs in the backup in dir, by LogID. It needs no lock.
func ReadSavedHeads(dir string) (map[string]SavedHeads, error) {
	h, err := readHeads(dir)
	if err != nil {
		return nil, err
	}

	all := map[string]SavedHeads{}
	for id := range h.Final {
		all[id] = h.saved(id)
	}
	return all, nil
}

// Newest returns the head up to which the backup has the log.
func (s SavedHeads) Newest() checkpoint.Checkpoint { return s.newest }

// Binding returns the newest saved head that a log with these keys must have before it signs: one that is final, or
// that one of the keys has signed. A lone log has no final heads, and nobody else who knows what it has signed, so
// its newest head always binds.
func (s SavedHeads) Binding(vkeys []string, isLone bool) checkpoint.Checkpoint {
	hasSigned := func(text string) bool {
		key, err := checkpoint.ParseVKey(text)
		return err == nil && key.Name == s.newest.Origin && slices.Contains(s.signers, key.ID())
	}
	if isLone || slices.ContainsFunc(vkeys, hasSigned) {
		return s.newest
	}
	return s.final
}

// WithSavedLog calls use with a log of the backup in dir, if that ends at head.
func WithSavedLog(ctx context.Context, dir, id string, head checkpoint.Checkpoint, use func(*mirrorstore.Log) error) (err error) {
	lock, err := lockBackup(dir, false)
	if err != nil {
		return err
	}
	defer func() { _ = lock.Close() }() // only locked

	h, err := readHeads(dir)
	if err != nil {
		return err
	}
	if saved := h.head(id); saved.Size != head.Size || saved.Root != head.Root {
		return fmt.Errorf("the backup ends at size %d, and not at the head of size %d that was signed last", saved.Size, head.Size)
	}

	store, err := mirrorstore.Open(filepath.Join(dir, logsDir), mirrorstore.Options{})
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, store.Close()) }()
	log, err := h.open(ctx, store, id)
	if err != nil {
		return err
	}
	return use(log)
}
