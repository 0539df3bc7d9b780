package desk

import (
	"bytes"
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/desk/frame"
	"github.com/cityproof/cityproof/internal/drafting/spreadsheet"
	"github.com/cityproof/cityproof/internal/drafting/update"
	"github.com/cityproof/cityproof/internal/office/tables"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/news"
	"github.com/cityproof/cityproof/internal/register/words"
)

// This file makes the data of templates/update.html of what a file would change, and reads her ticks from it.

// The further fields of its form.
const (
	allMissingField = "all-missing" // withdraws every missing row without a warning
	wordsField      = "words"       // the yes to update.Result.Offers
	keepAllField    = "keep-all"    // the button that leaves the records of an earlier release as they are
	holdField       = "hold"        // the button that keeps all new rows private
	renameField     = "rename"      // the button that shows what the renamed rows change
)

// fewChanges is how many changed rows she takes in without a summary above them.
const fewChanges = 3

// differences is all that the page needs to know of a file and of the city's records.
type differences struct {
	plan   *tables.Plan
	review *update.Review
	// refused says why the rules would refuse a row, by its key. canOpen has those that can become a change by hand.
	refused map[string][]words.Phrase
	canOpen map[string]bool
	// drafted has the addresses of the unfinished drafts that have a new row already, by the row's line.
	drafted  map[int]string
	wasAsked bool // see result
	renamed  []tables.Renamed
	hides    func(line int, sheet string) bool
	cityName words.Phrase
	// changeLink returns the address at which a record is changed by hand.
	changeLink func(subject string) string
}

// updatePage is the data of templates/update.html.
type updatePage struct {
	File, Sheet, Seal string
	Pending           string // the address of signed changes from this table that are not published, or ""
	IsCompared        bool   // the city's records could be read
	IsRestored        bool   // see sheet
	WasRenamed        bool   // she has just said which records some rows continue
	Same              bool   // the file changes nothing
	IsCounted         bool   // see update.Review
	IsAdoption        bool
	HasPlaces         bool // the totals of a list follow her ticks

	StillPublic []columnOffer // the columns that the table no longer publishes

	Sums     []sum
	Telling  []news.Told // nil for a few rows, and for places, whose numbers depend on her ticks
	Tally    []effect    // how many rows change each field, if there are many
	Promises []link
	Warnings []words.Phrase

	Warned, Lists, Changed, New, Missing []*reviewRow
	Held, Offers, KeptOut, Private       []*reviewRow
	Notes                                []*reviewRow
	Renamed                              []choice
	AllMissing, AddWords                 *checkbox // either may be nil
	OpensNotes, OpensKeptOut             bool
	Unticked                             int // how many rows "Tick all" would add
	CanRename                            bool

	Plot    *plot
	Account *accountView

	Assumed     []*setting
	AsksReason  bool
	Reason      string
	LacksReason bool
	CanSign     bool // there is something that a signature could publish
	CanHold     bool // all differences are new rows, so she may want to sign none
	// HasDecision says that only what she has said about its columns and rows is left to keep.
	HasDecision bool
	Signing     *frame.Signing

	// hasBox has the rows of the review that she can tick, and waits the changed ones that she can't.
	hasBox map[string]*reviewRow
	waits  []string
}

// updatePageOf returns the page with its rows and boxes.
func updatePageOf(l *words.Language, d *differences, t ticks) *updatePage {
	plan := d.plan
	p := &updatePage{IsCompared: true, IsCounted: d.review.IsCounted, hasBox: map[string]*reviewRow{}}
	p.Same = plan.ChangesNothing() && plan.Differing+len(plan.Offers)+plan.Count(update.Missing) == 0
	p.IsAdoption = plan.IsAdoption && plan.DiffersFromRecords()
	p.HasPlaces = slices.ContainsFunc(plan.Rows, func(row update.Row) bool { return row.IsPlace && row.State != update.Changed })
	p.Sums = sumsOf(l, d)

	b := &rowSorter{differences: d, page: p, l: l, ticks: t, ofNotes: map[string][]reviewCell{}}
	b.addRows()
	b.addNotes()
	for _, row := range plan.Private {
		p.Private = append(p.Private, reviewRowOf(l, d.cityName, update.ReviewedRow{Row: row, Cells: cellsOfChanges(l, row)}))
	}
	for _, pair := range d.renamed {
		label := l.Say("renamed.pair", "new", l.Quote(words.Own(pair.Row.Name, "")), "old", l.Quote(words.Own(pair.Record.Name, "")), "number", pair.Record.Key)
		p.Renamed = append(p.Renamed, choice{Value: pair.String(), Label: label, Chosen: true})
	}
	if len(plan.Offers) > 0 {
		p.AddWords = t.box(wordsField, "1", false)
	}

	const manyChanges = 20
	if len(p.Changed) > manyChanges {
		p.Tally = tallyOf(l, plan.Rows)
	}
	p.AsksReason = p.AsksReason || p.AddWords != nil
	p.CanSign = p.AsksReason || len(p.hasBox) > 0
	p.CanHold = !p.AsksReason && len(p.New)+len(p.Warned) > 0
	return p
}

func sumsOf(l *words.Language, d *differences) (all []sum) {
	for _, state := range []update.State{update.Changed, update.New, update.Missing} {
		n := 0
		for _, row := range d.plan.Rows {
			if row.State == state {
				n++
			}
		}
		for _, row := range d.plan.Doubtful {
			if row.State == state && row.Doubt == update.HeldBefore && !row.IsList {
				n--
			}
		}
		if n > 0 {
			all = append(all, sum{l.Number(n), l.Say("update." + string(state))})
		}
	}
	if n := d.plan.Differing; n > 0 {
		all = append(all, sum{l.Number(n), l.Say("update.differing")})
	}
	return append(all, sum{l.Number(d.plan.Unchanged), l.Say("update.unchanged")})
}

// cellsOfChanges tells what changes in a row that is only for filings, which no review has.
func cellsOfChanges(l *words.Language, row update.Row) (cells []update.ReviewedCell) {
	for _, c := range row.Changes {
		cells = append(cells, update.ReviewedCell{Label: c.Label(l), Old: c.Old.Say(l), New: c.New.Say(l)})
	}
	return cells
}

// rowSorter gives each row of a review its boxes, and its place on the page.
type rowSorter struct {
	*differences
	page  *updatePage
	l     *words.Language
	ticks ticks

	unpaired []update.Row
	// ofNotes has the cells of the records that a note's box would withdraw or reinstate, by their keys.
	ofNotes map[string][]reviewCell
}

func (b *rowSorter) addRows() {
	isDifference := map[string]bool{}
	for _, row := range slices.Concat(b.plan.Rows, b.plan.Lists) {
		isDifference[row.Key] = true
	}
	b.unpaired = b.plan.Unpaired()

	missing := 0
	for _, row := range weakeningFirst(b.review.Rows) {
		shown := b.rowOf(row)
		switch {
		case row.State == "":
			b.page.Offers = append(b.page.Offers, shown)
		case !isDifference[row.Key] && row.State != update.New && !row.HasTick:
			b.ofNotes[row.Key] = shown.Cells
		case row.State == update.Missing && !row.IsList:
			b.addMissing(row, shown)
			if row.Doubt == "" && (!row.Follows || b.review.IsCounted) {
				missing++
			}
		default:
			b.addArriving(row, shown)
		}
	}

	if missing > 1 || missing > 0 && b.review.IsCounted {
		follows := b.review.IsCounted && slices.ContainsFunc(b.plan.Rows, func(row update.Row) bool { return row.Follows })
		b.page.AllMissing = b.ticks.box(allMissingField, "1", follows)
		b.page.AllMissing.Label = b.l.Say("update.missing.all", "count", b.l.Number(missing))
	}
}

// weakeningFirst returns the rows with those first that she must not miss. Those with a warning keep their order.
func weakeningFirst(rows []update.ReviewedRow) []update.ReviewedRow {
	rank := func(row update.ReviewedRow) int {
		return slices.Index([]bool{row.Doubt != "", row.Weakens(), row.MayWeaken(), true}, true)
	}
	rows = slices.Clone(rows)
	slices.SortStableFunc(rows, func(a, b update.ReviewedRow) int { return rank(a) - rank(b) })
	return rows
}

func (b *rowSorter) rowOf(row update.ReviewedRow) *reviewRow {
	if row.IsList { // The numbers of its places and devices depend on her ticks.
		row.Changes = slices.DeleteFunc(slices.Clone(row.Changes), isTotal)
	}
	shown := reviewRowOf(b.l, b.cityName, row)
	if b.hides(row.Line, row.Sheet) && !row.IsList {
		shown.Warnings = append(shown.Warnings, b.l.Say("update.hidden"))
	}
	return shown
}

// isTotal reports whether a change counts a list's places or devices, or the values of their details.
func isTotal(c changes.Change) bool {
	return strings.HasPrefix(c.Field, "deployment.sites") || c.Field == "deployment.units"
}

func (b *rowSorter) addMissing(row update.ReviewedRow, shown *reviewRow) {
	p := b.page
	p.AsksReason = true
	if b.review.IsCounted && row.Doubt == "" {
		return
	}

	shown.Tick = b.ticks.box(yesField, row.Key, row.Follows)
	shown.Tick.Label = b.l.Say("ticks.withdraw")
	if row.IsKept {
		shown.Remarks = append(shown.Remarks, b.l.Say("update.missing.kept"))
	}
	if hasTurnedPrivate(b.plan, row.Key) {
		shown.Remarks = append(shown.Remarks, b.l.Say("update.note.private"))
	}
	p.hasBox[row.Key] = shown
	p.Missing = append(p.Missing, shown)
}

func hasTurnedPrivate(plan *tables.Plan, key string) bool {
	return slices.ContainsFunc(plan.Notes, func(n update.Note) bool { return n.Key == key && n.Why == update.Private })
}

// addArriving adds a new or a changed row, or a list as a whole.
func (b *rowSorter) addArriving(row update.ReviewedRow, shown *reviewRow) {
	p, refusal := b.page, b.refused[row.Key]
	isNewRecord := row.Subject.IsZero()
	if draft := b.drafted[row.Line]; draft != "" && row.State == update.New {
		shown.Href, shown.Warnings = draft, nil
		shown.Remarks = append(shown.Remarks, b.l.Say("update.new.drafted"))
		p.New = append(p.New, shown)
		return
	}

	shown.Remarks = append(shown.Remarks, refusal...)
	shown.CanOpen = b.canOpen[row.Key]
	if refusal != nil && !isNewRecord && !shown.CanOpen {
		shown.Href = b.changeLink(row.Subject.String())
	}
	if refusal != nil && !row.IsList { // Other ticks among its places may mend a list.
		p.Held = append(p.Held, shown)
		if !isNewRecord {
			p.waits = append(p.waits, row.Key)
		}
		return
	}

	p.AsksReason = p.AsksReason || !isNewRecord
	if row.HasTick {
		b.addBoxes(row, shown)
	}
	list := &p.Changed
	switch {
	case b.review.IsCounted && row.Doubt == "":
		return
	case row.Doubt == update.HeldBefore:
		list = &p.KeptOut
		p.OpensKeptOut = p.OpensKeptOut || shown.Tick != nil && shown.Tick.Chosen
	case refusal != nil:
		list = &p.Held
	case row.Doubt != "":
		list = &p.Warned
	case row.IsList:
		list = &p.Lists
	case row.State == update.New:
		list = &p.New
	}
	*list = append(*list, shown)
}

// addBoxes ticks beforehand what she has agreed to already: the changes of published rows, the rows of a public file, and those
// of a new table, about which she has just been asked. Any other new row may be one that she wants to keep private.
func (b *rowSorter) addBoxes(row update.ReviewedRow, shown *reviewRow) {
	isAgreed := row.State != update.New || b.plan.WhyWorking() == "" || b.wasAsked
	shown.Tick = b.ticks.box(tickField, row.Key, row.IsPlain() && isAgreed)
	if row.IsPlain() && b.ticks.ticksAll() && row.State == update.New {
		shown.Tick.Chosen = true
	}
	if row.IsPlain() && !shown.Tick.Chosen && row.State == update.New {
		b.page.Unticked++
	}
	b.page.hasBox[row.Key] = shown

	if row.IsList {
		shown.Warnings = append(shown.Warnings, b.l.Say("update.ticks.whole"))
	}
	if row.Overrides {
		shown.Other = b.ticks.box(keepField, row.Key, false)
		shown.Other.Label = b.l.Say("update.keep")
	}
	if row.State == update.New && len(b.unpaired) > 0 {
		shown.Renaming = renamingOf(b.l, row.Row, b.unpaired, maxRenameChoices/len(b.review.Rows), b.ticks.form[sameField])
		b.page.CanRename = b.page.CanRename || row.Doubt != update.HeldBefore
	}
}

// addNotes lists the records that stay as they are, although the file differs.
func (b *rowSorter) addNotes() {
	p := b.page
	p.OpensNotes = b.plan.IsAdoption || b.plan.Differing > 0
	for _, n := range b.plan.Notes {
		hasRow := p.hasBox[n.Key] != nil
		if n.Why == update.Private && hasRow { // It stands beside the box that withdraws it.
			continue
		}

		shown := noteRowOf(b.l, n)
		switch {
		case n.Why == update.Withdrawn:
			shown.Other, shown.Cells = b.ticks.box(yesField, n.Key, false), b.ofNotes[n.Key]
			shown.Other.Label = b.l.Say("update.reinstate")
		case n.Why == update.Untold:
			shown.Other, shown.Cells = b.ticks.box(yesField, n.Key, false), b.ofNotes[n.Key]
			shown.Other.Label = b.l.Say("desk.withdraw.button")
		case n.IsUnsettled && !hasRow: // The tick of its row settles it too.
			shown.Other = b.ticks.box(settledField, n.Key, false)
			shown.Other.Label = b.l.Say("update.keep.value")
		}

		isUrgent := n.IsUnsettled || slices.Contains([]update.Why{update.Private, update.Unread, update.Coded}, n.Why)
		p.OpensNotes = p.OpensNotes || isUrgent || shown.Other != nil && shown.Other.Chosen
		p.AsksReason = p.AsksReason || shown.Other != nil
		p.Notes = append(p.Notes, shown)
	}
}

func noteRowOf(l *words.Language, n update.Note) *reviewRow {
	shown := reviewRowOf(l, nil, update.ReviewedRow{Row: update.Row{Key: n.Key, Name: n.Name, Line: n.Line, Sheet: n.Sheet}})
	why := l.Say("update.note." + string(n.Why))
	if n.Fields != nil {
		var labels []words.Phrase
		for _, field := range n.Fields {
			labels = append(labels, changes.Change{Field: field}.Label(l))
		}
		why = l.Say("pages.pair", "name", l.List(labels...), "value", why)
	}
	shown.Remarks = []words.Phrase{why}
	return shown
}

// choices returns what the page's boxes say.
func (p *updatePage) choices(plan *tables.Plan) update.Choices {
	c := update.Choices{Reason: p.Reason, Yes: map[string]bool{}, Keep: map[string]bool{}, Shown: slices.Clone(p.waits), IsReviewed: true}
	c.AddWords = p.AddWords != nil && p.AddWords.Chosen

	take := func(box *checkbox) {
		switch {
		case box == nil || !box.Chosen:
		case box.Name == yesField:
			c.Yes[box.Value] = true
		case box.Name == keepField:
			c.Keep[box.Value] = true
		default:
			c.Confirm = append(c.Confirm, box.Value)
		}
	}
	for _, key := range slices.Sorted(maps.Keys(p.hasBox)) {
		row := p.hasBox[key]
		if row.Tick.Name == tickField {
			c.Shown = append(c.Shown, key)
		}
		take(row.Tick)
		take(row.Other)
	}
	for _, note := range p.Notes {
		take(note.Other)
	}

	// A missing row without a tick is kept. One that has turned private goes on waiting, because its record should hardly stay.
	for _, row := range plan.Rows {
		switch {
		case row.State != update.Missing || c.Yes[row.Key]:
		case p.AllMissing != nil && p.AllMissing.Chosen && row.Doubt == "":
			c.Yes[row.Key] = true
		case !row.IsKept && !hasTurnedPrivate(plan, row.Key):
			c.Keep[row.Key] = true
		}
	}
	return c
}

// lacksListsTick reports whether a list waits as a whole, and she has not ticked it.
func (p *updatePage) lacksListsTick(review *update.Review) bool {
	return slices.ContainsFunc(review.Rows, func(row update.ReviewedRow) bool {
		return row.IsList && p.hasBox[row.Key] != nil && !p.hasBox[row.Key].Tick.Chosen
	})
}

// tallyOf counts the rows in which each field changes, first those in which it weakens.
func tallyOf(l *words.Language, rows []update.Row) (out []effect) {
	type key struct {
		field  string
		effect changes.Effect
	}
	counts, last := map[key]int{}, map[key]string{}
	for _, row := range rows {
		for _, c := range row.Changes {
			k := key{changes.Change{Field: c.Field}.Label(l).String(), c.Effect}
			if row.State == update.Changed && last[k] != row.Key {
				counts[k]++
				last[k] = row.Key
			}
		}
	}

	order := []changes.Effect{changes.Weakens, changes.NotCompared, changes.Strengthens, changes.Neutral}
	for _, k := range slices.SortedFunc(maps.Keys(counts), func(a, b key) int {
		return cmp.Or(slices.Index(order, a.effect)-slices.Index(order, b.effect), counts[b]-counts[a], strings.Compare(a.field, b.field))
	}) {
		out = append(out, effect{Effect: k.effect, Text: l.Say("desk.check.rows", "from", words.Capital(k.field), "count", l.Number(counts[k]))})
	}
	return out
}

// formatDifferences returns a spreadsheet with a line for each cell of the review, and for each note. It has no margins, so
// that she can pass it on.
func formatDifferences(l *words.Language, d *differences) []byte {
	var b bytes.Buffer
	w := spreadsheet.NewCSV(&b, strings.Fields("what sheet line name effect field old new remarks"), spreadsheet.ForSpreadsheets)
	write := func(what string, row update.ReviewedRow, remarks []words.Phrase) {
		effect := changes.Neutral
		if row.State == update.Changed && row.Weakens() {
			effect = changes.Weakens
		}
		if row.Cells == nil {
			row.Cells = make([]update.ReviewedCell, 1)
		}
		for _, c := range row.Cells {
			_ = w.Write([]any{l.Text(what), row.Sheet, row.Line, row.Name, l.Text("change.effect." + string(effect)), // A buffer takes everything.
				c.Label.String(), c.Old.String(), c.New.String(), words.Join(" ", remarks...).String()})
		}
	}

	for _, row := range d.review.Rows {
		write("update."+cmp.Or(string(row.State), "words"), row, slices.Concat(tables.SayWaiting(l, row), d.refused[row.Key]))
	}
	for _, row := range d.plan.Private {
		write("desk.kept", update.ReviewedRow{Row: row, Cells: cellsOfChanges(l, row)}, nil)
	}
	for _, n := range d.plan.Notes {
		write("update.differing", update.ReviewedRow{Row: update.Row{Name: n.Name, Line: n.Line, Sheet: n.Sheet}}, noteRowOf(l, n).Remarks)
	}
	_ = w.Close()
	return b.Bytes()
}
