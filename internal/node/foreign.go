package node

import (
	"context"
	"encoding/hex"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"

	"github.com/cityproof/cityproof/internal/ground/durable"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

const (
	// foreignDir, in the state directory, holds heads of the member's log that this node did not
	// sign.
	foreignDir = "foreign"
	// maxForeign is how many of them are kept: one is enough to halt.
	maxForeign = 8
)

// foreignError says that the log's keys signed a head that this node did not: there is a clone or a
// thief, or the disk was rolled back.
type foreignError struct{ head checkpoint.Checkpoint }

func (e *foreignError) Error() string {
	return fmt.Sprintf("somebody else signs for this log, or its data went back: others hold a head of size %d with the root %s, "+
		"signed by the log's key, which this node did not sign. Stop every other copy of this node; the head is in state/%s", e.head.Size, e.head.Root, foreignDir)
}

// foreignHead checks a head that another node showed. If the log's key signed it and it is not in
// this node's history, signing halts (T-20). The head is stored so that the halt survives a
// restart, until the log contains that head.
func (m *member) foreignHead(note []byte) {
	if m.lost() || m.shared.inDoubt() {
		return // Such a log expects others to have more, and signs nothing anyway.
	}
	head, err := m.ownHead(note)
	if err != nil || m.signedHere(head) {
		return
	}
	m.sawForeign.Store(true)
	first := m.signer.Halted() == nil
	m.signer.HaltKeys(&foreignError{head})
	path, err := m.keepForeign(head, note)
	if !first {
		return
	}
	attrs := []any{slog.String("origin", m.origin), slog.Uint64("size", head.Size), slog.String("root", head.Root.String()), slog.String("note", path)}
	if err != nil {
		attrs = append(attrs, slog.Any("err", err))
	}
	m.logger.Error("ALARM: others hold a head of this log that this node did not sign; it signs nothing any more", attrs...)
}

const foreignAdvice = "Until this is settled the node only reads. If a copy of it runs on another machine, stop one of the two for ever.\n" +
	"If no copy runs, somebody has the log's keys: replace them (cityproof member change --new), and ask the root holders to settle the proof.\n" +
	"If you put back an older disk, put back the newer one."

// foreign returns an error if somebody else is known to sign for the log. The witness and mirror
// then stop too, since a clone of the node also has their keys.
func (m *member) foreign() error {
	var f *foreignError
	if errors.As(m.signer.Halted(), &f) {
		return f
	}
	return nil
}

// ownHead parses a note and verifies it with one of the log's keys.
func (m *member) ownHead(note []byte) (c checkpoint.Checkpoint, err error) {
	for _, vkey := range m.signer.VKeys() {
		var key *checkpoint.Verifier
		if key, err = checkpoint.ParseVerifier(vkey); err != nil {
			return c, err
		}
		var v *checkpoint.Verified
		if v, err = checkpoint.Verify(note, []*checkpoint.Verifier{key}, nil); err == nil {
			return v.Checkpoint, nil
		}
	}
	return c, err
}

// signedHere reports whether a head is in the history that this node signed. A read error counts as
// yes, since disk faults raise their own alarm.
func (m *member) signedHere(c checkpoint.Checkpoint) bool {
	last, _, ok := m.signer.Last() // This is stored before a signature is published.
	switch {
	case ok && c.Size == last.Size:
		return c.Root == last.Root
	case c.Size > last.Size:
		return false
	}
	root, err := m.log.Root(context.Background(), c.Size)
	return err != nil || root == c.Root
}

// keepForeign writes a note into the state directory and returns its path.
func (m *member) keepForeign(c checkpoint.Checkpoint, note []byte) (string, error) {
	dir := filepath.Join(m.cfg.State, foreignDir)
	path := filepath.Join(dir, fmt.Sprintf("%d-%s.note", c.Size, hex.EncodeToString(c.Root[:8])))
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return path, err
	}
	if kept, err := os.ReadDir(dir); err != nil || len(kept) >= maxForeign {
		return path, err
	}
	f, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if errors.Is(err, fs.ErrExist) {
		return path, nil
	}
	if err != nil {
		return path, err
	}
	_, err = f.Write(note)
	return path, errors.Join(err, f.Sync(), f.Close(), durable.SyncDir(dir), durable.SyncDir(m.cfg.State))
}

// findForeign halts signing if one of the heads that were kept still belongs to another history.
func (m *member) findForeign(logger *slog.Logger) error {
	dir := filepath.Join(m.cfg.State, foreignDir)
	kept, err := os.ReadDir(dir)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return err
	}
	for _, f := range kept[:min(len(kept), maxForeign)] {
		note, err := os.ReadFile(filepath.Join(dir, f.Name()))
		if err != nil {
			return err
		}
		head, err := m.ownHead(note)
		if err != nil {
			continue // by keys that this log does not use any more
		}
		if !m.signedHere(head) {
			m.signer.HaltKeys(&foreignError{head})
			logger.Error("signing is halted", slog.String("origin", m.origin), slog.Any("err", &foreignError{head}))
		}
	}
	return nil
}
