package changes_test

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

func useWith(cells ...declaration.Cell) *declarationv1.Body {
	b := &declarationv1.Body{Language: new("en"), Record: &declarationv1.Body_DataUse{DataUse: &declarationv1.DataUse{}}}
	for _, c := range cells {
		b.Words = append(b.Words, c.Pieces()...)
	}
	return b
}

func TestExactlyTheChangedCellsAreTold(t *testing.T) {
	testenv.Variant(t)
	meanings := []string{"text", "summary", "retention", "recipients", "personal_data", "purpose", "transfers", "safeguards"}
	long := strings.Repeat("We keep it. ", 500)
	values := []string{"", "None", "India", long + "For 2 years", long + "For 20 years"}
	random := rand.New(rand.NewPCG(5, 2))
	for round := range 50 {
		var old, next []declaration.Cell
		got, want := map[string]changes.Effect{}, map[string]changes.Effect{}
		for i, meaning := range meanings {
			a, b := values[random.IntN(len(values))], values[random.IntN(len(values))]
			old = append(old, declaration.Cell{Head: "On " + meaning, Meaning: meaning, Value: a})
			next = slices.Insert(next, random.IntN(i+1), declaration.Cell{Head: "On " + meaning, Meaning: meaning, Value: b})
			if a != b {
				want["words."+meaning] = map[bool]changes.Effect{true: changes.Neutral, false: changes.NotCompared}[i < 2]
			}
		}
		all := changes.Explain(&declaration.Statement{Operation: declaration.Amend}, useWith(next...), changes.Alone{Old: useWith(old...)})
		for _, c := range all {
			got[c.Field] = c.Effect
			if text := c.Sentence(words.English(), words.Plain("Town")).String(); !strings.Contains(text, "“On ") || c.Edits == nil {
				t.Errorf("round %d: %q lacks its head or its edits", round, text)
			}
		}
		if !maps.Equal(got, want) || len(changes.Group(all)) != len(want) {
			t.Errorf("round %d: Explain() = %v, want %v", round, got, want)
		}
	}
}

func TestAnotherHeadOrMeaningHidesNothing(t *testing.T) {
	old := useWith(declaration.Cell{Head: "Days", Meaning: "retention", Value: "30 or so"})
	for _, c := range []declaration.Cell{{Head: "Years", Meaning: "retention", Value: "30 or so"}, {Head: "Days", Meaning: "text", Value: "30 or so"}} {
		all := changes.Explain(&declaration.Statement{Operation: declaration.Amend}, useWith(c), changes.Alone{Old: old})
		if len(all) == 0 || all[0].Effect != changes.NotCompared {
			t.Errorf("Explain(%v) = %v, want it not compared", c, all)
		}
	}
}

func TestWordsSpendNoBudget(t *testing.T) {
	var entries []changes.Entry
	for n := range uint32(4) {
		body := useWith(declaration.Cell{Head: "Notes", Meaning: "text", Value: strings.Repeat("word", 40_000)})
		for earlier := range n {
			body.Replaces = append(body.Replaces, fmt.Sprint("use/", earlier+1))
		}
		s := &declaration.Statement{Operation: declaration.Publish, Subject: declaration.Subject{Kind: declaration.DataUse, Number: n + 1}}
		entries = append(entries, changes.Entry{Statement: s, Body: body})
	}
	if all := changes.ExplainBatch(entries, changes.Alone{})[3]; len(all) != 3 || all[0].Effect != changes.Neutral {
		t.Errorf("Explain() = %v, want only three replacements", all)
	}
}

func TestARewrittenPurposeIsOneChangeAndNoGoodNews(t *testing.T) {
	use := func(purpose string) *declarationv1.Body {
		b := useWith()
		b.SourceId = new("table:1")
		b.GetDataUse().Purposes = []*declarationv1.Purpose{{Text: &declarationv1.LocalizedText{Texts: []*declarationv1.Text{{Lang: b.Language, Value: &purpose}}}}}
		b.GetDataUse().Summary = b.GetDataUse().Purposes[0].Text
		return b
	}
	for start, want := range map[string]changes.Effect{"Loans": changes.Weakens, strings.Repeat("Loans, ", 200): changes.NotCompared} {
		s, wider, h := &declaration.Statement{Operation: declaration.Amend}, use(start+" and marketing"), changes.Alone{Old: use(start)}
		if all := changes.Explain(s, wider, h); len(all) != 1 || all[0].Effect != changes.NotCompared || all[0].Edits == nil {
			t.Errorf("Explain() = %+v, want one change with edits that is not compared", all)
		}
		if all := changes.AsRuled(s, wider, h); len(all) != 1 || all[0].Effect != want {
			t.Errorf("AsRuled() = %+v, want one change that is %s", all, want)
		}
	}
}

func TestMoreYearsAfterAnEventAreNotCalledNeutral(t *testing.T) {
	use := func(text string) *declarationv1.Body {
		b := useWith(declaration.Cell{Head: "Kept", Meaning: "retention", Value: text})
		b.GetDataUse().Retention = []*declarationv1.Retention{{Mode: new(declarationv1.RetentionMode_RETENTION_MODE_UNTIL_EVENT),
			Event: &declarationv1.LocalizedText{Texts: []*declarationv1.Text{{Lang: b.Language, Value: &text}}}}}
		return b
	}
	all := changes.Explain(&declaration.Statement{Operation: declaration.Amend}, use("18 years after closure"), changes.Alone{Old: use("8 years after closure")})
	if len(all) != 1 || all[0].Effect != changes.NotCompared {
		t.Errorf("Explain() = %+v, want one change that is not compared", all)
	}
}
