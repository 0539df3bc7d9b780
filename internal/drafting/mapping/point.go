package mapping

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/register/canonical"
	"github.com/cityproof/cityproof/internal/register/coordinates"
)

const wgs84 = "EPSG:4326"

// IsCoordinate reports whether a field is a position, or half of one.
func IsCoordinate(f Field) bool {
	return f == Latitude || f == Longitude || f == Easting || f == Northing || f == Point
}

// isShape reports whether a cell is a geometry, or a pair of numbers with enough decimals to be degrees.
func isShape(s string) bool {
	shape, err := parseShape(s)
	if err != nil || shape.XFirst || len(shape.Pairs) == 0 {
		return err == nil
	}
	return hasDecimals(shape.Pairs[0][0]) && hasDecimals(shape.Pairs[0][1])
}

// hasDecimals reports whether a number is as fine as the degrees of a place are.
func hasDecimals(number string) bool {
	const fewest = 3
	point := strings.IndexAny(number, ".,°")
	return point >= 0 && len(number)-point > fewest
}

// trial is one way to read a table's coordinates, with what it gives for a sample.
type trial struct {
	Locator
	rank         rank
	read, inside int // rows that give a place, and a place in the country
	example      Position
}

func (g *guesser) try(l Locator, code string, exchanged bool) trial {
	system, err := coordinates.Lookup(code)
	l.system, l.exchanged, l.letterO = system, exchanged, g.m.LetterO
	t := trial{Locator: l}
	if err != nil {
		return t
	}
	for _, row := range g.sample(l.Columns()...) {
		points, _, err := l.Read(row)
		if err != nil {
			continue
		}
		if t.read++; t.read == 1 {
			t.example = points[0]
		}
		if inside, _ := coordinates.InCountry(g.hints.Country, points[0].Latitude, points[0].Longitude); inside {
			t.inside++
		}
	}
	return t
}

// trials returns the readings of some columns that fit their values, the likeliest first.
func (g *guesser) trials(l Locator) []trial {
	codes := []string{cmp.Or(g.m.Coordinates, g.t.CRS)}
	if codes[0] == "" {
		codes[0] = wgs84
		for _, grid := range coordinates.Grids(g.hints.Country) {
			codes = append(codes, grid.Code)
		}
	}
	orders := []bool{false, true}
	if g.m.Exchanged != nil {
		orders = []bool{*g.m.Exchanged}
	}
	first := g.try(l, codes[0], orders[0])
	// Where surveyors call the northing X, heads such as X and Y don't say which is which.
	isNamed := l.one < 0 && (!first.system.XIsNorthing || !strings.Contains(squash(g.t.Columns[l.x].Head), "x"))
	if first.inside*2 > first.read && (isNamed || l.one >= 0 && g.hasNotation(l)) {
		return []trial{first}
	}
	// Small numbers are degrees, even if they would be somewhere in a grid too.
	if other := g.try(l, codes[0], !orders[0]); first.read+other.read > 0 {
		codes = codes[:1]
	}
	// Eastings stand first, so another order is tried only if no grid fits that one. Japan and Korea
	// call the northing X, so there both orders count alike.
	isEither := g.hints.Country == "JP" || g.hints.Country == "KR" || len(codes) == 1
	var fitting []trial
	for _, exchanged := range orders {
		if len(fitting) > 0 && !isEither {
			break
		}
		for _, code := range codes {
			if t := g.try(l, code, exchanged); t.inside*2 > t.read && t.inside*2 > g.numbers(l) {
				fitting = append(fitting, t)
			}
		}
	}
	if fitting != nil {
		return fitting
	}
	// Nothing lies in the country, or the country is not known.
	if other := g.try(l, codes[0], true); len(orders) == 2 && other.read > 0 {
		if other.read > 2*first.read {
			return []trial{other}
		} else if l.one >= 0 && !g.hasNotation(l) && other.read == first.read {
			return []trial{first, other}
		}
	}
	if first.read > 0 {
		return []trial{first}
	}
	return nil
}

// hasNotation reports whether the cells of one column say which coordinate is first.
func (g *guesser) hasNotation(l Locator) bool {
	return g.share(l.one, func(s string) bool {
		shape, _ := parseShape(s)
		return shape.XFirst
	}) > 0.5
}

// numbers counts the rows of the sample whose coordinates are too large for degrees.
func (g *guesser) numbers(l Locator) (n int) {
	for _, row := range g.sample(l.Columns()...) {
		pair := [2]string{row.Cell(l.x), row.Cell(l.y)}
		if shape, err := parseShape(row.Cell(l.one)); err == nil && len(shape.Pairs) > 0 {
			pair = shape.Pairs[0]
		}
		x, errX := coordinates.Number(pair[0])
		y, errY := coordinates.Number(pair[1])
		if errX == nil && errY == nil && max(math.Abs(x), math.Abs(y)) > 360 {
			n++
		}
	}
	return n
}

// choosePoint picks the columns that place the rows.
func (g *guesser) choosePoint(found map[Field][]candidate) {
	type source struct {
		trial
		fields []Field
		score  float64 // the rows that it places
	}
	var all []source
	add := func(l Locator, r rank, filled int, fields ...Field) {
		s := source{trial: trial{Locator: l}, fields: fields}
		if fitting := g.trials(l); fitting != nil {
			s.trial = fitting[0]
			s.score = float64(filled) * float64(s.read) / float64(len(g.sample(l.Columns()...)))
		}
		s.rank = r
		all = append(all, s)
	}
	for _, c := range found[Point] {
		if g.t.Columns[c.col].Head == "geometry" && g.t.HeaderRow == 0 { // The file's format says that this is the place.
			c.rank = surely + 1
		}
		add(Locator{x: -1, y: -1, one: c.col}, c.rank, c.filled, Point)
	}
	for _, pair := range [][2]Field{{Latitude, Longitude}, {Northing, Easting}} {
		for _, y := range found[pair[0]] {
			if x, ok := g.partner(y, found[pair[1]]); ok {
				add(Locator{x: x.col, y: y.col, one: -1}, min(x.rank, y.rank), min(x.filled, y.filled), pair[0], pair[1])
			}
		}
	}
	if all == nil {
		for _, l := range g.unnamedPairs() {
			add(l, partly, len(g.sample(l.Columns()...)), Latitude, Longitude)
		}
	}
	if all == nil {
		// Half a pair is mapped too, so that the import stops instead of losing all points.
		for _, f := range []Field{Latitude, Longitude} {
			if i := slices.IndexFunc(found[f], func(c candidate) bool { return c.rank == surely && c.filled > 0 }); i >= 0 {
				g.m.Columns[found[f][i].col].To = f
			}
		}
		return
	}
	fullest := slices.MaxFunc(all, func(a, b source) int { return cmp.Compare(a.score, b.score) }).score
	all = slices.DeleteFunc(all, func(s source) bool { return s.score < fullest*0.9 })
	slices.SortStableFunc(all, func(a, b source) int { return cmp.Or(int(b.rank-a.rank), cmp.Compare(b.score, a.score)) })
	best := all[0]
	for i, s := range all {
		isRival := i > 0 && s.rank == best.rank && slices.Equal(s.fields, best.fields) && !g.samePlaces(best.Locator, s.Locator)
		for n, col := range s.Columns() {
			if i == 0 || isRival {
				g.m.Columns[col].To = s.fields[n]
			}
			if isRival {
				g.m.Columns[col].Open = true
				g.m.Columns[best.Columns()[n]].Open = true
			}
		}
	}
}

// unnamedPairs returns the neighbouring columns whose heads say nothing, but whose values are
// degrees in the country.
func (g *guesser) unnamedPairs() (out []Locator) {
	isFine := func(col int) bool { return g.m.Columns[col].To == Unused && g.share(col, hasDecimals) > 0.8 }
	for col := 1; col < len(g.t.Columns); col++ {
		if !isFine(col) || !isFine(col-1) {
			continue
		}
		for _, l := range []Locator{{y: col - 1, x: col, one: -1}, {y: col, x: col - 1, one: -1}} {
			if t := g.try(l, wgs84, false); t.inside*10 > len(g.sample(col))*8 {
				out = append(out, l)
			}
		}
	}
	return out
}

// partner returns the column of the other coordinate that belongs to y: the nearest of those whose
// heads share the most words with it.
func (g *guesser) partner(y candidate, xs []candidate) (candidate, bool) {
	if len(xs) == 0 {
		return candidate{}, false
	}
	words := tokens(g.t.Columns[y.col].Head)
	differing := func(x candidate) int {
		other := tokens(g.t.Columns[x.col].Head)
		all := len(words) + len(other)
		return all - 2*len(slices.DeleteFunc(other, func(w string) bool { return !slices.Contains(words, w) }))
	}
	distance := func(x candidate) int { return max(x.col-y.col, y.col-x.col) }
	return slices.MinFunc(xs, func(a, b candidate) int {
		return cmp.Or(differing(a)-differing(b), max(int(a.rank-y.rank), int(y.rank-a.rank))-max(int(b.rank-y.rank), int(y.rank-b.rank)), distance(a)-distance(b))
	}), true
}

// samePlaces reports whether two readings put the rows within some tens of metres of each other.
func (g *guesser) samePlaces(a, b Locator) bool {
	const near = 5000 // 1e-7 degrees
	if a.system.Code == "" || b.system.Code == "" {
		return true // Neither gives a place.
	}
	for _, row := range g.sample(slices.Concat(a.Columns(), b.Columns())...) {
		p, _, errA := a.Read(row)
		q, _, errB := b.Read(row)
		if errA == nil && errB == nil && (math.Abs(float64(p[0].Latitude)-float64(q[0].Latitude)) > near ||
			math.Abs(float64(p[0].Longitude)-float64(q[0].Longitude)) > near) {
			return false
		}
	}
	return true
}

// coordinates finds the system and the order of the mapping's coordinates, or asks for them.
func (g *guesser) coordinates() {
	l := g.m.locator(g.t)
	if l == nil || max(l.one, min(l.x, l.y)) < 0 {
		return
	}
	var heads []string
	for _, col := range l.Columns() {
		heads = append(heads, g.t.Columns[col].Head)
	}
	q := Question{Setting: Coordinates, Column: strings.Join(heads, ", "), Readings: []Reading{}}
	if rows := g.sample(l.Columns()...); len(rows) > 0 {
		q.Value = canonical.Clip(l.Text(rows[0]), maxExample)
	}
	fitting := g.trials(*l)
	isUsual := func(t trial) bool { return t.exchanged == t.system.XIsNorthing }
	for _, t := range fitting {
		hasUsual := slices.ContainsFunc(fitting, func(other trial) bool { return other.system.Code == t.system.Code && isUsual(other) })
		if (isUsual(t) || !hasUsual) && !slices.ContainsFunc(q.Readings, func(r Reading) bool { return r.Value == t.system.Code }) {
			q.Readings = append(q.Readings, t.reading())
		}
	}
	isGrid := g.numbers(*l)*2 > len(g.sample(l.Columns()...))
	switch {
	case len(q.Readings) > 1, g.m.Coordinates == "" && g.t.CRS == "" && isGrid && (fitting == nil || !g.isCertain(fitting[0])):
		q.Readings = append(q.Readings, g.localGrids(*l)...)
		g.questions = append(g.questions, q)
		return
	case fitting == nil: // Each cell is reported.
		g.m.Coordinates = cmp.Or(g.m.Coordinates, g.t.CRS, wgs84)
		return
	}
	best := fitting[0]
	g.m.Coordinates = best.system.Code
	// Heads and notations say which coordinate is which. Only a person may overrule them.
	isStated := best.system.IsDegrees() && (l.one < 0 || g.hasNotation(*l))
	switch {
	case g.m.Exchanged != nil:
	case len(fitting) > 1 || best.exchanged && isStated:
		q.Setting, q.Readings = Exchanged, []Reading{g.readingOf(*l, "no", false), g.readingOf(*l, "yes", true)}
		g.questions = append(g.questions, q)
	case best.exchanged:
		g.m.Exchanged = new(true)
	}
}

func (t trial) reading() Reading {
	return Reading{t.system.Code, fmt.Sprintf("%s: %v", t.system.Name, t.example)}
}

// isCertain reports whether the only grid that fits can be taken unasked. The numbers of a grid that
// we don't expect often lie somewhere in the country in one that we do.
func (g *guesser) isCertain(t trial) bool {
	// Degrees fit large numbers only if each cell names its own system.
	return t.system.IsDegrees() || t.system.IsUsualIn(g.hints.Country) && g.isNearCity(t.example)
}

// isNearCity reports whether the city has declared a place near p, or none at all.
func (g *guesser) isNearCity(p Position) bool {
	const near = 50 // km
	if g.hints.Declared == nil {
		return true
	}
	all := g.hints.Declared()
	return len(all) == 0 || slices.ContainsFunc(all, func(d Position) bool {
		return coordinates.Around(p.Latitude, p.Longitude).Distance(d.Latitude, d.Longitude) <= near
	})
}

// localGrids returns the regional and older grids that fit, unless they are too many to choose from.
func (g *guesser) localGrids(l Locator) (out []Reading) {
	const most = 12
	rows := len(g.sample(l.Columns()...))
	for _, grid := range coordinates.LocalGrids(g.hints.Country) {
		for _, exchanged := range []bool{false, true} {
			if t := g.try(l, grid.Code, exchanged); t.inside*2 > rows && g.isNearCity(t.example) {
				out = append(out, t.reading())
				break
			} else if !grid.XIsNorthing {
				break
			}
		}
	}
	if len(out) > most {
		return nil
	}
	return out
}

func (g *guesser) readingOf(l Locator, answer string, exchanged bool) Reading {
	t := g.try(l, g.m.Coordinates, exchanged)
	_, isKnown := coordinates.InCountry(g.hints.Country, 0, 0)
	switch {
	case t.read == 0:
		return Reading{answer, "no place on the globe"}
	case t.inside*2 <= t.read && isKnown:
		return Reading{answer, t.example.String() + ", outside " + g.hints.Country}
	}
	return Reading{answer, t.example.String()}
}
