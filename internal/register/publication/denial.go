package publication

import (
	"slices"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/vocabulary"
)

// Denied returns the watch terms that a negative statement rules out. It must name the term itself or a wider one.
func Denied(b *declarationv1.Body) (out []string) {
	if c := b.GetCommitment(); c.GetKind() == declarationv1.CommitmentKind_COMMITMENT_KIND_NEGATIVE_STATEMENT {
		t := c.GetNegative().GetTerm()
		for _, w := range vocabulary.WatchTerms() {
			if vocabulary.Carries(w.Term.Scheme, w.Term.Code, schemeOf(t), t.GetCode()) {
				out = append(out, w.Name)
			}
		}
	}
	return out
}

// Descriptions returns the texts of a record in which a technology counts as mentioned, and their languages.
func Descriptions(b *declarationv1.Body) (texts, languages []string) {
	for _, text := range proseOf(b) {
		texts, languages = append(texts, text.GetValue()), append(languages, text.GetLang())
	}
	for _, c := range declaration.Words(b, "text", declaration.DetailsMeaning) { // Only its head says what such a cell means.
		if at := slices.Index(texts, c.Value); at >= 0 {
			texts[at] = c.Head + ": " + c.Value
		}
	}
	return texts, languages
}

// proseOf gives only the cells of a data use that is no row of a table, because its other texts repeat
// those of its system, which would then count twice. An import leaves the owner and the purpose to the
// system, if there is one.
func proseOf(b *declarationv1.Body) (out []*declarationv1.Text) {
	u := b.GetDataUse()
	owns := func(p *declarationv1.Party) bool {
		return p.GetRole() == declarationv1.PartyRole_PARTY_ROLE_ACCOUNTABLE
	}
	isRow := u != nil && (b.GetSource() != nil || slices.ContainsFunc(u.GetParties(), owns) || b.SourceId != nil && len(u.GetPurposes()) > 0)
	if isRow || b.GetDeployment() != nil || b.GetService() != nil {
		return declaration.Prose(b)
	}
	for _, c := range declaration.Words(b) {
		out = append(out, &declarationv1.Text{Lang: b.Language, Value: &c.Value})
	}
	return out
}

// Clash is a record whose words mention what a negative statement denies. The sentence may deny it
// too, so only a person can tell, and no node looks for this.
type Clash struct {
	Denial int // its place in the batch
	Record Record
	vocabulary.Mention
	Language string // of the sentence
}

// Clashes returns the city's own standing records that mention what a batch denies, with one sentence
// for each denial. A record counts as the batch leaves it. As for V-43, a deployment counts unless its
// dates lie outside the denial's.
func Clashes(batch []Record, published []Published) (out []Clash) {
	denied, isReplaced := map[int][]string{}, map[declaration.Subject]bool{}
	var denials []int
	for i, r := range batch {
		isReplaced[r.Statement.Subject] = true
		if terms := Denied(r.Body); terms != nil && isOwnAndStands(r) {
			denied[i], denials = terms, append(denials, i)
		}
	}
	if denials == nil {
		return nil
	}
	var all []Record
	for _, r := range published {
		if !isReplaced[r.Statement.Subject] {
			all = append(all, r.Record)
		}
	}
	for _, r := range append(all, batch...) {
		if !isOwnAndStands(r) {
			continue
		}
		texts, languages := Descriptions(r.Body)
		mentions := vocabulary.Mentions(texts...)
		for _, i := range denials {
			at := slices.IndexFunc(mentions, func(m vocabulary.Mention) bool { return slices.Contains(denied[i], m.Term) })
			if at >= 0 && contradicts(r.Body.GetDeployment(), batch[i].Body.GetCommitment().GetNegative()) {
				out = append(out, Clash{Denial: i, Record: r, Mention: mentions[at], Language: languages[mentions[at].Text]})
			}
		}
	}
	return out
}

func isOwnAndStands(r Record) bool {
	return r.Body != nil && r.Statement.Operation != declaration.Withdraw && r.Statement.Provenance != declaration.ImportedByOthers
}
