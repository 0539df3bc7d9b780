package erasure

import (
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

func listWithLabel(label string) *Revision {
	r := &Revision{Record: &client.Record{Leaf: &client.Leaf{}}}
	r.Statement = &declaration.Statement{Subject: declaration.Subject{Kind: declaration.Deployment, Number: 1}}
	r.Body = &declarationv1.Body{Record: &declarationv1.Body_Deployment{
		Deployment: &declarationv1.Deployment{Sites: []*declarationv1.Site{{Label: &label}}},
	}}
	return r
}

func TestOmitTakesOutWholeWordsAndNamesTheLongerOnes(t *testing.T) {
	for _, tc := range []struct {
		words, text, want string
		longer            []string
	}{
		{"Jan", "Jan's camera, since January", "[…]'s camera, since January", []string{"January"}},
		{"Jan", "Jans huis, de Trojan, JAN", "[…]s huis, de Trojan, […]", []string{"Trojan"}},
		{"Long", "Long, place_longitude", "[…], place_longitude", []string{"longitude"}},
		{"Rene", "René and Rene\u0301e", "[…] and Rene\u0301e", []string{"Rene\u0301e"}},
		{"Quay 1", "Quay 1 and Quay 12", "[…] and Quay 12", []string{"Quay 12"}},
		{"Jan de Wit", "jan-de-wit, Jan\u00a0de\nWit", "[…], […]", nil},
		{"Smit-Bos", "Mrs Smit Bos", "Mrs […]", nil},
		{"J. Wit", "At J. Wit.", "At […].", nil},
		{"Иван", "Иван и Иванов", "[…] и Иванов", []string{"Иванов"}},
		{"김철수", "김철수가 신고", "[…]가 신고", nil},
		{"山田", "CCTV山田様宅", "CCTV[…]様宅", nil},
		{"أحمد", "لأحمد", "ل[…]", nil},
	} {
		o, err := omit(listWithLabel(tc.text), tc.words, "", time.Now())
		if err != nil {
			t.Errorf("omit(%q, %q) = %v", tc.text, tc.words, err)
			continue
		}
		if got := o.Draft.Body.GetDeployment().GetSites()[0].GetLabel(); got != tc.want || !slices.Equal(o.Longer, tc.longer) {
			t.Errorf("omit(%q, %q) = %q beside %q, want %q beside %q", tc.text, tc.words, got, o.Longer, tc.want, tc.longer)
		}
	}
	if _, err := omit(listWithLabel("January"), "Jan", "", time.Now()); !errors.Is(err, ErrNoSuchWords) {
		t.Errorf("omit() of a word's part = %v, want ErrNoSuchWords", err)
	}
}

func TestOmitLeavesTheNameInNoIDThatWasMadeOfIt(t *testing.T) {
	r := listWithLabel("At Jan de Wit")
	r.Body.Nickname, r.Body.SourceId = new("cameras-dewit"), new("table:cameras-dewit")
	o, err := omit(r, "Jan de Wit", "", time.Now())
	if err != nil {
		t.Fatal(err)
	}
	if b := o.Draft.Body; b.GetNickname() != "dep-1" || b.GetSourceId() != "table:dep-1" {
		t.Errorf("the nickname is %q and the source id %q, want dep-1 in both", b.GetNickname(), b.GetSourceId())
	}
}

func TestOmitTakesANameOutOfATablesWordsWhereverTheirPiecesEnd(t *testing.T) {
	const name = "Karel Zandstra"
	for n := 0; n < 6000; n += 3 {
		r := listWithLabel("Market")
		r.Body.Words = declaration.Cell{Head: "Mounted on", Meaning: "text", Value: strings.Repeat("x", n) + " " + name + " agreed."}.Pieces()
		if len(r.Body.Words) == 1 && n > 0 {
			continue
		}
		o, err := omit(r, name, "Asked for.", time.Now())
		if err != nil {
			t.Fatalf("after %d letters: %v", n, err)
		}
		if got := declaration.Words(o.Draft.Body)[0].Value; !strings.HasSuffix(got, " […] agreed.") {
			t.Fatalf("after %d letters the cell ends in %q", n, got[max(0, len(got)-40):])
		}
	}
}
