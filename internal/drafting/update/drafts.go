package update

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"

	"google.golang.org/protobuf/proto"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/places"
	"github.com/cityproof/cityproof/internal/register/publication"
)

// Drafts returns what is to be signed and saved. Each call returns drafts of its own. It must not be
// called by two goroutines at once.
func (r *Result) Drafts(choices Choices) (*Outcome, error) {
	choices = r.Followed(choices)
	held := r.c.held(choices)
	c, err := r.c.without(r.c.countHeld(choices))
	if err != nil {
		return nil, err
	}

	run := &Run{Card: &Card{Layout: cardLayout, Runs: c.card.Runs}, IsCompared: c.log.IsRead, Base: c.card.Version}
	run.Read, run.noes = c.log.Card, noesOf(c.log.Cards)
	if c.log.Card != nil {
		run.BaseMapping = fingerprint(c.card.Mapping)
	}
	out, err := c.outcome(choices, held, run)
	if err != nil {
		return nil, err
	}

	r.c.noteConfirmed(out, held)
	r.c.keepUnsigned(run)
	for _, row := range r.Rows {
		if row.State == Missing && !choices.Yes[row.Key] && (row.IsKept || choices.Keep[row.Key]) {
			run.Card.Kept = append(run.Card.Kept, row.Key)
		}
	}

	r.noteUpdate(out)
	r.c.noteReview(out, choices)
	var ofFolder []declined
	run.Card.Declined, ofFolder = r.c.declinedAfter(held, setOf(choices.Shown))
	out.Memory, err = r.c.remember(ofFolder)
	return out, err
}

// KeepAll returns choices by which all published records stay as they are.
func (r *Result) KeepAll() Choices {
	choices := Choices{Keep: map[string]bool{}}
	for _, row := range slices.Concat(r.Rows, r.Lists) {
		choices.Keep[row.Key] = row.State != New
	}
	for _, n := range r.Notes {
		choices.Keep[n.Key] = choices.Keep[n.Key] || n.IsUnsettled
	}
	return choices
}

// noteConfirmed tells the run which of its new rows were declined or in doubt, and go out all the same.
func (c *comparison) noteConfirmed(out *Outcome, held map[string]bool) {
	isConfirmed := map[int]bool{}
	for _, a := range c.arrivals {
		isPlain := a.row.Doubt == Marked || a.row.Doubt == ""
		if !held[a.row.Key] && (!isPlain || c.noes.find(a.marks) != nil) {
			isConfirmed[a.row.Index] = true
		}
	}

	for _, p := range out.of.pairs {
		isOfPlace := slices.ContainsFunc(p.new, func(s *spot) bool { return isConfirmed[s.place.Row] })
		if p.candidate == nil && (isConfirmed[p.system.Row] || isOfPlace) {
			out.Run.Confirmed = append(out.Run.Confirmed, p.mark())
		}
	}
}

// keepUnsigned lets the next card keep the rows that were struck from drafts, and those that are in the file and in
// drafts that the log lacks.
func (c *comparison) keepUnsigned(run *Run) {
	for _, e := range c.card.Rows {
		isNewRow := func(p *pair) bool { return p.candidate == nil && p.says.isRowOf(e.Said) }
		if !e.isLinked && (e.Subject == "" || e.IsEdited || slices.ContainsFunc(c.pairs, isNewRow)) {
			run.Card.Rows = append(run.Card.Rows, e)
		}
	}
}

// outcome makes the drafts of the rows that are not held, and gives the run its rows.
func (c *comparison) outcome(choices Choices, held map[string]bool, run *Run) (*Outcome, error) {
	out, reason := &Outcome{Run: run, of: c, pairs: map[*draft.Draft]*pair{}}, reasonOf(choices.Reason)
	c.addsWords = choices.AddWords
	isSettled := choices.settled()
	for _, p := range c.pairs {
		if p.candidate == nil {
			if c.isPlaces || !held[p.row(New).Key] { // A list that is held has no rows here.
				c.addNew(out, p)
				run.New = append(run.New, &entry{Mark: p.mark(), Said: c.withPlaces(p, p.says, choices)})
			}
			continue
		}

		var drafts []*draft.Draft
		var next *said
		var err error
		if !held[p.record.Key()] {
			drafts, next, err = c.draftsFor(p, choices)
		}
		if err != nil {
			return nil, err
		}
		if next != nil && p.system != nil && isSettled[p.record.Key()] {
			next = new(*next) // A value that stays although its cell was not understood now counts as the record's own.
			next.Bodies, next.Unread = p.says.Bodies, p.says.Unread
		}
		if drafts != nil && reason == "" {
			return nil, ErrNoReason
		}
		for _, d := range drafts {
			if out.pairs[d] = p; d.Operation != declaration.Publish {
				d.Body.Reason = &declarationv1.LocalizedText{Texts: []*declarationv1.Text{{Lang: d.Body.Language, Value: &reason}}}
			}
		}
		out.Changed = append(out.Changed, drafts...)
		if p.why == Untold {
			continue
		}

		e, err := c.entryFor(p, drafts, next, reason)
		if err != nil {
			return nil, err
		}
		run.Card.Rows = append(run.Card.Rows, e)
	}

	for _, d := range slices.Concat(out.New, out.Changed) {
		for i := range d.Files {
			f := &d.Files[i]
			if f.Content == nil {
				f.Content = c.files[string(f.SHA256[:])].Content
			}
			out.Files = append(out.Files, importer.File{Name: f.Name, Content: f.Content})
		}
	}
	out.Private = c.privateAfter(out)
	return out, c.err
}

func reasonOf(typed string) string { return strings.Join(strings.Fields(typed), " ") }

func (c *comparison) addNew(out *Outcome, p *pair) {
	for _, from := range p.system.Drafts {
		d := cloneDraft(from)
		out.pairs[d] = p
		// A yearly report names the row of the year before, which may have a record already.
		for i, name := range d.Body.GetReplaces() {
			isEarlier := func(other *pair) bool {
				return other.candidate != nil && other.system != nil && other.system.Drafts[0].Nickname() == name
			}
			if at := slices.IndexFunc(c.pairs, isEarlier); at >= 0 {
				d.Body.Replaces[i] = c.pairs[at].record.Key()
			}
		}
		out.New, out.Lines = append(out.New, d), append(out.Lines, p.system.Line)
	}
}

// draftsFor returns the drafts about a published system, without a reason, and its base once they
// are signed. That is nil if the base stays.
func (c *comparison) draftsFor(p *pair, choices Choices) (drafts []*draft.Draft, next *said, err error) {
	isYes := choices.Yes[p.record.Key()]
	switch {
	case p.record.Body == nil:
		return nil, nil, nil
	case !p.stands() && p.system != nil && isYes:
		return c.retire(p.record, declaration.Reinstate), nil, nil
	case p.record.Stands() && isYes && p.why == Private:
		return c.retire(p.record, declaration.Withdraw), nil, nil
	case p.record.Stands() && p.system == nil && isYes && (p.why == Untold || p.why == "" && (!c.isPlaces || p.isAsked)):
		return c.retire(p.record, declaration.Withdraw), nil, nil
	case !p.stands() || p.isBack && choices.Keep[p.record.Key()] || p.why != "" || p.system == nil && !c.isPlaces:
		return nil, nil, nil
	}
	if c.isPlaces && p.system != nil {
		c.mergeList(p, func(m *move) bool { return !m.isChosen(choices) })
	} else if c.addsWords && p.offered != nil {
		p = new(*p) // The next call may have other choices.
		c.merge(p, c.scopeOf(p, p.candidate, p.record))
	}
	for _, d := range p.drafts {
		if !choices.Keep[p.record.Key()] {
			drafts = append(drafts, cloneDraft(d))
		}
	}
	next = p.next
	for _, r := range p.gone {
		if choices.Yes[r.Key()] {
			if p.record.Statement.Provenance.Imported() && declaration.DataUses(p.record.Body) != nil && !c.log.OmitsUnchanged { // See systemsDataPaths.
				drafts = c.amendment(p, drafts)
			}
			drafts = append(drafts, c.revise(r.Record, declaration.Withdraw, editable(r.Body)))
			next = new(*next) // Its cell is news once it is filled again.
			next.Bodies = slices.DeleteFunc(slices.Clone(next.Bodies), func(b stored) bool { return b.Body == r.base })
		}
	}
	if !c.isPlaces {
		return c.withReinstated(p, drafts), next, nil
	}
	if p.system == nil && p.trust == remembered {
		next = p.base
	}
	drafts, err = c.withSites(p, drafts, choices)
	if len(drafts) > 0 && drafts[0].Target == p.record.Key() && drafts[0].Operation == declaration.Withdraw {
		return drafts, nil, err // The record has its places still, should their rows come back.
	}
	return c.withReinstated(p, drafts), c.withPlaces(p, next, choices), err
}

// retire returns the drafts that withdraw or reinstate a system with its parts.
func (c *comparison) retire(system *Record, op declaration.Operation) (out []*draft.Draft) {
	for _, r := range c.withParts(system, op == declaration.Withdraw) {
		out = append(out, c.revise(r, op, editable(r.Body)))
	}
	return out
}

// isChosen reports whether the record follows a move.
func (m *move) isChosen(choices Choices) bool {
	if m.new == nil {
		return choices.Yes[m.key] && !m.isUnseen
	}
	return !m.isMade && (m.old == nil || m.new.of.candidate == nil || !choices.Keep[m.key])
}

// withPlaces returns a base with the rows of a list: those of the file, and the missing ones that stay.
func (c *comparison) withPlaces(p *pair, base *said, choices Choices) *said {
	if !c.isPlaces || base == nil {
		return base
	}
	out := *base
	out.Places = nil
	if !p.isCompared() && p.trust == remembered { // Its places are withheld, and did not follow the file.
		out.Places, out.Shared = p.base.Places, p.base.Shared
		return &out
	}
	for _, s := range p.new {
		if s.other != nil || !s.isUnreadable() || len(p.old) == 0 || slices.ContainsFunc(c.moves, func(m *move) bool { return m.new == s }) {
			out.Places = append(out.Places, s.saved())
		}
	}
	for _, m := range c.moves {
		if m.new == nil && m.old.of == p && !m.isChosen(choices) {
			kept := m.old.saved()
			if !slices.Equal(out.Shared, p.base.Shared) {
				kept.Shared = ""
			}
			out.Places = append(out.Places, kept)
		}
	}
	return &out
}

// siteEditor changes the sites of one record. A site stays where it is in the list, so that the
// public sees no more changes than there are.
type siteEditor struct {
	*pair
	out     []*declarationv1.Site // nil where one was removed
	left    []int                 // how many rows each of the record's sites still has
	devices int                   // that came, less those that went
	isTaken bool                  // a missing row was removed
	joins   map[string]bool       // the keys of the rows that an import would add to another's site
	byKey   map[string]int
}

// take removes an old row's devices.
func (e *siteEditor) take(old *spot) {
	if old.at < 0 {
		e.devices -= int(old.devices) * count(old.key == "")
		return
	}
	site := e.out[old.at]
	e.devices -= int(unitsOf(site))
	if e.left[old.at]--; e.left[old.at] <= 0 {
		e.out[old.at] = nil
		return
	}
	site = proto.CloneOf(site)
	site.Units = new(max(unitsOf(site), old.devices+1) - old.devices)
	e.out[old.at] = site
	e.devices += int(unitsOf(site))
}

// put adds a new row's devices.
func (e *siteEditor) put(row *spot, site *declarationv1.Site) {
	e.devices += int(unitsOf(site))
	if row.key == "" {
		return
	}
	keyOf := func(s *declarationv1.Site) string { return newSpot(s, 0, nil).key }
	if e.joins[row.key] && e.byKey == nil {
		e.byKey = map[string]int{}
		for i, s := range e.out {
			if s != nil {
				e.byKey[keyOf(s)] = i
			}
		}
	}
	if i, ok := e.byKey[keyOf(site)]; ok && e.joins[row.key] {
		e.out[i] = proto.CloneOf(e.out[i])
		e.out[i].Units = new(uint32(min(uint64(unitsOf(e.out[i]))+uint64(unitsOf(site)), math.MaxInt32)))
		return
	}
	if e.byKey != nil {
		e.byKey[keyOf(site)] = len(e.out)
	}
	e.out = append(e.out, site)
}

// edit applies the chosen moves, and reports whether any is about this record.
func (e *siteEditor) edit(moves []*move, choices Choices) (isEdited bool) {
	var added []*move
	for _, m := range moves {
		leaves, comes := m.old != nil && m.old.of == e.pair, m.new != nil && m.new.of == e.pair
		// Other rows at one of its two sites may make up for it.
		leaves, comes = leaves && (m.old.key == "" || !m.old.hasLeft()), comes && !m.new.isInRecord()
		if !leaves && !comes || !m.isChosen(choices) {
			continue
		}
		isEdited, e.isTaken = true, e.isTaken || m.new == nil
		if leaves && comes && m.old.at >= 0 && e.rows[m.old.at] <= 1 {
			after := m.after()
			e.devices += int(unitsOf(after)) - int(unitsOf(e.out[m.old.at]))
			e.out[m.old.at] = after
			continue
		}
		if leaves {
			e.take(m.old)
		}
		if comes {
			added = append(added, m)
		}
	}
	for _, s := range e.new {
		e.joins[s.key] = e.joins[s.key] || s.place.Joins
	}
	for _, m := range added {
		e.put(m.new, m.after())
	}
	e.out = slices.DeleteFunc(e.out, func(s *declarationv1.Site) bool { return s == nil })
	return isEdited
}

// withSites gives the drafts of a list its new sites.
func (c *comparison) withSites(p *pair, drafts []*draft.Draft, choices Choices) ([]*draft.Draft, error) {
	e := &siteEditor{pair: p, out: slices.Clone(p.sites), left: slices.Clone(p.rows), joins: map[string]bool{}}
	isEdited := e.edit(c.moves, choices)
	if !isEdited && (p.system == nil || choices.Keep[p.record.Key()]) {
		return drafts, nil
	}
	losesTotal := c.losesTotal(p, e.out, isEdited)
	if losesTotal {
		drafts = c.withoutCount(p, drafts)
	}
	if !isEdited {
		return c.withDetails(p, drafts, e.out)
	}
	stays := func(m *move) bool { return m.new == nil && m.old.of == p && !m.isChosen(choices) }
	if p.system == nil && e.isTaken && len(e.out) == 0 && !slices.ContainsFunc(c.moves, stays) {
		return c.retire(p.record, declaration.Withdraw), nil
	}
	drafts, err := c.withDetails(p, c.amendment(p, drafts), e.out)
	if err != nil {
		return nil, err
	}
	d := drafts[0]
	if dep := d.Body.GetDeployment(); dep.Units != nil && !losesTotal && !c.in.Mapping.Has(mapping.Units) {
		dep.Units = new(uint32(min(max(int64(dep.GetUnits())+int64(e.devices), 0), math.MaxInt32)))
	}
	if dep := d.Body.GetDeployment(); dep.Units == nil && p.regainsTotal(e.out) && !c.in.Mapping.Has(mapping.Units) {
		dep.Units = new(devicesAt(e.out))
	}
	dropSites(d.Body)
	for _, list := range c.listed[p.record.Body].From { // An officer's own file is a list only if it held the sites.
		d.Body.Attachments = slices.DeleteFunc(d.Body.Attachments, func(a *declarationv1.Attachment) bool { return proto.Equal(a, list) })
	}
	for i, s := range e.out {
		e.out[i] = proto.CloneOf(s)
	}
	// The folder may still hold the files of the earlier list, under the nickname alone.
	stem := fmt.Sprintf("%s-%.3x", strings.ReplaceAll(p.record.Key(), "/", "-"), places.Fingerprint(e.out))
	files, err := places.Put(d, stem, e.out)
	if err != nil {
		return nil, fmt.Errorf("the places of %s: %w", p.name(), err)
	}
	for _, f := range files {
		c.lists[sha256.Sum256(f.Content)] = f.Content
	}
	return drafts, nil
}

// entryFor returns what the card keeps of a published system. next is its base once some drafts are
// signed, or nil if the base stays.
func (c *comparison) entryFor(p *pair, drafts []*draft.Draft, next *said, reason string) (*entry, error) {
	e, err := c.entryAsItIs(p)
	if err == nil {
		e.Gone = c.goneAfter(p, drafts, reason)
	}
	if err != nil || next == nil || drafts == nil && c.keepsBase(p, next) {
		return e, err
	}

	records := c.partsOf(p.record)
	after := map[string]uint32{}
	for _, d := range drafts {
		r := c.bySubject[d.Target]
		if r == nil {
			continue
		}
		after[d.Target] = r.Statement.Revision
		if at := slices.Index(records, r); at >= 0 && d.Operation != declaration.Withdraw {
			records[at] = amendedBy(r, d)
		}
	}

	base, err := c.compact(next, records, p.ignoredPaths())
	if drafts == nil {
		e.Said = base
	} else {
		e.Pending = &pending{Said: base, After: after, Reason: fingerprint(reason)}
	}
	return e, err
}

// amendedBy returns a record as it is once a draft is signed.
func amendedBy(r *Record, d *draft.Draft) *Record {
	amended := *r.Statement
	amended.Revision++
	return &Record{Record: publication.Record{Statement: &amended, Body: d.Body}}
}

func (p *pair) ignoredPaths() []string {
	if p.ignored == nil {
		return neverMerged
	}
	return p.ignored
}

// entryAsItIs returns a system's entry with the base that it has now.
func (c *comparison) entryAsItIs(p *pair) (_ *entry, err error) {
	withholds := slices.ContainsFunc(c.partsOf(p.record), withholdsValue)
	if was := p.entry; was != nil {
		return &entry{Subject: was.Subject, Mark: was.Mark, Source: was.Source, Said: was.Said, IsEdited: was.IsEdited || withholds, isLinked: true}, nil
	}

	e := newEntry(p.record.Key(), p.record.Body)
	e.IsEdited = withholds
	e.isLinked = true
	e.Said = p.base.identity()
	if c.isPlaces {
		e.Said.Group = cmp.Or(e.Said.Group, cmp.Or(p.says, &said{}).Group, fingerprint(p.record.Key()))
	}
	if p.trust == remembered && p.record.Body != nil {
		e.Said, err = c.compact(p.base, c.partsOf(p.record), neverMerged)
	}
	return e, err
}

// keepsBase reports whether a card need not be written for a row that gives no drafts.
func (c *comparison) keepsBase(p *pair, next *said) bool {
	if p.isBaseErased { // It is rebuilt only once somebody has seen a difference.
		return p.drafts == nil && !slices.ContainsFunc(c.Notes, func(n Note) bool { return n.IsUnsettled && n.Key == p.record.Key() }) &&
			!slices.ContainsFunc(c.moves, func(m *move) bool { return m.new != nil && m.new.of == p })
	}
	withholds := slices.ContainsFunc(c.partsOf(p.record), withholdsValue)
	return p.entry != nil && !c.isPlaces && !withholds && p.base.key() == next.key() && p.base.HasWords == next.HasWords &&
		maps.Equal(p.base.Columns, next.Columns) && maps.Equal(p.base.Unread, next.Unread) && isSameBodies(p.base, next, p.ignoredPaths())
}
