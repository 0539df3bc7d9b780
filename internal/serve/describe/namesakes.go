package describe

import (
	"context"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
)

// Namesakes are the systems of other cities with the name of the one on the page.
type Namesakes struct {
	Assessed        // of all cities, the record's own included
	Others   int    // the other cities
	All      string // the address of the name's page
	// IsMany says that a comb stands for the cities. Cities then has only a few that say that they have assessed it.
	IsMany bool
	Cities []namesake
}

// namesake is the system that answers for another city.
type namesake struct {
	words.Link        // names the city, and leads to its record
	Answer     string // on an assessment
	Cell       Cell
	InDoubt    bool
}

// AddNamesakes links the newest revision of a present member's own system to the other cities that
// have its name, and to those that have its description.
func AddNamesakes(ctx context.Context, rd *Reader, p *Description) error {
	if p.Body.GetDeployment() == nil || p.Copied || p.Operation == declaration.Withdraw || p.Member.Left || len(rd.Members) < 2 {
		return nil
	}
	named, err := rd.View.SameName(ctx, index.SharedKeyOf(p.Body))
	if err != nil {
		return err
	}
	if named != nil {
		p.Namesakes = NamesakesOf(rd, named, p.City)
	}
	described, err := rd.View.SameDescription(ctx, index.DescriptionKey(p.Body))
	if described != nil && p.Sheet != nil {
		p.Sheet.Same = words.Link{Text: rd.Say("record.same.description", "n", len(described.Cities)-1), Href: SameDescriptionAddress(rd, described.Key)}
	}
	return err
}

// NamesakesOf returns what the record of one of its cities says of a group.
func NamesakesOf(rd *Reader, group *index.Shared, city string) *Namesakes {
	const few, examples = 5, 3
	n := &Namesakes{Assessed: AssessedIn(group), Others: len(group.Cities) - 1, All: SharedAddress(rd, group.Key)}
	n.IsMany = n.Others > few
	// Each city begins with those that follow it, so the first of the alphabet are not asked by all.
	own := 0
	for own < len(group.Cities) && group.Cities[own].City < city {
		own++
	}
	for i := range group.Cities {
		s := group.Cities[i]
		if n.IsMany {
			s = group.Cities[(own+i)%len(group.Cities)]
		}
		if s.City == city || n.IsMany && (s.Assessed != index.Yes || len(n.Cities) == examples) {
			continue
		}
		link := words.Link{Text: rd.CityName(s.City), Href: rd.Link("/records/" + s.Key)}
		n.Cities = append(n.Cities, namesake{link, s.Assessed, AssessedCell(s.Assessed), rd.Members[s.City].InDoubt})
	}
	return n
}
