package desk

import (
	"bytes"
	"cmp"
	"maps"
	"net/http"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/desk/frame"
	"github.com/cityproof/cityproof/internal/drafting/review"
	"github.com/cityproof/cityproof/internal/drafting/spreadsheet"
	"github.com/cityproof/cityproof/internal/drafting/update"
	"github.com/cityproof/cityproof/internal/office/tables"
	"github.com/cityproof/cityproof/internal/office/workspace"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/news"
	"github.com/cityproof/cityproof/internal/register/words"
)

// Bounds of each list on the page. The download has all rows.
const (
	shownRows  = 20   // that are not folded
	listedRows = 300  // in all
	tickedRows = 2000 // in all, if each has a box. A form has at most 10,000 fields.
)

// shortTexts is how many bytes an old and a new text may have together to be shown side by side.
// Of longer ones, the page marks the words that differ.
const shortTexts = 120

// fewChanges is how many changed rows she takes in without a summary above them.
const fewChanges = 3

// updatePage is the data of templates/update.html.
type updatePage struct {
	*columnsPage
	Sheet, Seal string
	Pending     string // the address of signed changes from this table that are not published, or ""
	Same        bool   // the file changes nothing

	Sums                                []sum
	Telling                             []news.Told // nil for a few rows, and for places, whose numbers depend on her ticks
	Tally                               []effect    // how many rows change each field, if some are folded
	Lists                               differences // of places, each as a whole
	Changed, Held, Places, New, Missing differences
	Private, Offers                     differences
	Ticks                               *ticks // nil if no row waits
	Notes                               []difference
	Promises                            []link
	Warnings                            []words.Phrase // the other notes of the review

	Reason      string
	LacksReason bool
	AllMissing  bool
	AddWords    bool
	CanSign     bool // there is something that a signature could publish
	Signing     *frame.Signing

	found *tables.Plan              // nil if the file can't be compared, or Pending is set
	held  map[string][]words.Phrase // why rows are set apart, by their keys
	keys  map[string]string         // of changed rows, by the subjects and nicknames of their records
	lists []update.Row              // see totals
	notes []update.Note             // that have a line of their own
}

// differences is one list of the page.
type differences struct {
	First, Folded []difference
	More          int // rows that only the download has

	all []update.Row
}

// Count returns the number of all rows.
func (d differences) Count() int { return len(d.all) }

// difference is one row.
type difference struct {
	link
	Key     string
	Where   words.Phrase
	Effect  changes.Effect
	Values  []changedValue
	Remarks []words.Phrase
	Box     *checkbox
	CanOpen bool // see updatePage.canOpen
}

// checkbox has the key of its row as its value. Without a label, the name of the row is that.
type checkbox struct {
	Name   string
	Label  words.Phrase
	Chosen bool
}

// changedValue is a value as it was and as it will be. Text stands for both where a change has none.
type changedValue struct {
	Effect          changes.Effect
	Label, Old, New words.Phrase
	Text            words.Phrase
	Edit            *changes.Edit
	More            int
}

// isUpdate reports whether the sheet continues published records, or may do so.
func (p *columnsPage) isUpdate() bool {
	return p.isUncompared || p.Lacks == nil && p.result.isUpdate()
}

func (p *columnsPage) newUpdatePage() (*updatePage, error) {
	u := &updatePage{columnsPage: p, Sheet: p.sheet.id, Reason: p.typedReason(), AllMissing: p.R.PostForm.Has("all-missing")}
	if p.isUncompared {
		return u, nil
	}
	if name := p.sheet.LastSigned().Draft; name != "" && p.desk.folder().IsPending(name) {
		u.Pending = p.Link("/drafts/" + name + "/check")
		return u, nil
	}
	u.found = p.result.plan
	var everyRow []string
	for _, row := range u.found.Doubtful {
		everyRow = append(everyRow, row.Key)
	}
	out, err := draftsOf(u.found, update.Choices{Confirm: everyRow})
	if err != nil {
		return nil, err
	}
	changed := slices.Clone(out.Changed)
	for _, r := range out.Refused {
		changed = append(changed, r.Drafts...)
	}
	f := p.changesOf(changed, "")
	if f != nil {
		u.noteRefused(f, out)
		u.lists = u.totals(f)
		if p.Plot = f.plot(); p.Plot != nil {
			p.Plot.Source, p.sheet.plot = p.Link("/columns/places", "sheet", p.sheet.id), p.Plot
		}
	}
	u.Same, u.Seal = u.found.ChangesNothing() && u.found.Differing+len(u.found.Offers)+u.found.Count(update.Missing) == 0, u.seal(f)
	u.Offers.all, u.AddWords = slices.Clone(u.found.Offers), p.R.PostForm.Has("words")
	u.fill(&u.Offers, listedRows)
	isRefused := func(row update.Row) bool { return row.Doubt == update.Conflict && u.held[row.Key] != nil } // A tick would not help.
	p.result.offered = slices.DeleteFunc(p.result.offered, isRefused)
	u.Ticks = newTicks(p.visit, p.sheet, p.result)
	u.addRows()
	u.addPrivate()
	if f != nil && len(u.found.Lists) == 0 && u.Changed.Count() > fewChanges {
		u.Telling = f.Batch.Telling(p.Language)
	}
	if f != nil {
		u.addReview(f)
	}
	u.CanSign = u.Changed.Count()+u.Places.Count()+u.Missing.Count()+u.Lists.Count()+u.Offers.Count() > 0 || slices.ContainsFunc(p.result.offered, isSignedHere) ||
		slices.ContainsFunc(u.Notes, func(n difference) bool { return n.Box != nil })
	if u.CanSign && p.Offline() == nil {
		u.Signing = p.signing(u.Seal)
	}
	return u, nil
}

// addReview adds the notes about all that this page can sign.
func (p *updatePage) addReview(f *file) {
	city := f.Batch.City()
	batch := review.Batch{Drafts: f.Batch.Drafts, Records: city.Records, Now: city.Now}
	for _, row := range slices.Concat(p.Changed.all, p.lists, p.found.Lists) {
		batch.Changes = append(batch.Changes, row.Changes...)
	}

	notes := review.Notes(batch)
	p.Promises = f.linkToPromises(notes)
	for _, note := range listedNotes(notes) {
		name := city.Name(note.Draft.Body, p.Language)
		if note.Other != "" {
			name = p.nameOf(city, note.Other)
		}
		p.Warnings = append(p.Warnings, p.Say("pages.pair", "name", name, "value", note.Say(p.Language)))
	}
}

// isSignedHere reports whether a row's tick changes a published record, and makes no draft of a new one.
func isSignedHere(row update.Row) bool { return !row.Subject.IsZero() }

// TotalsWait reports whether the numbers of places and devices depend on her ticks. The page then
// shows none, because any number might be another than the one that she signs.
func (p *updatePage) TotalsWait() bool {
	isPlace := func(row update.Row) bool { return row.IsPlace }
	isMissing := func(row update.Row) bool { return row.IsPlace && row.State == update.Missing }
	return slices.ContainsFunc(p.found.Doubtful, isPlace) || slices.ContainsFunc(p.found.Rows, isMissing)
}

// totals returns what f changes in each list of places as a whole. The comparison's own changes take
// every missing place for withdrawn.
func (p *updatePage) totals(f *file) (out []update.Row) {
	var own []changes.Change
	isPartial := len(p.found.Lists) > 0 && p.found.Count(update.Missing) > 0
	if isPartial {
		own = slices.Concat(f.Batch.Effects()...)
	}
	totalsWait := p.TotalsWait()
	for _, list := range p.found.Lists {
		if isPartial {
			list.Changes = slices.DeleteFunc(slices.Clone(own), func(c changes.Change) bool { return p.keys[c.Record] != list.Key })
		}
		if totalsWait {
			list.Changes = slices.DeleteFunc(slices.Clone(list.Changes), isTotal)
		}
		list.Cells = nil // The rows of their places have them.
		// Each place has a row of its own.
		list.Changes = slices.DeleteFunc(slices.Clone(list.Changes), func(c changes.Change) bool { return isOfSites(c.Field) && c.Effect != changes.Weakens })
		list.Fields = slices.DeleteFunc(slices.Clone(list.Fields), func(field string) bool {
			return isOfSites(field) || field == "deployment.units" || field == "attachments"
		})
		list.Line = 0
		if len(list.Changes)+len(list.Fields) > 0 || p.held[list.Key] != nil {
			out = append(out, list)
		}
	}
	return out
}

// isTotal reports whether a change counts a list's places or devices, or the values of their details.
func isTotal(c changes.Change) bool { return isOfSites(c.Field) || c.Field == "deployment.units" }

func isOfSites(field string) bool { return strings.HasPrefix(field, "deployment.sites") }

func (p *updatePage) show(status int) error {
	if p.isUncompared {
		status = http.StatusServiceUnavailable
	}
	return p.visit.show(status, "update", p.Say("update.title"), p)
}

// untick empties the boxes, for a page that shows other differences than the form was about.
func (p *updatePage) untick() {
	p.AllMissing, p.AddWords, p.result.ticked = false, false, nil
	p.Ticks = newTicks(p.visit, p.sheet, p.result)
	for _, row := range slices.Concat(p.Missing.First, p.Missing.Folded, p.Changed.First, p.Changed.Folded, p.Lists.First, p.Lists.Folded, p.Notes) {
		if row.Box != nil {
			row.Box.Chosen = false
		}
	}
}

// addRows sorts the differences into the lists of the page.
func (p *updatePage) addRows() {
	heldLists := map[string]bool{}
	for _, list := range p.lists {
		if p.held[list.Key] != nil {
			heldLists[list.Name], p.Held.all = true, append(p.Held.all, list)
		} else {
			p.Lists.all = append(p.Lists.all, list)
		}
	}
	isWaiting := map[string]bool{}
	for _, row := range p.found.Doubtful {
		isWaiting[row.Key] = row.State == update.New && p.result.drafted[row.Line] == ""
	}
	for _, row := range p.found.Rows {
		to := &p.Changed
		switch {
		case isWaiting[row.Key]:
			continue
		case p.held[row.Key] != nil || row.IsPlace && heldLists[row.List]:
			to = &p.Held
		case row.State == update.Missing:
			to = &p.Missing
		case row.State == update.New && row.IsPlace:
			to = &p.Places
		case row.State == update.New:
			to = &p.New
		}
		to.all = append(to.all, row)
	}
	p.fill(&p.Lists, listedRows)
	p.fill(&p.Changed, listedRows)
	p.fill(&p.Held, listedRows)
	p.fill(&p.Places, listedRows)
	p.fill(&p.New, listedRows)
	p.fill(&p.Missing, tickedRows)
	for _, state := range []update.State{update.Changed, update.New, update.Missing} {
		if n := p.found.Count(state); n > 0 {
			p.Sums = append(p.Sums, sum{p.Number(n), p.Say("update." + string(state))})
		}
	}
	if n := p.found.Differing; n > 0 {
		p.Sums = append(p.Sums, sum{p.Number(n), p.Say("update.differing")})
	}
	p.Sums = append(p.Sums, sum{p.Number(p.found.Unchanged), p.Say("update.unchanged")})
	if p.Changed.Folded != nil {
		p.Tally = p.tally(p.Changed.all)
	}
	p.addNotes()
}

// addNotes lists the notes. That a row has turned private stands beside the box that withdraws it, if it has one.
func (p *updatePage) addNotes() {
	hasBox := map[string]bool{}
	for _, row := range slices.Concat(p.Missing.First, p.Missing.Folded) {
		hasBox[row.Key] = true
	}
	p.notes = slices.DeleteFunc(slices.Clone(p.found.Notes), func(n update.Note) bool { return n.Why == update.Private && hasBox[n.Key] })

	for _, n := range p.notes[:min(len(p.notes), listedRows)] {
		p.Notes = append(p.Notes, p.noteOf(n))
	}
}

// addPrivate lists the rows that are only for filings.
func (p *updatePage) addPrivate() {
	for _, row := range p.found.Private {
		row.Overrides = false // There is nothing to tick.
		p.Private.all = append(p.Private.all, row)
	}
	p.fill(&p.Private, listedRows)
}

// OpensNotes reports whether there is a note that the officer must not miss.
func (p *updatePage) OpensNotes() bool {
	return p.found.IsAdoption || p.found.Differing > 0 || slices.ContainsFunc(p.notes, func(n update.Note) bool {
		return n.IsUnsettled || slices.Contains([]update.Why{update.Private, update.Unread, update.Coded}, n.Why)
	})
}

func (p *updatePage) hasTurnedPrivate(key string) bool {
	return slices.ContainsFunc(p.found.Notes, func(n update.Note) bool { return n.Key == key && n.Why == update.Private })
}

// CanKeepAll reports whether the page offers to leave the records of an earlier release as they are.
func (p *updatePage) CanKeepAll() bool { return p.found.IsAdoption && p.found.DiffersFromRecords() }

// NoteCount returns the number of all notes.
func (p *updatePage) NoteCount() int { return len(p.notes) }

// MoreNotes returns how many notes only the download has.
func (p *updatePage) MoreNotes() int { return len(p.notes) - len(p.Notes) }

// IsCompared reports whether the page has the differences.
func (p *updatePage) IsCompared() bool { return p.found != nil }

// HasNew reports whether some new systems are in no draft yet.
func (p *updatePage) HasNew() bool {
	return len(p.result.rows) > 0 || slices.ContainsFunc(p.result.offered, func(row update.Row) bool { return !isSignedHere(row) })
}

// IsCut reports whether a signature would cover rows that the page does not list.
func (p *updatePage) IsCut() bool { return p.Lists.More+p.Changed.More+p.Places.More+p.Offers.More > 0 }

// fill puts first what the officer must not miss: what weakens, what the file hides, and what undoes
// a correction.
func (p *updatePage) fill(d *differences, most int) {
	rank := func(row update.Row) int {
		return slices.Index([]bool{row.Weakens(), row.MayWeaken(), p.sheet.Hides(row.Line, row.Sheet), row.Overrides, true}, true)
	}
	slices.SortStableFunc(d.all, func(a, b update.Row) int { return rank(a) - rank(b) })
	d.More = max(0, len(d.all)-most)
	for i, row := range d.all[:len(d.all)-d.More] {
		if i < shownRows || p.sheet.Hides(row.Line, row.Sheet) {
			d.First = append(d.First, p.differenceOf(row))
		} else {
			d.Folded = append(d.Folded, p.differenceOf(row))
		}
	}
}

// tally counts the rows in which each field changes, first those in which it weakens.
func (p *updatePage) tally(rows []update.Row) (out []effect) {
	type key struct {
		field  string
		effect changes.Effect
	}
	counts, last := map[key]int{}, map[key]string{}
	for _, row := range rows {
		for _, c := range row.Changes {
			if k := (key{changes.Change{Field: c.Field}.Label(p.Language).String(), c.Effect}); last[k] != row.Key {
				counts[k], last[k] = counts[k]+1, row.Key
			}
		}
	}
	order := []changes.Effect{changes.Weakens, changes.NotCompared, changes.Strengthens, changes.Neutral}
	for _, k := range slices.SortedFunc(maps.Keys(counts), func(a, b key) int {
		return cmp.Or(slices.Index(order, a.effect)-slices.Index(order, b.effect), counts[b]-counts[a], strings.Compare(a.field, b.field))
	}) {
		out = append(out, effect{Effect: k.effect, Text: p.Say("desk.check.rows", "from", words.Capital(k.field), "count", p.Number(counts[k]))})
	}
	return out
}

func (p *updatePage) box(name, key string, label words.Phrase) *checkbox {
	return &checkbox{name, label, slices.Contains(p.R.PostForm[name], key)}
}

func (p *updatePage) differenceOf(row update.Row) difference {
	d := difference{link: link{Text: words.Own(row.Name, "")}, Key: row.Key, Where: p.lineOf(row.Line, row.Sheet), Effect: changes.Neutral}
	if row.IsPlace && p.found.Known > 1 {
		d.Remarks = append(d.Remarks, words.Own(row.List, ""))
	}
	if p.sheet.Hides(row.Line, row.Sheet) {
		d.Remarks = append(d.Remarks, p.Say("update.hidden"))
	}
	if row.State == update.Changed || row.State == "" || row.State == update.Missing && row.Line > 0 { // The latter is a part of its row.
		d.Values = p.valuesOf(row)
	}
	if row.Weakens() && row.State == update.Changed {
		d.Effect = changes.Weakens
	}
	if row.State == update.Changed {
		d.Remarks = append(d.Remarks, tables.SayDoubts(p.Language, row)...)
	}
	if row.Translations {
		d.Remarks = append(d.Remarks, p.Say("update.translations"))
	}
	switch drafted := p.result.drafted[row.Line]; {
	case p.held[row.Key] != nil:
		d.Href, d.Remarks = p.Link("/change/"+row.Subject.String()), append(d.Remarks, p.held[row.Key]...)
		if d.CanOpen = p.canOpen(row); d.CanOpen {
			d.Href = "" // It would lead to the record without the values of the file.
		}
	case row.State == update.Missing:
		d.Box = p.box("yes", row.Key, nil)
		if row.IsKept {
			d.Remarks = append(d.Remarks, p.Say("update.missing.kept"))
		}
		if p.hasTurnedPrivate(row.Key) {
			d.Values = nil // They would tell of a withdrawal that she has not ticked.
			d.Remarks = append(d.Remarks, p.Say("update.note.private"))
		}
	case row.State == update.New && drafted != "":
		d.Href, d.Remarks = p.Link("/drafts/"+drafted), append(d.Remarks, p.Say("update.new.drafted"))
	case row.Overrides:
		d.Box = p.box("keep", row.Key, p.Say("update.keep"))
	}
	return d
}

// valuesOf tells what changes in a row.
func (p *updatePage) valuesOf(row update.Row) (out []changedValue) {
	var all []changes.Change
	for _, c := range row.Changes {
		all = append(all, c.ByLanguage()...)
	}
	for _, c := range all {
		v := changedValue{Effect: c.Effect, More: c.More}
		if row.IsPlace { // The row names it.
			c.Item = changes.Value{}
		}
		if _, _, isTally := c.Tally(); isTally || c.Old.IsZero() && c.New.IsZero() {
			v.Text = c.Sentence(p.Language, p.CityName())
			out = append(out, v)
			continue
		}
		v.Label, v.Old, v.New = c.Label(p.Language), c.Old.Say(p.Language), c.New.Say(p.Language)
		if len(v.Old.String())+len(v.New.String()) > shortTexts {
			v.Edit = c.Edits.In(p.Language)
		}
		if (c.Listable() || c.InWords()) && c.Old.IsZero() { // There are other items or codes, so it is not true that nothing was said.
			v.Old = nil
		} else if c.Listable() || c.InWords() && c.New.IsZero() {
			v.New = nil
		}
		out = v.addTo(out)
	}
	if out == nil && row.Cells == nil && row.Fields != nil { // Such as a text that differs only in its capitals.
		out = append(out, changedValue{Effect: changes.Neutral, Text: p.Say("pages.pair", "name", p.Say("update.changed"), "value", p.labels(row.Fields))})
	}
	if slices.Contains(row.Fields, update.FieldAssessments) && len(row.Changes) > 0 { // No change tells of it.
		out = append(out, changedValue{Effect: changes.Neutral, Text: p.Say("pages.pair", "name", p.Say("update.changed"), "value", p.labels([]string{update.FieldAssessments}))})
	}
	for _, c := range row.Cells {
		out = append(out, changedValue{Effect: changes.Neutral, Label: words.Own(c.Column, ""), New: words.Own(c.Value, "")})
	}
	return out
}

// addTo adds a value to those of its row. It shares a line with another field that changes alike,
// or with the item whose place it takes in a list.
func (v changedValue) addTo(all []changedValue) []changedValue {
	for i, o := range all {
		if o.Text != nil || o.Effect != v.Effect || o.More+v.More > 0 {
			continue
		}
		isSameEdit := o.Edit == nil && v.Edit == nil || o.Edit != nil && v.Edit != nil && o.Edit.Marked() == v.Edit.Marked()
		switch {
		case isSameEdit && slices.Equal(o.Old, v.Old) && slices.Equal(o.New, v.New):
			if !strings.Contains(o.Label.String(), v.Label.String()) {
				all[i].Label = slices.Concat(o.Label, words.Plain(" · "), v.Label)
			}
			return all
		case isSameEdit && slices.Equal(o.Label, v.Label) && (o.New == nil && v.Old == nil || o.Old == nil && v.New == nil):
			all[i].Old, all[i].New = or(o.Old, v.Old), or(o.New, v.New)
			return all
		}
	}
	return append(all, v)
}

// noteOf tells of a row for which nothing is published, although it differs.
func (p *updatePage) noteOf(n update.Note) difference {
	d := difference{link: link{Text: words.Own(n.Name, "")}, Key: n.Key, Where: p.lineOf(n.Line, n.Sheet), Effect: changes.Neutral}
	why := p.Say("update.note." + string(n.Why))
	if n.Fields != nil {
		why = p.Say("pages.pair", "name", p.labels(n.Fields), "value", why)
	}
	d.Remarks = []words.Phrase{why}
	switch n.Why {
	case update.Withdrawn:
		d.Box = p.box("yes", n.Key, p.Say("update.reinstate"))
	case update.Untold:
		d.Box = p.box("yes", n.Key, p.Say("desk.withdraw.button"))
	default:
		waits := slices.ContainsFunc(p.found.Doubtful, func(row update.Row) bool { return row.Key == n.Key }) // Its own tick settles it.
		if n.IsUnsettled && !waits {
			d.Box = p.box(settledField, n.Key, p.Say("update.keep.value"))
		}
	}
	return d
}

// labels names fields by their paths.
func (p *updatePage) labels(fields []string) words.Phrase {
	var all []words.Phrase
	for _, f := range fields {
		all = append(all, changes.Change{Field: f}.Label(p.Language))
	}
	return p.List(all...)
}

// sendDifferences sends every difference as a spreadsheet, with a line for each changed value.
func (p *updatePage) sendDifferences() error {
	var b bytes.Buffer
	w := spreadsheet.NewCSV(&b, strings.Fields("what sheet line name effect field old new remarks"), spreadsheet.ForSpreadsheets)
	write := func(what, sheet string, line int, d difference) {
		var remarks []string
		for _, r := range d.Remarks {
			remarks = append(remarks, r.String())
		}
		if d.Values == nil {
			d.Values = []changedValue{{Effect: d.Effect}}
		}
		for _, v := range d.Values {
			now := or(v.Text, v.New).String()
			if v.Edit != nil {
				now = v.Edit.Marked()
			}
			_ = w.Write([]any{what, sheet, line, d.Text.String(), p.Text("change.effect." + string(v.Effect)), // A buffer takes everything.
				v.Label.String(), v.Old.String(), now, strings.Join(remarks, " ")})
		}
	}
	for _, row := range slices.Concat(p.lists, p.found.Rows) {
		write(p.Text("update."+string(row.State)), row.Sheet, row.Line, p.differenceOf(row))
	}
	for _, row := range p.Offers.all {
		write(p.Text("update.words"), row.Sheet, row.Line, p.differenceOf(row))
	}
	for _, row := range p.Private.all {
		write(p.Text("desk.kept"), row.Sheet, row.Line, p.differenceOf(row))
	}
	for _, n := range p.found.Notes {
		write(p.Text("update.differing"), n.Sheet, n.Line, p.noteOf(n))
	}
	_ = w.Close()
	return p.Send(workspace.NameOf(p.sheet.Name)+"-differences.csv", b.Bytes())
}
