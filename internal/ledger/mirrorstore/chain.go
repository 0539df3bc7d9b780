package mirrorstore

import (
	"encoding/binary"
	"errors"
	"math"

	"github.com/cockroachdb/pebble/v2"

	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// Revision names a place in a subject's chain.
type Revision struct {
	Subject declaration.Subject
	Number  uint32
}

// Link is the first statement that claimed a Revision.
type Link struct {
	Index uint64
	// Head is nil if the statement is void.
	Head *declaration.Head
}

func (l *Log) linkKey(r Revision) []byte {
	return binary.BigEndian.AppendUint32(l.key(kindLink, []byte(r.Subject.String()+"\x00")...), r.Number)
}

func (k Link) format() []byte {
	b := binary.BigEndian.AppendUint64(nil, k.Index)
	if k.Head == nil {
		return b
	}
	return append(append(b, k.Head.Leaf[:]...), k.Head.Operation...)
}

// Link returns the stored statement of a revision. ok is false if there is none.
func (l *Log) Link(r Revision) (k Link, ok bool, err error) {
	v, ok, err := l.get(l.linkKey(r))
	if err != nil || !ok || len(v) < 8 {
		return k, false, err
	}
	k.Index = binary.BigEndian.Uint64(v)
	if end := 8 + len(proof.Hash{}); len(v) > end {
		k.Head = &declaration.Head{Revision: r.Number, Leaf: proof.Hash(v[8:]), Operation: declaration.Operation(v[end:])}
	}
	return k, true, nil
}

// Doubt records that a statement was judged void when the city had a number of keys. It may count once there are more.
type Doubt struct {
	Keys  uint32
	Index uint64
}

func (l *Log) doubtKey(d Doubt) []byte {
	return binary.BigEndian.AppendUint64(binary.BigEndian.AppendUint32(l.key(kindDoubt), d.Keys), d.Index)
}

// stageLinks writes a chunk's links, and a Doubt for the first void one.
func (l *Log) stageLinks(b *pebble.Batch, c *Chunk) (err error) {
	void := uint64(math.MaxUint64)
	for revision, link := range c.Links {
		if err = errors.Join(err, b.Set(l.linkKey(revision), link.format(), nil)); link.Head == nil {
			void = min(void, link.Index)
		}
	}
	if err != nil || void == math.MaxUint64 {
		return err
	}
	return b.Set(l.doubtKey(Doubt{c.Keys, void}), nil, nil)
}

// Doubts returns those from when the city had fewer keys.
func (l *Log) Doubts(keys uint32) (out []Doubt, err error) {
	err = l.each(kindDoubt, nil, func(rest, _ []byte) bool {
		if len(rest) != 4+8 || binary.BigEndian.Uint32(rest) >= keys {
			return false
		}
		out = append(out, Doubt{binary.BigEndian.Uint32(rest), binary.BigEndian.Uint64(rest[4:])})
		return true
	})
	return out, err
}

// Settle forgets doubts whose entries were judged again.
func (l *Log) Settle(doubts []Doubt) error {
	return l.db.write(func(b *pebble.Batch) (err error) {
		for _, d := range doubts {
			err = errors.Join(err, b.Delete(l.doubtKey(d), nil))
		}
		return err
	})
}
