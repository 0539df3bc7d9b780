package table_test

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"golang.org/x/text/encoding/htmlindex"

	"github.com/cityproof/cityproof/internal/register/table"
)

func encode(t *testing.T, label, text string) []byte {
	t.Helper()
	e, err := htmlindex.Get(label)
	if err != nil {
		t.Fatal(err)
	}
	data, err := e.NewEncoder().Bytes([]byte(text))
	if err != nil {
		t.Fatalf("writing %q in %s: %v", text, label, err)
	}
	return data
}

var samples = []struct{ country, label, name, places string }{
	{"KR", "euc-kr", "cp949", "달빛공원 입구/가람로 12/해솔초등학교 앞/중앙시장 사거리"},
	{"JP", "shift_jis", "cp932", "月見駅東口/青葉一丁目交差点/さくら公園/市民センター前"},
	{"JP", "euc-jp", "euc-jp", "月見駅東口/青葉一丁目交差点/さくら公園/市民センター前"},
	{"CN", "gbk", "cp936", "星光路南口/人民广场东门/建设大街与长江路交叉口/第三中学"},
	{"TW", "big5", "cp950", "星光路南口/中山北路二段/信義區公所前/和平東路與新生南路口"},
	{"RU", "windows-1251", "cp1251", "Улица Мира/Речной вокзал/Школа № 5/Площадь Победы"},
	{"GR", "windows-1253", "cp1253", "Οδός Αθηνάς/Πλατεία Ελευθερίας/Λιμάνι/Δημαρχείο"},
	{"EG", "windows-1256", "cp1256", "شارع النيل/ميدان التحرير/محطة القطار/السوق القديم"},
	{"IL", "windows-1255", "cp1255", "רחוב הגפן/כיכר העיר/תחנה מרכזית/שוק"},
	{"TH", "windows-874", "cp874", "ถนนสุขุมวิท/ตลาดน้ำ/สถานีรถไฟ/โรงเรียน"},
	{"PL", "windows-1250", "cp1250", "Łódź Rynek/Straż Miejska/ul. Świętego Jana/Plac Wolności"},
	{"CZ", "windows-1250", "cp1250", "Náměstí Míru/Vinohradská třída/Nádraží/U Křížku"},
	{"TR", "windows-1254", "cp1254", "Atatürk Bulvarı/Çarşı girişi/İskele Meydanı/Bağdat Caddesi"},
	{"LT", "windows-1257", "cp1257", "Rotušės aikštė/Žaliasis tiltas/Vokiečių gatvė/Stotis"},
	{"FR", "windows-1252", "cp1252", "Rue de l’Église/Place du Marché n° 3/Cœur de ville/Hôtel « Été »/Allée à la Rivière"},
	{"CH", "windows-1252", "cp1252", "Genève/Zürich Höngg/Evolène/Neuchâtel, à côté/Rüti"},
	{"DE", "windows-1252", "cp1252", "Große Straße/Am Mühlenhof/„Süd“ Tor/Bäckergasse 30 m²"},
	{"BR", "windows-1252", "cp1252", "Praça São João/Estação da Luz/1º Distrito/Avenida Conceição"},
}

func TestAWorkspaceReadsItsOwnCodePage(t *testing.T) {
	for _, s := range samples {
		// One short name is the hardest case, so each is tried alone too.
		for _, places := range append(strings.Split(s.places, "/"), s.places) {
			text := "name\n" + strings.ReplaceAll(places, "/", "\n")
			got := expect(t, encode(t, s.label, text), table.Options{Country: s.country}, strings.ReplaceAll(text, "\n", " / "))
			if got.Encoding != s.name && got.Encoding != "utf-8" {
				t.Errorf("%s in %s was read as %s", places, s.name, got.Encoding)
			}
		}
	}
}

func TestAForeignCodePageIsNeverGarbled(t *testing.T) {
	for _, s := range samples {
		text := "name\n" + strings.ReplaceAll(s.places, "/", "\n")
		data := encode(t, s.label, text)
		want := strings.ReplaceAll(text, "\n", " / ")
		expect(t, data, table.Options{Encoding: s.label}, want)
		for _, country := range []string{"GB", "KR", "JP", "CN", "TW", "EG", "RU", "PL", "GR", "TR"} {
			got, err := table.Read(data, table.Options{Country: country})
			var ambiguous *table.AmbiguousError
			switch {
			case err == nil && outline(got) != want:
				t.Errorf("in %s, %s from %s was read as %s: %s", country, s.name, s.country, got.Encoding, outline(got))
			case err == nil:
			case !errors.As(err, &ambiguous) || ambiguous.Setting != "encoding":
				t.Errorf("in %s, %s gave %v, want a choice of encodings", country, s.name, err)
			case !slices.ContainsFunc(ambiguous.Readings, func(r table.Reading) bool {
				got, err := table.Read(data, table.Options{Encoding: r.Value})
				return err == nil && outline(got) == want
			}):
				t.Errorf("in %s, %s from %s is not among the readings: %v", country, s.name, s.country, err)
			}
		}
	}
}

func TestEncodings(t *testing.T) {
	korean := encode(t, "euc-kr", "name,위도\n가람로,1")
	for _, tc := range []struct {
		name string
		data []byte
		opt  table.Options
		want string
	}{
		{"known heads prove a foreign page", korean, table.Options{Country: "GB", Known: known}, "name|위도 / 가람로|1"},
		{"the language stands in for the country", korean, table.Options{Language: "ko"}, "name|위도 / 가람로|1"},
		{"traditional Chinese", encode(t, "big5", "name\n星光路南口"), table.Options{Language: "zh-TW"}, "name / 星光路南口"},
		{"broken UTF-8", []byte("name\nCafé\nRue d\xe9serte\nÉglise"), table.Options{}, "error: UTF-8, but line 3"},
		{"one line of UTF-8", []byte("name\nCafé\nd\xe9serte\n\xe9cole\nmus\xe9e"), table.Options{}, "error: UTF-8, but line 3"},
		{"UTF-8 cut in a letter", []byte("name\n가람로 입구\n달빛\xea\xb3"), table.Options{Country: "KR"}, "error: UTF-8, but line 3"},
		{"the wrong choice", korean, table.Options{Encoding: "UTF8"}, "error: line 1"},
		{"a byte without meaning", []byte("name\nA\nB\x81"), table.Options{Encoding: "latin1"}, "error: line 3"},
		{"a saved choice for a file that became UTF-8", []byte("name\nCafé"), table.Options{Encoding: "cp1252"}, "error: is in utf-8"},
		{"an unknown name", korean, table.Options{Encoding: "ebcdic"}, "error: choose one of utf-8"},
		{"half a pair in UTF-16", []byte("\xff\xfea\x00\n\x00\x3d\xd8b\x00"), table.Options{}, "error: line 2"},
		{"a broken byte far down", append(encode(t, "euc-kr", "name\n"+strings.Repeat("가람로\n", 9000)), 0xff), table.Options{Country: "KR"}, "error: line 9002"},
	} {
		t.Run(tc.name, func(t *testing.T) { expect(t, tc.data, tc.opt, tc.want) })
	}
	for _, name := range table.Encodings()[3:] {
		if got := read(t, []byte("a\n1"), table.Options{Encoding: name}); got.Encoding != name {
			t.Errorf("the encoding %s is reported as %s", name, got.Encoding)
		}
	}
}
