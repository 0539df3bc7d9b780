package web

import (
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/describe"
	"github.com/cityproof/cityproof/internal/serve/listing"
)

// cityTabs returns the tabs of a city's page. chosen is "" for the first, and "asked" for the second.
func cityTabs(rd *describe.Reader, id, chosen string) []listing.Choice {
	return []listing.Choice{
		{Link: words.Link{Text: rd.Say("site.city.uses"), Href: rd.Link("/cities/" + id)}, Chosen: chosen == ""},
		{Link: words.Link{Text: rd.Say("site.city.asked"), Href: rd.Link("/cities/" + id + "/asked")}, Chosen: chosen == "asked"},
	}
}
