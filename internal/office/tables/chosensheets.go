package tables

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/drafting/update"
)

// ErrWhichSheet means that a workbook lacks the sheet that a table's card names, and no other is clearly that one.
var ErrWhichSheet = errors.New("choose the sheet again")

// keepToChosenSheets follows a sheet that the town has chosen among several, and that now has another name. Of
// those that in would join, it takes the one with most of the table's rows, and never one that was left out before.
func (s *Sheet) keepToChosenSheets(in *importer.Input, c *update.Card) (*importer.Input, error) {
	decided := c.Suggested().Sealed()
	used := in.Table.UsedSheets()
	names := slices.DeleteFunc(slices.Clone(used), c.Suggested().LeavesOutSheet)
	switch {
	case in.Mapping.Sheet != "":
		return in, nil
	case len(names) == len(used) && (decided.Sheet == "" || len(used) < 2):
		return askAboutNewSheets(in, c.Suggested()), nil
	}

	lost := fmt.Errorf("the workbook does not show the sheet that the town has chosen, and has %q: %w", used, ErrWhichSheet)
	if len(names) == 0 {
		return nil, lost
	}

	open := func(sheet string) (*importer.Input, error) {
		opt := s.Options
		opt.Mapping = in.Mapping.Clone()
		opt.Mapping.Sheet = sheet
		return importer.Open(s.format, s.data, opt)
	}
	shared := map[string]int{}
	for _, name := range names {
		if alone, err := open(name); err == nil && alone.Table != nil {
			shared[name] = s.town().SharedWith(c, update.CellsOf(alone.Table, decided))
		}
	}

	slices.SortStableFunc(names, func(a, b string) int { return shared[b] - shared[a] })
	chosen := len(names)
	if decided.Sheet != "" {
		chosen = min(chosen, strings.Count(decided.Sheet, "/")+1)
	}
	if least := shared[names[chosen-1]]; least == 0 || chosen < len(names) && shared[names[chosen]] == least {
		return nil, lost
	}
	return open(strings.Join(names[:chosen], "/"))
}

// askAboutNewSheets returns in, or a question in its place if it joins a sheet about which nobody has decided.
// The same headers don't say that a sheet's rows are meant. Only a known register's download has a sheet for each row.
func askAboutNewSheets(in *importer.Input, decided update.Decisions) *importer.Input {
	used := in.Table.UsedSheets()
	known := slices.DeleteFunc(slices.Clone(used), func(name string) bool { return !decided.JoinsSheet(name) })
	if len(used) < 2 || len(known) == len(used) || in.IsRegister() {
		return in
	}

	choices := used
	if len(known) > 1 {
		choices = []string{strings.Join(known, "/")}
	}
	q := mapping.Question{Setting: mapping.Sheet}
	for _, choice := range append(choices, strings.Join(used, "/")) {
		q.Readings = append(q.Readings, mapping.Reading{Value: choice})
	}
	return &importer.Input{Format: in.Format, Mapping: in.Mapping, Questions: []mapping.Question{q}}
}
