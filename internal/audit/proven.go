package audit

import (
	"context"
	"fmt"

	"github.com/cityproof/cityproof/internal/alliance/registry"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/proof"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// prover checks that entries belong to a signed head, by the tiles of one place. It is not safe for concurrent use.
type prover struct {
	log   *client.LogReader
	head  checkpoint.Checkpoint
	spine *spine // nil: nothing was checked yet
}

// check takes the entries of a bundle, as far as the head covers them, and returns their leaf hashes.
func (p *prover) check(ctx context.Context, index uint64, entries [][]byte) ([]proof.Hash, error) {
	if p.spine == nil {
		places := &sources{readers: []*client.LogReader{p.log}}
		s, t, err := newSpine(ctx, places, headOf(p.head))
		if err := places.why(t, err); err != nil {
			return nil, err
		}
		p.spine = s
	}
	b, err := p.spine.next(ctx, index*tile.FullWidth)
	if err := p.spine.sources.why(b.trouble, err); err != nil {
		return nil, err
	}
	hashes := hashAll(entries)
	if !b.holds(hashes) {
		return nil, &client.DamagedError{From: p.log.String(), Path: fmt.Sprintf("entry bundle %d", index), Err: errTree}
	}
	return hashes, nil
}

func headOf(c checkpoint.Checkpoint) client.Head {
	return client.Head{Origin: c.Origin, Size: c.Size, Root: c.Root}
}

// FollowRegistry brings a follower up to what a node shows, or a folder that is laid out like one: first the versions of root.json
// after the newest known one, then the registry up to its newest final head. Errors are those of registry.Follower.Follow, or why
// the node can't be read. A *registry.InvalidError says that the registry's own keys have signed an entry that breaks a rule.
func FollowRegistry(ctx context.Context, f *registry.Follower, open func(base string) (client.Getter, error), node string) error {
	get, err := open(node)
	if err != nil {
		return err
	}
	for {
		next, err := client.GetRoot(ctx, get, f.Root().Version+1)
		if client.IsNotFound(err) {
			break
		}
		if err == nil {
			err = f.Adopt(next)
		}
		if err != nil {
			return err
		}
	}
	origin := f.Root().Terms.Registry.Origin
	final, err := client.GetFinal(ctx, get, origin)
	if err != nil {
		return err
	}
	log, _, err := client.LogAt(ctx, open, node, origin)
	if err != nil {
		return err
	}
	return f.Follow(ctx, &client.RegistryReader{LogReader: log}, final.Checkpoint)
}
