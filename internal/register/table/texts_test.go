package table_test

import (
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"
	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/japanese"
	"golang.org/x/text/encoding/korean"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/encoding/unicode/utf32"

	"github.com/cityproof/cityproof/internal/register/table"
)

func textsOfFile(content []byte) (all []string, isRead bool) {
	isRead = table.Texts(content, func(text string) { all = append(all, text) })
	return all, isRead
}

func wantTexts(t *testing.T, content []byte, want ...string) []string {
	t.Helper()
	all, isRead := textsOfFile(content)
	for _, text := range want {
		if !isRead || !slices.ContainsFunc(all, func(got string) bool { return strings.Contains(got, text) }) {
			t.Errorf("the texts lack %q: read %t, %.400q", text, isRead, all)
		}
	}
	return all
}

func TestTextsOfAFileInAnyEncoding(t *testing.T) {
	for name, in := range map[string]encoding.Encoding{
		"Łucja Wąsikówna": charmap.Windows1250, "Иван Петров": charmap.Windows1251, "Γιώργος": charmap.Windows1253, "Şükrü": charmap.Windows1254,
		"فاطمة": charmap.Windows1256, "Renée": charmap.Macintosh, "山田太郎": japanese.ShiftJIS, "김철수": korean.EUCKR, "Jörg": unicode.UTF8BOM,
		"Odile": unicode.UTF16(unicode.LittleEndian, unicode.UseBOM), "Berta": unicode.UTF16(unicode.BigEndian, unicode.IgnoreBOM),
		"Tobias": utf32.UTF32(utf32.LittleEndian, utf32.UseBOM),
	} {
		for _, file := range []string{"Place;By\r\nRynek 4;" + name + "\r\n", `{"by": "` + name + `"}`} {
			content, err := in.NewEncoder().Bytes([]byte(file))
			if err != nil {
				t.Fatal(err)
			}
			wantTexts(t, content, name)
		}
	}
}

func TestTextsOfJSONAreItsStrings(t *testing.T) {
	all := wantTexts(t, []byte("\ufeff"+`{"at": [4.9, 52], "by": "B\u00e9rta"}`+"\n"+`{"by": "Odile"}`), "Bérta", "Odile")
	if strings.Contains(strings.Join(all, " "), "52") {
		t.Errorf("a number is among the texts %q", all)
	}
	wantTexts(t, []byte("[Minutes] Odile asked."), "Odile")
}

func TestTextsOfAWorkbookHaveAllItsParts(t *testing.T) {
	book := excelize.NewFile()
	_, err := book.NewSheet("Calls of Tobias")
	for _, failed := range []error{
		err,
		book.SetCellRichText("Calls of Tobias", "A1", []excelize.RichTextRun{{Text: "Odile Varn"}, {Text: "hagen", Font: &excelize.Font{Bold: true, Family: "Georgia"}}}),
		book.SetCellValue("Calls of Tobias", "B1", 612345678),
		book.AddComment("Sheet1", excelize.Comment{Cell: "A1", Text: "Ask Łucja Wąsikówna"}),
		book.SetSheetVisible("Calls of Tobias", false),
	} {
		if failed != nil {
			t.Fatal(failed)
		}
	}
	xlsx, err := book.WriteToBuffer()
	if err != nil {
		t.Fatal(err)
	}

	files := map[string][]byte{"xlsx": xlsx.Bytes()}
	for _, ending := range []string{"xls", "ods"} { // LibreOffice has saved these.
		if files[ending], err = os.ReadFile("testdata/notes." + ending); err != nil {
			t.Fatal(err)
		}
	}
	for ending, content := range files {
		t.Run(ending, func(t *testing.T) {
			all := strings.Join(wantTexts(t, content, "Calls of Tobias", "Odile Varnhagen", "612345678", "Łucja Wąsikówna"), " ")
			if strings.Contains(all, "Georgia") || strings.Contains(all, "LibreOffice") {
				t.Errorf("a font or a program is among the texts: %q", all)
			}
			if _, isRead := textsOfFile(content[:len(content)/2]); isRead {
				t.Error("half of the workbook counts as read")
			}
		})
	}
}

func TestDocumentsAndPicturesAreUnread(t *testing.T) {
	for _, content := range []string{"%PDF-1.7 (Odile)", "\x89PNG Odile", "\x00\x00\x01\x02 Odile", `{\rtf Odile}`} {
		if all, isRead := textsOfFile([]byte(content)); isRead || all != nil {
			t.Errorf("%q is read as %q", content, all)
		}
	}
}
