package demo

import (
	"path/filepath"
	"testing"

	"github.com/cityproof/cityproof/internal/drafting/filing"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

func TestStoryGivesCompleteFilings(t *testing.T) {
	testenv.Variant(t)
	for _, c := range []struct {
		city, kind, language string
		rows                 int // at least
	}{
		{"nl-kanaalstad", "gdpr-30", "nl", 8},
		{"jp-tsukimi", "jp-file-register", "ja", 2},
		{"nl-kanaalstad", "nl-algorithm-register", "nl", 2},
	} {
		t.Run(c.kind, func(t *testing.T) {
			newest := map[declaration.Subject]*draft.Draft{}
			for _, d := range publishStory(t, c.city, storyToday) {
				newest[d.Subject] = d
			}
			names, err := office.Folder(filepath.Join("story", c.city)).Names()
			if err != nil {
				t.Fatal(err)
			}
			city := filing.City{Names: names}
			for _, d := range newest {
				r := draft.Preview(d, c.city, storyToday)
				city.Add(r.Statement, r.Body)
			}
			kind, err := filing.Shipped(c.kind)
			if err != nil {
				t.Fatal(err)
			}
			f, err := kind.Fill(city, c.language)
			if err != nil || len(f.Rows) < c.rows {
				t.Fatalf("Fill() = %d rows, %v, want at least %d", len(f.Rows), err, c.rows)
			}
			for _, g := range f.Gaps {
				t.Errorf("gap: %s", g.Line(words.English()))
			}
		})
	}
}
