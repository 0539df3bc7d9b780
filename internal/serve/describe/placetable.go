package describe

import (
	"cmp"
	"context"
	"maps"
	"math"
	"slices"
	"strconv"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/geo"
)

// PlaceTable shows some places of a revision, with the columns of the city's list.
type PlaceTable struct {
	Total    int            // the rows of the whole list
	Places   int            // its different locations
	Same     []Field        // the columns that have one value for all of them
	Counts   []words.Phrase // for each column with few values, how many places have which
	Heads    []words.Phrase // of the other columns
	Rows     []placeLine
	Unread   words.Phrase // names the columns whose file this site can't read
	Download words.Link   // all places with every column
	File     string       // the address of the city's own file of further columns
}

type placeLine struct {
	words.Link
	Position string
	Cells    []placeCell
}

type placeCell struct{ Head, Text words.Phrase }

// placeColumn is a field of a site, or a column of the file of details.
type placeColumn struct {
	head      words.Phrase
	value     func(p index.Place, details []string) words.Phrase // nil if the place has none
	isCounted bool
}

// maxCompared is the most places that a page reads to compare a column's values. One file holds as many.
const maxCompared = 2000

// TableOfPlaces returns the table of some of a revision's places.
func TableOfPlaces(ctx context.Context, rd *Reader, r *index.Record, shown []index.Place, details *PlaceDetails) (*PlaceTable, error) {
	var all []index.Place
	var err error
	switch {
	case r.Sites.Held < r.Sites.All || r.Sites.Held > maxCompared:
	case len(shown) == r.Sites.Held:
		all = shown
	default:
		if all, err = rd.View.Places(ctx, r, 0, maxCompared); err != nil {
			return nil, err
		}
	}
	t := &PlaceTable{Total: r.Sites.All}
	if t.Places, err = rd.View.CountPlaces(ctx, r); err != nil {
		return nil, err
	}
	columns := t.sumUp(rd.Language, placeColumns(rd.Language, r, details), all, details)
	t.addRows(rd, r, columns, shown, details)
	t.addFiles(rd, r, details)
	return t, nil
}

func placeColumns(l *words.Language, r *index.Record, details *PlaceDetails) (columns []placeColumn) {
	own := func(text string) words.Phrase { return words.Own(text, "") }
	date := func(text string) words.Phrase { return words.Plain(l.Date(text)) }
	number := func(n *int) string {
		if n == nil {
			return ""
		}
		return l.Number(*n)
	}
	add := func(field string, say func(string) words.Phrase, get func(p index.Place) string) {
		value := func(p index.Place, _ []string) words.Phrase {
			if text := get(p); text != "" && (text != p.Label || field != "address" && field != "id") {
				return say(text)
			}
			return nil
		}
		columns = append(columns, placeColumn{words.Label(l.Text("field." + field)), value, field == "purpose"})
	}
	add("address", own, func(p index.Place) string { return p.Address })
	add("lot_address", own, func(p index.Place) string { return p.LotAddress })
	add("purpose", func(text string) words.Phrase { return l.Purposes(own(text)) }, func(p index.Place) string { return p.Purpose })
	for i, head := range details.Heads {
		value := func(_ index.Place, cells []string) words.Phrase {
			if cells[i] == "" {
				return nil
			}
			return words.Shorten(words.Own(cells[i], r.Body.GetLanguage()), words.SentenceChars)
		}
		columns = append(columns, placeColumn{readableHead(head), value, true})
	}
	add("units", words.Plain, func(p index.Place) string { return number(p.Units) })
	add("direction", words.Plain, func(p index.Place) string { return number(p.Direction) })
	add("pixels", words.Plain, func(p index.Place) string { return number(p.Pixels) })
	add("view", own, func(p index.Place) string { return p.View })
	add("kept_for", func(text string) words.Phrase { return words.Plain(l.Duration(text)) }, func(p index.Place) string { return p.KeptFor })
	add("installed_on", date, func(p index.Place) string { return p.InstalledOn })
	add("contact", own, func(p index.Place) string { return p.Contact })
	add("as_of", date, func(p index.Place) string { return p.AsOf })
	add("id", own, func(p index.Place) string { return p.ID })
	return columns
}

// sumUp says what holds for all places of the list, and returns the columns in which they differ.
func (t *PlaceTable) sumUp(l *words.Language, columns []placeColumn, all []index.Place, details *PlaceDetails) (differing []placeColumn) {
	if len(all) < 2 {
		return columns
	}
	cells := make([][]string, len(all))
	for i, p := range all {
		cells[i] = details.Of(p)
	}
	for _, c := range columns {
		places := map[string]int{} // by value
		for i, p := range all {
			places[c.value(p, cells[i]).String()]++
		}
		if len(places) == 1 && places[""] == 0 {
			t.Same = append(t.Same, Field{c.head.String(), []Value{{Link: words.Link{Text: c.value(all[0], cells[0])}}}})
			continue
		}
		differing = append(differing, c)
		if counts := countsOf(l, places, len(all)); c.isCounted && counts != nil {
			t.Counts = append(t.Counts, l.Say("pages.pair", "name", c.head, "value", counts))
		}
	}
	return differing
}

// countsOf says how many places have each value, the commonest first. It returns nil unless a few short
// values divide a list that is too long to see at once.
func countsOf(l *words.Language, places map[string]int, total int) words.Phrase {
	const mostValues = 6
	if total <= recordPlaces || len(places) < 2 || len(places) > mostValues {
		return nil
	}
	var parts []words.Phrase
	for _, value := range slices.SortedFunc(maps.Keys(places), func(a, b string) int { return cmp.Or(places[b]-places[a], cmp.Compare(a, b)) }) {
		name := words.Own(value, "")
		if value == "" {
			name = l.Say("record.places.empty")
		} else if words.Shorten(name, words.BriefChars).String() != value {
			return nil
		}
		parts = append(parts, words.Join(" ", name, words.InBrackets(words.Plain(l.Number(places[value])))))
	}
	return words.Join(" · ", parts...)
}

// addRows leaves out the columns that are empty for all the places shown.
func (t *PlaceTable) addRows(rd *Reader, r *index.Record, columns []placeColumn, shown []index.Place, details *PlaceDetails) {
	cells := make([][]string, len(shown))
	for i, p := range shown {
		cells[i] = details.Of(p)
		t.Rows = append(t.Rows, placeLineOf(rd, r, p))
	}
	for _, c := range columns {
		values := make([]words.Phrase, len(shown))
		for i, p := range shown {
			values[i] = c.value(p, cells[i])
		}
		if !slices.ContainsFunc(values, func(value words.Phrase) bool { return value != nil }) {
			continue
		}
		t.Heads = append(t.Heads, c.head)
		for i, value := range values {
			t.Rows[i].Cells = append(t.Rows[i].Cells, placeCell{c.head, value})
		}
	}
}

func placeLineOf(rd *Reader, r *index.Record, p index.Place) placeLine {
	line := placeLine{Link: words.Link{Text: words.Own(p.Label, "")}}
	if p.Latitude == nil || p.Longitude == nil {
		return line
	}
	line.Position = geo.OnEarth(*p.Latitude, *p.Longitude).String()
	if p.Label == "" {
		line.Text, line.Position = words.Own(line.Position, ""), ""
	}
	// A static copy has no map of a box. Only a door refuses a position off the earth, and a log need not have one.
	if rd.Archived || math.Abs(*p.Latitude) > 90 || math.Abs(*p.Longitude) > 180 {
		return line
	}
	line.Href = rd.Link("/map", "record", r.Key(), "revision", strconv.Itoa(int(r.Revision)), "bbox", geo.BoxAt(*p.Latitude, *p.Longitude).Nearby().String())
	return line
}

func (t *PlaceTable) addFiles(rd *Reader, r *index.Record, details *PlaceDetails) {
	if r.Sites.Held > 0 && r.Sites.Held <= maxCompared && (details.file == nil || details.Heads != nil) {
		t.Download = words.Link{Text: rd.Say("record.places.download", "n", r.Sites.Held),
			Href: rd.Link("/records/"+r.Key()+"/places.csv", "revision", strconv.Itoa(int(r.Revision)))}
	}
	if details.file == nil {
		return
	}
	t.File = attachmentAddress(rd, r, details.file)
	var heads []words.Phrase
	for _, c := range first(declaration.Words(r.Body, declaration.DetailsMeaning), maxDetailsColumns) {
		heads = append(heads, readableHead(c.Head))
	}
	if details.Heads == nil && heads != nil {
		t.Unread = rd.Say("record.places.unread", "columns", rd.List(heads...))
	}
}

// recordPlaces is the number of places on a record's own page.
const recordPlaces = 10

// AddPlaces gives a record's page the first part of its table of places. It has none if a few names on
// the map say all. get reads the attachments of the record's log, and may be nil.
func AddPlaces(ctx context.Context, rd *Reader, p *Description, get declaration.Getter) error {
	const mostOnMap = 5
	details := ReadPlaceDetails(p.Record, get)
	if p.Sites.Held == 0 && details.file == nil {
		return nil
	}
	shown, err := rd.View.Places(ctx, p.Record, 0, recordPlaces)
	if err != nil {
		return err
	}
	if len(shown) == 0 && rd.unsigned {
		shown = first(details.places(), recordPlaces)
	}
	t, err := TableOfPlaces(ctx, rd, p.Record, shown, details)
	if err != nil {
		return err
	}
	if t.Heads != nil || t.Same != nil || details.file != nil || t.Total > mostOnMap {
		p.Places = t
	}
	return nil
}
