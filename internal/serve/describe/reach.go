package describe

import (
	"context"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/words"
)

// Reach is the one source of the figures that pages give of the members.
type Reach struct {
	// Systems counts the present members' own systems, in any phase.
	Systems int
	// Cities counts the present governments, and any other present member that has a system.
	// Countries counts their countries.
	Cities, Countries int

	// Stocks has each member that lists anything, by its id. Present is the sum of those that have not left.
	Stocks  map[string]index.Stock
	Present index.Stock
}

// ReachOf counts what the members list on the reader's day.
func ReachOf(ctx context.Context, rd *Reader) (reach Reach, err error) {
	if reach.Stocks, err = rd.View.Stocks(ctx); err != nil {
		return reach, err
	}

	countries := map[string]bool{}
	for id, c := range rd.Members {
		if c.Left {
			continue
		}
		reach.Present.Add(reach.Stocks[id])
		if (Member{City: c}).Governs() || reach.SystemsOf(id) > 0 {
			reach.Cities++
			countries[c.Country] = true
		}
	}

	reach.Countries = len(countries)
	reach.Systems = reach.Present.Count(index.Systems, index.AllOwn).Records
	return reach, nil
}

// SystemsOf counts a member's own systems, in any phase.
func (r Reach) SystemsOf(id string) int {
	return r.Stocks[id].Count(index.Systems, index.AllOwn).Records
}

// SayIdle explains why Systems is more than the overview counts. It returns nil if they are the same.
func (r Reach) SayIdle(l *words.Language) words.Phrase {
	if r.Present.Count(index.Systems, index.Current).Records == r.Systems {
		return nil
	}
	return l.Say("overview.with_idle", "systems", l.Say("site.systems", "n", r.Systems))
}

// classes are the classes in the order of sentences and columns, with the names of their messages.
var classes = []struct {
	index.Class
	name string
}{
	{index.Cameras, "cameras"},
	{index.Algorithms, "algorithms"},
	{index.OtherSystems, "others"},
	{index.DataUses, "data"},
	{index.Services, "services"},
}

// SayStock lists what a population has of some classes, as in "22,042 cameras, 96 algorithms and
// 100 services". It returns nil if it has nothing.
func SayStock(l *words.Language, s index.Stock, of index.Class, p index.Population) words.Phrase {
	var things []words.Phrase
	for _, c := range classes {
		m := s.Count(c.Class&of, p)
		switch {
		case m.Records == 0:
		case c.Class == index.Cameras && m.Devices == 0:
			things = append(things, l.Say("overview.camera_systems", "n", m.Records))
		case c.Class == index.Cameras && m.Uncounted > 0:
			things = append(things, l.Say("overview.at_least", "count", l.Say("overview.cameras", "n", m.Devices)))
		case c.Class == index.Cameras:
			things = append(things, l.Say("overview.cameras", "n", m.Devices))
		case c.Class == index.OtherSystems && things == nil:
			things = append(things, l.Say("site.systems", "n", m.Records))
		default:
			things = append(things, l.Say("overview."+c.name, "n", m.Records))
		}
	}
	if things == nil {
		return nil
	}
	return l.List(things...)
}

// AssessedOf returns what is said about the risks of some systems.
func AssessedOf(m index.Measures) Assessed {
	return Assessed{Yes: m.Assessed, No: m.NotAssessed, NotSaid: m.Records - m.Assessed - m.NotAssessed}
}

// RecordsAddress returns the address of the list of the records that fit a filter, and are of a city
// unless that is "".
func RecordsAddress(rd *Reader, city string, filter map[string][]string) string {
	if city != "" {
		filter["city"] = []string{city}
	}
	return rd.Address(rd.Tag(), "/records", filter)
}
