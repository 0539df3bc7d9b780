package index

import (
	"context"
	"fmt"
	"math"
	"slices"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
)

// YearFacts is what a city's log already says of a year.
type YearFacts struct {
	Year int
	// Systems are those in use at some time of the year, or with complaints or incidents in it, in
	// the order of their numbers.
	Systems []SystemYear
	// Assessments were completed in the year, and PledgesKept were first called done in it. Those have a
	// document, and are not short of their own target.
	Assessments, PledgesKept []*Record
	// Policies are the commitments to adopt a policy that were done by the year's end. Adopted are those of them
	// that were first called done in it, and have a document.
	Policies, Adopted []*Record
}

// SystemYear is what a log says of one system in a year.
type SystemYear struct {
	Subject declaration.Subject
	Name    string
	ID      int64 // of its newest revision
	InUse   bool
	// Complaints counts the listed tickets about the system itself, and Incidents the standing
	// notices that name it. Those about its data uses are left out, because systems may share one.
	Complaints, Incidents int
}

// ofTheYear begins a query about the standing records r of the city ?3. The year has the days ?4 to ?5.
const ofTheYear = withDay + `SELECT r.id FROM as_of, city c CROSS JOIN %s_fields f CROSS JOIN record_revision r ON r.id = f.id
	WHERE c.city = ?3 AND f.id` + cityIDs + " AND " + ownAndStanding + " AND %s ORDER BY length(r.subject), r.subject"

// doneOn is the day from which the commitment r was first called done.
const doneOn = `(SELECT min(o.effective_on) FROM record_revision o CROSS JOIN commitment_fields g USING (id)
	WHERE o.subject = r.subject AND o.id <= r.id AND g.state = 'DONE')`

// YearFacts returns what a city's own records say of a year. Each list of records has at most MaxLimit.
func (v *View) YearFacts(ctx context.Context, city string, year int) (*YearFacts, error) {
	first, last := daysOf(year)
	records := func(kind declaration.Kind, condition string) []*Record {
		all, _ := v.records(ctx, fmt.Sprintf(ofTheYear, kind, condition), v.Day, v.upto, city, first, last) // The view keeps the error.
		return all
	}
	facts := &YearFacts{
		Year:        year,
		Systems:     v.systemYears(ctx, city, year, math.MaxInt64),
		Assessments: records(declaration.Assessment, "f.state = 'COMPLETED' AND f.completed_on BETWEEN ?4 AND ?5"),
		PledgesKept: records(declaration.Commitment, "f.kind = 'PLEDGE' AND f.state = 'DONE' AND "+doneOn+" BETWEEN ?4 AND ?5"),
		Policies:    records(declaration.Commitment, "f.kind = 'ADOPT_POLICY' AND f.state = 'DONE' AND "+doneOn+" <= ?5"),
		Adopted:     records(declaration.Commitment, "f.kind = 'ADOPT_POLICY' AND f.state = 'DONE' AND f.attachments > 0 AND "+doneOn+" BETWEEN ?4 AND ?5"),
	}
	promises, err := v.Commitments(ctx)
	facts.PledgesKept = slices.DeleteFunc(facts.PledgesKept, func(r *Record) bool {
		return slices.ContainsFunc(promises, func(c Commitment) bool { return c.Newest == r.ID && (c.Short != 0 || !c.Documented) })
	})
	return facts, err
}

func daysOf(year int) (first, last string) {
	return fmt.Sprintf("%04d-01-01", year), fmt.Sprintf("%04d-12-31", year)
}

// systemYearsSQL has the arguments of ofTheYear, and counts only the entries before the id ?6.
//
// A system was in use if its dates allow it, and a revision that still held when the year began
// says that it ran. A retired system ran until its end date.
var systemYearsSQL = withDay + `SELECT r.subject, ifnull(r.name, ''), r.id,
	ifnull(f.starts_on, iif(f.start_unknown, '', (SELECT min(effective_on) FROM record_revision WHERE subject = r.subject))) <= ?5
	AND ifnull(f.ends_on, ?4) >= ?4 AND (r.operation <> 'WITHDRAW' OR r.effective_on >= ?4)
	AND (f.status IS 'RETIRED' AND f.ends_on IS NOT NULL OR EXISTS (
		SELECT 1 FROM record_revision o CROSS JOIN deployment_fields g USING (id) LEFT JOIN record_revision n ON n.id = o.next_id
		WHERE o.subject = r.subject AND o.id <= r.id AND ifnull(n.effective_on, ?4) >= ?4
		AND ` + runsOn("g", "min(day, ifnull(n.effective_on, day))") + `)),
	(SELECT count(*) FROM ticket t WHERE t.about = r.subject AND t.logged_on <= upto AND t.id < ?6 AND t.received_on BETWEEN ?4 AND ?5),
	(SELECT count(*) FROM link l CROSS JOIN notice_fields g ON g.id = l.id CROSS JOIN record_revision n ON n.id = l.id
		WHERE l.target = r.subject AND l.field = 'about' AND g.type = 'INCIDENT' AND ifnull(g.occurred_on, g.discovered_on) BETWEEN ?4 AND ?5
		AND n.logged_on <= upto AND n.gone_on > upto AND n.operation <> 'WITHDRAW' AND n.provenance <> 'IMPORTED_BY_OTHERS'
		AND (SELECT min(id) FROM record_revision WHERE subject = n.subject) < ?6)
	FROM as_of, city c CROSS JOIN deployment_fields f CROSS JOIN record_revision r ON r.id = f.id
	WHERE c.city = ?3 AND f.id` + cityIDs + ` AND r.logged_on <= upto AND r.gone_on > upto AND r.provenance <> 'IMPORTED_BY_OTHERS'
	ORDER BY length(r.subject), r.subject`

func (v *View) systemYears(ctx context.Context, city string, year int, before int64) (out []SystemYear) {
	first, last := daysOf(year)
	for scan := range v.rows(ctx, systemYearsSQL, v.Day, v.upto, city, first, last, before) {
		var s SystemYear
		var key string
		scan(&key, &s.Name, &s.ID, &s.InUse, &s.Complaints, &s.Incidents)
		if s.Subject = subjectOf(key); s.InUse || s.Complaints > 0 || s.Incidents > 0 {
			out = append(out, s)
		}
	}
	return out
}

// Contradiction is a number in a report that is lower than what the city's own log has.
type Contradiction struct {
	System       declaration.Subject
	Name         string // of the system
	Field        string // "complaints" or "violations"
	Said, Logged int
}

// Sentence tells the contradiction in whole sentences.
func (c Contradiction) Sentence(l *words.Language) words.Phrase {
	name := c.Name
	if name == "" {
		name = c.System.String()
	}
	return l.Say("report.lower."+c.Field, "system", l.Quote(words.Own(name, "")), "said", c.Said, "logged", c.Logged)
}

// Contradictions holds a report against the facts of its year. A number that the report leaves out
// contradicts nothing, and neither does a higher one: a city also hears complaints in other ways.
func (f *YearFacts) Contradictions(report *declarationv1.Report) (out []Contradiction) {
	logged := map[string]SystemYear{}
	for _, s := range f.Systems {
		logged[s.Subject.String()] = s
	}
	for _, said := range report.GetSystems() {
		s := logged[said.GetSystem()]
		if n := int(said.GetComplaints()); said.Complaints != nil && n < s.Complaints {
			out = append(out, Contradiction{s.Subject, s.Name, "complaints", n, s.Complaints})
		}
		if n := int(said.GetViolations()); said.Violations != nil && n < s.Incidents {
			out = append(out, Contradiction{s.Subject, s.Name, "violations", n, s.Incidents})
		}
	}
	return out
}

// Contradictions holds a published report against what its log had before it. A report may be made
// while its year runs, and what came later does not make it false. Other records have none.
func (v *View) Contradictions(ctx context.Context, r *Record) ([]Contradiction, error) {
	report := r.Body.GetNotice().GetReport()
	if len(report.GetSystems()) == 0 || r.Provenance == declaration.ImportedByOthers {
		return nil, nil
	}
	facts := YearFacts{Systems: v.systemYears(ctx, r.City, int(report.GetYear()), r.ID)}
	return facts.Contradictions(report), v.err
}
