package importer

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/cell"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/sighting"
)

// Source.reader of the tables that are of no known register. Raise one when the same file begins
// to give other cells or other sites.
const (
	systemsReader  = 1
	workbookReader = 2 // systems or data uses in an .xlsx file
	headReader     = 3 // the same with a head that is quoted before its cells
	placesReader   = 4
)

// quotedFields are the fields of any table that an observer may publish, each under its own name.
var quotedFields = []mapping.Field{mapping.Name, mapping.Accountable, mapping.Status, mapping.Type, mapping.Summary, mapping.Purpose,
	mapping.Vendor, mapping.Start, mapping.End, mapping.Units, "impact", "oversight", mapping.Assessment, mapping.PersonalData,
	mapping.Retention, mapping.LegalBasis, mapping.Recipients, mapping.ProhibitedUses}

// registeredColumns hold a register's own date of a row. The first two are one column that
// was renamed.
var registeredColumns = []string{"geregistreerd", "laatst_gewijzigd", "publication_dt", "published"}

// isQuoted reports whether an observer publishes the cells of a field of any table.
func (im *importer) isQuoted(f mapping.Field) bool {
	return slices.Contains(quotedFields, f) || f == mapping.Text || f == mapping.SpecialCategories ||
		im.Mapping.Rows == mapping.DataUses && f.Path() != "" && !f.IsSite() && f != mapping.ID && f != mapping.URL && f != mapping.Contact
}

// source returns what the row said, cleaned like every imported text.
func (r *row) source() *declarationv1.Source {
	s := &declarationv1.Source{Reader: new(uint32(systemsReader))}
	switch {
	case r.im.register != nil:
		r.quoteRegister(s)
	case r.isList:
		s.Reader = new(uint32(placesReader))
		quote(s, "network", mapping.Name, r.peek(mapping.Name), "")
		quote(s, "owner", mapping.Accountable, r.organisation(), "")
		quote(s, "purpose", mapping.Purpose, r.quoteOf(r.said(mapping.Purpose)), "")
		quote(s, "cameras", mapping.Units, fmt.Sprint(r.dep.GetUnits()), "")
		if r.im.isOSM {
			quote(s, "licence", "", "ODbL 1.0, © OpenStreetMap contributors", "")
		}
		r.quoteFields(s, mapping.Name, mapping.Accountable, mapping.Purpose, mapping.Units, mapping.Start)
	default:
		if r.im.Table.Container == "xlsx" {
			s.Reader = new(uint32(workbookReader))
		}
		for _, f := range quotedFields {
			if slices.ContainsFunc(r.im.columns[f], func(c *column) bool { return c.isPartly }) {
				s.Reader = new(uint32(headReader))
			}
		}
		r.quoteFields(s)
	}
	for _, c := range r.im.Mapping.Columns {
		if r.im.columns[c.To] != nil && r.im.isQuoted(c.To) && !slices.Contains(quotedFields, c.To) {
			own := slices.DeleteFunc(slices.Clone(r.said(c.To)), func(v value) bool { return v.Head != c.Head })
			quote(s, QuotedHead(c.Head), c.To, r.quoteOf(own), r.termOfCells(own))
		}
	}
	return s
}

// QuotedHead returns the SourceCell.column of a column that is published under its own head. A head
// that could pass for one of our names gets quotation marks, because older readers go by the name.
func QuotedHead(head string) string {
	head, _ = clean(head, false)
	head, _ = shorten(head, maxLabel-2)
	if head == "" || head[0] == '(' || head == "licence" || head == sighting.PublisherColumn || changes.Column(head).Meaning() != "other" {
		return "“" + head + "”"
	}
	return head
}

func (r *row) quoteFields(s *declarationv1.Source, but ...mapping.Field) {
	for _, f := range quotedFields {
		switch {
		case slices.Contains(but, f):
		case f == mapping.Accountable && r.im.Mapping.Has(mapping.Accountable, mapping.Office):
			quote(s, string(f), f, r.organisation(), "")
		case r.im.columns[f] != nil:
			said := r.said(f)
			quote(s, string(f), f, r.quoteOf(said), r.termOfCells(said))
		}
	}
}

// termOfCells returns the term on which the cells of one field agree, or "". A system may have
// several assessments, and one that is completed is enough.
func (r *row) termOfCells(cells []value) string {
	var terms []string
	for _, v := range cells {
		if v.To == mapping.Assessment {
			terms = append(terms, r.assessmentTerm(v))
		} else if v.To.Enum() != nil {
			terms = append(terms, v.term(v.text))
		}
	}
	if terms = slices.Compact(terms); len(terms) == 1 || len(terms) > 1 && cells[0].To == mapping.Assessment && !r.isList {
		return slices.MaxFunc(terms, func(a, b string) int { return cmp.Compare(changes.AssessedBy(a), changes.AssessedBy(b)) })
	}
	return ""
}

// assessmentTerm takes a past day or the address of a report for a completed assessment, unless the
// mapping says otherwise.
func (r *row) assessmentTerm(v value) string {
	term := v.term(v.text)
	if _, isListed := v.Values[v.text]; isListed || term != "" {
		return term
	}
	if day, err := r.date(v); changes.IsLinks(v.text) || err == nil && day.String() <= declaration.DateOf(r.im.opt.Now).String() {
		return "completed"
	}
	return ""
}

// quoteOf joins the cells of a field. A period is quoted with its unit, which may stand in the head.
func (r *row) quoteOf(cells []value) string {
	var texts []string
	for _, v := range cells {
		if _, notBare := cell.Count(v.text); v.To == mapping.Retention && v.Unit != "" && notBare == nil && !mapping.HasLetters(v.text) {
			v.text += " " + string(v.Unit)
		}
		// Under our name of the field, "Personal data of children: No" would speak for everybody.
		if slices.Contains(quotedFields, v.To) && (v.isNarrowPeriod() || v.isPartly && r.isNone(v.text)) {
			v.text = v.Head + ": " + v.text
		}
		texts = append(texts, v.text)
	}
	if r.isList {
		slices.Sort(texts) // The order of the rows must make no change.
	}
	return strings.Join(texts, "; ")
}

func (r *row) quoteRegister(s *declarationv1.Source) {
	s.Reader = new(r.im.register.reader)
	if i := slices.IndexFunc(registeredColumns, func(name string) bool { return r.text(name) != "" }); i >= 0 {
		if day := isoDate(r.text(registeredColumns[i])); day.Year != 0 {
			s.Registered = new(day.String())
		}
	}
	for _, name := range strings.Fields(r.im.register.quoted) {
		i := r.column(name)
		if i < 0 {
			continue
		}
		head, meaning := r.im.Table.Columns[i].Head, mapping.Field(changes.Column(name).Mapped())
		v := r.valueOf(head, meaning, r.cells.Cell(i))
		v.terms, v.lang = map[string]string{}, r.lang
		if c := r.im.Mapping.Column(head); c != nil && c.To == meaning {
			v.Column = c
		}
		if strings.HasSuffix(head, ".title") { // a list of objects
			v.text = strings.Join(slices.Sorted(slices.Values(r.cells.Items(i))), ", ")
		}
		_, isListed := v.Values[v.text]
		switch c := changes.Column(name); {
		case isListed || c != changes.DutchAssessments && c != changes.DutchRemark:
			quote(s, name, meaning, v.text, r.termOfCells([]value{v}))
		case c == changes.DutchAssessments || strings.HasPrefix(r.text("standard_version"), "0."):
			quote(s, name, meaning, v.text, changes.TermOfTitles(v.text))
		default:
			quote(s, name, changes.MeaningRemark, v.text, "")
		}
	}
}

// quote adds a cell. A long one is split at spaces into parts. A list that was cut short instead
// would seem to lose its last item whenever it gains one.
func quote(s *declarationv1.Source, column string, meaning mapping.Field, text, term string) {
	const mostCells = 70 // of 100, so that later columns have room
	add := func(value string) {
		s.Said = append(s.Said, &declarationv1.SourceCell{Column: &column, Value: optional(value), Meaning: optional(string(meaning)), Term: optional(term)})
	}
	text, _ = clean(text, false)
	if text == "" || !cell.Said(text) && meaning != mapping.Assessment && meaning != changes.MeaningRemark {
		text, term = "", ""
	}
	for len(text) > maxText {
		i := strings.LastIndexByte(text[:maxText], ' ')
		if i <= 0 || len(s.Said) >= mostCells {
			text, _ = shorten(text, maxText)
			break
		}
		add(strings.TrimSpace(text[:i]))
		text = strings.TrimSpace(text[i:])
	}
	add(text)
}
