package commitment

import (
	"cmp"
	"context"
	"strings"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
)

// maxText limits Row.Text, in characters. A log can hold texts that its door would have refused (I8).
const maxText = 10_000

// Row is a commitment in words.
type Row struct {
	Commitment
	Record     *index.Record // the newest revision, without its body
	CityName   words.Phrase
	Text       words.Phrase   // what is promised, or why that can't be shown
	Notes      []words.Phrase // what the states alone don't say
	Change     words.Phrase   // the last weakening, or nil
	WeakenedIn uint32         // the revision that made it
	ReplacedBy string         // the key of the last record that took its place, or ""
	Promised   string         // the city's own date behind DueOn: a year, a month or a day

	kind string
}

// Tell puts a commitment into words. v is the view that listed it, and Tell calls its Release.
func (c Commitment) Tell(ctx context.Context, v *index.View, l *words.Language, city words.Phrase) (*Row, error) {
	v.Release()
	records, err := v.ByID(ctx, c.Worded, c.Newest, c.Weakened)
	if len(records) < 2 {
		return nil, cmp.Or(err, index.ErrNotFound)
	}
	worded, newest := records[0], *records[1]
	newest.Body, newest.Raw = nil, nil // A long list must not keep every body in memory.
	r := &Row{Commitment: c, Record: &newest, CityName: city, Text: textOf(l, worded), Promised: worded.Body.GetCommitment().GetDueOn()}
	if c.Mark.Rule == rulebook.CertificateRule {
		r.Promised = worded.Body.GetCommitment().GetConformity().GetExpiresOn()
	}
	passed, err := v.ByID(ctx, c.Passed)
	if err != nil {
		return nil, err
	}
	remarks, err := Remarks(ctx, v, l, c.Commitment)
	if err != nil {
		return nil, err
	}
	for _, remark := range remarks {
		if remark.State != Weakened { // Change says more.
			r.Notes = append(r.Notes, remark.Text)
		}
	}
	r.Notes = append(r.Notes, r.notes(l, worded, passed)...)
	if kind := worded.Body.GetCommitment().GetKind(); kind != 0 {
		r.kind = strings.TrimPrefix(kind.String(), "COMMITMENT_KIND_")
	}
	for _, weakened := range records[2:] {
		told, err := v.ChangesOf(ctx, weakened)
		if len(told) == 0 {
			return nil, cmp.Or(err, index.ErrNotFound)
		}
		first := told[0] // What weakens comes first.
		r.Change, r.WeakenedIn = first.Dated(l, first.Sentence(l, city), v.Day), weakened.Revision
	}
	successors, err := v.Successors(ctx, r.Record)
	if len(successors) > 0 {
		r.ReplacedBy = successors[len(successors)-1].Key()
	}
	return r, err
}

func textOf(l *words.Language, r *index.Record) words.Phrase {
	text := l.RecordName(r.Body)
	switch {
	case r.BodyState == index.Erased:
		return l.Say("pages.erased")
	case r.Body == nil:
		return l.Say("pages.unreadable")
	case text.String() == "":
		return words.Own(cmp.Or(r.Name, r.Subject.String()), "")
	}
	for i := range text {
		if runes := []rune(text[i].Text); len(runes) > maxText {
			text[i].Text = string(runes[:maxText]) + "…"
		}
	}
	return text
}

// bothDates writes the city's own date, and the day that the rules count if that is another.
func bothDates(l *words.Language, own, counted string) string {
	if own == counted {
		return l.Date(own)
	}
	return l.Text("commitments.counted", "own", l.Date(own), "date", l.Date(counted))
}

func (r *Row) notes(l *words.Language, worded *index.Record, passed []*index.Record) (out []words.Phrase) {
	c := r.Commitment
	note := func(applies bool, id string, args ...any) {
		if applies {
			out = append(out, l.Say(id, args...))
		}
	}
	said := worded.Body.GetCommitment()
	since, until, expires := said.GetNegative().GetSince(), said.GetNegative().GetUntil(), said.GetConformity().GetExpiresOn()
	note(worded.Provenance == declaration.ImportedByOthers, "commitments.copied")
	note(said.GetState() != 0, "commitments.said", "state", l.Enum(said.GetState()))
	note(c.Mark.Rule == rulebook.PledgeRule && !c.Is(Kept) && said.GetState() == declarationv1.CommitmentState_COMMITMENT_STATE_DONE && len(worded.Body.GetAttachments()) == 0,
		"commitments.no_document", "rule", rulebook.PledgeRule)
	note(since != "", "commitments.since", "date", l.Date(since))
	note(until != "", "commitments.until", "date", l.Date(until))
	note(expires != "", "commitments.expires", "date", l.Date(expires))
	for _, then := range passed {
		own := then.Body.GetCommitment().GetDueOn()
		if own == "" || !strings.HasPrefix(c.PassedOn, own) {
			own = cmp.Or(then.Body.GetCommitment().GetConformity().GetExpiresOn(), c.PassedOn)
		}
		note(true, "commitments.passed", "date", bothDates(l, own, c.PassedOn))
	}
	note(c.Mark.Verdict == rulebook.NotMet, "commitments.not_met", "rule", c.Mark.Rule)
	note(c.Mark.Rule == "" && c.DueOn != "" && !c.Ended && !c.Is(Unknown), "commitments.no_rule")
	note(r.Promised != "" && c.DueOn != "" && r.Promised != c.DueOn, "pages.pair", "name", l.Say("commitments.due"), "value", bothDates(l, r.Promised, c.DueOn))
	return out
}

// Columns names the cells of a row. Add new ones at the end, because users rely on the positions.
func Columns() []string {
	return []string{
		"city", "city_name", "record", "text", "kind", "due_on", "state", "weakened", "passed_on", "rule", "verdict",
		"change", "replaced_by", "notes", "revision", "index", "leaf", "city_due_on",
		"states", "contradicted_on", "contradicted_by", "days_late",
	}
}

// Cells returns the row for a table. The cell "state" has the first of its states.
func (r *Row) Cells() []any {
	var notes []string
	for _, note := range r.Notes {
		notes = append(notes, note.String())
	}
	conflict := cmp.Or(r.Conflicts...)
	return []any{
		r.City, r.CityName.String(), r.Key, r.Text.String(), r.kind, r.DueOn, r.States[0], r.Is(Weakened), r.PassedOn, r.Mark.Rule, string(r.Mark.Verdict),
		r.Change.String(), r.ReplacedBy, strings.Join(notes, " "), r.Record.Revision, r.Record.Index, r.Record.Leaf.String(), r.Promised,
		strings.Join(r.States, " "), conflict.From, conflict.Key, daysLate(r.Commitment.Commitment),
	}
}
