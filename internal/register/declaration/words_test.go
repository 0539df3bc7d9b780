package declaration_test

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	"google.golang.org/protobuf/encoding/prototext"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

func TestLongCellsComeBackWhole(t *testing.T) {
	random := rand.New(rand.NewPCG(5, 1))
	for _, letters := range [][]string{{"ab", " ", "\n", "e\u0301"}, {"葛\U000e0100", "保存", "。"}, {"a ", "b, "}, {"-", ". "}} {
		body := &declarationv1.Body{}
		var want []declaration.Cell
		for _, meaning := range []string{"text", "retention", "text"} {
			var text strings.Builder
			for range 4000 + random.IntN(8000) {
				text.WriteString(letters[random.IntN(len(letters))])
			}
			cell := declaration.Cell{Head: "Notes", Meaning: meaning, Value: strings.TrimSpace(text.String())}
			want, body.Words = append(want, cell), append(body.Words, cell.Pieces()...)
		}
		for _, piece := range body.GetWords() {
			if v := piece.GetValue(); utf8.RuneCountInString(v) > 5000 || v != strings.TrimRight(v, " \n") || v != strings.TrimLeft(v, "\u0301\U000e0100") {
				t.Errorf("a piece of %q is too long, ends in a space or begins with a mark", letters)
			}
		}
		if !slices.Equal(declaration.Words(body), want) || !slices.Equal(declaration.Words(body, "retention"), want[1:2]) {
			t.Errorf("cells of %q do not come back", letters)
		}
		if plain := declaration.WithoutWords(body); declaration.SchemaOf(plain) != 1 || declaration.SchemaOf(body) != declaration.WordsSchema {
			t.Error("WithoutWords left words, or changed its argument")
		}
	}
}

func TestWhatCorrectsACell(t *testing.T) {
	const vendor = `parties {name: "Acme" role: PARTY_ROLE_VENDOR} `
	for _, c := range []struct {
		meaning, old, new      string
		inDraft, oncePublished bool
	}{
		{"retention", `retention {duration: "P2Y"}`, `retention {duration: "P3Y"}`, true, true},
		{"retention", `retention {duration: "P2Y"}`, ``, true, true},
		{"retention", ``, `retention {duration: "P3Y"}`, false, true},
		{"retention", `retention {duration: "P2Y"}`, `retention {duration: "P2Y"} special_category: true`, false, false},
		{"transfers", `storage {country: "IN"}`, `storage {country: "IN" operator: "Acme"}`, false, false},
		{"transfers", `storage {country: "IN"}`, `storage {country: "IN"} storage {country: "US"}`, false, true},
		{"recipients", `no_recipients: true`, `recipients {}`, true, true},
		{"vendor", vendor, vendor + `parties {name: "Parks" role: PARTY_ROLE_ACCOUNTABLE}`, false, false},
		{"vendor", vendor, ``, true, true},
		{"office", vendor, ``, false, false},
		{"summary", `summary {texts {lang: "en" value: "Ask Ann"}}`, `summary {texts {lang: "en" value: "Ask us"}}`, true, true},
		{"summary", `summary {texts {lang: "nl" value: "Ann"}}`, `summary {texts {lang: "nl" value: "Wij"}}`, false, false},
		{"text", vendor, ``, false, false},
	} {
		body := func(fields string) *declarationv1.Body {
			b := &declarationv1.Body{}
			if err := prototext.Unmarshal([]byte(`language: "en" data_use {`+fields+`}`), b); err != nil {
				t.Fatal(err)
			}
			b.Words = declaration.Cell{Head: "Head", Meaning: c.meaning, Value: "Some words"}.Pieces()
			return b
		}
		for published, want := range map[bool]bool{false: c.inDraft, true: c.oncePublished} {
			next := body(c.new)
			declaration.ReadingsOf(body(c.old), published).DropCorrected(next)
			if got := next.Words == nil; got != want {
				t.Errorf("%s from {%s} to {%s}, published %v: dropped = %v, want %v", c.meaning, c.old, c.new, published, got, want)
			}
		}
	}
}
