package index

import (
	"cmp"
	"context"
	"fmt"
	"iter"
	"math"
	"slices"
	"strings"
	"time"

	"github.com/cityproof/cityproof/internal/answers/paging"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/news"
)

// scope has the fields of ChangeQuery and NewsQuery that say what an event is about.
type scope struct{ organisations, regions, organisationKinds, statuses, registers []string }

// eventSieve selects events from the timelines.
type eventSieve struct {
	scope
	city         string
	since, until string
	changes      bool    // it selects changes, and otherwise revisions
	ids          []int64 // if not nil, only the events of these revisions; ascending
	// fits may refuse an event by its label.
	fits func(*timeline, *revisionLabel, *changeLabel) bool
	// skipFirst leaves out the new records of a register's first reading.
	skipFirst bool
	// fold makes one hit of the events of one renaming.
	fold bool
	// foldCompletions does the same for the records that a city completes on one day.
	foldCompletions bool
	// foldImports does the same for those that it imports on one day.
	foldImports bool
	// foldUpdates does the same for the events of one update.
	foldUpdates bool
	// foldErasures does the same for those of one erasure, and has them counted as one.
	foldErasures bool
	inUpdates    *bool // see ChangeQuery
}

// window is the days on which the events with one label pass a sieve. No day is in the zero window.
type window struct {
	first, last dayNumber
	folds       bool
	inUpdate    bool // it folds with its update
	inErasure   bool // it folds with its erasure
}

// sifted is a part of a timeline, with a window for each label.
type sifted struct {
	*timeline
	events  []event
	windows []window
	today   dayNumber
}

// passes reports whether an event passes, and returns its day. A pending event is of today.
func (p *sifted) passes(e event) (dayNumber, bool) {
	w := &p.windows[e.label]
	return min(e.day, p.today), w.first <= e.day && e.day <= w.last
}

// period returns the days of a sieve.
func (v *View) period(s *eventSieve) (window, error) {
	for _, day := range []string{s.since, s.until} {
		if _, err := time.Parse(time.DateOnly, day); day != "" && err != nil {
			return window{}, fmt.Errorf("%w: %.20q is not a day like 2026-11-14", ErrBadQuery, day)
		}
	}
	w := window{first: max(1, numberOf(s.since)), last: numberOf(v.upto)}
	switch {
	case s.since > v.Day:
		return window{}, nil
	case s.until != "" && s.until < v.Day:
		w.last = numberOf(s.until)
	}
	return w, nil
}

// siftEvents yields the parts of the timelines in which events may pass a sieve.
func (v *View) siftEvents(ctx context.Context, s *eventSieve) (iter.Seq[*sifted], error) {
	period, err := v.period(s)
	inScope := v.inScope(ctx, s.scope)
	return func(yield func(*sifted) bool) {
		for _, l := range v.logNumbers(ctx) {
			from, _ := slices.BinarySearch(s.ids, l.base)
			to, _ := slices.BinarySearch(s.ids, l.base+perCity)
			if s.city != "" && s.city != l.city || s.ids != nil && from == to {
				continue
			}
			t := v.timeline(ctx, l)
			if s.inUpdates != nil && *s.inUpdates && len(t.updated) == 0 {
				continue
			}
			p := &sifted{timeline: t, events: t.revisions, windows: make([]window, len(t.labels)), today: numberOf(v.Day)}
			if s.changes {
				p.events = t.changes
			}
			if s.ids != nil {
				p.events = eventsOf(p.events, s.ids[from:to])
			}
			if p.open(s, period, inScope) && !yield(p) {
				return
			}
		}
	}, err
}

// open sets the windows, and reports whether any event may pass.
func (p *sifted) open(s *eventSieve, period window, inScope func(string) bool) (some bool) {
	if len(p.events) == 0 {
		return false
	}
	var r revisionLabel // These stand outside the loop, or each label would be copied to the heap.
	var c changeLabel
	for i, l := range p.labels {
		r, c = l.revision.Value(), l.change.Value()
		if (c.effect != "") != s.changes || !s.fits(p.timeline, &r, &c) {
			continue
		}
		if s.inUpdates != nil && *s.inUpdates != r.inUpdate {
			continue
		}
		if !inScope(p.organisation(&r)) && (r.former == "" || !inScope(r.former)) || !oneOf(s.statuses, p.status(&r)) {
			continue
		}
		if len(s.registers) > 0 && !slices.Contains(s.registers, r.register) {
			continue
		}
		p.windows[i] = window{
			first: period.first, last: period.last, inUpdate: r.inUpdate && s.foldUpdates, inErasure: r.inErasure && s.foldErasures,
			folds: s.fold && c.renaming != "" || s.foldCompletions && c.completes || s.foldImports && c.imported,
		}
		if s.skipFirst && r.what == New {
			p.windows[i].first = max(period.first, p.firstReading(&r)+1)
		}
		some = true
	}
	return some
}

func eventsOf(events []event, ids []int64) (out []event) {
	for _, id := range ids {
		out = append(out, events[searchEvents(events, id%perCity):searchEvents(events, id%perCity+1)]...)
	}
	return out
}

func (p *sifted) organisation(r *revisionLabel) string {
	if r.own {
		return p.city
	}
	return r.organisation
}

func (p *sifted) status(r *revisionLabel) string {
	return statusOn(r.status, r.startsOn, p.today)
}

func oneOf(values []string, value string) bool {
	return len(values) == 0 || slices.ContainsFunc(values, func(x string) bool { return strings.EqualFold(x, value) })
}

// inScope returns a function that reports whether a scope has the organisation with an id.
func (v *View) inScope(ctx context.Context, s scope) func(id string) bool {
	var ids []string
	for _, name := range s.organisations {
		ids = append(ids, v.organisationID(ctx, name))
	}
	placed := map[string]bool{}
	return func(id string) bool {
		if ids != nil && !slices.Contains(ids, id) {
			return false
		}
		if len(s.regions)+len(s.organisationKinds) == 0 {
			return true
		}
		fits, known := placed[id]
		if !known {
			kind, region := v.kindAndRegion(ctx, id)
			fits = oneOf(s.regions, region) && oneOf(s.organisationKinds, kind)
			placed[id] = fits
		}
		return fits
	}
}

func (v *View) kindAndRegion(ctx context.Context, id string) (kind, region string) {
	o := v.organisation(ctx, id)
	return o.Kind, o.Region
}

// hit is an event that passed a sieve.
type hit struct {
	id         int64
	at         uint32
	nth        int32         // among the changes of its revision
	completes  bool          // it stands for completed records
	importedOn dayNumber     // it stands for the imported records of that day
	alike      int32         // the other events of its renaming
	update     uint64        // it stands for that update in log
	erasure    *news.Erasure // it stands for that erasure in log
	log        *timeline
	what       What
	status     string
	first      bool // it is of its register's first reading
}

func newestHit(a, b hit) int {
	return cmp.Or(cmp.Compare(b.at, a.at), cmp.Compare(b.id, a.id), cmp.Compare(a.nth, b.nth))
}

func (p *sifted) hit(i int) hit {
	e := p.events[i]
	r := p.labels[e.label].revision.Value()
	h := hit{id: p.base + int64(e.index), at: e.at, what: r.what, status: p.status(&r)}
	h.first = r.what == New && e.day == p.firstReading(&r)
	if i > 0 && p.events[i-1].index == e.index {
		h.nth = int32(i - searchEvents(p.events, int64(e.index))) //nolint:gosec // maxDifferences limits it.
	}
	return h
}

// pick returns one page of the events that pass a sieve, newest first, and the number of all.
func (v *View) pick(ctx context.Context, s *eventSieve, c *paging.Cursor, offset, limit int) (page []hit, total int, err error) {
	offset, limit = min(max(offset, 0), math.MaxInt32/4), pageSize(limit)
	hits, total, err := paging.Head(c, offset+limit, func(n int) ([]hit, int, error) { return v.newestHits(ctx, s, n) })
	if err != nil {
		return nil, 0, err
	}
	key := func(h hit) paging.Key { return paging.KeyOf("", h.id, int64(h.nth)) }
	return paging.Take(c, hits, offset, limit, key), total, nil
}

// newestHits returns the n newest events that pass a sieve, and the number of all.
func (v *View) newestHits(ctx context.Context, s *eventSieve, n int) (_ []hit, total int, err error) {
	parts, err := v.siftEvents(ctx, s)
	if err != nil {
		return nil, 0, err
	}
	best := newest{keep: n}
	for p := range parts {
		type renaming struct {
			day      dayNumber
			names    string
			imported bool
		}
		folded, updates := map[renaming]hit{}, map[uint64]int{}
		erasures := map[*news.Erasure]hit{}
		for i, e := range slices.Backward(p.events) {
			day, ok := p.passes(e)
			if !ok {
				continue
			}
			if p.windows[e.label].inErasure {
				h := p.hit(i) // The oldest stands for all, at the time of the newest.
				h.erasure, h.log = p.erasures[e.index], p.timeline
				h.at = max(h.at, erasures[h.erasure].at)
				erasures[h.erasure] = h
			} else if p.windows[e.label].inUpdate {
				updates[p.updateAt(e.index)] = i // The oldest stands for all.
			} else if p.windows[e.label].folds {
				change := p.labels[e.label].change.Value()
				key := renaming{day, change.renaming, change.imported}
				h := p.hit(i) // The oldest stands for all, so that a feed's entry keeps its id while more arrive.
				h.completes = key.names == "" && !key.imported
				if key.imported {
					h.importedOn = day
				}
				if later, seen := folded[key]; seen && later.id == h.id {
					h.alike = later.alike
				} else if seen {
					h.alike = later.alike + 1
				}
				folded[key] = h
			} else if total++; best.wants(e.at, p.base+int64(e.index)) {
				best.add(p.hit(i))
			}
		}
		for _, h := range folded {
			total++
			best.add(h)
		}
		for _, h := range erasures {
			total++
			best.add(h)
		}
		for update, i := range updates {
			total++
			best.add(hit{id: p.base + int64(p.events[i].index), at: p.events[i].at, update: update, log: p.timeline, what: Changed})
		}
	}
	best.trim()
	return best.hits, total, v.err
}

// newest keeps the newest hits without sorting all.
type newest struct {
	keep int
	hits []hit
	last hit // of those that were kept so far; zero until there are enough
}

func (n *newest) wants(at uint32, id int64) bool {
	return at > n.last.at || at == n.last.at && id >= n.last.id
}

func (n *newest) add(h hit) {
	if n.hits = append(n.hits, h); len(n.hits)/2 > n.keep {
		n.trim()
	}
}

func (n *newest) trim() {
	if slices.SortFunc(n.hits, newestHit); len(n.hits) >= n.keep {
		n.hits = n.hits[:n.keep]
		n.last = n.hits[n.keep-1]
	}
}

// sums adds up events by the values of facets.
type sums map[string]map[string]int

func (s sums) add(facet, value string, n int) {
	if value == "" || n == 0 {
		return
	}
	if s[facet] == nil {
		s[facet] = map[string]int{}
	}
	s[facet][value] += n
}

// counts returns the sums, the largest first.
func (s sums) counts() map[string][]Count {
	out := map[string][]Count{}
	for facet, values := range s {
		for value, n := range values {
			out[facet] = append(out[facet], Count{value, n})
		}
		slices.SortFunc(out[facet], mostFirst)
	}
	return out
}

// sum counts the events that pass a sieve by "city", "organisation", "status", "register", "month"
// and what more adds for the n events of one label. Changes that are not neutral are also counted
// by day under their effect, and weakenings as "decisions".
func (v *View) sum(ctx context.Context, s *eventSieve, more func(out sums, r *revisionLabel, c *changeLabel, n int)) (map[string][]Count, error) {
	parts, err := v.siftEvents(ctx, s)
	if err != nil {
		return nil, err
	}
	effects := []changes.Effect{changes.Weakens, changes.Strengthens}
	out, days := sums{}, map[dayNumber]*[3]int{} // by day: the rest, and each of effects
	var r revisionLabel
	var c changeLabel
	for p := range parts {
		counts, effect := make([]int, len(p.labels)), make([]int, len(p.labels))
		for i, l := range p.labels {
			effect[i] = 1 + slices.Index(effects, l.change.Value().effect)
		}
		var lastDay dayNumber
		var ofDay *[3]int
		decisions := map[uint32]bool{}
		isCounted := map[*news.Erasure]bool{}
		for _, e := range p.events {
			day, ok := p.passes(e)
			if !ok {
				continue
			}
			if p.windows[e.label].inErasure {
				erasure := p.erasures[e.index]
				if isCounted[erasure] {
					continue
				}
				isCounted[erasure] = true
			}
			if day != lastDay {
				if days[day] == nil {
					days[day] = new([3]int)
				}
				lastDay, ofDay = day, days[day]
			}
			counts[e.label]++
			ofDay[effect[e.label]]++
			if effect[e.label] == 1 {
				decisions[e.at] = true
			}
		}
		out.add("decisions", string(changes.Weakens), len(decisions))
		for i, n := range counts {
			if n > 0 {
				r, c = p.labels[i].revision.Value(), p.labels[i].change.Value()
				out.add("city", p.city, n)
				out.add("organisation", p.organisation(&r), n)
				out.add("status", p.status(&r), n)
				out.add("register", r.register, n)
				more(out, &r, &c, n)
			}
		}
	}
	for number, n := range days {
		day := number.String()
		out.add("month", day[:len("2006-01")], n[0]+n[1]+n[2])
		for i, effect := range effects {
			out.add(string(effect), day, n[1+i])
		}
	}
	return out.counts(), v.err
}

// AddPlaces adds "region" and "organisation_kind" to counts of changes or news.
func (v *View) AddPlaces(ctx context.Context, counts map[string][]Count) error {
	out := sums{}
	for _, c := range counts["organisation"] {
		kind, region := v.kindAndRegion(ctx, c.Value)
		out.add("organisation_kind", kind, c.N)
		out.add("region", region, c.N)
	}
	for facet, added := range out.counts() {
		counts[facet] = added
	}
	return v.err
}
