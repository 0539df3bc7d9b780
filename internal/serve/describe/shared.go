package describe

import (
	"context"
	"html/template"
	"net/url"
	"strings"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/words"
)

// SharedPattern is the path of the list of shared names. A name's page stands below it.
const SharedPattern = "/shared"

// SharedAddress returns the address of the page of a name that several cities have.
func SharedAddress(rd *Reader, key string) string {
	return rd.Link(SharedPattern + "/" + url.PathEscape(key))
}

// SameDescriptionAddress returns the address of the page of a description that several cities have.
func SameDescriptionAddress(rd *Reader, key string) string {
	return rd.Link(SharedPattern + "/descriptions/" + key)
}

// Assessed counts cities or systems by what they say about an assessment of the risks.
type Assessed struct{ Yes, No, NotSaid int }

// AssessedIn returns the answers of a group's cities.
func AssessedIn(s *index.Shared) Assessed { return Assessed{s.Yes, s.No, s.NotSaid} }

// AssessedCell returns how a value of the facet assessed is drawn.
func AssessedCell(answer string) Cell {
	switch answer {
	case index.Yes:
		return CellYes
	case index.No:
		return CellNo
	}
	return CellUnsaid
}

// AssessedCount is how many give one answer.
type AssessedCount struct {
	Answer string // a value of the facet assessed
	Cells
}

// Counts returns the three answers, also those that nobody gives.
func (a Assessed) Counts() []AssessedCount {
	return []AssessedCount{
		{index.Yes, Cells{CellYes, a.Yes}}, {index.No, Cells{CellNo, a.No}}, {index.NotSaid, Cells{CellUnsaid, a.NotSaid}},
	}
}

// Total returns the number of all.
func (a Assessed) Total() int { return a.Yes + a.No + a.NotSaid }

// Comb draws the answers. See [Comb].
func (a Assessed) Comb(columns int) template.HTML { return Comb(columns, a.cells()...) }

func (a Assessed) cells() []Cells {
	return []Cells{{CellYes, a.Yes}, {CellNo, a.No}, {CellUnsaid, a.NotSaid}}
}

// SharedName is a name that several cities have, as lists show it. The template "shared-combs" takes a slice of them.
type SharedName struct {
	words.Link
	Assessed
	Description words.Phrase // the start of the one that most cities give; may be nil

	most int // the cities of the first name in its list
}

// Comb draws the answers, in as many rows as those of the first name in its list.
func (s SharedName) Comb(columns int) template.HTML { return combBeside(s.most, columns, s.cells()...) }

// SharedNameLink leads to the page of a name.
func SharedNameLink(rd *Reader, s *index.Shared) words.Link {
	return words.Link{Text: words.Own(s.Name, s.Language), Href: SharedAddress(rd, s.Key)}
}

// SharedNames puts some groups of View.SharedNames into words. It reads one record for each.
func SharedNames(ctx context.Context, rd *Reader, groups []*index.Shared) ([]SharedName, error) {
	names := make([]SharedName, len(groups))
	for i, s := range groups {
		names[i] = SharedName{Link: SharedNameLink(rd, s), Assessed: AssessedIn(s), most: len(groups[0].Cities)}
		typical, err := rd.View.TypicalOf(ctx, s)
		if err != nil {
			return nil, err
		}
		if typical != nil {
			names[i].Description = Opening(rd.Language, typical)
		}
	}
	return names, nil
}

// Opening returns as much of what a record says about itself as fills two lines of a list, or nil.
func Opening(l *words.Language, r *index.Record) words.Phrase {
	const chars = 220
	text := OwnSummary(l, r.Body)
	if purpose := l.Purposes(l.Own(r.Body.GetDeployment().GetPurposeText())); strings.HasPrefix(purpose.String(), text.String()) {
		text = purpose // An import gives its first sentence as the summary.
	}
	return words.Shorten(text, chars)
}

// NotYetInForce warns that the record has not taken effect yet, or is nil.
func (s *Summary) NotYetInForce(rd *Reader) words.Phrase { return notYetInForce(rd, s) }

// OwnSystems returns a filter that leaves out what members have copied from the registers of others.
func OwnSystems() map[string][]string {
	return map[string][]string{"kind": {"deployment"}, "provenance": {"CITY_OWN", "IMPORTED_BY_CITY"}}
}
