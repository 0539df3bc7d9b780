package table

import (
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/cityproof/cityproof/internal/ground/lazy"
)

// The words are written as Key gives them, in ar, de, en, es, fr, ja, ko, nl, pt and zh. They are
// model-labelled.
var (
	unitWord = lazy.Regexp(`^(in |en |em )?(` +
		`°[nsewc]?|%|€|\$|£|m|km|cm|mm|ft|m2|h|d|s|kg|eur|usd|gbp|px|mp|fps|deg|dd|wgs ?84|epsg:\d+|units?|` +
		`(decimal )?degrees?( (north|east))?|met(er|re)s?|(hour|day|week|month|year)s?|count|number|pcs|text|date|` +
		`[yja]{4}[-/.]mm[-/.][djt]{2}|[djt]{2}[-/.]mm[-/.][yja]{4}|mm/dd/yyyy|` +
		`grad|tagen?|monaten?|jahren?|stunden|stuck|anzahl|graden|dagen|maanden|jaar|jaren|uren|stuks|aantal|` +
		`degres|jours|mois|ans|heures|nombre|grados|graus|dias|meses|anos|horas|metros|unidades|` +
		`度|日|日間|天|月|年|台|个|個|米|도|일|개월|년|대|개|درجة|يوم|ايام|شهر|سنة|متر|عدد)$`)
	totalWord = lazy.Regexp(`^(?:` +
		`(?:grand |sub-? ?|sous-|gran )?total(?:s|es|e)?(?: general| geral)?|totaux|totais|sum|somme|suma|soma|` +
		`(?:eind|sub)?totaal|totalen|som|(?:gesamt|zwischen|end)?summe|gesamt(?:ergebnis|zahl)?|insgesamt|` +
		`[合総總小]?計|[合总小共]计|総合計|総数|总数|總數|[합총소누]? ?계|총 ?합계?|[合小] [計计]|` +
		`(?:ال)?(?:مجموع|اجمالي)(?: الكلي| العام)?)(?:$|[ :(]+(.*))`)
	countOf  = lazy.Regexp(`^(?:(?:number|no\.?) of |aantal |de |des |du )?(.*)$`)
	noteMark = lazy.Regexp(`^(?:[*※†©]|\x60{3}|# |\(\d+ rows?\)|` +
		`(?:sources?|notes?|nb|remarks?|(?:last )?updated|quellen?|hinweis|anmerkung|stand|bron|opmerking|` +
		`toelichting|remarque|fuente|fonte|notas?|出典|注|備考|资料来源|来源|备注|출처|자료|주|비고|المصدر|ملاحظة) ?[:)])`)
)

// isUnits reports whether every filled cell of r is a unit, or at least in brackets.
func isUnits(r Row) bool {
	words, bracketed := 0, 0
	for _, text := range r.All() {
		if len(text) > 60 {
			return false
		}
		key := Key(text)
		bare := strings.Trim(key, "()[] ")
		switch {
		case unitWord.MatchString(bare), strings.Trim(bare, "-–—") == "": // a dash says "no unit"
			words++
		case strings.ContainsAny(key[:1], "([") && strings.ContainsAny(key[len(key)-1:], ")]") && !isValue(key):
			bracketed++
		default:
			return false
		}
	}
	return words > 0 || bracketed > 1
}

// dropTranslation removes from the top of the rows a second header in another language.
func (s *sheet) dropTranslation(opt Options) {
	if len(s.rows) < 2 {
		return
	}
	first := shapeOf(s.rows[0], opt)
	if first.values == 0 && first.known > 1 && first.known*3 >= first.filled && shapeOf(s.rows[1], opt).values > 0 {
		s.leave(s.rows[0], RepeatedHeader)
		s.rows = s.rows[1:]
	}
}

// takeUnits removes a row of units from the top of the rows, and returns it.
func (s *sheet) takeUnits(header Row, opt Options) Row {
	if len(s.rows) < 2 || header.count() < 2 || !isUnits(s.rows[0]) || isUnits(s.rows[1]) {
		return Row{}
	}
	units := s.rows[0]
	// A row that holds nothing but the name "Text" or "M" is a row. A unit stands above values.
	aboveValue := false
	for col := range units.All() {
		aboveValue = aboveValue || slices.ContainsFunc(s.rows[1:min(len(s.rows), headerSearch)], func(r Row) bool {
			return isValue(r.Cell(col))
		})
	}
	if !aboveValue && (units.count() < 2 || shapeOf(units, opt).known > 1) {
		return Row{}
	}
	s.leave(units, Units)
	s.rows = s.rows[1:]
	return units
}

// dropNonRows moves repeated headers, totals and footnotes from rows to left.
func (s *sheet) dropNonRows(header Row, titles []Row, units Row) {
	rows := s.rows
	end := len(rows) - countFootnotes(rows, header)
	for _, r := range rows[end:] {
		s.leave(r, Footnote)
	}
	rows = rows[:end]

	// Every page of a report repeats what stood above the first row.
	repeated := map[string]Why{}
	for _, r := range titles {
		repeated[r.cells] = Title
	}
	// One text that is merged across all columns heads a part of the table.
	banners := map[int]bool{}
	for _, m := range s.merges {
		if m.first <= header.columnAt(0) && m.last >= header.width()-1 {
			banners[m.top] = true
		}
	}
	sums := totals{header: header}
	kept := rows[:0]
	afterHeader := false
	for i, r := range rows {
		var why Why
		switch {
		case sameHeads(r, header):
			why = RepeatedHeader
		case afterHeader && r.cells == units.cells:
			why = Units
		case repeated[r.cells] != "" && slices.ContainsFunc(rows[i+1:min(len(rows), i+1+min(len(titles), headerSearch))],
			func(r Row) bool { return sameHeads(r, header) }):
			why = Title
		case sums.isTotal(r, kept, rows[i+1:]):
			why = Total
		case banners[r.Line] && header.count() > 1:
			why = Title
		}
		afterHeader = why == RepeatedHeader
		if why == "" {
			kept = append(kept, r)
		} else {
			s.leave(r, why)
		}
	}
	s.rows = kept
}

func sameHeads(r, header Row) bool {
	if r.count() != header.count() {
		return false
	}
	for i := range r.count() {
		a, b := r.textAt(i), header.textAt(i)
		if r.columnAt(i) != header.columnAt(i) || !strings.EqualFold(a, b) {
			return false
		}
	}
	return true
}

// countFootnotes returns how many of the last rows are notes: single texts, from one that is marked
// as a note, or that is a sentence after an empty line.
func countFootnotes(rows []Row, header Row) int {
	if header.count() < 2 {
		return 0
	}
	notes := 0
	for i := len(rows) - 1; i > 0 && len(rows)-i <= headerSearch; i-- {
		r := rows[i]
		shape := shapeOf(r, Options{})
		text := Key(clip(r.textAt(0)))
		marked := noteMark.MatchString(text)
		if shape.filled > 1 && (!marked || !shape.label || shape.filled > 2) {
			break
		}
		apart := r.Line > rows[i-1].Line+1+strings.Count(rows[i-1].cells[2+rows[i-1].count()*entrySize:], "\n")
		sentence := strings.Contains(text, ": ") || strings.HasSuffix(text, "。") || strings.Count(text, " ") >= 4
		if marked || apart && sentence && !totalWord.MatchString(text) {
			notes = len(rows) - i
		}
	}
	return notes
}

// totals knows the sums of the columns, which it works out only when a row is labelled as a total.
type totals struct {
	header      Row
	triedBelow  bool
	added       int // rows in all
	since       int // the first row after the last total
	all, recent []float64
}

// isTotal reports whether r sums up the rows above it, or as the first row those below. The label
// alone does not prove it, as Total is also a chain of filling stations.
func (t *totals) isTotal(r Row, above, below []Row) bool {
	label, ok := t.label(r)
	if !ok {
		return len(below) == 0 && countsRows(r, len(above))
	}
	if len(above) == 0 {
		if t.triedBelow || len(below) < 2 {
			return false
		}
		t.triedBelow = true
		e := new(totals).compare(r, below)
		return e.numbers > 0 && e.sums == e.numbers
	}
	e := t.compare(r, above)
	last := len(below) == 0
	sparse := r.count() < above[len(above)-1].count() && r.count() < above[0].count()
	var total bool
	switch {
	case e.others > 0:
	case e.numbers == 0:
		total = strings.ContainsAny(label, "0123456789") || last && sparse
	case e.sums == e.numbers:
		total = len(above)-t.since > 1 || last && (e.numbers == 1 || len(above) > 1) || sparse && e.numbers == 1
	case e.sums+e.large == e.numbers: // a total that was typed, and not kept up
		total = len(above) > 2 && (last || sparse) || e.numbers == 1 && last && sparse
	default: // a sum beside a running number or a mean
		total = sparse && e.sums > 0 && len(above) > 1 && e.sums == e.numbers-1
	}
	if total {
		t.since = len(above)
		clear(t.recent)
	}
	return total
}

// countsRows reports a line such as "Total, 4 systems" below four rows.
func countsRows(r Row, rows int) bool {
	if r.count() != 2 || rows < 2 {
		return false
	}
	m := totalWord.FindStringSubmatch(Key(r.textAt(0)))
	number, _, _ := strings.Cut(r.textAt(1), " ")
	return m != nil && strings.Trim(m[1], " :") == "" && number == strconv.Itoa(rows)
}

// evidence counts the cells of a row that may be a total.
type evidence struct {
	numbers int
	sums    int // numbers that are their column's sum, or the count of rows
	large   int // whole numbers that are not, but come near the sum
	others  int // dates and pairs of coordinates, which no total has
}

func (t *totals) compare(r Row, rows []Row) evidence {
	t.catchUp(rows)
	var e evidence
	for col, text := range r.All() {
		n, ok := parseNumber(text)
		if !ok {
			if isValue(text) {
				e.others++
			}
			continue
		}
		e.numbers++
		switch {
		case n != 0 && (equal(n, t.all[col]) || equal(n, t.recent[col])), n == 0 && t.all[col] == 0,
			n == float64(len(rows)) && (t.all[col] == 0 || t.all[col] != math.Trunc(t.all[col])):
			e.sums++
		case n == math.Trunc(n) && n > 0.7*t.all[col]:
			e.large++
		}
	}
	return e
}

// label returns the one text of r, if it is a word for a total and all other cells are numbers.
func (t *totals) label(r Row) (string, bool) {
	label := ""
	for _, text := range r.All() {
		if text == label || text == "-" || isValue(text) {
			continue
		}
		if label != "" || len(text) > 80 {
			return "", false
		}
		label = text
	}
	m := totalWord.FindStringSubmatch(Key(label))
	if m == nil {
		return "", false
	}
	rest := strings.Trim(m[1], " :()")
	if rest == "" || isValue(rest) && strings.ContainsAny(label, ":(") || strings.HasSuffix(label, ":") {
		return label, true
	}
	if strings.Contains(label, ":") && rest[0] >= '0' && rest[0] <= '9' {
		return label, true // Total: 36 cameras
	}
	counted := countOf.FindStringSubmatch(rest)[1]
	for _, head := range t.header.All() {
		if Key(head) == counted && r.count() > 1 {
			return label, true // Total cameras
		}
	}
	return "", false
}

func (t *totals) catchUp(above []Row) {
	if t.all == nil {
		t.all = make([]float64, MaxColumns)
		t.recent = make([]float64, MaxColumns)
	}
	for _, r := range above[t.added:] {
		for col, text := range r.All() {
			if n, ok := parseNumber(text); ok {
				t.all[col] += n
				t.recent[col] += n
			}
		}
	}
	t.added = len(above)
}

func equal(a, b float64) bool { return math.Abs(a-b) <= 1e-6*math.Abs(b) }

var grouped = lazy.Regexp(`^[1-9]\d{0,2}([,. '\x{a0}\x{202f}]\d{3})+$`)

// parseNumber reads a number well enough to check a sum.
func parseNumber(text string) (float64, bool) {
	if !isValue(text) {
		return 0, false
	}
	text = strings.Map(latinDigit, strings.Trim(text, "%€$£ "))
	if grouped.MatchString(text) && (!strings.Contains(text, ".") || len(text) > len("999.999")) {
		text = strings.Join(strings.FieldsFunc(text, func(r rune) bool { return r < '0' || r > '9' }), "")
	}
	n, err := strconv.ParseFloat(strings.Replace(text, ",", ".", 1), 64)
	return n, err == nil
}

// latinDigit turns Arabic, Persian and full-width digits into those of ASCII.
func latinDigit(r rune) rune {
	for _, zero := range "٠۰０" {
		if r >= zero && r <= zero+9 {
			return '0' + r - zero
		}
	}
	return r
}
