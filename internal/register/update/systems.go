package update

import (
	"encoding/hex"
	"slices"
	"strconv"
	"strings"

	"google.golang.org/protobuf/reflect/protoreflect"

	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/importer"
	"github.com/cityproof/cityproof/internal/register/mapping"
	"github.com/cityproof/cityproof/internal/register/pairing"
)

// This file compares a table whose rows are systems.

// row returns what package pairing needs to know.
func (s *said) row() pairing.Row {
	r := pairing.Row{ID: s.ID, MadeUp: s.MadeUp, Organisation: s.Organisation, Cells: map[changes.Column]string{}}
	if s.Name != "" {
		r.Title = s.Organisation + s.Name
	}
	content := []string{r.Title}
	for _, kind := range []declaration.Kind{declaration.Deployment, declaration.DataUse} {
		if s.body(kind) == nil {
			continue
		}
		record, _ := declaration.Record(s.body(kind))
		for _, fd := range fieldsOf(record) {
			path := string(kind) + "." + string(fd.Name())
			if record.Has(fd) && !slices.Contains(neverMerged, path) && fd.Name() != "name" {
				r.Cells[columnOf(path)] = cellOf(record, fd)
				content = append(content, r.Cells[columnOf(path)])
			}
		}
	}
	r.Cells["name"], r.Content = s.Name, fingerprint(content...)
	return r
}

func columnOf(path string) changes.Column {
	switch path {
	case "deployment.summary":
		return "summary"
	case "deployment.purpose_text":
		return "purpose"
	}
	return changes.Column(path)
}

// cellOf is in hexadecimal, because cells are compared without case.
func cellOf(m protoreflect.Message, fd protoreflect.FieldDescriptor) string {
	only := m.New()
	only.Set(fd, m.Get(fd))
	return hex.EncodeToString([]byte(fingerprint(string(encoded(only.Interface())))))
}

// matching pairs the rows of a file with records, in rounds.
type matching struct {
	rows   []pairing.Row
	found  []*candidate // of each row
	listed map[string]bool
	known  map[*candidate]pairing.Row
}

func newMatching(says []*said) *matching {
	m := &matching{found: make([]*candidate, len(says)), listed: map[string]bool{}, known: map[*candidate]pairing.Row{}}
	for _, s := range says {
		m.rows, m.listed[s.Organisation] = append(m.rows, s.row()), true
	}
	return m
}

func (m *matching) rowOf(c *candidate) pairing.Row {
	if _, ok := m.known[c]; !ok {
		m.known[c] = c.base.row()
	}
	return m.known[c]
}

// round offers the rows without a record to some steps, with the records that no row has.
func (m *matching) round(records []*candidate, steps func(*pairing.Pairing)) {
	isTaken := map[*candidate]bool{}
	var old, new []pairing.Row
	var places []int
	for j, c := range m.found {
		if isTaken[c] = true; c == nil {
			new, places = append(new, m.rows[j]), append(places, j)
		}
	}
	records = slices.DeleteFunc(slices.Clone(records), func(c *candidate) bool { return isTaken[c] })
	for _, c := range records {
		old = append(old, m.rowOf(c))
	}
	p := pairing.New(old, new)
	steps(p)
	for n, i := range p.Partner {
		if i >= 0 {
			m.found[places[n]] = records[i]
		}
	}
}

// byContent pairs by what the rows say. A standing record comes before a withdrawn one.
func (m *matching) byContent(records []*candidate) {
	standing := slices.DeleteFunc(slices.Clone(records), func(c *candidate) bool { return !c.record.Stands() })
	for _, some := range [][]*candidate{standing, records} {
		m.round(some, func(p *pairing.Pairing) { p.ByContent(m.listed) })
	}
}

// isAlike reports whether two rows have a name or a text in common.
func isAlike(old, new pairing.Row) bool {
	return slices.ContainsFunc([]changes.Column{"name", "summary", "purpose"}, func(column changes.Column) bool {
		return old.Cells[column] != "" && old.Cells[column] == new.Cells[column]
	})
}

// likeness counts the records that have the name of a row, or its id and one of its texts.
func (m *matching) likeness(records []*candidate) (shared, size int, _ error) {
	trial := *m
	trial.found = make([]*candidate, len(m.rows))
	trial.round(records, func(p *pairing.Pairing) { p.ByID(isAlike) })
	trial.byContent(records)
	for _, c := range trial.found {
		shared += count(c != nil)
	}
	for _, c := range records {
		size += count(c.record.Stands())
	}
	return shared, size, nil
}

func (c *comparison) pairSystems() error {
	var says []*said
	for _, p := range c.pairs {
		says = append(says, p.says)
	}
	m := newMatching(says)
	o, err := c.sort(len(says), m.likeness)
	if err != nil {
		return err
	}
	if c.isRenumbered(m, slices.Concat(o.own, o.loose)) {
		for j := range m.rows {
			m.rows[j].ID, m.rows[j].MadeUp = "", true
		}
	}
	m.round(o.own, func(p *pairing.Pairing) { p.ByID(nil) })
	m.byContent(o.own)
	m.round(o.loose, func(p *pairing.Pairing) { p.ByID(isAlike) })
	m.byContent(o.loose)
	m.round(o.others, func(p *pairing.Pairing) { p.ByKey(func(r pairing.Row) string { return r.Title }, nil) })
	// A record that was typed, or imported without a column for its office, names the city as a whole.
	city := describe(partyNamed(c.opt.Accountable)).Organisation
	m.round(slices.Concat(o.own, o.loose, o.others), func(p *pairing.Pairing) {
		p.ByKey(func(r pairing.Row) string { return r.Cells["name"] }, func(old, new pairing.Row) bool {
			return (old.MadeUp || new.MadeUp) && (old.Organisation == city || new.Organisation == city || !m.listed[old.Organisation] && isOnlyName(old, new))
		})
	})
	for j, found := range m.found {
		c.pairs[j].candidate = found
	}
	c.addUnpaired(o)
	return nil
}

// isOnlyName reports whether two rows have no text by which they could be told apart.
func isOnlyName(old, new pairing.Row) bool {
	return old.Cells["summary"] == new.Cells["summary"] && old.Cells["purpose"] == new.Cells["purpose"]
}

// isRenumbered reports whether the file's ids are a running number that the mapping takes for an
// id: they are numbers, and one has gone from its row to another.
func (c *comparison) isRenumbered(m *matching, records []*candidate) bool {
	isNumber := func(p *pair) bool {
		_, err := strconv.Atoi(strings.TrimPrefix(p.system.ID, importer.Table+":"))
		return err == nil || p.says.MadeUp
	}
	if !c.in.Mapping.Has(mapping.ID) || slices.ContainsFunc(c.pairs, func(p *pair) bool { return !isNumber(p) }) {
		return false
	}
	had, wasTitle, isTitle := map[string]string{}, map[string]bool{}, map[string]bool{}
	for _, r := range records {
		if row := m.rowOf(r); r.record.Stands() {
			had[row.ID], wasTitle[row.Title] = row.Title, true
		}
	}
	for _, row := range m.rows {
		isTitle[row.Title] = true
	}
	return slices.ContainsFunc(m.rows, func(row pairing.Row) bool {
		old, ok := had[row.ID]
		return ok && old != row.Title && (wasTitle[row.Title] || isTitle[old])
	})
}

func (c *comparison) compareSystems() error {
	if err := c.findLeftOutSystems(); err != nil {
		return err
	}
	for _, p := range c.pairs {
		switch {
		case p.candidate == nil:
			c.Rows = append(c.Rows, p.row(New))
		case c.isInert(p):
		case p.why != "":
			c.note(p, p.why, nil)
		case p.system == nil:
			c.Rows = append(c.Rows, p.row(Missing))
		default:
			c.merge(p, c.scopeOf(p.system, p.record))
			c.noteKept(p)
			if p.drafts != nil {
				c.Rows = append(c.Rows, p.row(Changed))
			}
			c.addGone(p)
			c.Unchanged += count(p.drafts == nil && p.gone == nil)
		}
	}
	return nil
}

// addGone adds a missing row for each assessment whose cell was emptied.
func (c *comparison) addGone(p *pair) {
	for _, r := range p.gone {
		c.Rows = append(c.Rows, Row{Key: r.Key(), State: Missing, Line: p.system.Line, Sheet: p.system.Sheet,
			Name: p.name(), Subject: r.Statement.Subject})
	}
}

// leftOut returns the systems of the file with the rows that the import has left out, or nil if it
// has left out none.
func (c *comparison) leftOut() ([]*importer.System, error) {
	hasHiddenSheet := slices.ContainsFunc(c.in.Table.Sheets, isHiddenSheet)
	if len(c.Report.Left) == 0 && !hasHiddenSheet {
		return nil, nil
	}
	return c.in.LeftOut(c.opt)
}

// findLeftOutSystems marks the records whose rows are in the file and were left out.
func (c *comparison) findLeftOutSystems() error {
	var lacking []*candidate
	isUsed := map[line]bool{}
	for _, p := range c.pairs {
		if p.system != nil {
			isUsed[line{p.system.Sheet, p.system.Line}] = true
		} else if p.record.Stands() {
			lacking = append(lacking, p.candidate)
		}
	}
	if lacking == nil {
		return nil
	}
	all, err := c.leftOut()
	var says []*said
	for _, s := range all {
		if !isUsed[line{s.Sheet, s.Line}] {
			says = append(says, c.saidBy(s))
		}
	}
	m := newMatching(says)
	m.round(lacking, func(p *pairing.Pairing) { p.ByID(nil) })
	m.byContent(lacking)
	for _, p := range c.pairs {
		if p.system == nil && slices.Contains(m.found, p.candidate) {
			p.why = Unseen
		}
	}
	return err
}

// line is where a row stands.
type line struct {
	sheet  string
	number int
}
