package audit

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"

	"github.com/cityproof/cityproof/internal/alliance/logtime"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/proof"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// Position is how far a Live has read. Anchors don't make it grow. The zero value is the empty log.
type Position struct {
	// Subtrees are the hashes over the first Base entries, and Leaves those of each later one.
	Base     uint64           `json:"base"`
	Subtrees [][]byte         `json:"subtrees"`
	Leaves   [][]byte         `json:"leaves"`
	Anchors  []logtime.Anchor `json:"anchors"`
	Newer    bool             `json:"newer"`
	// Statements has a line for each validly signed statement. It is large and seldom changes, so
	// the caller stores it apart.
	Statements []byte `json:"-"`
}

// keptStatement is a line of Position.Statements.
type keptStatement struct {
	Index   uint64 `json:"index"`
	Leaf    []byte `json:"leaf"`
	ID      []byte `json:"id"`
	Late    bool   `json:"late,omitempty"`
	Payload string `json:"payload"`
}

// keptLeaves is by how many entries an anchor may lag behind a Position, and still count.
const keptLeaves = 4096

var errPosition = errors.New("the saved position in the log is not valid")

// Resume returns a Live that goes on from p, and can tell its own Position. It believes p.
func Resume(p Position) (*Live, error) {
	l := NewLive()
	l.keeps, l.statements, l.past.newer = true, p.Statements, p.Newer
	var hashes []proof.Hash
	for _, h := range slices.Concat(p.Subtrees, p.Leaves) {
		if len(h) != len(proof.Hash{}) {
			return nil, errPosition
		}
		hashes = append(hashes, proof.Hash(h))
	}
	base, ok := proof.NewRange(p.Base, hashes[:len(p.Subtrees)])
	for _, a := range p.Anchors {
		ok = ok && l.past.clock.Add(a) == nil
	}
	if !ok {
		return nil, errPosition
	}
	l.past.trail = trail{now: base.Clone(), past: base}
	for _, h := range hashes[len(p.Subtrees):] {
		l.past.trail.append(h)
	}
	return l, nil
}

// Restart goes back to the empty log.
func (l *Live) Restart() { *l = Live{past: newHistory(""), keeps: l.keeps} }

// Position returns the position of a Live that Resume has made.
func (l *Live) Position() Position {
	t := &l.past.trail
	t.root(l.Size() - min(l.Size(), keptLeaves))
	p := Position{Base: t.past.Size(), Newer: l.past.newer, Statements: l.statements}
	for _, h := range t.past.Hashes() {
		p.Subtrees = append(p.Subtrees, h[:])
	}
	for _, h := range t.between {
		p.Leaves = append(p.Leaves, h[:])
	}
	for a, ok := l.past.clock.Last(); ok && len(p.Anchors) < logtime.Recent; a, ok = l.past.clock.Before(a.Index) {
		p.Anchors = slices.Insert(p.Anchors, 0, a)
	}
	return p
}

// keep adds a statement to the Position. Only a statement needs the earlier ones, so the first replays them.
func (l *Live) keep(it *leaf, each func(Entry)) error {
	if !l.keeps || it.signed == nil {
		return nil
	}
	if !l.replayed {
		if err := l.Replay(each); err != nil {
			return err
		}
	}
	line, err := json.Marshal(keptStatement{it.index, it.hash[:], it.id[:], it.late, string(it.signed.Envelope.Payload)})
	l.statements = append(append(l.statements, line...), '\n')
	return err
}

// Replay calls each for the statements of the Position that count. It reads no source.
func (l *Live) Replay(each func(Entry)) error {
	clear(l.past.heads)
	clear(l.past.ids)
	for line := range bytes.Lines(l.statements) {
		var k keptStatement
		if json.Unmarshal(line, &k) != nil || len(k.Leaf) != len(proof.Hash{}) || len(k.ID) != len(identity{}) {
			return errPosition
		}
		s, err := declaration.ParseStatement([]byte(k.Payload))
		if err != nil {
			return fmt.Errorf("%w: %w", errPosition, err)
		}
		e := Entry{Index: k.Index}
		l.past.statement(&leaf{index: k.Index, hash: proof.Hash(k.Leaf), id: identity(k.ID), late: k.Late, signed: &declaration.Signed{Statement: s}}, &e)
		if e.Statement != nil {
			each(e)
		}
	}
	l.replayed = true
	return nil
}

// ErrOtherEntries says that a head does not cover what a Live has taken.
var ErrOtherEntries = errors.New("it does not begin with the entries that were read before")

// VerifyPrefixOf checks that a head begins with the entries taken so far. It returns ErrOtherEntries
// or an error from src.
func (l *Live) VerifyPrefixOf(ctx context.Context, src *client.LogReader, head checkpoint.Checkpoint) error {
	if head.Size < l.Size() {
		return ErrOtherEntries
	}
	if l.Size() == 0 {
		return nil
	}
	err := tile.NewTree(src, head.Size, head.Root).VerifyPrefix(ctx, l.Size(), l.past.trail.now.Root())
	if errors.Is(err, proof.ErrMismatch) {
		return &client.DamagedError{From: src.String(), Path: "checkpoint", Err: ErrOtherEntries}
	}
	return err
}
