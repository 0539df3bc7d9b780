package update

import (
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/register/table"
)

// This file keeps the notes of secrets through an update from a cleaned copy, because the next file may have them again.

// carrySecrets gives each row its earlier notes of the columns that this file lacks, or has empty. A row that
// is in doubt gets none, so that one yes settles it for good.
func (c *comparison) carrySecrets() {
	isFilled := map[string]bool{}
	for i, column := range c.in.Table.Columns {
		hasCell := func(row table.Row) bool { return row.Stored(i) != "" }
		isFilled[fingerprint(table.Key(column.Head))] = slices.ContainsFunc(c.in.Table.Rows, hasCell)
	}
	isInDoubt := map[int]bool{}
	for _, row := range c.Rows {
		isInDoubt[row.Index] = isInDoubt[row.Index] || c.shifts.isSure(row.Key)
	}
	carried := func(before, now string) string {
		notes := slices.DeleteFunc(split(before, secretSize), func(note string) bool { return isFilled[note[:fingerprintSize]] })
		if len(notes) == 0 {
			return now
		}
		return strings.Join(union(notes, split(now, secretSize)), "")
	}

	for _, p := range c.pairs {
		for _, s := range p.old {
			if s.other != nil && !isInDoubt[s.other.place.Row] {
				s.other.secrets = carried(s.secrets, s.other.secrets)
				s.other.asWritten.Secrets = s.other.secrets
			}
		}
		if c.isPlaces || p.system == nil || p.candidate == nil || isInDoubt[p.system.Row] {
			continue
		}
		if notes := carried(p.base.Secrets, p.says.Secrets); notes != p.says.Secrets {
			p.says.Secrets = notes
			c.noteCoded(p.says, p.system)
		}
		if p.next != nil {
			p.next.Secrets = p.says.Secrets
			p.next.Coded = p.says.Coded
		}
	}
}
