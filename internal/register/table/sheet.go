package table

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
)

// A sheet is a grid of cells as a container holds it, before its header is known.
type sheet struct {
	name          string
	hidden        bool
	rows          []Row // the filled ones, by rising line
	left          []Left
	hiddenColumns [sheetColumns]bool
	merges        []merge
	errors        []CellError
	links         []Link
	comments      []cellPlace
	paint         sheetPaint

	// These lead from a cell of the table back to its paint.
	isTurned    bool
	keptColumns []int // what each column was before dropIdleColumns, if that has dropped any
	places      []int // each column's index in the table, or -1 if it is hidden; join sets it

	// arrange sets these, and leaves only the table's rows in rows.
	headerRow int
	columns   []Column
	keys      []string // of the heads that are filled, sorted
	known     int
}

// A merge is a range of merged cells. Lines count from 1 and columns from 0; both ends are in it.
type merge struct{ top, bottom, first, last int }

// A cellPlace is a line, from 1, and a column, from 0.
type cellPlace struct{ line, col int }

// add ends a line with the cells that p has collected.
func (s *sheet) add(p *packer, line int, hidden bool) {
	p.countLine()
	if cells := p.pack(); cells != "" {
		s.rows = append(s.rows, Row{Line: line, Sheet: s.name, cells: cells, hidden: hidden})
	} else {
		s.left = append(s.left, Left{Line: line, Sheet: s.name, Why: Empty})
	}
}

func (s *sheet) addComment(p *packer, line, col int) {
	if p.spend(recordSize) {
		s.comments = append(s.comments, cellPlace{line, col})
	}
}

func (s *sheet) leave(r Row, why Why) {
	s.left = append(s.left, Left{Line: r.Line, Sheet: s.name, Why: why, Text: r.summary()})
}

// fillMerges copies the first cell of each merged range into the others. A line that has no cell of
// its own stays empty: it is the lower half of a tall row, not a second row. A hidden cell is copied only
// if hidden ones are read.
func (s *sheet) fillMerges(p *packer, readsHidden bool) {
	slices.SortStableFunc(s.merges, func(a, b merge) int { return cmp.Compare(a.top, b.top) })
	type open struct {
		merge
		text  string
		paint paint
	}
	var active []open
	next := 0
	for i := 0; i < len(s.rows) && p.err == nil; i++ {
		r := &s.rows[i]
		active = slices.DeleteFunc(active, func(o open) bool { return o.bottom < r.Line })
		for ; next < len(s.merges) && s.merges[next].top <= r.Line; next++ {
			m := s.merges[next]
			isRead := readsHidden || !r.hidden && !s.hiddenColumns[m.first]
			if m.top == r.Line && r.Cell(m.first) != "" && isRead {
				active = append(active, open{m, r.Cell(m.first), s.paint.at(m.top, m.first)})
			}
		}
		if len(active) == 0 {
			continue
		}
		p.spent -= len(r.cells) // they were counted when they were read
		for _, o := range active {
			for col := o.first; col <= o.last && p.err == nil; col++ {
				p.putString(col, o.text)
			}
			if !s.paint.isPlain() {
				s.paint.merged.addCells(p, o.first, o.last, o.paint)
			}
		}
		s.paint.merged.endLines(p, r.Line, r.Line, rowStyle{})
		for col, text := range r.All() {
			p.putString(col, text)
		}
		r.cells = p.pack()
	}
}

// arrange finds the header, and moves every line that is no row to left. A sheet without a header
// ends with no columns and no rows.
func (s *sheet) arrange(opt Options) {
	if !opt.Hidden {
		s.rows = slices.DeleteFunc(s.rows, func(r Row) bool {
			if r.hidden {
				s.leave(r, HiddenRow)
			}
			return r.hidden
		})
	}
	h := findHeader(s.rows, opt)
	if h < 0 {
		s.rows = nil
		return
	}
	h, heads := s.joinHeader(h, opt)
	header := s.rows[h]
	s.headerRow = header.Line
	above := s.rows[:h]
	for _, r := range above {
		s.leave(r, Title)
	}
	s.rows = s.rows[h+1:]
	s.dropTranslation(opt)
	units := s.takeUnits(header, opt)
	s.dropNonRows(header, above, units)

	width := len(heads)
	for _, r := range s.rows {
		width = max(width, r.width())
	}
	s.columns = make([]Column, width)
	for i := range s.columns {
		c := &s.columns[i]
		c.Hidden = s.hiddenColumns[i]
		c.Unit = oneLine(units.Cell(i))
		if i < len(heads) && heads[i] != "" {
			c.Head = heads[i]
			s.keys = append(s.keys, Key(c.Head))
			if opt.knows(c.Head) {
				s.known++
			}
		}
	}
	if len(above) > 0 {
		nameGroups(s.columns, above[len(above)-1])
	}
	slices.Sort(s.keys)
	nameColumns(s.columns)
}

func (s *sheet) reading() string {
	var heads []string
	for _, c := range s.columns {
		heads = append(heads, c.Head)
	}
	return clip(strings.Join(heads, ", "))
}

// fromSheet makes the table of a container that has one grid and no names.
func fromSheet(s *sheet, opt Options) (*Table, error) {
	if len(s.rows) == 0 {
		return nil, errEmpty
	}
	if opt.Turned {
		if err := s.turnAsTold(&packer{}); err != nil {
			return nil, err
		}
	}
	if err := s.dropIdleColumns(opt); err != nil {
		return nil, err
	}
	s.arrange(opt)
	return join([]*sheet{s}, opt)
}

// fromSheets makes the table of a workbook.
func fromSheets(container string, sheets []*sheet, p *packer, opt Options) (*Table, error) {
	if !slices.ContainsFunc(sheets, func(s *sheet) bool { return len(s.rows) > 0 }) {
		return nil, errEmpty
	}
	var turned []string
	for _, s := range sheets {
		s.fillMerges(p, opt.Hidden)
		how := opt
		if s.turn(p, opt) {
			if how.HeaderRow = 1; !s.hidden || opt.Hidden {
				turned = append(turned, s.name)
			}
		} else if opt.Turned && len(s.rows) > 0 && (opt.Sheet == "" || strings.Contains(opt.Sheet, s.name)) {
			if err := s.turnAsTold(p); err != nil {
				return nil, err
			}
		}
		if p.err != nil {
			return nil, p.err
		}
		if err := s.dropIdleColumns(how); err != nil {
			return nil, fmt.Errorf("sheet %q: %w", clip(s.name), err)
		}
		s.arrange(how)
	}
	opt.Sheet = cmp.Or(opt.Sheet, strings.Join(turned, "/"))
	choose := findSheets
	if opt.Sheet != "" {
		choose = namedSheets
	}
	used, err := choose(sheets, opt)
	if err != nil {
		return nil, err
	}
	if opt.WithAlikeSheets {
		used = append(used, alikeSheets(used, sheets)...)
	}
	var list []Sheet
	for _, s := range sheets {
		list = append(list, Sheet{s.name, len(s.rows), s.hidden, slices.Contains(used, s)})
	}
	t, err := join(used, opt)
	if err != nil {
		return nil, err
	}
	t.setLooks(used)
	t.Container = container
	t.Sheets = list
	for _, s := range alikeSheets(used, sheets) {
		if alike, err := join([]*sheet{s}, opt); err == nil { // A sheet that can't be read names no row.
			t.LeftOfAlikeSheets = append(t.LeftOfAlikeSheets, alike.Left...)
		}
	}
	return t, nil
}

// alikeSheets returns the further sheets of Options.WithAlikeSheets.
func alikeSheets(used, all []*sheet) []*sheet {
	return slices.DeleteFunc(slices.Clone(all), func(s *sheet) bool {
		if slices.Contains(used, s) || s.columns == nil {
			return true
		}
		shared := slices.DeleteFunc(slices.Clone(used[0].keys), func(key string) bool { return !slices.Contains(s.keys, key) })
		return 2*len(shared) < len(used[0].keys)
	})
}

// turnAsTold exchanges the rows and columns of a sheet for Options.Turned.
func (s *sheet) turnAsTold(p *packer) error {
	if !s.turn(p, Options{Sideways: slices.Clone[[]string]}) {
		return fmt.Errorf("a table of more than %d lines can't be turned", MaxColumns)
	}
	return p.err
}

// turn exchanges the rows and columns of a sheet that Options.Sideways knows, and reports that.
func (s *sheet) turn(p *packer, opt Options) bool {
	if opt.Sideways == nil || len(s.rows) == 0 || s.rows[len(s.rows)-1].Line > MaxColumns {
		return false
	}
	var titles []string
	width := 0
	for _, r := range s.rows {
		titles, width = append(titles, r.Cell(0)), max(width, r.width())
	}
	heads := opt.Sideways(titles)
	if heads == nil {
		return false
	}
	old := *s
	*s = sheet{name: s.name, hidden: s.hidden, errors: s.errors, links: s.links, paint: s.paint, isTurned: true}
	for i, r := range old.rows {
		p.spent -= len(r.cells) // they were counted when they were read
		p.add(r.Line-1, []byte(heads[i]))
		s.hiddenColumns[r.Line-1] = r.hidden
	}
	s.add(p, 1, false)
	for col := 1; col < width; col++ {
		for _, r := range old.rows {
			p.add(r.Line-1, []byte(r.Cell(col)))
		}
		s.add(p, col+1, old.hiddenColumns[col])
	}
	for _, cells := range [][]CellError{s.errors, s.links} {
		for i, c := range cells {
			cells[i].Line, cells[i].Column = c.Column+1, max(c.Line-1, 0)
		}
	}
	for _, c := range old.comments {
		s.comments = append(s.comments, cellPlace{c.col + 1, c.line - 1})
	}
	return true
}

// namedSheets returns the sheets of Options.Sheet. Spreadsheets allow no "/" in a sheet's name.
func namedSheets(sheets []*sheet, opt Options) ([]*sheet, error) {
	var all []string
	for _, s := range sheets {
		all = append(all, s.name)
	}
	names := []string{opt.Sheet}
	if indexOfName(all, opt.Sheet) < 0 {
		names = strings.Split(opt.Sheet, "/")
	}
	var used []*sheet
	for _, name := range names {
		i := indexOfName(all, name)
		switch {
		case i < 0:
			return nil, fmt.Errorf("the workbook has no sheet %q; choose one of %q", name, all)
		case sheets[i].hidden && !opt.Hidden:
			return nil, fmt.Errorf("the sheet %q is hidden; unhide it, or allow hidden sheets", name)
		case !slices.Contains(used, sheets[i]):
			used = append(used, sheets[i])
		}
	}
	return used, nil
}

func indexOfName(names []string, name string) int {
	if i := slices.Index(names, name); i >= 0 {
		return i
	}
	return slices.IndexFunc(names, func(s string) bool { return Key(s) == Key(name) })
}

// findSheets groups the sheets by their heads, and returns the group that is the table.
func findSheets(sheets []*sheet, opt Options) ([]*sheet, error) {
	var groups [][]*sheet
	for _, s := range sheets {
		if s.columns == nil || s.hidden && !opt.Hidden {
			continue
		}
		i := slices.IndexFunc(groups, func(g []*sheet) bool {
			return slices.Equal(g[0].keys, s.keys) && opt.isPrivate(g[0].name) == opt.isPrivate(s.name)
		})
		if i < 0 {
			groups = append(groups, []*sheet{s})
		} else {
			groups[i] = append(groups[i], s)
		}
	}
	if len(groups) == 0 {
		return nil, noHeader(opt)
	}
	most := 0
	hasRows := func(g []*sheet) bool {
		return slices.ContainsFunc(g, func(s *sheet) bool { return len(s.rows) > 0 })
	}
	groups = narrow(groups, func(g []*sheet) bool { return g[0].known > 0 })
	groups = narrow(groups, hasRows)
	for _, g := range groups {
		most = max(most, g[0].known)
	}
	groups = narrow(groups, func(g []*sheet) bool { return !clearlyMore(most, g[0].known) })
	groups = narrow(groups, func(g []*sheet) bool { return len(g[0].keys) > 1 })
	if len(groups) == 1 {
		return groups[0], nil
	}
	err := &AmbiguousError{Setting: "sheet"}
	for _, g := range groups {
		var names []string
		for _, s := range g {
			names = append(names, s.name)
		}
		err.Readings = append(err.Readings, Reading{strings.Join(names, "/"), g[0].reading()})
	}
	return nil, err
}

// narrow returns the candidates that pass, or all of them if none does.
func narrow[T any](candidates []T, pass func(T) bool) []T {
	passed := slices.DeleteFunc(slices.Clone(candidates), func(c T) bool { return !pass(c) })
	if len(passed) == 0 {
		return candidates
	}
	return passed
}

// clearlyMore reports whether a known heads settle a choice against b.
func clearlyMore(a, b int) bool { return a > b && (a >= 2*b || a >= b+3) }

func noHeader(opt Options) error {
	if opt.HeaderRow > 0 {
		return fmt.Errorf("no filled, visible row begins at line %d; choose another header row", opt.HeaderRow)
	}
	return errNoHeader
}

// join makes one table of arranged sheets, whose columns it matches by their heads.
func join(sheets []*sheet, opt Options) (*Table, error) {
	t := &Table{HeaderRow: sheets[0].headerRow}
	for _, s := range sheets {
		if s.columns == nil {
			return nil, noHeader(opt)
		}
		if err := s.checkHeader(opt); err != nil {
			return nil, err
		}
		to := t.adopt(s.columns)
		if len(t.Columns) > MaxColumns {
			return nil, errColumns
		}
		if len(t.Rows)+len(s.rows) > MaxRows {
			return nil, errRows
		}
		s.moveCells(to, opt)
		s.places = to
		for _, l := range s.links {
			if i, isRow := s.rowAt(l.Line); isRow && l.Column < len(to) {
				l.Column = to[l.Column]
				if text := s.rows[i].Cell(l.Column); text != "" && !strings.HasPrefix(text, strings.TrimSuffix(l.Value, "/")) {
					t.Links = append(t.Links, l)
				}
			}
		}
		for _, e := range s.errors {
			_, isRow := s.rowAt(e.Line)
			// A line of nothing but errors is left out as empty, and its errors say why.
			_, isEmpty := slices.BinarySearchFunc(s.left, e.Line, func(l Left, line int) int {
				return cmp.Compare(l.Line, line)
			})
			if e.Column < len(to) && to[e.Column] >= 0 && (isRow || isEmpty) {
				e.Column = to[e.Column]
				t.Errors = append(t.Errors, e)
			}
		}
		if t.Rows == nil {
			t.Rows = s.rows
		} else {
			t.Rows = append(t.Rows, s.rows...)
		}
		t.Left = append(t.Left, s.left...)
		for _, c := range s.comments {
			t.Comments = append(t.Comments, Comment{c.line, s.name})
		}
	}
	nameColumns(t.Columns)
	return t, nil
}

func (s *sheet) rowAt(line int) (int, bool) {
	return slices.BinarySearchFunc(s.rows, line, func(r Row, wanted int) int { return cmp.Compare(r.Line, wanted) })
}

// adopt returns the index in t of each of a sheet's columns, and adds those that t lacks.
func (t *Table) adopt(columns []Column) []int {
	free := map[string][]int{}
	for i, c := range t.Columns {
		free[Key(c.Head)] = append(free[Key(c.Head)], i)
	}
	to := make([]int, len(columns))
	for i, c := range columns {
		key := Key(c.Head)
		if len(free[key]) == 0 {
			to[i] = len(t.Columns)
			t.Columns = append(t.Columns, c)
			continue
		}
		to[i], free[key] = free[key][0], free[key][1:]
		t.Columns[to[i]].Hidden = t.Columns[to[i]].Hidden || c.Hidden
	}
	return to
}

// moveCells puts each cell into the column that to gives, and empties hidden columns, which become
// -1 in to. It sorts left, to which it adds the rows that have no visible cell.
func (s *sheet) moveCells(to []int, opt Options) {
	moved, places := false, slices.Clone(to)
	for i := range to {
		if s.hiddenColumns[i] && !opt.Hidden {
			to[i] = -1
		}
		moved = moved || to[i] != i
	}
	if moved {
		var p, covered packer
		kept := s.rows[:0]
		for _, r := range s.rows {
			for col, text := range r.All() {
				if to[col] >= 0 {
					p.putString(to[col], text)
				} else {
					covered.putString(places[col], text)
				}
			}
			r.covered = covered.pack()
			if cells := p.pack(); cells != "" {
				r.cells = cells
				kept = append(kept, r)
			} else {
				s.leave(r, HiddenRow)
			}
		}
		s.rows = kept
	}
	slices.SortFunc(s.left, func(a, b Left) int { return cmp.Compare(a.Line, b.Line) })
}

// addAt is add for a workbook, which does not store the empty lines after the previous filled one.
func (s *sheet) addAt(p *packer, previous, line int, hidden bool) {
	for empty := previous + 1; empty < line && p.err == nil; empty++ {
		p.countLine()
		s.left = append(s.left, Left{Line: empty, Sheet: s.name, Why: Empty})
	}
	s.add(p, line, hidden)
}

// recordSize is what a merge or an error counts towards MaxBytes.
const recordSize = 64

func (s *sheet) addMerge(p *packer, m merge) {
	// A title is often merged across all 16,384 columns. It must not make the table that wide.
	const widest = 256
	m.last = min(m.last, m.first+widest, max(m.first, MaxColumns-1), sheetColumns-1)
	if m.first >= 0 && m.first <= m.last && m.top <= m.bottom && p.spend(recordSize) {
		s.merges = append(s.merges, m)
	}
}

func (s *sheet) addError(p *packer, line, col int, text string) {
	text = clip(text)
	if col >= 0 && p.spend(recordSize+len(text)) {
		s.errors = append(s.errors, CellError{line, s.name, col, text})
	}
}

func (s *sheet) addLink(p *packer, line, col int, address string) {
	if col >= 0 && strings.HasPrefix(address, "http") && p.spend(recordSize+len(address)) {
		s.links = append(s.links, Link{line, s.name, col, address})
	}
}
