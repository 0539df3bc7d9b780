package publication

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

const (
	// firstYear is the earliest year of any date (V-07).
	firstYear = 1900
	// clockSkew is how far the city's clock may be from the door's (V-07).
	clockSkew = 5 * time.Minute
	// MaxReviewMonths is how far away a deployment's next review may be.
	MaxReviewMonths = 36
	// maxValidYears is how long an assessment may claim to hold.
	maxValidYears = 3
	// farEndYears is how far away an end date may be without a warning (V-15).
	farEndYears = 10
)

// CheckRecord runs the rules that need only the record, and returns the failures in field
// order. now is the node's clock for V-07; auditors pass the zero time to skip that check.
// rec must have a statement and a body.
func CheckRecord(rec Record, now time.Time) []Result {
	c := &checker{report: newReport(rec.Statement), statement: rec.Statement, body: rec.Body}
	if kind, ok := declaration.KindOf(rec.Body); !ok || kind != rec.Statement.Subject.Kind {
		c.wrong("V-01", string(rec.Statement.Subject.Kind), rec.Statement.Subject.String(),
			"The body does not hold a record of the kind that its number says.", "Publish it under a number of its own kind.")
		return c.results
	}
	c.checkStatement(now)
	if lang := rec.Body.GetLanguage(); lang != "" && languageProblem(lang) == "" {
		c.language = lang
		c.tags[0], c.seen = lang, 1
	}
	c.message(plans(), rec.Body.ProtoReflect())
	c.withheld()
	c.checkAttachments()
	if rec.Statement.Operation == declaration.Withdraw {
		return c.results
	}
	switch r := rec.Body.GetRecord().(type) {
	case *declarationv1.Body_Member:
		c.checkMember(r.Member)
	case *declarationv1.Body_Deployment:
		c.checkDeployment(r.Deployment)
	case *declarationv1.Body_DataUse:
		c.checkDataUse(r.DataUse)
	case *declarationv1.Body_Assessment:
		c.checkAssessment(r.Assessment)
	case *declarationv1.Body_Commitment:
		c.checkCommitment(r.Commitment)
	case *declarationv1.Body_Service:
		c.checkService(r.Service)
	case *declarationv1.Body_Notice:
		c.checkNotice(r.Notice)
	case *declarationv1.Body_Finding:
		c.checkFinding(r.Finding)
	}
	return c.results
}

// checkStatement checks the statement's own fields.
func (c *checker) checkStatement(now time.Time) {
	s := c.statement
	if s.Operation != declaration.Publish && !hasText(c.body.GetReason()) {
		c.wrong("V-02", "reason", "", fmt.Sprintf("Say why: %s needs a reason.", s.Operation),
			"for example:  reason: Reports come in after five weeks on average.")
	}
	if s.EffectiveOn.Year < firstYear {
		c.wrong("V-07", "effective_on", s.EffectiveOn.String(), fmt.Sprintf("This is before %d.", firstYear),
			"Write the day from which the record holds, for example  effective: 2026-12-14")
	}
	c.checkLaterDay(cmp.Or(now, s.DeclaredAt))
	if skew := s.DeclaredAt.Sub(now); !now.IsZero() && skew.Abs() > clockSkew {
		direction := "behind"
		if skew > 0 {
			direction = "ahead of"
		}
		c.wrong("V-07", "declared_at", s.DeclaredAt.UTC().Format(time.RFC3339),
			fmt.Sprintf("The clock that signed is %v %s the node's.", skew.Abs().Round(time.Second), direction),
			"Set the clock of the machine that signs, and publish again within five minutes of signing.")
	}
	if s.Provenance.Imported() && !said(c.body.GetSourceId()) && len(c.body.GetImportedFrom()) == 0 {
		c.wrong("V-01", "source_id", "", "This says that it is imported, but not from where.",
			"Give the source register's own id (source_id) or the address of its row (imported_from).")
	}
}

// date parses a date. ok is false if it is absent or invalid; the walk reports invalid
// dates.
func date(s string) (d declaration.Date, ok bool) {
	if s == "" {
		return d, false
	}
	d, err := declaration.ParseDate(s)
	return d, err == nil
}

// inOrder reports V-15 if later is before earlier. A month or a year fails only if every
// day that it may mean does.
func (c *checker) inOrder(earlier, later, laterField, what string) {
	first, ok1 := date(earlier)
	last, ok2 := date(later)
	if ok1 && ok2 && last.Last().Before(first.First()) {
		c.wrong("V-15", laterField, later, fmt.Sprintf("%s, %s.", what, earlier), "Put the two dates in order.")
	}
}

// presence checks that a field is present exactly if the record's kind needs it (V-01).
func (c *checker) presence(has, wanted bool, field, kind, example string) {
	switch {
	case wanted && !has:
		c.absent("V-01", field, "", fmt.Sprintf("This is a %s, so say the %s.", kind, plain(lastPart(field))), example)
	case has && !wanted:
		c.wrong("V-01", field, "", fmt.Sprintf("Only a %s has this.", kind), "Leave it out, or publish it as a record of its own.")
	}
}

func lastPart(field string) string { return field[strings.LastIndexByte(field, '.')+1:] }

// personal reports whether data count as personal. All rules use this definition.
func personal(i declarationv1.Identifiability) bool {
	return i >= declarationv1.Identifiability_IDENTIFIABILITY_PSEUDONYMOUS
}
