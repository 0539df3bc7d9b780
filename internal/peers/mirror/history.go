package mirror

import (
	"context"
	"crypto/sha256"
	"errors"
	"log/slog"

	"github.com/cityproof/cityproof/internal/ledger/mirrorstore"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/proof"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// tree identifies a head of a log. The root alone does not: a log can sign it with any size.
type tree struct {
	size uint64
	root proof.Hash
}

func treeOf(c checkpoint.Checkpoint) tree { return tree{c.Size, c.Root} }

var errNotBegun = errors.New("the log that this one continues has no end yet")

// reachBase fills a copy up to the trees that it must begin with: the one that this mirror has signed, the end of a moved
// log's or registry's predecessor, and a final one. The head that is shown may be of another history.
func (m *Mirror) reachBase(ctx context.Context, f follower, signed tree) error {
	bases := []tree{treeOf(f.known.Inherited), signed}
	if f.known.Member != nil {
		if from := f.known.Member.From(f.head.Origin); from != nil && from.End == nil {
			return errNotBegun
		} else if from != nil {
			bases = append(bases, tree{from.End.Size, from.End.Root})
		}
	}
	if final, ok := m.final.Load(f.head.Origin); ok {
		c, _ := checkpoint.Unverified(final.([]byte)) // dropBranch has parsed it.
		bases = append(bases, treeOf(c))
	}
	for _, base := range bases {
		if held, _ := f.log.Head(); held >= base.size {
			continue
		}
		f.head.Size, f.head.Root = base.size, base.root
		err := follow(ctx, f)
		if held, _ := f.log.Head(); held < base.size { // Only the entries matter here: a later notice may excuse a missing body.
			return err
		}
	}
	return nil
}

// unsigned reports whether a copy has entries that this mirror has not signed.
func (m *Mirror) unsigned(origin string) bool {
	log, err := m.opts.Store.Find(sha256.Sum256([]byte(origin)))
	if err != nil || log == nil {
		return false
	}
	held, _ := log.Head()
	signed, _, err := m.cosigned(origin)
	return err == nil && held > signed
}

// dropBranch drops the entries that this mirror has not signed, if a final head contradicts them. A log can serve half
// of a second history, which proves nothing against it but keeps the true one out of the copy.
func (m *Mirror) dropBranch(ctx context.Context, origin string, known Log) error {
	log, err := m.opts.Store.Find(sha256.Sum256([]byte(origin)))
	if err != nil || log == nil || known.Final == nil {
		return err
	}
	cuts := log.Cuts()
	note, err := known.Final(ctx)
	if err != nil && known.FinalElsewhere != nil {
		note = known.FinalElsewhere(ctx)
	}
	if note == nil {
		return err
	}
	final, err := checkpoint.Unverified(note)
	if err != nil {
		return err
	}
	if _, contradicts := m.compare(ctx, log, known, final); !contradicts {
		return nil
	}
	m.opts.Logger.Warn("a log served entries that its final head contradicts", slog.String("log", origin))
	m.final.Store(origin, note)
	return m.Still(origin, func(signed uint64) error {
		if log.Cuts() != cuts { // The comparison took long, and was of other entries.
			return nil
		}
		return log.Cut(ctx, signed)
	})
}

// rekey drops the unsigned entries once after a change of the log's keys. It returns the copy's number of cuts.
func (m *Mirror) rekey(ctx context.Context, origin string, log *mirrorstore.Log, known Log) (cuts uint64, err error) {
	if len(known.Replaced) == 0 {
		return log.Cuts(), nil
	}
	err = m.Still(origin, func(signed uint64) (err error) {
		cuts, err = log.Rekey(ctx, uint64(len(known.Replaced)), signed)
		return err
	})
	return cuts, err
}

// drops implements witness.Options.Drops.
func (m *Mirror) drops(origin string) uint64 {
	if log, err := m.opts.Store.Find(sha256.Sum256([]byte(origin))); err == nil && log != nil {
		return log.Cuts()
	}
	return 0
}

// compare returns how many entries of a copy are proven to be in a head, or that the two are proven to differ.
func (m *Mirror) compare(ctx context.Context, log *mirrorstore.Log, known Log, head checkpoint.Checkpoint) (shared uint64, contradicts bool) {
	size, own := log.Head()
	if size >= head.Size {
		root, err := tile.Root(ctx, log, head.Size)
		if err != nil || root != head.Root {
			return 0, err == nil
		}
		return head.Size, false
	}
	for _, src := range known.Sources {
		tiles := m.bounds.limit(src, head.Origin)
		root, err := tile.Root(ctx, tiles, size)
		if err != nil || tile.NewTree(tiles, head.Size, head.Root).VerifyPrefix(ctx, size, root) != nil {
			continue
		}
		if root != own {
			return 0, true
		}
		return size, false
	}
	return 0, false
}
