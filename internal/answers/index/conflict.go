package index

import (
	"cmp"
	"context"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/vocabulary"
)

// Conflict is a system of a city that its own statement of non-use rules out.
type Conflict struct {
	Key    string // of the system
	System int64  // its first revision that does so
	// From is the first day for which both hold. It is after the view's day for a planned system.
	// Until is the last day on which that was so or became known, up to the view's day.
	From, Until string
	SaidOn      string // when the system was declared so
}

// maxConflicts limits Commitment.Conflicts.
const maxConflicts = 20

// claim is a revision that says of some days that a technology is in use, or that it is not.
type claim struct {
	key      string
	id, next int64
	said     string // see saidOn
	replaced string // the day from which the next revision holds
	from, to string // the days that it speaks of
	begins   string // the start that it states, or else from
}

// ownClaims returns a query of the revisions r in the city's own name. It selects the first five
// fields of a claim, and then some columns.
func ownClaims(columns, tables, condition string) string {
	return withCity + `SELECT r.subject, r.id, ifnull(n.id, 9223372036854775807), ` + saidOn("r") + `,
		ifnull(max(` + saidOn("n") + `, n.effective_on), '` + never + `'), ` + columns + `
		FROM as_of, own CROSS JOIN ` + tables + ` CROSS JOIN record_revision r ON r.id = f.id
		LEFT JOIN record_revision n ON n.id = r.next_id AND n.logged_on <= upto
		WHERE r.logged_on <= upto AND r.operation <> 'WITHDRAW' AND r.provenance <> 'IMPORTED_BY_OTHERS'
		AND ` + condition + ` BETWEEN first_id AND first_id + 999999999 ORDER BY r.id`
}

var (
	denialsSQL = ownClaims("ifnull(f.negative_since, r.effective_on), "+asWritten("f.negative_until", "commitment.negative.until")+", f.negative_term",
		"commitment_fields f", "f.kind = 'NEGATIVE_STATEMENT' AND f.negative_term NOT NULL AND f.state IS NOT 'ABANDONED' AND f.id")

	startsOn = asWritten("f.starts_on", "deployment.starts_on")

	// usesSQL selects the systems with one of the codes ?4. A later revision may have added the
	// code, so it does not speak of the days before its own. A suspended system ran when it began.
	usesSQL = ownClaims("iif(r.revision > 1 OR f.starts_on IS NULL, r.effective_on, ''), "+
		"iif(f.status = 'SUSPENDED', "+startsOn+", "+asWritten("f.ends_on", "deployment.ends_on")+"), "+startsOn,
		"json_each(?4) j CROSS JOIN tag t INDEXED BY tag_term CROSS JOIN deployment_fields f ON f.id = t.id",
		"t.field IN ('tech', 'capabilities') AND t.value = j.value AND ("+runsOn("f", "'"+never+"'")+
			" OR f.status = 'RETIRED' AND f.ends_on NOT NULL OR f.status = 'SUSPENDED' AND f.starts_on < r.effective_on) AND t.id")
)

// ruledOut has for each code of a technology those that its denial rules out, as a JSON array.
var ruledOut = sync.OnceValue(func() map[string]func() string {
	terms := slices.Concat(vocabulary.Terms(vocabulary.DPVAI), vocabulary.Terms(vocabulary.DTPRDeviceTech), vocabulary.Terms(vocabulary.Local))
	out := map[string]func() string{}
	for _, denied := range terms {
		out[denied.Code] = sync.OnceValue(func() string {
			var codes []string
			for _, t := range terms {
				if vocabulary.Carries(t.Scheme, t.Code, denied.Scheme, denied.Code) {
					codes = append(codes, strconv.Quote(t.Code))
				}
			}
			return "[" + strings.Join(codes, ",") + "]"
		})
	}
	return out
})

// nearest returns the day of a year, month or day that is nearest to another, or "" without a date.
func nearest(date, day string) string {
	d, err := declaration.ParseDate(date)
	if err != nil {
		return ""
	}
	return max(d.First().Format(time.DateOnly), min(day, d.Last().Format(time.DateOnly)))
}

// usesOf returns the city's claims to use what the denial of a code rules out. A system that
// began "in 2026" is not known to have run before the year's end, or before it was declared.
func (v *View) usesOf(ctx context.Context, city, code string) (out []claim) {
	codes := ruledOut()[code]
	if codes == nil {
		return nil
	}
	for scan := range v.rows(ctx, usesSQL, v.Day, v.upto, city, codes()) {
		var u claim
		scan(&u.key, &u.id, &u.next, &u.said, &u.replaced, &u.from, &u.to, &u.begins)
		u.begins = cmp.Or(nearest(u.begins, u.said), u.from)
		u.from = max(u.from, u.begins)
		u.to = cmp.Or(nearest(u.to, u.from), never)
		out = append(out, u)
	}
	return out
}

// conflictOf holds a use against a denial. A city may withdraw the denial on the day that the use begins, and
// end the use on the day of the denial, each in either order.
func conflictOf(denial, use claim) (c Conflict, ok bool) {
	from, to := max(denial.from, use.from), min(denial.to, denial.replaced, use.to, use.replaced)
	inTime := from == denial.replaced && (use.id > denial.next || use.from >= from)
	hasEnded := use.next <= denial.id || use.id < denial.id && use.replaced <= denial.said
	return Conflict{use.key, use.id, from, max(to, use.said), use.said}, from <= to && !inTime && !hasEnded
}

// addConflicts sets Conflicts and Unseen in all commitments of a city.
func (v *View) addConflicts(ctx context.Context, city string, all []Commitment) {
	byKey, uses := map[string]*Commitment{}, map[string][]claim{}
	for i := range all {
		byKey[all[i].Key] = &all[i]
	}
	var erased []claim
	for scan := range v.rows(ctx, `SELECT id, ifnull(next_id, erased_by) FROM record_revision INDEXED BY record_erased WHERE erased_by IS NOT NULL
		AND city = ?1 AND kind = 'deployment' AND logged_on <= ?2 AND operation <> 'WITHDRAW' AND provenance <> 'IMPORTED_BY_OTHERS'`, city, v.upto) {
		var e claim
		scan(&e.id, &e.next)
		erased = append(erased, e)
	}
	for scan := range v.rows(ctx, denialsSQL, v.Day, v.upto, city) {
		var d claim
		var code string
		if scan(&d.key, &d.id, &d.next, &d.said, &d.replaced, &d.from, &d.to, &code); v.err != nil {
			return
		}
		if _, ok := uses[code]; !ok {
			uses[code] = v.usesOf(ctx, city, code)
		}
		c := byKey[d.key]
		d.to = cmp.Or(nearest(d.to, never), never)
		for _, use := range uses[code] {
			if found, ok := conflictOf(d, use); ok {
				found.Until = min(found.Until, v.Day)
				c.addConflict(found)
			}
		}
		for _, e := range erased {
			if e.id < d.next && e.next > d.id {
				c.Unseen = max(c.Unseen, e.id)
			}
		}
	}
}

func (c *Commitment) addConflict(found Conflict) {
	if i := slices.IndexFunc(c.Conflicts, func(o Conflict) bool { return o.Key == found.Key }); i >= 0 {
		known := &c.Conflicts[i]
		known.From, known.Until = min(known.From, found.From), max(known.Until, found.Until)
	} else {
		c.Conflicts = append(c.Conflicts, found)
	}
	slices.SortStableFunc(c.Conflicts, func(a, b Conflict) int { return cmp.Compare(a.From, b.From) })
	c.Conflicts = c.Conflicts[:min(len(c.Conflicts), maxConflicts)]
}
