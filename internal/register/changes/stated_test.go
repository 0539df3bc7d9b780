package changes_test

import (
	"testing"

	"google.golang.org/protobuf/encoding/prototext"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

func TestOnlyAFirstAnswerStatesAndRulesDoNotKnowIt(t *testing.T) {
	const (
		said  = `purposes {text {texts {lang: "en" value: "Hiring"}} `
		term  = `term {scheme: SCHEME_DPV_PURPOSE code: "PersonnelHiring"}} `
		other = `term {scheme: SCHEME_DPV_PURPOSE code: "Marketing"}} `
		own   = declaration.CityOwn
		byAPI = declaration.ImportedByCity
	)
	body := func(use string) *declarationv1.Body {
		b := &declarationv1.Body{}
		if err := prototext.Unmarshal([]byte(`language: "en" source_id: "1" data_use {`+use+"}"), b); err != nil {
			t.Fatal(err)
		}
		return b
	}
	for _, c := range []struct {
		old, new string
		by       declaration.Provenance
		want     changes.Effect
	}{
		{said + "}", said + term, own, changes.Neutral},
		{said + "}", said + term + said + other, own, changes.Weakens},
		{said + term, said + other, byAPI, changes.Weakens},
		{said + term, said + "}", byAPI, changes.Weakens},
		{`legal_basis {citation: "Act 12"}`, `legal_basis {citation: "Act 12" ` + term, own, changes.Neutral},
		{"", "special_category: true", own, changes.Neutral},
		{"", "special_category: true", byAPI, changes.NotCompared},
		{"special_category: false", "special_category: true", own, changes.Weakens},
		{`recipients {party {name: "A"}}`, `recipients {party {name: "A"} resale: true}`, own, changes.NotCompared},
	} {
		s, h := &declaration.Statement{Operation: declaration.Amend, Provenance: c.by}, changes.Alone{Old: body(c.old), Own: true}
		shown, ruled := changes.Explain(s, body(c.new), h)[0], changes.AsRuled(s, body(c.new), h)[0]
		if shown.Effect != c.want || shown.Stated != (c.want != changes.Weakens) || ruled.Effect != changes.Weakens {
			t.Errorf("%s to %s is %+v, and %s for rules; want %s", c.old, c.new, shown, ruled.Effect, c.want)
		}
	}
}
