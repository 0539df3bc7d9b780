package assumption

import (
	"slices"
	"strings"

	"google.golang.org/protobuf/proto"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/cell"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/vocabulary"
)

// UsesIn returns a question for each watched technology that the words of one of the city's new
// systems name, and its codes lack. The sentence may deny the use, so only a person can answer.
func UsesIn(drafts []*draft.Draft) (all []Assumption) {
	for row := range rowsOf(drafts) {
		system := row[0]
		if system.Kind() != declaration.Deployment || system.Provenance == declaration.ImportedByOthers {
			continue
		}
		var texts []string
		for _, d := range row {
			texts = appendTexts(texts, d.Body)
		}
		for _, m := range vocabulary.Mentions(texts...) {
			if lacksCode(system.Body, m.Term) {
				all = append(all, Assumption{Question: Uses, Technology: m.Term, Quote: m.Sentence(), system: system})
			}
		}
	}
	return named(all)
}

// appendTexts adds the different texts that a row's cells can have given a body. A cell such
// as "Yes" says nothing without its head, and a plain no needs no question.
func appendTexts(texts []string, b *declarationv1.Body) []string {
	d := b.GetDeployment()
	fields := []*declarationv1.LocalizedText{d.GetPurposeText(), d.GetSummary(), d.GetName(), d.GetHowItWorks(), d.GetProportionality(), d.GetHumanOversight()}
	for _, field := range fields {
		for _, t := range field.GetTexts() {
			if !slices.ContainsFunc(texts, func(earlier string) bool { return strings.HasPrefix(earlier, t.GetValue()) }) {
				texts = append(texts, t.GetValue())
			}
		}
	}
	for _, c := range declaration.Words(b) {
		if yes, err := cell.YesNoIn(c.Value, b.GetLanguage()); yes || err != nil {
			texts = append(texts, c.Head+": "+c.Value)
		}
	}
	return texts
}

// named gives each question the name of its row. Namesakes also get their ids, so that one answer
// settles one question.
func named(all []Assumption) []Assumption {
	times := map[mapping.Use]int{}
	for i, a := range all {
		all[i].Row = a.system.Nickname()
		if texts := declaration.Name(a.system.Body).GetTexts(); len(texts) > 0 {
			all[i].Row = texts[0].GetValue()
		}
		times[all[i].Use()]++
	}
	for i, a := range all {
		if times[a.Use()] > 1 {
			all[i].Row += " [" + importer.RowID(a.system.Body) + "]"
		}
	}
	return all
}

// watched returns the watch term with a name, or the zero one.
func watched(name string) vocabulary.WatchTerm {
	for _, w := range vocabulary.WatchTerms() {
		if w.Name == name {
			return w
		}
	}
	return vocabulary.WatchTerm{}
}

func isCodeOf(technology string) func(*declarationv1.Term) bool {
	w := watched(technology)
	return func(t *declarationv1.Term) bool {
		return w.Matches(vocabulary.Scheme(strings.TrimPrefix(t.GetScheme().String(), "SCHEME_")), t.GetCode())
	}
}

func lacksCode(b *declarationv1.Body, technology string) bool {
	d := b.GetDeployment()
	return d != nil && watched(technology).Name != "" && !slices.ContainsFunc(slices.Concat(d.GetCapabilities(), d.GetTech()), isCodeOf(technology))
}

func addCode(system *draft.Draft, technology string) {
	d, t := system.Body.GetDeployment(), watched(technology).Term
	scheme := declarationv1.Scheme(declarationv1.Scheme_value["SCHEME_"+string(t.Scheme)])
	code := &declarationv1.Term{Scheme: &scheme, Code: &t.Code}
	if t.Scheme == vocabulary.DTPRDeviceTech {
		d.Tech = append(d.Tech, code)
	} else {
		d.Capabilities = append(d.Capabilities, code)
	}
}

// Confirm gives drafts the codes of those of their open questions whose Keys have got a yes.
func Confirm(drafts []*draft.Draft, keys []string) {
	for _, a := range Of(drafts) {
		if a.Question == Uses && slices.Contains(keys, a.Key()) {
			addCode(a.system, a.Technology)
		}
	}
}

// WithoutConfirmed returns a body without the codes that may be a person's answers, and no cell's.
func WithoutConfirmed(b *declarationv1.Body) *declarationv1.Body {
	if len(b.GetDeployment().GetCapabilities())+len(b.GetDeployment().GetTech()) == 0 {
		return b
	}
	b = proto.CloneOf(b)
	d := b.GetDeployment()
	for _, m := range vocabulary.Mentions(appendTexts(nil, b)...) {
		d.Capabilities = slices.DeleteFunc(d.Capabilities, isCodeOf(m.Term))
		d.Tech = slices.DeleteFunc(d.Tech, isCodeOf(m.Term))
	}
	return b
}
