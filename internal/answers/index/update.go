package index

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"hash/fnv"
	"slices"

	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/news"
)

// This file finds the revisions that one update of a table has made.

// updated is a revision that the notice of an update has taken.
type updated struct {
	news.Revision
	index, notice uint32 // of the two entries
	update        uint64 // a hash of the stem that the update's notices share
}

// takenBy joins the tag t of an update's notice with the last revision x before it of each record that it names.
const takenBy = `tag t INDEXED BY tag_update CROSS JOIN link l ON l.id = t.id AND l.field = 'about'
	CROSS JOIN record_revision x ON x.id = (SELECT max(id) FROM record_revision WHERE subject = l.target AND id < t.id)
	WHERE t.field = 'update' AND x.provenance <> 'IMPORTED_BY_OTHERS' AND x.kind IN ('deployment', 'service', 'data_use', 'assessment')`

// stem returns that of an update's notice, or "". Amending the notice later takes no further revisions.
func (r *revision) stem() string {
	if r.Operation != declaration.Publish {
		return ""
	}
	return news.UpdateOf(r.body)
}

// touchUpdated touches the revisions that r takes, whose labels change with that.
func (w *writer) touchUpdated(ctx context.Context, r *revision) {
	if r.stem() != "" {
		w.touch(cmp.Or(value[int64](ctx, w.conn, "SELECT min(x.id) FROM "+takenBy+" AND t.id = ?", r.id), r.id))
	}
}

// readUpdated returns those in a range of ids, in the order of the log. Of two notices, the first takes a revision.
func (c *conn) readUpdated(ctx context.Context, first, last int64) (out []updated) {
	const query = `SELECT x.id, min(t.id), t.value, x.subject, x.operation, ifnull((SELECT json ->> 'source_id' FROM body WHERE id = iif(x.erased_by IS NULL, x.id,
			(SELECT max(id) FROM record_revision WHERE subject = x.subject AND erased_by IS NULL))), ''),
		EXISTS (SELECT 1 FROM record_revision WHERE subject = x.subject AND x.id IN (id, next_id) AND erased_by IS NOT NULL),
		EXISTS (SELECT 1 FROM mention_row WHERE id = x.id) OR EXISTS (SELECT 1 FROM tag WHERE id = x.id AND field = 'watch'),
		(SELECT '[' || group_concat(json) || ']' FROM main.difference WHERE id = x.id AND shown NOT NULL)
		FROM ` + takenBy + ` AND t.id BETWEEN ?1 AND ?2 AND x.id >= ?1 GROUP BY x.id ORDER BY x.id`
	for scan := range c.rows(ctx, query, first, last) {
		var id, notice int64
		var stem, key, sourceID string
		var operation declaration.Operation
		var isUnread, isWatched bool
		var stored []byte
		scan(&id, &notice, &stem, &key, &operation, &sourceID, &isUnread, &isWatched, &stored)
		var list []changes.Change
		if stored != nil && json.Unmarshal(stored, &list) != nil {
			c.fail(errDamaged)
		}
		hash := fnv.New64a()
		_, _ = hash.Write([]byte(stem)) // It never fails.

		subject := subjectOf(key)
		r := news.Weigh(subject, operation, sourceID, isWatched, list)
		isRowKnown := sourceID != "" || subject.Kind == declaration.Deployment || subject.Kind == declaration.Service
		if isUnread && isRowKnown { // Any other part would count beside its own system.
			r = r.Unread()
		}
		out = append(out, updated{r, uint32(id % perCity), uint32(notice % perCity), hash.Sum64()}) //nolint:gosec // Both fit.
	}
	return out
}

// searchUpdated returns the position in t.updated of the first revision that has at least the given index.
func (t *timeline) searchUpdated(index uint32) (at int, found bool) {
	return slices.BinarySearchFunc(t.updated, index, func(u updated, index uint32) int { return cmp.Compare(u.index, index) })
}

// updateAt returns the update of a revision, or 0.
func (t *timeline) updateAt(index uint32) uint64 {
	if at, found := t.searchUpdated(index); found {
		return t.updated[at].update
	}
	return 0
}

// revisionsOf returns the revisions of an update that were known on a day, their ids, and the id of its first notice.
func (t *timeline) revisionsOf(update uint64, upto dayNumber) (all []news.Revision, ids []int64, notice int64) {
	notice, events := untouched, t.revisions
	for _, u := range t.updated {
		if u.update != update {
			continue
		}
		if events[0].index != u.index {
			events = events[searchEvents(events, int64(u.index)):]
		}
		if events[0].day <= upto {
			all, ids, notice = append(all, u.Revision), append(ids, t.base+int64(u.index)), min(notice, t.base+int64(u.notice))
		}
		events = events[1:]
	}
	return all, ids, notice
}

// Update is what a city's new version of a table has changed.
type Update struct {
	// Notice is its first notice.
	Notice *Record
	Counts news.Counts
	Lines  []UpdateLine
}

// Dated returns the list's own day or year, or "".
func (u *Update) Dated() string { return u.Notice.Body.GetNotice().GetOccurredOn() }

// UpdateLine is a line with the revision that it tells of, and the changes of that.
type UpdateLine struct {
	news.Line
	Record  *Record
	Changes []Change
}

// loadUpdate returns an update with its first lines.
func (v *View) loadUpdate(ctx context.Context, t *timeline, update uint64, lines int) *Update {
	revisions, ids, notice := t.revisionsOf(update, numberOf(v.upto))
	item := news.Of(revisions)
	u := &Update{Notice: v.load(ctx, notice), Counts: item.Counts()}
	for _, line := range item.Lines(lines) {
		r := v.load(ctx, ids[line.Lead])
		list, _ := v.ChangesOf(ctx, r) // The view keeps its error.
		u.Lines = append(u.Lines, UpdateLine{line, r, list})
	}
	return u
}

// findUpdate returns the update that has a notice with a key, and its log. That is nil if there is none.
func (v *View) findUpdate(ctx context.Context, key string) (*timeline, uint64) {
	id := value[int64](ctx, v.conn, "SELECT min(id) FROM record_revision WHERE subject = ? AND known_on <= ?", key, v.upto)
	for _, l := range v.logNumbers(ctx) {
		if id == 0 || id-id%perCity != l.base {
			continue
		}
		t := v.timeline(ctx, l)
		if at := slices.IndexFunc(t.updated, func(u updated) bool { return t.base+int64(u.notice) == id }); at >= 0 {
			return t, t.updated[at].update
		}
	}
	return nil, 0
}

// Update returns the update that has a notice with a key, and its first lines, or ErrNotFound.
func (v *View) Update(ctx context.Context, key string, lines int) (*Update, error) {
	t, update := v.findUpdate(ctx, key)
	if t == nil {
		return nil, cmp.Or(v.err, fmt.Errorf("%w: %.80q is no notice of an update", ErrNotFound, key))
	}
	u := v.loadUpdate(ctx, t, update, lines)
	return u, v.err
}

// idsOfUpdate returns the revisions of the update that has a notice with a key. It never returns nil.
func (v *View) idsOfUpdate(ctx context.Context, key string) []int64 {
	var ids []int64
	if t, update := v.findUpdate(ctx, key); t != nil {
		_, ids, _ = t.revisionsOf(update, numberOf(v.upto))
	}
	return append([]int64{}, ids...)
}

// NoticesOf returns the standing notices of change that name a revision's record before its next revision.
func (v *View) NoticesOf(ctx context.Context, r *Record) ([]*Record, error) {
	return v.records(ctx, `SELECT n.id FROM record_revision r CROSS JOIN link l CROSS JOIN notice_fields f CROSS JOIN record_revision n
		WHERE r.id = ?1 AND l.target = r.subject AND l.field = 'about' AND l.id > r.id AND l.id < ifnull(r.next_id, 9223372036854775807)
		AND f.id = l.id AND f.type = 'CHANGE' AND n.id = l.id AND n.known_on <= ?2 AND n.known_until > ?2 AND n.operation <> 'WITHDRAW' ORDER BY n.id`, r.ID, v.upto)
}
