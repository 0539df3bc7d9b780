package mirrorstore

import (
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"fmt"

	"github.com/cockroachdb/pebble/v2"
)

// Use says that the body of an entry names an attachment. The attachment is kept until all such bodies are erased.
type Use struct {
	Attachment, Body [sha256.Size]byte
	Index            uint64
}

func (l *Log) useKey(u Use) []byte {
	return binary.BigEndian.AppendUint64(l.key(kindUsed, u.Attachment[:]...), u.Index)
}

// stageUses writes uses, in any order, and notes the attachments that are missing. The caller holds l.files, so that
// none is erased meanwhile.
func (l *Log) stageUses(b *pebble.Batch, uses []Use) (err error) {
	for _, u := range uses {
		have, lookup := l.HasAttachment(u.Attachment)
		if err = errors.Join(err, lookup, b.Set(l.useKey(u), u.Body[:], nil)); !have {
			err = errors.Join(err, b.Set(l.key(kindLacking, u.Attachment[:]...), nil, nil))
		}
	}
	return err
}

// uses returns the uses of an attachment, ordered by attachment and index. nil selects all attachments.
func (l *Log) uses(sum []byte) (out []Use, err error) {
	err = l.each(kindUsed, sum, func(rest, v []byte) bool {
		if len(rest) == sha256.Size+8 && len(v) == sha256.Size {
			out = append(out, Use{[sha256.Size]byte(rest), [sha256.Size]byte(v), binary.BigEndian.Uint64(rest[sha256.Size:])})
		}
		return true
	})
	return out, err
}

// Attachment returns an attachment by its SHA-256; errors as Body.
func (l *Log) Attachment(sum [sha256.Size]byte) ([]byte, error) { return l.file(Attachment, sum) }

// HasAttachment reports whether an attachment is stored.
func (l *Log) HasAttachment(sum [sha256.Size]byte) (bool, error) { return l.has(Attachment, sum) }

// PutAttachment stores an attachment and counts it to a day. It drops one that no stored body names, which no erasure
// could find.
func (l *Log) PutAttachment(data []byte, day uint64) error {
	sum := sha256.Sum256(data)
	l.files.Lock()
	defer l.files.Unlock()
	if uses, err := l.uses(sum[:]); len(uses) == 0 {
		return err
	}
	l.day.Lock()
	defer l.day.Unlock()
	err := l.db.write(func(b *pebble.Batch) error {
		return errors.Join(b.Set(l.fileKey(Attachment, sum), data, nil), b.Delete(l.key(kindLacking, sum[:]...), nil),
			b.Delete(l.key(kindDetached, sum[:]...), nil), l.grow(b, day, nil))
	})
	if err != nil {
		return fmt.Errorf("mirroring an attachment: %w", err)
	}
	return nil
}

// Used calls f for each use, in the order of the attachments. It skips those that are recorded as missing.
func (l *Log) Used(f func(Use) error) error {
	all, err := l.uses(nil)
	if err != nil {
		return err
	}
	for _, u := range all {
		_, lacking, err := l.get(l.key(kindLacking, u.Attachment[:]...))
		if err == nil && !lacking {
			err = f(u)
		}
		if err != nil {
			return err
		}
	}
	return nil
}
