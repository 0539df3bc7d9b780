package index

import (
	"context"
	"encoding/hex"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/alliance/logtime"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/spelling"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// revision is a statement that counts, as the writer sees it.
type revision struct {
	*declaration.Statement
	stamp
	previous, next int64 // ids, or 0
	body           *declarationv1.Body
	organisation   string   // see place
	rows           *ownRows // set if the body has just been added
}

// stamp says where and when a revision was logged, and since when it is known.
type stamp struct {
	id, at int64
	day    string
	known  known
}

// take indexes the next entry.
func (w *writer) take(ctx context.Context, e *checkedEntry) {
	ctx = context.WithoutCancel(ctx) // The driver starts a goroutine for each statement that can be cancelled.
	if e.Head != nil {
		w.takeAnchor(ctx, e)
		return
	}
	w.addToStamp(e.Leaf)
	w.Said = e.Index + 1
	switch {
	case e.Signed != nil:
		w.takeStatement(ctx, e)
	case e.Complaints != nil:
		w.takeList(ctx, e)
	case e.Former: // It is part of no record, and no fault of the city.
	case e.Newer != "":
		w.Incomplete, w.Newer = true, true
		w.ignore(ctx, e.Index, "NEWER", nil)
	default:
		w.ignore(ctx, e.Index, "VOID", nil)
	}
}

func (w *writer) ignore(ctx context.Context, index uint64, why string, identity any) {
	if w.Ignored = true; why == "VOID" {
		w.Void++
	}
	w.exec(ctx, "INSERT INTO ignored (id, why, identity) VALUES (?, ?, ?)", w.id(index), why, identity)
}

// takeAnchor dates the entries that an anchor covers, if it gives log time.
func (w *writer) takeAnchor(ctx context.Context, c *checkedEntry) {
	index, size := c.Index, c.Head.Size
	if size <= index {
		w.Anchored = max(w.Anchored, size)
	}
	var clock logtime.Clock
	from, to := w.base, w.id(min(size, index))
	if w.Anchor != nil {
		w.fail(clock.Add(*w.Anchor))
		from = w.id(w.Anchor.Size)
	}
	if !c.valid && !c.old {
		w.ignore(ctx, index, "VOID", nil)
		return
	}
	if c.anchor == nil || clock.Add(*c.anchor) != nil {
		// It gets no row, because an index that grew by other steps may have skipped it.
		w.Ignored = w.Ignored || !c.skipped
		return
	}
	last, _ := clock.Last()
	if dayOf(last.Time) != dayOf(w.Time) || from < w.id(w.Said) {
		w.addToStamp(c.Leaf)
	}
	if dayOf(last.Time) != dayOf(w.Time) {
		w.exec(ctx, "INSERT INTO heartbeat VALUES (?, ?, ?)", w.id(index), dayOf(last.Time), last.Time)
	}
	w.Anchor, w.AnchorNote, w.Time = &last, string(c.Bytes), last.Time
	if from >= w.id(w.Said) { // It covers only anchors.
		return
	}
	for _, query := range []string{
		update + "record_revision SET logged_on = ?2, logged_at = ?1, " + dateKnown + " WHERE id >= ?3 AND id < ?4",
		update + "record_revision SET gone_on = ?2, " + dateKnownUntil + " WHERE id IN (SELECT previous_id FROM record_revision WHERE id >= ?3 AND id < ?4)",
		update + "answer SET logged_on = ?2, logged_at = ?1, " + dateKnown + " WHERE logged_on = '" + pending + "' AND since >= ?3 AND since < ?4",
		update + "answer SET gone_on = ?2, " + dateKnownUntil + " WHERE gone_on = '" + pending + "' AND until >= ?3 AND until < ?4",
	} {
		w.exec(ctx, query, w.Time, dayOf(w.Time), from, to)
	}
	w.dateTickets(ctx, from, to)
}

// chainHead returns a subject's newest row in a table, or nil.
func (w *writer) chainHead(ctx context.Context, table, key string) (id int64, head *declaration.Head) {
	for scan := range w.rows(ctx, "SELECT id, revision, operation, leaf FROM "+table+" WHERE subject = ? ORDER BY id DESC LIMIT 1", key) {
		head = &declaration.Head{}
		scan(&id, &head.Revision, &head.Operation, (*hashColumn)(&head.Leaf))
	}
	return id, head
}

// hasStatement reports whether the index holds a statement, with any signatures.
func (w *writer) hasStatement(ctx context.Context, key string, s *declaration.Signed) bool {
	const query = "SELECT envelope FROM record_revision JOIN statement USING (id) WHERE subject = ? AND revision = ?"
	held, err := declaration.ParseEnvelope(value[[]byte](ctx, w.conn, query, key, s.Statement.Revision))
	return err == nil && held.Identity() == s.Envelope.Identity()
}

// takeStatement puts a statement into its subject's chain, by the rules of package audit.
func (w *writer) takeStatement(ctx context.Context, e *checkedEntry) {
	s, identity := e.Signed.Statement, e.Signed.Envelope.Identity()
	key, repeat := w.key(s.Subject.String()), false
	previous, head := w.chainHead(ctx, "record_revision", key)
	if w.Ignored {
		if id, late := w.chainHead(ctx, "ignored", key); id > previous {
			head = late
		}
		repeat = value[bool](ctx, w.conn, "SELECT 1 FROM ignored WHERE identity = ? LIMIT 1", identity[:])
	}
	if repeat || s.CheckChain(head) != nil {
		why := "VOID"
		if repeat || w.hasStatement(ctx, key, e.Signed) {
			why = "REPEAT"
		} else if w.Newer { // It may follow an entry that this program can't read.
			why = "NEWER"
		}
		w.ignore(ctx, e.Index, why, identity[:])
		return
	}
	if e.Late {
		w.Ignored = true
		w.exec(ctx, "INSERT INTO ignored VALUES (?, 'LATE', ?, ?, ?, ?, ?)", w.id(e.Index), identity[:], key, s.Revision, s.Operation, e.Leaf.String())
		return
	}
	for _, sig := range e.Signed.Envelope.Signatures {
		id := hex.EncodeToString(sig.KeyID[:])
		signs, known := w.Signers[id]
		if !known {
			signs[0] = e.Index
		}
		w.Signers[id] = [2]uint64{signs[0], e.Index}
	}
	r := &revision{Statement: s, previous: previous, stamp: stamp{id: w.id(e.Index), at: max(w.Time, min(s.DeclaredAt.Unix(), w.now)), day: pending}}
	if w.log.Roster == nil { // A lone log has no anchors, so its own clock must do.
		w.Time, r.day = r.at, dayOf(r.at)
	}
	erasedBy := value[int64](ctx, w.conn, "SELECT erased_by FROM record_revision WHERE city = ? AND body_sha256 = ? AND erased_by IS NOT NULL LIMIT 1",
		s.City, s.BodySHA256[:])
	if erasedBy != 0 {
		e.content = &content{state: Erased}
	}
	r.body = e.content.body
	w.insertRevision(ctx, r, firstDay(s.EffectiveOn.String()), e.Leaf, e.content.state, erasedBy)
	w.exec(ctx, "INSERT INTO statement VALUES (?, ?)", r.id, string(e.Bytes))
	w.derive(ctx, r, e.content)
}

// insertRevision makes r the newest revision of its subject.
func (w *writer) insertRevision(ctx context.Context, r *revision, effectiveOn string, leaf proof.Hash, state BodyState, erasedBy int64) {
	r.known, r.organisation = w.knownSince(ctx, r, effectiveOn), w.about(ctx, r)
	w.exec(ctx, `INSERT INTO record_revision (id, city, kind, subject, revision, operation, logged_on, gone_on, logged_at, previous_id, effective_on,
		provenance, leaf, body_sha256, body_state, erased_by, name, reason, organisation, by_reading, known_on, known_until, known_at, name_order)
		VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)`,
		r.id, r.City, r.Subject.Kind, w.key(r.Subject.String()), r.Revision, r.Operation, r.day, never, r.at, null(r.previous), effectiveOn,
		r.Provenance, leaf.String(), r.BodySHA256[:], state, null(erasedBy), null(nameOf(r.body)), null(textOf(r.body, r.body.GetReason())),
		null(r.organisation), r.known.byReading, r.known.day, never, r.known.at, spelling.SortKey(nameOf(r.body)))
	if r.previous != 0 {
		w.exec(ctx, "UPDATE record_revision SET next_id = ?, gone_on = ?, known_until = ? WHERE id = ?", r.id, r.day, r.known.day, r.previous)
	}
}

// derive writes all that follows from a new revision.
func (w *writer) derive(ctx context.Context, r *revision, c *content) {
	w.Spent = max(0, w.Spent-earned)
	w.Compared = max(0, w.Compared-comparedPerEntry)
	if r.previous != 0 {
		w.endAnswers(ctx, r.previous, r.stamp)
	}
	w.addContent(ctx, r, c)
	w.addAnswer(ctx, r)
	w.compare(ctx, r)
	if r.Subject.Kind == declaration.DataUse {
		w.answerUsers(ctx, r)
	}
	if r.Subject.Kind == declaration.Assessment {
		w.answerAssessed(ctx, r)
	}
	w.placeAgain(ctx, w.parts(ctx, r))
	if r.previous == 0 { // Earlier entries of its batch may refer to it.
		w.compareAgain(ctx, r)
	}
	w.erase(ctx, r)
}

// brief loads a stored revision with its body, and of its statement only what answers depend on.
func (w *writer) brief(ctx context.Context, id int64) *revision {
	r := &revision{Statement: &declaration.Statement{}, stamp: w.stampOf(ctx, id)}
	var key string
	for scan := range w.rows(ctx, `SELECT city, subject, operation, provenance, ifnull(previous_id, 0), ifnull(next_id, 0), ifnull(organisation, '')
		FROM record_revision WHERE id = ?`, id) {
		scan(&r.City, &key, &r.Operation, &r.Provenance, &r.previous, &r.next, &r.organisation)
	}
	raw := w.rawBody(ctx, id)
	r.Subject, r.body = subjectOf(key), w.parse(raw)
	w.Spent += len(raw) >> 12
	return r
}

// revision loads a stored revision with its body and its statement.
func (w *writer) revision(ctx context.Context, id int64) *revision {
	r := w.brief(ctx, id)
	if s := w.invented[id]; s != nil {
		r.Statement = s
		return r
	}

	s, err := declaration.ParseSigned(value[[]byte](ctx, w.conn, "SELECT envelope FROM statement WHERE id = ?", id))
	if err != nil {
		w.fail(errDamaged)
		return r
	}
	r.Statement = s.Statement
	return r
}
