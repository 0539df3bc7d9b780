package desk

import (
	"cmp"
	"crypto/rand"
	"sync"

	"github.com/cityproof/cityproof/internal/drafting/assumption"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/office/tables"
)

// sheet is an uploaded table that has not become drafts yet. The desk holds one at a time.
type sheet struct {
	*tables.Sheet
	id        string                  // tells its page from that of an earlier upload in another tab
	target    *target                 // nil unless its rows are the places of a system that has a draft
	replace   bool                    // the places replace those of the target
	isSettled bool                    // the officer need not see the page about its columns again
	unchosen  map[string]bool         // the heads of the filled columns whose menus she has left open
	uses      []assumption.Assumption // the technologies that its page last asked about
	plot      *plot                   // the places that its page last showed, or nil
}

// openSheet reads an upload, with the choices that were made for the last file of its heads.
func (v *visit) openSheet(u upload, format string, to *target) (*sheet, error) {
	city, m := v.city(whileWriting), &mapping.Mapping{}
	s := &sheet{Sheet: tables.New(v.desk.folder(), city.Workspace, city.Now, u.name, format, u.content), id: rand.Text(), target: to,
		unchosen: map[string]bool{}}
	s.Options.IsAsked, s.IsChosen, s.HasPerson = true, true, true
	s.Options.Declared = v.declared()
	if to != nil {
		s.IsSites, m.Rows = true, mapping.Places
	}
	return s, s.Read(m)
}

// declared returns a reader of the city's published places, which works while this request lasts.
func (v *visit) declared() func() []mapping.Position {
	return sync.OnceValue(func() []mapping.Position { return tables.Declared(v.city(whileWriting).Records, v.attachment) })
}

// mixedCase is the value of the field case for rows of several types.
const mixedCase = "mixed"

// caseNames has the values of the field case that are not the names of their types.
var caseNames = map[string]string{"algorithm_or_ai": "algorithm", "camera_system": "camera", "sensor_network": "sensor",
	"data_platform": "platform", "digital_twin": "twin"}

// typeNamed returns the type that a value of the field case stands for, or "".
func typeNamed(name string) string {
	for _, term := range mapping.Type.Terms() {
		if cmp.Or(caseNames[term], term) == name {
			return term
		}
	}
	return ""
}

// hasSystems reports whether the sheet gives new systems, which need a type.
func (s *sheet) hasSystems() bool {
	return s.target == nil && (s.In.Mapping.Rows != mapping.DataUses || len(s.In.Mapping.Systems) > 0)
}
