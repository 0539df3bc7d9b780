package mirrorstore

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"fmt"

	"github.com/cockroachdb/pebble/v2"

	"github.com/cityproof/cityproof/internal/ledger/pebbledb"
)

// Erasure is what a valid erasure notice says.
type Erasure struct {
	Notice    uint64 // index of the notice
	Sum       [sha256.Size]byte
	Emergency bool // a court's emergency order: nobody waits
}

// Anchor is a valid anchor in the log.
type Anchor struct {
	Size uint64 // of the head that it anchors
	Time uint64 // the lower median of the witnesses' times, Unix seconds
}

// pendingSize is the size of the record of an erasure that is not done.
const pendingSize = 8 + 8 + 1

func (e *Erasure) pending(at uint64) []byte {
	v := binary.BigEndian.AppendUint64(binary.BigEndian.AppendUint64(nil, e.Notice), at)
	if e.Emergency {
		return append(v, 1)
	}
	return append(v, 0)
}

// stageErasures records the chunk's erasure notices and advances the log's time.
func (l *Log) stageErasures(b *pebble.Batch, c *Chunk) error {
	fresh := map[[sha256.Size]byte]Erasure{}
	for _, e := range c.Erased {
		if _, known, err := l.ErasedBy(e.Sum); err != nil {
			return err
		} else if _, again := fresh[e.Sum]; known || again {
			continue // the first notice counts
		}
		fresh[e.Sum] = e
		l.erasures.Store(true)
		if err := b.Set(l.key(kindErased, e.Sum[:]...), binary.BigEndian.AppendUint64(nil, e.Notice), nil); err != nil {
			return err
		}
	}
	now, err := l.Time()
	if err != nil {
		return err
	}
	times := map[[sha256.Size]byte]uint64{}
	waiting, err := l.pendings()
	if err != nil {
		return err
	}
	for _, e := range fresh {
		waiting = append(waiting, pending{Erasure: e})
	}
	for _, a := range c.Anchors {
		now = max(now, a.Time)
		for _, w := range waiting {
			if w.at == 0 && times[w.Sum] == 0 && w.Notice < a.Size {
				times[w.Sum] = now
			}
		}
	}
	for _, w := range waiting {
		at := max(w.at, times[w.Sum])
		if _, isNew := fresh[w.Sum]; at == w.at && !isNew {
			continue
		}
		if err := b.Set(l.key(kindPending, w.Sum[:]...), w.pending(at), nil); err != nil {
			return err
		}
	}
	if len(c.Anchors) == 0 {
		return nil
	}
	return b.Set(l.key(kindClock), binary.BigEndian.AppendUint64(nil, now), nil)
}

// Time is the time of the newest anchor of the log that is stored, in Unix seconds; 0 if there is none.
func (l *Log) Time() (uint64, error) {
	v, ok, err := l.get(l.key(kindClock))
	if err != nil || !ok || len(v) != 8 {
		return 0, err
	}
	return binary.BigEndian.Uint64(v), nil
}

// pending is an erasure that is not done; at is the log time of its notice, 0 while no anchor covers it.
type pending struct {
	Erasure
	at uint64
}

func (l *Log) pendings() (out []pending, err error) {
	if !l.erasures.Load() {
		return nil, nil
	}
	err = l.each(kindPending, nil, func(rest, v []byte) bool {
		if len(rest) == sha256.Size && len(v) == pendingSize {
			e := Erasure{Notice: binary.BigEndian.Uint64(v), Sum: [sha256.Size]byte(rest), Emergency: v[16] == 1}
			out = append(out, pending{e, binary.BigEndian.Uint64(v[8:])})
		}
		return true
	})
	return out, err
}

// Waiting returns the erasures that are not done.
func (l *Log) Waiting() (out []Erasure, err error) {
	all, err := l.pendings()
	for _, p := range all {
		out = append(out, p.Erasure)
	}
	return out, err
}

// Due returns the erasures that are to be done: those whose notice is keep seconds old by the log's own time, and emergency
// orders.
func (l *Log) Due(keep uint64) (out []Erasure, err error) {
	all, err := l.pendings()
	if err != nil {
		return nil, err
	}
	now, err := l.Time()
	for _, p := range all {
		if p.Emergency || p.at > 0 && now >= p.at+keep {
			out = append(out, p.Erasure)
		}
	}
	return out, err
}

// Erase deletes bodies, and their attachments unless a live record still names them. On success no database file holds
// their bytes. After an error or a crash, any later call finishes the job. final reports whether an entry is final and counts.
func (l *Log) Erase(ctx context.Context, erasures []Erasure, final func(index uint64) bool, attachments func(body []byte) [][sha256.Size]byte) error {
	if !l.erasures.Load() {
		return nil
	}
	l.files.Lock()
	for _, e := range erasures {
		if err := l.remove(e, final, attachments); err != nil {
			l.files.Unlock()
			return fmt.Errorf("erasing %x: %w", e.Sum, err)
		}
	}
	l.files.Unlock()
	return l.purge(ctx)
}

// Cancel forgets an erasure whose notice has turned out void. Later notices are judged again, since one may take its place.
func (l *Log) Cancel(e Erasure) error {
	return l.db.write(func(b *pebble.Batch) error {
		return errors.Join(b.Delete(l.key(kindPending, e.Sum[:]...), nil), b.Delete(l.key(kindErased, e.Sum[:]...), nil),
			b.Set(l.doubtKey(Doubt{Index: e.Notice}), nil, nil))
	})
}

// Drop takes a body and its attachments off the disk without a notice. It is for the copy of a log that goes on
// elsewhere, when a notice there has erased the body.
func (l *Log) Drop(ctx context.Context, sum [sha256.Size]byte, attachments func(body []byte) [][sha256.Size]byte) error {
	body, ok, err := l.get(l.fileKey(Body, sum))
	if ok {
		err = l.db.write(func(b *pebble.Batch) (err error) {
			for _, file := range attachments(body) {
				err = errors.Join(err, l.stageGone(b, Attachment, file))
			}
			return errors.Join(err, l.stageGone(b, Body, sum))
		})
	}
	if err != nil {
		return err
	}
	return l.purge(ctx)
}

// stageGone deletes a file, and notes that its bytes are still on the disk.
func (l *Log) stageGone(b *pebble.Batch, kind Kind, sum [sha256.Size]byte) error {
	key := l.fileKey(kind, sum)
	return errors.Join(b.Delete(key, nil), b.Set(l.key(kindPurge, key[len(l.prefix):]...), nil, nil))
}

// remove deletes a body and its attachments, and notes that their bytes are still on the disk.
func (l *Log) remove(e Erasure, final func(index uint64) bool, attachments func(body []byte) [][sha256.Size]byte) error {
	body, _, err := l.get(l.fileKey(Body, e.Sum))
	if err != nil {
		return err
	}
	return l.db.write(func(b *pebble.Batch) error {
		if err := errors.Join(l.stageGone(b, Body, e.Sum), b.Delete(l.key(kindPending, e.Sum[:]...), nil)); err != nil {
			return err
		}
		for _, sum := range attachments(body) {
			free, err := l.release(b, sum, e.Sum, final)
			if err != nil {
				return err
			}
			if !free {
				continue
			}
			if err := errors.Join(l.stageGone(b, Attachment, sum), b.Set(l.key(kindDetached, sum[:]...), binary.BigEndian.AppendUint64(nil, e.Notice), nil)); err != nil {
				return err
			}
		}
		return nil
	})
}

// release forgets that a body names an attachment. It reports whether final revisions have replaced all other records
// that name it.
func (l *Log) release(b *pebble.Batch, sum, body [sha256.Size]byte, final func(index uint64) bool) (free bool, err error) {
	uses, err := l.uses(sum[:], final)
	free = true
	for _, u := range uses {
		if u.Body == body {
			err = errors.Join(err, b.Delete(l.useKey(sum, u.Index), nil))
		} else {
			free = false
		}
	}
	return free, err
}

// purge takes off the disk what was deleted.
func (l *Log) purge(ctx context.Context) error {
	var spans []pebbledb.Span
	var done [][]byte
	err := l.each(kindPurge, nil, func(rest, _ []byte) bool {
		key := append(bytes.Clone(l.prefix), rest...)
		spans = append(spans, pebbledb.Span{Start: key, End: append(bytes.Clone(key), 0)})
		done = append(done, l.key(kindPurge, rest...))
		return true
	})
	if err != nil || len(spans) == 0 {
		return err
	}
	if err := l.db.purge(ctx, spans); err != nil {
		return err
	}
	return l.db.write(func(b *pebble.Batch) (err error) {
		for _, key := range done {
			err = errors.Join(err, b.Delete(key, nil))
		}
		return err
	})
}

// FindLeaves scans the copy for leaf hashes, and returns the first index of each.
func (l *Log) FindLeaves(wanted map[[sha256.Size]byte]bool) (map[[sha256.Size]byte]uint64, error) {
	found := map[[sha256.Size]byte]uint64{}
	size, _ := l.Head()
	for n := uint64(0); n<<8 < size && len(found) < len(wanted); n++ {
		hashes, ok := l.edgeTile(0, n)
		if !ok {
			var err error
			if hashes, err = l.storedTile(0, n); err != nil {
				return nil, err
			}
		}
		for i, h := range hashes {
			if _, again := found[h]; wanted[h] && !again {
				found[h] = n<<8 + uint64(i)
			}
		}
	}
	return found, nil
}
