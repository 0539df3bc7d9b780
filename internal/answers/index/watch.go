package index

import (
	"context"
	"strings"
	"time"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/vocabulary"
)

// Answer is what a city says about a watched technology.
type Answer string

// The answers.
const (
	Uses         Answer = "USES"
	NotRunning   Answer = "PLANNED OR PAUSED"
	DeclaresNone Answer = "DECLARES NONE"
	Silent       Answer = "SILENT"
)

// Watch is one city's answer about one of vocabulary.WatchTerms.
type Watch struct {
	City, Term string
	Answer     Answer
	// Keys names the first MaxLimit records that give the answer. For Silent, these are denials that no longer hold. The
	// caller must not modify them.
	Keys []string
}

func schemeOf(t *declarationv1.Term) vocabulary.Scheme { return vocabulary.Scheme(enum(t.GetScheme())) }

// inForce holds if the revision r is the newest of its record that has taken effect.
var inForce = "(" + tookEffect("r") + ` AND NOT EXISTS (SELECT 1 FROM record_revision x
        WHERE x.subject = r.subject AND x.id > r.id AND x.logged_on <= upto AND ` + tookEffect("x") + "))"

// watchSQL is the view watch. What a log's owner copied from others is not its own answer. A secretariat runs no city, so
// it is never counted as silent. A use counts as soon as it is declared, but its end or a denial only once that takes effect.
var watchSQL = watchQuery("", "")

// watchQuery returns watchSQL with further conditions on the city c and on the tag t.
func watchQuery(ofCity, ofTag string) string {
	return `SELECT c.city, w.term,
    CASE WHEN s.uses IS NOT NULL THEN 'USES' WHEN s.has IS NOT NULL THEN 'PLANNED OR PAUSED'
      WHEN s.denies IS NOT NULL THEN 'DECLARES NONE' ELSE 'SILENT' END AS answer,
    coalesce(s.uses, s.has, s.denies, s.denied, '') AS records
  FROM as_of, city c, watch_term w LEFT JOIN (
    SELECT r.city, t.value,
      group_concat(r.subject, ' ') FILTER (WHERE t.field = 'watch'
        AND ` + runsOn("d", "day") + `) AS uses,
      group_concat(r.subject, ' ') FILTER (WHERE t.field = 'watch') AS has,
      group_concat(r.subject, ' ') FILTER (WHERE t.field <> 'watch' AND ` + inForce + `
        AND n.state IS NOT 'ABANDONED' AND ifnull(n.negative_until, day) >= day) AS denies,
      max(r.subject) FILTER (WHERE t.field <> 'watch') AS denied
    FROM as_of CROSS JOIN tag t INDEXED BY tag_watch CROSS JOIN record_revision r ON r.id = t.id
    LEFT JOIN deployment_fields d ON d.id = t.id LEFT JOIN commitment_fields n ON n.id = t.id
    WHERE t.field IN ('watch', 'declares_none') AND r.logged_on <= upto AND iif(t.field = 'watch', r.gone_on > upto OR ` + inForce + `, ` + tookEffect("r") + `)
      AND r.operation <> 'WITHDRAW' AND r.provenance <> 'IMPORTED_BY_OTHERS' AND d.status IS NOT 'RETIRED'
      AND ifnull(n.negative_since, day) <= day` + ofTag + `
    GROUP BY r.city, t.value) s ON s.city = c.city AND s.value = w.term
  WHERE ` + admitted + ` AND (c.kind IS NOT 'SECRETARIAT' OR s.city IS NOT NULL)` + ofCity + `
  ORDER BY c.city, w.rowid`
}

// watchCitySQL is watchSQL for the city ?3, which has the number ?4.
var watchCitySQL = withDay + watchQuery(" AND c.city = ?3", " AND t.id BETWEEN ?4 * 1000000000 AND ?4 * 1000000000 + 999999999")

// Watch returns who uses what: an answer for each city and term, in that order. It reads the
// records of only those cities that have written since the last call. Callers must not modify the result.
func (v *View) Watch(ctx context.Context) ([]Watch, error) {
	all := remember(v, "watch", func() ([]Watch, int) {
		all := perLog(ctx, v, "watch", v.watchCity)
		return all, 80 * len(all)
	})
	return all, v.err
}

func (v *View) watchCity(ctx context.Context, city string) (out []Watch) {
	number := value[int64](ctx, v.conn, "SELECT number FROM city WHERE city = ?", city)
	for scan := range v.rows(ctx, watchCitySQL, v.Day, v.upto, city, number) {
		var w Watch
		var keys string
		scan(&w.City, &w.Term, &w.Answer, &keys)
		for key := range strings.FieldsSeq(keys) {
			if len(w.Keys) < MaxLimit {
				w.Keys = append(w.Keys, strings.Clone(key))
			}
		}
		out = append(out, w)
	}
	return out
}

// AnsweredAt returns the time of the newest revision of the records that give an answer or, without
// any, of the city's first record. It is zero for a city that has published nothing.
func (v *View) AnsweredAt(ctx context.Context, city string, keys []string) (time.Time, error) {
	const newest = "SELECT max(r.logged_at) FROM json_each(?1) j CROSS JOIN record_revision r ON r.subject = j.value WHERE r.logged_on <= ?2"
	var at int64
	if len(keys) == 0 {
		at = value[int64](ctx, v.conn, "SELECT logged_at FROM city c JOIN record_revision ON id"+cityIDs+" WHERE c.city = ? ORDER BY id LIMIT 1", city)
	} else {
		at = value[int64](ctx, v.conn, newest, `["`+strings.Join(keys, `","`)+`"]`, v.upto) // Keys need no escaping.
	}
	if at == 0 {
		return time.Time{}, v.err
	}
	return time.Unix(at, 0).UTC(), v.err
}
