package tables

import (
	"bytes"
	"cmp"
	"errors"
	"io/fs"
	"os"
	"slices"

	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/office/workspace"
	"github.com/cityproof/cityproof/internal/register/draft"
)

// This file reads a sheet before its table is known: by a mapping that the officer names, else by
// NAME.mapping.yaml, else by the folder's last choices for its headers, else by a guess. A card overrules them.

// OpenWith reads the file for a command. m may be nil, and isNamed says that the officer has named it.
func (s *Sheet) OpenWith(m *mapping.Mapping, isNamed bool) error {
	s.isForCommand, s.given, s.isGivenByName = true, m, isNamed
	s.only = s.Options.Only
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

	s.firstHeads = headsOf(s.In.Table)
	if s.given == nil {
		s.recall()
	}
	if s.WasBrought {
		s.isKindGuessed = false
	} else {
		s.leaveOwnersOpen(m.Clone())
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
	if s.IsSites || !s.folder.Exists(s.mappingFile()) {
		return nil
	}
	m, err := s.readMapping(s.mappingFile())
	if err != nil {
		return err
	}
	before := s.In
	m.Type = cmp.Or(m.Type, before.Mapping.Type)
	m.Encoding = cmp.Or(m.Encoding, before.Mapping.Encoding)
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

// MappingFiles returns the files in which a folder may say what columns mean.
func MappingFiles(folder workspace.Folder) []string {
	files, _ := fs.Glob(os.DirFS(string(folder)), "*"+mapping.Suffix) // The pattern is valid.
	return append(files, choicesFile)
}
