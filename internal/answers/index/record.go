package index

import (
	"cmp"
	"context"
	"crypto/sha256"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// BodyState says whether a record has its body, and why not.
type BodyState string

// The states of a body.
const (
	Held    BodyState = "HELD"
	Erased  BodyState = "ERASED"  // by a notice in its log; it is erased on every day
	Missing BodyState = "MISSING" // no source had it, and no notice says why
	Invalid BodyState = "INVALID" // it has the signed hash, but is no valid body
	// TooLarge means that the body is held, but that this View has already loaded too many large ones.
	TooLarge BodyState = "TOO_LARGE"
)

// Record is one revision of a record.
type Record struct {
	ID         int64
	City       string
	Subject    declaration.Subject
	Revision   uint32
	Operation  declaration.Operation
	Provenance declaration.Provenance
	Index      uint64 // in the city's log
	Leaf       proof.Hash
	BodySHA256 [sha256.Size]byte
	// LoggedAt is the log time. In a lone log, and while Pending, it is the city's own clock.
	LoggedAt    time.Time
	Pending     bool   // no anchor covers it yet
	EffectiveOn string // the first day that the stated date may mean
	Name        string // in the body's default language, or English for a commitment without a text; may be empty
	BodyState   BodyState
	ErasedBy    declaration.Subject // the notice
	ErasedAt    uint64              // the notice's index
	ErasedLater bool                // the notice is one of Log.Later, so only the city's own site has its page
	Body        *declarationv1.Body // nil unless Held
	Raw         []byte              // the exact bytes of Body
	Sites       SiteCounts          // zero unless Held

	// Erases and ErasesRevision name the text that a valid notice of erasure has removed.
	Erases         declaration.Subject
	ErasesRevision uint32

	// Organisation is the id of whom the record is about: its member, or the body that a copied
	// record names. It is empty for a copy that names none.
	Organisation, OrganisationName string
	// KnownOn is the day since which the revision is known, and KnownAt a time on that day. They
	// are those of LoggedAt unless ByReading is set.
	KnownOn string
	KnownAt time.Time
	// ByReading says that KnownOn is the day on which a copy's source was read. That is only the
	// word of whoever copied it.
	ByReading bool
}

// Key names the record in all logs, as in "nl-kanaalstad/dep/17".
func (r *Record) Key() string { return r.City + "/" + r.Subject.String() }

// MaxLimit is the most records or changes that one call returns.
const MaxLimit = 200

const (
	// lightBody is the weight up to which a body is always loaded, so that one city's huge records can't hide another's.
	lightBody = 24 << 10
	// maxLoaded limits the weight of the heavier bodies in one View or one comparison.
	maxLoaded = 6 << 20
	// maxHeld limits the records that a View keeps, so that a page which needs one twice reads it once.
	maxHeld = 64
)

// Release says that the caller no longer holds the records that it got so far, so that large bodies can be loaded again.
func (v *View) Release() {
	v.loaded = 0
	clear(v.answers)
	if len(v.held) == maxHeld { // Those of a long list must make room.
		clear(v.held)
	}
	maps.DeleteFunc(v.held, func(_ int64, r *Record) bool { return weight(r.Raw) > lightBody })
}

func subjectOf(key string) declaration.Subject {
	_, text, _ := strings.Cut(key, "/")
	s, _ := declaration.ParseSubject(text) // zero for no key
	return s
}

// load reads a revision, and checks its body's hash again.
func (v *View) load(ctx context.Context, id int64) *Record {
	if r := v.held[id]; r != nil {
		return r
	}
	r := &Record{ID: id}
	var key, day, notice string
	var at, knownAt int64
	var sum, raw []byte
	v.fail(ctx.Err())
	for scan := range v.rows(context.WithoutCancel(ctx), `SELECT r.city, r.subject, r.revision, r.operation, r.provenance, r.id % ?2, r.leaf,
		r.body_sha256, r.logged_at, r.logged_on, r.effective_on, ifnull(r.name, ''), r.body_state, coalesce(n.subject, l.subject, ''), ifnull(r.erased_by % ?2, 0), b.json,
		ifnull(r.organisation, ''), r.by_reading, r.known_at, l.id IS NOT NULL
		FROM record_revision r LEFT JOIN body b ON b.id = r.id LEFT JOIN record_revision n ON n.id = r.erased_by
		LEFT JOIN later_notice l ON l.id = r.erased_by WHERE r.id = ?1`, id, perCity) {
		scan(&r.City, &key, &r.Revision, &r.Operation, &r.Provenance, &r.Index, (*hashColumn)(&r.Leaf),
			&sum, &at, &day, &r.EffectiveOn, &r.Name, &r.BodyState, &notice, &r.ErasedAt, &raw, &r.Organisation, &r.ByReading, &knownAt, &r.ErasedLater)
	}
	r.KnownOn, r.KnownAt = dayOf(knownAt), time.Unix(knownAt, 0).UTC()
	r.OrganisationName = v.organisationName(context.WithoutCancel(ctx), r.Organisation)
	r.Subject, r.ErasedBy, r.LoggedAt, r.Pending = subjectOf(key), subjectOf(notice), time.Unix(at, 0).UTC(), day == pending
	if copy(r.BodySHA256[:], sum); key == "" || r.BodyState == Held && sha256.Sum256(raw) != r.BodySHA256 {
		v.fail(errDamaged)
		return r
	}
	if w := weight(raw); w > lightBody {
		if v.loaded > maxLoaded {
			r.BodyState = TooLarge
			return r
		}
		v.loaded += w
	}
	r.Raw, r.Body = raw, v.parse(raw)
	if c := r.Body.GetCommitment(); c != nil && c.GetText() == nil {
		// This name is not stored, because rules can read the column, and no mark may depend on our words.
		r.Name = cmp.Or(short(words.English().RecordName(r.Body).String()), r.Name)
	}
	if e := r.Body.GetNotice().GetErasure(); e != nil {
		for scan := range v.rows(context.WithoutCancel(ctx), `SELECT subject, revision FROM record_revision INDEXED BY record_erased
			WHERE city = ? AND body_sha256 = ? AND erased_by = ? ORDER BY id LIMIT 1`, r.City, e.GetBodySha256(), id) {
			scan(&key, &r.ErasesRevision)
			r.Erases = subjectOf(key)
		}
	}
	r.Sites = v.countSites(context.WithoutCancel(ctx), r)
	if len(v.held) < maxHeld {
		v.held[id] = r
	}
	return r
}

func (v *View) loadAll(ctx context.Context, ids []int64) (out []*Record, err error) {
	for _, id := range ids {
		out = append(out, v.load(ctx, id))
	}
	if v.err != nil {
		return nil, v.err
	}
	return out, nil
}

// records loads the first MaxLimit revisions whose ids a query selects.
func (v *View) records(ctx context.Context, query string, args ...any) ([]*Record, error) {
	return v.loadAll(ctx, list[int64](ctx, v.conn, query+" LIMIT "+strconv.Itoa(MaxLimit), args...))
}

const newestFirst = "SELECT id FROM record_revision WHERE subject = ? AND known_on <= ? ORDER BY id DESC"

// Record returns the newest revision of a record, which may be its withdrawal, or ErrNotFound.
func (v *View) Record(ctx context.Context, key string) (*Record, error) {
	all, err := v.loadAll(ctx, list[int64](context.WithoutCancel(ctx), v.conn, newestFirst+" LIMIT 1", key, v.upto))
	if len(all) == 0 {
		return nil, cmp.Or(err, ErrNotFound)
	}
	return all[0], nil
}

// Revision returns one revision of a record, or ErrNotFound.
func (v *View) Revision(ctx context.Context, key string, revision int) (*Record, error) {
	all, err := v.records(ctx, "SELECT id FROM record_revision WHERE subject = ? AND revision = ? AND known_on <= ?", key, revision, v.upto)
	if len(all) == 0 {
		return nil, cmp.Or(err, ErrNotFound)
	}
	return all[0], nil
}

// Revisions returns the last MaxLimit revisions of a record, oldest first, or ErrNotFound.
func (v *View) Revisions(ctx context.Context, key string) ([]*Record, error) {
	all, err := v.records(ctx, newestFirst, key, v.upto)
	if len(all) == 0 {
		return nil, cmp.Or(err, ErrNotFound)
	}
	slices.Reverse(all)
	return all, nil
}

// Linked returns the records that r names in a field, such as "data_uses", or in any field if that is empty. It leaves out
// withdrawn records, except where the field may name them.
func (v *View) Linked(ctx context.Context, r *Record, field string) ([]*Record, error) {
	if field == "data_uses" && r.Body != nil && len(declaration.DataUses(r.Body)) == 0 { // Each row of a list asks, and few imports have any.
		return nil, v.err
	}
	return v.records(ctx, `SELECT DISTINCT t.id FROM link l CROSS JOIN record_revision t ON t.subject = l.target
		WHERE l.id = ?1 AND ?2 IN ('', l.field) AND t.known_on <= ?3 AND t.known_until > ?3
		AND (t.operation <> 'WITHDRAW' OR l.field IN ('replaces', 'about', 'in_reply_to', 'report_systems')) ORDER BY length(l.target), l.target`, r.ID, field, v.upto)
}

// LinkedThen is like Linked, but returns each record as it was when r was logged, or else its first revision.
func (v *View) LinkedThen(ctx context.Context, r *Record, field string) ([]*Record, error) {
	return v.records(ctx, `SELECT DISTINCT t.id FROM link l CROSS JOIN record_revision t ON t.subject = l.target
		WHERE l.id = ?1 AND ?2 IN ('', l.field) AND t.known_on <= ?3
		AND (t.id < ?1 OR t.previous_id IS NULL) AND (t.next_id > ?1 OR t.next_id IS NULL) ORDER BY length(l.target), l.target`, r.ID, field, v.upto)
}

// LinkedFrom returns the standing records that name r in a field, or in any field if that is empty, newest first.
func (v *View) LinkedFrom(ctx context.Context, r *Record, field string) ([]*Record, error) {
	return v.records(ctx, `SELECT DISTINCT l.id FROM link l CROSS JOIN record_revision f USING (id)
		WHERE l.target = ?1 AND ?2 IN ('', l.field) AND f.known_on <= ?3 AND f.known_until > ?3 AND f.operation <> 'WITHDRAW'
		ORDER BY l.id DESC`, r.Key(), field, v.upto)
}

// Covered returns the systems that an assessment is about: those that it names, or else those that name it.
func (v *View) Covered(ctx context.Context, r *Record) ([]*Record, error) {
	if covered, err := v.Linked(ctx, r, "covers"); err != nil || len(covered) > 0 {
		return covered, err
	}
	return v.LinkedFrom(ctx, r, "assessments")
}

// itsOwn selects the record ?1, its predecessors, and the data uses that any of their revisions up to ?3 has named. So a city can't
// shake off a notice by pointing to a twin. The table basis has the namesakes that a record continues. It selects the nearest 500 (I8).
const itsOwn = `(WITH RECURSIVE own (subject) AS (SELECT ?1 UNION
	SELECT k.target FROM own CROSS JOIN record_revision o USING (subject) CROSS JOIN link k USING (id)
	WHERE o.known_on <= ?3 AND k.field IN ('data_uses', 'replaces') UNION
	SELECT b.subject FROM own CROSS JOIN record_revision o USING (subject) CROSS JOIN basis b ON b.id = o.id
	WHERE o.known_on <= ?3 LIMIT 500) SELECT subject FROM own)`

// hasKind reports whether a city has ever logged a record whose subject has a prefix, such as "not". That
// costs much less than a large query which finds nothing.
func (v *View) hasKind(ctx context.Context, city, prefix string) bool {
	const query = "SELECT 1 FROM record_revision WHERE subject > ?1 || '/' AND subject < ?1 || '0' LIMIT 1"
	return value[bool](context.WithoutCancel(ctx), v.conn, query, city+"/"+prefix)
}

// tookEffect returns the SQL condition that a revision's day has come, by the table as_of. A revision that is replaced while
// it is only announced (changes.Announced) never takes effect.
func tookEffect(revision string) string {
	return fmt.Sprintf("%[1]s.effective_on <= day AND date(%[1]s.effective_on, '-1 days') <= %[1]s.gone_on", revision)
}

// InForce returns the newest revision up to r that has taken effect by the view's day, or nil.
func (v *View) InForce(ctx context.Context, r *Record) (*Record, error) {
	all, err := v.loadAll(ctx, list[int64](ctx, v.conn,
		withDay+"SELECT id FROM as_of, record_revision r WHERE subject = ?3 AND id <= ?4 AND "+tookEffect("r")+" ORDER BY id DESC LIMIT 1", v.Day, v.upto, r.Key(), r.ID))
	return cmp.Or(all...), err
}

// Answers returns the values of a revision's facets. A withdrawal has none.
func (v *View) Answers(ctx context.Context, r *Record) (map[string][]string, error) {
	out := map[string][]string{}
	const query = "SELECT " + facetsOnDay + " FROM answer a WHERE a.id = ?3 AND a.known_on <= ?2 ORDER BY a.since DESC LIMIT 1"
	facets, ok := v.answers[r.ID]
	if !ok {
		facets = value[string](context.WithoutCancel(ctx), v.conn, query, v.Day, v.upto, r.ID)
	}
	if v.held[r.ID] != nil {
		v.answers[r.ID] = facets
	}
	for facet, value := range pairs(facets) {
		out[facet] = append(out[facet], value)
	}
	return out, v.err
}

// Envelope returns a revision's signed statement.
func (v *View) Envelope(ctx context.Context, r *Record) ([]byte, error) {
	envelope := value[[]byte](ctx, v.conn, "SELECT envelope FROM statement WHERE id = ?", r.ID)
	if proof.LeafHash(envelope) != r.Leaf {
		v.fail(errDamaged)
	}
	return envelope, v.err
}

// FirstHeld returns a city's oldest revision that has its body, or ErrNotFound.
func (v *View) FirstHeld(ctx context.Context, city string) (*Record, error) {
	all, err := v.loadAll(ctx, list[int64](ctx, v.conn, "SELECT id FROM city c JOIN record_revision ON id"+cityIDs+
		" WHERE c.city = ? AND body_state = 'HELD' AND logged_on <= ? ORDER BY id LIMIT 1", city, v.upto))
	if len(all) == 0 {
		return nil, cmp.Or(err, ErrNotFound)
	}
	return all[0], nil
}

// Each calls f with the newest revision of every record, withdrawals included, and its signed statement. The order is by
// city, kind and number.
func (v *View) Each(ctx context.Context, f func(r *Record, envelope []byte) error) error {
	for _, id := range list[int64](ctx, v.conn, `SELECT id FROM record_revision WHERE known_on <= ?1 AND known_until > ?1
		ORDER BY city, substr(subject, length(city) + 2, 3), length(subject), subject`, v.upto) {
		v.Release()
		r := v.load(ctx, id)
		envelope, err := v.Envelope(ctx, r)
		if err != nil {
			return err
		}
		if err := f(r, envelope); err != nil {
			return err
		}
	}
	return v.err
}

// EachOf calls f with every revision that a city had logged by the day, in the order of its log.
func (v *View) EachOf(ctx context.Context, city string, f func(*Record) error) error {
	for _, id := range list[int64](ctx, v.conn, "SELECT id FROM city c JOIN record_revision ON id"+cityIDs+" WHERE c.city = ? AND logged_on <= ? ORDER BY id", city, v.upto) {
		v.Release()
		if r := v.load(ctx, id); v.err == nil {
			if err := f(r); err != nil {
				return err
			}
		}
	}
	return v.err
}

// ByID returns the revisions with the given ids. It skips an id that is no revision's, such as that of a list of complaints.
func (v *View) ByID(ctx context.Context, ids ...int64) ([]*Record, error) {
	return v.loadAll(ctx, slices.DeleteFunc(slices.Clone(ids), func(id int64) bool {
		return !value[bool](ctx, v.conn, "SELECT 1 FROM record_revision WHERE id = ?", id)
	}))
}

// NewSystems returns the first revisions of the deployments that cities declared after a day, newest first, and the number of all.
// If it is given cities, only theirs count.
func (v *View) NewSystems(ctx context.Context, after string, limit int, cities ...string) (page []*Record, total int, err error) {
	s := &selection{"record_revision", "known_on <= ?1 AND known_on > ?2 AND revision = 1 AND kind = 'deployment' AND provenance <> 'IMPORTED_BY_OTHERS'", []any{v.upto, after}}
	if len(cities) > 0 {
		s.where += " AND instr(" + s.arg(" "+strings.Join(cities, " ")+" ") + ", ' ' || city || ' ')"
	}
	total = v.count(ctx, s)
	page, err = v.loadAll(ctx, v.numbers(ctx, "SELECT id"+s.String()+" ORDER BY known_at DESC, id DESC"+s.page(limit), s.args...))
	return page, total, err
}
