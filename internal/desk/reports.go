package desk

// This file shows other cities' reports about systems like this city's.

import (
	"cmp"
	"context"
	"slices"

	"github.com/cityproof/cityproof/internal/answers/contact"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/describe"
)

const (
	reportsOfACity = 50 // are shown; the shared pages have the rest
	matchesNamed   = 3
	quotedChars    = 220
)

// reportTasks returns a task for each other city with a fresh report. Its further reports are folded under its newest.
func reportTasks(ctx context.Context, v *visit, view *index.View) (out []task, _ error) {
	reports, err := view.ReportsFor(ctx, v.CityID())
	if err != nil {
		return nil, err
	}
	members, err := view.CitiesByID(ctx)
	if err != nil {
		return nil, err
	}
	places := map[string]int{} // in out, by city
	for _, r := range reports {
		at, isFurther := places[r.City]
		if isFurther && len(out[at].Alike)+1 == reportsOfACity {
			continue
		}
		t, err := reportTask(ctx, v, view, members[r.City], r)
		if err != nil {
			return nil, err
		}
		if isFurther { // A folded task shows only About and When.
			t.About = words.Join(" ", v.Sentence(t.Title), t.About)
			t.When = words.Join(" · ", t.When, t.Why)
			out[at].Alike = append(out[at].Alike, t)
			continue
		}
		office, err := contact.Of(ctx, view, members[r.City], contact.Invitation{}) // An invited address is the secretariat's alone.
		if err != nil {
			return nil, err
		}
		for _, address := range office.Mail {
			t.Links = append(t.Links, link{words.Own(address, ""), describe.ContactAddress(address)})
		}
		places[r.City] = len(out)
		out = append(out, t)
	}
	return out, nil
}

func reportTask(ctx context.Context, v *visit, view *index.View, city index.City, r index.ReportFor) (task, error) {
	name := describe.NameFromID(city.ID)
	if city.Name != "" && city.Name != city.ID {
		name = words.Shorten(words.Own(city.Name, ""), words.NameChars)
	}
	line, err := describe.ReportLineOf(ctx, view, v.Language, name, r.Report)
	if err != nil {
		return task{}, err
	}
	if line.Revision != "" {
		line.Path += "?revision=" + line.Revision
	}
	t := task{When: line.Date, Title: line.Title, Action: link{v.Say("reports.desk.read"), v.Public(line.Path)}}
	if r.IsWithdrawn {
		t.Action.Text = v.Say("desk.action.read")
	}
	body := line.Record.Body
	if text := cmp.Or(body.GetNotice().GetText(), body.GetAssessment().GetPublicSummary(), body.GetReason()); text != nil && !r.IsWithdrawn {
		t.About = v.Quote(words.Shorten(v.Language.Own(text), quotedChars))
	}
	var why []words.Phrase
	if line.Details != nil {
		why = append(why, v.Sentence(words.Join(" · ", line.Details...)))
	}
	t.Why = words.Join(" ", slices.Concat(why, sayMatches(v.Language, r))...)
	return t, nil
}

// sayMatches says which of the city's systems a report concerns, and why.
func sayMatches(l *words.Language, r index.ReportFor) (out []words.Phrase) {
	for _, m := range r.Matches {
		id := "reports.match.description"
		switch {
		case r.IsWithdrawn:
			id = "reports.match.withdrawn"
		case m.SameName && m.SameDescription:
			id = "reports.match.both"
		case m.SameName:
			id = "reports.match.name"
		}
		said := l.Say(id, "name", words.Own(cmp.Or(m.Name, m.Key), m.Language))
		if len(out) < matchesNamed && !slices.ContainsFunc(out, func(other words.Phrase) bool { return slices.Equal(other, said) }) {
			out = append(out, said)
		}
	}
	return out
}
