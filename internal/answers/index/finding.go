package index

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/cityproof/cityproof/internal/answers/paging"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// metCheck holds if the revision r, with the fields f, publishes that a city's node has passed a
// check. It has the form of a finding, but holds nothing against the city.
const metCheck = "(r.operation = 'PUBLISH' AND f.verdict = 'MET' AND f.rule_id IN ('O-22', 'O-28', 'O-29'))"

// FindingQuery selects findings. An empty field selects all.
type FindingQuery struct {
	// About is the city that was judged, and By the member that published the finding.
	About, By string
	// ScorecardOf selects the scorecards of a day.
	ScorecardOf string
	// Withdrawn selects the findings that their author has taken back.
	Withdrawn bool
	// WithPassed adds the checks that a node has passed, which are otherwise left out.
	WithPassed bool
	// Limit is at most MaxLimit, which is also its default.
	Offset, Limit int
	// Cursor, if not nil, knows which rows the reader has got.
	Cursor *paging.Cursor
}

// Findings returns one page of findings in their newest revisions, withdrawals included, and the number of all. The
// secretariat's come first, so that no other member can bury them, and then the newest.
func (v *View) Findings(ctx context.Context, q FindingQuery) (page []*Record, total int, err error) {
	s := &selection{"finding_fields f CROSS JOIN record_revision r ON r.id = f.id CROSS JOIN city c ON c.city = r.city",
		"r.logged_on <= ?1 AND r.gone_on > ?1", []any{v.upto}}
	if q.About != "" {
		s.where += " AND f.about_city = " + s.arg(q.About)
	}
	if q.By != "" {
		s.inCity("f.id", q.By)
	}
	if q.ScorecardOf != "" {
		s.where += " AND f.type = 'SCORECARD' AND f.about_city IS NULL AND r.operation <> 'WITHDRAW' AND f.as_of = " + s.arg(q.ScorecardOf)
	}
	if q.Withdrawn {
		s.where += " AND r.operation = 'WITHDRAW'"
	}
	if !q.WithPassed {
		s.where += " AND " + metCheck + " IS NOT TRUE"
	}
	total = v.count(ctx, s)
	query := "SELECT f.id" + s.String() + " ORDER BY c.kind IS NOT 'SECRETARIAT', r.logged_at DESC, f.id DESC"
	page, err = v.loadPart(ctx, query, s, q.Cursor, q.Offset, q.Limit)
	return page, total, err
}

// Replies returns the first standing notice of a type, such as "DISPUTE", that a city has published about exactly the
// revision r. An empty city stands for each of a few cities. A reply to another revision does not count, or an author could
// change a record and so put somebody's answer under words that it was never meant for.
func (v *View) Replies(ctx context.Context, r *Record, city, noticeType string) ([]*Record, error) {
	const few = 20
	return v.loadAll(ctx, list[int64](ctx, v.conn, fmt.Sprintf(`SELECT min(n.id) FROM record_revision r
		CROSS JOIN link l ON l.target = r.leaf AND l.field = 'about_ref'
		CROSS JOIN record_revision n ON n.id = l.id CROSS JOIN notice_fields f ON f.id = n.id
		WHERE r.id = ?1 AND ?2 IN ('', n.city) AND f.type = ?3 AND n.logged_on <= ?4 AND n.gone_on > ?4 AND n.operation <> 'WITHDRAW'
		GROUP BY n.city ORDER BY min(n.logged_at), 1 LIMIT %d`, few), r.ID, city, noticeType, v.upto))
}

// Exchange is a dispute of one revision of a finding, with the answer of the finding's author.
type Exchange struct {
	Finding *Record // the revision that is disputed
	Dispute *Record
	Answers []*Record
}

// Exchanges returns the disputes of one revision of a finding, and of a few others, the oldest first. Only the city that a
// revision names can dispute it. Any other member can dispute a scorecard, or a revision that is erased.
func (v *View) Exchanges(ctx context.Context, finding *Record) (out []Exchange, err error) {
	const few = 5
	revisions, err := v.loadAll(ctx, list[int64](ctx, v.conn, fmt.Sprintf(`SELECT DISTINCT r.id FROM record_revision r
		LEFT JOIN finding_fields f ON f.id = r.id CROSS JOIN link l ON l.target = r.leaf AND l.field = 'about_ref'
		CROSS JOIN record_revision n ON n.id = l.id AND n.city = ifnull(f.about_city, n.city) AND n.city <> r.city
		CROSS JOIN notice_fields nf ON nf.id = n.id AND nf.type = 'DISPUTE'
		WHERE r.subject = ?1 AND r.logged_on <= ?2 AND n.logged_on <= ?2 AND n.gone_on > ?2 AND n.operation <> 'WITHDRAW'
		ORDER BY r.id = ?3 DESC, f.about_city IS NULL, r.id DESC LIMIT %d`, few), finding.Key(), v.upto, finding.ID))
	if err != nil {
		return nil, err
	}
	slices.SortFunc(revisions, func(a, b *Record) int { return cmp.Compare(a.ID, b.ID) })
	for _, r := range revisions {
		disputes, err := v.Replies(ctx, r, r.Body.GetFinding().GetAbout().GetCity(), "DISPUTE")
		if err != nil {
			return nil, err
		}
		for _, d := range disputes {
			answers, err := v.Replies(ctx, d, r.City, "DECISION")
			if err != nil {
				return nil, err
			}
			out = append(out, Exchange{r, d, answers})
		}
	}
	return out, nil
}

// Signed returns a revision's statement with its signatures.
func (v *View) Signed(ctx context.Context, r *Record) (*declaration.Signed, error) {
	s, err := declaration.ParseSigned(value[[]byte](ctx, v.conn, "SELECT envelope FROM statement WHERE id = ?", r.ID))
	if err != nil {
		return nil, cmp.Or(v.err, errDamaged)
	}
	return s, nil
}

// DeclaredAt returns when a revision was signed, by its signer's own clock.
func (v *View) DeclaredAt(ctx context.Context, r *Record) (time.Time, error) {
	s, err := v.Signed(ctx, r)
	if err != nil {
		return time.Time{}, err
	}
	return s.Statement.DeclaredAt, nil
}

// Unsettled returns the members for which somebody who looked at a past day at time t may have seen something else than
// the index holds now. An erased text is erased on every day, a key that is registered later makes its earlier entries count,
// and a log can add an anchor to a day until it has one of a later day. The secretariat's duties also rest on the others' disputes.
func (v *View) Unsettled(ctx context.Context, day string, t time.Time) ([]string, error) {
	cities := list[string](ctx, v.conn, `WITH changed (city, has_notices) AS (
			SELECT r.city, r.kind = 'notice' FROM record_revision r JOIN record_revision n ON n.id = r.erased_by WHERE r.logged_on <= ?1 AND n.logged_on > ?1
			UNION SELECT r.city, r.kind = 'notice' FROM record_revision r JOIN later_notice n ON n.id = r.erased_by WHERE r.logged_on <= ?1
			UNION SELECT o.city, 1 FROM officer o JOIN record_revision r ON r.id = o.first_id WHERE r.logged_on <= ?1 AND o.added_on >= ?1)
		SELECT city FROM changed
		UNION SELECT city FROM city c WHERE incomplete OR NOT EXISTS (SELECT 1 FROM heartbeat h WHERE h.id`+cityIDs+` AND h.day > ?1 AND h.at <= ?2)
			OR kind = 'SECRETARIAT' AND EXISTS (SELECT 1 FROM changed WHERE has_notices)`,
		day, t.Unix())
	return cities, v.err
}
