package describe

import (
	"context"
	"slices"
	"strconv"
	"time"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/words"
)

// listedYears limits the years that a page links to.
const listedYears = 12

// Round says who has reported on a year. The site, the desk and the year's report all show it, so
// that they call the same members silent.
type Round struct {
	*index.Round
	// Title counts the answers, and Lede says who asked for them.
	Title, Lede words.Phrase
	// Rows are in alphabetical order. Without a request, only a member that has reported has one.
	Rows []RoundRow
	// Years are the newest with a request or a report.
	Years []int
}

// LaterDates returns the dates of the members that have longer than the request says.
func (r *Round) LaterDates() (out []string) {
	for _, row := range r.Rows {
		if row.DueOn > r.DueOn {
			out = append(out, row.DueOn)
		}
	}
	return out
}

// SayLater names the dates of new members, to stand beside the earlier one of a request. It is nil without any.
func SayLater(l *words.Language, days ...string) words.Phrase {
	if len(days) == 0 {
		return nil
	}
	earliest, latest := slices.Min(days), slices.Max(days)
	if earliest == latest {
		return l.Say("duties.longer", "date", l.Date(latest))
	}
	return l.Say("duties.longer.several", "first", l.Date(earliest), "last", l.Date(latest))
}

// RoundRow is one member in a round.
type RoundRow struct {
	index.RoundMember
	Name words.Phrase
	// Said is its state in words, and Note what a reader must know besides.
	Said, Note words.Phrase
	// Page and Report are addresses on the site. Report may be empty.
	Page, Report string
}

// IsOwed reports whether the member was asked, and is known to have no report that stands.
func (r RoundRow) IsOwed() bool {
	return r.State == index.Awaited || r.State == index.Overdue || r.State == index.ReportWithdrawn && r.DueOn != ""
}

// IsAnswered reports whether the member has a report that stands.
func (r RoundRow) IsAnswered() bool { return r.State == index.Answered }

// CountAnswers returns how many of some members have answered, and of how many that can be expected.
func CountAnswers(rows []RoundRow) (answered, expected int) {
	for _, r := range rows {
		answered += oneIf(r.IsAnswered())
		expected += oneIf(r.IsAnswered() || r.IsOwed())
	}
	return answered, expected
}

// ReadRound returns the round of a year as it stands today, or for 0 that of the current round. unsure
// reports whether the index may lack a member's newest records for a reason that it does not know.
func ReadRound(ctx context.Context, reg Register, lang string, year int, unsure func(city string) bool) (r *Round, err error) {
	err = reg.Read(ctx, lang, "", func(rd *Reader) error {
		r, err = RoundOf(ctx, rd, year, unsure)
		return err
	})
	return r, err
}

// RoundOf is like ReadRound for the reader's day and group. unsure may be nil.
func RoundOf(ctx context.Context, rd *Reader, year int, unsure func(city string) bool) (*Round, error) {
	years, err := rd.View.RoundYears(ctx)
	if err != nil {
		return nil, err
	}
	r := &Round{Years: first(years, listedYears)}
	if year == 0 {
		r.Round, err = currentRound(ctx, rd, years)
	} else {
		r.Round, err = rd.View.Round(ctx, year)
	}
	if err != nil {
		return nil, err
	}
	states := map[string]index.RoundMember{}
	for _, m := range r.Members {
		states[m.City.ID] = m
	}
	for _, m := range GroupMembers(rd) {
		state, listed := states[m.ID]
		if listed && (r.Request != nil || state.ReportID != 0) {
			r.Rows = append(r.Rows, roundRowOf(rd, r.Round, state, unsure != nil && unsure(m.ID)))
		}
	}
	answered, expected := CountAnswers(r.Rows)
	r.Title, r.Lede = rd.Say("round.title.unasked", "year", strconv.Itoa(r.Year), "count", answered, "n", answered), rd.Say("round.unasked")
	if r.Request != nil {
		r.Title = rd.Say("round.title", "year", strconv.Itoa(r.Year), "count", answered, "total", expected)
		r.Lede = rd.Say("round.asked", "date", rd.Date(r.AskedOn), "due", rd.Date(r.DueOn))
		r.Lede = words.Join(" ", r.Lede, SayLater(rd.Language, r.LaterDates()...))
		if expected < len(r.Rows) {
			r.Lede = words.Join(" ", r.Lede, rd.Say("round.uncounted"))
		}
	}
	return r, nil
}

// currentRound returns the newest round that the secretariat has asked for, so that one early
// report on the next year does not displace it. Without one it takes the newest year with a report,
// or else the year that has ended or is about to, but none before the first record.
func currentRound(ctx context.Context, rd *Reader, years []int) (*index.Round, error) {
	const looked, monthsAhead = 3, 3
	for _, year := range first(years, looked) {
		if r, err := rd.View.Round(ctx, year); err != nil || r.Request != nil {
			return r, err
		}
	}
	if len(years) > 0 {
		return rd.View.Round(ctx, years[0])
	}
	began, err := rd.View.FirstDay(ctx)
	if err != nil {
		return nil, err
	}
	return rd.View.Round(ctx, max(YearOf(began), StartOfDay(rd).AddDate(0, monthsAhead, 0).Year()-1))
}

func roundRowOf(rd *Reader, r *index.Round, m index.RoundMember, unsure bool) RoundRow {
	row := RoundRow{RoundMember: m, Name: rd.CityName(m.City.ID), Page: rd.Link("/cities/" + m.City.ID)}
	if unsure && row.IsOwed() {
		row.State, row.ReportKey = index.NotKnown, ""
	}
	row.Said = rd.Say("round.state." + string(row.State))
	if row.ReportKey != "" {
		row.Report = rd.Link("/records/" + row.ReportKey)
	}
	switch lastSeen := m.City.HeadAt.Format(time.DateOnly); {
	case row.IsAnswered():
		row.Note = words.Plain(rd.Date(m.FirstOn))
	case row.State == index.Overdue && !m.City.HeadAt.IsZero() && lastSeen < m.DueOn:
		row.Note = rd.Say("round.copy_ends", "date", rd.Date(lastSeen)) // It may have answered after that.
	case row.State == index.Awaited && m.DueOn != r.DueOn: // A new member has longer.
		row.Note = rd.Say("duties.due", "date", rd.Date(m.DueOn))
	}
	return row
}

// AnsweredOn returns the day of the member's first report, or "" if none stands.
func (r RoundRow) AnsweredOn() string {
	if r.IsAnswered() {
		return r.FirstOn
	}
	return ""
}

// YearOf returns the year of a day, which must be written as YYYY-MM-DD.
func YearOf(day string) int {
	year, _ := strconv.Atoi(day[:4]) // It is a day.
	return year
}

func oneIf(holds bool) int {
	if holds {
		return 1
	}
	return 0
}
