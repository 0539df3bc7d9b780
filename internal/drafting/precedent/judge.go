package precedent

import (
	"cmp"
	"maps"
	"slices"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/cell"
	"github.com/cityproof/cityproof/internal/register/table"
)

// Verdict is what the log says of the open columns.
type Verdict struct {
	// Found has the columns whose meaning or public header the log corrects.
	Found []mapping.Column
	// Unpublished has the headers of the guessed columns that the table never published.
	Unpublished []string
	// WasAttended says that a list has details which it gets only once a person has answered for it.
	WasAttended bool
}

// Apply changes a mapping as the verdict says. The unpublished columns are left for a person to decide.
func (v Verdict) Apply(m *mapping.Mapping) {
	corrected := slices.Clone(v.Found)
	for _, header := range v.Unpublished {
		corrected = append(corrected, mapping.Column{Head: header, To: mapping.Unused, Undecided: true})
	}
	for _, c := range corrected {
		was := m.Column(c.Head)
		if was == nil {
			m.Columns = append(m.Columns, c)
			continue
		}
		if mapping.IsCoordinate(was.To) {
			m.Coordinates, m.Exchanged = "", nil
		}
		if was.To != c.To && (was.To == mapping.Accountable || c.To == mapping.Accountable) {
			m.Own = nil
		}
		*was = c
	}
}

// judge decides the columns of one table.
type judge struct {
	t         *table.Table
	m         *mapping.Mapping
	log       *Log
	witnesses []witness
	filled    map[mapping.Field]bool // see Log.filled
	// open has the columns that may still get a meaning, and settled those that are published.
	open, settled []*mapping.Column
	verdict       Verdict
}

// Judge decides the open columns, which it is given by their headers. An open column is either
// undecided or guessed. Without a published row to go by, the verdict is empty.
func Judge(t *table.Table, m *mapping.Mapping, log *Log, open []string) Verdict {
	j := &judge{t: t, m: m, log: log}
	for _, header := range open {
		j.open = append(j.open, cmp.Or(m.Column(header), &mapping.Column{Head: header, To: mapping.Unused}))
	}
	for i, c := range m.Columns {
		if c.To.IsPublished() && t.Column(c.Head) >= 0 && !slices.Contains(open, c.Head) {
			j.settled = append(j.settled, &m.Columns[i])
		}
	}
	j.findWitnesses()
	if len(j.witnesses) == 0 {
		return Verdict{}
	}
	j.filled = log.filled(m.Rows == mapping.Places)
	for _, s := range j.wordSources() {
		j.findWords(s)
		j.verdict.WasAttended = j.verdict.WasAttended || s.field == detail && j.needsPerson(s)
	}
	for _, c := range slices.Clone(j.open) {
		if c.To.Path() != "" && j.confirms(c) {
			j.settle(c, *c)
		}
	}
	for _, f := range mapping.Fields() {
		j.findField(f)
	}
	for _, c := range j.open {
		if c.To.IsPublished() && j.isFilled(c) && !j.mayStand(c) {
			j.verdict.Unpublished = append(j.verdict.Unpublished, c.Head)
		}
	}
	return j.verdict
}

// settle closes an open column with a meaning.
func (j *judge) settle(c *mapping.Column, as mapping.Column) {
	j.open = slices.DeleteFunc(j.open, func(other *mapping.Column) bool { return other == c })
	j.settled = append(j.settled, &as)
	if as.To != c.To || as.Label != c.Label {
		j.verdict.Found = append(j.verdict.Found, as)
	}
}

// findWitnesses gives each item its row. If the guess has paired few of them, or paired them by their
// points alone, a column that has their names does it better.
func (j *judge) findWitnesses() {
	isList := j.m.Rows == mapping.Places
	records := map[*declarationv1.Body]values{}
	all := make([]witness, len(j.log.Items))
	for i, item := range j.log.Items {
		if records[item.Bodies[0]] == nil {
			records[item.Bodies[0]] = valuesOfRecord(item.Bodies, isList)
		}
		all[i] = witness{list: item.Bodies[0], record: records[item.Bodies[0]], place: values{}}
		if item.Site != nil {
			all[i].place.addSite(item.Site)
		}
		for _, c := range item.Details {
			all[i].place.add(source{detail, c.Head}, c.Value)
		}
		if item.Row > 0 {
			all[i].row = j.t.Rows[item.Row-1]
			j.witnesses = append(j.witnesses, all[i])
		}
	}
	name := source{field: mapping.Name}
	if isList {
		name.field = mapping.Label
	}
	named := 0
	for _, c := range slices.Concat(j.settled, j.open) {
		named = max(named, j.measure(&mapping.Column{Head: c.Head}, name).agreeing)
	}
	for _, c := range j.open {
		if 2*named > len(all) {
			return
		}
		if found := j.pairByName(all, name, j.t.Column(c.Head)); 2*len(found) > len(all) {
			j.witnesses, named = found, len(found)
		}
	}
}

// pairByName returns the items whose name stands in a column, each with that row. Namesakes take their
// rows in turn.
func (j *judge) pairByName(items []witness, name source, col int) (found []witness) {
	rows := map[string][]table.Row{}
	for _, row := range j.t.Rows {
		key := keyOf(row.Cell(col))
		rows[key] = append(rows[key], row)
	}
	for _, w := range items {
		for _, key := range slices.Sorted(maps.Keys(w.keysOf(name))) {
			if len(rows[key]) > 0 {
				w.row, rows[key] = rows[key][0], rows[key][1:]
				found = append(found, w)
				break
			}
		}
	}
	return found
}

// wordSources lists the headers under which the witnesses have words or details.
func (j *judge) wordSources() []source {
	seen := map[source]bool{}
	for _, w := range j.witnesses {
		for _, v := range []values{w.record, w.place} {
			for s := range v {
				if s.header != "" {
					seen[s] = true
				}
			}
		}
	}
	return slices.SortedFunc(maps.Keys(seen), func(a, b source) int {
		return cmp.Or(cmp.Compare(a.header, b.header), cmp.Compare(a.field, b.field))
	})
}

// findWords finds the column whose cells are published under a header. That is the column of that
// header, unless it has few of those cells and another has most.
func (j *judge) findWords(s source) {
	hasHeader := func(c *mapping.Column) bool { return table.Key(c.PublicHead()) == table.Key(s.header) }
	if slices.ContainsFunc(j.settled, hasHeader) {
		return
	}
	var c *mapping.Column
	if at := slices.IndexFunc(j.open, hasHeader); at >= 0 {
		c = j.open[at]
	}
	if c == nil || !j.measure(c, s).hasMost() {
		other, _ := j.best(s)
		c = cmp.Or(other, c)
	}
	if c == nil {
		return
	}
	as := *c
	switch {
	case s.field == detail && !c.To.IsSite() && j.measure(c, source{field: c.To}).published > 0:
		// Its cells fill a field of the list too.
	case s.field == detail:
		as = mapping.Column{Head: c.Head, To: mapping.Text}
	case c.To != s.field && c.As != s.field:
		as = mapping.Column{Head: c.Head, To: s.field, Sure: s.field != mapping.Text}
	}
	if !hasHeader(c) {
		as.Label = s.header
	}
	j.settle(c, as)
}

// needsPerson reports whether a script would not have made details of a column: it fills a field, or
// all places of a list have the same cell in it.
func (j *judge) needsPerson(s source) bool {
	fillsField := func(c *mapping.Column) bool { return c.PublicHead() == s.header && c.To != mapping.Text }
	if slices.ContainsFunc(j.settled, fillsField) {
		return true
	}
	first, differs := map[*declarationv1.Body]map[string]bool{}, map[*declarationv1.Body]bool{}
	for _, w := range j.witnesses {
		keys, isSeen := first[w.list]
		if !isSeen {
			keys = w.place[s]
			first[w.list] = keys
		}
		differs[w.list] = differs[w.list] || keys == nil || !maps.Equal(keys, w.place[s])
	}
	return slices.Contains(slices.Collect(maps.Values(differs)), false)
}

// confirms reports whether a guessed column has most values of its field. A list has only the first
// of its places' starts, so their own field counts too.
func (j *judge) confirms(c *mapping.Column) bool {
	a := j.measure(c, source{field: c.To})
	if a.published > 0 && j.measure(c, source{field: importer.FieldOfEachPlace(c.To)}).hasMost() {
		return true
	}
	return a.hasMost() && (j.filled[c.To] || a.isMostlyPublic())
}

// findField finds the column of a published field that no column has yet.
func (j *judge) findField(f mapping.Field) {
	s := source{field: f}
	isPublished := slices.ContainsFunc(j.witnesses, func(w witness) bool { return w.keysOf(s) != nil })
	hasField := func(c *mapping.Column) bool { return c.To == f }
	if !isPublished || !f.Suits(j.m.Rows) || slices.ContainsFunc(j.settled, hasField) || j.isExplained(s) {
		return
	}
	if c, as := j.best(s); c != nil {
		j.settle(c, as)
	}
}

// isExplained reports whether a published column has most values of a source. It may have another
// meaning: a summary is made of the purpose if the table has no column for it.
func (j *judge) isExplained(s source) bool {
	return slices.ContainsFunc(j.settled, func(c *mapping.Column) bool { return j.measure(c, s).hasMost() })
}

// best returns the open column that has most values of a source, and the way to read it. It returns
// nil if there is none, or if two have as many and neither was guessed to have that meaning.
func (j *judge) best(s source) (best *mapping.Column, as mapping.Column) {
	most, isTied := 0, false
	for _, c := range j.open {
		for _, way := range waysToRead(c.Head, s.field) {
			a := j.measure(&way, s)
			switch {
			case !j.isTelling(a, s):
			case c.To == s.field:
				return c, way
			case a.agreeing > most:
				best, as, most, isTied = c, way, a.agreeing, false
			case a.agreeing == most && c != best:
				isTied = true
			}
		}
	}
	if isTied {
		return nil, mapping.Column{}
	}
	return best, as
}

// isTelling reports whether an agreement is enough to publish a column whose header says nothing.
func (j *judge) isTelling(a agreement, s source) bool {
	switch {
	case !a.hasMost() || !a.beatsChance():
		return false
	case s.header != "", s.field == mapping.Name && j.m.Rows != mapping.Places, s.field == mapping.Label:
		return true
	case !j.filled[s.field]: // Somebody may have typed the values, and a code is easily met by chance.
		return a.isVaried && a.isMostlyPublic() && !a.isCoded
	}
	return a.isVaried
}

func (j *judge) isFilled(c *mapping.Column) bool {
	col := j.t.Column(c.Head)
	return slices.ContainsFunc(j.t.Rows, func(row table.Row) bool { return cell.Said(row.Cell(col)) })
}

// mayStand reports whether a guess stands although its column has few of the published values. Its
// cells may all have changed, or it only fills the gaps that another column leaves.
func (j *judge) mayStand(c *mapping.Column) bool {
	s := source{field: c.To}
	if mapping.IsCoordinate(c.To) {
		return j.filled[mapping.Point]
	}
	if c.To != mapping.Text && j.filled[c.To] && !j.isExplained(s) {
		return true
	}
	isNamed := func(other *mapping.Column) bool { return other.To == mapping.Name }
	if isNamed(c) && j.m.Rows != mapping.Places && !slices.ContainsFunc(j.settled, isNamed) {
		return true // No row goes out without a name.
	}
	own := j.measure(c, s)
	if !j.filled[c.To] && !own.isMostlyPublic() {
		return false
	}
	for _, other := range j.settled {
		for i, agrees := range j.measure(other, s).rows {
			own.rows[i] = own.rows[i] && !agrees
		}
	}
	return own.isMostlyPublic() || slices.Contains(own.rows, true)
}
