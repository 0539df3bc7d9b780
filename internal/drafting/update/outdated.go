package update

import (
	"slices"

	"github.com/cityproof/cityproof/internal/drafting/assumption"
	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/table"
)

// This file notices that a table has overtaken its unsigned drafts. Whoever deletes a name from a row, marks the
// row as secret or takes it out, and brings the file again, no longer means what an earlier draft says.

// draftedRun is what a folder remembers of a run with new rows, until the log has them.
type draftedRun struct {
	ID string `json:"id"`
	// Rows has the digest of each new row's cells, by its mark. That of a list is the whole table's.
	Rows map[string]string `json:"rows"`
	// Sample has the digests of the table's first rows, by which a file without the drafted ones is known.
	Sample []string `json:"sample"`
	// Heads and Names have the fingerprints of its headers and of those rows' names. They tell a file in which a whole
	// column was deleted or rewritten.
	Heads []string `json:"heads,omitempty"`
	Names []string `json:"names,omitempty"`
	// Outdated has the marks of the rows that the table's last file had otherwise, or lacked.
	Outdated []string `json:"outdated,omitempty"`
}

// digestsOf returns one for all cells of each row, and then one for the whole table.
func digestsOf(t *table.Table) []string {
	all := make([]string, 0, len(t.Rows)+1)
	var cells []string
	for _, row := range t.Rows {
		cells = cells[:0]
		for _, text := range row.All() {
			cells = append(cells, text)
		}
		slices.Sort(cells) // Moving a column changes nothing.
		all = append(all, fingerprint(cells...))
	}
	return append(all, fingerprint(slices.Sorted(slices.Values(all))...))
}

// namesOf returns the fingerprints of what some rows of a file are called.
func namesOf(in *importer.Input, rows []table.Row) (all []string) {
	for _, column := range in.Mapping.Columns {
		col := in.Table.Column(column.Head)
		if col < 0 || column.To != mapping.Name && !slices.Contains(labelFields, column.To) {
			continue
		}
		for _, row := range rows {
			if text := row.Cell(col); text != "" {
				all = append(all, fingerprint("name", text))
			}
		}
	}
	return all
}

func headMarksOf(t *table.Table) (all []string) {
	for _, column := range t.Columns {
		all = append(all, headMark(column.Head))
	}
	return all
}

// isOfFile reports whether a file has one of the sampled rows: as it was, or by its name and under no other header.
func (run draftedRun) isOfFile(t *table.Table, isPresent map[string]bool) bool {
	has := func(sum string) bool { return isPresent[sum] }
	isNewHead := func(head string) bool { return !slices.Contains(run.Heads, head) }
	return slices.ContainsFunc(run.Sample, has) || slices.ContainsFunc(run.Names, has) && !slices.ContainsFunc(headMarksOf(t), isNewHead)
}

// outdate holds the remembered runs against a file. It leaves those of other tables as they are.
func (m *memory) outdate(in *importer.Input) {
	if m.Drafted == nil {
		return
	}
	isPresent := setOf(slices.Concat(digestsOf(in.Table), namesOf(in, in.Table.Rows)))
	for i, run := range m.Drafted {
		var outdated []string
		for mark, digest := range run.Rows {
			if !isPresent[digest] {
				outdated = append(outdated, mark)
			}
		}
		if len(outdated) < len(run.Rows) || run.isOfFile(in.Table, isPresent) {
			m.Drafted[i].Outdated = union(nil, outdated)
		}
	}
}

// NoteDrafted adds the outcome's run to its Memory, if it has new rows. Call it after Conclude.
func (o *Outcome) NoteDrafted() error {
	const mostRuns, sampled = 20, 20
	if o.Run == nil || o.Run.ID == "" {
		return nil
	}
	content := o.Memory
	if content == nil {
		content = o.of.given.memory
	}
	m, err := parseMemory(content)
	if err != nil {
		return err
	}

	t := o.of.in.Table
	digests := digestsOf(t)
	run := draftedRun{ID: o.Run.ID, Rows: map[string]string{}, Sample: digests[:min(len(digests), sampled)]}
	run.Heads = headMarksOf(t)
	run.Names = namesOf(o.of.in, t.Rows[:min(len(t.Rows), sampled)])
	for _, d := range o.New {
		if p := o.pairs[d]; o.of.isPlaces {
			run.Rows[p.mark()] = digests[len(digests)-1]
		} else {
			run.Rows[p.mark()] = digests[p.system.Row-1]
		}
	}

	m.Drafted = slices.DeleteFunc(m.Drafted, func(other draftedRun) bool { return other.ID == run.ID })
	m.Drafted = append(m.Drafted[max(0, len(m.Drafted)-mostRuns+1):], run)
	o.Memory, err = m.format()
	return err
}

// draftedAfter returns memory.Drafted after this reading, without the runs whose rows all have records.
func (c *comparison) draftedAfter() []draftedRun {
	isPublished := map[string]bool{}
	for _, card := range c.log.Cards {
		for _, e := range card.Rows {
			isPublished[e.Mark] = e.isLinked
		}
	}

	next := memory{Drafted: slices.DeleteFunc(slices.Clone(c.memory.Drafted), func(run draftedRun) bool {
		for mark := range run.Rows {
			if !isPublished[mark] && c.byMark[mark] == nil {
				return false
			}
		}
		return true
	})}
	if len(next.Drafted) == 0 {
		return nil
	}
	next.outdate(c.in)
	return next.Drafted
}

// OutdatedAmong returns an objection for each of some drafts whose row has changed in the table, or has left
// it, since the run. content is that of the folder's MemoryFile.
func (r *Run) OutdatedAmong(drafts []*draft.Draft, content []byte) (all []Objection, _ error) {
	m, err := parseMemory(content)
	if err != nil {
		return nil, err
	}
	at := slices.IndexFunc(m.Drafted, func(run draftedRun) bool { return run.ID == r.ID })
	if at < 0 {
		return nil, nil
	}

	isOutdated := setOf(m.Drafted[at].Outdated)
	for _, d := range rowsAmong(drafts) {
		if origin, _ := assumption.OriginOf(d); isOutdated[origin.Row] {
			all = append(all, Objection{Draft: d, Name: title(d.Body)})
		}
	}
	return all, nil
}
