package importer

import (
	"slices"

	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/table"
)

// IsNamedRegister reports whether the user has named that register's format. That counts as "public: yes" unless
// the mapping says otherwise.
func (in *Input) IsNamedRegister() bool { return in.isNamed }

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
