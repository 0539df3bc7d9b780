package index

import (
	"cmp"
	"context"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// assessed answers whether a system has a completed impact assessment, at the entry with the id at.
//
// It is YES for an assessment that rule O-01 accepts, or if a register or the city's table says so,
// which need not name the kind. It is NO if the system has only other assessments, or an exemption,
// or if the register says so.
func (w *writer) assessed(ctx context.Context, id int64, b *declarationv1.Body, at int64) string {
	answer := cmp.Or(map[changes.Assessed]string{changes.AssessedNo: "NO", changes.AssessedYes: "YES"}[max(changes.AssessedIn(b), changes.AssessedInWords(b))], NotSaid)
	if b.GetDeployment().GetExemption() != nil {
		answer = later(answer, "NO", assessedOrder...)
	}
	// It looks at the newest 200 revisions that cover the system (I8).
	for scan := range w.rows(ctx, `SELECT iif(f.state = 'COMPLETED' AND ifnull(f.kind IN ('PIA', 'DPIA', 'FRIA', 'IAMA', 'FRAIA', 'AIIA', 'AIA'), a.provenance <> 'CITY_OWN')
			AND NOT ifnull(f.threshold_only, 0), 'YES', 'NO')
		FROM (SELECT (SELECT max(id) FROM record_revision WHERE subject = l.target AND id <= ?2) AS id FROM link l WHERE l.id = ?1 AND l.field = 'assessments'
			UNION ALL SELECT * FROM (SELECT id FROM link WHERE target = (SELECT subject FROM record_revision WHERE id = ?1)
				AND field = 'covers' AND id <= ?2 ORDER BY id DESC LIMIT 200))
		CROSS JOIN record_revision a USING (id) CROSS JOIN assessment_fields f USING (id)
		WHERE a.operation <> 'WITHDRAW' AND ifnull(a.next_id > ?2, 1)
			AND (a.provenance <> 'IMPORTED_BY_OTHERS' OR a.provenance = (SELECT provenance FROM record_revision WHERE id = ?1))`, id, at) {
		var one string
		scan(&one)
		answer = later(answer, one, assessedOrder...)
	}
	return answer
}

// assessedOrder has the answers of assessed. A later one outweighs an earlier one.
var assessedOrder = []string{NotSaid, "NO", "YES"}

// covered returns the revisions of the systems that an assessment's revision belongs to.
func (w *writer) covered(ctx context.Context, r *revision) []int64 {
	if r.Subject.Kind != declaration.Assessment {
		return nil
	}
	return list[int64](ctx, w.conn, coveredSQL+limitSpent, r.id, r.previous, w.key(r.Subject.String()))
}

// coveredSQL selects the revisions that the revision ?1 or ?2 covers, and those that name the record ?3.
const coveredSQL = `SELECT d.id FROM link l CROSS JOIN record_revision d ON d.subject = l.target WHERE l.id IN (?1, ?2) AND l.field = 'covers'
	UNION SELECT id FROM link WHERE target = ?3 AND field = 'assessments'`

// answerAssessed renews the answers of the systems that a new revision of an assessment concerns.
func (w *writer) answerAssessed(ctx context.Context, r *revision) {
	w.renewAnswers(ctx, r, list[int64](ctx, w.conn, "SELECT id FROM ("+coveredSQL+") CROSS JOIN record_revision USING (id) WHERE next_id IS NULL"+limitSpent,
		r.id, r.previous, w.key(r.Subject.String())))
}
