package remote

import (
	"context"
	"errors"
	"fmt"
	"iter"
	"slices"
	"sync"

	"github.com/cityproof/cityproof/internal/alliance/authority"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/receipt"
)

// Final is what one node calls the newest final head of a log. Nothing in it is verified.
type Final struct {
	*client.Final        // nil if the node gave none
	From          string // the address that was asked
}

// FinalAt asks one node for the newest final head of a log. open is Nodes.Web or Nodes.Open. It
// returns a *client.NotFoundError if the node knows no such head.
func FinalAt[G client.Getter](ctx context.Context, open func(string) (G, error), address, origin string) (*client.Final, error) {
	node, err := open(address)
	if err != nil {
		return nil, err
	}
	return client.GetFinal(ctx, node, origin)
}

// Finals is FinalAt for many nodes. It yields as Ask does, and sets From with an error too. The
// caller verifies each head, and leaves the loop once it has what it needs.
func Finals[G client.Getter](ctx context.Context, open func(string) (G, error), addresses []string, origin string, limits Limits) iter.Seq2[Final, error] {
	return Ask(ctx, addresses, limits, func(ctx context.Context, address string) (Final, error) {
		final, err := FinalAt(ctx, open, address, origin)
		return Final{final, address}, err
	})
}

// LastFinals is Finals for the heads that nodes have kept. They answer at once, so it waits only briefly.
func LastFinals[G client.Getter](ctx context.Context, open func(string) (G, error), addresses []string, origin string) iter.Seq2[Final, error] {
	return Ask(ctx, addresses, Limits{Timeout: 2 * othersTimeout}, func(ctx context.Context, address string) (f Final, err error) {
		node, err := open(address)
		if f.From = address; err == nil {
			f.Final, err = client.GetLastFinal(ctx, node, origin)
		}
		return f, err
	})
}

// VerifiedFinalAt asks a node for the newest final head of a log, or of its successor if the log
// has moved. It returns a *client.NotFoundError if the witnesses of v have signed none, and a
// *client.DamagedError if the answer is about another log.
func (n *Nodes) VerifiedFinalAt(ctx context.Context, address string, v *root.Root, origin string) (*client.VerifiedFinal, error) {
	what := "final head of " + origin
	none := &client.NotFoundError{From: address, Path: what}
	told, err := FinalAt(ctx, n.Open, address, origin)
	if client.IsNotFound(err) { // Its path is a hash, which tells a person nothing.
		return nil, none
	}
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
		return n.VerifiedFinalAt(ctx, address, v, h.City.Member.Origin()) // It ends: no origin is used twice.
	case h.Head.Origin != origin:
		return nil, &client.DamagedError{From: address, Path: what, Err: fmt.Errorf("it is of %s", h.Head.Origin)}
	}
	return h, nil
}

// NewestFinal asks the witnesses for the newest final head of a log, and verifies it. It returns
// nil if they know none, and a *NoAnswerError if none answers.
func (n *Nodes) NewestFinal(ctx context.Context, v *root.Root, origin string) (best *client.VerifiedFinal, err error) {
	var own sync.WaitGroup
	if origin == v.Terms.Registry.Origin {
		// Witnesses learn only at their next poll that a head is final. Without the registry's own
		// word, a command could miss the act of the command before it.
		own.Go(func() {
			limited, cancel := context.WithTimeout(ctx, othersTimeout)
			defer cancel()
			best, _ = n.VerifiedFinalAt(limited, v.Terms.Registry.URL, v, origin)
		})
	}
	heads, err := AskWitnesses(ctx, v, func(ctx context.Context, node string) (*client.VerifiedFinal, error) {
		return n.VerifiedFinalAt(ctx, node, v, origin)
	})
	own.Wait()
	for _, h := range heads {
		if best == nil || h.Head.Size > best.Head.Size || h.Head.Size == best.Head.Size && h.Time() > best.Time() {
			best = h
		}
	}
	return best, err
}

// LoneFinal returns the largest head of a lone log that has the quorum of the trust file's
// witnesses. If the sources have none, ok is false, and note is whatever one of them calls final,
// or nil.
func LoneFinal(ctx context.Context, trust *receipt.Trust, sources ...*client.LogReader) (note []byte, ok bool) {
	if trust.Policy == nil {
		return nil, false
	}
	var size uint64
	for _, r := range sources {
		shown, err := r.Final(ctx)
		if err != nil {
			continue
		}
		tally, err := trust.Policy.Count(shown, trust.Log)
		switch {
		case err == nil && tally.Final && (!ok || tally.Head.Size > size):
			note, size, ok = shown, tally.Head.Size, true
		case note == nil:
			note = shown
		}
	}
	return note, ok
}
