package index

import (
	"context"
	"slices"
	"time"

	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/news"
	"github.com/cityproof/cityproof/internal/register/vocabulary"
)

// Mention is a system, service or data use whose text names a watched technology. It is a word match, so no
// rule and no answer of Watch depends on it.
type Mention struct {
	vocabulary.Mention
	Language  string // of the sentence
	City, Key string // of the record
	Copied    bool   // the record is IMPORTED_BY_OTHERS
	KnownAt   time.Time
}

// mentions returns what a revision only mentions. A member that gives its own system the code of a
// technology has declared it. The same code in a copy is not the word of the body that it is about.
func (r *revision) mentions() []Mention {
	if r.rows != nil && r.rows.mentions != nil {
		return *r.rows.mentions
	}
	var out []Mention
	for _, m := range news.MentionsIn(r.body) {
		if r.Provenance == declaration.ImportedByOthers || !slices.Contains(news.Watched(r.body), m.Term) {
			out = append(out, Mention{Mention: m.Mention, Language: m.Language})
		}
	}
	return out
}

func (o *ownRows) addMentions(r *revision) {
	o.mentions = new(r.mentions())
	for _, m := range *o.mentions {
		o.add("INSERT INTO mention_row VALUES (?, ?, ?, ?, ?, ?)", r.id, m.Term, short(m.Language), m.Before, m.Words, m.After)
	}
}

// createMentionView goes by the known days, as the pages do.
const createMentionView = `CREATE VIEW mentions AS -- a word match in a standing record; the sentence may deny the use
  SELECT m.id, r.city, r.subject, m.term, r.organisation AS organisation_id,
    iif(r.provenance = 'IMPORTED_BY_OTHERS',
      (SELECT name FROM party WHERE organisation = r.organisation ORDER BY id LIMIT 1),
      (SELECT name FROM city WHERE city = r.city)) AS organisation,
    r.name, r.provenance, m.words, m.text_before || m.words || m.text_after AS sentence, m.language
  FROM as_of CROSS JOIN mention_row m CROSS JOIN record_revision r ON r.id = m.id
  WHERE r.known_on <= upto AND r.known_until > upto AND r.operation <> 'WITHDRAW';
`

// Mentioned counts the standing records that mention a watch term, by the id of their organisation.
// Those that name no organisation are counted last, under "".
func (v *View) Mentioned(ctx context.Context, term string) ([]Count, error) {
	counts := remember(v, "mentioned "+term, func() ([]Count, int) {
		counts, err := v.countMentions(ctx, term)
		v.fail(err)
		return counts, 64 * len(counts)
	})
	return slices.Clone(counts), v.err
}

func (v *View) countMentions(ctx context.Context, term string) ([]Count, error) {
	counts, err := v.Facets(ctx, Query{Filter: map[string][]string{"mentions": {term}}}, "organisation", "kind")
	unnamed := 0
	for _, c := range counts["kind"] {
		unnamed += c.N
	}
	for _, c := range counts["organisation"] {
		unnamed -= c.N
	}
	if unnamed > 0 {
		return append(counts["organisation"], Count{N: unnamed}), err
	}
	return counts["organisation"], err
}

// Mentions returns the first MaxLimit records that Mentioned counts for one organisation.
func (v *View) Mentions(ctx context.Context, term, organisation string) (out []Mention, err error) {
	filter := map[string][]string{"mentions": {term}, "organisation": {organisation}}
	if organisation == "" {
		filter = map[string][]string{"mentions": {term}, "provenance": {string(declaration.ImportedByOthers)}}
	}
	ids, err := v.IDs(ctx, Query{Filter: filter})
	if err != nil {
		return nil, err
	}
	const query = `SELECT m.language, m.text_before, m.words, m.text_after, r.city, r.subject, r.provenance = 'IMPORTED_BY_OTHERS', r.known_at
		FROM mention_row m CROSS JOIN record_revision r USING (id) WHERE m.id = ? AND m.term = ? AND ifnull(r.organisation, '') = ?`
	for _, id := range ids {
		for scan := range v.rows(ctx, query, id, term, organisation) {
			m := Mention{Mention: vocabulary.Mention{Term: term}}
			var at int64
			scan(&m.Language, &m.Before, &m.Words, &m.After, &m.City, &m.Key, &m.Copied, &at)
			m.KnownAt = time.Unix(at, 0).UTC()
			out = append(out, m)
		}
		if len(out) == MaxLimit {
			break
		}
	}
	return out, v.err
}
