package tables

import (
	"errors"
	"path/filepath"

	"github.com/cityproof/cityproof/internal/drafting/update"
	"github.com/cityproof/cityproof/internal/ledger/stopfile"
	"github.com/cityproof/cityproof/internal/register/stoplist"
)

// This file connects a table with the folder's copy of the stop list. Package office exchanges that copy.

// stopListOf returns the list that a plan goes by, or nil if no city is known.
func stopListOf(s *Sheet, city City) *stoplist.List {
	if city.Stops != nil {
		return city.Stops
	}
	id := s.Options.City
	if len(city.Records) > 0 {
		id = city.Records[0].Statement.City
	}
	if id == "" {
		return nil
	}
	list, _ := s.folder.StopList(id).Read() // Signing reports damage.
	return list
}

// saveStops adds what the table leaves out to the folder's copy of the stop list, and notes there
// which of its rows go out after all.
func saveStops(d *Drafts) error {
	p, s := d.plan, d.plan.sheet
	if p.stops == nil {
		return nil
	}
	file := filepath.Base(s.Name)
	rows, settled := p.Stops(file, d.choices)
	entries := append(update.RuleStops(p.stops.City, file, s.In.Mapping), rows...)
	if len(entries)+len(settled) == 0 {
		return nil
	}
	added, err := s.folder.StopList(p.stops.City).Add(entries, s.Options.Now, settled...)
	d.HasStops = d.HasStops || added > 0
	if errors.Is(err, stopfile.ErrFull) { // The next exchange warns of it.
		return nil
	}
	return err
}
