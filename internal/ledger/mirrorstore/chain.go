package mirrorstore

import (
	"encoding/binary"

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
