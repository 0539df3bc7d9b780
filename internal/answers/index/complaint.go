package index

import (
	"context"
	"encoding/hex"
	"fmt"
	"strings"
	"time"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/alliance/ticket"
	"github.com/cityproof/cityproof/internal/answers/paging"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// addReply writes what a RESPONSE answers. Only a new notice answers all tickets of a record: correcting an old answer must
// not close the complaints that came since.
func (o *ownRows) addReply(r *revision) {
	const insert = "INSERT INTO reply VALUES (?, ?, ?)"
	switch n := r.body.GetNotice(); {
	case n.GetType() != declarationv1.NoticeType_NOTICE_TYPE_RESPONSE || r.Operation == declaration.Withdraw:
	case n.InReplyToTicket != nil:
		o.add(insert, r.id, o.city, hex.EncodeToString(n.GetInReplyToTicket()))
	case r.Operation == declaration.Publish:
		o.add(insert, r.id, o.city, o.key(short(n.GetInReplyTo())))
	}
}

// takeList writes the tickets of a daily list. Only the first mention of a ticket counts.
func (w *writer) takeList(ctx context.Context, e *checkedEntry) {
	list, logged := e.Complaints, pending
	if w.log.Roster == nil { // A lone log has no anchors. A node lists a day when the next begins.
		logged = dayOf(max(w.Time, min(list.Day.AddDate(0, 0, 1).Unix(), w.now)))
	}
	for _, it := range list.Items {
		w.exec(ctx, "INSERT OR IGNORE INTO ticket VALUES (?, ?, ?, ?, ?, ?, ?)", w.id(e.Index), w.log.City, w.key(it.About.String()),
			it.Hash.String(), min(list.Day.Format(time.DateOnly), logged, lastReceived), logged, e.Leaf.String())
	}
}

// lastReceived keeps the due date of a list from the far future within the years that SQLite knows.
const lastReceived = "9000-01-01"

// dateTickets dates the lists that an anchor covers. A list can't postpone its deadlines by naming a later day than that.
func (w *writer) dateTickets(ctx context.Context, from, to int64) {
	w.exec(ctx, update+"ticket SET logged_on = ?1, received_on = iif(received_on > ?1, ?1, received_on) WHERE city = ?2 AND id >= ?3 AND id < ?4",
		dayOf(w.Time), w.log.City, from, to)
}

// Complaint is what a city's log says about a ticket.
type Complaint struct {
	Hash string
	// ReceivedOn is empty if no list has the ticket. Then only the answer may be set.
	ReceivedOn, DueOn string
	Entry             uint64 // index of the list
	Late              bool   // it had no answer by DueOn
	Lost              bool   // one of View.Losses may have taken its text before that day; it is then never Late

	AnsweredOn string // empty: no answer
	Answer     string // the key of the notice
	Revision   int    // of the notice
	Shared     bool   // the notice answers all open complaints about the record
	Corrected  bool   // AnsweredOn is the day of an earlier revision that is erased, so nobody can read what it answered
}

// ComplaintCounts count listed complaints. One that was answered too late is both answered and late.
type ComplaintCounts struct{ Received, Answered, Late int }

// MaxComplaints bounds the work for one record: counts and pages stop one above it. Without it, a city could make a record's
// page time out by listing millions.
const MaxComplaints = 50_000

// complaintLosses returns the days of each row of complaint_loss.
func (l *Log) complaintLosses() (out [][2]string) {
	if l.Roster == nil {
		return nil
	}
	for _, loss := range l.Roster.DeclaredLosses(l.City) {
		out = append(out, [2]string{loss.From.UTC().Format(time.DateOnly), l.registeredOn(loss.Index)})
	}
	return out
}

// Losses gives the declared losses that may have taken complaints to a town.
type Losses func(town string) []root.Loss

// about returns those that concern a record. A nil Losses has none.
func (of Losses) about(key string) []root.Loss {
	if of == nil {
		return nil
	}
	town, _, _ := strings.Cut(key, "/")
	return of(town)
}

// withCorrections is the table of a city's erased revisions of which a later one is an answer. As in rule O-13 of the
// third book, an answer from which a name was erased keeps its day.
const withCorrections = `, correction AS MATERIALIZED (
	SELECT e.id AS erased, min(n.id) AS readable, e.logged_on, ifnull(f.in_reply_to_ticket, ?3) AS target
	FROM record_revision e INDEXED BY record_erased
	CROSS JOIN record_revision n ON n.subject = e.subject AND n.id > e.id CROSS JOIN notice_fields f ON f.id = n.id
	WHERE e.erased_by IS NOT NULL AND e.city = substr(?3, 1, instr(?3, '/') - 1) AND e.kind = 'notice' AND e.logged_on <= ?2
		AND f.type = 'RESPONSE' AND (f.in_reply_to_ticket IS NOT NULL OR e.revision = 1 AND e.city || '/' || f.in_reply_to = ?3)
	GROUP BY e.id, target)`

// corrected returns the SQL for the least value of a column among the corrections that answer the ticket t.
func corrected(column string) string {
	return "(SELECT min(" + column + ") FROM correction WHERE iif(target = t.about, erased > t.id, target = t.hash AND logged_on >= t.received_on))"
}

// withComplaints begins a query of the table c: the view complaint for the record ?3 and a condition, with the deadlines.
func withComplaints(losses []root.Loss, condition string) string {
	_, view, _ := strings.Cut(viewsSQL, "CREATE VIEW complaint AS")
	view, _, _ = strings.Cut(view, ";")
	due := fmt.Sprintf("date(received_on, '+%d days')", ticket.AnswerDays)
	lost := "false"
	for _, l := range losses { // The log does not show which texts a backup had, so a loss excuses all that were open.
		lost += fmt.Sprintf(" OR received_on <= '%[1]s' AND %[2]s >= '%[1]s' AND ifnull(answered_on, ?1) >= '%[1]s'", l.From.UTC().Format(time.DateOnly), due)
	}
	view = `SELECT id, hash, about, received_on, ifnull(answer, ` + corrected("readable") + `) AS answer,
		(SELECT min(id) FROM (SELECT answer AS id UNION ALL SELECT ` + corrected("erased") + `)) AS first FROM (` + view + ") t"
	// As in saidOn, an answer that the city brought along has its own day.
	view = `SELECT t.id, hash, about, received_on, answer, first IS NOT answer AS corrected, iif(min(logged_on, ?1) <= (SELECT ` + broughtOn + ` FROM as_of, city c WHERE c.city = substr(?3, 1, instr(?3, '/') - 1)),
		min(logged_on, ?1, max(received_on, effective_on)), min(logged_on, ?1)) AS answered_on FROM (` + view + ") t LEFT JOIN record_revision r ON r.id = first"
	return withDay + withCorrections + ", c AS (SELECT *, " + due + " AS due_on, (" + lost + ") AS lost, ifnull(answered_on, ?1) > " + due +
		" AND NOT (" + lost + ") AS late FROM (" + view +
		fmt.Sprintf(") WHERE about = ?3 AND %s LIMIT %d) ", condition, MaxComplaints+1)
}

// CountComplaints counts the complaints about a record.
func (v *View) CountComplaints(ctx context.Context, key string) (ComplaintCounts, error) {
	if !value[bool](context.WithoutCancel(ctx), v.conn, "SELECT 1 FROM ticket WHERE about = ? LIMIT 1", key) { // That holds for most records.
		return ComplaintCounts{}, v.err
	}
	losses := v.Losses.about(key)
	counts := remember(v, fmt.Sprint("complaints ", key, losses), func() (n ComplaintCounts, _ int) {
		for scan := range v.rows(ctx, withComplaints(losses, "true")+"SELECT count(*), count(answer), ifnull(sum(late), 0) FROM c", v.Day, v.upto, key) {
			scan(&n.Received, &n.Answered, &n.Late)
		}
		return n, 0
	})
	return counts, v.err
}

// Complaints returns a page of the complaints about a record, newest first.
func (v *View) Complaints(ctx context.Context, key string, c *paging.Cursor, offset, limit int) ([]Complaint, error) {
	head := v.complaints(ctx, key, "", offset+limit)
	return paging.Take(c, head, offset, limit, func(one Complaint) paging.Key { return paging.KeyOf(one.Hash) }), v.err
}

// Complaint looks for one ticket about a record. A city can answer a ticket before it is listed.
func (v *View) Complaint(ctx context.Context, key string, hash ticket.Hash) (Complaint, error) {
	c := Complaint{Hash: hash.String()}
	if found := v.complaints(ctx, key, c.Hash, 1); len(found) > 0 {
		return found[0], v.err
	}
	city, _, _ := strings.Cut(key, "/")
	for scan := range v.rows(ctx, `SELECT min(logged_on, ?1), subject, revision FROM record_revision
		WHERE logged_on <= ?2 AND id = (SELECT min(id) FROM reply WHERE city = ?3 AND target = ?4)`, v.Day, v.upto, city, c.Hash) {
		scan(&c.AnsweredOn, &c.Answer, &c.Revision)
	}
	return c, v.err
}

// complaints returns all complaints about a record if hash is empty.
func (v *View) complaints(ctx context.Context, key, hash string, limit int) (out []Complaint) {
	condition := "hash = ?4"
	if hash == "" {
		condition = "hash > ?4"
	}
	query := withComplaints(v.Losses.about(key), condition) + `SELECT hash, received_on, due_on, c.id, late, lost, ifnull(answered_on, ''), ifnull(subject, ''), ifnull(revision, 0),
		answer IS NOT NULL AND target IS NOT hash, corrected FROM c LEFT JOIN record_revision r ON r.id = answer LEFT JOIN reply ON reply.id = answer
		ORDER BY c.id DESC, hash LIMIT ?5`
	for scan := range v.rows(ctx, query, v.Day, v.upto, key, hash, limit) {
		var c Complaint
		scan(&c.Hash, &c.ReceivedOn, &c.DueOn, &c.Entry, &c.Late, &c.Lost, &c.AnsweredOn, &c.Answer, &c.Revision, &c.Shared, &c.Corrected)
		c.Entry %= perCity
		out = append(out, c)
	}
	return out
}
