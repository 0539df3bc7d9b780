package geo

import (
	"cmp"
	"image"
	"math"
	"slices"

	"github.com/rivo/uniseg"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/words"
)

// Member is a member as [DrawMembers] takes it.
type Member struct {
	words.Link
	Note words.Phrase // a few words under its name, or nil
	At   *Point       // nil if nobody knows where it lies
}

// MembersMap shows where members lie. It has either Land, or a Grid with its Scale.
type MembersMap struct {
	Land       string // an SVG path
	Grid       string // an SVG path
	Scale      int
	ScaleLabel words.Phrase
	Marks      []spot
	// A phone shows the map at half its size. So its names are larger, have no notes, and stand elsewhere.
	Labels, PhoneLabels []memberLabel
	Unplaced            []words.Link // the members without a position
}

type memberLabel struct {
	spot
	Note words.Phrase
}

// DrawMembers puts each member that has a position on one map, and returns nil if none has. Of
// many members, only the first are named.
func DrawMembers(l *words.Language, members []Member) *MembersMap {
	const landFrom = 2_000_000 // metres; a closer view would show how coarse the coasts are

	m := &MembersMap{}
	var placed []Member
	for _, member := range members {
		if member.At == nil {
			m.Unplaced = append(m.Unplaced, member.Link)
		} else {
			placed = append(placed, member)
		}
	}
	if placed == nil {
		return nil
	}

	d := newDrawing(l, viewOfMembers(placed))
	if d.metres() > landFrom {
		m.Land = d.land()
	} else {
		m.Grid = d.Grid
		m.Scale = d.Scale
		m.ScaleLabel = d.ScaleLabel
	}

	for _, member := range placed {
		x, y := d.project(*member.At)
		m.Marks = append(m.Marks, spot{Link: member.Link, X: x, Y: y})
	}
	m.Labels = d.nameMarks(placed, lettering{mark: 7, name: 19, note: 16})
	m.PhoneLabels = d.nameMarks(placed, lettering{mark: 10, name: 28})
	return m
}

// viewOfMembers returns a box around the members with room for their names. It leaves out the widest
// stretch of longitudes that has none, so Fiji and Samoa lie side by side.
func viewOfMembers(placed []Member) Box {
	const leastMargin = 0.1 // degrees

	var longitudes []float64
	b := noBox
	for _, m := range placed {
		longitudes = append(longitudes, m.At.Longitude)
		b = b.with(BoxAt(m.At.Latitude, m.At.Longitude))
	}
	slices.Sort(longitudes)
	for i, west := range longitudes[1:] {
		if east := longitudes[i] + 360; east-west < b.East-b.West {
			b.West = west
			b.East = east
		}
	}

	b = b.Grown(max((b.East-b.West)/8, leastMargin), max((b.North-b.South)/5, leastMargin))
	if b.East-b.West > 180 { // On a map of the world, readers expect the continents in the middle.
		const south, north = -56, 80
		b.South = min(b.South, south)
		b.North = max(b.North, north)
	}
	return b
}

// lettering has the radius of a mark and the sizes of its texts, as the stylesheet sets them.
// Without a size, notes are left out.
type lettering struct{ mark, name, note int }

// MostNames is how many members a map names. Its page lists the others.
const MostNames = 40

// nameMarks names as many members as it can. One whose neighbours have left it no room chooses first
// in the next try.
func (d *Drawing) nameMarks(members []Member, size lettering) (best []memberLabel) {
	const mostTries = 4
	for range mostTries {
		labels, named, unnamed := d.nameInOrder(members, size)
		if len(labels) > len(best) {
			best = labels
		}
		if unnamed == nil || len(members) > MostNames {
			break
		}
		members = append(unnamed, named...)
	}
	return best
}

// nameInOrder puts each member's name beside its mark, if it covers nothing there. A name that has no
// room with its note goes without it.
func (d *Drawing) nameInOrder(members []Member, size lettering) (labels []memberLabel, named, unnamed []Member) {
	const mostLetters = 24

	var marks []image.Rectangle
	for _, m := range members {
		x, y := d.project(*m.At)
		marks = append(marks, image.Rect(x, y, x, y).Inset(-size.mark))
	}
	d.taken = slices.Clone(marks)

	for _, m := range members[:min(len(members), MostNames)] {
		short := m
		short.Text = words.Shorten(m.Text, mostLetters)
		if size.note == 0 {
			short.Note = nil
		}
		label, ok := d.labelBeside(short, marks, size)
		if !ok && short.Note != nil {
			short.Note = nil
			label, ok = d.labelBeside(short, marks, size)
		}
		if ok {
			labels = append(labels, label)
			named = append(named, m)
		} else {
			unnamed = append(unnamed, m)
		}
	}
	return labels, named, unnamed
}

// labelBeside takes the first free side or corner of a member's mark for its name and note. It prefers the
// places that are far from other marks, because a name between two of them could be either's.
func (d *Drawing) labelBeside(m Member, marks []image.Rectangle, size lettering) (_ memberLabel, ok bool) {
	mark := image.Pt(d.project(*m.At))
	width := textWidth(m.Text, size.name)
	height := size.name + 2
	if m.Note != nil {
		width = max(width, textWidth(m.Note, size.note))
		height += size.note + 3
	}

	gap := size.mark + 3
	var places []image.Rectangle
	for _, corner := range []image.Point{{gap, -size.name * 6 / 10}, {gap, size.name/4 - height}, {gap / 2, gap}, {gap / 2, -gap - height}} {
		right := image.Rect(corner.X, corner.Y, corner.X+width, corner.Y+height)
		left := image.Rect(-right.Max.X, right.Min.Y, -right.Min.X, right.Max.Y)
		places = append(places, right.Add(mark), left.Add(mark))
	}
	crowding := map[image.Rectangle]int{}
	for _, r := range places {
		crowding[r] = countOverlaps(marks, r.Inset(-gap))
	}
	slices.SortStableFunc(places, func(a, b image.Rectangle) int { return cmp.Compare(crowding[a], crowding[b]) })

	for _, r := range places {
		if !d.take(r) {
			continue
		}
		label := memberLabel{spot{Link: m.Link, X: r.Min.X, Y: r.Min.Y + size.name*9/10}, m.Note}
		if r.Min.X < mark.X {
			label.X = r.Max.X
			label.Left = true
		}
		return label, true
	}
	return memberLabel{}, false
}

// textWidth returns about the width of a text whose letters have a size.
func textWidth(text words.Phrase, size int) int {
	const letter = 0.68 // of the size, in the widest font that a browser may fall back on
	return int(math.Ceil(letter * float64(size*uniseg.StringWidth(text.String()))))
}

// Middle returns the middle of the main cluster of at least one site.
func Middle(sites index.SiteSet) Point {
	cells, _ := cellsOf(sites)
	return cells[0].centre()
}

// countOverlaps returns how many of the marks touch an area.
func countOverlaps(marks []image.Rectangle, area image.Rectangle) (n int) {
	for _, mark := range marks {
		if mark.Overlaps(area) {
			n++
		}
	}
	return n
}
