package observatory

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"slices"
	"time"

	"github.com/cityproof/cityproof/internal/register/declaration"
)

// State is what an observer remembers of a source, beside its log.
type State struct {
	Readings []Stamp `json:"readings"`
	Holds    []*Hold `json:"holds"`
	// Missing says since which reading a published row is absent.
	Missing map[string]time.Time `json:"missing"`
	// Sightings has the rows with a held cell.
	Sightings map[string]Sighting `json:"sightings,omitempty"`
	// Rows gives the row of each published subject. An erased body no longer names its row, and
	// that row must not be published again.
	Rows map[string]string `json:"rows"`
	// Titles has a fingerprint of each published row's title, by which an erased row is known under a new id.
	Titles map[string]string `json:"titles"`
	Heads  Heads             `json:"heads,omitzero"`
	// Alike gives the reader that spells a row just as its record has it, where that has another.
	Alike map[string]uint32 `json:"alike,omitempty"`
	// Namesakes has a fingerprint of each name that organisations in several regions have had.
	Namesakes map[string]bool `json:"namesakes,omitempty"`

	Position time.Time `json:"position,omitzero"` // Snapshot.At of the last reading
	Tried    time.Time `json:"tried,omitzero"`    // the last run
	Error    string    `json:"error,omitempty"`   // of the last run
	Cache    Cache     `json:"cache,omitzero"`

	// Attachment fetches a file from the observer's log. It is nil if there is no log yet.
	Attachment declaration.Getter `json:"-"`

	packer *packer
	files  map[[sha256.Size]byte][]byte // attachments that are at hand
}

// Last returns the last reading, or zero.
func (s *State) Last() Stamp {
	if len(s.Readings) == 0 {
		return Stamp{}
	}
	return s.Readings[len(s.Readings)-1]
}

// Waiting returns the holds that wait for a person.
func (s *State) Waiting() []*Hold {
	return slices.DeleteFunc(slices.Clone(s.Holds), func(h *Hold) bool { return !h.Waits() })
}

// Decide accepts or dismisses a hold. A decision can be changed while its cells still differ.
func (s *State) Decide(number int, d Decision, reason string, now time.Time) (*Hold, error) {
	if number < 1 || number > len(s.Holds) || len(s.Holds[number-1].Open()) == 0 {
		return nil, fmt.Errorf("nothing is held under number %d", number)
	}
	h := s.Holds[number-1]
	h.Decision, h.Reason, h.Decided = d, reason, now.UTC()
	return h, nil
}

// Recall adds a record from the log to published, if it belongs to the source. by is the
// provenance of its newest revision; a withdrawal by a person is the observer's own.
func (s *State) Recall(published Published, source Source, r Record, by declaration.Provenance) {
	row := s.Rows[r.Subject]
	if r.Body.GetSource().GetRegister() == source.Register() {
		row = RowID(r.Body)
	}
	if row == "" {
		return
	}
	if by != declaration.ImportedByOthers {
		r.Body = nil
	}
	s.remember(published, row, r)
}

func (s *State) remember(published Published, row string, r Record) {
	if s.Rows == nil {
		s.Rows = map[string]string{}
	}
	if s.Titles == nil {
		s.Titles = map[string]string{}
	}
	if r.Body != nil {
		s.Titles[row] = rowColumn.Fingerprint(writtenTitle(r.Body))
	}
	if s.packer == nil {
		s.packer = &packer{}
	}
	published[row], s.Rows[r.Subject] = s.packer.pack(r), row
}

// Commit notes that the events of a reading are in the log.
func (s *State) Commit(published Published, r *Reading, events []Event) {
	if s.Stopped() {
		return
	}
	s.Heads.note(r)
	done := map[string]bool{}
	for _, e := range events {
		if d := e.Draft; d != nil {
			delete(published, RowID(e.old))
			s.remember(published, RowID(d.Body), Record{Subject: cmp.Or(d.Target, d.Subject.String()), Withdrawn: e.Kind == Gone, Body: d.Body})
			done[RowID(d.Body)] = true
			delete(s.Missing, RowID(e.old))
			delete(s.Sightings, e.Row)
		}
	}
	for _, h := range s.Holds {
		for _, c := range h.Cells {
			c.Over = c.Over || h.Decision == Accepted && done[c.Row]
		}
	}
	if !s.Last().Same(r.Stamp) {
		s.Readings = append(s.Readings, r.Stamp)
	}
}
