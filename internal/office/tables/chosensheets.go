package tables

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/update"
)

// ErrWhichSheet means that a workbook lacks the sheet that a table's card names, and no other is clearly that one.
var ErrWhichSheet = errors.New("choose the sheet again")

// keepToChosenSheets follows a sheet that the town has chosen among several, and that now has another name. It
// takes the one with most of the table's rows, where in would join all that have the same headers.
func (s *Sheet) keepToChosenSheets(in *importer.Input, c *update.Card) (*importer.Input, error) {
	decided := decisionsOf(c).Sealed()
	names := in.Table.UsedSheets()
	if decided.Sheet == "" || in.Mapping.Sheet != "" || len(names) < 2 {
		return in, nil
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
	chosen := min(strings.Count(decided.Sheet, "/")+1, len(names))
	if least := shared[names[chosen-1]]; least == 0 || chosen < len(names) && shared[names[chosen]] == least {
		return nil, fmt.Errorf("the workbook has no sheet %q any more, and each of %q may be it: %w", decided.Sheet, names, ErrWhichSheet)
	}
	return open(strings.Join(names[:chosen], "/"))
}
