package index

import (
	"context"
	"errors"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/drafting/startingpoint"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
)

// maxBasedOn is how many originals of one record count. The door allows no more.
const maxBasedOn = 5

// addBasedOn links a revision to what it says that it is based on. The target is an origin, a space
// and a subject. No key has a space, so a claim can never pass for a link within a city.
func (o *ownRows) addBasedOn(r *revision) {
	all := startingpoint.BasedOn(r.body)
	for _, f := range all[:min(len(all), maxBasedOn)] {
		_, err := declaration.ParseSubject(f.GetSubject())
		if err == nil && declaration.CheckOrigin(f.GetOrigin()) == nil {
			o.add("INSERT OR IGNORE INTO link VALUES (?, 'based_on', ?)", r.id, f.GetOrigin()+" "+f.GetSubject())
		}
	}
}

// ErrGone means that a record is withdrawn, or that its body can't be read.
var ErrGone = errors.New("it is withdrawn, or its text is erased or missing")

// ErrCopy means that a record is somebody's copy of another register.
var ErrCopy = errors.New("it is only a copy from another register, which its city has not signed")

// CheckOriginal returns an error unless a draft can start from the revision: ErrGone, ErrCopy, or
// one of startingpoint.Check.
func (r *Record) CheckOriginal() error {
	switch {
	case r.Body == nil || r.Operation == declaration.Withdraw:
		return ErrGone
	case r.Provenance == declaration.ImportedByOthers:
		return ErrCopy
	}
	return startingpoint.Check(r.Body)
}

// Original returns a revision as the start of a draft. The errors are those of CheckOriginal.
func (v *View) Original(ctx context.Context, r *Record) (*startingpoint.Original, error) {
	if err := r.CheckOriginal(); err != nil {
		return nil, err
	}
	cities, err := v.Cities(ctx)
	if err != nil {
		return nil, err
	}
	i := slices.IndexFunc(cities, func(c City) bool { return c.ID == r.City })
	if i < 0 {
		return nil, ErrNotFound
	}
	o := &startingpoint.Original{Origin: cities[i].Origin, Subject: r.Subject, Body: r.Body}
	if _, slug, _ := strings.Cut(r.City, "-"); !cities[i].Secretariat { // Texts say "Tsukimi" for "Tsukimi City".
		o.CityNames = []string{words.Capital(strings.ReplaceAll(slug, "-", " "))}
	}
	for _, t := range cities[i].Member.GetNames().GetTexts() {
		o.CityNames = slices.Insert(o.CityNames, 0, t.GetValue())
	}
	o.CityNames = slices.Insert(o.CityNames, 0, cities[i].Name)
	return o, nil
}

// Claim is a record that another says that it is based on. Nobody has checked that.
type Claim struct {
	Origin, Subject string
	// Record is its newest revision, which may be withdrawn or erased. It is nil if no member's log
	// has that origin and that subject.
	Record *Record
}

// Claims returns what a revision says that it is based on.
func (v *View) Claims(ctx context.Context, r *Record) (out []Claim, err error) {
	all := startingpoint.BasedOn(r.Body)
	for _, f := range all[:min(len(all), maxBasedOn)] {
		c := Claim{Origin: f.GetOrigin(), Subject: f.GetSubject()}
		city := value[string](ctx, v.conn, "SELECT city FROM city WHERE origin = ?", c.Origin)
		if c.Record, err = v.Record(ctx, city+"/"+c.Subject); err != nil && !errors.Is(err, ErrNotFound) {
			return nil, err
		}
		out = append(out, c)
	}
	return out, v.err
}

// follows holds if the revision f, which has the link l, stands on the day ?1 and is its city's word.
const follows = `l.field = 'based_on' AND f.known_on <= ?1 AND f.known_until > ?1
	AND f.operation <> 'WITHDRAW' AND f.provenance <> 'IMPORTED_BY_OTHERS'`

// Followers returns the standing records of other members that say that they are based on r. It
// returns at most limit, the oldest first, and the number of all. Each member's first record comes
// before anybody's second, so that one member can't push the others off the list.
func (v *View) Followers(ctx context.Context, r *Record, limit int) (page []*Record, total int, err error) {
	ids := list[int64](ctx, v.conn, `SELECT f.id FROM link l CROSS JOIN record_revision f USING (id)
		WHERE l.target = (SELECT origin FROM city WHERE city = ?2) || ' ' || ?3 AND f.city <> ?2 AND `+follows+`
		ORDER BY row_number() OVER (PARTITION BY f.city ORDER BY f.id), f.known_at, f.id`, v.upto, r.City, r.Subject.String())
	page, err = v.loadAll(ctx, ids[:min(len(ids), pageSize(limit))])
	return page, len(ids), err
}

// Following is a record that says that it is based on another member's.
type Following struct{ Follower, Original *Record }

// Followings returns the first MaxLimit records that began to say so between two days, both
// included, the oldest first. It leaves out a pair of which one is withdrawn or erased.
func (v *View) Followings(ctx context.Context, from, until string) (out []Following, err error) {
	// The day of an entry that no anchor covers yet is after all days, so it counts as the view's.
	const query = `SELECT f.id, o.id, (SELECT min(min(e.known_on, ?2)) FROM record_revision e CROSS JOIN link k USING (id)
			WHERE e.subject = f.subject AND k.field = 'based_on' AND k.target = l.target) AS since
		FROM city c CROSS JOIN link l ON l.target > c.origin || ' ' AND l.target < c.origin || '!'
		CROSS JOIN record_revision f ON f.id = l.id
		CROSS JOIN record_revision o ON o.subject = c.city || '/' || substr(l.target, length(c.origin) + 2)
		WHERE ` + follows + ` AND f.city <> c.city AND o.known_on <= ?1 AND o.known_until > ?1
		AND o.operation <> 'WITHDRAW' AND o.body_state = 'HELD' AND since BETWEEN ?3 AND ?4
		ORDER BY since, f.id, o.id LIMIT ?5`
	var pairs [][2]int64
	for scan := range v.rows(ctx, query, v.upto, v.Day, from, until, MaxLimit) {
		var pair [2]int64
		var since string
		scan(&pair[0], &pair[1], &since)
		pairs = append(pairs, pair)
	}
	for _, pair := range pairs {
		out = append(out, Following{v.load(ctx, pair[0]), v.load(ctx, pair[1])})
	}
	return out, v.err
}
