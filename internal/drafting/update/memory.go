package update

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
)

const (
	// MemoryFile is the name of the file that has the memory. It lies in the workspace's folder.
	MemoryFile = ".cityproof-tables"
	// MaxMemory bounds that file, in bytes.
	MaxMemory = 256 << 20

	memoryVersion = 1
)

// ErrMemory means that the MemoryFile can't be read.
var ErrMemory = errors.New("the memory of earlier tables can't be read")

// memory is the content of the MemoryFile, as JSON. Its texts and positions are fingerprints. It has
// what never reaches a card or may not have yet, and what releases up to 0.8.0 noted of published tables.
type memory struct {
	Version int `json:"version"`
	// Tables has the rows that are only for filings, and those that such a release has published.
	Tables []*known `json:"tables,omitempty"`
	// Declined has the rows that were declined in this folder. They count even if nothing is ever signed.
	Declined []declined `json:"declined,omitempty"`
	// Hidden and NotAll are only read. See takeEarlierNoes.
	Hidden []string `json:"hidden,omitempty"`
	NotAll []string `json:"not_all,omitempty"`

	// Imports has the marks of the systems of each plain import by such a release. Columns and Words have
	// its columns and the wordMark of each cell that it kept, by the fingerprint of those marks.
	Imports [][]string                 `json:"imports,omitempty"`
	Columns map[string]columns         `json:"columns,omitempty"`
	Words   map[string]map[string]bool `json:"words,omitempty"`
}

// known is a table that was brought.
type known struct {
	Heads   string   `json:"heads"`
	Entries []*entry `json:"entries"`
	Held    []string `json:"held,omitempty"` // the marks of the rows that such a release has held
}

func parseMemory(data []byte) (*memory, error) {
	m := &memory{Version: memoryVersion}
	if len(data) == 0 {
		return m, nil
	}
	if err := json.Unmarshal(data, m); err != nil {
		return nil, fmt.Errorf("%w: %s is damaged: %w", ErrMemory, MemoryFile, err)
	}
	if m.Version != memoryVersion {
		return nil, fmt.Errorf("%w: a later version of Cityproof wrote %s", ErrMemory, MemoryFile)
	}

	isDamaged := func(e *entry) bool { return e == nil || e.Said != nil && isBroken(e) }
	if slices.ContainsFunc(m.Tables, func(t *known) bool { return t == nil || slices.ContainsFunc(t.Entries, isDamaged) }) {
		return nil, fmt.Errorf("%w: %s is damaged", ErrMemory, MemoryFile)
	}
	m.takeEarlierNoes()
	return m, nil
}

func (m *memory) format() ([]byte, error) {
	data, err := json.Marshal(m)
	if err == nil && len(data) >= MaxMemory {
		err = fmt.Errorf("%s would be larger than %d MiB: keep large tables in folders of their own", MemoryFile, MaxMemory>>20)
	}
	return append(data, '\n'), err
}

// remember returns the memory's content with this table's private rows, and with some that are declined.
// It returns nil if that is what the memory has.
func (c *comparison) remember(rows []declined) ([]byte, error) {
	out := *c.memory
	out.Declined = rows

	if c.filed != nil {
		isFiled := map[string]bool{}
		for _, e := range c.filed {
			isFiled[e.Mark] = true
		}
		out.Tables = []*known{{Heads: headsOf(c.in.Table), Entries: c.filed}}
		for _, t := range c.memory.Tables {
			rest := *t
			rest.Entries = slices.DeleteFunc(slices.Clone(t.Entries), func(e *entry) bool { return e.Subject == "" && isFiled[e.Mark] })
			if len(rest.Entries)+len(rest.Held) > 0 {
				out.Tables = append(out.Tables, &rest)
			}
		}
	}
	if c.given.memory == nil && c.filed == nil && len(rows) == 0 {
		return nil, nil
	}

	content, err := out.format()
	if err != nil || bytes.Equal(content, c.given.memory) {
		return nil, err
	}
	return content, nil
}
