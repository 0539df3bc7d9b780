package mirrorstore

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/binary"
	"errors"

	"github.com/cockroachdb/pebble/v2"

	"github.com/cityproof/cityproof/internal/tlog/proof"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// ErrCut says that the copy was cut back while a chunk was being fetched.
var ErrCut = errors.New("the copy was cut back meanwhile")

// Rekey records how often the log has replaced its keys. If that number has grown, it drops the entries beyond the size
// signed: a thief of the old keys may have put them there, and the true log could never be copied after them. The result
// goes into Chunk.Cuts.
func (l *Log) Rekey(ctx context.Context, replaced, signed uint64) (cuts uint64, err error) {
	l.files.Lock()
	defer l.files.Unlock()
	stored, _, err := l.get(l.key(kindKeys))
	if err != nil || replaced == 0 || len(stored) == 8 && binary.BigEndian.Uint64(stored) >= replaced {
		return l.cuts, err
	}
	if err = l.cut(ctx, signed); err == nil {
		err = l.set(l.key(kindKeys), binary.BigEndian.AppendUint64(nil, replaced))
	}
	return l.cuts, err
}

// Cut drops the entries beyond a size. Chunks that are being fetched then fail with ErrCut.
func (l *Log) Cut(ctx context.Context, keep uint64) error {
	l.files.Lock()
	defer l.files.Unlock()
	return l.cut(ctx, keep)
}

// Cuts returns how often the copy was cut back since it was opened. While that stays the same, so does each entry.
func (l *Log) Cuts() uint64 {
	l.mu.RLock()
	defer l.mu.RUnlock()
	return l.cuts
}

func (l *Log) cut(ctx context.Context, keep uint64) error {
	size, _ := l.Head()
	edge, partial, err := l.edgeAt(ctx, min(size, keep))
	if err != nil {
		return err
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	err = l.db.write(func(b *pebble.Batch) error {
		return errors.Join(l.stageCut(b, keep), b.Set(l.key(kindUnfinished), partial, nil), b.Set(l.key(kindHead), formatHead(edge), nil))
	})
	if err == nil {
		l.edge, l.partial, l.cuts = edge, partial, l.cuts+1
	}
	return err
}

// edgeAt returns the right edge and the unfinished bundle of an earlier size.
func (l *Log) edgeAt(ctx context.Context, size uint64) (edge *tile.Edge, bundle []byte, err error) {
	partial := make([][]proof.Hash, tile.Levels)
	for level := range partial {
		if width := tile.PartialWidth(level, size); width > 0 && err == nil {
			partial[level], err = l.Tile(ctx, level, size>>(tile.Height*(level+1)), width)
		}
	}
	var entries [][]byte
	if len(partial[0]) > 0 && err == nil {
		entries, err = l.Bundle(ctx, size/tile.FullWidth, len(partial[0]))
	}
	for i := 0; i < len(entries) && err == nil; i++ {
		bundle, err = tile.AppendEntry(bundle, entries[i])
	}
	if err == nil {
		edge, err = tile.NewEdge(size, partial)
	}
	return edge, bundle, err
}

// stageCut deletes the files and facts of the entries from an index on. Tiles and bundles are overwritten as the copy grows.
func (l *Log) stageCut(b *pebble.Batch, from uint64) (err error) {
	var last []byte // the attachment of the use before
	for _, kind := range []byte{kindAbsent, kindUsed, kindNotice, kindOwner, kindAbout, kindReason} {
		walk := l.each(kind, nil, func(rest, value []byte) bool {
			index, firstUse := rest, kind == kindUsed && !bytes.Equal(last, rest[:sha256.Size])
			if kind == kindOwner || kind == kindAbout || kind == kindReason {
				index = value
			}
			if firstUse {
				last = rest[:sha256.Size]
			}
			if len(index) < 8 || binary.BigEndian.Uint64(index[len(index)-8:]) < from {
				return true
			}
			if err = b.Delete(l.key(kind, rest...), nil); kind == kindOwner {
				err = errors.Join(err, l.stageGone(b, Body, [sha256.Size]byte(rest)))
			} else if firstUse {
				err = errors.Join(err, l.stageGone(b, Attachment, [sha256.Size]byte(rest)))
			}
			return err == nil
		})
		if err != nil || walk != nil {
			return errors.Join(err, walk)
		}
	}
	return nil
}
