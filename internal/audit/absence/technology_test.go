package absence_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/audit/absence"
	"github.com/cityproof/cityproof/internal/register/spelling"
	"github.com/cityproof/cityproof/internal/register/vocabulary"
)

func TestEachListedWordCanBeSought(t *testing.T) {
	for _, tech := range absence.AllTechnologies() {
		words := tech.Words
		for _, pair := range tech.Pairs {
			words = slices.Concat(words, pair[0], pair[1])
		}
		if _, err := spelling.NewFinder(words...); err != nil {
			t.Errorf("%s: %v", tech.Code, err)
		}
	}
}

// Otherwise a page would quote a town on a technology whose absence a dossier proves.
func TestWhatPagesQuoteIsDoubted(t *testing.T) {
	all := absence.AllTechnologies()
	for _, list := range vocabulary.WordLists() {
		term, err := absence.Resolve(list.Term)
		if err != nil {
			t.Fatal(err)
		}
		tech := all[slices.IndexFunc(all, func(tech absence.Technology) bool { return tech.Term == term })]
		known := tech.Words
		for _, pair := range tech.Pairs {
			known = append(known, strings.Join(pair[0], "/")+" + "+strings.Join(pair[1], "/"))
		}
		for _, entry := range list.Entries {
			entry, _, _ = strings.Cut(entry, " unless ")
			wanted := strings.Split(entry, "/")
			if strings.Contains(entry, " + ") {
				wanted = []string{entry}
			}
			for _, word := range wanted {
				if !slices.ContainsFunc(known, func(k string) bool { return strings.EqualFold(k, word) || strings.EqualFold(k, word+"*") }) {
					t.Errorf("technologies.tsv lacks %q for %s", word, term.Code)
				}
			}
		}
	}
}
