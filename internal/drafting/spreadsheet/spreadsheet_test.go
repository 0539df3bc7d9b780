package spreadsheet

import (
	"bytes"
	"errors"
	"io"
	"math"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/xuri/excelize/v2"
)

type code string

func TestCSV(t *testing.T) {
	const want = "a,'=b\n-1,'-1\ntrue,\n'=1+1,\"x,\"\"y\"\"\"\n-0.5,May\n"
	rows := [][]any{{-1, "-1"}, {true, nil}, {code("=1+1"), `x,"y"`}, {-0.5, time.May}}
	for audience, mark := range map[Audience]string{ForSpreadsheets: "\uFEFF", ForPrograms: ""} {
		var b strings.Builder
		if err := WriteAll(NewCSV(&b, []string{"a", "=b"}, audience), rows); err != nil || b.String() != mark+want {
			t.Errorf("for audience %d: %q, %v, want %q", audience, &b, err, mark+want)
		}
	}
}

var about = About{RowsName: "Rows", Name: "About", Lines: func() []string { return []string{"Title", "=Source"} }}

// read writes a workbook and opens it with a reader that shares no code with the writer.
func read(t *testing.T, columns []string, rows [][]any) *excelize.File {
	t.Helper()
	var b bytes.Buffer
	if err := WriteAll(NewWorkbook(&b, columns, about), rows); err != nil {
		t.Fatal(err)
	}
	f, err := excelize.OpenReader(&b)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = f.Close() })
	return f
}

func TestT38CellsKeepTheirTypes(t *testing.T) {
	const text, number = excelize.CellTypeInlineString, excelize.CellTypeUnset
	cases := []struct {
		cell  any
		kind  excelize.CellType
		shown string
	}{
		{"=1+1", text, "=1+1"},
		{code("@SUM(A1)"), text, "@SUM(A1)"},
		{"007", text, "007"},
		{" Rivière <月見> & \"x\"\ny ", text, " Rivière <月見> & \"x\"\ny "},
		{"a\x00b\xffc\uffff", text, "a\ufffdb\ufffdc\ufffd"},
		{"_x0041_x0042_", text, "_x0041_x0042_"},
		{strings.Repeat("a", maxText), text, strings.Repeat("a", maxText)},
		{strings.Repeat("😀", maxText), text, strings.Repeat("😀", maxText/2) + "…"},
		{-12, number, "-12"},
		{uint32(7), number, "7"},
		{52.0123456, number, "52.0123456"},
		{uint64(math.MaxUint64), text, "18446744073709551615"},
		{math.NaN(), text, "NaN"},
		{true, excelize.CellTypeBool, "TRUE"},
		{"2026-06-14", number, "2026-06-14"},
		{"2026-06-14T09:12:59Z", number, "2026-06-14 09:12:59 UTC"},
		{"2026-06", text, "2026-06"},
		{"2026-02-30", text, "2026-02-30"},
		{"1900-01-01", text, "1900-01-01"},
	}
	var rows [][]any
	for _, c := range cases {
		rows = append(rows, []any{nil, c.cell})
	}
	f := read(t, []string{"a", "b"}, rows)
	for i, c := range cases {
		at := "B" + strconv.Itoa(i+2)
		kind, _ := f.GetCellType("Rows", at)
		formula, _ := f.GetCellFormula("Rows", at)
		shown, err := f.GetCellValue("Rows", at)
		if err != nil || kind != c.kind || shown != c.shown || formula != "" {
			t.Errorf("%.40v is %.40q of type %d (formula %q, %v), want %.40q of type %d", c.cell, shown, kind, formula, err, c.shown, c.kind)
		}
	}
}

func TestWorkbookHoldsEveryRowUnderAFrozenHead(t *testing.T) {
	columns := strings.Fields(strings.Repeat("c ", 28))
	for _, n := range []int{0, measuredRows - 1, measuredRows, measuredRows + 1} {
		var rows [][]any
		for i := range n {
			rows = append(rows, []any{i + 1, strings.Repeat("wide", 30)})
		}
		f := read(t, columns, rows)
		got, err := f.GetRows("Rows")
		if err != nil || len(got) != n+1 || len(got[0]) != len(columns) || n > 0 && got[n][0] != strconv.Itoa(n) {
			t.Fatalf("%d rows came back as %d with the head, %v", n, len(got), err)
		}
		if panes, _ := f.GetPanes("Rows"); !panes.Freeze || panes.YSplit != 1 {
			t.Errorf("the panes are %+v, want a frozen head", panes)
		}
		if names, want := f.GetDefinedName(), "'Rows'!$A$1:$AB$"+strconv.Itoa(n+1); len(names) != 1 || names[0].RefersTo != want {
			t.Errorf("the filter is %+v, want %s", names, want)
		}
		if width, _ := f.GetColWidth("Rows", "B"); n > 0 && width != widest {
			t.Errorf("a wide column has the width %v, want %d", width, widest)
		}
		if source, _ := f.GetCellValue("About", "A2"); source != "=Source" {
			t.Errorf("the second sheet says %q", source)
		}
	}
}

func TestFullWorkbookRefusesARow(t *testing.T) {
	b := NewWorkbook(io.Discard, []string{"a"}, about)
	if err := b.begin(); err != nil {
		t.Fatal(err)
	}
	b.rows = MaxRows // the head, and all rows but one
	if last, more := b.Write([]any{1}), b.Write([]any{2}); last != nil || !errors.Is(more, ErrFull) {
		t.Errorf("the last row gave %v and the next %v, want nil and ErrFull", last, more)
	}
}

func TestAFailedWriteIsReported(t *testing.T) {
	r, broken := io.Pipe()
	_ = r.Close()
	for _, w := range []Writer{NewCSV(broken, []string{"a"}, ForPrograms), NewCSV(broken, []string{"a"}, ForSpreadsheets), NewWorkbook(broken, []string{"a"}, about)} {
		if err := WriteAll(w, [][]any{{1}}); !errors.Is(err, io.ErrClosedPipe) {
			t.Errorf("%T returned %v", w, err)
		}
	}
}
