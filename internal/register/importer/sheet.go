package importer

import (
	"github.com/cityproof/cityproof/internal/register/table"

	"archive/zip"
	"bytes"
	"cmp"
	"encoding/csv"
	"encoding/xml"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"path"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding/charmap"
)

// maxSheetColumns bounds a row. Cells further to the right are left out.
const maxSheetColumns = 200

// ReadSheet returns the rows of a CSV file, or of the first sheet of an Excel file, without the empty ones. The first row
// usually names the columns.
func ReadSheet(data []byte) (rows [][]string, err error) {
	if bytes.HasPrefix(data, []byte("PK\x03\x04")) {
		rows, err = readExcel(data)
	} else {
		rows, err = readSeparated(data)
	}
	rows = slices.DeleteFunc(rows, func(row []string) bool { return strings.TrimSpace(strings.Join(row, "")) == "" })
	switch {
	case err != nil:
		return nil, fmt.Errorf("reading the spreadsheet: %w", err)
	case len(rows) == 0 || len(rows) > table.MaxRows:
		return nil, fmt.Errorf("the spreadsheet has %d rows, want 1 to %d", len(rows), table.MaxRows)
	}
	return rows, nil
}

func readSeparated(data []byte) (rows [][]string, err error) {
	if data = bytes.TrimPrefix(data, []byte("\ufeff")); bytes.IndexByte(data, 0) >= 0 {
		return nil, errors.New("it is neither .xlsx nor .csv")
	}
	if !utf8.Valid(data) { // Excel writes this unless it is told otherwise.
		if data, err = charmap.Windows1252.NewDecoder().Bytes(data); err != nil {
			return nil, err
		}
	}
	r := csv.NewReader(bytes.NewReader(data))
	first, _, _ := bytes.Cut(data, []byte("\n"))
	r.Comma = slices.MaxFunc([]rune(",;\t"), func(a, b rune) int {
		return strings.Count(string(first), string(a)) - strings.Count(string(first), string(b))
	})
	r.FieldsPerRecord = -1
	rows, err = r.ReadAll()
	for i, row := range rows {
		rows[i] = row[:min(len(row), maxSheetColumns)]
	}
	return rows, err
}

// excelText is a text that may consist of differently styled runs.
type excelText struct {
	Whole string   `xml:"t"`
	Runs  []string `xml:"r>t"`
}

func (t excelText) String() string { return t.Whole + strings.Join(t.Runs, "") }

// readExcel returns the stored values of the first sheet. A date is the number of days that Excel stores.
func readExcel(data []byte) (rows [][]string, err error) {
	archive, err := zip.NewReader(bytes.NewReader(data), int64(len(data)))
	if err != nil {
		return nil, err
	}
	var shared struct {
		Texts []excelText `xml:"si"`
	}
	var sheet struct {
		Columns []struct {
			Hidden bool `xml:"hidden,attr"`
		} `xml:"cols>col"`
		Rows []struct {
			Hidden bool `xml:"hidden,attr"`
			Cells  []struct {
				Place  string    `xml:"r,attr"`
				Type   string    `xml:"t,attr"`
				Value  string    `xml:"v"`
				Inline excelText `xml:"is"`
			} `xml:"c"`
		} `xml:"sheetData>row"`
	}
	if err := readPart(archive, "xl/sharedStrings.xml", &shared); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	part, err := firstSheet(archive)
	if err == nil {
		err = readPart(archive, part, &sheet)
	}
	if err != nil {
		return nil, err
	}
	for _, column := range sheet.Columns {
		if column.Hidden {
			return nil, errHidden
		}
	}
	size := 0 // Many cells can name one shared text.
	for _, row := range sheet.Rows[:min(len(sheet.Rows), table.MaxRows+1)] {
		if row.Hidden {
			return nil, errHidden
		}
		var cells []string
		for _, c := range row.Cells {
			text := c.Value + c.Inline.String()
			if c.Type == "s" {
				i, err := strconv.Atoi(c.Value)
				if err != nil || i < 0 || i >= len(shared.Texts) {
					return nil, fmt.Errorf("the cell %.12q names a text that the file lacks", c.Place)
				}
				text = shared.Texts[i].String()
			}
			if size += len(text); size > MaxInput {
				return nil, fmt.Errorf("its cells hold more than %d MiB", MaxInput>>20)
			}
			if i := max(len(cells), excelColumn(c.Place)); i < maxSheetColumns {
				cells = append(append(cells, make([]string, i-len(cells))...), text)
			}
		}
		rows = append(rows, cells)
	}
	return rows, nil
}

// errHidden keeps an officer from publishing cells that Excel did not show.
var errHidden = errors.New("it has hidden rows or columns, or a filter; show or delete them, and save it again")

// firstSheet returns the part that holds the first sheet that Excel shows.
func firstSheet(archive *zip.Reader) (string, error) {
	var book struct {
		Sheets []struct {
			State string `xml:"state,attr"`
			ID    string `xml:"id,attr"`
		} `xml:"sheets>sheet"`
	}
	var relations struct {
		All []struct {
			ID     string `xml:"Id,attr"`
			Target string `xml:"Target,attr"`
		} `xml:"Relationship"`
	}
	if err := readPart(archive, "xl/workbook.xml", &book); errors.Is(err, fs.ErrNotExist) {
		return "xl/worksheets/sheet1.xml", nil
	} else if err := cmp.Or(err, readPart(archive, "xl/_rels/workbook.xml.rels", &relations)); err != nil {
		return "", err
	}
	parts := map[string]string{}
	for _, r := range relations.All {
		if parts[r.ID] = path.Join("xl", r.Target); path.IsAbs(r.Target) {
			parts[r.ID] = r.Target[1:]
		}
	}
	for _, s := range book.Sheets {
		if s.State == "" || s.State == "visible" {
			return parts[s.ID], nil
		}
	}
	return "", errors.New("it has no visible sheet")
}

// maxExcelPart bounds an unpacked part of an Excel file. Its cells take several times that in memory.
const maxExcelPart = 16 << 20

func readPart(archive *zip.Reader, name string, into any) error {
	f, err := archive.Open(name)
	if err != nil {
		return err
	}
	defer func() { _ = f.Close() }() // only read
	if err := xml.NewDecoder(io.LimitReader(f, maxExcelPart)).Decode(into); err != nil {
		return fmt.Errorf("%s is damaged or has more than %d MiB: %w", name, maxExcelPart>>20, err)
	}
	return nil
}

// excelColumn returns 0 for "A1" and 26 for "AA1".
func excelColumn(place string) (n int) {
	for _, letter := range strings.TrimRight(place, "0123456789") {
		n = min(n*26+int(max(letter-'A', 0))+1, maxSheetColumns+1)
	}
	return n - 1
}
