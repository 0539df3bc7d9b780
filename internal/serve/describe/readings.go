package describe

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"slices"
	"time"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
)

// Readings is a copied row beside its previous revision.
type Readings struct {
	Link    words.Link
	Columns []reading
	Rows    []versionRow
	Gap     *gap
	Reason  words.Phrase // nil if Account has it
	Account *account
	Sources []*index.Record
}

type reading struct {
	Day, Logged string
	File        string // a SHA-256 in hex
	Receipt     Download
}

// gap draws a change that happened at some time between two readings.
type gap struct {
	From, To, Registered string // days; Registered is empty unless it lies between the others
	Old, New             words.Phrase
	Tick                 int // Registered, in percent of the gap
}

// ReadingsOf compares r with the revision before it. c may be nil. Unless whole is set, it leaves out
// the texts and names that did not change.
func ReadingsOf(ctx context.Context, rd *Reader, r *index.Record, c *Change, whole bool) (*Readings, error) {
	out := &Readings{Link: RecordLink(rd, r), Sources: []*index.Record{r}}
	steps := []*index.Record{r}
	before, err := rd.View.Revision(ctx, r.Key(), int(r.Revision)-1)
	if err != nil && !errors.Is(err, index.ErrNotFound) {
		return nil, err
	}
	if err == nil && IsObserved(before) {
		steps, out.Sources = []*index.Record{before, r}, append(out.Sources, before)
		if c != nil && c.Stored.Record.ID == r.ID {
			out.Gap = gapBetween(rd.Language, before, r, c.Stored.Change)
		}
	}
	if err := addAccount(ctx, rd, out, r, c, whole); err != nil {
		return nil, err
	}
	changed, err := rd.View.ChangesOf(ctx, r)
	if err != nil {
		return nil, err
	}
	var cells []map[changes.Column]string
	for _, s := range steps {
		column := reading{Day: s.KnownOn, Logged: LoggedOn(s), Receipt: ReceiptLink(rd, s, "proof.save")}
		if s.Operation != declaration.Withdraw { // a withdrawal repeats the earlier reading
			column.File = hex.EncodeToString(first(s.Body.GetSource().GetFile().GetSha256(), sha256.Size))
		}
		out.Columns, cells = append(out.Columns, column), append(cells, changes.Cells(s.Body))
	}
	done := map[changes.Column]bool{}
	for _, cell := range first(r.Body.GetSource().GetSaid(), changes.MaxCells) {
		column := changes.Column(cell.GetColumn())
		as := column.In(r.Body)
		minor := as.IsProse() || as.Meaning() == "name" || as.Meaning() == "organisation"
		old, new := cells[0][column], cells[len(cells)-1][column]
		if done[column] || old == new && (old == "" || minor && !whole) {
			continue
		}
		done[column] = true
		row := readingRow(rd.Language, column.LabelIn(r.Body, rd.Language), steps, func(i int) words.Phrase {
			text, copied := cells[i][column]
			if !copied {
				return rd.Say("observed.not_copied")
			}
			if value := as.Value(text, steps[i].Body); value.Type != "text" {
				return words.Capitalised(value.Say(rd.Language))
			}
			return words.Shorten(words.Own(text, steps[i].Body.GetLanguage()), cellChars)
		})
		if len(row.Cells) == 2 && !column.Same(old, new) {
			markCells(row.Cells, effectOf(as, as.Value(new, r.Body), changed))
		}
		out.Rows = append(out.Rows, row)
	}
	if slices.ContainsFunc(steps, func(s *index.Record) bool { return s.Body.GetSource().GetRegistered() != "" }) {
		out.Rows = append(out.Rows, readingRow(rd.Language, rd.Say("field.registered"), steps, func(i int) words.Phrase {
			return words.Shorten(words.Plain(cmp.Or(rd.Date(steps[i].Body.GetSource().GetRegistered()), rd.Text("pages.not_said"))), words.NameChars)
		}))
	}
	return out, nil
}

// cellChars is the length at which the table cuts a register's text.
const cellChars = 5000

// addAccount tells the changes of r. The row's own page also tells c and the row's weakenings, so
// that a later reading can't bury them.
func addAccount(ctx context.Context, rd *Reader, out *Readings, r *index.Record, c *Change, whole bool) (err error) {
	revisions := []*index.Record{r}
	if whole && c != nil {
		weakened, _, err := weakenings(ctx, rd, r.Key())
		if err != nil {
			return err
		}
		for _, told := range append(weakened, c) {
			revisions = append(revisions, told.Stored.Record)
		}
	}
	if out.Account, err = accountOf(ctx, rd, revisions...); err != nil {
		return err
	}
	out.Sources = append(out.Sources, out.Account.Sources...)
	if len(out.Account.Sources) == 0 || out.Account.Sources[0].ID != r.ID {
		out.Reason = reasonOf(rd.Language, r)
	}
	return nil
}

// effectOf returns the gravest effect among the changes that gave a column its value, or "".
// Several columns may have one meaning, and so one field.
func effectOf(column changes.Column, value changes.Value, changed []index.Change) string {
	for _, c := range changed {
		if c.Field == column.Field() && (c.Listable() || c.New.String() == value.String()) {
			return string(c.Effect)
		}
	}
	return ""
}

// markCells gives the second of two cells an effect, and marks the words that went from the first
// and came into the second.
func markCells(cells []versionCell, effect string) {
	cells[1].Effect = effect
	old, new := cells[0].Text[0], cells[1].Text[0]
	if !old.Own || !new.Own { // One is the catalogue's word, such as "Not said".
		return
	}
	runs := changes.Wordwise(old.Text, new.Text)
	without := func(op changes.Op) []changes.Run {
		return slices.DeleteFunc(slices.Clone(runs), func(r changes.Run) bool { return r.Op == op })
	}
	cells[0].Edits = &changes.Edit{Lang: old.Lang, Runs: without(changes.Inserted)}
	cells[1].Edits = &changes.Edit{Lang: new.Lang, Runs: without(changes.Deleted)}
}

// readingRow makes a row of the table, in which equal neighbours are one cell.
func readingRow(l *words.Language, name words.Phrase, steps []*index.Record, value func(step int) words.Phrase) versionRow {
	row := versionRow{Name: words.Capitalised(name)}
	for i, s := range steps {
		cell := versionCell{Text: value(i), Day: s.KnownOn, Span: 1}
		if s.Operation == declaration.Withdraw {
			cell.Text = l.Say("observed.not_listed")
		}
		if last := len(row.Cells) - 1; last >= 0 && slices.Equal(row.Cells[last].Text, cell.Text) {
			row.Cells[last].Span++
		} else {
			row.Cells = append(row.Cells, cell)
		}
	}
	return row
}

func gapBetween(l *words.Language, before, after *index.Record, c changes.Change) *gap {
	day := func(s string) int64 {
		t, _ := time.Parse(time.DateOnly, s) // a year or a month falls outside every gap
		return t.Unix()
	}
	g := &gap{From: before.KnownOn, To: after.KnownOn, Old: words.Capitalised(c.Old.Say(l)), New: words.Capitalised(c.New.Say(l))}
	if from := changes.ReadBefore(after.Body); g.From < from && from < g.To {
		g.From = from
	}
	if c.Topic == changes.TopicRecord || c.Old.Type == "text" || c.New.Type == "text" || c.New.Type == "fingerprint" || day(g.From) >= day(g.To) {
		return nil
	}
	if registered := after.Body.GetSource().GetRegistered(); rulebook.IsDay(g.From) && day(g.From) <= day(registered) && day(registered) <= day(g.To) {
		g.Registered, g.Tick = registered, int(100*(day(registered)-day(g.From))/(day(g.To)-day(g.From)))
	}
	return g
}
