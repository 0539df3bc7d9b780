package desk

import (
	"crypto/rand"
	"sync"

	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/office/tables"
)

// sheet is an uploaded table that has not become drafts yet. The desk holds one at a time.
type sheet struct {
	*tables.Sheet
	id        string  // tells its page from that of an earlier upload in another tab
	target    *target // nil unless its rows are the places of a system that has a draft
	replace   bool    // the places replace those of the target
	isSettled bool    // the officer need not see the page about its columns again
	plot      *plot   // the places that its page last showed, or nil

	isFormatGiven bool // a program has brought it
	wasUnlocked   bool // the folder's copies of the cards were refreshed for it
}

// openSheet reads an upload, with the choices that were made for the last file of its heads.
func (v *visit) openSheet(u upload, format string, to *target) (*sheet, error) {
	city, m := v.city(whileWriting), &mapping.Mapping{}
	s := &sheet{Sheet: tables.New(v.desk.folder(), city.Workspace, city.Now, u.name, format, u.content), id: rand.Text(), target: to}
	s.Options.IsAsked, s.IsChosen, s.HasPerson = true, true, true
	s.Options.Declared = v.declared()
	if to != nil {
		s.IsSites, m.Rows = true, mapping.Places
	}
	if err := s.Read(m); err != nil {
		return s, err
	}
	_ = s.NoteFile() // A plan reports a memory that can't be read, and saving a folder that can't be written.
	return s, nil
}

// declared returns a reader of the city's published places, which works while this request lasts.
func (v *visit) declared() func() []mapping.Position {
	return sync.OnceValue(func() []mapping.Position { return tables.Declared(v.city(whileWriting).Records, v.attachment) })
}

// leaveToProgram says that no person reads the sheet's pages. Its drafts carry their questions to the signature.
func (s *sheet) leaveToProgram() { s.HasPerson = false }
