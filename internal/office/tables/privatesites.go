package tables

import (
	"bytes"

	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/drafting/update"
)

// This file remembers the private places of a sheet that gives no table's run.

// NoesOfSites returns the rows that a sheet which IsSites keeps private or hides, or nil.
func (p *Plan) NoesOfSites() *update.Card {
	if !p.sheet.IsSites {
		return nil
	}
	return update.NoesOfSites(p.sheet.In.Mapping, p.sheet.In.PrivateSites(p.options, p.Report), p.Sites)
}

// memoryChange is what a sheet has done to the folder's update.MemoryFile.
type memoryChange struct{ before, after []byte }

// NotePrivateSites has the folder remember the places that the plan keeps private, although it gives no draft.
func (p *Plan) NotePrivateSites() error {
	s := p.sheet
	if s.IsTrial || s.In.Mapping.Rows != mapping.Places {
		return nil
	}
	before, err := s.folder.TableMemory()
	if err != nil {
		return err
	}
	after, err := update.WithSites(before, s.In.PrivateSites(p.options, p.Report), p.Sites, nil)
	if err != nil || after == nil {
		return err
	}
	s.noted = &memoryChange{before, after}
	return s.folder.Write(update.MemoryFile, after)
}

// ForgetPrivateSites undoes NotePrivateSites before a person answers anew, unless the memory has changed since.
func (s *Sheet) ForgetPrivateSites() error {
	noted := s.noted
	if s.noted = nil; noted == nil {
		return nil
	}
	switch now, err := s.folder.TableMemory(); {
	case err != nil || !bytes.Equal(now, noted.after):
		return err
	case noted.before == nil:
		return s.folder.Remove(update.MemoryFile)
	}
	return s.folder.Write(update.MemoryFile, noted.before)
}
