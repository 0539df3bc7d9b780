package index

import (
	"cmp"
	"context"
	"strings"

	"google.golang.org/protobuf/proto"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/places"
)

// maxWordsLoaded has room for the words of all data uses of two revisions. They count apart, because a
// comparison that is cut short is a weakening.
const maxWordsLoaded = 2 * maxUses * 2 * declaration.MaxBody

// history is the changes.History of one revision. It keeps what it has read, because the revision is
// compared once for rules and once for readers.
type history struct {
	w   *writer
	ctx context.Context // The methods of a History take none.
	r   *revision

	bodies map[declaration.Subject]*declarationv1.Body
	loaded int  // the weight of bodies without their words
	words  int  // the weight of those
	cut    bool // a record was left unread because of maxLoaded

	previous *declarationv1.Body
	from     declaration.Date // when that took effect
	lists    []readList
}

// readList is an answer of Sites.
type readList struct {
	body  *declarationv1.Body
	sites changes.Sites
	err   error
}

func (h *history) Previous(declaration.Subject) (*declarationv1.Body, declaration.Date) {
	if h.previous == nil {
		day := value[string](h.ctx, h.w.conn, "SELECT effective_on FROM record_revision WHERE id = ?", h.r.previous)
		h.from, _ = declaration.ParseDate(day) // It is zero if no earlier revision counts.
		h.previous = h.w.parse(h.w.rawBody(h.ctx, h.r.previous))
	}
	return h.previous, h.from
}

func (h *history) WasOwn(subject declaration.Subject) bool {
	return value[bool](h.ctx, h.w.conn, `SELECT 1 FROM record_revision
		WHERE subject = ? AND id < ? AND provenance <> 'IMPORTED_BY_OTHERS' AND operation <> 'WITHDRAW' LIMIT 1`,
		h.w.key(subject.String()), h.r.id)
}

// Record also notes in the table basis that the revision's changes rest on the subject.
func (h *history) Record(subject declaration.Subject) *declarationv1.Body {
	if body, ok := h.bodies[subject]; ok {
		return body
	}
	if h.loaded > maxLoaded || h.words > maxWordsLoaded {
		h.cut = true
		return nil
	}
	w, key := h.w, h.w.key(subject.String())
	w.exec(h.ctx, "INSERT OR IGNORE INTO basis VALUES (?, ?)", h.r.id, key)
	id := value[int64](h.ctx, w.conn, `SELECT ifnull((SELECT max(id) FROM record_revision WHERE subject = ?1 AND id < ?2),
		(SELECT min(id) FROM record_revision WHERE subject = ?1))`, key, h.r.id)
	raw := w.rawBody(h.ctx, id)
	h.bodies[subject] = w.parse(raw)
	size := 0
	for _, c := range h.bodies[subject].GetWords() {
		size += len(c.GetHead()) + len(c.GetValue())
	}
	h.words += 2 * size
	h.loaded += weight(raw) - 2*size + 1<<10
	w.Spent = min(w.Spent+(len(raw)-size)>>14, maxSpent)
	return h.bodies[subject]
}

func (h *history) Stands(subject declaration.Subject) bool {
	return !value[bool](h.ctx, h.w.conn, "SELECT operation = 'WITHDRAW' FROM record_revision WHERE subject = ? AND id < ? ORDER BY id DESC LIMIT 1",
		h.w.key(subject.String()), h.r.id)
}

// Namesakes returns only as many as changes.Explain reads.
func (h *history) Namesakes(_ declaration.Kind, key changes.NameKey) (subjects []declaration.Subject) {
	found := list[string](h.ctx, h.w.conn, `SELECT subject FROM name_key k CROSS JOIN record_revision USING (id)
		WHERE key = ?1 AND withdraws = 1 AND k.id >= ?2 AND k.id < ?3 AND (next_id IS NULL OR next_id > ?3)
		ORDER BY k.id DESC LIMIT ?4`, string(key), h.w.base, h.r.id, changes.MaxNamesakes)
	for _, name := range found {
		if subject, err := declaration.ParseSubject(strings.TrimPrefix(name, h.w.key(""))); err == nil {
			subjects = append(subjects, subject)
		}
	}
	return subjects
}

func (h *history) Sites(body *declarationv1.Body) (changes.Sites, error) {
	for _, l := range h.lists {
		if proto.Equal(l.body, body) {
			return l.sites, l.err
		}
	}
	sites, err := h.w.sitesOf(h.ctx)(body)
	if read := sites.Details; read != nil {
		sites.Details = func() (func(*declarationv1.Site) string, error) {
			if !h.affordDetails(body) {
				return nil, errBudget
			}
			return read()
		}
	}
	h.lists = append(h.lists, readList{body, sites, err})
	return sites, err
}

// affordDetails takes a file of details from the budget for comparing lists, if that has room.
func (h *history) affordDetails(body *declarationv1.Body) bool {
	const bytesPerSite = 200
	cost := places.DetailsSize(body) / bytesPerSite
	if h.w.Compared+cost > maxCompared {
		return false
	}
	h.w.Compared += cost
	return true
}

// addNameKeys lists a withdrawal under its name, and any other revision under the names it seeks.
func (o *ownRows) addNameKeys(r *revision) {
	keys, withdraws := changes.Sought(r.Statement, r.body), r.Operation == declaration.Withdraw
	if key := changes.KeyOf(r.body); withdraws && key != "" {
		keys = append(keys, key)
	}
	for _, key := range keys {
		o.add("INSERT OR IGNORE INTO name_key VALUES (?, ?, ?)", string(key), withdraws, r.id)
	}
}

// removeNameKeys undoes addNameKeys. The hash of an erased name would let anybody test a guess.
func (w *writer) removeNameKeys(ctx context.Context, id int64, body *declarationv1.Body) {
	for _, key := range append(changes.KeysOf(body), changes.KeyOf(body)) {
		w.exec(ctx, "DELETE FROM name_key WHERE key = ? AND withdraws IN (0, 1) AND id = ?", string(key), id)
	}
}

// findLateNamesakes makes the revisions that sought a withdrawal's name rest on it. They could not
// find it while its body was missing.
func (w *writer) findLateNamesakes(ctx context.Context, r *revision) {
	w.exec(ctx, `INSERT OR IGNORE INTO basis SELECT id, ? FROM name_key WHERE key = ? AND withdraws = 0 AND id BETWEEN ? AND ?`,
		w.key(r.Subject.String()), string(changes.KeyOf(r.body)), r.id, cmp.Or(r.next, w.lastID()))
}
