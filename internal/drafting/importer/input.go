package importer

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/register/sensitive"

	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/canonical"
	"github.com/cityproof/cityproof/internal/register/cell"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/table"
	"github.com/cityproof/cityproof/internal/register/withholding"
)

// MaxInput bounds the bytes of a file.
const MaxInput = table.MaxBytes

// Input is a file that was read, with the meaning of its columns.
type Input struct {
	// Format is the one that was asked for. If that was Table and the file is a known register's,
	// it is that register's format.
	Format string
	// Table is nil as long as the encoding or the sheet is in question.
	Table   *table.Table
	Mapping *mapping.Mapping
	// Questions must be answered in the mapping before Apply makes drafts.
	Questions []mapping.Question
	// IsTicked says that each new row needs a yes of its own. That answers whose it is, whether it may
	// be public, and whether the city has it.
	IsTicked bool
	// IsAdopted says that its published rows have no card, so that no tick tells whether a rule keeps some private.
	IsAdopted bool
	// WasUnattended says that the table's records were drafted before anybody had answered for it. It is
	// then read as it was, so that a later answer publishes no further cells.
	WasUnattended bool
	// EarlierYeses is what ColumnsWithYes has returned for the table's earlier files.
	EarlierYeses []string

	isNamed  bool      // see IsNamedRegister; it also holds if an observer reads the file
	register *register // nil for a table that is of no known register
	filled   []int     // the filled cells of each column, once they are counted
	// withHidden reads the table again, with the rows that it hides. It is nil if there are none.
	withHidden func() (*table.Table, error)
	// withAlikeSheets is like withHidden, and adds a workbook's other sheets.
	withAlikeSheets func() (*table.Table, error)
}

// QuestionsError means that several readings of a file fit.
type QuestionsError struct{ Questions []mapping.Question }

func (e *QuestionsError) Error() string {
	var all []string
	for _, q := range e.Questions {
		all = append(all, q.String())
	}
	return strings.Join(all, "; ")
}

// CutShortError means that a file promises more rows than it has.
type CutShortError struct {
	Rows   int
	More   table.More
	Remark string // what Overpass says when it gives up
}

func (e *CutShortError) Error() string {
	if e.More.Sign == "remark" {
		return fmt.Sprintf("the file is cut short after %d rows, with the remark %q", e.Rows, canonical.Clip(e.Remark, maxShown))
	}
	if e.More.Total > e.Rows {
		return fmt.Sprintf("the file is cut short: it is one page with %d of %d rows, as its %q says", e.Rows, e.More.Total, e.More.Sign)
	}
	return fmt.Sprintf("the file is cut short: it is one page with %d rows, and its %q promises more rows", e.Rows, e.More.Sign)
}

// MissingColumnsError means that the file lacks columns to which the mapping gives a meaning.
type MissingColumnsError struct{ Heads []string }

func (e *MissingColumnsError) Error() string {
	return "the file lacks columns that the mapping uses: " + quoted(e.Heads)
}

// LostAnswerError means that the file lacks or hides the column on which an answer depends.
type LostAnswerError struct {
	Question mapping.RowQuestion
	Column   string
}

func (e *LostAnswerError) Error() string {
	return fmt.Sprintf("your answer %q depends on the column %q, which the file lacks or hides", e.Question, e.Column)
}

// ErrNoKnownColumn means that nothing in the file names a system or a place. An error page is such a file.
var ErrNoKnownColumn = errors.New("no known column")

// ErrNoRows means that the file has no row.
var ErrNoRows = errors.New("the file has no rows")

// Open reads a file of the named format, and completes opt.Mapping for it. It fails if the file is
// no table, has no rows, or is a first page of many. It does not fail for a table whose columns
// are not known, because a person can still name them. Errors include *table.RefusedError,
// *CutShortError, ErrNoRows and ErrNoKnownColumn.
func Open(format string, data []byte, opt Options) (*Input, error) {
	f, err := formatByName(format)
	if err != nil {
		return nil, err
	}
	if err := opt.check(f); err != nil {
		return nil, err
	}
	in := &Input{Format: format, Mapping: opt.Mapping.Clone()}
	in.Mapping.Encoding = cmp.Or(opt.Encoding, in.Mapping.Encoding)
	if err := in.read(f, data, opt); err != nil {
		return nil, err
	}
	if in.Table == nil {
		return in, nil
	}
	if err := in.recognise(f, opt); err != nil {
		return nil, err
	}
	in.isNamed = in.register != nil && (opt.Quote || format != Table)
	in.guess(f, opt)
	return in, nil
}

// read makes the table, or the question that keeps it from being read.
func (in *Input) read(f Format, data []byte, opt Options) error {
	m := in.Mapping
	how := table.Options{Encoding: m.Encoding, Country: opt.Country, Language: opt.Language, Sheet: m.Sheet, HeaderRow: m.Header, Hidden: m.Hidden}
	named := map[string]bool{}
	for _, c := range m.Columns {
		named[table.Key(c.Head)] = c.To != mapping.Unused
	}
	for _, r := range f.registers {
		how.Country = cmp.Or(how.Country, r.country)
		for _, c := range r.mapping().Columns {
			named[table.Key(c.Head)] = true
		}
	}
	how.Known = func(head string) bool { return named[table.Key(head)] || mapping.Known(head) }
	how.ReadGeoPackage = opt.ReadGeoPackage
	how.Turned = m.IsTurned()
	how.IsPrivate = mapping.IsPrivateSheet
	how.Relies, how.Sideways = reliedOn(m), nlSideways
	t, err := table.Read(data, how)
	if doubt, ok := errors.AsType[*table.AmbiguousError](err); ok {
		q := mapping.Question{Setting: mapping.Setting(doubt.Setting)}
		for _, r := range doubt.Readings {
			q.Readings = append(q.Readings, mapping.Reading(r))
		}
		in.Questions = []mapping.Question{q}
		return nil
	}
	switch {
	case err != nil:
		return err
	case withholding.IsSecretFile(data):
		return errors.New("the file is a key or a withheld value, and no table: keep it secret, and choose another file")
	case t.More != nil:
		return &CutShortError{len(t.Rows), *t.More, t.Meta["remark"]}
	case isErrorReply(t):
		return fmt.Errorf("%w: the file is a server's error reply: %s", ErrNoKnownColumn, firstRow(t))
	case len(t.Rows) == 0 && !slices.ContainsFunc(t.Left, func(l table.Left) bool { return l.Why == table.HiddenRow }):
		return ErrNoRows
	}
	in.Table = t
	if HidesRows(t) {
		how.Hidden = true
		in.withHidden = func() (*table.Table, error) { return table.Read(data, how) }
	}
	if t.CanHide() && len(t.UsedSheets()) < len(t.Sheets) {
		all := how
		all.Hidden = true
		all.WithAlikeSheets = true
		all.Sheet = strings.Join(t.UsedSheets(), "/")
		in.withAlikeSheets = func() (*table.Table, error) { return table.Read(data, all) }
	}
	if t.Encoding != "" && !strings.HasPrefix(t.Encoding, "utf-") {
		m.Encoding = t.Encoding
	}
	return nil
}

// isErrorReply reports whether a table is one JSON object that tells of a failure. Such an object
// may have a key like "name" or "title", and would then pass for a system.
func isErrorReply(t *table.Table) bool {
	return len(t.Rows) == 1 && t.HeaderRow == 0 && slices.ContainsFunc(t.Columns, func(c table.Column) bool {
		key, _, _ := strings.Cut(strings.ToLower(c.Head), ".")
		text := strings.ToLower(t.Rows[0].Cell(t.Column(c.Head)))
		switch key {
		case "status", "code": // RFC 9457 has the status of HTTP here.
			return len(text) == 3 && text >= "400" && text <= "599" || text == "error" || text == "fail" || text == "failed"
		case "success", "ok":
			return text == "false"
		}
		return slices.Contains([]string{"error", "errors", "errorcode", "error_code", "statuscode", "message", "detail", "fault"}, key)
	})
}

// firstRow shows what a table begins with, for a message.
func firstRow(t *table.Table) string {
	const most = 8
	var cells []string
	for i, c := range t.Columns[:min(len(t.Columns), most)] {
		text := fmt.Sprintf("%q", canonical.Clip(c.Head, 40))
		if len(t.Rows) > 0 && t.Rows[0].Cell(i) != "" {
			text += fmt.Sprintf(" = %q", canonical.Clip(maskMail(sensitive.Mask(t.Rows[0].Cell(i))), 60))
		}
		cells = append(cells, text)
	}
	if len(t.Columns) > most {
		cells = append(cells, "…")
	}
	return strings.Join(cells, ", ")
}

func quoted(texts []string) string {
	var out []string
	for _, s := range texts {
		out = append(out, fmt.Sprintf("%q", canonical.Clip(s, maxShown)))
	}
	return strings.Join(out, ", ")
}

// recognise finds the known register that the table is of.
func (in *Input) recognise(f Format, opt Options) error {
	if f.Name == Table {
		if opt.As == "" && in.Mapping.Rows != mapping.Places && in.Mapping.Rows != mapping.Services {
			in.Format, in.register = recognise(in.Table, opt)
		}
		return nil
	}
	for _, r := range f.registers {
		if !r.has(in.Table, r.needs) {
			continue
		}
		if r.isOthers != nil && r.isOthers(r, in.Table, opt, true) {
			return fmt.Errorf("the file says that it is in a language that %s never has: read it with the format %s", f.Name, Table)
		}
		in.register = r
		return nil
	}
	if f.isList {
		return nil
	}
	return fmt.Errorf("%w of %s: want %s; the file has %s", ErrNoKnownColumn, f.Name, f.Files, firstRow(in.Table))
}

func recognise(t *table.Table, opt Options) (string, *register) {
	for _, f := range Formats() {
		for _, r := range f.registers {
			if r.has(t, r.needs) && r.has(t, r.tells) && (r.isOthers == nil || !r.isOthers(r, t, opt, false)) {
				return f.Name, r
			}
		}
	}
	return Table, nil
}

// Hints returns what mapping.Guess needs of the options.
func (in *Input) Hints(opt Options) mapping.Hints {
	return mapping.Hints{Country: opt.Country, Language: opt.Language, Accountable: opt.Accountable, Nickname: opt.As, IsCopy: opt.Quote, Declared: opt.Declared,
		IsAsked:     opt.IsAsked,
		IsRegister:  in.register != nil,
		KnowsOwners: in.register != nil || opt.Only != "" || opt.ByOrganisation || opt.Provenance == declaration.ImportedByOthers}
}

// guess completes the mapping.
func (in *Input) guess(f Format, opt Options) {
	m := in.Mapping
	isGuessed := len(m.Columns) == 0
	switch {
	case in.register != nil:
		in.register.complete(m, in.Table, opt.Quote)
	case f.isList:
		m.Rows, m.Type = mapping.Places, cmp.Or(m.Type, "camera_system")
	case m.Rows == "" && opt.As != "":
		m.Rows = mapping.Places
	}
	hints := in.Hints(opt)
	hints.IsUnattended = opt.Quote && (f.isList || in.register != nil)
	if opt.Quote && m.Rows != mapping.DataUses {
		dropFilingFields(m)
	}
	in.Mapping, in.Questions = mapping.Guess(in.Table, m, hints)
	if !f.isList || !isGuessed {
		return
	}
	// The camera formats promise only the places. A doubt about another column must not stop them,
	// so that column stays unused.
	isAboutPlaces := func(q mapping.Question) bool {
		return q.Field == "" || q.Field.IsSite() || q.Setting == mapping.Own || q.Setting == mapping.Value
	}
	for _, q := range in.Questions {
		for i := range in.Mapping.Columns {
			if c := &in.Mapping.Columns[i]; c.To == q.Field && !isAboutPlaces(q) {
				*c = mapping.Column{Head: c.Head, To: mapping.Unused, Undecided: true}
			}
		}
	}
	if len(in.Questions) > 0 {
		in.Mapping, in.Questions = mapping.Guess(in.Table, in.Mapping, hints)
	}
}

// IsRegister reports whether the file is that of a known register, whose mapping is shipped.
func (in *Input) IsRegister() bool { return in.register != nil }

// Check says why Apply would make no draft: a *QuestionsError, a *MissingColumnsError,
// ErrNoKnownColumn, or half a pair of coordinates.
func (in *Input) Check() error {
	if len(in.Questions) > 0 {
		return &QuestionsError{in.Questions}
	}
	m := in.Mapping
	var missing []string
	for _, c := range m.Columns {
		if c.To != mapping.Unused && c.To != mapping.Number && in.Table.Column(c.Head) < 0 {
			missing = append(missing, c.Head)
		} else if c.To == mapping.Publish && in.Table.Columns[in.Table.Column(c.Head)].Hidden && !m.Hidden {
			return fmt.Errorf("the column %q says which rows are private, and is hidden: show it, and save the file again", c.Head)
		}
	}
	for _, a := range in.rowAnswers() {
		if in.Lacks(a.RowAnswer) {
			return &LostAnswerError{a.question, a.Column}
		}
	}
	_, err := m.Locator(in.Table)
	switch {
	case missing != nil:
		return &MissingColumnsError{missing}
	case err != nil:
		return err
	case m.Rows == mapping.Places && !m.Has(mapping.Label, mapping.Address, mapping.LotAddress, mapping.Latitude, mapping.Northing, mapping.Point):
		return fmt.Errorf("%w for a place's name, address or latitude and longitude: the file has %s", ErrNoKnownColumn, firstRow(in.Table))
	case m.Rows == mapping.Systems && in.register == nil && !m.Has(mapping.Name):
		return fmt.Errorf("%w for a system's name: the file has %s", ErrNoKnownColumn, firstRow(in.Table))
	case m.Rows == mapping.DataUses && !m.Has(mapping.Name):
		return fmt.Errorf("%w for the name of a data use: the file has %s", ErrNoKnownColumn, firstRow(in.Table))
	case m.Rows == mapping.Services && !m.Has(mapping.Name):
		return fmt.Errorf("%w for the name of a service: the file has %s", ErrNoKnownColumn, firstRow(in.Table))
	}
	return checkSuits(m)
}

// checkSuits refuses a column whose meaning has no place in the records that the rows become. Stored
// mappings of data uses have such columns, whose cells are kept as words.
func checkSuits(m *mapping.Mapping) error {
	for _, c := range m.Columns {
		isTolerated := m.Rows == mapping.DataUses && c.To != mapping.LifeEvent
		if !c.To.Suits(m.Rows) && !isTolerated {
			return fmt.Errorf("the column %q is given as %s, which a table of %s does not have: make it text to publish it under its own header, or unused", c.Head, c.To, m.Rows)
		}
	}
	return nil
}

// Apply makes the drafts. They are in the order of the file, without nonces, and a deployment's
// data use and assessments follow it. The options are those given to Open, but for Only.
func (in *Input) Apply(opt Options) ([]*draft.Draft, *Report, error) {
	return in.apply(opt)
}

// Organisation is the part of a file that belongs to one organisation.
type Organisation struct {
	Name string // as it stands in the rows, cleaned; empty: rows that name none
	Rows int

	in    *Input
	which []int
}

// Import makes the drafts of the organisation's rows. The report counts only those rows, but its
// columns are of the whole file.
func (o Organisation) Import(opt Options) ([]*draft.Draft, *Report, error) {
	return o.in.apply(o.Choose(opt))
}

// Choose returns options under which only the organisation's rows are read and counted.
func (o Organisation) Choose(opt Options) Options {
	opt.Only, opt.rows = o.Name, o.which
	return opt
}

// Organisations groups the rows by organisation, in alphabetical order of the names.
func (in *Input) Organisations() ([]Organisation, error) {
	im, err := in.start(Options{As: "x", Language: "und"}) // No draft is made.
	if err != nil {
		return nil, err
	}
	var out []Organisation
	places := map[string]int{}
	for i := range in.Table.Rows {
		name := im.row(i).organisation()
		if _, known := places[name]; !known {
			places[name] = len(out)
			out = append(out, Organisation{Name: name, in: in})
		}
		o := &out[places[name]]
		o.Rows++
		o.which = append(o.which, i)
	}
	slices.SortFunc(out, func(a, b Organisation) int { return strings.Compare(a.Name, b.Name) })
	return out, nil
}

// Unassigned returns the account of the lines that belong to none of the organisations with a name.
func (in *Input) Unassigned(all []Organisation) *Report {
	im := &importer{Input: in, rep: newTally()}
	im.accountForFile()
	var which []int
	for _, o := range all {
		if o.Name == "" {
			which = o.which
		}
	}
	for _, i := range which {
		im.rep.Rows++
		im.row(i).leaveOut(OtherOrganisation, "", "it names no organisation")
	}
	im.rep.Cells = im.account(which)
	return im.report()
}

// Example returns the first cell of a column that says something, without personal addresses.
func (in *Input) Example(col int) string {
	for _, row := range in.Table.Rows {
		if text := row.Cell(col); cell.Said(text) {
			return canonical.Clip(maskMail(sensitive.Mask(text)), maxShown)
		}
	}
	return ""
}
