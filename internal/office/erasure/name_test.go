package erasure

import (
	"crypto/sha256"
	"errors"
	"slices"
	"testing"
	"time"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
)

// searched returns what Find makes of some revisions, and the order that keeps the first without the words.
func searched(words string, files map[[sha256.Size]byte][]byte, all ...*Revision) (*Found, Order) {
	found := &Found{Revisions: all, words: words, name: nameOf(words)}
	for _, r := range all {
		r.lookFor(&attachedFiles{sought: found.name, get: func(sum [sha256.Size]byte) ([]byte, error) { return files[sum], nil }, read: map[string]attachedFile{}})
	}
	return found, Order{Erase: all[:1], Keep: all[:1], Authority: "Clerk", Reason: "Private."}
}

func TestNoTextOfAnOrderRepeatsTheName(t *testing.T) {
	for _, tc := range []struct{ words, text, repeated string }{
		{"Odile Varnhagen", "Odile Varnhagen asked for it.", "Odile Varnhagen"},
		{"Odile Varnhagen", "VARNHAGEN v. the city", "VARNHAGEN"},
		{"Odile Varnhagen", "See example.org/case-varnhagen", "varnhagen"},
		{"odile varnhagen", "For varnhagen's sake", "varnhagen"},
		{"Odile varnhagen", "For Varnhagen", "Varnhagen"},
		{"Renée Müller-Lüdenscheidt", "Mrs Ludenscheidt asked.", "Ludenscheidt"},
		{"Jan van der Wit", "Op verzoek van de heer De Wit.", "Wit"},
		{"Li Wu", "Mr Wu asked.", "Wu"},
		{"Sean O'Brien", "O’Brien asked.", "Brien"},
		{"Иван Петров", "По просьбе Петрова.", "Петров"},
		{"山田太郎", "山田さんの依頼です。", "山田"},
		{"王小明", "王先生提出了要求。", "王先生"},
		{"김철수", "김 씨의 요청입니다.", "김 씨"},
		{"김철수", "철수가 요청했습니다.", "철수"},
		{"أحمد بن سالم", "بطلب من سالم", "سالم"},
		{"Jan van der Wit", "Op verzoek van een inwoner, in januari, door de wethouder.", ""},
		{"Mrs J. De Vries", "Mrs J. asked de griffier.", ""},
		{"a resident called Odile", "It named a resident.", ""},
		{"Quay 12", "Article 12", ""},
		{"王小明", "王国的法律", ""},
		{"أحمد بن سالم", "بن", ""},
	} {
		for field, set := range map[string]func(*Order){
			"reason":    func(o *Order) { o.Reason = tc.text },
			"authority": func(o *Order) { o.Authority = tc.text },
			"citation":  func(o *Order) { o.Citation = tc.text },
		} {
			found, order := searched(tc.words, nil, listWithLabel("At "+tc.words))
			set(&order)
			_, err := Plan(found, order, time.Now())
			got, isRefused := errors.AsType[*RepeatError](err)
			if tc.repeated == "" && err != nil || tc.repeated != "" && (!isRefused || *got != RepeatError{Field: field, Words: tc.repeated}) {
				t.Errorf("Plan() without %q and with the %s %q = %v, want %q repeated", tc.words, field, tc.text, err, tc.repeated)
			}
		}
	}
}

func TestAPlanShowsTheSentencesThatKeepAPartOfTheName(t *testing.T) {
	for _, tc := range []struct {
		words, text string
		want        []string
	}{
		{"Marijke Zandvliet", "Asked for by Marijke Zandvliet. It warns of smog.", nil},
		{"Marijke Zandvliet", "For Marijke Zandvliet. Mrs. Zandvliet has asthma. It warns of smog.", []string{"Mrs. Zandvliet has asthma."}},
		{"Jan van der Wit", "Van Jan van der Wit. Het is van de stad, sinds januari.", nil},
		{"René Dupré", "René Dupré\nChez DUPRE\nRue Haute", []string{"Chez DUPRE"}},
		{"山田太郎", "山田太郎の依頼。設置場所は山田様宅の前。夜間のみ。", []string{"設置場所は山田様宅の前。"}},
	} {
		found, order := searched(tc.words, nil, listWithLabel(tc.text))
		plan, err := Plan(found, order, time.Now())
		if err != nil {
			t.Fatal(err)
		}
		var got []string
		for _, w := range plan.Warnings.All(PartStays) {
			got = append(got, w.Sentences...)
		}
		if !slices.Equal(got, tc.want) {
			t.Errorf("without %q, %q keeps %q, want %q", tc.words, tc.text, got, tc.want)
		}
	}
}

func TestAPartOfTheNameIsFoundInFilesAndInOtherRevisions(t *testing.T) {
	kept, other := listWithLabel("At Marijke Zandvliet"), listWithLabel("Behind Zandvliet")
	files := map[[sha256.Size]byte][]byte{}
	for _, text := range []string{"place\nMarijke Zandvliet\n", "place\nDoor of Zandvliet\nQuay\n"} {
		sum := sha256.Sum256([]byte(text))
		files[sum] = []byte(text)
		kept.Body.Attachments = append(kept.Body.Attachments, &declarationv1.Attachment{Sha256: sum[:], Size: new(uint32(len(text))), MediaType: new("text/csv")})
	}
	found, order := searched("Marijke Zandvliet", files, kept, other)
	plan, err := Plan(found, order, time.Now())
	if err != nil {
		t.Fatal(err)
	}
	got := plan.Warnings.All(PartStays)
	if len(got) != 2 || got[0].Revision != kept || !slices.Equal(got[0].Sentences, []string{"Door of Zandvliet"}) ||
		got[1].Revision != other || !slices.Equal(got[1].Sentences, []string{"Behind Zandvliet"}) || other.HasWords {
		t.Errorf("the warnings are %+v, want the line of the file and the other label", got)
	}
}
