package finding

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"slices"
	"strings"
	"time"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// Outcome is what counting again says about a published finding. Only False blames its author.
type Outcome int

// The outcomes. The zero value is none of them.
const (
	True      Outcome = iota + 1
	False             // it does not follow from the records
	Unread            // its text can't be read
	AboutNode         // it says what a node answered, which no log shows
	NotPast           // its day is not over
	NoTable           // it differs, and its table can't be fetched
	Unjudged          // the city's log can't be judged here
	Unsettled         // it differs, but the city's past may have changed since
)

// Verification is the result of counting again.
type Verification struct {
	Outcome Outcome
	// Why explains in English any outcome but True.
	Why error
	// Report is that of the finding's day. It is nil if nothing was counted.
	Report *rulebook.Report
	// Note is what the author says beyond the finding's fields. It is not checked.
	Note string
	// Marks are those that the finding's rule gives its record.
	Marks []rulebook.Mark
	// Differences are the cities for which a scorecard has another line.
	Differences []rulebook.Difference
}

func (c *Verification) end(o Outcome, format string, args ...any) *Verification {
	c.Outcome, c.Why = o, fmt.Errorf(format, args...)
	return c
}

// LastSaid returns the revision that a withdrawal takes back, or else rec. A withdrawal's own body
// may say anything.
func LastSaid(ctx context.Context, v *index.View, rec *index.Record) (*index.Record, error) {
	if rec.Operation != declaration.Withdraw {
		return rec, nil
	}
	return v.Revision(ctx, rec.Key(), int(rec.Revision)-1)
}

// OwnNote returns a finding's note if it says anything else than its claim.
func OwnNote(book *rulebook.Book, f *declarationv1.Finding) string {
	for _, t := range f.GetNote().GetTexts() {
		if t.GetValue() != Claim(book, f) {
			return t.GetValue()
		}
	}
	return ""
}

// Verify runs the rule book of a finding's day on the records of that day. rec is one revision.
// The error is not about the finding: it says that the index or the book could not be used.
func (r *Register) Verify(ctx context.Context, rec *index.Record) (c *Verification, err error) {
	c, f := &Verification{}, rec.Body.GetFinding()
	switch {
	case rec.Body == nil:
		return c.end(Unread, "the text of that revision can't be read"), nil
	case IsOfNode(f):
		return c.end(AboutNode, "logs can't show what a node answered in the past"), nil
	case !rulebook.IsDay(f.GetAsOf()) || f.GetAsOf() >= r.Today():
		return c.end(NotPast, "it is about %q, which is no past day", f.GetAsOf()), nil
	}
	if c.Report, err = r.Judge.Report(ctx, f.GetAsOf(), 0); err != nil {
		return nil, err
	}
	if hex.EncodeToString(f.GetRulesetSha256()) != c.Report.Book.Hash {
		return c.end(False, "%s names another rule book than the one in force on %s", rec.Key(), c.Report.Day), nil
	}
	c.Note = OwnNote(c.Report.Book, f)
	switch {
	case f.GetType() != declarationv1.FindingType_FINDING_TYPE_SCORECARD:
		return r.compareMarks(ctx, c, rec)
	case f.GetAbout() != nil || f.GetRuleId() != "":
		return c.end(False, "%s is a scorecard, but also names a city or a rule", rec.Key()), nil
	}
	return r.compareScorecard(ctx, c, rec)
}

func (r *Register) compareMarks(ctx context.Context, c *Verification, rec *index.Record) (*Verification, error) {
	f := rec.Body.GetFinding()
	city := f.GetAbout().GetCity()
	if isUnjudged(c.Report, city) {
		return c.end(Unjudged, "nothing is known about what %s owes", city), nil
	}
	marks, err := r.Judge.Marks(ctx, c.Report.Day, []string{city}, cmp.Or(f.GetRuleId(), "none"), 0)
	if err != nil {
		return nil, err
	}
	c.Marks = slices.DeleteFunc(marks, func(m rulebook.Mark) bool { return Subject(&m) != f.GetAbout().GetSubject() })
	// A record can have several marks for one rule. One that failed is enough for a charge, and
	// refutes any other verdict.
	failed := slices.ContainsFunc(c.Marks, func(m rulebook.Mark) bool { return m.Verdict.Failed() })
	if !slices.ContainsFunc(c.Marks, func(m rulebook.Mark) bool {
		return "VERDICT_"+string(m.Verdict) == f.GetVerdict().String() && m.DueOn == f.GetDueOn() && m.Verdict.Failed() == failed
	}) {
		return r.differs(ctx, c, rec, city)
	}
	c.Outcome = True
	return c, nil
}

// isUnjudged reports whether a member has no marks. An empty city stands for any.
func isUnjudged(report *rulebook.Report, city string) bool {
	return slices.ContainsFunc(report.Accounts, func(a *rulebook.Account) bool {
		return !a.Judged() && (city == "" || a.City == city)
	})
}

// CompareScorecard is the part of Verify that holds a published scorecard against a report.
func (r *Register) CompareScorecard(ctx context.Context, report *rulebook.Report, rec *index.Record) (*Verification, error) {
	return r.compareScorecard(ctx, &Verification{Report: report}, rec)
}

// compareScorecard compares scorecards that differ city by city, so that no city's log can excuse
// a wrong score of another, or blame the author for it.
func (r *Register) compareScorecard(ctx context.Context, c *Verification, rec *index.Record) (*Verification, error) {
	sum := rec.Body.GetFinding().GetScorecardSha256()
	if hex.EncodeToString(sum) == c.Report.Hash() {
		c.Outcome = True
		return c, nil
	}
	isTable := func(at *declarationv1.Attachment) bool { return bytes.Equal(at.GetSha256(), sum) }
	if len(sum) != sha256.Size || !slices.ContainsFunc(rec.Body.GetAttachments(), isTable) {
		return c.end(False, "%s has another hash than your count, and no table that could explain it", rec.Key()), nil
	}
	table, err := r.Logs.Attachment(ctx, rec.City, [sha256.Size]byte(sum))
	if err != nil {
		return c.end(NoTable, "%s differs from your count, and its table can't be read: %w", rec.Key(), err), nil
	}
	differences, err := c.Report.Differences(table)
	if err != nil {
		return c.end(False, "the table of %s: %w", rec.Key(), err), nil
	}
	c.Differences = differences
	var cities []string
	for _, d := range differences {
		cities = append(cities, d.City)
	}
	return r.differs(ctx, c, rec, cities...)
}

// differs judges a finding that could not be reproduced for some cities. Its author is not blamed
// for a city whose past may have changed since.
func (r *Register) differs(ctx context.Context, c *Verification, rec *index.Record, cities ...string) (*Verification, error) {
	published := rec.LoggedAt
	if rec.Pending { // The time is only the author's word so far.
		published = r.Now()
	}
	var unsettled []string
	err := r.Index.Read(ctx, "", func(v *index.View) error {
		// A city can read a finding before the author's next anchor dates it, and close the day only
		// then. So the author's own time counts, as far back as an anchor may take.
		const longestWait = 2 * time.Hour
		signed, err := v.DeclaredAt(ctx, rec)
		if err != nil {
			return err
		}
		if signed.Before(published) && published.Sub(signed) <= longestWait {
			published = signed
		}
		// The author read the logs before it signed, and a city can change and close the day in between.
		const longestCount = time.Hour
		unsettled, err = v.Unsettled(ctx, c.Report.Day, published.Add(-longestCount))
		return err
	})
	if err != nil {
		return nil, err
	}
	wrong := slices.DeleteFunc(slices.Clone(cities), func(id string) bool {
		return slices.Contains(unsettled, id) || isUnjudged(c.Report, id)
	})
	if len(wrong) > 0 {
		return c.end(False, "%s does not follow from the records of %s on %s", rec.Key(), some(wrong), c.Report.Day), nil
	}
	return c.end(Unsettled, "%s differs from your count for %s, but its author may have been right", rec.Key(), some(cities)), nil
}

// some lists the first of many ids.
func some(ids []string) string {
	const most = 20
	if len(ids) > most {
		return fmt.Sprintf("%s and %d more", strings.Join(ids[:most], ", "), len(ids)-most)
	}
	return strings.Join(ids, ", ")
}
