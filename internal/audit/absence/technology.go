package absence

import (
	_ "embed"
	"slices"
	"strings"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/spelling"
	"github.com/cityproof/cityproof/internal/register/vocabulary"
)

//go:embed technologies.tsv
var technologies string

// Technology is an item of terms.json in the specification.
type Technology struct {
	vocabulary.Term
	// Type is that of the systems which may have it although they list no device, or "".
	Type string
	// Words name it in a text. So does a word of each side of one of the Pairs.
	Words []string
	Pairs [][2][]string

	overlaps []string
}

// Technologies are all whose absence can be proved.
type Technologies []Technology

// AllTechnologies reads the embedded list.
func AllTechnologies() (all Technologies) {
	for line := range strings.Lines(technologies) {
		if strings.HasPrefix(line, "#") {
			continue
		}
		cells := strings.Split(strings.TrimSpace(line), "\t")
		t := Technology{Term: termOf(cells[0]), overlaps: strings.Fields(cells[1])}
		if cells[2] != "-" {
			t.Type = "DEPLOYMENT_TYPE_" + cells[2]
		}
		for word := range strings.SplitSeq(cells[3], ", ") {
			one, other, isPair := strings.Cut(word, " + ")
			if isPair {
				t.Pairs = append(t.Pairs, [2][]string{strings.Split(one, "/"), strings.Split(other, "/")})
			} else {
				t.Words = append(t.Words, word)
			}
		}
		all = append(all, t)
	}
	return all
}

func termOf(code string) vocabulary.Term {
	for _, scheme := range []vocabulary.Scheme{vocabulary.DTPRDeviceTech, vocabulary.DPVAI, vocabulary.Local} {
		if t, ok := vocabulary.Lookup(scheme, code); ok {
			return t
		}
	}
	panic("technologies.tsv has the unknown code " + code)
}

func carries(by, wanted vocabulary.Term) bool {
	return vocabulary.Carries(by.Scheme, by.Code, wanted.Scheme, wanted.Code)
}

func (all Technologies) where(fits func(Technology) bool) Technologies {
	return slices.DeleteFunc(slices.Clone(all), func(t Technology) bool { return !fits(t) })
}

// Carrying returns those that refute the absence of a term.
func (all Technologies) Carrying(term vocabulary.Term) Technologies {
	return all.where(func(t Technology) bool { return carries(t.Term, term) })
}

// Doubting returns those that are narrower than a term or overlap it, and don't carry it. They can't
// be added to vocabulary.Carries, which also decides whether a city has broken a pledge.
func (all Technologies) Doubting(term vocabulary.Term) Technologies {
	var codes []string
	for _, t := range all.Carrying(term) {
		codes = append(codes, t.overlaps...)
	}
	return all.where(func(t Technology) bool { return slices.Contains(codes, t.Code) && !carries(t.Term, term) })
}

func codesOf(body *declarationv1.Body) []*declarationv1.Term {
	return slices.Concat(body.GetDeployment().GetTech(), body.GetDeployment().GetCapabilities())
}

// hasAny reports whether one of a body's codes is among them.
func (all Technologies) hasAny(codes ...*declarationv1.Term) bool {
	return slices.ContainsFunc(codes, func(code *declarationv1.Term) bool {
		return slices.ContainsFunc(all, func(t Technology) bool { return t.Code == code.GetCode() && t.Scheme == schemeOf(code) })
	})
}

func schemeOf(t *declarationv1.Term) vocabulary.Scheme {
	return vocabulary.Scheme(strings.TrimPrefix(t.GetScheme().String(), "SCHEME_"))
}

// technologySearch looks for one technology in bodies.
type technologySearch struct {
	all, carrying, doubting, wider Technologies
	systemType                     string
	names                          *nameSearch
}

func searchFor(term vocabulary.Term) *technologySearch {
	all := AllTechnologies()
	s := &technologySearch{all: all, carrying: all.Carrying(term), doubting: all.Doubting(term)}
	s.wider = all.where(func(t Technology) bool { return carries(term, t.Term) })
	sought := all.where(func(t Technology) bool { return t.Term == term })
	s.systemType = sought[0].Type
	s.names = slices.Concat(sought, s.carrying, s.doubting).nameSearch()
	return s
}

func (s *technologySearch) find(body *declarationv1.Body) finding {
	texts, _ := textsOf(body)
	system := body.GetDeployment()
	codes := codesOf(body)
	f := finding{has: s.carrying.hasAny(codes...), uncoded: !s.all.hasAny(codes...)}
	hasType := system.GetType().String() == s.systemType
	f.doubts = s.doubting.hasAny(codes...) || slices.ContainsFunc(spelling.Prepare(texts), s.names.isNamedIn) || hasType && !s.all.hasAny(system.GetTech()...)
	f.related = f.has || f.doubts || hasType || s.wider.hasAny(codes...) || s.wider.hasAny(body.GetCommitment().GetNegative().GetTerm())
	f.resembles = f.related
	return f
}
