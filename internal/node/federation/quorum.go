package federation

import (
	"context"
	"errors"
	"fmt"
	"iter"
	"maps"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/alliance/authority"
	"github.com/cityproof/cityproof/internal/alliance/registry"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/remote"
	"github.com/cityproof/cityproof/internal/peers/cosigning"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// Head is a head that witnesses are asked to sign.
type Head struct {
	Note     []byte            // signed by its log
	Keys     []checkpoint.VKey // of the log
	Tiles    tile.Source       // of the log, for the proof that it only grew
	City     string            // whose log it is; empty: the registry
	Operator string            // who runs it: others' mirrors must hold it

	// held is set if a witness has signed it before: the note with the lines that convince those that
	// missed it
	held []byte
}

// MakeFinal shows a head to other witnesses' mirrors until enough hold it, and then to all
// witnesses. For a city's log the witnesses also sign the registry's newest head. Together the two
// heads prove that the city's keys count.
func (a *Alliance) MakeFinal(ctx context.Context, h Head) (*client.Final, error) {
	v := a.follower.Root()
	head, err := checkpoint.Unverified(h.Note)
	if err != nil {
		return nil, err
	}
	shown, err := a.mirrored(ctx, v, h)
	if err != nil {
		return nil, err
	}
	out := &client.Final{}
	var signed [][]byte
	var r *roster.Roster
	if h.City == "" {
		signed, err = a.collect(ctx, WitnessesOf(v), v.Terms.Quorum, v.Terms.Quorum, shown)
	} else {
		signed, r, err = a.signWithRegistry(ctx, v, shown)
	}
	if err != nil {
		return nil, fmt.Errorf("%w at size %d: %w", root.ErrNotFinal, head.Size, err)
	}
	if out.Checkpoint, err = v.Trim(signed[0], h.Keys...); err != nil || h.City == "" {
		return out, err
	}
	second, err := v.Trim(signed[1], v.Log[:]...)
	if err == nil { // Serve a registry at least as new as the one in the receipts.
		err = a.followTo(ctx, a.registrySource(), second)
	}
	if err != nil {
		return nil, err
	}
	note, err := v.Trim(second, v.Log[0])
	if err == nil {
		out.Authority, err = authority.New(r, h.City, note)
	}
	return out, err
}

// SignedBy collects want cosignatures for a head, or a quorum if the round times out. The result
// keeps only the log's first signature.
func (a *Alliance) SignedBy(ctx context.Context, v *root.Root, witnesses []cosigning.Witness, want int, h Head) ([]byte, error) {
	head, err := a.mirrored(ctx, v, h)
	if err != nil {
		return nil, err
	}
	signed, err := a.collect(ctx, witnesses, want, v.Terms.Quorum, head)
	if err != nil {
		return nil, fmt.Errorf("%w: %w", root.ErrNotFinal, err)
	}
	return v.Trim(signed[0], h.Keys[0])
}

// WitnessesOf are the witnesses that a version of root.json names.
func WitnessesOf(v *root.Root) (out []cosigning.Witness) {
	for _, w := range v.Witnesses {
		out = append(out, cosigning.Witness{Key: w.Key, URL: w.URL + "/witness"})
	}
	return out
}

// mirrored asks mirrors to hold a head, and returns it with their lines. A witness signs no larger
// head without them. [root.Root.MirrorsBesides] says which count for a city's log.
func (a *Alliance) mirrored(ctx context.Context, v *root.Root, shown Head) (h cosigning.Head, err error) {
	h.Prover, h.Held = tilesProver{shown.Tiles}, shown.held
	if h.Note, err = checkpoint.OnlyBy(shown.Note, shown.Keys...); err != nil || shown.held != nil {
		return h, err
	}
	origin := shown.Keys[0].Name
	want := v.Mirrors()
	besides := []string{shown.City, shown.Operator}
	if origin == v.Terms.Registry.Origin {
		want, besides = v.Terms.Quorum, nil
	}
	var mirrors []cosigning.Witness
	for _, w := range v.MirrorsBesides(besides...) {
		mirrors = append(mirrors, cosigning.Witness{Key: w.MirrorKey, URL: client.MirrorURL(w.URL, origin)})
	}
	held, err := a.collect(ctx, mirrors, want, want, h)
	if err != nil {
		return h, fmt.Errorf("%w: mirrors of other witnesses must hold it first: %w", root.ErrNotFinal, err)
	}
	h.Held = held[0]
	return h, nil
}

const (
	// quickTries is how many rounds give up as soon as the registry seems to have grown.
	quickTries = 2
	// registryTries adds two rounds that wait for slow witnesses: one for the city's head, and one
	// for the registry's.
	registryTries = quickTries + 2
)

// signWithRegistry collects signatures for a head and then for the registry's newest head. If that
// fails, it retries with the newest registry head that a witness has. It returns both notes and the
// roster at the second.
//
// The registry can't outrun this. The signatures of the city's head are kept, and a witness
// confirms any registry head that it had not passed by then.
func (a *Alliance) signWithRegistry(ctx context.Context, v *root.Root, shown cosigning.Head) ([][]byte, *roster.Roster, error) {
	state := a.follower.State()
	r := state.Roster
	if r.Root() == nil || r.Root().Terms.Registry.Origin != v.Terms.Registry.Origin {
		return nil, nil, errors.New("the registry has no final head yet, or could not be read")
	}
	note := state.Note
	var held []byte
	shown.Signed = new(cosigning.Signatures)
	for try := 1; ; try++ {
		log, err := checkpoint.OnlyBy(note, v.Log[:]...)
		if err != nil {
			return nil, nil, errors.New("the registry has no final head by its new keys yet")
		}
		second := cosigning.Head{Note: log, Held: held, Grows: try <= quickTries}
		signed, err := a.collect(ctx, WitnessesOf(v), v.Terms.Quorum, v.Terms.Quorum, shown, second)
		if err == nil || try == registryTries || errors.Is(err, errRefused) {
			return signed, r, err
		}
		// The same head may do, with mirrors' lines for witnesses that have not signed it yet.
		least := r.Size()
		if held != nil {
			least++
		}
		held, r = a.witnessedRegistry(ctx, v, least, try <= quickTries)
		if held == nil {
			return nil, nil, err
		}
		note = held
	}
}

// witnessedRegistry returns the largest valid registry head of at least a size that a witness shows
// with a quorum of mirrors' lines, and the roster there. Every witness can catch up to such a head,
// without help from the registry's node or the mirrors. It returns nil if there is none. If quick
// is set, a quorum of answers is enough.
func (a *Alliance) witnessedRegistry(ctx context.Context, v *root.Root, least uint64, quick bool) (best []byte, at *roster.Roster) {
	answers := 0
	for note, err := range a.witnessedHeads(ctx, v.Terms.Registry.Origin, v.Witnesses) {
		answers++
		head, parseErr := checkpoint.Unverified(note)
		if err == nil && parseErr == nil && head.Size >= least && v.CheckMirrored(note, registryKeys(v), v.Terms.Quorum) == nil {
			if a.follower.Check(ctx, a.registrySource(), note) != nil {
				a.checkLater(note)
			} else if r, err := a.rosterAt(ctx, head); err == nil {
				best, at, least = note, r, head.Size+1
			}
		}
		if quick && best != nil && answers >= v.Terms.Quorum {
			break
		}
	}
	return best, at
}

// rosterAt returns the roster at a checked head of the registry that extends the final one.
func (a *Alliance) rosterAt(ctx context.Context, head checkpoint.Checkpoint) (*roster.Roster, error) {
	if r := a.follower.At(head.Size); r != nil {
		return r, nil
	}
	r := a.Roster().Clone()
	return r, registry.Replay(ctx, r, a.registrySource(), head)
}

// witnessedHeads yields the note that each witness claims to have signed last of a log.
func (a *Alliance) witnessedHeads(ctx context.Context, origin string, witnesses []root.Witness) iter.Seq2[[]byte, error] {
	var urls []string
	for _, w := range witnesses {
		urls = append(urls, client.WitnessURL(w.URL, origin))
	}
	return remote.AskAll(ctx, a.nodes, urls, askTimeout, func(ctx context.Context, web *client.Web) ([]byte, error) {
		return client.NewLogReader(web).Checkpoint(ctx)
	})
}

// collect returns the cosigned notes once want witnesses have signed, or at the end of the round if
// enough have. Claims of larger heads are checked in the background, since they may reveal a clone.
func (a *Alliance) collect(ctx context.Context, witnesses []cosigning.Witness, want, enough int, heads ...cosigning.Head) ([][]byte, error) {
	r, err := a.collector.Collect(ctx, witnesses, want, heads...)
	if err != nil {
		return nil, err
	}
	for _, why := range r.Missing {
		var says *cosigning.AheadError
		if errors.As(why, &says) {
			select {
			case a.claims <- says:
			default: // The witness will say so again.
			}
		}
	}
	if r.Signed >= enough {
		return r.Notes, nil
	}
	var who []string
	for _, name := range slices.Sorted(maps.Keys(r.Missing)) {
		who = append(who, fmt.Sprintf("%s: %v", name, r.Missing[name]))
	}
	err = fmt.Errorf("%d signed, want %d: %s", r.Signed, enough, strings.Join(who, "\n"))
	if r.Refused {
		err = fmt.Errorf("%w: %w", errRefused, err)
	}
	return nil, err
}

var errRefused = errors.New("a witness refused to sign")
