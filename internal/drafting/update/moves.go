package update

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"slices"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/drafting/shorthand"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// This file finds the differences among the rows of a table of places.

// move is a row that is new, changed or missing. old or new may be nil.
type move struct {
	old, new *spot
	key      string
	fields   []protoreflect.FieldDescriptor // of the site, that the row changes
	isMade   bool                           // the record has its site already
	isUnseen bool                           // its row was left out
}

// isCompared reports whether a pair's places can be held against each other.
func (p *pair) isCompared() bool {
	return p.candidate == nil || p.stands() && p.why == "" && !declaration.WithholdsSites(p.record.Body)
}

func (c *comparison) compareLists() error {
	if err := c.marking.maskRows(); err != nil {
		return err
	}
	var old, new, held []*spot
	for _, p := range c.pairs {
		if !p.isCompared() {
			c.noteUncompared(p)
			continue
		}
		if p.candidate != nil {
			if err := c.load(p); err != nil {
				return err
			}
		}
		for i, s := range p.old {
			if c.heldPlaces[oldPlace{p.record.Key(), i}] {
				s.other, held = s, append(held, s) // So it finds no partner.
			}
		}
		joinRows(p)
		old, new = append(old, p.old...), append(new, p.new...)
	}
	// A camera that is retired or gets another owner goes from one system to another.
	joinBy(old, new, func(s *spot) string { return s.key })
	for _, p := range c.pairs {
		if p.isCompared() {
			joinPlaces(p.old, p.new)
		}
	}
	joinPlaces(old, new)
	for _, p := range c.pairs {
		if p.isCompared() {
			joinPlaces(p.spare, slices.DeleteFunc(slices.Clone(p.new), func(s *spot) bool { return s.other == nil && s.isInRecord() }))
		}
	}
	for _, s := range held {
		s.other = nil
	}
	c.marking.maskPairedRows(new)
	c.Rows = slices.Grow(c.Rows, len(unjoined(new))) // A row is large, and a first import has one for each place.
	for _, s := range new {
		c.compareRow(s)
	}
	if err := c.findMissing(unjoined(old)); err != nil {
		return err
	}
	for _, p := range c.pairs {
		if p.candidate != nil && p.stands() && p.why == "" {
			c.compareList(p)
		}
	}
	return c.marking.maskNewLists()
}

func (c *comparison) noteUncompared(p *pair) {
	switch {
	case c.isInert(p):
	case p.why != "":
		c.note(p, p.why, nil)
	case p.trust != remembered || !isSamePlaces(p.base.Places, p.new):
		c.note(p, Withheld, []string{"deployment.sites"})
	default:
		c.Unchanged += len(p.new)
	}
}

func isSamePlaces(old []savedPlace, new []*spot) bool {
	surplus := map[string]int{}
	for _, s := range old {
		surplus[fmt.Sprint(s.Devices, " ", string(s.Site))]++
	}
	return len(old) == len(new) && !slices.ContainsFunc(new, func(s *spot) bool {
		key := fmt.Sprint(s.devices, " ", s.key)
		surplus[key]--
		return surplus[key] < 0
	})
}

// isInRecord reports whether the record has as many devices at a row's site as the file has. That
// is so if somebody has made the row's change by hand, or from another folder.
func (s *spot) isInRecord() bool {
	return s.of.candidate != nil && s.key != "" && s.of.devices[s.key] == 0
}

// hasLeft reports whether the record lacks an old row's site, or has just the file's devices there.
func (s *spot) hasLeft() bool { return s.at < 0 || s.of.devices[s.of.keys[s.at]] == 0 }

// isUnreadable reports whether a row has coordinates that were not understood, and no label.
func (s *spot) isUnreadable() bool {
	point := s.site.ProtoReflect().Descriptor().Fields().ByName("point")
	return s.key == "" && s.place.Silent.Has(point) && !s.place.Blank.Has(point)
}

// rowOf returns a place of the file as a new row.
func (c *comparison) rowOf(s *spot) Row {
	row := Row{Key: c.keyOfLine(s.place), State: New, Line: s.place.Line, Sheet: s.place.Sheet, Index: s.place.Row,
		IsPlace: true, Name: siteName(s.place.Site), List: s.of.name()}
	if s.place.Sheet != "" && len(c.in.Table.Sheets) > 1 {
		row.Key += fmt.Sprintf("-%.3x", sha256.Sum256([]byte(s.place.Sheet)))
	}
	if s.of.candidate != nil {
		row.Subject = s.of.record.Statement.Subject
	}
	return row
}

// compareRow adds the difference that a row of the file makes, if it makes one.
func (c *comparison) compareRow(s *spot) {
	row := c.rowOf(s)
	m := &move{old: s.other, new: s, key: row.Key}
	isInRecord := s.isInRecord()
	if old := m.old; old != nil && old.at < 0 && old.key != "" && old.of.trust == remembered && !isInRecord {
		m.old, s.isStruck = nil, true
	}
	switch old := m.old; {
	case old == nil && isInRecord, old != nil && isRereadOf(s, old):
		c.Unchanged++
		return
	case old == nil && s.isUnreadable() && len(unjoined(s.of.old)) > 0:
		return // It is one of the rows that seem to be missing.
	case old == nil:
		c.marking.holdPlace(m)
	default:
		c.noteUnreadPoint(s, row)
		row.State, row.Cells = Changed, c.changedCells(s, old)
		m.fields = differing(s, old)
		isAsBefore := m.fields == nil && old.of == s.of
		m.isMade = isAsBefore || isInRecord && old.hasLeft() || old.of == s.of && m.changesNothing()
		c.marking.holdPlace(m)
		if m.isMade && row.Cells == nil {
			c.Unchanged++
			if isAsBefore && !isInRecord && s.key != "" && !m.agrees() {
				s.of.isCorrected = true
			}
			return
		}
		if !m.isMade {
			c.describe(m, &row)
		}
	}
	c.moves, c.Rows = append(c.moves, m), append(c.Rows, row)
}

// noteUnreadPoint tells of a published point whose cells can no longer be read. It stays until they are corrected.
func (c *comparison) noteUnreadPoint(s *spot, row Row) {
	point := s.site.ProtoReflect().Descriptor().Fields().ByName("point")
	isUnread := s.place.Silent.Has(point) && !s.place.Blank.Has(point)
	hasColumn := slices.ContainsFunc(c.used, func(column usedColumn) bool { return mapping.IsCoordinate(column.to) })
	if isUnread && s.other.site.Point != nil && s.site.Point == nil && hasColumn {
		c.Notes = append(c.Notes, Note{Key: row.Key, Why: Unread, Line: row.Line, Sheet: row.Sheet, Name: row.Name, Subject: row.Subject,
			Fields: []string{sitesPath + ".point"}, IsUnsettled: true})
	}
}

// agrees reports whether the record has the row's site, and says nothing else of it than the row.
func (m *move) agrees() bool {
	if m.old.at < 0 {
		return false
	}
	ours, file := blind(m.old.of.sites[m.old.at]).ProtoReflect(), m.new.site.ProtoReflect()
	return !slices.ContainsFunc(fieldsOf(ours), func(fd protoreflect.FieldDescriptor) bool {
		return ours.Has(fd) && file.Has(fd) && !isSameField(ours, file, fd)
	})
}

// isCorrected reports whether the record lacks the old row's site, or something that the row said of it.
func (m *move) isCorrected() bool {
	if m.old.at < 0 {
		return m.old.key != ""
	}
	ours, was := blind(m.old.of.sites[m.old.at]).ProtoReflect(), m.old.site.ProtoReflect()
	return slices.ContainsFunc(fieldsOf(was), func(fd protoreflect.FieldDescriptor) bool {
		return fd.Name() != "units" && was.Has(fd) && !isSameField(ours, was, fd)
	})
}

// before returns the record's site with the devices of the old row alone, or nil.
func (m *move) before() *declarationv1.Site {
	if m.old == nil || m.old.at < 0 {
		return nil
	}
	s := proto.CloneOf(m.old.of.sites[m.old.at])
	if m.old.of.rows[m.old.at] > 1 {
		s.Units = new(m.old.devices)
	}
	return s
}

// after returns the site of the new row, with what somebody has added to that of the old one.
func (m *move) after() *declarationv1.Site {
	s := m.before()
	file := proto.CloneOf(m.new.place.Site)
	if units := file.ProtoReflect().Descriptor().Fields().ByName("units"); m.new.devices != 1 || !m.new.place.Silent.Has(units) {
		file.Units = new(m.new.devices)
	}
	if s == nil {
		return file
	}
	for _, fd := range m.fields {
		copyField(s.ProtoReflect(), file.ProtoReflect(), fd)
	}
	return s
}

func (m *move) changesNothing() bool { return m.old.at >= 0 && proto.Equal(m.before(), m.after()) }

// changedCells returns the cells about the whole system that differ between two rows. Where a
// column is hidden, the new row takes the fingerprint of the old one.
func (c *comparison) changedCells(new, old *spot) (out []Cell) {
	if old.shared == "" || old.shared == new.shared {
		return nil
	}
	for i, column := range c.trace.Shared {
		at := slices.Index(old.of.base.Shared, column.To) * fingerprintSize
		switch {
		case at < 0 || at+fingerprintSize > len(old.shared) || old.shared[at:at+fingerprintSize] == fingerprint(new.place.Shared[i]):
		case old.shared[at:at+fingerprintSize] == anyCell && new.place.Shared[i] != "":
		case new.place.Shared[i] == "" && c.isUnreadable(c.in.Table.Column(column.Head), new.place.Row):
			new.shared = new.shared[:i*fingerprintSize] + old.shared[at:at+fingerprintSize] + new.shared[(i+1)*fingerprintSize:]
		default:
			out = append(out, Cell{column.Head, new.place.Shared[i]})
		}
	}
	return out
}

// describe says in a row what a move changes of its site.
func (c *comparison) describe(m *move, row *Row) {
	before := m.before()
	if row.Overrides = before == nil && m.old.key != ""; before == nil {
		return
	}
	ours, base := blind(before).ProtoReflect(), m.old.site.ProtoReflect()
	for _, fd := range m.fields {
		row.Fields = append(row.Fields, "deployment.sites."+string(fd.Name()))
		row.Overrides = row.Overrides || fd.Name() != "units" && !isSameField(ours, base, fd)
	}
	record := m.old.of.record
	only := func(s *declarationv1.Site) *declarationv1.Body {
		dep := &declarationv1.Deployment{Name: record.Body.GetDeployment().GetName(), Sites: []*declarationv1.Site{s}}
		return &declarationv1.Body{Language: record.Body.Language, Record: &declarationv1.Body_Deployment{Deployment: dep}}
	}
	s := &declaration.Statement{Subject: record.Statement.Subject, Operation: declaration.Amend, Provenance: record.Statement.Provenance}
	row.Changes = changes.Explain(s, only(m.after()), changes.Alone{Old: only(before)})
}

// siteName names a site for people.
func siteName(s *declarationv1.Site) string {
	position := ""
	if p := cmp.Or(s.GetPoint(), append(s.GetArea().GetCorners(), nil)[0]); p != nil {
		position = shorthand.Degrees(p.GetLatitudeE7()) + ", " + shorthand.Degrees(p.GetLongitudeE7())
	}
	return cmp.Or(s.GetLabel(), s.GetId(), position, "?")
}

// findMissing adds the old rows that the file lacks.
func (c *comparison) findMissing(gone []*spot) error {
	gone = slices.DeleteFunc(gone, func(s *spot) bool { return s.key != "" && s.hasLeft() })
	if len(gone) == 0 {
		return nil
	}
	all, err := c.leftOut()
	isUsed, isUnreadable := map[line]bool{}, map[*pair]bool{}
	for _, left := range c.Report.Left {
		isUsed[line{left.Sheet, left.Line}] = isPrivateLine(left) // A place that has turned private is missing.
	}
	for _, p := range c.pairs {
		for _, s := range p.new {
			isUsed[line{s.place.Sheet, s.place.Line}] = true
			isUnreadable[p] = isUnreadable[p] || s.other == nil && s.isUnreadable()
		}
	}
	var left []*spot
	for _, system := range all {
		left = append(left, slices.DeleteFunc(c.spotsOf(system, nil), func(s *spot) bool { return isUsed[line{s.place.Sheet, s.place.Line}] })...)
	}
	joinBy(gone, left, func(s *spot) string { return fmt.Sprint(s.devices, " ", s.key) })
	joinPlaces(gone, left)
	numbers := map[string]int{}
	for _, s := range gone {
		m := &move{old: s, isUnseen: s.other != nil || isUnreadable[s.of]}
		m.key = fmt.Sprintf("%s/%.4x", s.of.record.Key(), sha256.Sum256([]byte(s.key)))
		if numbers[m.key]++; numbers[m.key] > 1 {
			m.key += fmt.Sprint("-", numbers[m.key])
		}
		c.moves = append(c.moves, m)
		subject, name := s.of.record.Statement.Subject, siteName(m.before())
		switch {
		case !m.isUnseen:
			c.Rows = append(c.Rows, Row{Key: m.key, State: Missing, IsPlace: true, Name: name, List: s.of.name(), Subject: subject})
		case s.other != nil:
			c.isUnseenRow[importer.Line{Sheet: s.other.place.Sheet, Number: s.other.place.Line}] = true
			c.Notes = append(c.Notes, Note{Key: m.key, Why: Unseen, Line: s.other.place.Line, Sheet: s.other.place.Sheet, Name: name, Subject: subject})
		default:
			c.Notes = append(c.Notes, Note{Key: m.key, Why: Unseen, Name: name, Subject: subject})
		}
	}
	return err
}

// compareList adds what the file says of a system as a whole.
func (c *comparison) compareList(p *pair) {
	if p.system != nil {
		c.mergeList(p, func(m *move) bool { return m.isUnseen })
		if p.isCorrected && !p.hasLost(labelFields...) {
			p.keep(Corrected, "deployment.sites")
		}
		c.marking.noteOmissions(p)
		c.noteKept(p)
		c.addGone(p)
		return
	}
	// Its rows have all gone to other systems, or it has no places that could be asked about.
	if !slices.ContainsFunc(c.moves, func(m *move) bool { return m.new == nil && m.old.of == p }) && len(p.spare) == 0 {
		p.isAsked = true
		c.Rows = append(c.Rows, p.row(Missing))
	}
}

// mergeList merges what the rows of a list say together. While a row stays that the file does not
// show, the system keeps what that row may have said.
func (c *comparison) mergeList(p *pair, stays func(*move) bool) {
	sc := c.scopeOf(p, p.candidate, p.record)
	for _, m := range c.moves {
		sc.onlyAdds = sc.onlyAdds || m.new == nil && m.old.of == p && stays(m)
		sc.isTouched = sc.isTouched || m.new != nil && m.new.of == p
	}
	if sc.onlyAdds { // That row may be the first that began, or the last that ends.
		was, is := p.record.Body.GetDeployment(), p.system.Drafts[0].Body.GetDeployment()
		if was.StartsOn != nil && is.GetStartsOn() > was.GetStartsOn() {
			sc.ignored = append(sc.ignored, "deployment.starts_on")
		}
		if is.GetEndsOn() < was.GetEndsOn() || was.EndsOn == nil {
			sc.ignored = append(sc.ignored, "deployment.ends_on")
		}
	}
	c.merge(p, sc)
	if sc.onlyAdds && !sc.isTouched {
		p.drafts, p.effects = nil, effects{}
		p.next.Bodies, p.next.Columns = p.base.Bodies, p.base.Columns
		if p.trust != remembered { // The next update compares these cells with the record itself.
			p.next.Bodies = nil
		}
	}
}

// keyOfLine returns the key of a new place. It changes with the row's cells, so that a yes to a line
// does not cover another row that comes to stand there.
func (c *comparison) keyOfLine(place *importer.Place) string {
	cells := sha256.New()
	for _, text := range c.in.Table.Rows[place.Row-1].All() {
		cells.Write([]byte(text))
	}
	return fmt.Sprintf("line/%d-%.2x", place.Line, cells.Sum(nil))
}
