package node

import (
	"context"
	"crypto/sha256"
	"errors"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/registry"
	"github.com/cityproof/cityproof/internal/ledger"
	"github.com/cityproof/cityproof/internal/ledger/mirrorstore"
	"github.com/cityproof/cityproof/internal/tlog/proof"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// ownLog reads this node's own log as others read it from outside, and appends acts and anchors to it.
type ownLog struct{ ledger *ledger.Ledger }

// Checkpoint implements registry.Log.
func (l ownLog) Checkpoint(context.Context) ([]byte, error) {
	p := l.ledger.Published()
	if p == nil {
		return nil, nil
	}
	return p.Note, nil
}

// Bundle implements registry.Source.
func (l ownLog) Bundle(ctx context.Context, index uint64, width int) ([][]byte, error) {
	b, err := l.ledger.Tile(ctx, tile.ID{Entries: true, Index: index, Width: width})
	if err != nil {
		return nil, err
	}
	return tile.ParseBundle(b, width)
}

// File implements registry.Source.
func (l ownLog) File(_ context.Context, sum [sha256.Size]byte) ([]byte, error) {
	return l.ledger.Body(sum)
}

// Append implements registry.Log.
func (l ownLog) Append(ctx context.Context, entry, file []byte) (uint64, error) {
	out, err := l.ledger.Append(ctx, entry, [][]byte{file})
	if err != nil {
		return 0, err
	}
	return out.Placed[0].Index, nil
}

// ConsistencyProof implements cosigning.Prover.
func (l ownLog) ConsistencyProof(ctx context.Context, old, size uint64) ([]proof.Hash, error) {
	path, _, err := l.ledger.ConsistencyProof(ctx, old, size)
	return path, err
}

// ownCopy reads what this node mirrors of another's log.
type ownCopy struct {
	member *member
	origin string
}

// log is the copy of now: one whose database was damaged is replaced by another.
func (c ownCopy) log() (*mirrorstore.Log, error) { return c.member.copies.Log(originHash(c.origin)) }

// Checkpoint is the newest head that this node cosigned as a mirror.
func (c ownCopy) Checkpoint(context.Context) ([]byte, error) {
	note, ok, err := c.member.mirror.Checkpoint(originHash(c.origin))
	if err == nil && !ok {
		err = &ledger.NotFoundError{What: "a copy of " + c.origin}
	}
	return note, err
}

// Bundle implements registry.Source.
func (c ownCopy) Bundle(_ context.Context, index uint64, width int) ([][]byte, error) {
	log, err := c.log()
	if err != nil {
		return nil, err
	}
	b, err := log.Bundle(index, width)
	if err != nil {
		return nil, err
	}
	return tile.ParseBundle(b, width)
}

// File implements registry.Source.
func (c ownCopy) File(_ context.Context, sum [sha256.Size]byte) ([]byte, error) {
	log, err := c.log()
	if err != nil {
		return nil, err
	}
	return log.Body(sum)
}

// ownTiles are the tiles of this node's own log.
type ownTiles struct{ ledger *ledger.Ledger }

// Tile implements tile.Source.
func (t ownTiles) Tile(ctx context.Context, level int, index uint64, width int) ([]proof.Hash, error) {
	b, err := t.ledger.Tile(ctx, tile.ID{Level: level, Index: index, Width: width})
	if err != nil {
		return nil, err
	}
	return tile.ParseTile(b, width)
}

// tilesProver proves that a log only grew, from its tiles.
type tilesProver struct{ tile.Source }

// ConsistencyProof implements cosigning.Prover.
func (p tilesProver) ConsistencyProof(ctx context.Context, old, size uint64) ([]proof.Hash, error) {
	return tile.ConsistencyProof(ctx, p.Source, old, size)
}

// registryProver proves that the registry only grew, from whoever has its tiles.
type registryProver struct{ alliance *alliance }

// ConsistencyProof implements cosigning.Prover.
func (p registryProver) ConsistencyProof(ctx context.Context, old, size uint64) ([]proof.Hash, error) {
	var errs []error
	for _, src := range p.alliance.tilesOf(p.alliance.registryOrigin()) {
		path, err := tile.ConsistencyProof(ctx, src, old, size)
		if err == nil {
			return path, nil
		}
		errs = append(errs, err)
	}
	return nil, errors.Join(errs...)
}

// anyOf reads a registry from the first place that has what is asked for.
type anyOf []registry.Source

// Each are the places by themselves, for whoever finds out that one lies.
func (a anyOf) Each() (out []registry.Source) {
	for _, s := range a {
		out = append(out, anyOf{s})
	}
	return out
}

// Bundle implements registry.Source.
func (a anyOf) Bundle(ctx context.Context, index uint64, width int) ([][]byte, error) {
	return firstOf(ctx, a, func(ctx context.Context, s registry.Source) ([][]byte, error) { return s.Bundle(ctx, index, width) })
}

// File implements registry.Source.
func (a anyOf) File(ctx context.Context, sum [sha256.Size]byte) ([]byte, error) {
	return firstOf(ctx, a, func(ctx context.Context, s registry.Source) ([]byte, error) {
		b, err := s.File(ctx, sum)
		if err == nil && sha256.Sum256(b) != sum {
			err = errors.New("it is another file")
		}
		return b, err
	})
}

// sourceTimeout is how long one place may take for a file of the registry before the next one is asked.
const sourceTimeout = 2 * time.Second

func firstOf[T any](ctx context.Context, all anyOf, get func(context.Context, registry.Source) (T, error)) (out T, err error) {
	errs := []error{errors.New("nobody has it")}
	for _, s := range all {
		once, cancel := context.WithTimeout(ctx, sourceTimeout)
		out, err = get(once, s)
		cancel()
		if err == nil || ctx.Err() != nil {
			return out, err
		}
		errs = append(errs, err)
	}
	return out, errors.Join(errs...)
}
