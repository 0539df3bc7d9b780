package index

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"time"

	"github.com/cityproof/cityproof/internal/answers/paging"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/news"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// This file finds the entries that one order of erasure has made. news.ErasureFinder has the rule.

// touchErasure has the whole timeline read again if r may belong to an erasure. Only such a reading finds erasures,
// because a notice changes the labels of earlier entries.
func (w *writer) touchErasure(ctx context.Context, r *revision) {
	mayKeep := r.Operation == declaration.Amend && r.body.GetReason() != nil &&
		value[bool](ctx, w.conn, "SELECT 1 FROM record_revision WHERE id = ? AND erased_by IS NOT NULL", r.previous)
	if mayKeep || r.Erasure(r.body) != nil {
		w.touch(0)
	}
}

// readErasures returns the erasure that each entry of a log belongs to, by the entry's index.
func (c *conn) readErasures(ctx context.Context, l logNumber) map[uint32]*news.Erasure {
	const erased = "record_revision e INDEXED BY record_erased"
	const ofCity = " WHERE e.erased_by IS NOT NULL AND e.city = ?1"
	if !value[bool](ctx, c, "SELECT 1 FROM "+erased+ofCity+" LIMIT 1", l.city) {
		return nil
	}

	var finder news.ErasureFinder
	for scan := range c.rows(ctx, `SELECT id, envelope, json FROM notice_fields CROSS JOIN statement USING (id) CROSS JOIN body USING (id)
		WHERE id BETWEEN ? AND ? AND type = 'ERASURE' ORDER BY id`, l.base, l.base+perCity-1) {
		var id int64
		var envelope, raw []byte
		scan(&id, &envelope, &raw)
		s, body := c.parseStatement(envelope), c.parse(raw)
		order := s.Erasure(body)
		if order == nil {
			continue
		}

		for scan := range c.rows(ctx, "SELECT subject, revision FROM "+erased+ofCity+" AND body_sha256 = ?2 AND leaf = ?3",
			l.city, order.Body[:], proof.Hash(order.Leaf).String()) {
			var key string
			var number uint32
			scan(&key, &number)
			finder.AddNotice(int(id-l.base), s, body, news.Version{Subject: subjectOf(key), Revision: number})
		}
	}

	for scan := range c.rows(ctx, `SELECT s.id, s.envelope, b.json, EXISTS (SELECT 1 FROM main.difference WHERE id = s.id AND shown = 'WEAKENS')
		FROM `+erased+" CROSS JOIN body b ON b.id = e.next_id CROSS JOIN statement s ON s.id = b.id"+ofCity, l.city) {
		var id int64
		var envelope, raw []byte
		var weakens bool
		scan(&id, &envelope, &raw, &weakens)
		finder.AddAmendment(int(id-l.base), c.parseStatement(envelope), c.parse(raw), weakens)
	}

	byEntry := map[uint32]*news.Erasure{}
	for _, e := range finder.Finish() {
		for _, index := range slices.Concat(e.Notices, e.Amendments) {
			byEntry[uint32(index)] = e //nolint:gosec // It is below perCity.
		}
	}
	return byEntry
}

// parseStatement parses a stored entry. It returns an empty statement after an error, which is in c.err.
func (c *conn) parseStatement(envelope []byte) *declaration.Statement {
	signed, err := declaration.ParseSigned(envelope)
	if err != nil {
		c.fail(errDamaged)
		return &declaration.Statement{}
	}
	return signed.Statement
}

// Erasure is what one order has erased, as one piece of news.
type Erasure struct {
	// Notice is its first notice, which stays the same while more arrive.
	Notice *Record
	// Revisions and Records count what has lost its text.
	Revisions, Records int
	// First has the newest revisions of the first news.ShownLines records.
	First []*Record
	// GrewAt is the KnownAt of its last entry.
	GrewAt time.Time

	erased []news.Version
}

func (v *View) loadErasure(ctx context.Context, t *timeline, e *news.Erasure) *Erasure {
	records := e.Records()
	out := &Erasure{Notice: v.load(ctx, t.base+int64(e.Notices[0])), Revisions: len(e.Erased), Records: len(records), erased: e.Erased}

	last := t.base + int64(slices.Max(slices.Concat(e.Notices, e.Amendments)))
	out.GrewAt = time.Unix(value[int64](ctx, v.conn, "SELECT known_at FROM record_revision WHERE id = ?", last), 0).UTC()

	for _, subject := range records[:min(len(records), news.ShownLines)] {
		r, err := v.Record(ctx, t.city+"/"+subject.String())
		if err == nil { // The view keeps any error but that the record is later than its day.
			out.First = append(out.First, r)
		}
	}
	return out
}

// Erasure returns the erasure that has a notice with a key, or ErrNotFound.
func (v *View) Erasure(ctx context.Context, key string) (*Erasure, error) {
	id := value[int64](ctx, v.conn, "SELECT min(id) FROM record_revision WHERE subject = ?", key)
	for _, l := range v.logNumbers(ctx) {
		if id == 0 || id-id%perCity != l.base {
			continue
		}

		t := v.timeline(ctx, l)
		e := t.erasures[uint32(id%perCity)] //nolint:gosec // It is below perCity.
		if e != nil {
			found := v.loadErasure(ctx, t, e)
			return found, v.err
		}
	}
	return nil, cmp.Or(v.err, fmt.Errorf("%w: %.80q is no notice of an erasure", ErrNotFound, key))
}

// ErasedIn is like Erasures, for the revisions of one erasure. Those of one record stand together.
func (v *View) ErasedIn(ctx context.Context, e *Erasure, c *paging.Cursor, offset, limit int) ([]*Record, int, error) {
	versions := make([][2]any, len(e.erased))
	for i, version := range e.erased {
		versions[i] = [2]any{e.Notice.City + "/" + version.Subject.String(), version.Revision}
	}
	list, err := json.Marshal(versions)
	if err != nil {
		return nil, 0, err
	}

	s := &selection{"record_revision", "known_on <= ?1 AND (subject, revision) IN (SELECT value ->> 0, value ->> 1 FROM json_each(?2))", []any{v.upto, string(list)}}
	total := v.count(ctx, s)
	page, err := v.loadPart(ctx, "SELECT id"+s.String()+" ORDER BY kind = 'notice', kind, length(subject), subject, id", s, c, offset, limit)
	return page, total, err
}
