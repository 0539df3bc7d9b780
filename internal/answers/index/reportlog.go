package index

// This file finds the reports in one log.

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/cityproof/cityproof/internal/register/declaration"
)

const (
	// freshDays is how long a report is news.
	freshDays = 30
	// repeatDays is how far apart a notice of suspension and a change of the status count as one event.
	repeatDays = 7
	// maxReports limits the reports of one log to the newest (I8).
	maxReports = 1000
	// maxReported limits the systems of one report. The door lets a report name no more.
	maxReported = 50
)

// These conditions select the rows of notice_fields and of assessment_fields that report something.
const (
	noticeReports     = "type IN ('INCIDENT', 'SUSPENSION', 'SANCTION')"
	assessmentReports = "state = 'COMPLETED' AND (outcome = 'HIGH_RESIDUAL_RISK' OR recommendation = 'DO_NOT_CONTINUE')"
)

// candidatesSQL selects, in the log of the city ?3, the newest revisions that report something, and
// the amendments that suspend a system. An erased revision has no fields, so it is never among them.
const candidatesSQL = `SELECT r.id, r.subject, r.revision, c.kind, r.logged_at,
		ifnull(coalesce(b.json ->> '$.notice.discovered_on', b.json ->> '$.assessment.completed_on'), '')
	FROM (SELECT id, type AS kind FROM notice_fields WHERE ` + noticeReports + ` AND id` + idsOfThird + `
		UNION ALL SELECT id, iif(outcome = 'HIGH_RESIDUAL_RISK', 'HIGH_RISK', 'ADVICE_AGAINST') FROM assessment_fields
			WHERE ` + assessmentReports + ` AND id` + idsOfThird + `
		UNION ALL SELECT f.id, 'STATUS' FROM deployment_fields f CROSS JOIN record_revision a ON a.id = f.id
			CROSS JOIN deployment_fields before ON before.id = a.previous_id
			WHERE f.status = 'SUSPENDED' AND before.status IS NOT 'SUSPENDED' AND a.operation = 'AMEND' AND f.id` + idsOfThird + `
	) c CROSS JOIN record_revision r ON r.id = c.id CROSS JOIN body b ON b.id = c.id
	WHERE r.known_on <= ?1 AND (c.kind = 'STATUS' OR r.known_until > ?1 AND r.provenance <> 'IMPORTED_BY_OTHERS')
	ORDER BY r.id DESC LIMIT ?2`

// readReports returns the reports of one log, oldest first.
func (v *View) readReports(ctx context.Context, city string) (out []*Report) {
	for scan := range v.rows(ctx, candidatesSQL, v.upto, maxReports, city) {
		r := &Report{City: city}
		var record, knownSince string
		var revision, loggedAt int64
		scan(&r.ID, &record, &revision, &r.Kind, &loggedAt, &knownSince)
		r.Key, r.firstID, r.LoggedAt = record, r.ID, time.Unix(loggedAt, 0).UTC()
		systems := []string{record}
		if r.Kind == StatusSuspended {
			r.Key = fmt.Sprint(record, "@", revision)
		} else if isOwn := r.readFirst(ctx, v); isOwn {
			systems = v.systemsNamedBy(ctx, r)
		} else {
			continue
		}
		if isErased := r.readWithdrawal(ctx, v, record); isErased {
			continue
		}
		r.Index = uint64(r.ID % perCity) //nolint:gosec // An id is never negative.
		r.SignedAt = r.readSignedAt(ctx, v)
		r.About = v.readReported(ctx, systems)
		r.IsFresh = v.Day <= dayOf(r.LoggedAt.AddDate(0, 0, freshDays).Unix()) && !isOverAYearBefore(knownSince, r.LoggedAt)
		if len(r.About) > 0 {
			out = append(out, r)
		}
	}
	slices.SortFunc(out, func(a, b *Report) int { return cmp.Compare(a.firstID, b.firstID) })
	markRepeats(out)
	return out
}

// isOverAYearBefore reports whether all that a date may mean lies over a year before a time.
func isOverAYearBefore(date string, at time.Time) bool {
	d, err := declaration.ParseDate(date)
	return err == nil && dayOf(d.Last().Unix()) < dayOf(at.AddDate(-1, 0, 0).Unix())
}

// readFirst dates a notice or an assessment by its first revision that reported something, and
// reports whether that was the city's own word. Revisions without a body that come just before
// it count too. Otherwise a correction with an erasure would make an old report fresh.
func (r *Report) readFirst(ctx context.Context, v *View) (isOwn bool) {
	const query = `SELECT r.id, r.logged_at, r.provenance = 'CITY_OWN', r.body_state = 'HELD',
		EXISTS (SELECT 1 FROM notice_fields WHERE id = r.id AND ` + noticeReports + `)
			OR EXISTS (SELECT 1 FROM assessment_fields WHERE id = r.id AND ` + assessmentReports + `)
		FROM record_revision r WHERE r.subject = ?1 ORDER BY r.id LIMIT ?2`
	followsHeld := true
	for scan := range v.rows(ctx, query, r.Key, MaxLimit) {
		var id, at int64
		var own, held, reports bool
		scan(&id, &at, &own, &held, &reports)
		if followsHeld {
			r.firstID, r.LoggedAt, isOwn = id, time.Unix(at, 0).UTC(), own
		}
		if reports {
			break
		}
		followsHeld = held
	}
	return isOwn
}

// readWithdrawal notes whether a report's record is withdrawn, and reports whether the words that
// were withdrawn have been erased.
func (r *Report) readWithdrawal(ctx context.Context, v *View, record string) (isErased bool) {
	const query = `SELECT r.id, before.body_state = 'ERASED' FROM record_revision r CROSS JOIN record_revision before ON before.id = r.previous_id
		WHERE r.subject = ?1 AND r.known_on <= ?2 AND r.known_until > ?2 AND r.operation = 'WITHDRAW'`
	for scan := range v.rows(ctx, query, record, v.upto) {
		scan(&r.ID, &isErased)
		r.IsWithdrawn = true
	}
	return isErased
}

// readSignedAt returns SignedAt. A city's clock that is ahead can't date a report in the future.
func (r *Report) readSignedAt(ctx context.Context, v *View) time.Time {
	id, at := r.firstID, r.LoggedAt
	if r.IsWithdrawn {
		id = r.ID
	}
	for scan := range v.rows(ctx, "SELECT envelope, logged_at FROM statement CROSS JOIN record_revision USING (id) WHERE id = ?", id) {
		var entry string
		var loggedAt int64
		scan(&entry, &loggedAt)
		at = time.Unix(loggedAt, 0).UTC()
		if s, err := declaration.ParseSigned([]byte(entry)); err == nil && s.Statement.DeclaredAt.Before(at) {
			at = s.Statement.DeclaredAt
		}
	}
	return at
}

// systemsNamedBy returns the keys of the systems that a notice or an assessment is about. It does
// not follow replaces, because a successor must not inherit the blame.
func (v *View) systemsNamedBy(ctx context.Context, r *Report) (systems []string) {
	// The second column is the revision in which the report first named the record.
	const query = `SELECT l.target, (SELECT min(e.id) FROM record_revision e CROSS JOIN link k ON k.id = e.id AND k.field = l.field AND k.target = l.target WHERE e.subject = ?2)
		FROM link l WHERE l.id = ?1 AND l.field IN ('about', 'covers')
		UNION ALL SELECT n.subject, max(n.id + 1, ?4) FROM link l CROSS JOIN record_revision n USING (id)
		WHERE l.target = ?2 AND l.field = 'assessments' AND n.known_on <= ?3 AND n.known_until > ?3
		LIMIT ?5`
	for scan := range v.rows(ctx, query, r.ID, r.Key, v.upto, r.firstID, maxReported) {
		var key string
		var namedAt int64
		scan(&key, &namedAt)
		if subjectOf(key).Kind == declaration.DataUse {
			key = v.onlyUser(ctx, key, namedAt)
		}
		if subjectOf(key).Kind == declaration.Deployment && !slices.Contains(systems, key) {
			systems = append(systems, key)
		}
	}
	return systems
}

// onlyUser returns the one record that had a data use at the entry with the id at, or "" if none or
// several had. So a system that takes the data over later does not take the report with it. If a
// record's revision of that time is erased, the next one speaks for it.
func (v *View) onlyUser(ctx context.Context, use string, at int64) string {
	const query = `SELECT DISTINCT u.subject FROM link l CROSS JOIN record_revision u USING (id)
		WHERE l.target = ?1 AND l.field = 'data_uses' AND u.operation <> 'WITHDRAW' AND ifnull(u.next_id > ?2, 1)
		AND (u.id < ?2 OR EXISTS (SELECT 1 FROM record_revision e WHERE e.id = u.previous_id AND e.id < ?2 AND e.body_state = 'ERASED'))
		LIMIT 2`
	if users := list[string](ctx, v.conn, query, use, at); len(users) == 1 {
		return users[0]
	}
	return ""
}

// readReported returns those of some systems that are the city's own. A retired or withdrawn one
// counts, because other cities may still use what this one has given up.
func (v *View) readReported(ctx context.Context, keys []string) (out []ReportedSystem) {
	const query = `SELECT ifnull(k.name_key, ''), ifnull(k.description_key, ''), ifnull(f.status, '')
		FROM record_revision r CROSS JOIN likeness k USING (id) CROSS JOIN deployment_fields f USING (id)
		WHERE r.subject = ?1 AND r.known_on <= ?2 AND r.known_until > ?2`
	for _, key := range keys {
		for scan := range v.rows(ctx, query, key, v.upto) {
			s := ReportedSystem{Key: key}
			scan(&s.NameKey, &s.DescriptionKey, &s.Status)
			out = append(out, s)
		}
	}
	return out
}

// markRepeats finds, among one log's reports in their order, the suspensions that the city has just
// reported in the other form. The desk offers to change the status after a notice, and other cities
// should hear of the two as one. A system's report is repeated only once, so its next suspension is news.
func markRepeats(reports []*Report) {
	type said struct {
		system string
		kind   ReportKind
	}
	otherForm := map[ReportKind]ReportKind{ReportedSuspension: StatusSuspended, StatusSuspended: ReportedSuspension}
	unrepeated := map[said]*Report{}
	for _, r := range reports {
		other, isSuspension := otherForm[r.Kind]
		if !isSuspension {
			continue
		}
		r.isRepeat = true
		for _, s := range r.About {
			first := unrepeated[said{s.Key, other}]
			if first == nil || first.LoggedAt.Before(r.LoggedAt.AddDate(0, 0, -repeatDays)) {
				r.isRepeat = false
			}
		}
		if r.IsWithdrawn {
			continue
		}
		for _, s := range r.About {
			if !r.isRepeat {
				unrepeated[said{s.Key, r.Kind}] = r
				continue
			}
			first := unrepeated[said{s.Key, other}]
			first.Repeats = append(first.Repeats, r)
			delete(unrepeated, said{s.Key, other})
		}
	}
}
