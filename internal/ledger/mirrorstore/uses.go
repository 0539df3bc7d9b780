package mirrorstore

import (
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"fmt"
	"math"
	"slices"

	"github.com/cockroachdb/pebble/v2"
)

// Use says which attachments the body of a statement names. It is live in a head that has no later revision of its
// subject. A copy can reach past the final head, so all uses are kept and each question names a size.
type Use struct {
	Subject     string
	Revision    uint32
	Index       uint64
	Body        [sha256.Size]byte
	Attachments [][sha256.Size]byte
}

func (l *Log) useKey(sum [sha256.Size]byte, index uint64) []byte {
	return binary.BigEndian.AppendUint64(l.key(kindUsed, sum[:]...), index)
}

// stageUses writes uses, in any order, and notes the attachments that are missing. The caller holds l.files, so that
// none is erased meanwhile.
func (l *Log) stageUses(b *pebble.Batch, uses []Use) (err error) {
	for _, u := range uses {
		if u.Revision > 1 {
			key := binary.BigEndian.AppendUint32(l.key(kindRevision, []byte(u.Subject+"\x00")...), ^u.Revision) // newest first
			err = errors.Join(err, b.Set(binary.BigEndian.AppendUint64(key, u.Index), nil, nil))
		}
		value := append(binary.BigEndian.AppendUint32(u.Body[:], u.Revision), u.Subject...)
		for _, sum := range u.Attachments {
			have, lookup := l.HasAttachment(sum)
			if err = errors.Join(err, lookup, b.Set(l.useKey(sum, u.Index), value, nil)); !have {
				err = errors.Join(err, b.Set(l.key(kindLacking, sum[:]...), nil, nil))
			}
		}
	}
	return err
}

// revision returns the newest revision of a subject that counts, or 0 if there is none above 1.
func (l *Log) revision(subject string, counts func(index uint64) bool) (newest uint32, err error) {
	err = l.each(kindRevision, []byte(subject+"\x00"), func(rest, _ []byte) bool {
		if rest = rest[len(subject)+1:]; len(rest) == 4+8 && counts(binary.BigEndian.Uint64(rest[4:])) {
			newest = ^binary.BigEndian.Uint32(rest)
		}
		return newest == 0
	})
	return newest, err
}

// uses returns the uses that no revision that counts has replaced, each with one attachment, ordered by attachment and
// index. sum selects an attachment, and nil selects all.
func (l *Log) uses(sum []byte, counts func(index uint64) bool) (out []Use, err error) {
	err = l.each(kindUsed, sum, func(rest, v []byte) bool {
		if len(rest) == sha256.Size+8 && len(v) > sha256.Size+4 {
			out = append(out, Use{
				Attachments: [][sha256.Size]byte{[sha256.Size]byte(rest)}, Index: binary.BigEndian.Uint64(rest[sha256.Size:]),
				Body: [sha256.Size]byte(v), Revision: binary.BigEndian.Uint32(v[sha256.Size:]), Subject: string(v[sha256.Size+4:]),
			})
		}
		return true
	})
	newest := map[string]uint32{}
	for _, u := range out {
		if _, ok := newest[u.Subject]; !ok && err == nil {
			newest[u.Subject], err = l.revision(u.Subject, counts)
		}
	}
	return slices.DeleteFunc(out, func(u Use) bool { return u.Revision < newest[u.Subject] }), err
}

// live is like uses, but returns only the records that a head of that size holds and has not erased.
func (l *Log) live(sum []byte, size uint64) ([]Use, error) {
	all, err := l.uses(sum, func(index uint64) bool { return index < size })
	all = slices.DeleteFunc(all, func(u Use) bool {
		notice, erased, lookup := l.ErasedBy(u.Body)
		err = errors.Join(err, lookup)
		return u.Index >= size || erased && notice < size
	})
	return all, err
}

// Attachment returns an attachment by its SHA-256; errors as Body.
func (l *Log) Attachment(sum [sha256.Size]byte) ([]byte, error) { return l.file(Attachment, sum) }

// HasAttachment reports whether an attachment is stored.
func (l *Log) HasAttachment(sum [sha256.Size]byte) (bool, error) { return l.has(Attachment, sum) }

// PutAttachment stores an attachment, before the entry that names it or after, and counts it to a day.
func (l *Log) PutAttachment(data []byte, day uint64) error {
	sum := sha256.Sum256(data)
	l.files.Lock()
	defer l.files.Unlock()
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

// Used lists the attachments that live records of the whole copy name, with the index of an entry that does.
func (l *Log) Used(f func(sum [sha256.Size]byte, index uint64) error) error {
	all, err := l.live(nil, math.MaxUint64)
	for i := 0; i < len(all) && err == nil; i++ {
		err = f(all[i].Attachments[0], all[i].Index)
	}
	return err
}

// Lacking returns the missing attachments that the live records of a head of this size name.
func (l *Log) Lacking(size uint64) (out []Absent, err error) {
	var all [][sha256.Size]byte
	if err := l.each(kindLacking, nil, func(rest, _ []byte) bool {
		if len(rest) == sha256.Size {
			all = append(all, [sha256.Size]byte(rest))
		}
		return true
	}); err != nil {
		return nil, err
	}
	for _, sum := range all {
		uses, err := l.live(sum[:], size)
		if err != nil {
			return nil, err
		}
		if len(uses) > 0 {
			out = append(out, Absent{Index: uses[0].Index, Sum: sum})
		}
	}
	return out, nil
}

// IsLacking reports whether an attachment is recorded as missing.
func (l *Log) IsLacking(sum [sha256.Size]byte) (bool, error) {
	_, ok, err := l.get(l.key(kindLacking, sum[:]...))
	return ok, err
}
