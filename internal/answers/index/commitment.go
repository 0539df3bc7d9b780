package index

import (
	"cmp"
	"context"
	"fmt"
	"strconv"
)

// Commitment sums up the revisions of one commitment. It names them by their ids for View.ByID.
type Commitment struct {
	City, Key string
	Newest    int64
	LoggedAt  int64 // of Newest, in Unix seconds
	// Worded is the newest revision that is no withdrawal, because a withdrawal's body may say
	// something else than what it withdraws.
	Worded int64
	// Weakened is the last revision that weakened it in another way than by ending it, or 0.
	Weakened int64
	Ended    bool   // it is withdrawn or abandoned
	Readable bool   // Worded has its body
	StatedOn string // the first day that the due date of Worded may mean, or ""
	// PassedOn is the first date of its own that had passed, with nothing to show for it, when the
	// city weakened or ended it. It is empty if there is none.
	PassedOn string
	Passed   int64 // the revision that gave that date
	// LapsedOn and Lapsed are the same where a pledge for a year or a month falls due on its last day.
	LapsedOn string
	Lapsed   int64

	// MissedOn is a date in the city's words that had wholly passed before it was met, and MetOn the
	// first day on which it may have been reported as met. Both are empty while it is still owed.
	MissedOn, MetOn string
	DoneOn          string // since when it is called done, or ""
	Documented      bool   // Worded has an attachment
	// Short is the revision that called it done with a figure short of its target, or 0. Only another
	// figure ends that, and not another target.
	Short     int64
	ResumedOn string // the last day on which it came back after it had ended, or ""
	// Lost is the last revision before Worded, or of a record that it continues, that has no body.
	// ErasedOn is the day of the notice that explains this, or "".
	Lost     int64
	ErasedOn string
	// Conflicts has the first systems that a statement of non-use rules out, by day. Unseen is the last
	// erased revision of a system that stood beside the statement, or 0.
	Conflicts []Conflict
	Unseen    int64
}

// withCity begins a query about the city ?3. Its table own has the last day on which the city's log
// may have been brought along from before its admission.
const withCity = withDay + `, own (first_id, brought_on) AS MATERIALIZED (SELECT number * 1000000000,
	` + broughtOn + ` FROM as_of, city c WHERE c.city = ?3) `

const broughtOn = "iif(c.witnessed, date(" + admittedDay + ", '+1 days'), '')"

// saidOn returns the SQL for the day on which a revision was said. All that a city brought along has
// the day of its first anchor, and would seem late by that.
func saidOn(revision string) string {
	return fmt.Sprintf("min(%[1]s.logged_on, day, iif(min(%[1]s.logged_on, day) <= brought_on, %[1]s.effective_on, day))", revision)
}

// asWritten returns the SQL for a date of the revision r that may be a year or a month, or for "".
// Its column has only the first day.
func asWritten(column, path string) string {
	return fmt.Sprintf("iif(%[1]s GLOB '*-01', (SELECT json ->> '$.%[2]s' FROM body WHERE id = r.id), ifnull(%[1]s, ''))", column, path)
}

// isAfter reports whether a day lies after all of a year, month or day.
func isAfter(day, date string) bool { return date != "" && day > date+"~" }

// pledgeRevision is a row of commitmentRevisions.
type pledgeRevision struct {
	key, day, kind, state, statedOn, passed string
	due, expires, baseline, target, actual  string
	id, at, lost                            int64
	withdraws, held, weakens                bool
	documented, continues                   bool
}

// commitmentRevisions selects the pledgeRevisions of a city. passed is the date that a revision leaves
// to be met, if that has passed before the next one is logged.
var commitmentRevisions = withCity + `SELECT r.subject, ` + saidOn("r") + `, ifnull(f.kind, ''), ifnull(f.state, ''), ifnull(f.due_on, ''),
	CASE WHEN f.conformity_expires_on < min(r.gone_on, day) THEN f.conformity_expires_on
		WHEN f.due_on < min(r.gone_on, day) AND NOT (f.state IS 'DONE' AND f.attachments > 0) THEN f.due_on ELSE '' END,
	` + asWritten("f.due_on", "commitment.due_on") + `, ` + asWritten("f.conformity_expires_on", "commitment.conformity.expires_on") + `,
	ifnull(f.measure_baseline, ''), ifnull(f.measure_target, ''), ifnull(f.measure_actual, ''), r.id, r.logged_at,
	(SELECT ifnull(max(e.id), 0) FROM basis b CROSS JOIN record_revision e USING (subject) WHERE b.id = r.id AND e.body_state <> 'HELD'),
	r.operation = 'WITHDRAW', r.body_state = 'HELD',
	EXISTS (SELECT 1 FROM main.difference d WHERE d.id = r.id AND d.shown = 'WEAKENS' AND d.field <> 'commitment.withdrawn'
		AND NOT (d.field = 'commitment.state' AND f.state IS 'ABANDONED')),
	ifnull(f.attachments, 0) > 0, r.previous_id IS NULL AND EXISTS (SELECT 1 FROM basis WHERE id = r.id)
	FROM as_of, own CROSS JOIN record_revision r LEFT JOIN commitment_fields f USING (id)
	WHERE r.subject > ?3 || '/com/' AND r.subject < ?3 || '/com0' AND r.logged_on <= upto
	ORDER BY length(r.subject), r.subject, r.id`

// Commitments returns every commitment that was logged by the day, also those that are withdrawn
// or erased, by city and number. It parses no bodies.
func (v *View) Commitments(ctx context.Context) ([]Commitment, error) {
	all := perLog(ctx, v, "commitments", func(ctx context.Context, city string) (out []Commitment) {
		if !v.hasKind(ctx, city, "com") {
			return nil
		}
		var s pledgeSum
		denies := false
		for scan := range v.rows(ctx, commitmentRevisions, v.Day, v.upto, city) {
			var r pledgeRevision
			scan(&r.key, &r.day, &r.kind, &r.state, &r.statedOn, &r.passed, &r.due, &r.expires, &r.baseline, &r.target, &r.actual,
				&r.id, &r.at, &r.lost, &r.withdraws, &r.held, &r.weakens, &r.documented, &r.continues)
			if s.Key != r.key {
				s, out = pledgeSum{Commitment: Commitment{City: city, Key: r.key}}, append(out, Commitment{})
			}
			s.add(r)
			out[len(out)-1], denies = s.Commitment, denies || r.kind == "NEGATIVE_STATEMENT"
		}
		for i, c := range out {
			if c.Lost != 0 {
				out[i].ErasedOn = value[string](ctx, v.conn, `SELECT min(ifnull(n.logged_on, l.declared_on), ?2) FROM record_revision r
					LEFT JOIN record_revision n ON n.id = r.erased_by LEFT JOIN later_notice l ON l.id = r.erased_by WHERE r.id = ?1 AND r.erased_by IS NOT NULL`, c.Lost, v.Day)
			}
		}
		if denies {
			v.addConflicts(ctx, city, out)
		}
		return out
	})
	return all, v.err
}

// pledgeSum adds up the revisions of one commitment, from the first on.
type pledgeSum struct {
	Commitment
	shortBy string // the date of a wording that fell short
	passed  string // of the revision before
	lastDay string // that passed may mean
	figure  string // of Short
	owed    string // the date that is still to be met
}

func (s *pledgeSum) add(r pledgeRevision) {
	ends := r.withdraws || r.state == "ABANDONED"
	if !s.Ended && s.PassedOn == "" && s.passed != "" && (r.weakens || ends) {
		s.PassedOn, s.Passed = s.passed, s.Newest
	}
	if !s.Ended && s.LapsedOn == "" && s.passed != "" && r.day > s.lastDay && (r.weakens || ends) {
		s.LapsedOn, s.Lapsed = s.lastDay, s.Newest
	}
	if s.Ended && !ends {
		s.ResumedOn = r.day
	}
	if !r.withdraws || s.Worded == 0 { // The revisions before a withdrawal may not count.
		if !s.Readable && s.Worded != 0 {
			s.Lost = s.Worded
		}
		s.Worded, s.Readable, s.StatedOn, s.Documented = r.id, r.held, r.statedOn, r.documented
		s.addProgress(r)
	} else if !r.held { // A withdrawal can reword the promise too.
		s.Lost = r.id
	}
	if r.weakens {
		s.Weakened = r.id
	}
	if s.lastDay = r.passed; r.passed == r.statedOn {
		s.lastDay = nearest(r.due, never)
	}
	s.Newest, s.LoggedAt, s.Ended, s.passed, s.Lost = r.id, r.at, ends, r.passed, max(s.Lost, r.lost)
}

// addProgress notes what was late or short. A record that is done from its start may tell of a deed
// from before the log, so it is late only if it continues another.
func (s *pledgeSum) addProgress(r pledgeRevision) {
	done, owes := r.state == "DONE", r.expires
	if r.continues && done {
		s.owed = r.due
	}
	unmet := (r.kind == "PLEDGE" || r.kind == "ADOPT_POLICY") && (!done || !r.documented)
	if unmet {
		owes = r.due
	}
	switch {
	case !isAfter(r.day, s.owed):
		s.owed = owes
	case !unmet && !isAfter(r.day, owes):
		s.MissedOn, s.MetOn, s.owed = s.owed, r.day, owes
	}
	switch s.DoneOn = cmp.Or(s.DoneOn, r.day); {
	case !done:
		s.DoneOn, s.Short = "", 0
	case r.fallsShort():
		s.Short, s.figure = r.id, r.actual
	case r.actual != "" && !isSameFigure(r.actual, s.figure):
		s.Short = 0
	}
	s.addShortfall(r)
}

// addShortfall calls a pledge late that was short when its date passed, and is made good afterwards.
func (s *pledgeSum) addShortfall(r pledgeRevision) {
	switch {
	case isAfter(r.day, s.shortBy):
		if r.state == "DONE" && s.Short == 0 && s.MissedOn == "" {
			s.MissedOn, s.MetOn = s.shortBy, r.day
		}
	case s.Short == r.id:
		s.shortBy = r.due
	default:
		s.shortBy = ""
	}
}

func isSameFigure(a, b string) bool {
	x, _ := strconv.ParseFloat(a, 64) // As in SQL, another text counts as 0.
	y, _ := strconv.ParseFloat(b, 64)
	return x == y
}

// fallsShort needs a baseline, because less is better for some targets.
func (r pledgeRevision) fallsShort() bool {
	baseline, a := strconv.ParseFloat(r.baseline, 64)
	target, b := strconv.ParseFloat(r.target, 64)
	actual, c := strconv.ParseFloat(r.actual, 64)
	return cmp.Or(a, b, c) == nil && cmp.Compare(target, baseline)*cmp.Compare(target, actual) > 0
}
