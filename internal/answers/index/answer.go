package index

import (
	"cmp"
	"context"
	"iter"
	"math"
	"slices"
	"strings"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/news"
)

// NotSaid is the value of a facet about which a record is silent.
const NotSaid = "NOT_SAID"

// FacetNames returns the names of all facets. The last six come from a record's data uses too.
func FacetNames() []string {
	return []string{
		"kind", "city", "organisation", "organisation_kind", "region", "month", "assessed", "country", "provenance",
		"register", "status", "type", "notice", "impact", "legal_class", "life_event", "sector", "tech", "capability", "purpose", "watch",
		"mentions", "party", "vendor", "accountable", "legal_basis", "identifiable", "kept", "access", "category", "source",
	}
}

// pair formats one answer for the column answer.facets, where each answer stands between two bars.
func pair(facet, value string) string {
	return facet + "=" + storedValue(value) + "|"
}

func storedValue(value string) string { return strings.ReplaceAll(short(value), "|", "¦") }

// pairs yields the facets and values of that column.
func pairs(facets string) iter.Seq2[string, string] {
	return func(yield func(string, string) bool) {
		for p := range strings.SplitSeq(facets, "|") {
			if facet, value, ok := strings.Cut(p, "="); ok && !yield(facet, value) {
				return
			}
		}
	}
}

// maxFacets limits the bytes of a record's own answers, and those from its data uses. Every list reads them.
const maxFacets = 4 << 10

// facetList is a row of answers, each followed by a bar.
type facetList string

func (f *facetList) add(facet, value string) {
	if value == "" || len(*f) > maxFacets {
		return
	}
	if p := pair(facet, value); !strings.HasPrefix(string(*f), p) && !strings.Contains(string(*f), "|"+p) {
		*f += facetList(p)
	}
}

func (f *facetList) addTerms(facet string, terms []*declarationv1.Term) {
	for _, t := range terms {
		f.add(facet, t.GetCode())
	}
}

// ownFacets returns the answers that need no other record.
func ownFacets(r *revision) string {
	b, f := r.body, facetList("|")
	d, s := b.GetDeployment(), b.GetService()
	country, _, _ := strings.Cut(strings.ToUpper(r.City), "-")
	f.add("kind", string(r.Subject.Kind))
	f.add("city", r.City)
	f.add("organisation", r.organisation)
	f.add("country", country)
	f.add("provenance", string(r.Provenance))
	f.add("register", b.GetSource().GetRegister())
	f.add("status", enum(cmp.Or(d.GetStatus(), s.GetStatus())))
	f.add("type", enum(d.GetType()))
	f.add("notice", enum(b.GetNotice().GetType()))
	f.add("impact", enum(d.GetImpactClass()))
	f.add("legal_class", enum(d.GetLegalClass()))
	f.add("life_event", enum(s.GetLifeEvent()))
	for _, term := range news.Watched(b) {
		f.add("watch", term)
	}
	for _, sector := range slices.Concat(d.GetSectors(), s.GetSectors()) {
		f.add("sector", enum(sector))
	}
	f.addTerms("tech", d.GetTech())
	f.addTerms("capability", d.GetCapabilities())
	f.addTerms("purpose", d.GetPurpose())
	for _, p := range partiesOf(b) {
		f.add("party", p.GetName())
		if role := enum(p.GetRole()); role == "VENDOR" || role == "ACCOUNTABLE" {
			f.add(strings.ToLower(role), p.GetName())
		}
	}
	return string(f)
}

// data holds the answers about personal data, of one data use or of all that a record uses.
type data struct {
	identifiable, access string
	kept                 int  // minutes; -1: not said
	keptInWords          bool // some period is given only in words
	hasLegalBasis        bool
	more                 facetList
}

// dataMark separates a record's own answers from its data.
const dataMark = "|identifiable="

const (
	minutesPerDay = 24 * 60
	// OpenEnded stands for every retention that is no fixed duration.
	OpenEnded = math.MaxInt32
)

func notSaid() data { return data{identifiable: NotSaid, access: NotSaid, kept: -1} }

func (d data) String() string {
	kept := "LONGER"
	switch {
	case d.keptInWords && d.kept <= 30*minutesPerDay:
		kept = InWords
	case d.kept < 0:
		kept = NotSaid
	case d.kept == 0:
		kept = "NOT_KEPT"
	case d.kept <= minutesPerDay:
		kept = "DAY"
	case d.kept <= 7*minutesPerDay:
		kept = "WEEK"
	case d.kept <= 30*minutesPerDay:
		kept = "MONTH"
	}
	return pair("identifiable", d.identifiable) + pair("kept", kept) + pair("access", d.access) + string(d.more)
}

// after joins the answers about data to a record's own, which may have settled the legal basis already.
func (d data) after(own string) string {
	switch {
	case strings.Contains(own, "|legal_basis="):
		return own + d.String()
	case d.hasLegalBasis:
		return own + d.String() + pair("legal_basis", Yes)
	}
	return own + d.String() + pair("legal_basis", NotSaid)
}

// KeptFor returns the length of a period in minutes, OpenEnded, or -1 if it is not said.
func KeptFor(r *declarationv1.Retention) int {
	switch enum(r.GetMode()) {
	case "":
		return -1
	case "NOT_RETAINED":
		return 0
	case "FIXED":
		d, err := declaration.ParseDuration(r.GetDuration())
		if err != nil {
			return -1
		}
		return int(min(d.Minutes(), OpenEnded-1))
	}
	return OpenEnded
}

// Retentions returns the periods of a data use, first the one that answers "how long is it kept?". That is the longest
// for data about people. Anonymous totals and then logs of who looked come after those.
func Retentions(u *declarationv1.DataUse) []*declarationv1.Retention {
	rank := func(r *declarationv1.Retention) int {
		switch {
		case KeptFor(r) < 0:
			return 3
		case r.GetOf() == declarationv1.RetentionOf_RETENTION_OF_LOGS:
			return 2
		case r.GetIdentifiability() == declarationv1.Identifiability_IDENTIFIABILITY_NONE:
			return 1
		}
		return 0
	}
	return slices.SortedStableFunc(slices.Values(u.GetRetention()), func(a, b *declarationv1.Retention) int {
		return cmp.Or(rank(a)-rank(b), cmp.Compare(KeptFor(b), KeptFor(a)))
	})
}

// dataOf answers for one data use.
func dataOf(u *declarationv1.DataUse) data {
	d := notSaid()
	if u.GetIdentifiability() >= declarationv1.Identifiability_IDENTIFIABILITY_PSEUDONYMOUS {
		d.identifiable = "YES"
	} else if u.GetIdentifiability() != 0 {
		d.identifiable = "NO"
	}
	if periods := Retentions(u); len(periods) > 0 {
		d.kept = KeptFor(periods[0])
	}
	switch mode := enum(u.GetGovernmentAccess().GetMode()); {
	case mode == "ROUTINE":
		d.access = "ROUTINE"
	case mode == "CONDITIONAL":
		d.access = "ON_REQUEST"
	case len(u.GetRecipients()) > 0:
		d.access = "SHARED"
	case mode == "NONE":
		d.access = "STAFF"
	}
	d.more.add("source", enum(u.GetSource()))
	d.more.addTerms("category", u.GetCategories())
	return d
}

// later returns whichever of a and b comes later in order.
func later(a, b string, order ...string) string {
	if slices.Index(order, b) > slices.Index(order, a) {
		return b
	}
	return a
}

// maxUses limits the data uses that answer for one record. The door allows no more.
const maxUses = 20

// linkedData combines the data uses of a revision as they stood at the entry with the id at. The least reassuring answer
// counts, and silence outweighs "no".
func (w *writer) linkedData(ctx context.Context, id, at int64) data {
	out, n := data{kept: -1}, 0
	for scan := range w.rows(ctx, `SELECT ifnull(a.facets, ?3), ifnull(a.kept, -1) FROM link l
		LEFT JOIN answer a ON a.kind = 'data_use' AND a.id = (SELECT max(id) FROM record_revision WHERE subject = l.target AND id <= ?2)
		WHERE l.id = ?1 AND l.field = 'data_uses' ORDER BY l.target`, id, at, notSaid().String()) {
		if n++; n > maxUses {
			w.Incomplete = true
			break
		}
		var facets string
		var kept int
		scan(&facets, &kept)
		out.kept = max(out.kept, kept)
		for facet, value := range pairs(facets) {
			switch facet {
			case "identifiable":
				out.identifiable = later(out.identifiable, value, "NO", NotSaid, "YES")
			case "kept":
				out.keptInWords = out.keptInWords || value == InWords
			case "access":
				out.access = later(out.access, value, "STAFF", NotSaid, InWords, "SHARED", "ON_REQUEST", "ROUTINE")
			case "legal_basis":
				out.hasLegalBasis = out.hasLegalBasis || value == Yes
			case "category", "source":
				out.more.add(facet, value)
			}
		}
	}
	if n == 0 {
		return notSaid()
	}
	return out
}

// insertAnswer adds a row to a revision, which begins with the entry since.
func (w *writer) insertAnswer(ctx context.Context, kind any, id int64, since stamp, starts any, kept int, facets string) {
	w.exec(ctx, "INSERT INTO answer VALUES (?, ?, ?, NULL, ?, '"+never+"', ?, ?, ?, ?, ?, '"+never+"', ?)",
		kind, id, since.id, since.day, since.at, starts, kept, facets, since.known.day, since.known.at)
	// A trigger or a REPLACE would make SQLite open a savepoint for each row, and at each savepoint
	// the search tables write out their words. That adds a third to the time of building the index.
	w.exec(ctx, "INSERT OR IGNORE INTO segment (number) VALUES (?)", since.id/perSegment)
	w.exec(ctx, emptySegments+"= ?", since.id/perSegment)
}

// addAnswer writes the first row of a revision that is no withdrawal.
func (w *writer) addAnswer(ctx context.Context, r *revision) {
	if r.Operation == declaration.Withdraw {
		return
	}
	facets, d, starts := ownFacets(r), notSaid(), ""
	w.Incomplete = w.Incomplete || len(facets) > maxFacets
	// Whether a log is incomplete decides its rank, so that must not depend on w.lean.
	uses := len(r.body.GetDeployment().GetDataUses()) + len(r.body.GetService().GetDataUses())
	if w.lean && r.Subject.Kind != declaration.Member && uses <= maxUses {
		return
	}
	for _, m := range r.mentions() {
		facets += pair("mentions", m.Term)
	}
	if r.Subject.Kind == declaration.Deployment {
		facets += pair("assessed", w.assessed(ctx, r.id, r.body, r.id))
	}
	if hasLegalBasis(r.body) {
		facets += pair("legal_basis", Yes)
	}
	if kind := r.Subject.Kind; kind == declaration.DataUse {
		d = dataOf(r.body.GetDataUse())
		d.addWords(r.body)
		facets = d.after(facets)
	} else if kind == declaration.Deployment || kind == declaration.Service {
		if d = w.linkedData(ctx, r.id, r.id); uses == 0 {
			d.addWords(r.body)
		}
		if dep := r.body.GetDeployment(); len(dep.GetDataUses()) == 0 && enum(dep.GetSensesPeople()) == "NO" &&
			(enum(dep.GetType()) == "SENSOR_NETWORK" || enum(dep.GetExemption().GetGround()) == "NO_PERSONAL_DATA") {
			d.identifiable = "NO" // Such a system needs no data use.
		}
		facets = d.after(facets)
	}
	if strings.Contains(facets, "|status=PLANNED|") {
		starts = firstDay(cmp.Or(r.body.GetDeployment().GetStartsOn(), r.body.GetService().GetStartsOn()))
	}
	w.insertAnswer(ctx, r.Subject.Kind, r.id, r.stamp, null(starts), d.kept, facets)
}

func (w *writer) endAnswer(ctx context.Context, id int64, by stamp) {
	w.exec(ctx, update+"answer SET until = ?2, gone_on = ?3, known_until = ?4 WHERE id = ?1 AND since = (SELECT max(since) FROM answer WHERE id = ?1)",
		id, by.id, by.day, by.known.day)
}

// endAnswers ends a revision's rows, because the next revision has come. A row that became known
// only after that revision never counts.
func (w *writer) endAnswers(ctx context.Context, id int64, by stamp) {
	w.endAnswer(ctx, id, by)
	if by.known.byReading {
		w.exec(ctx, update+"answer SET known_until = ?2 WHERE id = ?1 AND known_until > ?2", id, by.known.day)
	}
}

// renewAnswer gives a revision a new row if the entry by changes its answers. That entry is a
// revision of one of its data uses or assessments, as cause says.
func (w *writer) renewAnswer(ctx context.Context, id int64, by stamp, cause declaration.Kind) {
	if cause == declaration.Assessment { // It reads the body.
		w.Spent += value[int](ctx, w.conn, "SELECT octet_length(json) >> 12 FROM body WHERE id = ?", id)
	}
	var kind, facets string
	var starts any
	var kept int
	var since known
	for scan := range w.rows(ctx, `SELECT a.kind, starts_on, kept, facets, a.known_on, a.known_at, r.by_reading
		FROM answer a CROSS JOIN record_revision r USING (id) WHERE a.id = ? ORDER BY since DESC LIMIT 1`, id) {
		scan(&kind, &starts, &kept, &facets, &since.day, &since.at, &since.byReading)
	}
	renewed, keptNow := facets, kept
	if own, _, ok := strings.Cut(facets, dataMark); ok && cause == declaration.DataUse {
		d := w.linkedData(ctx, id, by.id)
		renewed, keptNow = d.after(own+"|"), d.kept
	} else if before, rest, ok := strings.Cut(facets, "|assessed="); ok && cause == declaration.Assessment {
		_, after, _ := strings.Cut(rest, "|")
		renewed = before + "|" + pair("assessed", w.assessed(ctx, id, w.parse(w.rawBody(ctx, id)), by.id)) + after
	}
	if renewed != facets || keptNow != kept {
		by.known = by.knownAfter(since)
		w.endAnswer(ctx, id, by)
		w.insertAnswer(ctx, kind, id, by, starts, keptNow, renewed)
	}
}

// answerUsers renews the answers of the records that use a data use.
func (w *writer) answerUsers(ctx context.Context, use *revision) {
	w.renewAnswers(ctx, use, list[int64](ctx, w.conn, `SELECT id FROM link JOIN record_revision USING (id)
		WHERE target = ? AND field = 'data_uses' AND next_id IS NULL`+limitSpent, w.key(use.Subject.String())))
}

func (w *writer) renewAnswers(ctx context.Context, by *revision, ids []int64) {
	for _, id := range ids {
		if w.afford(1) {
			w.renewAnswer(ctx, id, by.stamp, by.Subject.Kind)
		}
	}
}

// answerAgain replaces all rows of a revision.
func (w *writer) answerAgain(ctx context.Context, r *revision) {
	w.touch(r.id)
	w.exec(ctx, "DELETE FROM answer WHERE id = ?", r.id)
	w.addAnswer(ctx, r)
	for scan := range w.rows(ctx, `SELECT id, kind FROM (
		SELECT u.id FROM link l JOIN record_revision u ON u.subject = l.target WHERE l.id = ?1 AND l.field IN ('data_uses', 'assessments')
		UNION SELECT u.id FROM link l CROSS JOIN record_revision c USING (id) CROSS JOIN record_revision u ON u.id IN (c.id, c.next_id)
		WHERE l.target = ?3 AND l.field = 'covers') CROSS JOIN record_revision USING (id) WHERE id > ?1 AND id < ?2 ORDER BY id`,
		r.id, cmp.Or(r.next, w.lastID()), w.key(r.Subject.String())) {
		var id int64
		var cause declaration.Kind
		if scan(&id, &cause); !w.afford(1) {
			break
		}
		w.renewAnswer(ctx, r.id, w.stampOf(ctx, id), cause)
	}
	if r.next != 0 {
		w.endAnswers(ctx, r.id, w.stampOf(ctx, r.next))
	}
}

// Answers of the facets identifiable and assessed, beside NotSaid.
const (
	Yes = "YES"
	No  = "NO"
)
