package cli

import (
	"bytes"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/authority"
	"github.com/cityproof/cityproof/internal/alliance/registry"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// alliance is what the registry says, up to a final head.
type alliance struct {
	*roster.Roster
	newest *root.Root // version of root.json; the registry may not have it yet
	head   checkpoint.Checkpoint
	acts   [][]byte // files, the first one first
}

// finalHead is the newest final head of a log that a node knows.
type finalHead struct {
	*root.Final
	told *client.Final
	// city is what the registry says of the log's owner; nil of the registry itself.
	city *authority.Verified
	node string
}

// finalAt asks a node for the newest final head of a log. If the log goes on elsewhere, it is of that one. Errors:
// *client.NotFoundError if there is none by the witnesses of v, *client.DamagedError if the answer is about another log.
func (a *App) finalAt(ctx context.Context, address string, v *root.Root, origin string) (*finalHead, error) {
	node, err := a.nodes.open(address)
	if err != nil {
		return nil, err
	}
	what := "final head of " + origin
	none := &client.NotFoundError{From: address, Path: what}
	another := func(log string) error {
		return &client.DamagedError{From: address, Path: what, Err: fmt.Errorf("it is of %s", log)}
	}
	h := &finalHead{node: address}
	if h.told, err = client.GetFinal(ctx, node, origin); err != nil {
		return nil, err
	}
	log, err := act.Verifiers(v.Log[0])
	if origin != v.Terms.Registry.Origin {
		if h.told.Authority == nil {
			return nil, none
		}
		if h.city, err = h.told.Authority.Verify(v); err != nil {
			return nil, err
		}
		m := h.city.Member
		if now := m.Origin(); now != origin {
			if !slices.ContainsFunc(m.Earlier, func(e roster.Earlier) bool { return e.Origin == origin }) {
				return nil, another(now)
			}
			return a.finalAt(ctx, address, v, now) // it ends: no origin is used twice, so logs only move forwards
		}
		log, err = m.LogKeys(h.told.Checkpoint)
	}
	if err != nil {
		return nil, err
	}
	h.Final, err = v.Final(h.told.Checkpoint, log[:1])
	switch {
	case errors.Is(err, root.ErrNotFinal):
		return nil, none
	case err != nil:
		return nil, err
	case h.Head.Origin != origin: // the member's keys of before count for its log of before
		return nil, another(h.Head.Origin)
	}
	return h, nil
}

// askFinal asks the witnesses for the newest final head of a log; nil if they know none.
func (a *App) askFinal(ctx context.Context, v *root.Root, origin string) (best *finalHead, err error) {
	heads, err := askWitnesses(ctx, v, func(ctx context.Context, node string) (*finalHead, error) { return a.finalAt(ctx, node, v, origin) })
	for _, h := range heads {
		if best == nil || h.Head.Size > best.Head.Size || h.Head.Size == best.Head.Size && h.Time() > best.Time() {
			best = h
		}
	}
	return best, err
}

// How long to wait for the witnesses to sign the registry, and how often to look.
const (
	patience = time.Minute
	lookEach = 250 * time.Millisecond
)

// follow replays the registry of the alliance that root.json names.
func (a *App) follow(ctx context.Context, rootFile string) (*alliance, error) {
	v, err := a.newestRoot(ctx, rootFile)
	if err != nil {
		return nil, err
	}
	return a.followTo(ctx, v, 1)
}

// followTo waits until the witnesses have signed a head of the registry with so many entries, and replays it.
func (a *App) followTo(ctx context.Context, v *root.Root, size uint64) (*alliance, error) {
	waiting, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	for {
		head, err := a.askFinal(ctx, v, v.Terms.Registry.Origin)
		if err != nil {
			return nil, err
		}
		if head != nil && head.Head.Size >= size {
			return a.replay(ctx, v, head)
		}
		select {
		case <-waiting.Done():
			return nil, unknown(fmt.Errorf("the witnesses have not signed the registry at size %d yet", size),
				"do enough of the witnesses' nodes run, and that of the registry? Then try again")
		case <-time.After(lookEach):
		}
	}
}

// replay reads the registry up to a final head: from the witness that told it, from the registry itself, or from another witness.
func (a *App) replay(ctx context.Context, v *root.Root, head *finalHead) (*alliance, error) {
	var trouble error
	for _, node := range append([]string{head.node}, client.NodesFor(v, v.Terms.Registry.URL)...) {
		f, err := registry.NewFollower(v)
		if err != nil {
			return nil, refused(err, "get root.json again, by a way that you trust")
		}
		log, _, err := client.LogAt(ctx, a.nodes.open, node, head.Head.Origin)
		if err == nil {
			src := &actsReader{RegistryReader: client.RegistryReader{LogReader: log}}
			if err = f.Follow(ctx, src, head.told.Checkpoint); err == nil {
				return &alliance{f.Roster(), v, head.Head, src.acts}, nil
			}
		}
		trouble = err
	}
	return nil, unknown(trouble, "no copy of the registry could be read to its end; try again later")
}

// actsReader reads a registry and remembers its acts.
type actsReader struct {
	client.RegistryReader
	acts [][]byte
}

// File implements registry.Source.
func (r *actsReader) File(ctx context.Context, sum [sha256.Size]byte) ([]byte, error) {
	f, err := r.RegistryReader.File(ctx, sum)
	if bytes.HasPrefix(f, []byte(`{"payload"`)) {
		r.acts = append(r.acts, f)
	}
	return f, err
}
