package mirrorstore

import (
	"cmp"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"slices"
)

// Absent is a file that an entry commits to and that nobody gave.
type Absent struct {
	Index uint64
	Sum   [sha256.Size]byte
}

func (l *Log) absentKey(a Absent) []byte {
	return binary.BigEndian.AppendUint64(l.key(kindAbsent, a.Sum[:]...), a.Index)
}

// Owed is what a copy lacks of a head.
type Owed struct {
	Entries uint64 `json:"entries"`
	Files   uint64 `json:"files"` // bodies and attachments of the entries that are there
}

// IsAbsent reports whether a file is recorded as missing.
func (l *Log) IsAbsent(a Absent) (bool, error) {
	_, ok, err := l.get(l.absentKey(a))
	return ok, err
}

// Owed returns what the copy lacks of a head of a size. counts is as in Missing.
func (l *Log) Owed(size uint64, counts func(Notice) bool) (Owed, error) {
	held, _ := l.Head()
	bodies, attachments, err := l.Missing(size, counts)
	return Owed{Entries: size - min(held, size), Files: uint64(len(bodies)) + uint64(len(attachments))}, err
}

// Missing returns the files that the entries below a size need and that are not stored. An entry needs none if counts
// accepts a notice about its body.
func (l *Log) Missing(size uint64, counts func(Notice) bool) (bodies []Absent, attachments [][sha256.Size]byte, err error) {
	err = errors.Join(l.each(kindAbsent, nil, func(rest, _ []byte) bool {
		if len(rest) == sha256.Size+8 {
			bodies = append(bodies, Absent{binary.BigEndian.Uint64(rest[sha256.Size:]), [sha256.Size]byte(rest)})
		}
		return true
	}), l.each(kindLacking, nil, func(rest, _ []byte) bool {
		if len(rest) == sha256.Size {
			attachments = append(attachments, [sha256.Size]byte(rest))
		}
		return true
	}))
	excused := map[[sha256.Size]byte]bool{} // A log can repeat one entry many times.
	needs := func(index uint64, body [sha256.Size]byte) bool {
		if _, known := excused[body]; !known && index < size {
			notices, lookup := l.Notices(body[:])
			excused[body], err = slices.ContainsFunc(notices, counts), cmp.Or(err, lookup)
		}
		return index < size && !excused[body]
	}
	bodies = slices.DeleteFunc(bodies, func(a Absent) bool { return !needs(a.Index, a.Sum) })
	attachments = slices.DeleteFunc(attachments, func(sum [sha256.Size]byte) bool {
		uses, lookup := l.uses(sum[:])
		err = cmp.Or(err, lookup)
		return !slices.ContainsFunc(uses, func(u Use) bool { return needs(u.Index, u.Body) })
	})
	return bodies, attachments, err
}

// LastExcuse returns the index of the last notice that erased the body of an entry below a size, or 0.
func (l *Log) LastExcuse(size uint64) (last uint64, err error) {
	walk := l.each(kindErased, nil, func(body, mark []byte) bool {
		var owner []byte
		if owner, _, err = l.get(l.key(kindOwner, body...)); len(owner) >= 8 && len(mark) == 8 && binary.BigEndian.Uint64(owner[len(owner)-8:]) < size {
			last = max(last, binary.BigEndian.Uint64(mark))
		}
		return err == nil
	})
	return last, errors.Join(walk, err)
}
