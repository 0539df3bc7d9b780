package index

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"reflect"
	"slices"
	"strconv"
	"strings"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/answers/paging"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
)

// maxDifferences limits the stored changes of one revision, in bytes. Those of its words count apart.
const maxDifferences = 512 << 10

// compare stores what a revision changes, and which other records that rests on.
func (w *writer) compare(ctx context.Context, r *revision) {
	w.touch(r.id)
	h := &history{w: w, ctx: ctx, r: r, bodies: map[declaration.Subject]*declarationv1.Body{}}
	ruled := changes.AsRuled(r.Statement, r.body, h) // It goes first, so that readers spend none of its budget.
	all, cut := ruled, h.cut
	if len(ruled) > 0 || r.Operation != declaration.Publish { // Most records continue no other.
		all = changes.Explain(r.Statement, r.body, h)
	}
	differs := !reflect.DeepEqual(all, ruled)
	if differs {
		cut = w.addDifferences(ctx, r.id, ruled, true, false) || cut
	}
	if w.addDifferences(ctx, r.id, all, !differs, true) || cut {
		w.Incomplete = true
		w.markUncompared(ctx, "SELECT ?", r.id)
	}
}

// addDifferences stores changes for rules, for readers, or for both. It reports whether the rules lose a weakening.
func (w *writer) addDifferences(ctx context.Context, id int64, all []changes.Change, ruled, shown bool) (cut bool) {
	size, ofWords := 0, 0
	for n, c := range all { // Those that weaken come first.
		b, err := json.Marshal(c)
		if c.InWords() && err == nil { // An incomplete log loses its rank, and words must not cause that.
			if ofWords += len(b); ofWords > maxDifferences {
				continue
			}
		} else if size += len(b); err != nil || size > maxDifferences {
			w.Incomplete = w.Incomplete || ruled
			return ruled && c.Effect == changes.Weakens
		}
		w.exec(ctx, "INSERT INTO main.difference VALUES (NULL, ?1, ?2, iif(?9, ?3, NULL), ?4, ?5, ?6, ?7, ?8, iif(?10, ?3, NULL))", id, n, c.Effect, c.Topic, c.Field,
			null(c.Old.String()), null(c.New.String()), string(b), ruled, shown)
	}
	return false
}

// markUncompared adds changes.Uncompared to the revisions whose ids a query selects.
func (w *writer) markUncompared(ctx context.Context, ids string, args ...any) {
	c := changes.Uncompared("")
	b, err := json.Marshal(c)
	w.fail(err)
	w.exec(ctx, `INSERT INTO main.difference SELECT NULL, id, -1, ?, ?, ?, NULL, NULL, json_set(?, '$.record', own, '$.name', json_object('type', 'string', 'code', own)), ?
		FROM (SELECT id, substr(subject, length(city) + 2) AS own FROM record_revision WHERE id IN (`+ids+`)) ORDER BY id`,
		append([]any{c.Effect, c.Topic, c.Field, string(b), c.Effect}, args...)...)
}

// compareAgain replaces the changes that other revisions derived through r.
func (w *writer) compareAgain(ctx context.Context, r *revision) {
	const through = "SELECT id FROM basis WHERE subject = ? AND id BETWEEN ? AND ?"
	args := []any{w.key(r.Subject.String()), r.id, cmp.Or(r.next, w.lastID())}
	if r.previous == 0 {
		args[1] = w.base
	}
	ids := list[int64](ctx, w.conn, through+limitSpent, args...)
	if len(ids) > 0 {
		w.touch(slices.Min(ids))
		w.exec(ctx, "DELETE FROM main.difference WHERE id IN ("+through+")", args...)
	}
	var compared int64 // the last id that the budget allowed
	for _, id := range ids {
		if w.afford(4) {
			w.exec(ctx, "DELETE FROM basis WHERE id = ?", id)
			w.compare(ctx, w.revision(ctx, id))
			compared = id
		}
	}
	if len(ids) > 0 && compared != ids[len(ids)-1] {
		w.markUncompared(ctx, through+" AND id > ?", append(args, compared)...)
	}
}

// Change is a change with the revision that made it.
type Change struct {
	changes.Change
	Record *Record
	// Affects has the keys of the first MaxLimit other records that relied on Record then.
	Affects []string
	// Redated is the day that a later revision names in place of Record's, or "".
	Redated string
	// Alike counts the other records in which a register gave the organisation the same new name
	// on that day. It is set only for a query with Fold.
	Alike int
	// Completes says that the change stands for all neutral ones by which the city completed Record,
	// and Alike other imported records, on that day. It is set only for a query with FoldCompletions.
	Completes bool
	// Erasure is set if the change stands for all amendments by which that erasure keeps its records.
	Erasure *Erasure
}

// Dated adds to a sentence about c from which day it holds, if that is after today or the city has since named another.
// It also adds for how many other records a folded change stands.
func (c Change) Dated(l *words.Language, sentence words.Phrase, today string) words.Phrase {
	if c.Alike > 0 {
		sentence = l.Say("change.line.records", "sentence", sentence, "n", c.Alike)
	}
	switch day := c.Record.EffectiveOn; {
	case c.Field == changes.FieldDay: // The sentence has both days.
	case c.Redated != "":
		return l.Say("pages.changed.redated", "change", sentence, "date", l.Date(day), "later", l.Date(c.Redated))
	case day > today:
		return l.Say("pages.changed.from", "change", sentence, "date", l.Date(day))
	}
	return sentence
}

// redated returns Change.Redated. A revision holds the whole record, so one that is logged before a change takes effect gives
// that change its own day. A revision that changes nothing else corrects the day of the one before it.
func (v *View) redated(ctx context.Context, r *Record) string {
	if r.Provenance == declaration.ImportedByOthers { // Its day is that of a reading.
		return ""
	}
	const most = 20 // revisions to follow; after that the newest one counts (I8)
	day, followed := r.EffectiveOn, 0
	for scan := range v.rows(ctx, `SELECT effective_on, min(logged_on, ?4), EXISTS (SELECT 1 FROM main.difference d WHERE d.id = n.id AND field = ?5)
		FROM record_revision n WHERE subject = ?1 AND id > ?2 AND logged_on <= ?3 ORDER BY id`, r.Key(), r.ID, v.upto, v.Day, changes.FieldDay) {
		var effective, logged string
		var moves bool
		if scan(&effective, &logged, &moves); !moves && day <= logged {
			break
		}
		if day, followed = effective, followed+1; followed == most {
			day = value[string](ctx, v.conn, "SELECT effective_on FROM record_revision WHERE id = ("+newestFirst+" LIMIT 1)", r.Key(), v.upto)
			break
		}
	}
	if day == r.EffectiveOn {
		return ""
	}
	return day
}

// ChangeQuery selects changes. An empty field selects all.
type ChangeQuery struct {
	City string
	// Subject is the key of a record. It also selects the changes that affect the record.
	Subject string
	// Effect is WEAKENS, NOT_COMPARED, STRENGTHENS or NEUTRAL, in upper or lower case.
	Effect string
	// Beside makes WEAKENS select the changes that are not compared too.
	Beside bool
	// Field is a topic, such as "retention", or a field, such as "data_use.retention".
	Field string
	// Party is the name of an organisation that the changing revision names, or a record that relies on it.
	Party string
	// Organisations has ids or names. The changed record must be about one of them. A change by which
	// it passes from one to another is about both.
	Organisations []string
	// Regions and OrganisationKinds are those of that organisation, and Statuses those of the record.
	Regions, OrganisationKinds, Statuses []string
	// Registers has the names of registers. The record must be copied from one of them.
	Registers []string
	// Copied, if not nil, says whether the changes are those in what a copied register said, or the others.
	Copied *bool
	// Since and Until are the first and the last day.
	Since, Until string
	// Fold returns and counts as one the changes by which a register renames an organisation on one day.
	Fold bool
	// FoldCompletions does the same for the answers by which a city completes its imports on one day,
	// unless the query names a record or a field.
	FoldCompletions bool
	// FoldErasures does the same for the amendments of one erasure, unless the query names a record.
	FoldErasures bool
	// InUpdates, if not nil, says whether the changes are those by which cities update their tables, or the others.
	InUpdates *bool
	// Limit is at most MaxLimit, which is also its default.
	Offset, Limit int
	// Cursor, if not nil, knows which rows the reader has got.
	Cursor *paging.Cursor
}

// relies holds if the revision u relied on the revision c, through its link l, when c was logged.
const relies = `l.id = u.id AND l.target = c.subject AND l.field IN ('data_uses', 'assessments') AND u.operation <> 'WITHDRAW'
	AND u.id < c.id AND c.id < ifnull(u.next_id, 9223372036854775807)`

// changeSieve returns the sieve of a query.
func (v *View) changeSieve(ctx context.Context, q ChangeQuery) (*eventSieve, error) {
	effect := changes.Effect(strings.ToUpper(q.Effect))
	if !slices.Contains([]changes.Effect{"", changes.Weakens, changes.NotCompared, changes.Strengthens, changes.Neutral}, effect) {
		return nil, fmt.Errorf("%w: the effect %.20q is not weakens, not_compared, strengthens or neutral", ErrBadQuery, q.Effect)
	}
	s := &eventSieve{city: q.City, since: q.Since, until: q.Until, changes: true, fold: q.Fold, inUpdates: q.InUpdates}
	s.foldCompletions = q.FoldCompletions && q.Subject == "" && q.Field == ""
	s.foldErasures = q.FoldErasures && q.Subject == ""
	s.scope = scope{q.Organisations, q.Regions, q.OrganisationKinds, q.Statuses, q.Registers}
	s.fits = func(t *timeline, r *revisionLabel, c *changeLabel) bool {
		isBeside := q.Beside && effect == changes.Weakens && c.effect == changes.NotCompared
		switch {
		case effect != "" && c.effect != effect && !isBeside, q.Copied != nil && c.copied != *q.Copied:
			return false
		case q.Subject == "" && t.isUpkeep(r) && c.effect != changes.Weakens: // It would come every day.
			return false
		}
		return q.Field == "" || q.Field == c.topic || q.Field == c.field
	}
	var selects []string
	ids := &selection{}
	if q.Subject != "" {
		selects = append(selects, fmt.Sprintf(`SELECT id FROM record_revision WHERE subject = %[1]s
			UNION SELECT id FROM link WHERE target = %[1]s AND field = 'covers'
			UNION SELECT c.id FROM record_revision u CROSS JOIN link l CROSS JOIN record_revision c WHERE u.subject = %[1]s AND `+relies, ids.arg(q.Subject)))
	}
	if q.Party != "" {
		selects = append(selects, fmt.Sprintf(`SELECT id FROM party WHERE organisation = %[1]s
			UNION SELECT c.id FROM party p CROSS JOIN record_revision u ON u.id = p.id CROSS JOIN link l CROSS JOIN record_revision c
			WHERE p.organisation = %[1]s AND `+relies, ids.arg(v.organisationID(ctx, q.Party))))
	}
	if selects != nil {
		query := "SELECT id FROM (" + strings.Join(selects, ") INTERSECT SELECT id FROM (") + ") ORDER BY 1"
		s.ids = append([]int64{}, v.numbers(ctx, query, ids.args...)...)
	}
	return s, nil
}

// Changes returns one page of the changes that fit a query, newest first, and the number of all.
func (v *View) Changes(ctx context.Context, q ChangeQuery) (page []Change, total int, err error) {
	s, err := v.changeSieve(ctx, q)
	if err != nil {
		return nil, 0, err
	}
	hits, total, err := v.pick(ctx, s, q.Cursor, q.Offset, q.Limit)
	var told Change
	var serials []int64
	for _, h := range hits {
		if told.Record == nil || told.Record.ID != h.id {
			told, serials = v.changesOf(ctx, h.id), v.serials(ctx, h.id)
		}
		if int(h.nth) >= len(serials) {
			v.fail(errDamaged)
			break
		}
		told.Alike, told.Completes = int(h.alike), h.completes
		change := v.change(ctx, told, serials[h.nth])
		if h.erasure != nil {
			change.Erasure = v.loadErasure(ctx, h.log, h.erasure)
		}
		page = append(page, change)
	}
	return page, total, cmp.Or(err, v.err)
}

// serials returns the rows of difference that a revision has, in their order.
func (v *View) serials(ctx context.Context, id int64) []int64 {
	return list[int64](ctx, v.conn, "SELECT serial FROM main.difference WHERE id = ? AND shown NOT NULL ORDER BY n", id)
}

// changesOf returns what all changes of a revision have in common.
func (v *View) changesOf(ctx context.Context, id int64) Change {
	c := Change{Record: v.load(ctx, id)}
	c.Redated = v.redated(ctx, c.Record)
	c.Affects = list[string](ctx, v.conn, `SELECT u.subject FROM record_revision c CROSS JOIN link l CROSS JOIN record_revision u
		WHERE c.id = ?1 AND `+relies+" UNION SELECT target FROM link WHERE id = ?1 AND field = 'covers' ORDER BY 1 LIMIT "+strconv.Itoa(MaxLimit), id)
	return c
}

// change completes the result of changesOf with a row of difference.
func (v *View) change(ctx context.Context, c Change, serial int64) Change {
	if json.Unmarshal(value[[]byte](ctx, v.conn, "SELECT json FROM main.difference WHERE serial = ?", serial), &c.Change) != nil {
		v.fail(errDamaged)
	}
	return c
}

// ChangeFacets counts the changes that fit a query by "effect", "field" (the topic), "city",
// "organisation", "status", "register", "month" and "copied" (YES or NO). The facets "WEAKENS" and
// "STRENGTHENS" count those changes by day. The facet "decisions" counts as one all weakenings that
// a city logged at the same time.
func (v *View) ChangeFacets(ctx context.Context, q ChangeQuery) (map[string][]Count, error) {
	s, err := v.changeSieve(ctx, q)
	if err != nil {
		return nil, err
	}
	return v.sum(ctx, s, func(out sums, _ *revisionLabel, c *changeLabel, n int) {
		out.add("effect", string(c.effect), n)
		out.add("field", c.topic, n)
		if c.copied {
			out.add("copied", "YES", n)
		} else {
			out.add("copied", "NO", n)
		}
	})
}
