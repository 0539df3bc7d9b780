package index

// This file finds the notices of which a record's own page warns.

import (
	"cmp"
	"context"
)

// Incidents returns the newest revision in which r's city reported an incident about r or its data.
// It returns one of a notice that stands and one of a notice that has been withdrawn, the newer first.
// It also finds replaced revisions, so that a city can't take the report off the record by amending it.
func (v *View) Incidents(ctx context.Context, r *Record) ([]*Record, error) {
	if !v.hasKind(ctx, r.City, "not") {
		return nil, v.err
	}
	const query = `SELECT max(l.id) AS newest FROM link l CROSS JOIN record_revision f USING (id) CROSS JOIN notice_fields n USING (id)
		WHERE l.target IN ` + itsOwn + ` AND l.field = 'about' AND f.city = ?2 AND f.known_on <= ?3 AND n.type = 'INCIDENT' AND f.operation <> 'WITHDRAW'
		GROUP BY (SELECT operation = 'WITHDRAW' FROM record_revision WHERE subject = f.subject AND known_on <= ?3 ORDER BY id DESC LIMIT 1)
		ORDER BY newest DESC`
	return v.loadAll(ctx, list[int64](ctx, v.conn, query, r.Key(), r.City, v.upto))
}

// OpenSuspension returns the first revision of the newest standing notice that suspends a system, or
// nil. It is nil too if the system's record has had the status suspended at that time or since.
func (v *View) OpenSuspension(ctx context.Context, system *Record) (*Record, error) {
	if !v.hasKind(ctx, system.City, "not") {
		return nil, v.err
	}
	const query = `SELECT first FROM (
		SELECT (SELECT min(id) FROM record_revision WHERE subject = f.subject) AS first
		FROM link l CROSS JOIN record_revision f USING (id) CROSS JOIN notice_fields n USING (id)
		WHERE l.target = ?1 AND l.field = 'about' AND n.type = 'SUSPENSION' AND f.known_on <= ?2 AND f.known_until > ?2 AND f.operation <> 'WITHDRAW'
		ORDER BY first DESC LIMIT 1)
		WHERE NOT EXISTS (SELECT 1 FROM record_revision s LEFT JOIN deployment_fields d USING (id) LEFT JOIN service_fields e USING (id)
			WHERE s.subject = ?1 AND s.known_on <= ?2 AND ifnull(s.next_id > first, 1) AND ifnull(d.status, e.status) = 'SUSPENDED')`
	all, err := v.loadAll(ctx, list[int64](ctx, v.conn, query, system.Key(), v.upto))
	return cmp.Or(all...), err
}
