package update

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// This file lets a table's first card take over the records that an earlier release has imported.

// adoptable returns the imports that no card has, each with what the folder's memory has of it.
func (c *comparison) adoptable() (loose []*candidate, _ error) {
	if !c.log.Adopts {
		return nil, nil
	}
	remembered, err := c.rememberedRecords()
	if err != nil {
		return nil, err
	}
	importOf := map[string]string{}
	for _, marks := range slices.Backward(c.memory.Imports) {
		key := fingerprint(marks...)
		for _, mark := range marks {
			importOf[mark] = key
		}
	}

	for _, r := range c.unowned() {
		m := remembered[r.Key()]
		if m == nil {
			if m, err = c.recall(r, c.first); err != nil {
				return nil, err
			}
			m.earlierTable = importOf[markOf(r.Body)]
			m.base.Columns = c.memory.Columns[m.earlierTable]
			m.imported = c.memory.Words[m.earlierTable]
			m.base.HasWords = m.base.HasWords || m.imported != nil
		}
		loose = append(loose, m)
		delete(remembered, r.Key())
	}

	isOwned := c.owned()
	for _, subject := range slices.Sorted(maps.Keys(remembered)) {
		if m := remembered[subject]; m.record.Body == nil && !isOwned[subject] { // Only the memory knows its row.
			loose = append(loose, m)
		}
	}
	return loose, nil
}

// rememberedRecords returns the records of whose rows an earlier release has noted the cells, by subject.
func (c *comparison) rememberedRecords() (map[string]*candidate, error) {
	all := map[string]*candidate{}
	for i, t := range slices.Backward(c.memory.Tables) {
		for _, stored := range t.Entries {
			if stored.Said == nil || (stored.Said.Group != "") != c.isPlaces {
				continue
			}
			e := *stored
			if err := c.link(&e); err != nil {
				return nil, err
			}
			if e.isLinked {
				all[e.Subject] = &candidate{record: c.bySubject[e.Subject], base: e.Said, trust: remembered, earlierTable: fmt.Sprint(i + 1)}
			}
		}
	}
	return all, nil
}

// addUnadopted makes a pair of each import that may have had a row in this table, and has none now.
func (c *comparison) addUnadopted(loose []*candidate, isPaired map[*candidate]bool) {
	isThisTable := map[string]bool{}
	for _, m := range loose {
		if isPaired[m] {
			c.IsAdoption = true
			isThisTable[m.earlierTable] = m.earlierTable != ""
		}
	}
	isRestored := c.Known > 0 && c.log.Card != nil && !c.log.Card.IsVouched // Its later rows may all be renamed.
	if !c.IsAdoption && !isRestored {
		return
	}

	for _, m := range loose {
		switch {
		case isPaired[m]:
		case isThisTable[m.earlierTable] || c.isOfRegister(m.record):
			c.pairs = append(c.pairs, &pair{candidate: m})
		case m.earlierTable == "" && c.mayBeRow(m.record):
			c.pairs = append(c.pairs, &pair{candidate: m, why: Untold})
		}
	}
}

// mayBeRow reports whether a table like this one can have given a record.
func (c *comparison) mayBeRow(r *Record) bool {
	if c.isPlaces {
		return isList(r) && (!c.opt.IsAsGiven || hasNickname(r, c.opt.As))
	}
	id := r.Body.GetSourceId()
	isImport := importer.IsOwnID(id) || id == r.Body.GetNickname() // The desk of the first release gave a row its nickname as id.
	return isImport && !isList(r) && r.Statement.Subject.Kind == c.pairs[0].says.kind()
}

// hasNickname reports whether a list was imported under a nickname. Those of several systems begin with it.
func hasNickname(r *Record, as string) bool {
	_, first, _ := strings.Cut(r.Body.GetSourceId(), ":")
	return slices.ContainsFunc([]string{r.Body.GetNickname(), first}, func(name string) bool {
		return name == as || strings.HasPrefix(name, as+"-")
	})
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

// Unpublished returns the headers of the columns that the mapping publishes, and of which no paired
// record has a cell. Somebody may have kept them private. So she may if a record got its cell only later, as
// by hand, while another lacks its own.
func (r *Result) Unpublished() (headers []string, _ error) {
	c := r.c
	isPublished, isAdded, isLacking := map[string]bool{}, map[string]bool{}, map[string]bool{}
	for _, p := range c.pairs {
		if p.system == nil || p.candidate == nil || p.record.Body == nil {
			continue
		}
		sites, err := c.sitesOf(p.record)
		if err != nil {
			return nil, err
		}

		parts := c.partsOf(p.record)
		firsts := make([]*Record, len(parts))
		for i, part := range parts {
			if firsts[i], err = c.first(part); err != nil {
				return nil, err
			}
		}

		file, record, first := traces{bodies: p.says.whole(), sites: allSiteFields}, tracesOf(parts, sites), tracesOf(firsts, sites)
		for _, column := range c.used {
			agrees := record.agrees(file, column)
			isPublished[column.title] = isPublished[column.title] || column.isWithheldIn(parts) || agrees && first.of(column) != nil
			isAdded[column.title] = isAdded[column.title] || agrees
			isLacking[column.title] = isLacking[column.title] || file.of(column) != nil && record.of(column) == nil
		}
		if !describe(p.record.Body).MadeUp {
			isPublished[c.headerOf(mapping.ID)] = true
		}
	}

	for _, column := range c.used {
		if !isPublished[column.title] && (!isAdded[column.title] || isLacking[column.title]) && column.to != mapping.Name {
			headers = append(headers, column.title)
		}
	}
	return headers, nil
}

func (c *comparison) headerOf(f mapping.Field) string {
	if i := slices.IndexFunc(c.used, func(column usedColumn) bool { return column.to == f }); i >= 0 {
		return c.used[i].title
	}
	return ""
}

// PublishedWords returns the cells that the paired records have as words, one for each header and without values.
func (r *Result) PublishedWords() (all []declaration.Cell) {
	for _, system := range r.Continued() {
		for _, part := range r.c.partsOf(system) {
			for _, cell := range declaration.Words(part.Body) {
				if cell.Value = ""; !slices.Contains(all, cell) {
					all = append(all, cell)
				}
			}
		}
	}
	return all
}

// findStruckEarlier returns the marks of the rows of each import by an earlier release of which the log has a
// part. Somebody has struck the others from its drafts.
func (c *comparison) findStruckEarlier() map[string]bool {
	var all []string
	for _, marks := range c.memory.Imports {
		if slices.ContainsFunc(marks, func(mark string) bool { return c.byMark[mark] != nil }) {
			all = append(all, marks...)
		}
	}
	return setOf(all)
}
