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

// withReading adds the columns of a table that are private by some test, unless an earlier reading is the same.
func withReading(all []keptBack, t *table.Table, isPrivate func(table.Column) bool) []keptBack {
	var private []string
	for _, column := range t.Columns {
		if isPrivate(column) {
			private = append(private, headMark(column.Head))
		}
	}
	now := keptBack{union(nil, headMarksOf(t)), union(nil, private)}

	isSame := func(k keptBack) bool { return slices.Equal(k.Heads, now.Heads) && slices.Equal(k.Private, now.Private) }
	if now.Private == nil || slices.ContainsFunc(all, isSame) {
		return all
	}
	return append(all, now)
}

// keptBackAfter returns memory.KeptBack after this reading, which replaces the earlier ones of its table.
func (c *comparison) keptBackAfter() []keptBack {
	m := c.in.Mapping
	published := publishedHeaders(m)
	others := slices.DeleteFunc(slices.Clone(c.memory.KeptBack), func(k keptBack) bool { return k.isOfTable(published) })
	return withReading(others, c.in.Table, func(column table.Column) bool {
		return m.ColumnLike(column.Head).IsPrivate() || column.Hidden && !m.Hidden
	})
}

// KeptBackOf returns those of a file's headers that the folder's last reading of any table has kept private or found
// hidden. content is that of the folder's MemoryFile.
func KeptBackOf(content []byte, t *table.Table) (headers []string, _ error) {
	remembered, err := parseMemory(content)
	if err != nil {
		return nil, err
	}
	for _, column := range t.Columns {
		if slices.ContainsFunc(remembered.KeptBack, func(k keptBack) bool { return slices.Contains(k.Private, headMark(column.Head)) }) {
			headers = append(headers, column.Head)
		}
	}
	return headers, nil
}

// keptBackIn is like KeptBackOf for the columns that a mapping publishes, but only a reading of their own table counts.
func keptBackIn(content []byte, m *mapping.Mapping) (headers []string, _ error) {
	remembered, err := parseMemory(content)
	if err != nil {
		return nil, err
	}

	published := publishedHeaders(m)
	for _, header := range published {
		keeps := func(k keptBack) bool {
			return slices.Contains(k.Private, headMark(header)) && k.isOfTable(published)
		}
		if slices.ContainsFunc(remembered.KeptBack, keeps) {
			headers = append(headers, header)
		}
	}
	return headers, nil
}

// KeptBackSince returns the header of a column that the run publishes, and that a later reading of its table has
// kept private or found hidden. It returns "" if there is none. content is that of the folder's MemoryFile.
func (r *Run) KeptBackSince(content []byte) (string, error) {
	headers, err := keptBackIn(content, r.Card.Sealed())
	for _, header := range headers {
		if !slices.Contains(r.Card.Unseen, header) { // Otherwise the drafts have no cell of it.
			return header, nil
		}
	}
	return "", err
}
