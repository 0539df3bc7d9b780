package stoplist

import (
	"fmt"
	"slices"
	"strings"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// This file makes the fingerprints by which a row is known again. Each function returns none for
// what has no letter or digit.

func sumsOf(city, what, text string) []Sum {
	if text = fold(text); text == "" {
		return nil
	}
	return []Sum{sumOf(city, what, text)}
}

// NameSums returns the fingerprint of a record's name.
func NameSums(city string, b *declarationv1.Body) []Sum {
	return sumsOf(city, "name", firstText(declaration.Name(b)))
}

// SourceSums returns the fingerprint of the id that a record has in its table.
func SourceSums(city string, b *declarationv1.Body) []Sum {
	return sumsOf(city, "source", b.GetSourceId())
}

// RecordSums returns the fingerprints of a record's name, of its id, and of a description that is
// long enough to be its own. A row that keeps one of the three is known again.
func RecordSums(city string, b *declarationv1.Body) []Sum {
	const shortestOwn = 30
	sums := NameSums(city, b)
	if _, id, _ := strings.Cut(b.GetSourceId(), ":"); strings.Trim(id, "0123456789") != "" { // Any table has a row 3.
		sums = append(sums, SourceSums(city, b)...)
	}
	summary := firstText(b.GetDeployment().GetSummary()) + firstText(b.GetDataUse().GetSummary()) + firstText(b.GetService().GetSummary())
	if len(summary) >= shortestOwn {
		sums = append(sums, sumsOf(city, "summary", summary)...)
	}
	return sums
}

// HadPlaces returns what an erased record's entry has if that record had places, also withheld ones.
func HadPlaces(city string) []Sum { return []Sum{sumOf(city, "had places")} }

// PlaceSums returns the fingerprint of a place's label and position together. A place without a label
// goes by its address or its id.
func PlaceSums(city string, s *declarationv1.Site) []Sum {
	label := fold(s.GetLabel())
	if label == "" {
		label = fold(s.GetAddress())
	}
	point := s.GetPoint()
	if corners := s.GetArea().GetCorners(); point == nil && len(corners) > 0 {
		point = corners[0]
	}
	switch {
	case point != nil:
		return []Sum{sumOf(city, "place", label, fmt.Sprint(point.GetLatitudeE7(), point.GetLongitudeE7()))}
	case label != "":
		return []Sum{sumOf(city, "place", label)}
	}
	return sumsOf(city, "place id", s.GetId())
}

// LikelyPlaceSums is PlaceSums, with those of the same point under the start and the end of its label.
// A guess may join a name and an address where the list's first officer published only one of them.
func LikelyPlaceSums(city string, s *declarationv1.Site) []Sum {
	sums := PlaceSums(city, s)
	if s.GetPoint() == nil {
		return sums
	}
	parts := strings.Split(s.GetLabel(), ", ")
	for i := 1; i < len(parts); i++ {
		for _, some := range [][]string{parts[:i], parts[i:]} {
			sums = append(sums, PlaceSums(city, &declarationv1.Site{Label: new(strings.Join(some, " ")), Point: s.GetPoint()})...)
		}
	}
	return sums
}

// ValueSums returns the fingerprint of a cell with its column's header. An empty cell has one too.
func ValueSums(city, header, cell string) []Sum {
	value := fold(cell)
	if value == "" { // A sign such as "✗" or "-" may be all that it says.
		value = declaration.NormalName(cell)
	}
	return []Sum{sumOf(city, "value", fold(header), value)}
}

func firstText(t *declarationv1.LocalizedText) string {
	if texts := t.GetTexts(); len(texts) > 0 {
		return texts[0].GetValue()
	}
	return ""
}

// Index finds entries by their fingerprints.
type Index map[Sum][]Entry

// Index returns that of the entries of some kinds. It is empty if the list has none.
func (l *List) Index(kinds ...Kind) Index {
	index := Index{}
	for _, e := range l.All() {
		if !slices.Contains(kinds, e.Kind) {
			continue
		}
		for _, sum := range e.Sums {
			index[sum] = append(index[sum], e)
		}
	}
	return index
}

// Find returns the entries that have one of some fingerprints.
func (index Index) Find(sums []Sum) (found []Entry) {
	for _, sum := range sums {
		found = append(found, index[sum]...)
	}
	return found
}

// Drop takes some fingerprints out of the index.
func (index Index) Drop(sums []Sum) {
	for _, sum := range sums {
		delete(index, sum)
	}
}
