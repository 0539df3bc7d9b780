package index

import (
	"context"
	"fmt"
	"time"
)

// FindingQuery selects findings. An empty field selects all.
type FindingQuery struct {
	// About is the city that was judged, and By the member that published the finding.
	About, By string
	// ScorecardOf selects the scorecards of a day.
	ScorecardOf string
	// Limit is at most MaxLimit, which is also its default.
	Offset, Limit int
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
	total = v.count(ctx, s)
	query := "SELECT f.id" + s.String() + " ORDER BY c.kind IS NOT 'SECRETARIAT', r.logged_at DESC, f.id DESC" + s.page(q.Offset, q.Limit)
	page, err = v.loadAll(ctx, v.numbers(ctx, query, s.args...))
	return page, total, err
}

// Replies returns a city's first standing notices of a type, such as "DISPUTE", that name any revision of r by its leaf.
// An empty city stands for all.
func (v *View) Replies(ctx context.Context, r *Record, city, noticeType string) ([]*Record, error) {
	const few = 10
	return v.loadAll(ctx, list[int64](ctx, v.conn, fmt.Sprintf(`SELECT n.id FROM record_revision r
		CROSS JOIN link l ON l.target = r.leaf AND l.field = 'about_ref'
		CROSS JOIN record_revision n ON n.id = l.id CROSS JOIN notice_fields f ON f.id = n.id
		WHERE r.subject = ?1 AND ?2 IN ('', n.city) AND f.type = ?3 AND n.logged_on <= ?4 AND n.gone_on > ?4 AND n.operation <> 'WITHDRAW'
		ORDER BY n.logged_at, n.id LIMIT %d`, few), r.Key(), city, noticeType, v.upto))
}

// Exchange is a dispute of a finding, with the answers of the finding's author.
type Exchange struct {
	Dispute *Record
	Answers []*Record
}

// Exchanges returns the first disputes of a finding. Only the city that it names can dispute it; any member can dispute a scorecard.
func (v *View) Exchanges(ctx context.Context, finding *Record) (out []Exchange, err error) {
	disputes, err := v.Replies(ctx, finding, finding.Body.GetFinding().GetAbout().GetCity(), "DISPUTE")
	for _, d := range disputes {
		answers, err := v.Replies(ctx, d, finding.City, "DECISION")
		if err != nil {
			return nil, err
		}
		out = append(out, Exchange{d, answers})
	}
	return out, err
}

// Unsettled returns the members for which somebody who looked at a past day at time t may have seen something else than
// the index holds now. An erased text is erased on every day, and a log can add an anchor to a day until it has one of a later day.
func (v *View) Unsettled(ctx context.Context, day string, t time.Time) ([]string, error) {
	cities := list[string](ctx, v.conn, `SELECT r.city FROM record_revision r JOIN record_revision n ON n.id = r.erased_by
		WHERE r.logged_on <= ?1 AND n.logged_on > ?1
		UNION SELECT city FROM city c WHERE incomplete OR NOT EXISTS (SELECT 1 FROM heartbeat h WHERE h.id`+cityIDs+` AND h.day > ?1 AND h.at <= ?2)`,
		day, t.Unix())
	return cities, v.err
}
