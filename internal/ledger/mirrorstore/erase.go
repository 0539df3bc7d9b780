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

// Erase obeys notices. It deletes their bodies, and the attachments that no other body names. On success no database
// file holds their bytes. After an error or a crash, any later call finishes the job.
func (l *Log) Erase(ctx context.Context, notices []Notice, attachments func(body []byte) [][sha256.Size]byte) error {
	for _, n := range notices {
		if err := l.remove(n, attachments); err != nil {
			return fmt.Errorf("erasing %x: %w", n.Body, err)
		}
	}
	return l.purge(ctx)
}

// EraseLike erases what the log's own node has erased, whatever notices the copy has. erased gives the index of the
// notice for each body. It is for a node's backup, and otherwise like Erase.
func (l *Log) EraseLike(ctx context.Context, erased map[[sha256.Size]byte]uint64, attachments func(body []byte) [][sha256.Size]byte) error {
	for body, notice := range erased {
		if err := l.removeUnjudged(body, notice, attachments); err != nil {
			return fmt.Errorf("erasing %x: %w", body, err)
		}
	}
	return l.purge(ctx)
}

func (l *Log) removeUnjudged(body [sha256.Size]byte, notice uint64, attachments func(body []byte) [][sha256.Size]byte) error {
	l.files.Lock()
	defer l.files.Unlock()

	by, isErased, err := l.ErasedBy(body)
	if err != nil || isErased && by == notice {
		return err
	}

	n := Notice{Index: notice}
	n.Body = body
	return l.markErased(n, attachments)
}

// Drop takes a body and its attachments off the disk without a notice. It is for the copy of a log that goes on
// elsewhere, when a notice there has erased the body.
func (l *Log) Drop(ctx context.Context, sum [sha256.Size]byte, attachments func(body []byte) [][sha256.Size]byte) error {
	body, ok, err := l.get(l.fileKey(Body, sum))
	if ok {
		err = l.db.write(func(b *pebble.Batch) (err error) {
			for _, file := range attachments(body) {
				free, lookup := l.release(b, file, sum)
				if err = errors.Join(err, lookup); free {
					err = errors.Join(err, l.stageGone(b, Attachment, file))
				}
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

// remove obeys one notice, unless it has lost its effect since the caller read it.
func (l *Log) remove(n Notice, attachments func(body []byte) [][sha256.Size]byte) error {
	l.files.Lock()
	defer l.files.Unlock()
	if ok, err := l.applies(n); !ok {
		return err
	}
	return l.markErased(n, attachments)
}

// markErased deletes a notice's body, and the attachments that only it names. The caller holds l.files.
func (l *Log) markErased(n Notice, attachments func(body []byte) [][sha256.Size]byte) error {
	body, stored, err := l.get(l.fileKey(Body, n.Body))
	if err != nil {
		return err
	}
	l.erasures.Store(true)
	mark := binary.BigEndian.AppendUint64(nil, n.Index)
	return l.db.write(func(b *pebble.Batch) error {
		err := errors.Join(b.Set(l.key(kindErased, n.Body[:]...), mark, nil),
			l.stageDelete(b, kindNotice, n.Body), l.stageDelete(b, kindAbsent, n.Body))
		if stored {
			err = errors.Join(err, l.stageGone(b, Body, n.Body))
		}
		for _, sum := range attachments(body) {
			free, lookup := l.release(b, sum, n.Body)
			if err = errors.Join(err, lookup); free {
				err = errors.Join(err, l.stageGone(b, Attachment, sum), b.Delete(l.key(kindLacking, sum[:]...), nil),
					b.Set(l.key(kindDetached, sum[:]...), mark, nil))
			}
		}
		return err
	})
}

// stageDelete deletes the keys of a kind that begin with a hash.
func (l *Log) stageDelete(b *pebble.Batch, kind byte, sum [sha256.Size]byte) (err error) {
	walk := l.each(kind, sum[:], func(rest, _ []byte) bool {
		err = b.Delete(l.key(kind, rest...), nil)
		return err == nil
	})
	return errors.Join(walk, err)
}

// release forgets that a body names an attachment, and reports whether no other body does.
func (l *Log) release(b *pebble.Batch, sum, body [sha256.Size]byte) (free bool, err error) {
	uses, err := l.uses(sum[:])
	free = true
	for _, u := range uses {
		if u.Body == body {
			err = errors.Join(err, b.Delete(l.useKey(u), nil))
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
