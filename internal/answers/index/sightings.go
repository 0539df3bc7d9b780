package index

import (
	"cmp"
	"context"
	"crypto/sha256"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/cityproof/cityproof/internal/answers/paging"
	"github.com/cityproof/cityproof/internal/register/sighting"
)

// Sighting is a place in somebody else's list that is attributed to an organisation.
type Sighting struct {
	sighting.Point
	// Listing is the record that has the place.
	Listing *Listing
	// Organisation is the id of whom the verdict is about.
	Organisation string
	Verdict      sighting.Verdict
	// System is the organisation's system that declares the place, the one whose places are not
	// known, or else the nearest. It may be nil. Metres is the distance to it, or +Inf.
	System *Listing
	Metres float64
	// Answer is nil if the organisation has given none.
	Answer *SightingAnswer

	seenAt int64
	list   int64
	n      int32
	id     string
}

// RowKey names the sighting in a list.
func (s *Sighting) RowKey() paging.Key {
	return paging.KeyOf(s.Organisation, s.Listing.ID, s.list, int64(s.n))
}

// SeenAt returns the time of the first reading since which the list has had this point.
func (s *Sighting) SeenAt() time.Time { return time.Unix(s.seenAt, 0).UTC() }

// The states of a question about a sighting.
const (
	Unanswered    = "open"
	NotOurs       = "not_ours"
	Removed       = "removed"
	DeclaredSince = "declared"
)

// SightingAnswer is what an organisation has signed about a sighting.
type SightingAnswer struct {
	State string // NotOurs, Removed or DeclaredSince
	ID    int64  // of the revision: a notice, or the first that declared the place
	At    time.Time
}

// State returns the state of the question, or "" for a place that never raised one.
func (s *Sighting) State() string {
	switch {
	case s.Answer != nil:
		return s.Answer.State
	case s.Verdict == sighting.Undeclared:
		return Unanswered
	}
	return ""
}

// Sightings are the places that others list, of one organisation or of all. Each slice has the open
// questions first, and then the newest. The caller must not modify them.
type Sightings struct {
	// Questions are those that are undeclared, or were so once.
	Questions []*Sighting
	ByState   map[string][]*Sighting
	ByVerdict map[sighting.Verdict][]*Sighting
	// Others counts the remaining places of the same sources.
	Others int
	// Unplaced counts the declared sites of a fitting type that have no position.
	Unplaced int
}

// keptSightings is a whole comparison, by organisation; "" stands for all.
type keptSightings struct {
	inputs [sha256.Size]byte
	by     map[string]*Sightings
}

// sightingInputs is all that a comparison depends on.
type sightingInputs struct {
	*pairing
	systems map[string][]*Listing
	notices map[string][]sightingNotice
	sum     [sha256.Size]byte
}

// Sightings compares the lists of others with what an organisation has declared, or all of them if
// the id is empty. The result is kept until one of the compared records changes.
func (v *View) Sightings(ctx context.Context, organisation string) (*Sightings, error) {
	v.fail(ctx.Err())
	ctx = context.WithoutCancel(ctx) // A long comparison must end once, or every reader would begin it anew.
	in := v.sightingInputs(ctx)
	key := perLogKey{question: "sightings", isToday: v.IsToday()}
	found, _ := v.x.perLog.Load(key)
	kept, ok := found.(*keptSightings)
	if !ok || kept.inputs != in.sum {
		kept = &keptSightings{in.sum, v.compareSightings(ctx, in)}
		if v.err != nil {
			return nil, v.err
		}
		v.x.perLog.Store(key, kept)
	}
	return cmp.Or(kept.by[organisation], &Sightings{}), v.err
}

func (v *View) sightingInputs(ctx context.Context) *sightingInputs {
	return remember(v, "inputs of sightings", func() (*sightingInputs, int) {
		in := &sightingInputs{pairing: v.pairing(ctx), systems: map[string][]*Listing{}, notices: map[string][]sightingNotice{}}
		if len(in.Organisations) > 0 {
			for _, l := range v.ownSystems(ctx) {
				in.systems[l.City] = append(in.systems[l.City], l)
			}
			for _, n := range v.sightingNotices(ctx) {
				in.notices[n.city] = append(in.notices[n.city], n)
			}
		}
		var text []byte
		add := func(l *Listing) {
			log := in.members[l.City] // Earlier revisions count too, and their bodies may go or come late.
			text = fmt.Appendln(text, l.ID, l.leaf, l.knownAt, l.isUnread, l.located, in.ties[l.ID], log.Erased, log.Missing)
		}
		for _, l := range in.seen {
			add(l)
		}
		for _, id := range slices.Sorted(maps.Keys(in.Organisations)) {
			in.systems[id] = append(in.systems[id], in.ownLists[id]...)
			text = fmt.Appendln(text, id, in.isUnread(id), in.notices[id])
			for _, l := range in.systems[id] {
				add(l)
			}
		}
		in.sum = sha256.Sum256(text)
		return in, min(len(text), maxMemo/8)
	})
}

// isUnread reports whether an organisation is a member that may have declared more than is known here.
func (p *pairing) isUnread(organisation string) bool {
	c, ok := p.members[organisation]
	return ok && (len(c.Checkpoint) == 0 || c.Behind || c.Left)
}

// comparer judges the places of one comparison.
type comparer struct {
	*View
	*sightingInputs
	declared map[declaredKey]*sighting.Declarations
	// These are what it may still read of earlier revisions.
	pastPoints, pastSites int
}

type declaredKey struct {
	organisation string
	seen         sighting.Type
}

func (v *View) compareSightings(ctx context.Context, in *sightingInputs) map[string]*Sightings {
	c := &comparer{v, in, map[declaredKey]*sighting.Declarations{}, maxPastPoints, maxPastSites}
	found := map[string][]*Sighting{}
	for _, l := range in.seen {
		attributed := c.judge(ctx, l)
		c.dateSightings(ctx, l, attributed)
		for _, s := range attributed {
			found[s.Organisation] = append(found[s.Organisation], s)
		}
	}
	by := map[string]*Sightings{}
	var all []*Sighting
	unplaced := 0
	for _, id := range slices.Sorted(maps.Keys(in.Organisations)) {
		applyNotices(in.notices[id], found[id])
		c.findDeclaredSince(ctx, id, found[id])
		by[id] = sortSightings(found[id], c.placesAround(id))
		for key, d := range c.declared {
			if key.organisation == id {
				by[id].Unplaced = max(by[id].Unplaced, d.Unplaced)
			}
		}
		all, unplaced = append(all, found[id]...), unplaced+by[id].Unplaced
	}
	by[""] = sortSightings(all, c.placesAround(""))
	by[""].Unplaced = unplaced
	return by
}

// judge returns the places of a list that are attributed to somebody.
func (c *comparer) judge(ctx context.Context, l *Listing) (out []*Sighting) {
	asked := slices.Sorted(maps.Keys(c.ties[l.ID]))
	if len(asked) == 0 {
		return nil
	}
	var candidates []sighting.Candidate
	for _, id := range asked {
		candidates = append(candidates, sighting.Candidate{Declarations: c.declarations(ctx, id, l.Type), Tie: c.ties[l.ID][id]})
	}
	c.eachSite(ctx, l.ID, func(site listedSite) {
		if site.Unlocated {
			return
		}
		r := sighting.Judge(site.Site, candidates...)
		if r.Verdict == sighting.Others {
			return
		}
		s := &Sighting{
			Point: site.Point, Listing: l, Organisation: asked[r.Asked], Verdict: r.Verdict, Metres: r.Metres,
			seenAt: l.knownAt, list: site.list, n: site.n, id: site.id,
		}
		if systems := c.systems[s.Organisation]; r.System != sighting.NoSystem && r.System < len(systems) {
			s.System = systems[r.System]
		}
		out = append(out, s)
	})
	return out
}

func (c *comparer) declarations(ctx context.Context, organisation string, seen sighting.Type) *sighting.Declarations {
	key := declaredKey{organisation, seen}
	if c.declared[key] == nil {
		var systems []sighting.System
		for _, l := range c.systems[organisation] {
			systems = append(systems, c.system(ctx, l))
		}
		if c.isUnread(organisation) {
			systems = append(systems, sighting.System{Unread: true})
		}
		c.declared[key] = sighting.Declare(systems, seen)
	}
	return c.declared[key]
}

// placesAround counts all places of the sources that name an organisation or one of its parties, or
// of every source if the id is empty.
func (c *comparer) placesAround(organisation string) (n int) {
	named := map[[2]string]bool{}
	for _, l := range c.seen {
		if organisation == "" || c.ties[l.ID][organisation] != sighting.Stranger {
			named[[2]string{l.City, l.Register}] = true
		}
	}
	for _, l := range c.seen {
		if named[[2]string{l.City, l.Register}] {
			n += l.located
		}
	}
	return n
}

func sortSightings(all []*Sighting, places int) *Sightings {
	rank := func(s *Sighting) int {
		if s.State() == Unanswered {
			return 0
		}
		return 1
	}
	slices.SortFunc(all, func(a, b *Sighting) int {
		return cmp.Or(rank(a)-rank(b), b.ChangedAt().Compare(a.ChangedAt()),
			cmp.Compare(a.Listing.ID, b.Listing.ID), cmp.Compare(a.list, b.list), cmp.Compare(a.n, b.n))
	})
	out := &Sightings{ByState: map[string][]*Sighting{}, ByVerdict: map[sighting.Verdict][]*Sighting{}, Others: places - len(all)}
	for _, s := range all {
		out.ByVerdict[s.Verdict] = append(out.ByVerdict[s.Verdict], s)
		if state := s.State(); state != "" {
			out.Questions = append(out.Questions, s)
			out.ByState[state] = append(out.ByState[state], s)
		}
	}
	return out
}

// ChangedAt returns when the place was seen or answered for, whichever is later.
func (s *Sighting) ChangedAt() time.Time {
	if s.Answer != nil && s.Answer.At.Unix() > s.seenAt {
		return s.Answer.At
	}
	return s.SeenAt()
}

// DescribeSighting returns all that the list says of the place.
func (v *View) DescribeSighting(ctx context.Context, s *Sighting) (Place, error) {
	v.fail(ctx.Err())
	places := v.places(context.WithoutCancel(ctx), nil, "site_row WHERE list = ? AND n = ?", s.list, s.n)
	if len(places) != 1 {
		v.fail(errDamaged)
		return Place{}, v.err
	}
	return places[0], v.err
}
