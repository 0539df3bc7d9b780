package describe

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strconv"
	"strings"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/words"
)

// maxColumns is how many versions stand side by side.
const maxColumns = 5

// Versions is a table with a column for each of a record's revisions, and a row for each thing that changed.
type Versions struct {
	Lede           words.Phrase
	Address        string // of this page
	Member         Member
	Caveats        []Caveat
	Change         *Change // the one in the heading
	Columns        []version
	Rows           []versionRow
	Previous, Next string
	AllChanges     string   // set if there are more changes than the table can hold
	Account        *account // of the columns
	Sources        []*index.Record
}

// HasNotes reports whether the row of reasons has anything to show.
func (p *Versions) HasNotes() bool {
	return len(p.Columns) > 1 && slices.ContainsFunc(p.Columns, func(c version) bool { return c.Note != nil })
}

// ByReading reports whether a column's day is an observer's word.
func (p *Versions) ByReading() bool {
	return slices.ContainsFunc(p.Columns, func(c version) bool { return c.ByReading })
}

// version is a column: a revision of the record, or of a record that it links to.
type version struct {
	Day, Logged string
	ByReading   bool // Day is an observer's word
	Note        words.Phrase
	Texts       []signedText // its own, and those that later columns change
	Notices     []words.Link // that announce it
}

type signedText struct {
	Link    words.Link
	Receipt Download
}

type versionRow struct {
	Name  words.Phrase
	Cells []versionCell
}

// versionCell is a value that holds for one or more columns.
type versionCell struct {
	Text   words.Phrase
	Edits  *changes.Edit // if not nil, it stands in for Text
	Day    string
	Before words.Phrase // set if no cell to the left has the old value
	Span   int
	Effect string // of the change that brought the value; empty: none
}

// VersionsOf sets a record's revisions side by side, around the one whose index in the log is entry.
// That may be empty, and a wrong one gives index.ErrNotFound. here returns the address of the same
// table with some parameters replaced.
func VersionsOf(ctx context.Context, rd *Reader, r *index.Record, entry string, here func(...string) string) (*Versions, error) {
	data := &Versions{Address: rd.Link("/records/" + r.Key() + "/revisions"), Member: rd.Member(r.City), Caveats: caveatsOf(rd, r)}
	all, total, err := rd.View.Changes(ctx, index.ChangeQuery{Subject: r.Key(), Limit: index.MaxLimit})
	if err != nil {
		return nil, err
	}
	if total > len(all) || r.Revision > index.MaxLimit {
		data.AllChanges = rd.Link("/changes", "record", r.Key())
	}
	steps, err := history(ctx, rd.View, r, all)
	if err != nil {
		return nil, err
	}
	gaps, err := gapsOf(ctx, rd, r)
	if err != nil {
		return nil, err
	}
	successors, err := succession(ctx, rd, r)
	if err != nil {
		return nil, err
	}
	data.Caveats = slices.Concat(data.Caveats, successors, gaps)
	if served := Served(rd, r.City); served != nil {
		data.Caveats = append(data.Caveats, Caveat{Text: served})
	}
	chosen, err := chooseStep(rd, steps, all, entry, data)
	if err != nil {
		return nil, err
	}
	if data.Change != nil {
		if err := AddSources(ctx, rd, data.Change); err != nil {
			return nil, err
		}
		data.Sources = data.Change.sources
	}
	data.Lede = rd.Say("pages.versions.lede", "n", len(steps))

	to := min(len(steps), max(maxColumns, chosen+maxColumns/2+1))
	from := max(0, to-maxColumns)
	if from > 0 {
		data.Previous = here("entry", strconv.FormatUint(steps[from-1].Index, 10))
	}
	if to < len(steps) {
		data.Next = here("entry", strconv.FormatUint(steps[to].Index, 10))
	}
	data.Sources = slices.Insert(data.Sources, 0, steps[chosen])
	if err := addTable(ctx, rd, data, steps[from:to], all); err != nil {
		return nil, err
	}
	if !slices.ContainsFunc(data.Sources, func(s *index.Record) bool { return s.Subject == r.Subject }) {
		data.Sources = append(data.Sources, r) // the script looks for the record in the address
	}
	uses, err := OtherUses(ctx, rd.View, steps[chosen], data.Sources)
	data.Sources = append(data.Sources, uses...)
	return data, err
}

// addTable sets steps side by side, and tells their changes.
func addTable(ctx context.Context, rd *Reader, data *Versions, steps []*index.Record, all []index.Change) (err error) {
	if err := addColumns(ctx, rd, data, steps); err != nil {
		return err
	}
	data.Rows = versionRows(rd.Language, steps, all)
	if data.Account, err = accountOf(ctx, rd, steps...); err != nil {
		return err
	}
	data.Sources = append(data.Sources, data.Account.Sources...)
	return nil
}

// history returns, in the order of the log, the revisions of r, those that changed it through a link, and
// the later revisions of its data uses that can't be read.
func history(ctx context.Context, view *index.View, r *index.Record, all []index.Change) ([]*index.Record, error) {
	steps, err := view.Revisions(ctx, r.Key())
	if err != nil {
		return nil, err
	}
	steps = append(steps, r)
	for _, c := range all {
		steps = append(steps, c.Record)
	}
	uses, err := view.Linked(ctx, r, "data_uses")
	if err != nil {
		return nil, err
	}
	for _, use := range first(uses, MaxRelated) {
		revisions, err := view.Revisions(ctx, use.Key())
		if err != nil {
			return nil, err
		}
		steps = append(steps, slices.DeleteFunc(revisions, func(s *index.Record) bool { return s.Body != nil })...)
	}
	steps = distinct(steps)
	slices.SortFunc(steps, func(a, b *index.Record) int { return cmp.Compare(a.Index, b.Index) })
	return steps, nil
}

// chooseStep returns the position of the revision at the entry asked, or else of the newest that weakened or
// strengthened something. It makes that revision's most telling change the page's.
func chooseStep(rd *Reader, steps []*index.Record, all []index.Change, asked string, data *Versions) (int, error) {
	entry := steps[len(steps)-1].Index
	if i := slices.IndexFunc(all, func(c index.Change) bool { return string(c.Effect) != Neutral }); i >= 0 {
		entry = all[i].Record.Index
	}
	want := cmp.Or(asked, strconv.FormatUint(entry, 10))
	chosen := slices.IndexFunc(steps, func(s *index.Record) bool { return strconv.FormatUint(s.Index, 10) == want })
	if chosen < 0 && data.AllChanges != "" { // The entry may be older than what the index returns.
		chosen = 0
	}
	if chosen < 0 {
		return 0, index.ErrNotFound
	}
	own := slices.DeleteFunc(slices.Clone(all), func(c index.Change) bool { return c.Record.ID != steps[chosen].ID })
	if len(own) > 0 {
		data.Change = NewChange(rd, own[mostTelling(steps[chosen], own)])
	}
	return chosen, nil
}

// addColumns makes a column of each step. A linked record's earlier revision joins the column before its change,
// because only that revision proves the old value.
func addColumns(ctx context.Context, rd *Reader, data *Versions, steps []*index.Record) error {
	text := func(r *index.Record) signedText {
		data.Sources = append(data.Sources, r)
		name := words.Join(" · ", RecordName(rd.Language, r), rd.Say("pages.version", "version", r.Revision))
		if r.EffectiveOn > r.KnownOn {
			name = rd.Say("pages.changed.from", "change", name, "date", rd.Date(r.EffectiveOn))
		}
		return signedText{words.Link{Text: name, Href: rd.Link("/records/"+r.Key(), "revision", strconv.Itoa(int(r.Revision)))}, ReceiptLink(rd, r, "proof.save")}
	}
	for i, s := range steps {
		c := version{s.KnownOn, LoggedOn(s), s.ByReading, Quotation(rd.Language, s.Body.GetReason()), []signedText{text(s)}, nil}
		notices, err := rd.View.NoticesOf(ctx, s)
		if err != nil {
			return err
		}
		for _, n := range first(notices, MaxRelated) {
			c.Notices = append(c.Notices, words.Link{Text: rd.Say("lists.notice.link", "number", n.Subject.String()), Href: rd.Link("/records/" + n.Key())})
		}
		if i < len(steps)-1 && !s.Pending && c.Day < steps[i+1].KnownOn && !rd.Archived { // Its data uses may have changed since.
			then := rd.LinkingTo(c.Day)
			c.Texts[0].Link.Href = then.Link("/records/"+s.Key(), "revision", strconv.Itoa(int(s.Revision)))
		}
		if s.Body == nil {
			c.Note = WhyNoText(rd.Language, s)
		}
		data.Columns = append(data.Columns, c)
		if i == 0 || slices.ContainsFunc(steps[:i], func(r *index.Record) bool { return r.Subject == s.Subject }) {
			continue
		}
		before, err := rd.View.Revision(ctx, s.Key(), int(s.Revision)-1)
		if err == nil {
			data.Columns[i-1].Texts = append(data.Columns[i-1].Texts, text(before))
		} else if !errors.Is(err, index.ErrNotFound) {
			return err
		}
	}
	return nil
}

// versionRows returns a row for each thing that changed in one of the steps, weakenings first.
func versionRows(l *words.Language, steps []*index.Record, all []index.Change) []versionRow {
	type thing struct {
		key  string
		name words.Phrase
		at   []*index.Change // by step
	}
	var things []thing
	for _, effect := range Effects {
		for _, c := range all {
			step := slices.IndexFunc(steps, func(s *index.Record) bool { return s.ID == c.Record.ID })
			if step < 0 || string(c.Effect) != effect {
				continue
			}
			name := words.Capitalised(words.Shorten(c.Label(l), words.NameChars))
			field := strings.Replace(strings.Replace(c.Field, reinstated, withdrawn, 1), backInRegister, leftRegister, 1)
			if field == "commitment"+withdrawn && !c.Item.IsZero() {
				name = l.Say("pages.name.negative", "term", c.Item.Say(l))
			}
			key := c.Change.Record + field + c.Item.String()
			if c.Listable() { // Each item of a list has a row of its own: a second one does not replace the first.
				key += c.Old.String() + c.New.String()
			}
			i := slices.IndexFunc(things, func(t thing) bool { return t.key == key && t.at[step] == nil })
			if i < 0 {
				i, things = len(things), append(things, thing{key, name, make([]*index.Change, len(steps))})
			}
			things[i].at[step] = &c
		}
	}
	rows := make([]versionRow, len(things))
	for i, t := range things {
		rows[i] = versionRow{t.name, versionCells(l, steps, t.at)}
	}
	return rows
}

// The ends of the fields of changes that take a whole record back, or restore it.
const withdrawn, reinstated = ".withdrawn", ".reinstated"

// The fields of the same changes in a copied register.
const leftRegister, backInRegister = "source.gone", "source.back"

// beforeAndAfter returns the two values of a change.
func beforeAndAfter(l *words.Language, c *index.Change) (before, after words.Phrase) {
	say := func(x changes.Value) words.Phrase {
		switch {
		case !x.IsZero():
		case c.Repeats:
			return l.Say("lists.versions.elsewhere")
		case c.InWords(), c.Stated && strings.HasSuffix(c.Field, ".parties"): // Another column may say the same in other words.
			return l.Say("lists.versions.no_cell")
		case c.Listable():
			return l.Say("pages.versions.absent")
		}
		return x.Say(l)
	}
	if sign, places, ok := c.Tally(); ok {
		return words.Plain("–"), slices.Concat(words.Plain(sign), places.Say(l))
	}
	switch stands, gone := l.Say("pages.versions.stands"), l.Say("pages.versions.withdrawn"); {
	case c.Field == leftRegister:
		return l.Say("account.listed"), l.Say("observed.not_listed")
	case c.Field == backInRegister:
		return l.Say("observed.not_listed"), l.Say("account.listed")
	case strings.HasSuffix(c.Field, withdrawn):
		return stands, gone
	case strings.HasSuffix(c.Field, reinstated):
		return gone, stands
	}
	return say(c.Old), say(c.New)
}

// versionCells spreads the values before and after each change over the steps. It never carries a value across a
// step that can't be read.
func versionCells(l *words.Language, steps []*index.Record, at []*index.Change) []versionCell {
	values := make([]words.Phrase, len(steps))
	for i, c := range at {
		if c == nil {
			continue
		}
		before, after := beforeAndAfter(l, c)
		for j := i - 1; j >= 0 && steps[j].Body != nil && values[j] == nil; j-- {
			values[j] = before
		}
		for j := i; j < len(steps) && steps[j].Body != nil; j++ {
			values[j] = after
		}
	}
	var cells []versionCell
	for i, text := range values {
		if i > 0 && at[i] == nil && slices.Equal(text, values[i-1]) {
			cells[len(cells)-1].Span++
			continue
		}
		if text == nil {
			text = l.Say("pages.versions.unknown")
		}
		cell := versionCell{Text: words.Capitalised(words.Shorten(text, words.SentenceChars)), Day: steps[i].KnownOn, Span: 1}
		if at[i] != nil {
			cell.Effect = string(at[i].Effect)
			if at[i].New.Type == "text" { // Text has only its beginning, which may not have changed.
				cell.Edits = at[i].Edits.In(l)
			}
			if i == 0 || values[i-1] == nil {
				cell.Before, _ = beforeAndAfter(l, at[i])
			}
		}
		cells = append(cells, cell)
	}
	return cells
}
