package describe

import (
	"context"
	"slices"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/words"
)

// Served says that a server keeps or kept one of a city's keys, or returns nil.
func Served(rd *Reader, city string) words.Phrase {
	if rd.Register.Served {
		return rd.Say("served.city")
	}
	if rd.Register.Roster == nil {
		return nil
	}
	switch m := rd.Register.Roster().Member(city); {
	case m == nil || len(m.Served) == 0:
		return nil
	case m.IsServed():
		return rd.Say("served.city")
	}
	return rd.Say("served.city.was")
}

// servedCaveats says if such a key has signed r. A lone log's keys have no labels, so there any may be one.
func servedCaveats(ctx context.Context, rd *Reader, r *index.Record) ([]Caveat, error) {
	if said := Served(rd, r.City); said == nil {
		return nil, nil
	} else if rd.Register.Served {
		return []Caveat{{Text: said}}, nil
	}
	signed, err := rd.View.Signed(ctx, r)
	if err != nil {
		return nil, err
	}
	for _, by := range signed.Envelope.Signatures {
		if slices.Contains(rd.Register.Roster().Member(r.City).Served, by.KeyID) {
			return []Caveat{{Text: rd.Say("served.record")}}, nil
		}
	}
	return nil, nil
}
