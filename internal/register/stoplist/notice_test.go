package stoplist

import (
	"slices"
	"testing"
	"time"
)

func TestEntriesWithoutAnOrderStandForTheNoticesOfTheirDay(t *testing.T) {
	day := time.Date(2027, 1, 4, 12, 0, 0, 0, time.UTC)
	notices := []Notice{
		{About: []string{"dep/1"}, leaf: "a", signedAt: day},
		{About: []string{"not/1", "dep/1"}, leaf: "b", signedAt: day.Add(12 * time.Hour)},
		{About: []string{"not/2", "dep/2"}, leaf: "c", signedAt: day},
		{About: []string{"dep/2"}, leaf: "d", signedAt: day},
		{About: []string{"dep/3"}, leaf: "e", signedAt: day.AddDate(0, 0, -1)},
	}
	list := New("nl-kanaalstad")
	for _, record := range []string{"dep/1", "dep/3"} {
		e, _ := WordsEntry(list.City, record, "Jan Visser")
		e.ID = record
		e.Day = "2027-01-04"
		list.Merge(e)
	}

	if got, want := RecordsOf(list.Unknown(notices)), []string{"dep/2", "dep/3"}; !slices.Equal(got, want) {
		t.Errorf("the list lacks the words of %q, want %q", got, want)
	}
}
