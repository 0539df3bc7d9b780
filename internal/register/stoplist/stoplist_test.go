package stoplist

import (
	"bytes"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

const city = "nl-kanaalstad"

func listOf(phrases ...string) *List {
	l := New(city)
	for i, phrase := range phrases {
		e, _ := WordsEntry(city, fmt.Sprint("dep/", i+1), phrase)
		e.ID = fmt.Sprintf("%016x", i)
		l.Merge(e)
	}
	return l
}

func TestScannerFindsWholeWordsInAnySpelling(t *testing.T) {
	for _, c := range []struct{ erased, text, want string }{
		{"Berta Quillfeather", "the case of BERTA  QUILLFEATHER.", "BERTA QUILLFEATHER"},
		{"Berta Quillfeather", "Bérta\u00a0Quillfeather's plot", "Bérta Quillfeather"},
		{"Bérta Quillfeather", "noise-meter-for-berta-quillfeather", "berta-quillfeather"},
		{"Berta Quillfeather", "Be\u0301rta Quill\u00adfeathers Haus", "Be\u0301rta Quill\u00adfeather"},
		{"Berta Quillfeather", "berta.quillfeather@example.org", "berta.quillfeather"},
		{"Berta Quillfeather", "Ｂｅｒｔａ\nQuillfeather", "Ｂｅｒｔａ Quillfeather"},
		{"Seán O’Brien", "Sean O'Brien", "Sean O'Brien"},
		{"Jörg Weiß", "JORG WEISS", "JORG WEISS"},
		{"Jörg Weiß", "made by JÃ¶rg WeiÃŸ", "Jörg Weiß"},
		{"Jörg Weiß", "SÃO JORGE", ""},
		{"Jan de Visser", "Contact: Visser, Jan de.", "Visser, Jan de"},
		{"Jan de Visser", "Contact: de Visser, Jan", "de Visser, Jan"},
		{"Jan de Visser", "de Jan Visser", ""},
		{"Işık Wałęsa", "ISIK WALESA", "ISIK WALESA"},
		{"Νίκος Παππάς", "ΝΙΚΟΣ ΠΑΠΠΑΣ", "ΝΙΚΟΣ ΠΑΠΠΑΣ"},
		{"山田 太郎", "住民の山田太郎さんの家", "山田太郎"},
		{"김철수", "김철수가 신고함", "김철수"},
		{"محمد علي", "منزل لمُحمد علي", "مُحمد علي"},
		{"김철수", "김철순", ""},
		{"Jan", "January in Trojan Street", ""},
		{"Isa", "This is a camera", ""},
		{"Berta Quillfeather", "Roberta Quillfeather", ""},
		{"Berta Quillfeather", "Berta Quillfeatherstone", ""},
		{"Berta Quillfeather", "[…] and Berta", ""},
	} {
		got := ""
		for _, m := range listOf(c.erased, "another name").Scanner().Find(c.text) {
			got += m.Text
		}
		if got != c.want {
			t.Errorf("Find(%q) with %q erased = %q, want %q", c.text, c.erased, got, c.want)
		}
	}
}

// Stored lists have these fingerprints, so they must never change.
func TestFingerprintsStayAsTheyAre(t *testing.T) {
	if got, want := fold(" Jörg  O’Weiß-12, 山田 太郎 "), "jorg o weiss 12山田太郎"; got != want {
		t.Errorf("fold = %q, want %q", got, want)
	}
	e, _ := WordsEntry(city, "dep/1", "Berta Quillfeather")
	if got, want := fmt.Sprintf("%d %x", e.Length, e.Sums[0]), "18 45e61d818fc52d4d611c6b6f4cf5c4eb40fcf31ac3445b51b2dd4c4cbfccde29"; got != want {
		t.Errorf("WordsEntry = %s, want %s", got, want)
	}
}

func TestFilesAreReadAsTheirKind(t *testing.T) {
	utf16 := []byte{0xff, 0xfe}
	for _, r := range "a;Bérta Quill" {
		utf16 = append(utf16, byte(r), 0)
	}
	for _, c := range []struct {
		mediaType, content string
		want               int
	}{
		{"application/geo+json", `{"label":"by B\u00e9rta\nQuill \"x\""}`, 1},
		{"application/geo+json", `{"coordinates":[4.9,52.37]}`, 0},
		{"application/json", `["cut off: Berta Quill\`, 1},
		{"text/csv", "a;B\xe9rta Quill", 1},
		{"text/csv", string(utf16), 1},
		{"text/plain", "https://example.org/Berta%20Quill", 1},
		{"image/png", "\x00Berta Quill", 0},
	} {
		found := listOf("Berta Quill", "52").Scanner().InFile(c.mediaType, []byte(c.content))
		if len(found) != c.want {
			t.Errorf("InFile(%s, %q) = %v, want %d", c.mediaType, c.content, found, c.want)
		}
	}
}

func TestListsAgreeInWhateverOrderTheyAreMerged(t *testing.T) {
	full := listOf(strings.Fields("a b c d e f g h")...).All()
	all := slices.Concat(full, Deleting(full[:3]), full)
	want := New(city)
	want.Merge(slices.Concat(full[3:], Deleting(full[:3]))...)
	for seed := range uint64(50) {
		r := rand.New(rand.NewPCG(seed, 1))
		r.Shuffle(len(all), func(i, j int) { all[i], all[j] = all[j], all[i] })
		a, b, cut := New(city), New(city), r.IntN(len(all))
		a.Merge(all[:cut]...)
		b.Merge(all[cut:]...)
		a.Merge(a.Lacks(b.All())...)
		b.Merge(b.Lacks(a.All())...)
		if !bytes.Equal(a.Format(), want.Format()) || b.Digest() != want.Digest() {
			t.Fatalf("seed %d: the lists differ:\n%s\n%s", seed, a.Format(), b.Format())
		}
	}
}

func TestDeletingTakesAllThatTellTheSame(t *testing.T) {
	l := listOf("Berta Quill", "Odile Varn", "berta quill")
	l.Merge(Deleting(l.Named("dep/1"))...)
	if held := l.Held(); len(held) != 1 || held[0].Of != "dep/2" || l.Scanner().Find("Berta Quill") != nil {
		t.Errorf("Held() = %v, want only dep/2", held)
	}
}

func TestEveryDamageIsNoticedAndSparesTheOtherLines(t *testing.T) {
	l := listOf("a", "b", "c", "d")
	l.Settle(l.All()[0].ID)
	file := l.Format()
	if got, err := Parse(city, bytes.ReplaceAll(file, []byte("\n"), []byte("\r\n"))); err != nil || !bytes.Equal(got.Format(), file) {
		t.Fatalf("Parse(Format()) = %s, %v", got.Format(), err)
	}
	if got, err := Parse("nl-other", file); err == nil || got.Len() > 0 {
		t.Errorf("another city reads %d entries, %v", got.Len(), err)
	}
	for i := range file {
		if _, err := Parse(city, file[:i]); !errors.Is(err, ErrDamaged) {
			t.Fatalf("a file that is cut at %d: %v", i, err)
		}
		flipped := slices.Clone(file)
		flipped[i] ^= 1
		got, err := Parse(city, flipped)
		if !errors.Is(err, ErrDamaged) || got.Len() < l.Len()-2 {
			t.Fatalf("with byte %d changed: %d entries, %v", i, got.Len(), err)
		}
		for _, e := range got.All() {
			if diff := cmp.Diff(l.entries[e.ID], e); diff != "" {
				t.Fatalf("with byte %d changed: %s", i, diff)
			}
		}
	}
}

func FuzzParse(f *testing.F) {
	f.Add(listOf("a", "山田").Format())
	f.Fuzz(func(t *testing.T, file []byte) {
		l, _ := Parse(city, file)
		if again, err := Parse(city, l.Format()); err != nil || again.Digest() != l.Digest() {
			t.Errorf("what was read can't be read again: %v", err)
		}
		if e, ok := WordsEntry(city, "dep/1", string(file)); ok && e.Length <= maxLength && listOf(string(file)).Scanner().Find(string(file)) == nil && !isInsideSyllable([]rune(fold(string(file)))[0]) {
			t.Errorf("%q is not found in itself", file)
		}
	})
}
