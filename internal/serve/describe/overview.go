package describe

import (
	"html"
	"html/template"
	"maps"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/words"
)

// OverviewRows is the most members that the home page and the year's report have in a table.
const OverviewRows = 24

// Overview is the table of what each member lists. The template "overview" draws it.
type Overview struct {
	Heads []string
	Rows  []OverviewRow
	// Together has the cells of the sums. It is empty unless the rows are all present members.
	Together template.HTML

	rd       *Reader
	reach    Reach
	columns  []index.Class
	assessed bool // a last column says how many systems were assessed
}

// OverviewRow is one member of an Overview.
type OverviewRow struct {
	Member              // its link has its short name
	About  words.Phrase // its country or its kind, and who runs its node
	Log    words.Phrase // nil unless something is amiss
	Mark   words.Link   // to its weakenings; zero unless the page sets it
	Cells  template.HTML
}

// figure is a cell of an Overview.
type figure struct {
	words.Link      // without a text, the cell has a dash
	isWord     bool // its text is no number, and may be empty
	note       words.Phrase
}

// NewOverview returns a table without rows, with the columns in which some of the members have a figure.
func NewOverview(rd *Reader, reach Reach, members []Member) *Overview {
	var all index.Stock
	for _, m := range members {
		all.Add(reach.Stocks[m.ID])
	}

	o := &Overview{rd: rd, reach: reach}
	for _, c := range classes {
		if all.Count(c.Class, index.AllOwn|index.OfOthers).Records == 0 {
			continue
		}
		head := "overview.head." + c.name
		if c.Class == index.OtherSystems && o.columns == nil {
			head = "site.menu.systems"
		}
		o.columns = append(o.columns, c.Class)
		o.Heads = append(o.Heads, rd.Text(head))
	}

	if m := all.Count(index.Systems, index.Current); m.Assessed+m.NotAssessed > 0 {
		o.assessed = true
		o.Heads = append(o.Heads, rd.Text("overview.head.assessed"))
	}
	return o
}

// WholeOverview returns the table of the present governments, and of the other present members that
// list anything of their own. It returns nil if they are more than OverviewRows, or list nothing.
func WholeOverview(rd *Reader, reach Reach) *Overview {
	if reach.Cities > OverviewRows {
		return nil
	}
	members := SomeMembers(rd, func(id string) bool {
		m := Member{City: rd.Members[id]}
		return !m.Left && (m.Governs() || reach.Stocks[id].Count(index.Everything, index.AllOwn).Records > 0)
	})

	o := NewOverview(rd, reach, members)
	if o.Heads == nil {
		return nil
	}
	for _, m := range members {
		o.AddRow(m)
	}
	o.AddSums()
	return o
}

// AddRow adds a member. The result is valid until the next call.
func (o *Overview) AddRow(m Member) *OverviewRow {
	rd := o.rd
	row := OverviewRow{Member: m, About: CountryOrKind(rd.Language, m)}
	row.Link.Text = rd.ShortName(m.ID)
	if m.InDoubt || m.Left || m.Void > 0 || m.Unread() {
		row.Log = LogState(rd, m)
	}

	figures := o.figuresOf(m.ID, o.reach.Stocks[m.ID])
	for i, class := range o.columns {
		if m.Unread() && figures[i].Text == nil { // It may list some in the part of its log that is unread.
			figures[i] = figure{Link: words.Link{Text: rd.Say("overview.unknown")}, isWord: true}
			continue
		}
		figures[i].note = o.sayBesides(o.reach.Stocks[m.ID], class, figures[i].Text != nil)
		figures[i].isWord = figures[i].Text == nil && !m.Governs() // Nobody expects a list of a secretariat.
	}

	if last := len(figures) - 1; o.assessed && figures[last].Text == nil {
		figures[last].isWord = !m.Governs() || m.Unread()
	}

	row.Cells = o.cells(figures)
	o.Rows = append(o.Rows, row)
	return &o.Rows[len(o.Rows)-1]
}

// CountryOrKind names a government's country, or says what any other member is.
func CountryOrKind(l *words.Language, m Member) words.Phrase {
	if m.Governs() {
		return words.Plain(l.Country(m.Country))
	}
	return words.Label(l.Enum(m.Kind()))
}

// AddSums adds the sums of the present members, if more than one lists anything.
func (o *Overview) AddSums() {
	present := o.reach.Present
	if present.Cities(index.Everything, index.Current) < 2 {
		return
	}

	// No filter leaves out the former members, or the data uses of those that have systems.
	hasFormer := slices.ContainsFunc(slices.Collect(maps.Keys(o.reach.Stocks)), func(id string) bool { return o.rd.Members[id].Left })
	figures := o.figuresOf("", present)
	for i := range figures {
		if hasFormer || i < len(o.columns) && o.columns[i] == index.DataUses {
			figures[i].Href = ""
		}
	}

	for i, class := range o.columns {
		if n := present.Cities(class, index.Current); n > 0 {
			figures[i].note = o.rd.Say("overview.in", "cities", o.rd.Say("shared.cities", "n", n))
		}
	}
	o.Together = o.cells(figures)
}

// figuresOf returns a figure for each of Heads. Their links lead to the records of a city, or of all for "".
func (o *Overview) figuresOf(city string, s index.Stock) []figure {
	figures := make([]figure, len(o.Heads))
	for i, class := range o.columns {
		if m := s.Count(class, index.Current); m.Records > 0 {
			figures[i].Text = sayAmount(o.rd.Language, class, m)
			figures[i].Href = RecordsAddress(o.rd, city, s.Filter(class, index.Current))
		}
	}
	if o.assessed {
		figures[len(o.columns)] = o.assessedFigure(city, s)
	}
	return figures
}

func (o *Overview) assessedFigure(city string, s index.Stock) (f figure) {
	a := AssessedOf(s.Count(index.Systems, index.Current))
	switch a.Total() {
	case 0:
		return figure{isWord: true}
	case a.NotSaid:
		return figure{Link: words.Link{Text: o.rd.Say("overview.unknown")}, isWord: true}
	}

	filter := s.Filter(index.Systems, index.Current)
	if a.Yes > 0 {
		filter["assessed"] = []string{index.Yes}
	}
	f.Text = o.rd.Say("pages.cities.of", "count", a.Yes, "total", a.Total())
	f.Href = RecordsAddress(o.rd, city, filter)
	if a.NotSaid > 0 {
		f.note = o.rd.Say("overview.unknown.count", "count", a.NotSaid)
	}
	return f
}

// sayAmount counts some records under the head of their column.
func sayAmount(l *words.Language, class index.Class, m index.Measures) words.Phrase {
	switch {
	case class != index.Cameras:
		return words.Plain(l.Number(m.Records))
	case m.Devices == 0:
		return l.Say("overview.camera_systems", "n", m.Records)
	case m.Uncounted > 0:
		return l.Say("overview.at_least", "count", m.Devices)
	}
	return words.Plain(l.Number(m.Devices))
}

// sayBesides counts what a member lists of a class and its figure leaves out. What is retired is
// told only where the cell would otherwise read as if nothing were listed.
func (o *Overview) sayBesides(s index.Stock, class index.Class, hasFigure bool) words.Phrase {
	l := o.rd.Language
	var parts []words.Phrase
	add := func(p index.Population, id string) {
		if m := s.Count(class, p); m.Records > 0 {
			parts = append(parts, l.Say(id, "count", sayAmount(l, class, m)))
		}
	}
	add(index.Own(index.Coming), "site.phase.coming.count")
	add(index.Own(index.Paused), "site.phase.paused.count")
	if !hasFigure {
		add(index.Own(index.Retired), "site.phase.retired.count")
	}
	add(index.OfOthers, "overview.of_others")

	if parts == nil {
		return nil
	}
	text := words.Join(l.Text("site.comma"), parts...)
	if hasFigure {
		return l.Say("overview.besides", "list", text)
	}
	return text
}

// cells is no template for the reason that writeLink is none.
func (o *Overview) cells(figures []figure) template.HTML {
	l := o.rd.Language
	return markupOf(func(b *strings.Builder) {
		for i, f := range figures {
			writeAll(b, `<td role="cell" data-label="`, html.EscapeString(o.Heads[i]), `">`)
			switch {
			case f.isWord:
				writePhrase(b, l, f.Text)
			case f.Text == nil:
				writeAll(b, `<span aria-hidden="true">–</span><span class="hidden">`, html.EscapeString(l.Text("overview.none")), "</span>")
			default:
				b.WriteString("<b>")
				writeLink(b, l, f.Link)
				b.WriteString("</b>")
			}
			if f.note != nil {
				b.WriteString(" <small>")
				writePhrase(b, l, f.note)
				b.WriteString("</small>")
			}
			b.WriteString("</td> ")
		}
	})
}
