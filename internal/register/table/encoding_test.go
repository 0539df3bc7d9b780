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

// offers returns the encodings that Read asks about.
func offers(t *testing.T, data []byte, opt table.Options) []table.Reading {
	t.Helper()
	_, err := table.Read(data, opt)
	question, ok := errors.AsType[*table.AmbiguousError](err)
	if !ok || question.Setting != "encoding" {
		t.Fatalf("Read(%.100q) = %v, want a question about the encoding", data, err)
	}
	return question.Readings
}

func TestTheFirstOfferIsTheWorkspacesCodePage(t *testing.T) {
	for _, s := range samples {
		for _, places := range append(strings.Split(s.places, "/"), s.places) {
			text := "name\n" + strings.ReplaceAll(places, "/", "\n")
			data := encode(t, s.label, text)
			if string(data) == text {
				continue
			}

			first := offers(t, data, table.Options{Country: s.country})[0]
			if word, _, _ := strings.Cut(first.Example, ", "); first.Value != s.name || word == "" || !strings.Contains(text, word) {
				t.Errorf("the first offer for %s in %s is %v", places, s.name, first)
			}
			expect(t, data, table.Options{Encoding: first.Value}, strings.ReplaceAll(text, "\n", " / "))
		}
	}
}

func TestAForeignCodePageIsOffered(t *testing.T) {
	for _, s := range samples {
		text := "name\n" + strings.ReplaceAll(s.places, "/", "\n")
		data := encode(t, s.label, text)
		expect(t, data, table.Options{Encoding: s.label}, strings.ReplaceAll(text, "\n", " / "))

		for _, country := range []string{"GB", "KR", "JP", "CN", "TW", "EG", "RU", "PL", "GR", "TR"} {
			all := offers(t, data, table.Options{Country: country, Known: known})
			if !slices.ContainsFunc(all, func(r table.Reading) bool { return r.Value == s.name }) {
				t.Errorf("in %s, %s is not among the offers %v", country, s.name, all)
			}
		}
	}
}

func TestFirstOffer(t *testing.T) {
	latvian := encode(t, "windows-1257", "name\n"+strings.Repeat("Café\n", 5000)+"Vēju ostmala")
	for _, tc := range []struct {
		name string
		data []byte
		opt  table.Options
		want table.Reading
	}{
		{"shows a wrong letter from far down", latvian, table.Options{Country: "GB"}, table.Reading{"cp1252", "Café, Vçju"}},
		{"is the language's without a country", latvian, table.Options{Language: "lv"}, table.Reading{"cp1257", "Café, Vēju"}},
		{"is the language's if the country's fails", encode(t, "shift_jis", "name\n駅、東口"), table.Options{Country: "GB", Language: "ja"}, table.Reading{"cp932", "駅、東口"}},
		{"knows traditional Chinese", encode(t, "big5", "name\n星光路南口"), table.Options{Language: "zh-TW"}, table.Reading{"cp950", "星光路南口"}},
		{"is no foreign page for a damaged file", []byte("name\nCaf\xe9\nA\x81B"), table.Options{Country: "FR"}, table.Reading{"cp1252", "Café, A\ufffdB"}},
		{"is UTF-16 where that lacks its mark", encode(t, "utf-16le", "name\nCafé"), table.Options{}, table.Reading{"utf-16", "name Café"}},
		{"has the order of that UTF-16", encode(t, "utf-16be", "name\nCafé"), table.Options{}, table.Reading{"utf-16be", "name Café"}},
	} {
		t.Run(tc.name, func(t *testing.T) {
			if got := offers(t, tc.data, tc.opt)[0]; got != tc.want {
				t.Errorf("the first offer is %v, want %v", got, tc.want)
			}
		})
	}
}

func TestEncodings(t *testing.T) {
	korean := encode(t, "euc-kr", "name,위도\n가람로,1")
	polishKML := encode(t, "iso-8859-2", "<?xml version='1.0' encoding='ISO-8859-2'?><kml><Placemark><name>Łódź</name></Placemark></kml>")
	for _, tc := range []struct {
		name, encoding string
		data           []byte
		want           string
	}{
		{"XML declares it", "", polishKML, "name / Łódź"},
		{"a name overrules that", "cp1252", polishKML, "name / £ód¼"},
		{"a second page of a country", "EUC-JP", encode(t, "euc-jp", "name\n月見駅"), "name / 月見駅"},
		{"UTF-16 without a mark", "utf-16le", encode(t, "utf-16le", "name\nCafé"), "name / Café"},
		{"UTF-16 the other way round", "utf-16be", encode(t, "utf-16be", "name\nĀ"), "name / Ā"},
		{"UTF-16 that has lost a letter before", "", encode(t, "utf-16le", "\ufeffname\na\ufffd"), "name / a\ufffd"},
		{"a saved name for a file that became UTF-8", "cp1252", []byte("name\nCafé"), "name / Café"},
		{"a saved name for a file that became UTF-16", "cp1252", encode(t, "utf-16le", "\ufeffname\nCafé"), "name / Café"},
		{"a saved name for broken UTF-8", "cp1252", []byte("name\nCafé à côté\nd\xe9serte"), "error: UTF-8, but line 3"},
		{"two exports that were joined", "cp1252", []byte("name\nd\xe9serte\nCafé"), "error: line 3 is UTF-8"},
		{"a line that is UTF-8 by chance", "cp1251", encode(t, "windows-1251", "name\nТак\nНі"), "name / Так / Ні"},
		{"Latvian that was joined to Russian", "cp1251", append(encode(t, "windows-1251", "name\nУлица Свободы\n"), "Brīvības iela"...), "error: line 3 is UTF-8"},
		{"two Japanese exports that were joined", "cp932", append(encode(t, "shift_jis", "name\n市役所前の交差点\n"), "駅前広場"...), "error: line 3 is UTF-8"},
		{"two Chinese exports that were joined", "cp936", append(encode(t, "gbk", "name\n市政府门前的路口\n"), "站前广场"...), "error: line 3 is UTF-8"},
		{"a Chinese word that is UTF-8 by chance", "cp936", encode(t, "gbk", "name\n市政府门前的路口\n浣犲ソ"), "name / 市政府门前的路口 / 浣犲ソ"},
		{"UTF-8 cut in a letter", "", []byte("name\n가람로 입구 앞\n달빛\xea\xb3"), "error: UTF-8, but line 3"},
		{"the wrong name", "UTF8", korean, "error: line 1"},
		{"a byte without meaning", "latin1", []byte("name\n" + strings.Repeat("A", 900) + "\nB\x81"), "error: line 3"},
		{"an unknown name", "ebcdic", korean, "error: choose one of utf-8"},
		{"half a pair in UTF-16", "", []byte("\xff\xfea\x00\n\x00\x3d\xd8b\x00"), "error: line 2"},
		{"a broken byte far down", "cp949", append(encode(t, "euc-kr", "name\n"+strings.Repeat("가람로\n", 9000)), 0xff), "error: line 9002"},
		{"binary data under a name", "cp1252", []byte("a\x01\x02\x03\x04\xe9\x05\x00\x00\x01"), "error: binary data"},
	} {
		t.Run(tc.name, func(t *testing.T) { expect(t, tc.data, table.Options{Encoding: tc.encoding}, tc.want) })
	}
}
