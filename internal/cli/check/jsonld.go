package check

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
)

// thing is a node of a JSON-LD graph.
type thing map[string]any

const ldContext = `{"@context": {"dcat": "http://www.w3.org/ns/dcat#", "dct": "http://purl.org/dc/terms/",
"foaf": "http://xmlns.com/foaf/0.1/", "cpsv": "http://purl.org/vocab/cpsv#", "cv": "http://data.europa.eu/m8g/",
"rdf": "http://www.w3.org/1999/02/22-rdf-syntax-ns#",
"skos": "http://www.w3.org/2004/02/skos/core#", "xsd": "http://www.w3.org/2001/XMLSchema#"},
"@graph": [
`

// graph writes data uses as DCAT-AP datasets in one catalogue per city, and services as CPSV-AP public services.
type graph struct {
	w        io.Writer
	cities   []index.City
	datasets map[string][]thing // by city
	started  bool
	// licencesOf returns the licences that are stated for some cities, by their ids.
	licencesOf func([]index.City) map[string]string
}

func (g *graph) add(t thing) error {
	before := ","
	if !g.started {
		before, g.started = ldContext, true
	}
	if _, err := io.WriteString(g.w, before); err != nil {
		return err
	}
	return term.PrintJSONLine(g.w, t)
}

// siteOf returns the address of a city's pages, below which its records have their lasting addresses.
func siteOf(c index.City) string {
	if strings.Contains(c.URL, "://") {
		return strings.TrimSuffix(strings.TrimSuffix(c.URL, "/"), "/log")
	}
	return "https://" + strings.TrimSuffix(c.Origin, "/log")
}

func literals(text *declarationv1.LocalizedText) []thing {
	out := []thing{}
	for _, t := range text.GetTexts() {
		out = append(out, thing{"@value": t.GetValue(), "@language": t.GetLang()})
	}
	return out
}

func concept(label string) thing {
	return thing{"@type": "skos:Concept", "skos:prefLabel": thing{"@value": label, "@language": "en"}}
}

// undetermined is the language tag of a name: neither the registry nor a record says in which
// language a city or a body is named.
const undetermined = "und"

// tagged gives the strings under some keys of t a language, as CPSV-AP demands. It does so in a
// local context, because programs that read the export as plain JSON expect strings there.
func (t thing) tagged(language string, keys ...string) thing {
	terms := thing{}
	for _, key := range keys {
		terms[key] = thing{"@language": language}
	}
	t["@context"] = terms
	return t
}

// competentAuthority describes the body that answers for a service: the city, unless the record
// names another. In CPSV-AP it is an agent too, and so needs a title and an identifier.
func competentAuthority(body *declarationv1.Party, city index.City, home string) thing {
	name, id := city.Name, city.ID
	if body.GetName() != "" {
		name = body.GetName()
		id = cmp.Or(body.GetMemberId(), body.GetRegistrationNo(), city.ID+"/"+name)
	}
	return thing{
		"@type":          "cv:PublicOrganisation",
		"skos:prefLabel": name,
		"dct:title":      name,
		"dct:identifier": id,
		"dct:spatial":    thing{"@id": home + "#place", "@type": "dct:Location", "skos:prefLabel": city.Name},
	}.tagged(undetermined, "skos:prefLabel", "dct:title")
}

// inGraph reports whether a record is a standing data use or service that its city declared.
func inGraph(r *index.Record) bool {
	return r.Operation != declaration.Withdraw && r.Provenance != declaration.ImportedByOthers && (r.Body.GetDataUse() != nil || r.Body.GetService() != nil)
}

func (g *graph) write(r *index.Record, _ []byte) error {
	city := g.cities[slices.IndexFunc(g.cities, func(c index.City) bool { return c.ID == r.City })]
	en, home := words.English(), siteOf(city)+"/cities/"+city.ID
	address := siteOf(city) + "/r/" + r.Key()
	t := thing{"@id": address, "dct:identifier": r.Key(), "dct:modified": thing{"@value": r.LoggedAt.Format(time.DateOnly), "@type": "xsd:date"}}
	if u := r.Body.GetDataUse(); u != nil {
		t["@type"], t["dct:title"], t["dct:description"] = "dcat:Dataset", literals(u.GetName()), literals(cmp.Or(u.GetSummary(), u.GetName()))
		t["dct:publisher"], t["dcat:version"] = thing{"@id": home}, fmt.Sprint(r.Revision)
		keywords := []string{}
		for _, c := range u.GetCategories() {
			keywords = append(keywords, en.Term(c).String())
		}
		t["dcat:keyword"] = keywords
		g.datasets[r.City] = append(g.datasets[r.City], thing{"@id": address})
		return g.add(t)
	}
	s := r.Body.GetService()
	t["@type"], t["dct:title"], t["dct:description"] = "cpsv:PublicService", literals(s.GetName()), literals(cmp.Or(s.GetSummary(), s.GetName()))
	t["cv:hasCompetentAuthority"] = competentAuthority(s.GetCompetentBody(), city, home)
	if e := s.GetLifeEvent(); e != 0 {
		t["cv:isGroupedBy"] = thing{
			"@type":          "cv:LifeEvent",
			"rdf:type":       thing{"@id": "cv:Event"}, // The shapes don't know that a life event is one.
			"dct:identifier": e.String(),
			"dct:title":      en.Enum(e),
		}.tagged("en", "dct:title")
	}
	channels, sectors := []thing{}, []thing{}
	for i, c := range s.GetChannels() {
		channels = append(channels, thing{
			"@type": "cv:Channel", "dct:identifier": cmp.Or(c.GetUrl(), fmt.Sprintf("%s#channel-%d", r.Key(), i+1)), "dct:type": concept(en.Enum(c.GetKind())),
		})
	}
	for _, sector := range s.GetSectors() {
		sectors = append(sectors, concept(en.Enum(sector)))
	}
	t["cv:hasChannel"], t["cv:sector"] = channels, sectors
	return g.add(t)
}

// flush writes the catalogues and ends the document.
func (g *graph) flush() error {
	publishers := slices.DeleteFunc(slices.Clone(g.cities), func(c index.City) bool { return len(g.datasets[c.ID]) == 0 })
	licences := g.licencesOf(publishers)
	for _, c := range publishers {
		home := siteOf(c) + "/cities/" + c.ID
		publisher := thing{
			"@id":            home,
			"@type":          "foaf:Agent",
			"foaf:name":      c.Name,
			"dct:title":      c.Name,
			"dct:identifier": c.ID,
		}.tagged(undetermined, "dct:title")
		catalogue := thing{
			"@id": home + "#catalogue", "@type": "dcat:Catalog", "dcat:dataset": g.datasets[c.ID], "dct:title": "Data uses of " + c.Name,
			"dct:description": fmt.Sprintf("Declared in the log %s, at size %d with the root %s.", c.Origin, c.Size, c.Root),
			"dct:publisher":   publisher,
		}
		// It stands on the catalogue. On a dataset it would license the personal data that a record describes.
		if uri := licences[c.ID]; uri != "" {
			catalogue["dct:license"] = thing{"@id": uri, "@type": "dct:LicenseDocument"}
		}
		if err := g.add(catalogue); err != nil {
			return err
		}
	}
	end := "]}\n"
	if !g.started {
		end = ldContext + end
	}
	_, err := io.WriteString(g.w, end)
	return err
}
