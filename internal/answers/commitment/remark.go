package commitment

import (
	"cmp"
	"context"
	"fmt"
	"time"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
)

// Remark is a fact of the log that no reader of a promise may miss. No rule book changes it.
type Remark struct {
	State string // the one that it explains or announces, or ""
	Text  words.Phrase
	Day   string        // the last on which it was news
	Cause *index.Record // the other revision that it speaks of, or nil
	// Name tells it from all other remarks, in every language and on every day.
	Name string
}

// Remarks returns those of a commitment. Every list, page, dossier and monitor tells these.
func Remarks(ctx context.Context, v *index.View, l *words.Language, c index.Commitment) (out []Remark, err error) {
	load := func(id int64) *index.Record {
		found, failed := v.ByID(ctx, id)
		err = cmp.Or(err, failed)
		return cmp.Or(append(found, &index.Record{})...)
	}
	add := func(state, day string, cause *index.Record, which any, id string, args ...any) {
		if cause != nil {
			name := words.Own(cause.Subject.String(), "")
			if own := l.RecordName(cause.Body); own != nil {
				name = words.Join(" ", l.Quote(words.Shorten(own, words.NameChars)), words.InBrackets(name))
			}
			args = append(args, "record", name, "version", cause.Revision)
		}
		out = append(out, Remark{state, l.Say(id, args...), day, cause, fmt.Sprintln(id, c.Key, which)})
	}
	for _, x := range c.Conflicts {
		id := "commitments.contradicted"
		if x.From > v.Day {
			id = "commitments.contradicted.ahead"
		}
		add(Contradicted, x.Until, load(x.System), x.Key, id, "date", l.Date(x.From))
	}
	if c.DoneOn != "" {
		state, m := "", load(cmp.Or(c.Short, c.Worded)).Body.GetCommitment().GetMeasure()
		if c.Short != 0 {
			state = Short
		}
		figures := []any{"unit", words.Shorten(l.Own(m.GetUnit()), words.NameChars), "target", words.Shorten(words.Own(m.GetTarget(), ""), words.NameChars)}
		switch day := time.Unix(c.LoggedAt, 0).UTC().Format(time.DateOnly); {
		case m.GetTarget() == "" || m.GetTarget() == m.GetActual():
		case m.GetActual() == "":
			add(state, day, nil, "", "commitments.unmeasured", figures...)
		default:
			add(state, day, nil, m.GetActual(), "commitments.measured", append(figures, "actual", words.Shorten(words.Own(m.GetActual(), ""), words.NameChars))...)
		}
	}
	if c.MissedOn != "" {
		add(Late, c.MetOn, nil, c.MissedOn, "commitments.late", "due", l.Date(c.MissedOn), "date", l.Date(c.MetOn), "count", daysLate(c))
	}
	if c.ErasedOn != "" {
		add(Erased, c.ErasedOn, load(c.Lost), c.Lost, "commitments.erased")
	} else if c.Lost != 0 {
		add(Unknown, v.Day, load(c.Lost), c.Lost, "commitments.lost")
	}
	if c.Weakened != 0 { // Lists of changes have told it as news.
		add(Weakened, "", nil, c.Weakened, "commitments.weakened", "version", load(c.Weakened).Revision)
	}
	if c.Unseen != 0 {
		add("", "", load(c.Unseen), c.Unseen, "commitments.erased")
	}
	if c.ResumedOn != "" {
		add("", c.ResumedOn, nil, c.ResumedOn, "commitments.resumed", "date", l.Date(c.ResumedOn))
	}
	return out, err
}

// daysLate counts from the last day that the city's date may mean.
func daysLate(c index.Commitment) int {
	due, err := declaration.ParseDate(c.MissedOn)
	if err != nil {
		return 0
	}
	return rulebook.DaysBetween(due.Last().Format(time.DateOnly), c.MetOn)
}
