package update

import (
	"cmp"
	"crypto/sha256"
	"fmt"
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
)

// Drafts returns what is to be signed and saved. Each call returns drafts of its own. It must not be
// called by two goroutines at once.
func (r *Result) Drafts(choices Choices) (*Outcome, error) {
	c, err := r.c.without(r.c.countHeld(choices))
	if err != nil {
		return nil, err
	}
	return c.outcome(choices, &known{Heads: headsOf(c.in.Table), As: c.givenName(), Held: r.c.heldMarks(choices)})
}

// outcome makes the drafts, and fills in what the memory keeps of the table.
func (c *comparison) outcome(choices Choices, table *known) (*Outcome, error) {
	out, reason := &Outcome{of: c, pairs: map[*draft.Draft]*pair{}}, reasonOf(choices.Reason)
	c.addsWords = choices.AddWords
	confirms := c.confirmer(choices)
	for _, p := range c.pairs {
		if (p.isDoubtful || p.isWaiting) && !confirms(p.row(New).Key) && (c.isPlaces || p.candidate == nil || !choices.Keep[p.record.Key()]) {
			if p.candidate != nil {
				table.Entries = append(table.Entries, c.entryFor(p, nil, nil, ""))
			}
			continue
		}
		if p.candidate == nil {
			c.addNew(out, p)
			table.Entries = append(table.Entries, &entry{Mark: markOf(p.system.Drafts[0].Body), Said: c.withPlaces(p, p.says, choices), Apart: p.isDoubtful})
			continue
		}
		drafts, next, err := c.draftsFor(p, choices)
		if err != nil {
			return nil, err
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
		if p.why != Untold {
			table.Entries = append(table.Entries, c.entryFor(p, drafts, next, reason))
		}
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
	table.Entries, out.Private = append(table.Entries, c.filed...), c.rewritten
	var err error
	out.Memory, err = c.remember(table).format()
	return out, cmp.Or(err, c.err)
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
	case !p.record.Stands() && p.system != nil && isYes:
		return c.retire(p.record, declaration.Reinstate), nil, nil
	case p.record.Stands() && p.system == nil && isYes && (p.why == Untold || p.why == "" && (!c.isPlaces || p.isAsked)):
		return c.retire(p.record, declaration.Withdraw), nil, nil
	case !p.record.Stands() || p.why != "" || p.system == nil && !c.isPlaces:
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
	for _, r := range p.gone {
		if choices.Yes[r.Key()] {
			drafts = append(drafts, c.revise(r, declaration.Withdraw, editable(r.Body)))
		}
	}
	if !c.isPlaces {
		return drafts, p.next, nil
	}
	if next = p.next; p.system == nil && p.trust == remembered {
		next = p.base
	}
	drafts, err = c.withSites(p, drafts, choices)
	return drafts, c.withPlaces(p, next, choices), err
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

// entryFor returns what the memory keeps of a published system.
func (c *comparison) entryFor(p *pair, drafts []*draft.Draft, next *said, reason string) *entry {
	e := &entry{Subject: p.record.Key(), Mark: markOf(p.record.Body), record: p.record}
	if p.entry != nil {
		e.Mark, e.Said = p.entry.Mark, p.entry.Said
	}
	switch {
	case next == nil:
	case drafts == nil:
		e.Said = next
	default:
		e.Pending = &pending{Said: next, After: map[string]uint32{}, Reason: fingerprint(reason)}
		for _, d := range drafts {
			if r := c.bySubject[d.Target]; r != nil {
				e.Pending.After[d.Target] = r.Statement.Revision
			}
		}
	}
	return e
}

// remember returns the memory with this table in the place of what it had of it.
func (c *comparison) remember(table *known) *memory {
	if c.table != nil { // A draft of one of its rows may still be signed.
		for _, e := range c.table.Entries {
			if e.Subject == "" && !slices.ContainsFunc(table.Entries, func(new *entry) bool { return new.Mark == e.Mark }) &&
				slices.ContainsFunc(c.pairs, func(p *pair) bool { return p.candidate == nil && e.Said != nil && p.says.Name == e.Said.Name }) {
				table.Entries = append(table.Entries, e)
			}
		}
	}
	out := &memory{Version: memoryVersion, Imports: c.memory.Imports, Columns: c.memory.Columns, Words: c.memory.Words, Tables: []*known{table}}
	unpublished := 0
	for _, t := range c.memory.Tables {
		isPublished := slices.ContainsFunc(t.Entries, func(e *entry) bool { return e.Subject != "" })
		isRepeat := slices.EqualFunc(t.Entries, table.Entries, func(a, b *entry) bool { return a.Mark == b.Mark })
		if unpublished += count(!isPublished); t != c.table && (isPublished || !isRepeat && unpublished < maxUnpublished) {
			out.Tables = append(out.Tables, t)
		}
	}
	return out
}
