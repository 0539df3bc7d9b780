package mapping

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"github.com/cityproof/cityproof/internal/register/cell"
	"github.com/cityproof/cityproof/internal/register/coordinates"
	"github.com/cityproof/cityproof/internal/register/table"
)

// Hints are what the workspace and the command know about a table.
type Hints struct {
	Country     string // ISO 3166-1; coordinates are expected there
	Language    string // BCP 47, of the table's words
	Accountable string // the city's body; owners whose names begin with it are its offices
	Nickname    string // of the system that places belong to
	IsCopy      bool   // an observer reads it, so no column is taken for a field for filings
	// IsUnattended says that an observer reads it again and again without a saved mapping. Nobody
	// could answer for its values then, and the list must not fall into other systems.
	IsUnattended bool
	IsAsked      bool // a person answers its questions at once
	IsRegister   bool // its mapping is shipped
	KnowsOwners  bool // the caller says whose the rows are
	// Declared returns the city's published places. It may be nil, and is called only to check a grid.
	Declared func() []Position
}

type guesser struct {
	t         *table.Table
	m         *Mapping
	hints     Hints
	questions []Question
}

// Guess completes a mapping for a table. What given says stays as it is, and given may be nil. If
// it lists any column, no further column gets a meaning: a source that gains a column must not
// publish it unseen. Only a column that keeps rows private is always found.
// Rows are systems unless given says otherwise, or lists no column and the heads speak of data uses or services.
func Guess(t *table.Table, given *Mapping, hints Hints) (*Mapping, []Question) {
	g := &guesser{t: t, m: given.Clone(), hints: hints}
	g.m.IsCopy = hints.IsCopy
	g.m.LetterO = coordinates.LetterOIn(hints.Language, hints.Country)
	isGuessed := len(g.m.Columns) == 0
	if isGuessed && g.m.Rows == "" {
		g.m.Rows = g.rows()
	}
	g.m.Rows = cmp.Or(g.m.Rows, Systems)
	if isGuessed {
		g.columns()
		g.askTurned()
	}
	if g.questions != nil { // Its columns mean nothing yet.
		return given.Clone(), g.questions
	}
	g.dropStrayTranslations()
	for i, c := range g.m.Columns {
		g.m.Columns[i].Undecided = c.To == Unused && (c.Undecided || isGuessed) && !hints.IsCopy
	}
	if !hints.IsCopy {
		g.publishColumns(isGuessed)
	}
	g.choices()
	for i := range g.m.Columns {
		if c := &g.m.Columns[i]; !c.Open && t.Column(c.Head) >= 0 {
			g.complete(c)
			g.askValues(c, isGuessed)
		}
	}
	if len(g.questions) == 0 || g.questions[0].Setting != Choice {
		g.coordinates()
	}
	g.owners()
	g.doubts(isGuessed)
	return g.m, g.questions
}

// candidate is a column whose head names a field.
type candidate struct {
	col    int
	rank   rank
	filled int
}

// columns gives each column of the table a meaning.
func (g *guesser) columns() {
	filled := make([]int, len(g.t.Columns))
	for _, row := range g.t.Rows {
		for col, text := range row.All() {
			if cell.Said(text) {
				filled[col]++
			}
		}
	}
	found := map[Field][]candidate{}
	var types []candidate
	originals := g.originals()
	for col, c := range g.t.Columns {
		g.m.Columns = append(g.m.Columns, Column{Head: c.Head, To: Unused})
		f, r := meaningIn(c.Head, g.m.Rows, g.hints.IsCopy && g.m.Rows != DataUses)
		if !g.hints.IsCopy {
			f, r = g.reconsider(col, f, r)
		}
		_, hasOriginal := originals[col]
		switch {
		case filled[col] == 0 && (r != surely || c.Hidden):
		case f != "" && !g.hints.IsCopy && (isMarkedPrivate(c.Head, f) || c.Group != "" && isPrivateGroup(c.Group)):
		case hasOriginal, f != "" && isTranslation(g.t, c.Head, g.hints.Language):
		case (f == "" || f == ID || f == SiteID && r != surely || f == Number) && IsRunning(g.t, col, f != ""):
			g.m.Columns[col].To = Number
		case f == Number && g.m.Rows == Places && g.share(col, isPhrase) > 0.5: // "001. Park gate"
			found[Label] = append(found[Label], candidate{col, partly, filled[col]})
		case f == Number:
		case f == Type && g.m.Rows == Places:
			types = append(types, candidate{col, r, filled[col]})
		case (f == "" || f == Label || f == Address) && g.m.Rows != Services && g.share(col, isShape) > 0.5:
			found[Point] = append(found[Point], candidate{col, partly, filled[col]})
		case (f == Label || f == Name) && g.isSerialName(col) && g.fits(col, f, r):
			found[f] = append(found[f], candidate{col, 0, filled[col]})
		case f != "" && (filled[col] == 0 || g.fits(col, f, r)):
			found[f] = append(found[f], candidate{col, r, filled[col]})
		}
	}
	g.choosePoint(found)
	var fallbacks []int
	for _, f := range Fields() {
		if !IsCoordinate(f) && len(found[f]) > 0 {
			fallbacks = append(fallbacks, g.choose(f, found[f])...)
		}
	}
	g.translations(originals, filled)
	g.dropStorage()
	g.demoteOffices()
	if g.m.Rows == Places {
		g.kind(types)
	}
	g.m.UnownedAreOthers = g.m.UnownedAreOthers || g.isOpenStreetMap() && !g.m.RowAnswers[Ours].All
	// The first column of a field counts first, so those that only fill its gaps go last.
	var first, last []Column
	for col, c := range g.m.Columns {
		if !slices.Contains(fallbacks, col) {
			first = append(first, c)
		}
	}
	for _, col := range fallbacks {
		last = append(last, g.m.Columns[col])
	}
	g.m.Columns = append(first, last...)
}

// demoteOffices makes departments of the offices, if another column names the accountable body. They
// may be parts of a body that is not the city.
func (g *guesser) demoteOffices() {
	if !g.m.Has(Accountable) {
		return
	}
	for c := g.m.first(Office); c != nil; c = g.m.first(Office) {
		c.To = Department
		if c.Open || g.hints.IsCopy || g.m.Rows == Places {
			c.To, c.Open = Unused, false
		}
	}
}

// choose gives a field to the best of its candidates. It returns the columns that fill the gaps
// which that one leaves.
func (g *guesser) choose(f Field, all []candidate) (fallbacks []int) {
	if f.takesMany(g.m.Rows) {
		for _, c := range all {
			g.m.Columns[c.col].To = f
		}
		return nil
	}
	// A better head does not make up for a column that is mostly empty.
	fullest := slices.MaxFunc(all, func(a, b candidate) int { return a.filled - b.filled }).filled
	weight := func(c candidate) rank {
		if c.filled*2 < fullest {
			return 0
		}
		return c.rank
	}
	slices.SortStableFunc(all, func(a, b candidate) int { return cmp.Or(int(weight(b)-weight(a)), b.filled-a.filled) })
	if i := slices.IndexFunc(all, func(c candidate) bool { return strings.HasSuffix(g.t.Columns[c.col].Head, "camera:direction") }); i > 0 {
		all[0], all[i] = all[i], all[0] // In OpenStreetMap it overrules direction.
	}
	best := all[0]
	g.m.Columns[best.col].To = f
	for _, other := range all[1:] {
		switch {
		case f == Label || f == Address || f == Direction && g.fillsGap(best.col, other.col):
			if g.fillsGap(best.col, other.col) {
				g.m.Columns[other.col].To = f
				fallbacks = append(fallbacks, other.col)
			}
		case f == Direction && g.isOpenStreetMap():
		case f == Summary || f == Purpose || f == ID || f == SiteID || f == Department: // Each of them is true of the row.
		case weight(other) == weight(best) && other.filled*10 >= best.filled*9 && !g.agree(best.col, other.col):
			g.m.Columns[other.col].To = f
			g.m.Columns[other.col].Open = true
			g.m.Columns[best.col].Open = true
		}
	}
	return fallbacks
}

func (g *guesser) fillsGap(best, other int) bool {
	return slices.ContainsFunc(g.t.Rows, func(r table.Row) bool { return !cell.Said(r.Cell(best)) && cell.Said(r.Cell(other)) })
}

func (g *guesser) agree(a, b int) bool {
	return !slices.ContainsFunc(g.t.Rows, func(r table.Row) bool {
		return cell.Said(r.Cell(a)) && cell.Said(r.Cell(b)) && !strings.EqualFold(r.Cell(a), r.Cell(b))
	})
}

// sample returns rows from all parts of the table, so that a guess takes no longer for a long one.
func (g *guesser) sample(cols ...int) (out []table.Row) {
	const most = 500
	step := len(g.t.Rows)/most + 1
	for i := 0; i < len(g.t.Rows); i++ {
		row := g.t.Rows[i]
		if !slices.ContainsFunc(cols, func(col int) bool { return !cell.Said(row.Cell(col)) }) {
			out = append(out, row)
			i += step - 1
		}
	}
	return out
}

// share returns the part of a column's filled cells that pass a test.
func (g *guesser) share(col int, test func(string) bool) float64 {
	rows, n := g.sample(col), 0
	for _, row := range rows {
		if test(row.Cell(col)) {
			n++
		}
	}
	return float64(n) / float64(max(len(rows), 1))
}

// fits reports whether a column's values bear out its head. A head that surely names the field
// needs no such proof, and its cells are then reported one by one.
func (g *guesser) fits(col int, f Field, r rank) bool {
	const mostWords = 7
	c := Column{To: f}
	switch {
	case r == partly && (f == Name || f == Accountable || f == Office || f == Vendor) && len(tokens(g.t.Columns[col].Head)) > mostWords:
		return false // A long question only mentions the word.
	case r == partly && g.m.Rows == DataUses && len(tokens(brackets.ReplaceAllString(g.t.Columns[col].Head, ""))) > 2*mostWords:
		return false
	case (f == Label || f == Address || f == Name) && r == partly && !g.isVaried(col):
		return false
	case f == Label || f == Address || f == Name || f == Accountable || f == Office:
		return g.share(col, isName) >= 0.5
	case r == partly && f == PersonalData:
		return g.m.Rows == DataUses || g.share(col, func(s string) bool { return passes(cell.YesNo(s)) }) > 0.5
	case r == partly && g.m.Rows == DataUses && f != SpecialCategories && f != Transfers && f != Text: // Such a register is written in sentences.
		return g.share(col, func(s string) bool { return s != "1" && passes(cell.YesNo(s)) || strings.HasPrefix(s, "http") }) < 0.5
	case r == partly && (f == Summary || f == Purpose):
		return g.share(col, func(s string) bool { return isPhrase(s) && !passes(cell.YesNo(s)) }) > 0.5
	case f == Point:
		return r == surely || g.share(col, isShape) > 0.5
	case f == Filter:
		return g.share(col, func(s string) bool { return c.Term(s, g.hints.Language) != "" }) > 0
	case f == Direction:
		return g.share(col, func(s string) bool { return passes(g.m.LetterO.Directions(s)) }) > 0.7
	case r == surely:
		return true
	case f.IsDate():
		return g.share(col, isDate) > 0.5
	case f == Units || f == SiteUnits:
		return g.share(col, func(s string) bool { return passes(cell.Count(s)) }) > 0.5
	case f == URL && g.m.Rows == Services:
		return g.share(col, func(s string) bool { return strings.HasPrefix(s, "http") }) > 0.5
	case f == LifeEvent: // A city's own categories fit only some of them.
		return g.share(col, func(s string) bool { return c.Term(s, g.hints.Language) != "" }) > 0.2
	case f == URL || f == "public_page" || f == "source_code":
		return g.share(col, func(s string) bool { return strings.HasPrefix(s, "https://") }) > 0.5
	case f == Retention:
		return g.share(col, func(s string) bool { return passes(cell.Duration(s, cell.Days)) }) > 0
	case f == Contact:
		return g.share(col, func(s string) bool { return strings.Contains(s, "@") }) > 0.5
	case f.Vocabulary() != "" && f != PersonalData:
		return g.share(col, func(s string) bool { _, ok := Code(f.Vocabulary(), s); return ok }) > 0.5
	case f.Terms() != nil:
		return g.share(col, func(s string) bool { return c.Term(s, g.hints.Language) != "" }) > 0.5
	}
	return true
}

func passes[T any](_ T, err error) bool { return err == nil }

func isDate(s string) bool {
	return passes(cell.Date(s, cell.DayFirst)) || passes(cell.Date(s, cell.MonthFirst)) || passes(cell.Date(s, cell.YearFirst))
}

// HasLetters reports whether a cell is more than a number. A number is never a label.
func HasLetters(s string) bool { return strings.ContainsFunc(s, unicode.IsLetter) }

// isName tells the name of a thing from a number, a link, and the markup of a map's balloon.
func isName(s string) bool {
	return HasLetters(s) && !strings.Contains(s, "://") && !strings.Contains(s, "<br") && !strings.Contains(strings.ToLower(s), "<t")
}

// isVaried reports whether a column tells rows apart, as names do and kinds don't.
func (g *guesser) isVaried(col int) bool {
	rows, seen := g.sample(col), map[string]bool{}
	for _, row := range rows {
		seen[row.Cell(col)] = true
	}
	return len(seen)*4 > len(rows)
}

// isPhrase tells words from a code such as K001.
func isPhrase(s string) bool {
	return HasLetters(s) && strings.ContainsFunc(s, func(c rune) bool { return c == ' ' || c > unicode.MaxASCII })
}

// IsRunning reports whether a column counts the rows from 0 or 1. Such a number changes when a row
// is inserted, so it is no id. A column that is headed as a number may have been sorted since,
// or have lost some rows. It must not become an id through that, or every record would change.
func IsRunning(t *table.Table, col int, isHeaded bool) bool {
	const fewest = 3
	rows := t.Rows
	if !isHeaded && len(rows) < fewest {
		return false
	}
	largest := len(rows) + len(rows)/4 + 2
	seen := make([]bool, largest+1)
	previous, isInOrder, isWhole := 0, true, true
	for i, row := range rows {
		n, err := strconv.Atoi(row.Cell(col))
		if err != nil || n < 0 || n > largest {
			return false
		}
		beginsAgain := n <= 1 && (i == 0 || row.Sheet != rows[i-1].Sheet)
		isInOrder = isInOrder && (beginsAgain || i > 0 && n == previous+1)
		isWhole = isWhole && !seen[n]
		seen[n], previous = true, n
	}
	return isInOrder || isHeaded && isWhole
}

func (g *guesser) isOpenStreetMap() bool { return mayBeOpenStreetMap(g.t) }

func mayBeOpenStreetMap(t *table.Table) bool { return IsOpenStreetMap(t) || t.Column("@id") >= 0 }

// IsOpenStreetMap reports whether a table surely holds OpenStreetMap's data: it comes from Overpass,
// or has heads that nobody else uses.
func IsOpenStreetMap(t *table.Table) bool {
	return t.Container == "overpass" || slices.ContainsFunc(t.Columns, func(c table.Column) bool {
		key := strings.TrimPrefix(c.Head, "tags.")
		return key == "man_made" || key == "surveillance:type" || key == "osm_id"
	})
}
