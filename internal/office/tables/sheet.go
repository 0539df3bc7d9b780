package tables

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/drafting/shorthand"
	"github.com/cityproof/cityproof/internal/office/workspace"
	"github.com/cityproof/cityproof/internal/register/canonical"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/geopackage"
	"github.com/cityproof/cityproof/internal/register/table"
)

// Sheet is a table, with what the officer has said about it.
type Sheet struct {
	Name    string // of its file
	Options importer.Options
	IsSites bool // its rows are the places of a system that has a draft
	IsTrial bool // it is only shown, and gives no drafts
	// HasPerson says that a person reads the plan, and not a script.
	HasPerson bool
	// GuessesPlaces says that OpenWith may take the rows for places although nobody has said so. Read always does.
	GuessesPlaces bool
	// IsAnswered says that an answer has changed the mapping.
	IsAnswered bool
	// AllowsErased says that a row need not wait for its erased words.
	AllowsErased bool
	// OmitsUnchanged is that of update.Log.
	OmitsUnchanged bool
	// IsChosen says that a person has chosen its mapping, so that the folder remembers it.
	IsChosen bool
	// LacksWorkspace says that the folder is just where a command runs. An import leaves no memory there.
	LacksWorkspace bool
	// In is the file as it is read. The lint keeps the terminal and the desk from it.
	In *importer.Input
	// Edits are the meanings that the officer gave, by head. They outlast another reading of the file.
	Edits       map[string]mapping.Field
	OwnersSaid  bool // the officer has said which owners are the city's offices
	TypesDiffer bool // the officer has said that the rows are systems of several types
	WasBrought  bool // it is read by the folder's last choices for these heads
	IsFamiliar  bool // those choices, or its card, settle all that it has
	// IgnoresMapping says that the card counts, and not the mapping that was found in the folder.
	IgnoresMapping bool
	// LeftOut has the heads that a guess would publish, and that are suggested as private.
	LeftOut []string
	// Renamed has the new rows that continue a record under another name. See Plan.Rename.
	Renamed []Renamed

	identity
	only     string // the organisation that a flag names
	takesAll bool   // all organisations of a register are the city's
	// wasUnattended is that of importer.Input. It outlasts another reading.
	wasUnattended bool
	adopted       *importer.Input // the reading that was held against records without a card
	// recalledYeses are the plain answers of the folder's last choices, which were about the rows of that time.
	recalledYeses map[mapping.RowQuestion]mapping.RowAnswer
	dialogue
	ws         shorthand.Workspace
	saved      *mapping.Mapping // that of NAME.mapping.yaml, if the sheet was read by it
	folder     workspace.Folder
	data       []byte
	format     string
	firstHeads string // headsOf the table as it is read without anybody's choices, or ""
	// visible has the rows of the last reading that left out what is hidden, if the file hides anything.
	visible map[rowAt]bool
}

// dialogue is what a sheet keeps between its questions and their answers.
type dialogue struct {
	asked    []*Question     // the last Questions, with their parts
	unchosen map[string]bool // the heads of the filled columns that she has left open
	scanned  scanned
	// isForCommand says that OpenWith has read the sheet. given is its mapping, or nil, and
	// isGivenByName says that the officer has named that.
	isForCommand, isGivenByName bool
	given                       *mapping.Mapping
	// isKindGuessed says that nobody has said whether the rows are systems or places.
	isKindGuessed  bool
	isTitleRefused bool // she wants another name for her list than the file's title, or none
}

// New returns a file's sheet, which is not read yet.
func New(folder workspace.Folder, ws shorthand.Workspace, now time.Time, name, format string, data []byte) *Sheet {
	opt := importer.Options{City: ws.City, Language: ws.Language, Country: ws.Country, Accountable: ws.Accountable, Contact: ws.Contact,
		Provenance: declaration.ImportedByCity, Now: now, ReadGeoPackage: geopackage.Read}
	return &Sheet{Name: name, Options: opt, Edits: map[string]mapping.Field{}, ws: ws, folder: folder, data: data, format: format,
		dialogue: dialogue{unchosen: map[string]bool{}}}
}

func (s *Sheet) hints() mapping.Hints {
	opt := s.Options
	opt.As = cmp.Or(opt.As, workspace.NameOf(s.Name))
	return s.In.Hints(opt)
}

// rowAt is where a row stands in a file.
type rowAt struct {
	line  int
	sheet string
}

// noteVisible keeps which rows the officer sees in her spreadsheet program. The table does not say
// so once its hidden rows are read too.
func (s *Sheet) noteVisible() {
	t := s.In.Table
	if t == nil || s.In.Mapping.Hidden {
		return
	}
	s.visible = nil
	if slices.ContainsFunc(t.Left, func(l table.Left) bool { return l.Why == table.HiddenRow }) ||
		slices.ContainsFunc(t.Sheets, func(sheet table.Sheet) bool { return sheet.Hidden }) {
		s.visible = map[rowAt]bool{}
		for _, row := range t.Rows {
			s.visible[rowAt{row.Line, row.Sheet}] = true
		}
	}
}

// Hides reports whether a row that is read is hidden in the file.
func (s *Sheet) Hides(line int, sheet string) bool {
	return s.visible != nil && line > 0 && !s.visible[rowAt{line, sheet}]
}

// Open reads the file as m says. m may be nil.
func (s *Sheet) Open(m *mapping.Mapping) error {
	opt := s.Options
	opt.Mapping = m
	in, err := importer.Open(s.format, s.data, opt)
	if err == nil {
		s.In = in
		s.noteVisible()
	}
	return err
}

// Read reads the file as m says, and finds the meaning of its columns anew. After an error the
// sheet is as it was.
func (s *Sheet) Read(m *mapping.Mapping) error {
	isFirst := s.In == nil || s.In.Table == nil
	before := &mapping.Mapping{}
	if !isFirst {
		before = s.In.Mapping
	}
	m = &mapping.Mapping{Rows: m.Rows, Type: m.Type, Name: m.Name, Purpose: m.Purpose, Encoding: m.Encoding, Sheet: m.Sheet, Header: m.Header, Hidden: m.Hidden,
		Turned: m.Turned, RowAnswers: m.RowAnswers, AsksPublic: m.AsksPublic, Uses: m.Uses}
	if err := s.Open(m); err != nil {
		return err
	}
	if s.In.Table == nil && (!isFirst || !s.openAsSaved(m)) {
		return nil
	}
	s.guessKind(m)
	if isFirst {
		s.firstHeads = headsOf(s.In.Table)
		s.recall()
		err := s.useSaved()
		s.isKindGuessed = s.isKindGuessed && !s.WasBrought && s.saved == nil
		return err
	}
	if !s.isForCommand { // There a flag names the organisation.
		s.Options.Only = ""
	}
	s.OwnersSaid = false
	if s.card != nil {
		s.keepColumns(before)
	}
	Give(s.In.Mapping, s.Edits)
	s.Guess(s.In.Mapping)
	s.suggestPrivate()
	return nil
}

// keepColumns lets no guess replace the meanings that a card has given before the file was read again.
func (s *Sheet) keepColumns(before *mapping.Mapping) {
	m := s.In.Mapping
	for i, c := range m.Columns {
		switch was := before.ColumnLike(c.Head); {
		case was == nil:
			m.Columns[i] = mapping.Column{Head: c.Head, To: mapping.Unused, Undecided: true}
		case before.Rows == m.Rows || !was.To.IsPublished():
			m.Columns[i] = *was
			m.Columns[i].Head = c.Head
		}
	}
}

// Guess completes a mapping for the table that was read, and finds the questions that are left.
func (s *Sheet) Guess(m *mapping.Mapping) {
	encoding := s.In.Mapping.Encoding // The table was read in it, and nothing finds it again.
	s.In.Mapping, s.In.Questions = mapping.Guess(s.In.Table, m, s.hints())
	s.In.Mapping.Encoding = cmp.Or(s.In.Mapping.Encoding, encoding)
	s.leaveOwnersOpen(m)
	if !s.IsSites {
		return
	}
	for i, c := range s.In.Mapping.Columns {
		if !slices.Contains(s.Fields(), c.To) {
			s.In.Mapping.Columns[i] = mapping.Column{Head: c.Head, To: mapping.Unused, Undecided: true}
		}
	}
	s.In.Mapping.Doubts = slices.DeleteFunc(s.In.Mapping.Doubts, func(d mapping.Doubt) bool { return d.Field.Path() != "" && !d.Field.IsSite() })
	s.In.Questions = slices.DeleteFunc(s.In.Questions, func(q mapping.Question) bool { return !q.ConcernsSites() })
}

// Fields lists what the sheet's columns can fill.
func (s *Sheet) Fields() []mapping.Field {
	return slices.DeleteFunc(mapping.Fields(), func(f mapping.Field) bool {
		return s.IsSites && !f.IsSite() && f.Path() != ""
	})
}

// Give sets the meanings of some columns. What was found out about a column's old meaning is dropped,
// and its translation stays private until somebody decides about it again.
func Give(m *mapping.Mapping, fields map[string]mapping.Field) {
	for i, c := range m.Columns {
		f, isGiven := fields[c.Head]
		if !isGiven || f == c.To && !c.Open && !c.Undecided {
			continue
		}
		m.Columns[i] = mapping.Column{Head: c.Head, To: f}
		for j, other := range m.Columns {
			_, isGivenToo := fields[other.Head]
			if original, tag := other.To.Translates(); tag != "" && original == c.To && f != c.To && !isGivenToo {
				m.Columns[j] = mapping.Column{Head: other.Head, To: mapping.Unused, Undecided: true}
			}
		}
		if mapping.IsCoordinate(f) || mapping.IsCoordinate(c.To) {
			m.Coordinates, m.Exchanged = "", nil
		}
		if f == mapping.Accountable || c.To == mapping.Accountable {
			m.Own = nil
		}
	}
}

// Organisations lists those of a known register, or returns nil.
func (s *Sheet) Organisations() []importer.Organisation {
	if !s.In.IsRegister() {
		return nil
	}
	all, _ := s.In.Organisations() // Apply reports the same.
	return all
}

// Owners lists those that the officer must tell from the city's own offices.
func (s *Sheet) Owners() []string {
	if s.In.Table == nil || s.In.IsRegister() {
		return nil
	}
	return s.In.Mapping.Owners(s.In.Table)
}

// IsMixed reports whether each row is asked for its type. The places of a list have one.
func (s *Sheet) IsMixed() bool { return s.TypesDiffer && s.In.Mapping.Rows == mapping.Systems }

// columnNames has the values of the field column, and of the file .cityproof-columns, that are not
// the names of their fields.
var columnNames = map[mapping.Field]string{mapping.Unused: "", mapping.Label: "place", mapping.Latitude: "latitude", mapping.Longitude: "longitude"}

// ColumnName returns the name of a field in the desk's form.
func ColumnName(f mapping.Field) string {
	if name, ok := columnNames[f]; ok {
		return name
	}
	return string(f)
}

// FieldNamed is the inverse of ColumnName. It returns Unused for a name that no field has.
func FieldNamed(name string) mapping.Field {
	if f := mapping.Field(name); f.IsTranslation() && f.IsValid() {
		return f
	}
	for _, f := range mapping.Fields() {
		if ColumnName(f) == name {
			return f
		}
	}
	return mapping.Unused
}

// HiddenRows lists the hidden rows that are read and not left out, each with maxCell bytes of its cells.
func (s *Sheet) HiddenRows(left []importer.Left, maxCell int) (out []importer.Left) {
	isLeft := map[rowAt]bool{}
	for _, l := range left {
		isLeft[rowAt{l.Line, l.Sheet}] = true
	}
	for _, row := range s.In.Table.Rows {
		if !s.Hides(row.Line, row.Sheet) || isLeft[rowAt{row.Line, row.Sheet}] {
			continue
		}
		var cells []string
		for i, text := range row.All() {
			if c := s.In.Mapping.Column(s.In.Table.Columns[i].Head); c != nil && c.To != mapping.Unused {
				cells = append(cells, canonical.Clip(text, maxCell))
			}
		}
		out = append(out, importer.Left{Line: row.Line, Sheet: row.Sheet, Reason: importer.Reason(table.HiddenRow), Text: strings.Join(cells, " · ")})
	}
	return out
}
