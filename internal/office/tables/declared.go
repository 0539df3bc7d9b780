package tables

import (
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/places"
	"github.com/cityproof/cityproof/internal/register/publication"
)

// Declared returns the points of a city's systems, for importer.Options.Declared.
func Declared(records []publication.Published, get declaration.Getter) (out []mapping.Position) {
	for _, r := range records {
		if r.Body.GetDeployment() == nil || r.Body.GetSource() != nil || r.Statement.Operation == declaration.Withdraw {
			continue
		}
		sites := r.Body.GetDeployment().GetSites()
		if out == nil && get != nil { // One attached list is enough to tell where the city lies.
			if all, err := places.All(r.Body, get); err == nil {
				sites = all
			}
		}
		for _, s := range sites {
			if p := s.GetPoint(); p != nil {
				out = append(out, mapping.Position{Latitude: p.GetLatitudeE7(), Longitude: p.GetLongitudeE7()})
			}
		}
	}
	return out
}
