package news_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/news"
	"github.com/cityproof/cityproof/internal/register/words"
)

func text(s string) *declarationv1.LocalizedText {
	return &declarationv1.LocalizedText{Texts: []*declarationv1.Text{{Lang: new("en"), Value: &s}}}
}

func system(name, purpose string, status declarationv1.Status) *declarationv1.Body {
	d := &declarationv1.Deployment{Name: text(name), PurposeText: text(purpose), Status: &status}
	return &declarationv1.Body{Language: new("en"), SourceId: new("table:" + name), Record: &declarationv1.Body_Deployment{Deployment: d}}
}

func inUse(name, purpose string) *declarationv1.Body {
	return system(name, purpose, declarationv1.Status_STATUS_IN_USE)
}

func dataUse(name, retention string) *declarationv1.Body {
	kept := &declarationv1.Retention{What: text("files"), Duration: &retention}
	u := &declarationv1.DataUse{Name: text(name), Retention: []*declarationv1.Retention{kept}}
	return &declarationv1.Body{Language: new("en"), SourceId: new("table:" + name), Record: &declarationv1.Body_DataUse{DataUse: u}}
}

// step is a record before and after. One side may be nil.
type step struct{ old, new *declarationv1.Body }

func updateOf(steps ...step) *news.Update {
	u := &news.Update{}
	for i, s := range steps {
		op, body := declaration.Amend, s.new
		if s.old == nil {
			op = declaration.Publish
		} else if s.new == nil {
			op, body = declaration.Withdraw, s.old
		}
		kind, _ := declaration.KindOf(body)
		statement := &declaration.Statement{Subject: declaration.Subject{Kind: kind, Number: uint32(i + 1)}, Operation: op, Provenance: declaration.ImportedByCity}
		u.Add(changes.Entry{Statement: statement, Body: body}, changes.Explain(statement, body, changes.Alone{Old: s.old}))
	}
	return u
}

func told(u *news.Update) []string {
	l := words.English()
	title, lines := u.Tell(l, words.Plain("Dorp"))
	all := []string{words.Typed(title.String())}
	for _, line := range lines {
		all = append(all, words.Typed(line.Phrase(l).String()))
	}
	return all
}

func TestLinesComeInTheOrderOfWhatTheyTell(t *testing.T) {
	const faces = "Face recognition compares a picture with custody photographs."
	steps := []step{
		{dataUse("Library", "P7D"), dataUse("Library", "P28D")},
		{inUse("Matcher", faces), inUse("Matcher", strings.Replace(faces, "custody", "custody and passport", 1))},
		{nil, inUse("Rent score", "Ranks tenants.")},
		{inUse("Fax reader", "Reads faxes."), nil},
		{inUse("Tree survey", "Counts trees."), inUse("Tree survey", "Counts old trees.")},
		{inUse("Sorter", "Sorts post - by office."), inUse("Sorter", "Sorts post, by office")},
	}
	want := []news.Rank{news.Weakening, news.OfWatched, news.Arrival, news.Departure, news.Rewording, news.Counted}
	for range 2 {
		var got []news.Rank
		for _, row := range updateOf(steps...).Item() {
			got = append(got, row.Rank)
		}
		if !slices.Equal(got, want) {
			t.Errorf("the ranks are %v, want %v", got, want)
		}
		slices.Reverse(steps)
	}

	got := told(updateOf(append(steps[1:], step{nil, inUse("Bin forecast", "Predicts full bins.")})...))
	for i, want := range []string{"Dorp updates its list: 2 added, 1 gone, 3 changed", "custody {+and passport +}photographs", "Added: Rent score and 1 more", "Gone from the list: Fax reader"} {
		if !strings.Contains(got[i], want) {
			t.Errorf("line %d is %q, want %q in it", i, got[i], want)
		}
	}
}

func TestRowsAreCountedAndNotTheirParts(t *testing.T) {
	assessment := &declarationv1.Body{SourceId: new("table:Gate"), Record: &declarationv1.Body_Assessment{Assessment: &declarationv1.Assessment{}}}
	for name, c := range map[string]struct {
		steps []step
		want  news.Counts
	}{
		"a new system with its parts":  {[]step{{nil, dataUse("Gate", "P7D")}, {nil, inUse("Gate", "Opens.")}, {nil, assessment}}, news.Counts{Added: 1}},
		"a system goes with its parts": {[]step{{inUse("Gate", "Opens."), nil}, {dataUse("Gate", "P7D"), nil}}, news.Counts{Gone: 1}},
		"a system gains an assessment": {[]step{{nil, assessment}}, news.Counts{Changed: 1}},
		"a system gains a data use":    {[]step{{inUse("Gate", "Opens."), inUse("Gate", "Shuts.")}, {nil, dataUse("Gate", "P7D")}}, news.Counts{Changed: 1}},
		"data uses stand alone":        {[]step{{nil, dataUse("Loans", "P7D")}, {dataUse("Fines", "P7D"), nil}}, news.Counts{Added: 1, Gone: 1}},
		"two systems share an id":      {[]step{{nil, inUse("Gate", "Opens.")}, {nil, inUse("Gate", "Shuts.")}}, news.Counts{Added: 2}},
		"no difference is found":       {[]step{{inUse("Gate", "Opens."), inUse("Gate", "Opens.")}}, news.Counts{}},
	} {
		if diff := cmp.Diff(c.want, updateOf(c.steps...).Item().Counts()); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}

func TestOnlyPunctuationGetsNoLine(t *testing.T) {
	for _, c := range []struct {
		old, new string
		hasLine  bool
	}{
		{"It's kept - briefly.", "It’s kept, briefly", false},
		{"•Sorts post", "Sorts post.", false},
		{"Kept for 1.5 years.", "Kept for 15 years.", true},
		{"Checks 5 of claims.", "Checks 5% of claims.", true},
		{"From 5 degrees.", "From -5 degrees.", true},
		{"Age < 18.", "Age > 18.", true},
		{"It is shared.", "It is not shared.", true},
	} {
		if got := told(updateOf(step{inUse("Gate", c.old), inUse("Gate", c.new)})); len(got) > 1 != c.hasLine {
			t.Errorf("%q to %q is told as %q, want a line: %t", c.old, c.new, got, c.hasLine)
		}
	}
}

func TestNewDateInACellGetsNoLine(t *testing.T) {
	with := func(value string) *declarationv1.Body {
		b := inUse("Matcher", "Face recognition for the police.")
		b.Words = []*declarationv1.Cell{{Head: new("Note"), Meaning: new("text"), Value: &value}}
		return b
	}
	for old, new := range map[string]string{"2022": "2023", "31/12/2022": "1.2.2023", "2022-06-08T10:00:00Z": "2023-06-08 11:00", "200": "2000", "2022 photos": "2023 photos"} {
		got := told(updateOf(step{with(old), with(new)}))
		if hasLine := old == "200" || old == "2022 photos"; len(got) > 1 != hasLine {
			t.Errorf("%q to %q is told as %q, want a line: %t", old, new, got, hasLine)
		}
	}
}

func TestLineOfALongRewordingIsShort(t *testing.T) {
	var old, new strings.Builder
	for i := range 12 {
		fmt.Fprintf(&old, "Office %d's %s letters. ", i, strings.Repeat("quite ordinary ", 15))
		fmt.Fprintf(&new, "Office %d’s %s parcels. ", i, strings.Repeat("quite ordinary ", 15))
	}
	line := told(updateOf(step{inUse("Gate", old.String()), inUse("Gate", new.String())}))[1]
	if len(line) > 700 || strings.Count(line, "{+") != 3 || strings.Count(line, "{+parcels+}") != 3 || !strings.HasSuffix(line, "…") {
		t.Errorf("the line is %q, want three changed words and then an ellipsis", line)
	}
}

func TestStemOf(t *testing.T) {
	for nickname, want := range map[string]string{
		news.Nickname("0a1b", 12): "0a1b", "list-update-0a1b": "", "list-update-of-may": "", "my-list-update-0a1b-1": "", "": "",
	} {
		if got := news.StemOf(nickname); got != want {
			t.Errorf("StemOf(%q) = %q, want %q", nickname, got, want)
		}
	}
}

func TestFirstAnswerGetsALineOnlyIfItSpeaksOfAWatchedTechnology(t *testing.T) {
	for _, c := range []struct {
		change changes.Change
		want   news.Rank
	}{
		{firstAnswer("We bought more face recognition.", false), news.Rewording},
		{firstAnswer("We bought more face recognition.", true), news.Counted},
		{firstAnswer("Routine maintenance", false), news.Counted},
	} {
		if got := news.RankIn(c.change, true); got != c.want {
			t.Errorf("RankIn(%+v) = %d, want %d", c.change, got, c.want)
		}
	}
}

func firstAnswer(cell string, repeats bool) changes.Change {
	value := changes.Value{Type: "text", Texts: []changes.Text{{Lang: "en", Value: cell}}}
	return changes.Change{Field: "words.text", Effect: changes.Neutral, Stated: true, Repeats: repeats, New: value}
}
