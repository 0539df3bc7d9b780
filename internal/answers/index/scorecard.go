package index

import "context"

// SignedScorecard returns the standing scorecard of the latest day that a secretariat has signed, or
// nil. If day is not empty, only one of that day counts. Of two for a day, the later one does.
func (v *View) SignedScorecard(ctx context.Context, day string) (*Record, error) {
	id := value[int64](ctx, v.conn, withDay+`SELECT r.id FROM as_of, city c CROSS JOIN finding_fields f CROSS JOIN record_revision r ON r.id = f.id
		WHERE c.kind = 'SECRETARIAT' AND f.id`+cityIDs+` AND f.type = 'SCORECARD' AND f.about_city IS NULL
			AND f.as_of <= day AND ?3 IN ('', f.as_of) AND `+ownAndStanding+`
		ORDER BY f.as_of DESC, r.logged_at DESC, r.id DESC LIMIT 1`, v.Day, v.upto, day)
	if id == 0 {
		return nil, v.err
	}
	return v.load(ctx, id), v.err
}
