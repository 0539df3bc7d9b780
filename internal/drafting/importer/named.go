package importer

import (
	"slices"

	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/table"
)

// This file says how far the name of a register's format stands for a yes to a file.

// IsNamedRegister reports whether the user has named that register's format, and the file has nothing that the
// register would not serve. She has then said that the file is public already.
func (in *Input) IsNamedRegister() bool { return in.isNamed }

// hasAdditions reports whether somebody has added to a register's file what may keep some of its rows private.
func (in *Input) hasAdditions() bool {
	for col, c := range in.Table.Columns {
		if !in.register.knows(c.Head) && (c.Hidden || in.Table.IsFilled(col)) {
			return true
		}
	}
	return in.MayMarkRows()
}

// ColumnIn returns the column of a mapping that has a header, or another one that a format has for it. It may return nil.
func ColumnIn(m *mapping.Mapping, format, header string) *mapping.Column {
	headers := []string{header}
	f, _ := formatByName(format) // A table of no known format has no further headers.
	for _, r := range f.registers {
		for _, c := range r.mapping().Columns {
			if all := r.heads(c.Head); slices.ContainsFunc(all, func(other string) bool { return table.Key(other) == table.Key(header) }) {
				headers = append(headers, all...)
			}
		}
	}

	for _, header := range headers {
		if c := m.ColumnLike(header); c != nil {
			return c
		}
	}
	return nil
}
