package describe

import (
	"context"
	"html/template"
	"strconv"
	"time"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/words"
)

// ReportLine says whose report it is, and of what kind. All but the city's name comes from the
// catalogue: a feed or a page of many cities must not quote a report, or name a supplier.
type ReportLine struct {
	Title   words.Phrase // without a full stop
	Date    words.Phrase
	Details []words.Phrase // such as an incident's kind and state
	// Path leads to the report, from the top of a public site in one language.
	Path string
	// Revision is the one that Path must ask for, or "".
	Revision string
	// Record is the revision that the line rests on.
	Record *index.Record
}

func reportMessage(kind index.ReportKind) string {
	switch kind {
	case index.ReportedIncident:
		return "reports.line.incident"
	case index.ReportedSanction:
		return "reports.line.sanction"
	case index.HighRisk:
		return "reports.line.risk"
	case index.AdvisedAgainst:
		return "reports.line.advice"
	}
	return "reports.line.suspended"
}

// ReportLineOf puts a report into words. city is the name of the city that made it.
func ReportLineOf(ctx context.Context, view *index.View, l *words.Language, city words.Phrase, report *index.Report) (ReportLine, error) {
	view.Release()
	records, err := view.ByID(ctx, report.ID)
	if err != nil {
		return ReportLine{}, err
	}
	r := records[0]
	line := ReportLine{Path: "/records/" + r.Key(), Record: r}
	if report.IsWithdrawn {
		line.Title = l.Say("reports.line.withdrawn", "city", city)
		line.Date = words.Plain(l.Date(r.KnownOn))
		// Without this, a reader takes the line above for the report that was withdrawn.
		line.Details = []words.Phrase{l.Say("reports.withdrawn.which", "date", l.Date(report.LoggedAt.Format(time.DateOnly)))}
		return line, nil
	}
	line.Title = l.Say(reportMessage(report.Kind), "city", city)
	line.Date = words.Plain(l.Date(report.LoggedAt.Format(time.DateOnly)))
	if n := r.Body.GetNotice(); report.Kind == index.ReportedIncident {
		for _, kind := range n.GetIncidentKinds() {
			line.Details = append(line.Details, words.Label(l.Enum(kind)))
		}
		if n.GetIncidentStatus() != 0 {
			line.Details = append(line.Details, words.Label(l.Enum(n.GetIncidentStatus())))
		}
	}
	if report.Kind == index.StatusSuspended {
		line.Revision = strconv.Itoa(int(r.Revision))
	}
	if status := laterStatus(report); status != "" {
		line.Details = append(line.Details, l.Say("reports.now", "status", l.EnumName("STATUS_"+status)))
	} else if report.Kind == index.StatusSuspended && isAnnounced(r, view.Day) {
		line.Title = l.Say("reports.line.announced", "city", city, "date", l.Date(r.EffectiveOn))
	}
	return line, nil
}

// laterStatus returns the status that a report's one system has got after its status was suspended, or "".
func laterStatus(report *index.Report) string {
	wasSuspended := report.Kind == index.StatusSuspended || report.Repeats != nil
	if !wasSuspended || len(report.About) > 1 || report.About[0].Status == "SUSPENDED" {
		return ""
	}
	return report.About[0].Status
}

// isAnnounced reports whether a revision takes effect after the day that follows day. That one has
// already begun in some time zones.
func isAnnounced(r *index.Record, day string) bool {
	today, _ := time.Parse(time.DateOnly, day) // A view's day is valid.
	return r.EffectiveOn > today.AddDate(0, 0, 1).Format(time.DateOnly)
}

// Markup returns the line's sentence, with the city in bold.
func (line ReportLine) Markup(l *words.Language) template.HTML {
	return markupWithBold(l, l.Sentence(line.Title), "city")
}
