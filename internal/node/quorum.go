package node

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"

	"github.com/cityproof/cityproof/internal/alliance/authority"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/peers/cosigning"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// shownHead is a head that witnesses are asked to sign.
type shownHead struct {
	note     []byte            // signed by its log
	keys     []checkpoint.VKey // of the log
	prover   cosigning.Prover
	city     string // whose log it is; empty: the registry
	operator string // who runs it: others' mirrors must hold it
}

// makeFinal shows a head to other witnesses' mirrors until enough hold it, and then to all witnesses. For a city's log
// the witnesses also sign the registry's newest head. Together the two heads prove that the city's keys count.
func (a *alliance) makeFinal(ctx context.Context, h shownHead) (*client.Final, error) {
	v := a.follower.Root()
	head, err := checkpoint.Unverified(h.note)
	if err != nil {
		return nil, err
	}
	log, err := checkpoint.OnlyBy(h.note, h.keys...)
	if err != nil {
		return nil, err
	}
	shown := cosigning.Head{Note: log, Prover: h.prover}
	if shown, err = a.mirrored(ctx, v, shown, h.city, h.operator); err != nil {
		return nil, err
	}
	out := &client.Final{}
	var signed [][]byte
	var r *roster.Roster
	if h.city == "" {
		signed, err = a.collect(ctx, witnessesOf(v), v.Terms.Quorum, v.Terms.Quorum, shown)
	} else {
		signed, r, err = a.signWithRegistry(ctx, v, shown)
	}
	if err != nil {
		return nil, fmt.Errorf("%w at size %d: %w", root.ErrNotFinal, head.Size, err)
	}
	if out.Checkpoint, err = v.Trim(signed[0], h.keys...); err != nil || h.city == "" {
		return out, err
	}
	registry, err := v.Trim(signed[1], v.Log[:]...)
	if err == nil { // Serve a registry at least as new as the one in the receipts.
		err = a.followTo(ctx, a.registrySource(), registry)
	}
	if err != nil {
		return nil, err
	}
	note, err := v.Trim(registry, v.Log[0])
	if err == nil {
		out.Authority, err = authority.New(r, h.city, note)
	}
	return out, err
}

// witnessesOf are the witnesses that a version of root.json names.
func witnessesOf(v *root.Root) (out []cosigning.Witness) {
	for _, w := range v.Witnesses {
		out = append(out, cosigning.Witness{Key: w.Key, URL: w.URL + "/witness"})
	}
	return out
}

// mirrored asks mirrors to hold a head, except those owned or run by the members in besides. A witness signs no larger head without them.
func (a *alliance) mirrored(ctx context.Context, v *root.Root, h cosigning.Head, besides ...string) (cosigning.Head, error) {
	head, err := checkpoint.Unverified(h.Note)
	if err != nil {
		return h, err
	}
	want := root.Mirrors
	if head.Origin == v.Terms.Registry.Origin {
		want, besides = v.Terms.Quorum, nil
	}
	var mirrors []cosigning.Witness
	for _, w := range v.Witnesses {
		if !slices.Contains(besides, w.Member) && !slices.Contains(besides, w.Operator) {
			mirrors = append(mirrors, cosigning.Witness{Key: w.MirrorKey, URL: client.MirrorURL(w.URL, head.Origin)})
		}
	}
	held, err := a.collect(ctx, mirrors, want, want, cosigning.Head{Note: h.Note, Prover: h.Prover})
	if err != nil {
		return h, fmt.Errorf("%w: mirrors of other witnesses must hold it first: %w", root.ErrNotFinal, err)
	}
	h.Held = held[0]
	return h, nil
}

// registryTries is how often a head is shown again because the registry has grown meanwhile.
const registryTries = 3

// signWithRegistry collects signatures for a head and then for the registry's newest head. If a witness knows a larger
// registry head, it retries with that. It returns both notes and the roster at the second.
func (a *alliance) signWithRegistry(ctx context.Context, v *root.Root, shown cosigning.Head) ([][]byte, *roster.Roster, error) {
	state := a.follower.State()
	r := state.Roster
	if r.Root() == nil || r.Root().Terms.Registry.Origin != v.Terms.Registry.Origin {
		return nil, nil, errors.New("the registry has no final head yet, or could not be read")
	}
	log, err := checkpoint.OnlyBy(state.Note, v.Log[:]...)
	if err != nil {
		return nil, nil, err
	}
	registry := cosigning.Head{Note: log, Prover: registryProver{a}, Grows: a.claims.believed}
	for try := 0; ; try++ {
		if registry.Note = log; try > 0 { // for witnesses that have not signed it yet
			registry, err = a.mirrored(ctx, v, registry)
		}
		if err == nil {
			var signed [][]byte
			if signed, err = a.collect(ctx, witnessesOf(v), v.Terms.Quorum, v.Terms.Quorum, shown, registry); err == nil {
				return signed, r, nil
			}
		}
		if try == registryTries {
			return nil, nil, err
		}
		newer, at := a.newerRegistry(ctx, v, err)
		switch {
		case newer != nil:
			log, r = newer, at
		case try > 0:
			return nil, nil, err
		}
		err = nil
	}
}

// newerRegistry fetches and checks a larger registry head that a witness claimed in a failed round. It returns nil if
// there is none.
func (a *alliance) newerRegistry(ctx context.Context, v *root.Root, why error) ([]byte, *roster.Roster) {
	var short *shortError
	if !errors.As(why, &short) {
		return nil, nil
	}
	ctx, cancel := context.WithTimeout(ctx, askAhead)
	defer cancel()
	shown := make(chan []byte, len(short.missing))
	asked := 0
	for _, err := range short.missing {
		var says *cosigning.AheadError
		if !errors.As(err, &says) || says.Origin != v.Terms.Registry.Origin {
			continue
		}
		asked++
		go func() {
			note, err := a.cosignedBy(ctx, says)
			if err == nil {
				note, err = checkpoint.OnlyBy(note, v.Log[:]...)
			}
			if err == nil { // Only the history that a quorum of mirrors holds can become final.
				_, err = a.mirrored(ctx, v, cosigning.Head{Note: note, Prover: registryProver{a}})
			}
			if err == nil {
				err = a.follower.Check(ctx, a.registrySource(), note)
			}
			if err != nil {
				note = nil
				if !errors.Is(ctx.Err(), context.Canceled) { // else another one was faster
					a.claims.doubt(says)
				}
			}
			shown <- note
		}()
	}
	for range asked { // the first one that is right will do
		note := <-shown
		if note == nil {
			continue
		}
		if head, err := checkpoint.Unverified(note); err == nil {
			if r := a.follower.At(head.Size); r != nil {
				return note, r
			}
		}
	}
	return nil, nil
}

// shortError says that too few witnesses have signed.
type shortError struct {
	signed, want int
	missing      map[string]error // by witness
}

func (e *shortError) Error() string {
	var who []error
	for _, name := range slices.Sorted(maps.Keys(e.missing)) {
		who = append(who, fmt.Errorf("%s: %w", name, e.missing[name]))
	}
	return fmt.Sprintf("%d signed, want %d: %v", e.signed, e.want, errors.Join(who...))
}

// collect returns the cosigned notes once want witnesses have signed, or at the end of the round if enough have. Claims
// of larger heads are checked in the background, since they may reveal a clone.
func (a *alliance) collect(ctx context.Context, witnesses []cosigning.Witness, want, enough int, heads ...cosigning.Head) ([][]byte, error) {
	r, err := a.collector.Collect(ctx, witnesses, want, heads...)
	if err != nil {
		return nil, err
	}
	for _, why := range r.Missing {
		var says *cosigning.AheadError
		if errors.As(why, &says) {
			a.claims.add(says)
		}
	}
	if r.Signed >= enough {
		return r.Notes, nil
	}
	return nil, &shortError{r.Signed, enough, r.Missing}
}
