package tables

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/office/workspace"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/table"
)

// This file decides which mapping counts: one that the officer names, then NAME.mapping.yaml, then
// her choices at the desk, then the guess. Only the first brings back a column that was left out.

// OpenWith reads the file for a command. m may be nil, and isNamed says that the officer has named it.
func (s *Sheet) OpenWith(m *mapping.Mapping, isNamed bool) error {
	s.isForCommand, s.given, s.isGivenByName = true, m, isNamed
	s.hasMapping = m != nil
	s.listsColumns = m != nil && len(m.Columns) > 0
	s.isNamed = isNamed && s.listsColumns
	return s.openAs(m)
}

// openAs is OpenWith for the given mapping, or for that with the answers about how the file is read.
func (s *Sheet) openAs(m *mapping.Mapping) error {
	if err := s.Open(m); err != nil || s.In.Table == nil {
		return err
	}
	if s.GuessesPlaces {
		s.guessKind(m.Clone())
	}
	named := &mapping.Mapping{}
	if s.isGivenByName {
		named = s.given
	}
	defer s.noteRecalled(named)
	s.firstHeads = headsOf(s.In.Table)
	if s.given == nil {
		s.recall()
	}
	if s.WasBrought {
		s.isKindGuessed = false
	} else {
		s.leaveOwnersOpen(m.Clone())
	}
	if s.isNamed {
		s.keepDecisions()
		return nil
	}
	s.keepLeftOut()
	return s.checkChoices()
}

// ErrChoices says that the desk's choices can't be read. The desk asks again then, but a command
// would guess, and publish the columns that were left out.
var ErrChoices = errors.New(choicesFile + " says which columns are not published, and can't be read")

func (s *Sheet) checkChoices() error {
	if !s.folder.Exists(choicesFile) {
		return nil
	}
	var all map[string]choices
	content, err := s.folder.ReadFile(choicesFile)
	err = cmp.Or(err, json.Unmarshal(content, &all))
	if c, isSame := all[s.key(s.firstHeads)]; err == nil && isSame {
		_, err = mapping.Parse(choicesFile, []byte(c.Mapping))
	}
	if err != nil {
		return fmt.Errorf("%w: %w", ErrChoices, err)
	}
	return nil
}

func (s *Sheet) mappingFile() string { return workspace.NameOf(s.Name) + mapping.Suffix }

func (s *Sheet) readMapping(file string) (*mapping.Mapping, error) {
	data, err := s.folder.Read(file, draft.MaxDocument)
	if err != nil {
		return nil, err
	}
	return mapping.Parse(file, data)
}

// openAsSaved answers the question of the sheet or the encoding from NAME.mapping.yaml, and reports
// whether that gives a table.
func (s *Sheet) openAsSaved(m *mapping.Mapping) bool {
	saved, err := s.readMapping(s.mappingFile())
	if err != nil || s.IsSites {
		return false
	}
	m.Sheet, m.Encoding = cmp.Or(m.Sheet, saved.Sheet), cmp.Or(m.Encoding, saved.Encoding)
	return s.Open(m) == nil && s.In.Table != nil
}

// useSaved reads the sheet by its NAME.mapping.yaml, unless that is about other columns.
func (s *Sheet) useSaved() error {
	defer s.keepLeftOut()
	if s.IsSites || !s.folder.Exists(s.mappingFile()) {
		return nil
	}
	m, err := s.readMapping(s.mappingFile())
	if err != nil {
		return err
	}
	before := s.In
	m.Type = cmp.Or(m.Type, before.Mapping.Type)
	if s.Open(m) != nil || s.In.Table == nil || errors.As(s.In.Check(), new(*importer.MissingColumnsError)) {
		s.In = before
		return nil
	}
	t, m := s.In.Table, s.In.Mapping
	m.Columns = slices.DeleteFunc(m.Columns, func(c mapping.Column) bool { return t.Column(c.Head) < 0 })
	for i, c := range m.Columns {
		m.Columns[i].Head = t.Columns[t.Column(c.Head)].Head
	}
	for _, c := range t.Columns {
		if m.Column(c.Head) == nil {
			m.Columns = append(m.Columns, mapping.Column{Head: c.Head, To: mapping.Unused, Undecided: true})
		}
	}
	s.saved = m.Clone()
	return nil
}

// isCorrected reports whether the mapping is no longer the saved one.
func (s *Sheet) isCorrected() bool {
	return !bytes.Equal(s.saved.Format(nil), s.In.Mapping.Format(nil))
}

// remembered returns the mappings that may speak of the sheet's columns. The choices for its very
// heads overrule those for tables that are only like it.
func (s *Sheet) remembered() (out []*mapping.Mapping) {
	all := readMap[choices](s.folder, choicesFile)
	_, isSame := all[s.key(s.firstHeads)]
	for _, key := range slices.Sorted(maps.Keys(all)) {
		m, err := all[key].parse()
		if err != nil || isSame && key != s.key(s.firstHeads) {
			continue
		}
		if strings.HasPrefix(key, placesKey) { // It had no use for the columns that speak of a whole system.
			guess, _ := mapping.Guess(s.In.Table, &mapping.Mapping{Rows: mapping.Places}, s.hints())
			for i, column := range m.Columns {
				if g := guess.Column(column.Head); g != nil && !g.To.IsSite() {
					m.Columns[i].To = mapping.Note
				}
			}
		}
		out = append(out, m)
	}
	entries, _ := s.folder.List(".") // Compare and Import report a folder that can't be read.
	for _, e := range entries {
		if strings.HasSuffix(e.Name(), mapping.Suffix) && (e.Name() == s.mappingFile() || !isSame && !s.folder.Exists(s.mappingFile())) {
			if m, err := s.readMapping(e.Name()); err == nil {
				out = append(out, m)
			}
		}
	}
	return out
}

// keepPublishColumns takes over the columns by which a table like this one kept rows private.
func (s *Sheet) keepPublishColumns(old *mapping.Mapping) {
	t, m := s.In.Table, s.In.Mapping
	for _, was := range old.Columns {
		for i, c := range m.Columns {
			if col := t.Column(c.Head); was.To == mapping.Publish && c.To != mapping.Publish && col >= 0 && col == t.Column(was.Head) {
				m.Columns[i] = mapping.Column{Head: c.Head, To: was.To, Values: was.Values}
			}
		}
	}
}

// keepLeftOut takes the guessed meaning from each column that was left out of a table with at least
// half of these heads. So neither another file name nor further columns publish it. If such a column
// is gone, it may have been renamed, and no new column is used.
func (s *Sheet) keepLeftOut() {
	s.keepDecisions()
	t, m, isOut := s.In.Table, s.In.Mapping, map[int]bool{}
	for _, old := range s.remembered() {
		had, isRenamed := map[int]mapping.Field{}, false
		for _, c := range old.Columns {
			had[t.Column(c.Head)] = c.To
			isRenamed = isRenamed || t.Column(c.Head) < 0 && c.To == mapping.Unused && mapping.Known(c.Head)
		}
		if delete(had, -1); len(had) < 2 || 2*len(had) < len(old.Columns) || old.Rows != "" && (old.Rows == mapping.Places) != (m.Rows == mapping.Places) {
			continue
		}
		s.keepPublishColumns(old)
		for col := range t.Columns {
			if had[col] == mapping.Unused || had[col] == "" && isRenamed {
				isOut[col] = true
			}
		}
	}
	if s.LeftOut = nil; len(isOut) == 0 {
		return
	}
	guess, _ := mapping.Guess(t, &mapping.Mapping{Rows: m.Rows}, s.hints())
	fields := map[string]mapping.Field{}
	for _, c := range m.Columns {
		col := t.Column(c.Head)
		if isOut[col] && c.To.IsPublished() && c.To != mapping.Name && (s.In.IsRegister() || guess.Column(t.Columns[col].Head).To == c.To) {
			fields[c.Head], s.LeftOut = mapping.Unused, append(s.LeftOut, c.Head)
		}
	}
	if s.LeftOut != nil {
		Give(m, fields)
		private := s.privateHeads()
		for _, head := range s.LeftOut {
			m.Column(head).Undecided = !private[table.Key(head)]
		}
		s.Guess(m)
	}
}

// MappingFiles returns the files in which a folder may say what columns mean.
func MappingFiles(folder workspace.Folder) []string {
	files, _ := fs.Glob(os.DirFS(string(folder)), "*"+mapping.Suffix) // The pattern is valid.
	return append(files, choicesFile)
}
