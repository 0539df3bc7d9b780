package index

import (
	"slices"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/register/spelling"
	"github.com/cityproof/cityproof/internal/register/words"
)

func TestEverydayWordsAreWrittenAsAReaderTypes(t *testing.T) {
	l := everyday()
	if got, want := slices.Sorted(slices.Values(l.languages)), slices.Sorted(slices.Values(words.Tags())); !slices.Equal(got, want) {
		t.Fatalf("the table has the languages %v, want %v", got, want)
	}
	for row, line := range l.rows {
		if n := strings.Count(line, "\t") + 1; n != len(l.languages) {
			t.Fatalf("%q has %d cells, want %d", line, n, len(l.languages))
		}
		for _, w := range l.wordsOf(row) {
			if w.Text != strings.TrimSpace(w.Text) || strings.ContainsAny(w.Text, `",`) || spelling.Keys(w.Text)[0] == "" {
				t.Errorf("%q has the malformed entry %q", line, w.Text)
			}
			if !slices.Contains(l.rowsWith(strings.ToUpper(w.Text)), row) {
				t.Errorf("typing %q does not lead to its row", w.Text)
			}
		}
	}
}

func TestEverySubjectOfTheHomePageIsAnEverydayWord(t *testing.T) {
	english := strings.Split(words.English().Text("search.subjects"), ", ")
	for _, tag := range words.Tags() {
		subjects := strings.Split(words.In(tag).Text("search.subjects"), ", ")
		if len(subjects) != len(english) {
			t.Fatalf("%s has %d subjects, want %d", tag, len(subjects), len(english))
		}
		for i, subject := range subjects {
			want := everyday().rowsWith(english[i])
			if !slices.ContainsFunc(everyday().rowsWith(subject), func(row int) bool { return slices.Contains(want, row) }) {
				t.Errorf("%s: %q is not in the row of %q", tag, subject, english[i])
			}
		}
	}
}
