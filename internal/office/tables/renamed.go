package tables

import (
	"fmt"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/drafting/update"
)

// This file takes the officer's word that a new row is a published record under another name.

// Renamed is a new row that continues a record.
type Renamed struct{ Row, Record update.Row }

// String returns the pair as KEY=SUBJECT, which is how Plan.Rename takes it.
func (r Renamed) String() string { return r.Row.Key + "=" + r.Record.Key }

// Rename notes on the sheet that some new rows of the plan continue records which no row has. Each pair
// is KEY=SUBJECT. The next plan has them as changed rows. After an error, the sheet is as it was.
func (p *Plan) Rename(pairs ...string) error {
	all, unpaired := slices.Clone(p.sheet.Renamed), p.Unpaired()
	for _, pair := range pairs {
		key, subject, hasBoth := strings.Cut(pair, "=")
		row := slices.IndexFunc(p.Rows, func(r update.Row) bool { return r.Key == key && r.State == update.New })
		record := slices.IndexFunc(unpaired, func(r update.Row) bool { return r.Key == subject })
		isTaken := func(r Renamed) bool { return r.Row.Key == key || r.Record.Key == subject }
		switch {
		case !hasBoth:
			return fmt.Errorf("%q is not of the form KEY=RECORD, such as new/permit-check=dep/7", pair)
		case p.Continues(key, subject): // The pairing has found that by itself.
			continue
		case row < 0:
			return fmt.Errorf("no new row has the key %q", key)
		case p.Rows[row].IsPlace:
			return fmt.Errorf("%s is a place, which is matched by its id, its position or its label", key)
		case record < 0:
			return fmt.Errorf("%q is no published record that lacks a row in this file", subject)
		case slices.ContainsFunc(all, isTaken):
			return fmt.Errorf("%s or %s is in another pair already, and each record has one row", key, subject)
		}
		all = append(all, Renamed{p.Rows[row], unpaired[record]})
	}
	p.sheet.Renamed = all
	return nil
}

// same returns the pairs as update.Log has them.
func (s *Sheet) same() map[string]string {
	same := map[string]string{}
	for _, r := range s.Renamed {
		same[r.Row.Key] = r.Record.Key
	}
	return same
}
