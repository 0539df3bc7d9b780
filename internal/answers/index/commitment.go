package index

import (
	"context"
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
}

// commitmentRevisions selects those of the city ?1 up to ?2. The last column is the date that a
// revision leaves to be met, if that has passed before the next one is logged.
const commitmentRevisions = `SELECT r.subject, r.id, r.logged_at, r.operation = 'WITHDRAW', f.state IS 'ABANDONED', r.body_state = 'HELD', ifnull(f.due_on, ''),
	EXISTS (SELECT 1 FROM difference d WHERE d.id = r.id AND d.effect = 'WEAKENS' AND d.field <> 'commitment.withdrawn'
		AND NOT (d.field = 'commitment.state' AND f.state IS 'ABANDONED')),
	CASE WHEN f.conformity_expires_on < min(r.gone_on, ?3) THEN f.conformity_expires_on
		WHEN f.due_on < min(r.gone_on, ?3) AND NOT (f.state IS 'DONE' AND f.attachments > 0) THEN f.due_on ELSE '' END
	FROM record_revision r LEFT JOIN commitment_fields f USING (id)
	WHERE r.subject > ?1 || '/com/' AND r.subject < ?1 || '/com0' AND r.logged_on <= ?2
	ORDER BY length(r.subject), r.subject, r.id`

// Commitments returns every commitment that was logged by the day, also those that are withdrawn
// or erased, by city and number. It reads no bodies.
func (v *View) Commitments(ctx context.Context) ([]Commitment, error) {
	all := perLog(ctx, v, "commitments", func(ctx context.Context, city string) (out []Commitment) {
		var passedBefore string
		for scan := range v.rows(ctx, commitmentRevisions, city, v.upto, v.Day) {
			var key, due, passed string
			var id, at int64
			var withdraws, abandons, held, weakens bool
			scan(&key, &id, &at, &withdraws, &abandons, &held, &due, &weakens, &passed)
			if len(out) == 0 || out[len(out)-1].Key != key {
				out, passedBefore = append(out, Commitment{City: city, Key: key}), ""
			}
			c := &out[len(out)-1]
			if !c.Ended && c.PassedOn == "" && passedBefore != "" && (weakens || withdraws || abandons) {
				c.PassedOn, c.Passed = passedBefore, c.Newest
			}
			if !withdraws || c.Worded == 0 { // The revisions before a withdrawal may not count.
				c.Worded, c.Readable, c.StatedOn = id, held, due
			}
			if weakens {
				c.Weakened = id
			}
			c.Newest, c.LoggedAt, c.Ended = id, at, withdraws || abandons
			passedBefore = passed
		}
		return out
	})
	return all, v.err
}
