package mirrorstore

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"math"
	"slices"

	"github.com/cockroachdb/pebble/v2"

	"github.com/cityproof/cityproof/internal/register/declaration"
)

// Notice is an erasure notice that has not been obeyed. The store does not know whether its keys count: that changes
// with the registry, so callers judge it each time.
type Notice struct {
	declaration.Erasure
	Index   uint64
	Subject uint32            // 7 for not/7
	Reason  [sha256.Size]byte // the hash of the notice's own body
	Time    uint64            // log time; 0 until an anchor covers the notice
}

func (l *Log) stageNotice(b *pebble.Batch, n Notice) error {
	value, err := binary.Append(nil, binary.BigEndian, n)
	return errors.Join(err, b.Set(binary.BigEndian.AppendUint64(l.key(kindNotice, n.Body[:]...), n.Index), value, nil))
}

// stageNotices records the chunk's notices, dates those that its anchors cover, and advances the log's time.
func (l *Log) stageNotices(b *pebble.Batch, c *Chunk) error {
	for _, n := range c.Notices {
		reason := binary.BigEndian.AppendUint64(l.key(kindReason, n.Reason[:]...), n.Index)
		if err := errors.Join(l.stageNotice(b, n), b.Set(reason, reason[len(reason)-8:], nil)); err != nil {
			return err
		}
	}
	if len(c.Anchors) == 0 {
		return nil
	}
	now, err := l.Time()
	if err != nil {
		return err
	}
	stored, err := l.notices(nil, math.MaxInt)
	undated := slices.DeleteFunc(append(stored, c.Notices...), func(n Notice) bool { return n.Time != 0 })
	slices.SortFunc(undated, func(a, b Notice) int { return cmp.Compare(a.Index, b.Index) })
	for _, a := range c.Anchors {
		for now = max(now, a.Time); len(undated) > 0 && undated[0].Index < a.Size; undated = undated[1:] {
			undated[0].Time = now
			err = errors.Join(err, l.stageNotice(b, undated[0]))
		}
	}
	return errors.Join(err, b.Set(l.key(kindClock), binary.BigEndian.AppendUint64(nil, now), nil))
}

func (l *Log) notices(body []byte, most int) (out []Notice, err error) {
	err = l.each(kindNotice, body, func(_, value []byte) bool {
		var n Notice
		if _, err := binary.Decode(value, binary.BigEndian, &n); err == nil {
			out = append(out, n)
		}
		return len(out) < most
	})
	return out, err
}

// Notices returns the notices that erase a body if their keys count, ordered by body and index. nil selects all bodies.
func (l *Log) Notices(body []byte) ([]Notice, error) { return l.FirstNotices(body, math.MaxInt) }

// FirstNotices is like Notices, but reads no more than most. A log chooses how many there are.
func (l *Log) FirstNotices(body []byte, most int) ([]Notice, error) {
	all, err := l.notices(body, most)
	all = slices.DeleteFunc(all, func(n Notice) bool {
		ok, lookup := l.applies(n)
		err = cmp.Or(err, lookup)
		return !ok
	})
	return all, err
}

// applies checks everything about a notice that does not depend on keys.
func (l *Log) applies(n Notice) (bool, error) {
	// It must name an earlier leaf, and that leaf's body.
	owner, _, err := l.get(l.key(kindOwner, n.Body[:]...))
	if at, ok := bytes.CutPrefix(owner, n.Leaf[:]); !ok || len(at) != 8 || binary.BigEndian.Uint64(at) >= n.Index {
		return false, err
	}
	// The body must not be the reason for another gap, and not be erased already.
	found := false
	for _, kind := range []byte{kindReason, kindErased} {
		err = errors.Join(err, l.each(kind, n.Body[:], func(_, _ []byte) bool { found = true; return false }))
	}
	return !found && err == nil, err
}

// FirstAbout returns the index of the first statement that begins not/subject and that made accepts, or else of the last
// one. Audits and pages ignore those after it. A thief of the log's keys can put any number of forged ones before it, so
// the caller must remember the answer or cut the search short.
func (l *Log) FirstAbout(ctx context.Context, subject uint32, made func(*declaration.Signed, uint64) bool) (first uint64, err error) {
	walk := l.each(kindAbout, binary.BigEndian.AppendUint64(nil, uint64(subject)), func(_, value []byte) bool {
		var b []byte
		if _, err = binary.Decode(value, binary.BigEndian, &first); err == nil {
			b, err = l.Entry(first)
		}
		if s, malformed := declaration.ParseSigned(b); err != nil || malformed == nil && made(s, first) {
			return false
		}
		err = ctx.Err()
		return err == nil
	})
	return first, errors.Join(walk, err)
}

// Anchor is a valid anchor in the log.
type Anchor struct {
	Size uint64 // of the head that it anchors
	Time uint64 // the lower median of the witnesses' times, Unix seconds
}

// Time is the time of the newest anchor of the log that is stored, in Unix seconds; 0 if there is none.
func (l *Log) Time() (uint64, error) {
	v, ok, err := l.get(l.key(kindClock))
	if err != nil || !ok || len(v) != 8 {
		return 0, err
	}
	return binary.BigEndian.Uint64(v), nil
}

// Advance dates notices and advances the log's time as an anchor in the log would.
func (l *Log) Advance(a Anchor) error {
	l.files.Lock()
	defer l.files.Unlock()
	return l.db.write(func(b *pebble.Batch) error { return l.stageNotices(b, &Chunk{Anchors: []Anchor{a}}) })
}

// MayBeReason reports whether a body's statement is about a notice, or can't be read.
func (l *Log) MayBeReason(body [sha256.Size]byte) bool {
	owner, _, _ := l.get(l.key(kindOwner, body[:]...))
	if len(owner) != sha256.Size+8 {
		return true
	}
	b, _ := l.Entry(binary.BigEndian.Uint64(owner[sha256.Size:]))
	s, err := declaration.ParseSigned(b)
	return err != nil || s.Statement.Subject.Kind == declaration.Notice
}
