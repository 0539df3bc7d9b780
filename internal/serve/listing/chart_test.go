package listing

import (
	"fmt"
	"slices"
	"testing"

	"github.com/cityproof/cityproof/internal/register/words"
)

func TestOldMonthsBecomeOneRemainder(t *testing.T) {
	axis := Axis{
		Language: words.English(), By: ByMonth, Address: func(string) string { return "" },
		Label: func(month string) (words.Phrase, error) { return words.Label(words.English().Date(month)), nil },
	}
	l := &List{Total: 6, Tally: RowTally("changes", []string{"2020-01-31", "2020-02", "2026-12-01", "2026-12-31", "never"}, func(day, _ string) string { return day })}
	c, err := l.Count(t.Context(), ByMonth)
	data := &Chart{}
	if err != nil || axis.AddBars(data, c, 3, true) != nil {
		t.Fatal(err)
	}
	var got []string
	for _, b := range data.Bars {
		got = append(got, fmt.Sprint(b.Text, " ", b.N))
	}
	want := []string{"All up to and including September 2026 2", "October 2026 0", "November 2026 0", "December 2026 2", "Without a date 2"}
	if !slices.Equal(got, want) || len(data.Rest) != 7*12-3 {
		t.Errorf("the bars are %q with %d folded, want %q with 81", got, len(data.Rest), want)
	}
}
