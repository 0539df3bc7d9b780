package spreadsheet

import (
	"bytes"
	"slices"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"
)

func readSheets(t *testing.T, sheets ...Sheet) *excelize.File {
	t.Helper()
	var b bytes.Buffer
	if err := WriteSheets(&b, sheets...); err != nil {
		t.Fatal(err)
	}
	f, err := excelize.OpenReader(&b)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = f.Close() })
	return f
}

func TestT38ASheetHoldsOnlyText(t *testing.T) {
	texts := []string{"=1+1", "+31 20", "-1", "@SUM(A1)", "007", "2026-06-14", "<a> & _x0041_"}
	for look := range Look(len(looks)) {
		f := readSheets(t, Sheet{Name: "S", Rows: [][]Cell{Row(look, texts...)}})
		for i, text := range texts {
			at := CellName(i, 1)
			kind, _ := f.GetCellType("S", at)
			shown, _ := f.GetCellValue("S", at)
			id, _ := f.GetCellStyle("S", at)
			style, err := f.GetStyle(id)
			if err != nil || kind != excelize.CellTypeInlineString || shown != text || !style.Alignment.WrapText {
				t.Fatalf("look %d: %q is %q of type %d in %+v, %v", look, text, shown, kind, style, err)
			}
			if quoted := f.Styles.CellXfs.Xf[id].QuotePrefix; *quoted != (i < 4) {
				t.Errorf("look %d: %q has quotePrefix %t", look, text, *quoted)
			}
			if look == Answer && style.NumFmt != 49 {
				t.Errorf("an answer has the number format %d, want 49, which is text", style.NumFmt)
			}
		}
	}
}

func TestASheetIsLaidOut(t *testing.T) {
	long := []string{strings.Repeat("a, b ", 80), "=c"}
	f := readSheets(t, Sheet{
		Name: "S", Widths: []int{20, 30}, HeadRow: 2, FrozenColumns: 1, Filter: true, RightToLeft: true, Landscape: true,
		Rows: [][]Cell{
			{{Text: strings.Repeat("title ", 30), Look: Title, Span: 2}, {Text: "after"}},
			Row(Head, "a", "b"),
			{{List: []string{"yes", "no"}}, {List: long}},
			{{List: long}},
		},
	})
	rules, _ := f.GetDataValidations("S")
	if len(rules) != 2 || rules[1].Sqref != "B3 A4" || rules[1].Formula1 != "'"+ListsSheet+"'!$A$3:$A$4" {
		t.Errorf("the drop-downs are %+v", rules)
	}
	columns, _ := f.GetCols(ListsSheet)
	if visible, _ := f.GetSheetVisible(ListsSheet); visible || !slices.Equal(columns[0][2:], long) {
		t.Errorf("the lists are %q, visible: %t", columns, visible)
	}
	merged, _ := f.GetMergeCells("S")
	after, _ := f.GetCellValue("S", "C1")
	if height, _ := f.GetRowHeight("S", 1); len(merged) != 1 || merged[0].GetEndAxis() != "B1" || after != "after" || height < 100 {
		t.Errorf("the title is %v and %v points high, followed by %q", merged, height, after)
	}
	if panes, _ := f.GetPanes("S"); !panes.Freeze || panes.YSplit != 2 || panes.XSplit != 1 {
		t.Errorf("the panes are %+v", panes)
	}
	view, _ := f.GetSheetView("S", 0)
	page, _ := f.GetPageLayout("S")
	if width, _ := f.GetColWidth("S", "B"); !*view.RightToLeft || *page.Orientation != "landscape" || width != 30 {
		t.Errorf("right to left: %t, %s, width %v", *view.RightToLeft, *page.Orientation, width)
	}
	if names := f.GetDefinedName(); len(names) != 2 || names[0].RefersTo != "'S'!$A$2:$B$4" || names[1].RefersTo != "'S'!$2:$2" {
		t.Errorf("the filter and the repeated row are %+v", names)
	}
}

func TestAnyTextNamesASheet(t *testing.T) {
	long := strings.Repeat("😀", 20)
	var sheets []Sheet
	for _, name := range []string{"a/b: 'c'", "A B C", "", long, long, "History", "<&>"} {
		sheets = append(sheets, Sheet{Name: name})
	}
	want := []string{"a b c", "A B C 2", "1", strings.Repeat("😀", 15), strings.Repeat("😀", 14) + " 2", "History 2", "<&>"}
	if got := readSheets(t, sheets...).GetSheetList(); !slices.Equal(got, want) {
		t.Errorf("the sheets are %q, want %q", got, want)
	}
}
