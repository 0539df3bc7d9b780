package receipt

import (
	"bytes"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/ground/lazy"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// OutdatedAdvice is the way out of a failure that an old trust file may have caused.
const OutdatedAdvice = "your trust file may be out of date: get a newer trust.json from the city through a channel that you trust, and try again"

// otherHeadKeys matches the reasons for refusing a head that other keys or witnesses have signed.
var otherHeadKeys = lazy.Regexp(`signature by .+ is missing|" with keys of "|it is not final, with|trust file's witnesses`)

// MayBeOutdated reports whether a newer trust file could remove the reason why an entry or a head
// was refused. It takes a text, because reports and events keep only that.
func (t *Trust) MayBeOutdated(why string) bool {
	return t.LacksSigner(why) || otherHeadKeys.MatchString(why)
}

// LacksSigner reports whether a reason is about a signer that t does not list at all. For a listed
// key that signs outside its range, no newer file would help.
func (t *Trust) LacksSigner(why string) bool {
	isNamed := func(p Publisher) bool { return strings.Contains(why, declaration.KeyIDOf(p.Key).String()) }
	return strings.Contains(why, declaration.ErrUnknownKey.Error()) && !slices.ContainsFunc(t.Publishers, isNamed)
}

// Missed says what the city has done since t, by the file that it hands out now. Each text follows
// "the city has". Another city's file gives none.
func (t *Trust) Missed(now *Trust) (deeds []string) {
	add := func(done bool, deed string) {
		if done && !slices.Contains(deeds, deed) {
			deeds = append(deeds, deed)
		}
	}
	if t.Origin != now.Origin {
		if l := root.Span(now.Losses(t.Origin)); l != nil && now.Continues(t.Origin) {
			return []string{"had its log " + l.String()}
		}
		add(t.City != "" && t.City == now.City, "begun a new log")
		return deeds
	}
	ends := map[string]*uint64{}
	for _, p := range t.Publishers {
		ends[string(p.Key)] = p.ToSize
	}
	for _, p := range now.Publishers {
		end, listed := ends[string(p.Key)]
		add(!listed, "added an officer")
		add(listed && end == nil && p.ToSize != nil, "retired an officer's key")
	}
	for _, key := range t.VKeys() {
		add(!slices.Contains(now.VKeys(), key), "replaced the log's keys")
	}
	add(!bytes.Equal(appendPolicy(nil, t.Policy), appendPolicy(nil, now.Policy)), "changed its witnesses")
	return deeds
}

// Continues reports whether the log has an origin, or goes on from one that had it.
func (t *Trust) Continues(origin string) bool {
	return t.Origin == origin || slices.ContainsFunc(t.Earlier, func(e Earlier) bool { return e.Origin == origin })
}

// Losses returns those that a lone log has declared since it had an origin. For any other origin it
// returns all.
func (t *Trust) Losses(since string) (all []root.Loss) {
	for i, e := range append(slices.Clip(t.Earlier), Earlier{Origin: t.Origin}) {
		if l := root.LossIn(e.Origin); e.Origin == since {
			all = nil
		} else if l != nil && i > 0 {
			all = append(all, *l)
		}
	}
	return all
}
