package table

import (
	"cmp"
	"slices"
	"strings"
	"unicode"
)

// headerSearch is the number of filled rows among which the header is looked for.
const headerSearch = 50

// A shape is what tells a header from a title and from a row.
type shape struct {
	filled int  // cells, of which equal neighbours count once, as a merged title is one text
	values int  // of those, numbers and dates
	known  int  // different heads that the caller knows
	label  bool // the first cell ends in a colon or starts a comment
}

func shapeOf(r Row, opt Options) shape {
	var s shape
	previous := ""
	seen := map[string]bool{}
	for _, text := range r.All() {
		if text == previous || strings.HasPrefix(text, "Unnamed: ") { // pandas writes that for an empty head.
			continue
		}
		if previous == "" {
			s.label = strings.HasSuffix(text, ":") || strings.HasSuffix(text, "：") || strings.HasPrefix(text, "# ")
		}
		previous = text
		s.filled++
		if isValue(text) {
			s.values++
		} else if !seen[text] && opt.knows(text) {
			seen[text] = true
			s.known++
		}
	}
	return s
}

// wordy reports whether the row can be a header. Some heads are years.
func (s shape) wordy() bool { return s.values*2 < s.filled }

// isValue reports a number, a date or a time.
func isValue(text string) bool {
	hasWord := strings.ContainsFunc(text, func(r rune) bool { return unicode.IsLetter(r) && r != 'T' && r != 'Z' })
	return !hasWord && strings.ContainsFunc(text, unicode.IsDigit) // In this order, a long text is not read to its end.
}

// findHeader returns the index of the header in rows, or -1.
func findHeader(rows []Row, opt Options) int {
	if opt.HeaderRow > 0 || len(rows) == 0 {
		return slices.IndexFunc(rows, func(r Row) bool { return r.Line == opt.HeaderRow })
	}
	shapes := make([]shape, min(len(rows), headerSearch))
	for i := range shapes {
		shapes[i] = shapeOf(rows[i], opt)
	}
	h := 0
	for h < len(shapes)-1 && isTitle(rows[h:], shapes[h:]) {
		h++
	}
	// Known heads overrule the outline. Above h they may stand anywhere. Below h they count only
	// until the rows have begun, because a cell of a row can be a word such as "camera".
	for i, s := range shapes[:h] {
		if s.known > shapes[h].known && s.values == 0 && (s.known > 1 || !s.label && !shapes[h].isBare()) {
			h = i
		}
	}
	first, passed := h, 0
	for i := first + 1; i < len(shapes) && passed < 3; i++ {
		s := shapes[i]
		apart := rows[i].Line > rows[i-1].Line+1
		wider := s.filled > shapes[h].filled
		// Two known words among many texts are no reason to pass over a row that looks like a header.
		telling := s.known > 1 && (!shapes[h].isBare() || s.known*3 >= s.filled)
		// Scattered notes may reach as far as the header, but leave many of its columns empty.
		covers := rows[i].width() > rows[h].width() || s.filled >= 2*shapes[h].filled
		if s.known > shapes[h].known && s.wordy() && (telling && s.values == 0 || wider && s.known > 1 && (telling || rows[i].width() > rows[h].width()) ||
			shapes[h].known == 0 && (apart || wider && s.values == 0 && covers)) {
			h = i
		}
		if s.filled >= shapes[first].filled && !s.label && (i+1 == len(shapes) || shapes[i+1].filled <= s.filled) {
			passed++
		}
	}
	return h
}

// isBare reports a row of several words and no value.
func (s shape) isBare() bool { return s.filled > 1 && s.values == 0 }

// isTitle reports whether the first of rows stands above a header that comes later.
func isTitle(rows []Row, shapes []shape) bool {
	s := shapes[0]
	var widths []int
	for _, later := range shapes[1:] {
		widths = append(widths, later.filled)
	}
	slices.Sort(widths)
	usual := widths[len(widths)*3/4]
	for i := 1; i < len(shapes); i++ {
		later := shapes[i]
		if later.filled <= s.filled || rows[i].width() <= rows[0].width() && s.filled > 1 && s.values == 0 && !s.label {
			continue
		}
		// The first wider row decides.
		if !later.wordy() && later.known < 2 && (later.known <= s.known || s.filled > 1) {
			// A row of values is no header, but one more line of the title may be one.
			if later.filled < usual {
				continue
			}
			return false
		}
		apart := rows[i].Line-rows[0].Line > i
		if s.filled == 1 {
			return usual > 1 || apart || later.known > 0
		}
		return s.label || !s.wordy() || later.values == 0 && (apart && i < 10 || s.filled*2 <= later.filled)
	}
	return false
}

// joinHeader returns the heads at rows[h]. If the header has two rows, of which the upper names
// groups of columns, it joins them and returns the index of the lower.
func (s *sheet) joinHeader(h int, opt Options) (int, []string) {
	if opt.HeaderRow == 0 && h+1 < len(s.rows) && s.stacked(s.rows[h], s.rows[h+1], opt) {
		h++
	} else if h == 0 || !s.stacked(s.rows[h-1], s.rows[h], opt) {
		heads := make([]string, s.rows[h].width())
		for col, text := range s.rows[h].All() {
			heads[col] = text
		}
		return h, heads
	}
	upper, lower := s.rows[h-1], s.rows[h]
	times := map[string]int{}
	for _, text := range lower.All() {
		times[text]++
	}
	heads := make([]string, max(upper.width(), lower.width()))
	group := ""
	for col := range heads {
		own := lower.Cell(col)
		if upper.Cell(col) != "" || own == "" {
			group = upper.Cell(col)
		}
		both := group + " " + own
		switch {
		case own == "":
			heads[col] = group
		case group == "" || group == own, times[own] == 1 && !opt.knows(both) && (opt.knows(own) || !opt.knows(group)):
			heads[col] = own
		default:
			heads[col] = both
		}
	}
	return h, heads
}

// nameGroups gives each column the last text that begins above it or before it. One title for all columns names no group.
func nameGroups(columns []Column, above Row) {
	if above.columnAt(0) == 0 && above.textAt(0) == above.textAt(above.count()-1) {
		return
	}
	group := ""
	for i := range columns {
		group = cmp.Or(above.Cell(i), group)
		columns[i].Group = clip(group)
	}
}

// stacked reports whether two rows are one header.
func (s *sheet) stacked(upper, lower Row, opt Options) bool {
	above, below := shapeOf(upper, opt), shapeOf(lower, opt)
	if below.values > 0 || above.values > 0 || below.filled < 2 || isUnits(lower) {
		return false
	}
	grouped := false
	for _, m := range s.merges {
		if m.top == upper.Line && m.bottom >= lower.Line {
			return true
		}
		if m.top == upper.Line && lower.Cell(m.first) != "" && lower.Cell(m.last) != lower.Cell(m.first) {
			grouped = true
		}
	}
	if above.filled < 2 || lower.Line != upper.Line+1 {
		return false
	}
	// A head that spans both rows leaves a gap below it. Saved as text, a group leaves one beside
	// it.
	gapBelow, knownBelowGap := false, false
	for col := range max(upper.width(), lower.width()) {
		gapBelow = gapBelow || upper.Cell(col) != "" && lower.Cell(col) == ""
		knownBelowGap = knownBelowGap || upper.Cell(col) == "" && opt.knows(lower.Cell(col))
	}
	if grouped {
		return below.known > 1 || above.filled*2 <= below.filled || gapBelow && lower.Cell(upper.columnAt(0)) == ""
	}
	return gapBelow && knownBelowGap && below.known > 1
}
