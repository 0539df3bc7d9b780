package index

import (
	"context"

	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/spelling"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// erase obeys an erasure notice. The notice must name an earlier leaf of its own log with that leaf's body, which must not
// be an erasure notice too.
func (w *writer) erase(ctx context.Context, notice *revision) {
	if e := notice.Erasure(notice.body); e != nil {
		w.eraseBy(ctx, notice.id, e)
	}
}

// eraseBy reports whether the notice with an id has removed a text.
func (w *writer) eraseBy(ctx context.Context, notice int64, e *declaration.Erasure) bool {
	const same = "SELECT id FROM record_revision WHERE id BETWEEN ? AND ? AND body_sha256 = ? AND erased_by IS NULL"
	named := value[int64](ctx, w.conn, same+" AND leaf = ?", w.base, notice-1, e.Body[:], proof.Hash(e.Leaf).String())
	if named == 0 {
		return false
	}
	if r := w.revision(ctx, named); r.Erasure(r.body) != nil {
		return false
	}
	subjects := map[declaration.Subject]bool{}
	var erased []declaration.Subject // Each once, or n equal revisions with n users would cost n².
	for _, id := range list[int64](ctx, w.conn, same, w.base, w.lastID(), e.Body[:]) {
		w.exec(ctx, "UPDATE record_revision SET body_state = ?, erased_by = ?, name = NULL, name_order = NULL, reason = NULL WHERE id = ?", Erased, notice, id)
		r := w.revision(ctx, id)
		parts, covered := w.parts(ctx, r), w.covered(ctx, r)
		w.removeContent(ctx, id)
		r.body = nil
		if w.deriveAgain(ctx, r); !subjects[r.Subject] {
			subjects[r.Subject], erased = true, append(erased, r.Subject)
		}
		w.placeAgain(ctx, parts)
		w.answerAllAgain(ctx, covered)
	}
	for _, subject := range erased {
		w.answerUsersAgain(ctx, subject)
	}
	return true
}

// deriveAgain replaces the answers and changes of a revision whose body was erased or has arrived late.
func (w *writer) deriveAgain(ctx context.Context, r *revision) {
	w.place(ctx, r)
	w.answerAgain(ctx, r)
	w.exec(ctx, "DELETE FROM main.difference WHERE id IN (?, ?)", r.id, r.next)
	w.exec(ctx, "DELETE FROM basis WHERE id IN (?, ?)", r.id, r.next)
	if w.compare(ctx, r); r.next != 0 {
		w.compare(ctx, w.revision(ctx, r.next))
	}
	if r.Operation == declaration.Withdraw && r.body != nil {
		w.findLateNamesakes(ctx, r)
	}
	w.compareAgain(ctx, r)
}

// answerUsersAgain replaces the answers of the records that name a data use.
func (w *writer) answerUsersAgain(ctx context.Context, use declaration.Subject) {
	if use.Kind != declaration.DataUse {
		return
	}
	const users = "SELECT id FROM link WHERE target = ? AND field = 'data_uses'"
	key := w.key(use.String())
	// The old answers must go even if the log can't afford new ones.
	w.exec(ctx, "UPDATE answer SET kept = -1, facets = substr(facets, 1, instr(facets, ?)) || ? WHERE id IN ("+users+")",
		dataMark, notSaid().String(), key)
	w.answerAllAgain(ctx, list[int64](ctx, w.conn, users+limitSpent, key))
}

// answerAllAgain replaces the answers of as many of the revisions as the log can afford.
func (w *writer) answerAllAgain(ctx context.Context, ids []int64) {
	for _, id := range ids {
		if w.afford(1) {
			w.answerAgain(ctx, w.brief(ctx, id))
		}
	}
}

func (w *writer) nextMissing(ctx context.Context, after int64) int64 {
	return value[int64](ctx, w.conn, `SELECT min(id) FROM (
		SELECT min(id) AS id FROM record_revision INDEXED BY record_missing WHERE body_state = 'MISSING' AND id BETWEEN ?1 AND ?2
		UNION ALL SELECT min(id) FROM site_awaited WHERE id BETWEEN ?1 AND ?2)`,
		max(w.base, after+1), w.lastID())
}

// retryMissing asks for the missing bodies and lists of sites again, and reports whether the turn ended first.
func (w *writer) retryMissing(ctx context.Context) (more bool) {
	for !w.over() {
		if w.Retried = w.nextMissing(ctx, w.Retried); w.Retried == 0 {
			return false
		}
		spent := w.Spent
		r := w.revision(ctx, w.Retried)
		w.Spent = spent
		if r.body != nil {
			w.retrySites(ctx, r)
		} else if c := w.fetch(ctx, r.id, r.Statement); c.state != Missing {
			r.body, w.Spent = c.body, max(0, w.Spent-earned)
			w.exec(ctx, "UPDATE record_revision SET body_state = ?, name = ?, name_order = ?, reason = ? WHERE id = ?",
				c.state, null(nameOf(r.body)), spelling.SortKey(nameOf(r.body)), null(textOf(r.body, r.body.GetReason())), r.id)
			w.addContent(ctx, r, c)
			w.deriveAgain(ctx, r)
			w.answerUsersAgain(ctx, r.Subject)
			w.placeAgain(ctx, w.parts(ctx, r))
			w.answerAllAgain(ctx, w.covered(ctx, r))
			w.erase(ctx, r)
		}
	}
	return true
}
