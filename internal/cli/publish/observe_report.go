package publish

import (
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/answers/observatory"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/words"
)

// observation is what happened in a source between two readings.
type observation struct {
	Source  string              `json:"source"`
	From    observatory.Stamp   `json:"from,omitzero"`
	To      observatory.Stamp   `json:"to"`
	Summary string              `json:"summary"`
	Events  []observatory.Event `json:"events"`
	Held    []*observatory.Hold `json:"held"`
	Lost    []changes.Column    `json:"lost_columns,omitempty"`
	Stopped bool                `json:"stopped,omitempty"` // by a lost column
	Account *tableAccount       `json:"account"`           // of the file To
}

// add takes in a reading. The rows of a starting point don't count as new.
func (o *observation) add(r *observatory.Reading, events []observatory.Event, held []*observatory.Hold, start bool) {
	if start {
		o.From, events = r.Stamp, nil
	}
	// Each reading says anew which rows are not published.
	o.Events = append(slices.DeleteFunc(o.Events, func(e observatory.Event) bool { return e.Draft == nil }), events...)
	o.Account = accountOf(r)
	o.To, o.Held, o.Summary = r.Stamp, held, observatory.Summary(o.Events, held)
}

// tell prints a report as the flags ask.
func (o *observer) tell(report observation) error {
	if o.asJSON {
		return term.PrintJSONLine(o.a.Out, report)
	}
	o.print(report)
	return nil
}

func (o *observer) print(report observation) {
	l := words.English()
	stamp := func(s observatory.Stamp) string {
		return l.Day(s.At) + " (" + s.Size() + ")"
	}
	if report.From.Rows == 0 || report.From.Same(report.To) {
		o.say("%s, %s", report.Source, stamp(report.To))
	} else {
		o.say("%s, %s to %s", report.Source, stamp(report.From), stamp(report.To))
	}
	o.say("%s", report.Summary)
	for _, column := range report.Lost {
		o.item("warning", "The file has no column "+string(column)+" any more, so changes in it go unseen.")
	}
	if report.Stopped {
		o.item("held", "Nothing of this file is published until the column is back, or you accept its loss: see cityproof observe held.")
	}
	for _, kind := range []observatory.Kind{observatory.Changed, observatory.Gone, observatory.Back, observatory.Missed,
		observatory.Delayed, observatory.Refused, observatory.Anew, observatory.New} {
		var lines []string
		for _, e := range report.Events {
			if e.Kind != kind {
				continue
			}
			for _, line := range changes.Group(e.Changes) {
				lines = append(lines, line.Sentence(l, nil).String())
			}
			if len(e.Changes) == 0 {
				lines = append(lines, strings.TrimSuffix(e.Title+": "+e.Problem, ": "))
			}
		}
		few := 50
		if kind == observatory.New || kind == observatory.Anew {
			few = 5
		}
		if len(lines) > few {
			lines = append(lines[:few], "… and "+l.Number(len(lines)-few)+" more")
		}
		for _, line := range lines {
			o.item(string(kind), line)
		}
	}
	o.printRows(report.Account)
}

// printRows says what became of the rows and columns of a file.
func (o *observer) printRows(account *tableAccount) {
	var unused []string
	for _, c := range account.Columns {
		if c.Field == mapping.Unused {
			unused = append(unused, c.Head)
		}
	}
	o.a.Say("\n%s read", term.Count(account.Rows, "row", "rows"))
	account.print(o.a, false)
	if unused != nil {
		o.a.Say("%s", term.Hang("Columns that fill no field: ", term.Line(strings.Join(unused, ", ")), o.a.Width()))
	}
}
