package desk

import (
	"slices"

	"github.com/cityproof/cityproof/internal/drafting/interview"
	"github.com/cityproof/cityproof/internal/drafting/review"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
)

// This file says in words what programs call by a number or a path.

// nameOf names one of the city's records. One whose text is gone is called by its kind and its number.
func (v *visit) nameOf(city *interview.City, subject string) words.Phrase {
	if r := city.Find(subject); r != nil && r.Body != nil {
		return city.Name(r.Body, v.Language)
	}
	return v.Numbered(subject)
}

// Numbered says a subject such as "not/2" in words. It returns any other text as it is.
func (v *visit) Numbered(subject string) words.Phrase {
	s, err := declaration.ParseSubject(subject)
	if err != nil {
		return words.Own(subject, "")
	}
	return v.Say("trend.record.numbered", "kind", words.Label(v.Kind(string(s.Kind))), "number", s.Number)
}

// named returns a line of changes in which no record is called by its number, as a notice is,
// which has no name of its own.
func (v *visit) named(line changes.Line) changes.Line {
	line = slices.Clone(line)
	for i, c := range line {
		if c.Record != "" && c.Name.Code == c.Record {
			line[i].Name = changes.Value{Type: "string", Code: v.nameOf(v.city(whileWriting), c.Record).String()}
		}
	}
	return line
}

// sayField names the field at a path, such as "deployment.parties[1].name".
func (v *visit) sayField(path string) words.Phrase { return review.SayWhere(v.Language, "", path) }
