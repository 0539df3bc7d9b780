package update

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/register/changes"
)

// This file decides which records came from the table that is brought. Only those can be missing,
// and only among those does an id alone pair a row: two spreadsheets may both have a row "A-1".

// likeness counts how many rows of the file some records have, and how many they have in all.
type likeness func([]*candidate) (shared, size int, err error)

// origins sorts the records that a row may continue.
type origins struct {
	own    []*candidate // from this table
	loose  []*candidate // imported, and nothing says from where
	others []*candidate // from other tables, or typed
	apart  []*candidate // that the user's name for the list rules out
}

// sort finds this table in the memory, and sorts the records. rows is the size of the file.
func (c *comparison) sort(rows int, like likeness) (*origins, error) {
	o, isSorted, isElsewhere := &origins{}, map[*Record]bool{}, map[*Record]bool{}
	best := 0
	for _, t := range c.memory.Tables {
		members, err := c.membersOf(t)
		if err != nil {
			return nil, err
		}
		for _, e := range t.Entries {
			isElsewhere[e.record] = true
		}
		if !c.mayContinue(members, t.As) {
			o.apart = append(o.apart, members...)
			continue
		}
		shared, size, err := like(members)
		if err != nil {
			return nil, err
		}
		if shared > best && (2*shared >= size || 2*shared >= rows && t.Heads == headsOf(c.in.Table)) {
			best, c.table, o.own = shared, t, members
		}
	}
	for _, m := range o.own {
		isSorted[m.record] = true
	}
	var rest []*candidate
	for _, r := range c.systems {
		if !isSorted[r] {
			m, err := c.recall(r)
			if err != nil {
				return nil, err
			}
			rest = append(rest, m)
		}
	}
	if err := c.sortRest(o, rest, isElsewhere, rows, like); err != nil {
		return nil, err
	}
	slices.SortStableFunc(o.own, func(a, b *candidate) int {
		return cmp.Or(count(b.record.Stands())-count(a.record.Stands()), cmp.Compare(a.record.Statement.Subject.Number, b.record.Statement.Subject.Number))
	})
	return o, nil
}

// sortRest sorts the records that the memory does not have for this table. isElsewhere has those of
// other tables.
func (c *comparison) sortRest(o *origins, rest []*candidate, isElsewhere map[*Record]bool, rows int, like likeness) error {
	byMark, isSorted := map[string]*candidate{}, map[*Record]bool{}
	for _, m := range slices.Backward(rest) {
		if !isElsewhere[m.record] {
			byMark[markOf(m.record.Body)] = m
		}
	}
	for _, marks := range c.memory.Imports {
		var members []*candidate
		for _, mark := range marks {
			if m := byMark[mark]; m != nil {
				members, isElsewhere[m.record] = append(members, m), true
			}
		}
		if !c.mayContinue(members, "") {
			continue
		}
		shared, size, err := like(members)
		if err != nil {
			return err
		}
		for _, m := range members {
			if !isSorted[m.record] && shared > 0 && 2*shared >= min(size, rows) {
				isSorted[m.record], m.base.Columns = true, c.memory.Columns[fingerprint(marks...)]
				m.imported = c.memory.Words[fingerprint(marks...)]
				m.base.HasWords = m.base.HasWords || m.imported != nil
			}
		}
	}
	for _, m := range rest {
		switch {
		case isSorted[m.record] || c.isOfRegister(m.record):
			o.own = append(o.own, m)
		case c.isByName() && !c.hasName(m, !isElsewhere[m.record]):
			o.apart = append(o.apart, m)
		case !isElsewhere[m.record] && importer.RowID(m.record.Body) != "":
			o.loose = append(o.loose, m)
		default:
			m.trust, o.others = completed, append(o.others, m)
		}
	}
	return nil
}

// membersOf returns the published records of a remembered table, if its rows are like the file's.
func (c *comparison) membersOf(t *known) (out []*candidate, _ error) {
	for _, e := range t.Entries {
		switch {
		case e.record == nil, e.Said == nil && e.record.Body == nil:
		case e.Said == nil:
			m, err := c.recall(e.record)
			if err != nil {
				return nil, err
			}
			m.entry, out = e, append(out, m)
		case (e.Said.Group != "") == c.isPlaces:
			out = append(out, &candidate{record: e.record, entry: e, base: e.Said, trust: remembered})
		}
	}
	return out, nil
}

// isOfRegister reports whether a record comes from the known register that the file is of, and is
// about one of the file's organisations. Such a register's ids are its own.
func (c *comparison) isOfRegister(r *Record) bool {
	if !c.in.IsRegister() {
		return false
	}
	prefix, _, _ := strings.Cut(r.Body.GetSourceId(), ":")
	return slices.ContainsFunc(c.trace.Systems, func(s *importer.System) bool {
		return s.ID == importer.RowID(r.Body) ||
			strings.HasPrefix(s.ID, prefix+":") && changes.Organisation(s.Drafts[0].Body) == changes.Organisation(r.Body)
	})
}

// together is how long the signing of one system with its parts may take.
const together = 2 * time.Second

// signedWith returns the loose records that were first signed in one run with paired ones, and that
// no row has. Those between two paired ones are this table's. Of those before and after them nobody
// can tell, because one run may have signed two tables.
func (c *comparison) signedWith(loose []*candidate, isPaired map[*candidate]bool) (between, beside []*candidate) {
	number := func(m *candidate) uint32 { return m.record.Statement.Subject.Number }
	signed := func(m *candidate) time.Time { return c.firsts[m.record].Statement.DeclaredAt }
	loose = slices.SortedFunc(slices.Values(loose), func(a, b *candidate) int {
		return cmp.Or(cmp.Compare(a.kind(), b.kind()), cmp.Compare(number(a), number(b)))
	})
	for len(loose) > 0 {
		n := 1
		for n < len(loose) && loose[n].kind() == loose[0].kind() && number(loose[n]) == number(loose[n-1])+1 && signed(loose[n]).Sub(signed(loose[n-1])).Abs() <= together {
			n++
		}
		var waiting []*candidate
		isAfter := false
		for _, m := range loose[:n] {
			switch {
			case !isPaired[m]:
				waiting = append(waiting, m)
			case isAfter:
				between, waiting = append(between, waiting...), nil
			default:
				beside, waiting, isAfter = append(beside, waiting...), nil, true
			}
		}
		if isAfter {
			beside = append(beside, waiting...)
		}
		loose = loose[n:]
	}
	return between, beside
}

// addUnpaired makes a pair of each record of this table that no row has.
func (c *comparison) addUnpaired(o *origins) {
	isPaired := map[*candidate]bool{}
	for _, p := range c.pairs {
		isPaired[p.candidate] = true
		c.Known += count(p.candidate != nil)
	}
	if c.Known == 0 && c.table == nil {
		return
	}
	between, beside := c.signedWith(o.loose, isPaired)
	for _, m := range slices.Concat(o.own, between, beside) {
		p := &pair{candidate: m}
		if slices.Contains(beside, m) {
			p.why = Untold
		}
		if !isPaired[m] && (!c.isPlaces || m.entry != nil || hasSites(m.record.Body)) {
			c.pairs = append(c.pairs, p)
		}
	}
}
