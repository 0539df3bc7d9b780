package backup

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/ground/durable"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/node/admin"
	"github.com/cityproof/cityproof/internal/node/rescue"
)

// move takes a node's backup to another folder. A node has only one, because no erasure would reach a second.
type move struct {
	from, to string // from is empty if the node has no backup

	former *store // locked, or nil if it can't be read
	damage error  // why not all of it has come along
}

func (m *move) close() {
	if m.former != nil {
		m.former.close()
	}
}

func (m *move) isMove() bool { return m.from != "" && resolved(m.from) != resolved(m.to) }

// fill gives the new folder its list, and all of the former one that is whole.
func (m *move) fill(ctx context.Context, signer *signingkey.Key, written *undo) error {
	if !IsFolder(m.to) {
		written.folder(m.to)
		if err := os.Mkdir(m.to, 0o700); err != nil && !errors.Is(err, fs.ErrExist) {
			return err
		}
		first := list{Version: 1, ReplacesEarlier: admin.IsEarlierBackup(m.to)}
		if err := (&store{dir: m.to}).commit(first, signer); err != nil {
			return err
		}
	}
	if !m.isMove() {
		return nil
	}

	m.former, m.damage = openStore(ctx, m.from, nameOf(signer.Public()), lockTimeout)
	if errors.Is(m.damage, errBusy) {
		return m.damage
	}
	if m.former == nil {
		return nil
	}

	target, err := openStore(ctx, m.to, nameOf(signer.Public()), lockTimeout)
	if err != nil {
		return err
	}
	defer target.close()

	next := target.list
	if err := m.bringCopies(target, &next); err != nil {
		return err
	}
	if err := m.bringLogs(ctx, target, &next); err != nil {
		return err
	}
	return target.commit(next, signer)
}

// bringCopies adds the former folder's copies to the list. A folder that was the node's before keeps its own root keys,
// and its other copies unless the former folder has that part.
func (m *move) bringCopies(target *store, next *list) error {
	var brought []saved
	next.Serial = max(next.Serial, target.highestSerial())
	isRenamed := next.Serial > 0 // Its own copies may have the same names.
	for _, c := range m.former.list.Copies {
		if err := m.former.verify(c); err != nil {
			m.damage = errors.Join(m.damage, err)
			continue
		}

		moved := c
		if isRenamed {
			next.Serial++
			moved.File = nameOfCopy(c.Part, c.Made, next.Serial)
		}
		if err := durable.Replace(target.path(moved.File), 0o600, func(w io.Writer) error { return m.former.copyTo(w, c) }); err != nil {
			return err
		}
		if err := target.verify(moved); err != nil {
			return err
		}
		brought = append(brought, moved)
	}

	isReplaced := func(own saved) bool {
		return own.Part != partRootKeys && slices.ContainsFunc(brought, func(c saved) bool { return c.Part == own.Part })
	}
	next.Copies = append(slices.DeleteFunc(slices.Clone(next.Copies), isReplaced), brought...)
	next.Serial = max(next.Serial, m.former.list.Serial)
	next.DesksSeen = m.former.list.DesksSeen
	return nil
}

// bringLogs copies the logs beside those that the folder may have, reads them, and only then puts them in their place.
func (m *move) bringLogs(ctx context.Context, target *store, next *list) error {
	if m.former.list.Logs == nil {
		return nil
	}
	staged := target.path(stagedLogs)
	if err := os.RemoveAll(staged); err != nil { // of an interrupted move
		return err
	}
	defer func() { _ = os.RemoveAll(staged) }() // removeLeftovers tries again.

	from, err := m.former.logs()
	if err == nil {
		err = rescue.CopyLogs(ctx, from, staged)
	}
	if rescue.MachineFault(err) != nil || ctx.Err() != nil {
		return errors.Join(err, ctx.Err())
	}
	if err != nil {
		m.damage = errors.Join(m.damage, err)
		return nil
	}

	if err := os.RemoveAll(target.path(partLogs)); err != nil {
		return err
	}
	next.Logs = m.former.list.Logs
	return os.Rename(staged, target.path(partLogs))
}

// emptyFormer deletes the former backup if all of it has come along. Otherwise it returns a text that names it.
func (m *move) emptyFormer() (left string) {
	if !m.isMove() {
		return ""
	}
	const advice = "No erasure reaches what is left there, so delete it once the new backup is whole."
	if m.damage != nil {
		return fmt.Sprintf("the former backup in %s is damaged or gone, so the node saves anew what could not be moved: %v. %s", m.from, m.damage, advice)
	}

	if err := removeBackup(m.from); err != nil {
		return fmt.Sprintf("the backup has moved, but %s could not be emptied: %v. %s", m.from, err, advice)
	}
	if admin.IsEarlierBackup(m.from) {
		return fmt.Sprintf("%s still has the backup of an earlier release. %s", m.from, advice)
	}
	return ""
}

// removeBackup deletes all that this package writes into a folder. The list goes first, so that no restore takes the rest.
func removeBackup(dir string) error {
	s := &store{dir: dir}
	if err := removeIfThere(s.path(listFile)); err != nil {
		return err
	}

	entries, _ := os.ReadDir(dir) // It may not have been made.
	var err error
	for _, e := range entries {
		_, isCopy := serialOf(strings.TrimSuffix(e.Name(), ".new"))
		if isCopy || slices.Contains([]string{partLogs, stagedLogs, runningFile}, e.Name()) {
			err = errors.Join(err, os.RemoveAll(s.path(e.Name())))
		}
	}
	return err
}
