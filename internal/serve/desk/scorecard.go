package desk

import (
	"cmp"
	"context"
	"encoding/hex"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/answers/finding"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/drafting/interview"
	"github.com/cityproof/cityproof/internal/register/words"
)

// scorecardPage is the data of templates/scorecard.html.
type scorecardPage struct {
	Day, Latest string // the day that was counted, and the last one that can be
	Hash        string // empty if nothing was counted
	Columns     []words.Phrase
	Rows        []scoreRow
	Unchecked   words.Phrase
	// Same says that the desk's log has this very scorecard, and Other that it has another of that day.
	Same, Other bool
}

type scoreRow struct {
	link
	Rank   int
	Scores []words.Phrase // by Columns; none if the city has no score
	Why    words.Phrase   // it has no rank
}

// scorecard counts the scores of a day that is over. Its form drafts them, if they are still those
// that were shown.
func (v *visit) scorecard() error {
	p := &scorecardPage{Latest: rulebook.AddDays(v.today(), -1)}
	p.Day = cmp.Or(strings.TrimSpace(v.r.URL.Query().Get("day")), p.Latest)
	show := func(status int) error { return v.show(status, "scorecard", v.Say("office.scores"), p) }
	if !rulebook.IsDay(p.Day) || p.Day > p.Latest {
		v.Trouble = &trouble{Text: v.Say("office.scores.past", "example", p.Latest)}
		return show(http.StatusUnprocessableEntity)
	}
	var report *rulebook.Report
	var founded bool
	err := v.inRegister("", func(ctx context.Context, r *finding.Register) (err error) {
		if founded, err = r.Index.HadMembers(ctx, p.Day); err == nil {
			report, err = r.Judge.Report(ctx, p.Day, 0)
		}
		return err
	})
	if err != nil {
		return err
	}
	if v.describeScores(p, report); !founded {
		p.Rows = nil
	}
	switch {
	case !v.posted() || p.Same || p.Rows == nil:
		return show(http.StatusOK)
	case v.r.PostFormValue("seal") != p.Hash:
		v.Trouble = &trouble{Text: v.Say("desk.error.changed")}
		return show(http.StatusConflict)
	}
	d, table := finding.Scorecard(report)
	name := v.unpublishedName("scores-" + p.Day)
	if !v.desk.folder().IsPending(name) { // What is signed already needs its own table.
		if err := v.desk.folder().Write(d.Files[0].Name, table); err != nil {
			return err
		}
	}
	return v.offerDrafts(name, d)
}

func (v *visit) describeScores(p *scorecardPage, report *rulebook.Report) {
	p.Hash = report.Hash()
	for principle := range rulebook.Principles + 1 {
		p.Columns = append(p.Columns, report.Book.SayColumn(v.Language, principle))
	}
	var unchecked []words.Phrase
	places := report.Scorecard(0)
	if len(v.gaps) > 0 { // A rank would blame a city for what this computer could not read.
		slices.SortFunc(places, func(a, b rulebook.Place) int { return strings.Compare(a.City, b.City) })
	}
	for _, place := range places {
		p.Rows = append(p.Rows, v.scoreRow(report, place))
		if report.Unchecked(place.Account) {
			unchecked = append(unchecked, v.memberName(place.City))
		}
	}
	if unchecked != nil {
		p.Unchecked = v.Say("duties.unchecked", "cities", v.List(unchecked...))
	}
	for _, r := range v.desk.known.records {
		if sum := publishedScores(r, p.Day); sum != "" {
			p.Same, p.Other = p.Same || sum == p.Hash, p.Other || sum != p.Hash
		}
	}
}

// publishedScores returns the hash of a record that is a standing scorecard of a day, or "".
func publishedScores(r interview.Record, day string) string {
	if f := r.Body.GetFinding(); r.Stands() && f.GetAsOf() == day {
		return hex.EncodeToString(f.GetScorecardSha256())
	}
	return ""
}

// whyScore returns the public page that shows each rule's part in a city's score.
func (v *visit) whyScore(city, day string) string {
	return v.Public("/scores?" + url.Values{"city": {city}, "as_of": {day}}.Encode())
}

func (v *visit) scoreRow(report *rulebook.Report, place rulebook.Place) scoreRow {
	row := scoreRow{link: link{v.memberName(place.City), v.whyScore(place.City, report.Day)}}
	if len(v.gaps) == 0 {
		row.Rank = place.Rank
	}
	if v.isUnsure(place.City) {
		row.Why = v.Say("office.gaps.row")
		return row
	}
	if id := "duties.unranked." + place.Unranked; v.Has(id) && (place.Unranked != rulebook.SilentLog || len(v.gaps) == 0) {
		row.Why = v.Say("duties.not_ranked", "why", v.Say(id))
	} else if place.Unranked != "" {
		row.Why = v.Say("duties.unranked")
	}
	for principle := 0; principle <= rulebook.Principles && place.Judged() && place.HasScore(); principle++ {
		said := words.Plain("–")
		if s := place.Score(principle); s.Checks > 0 {
			said = report.Book.SayScore(v.Language, s)
		}
		row.Scores = append(row.Scores, said)
	}
	return row
}
