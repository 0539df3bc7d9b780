package index

import (
	"slices"
	"strings"
	"time"

	"google.golang.org/protobuf/reflect/protoreflect"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/spelling"
	"github.com/cityproof/cityproof/internal/register/vocabulary"
	"github.com/cityproof/cityproof/internal/register/words"
)

// enumFacets are the facets whose values are those of an enum.
var enumFacets = map[string]protoreflect.Enum{
	"type":       declarationv1.DeploymentType(0),
	"notice":     declarationv1.NoticeType(0),
	"status":     declarationv1.Status(0),
	"sector":     declarationv1.Sector(0),
	"role":       declarationv1.PartyRole(0),
	"life_event": declarationv1.LifeEvent(0),
	"impact":     (*declarationv1.Deployment)(nil).GetImpactClass(),
	"source":     (*declarationv1.DataUse)(nil).GetSource(),

	"legal_class": declarationv1.LegalClass(0),
}

// FacetValues returns all values that a facet of records, or the role of a party, can have, in the
// order in which to show them. It returns nil if they are no closed set.
func FacetValues(facet string) (values []string) {
	switch facet {
	case "kind":
		return []string{"deployment", "service", "data_use", "assessment", "commitment", "notice", "finding", "member"}
	case "identifiable", "assessed":
		return []string{"YES", "NO", NotSaid}
	case "legal_basis":
		return []string{Yes, NotSaid}
	case "kept":
		return []string{"NOT_KEPT", "DAY", "WEEK", "MONTH", "LONGER", InWords, NotSaid}
	case "access":
		return []string{"STAFF", "SHARED", "ON_REQUEST", "ROUTINE", InWords, NotSaid}
	case "provenance":
		return []string{string(declaration.CityOwn), string(declaration.ImportedByCity), string(declaration.ImportedByOthers)}
	case "watch", "mentions":
		for _, w := range vocabulary.WatchTerms() {
			values = append(values, w.Name)
		}
	}
	if e, ok := enumFacets[facet]; ok {
		all := e.Descriptor().Values()
		for i := 1; i < all.Len(); i++ {
			values = append(values, enumName(e.Descriptor(), all.Get(i).Number()))
		}
	}
	return values
}

// ReadFacetValue returns the value of a facet that a reader means, or false if no record can have it.
// It takes a code in either case and with spaces for its underscores, and a watched technology
// under any of its names.
func ReadFacetValue(facet, typed string) (value string, ok bool) {
	values := FacetValues(facet)
	if mayLack(facet) {
		values = append(values, NotSaid)
	}
	for _, value := range values {
		if strings.EqualFold(strings.ReplaceAll(value, " ", "_"), strings.ReplaceAll(typed, " ", "_")) {
			return value, true
		}
	}
	switch facet {
	case "kind":
		kind, err := declaration.ReadKind(typed)
		return string(kind), err == nil
	case "month":
		_, err := time.Parse("2006-01", typed)
		return typed, err == nil
	case "watch", "mentions":
		label := spelling.NewLabel(typed)
		for _, term := range values { // The head of a column, such as "Faces", is too vague for a search.
			if slices.ContainsFunc(words.Tags(), func(tag string) bool {
				return spelling.NewLabel(words.In(tag).Text("pages.technology." + messageKey(term) + ".short")).Is(label)
			}) {
				return term, true
			}
		}
		return technologyNamed(typed, label)
	}
	return typed, values == nil
}
