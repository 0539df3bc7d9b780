package remote

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/registry"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// Registry is the state of the alliance's registry at a final head.
type Registry struct {
	*roster.Roster
	Newest *root.Root // version of root.json; the registry may not have it yet
}

var (
	// ErrRoot means that a version of root.json is not valid.
	ErrRoot = errors.New("root.json can't be used")
	// ErrUnread means that no copy of the registry leads to its final head.
	ErrUnread = errors.New("reading the registry")
	// ErrUnsigned means that the registry did not become final in time.
	ErrUnsigned = errors.New("the witnesses have not signed the registry")
)

// pollInterval is how often AwaitRegistry asks again.
const pollInterval = 250 * time.Millisecond

// AwaitRegistry waits up to patience until the registry has a final head with at least size
// entries, and replays it. It calls none once if the witnesses know no final head at all.
func (n *Nodes) AwaitRegistry(ctx context.Context, v *root.Root, size uint64, patience time.Duration, none func()) (*Registry, error) {
	waiting, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	for try := 0; ; try++ {
		head, err := n.NewestFinal(ctx, v, v.Terms.Registry.Origin)
		// For some seconds after a crossing, the nodes still show the pilot's last head.
		isEarly := v.IsCrossing() && errors.As(err, new(*checkpoint.MissingSignatureError))
		if err != nil && !isEarly {
			return nil, err
		}
		if head != nil && head.Head.Size >= size {
			return n.replay(ctx, v, head)
		}
		if head == nil && try == 0 && !isEarly {
			none()
		}
		select {
		case <-waiting.Done():
			if isEarly {
				return nil, fmt.Errorf("%w yet: the pilot's operator must run cityproof-node grow --finish, and restart it", ErrUnsigned)
			}
			return nil, fmt.Errorf("%w at size %d yet", ErrUnsigned, size)
		case <-time.After(pollInterval):
		}
	}
}

// replay reads the registry up to a final head.
func (n *Nodes) replay(ctx context.Context, v *root.Root, head *client.VerifiedFinal) (*Registry, error) {
	f, err := registry.NewFollower(v)
	if err != nil {
		return nil, fmt.Errorf("%w: %w", ErrRoot, err)
	}
	n.Cache.Load(f)
	if err := f.Follow(ctx, n.registrySources(v, head.Head.Origin), head.Trimmed.Checkpoint); err != nil {
		return nil, fmt.Errorf("%w: %w", ErrUnread, err)
	}
	n.Cache.Save(f)
	return &Registry{f.Roster(), v}, nil
}

// registrySources returns the witnesses' copies of a registry, and then the registry that v names.
func (n *Nodes) registrySources(v *root.Root, origin string) registry.Sources {
	out := client.RegistryAt(n.Open, client.NodesFor(v, v.Terms.Registry.URL)[1:], origin)
	if own, err := n.Reader(v.Terms.Registry.URL + "/log"); err == nil {
		out = append(out, own)
	}
	return out
}

// NewestStanding returns the registry's record of a head's city. For a moment after an act, the
// city's final head still carries the record from before it, and a new officer's first receipt
// would look forged.
func (n *Nodes) NewestStanding(ctx context.Context, v *root.Root, head *client.VerifiedFinal) *roster.Member {
	known := head.City.Member
	ctx, cancel := context.WithTimeout(ctx, othersTimeout)
	defer cancel()
	newest, err := n.VerifiedFinalAt(ctx, v.Terms.Registry.URL, v, v.Terms.Registry.Origin)
	if err != nil || newest.Head.Size <= head.City.Registry.Head.Size {
		return known
	}
	if in, err := n.replay(ctx, v, newest); err == nil {
		if m := in.Member(known.ID()); m != nil && m.Origin() == known.Origin() {
			return m
		}
	}
	return known
}
