package prooffile

import (
	"strings"
	"testing"

	"google.golang.org/protobuf/proto"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/news"
	"github.com/cityproof/cityproof/internal/register/words"
)

// A verdict has a comparison of its own, because it must not rest on register/changes. Whoever checks
// the proof of an item of news must still find that item's change first.
func TestFirstDifferenceIsTheFirstLineOfTheNews(t *testing.T) {
	text := func(s string) *declarationv1.LocalizedText {
		return &declarationv1.LocalizedText{Texts: []*declarationv1.Text{{Lang: new("en"), Value: &s}}}
	}
	before := &declarationv1.Body{Language: new("en"), Record: &declarationv1.Body_DataUse{DataUse: &declarationv1.DataUse{
		Name:      text("Quay cameras"),
		Summary:   text("Films the quay."),
		Retention: []*declarationv1.Retention{{What: text("video"), Duration: new("P7D")}},
	}}}
	police := &declarationv1.Recipient{Party: &declarationv1.Party{Name: new("Harbour police")}}

	// The most telling comes first. Only that edit brings its words.
	edits := []struct {
		words string
		apply func(*declarationv1.DataUse)
	}{
		{"28 days", func(u *declarationv1.DataUse) { u.Retention[0].Duration = new("P28D") }},
		{"Harbour police", func(u *declarationv1.DataUse) { u.Recipients = append(u.Recipients, police) }},
		{"market", func(u *declarationv1.DataUse) { u.Summary = text("Films the quay and the market.") }},
		{"lamp post", func(u *declarationv1.DataUse) { u.HowCollected = text("From a lamp post.") }},
	}

	signed := func(b *declarationv1.Body) []byte {
		data, err := declaration.FormatBody(b)
		if err != nil {
			t.Fatal(err)
		}
		return data
	}
	statement := &declaration.Statement{
		Subject: declaration.Subject{Kind: declaration.DataUse, Number: 1}, Operation: declaration.Amend, Provenance: declaration.CityOwn,
	}
	for chosen := 1; chosen < 1<<len(edits); chosen++ {
		after, want := proto.CloneOf(before), ""
		for i := len(edits) - 1; i >= 0; i-- {
			if chosen>>i&1 == 1 {
				edits[i].apply(after.GetDataUse())
				want = edits[i].words
			}
		}

		if got := changesBetween(signed(before), signed(after))[0].String(); !strings.Contains(got, want) {
			t.Errorf("edits %04b: the verdict begins with %q, want %q in it", chosen, got, want)
		}

		var update news.Update
		update.Add(changes.Entry{Statement: statement, Body: after}, changes.Explain(statement, after, changes.Alone{Old: before}))
		_, lines := update.Tell(words.English(), words.Plain("Dorp"))
		if len(lines) == 0 || !strings.Contains(words.Typed(lines[0].Phrase(words.English()).String()), want) {
			t.Errorf("edits %04b: the news has the lines %v, want %q in the first", chosen, lines, want)
		}
	}
}
