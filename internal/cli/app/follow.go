package app

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/alliance/authority"
	"github.com/cityproof/cityproof/internal/alliance/logtime"
	"github.com/cityproof/cityproof/internal/alliance/registry"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/cli/term"
)

// Registry is the state of the alliance's registry at a final head.
type Registry struct {
	*roster.Roster
	Newest *root.Root // version of root.json; the registry may not have it yet
}

// finalAt asks a node for the newest final head of a log, or of its successor if the log has moved. It returns a
// *client.NotFoundError if the witnesses of v have signed none, and a *client.DamagedError if the answer is about
// another log.
func (a *App) finalAt(ctx context.Context, address string, v *root.Root, origin string) (*client.VerifiedFinal, error) {
	node, err := a.Nodes.Open(address)
	if err != nil {
		return nil, err
	}
	what := "final head of " + origin
	none := &client.NotFoundError{From: address, Path: what}
	told, err := client.GetFinal(ctx, node, origin)
	if err != nil {
		return nil, err
	}
	if told.Authority == nil && origin != v.Terms.Registry.Origin {
		return nil, none
	}
	h, err := told.Verify(v)
	switch {
	case errors.Is(err, root.ErrNotFinal) && !errors.Is(err, authority.ErrCouldNotTell):
		return nil, none
	case err != nil:
		return nil, err
	case h.City != nil && slices.ContainsFunc(h.City.Member.Earlier, func(e roster.Earlier) bool { return e.Origin == origin }):
		return a.finalAt(ctx, address, v, h.City.Member.Origin()) // terminates, because no origin is used twice
	case h.Head.Origin != origin:
		return nil, &client.DamagedError{From: address, Path: what, Err: fmt.Errorf("it is of %s", h.Head.Origin)}
	}
	return h, nil
}

// AskFinal asks the witnesses for the newest final head of a log. It returns nil if they know none.
func (a *App) AskFinal(ctx context.Context, v *root.Root, origin string) (best *client.VerifiedFinal, err error) {
	var own sync.WaitGroup
	if origin == v.Terms.Registry.Origin {
		// Witnesses learn only at their next poll that a head is final. Without this, a command could miss the act before it.
		own.Go(func() {
			limited, cancel := context.WithTimeout(ctx, othersTimeout)
			defer cancel()
			best, _ = a.finalAt(limited, v.Terms.Registry.URL, v, origin)
		})
	}
	heads, err := AskWitnesses(ctx, v, func(ctx context.Context, node string) (*client.VerifiedFinal, error) {
		return a.finalAt(ctx, node, v, origin)
	})
	own.Wait()
	for _, h := range heads {
		if best == nil || h.Head.Size > best.Head.Size || h.Head.Size == best.Head.Size && h.Time() > best.Time() {
			best = h
		}
	}
	return best, err
}

// How long to wait for the witnesses to sign the registry, and how often to look.
const (
	patience     = time.Minute
	pollInterval = 250 * time.Millisecond
)

// ReadRegistry replays the registry of the alliance that root.json names.
func (a *App) ReadRegistry(ctx context.Context, rootFile string) (*Registry, error) {
	v, err := a.NewestRoot(ctx, rootFile)
	if err != nil {
		return nil, err
	}
	return a.AwaitRegistry(ctx, v, 1)
}

// AwaitRegistry waits until the registry has a final head with at least size entries, and replays it.
func (a *App) AwaitRegistry(ctx context.Context, v *root.Root, size uint64) (*Registry, error) {
	waiting, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	for try := 0; ; try++ {
		head, err := a.AskFinal(ctx, v, v.Terms.Registry.Origin)
		if err != nil {
			return nil, err
		}
		if head != nil && head.Head.Size >= size {
			return a.replay(ctx, v, head)
		}
		if head == nil && try == 0 && client.QuorumIsPrivate(v) {
			a.Note("Waiting for the witnesses to sign the registry.\n%s", term.Hang("", PrivateHint, a.Width()))
		}
		select {
		case <-waiting.Done():
			return nil, Unknown(fmt.Errorf("the witnesses have not signed the registry at size %d yet", size),
				"check /readyz on the registry's node and on the witnesses' nodes, then try again")
		case <-time.After(pollInterval):
		}
	}
}

// replay reads the registry up to a final head.
func (a *App) replay(ctx context.Context, v *root.Root, head *client.VerifiedFinal) (*Registry, error) {
	f, err := registry.NewFollower(v)
	if err != nil {
		return nil, Refused(err, "get root.json again through a channel that you trust")
	}
	if err := f.Follow(ctx, a.RegistrySources(v, head.Head.Origin), head.Trimmed.Checkpoint); err != nil {
		return nil, Unknown(err, "no copy of the registry could be read to its end; try again later")
	}
	return &Registry{f.Roster(), v}, nil
}

// RegistrySources returns the witnesses' copies of a registry, and then the registry that v names.
func (a *App) RegistrySources(v *root.Root, origin string) registry.Sources {
	out := client.RegistryAt(a.Nodes.Open, client.NodesFor(v, v.Terms.Registry.URL)[1:], origin)
	if own, err := a.Nodes.Open(v.Terms.Registry.URL + "/log"); err == nil {
		out = append(out, client.NewLogReader(own))
	}
	return out
}

// Thresholds holds the flags that set how long a log may be silent before it shows amber or red.
type Thresholds struct{ logtime.Thresholds }

// Flags adds the flags to cmd.
func (t *Thresholds) Flags(cmd *cobra.Command) {
	cmd.Flags().DurationVar(&t.Amber, "amber", logtime.Default.Amber, "show a log amber after this much silence")
	cmd.Flags().DurationVar(&t.Red, "red", logtime.Default.Red, "show a log red after this much silence")
}

// PrivateHint is the advice for an alliance that is rehearsed on one machine or one network.
const PrivateHint = "The witnesses have private addresses, so each node needs peers.allow_private in its node.yaml. cityproof-node init --allow-private sets it."
