package update

import (
	"cmp"
	"slices"
	"strings"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/ground/lazy"
	"github.com/cityproof/cityproof/internal/register/cell"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/table"
)

// This file merges a table's own words, cell by cell.

type cells = []declaration.Cell

func blindCell(c declaration.Cell) declaration.Cell {
	return declaration.Cell{Head: fingerprint(table.Key(c.Head)), Meaning: c.Meaning, Value: fingerprint(strings.Fields(c.Value)...)}
}

func blindWords(b *declarationv1.Body) cells {
	all := declaration.Words(b)
	for i, c := range all {
		all[i] = blindCell(c)
	}
	return all
}

func piecesOf(all cells) (out []*declarationv1.Cell) {
	for _, c := range all {
		out = append(out, c.Pieces()...)
	}
	return out
}

// blindBody is like blind, but the cells keep their meanings.
func blindBody(b *declarationv1.Body) *declarationv1.Body {
	out := blind(b)
	out.Words = piecesOf(blindWords(b))
	return out
}

// wordMark identifies a blinded cell of one row.
func wordMark(b *declarationv1.Body, c declaration.Cell) string {
	return fingerprint(importer.RowID(b), c.Head, c.Value)
}

// fieldOf returns the field of a body's record in which a cell's codes are, and its path. A cell
// without codes has no field.
func fieldOf(b *declarationv1.Body, c declaration.Cell) (protoreflect.FieldDescriptor, string) {
	steps := strings.Split(c.Path(b), ".")
	if len(steps) < 2 {
		return nil, "words"
	}
	return c.Field(b), steps[0] + "." + steps[1]
}

func recordIn(b *declarationv1.Body) protoreflect.Message {
	record, _ := declaration.Record(b)
	return record
}

// filledIn says for the blinded head of each column in use whether a row fills it. It lacks those that can't be read.
func (c *comparison) filledIn(s *importer.System) map[string]bool {
	out, detailed := map[string]bool{}, map[string]bool{}
	for _, summed := range declaration.Words(s.Drafts[0].Body, declaration.DetailsMeaning) {
		detailed[blindCell(summed).Head] = true
	}
	for _, column := range c.used {
		if c.isUnreadable(column.index, s.Row*count(!c.isPlaces)) {
			continue
		}
		out[column.head] = c.isPlaces && s.Cells[column.to] != importer.Empty || detailed[column.head] || cell.Said(c.cellOf(s, column))
	}
	return out
}

// isUnreadable reports whether a cell reads as empty only because its column is hidden, or because it has an error
// value. row counts from 1, and 0 stands for any.
func (c *comparison) isUnreadable(col, row int) bool {
	t := c.in.Table
	return t.Columns[col].Hidden && !c.in.Mapping.Hidden || slices.ContainsFunc(t.Errors, func(e table.CellError) bool {
		return e.Column == col && (row == 0 || e.Line == t.Rows[row-1].Line && e.Sheet == t.Rows[row-1].Sheet)
	})
}

// usedColumn is a column that is published, with its blinded head.
type usedColumn struct {
	head, title string
	to          mapping.Field
	index       int
	isShown     bool // see mapping.Column.IsShown
}

// isShown reports whether a blinded cell is published because its register shows it. Earlier
// releases left all such cells out, so a record that has none is only offered them.
func (c *comparison) isShown(blinded declaration.Cell) bool {
	return slices.ContainsFunc(c.used, func(column usedColumn) bool { return column.isShown && column.head == blinded.Head })
}

func (c *comparison) cellOf(s *importer.System, column usedColumn) string {
	if c.isPlaces || s.Row == 0 {
		return ""
	}
	return c.in.Table.Rows[s.Row-1].Cell(column.index)
}

// counterpart returns the place of the blinded cell that comes from the same column as c, or -1.
// That column may have had another head.
func (m *merger) counterpart(all cells, c declaration.Cell) int {
	if i := slices.IndexFunc(all, func(o declaration.Cell) bool { return o.Head == c.Head }); i >= 0 {
		return i
	}
	return slices.IndexFunc(all, func(o declaration.Cell) bool {
		_, isThere := m.filled[o.Head]
		return !isThere && o.Meaning == c.Meaning && (o.Value == c.Value || m.columns[mapping.Field(c.Meaning)] == 1)
	})
}

// rebase improves a base that is a first revision. A correction removes its cell, so the words that
// the record has now, and their codes, are what the table said last. The words of a plain import
// were said too, even if they were corrected away before the first signature.
func (m *merger) rebase(base, file, ours *declarationv1.Body) *declarationv1.Body {
	if m.trust == remembered || base == nil {
		return base
	}
	base = proto.CloneOf(base)
	was, says := declaration.Words(base), blindWords(file)
	take := func(c declaration.Cell, from *declarationv1.Body, withCodes bool) {
		if fd, _ := fieldOf(from, c); withCodes && fd != nil && fd.Name() != "parties" && !slices.Contains(was, c) { // Many columns name parties.
			copyField(recordIn(base), blindMessage(recordIn(from)), fd)
		}
		was = append(slices.DeleteFunc(was, func(o declaration.Cell) bool { return o.Head == c.Head }), c)
	}
	for _, c := range blindWords(ours) {
		take(c, ours, !slices.Contains(says, c))
	}
	for _, c := range says {
		if !m.isEarlier && m.imported[wordMark(file, c)] && m.counterpart(was, c) < 0 {
			take(c, file, true)
		}
	}
	base.Words = piecesOf(was)
	return base
}

// words merges the cells once the codes are merged, and returns those of the next base. mayAdd
// reports whether the record may be offered a cell that it lacks.
func (m *merger) words(base, file, ours *declarationv1.Body, mayAdd func(declaration.Cell) bool) (next cells) {
	was, has, out := declaration.Words(base), blindWords(ours), declaration.Words(ours)
	recoded := slices.Clone(m.changed)
	lacksShown := !slices.ContainsFunc(has, m.isShown)
	for _, c := range declaration.Words(file) {
		says := blindCell(c)
		fd, path := fieldOf(ours, c)
		var before, published declaration.Cell
		if i := m.counterpart(was, says); i >= 0 {
			before, was[i] = was[i], before
		}
		at := m.counterpart(has, says)
		if at >= 0 {
			published, has[at] = has[at], published
		}
		mayBeOld := m.isEarlier && before.Value == "" && at < 0 && !slices.Contains(recoded, path) || lacksShown && m.isShown(says)
		isOld := before.Value == says.Value && before.Meaning == c.Meaning || mayBeOld
		switch {
		case published.Value == says.Value && published.Meaning == c.Meaning:
		case m.omitted.holdsCell(path, says, published):
			m.keep(Omitted, path)
		case isOld && at >= 0:
			m.keep(Corrected, path)
		case isOld && c.IsWithheld(ours):
		case c.IsWithheld(ours):
			m.keep(Withheld, path)
			says = before
		case isOld && !mayAdd(c):
			m.keep(Corrected, path)
		case isOld && !m.addsWords:
			m.offered = append(m.offered, Cell{c.Head, c.Value})
		default:
			isCoded := m.isOwn && !isOld && fd != nil && recordIn(ours).Has(fd) && !recordIn(file).Has(fd) // by a completion
			if at < 0 {
				at, out = len(out), append(out, c)
			} else if isCoded && fd.Name() == "retention" {
				follows, isOutdated := followNumbers(ours.GetDataUse().GetRetention(), out[at].Value, c.Value)
				if isOutdated {
					m.keep(Unread, path)
					says = before
					break
				}
				isCoded = !follows
			}
			out[at], m.overrides = c, m.overrides || !isOld && before.Value != published.Value
			m.isCitys = m.isCitys || !isOld
			m.change(path)
			if isCoded {
				m.keep(Coded, path)
			}
		}
		next = append(next, says)
	}
	for i, c := range has {
		if _, path := fieldOf(ours, c); c.Value != "" && m.isSuperseded(c, path, slices.Contains(was, c), recoded) {
			out[i].Value = ""
			m.change(path)
			if !m.filled[c.Head] {
				m.empty(c.Head)
			}
		}
	}
	ours.Words = piecesOf(out)
	return append(next, slices.DeleteFunc(was, func(c declaration.Cell) bool {
		_, isThere := m.filled[c.Head]
		return isThere && !m.onlyAdds
	})...)
}

var digits = lazy.Regexp(`[0-9]+`)

// followNumbers gives a period that a person has read out of words their new number, if nothing else in
// them has changed. Otherwise it reports whether they have other numbers now, which may contradict it.
func followNumbers(periods []*declarationv1.Retention, was, is string) (follows, isOutdated bool) {
	old, now := digits.FindAllString(was, -1), digits.FindAllString(is, -1)
	if len(old) == 1 && len(now) == 1 && len(periods) == 1 && strings.Replace(was, old[0], now[0], 1) == is &&
		slices.Equal(digits.FindAllString(periods[0].GetDuration(), -1), old) {
		periods[0].Duration = new(strings.Replace(periods[0].GetDuration(), old[0], now[0], 1))
		return true, false
	}
	return false, !slices.Equal(old, now)
}

// isSuperseded reports whether a published cell, of which the file has no words, was emptied or gives way to codes
// that say all. Otherwise it notes why the cell stays.
func (m *merger) isSuperseded(c declaration.Cell, path string, wasSaid bool, recoded []string) bool {
	isFilled, isThere := m.filled[c.Head]
	switch {
	case isThere && (m.omitted.paths[path] || m.omitted.heads[c.Head]):
		m.keep(Omitted, path)
	case isThere && wasSaid && !m.onlyAdds, m.cells[mapping.Field(c.Meaning)] == importer.Filled && slices.Contains(recoded, path):
		return true
	case isFilled:
		m.keep(Corrected, path)
	case isThere: // Somebody has kept it when its cell was emptied, or a row stays that may say it.
	default:
		m.keep(Dropped, path)
	}
	return false
}

// mayAdd reports whether a record lacks a cell only because its release or its node kept no words:
// nobody has corrected the field, removed the cell or erased a revision.
func (c *comparison) mayAdd(r *Record, base *declarationv1.Body, word declaration.Cell) bool {
	first, isShown := r.Body, c.isShown(blindCell(word))
	isLike := func(o declaration.Cell) bool { return o.Meaning == word.Meaning && (!isShown || o.Head == word.Head) }
	for n := r.Statement.Revision; n > 1; n-- {
		var err error
		_, first, err = c.revision(r, n-1)
		if c.err = cmp.Or(c.err, err); first == nil || slices.ContainsFunc(declaration.Words(first), isLike) {
			return false
		}
	}
	if isShown {
		return true
	}
	fd, _ := fieldOf(r.Body, word)
	if len(first.GetWords()) > 0 || fd == nil {
		return len(first.GetWords()) == 0
	}
	ours := blindMessage(recordIn(r.Body))
	was := ours.New()
	if base != nil {
		was = recordIn(base)
	}
	isCompleted := isSameField(recordIn(first), recordIn(r.Body), fd) && (!was.Has(fd) || includes(ours.Get(fd), was.Get(fd)))
	return isCompleted || isSameField(ours, was, fd)
}

func newUsedColumn(column mapping.Column, index int) usedColumn {
	return usedColumn{fingerprint(table.Key(column.PublicHead())), column.Head, column.To, index, column.IsShown()}
}
