package update

import (
	"slices"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/stoplist"
	"github.com/cityproof/cityproof/internal/register/table"
	"github.com/cityproof/cityproof/internal/register/words"
)

// This file holds a table's rows against the stop list, which has what other folders have erased or
// left out. leftout.go says what this folder adds to it.

// restoreSources gives a row the source id that an erasure has put in place of its own, so that it still finds its record.
func (c *comparison) restoreSources() {
	index := c.log.Stops.Index(stoplist.Words)
	if len(index) == 0 || c.isPlaces {
		return
	}
	for _, system := range c.trace.Systems {
		for _, e := range index.Find(stoplist.SourceSums(c.log.Stops.City, system.Drafts[0].Body)) {
			r := c.bySubject[e.Of]
			if r == nil || r.Body.GetSourceId() == "" {
				continue
			}
			for _, d := range system.Drafts {
				d.Body.SourceId = new(r.Body.GetSourceId())
			}
		}
	}
}

// doubtErasedRows has each new row that was erased as a whole wait for a yes to its own key. It returns
// the records that such a row would be known by, so that no other row need be suspected of being one.
func (c *comparison) doubtErasedRows() (isListed map[string]bool) {
	index := c.log.Stops.Index(stoplist.Record)
	if len(index) == 0 {
		return nil
	}
	for _, p := range c.pairs {
		if p.candidate == nil && index.Find(stoplist.RecordSums(c.log.Stops.City, p.system.Drafts[0].Body)) != nil {
			p.isDoubtful = true
			c.lookalikes[p.row(New).Key] = true
		}
	}
	if c.isPlaces { // The name of a list is not in its file, so its places may come under any other.
		return nil
	}
	return recordsListed(c.log.Stops, stoplist.Record)
}

// recordsListed returns the records of which the stop list has an entry of some kind.
func recordsListed(list *stoplist.List, kind stoplist.Kind) map[string]bool {
	isListed := map[string]bool{}
	for _, e := range list.Held() {
		isListed[e.Of] = isListed[e.Of] || e.Kind == kind
	}
	return isListed
}

// noteErasedCells gives each new or changed row the public columns in which it would bring erased words back.
func (c *comparison) noteErasedCells() {
	scanner := c.log.Stops.Scanner()
	if scanner == nil {
		return
	}
	for _, rows := range [][]Row{c.Rows, c.Doubtful} {
		for i, row := range rows {
			if row.Index == 0 || row.IsList || row.State == Changed && !changesInto(row, scanner) {
				continue
			}
			for _, column := range c.used {
				if scanner.Find(c.in.Table.Rows[row.Index-1].Cell(column.index)) != nil {
					rows[i].Erased = append(rows[i].Erased, column.title)
				}
			}
		}
	}
}

// changesInto reports whether a changed row gives its record erased words. Its other cells may have
// such words too, where the record has the mark of the erasure and keeps that.
func changesInto(row Row, scanner *stoplist.Scanner) bool {
	hasErased := func(text string) bool { return scanner.Find(text) != nil }
	return slices.ContainsFunc(row.Cells, func(c Cell) bool { return hasErased(c.Value) }) ||
		slices.ContainsFunc(row.Changes, func(c changes.Change) bool { return hasErased(c.New.Say(words.English()).String()) })
}

// newRow is a row of the file that no record has, with the fingerprints of its name or its places.
type newRow struct {
	Row
	sums []stoplist.Sum
	pair *pair // nil for a place
}

func (c *comparison) newRowsOf(city string) (all []newRow) {
	sites := map[string][]*declarationv1.Site{}
	for _, m := range c.moves {
		if m.old == nil {
			sites[m.key] = append(sites[m.key], m.new.place.Site)
		}
	}
	for _, a := range c.findArrivals() {
		row := newRow{Row: a.row, pair: a.pair}
		if a.pair != nil {
			row.sums = stoplist.NameSums(city, a.pair.system.Drafts[0].Body)
		}
		for _, site := range sites[a.row.Key] {
			row.sums = append(row.sums, stoplist.PlaceSums(city, site)...)
		}
		all = append(all, row)
	}
	return all
}

// leftOutElsewhere returns the keys of the new rows that the stop list has, by their names or by a cell.
func (c *comparison) leftOutElsewhere() map[string]bool {
	names := c.log.Stops.Index(stoplist.Row, stoplist.RuledRow)
	values := &valueTest{comparison: c, index: c.log.Stops.Index(stoplist.Value), known: map[cellAt]bool{}}
	if len(names)+len(values.index) == 0 {
		return nil
	}
	rows := c.newRowsOf(c.log.Stops.City)
	if slices.ContainsFunc(rows, func(row newRow) bool { return names.Find(row.sums) != nil }) {
		c.dropPublished(names)
	}
	isLeftOut := map[string]bool{}
	for _, row := range rows {
		// A cell that has changed from no to yes ends what that cell has decided, and not what a person has.
		saysYes := c.in.Mapping.Restricts(mapping.Public) || c.in.Mapping.Has(mapping.Publish) && (row.pair == nil || row.pair.system.Publish == mapping.Keep)
		counts := func(e stoplist.Entry) bool { return e.Kind == stoplist.Row || !saysYes }
		if slices.ContainsFunc(names.Find(row.sums), counts) || values.holds(c.in.Table.Rows[row.Index-1]) {
			isLeftOut[row.Key] = true
		}
	}
	return isLeftOut
}

// dropPublished takes the names and places that are public out of an index. Somebody has decided anew about those.
func (c *comparison) dropPublished(index stoplist.Index) {
	city := c.log.Stops.City
	for _, r := range c.systems {
		if r.Stands() && !c.isPlaces {
			index.Drop(stoplist.NameSums(city, r.Body))
		}
	}
	for _, p := range c.pairs {
		if p.candidate == nil || !p.record.Stands() {
			continue
		}
		for _, site := range p.sites {
			index.Drop(stoplist.PlaceSums(city, site))
		}
	}
}

// cellAt is a text in a column.
type cellAt struct {
	col  int
	text string
}

// valueTest finds the cells that another folder's rule takes for a no.
type valueTest struct {
	*comparison
	index     stoplist.Index
	known     map[cellAt]bool
	published map[int]map[stoplist.Sum]bool // the values of the published rows, of the columns that were asked for
}

func (t *valueTest) holds(row table.Row) bool {
	if len(t.index) == 0 {
		return false
	}
	for col, column := range t.in.Table.Columns {
		at := cellAt{col, row.Cell(col)}
		isNo, isKnown := t.known[at]
		if !isKnown {
			sum := t.sumOf(at)
			isNo = t.index[sum] != nil && !decidesPublic(t.in.Mapping, column.Head) && !t.publishedIn(col)[sum]
			t.remember(at, isNo)
		}
		if isNo {
			return true
		}
	}
	return false
}

func (t *valueTest) remember(at cellAt, isNo bool) {
	const most = 100_000 // Columns of ids and positions would fill the memory, and never repeat.
	if len(t.known) < most {
		t.known[at] = isNo
	}
}

func (t *valueTest) sumOf(at cellAt) stoplist.Sum {
	return stoplist.ValueSums(t.log.Stops.City, t.in.Table.Columns[at.col].Head, mapping.ValueKey(at.text))[0]
}

func (t *valueTest) publishedIn(col int) map[stoplist.Sum]bool {
	if t.published == nil {
		t.published = map[int]map[stoplist.Sum]bool{}
	}
	if t.published[col] != nil {
		return t.published[col]
	}
	sums, isSeen := map[stoplist.Sum]bool{}, map[string]bool{}
	for _, row := range t.publishedRows(nil) {
		if text := row.Cell(col); !isSeen[text] {
			isSeen[text] = true
			sums[t.sumOf(cellAt{col, text})] = true
		}
	}
	t.published[col] = sums
	return sums
}

// decidesPublic reports whether the mapping has a rule of its own for a column, which then counts more than another folder's.
func decidesPublic(m *mapping.Mapping, head string) bool {
	if column := m.Column(head); column != nil && column.To == mapping.Publish {
		return true
	}
	rule := m.RowAnswers[mapping.Public]
	return rule.Column != "" && table.Key(rule.Column) == table.Key(head)
}
