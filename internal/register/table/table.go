package table

import (
	"bytes"
	"errors"
	"fmt"
	"slices"
	"strings"
)

// The limits of one file. An error names the one that was passed.
const (
	MaxBytes   = 256 << 20 // of the file, and of the text of all its cells
	MaxRows    = 500_000
	MaxColumns = 2000

	// maxLines counts empty lines too. A spreadsheet may save all of its 1,048,576 rows.
	maxLines = 2_000_000
)

// Options are what a person or the workspace knows about a file. The zero value finds everything.
type Options struct {
	// Encoding is one of [Encodings] or a usual alias, such as shift_jis. A text needs it unless it is
	// UTF-8, has a byte order mark, or declares its encoding. It overrules only such a declaration.
	Encoding string
	// Country (ISO 3166-1, "KR") and Language (BCP 47, "ko") choose the code pages that are offered
	// first for a text whose encoding has no name.
	Country, Language string
	// Sheet names the sheet to read, or several as "North/South". In JSON it is the dotted key of
	// a list, and in a Shapefile or a GeoPackage the layer. "" finds it.
	Sheet string
	// HeaderRow is the header's line or sheet row, from 1. 0 finds it.
	HeaderRow int
	// Hidden has hidden rows, columns and sheets read like the others.
	Hidden bool
	// Known reports whether the caller knows a head, which it gets as written. It helps to find the
	// header row, the sheet, the JSON list and the separator. It may be nil.
	Known func(head string) bool
	// Relies reports whether the caller's settings name a head, or a code under it if code is not
	// "". A layer's alias or word for it then does not replace it. It may be nil.
	Relies func(head, code string) bool
	// IsPrivate reports whether a sheet's name says that it is not for the public. Such a sheet is not joined to
	// others unasked. It may be nil.
	IsPrivate func(sheet string) bool
	// WithAlikeSheets adds each other sheet that has at least half of the table's heads.
	WithAlikeSheets bool
	// Turned has the rows and columns of each sheet exchanged before its header is looked for.
	Turned bool
	// Sideways gets the first column of a sheet. If the caller knows it as that of a sheet with a
	// column for each record, it returns a head for each of its cells. It may be nil.
	Sideways func(titles []string) []string
	// ReadGeoPackage is geopackage.Read. If it is nil, such a file is refused.
	ReadGeoPackage LayerReader
}

func (o Options) knows(head string) bool {
	const longestHead = 300
	return o.Known != nil && head != "" && len(head) <= longestHead && o.Known(oneLine(head))
}

func (o Options) isPrivate(sheet string) bool { return o.IsPrivate != nil && o.IsPrivate(sheet) }

// A Table is what [Read] found in a file.
type Table struct {
	// MayBeOpen says that a GIS may hold later edits of a GeoPackage in another file.
	MayBeOpen bool
	// Container is csv, xlsx, xls, ods, json, jsonl, geojson, arcgis, overpass, kml, shapefile or
	// geopackage.
	Container string
	// Encoding is one of [Encodings], or "" where the container settles it.
	Encoding string
	// Separator parts the cells of separated text. It is "" for one column and other containers.
	Separator string
	// Sheets are all sheets of a workbook, all layers, or all lists of objects of a JSON object.
	Sheets []Sheet
	// HeaderRow is the header's line in the first sheet used, or 0 where there is none.
	HeaderRow int
	Columns   []Column
	Rows      []Row
	// Left holds the lines that are neither the header nor rows, in the order of the file.
	Left []Left
	// LeftOfAlikeSheets is like Left for the sheets that Options.WithAlikeSheets would add.
	LeftOfAlikeSheets []Left
	// Meta holds the scalars outside the list of a JSON file, by dotted key.
	Meta map[string]string
	// Comments are those on the cells of the used sheets.
	Comments []Comment
	// Title is the name that a KML file gives to its document, or else to its first folder.
	Title string
	// CRS is the coordinate system, as "EPSG:28992", if the file names one.
	CRS string
	// More is not nil if the file promises rows that it lacks.
	More *More
	// Errors lists the cells of a workbook's rows that read as empty because they hold no value.
	Errors []CellError
	// Links lists the web addresses behind cells that show another text.
	Links []Link
	// Doubts lists the rows that a person should compare with the file.
	Doubts []Doubt
	// Uneven has the lines of separated text whose cells may have shifted, each of which has one of Doubts.
	Uneven map[int]bool
	// Balloons counts the placemarks of KML that have fields in a table of their description.
	Balloons int
}

// A Sheet is a sheet of a workbook, a layer, or a list in a JSON object. Rows does not count its
// header, and is 0 for a layer that was not read.
type Sheet struct {
	Name         string
	Rows         int
	Hidden, Used bool
}

// UsedSheets returns the names of the sheets that the rows come from.
func (t *Table) UsedSheets() (names []string) {
	for _, s := range t.Sheets {
		if s.Used {
			names = append(names, s.Name)
		}
	}
	return names
}

// CanHide reports whether the table's file is of a kind that can hide rows, columns and sheets.
func (t *Table) CanHide() bool { return slices.Contains([]string{"xlsx", "xls", "ods"}, t.Container) }

// A Column describes the cells at one index of every row.
type Column struct {
	// Head is as written, on one line and trimmed. It is never empty ("column 3") and is unique
	// ("Name (2)").
	Head string
	// Name is the field's own name if Head is its alias.
	Name string
	// Group is the text that the line above the header has for this column and its neighbours, or "".
	Group string
	// Unit comes from a row of units below the header.
	Unit string
	// Hidden is set if a sheet hides the column. Its cells there are empty unless Options.Hidden.
	Hidden bool
	// HeadIsFull says that the head is as long as its format allows, so that it may have been cut.
	// CutAt is the first line of which that holds for a cell, or 0.
	HeadIsFull bool
	CutAt      int
}

// A Comment stands on some cell of a line. Its text is not read.
type Comment struct {
	Line  int
	Sheet string
}

// Left is a line that is no row. Text holds its filled cells, clipped.
type Left struct {
	Line  int
	Sheet string
	Why   Why
	Text  string
}

// Why is the reason that a line is no row. Its values are stable.
type Why string

// The reasons.
const (
	Title          Why = "title"
	Units          Why = "units"
	Empty          Why = "empty"
	RepeatedHeader Why = "header"
	Total          Why = "total"
	HiddenRow      Why = "hidden"
	Footnote       Why = "footnote"
	NotAnObject    Why = "not-an-object"
)

// A CellError is an error value such as #N/A, or "=" and a formula that was saved without its
// value. Column indexes Table.Columns.
type CellError struct {
	Line   int
	Sheet  string
	Column int
	Value  string
}

// A Link is a cell's place, with the address behind it as the Value.
type Link = CellError

// More says that a file is only a part of its table.
type More struct {
	Total int    // the rows promised, or 0 if that is unknown
	Next  string // the link to the next page as written, or ""
	Sign  string // the key that says so
}

// IsFilled reports whether any row has a cell in a column.
func (t *Table) IsFilled(col int) bool {
	return slices.ContainsFunc(t.Rows, func(row Row) bool { return row.Cell(col) != "" })
}

// Column returns the index of the column with exactly this head, else of the first with the same
// [Key] of its head or name, else -1.
func (t *Table) Column(head string) int {
	for i, c := range t.Columns {
		if c.Head == head {
			return i
		}
	}
	key := Key(head)
	for i, c := range t.Columns {
		if Key(c.Head) == key || c.Name != "" && Key(c.Name) == key {
			return i
		}
	}
	return -1
}

// An AmbiguousError says that the file does not settle how to read it. The Value of one of the
// Readings, put into the option that Setting names, does.
type AmbiguousError struct {
	Setting  string // "encoding" or "sheet"
	Readings []Reading
}

// NoEncodingText says why an encoding is asked for. The offers are too many for one sentence.
const NoEncodingText = "the file is not in UTF-8, and does not say which encoding it has"

// A Reading is one value of a setting, with a piece of the file as it then reads.
type Reading struct{ Value, Example string }

func (e *AmbiguousError) Error() string {
	if e.Setting == "encoding" {
		return NoEncodingText
	}

	var each []string
	for _, r := range e.Readings {
		each = append(each, fmt.Sprintf("%s gives %q", r.Value, r.Example))
	}
	return fmt.Sprintf("the file does not show which %s to read: %s; choose the %[1]s",
		e.Setting, strings.Join(each, ", "))
}

// A RefusedError names a kind of file that is not read ("a PDF document"), and what to save it as.
type RefusedError struct{ Kind, SaveAs string }

func (e *RefusedError) Error() string {
	return fmt.Sprintf("the file is %s, which can't be read as a table; save the table as %s",
		e.Kind, e.SaveAs)
}

var (
	errEmpty    = errors.New("the file is empty")
	errBytes    = fmt.Errorf("the file is over the limit of %d MiB; split it", MaxBytes>>20)
	errText     = fmt.Errorf("the cells hold more text than the limit of %d MiB; split the file", MaxBytes>>20)
	errRows     = fmt.Errorf("the file has more rows than the limit of %d; split it", MaxRows)
	errLines    = fmt.Errorf("the file has more lines than the limit of %d; delete the empty ones", maxLines)
	errColumns  = fmt.Errorf("the table has more columns than the limit of %d; delete some", MaxColumns)
	errNoHeader = errors.New("the file has no filled row that is visible; unhide the table, or allow hidden rows")
)

// Kinds names the files that [Read] takes, for a command's help.
const Kinds = "CSV, .xlsx, .xls, .ods, JSON, JSON Lines, GeoJSON, ArcGIS or Overpass JSON, KML, zipped Shapefile, GeoPackage"

// Endings returns the usual endings of those files, without the dot. Read goes by the content alone.
func Endings() []string {
	return []string{"csv", "tsv", "txt", "xlsx", "xls", "ods", "json", "jsonl", "geojson", "kml", "kmz", "zip", "gpkg"}
}

// Read reads a table. It does not change data or keep a reference to it. Callers may look into an
// [AmbiguousError] or a [RefusedError]; every error is written for the person who gave the file.
func Read(data []byte, opt Options) (*Table, error) {
	if len(data) > MaxBytes {
		return nil, errBytes
	}
	if opt.HeaderRow < 0 {
		return nil, fmt.Errorf("the header row is %d, but rows count from 1", opt.HeaderRow)
	}
	begins := func(magic string) bool { return bytes.HasPrefix(data, []byte(magic)) }
	switch {
	case begins("PK\x03\x04"), begins("PK\x05\x06"):
		return readZip(data, opt)
	case begins(compoundMagic):
		return readCompound(data, opt)
	case begins("\x09\x08\x10\x00"), begins("\x09\x08\x08\x00"): // Some programs leave out the container.
		return readXLS(data, opt)
	case begins(sqliteMagic):
		return readGeoPackage(data, opt)
	}
	if err := refuseBinary(data); err != nil {
		return nil, err
	}
	return readText(data, opt)
}

func readText(data []byte, opt Options) (*Table, error) {
	text, encoding, err := decode(data, opt)
	if err != nil {
		return nil, err
	}
	text = unwrapJSON(text)
	var t *Table
	switch start := bytes.TrimLeft(text, jsonSpace); {
	case len(start) == 0:
		return nil, errEmpty
	case looksLikeJSON(start):
		t, err = readJSON(text, opt)
	case markup.Match(start[:min(len(start), 200)]):
		t, err = readMarkup(text)
	default:
		t, err = readSeparated(text, opt)
	}
	if err != nil {
		return nil, err
	}
	t.Encoding = encoding
	return t, nil
}
