package vocabulary_test

import (
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/register/vocabulary"
)

func TestFinderFollowsTheRulesOfTheLists(t *testing.T) {
	for _, c := range []struct {
		phrase, text string
		want         bool
	}{
		{"dron", "el empadronamiento", false},
		{"*dron*", "el empadronamiento", true},
		{"Clear View", "by CLEARVIEW's staff", true},
		{" Thalès- ", "ＴＨＡＬＥＳ", true},
		{"St. Louis A/S", "From St. Louis A/S.", true},
		{"Kamstrup A/S", "s", false},
		{"HP", "made by HP", true},
		{"HP", "HP製", true},
		{"HP", "PHP", false},
		{"海康", "由海康威视提供", true},
	} {
		f, err := vocabulary.NewFinder(c.phrase)
		if err != nil || f.In("", c.text) != c.want {
			t.Errorf("%q in %q: %v, %v, want %v", c.phrase, c.text, !c.want, err, c.want)
		}
	}
	for _, phrase := range []string{"", " ", "*", "x", "?!", "\u200b", "a*b", strings.Repeat("a ", 100)} {
		if _, err := vocabulary.NewFinder(phrase); err == nil {
			t.Errorf("NewFinder(%q) succeeds", phrase)
		}
	}
}
