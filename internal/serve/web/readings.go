package web

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"slices"
	"time"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
)

// readings is a copied row beside its previous revision.
type readings struct {
	Link    link
	Columns []reading
	Rows    []versionRow
	Gap     *gap
	Reason  words.Phrase
	Sources []*index.Record
}

type reading struct {
	Day, File string // File is a SHA-256 in hex
	Receipt   download
}

// gap draws a change that happened at some time between two readings.
type gap struct {
	From, To, Registered string // days; Registered is empty unless it lies between the others
	Old, New             words.Phrase
	Tick                 int // Registered, in percent of the gap
}

// readings compares r with the revision before it. c may be nil. Unless whole is set, it leaves out
// the texts and names that did not change.
func (v *visit) readings(ctx context.Context, r *index.Record, c *change, whole bool) (*readings, error) {
	out := &readings{Link: v.recordLink(r), Reason: v.quotation(r.Body.GetReason()), Sources: []*index.Record{r}}
	steps := []*index.Record{r}
	before, err := v.view.Revision(ctx, r.Key(), int(r.Revision)-1)
	if err != nil && !errors.Is(err, index.ErrNotFound) {
		return nil, err
	}
	if err == nil && isObserved(before) {
		steps, out.Sources = []*index.Record{before, r}, append(out.Sources, before)
		if c != nil && c.from.Record.ID == r.ID {
			out.Gap = v.gap(before, r, c.from.Change)
		}
	}
	var cells []map[changes.Column]string
	for _, s := range steps {
		column := reading{Day: s.EffectiveOn, Receipt: v.receipt(s, "proof.save")}
		if s.Operation != declaration.Withdraw { // a withdrawal repeats the earlier reading
			column.File = hex.EncodeToString(first(s.Body.GetSource().GetFile().GetSha256(), sha256.Size))
		}
		out.Columns, cells = append(out.Columns, column), append(cells, changes.Cells(s.Body))
	}
	done := map[changes.Column]bool{}
	for _, cell := range first(r.Body.GetSource().GetSaid(), 2*maxRelated) {
		column := changes.Column(cell.GetColumn())
		minor := column.IsProse() || column.Meaning() == "name" || column.Meaning() == "organisation"
		if done[column] || !whole && minor && cells[0][column] == cells[len(cells)-1][column] {
			continue
		}
		done[column] = true
		out.Rows = append(out.Rows, v.readingRow(column.Label(v.Language), steps, func(i int) words.Phrase {
			const cellChars = 5000
			text, copied := cells[i][column]
			if !copied {
				return v.Say("observed.not_copied")
			}
			if value := column.Value(text, steps[i].Body); value.Type != "text" {
				return capital(value.Say(v.Language))
			}
			return shorten(words.Own(text, steps[i].Body.GetLanguage()), cellChars)
		}))
	}
	out.Rows = append(out.Rows, v.readingRow(v.Say("field.registered"), steps, func(i int) words.Phrase {
		return shorten(words.Plain(cmp.Or(v.Date(steps[i].Body.GetSource().GetRegistered()), v.Text("pages.not_said"))), nameChars)
	}))
	return out, nil
}

// readingRow makes a row of the table, in which equal neighbours are one cell.
func (v *visit) readingRow(name words.Phrase, steps []*index.Record, value func(step int) words.Phrase) versionRow {
	row := versionRow{Name: capital(name)}
	for i, s := range steps {
		cell := versionCell{Text: value(i), Day: s.EffectiveOn, Span: 1}
		if s.Operation == declaration.Withdraw {
			cell.Text = v.Say("observed.not_listed")
		}
		if last := len(row.Cells) - 1; last >= 0 && slices.Equal(row.Cells[last].Text, cell.Text) {
			row.Cells[last].Span++
		} else {
			row.Cells = append(row.Cells, cell)
		}
	}
	return row
}

func (v *visit) gap(before, after *index.Record, c changes.Change) *gap {
	day := func(s string) int64 {
		t, _ := time.Parse(time.DateOnly, s) // a year or a month falls outside every gap
		return t.Unix()
	}
	g := &gap{From: before.EffectiveOn, To: after.EffectiveOn, Old: capital(c.Old.Say(v.Language)), New: capital(c.New.Say(v.Language))}
	if c.Topic == changes.TopicRecord || c.Old.Type == "text" || c.New.Type == "text" || c.New.Type == "fingerprint" || day(g.From) >= day(g.To) {
		return nil
	}
	if registered := after.Body.GetSource().GetRegistered(); isDay(g.From) && day(g.From) <= day(registered) && day(registered) <= day(g.To) {
		g.Registered, g.Tick = registered, int(100*(day(registered)-day(g.From))/(day(g.To)-day(g.From)))
	}
	return g
}
