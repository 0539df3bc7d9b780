package importer

import (
	"slices"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/table"
)

// System is a deployment's draft with its parts, or that of a data use that stands alone, and the
// rows that they were made of. An update needs it to tell an emptied cell from one that says
// nothing to the importer.
type System struct {
	Drafts []*draft.Draft // the deployment first
	Line   int            // of its first row
	Sheet  string
	// ID is the source id, or the address of its row. That of a list is the one that it would have
	// if no nickname were taken.
	ID string
	// Group is what the places of a list have in common: their owner, network, status and type.
	Group [4]string
	// Cells has each field that a column fills, but for a list not those of its places.
	Cells  map[mapping.Field]CellState
	Places []Place
	// Details are those of a list, or nil.
	Details *Details
	// Publish is mapping.LeaveOut for a row that its table keeps private, and that Apply leaves out.
	// It is mapping.Keep if the table says yes, and otherwise empty.
	Publish string
	// Row is the place of its first row in the table, from 1.
	Row int
}

// CellState says what the cells of a field hold.
type CellState int

// The states, of which a later one counts more.
const (
	Empty  CellState = iota // nothing, or a placeholder
	Filled                  // something that was understood
	Unread                  // something that was not, an error value, or what a hidden column hides
)

// Place is one row's place. A row with several points has several.
type Place struct {
	Line  int
	Sheet string
	Cells table.Row
	// Site has no units. It is empty if the row names no place.
	Site    *declarationv1.Site
	Devices uint32
	// Joins says that the row's devices were added to the site of an earlier row.
	Joins bool
	// Shared has the row's text for each of Trace.Shared.
	Shared []string
	// Silent has the fields of a site about which the row says nothing that can be read: they have
	// no column, or their cell is empty or was not understood.
	Silent SiteFields
	// Blank has those of them whose cells are empty.
	Blank SiteFields
	// Row is the place of the row in the table, from 1.
	Row int
}

// SiteFields is a set of the fields of a site.
type SiteFields uint64

// Has reports whether a field of declarationv1.Site is in the set.
func (s SiteFields) Has(fd protoreflect.FieldDescriptor) bool { return s>>fd.Index()&1 == 1 }

// Trace is the result of an import, by system.
type Trace struct {
	Systems []*System
	Report  *Report
	// Shared are the columns of a list of places that speak of a whole system, one for each field.
	Shared []mapping.Column

	im        *importer
	held      []int             // see Hold
	notAdded  map[string]int    // see Hold
	isLenient bool              // see Input.LeftOut
	errors    map[errorKey]bool // with an empty place for a column that has any
}

type errorKey struct {
	sheet        string
	line, column int
}

// Trace is like Apply, and also says which rows each system was made of.
func (in *Input) Trace(opt Options) (*Trace, error) { return in.traced(opt, &Trace{}) }

func (in *Input) traced(opt Options, t *Trace) (_ *Trace, err error) {
	t.errors = map[errorKey]bool{}
	if in.Table != nil {
		for _, e := range in.Table.Errors {
			t.errors[errorKey{e.Sheet, e.Line, e.Column}], t.errors[errorKey{column: e.Column}] = true, true
		}
	}
	opt.trace = t
	_, t.Report, err = in.apply(opt)
	return t, err
}

// LeftOut returns the systems that the file gives with the rows that an import leaves out: hidden
// ones, filtered ones, those of other organisations, and those without a name. Such a row is not
// gone, although nobody may sign it.
func (in *Input) LeftOut(opt Options) ([]*System, error) {
	all := *in
	all.filled, opt.Only, opt.rows = nil, "", nil
	if in.withHidden != nil {
		var err error
		if all.Table, err = in.withHidden(); err != nil {
			return nil, err
		}
	}
	t, err := all.traced(opt, &Trace{isLenient: true})
	return t.Systems, err
}

// Unanswered returns the input without the answers that keep some of its rows out.
func (in *Input) Unanswered() *Input {
	unanswered := *in
	unanswered.Mapping = in.Mapping.Clone()
	unanswered.Mapping.RowAnswers = nil
	return &unanswered
}

// WithAlikeSheets returns the input with a LeftOut that also reads the other sheets which have at
// least half of the table's columns. It returns nil if the file has no other sheet.
func (in *Input) WithAlikeSheets() *Input {
	if in.withAlikeSheets == nil {
		return nil
	}
	all := *in
	all.withHidden = in.withAlikeSheets
	return &all
}

// isLenient reports whether this run takes the rows that an import leaves out.
func (im *importer) isLenient() bool { return im.opt.trace != nil && im.opt.trace.isLenient }

// HidesRows reports whether a table was read without some of its rows or sheets.
func HidesRows(t *table.Table) bool {
	return slices.ContainsFunc(t.Left, func(l table.Left) bool { return l.Why == table.HiddenRow }) ||
		slices.ContainsFunc(t.Sheets, func(s table.Sheet) bool { return s.Hidden && !s.Used })
}

// isBlind reports whether one of the row's cells for a field is hidden, or has an error value.
func (r *row) isBlind(f mapping.Field) bool {
	return slices.ContainsFunc(r.im.columns[f], func(c *column) bool {
		at := errorKey{r.at.sheet, r.at.line, c.index}
		if r.isList {
			at = errorKey{column: c.index}
		}
		return r.im.Table.Columns[c.index].Hidden && !r.im.Mapping.Hidden || r.im.opt.trace.errors[at]
	})
}

// traceSystem notes the drafts that a row or a list has given.
func (r *row) traceSystem(drafts []*draft.Draft) {
	t := r.im.opt.trace
	if t == nil {
		return
	}
	s := &System{Drafts: drafts, Line: r.at.line, Sheet: r.at.sheet, ID: RowID(r.d.Body), Places: r.places, Details: r.ofPlaces, Row: r.at.row}
	if !r.isList {
		s.Publish = r.publishTerm()
	}
	s.Cells = map[mapping.Field]CellState{}
	for f := range r.im.columns {
		switch {
		case f.Path() == "" || r.isList && f.IsSite():
		case r.isBlind(f) || slices.Contains(r.unread, f):
			s.Cells[f] = Unread
		case r.said(f) != nil:
			s.Cells[f] = Filled
		default:
			s.Cells[f] = Empty
		}
	}
	t.Systems = append(t.Systems, s)
}

// traceList completes the newest system, which is that of a list.
func (g *group) traceList(nickname string) {
	if t := g.im.opt.trace; t != nil {
		s := t.Systems[len(t.Systems)-1]
		s.ID, s.Group = g.im.Format+":"+slug(nickname), [4]string{g.owner, g.name, g.status, g.kind}
	}
}

// traceShared notes which fields the places of a list share.
func (im *importer) traceShared(shared []mapping.Field) {
	if t := im.opt.trace; t != nil {
		for _, f := range shared {
			if f.Path() != "" {
				t.Shared = append(t.Shared, *im.columns[f][0].Column)
			}
		}
	}
}

// siteSources has the columns that fill each field of a site.
var siteSources = map[protoreflect.Name][]mapping.Field{
	"label":        {mapping.Label, mapping.Address, mapping.LotAddress},
	"point":        {mapping.Latitude, mapping.Longitude, mapping.Easting, mapping.Northing, mapping.Point},
	"area":         {mapping.Point},
	"units":        {mapping.SiteUnits},
	"id":           {mapping.SiteID},
	"direction":    {mapping.Direction},
	"address":      {mapping.Address},
	"lot_address":  {mapping.LotAddress},
	"purpose":      {mapping.SitePurpose, mapping.Purpose},
	"pixels":       {mapping.Pixels},
	"view":         {mapping.View},
	"kept_for":     {mapping.KeptFor, mapping.Retention},
	"installed_on": {mapping.Installed, mapping.Start},
	"contact":      {mapping.SiteContact},
	"as_of":        {mapping.AsOf},
}

// tracePlaces returns the places of a row, or nil if nobody asked for them.
func (r *row) tracePlaces(s site, joins bool) (out []Place) {
	t := r.im.opt.trace
	if t == nil {
		return nil
	}
	shared := make([]string, len(t.Shared))
	for i, c := range t.Shared {
		shared[i] = r.peek(c.To)
	}
	for _, one := range s.sites() {
		p := Place{Line: r.at.line, Sheet: r.at.sheet, Cells: r.cells, Site: proto.CloneOf(one), Devices: 1, Joins: joins, Shared: shared, Row: r.at.row}
		if one.Units != nil {
			p.Devices = one.GetUnits()
		}
		p.Site.Units = nil
		p.Silent, p.Blank = r.silent(one)
		out = append(out, p)
	}
	return out
}

// silent returns Place.Silent and Place.Blank.
func (r *row) silent(s *declarationv1.Site) (set, blank SiteFields) {
	m := s.ProtoReflect()
	isMapped := func(f mapping.Field) bool { return r.im.columns[f] != nil }
	isSaid := func(f mapping.Field) bool { return r.said(f) != nil }
	for i := range m.Descriptor().Fields().Len() {
		fd := m.Descriptor().Fields().Get(i)
		from := siteSources[fd.Name()]
		// An area takes the place of a point, and a point that of an area.
		isReplaced := fd.Message() != nil && (s.Point != nil || s.Area != nil)
		isLost, isBlind := !m.Has(fd) && !isReplaced, slices.ContainsFunc(from, r.isBlind)
		if isLost || isBlind {
			set |= 1 << i
		}
		if isLost && !isBlind && slices.ContainsFunc(from, isMapped) && !slices.ContainsFunc(from, isSaid) {
			blank |= 1 << i
		}
	}
	return set, blank
}

// HiddenRows returns the rows that the sheets of the table hide, with its columns.
func (in *Input) HiddenRows() ([]table.Row, error) {
	if in.withHidden == nil {
		return nil, nil
	}
	all, err := in.withHidden()
	if err != nil {
		return nil, err
	}

	isHidden := map[Line]bool{}
	for _, left := range in.Table.Left {
		isHidden[Line{Sheet: left.Sheet, Number: left.Line}] = left.Why == table.HiddenRow
	}
	return slices.DeleteFunc(all.Rows, func(row table.Row) bool { return !isHidden[Line{Sheet: row.Sheet, Number: row.Line}] }), nil
}
