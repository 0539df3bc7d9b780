package rulebook

import (
	"fmt"
	"strings"
	"testing"
)

func TestTimedDutiesFollowTheBook(t *testing.T) {
	shorter, err := Third().with(map[string]string{
		SharedFile: strings.Replace(Third().Files[SharedFile], "90 AS settle", "45 AS settle", 1),
		"O-31.sql": "",
	})
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		name string
		book *Book
		want string
	}{
		{"book 3", Third(), "O-12 O-13 O-34 O-18:90 O-23 O-24 O-25:90 O-27 O-30 O-31"},
		{"a changed book", shorter, "O-12 O-13 O-34 O-18:45 O-23 O-24 O-25:45 O-27 O-30"},
		{"book 1", Shipped(), "O-12 O-13 O-18:0 O-23 O-24 O-25:0 O-26:0 O-27 O-30 O-31"},
	} {
		duties, err := c.book.TimedDuties(t.Context(), "2027-01-04")
		var got []string
		for _, d := range duties {
			text := d.ID
			if d.Days != nil {
				text += fmt.Sprint(":", *d.Days)
			}
			got = append(got, text)
		}
		if err != nil || strings.Join(got, " ") != c.want {
			t.Errorf("%s: TimedDuties = %v, %v, want %s", c.name, got, err, c.want)
		}
	}
}
