package update

import (
	"cmp"
	"encoding/hex"
	"maps"
	"slices"
	"strconv"
	"strings"

	"google.golang.org/protobuf/reflect/protoreflect"

	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/drafting/pairing"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// This file compares a table whose rows are systems, data uses or services.

// row returns what package pairing needs to know.
func (s *said) row() pairing.Row {
	r := pairing.Row{ID: s.ID, MadeUp: s.MadeUp, Organisation: s.Organisation, IsNameCut: s.isNameCut, Cells: map[changes.Column]string{}}
	if s.Name != "" {
		r.Title = s.Organisation + s.Name
	}
	content := []string{r.Title}
	for _, kind := range rowKinds {
		if s.body(kind) == nil {
			continue
		}
		record, _ := declaration.Record(s.body(kind))
		for _, fd := range fieldsOf(record) {
			path := string(kind) + "." + string(fd.Name())
			if record.Has(fd) && !slices.Contains(neverMerged, path) && fd.Name() != "name" {
				r.Cells[s.columnOf(path)] = cellOf(record, fd)
				content = append(content, r.Cells[s.columnOf(path)])
			}
		}
		for _, c := range declaration.Words(s.body(kind)) { // Namesakes may differ in nothing else.
			content = append(content, c.Value)
		}
	}
	r.Cells["name"], r.Content = s.Name, fingerprint(content...)
	return r
}

func (s *said) columnOf(path string) changes.Column {
	switch strings.TrimPrefix(path, string(s.kind())+".") {
	case "summary":
		return "summary"
	case "purpose_text", "purposes":
		return "purpose"
	}
	return changes.Column(path)
}

// cellOf stands for a field that m has. It is in hexadecimal, because cells are compared without case.
func cellOf(m protoreflect.Message, fd protoreflect.FieldDescriptor) string {
	only := m.New()
	only.Set(fd, m.Get(fd)) // It is only read, so the two may share the value.
	return hex.EncodeToString([]byte(fingerprint(string(encoded(only.Interface())))))
}

// matching pairs the rows of a file with records, in rounds.
type matching struct {
	says       []*said
	found      []*candidate    // of each row
	chosen     map[*Record]int // see choose
	listed     pairing.Census
	known      map[*said]pairing.Row
	hasNoIDs   bool // the rows' ids don't count
	isByNewest bool // a record is known by its newest revision, and not by its base
	hasNoKinds bool // a row may match a record of the other kind as it is
}

func newMatching(says []*said) *matching {
	m := &matching{says: says, found: make([]*candidate, len(says)), listed: pairing.NewCensus(), known: map[*said]pairing.Row{}}
	for _, s := range says {
		m.listed.Add(m.rowOf(s))
	}
	return m
}

func (m *matching) rowOf(s *said) pairing.Row {
	if _, ok := m.known[s]; !ok {
		m.known[s] = s.row()
	}
	return m.known[s]
}

// open returns the rows without a record that can be read as one kind, and their places.
func (m *matching) open(kind declaration.Kind) (rows []pairing.Row, places []int) {
	for j, s := range m.says {
		if m.found[j] == nil && (s.kind() == kind || m.hasNoKinds) {
			row := m.rowOf(s)
			if m.hasNoIDs {
				row.ID, row.MadeUp = "", true
			}
			rows, places = append(rows, row), append(places, j)
		}
	}
	return rows, places
}

// round offers the rows without a record to some steps, with the records that no row has. The kind
// of the first row goes first.
func (m *matching) round(records []*candidate, steps func(*pairing.Pairing)) {
	if len(m.says) == 0 {
		return
	}
	first := slices.Index(rowKinds, m.says[0].kind())
	for i := range rowKinds {
		m.roundOf(rowKinds[(first+i)%len(rowKinds)], records, steps)
	}
}

func (m *matching) roundOf(kind declaration.Kind, records []*candidate, steps func(*pairing.Pairing)) {
	isTaken := map[*candidate]bool{}
	for _, c := range m.found {
		isTaken[c] = true
	}
	new, places := m.open(kind)
	if len(new) == 0 {
		return
	}
	var old []pairing.Row
	records = slices.DeleteFunc(slices.Clone(records), func(c *candidate) bool { return isTaken[c] || c.kind() != kind })
	for _, c := range records {
		s := c.base
		if m.isByNewest && c.record.Body != nil {
			s = describe(c.record.Body)
			s.Bodies = append([]stored{{blindBody(c.record.Body)}}, c.base.Bodies[min(1, len(c.base.Bodies)):]...)
		}
		old = append(old, m.rowOf(s))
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

// isAlike reports whether two rows have a name or a text in common, or may have had before an erasure.
func isAlike(old, new pairing.Row) bool {
	return old.IsNameCut || slices.ContainsFunc([]changes.Column{"name", "summary", "purpose"}, func(column changes.Column) bool {
		return old.Cells[column] != "" && old.Cells[column] == new.Cells[column]
	})
}

func (c *comparison) pairSystems() error {
	var says []*said
	for _, p := range c.pairs {
		says = append(says, p.says)
	}
	m := newMatching(says)
	m.choose(c)
	o, err := c.origins()
	if err != nil {
		return err
	}

	all := slices.Concat(o.own, o.loose)
	m.byChoice(slices.Concat(all, o.chosen))
	m.hasNoIDs = c.isRenumbered(m, all)
	m.round(o.own, func(p *pairing.Pairing) { p.ByID(nil) })
	m.byContent(o.own)
	m.round(o.loose, func(p *pairing.Pairing) { p.ByID(isAlike) }) // Two spreadsheets may both have a row "A-1".
	m.byContent(o.loose)

	m.isByNewest = true // Somebody may have given a record its row's new name by hand.
	m.round(all, func(p *pairing.Pairing) { p.ByID(isAlike); p.ByContent(m.listed) })

	// A record that was imported without a column for its office names the city as a whole.
	city := describe(partyNamed(c.opt.Accountable)).Organisation
	for _, isByNewest := range []bool{false, true} {
		m.isByNewest = isByNewest
		m.round(all, func(p *pairing.Pairing) {
			p.ByKey(func(r pairing.Row) string { return r.Cells["name"] }, func(old, new pairing.Row) bool {
				return (old.MadeUp || new.MadeUp) && (old.Organisation == city || new.Organisation == city || !m.listed.Lists(old.Organisation) && isOnlyName(old, new))
			})
		})
	}

	for j, found := range m.found {
		c.pairs[j].candidate = found
	}
	c.unpairDeclined()
	c.addUnpaired(o)
	return nil
}

// isOnlyName reports whether two rows have no text by which they could be told apart.
func isOnlyName(old, new pairing.Row) bool {
	return old.Cells["summary"] == new.Cells["summary"] && old.Cells["purpose"] == new.Cells["purpose"]
}

// isRenumbered reports whether one of the file's ids has gone from its row to another.
func (c *comparison) isRenumbered(m *matching, records []*candidate) (is bool) {
	if !c.in.Mapping.Has(mapping.ID) {
		return false
	}
	areNumbers := !slices.ContainsFunc(c.pairs, func(p *pair) bool {
		_, err := strconv.Atoi(strings.TrimPrefix(p.system.ID, importer.Table+":"))
		return err != nil && !p.says.MadeUp
	})
	m.round(records, func(p *pairing.Pairing) { is = is || p.IsRenumbered(areNumbers) })
	return is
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
		case p.why == Private:
			c.note(p, p.why, nil)
			c.Rows = append(c.Rows, Row{Key: p.record.Key(), State: Missing, Line: p.system.Line, Sheet: p.system.Sheet, Name: p.name(), Subject: p.record.Statement.Subject})
		case p.why != "":
			c.note(p, p.why, nil)
		case p.system == nil:
			c.Rows = append(c.Rows, p.row(Missing))
		case c.isAsPublished(p):
			c.Unchanged++
		default:
			c.merge(p, c.scopeOf(p, p.candidate, p.record))
			for _, f := range slices.Sorted(maps.Keys(p.says.Unread)) {
				if p.trust == remembered && p.base.HasWords && p.base.Unread[f] != p.says.Unread[f] {
					p.keep(Unread, cmp.Or(pathOf(p.system, f), f.Path(), "words"))
					p.next.Unread = p.base.Unread // It is told until the cell is mended.
				}
			}
			c.noteKept(p)
			if p.drafts != nil || p.isBack {
				c.Rows = append(c.Rows, p.row(Changed))
			}
			c.addGone(p)
			if p.drafts == nil && p.gone == nil && !p.isBack {
				c.Differing += count(p.mayDiffer())
				c.Unchanged += count(!p.mayDiffer())
			}
		}
	}
	return nil
}

// isAsPublished reports whether a row says what it said the last time, and its records still say just that.
// Most rows do, and merging them would take most of an update's time.
func (c *comparison) isAsPublished(p *pair) bool {
	if p.entry == nil || p.trust != remembered || !p.base.HasWords || c.erasuresOf(p.record) > 0 {
		return false
	}
	for i, of := range p.entry.Said.Of {
		r := c.bySubject[of.Subject]
		if p.entry.Said.Bodies[i].Body != nil || r == nil || r.Statement.Revision != of.Number || len(r.Body.GetWithheld()) > 0 {
			return false
		}
	}
	return p.base.key() == p.says.key() && maps.Equal(p.base.Columns, p.says.Columns) && maps.Equal(p.base.Unread, p.says.Unread) &&
		isSameBodies(p.base, p.says, neverMerged)
}

// mayDiffer reports whether a cell that the record does not follow has changed, or may have. Only
// a card can tell a correction from a cell that has gone back to its first value.
func (p *pair) mayDiffer() bool {
	return p.offered != nil || p.trust != remembered && p.kept[Corrected] != nil ||
		slices.ContainsFunc([]Why{Omitted, Withheld, Unread, Needed, Shared}, func(why Why) bool { return p.kept[why] != nil })
}

// addGone adds a missing row for each assessment whose cell was emptied.
func (c *comparison) addGone(p *pair) {
	for _, r := range p.gone {
		c.Rows = append(c.Rows, Row{Key: r.Key(), State: Missing, Line: p.system.Line, Sheet: p.system.Sheet,
			Name: p.name(), Subject: r.Statement.Subject, Follows: true})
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
	var lines []importer.Line
	for _, s := range all {
		if !isUsed[line{s.Sheet, s.Line}] {
			s.Row = 0 // It counts the hidden rows too.
			says = append(says, c.saidBy(s, c.in.Mapping))
			lines = append(lines, importer.Line{Sheet: s.Sheet, Number: s.Line})
		}
	}
	m := newMatching(says)
	m.hasNoKinds = true
	m.round(lacking, func(p *pairing.Pairing) { p.ByID(nil) })
	m.byContent(lacking)
	for _, p := range c.pairs {
		if at := slices.Index(m.found, p.candidate); p.system == nil && at >= 0 {
			p.why = Unseen
			c.isUnseenRow[lines[at]] = true
		}
	}
	return err
}

// line is where a row stands.
type line struct {
	sheet  string
	number int
}
