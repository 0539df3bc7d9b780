package index

import (
	"context"
	"slices"

	"github.com/cityproof/cityproof/internal/register/vocabulary"
)

// OwnMention is a Mention in a member's own record.
type OwnMention struct {
	Mention
	Name, Status string // of the record; the second is a value of that facet, or ""
}

// Described is what members say of one watched technology in their own words.
type Described struct {
	// Cities has, by city, the sentence of its record that is nearest to use, and Records their numbers.
	Cities  map[string]OwnMention
	Records map[string]int
	// Common is the sentence that most cities use, and CommonTo is their number.
	Common   OwnMention
	CommonTo int
}

// Described returns the mentions in members' own standing records, by watch term. Callers must not modify it.
func (v *View) Described(ctx context.Context) (map[string]Described, error) {
	all := remember(v, "described", func() (map[string]Described, int) {
		byTerm := map[string][]OwnMention{}
		for _, m := range perLog(ctx, v, "own mentions", func(ctx context.Context, city string) []OwnMention { return v.ownMentions(ctx, city) }) {
			byTerm[m.Term] = append(byTerm[m.Term], m)
		}
		all, size := map[string]Described{}, 0
		for _, w := range vocabulary.WatchTerms() {
			all[w.Name] = describedIn(byTerm[w.Name])
			size += 600 * len(all[w.Name].Cities)
		}
		return all, min(size, maxMemo/4)
	})
	return all, v.err
}

func (v *View) ownMentions(ctx context.Context, city string) (out []OwnMention) {
	const query = `SELECT m.term, m.language, m.text_before, m.words, m.text_after, r.subject, ifnull(r.name, ''), ` + facetsOnDay + `
		FROM mention_row m CROSS JOIN answer a INDEXED BY answer_id ON a.id = m.id CROSS JOIN record_revision r ON r.id = m.id
		WHERE a.known_on <= ?2 AND a.known_until > ?2 AND r.provenance <> 'IMPORTED_BY_OTHERS' AND m.id` + idsOfThird + " ORDER BY m.id"
	for scan := range v.rows(ctx, query, v.Day, v.upto, city) {
		m := OwnMention{Mention: Mention{City: city}}
		var facets string
		scan(&m.Term, &m.Language, &m.Before, &m.Words, &m.After, &m.Key, &m.Name, &facets)
		m.Status = facetIn(facets, "status")
		out = append(out, m)
	}
	return out
}

func describedIn(mentions []OwnMention) Described {
	slices.SortStableFunc(mentions, func(a, b OwnMention) int { return int(PhaseOf(a.Status) - PhaseOf(b.Status)) })
	d := Described{Cities: map[string]OwnMention{}, Records: map[string]int{}}
	users := map[string]map[string]bool{} // cities by sentence
	for _, m := range mentions {
		if d.Records[m.City]++; d.Records[m.City] == 1 {
			d.Cities[m.City] = m
		}
		sentence := m.Sentence()
		if users[sentence] == nil {
			users[sentence] = map[string]bool{}
		}
		users[sentence][m.City] = true
	}
	for _, m := range mentions {
		if n := len(users[m.Sentence()]); n > d.CommonTo {
			d.Common, d.CommonTo = m, n
		}
	}
	return d
}
