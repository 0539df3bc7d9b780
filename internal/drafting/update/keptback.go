package update

import (
	"slices"

	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/table"
)

// This file lets a folder remember the columns that were private or hidden when it last read a table. Drafts
// that were written earlier may still have them, and no card knows of that before the first signature.

// keptBack is one such reading. Both lists have fingerprints of headers, in ascending order.
type keptBack struct {
	Heads   []string `json:"heads"`
	Private []string `json:"private"`
}

func headMark(header string) string { return fingerprint(table.Key(header)) }

// isOfTable reports whether the reading had all of some headers.
func (k keptBack) isOfTable(headers []string) bool {
	return !slices.ContainsFunc(headers, func(header string) bool { return !slices.Contains(k.Heads, headMark(header)) })
}

func publishedHeaders(m *mapping.Mapping) (headers []string) {
	for _, column := range m.Columns {
		if column.To.IsPublished() {
			headers = append(headers, column.Head)
		}
	}
	return headers
}

// keptBackAfter returns memory.KeptBack after this reading, which replaces the earlier ones of its table.
func (c *comparison) keptBackAfter() []keptBack {
	m := c.in.Mapping
	var now keptBack
	for _, column := range c.in.Table.Columns {
		now.Heads = append(now.Heads, headMark(column.Head))
		if m.ColumnLike(column.Head).IsPrivate() || column.Hidden && !m.Hidden {
			now.Private = append(now.Private, headMark(column.Head))
		}
	}

	published := publishedHeaders(m)
	all := slices.DeleteFunc(slices.Clone(c.memory.KeptBack), func(k keptBack) bool { return k.isOfTable(published) })
	if now.Private != nil {
		all = append(all, keptBack{union(nil, now.Heads), union(nil, now.Private)})
	}
	return all
}

// KeptBackSince returns the header of a column that the run publishes, and that a later reading of its table has
// kept private or found hidden. It returns "" if there is none. content is that of the folder's MemoryFile.
func (r *Run) KeptBackSince(content []byte) (string, error) {
	m, err := parseMemory(content)
	if err != nil {
		return "", err
	}

	published := publishedHeaders(r.Card.Sealed())
	for _, later := range m.KeptBack {
		for _, header := range published {
			isInDrafts := !slices.Contains(r.Card.Unseen, header)
			if isInDrafts && slices.Contains(later.Private, headMark(header)) && later.isOfTable(published) {
				return header, nil
			}
		}
	}
	return "", nil
}
