package update

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"maps"
	"slices"

	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/places"
	"github.com/cityproof/cityproof/internal/register/stoplist"
)

// This file makes the entries of the stop list for what a folder leaves out. They have no IDs and no days.

// RuleStops returns an entry for each value that keeps its row private by a mapping. file names the table.
func RuleStops(city, file string, m *mapping.Mapping) (entries []stoplist.Entry) {
	add := func(head, value string) {
		entries = append(entries, stoplist.Entry{Kind: stoplist.Value, Of: stoplist.Of(file, head), Sums: stoplist.ValueSums(city, head, value)})
	}
	rule := m.RowAnswers[mapping.Public]
	for _, value := range slices.Sorted(maps.Keys(rule.Values)) {
		if !rule.Values[value] {
			add(rule.Column, value)
		}
	}
	for _, column := range m.Columns {
		for _, value := range slices.Sorted(maps.Keys(column.Values)) {
			if column.To == mapping.Publish && column.Values[value] == mapping.LeaveOut {
				add(column.Head, mapping.ValueKey(value))
			}
		}
	}
	return entries
}

// PrivateStops returns an entry for each row and each place of the drafts that are only for filings.
func PrivateStops(city string, files []PrivateFile) (entries []stoplist.Entry) {
	for _, file := range files {
		kind := stoplist.Row
		if file.ByColumn {
			kind = stoplist.RuledRow
		}
		for i, d := range rowsAmong(file.Drafts) {
			of := stoplist.Of(file.Name, fmt.Sprint("record ", i+1))
			if d.Target != "" { // It changes a record that is public.
				continue
			}
			if isList := hasSites(d.Body) && importer.RowID(d.Body) == importer.Table+":"+d.Nickname(); !isList {
				entries = appendStop(entries, kind, of, stoplist.NameSums(city, d.Body))
				continue
			}
			sites, _ := places.All(d.Body, func(sum [sha256.Size]byte) ([]byte, error) { // An update reports a list that is gone.
				for _, f := range d.Files {
					if f.SHA256 == sum {
						return f.Content, nil
					}
				}
				return nil, errors.New("the draft names no such file")
			})
			for n, site := range sites {
				entries = appendStop(entries, kind, stoplist.Of(file.Name, fmt.Sprint("place ", n+1)), stoplist.PlaceSums(city, site))
			}
		}
	}
	return entries
}

func appendStop(entries []stoplist.Entry, kind stoplist.Kind, of string, sums []stoplist.Sum) []stoplist.Entry {
	for _, sum := range sums {
		entries = append(entries, stoplist.Entry{Kind: kind, Of: of, Sums: []stoplist.Sum{sum}})
	}
	return entries
}

// Stops returns the entries for the rows that a person has not ticked, and for the places that a rule
// leaves out. settled has the IDs of the entries whose rows go out with these choices. file names the table.
func (r *Result) Stops(file string, choices Choices) (entries []stoplist.Entry, settled []string) {
	c := r.c
	if c == nil || c.log.Stops == nil {
		return nil, nil
	}
	confirms, isShown := c.confirmer(choices), setOf(choices.Shown)
	isHeld, isLeftOut := map[string]bool{}, map[string]bool{}
	for _, a := range c.waiting {
		key := a.row.Key
		isHeld[key] = !confirms(key)
		// An earlier release has kept her answer only in the memory. That also has the odd rows, about which nobody has decided.
		wasUnticked := a.row.Doubt == HeldBefore && !a.isOdd
		isErased := a.row.Doubt == MayBePrivate || a.pair != nil && a.pair.isDoubtful
		isLeftOut[key] = isHeld[key] && !a.isListed && (isShown[key] || wasUnticked && !isErased) && !c.lookalikes[key]
	}
	index := c.log.Stops.Index(stoplist.Row, stoplist.RuledRow, stoplist.Record)
	for _, row := range c.Doubtful { // A row that may be erased or private waits too.
		if _, isWaiting := isHeld[row.Key]; !isWaiting {
			isHeld[row.Key] = !confirms(row.Key)
		}
	}
	if len(index)+len(c.waiting) > 0 {
		for _, row := range c.newRowsOf(c.log.Stops.City) {
			if isLeftOut[row.Key] {
				entries = appendStop(entries, stoplist.Row, stoplist.Of(file, fmt.Sprint("line ", row.Line)), row.sums)
			}
			for _, e := range index.Find(row.sums) {
				if !isHeld[row.Key] {
					settled = append(settled, e.ID)
				}
			}
		}
	}
	return append(entries, c.ruledPlaces(file)...), settled
}

// ruledPlaces returns the entries of the places that a column keeps private. Unlike systems, they get no
// private drafts, so their rows alone are read again without the rule.
func (c *comparison) ruledPlaces(file string) (entries []stoplist.Entry) {
	isPrivate := func(left importer.Left) bool { return left.Reason == importer.Private }
	if !c.isPlaces || !slices.ContainsFunc(c.Report.Left, isPrivate) {
		return nil
	}
	in, opt := *c.in, c.opt
	in.Mapping = in.Mapping.Clone()
	delete(in.Mapping.RowAnswers, mapping.Public)
	opt.Held = map[importer.Line]bool{}
	for _, row := range in.Table.Rows {
		opt.Held[importer.Line{Sheet: row.Sheet, Number: row.Line}] = true
	}
	isRuled := map[importer.Line]bool{} // Hidden rows are read too, and are not meant.
	for _, left := range c.Report.Left {
		if at := (importer.Line{Sheet: left.Sheet, Number: left.Line}); isPrivate(left) {
			isRuled[at] = true
			delete(opt.Held, at)
		}
	}
	lists, _ := in.LeftOut(opt) // Private rows that can't be read name no place, and must not hold up the others.
	for _, list := range lists {
		for _, place := range list.Places {
			if isRuled[importer.Line{Sheet: place.Sheet, Number: place.Line}] {
				of := stoplist.Of(file, fmt.Sprint("line ", place.Line))
				entries = appendStop(entries, stoplist.RuledRow, of, stoplist.PlaceSums(c.log.Stops.City, place.Site))
			}
		}
	}
	return entries
}
