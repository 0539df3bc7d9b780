package shorthand_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/testing/protocmp"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/shorthand"
	"github.com/cityproof/cityproof/internal/register/draft"
)

func FuzzFormatReadsBack(f *testing.F) {
	names, _ := filepath.Glob(string(examples) + "/?-*.yaml")
	for _, name := range names {
		b, err := os.ReadFile(name)
		if err != nil {
			f.Fatal(err)
		}
		f.Add(b)
	}
	ws := workspace(f)
	for _, name := range shorthand.Cases() {
		text, _, _, err := shorthand.Template(name, ws)
		if err != nil {
			f.Fatal(err)
		}
		f.Add([]byte(shorthand.Answered(text)))
	}
	f.Add([]byte("deployment: a\nname: \"no\"\nsummary: \"a: b # c\"\npurpose: [{scheme: dtpr_purpose, code: other, other: x - y}]\nsites: [{point: {latitude: -0.5, longitude: 3}}]"))
	f.Fuzz(func(t *testing.T, data []byte) {
		drafts, err := shorthand.Parse("in.yaml", data, ws, examples)
		if err != nil || strings.Contains(string(data), "record:") { // The long form can hold what is no valid record.
			return
		}
		text := shorthand.Format(drafts, ws.Language)
		again, err := shorthand.Parse("out.yaml", text, ws, examples)
		if err != nil {
			t.Fatalf("Parse(Format) = %v\n%s", err, text)
		}
		if diff := cmp.Diff(string(text), string(shorthand.Format(again, ws.Language))); diff != "" {
			t.Fatalf("the text changes when it is formatted again (-first +second):\n%s", diff)
		}
		for i, d := range drafts {
			if diff := cmp.Diff(d.Body, again[i].Body, protocmp.Transform()); diff != "" || d.EffectiveOn != again[i].EffectiveOn || len(d.Files) != len(again[i].Files) {
				t.Fatalf("record %d changes (-want +got):\n%s\n%s", i, diff, text)
			}
		}
	})
}

func TestDifferenceNamesOnlyWhatChanged(t *testing.T) {
	ws := workspace(t)
	parse := func(text string) *draft.Draft {
		t.Helper()
		drafts, err := shorthand.Parse("x.yaml", []byte(text), ws, nil)
		if err != nil {
			t.Fatal(err)
		}
		return drafts[0]
	}
	current := parse("use: video\nname: Video\nspecial_category: no\nretention: [{what: video, identifiability: identifiable, mode: fixed, duration: 7 days}]").Body
	d := parse("withdraw: use/1\nreason: Late reports.")
	d.Operation = "AMEND"
	if err := shorthand.Amend(d, current, ws, nil); err != nil {
		t.Fatal(err)
	}
	d.Body.GetDataUse().Retention[0].Duration, d.Body.GetDataUse().SpecialCategory = new("P28D"), nil
	text := string(shorthand.Format([]*draft.Draft{shorthand.Difference(d, current)}, ws.Language))
	const want = `amend: use/1
reason: Late reports.
remove: [special_category]
set:
  retention:
    - what: video
      identifiability: identifiable
      mode: fixed
      duration: 28 days
`
	if text != want {
		t.Fatalf("the amendment is\n%s\nwant\n%s", text, want)
	}
	renamed := proto.CloneOf(current)
	renamed.GetDataUse().Name = &declarationv1.LocalizedText{Texts: []*declarationv1.Text{{Lang: new("nl"), Value: new("Beeld")}}}
	again := parse(text)
	if err := shorthand.Amend(again, renamed, ws, nil); err != nil {
		t.Fatal(err)
	}
	if use := again.Body.GetDataUse(); use.GetName().GetTexts()[0].GetValue() != "Beeld" || use.GetRetention()[0].GetDuration() != "P28D" || use.SpecialCategory != nil {
		t.Errorf("after a colleague's change, the amendment gives %v", use)
	}
}
