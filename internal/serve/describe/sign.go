package describe

import (
	"cmp"
	"context"
	"math"
	"slices"

	"github.com/rivo/uniseg"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
)

// Sign is a sheet for the street. It takes the size of the paper that it is printed on.
type Sign struct {
	*Summary
	Head    signPart
	Parts   []signPart
	Foot    []signText
	Density int    // from 0 to 8; the more text, the smaller the type
	Site    string // the short address as people type it, up to Path
	Path    string
	Uses    []*index.Record // the first of its data uses, which have revisions of their own
}

// signPart is one answer in each language of a sign.
type signPart struct {
	Code, Symbol string // as in question
	Texts        []signText
}

// signText is an answer in one language.
type signText struct {
	*words.Language
	Ask, Answer, Detail words.Phrase
}

// WhyNoSign says why a sign of s would mislead, or returns nil. gone holds the data uses that s names in vain.
func WhyNoSign(rd *Reader, s *Summary, gone []*index.Record) words.Phrase {
	switch d := s.Body.GetDeployment(); {
	case s.Copied:
		return CopiedFrom(rd, s.Record)
	case s.Operation == declaration.Withdraw:
		return rd.Say("pages.record.withdrawn", "date", rd.Date(s.Record.KnownOn))
	case s.Body == nil:
		return rd.Sentence(WhyNoText(rd.Language, s.Record))
	case d == nil || d.GetStatus() == declarationv1.Status_STATUS_RETIRED:
		return rd.Say("sign.no_system")
	case s.LacksUse(gone):
		return rd.Say("pages.record.use_gone")
	}
	return nil
}

// SignOf returns the sign of a system, whose short address is a site and a path. Ask WhyNoSign first.
func SignOf(ctx context.Context, rd *Reader, s *Summary, site, path string) (*Sign, error) {
	p := &Sign{Summary: s, Site: site, Path: path, Uses: first(s.Uses, 3)}
	for _, l := range signLanguages(rd.Language, s) {
		in := rd.In(l)
		translated, err := Summarise(ctx, in, s.Record)
		if err != nil {
			return nil, err
		}
		addToSign(in, p, translated)
	}
	p.Density = p.density()
	return p, nil
}

// signLanguages returns the page's language and then English. An English page begins with the city's language.
func signLanguages(l *words.Language, s *Summary) []*words.Language {
	local := l
	if local == words.English() {
		local = words.In(cmp.Or(cmp.Or(s.Member.Member.GetLanguages()...), s.Body.GetLanguage()))
	}
	return slices.Compact([]*words.Language{local, words.English()})
}

// addToSign adds the answers of the record's page in the reader's language.
func addToSign(rd *Reader, p *Sign, s *Summary) {
	d, facts, asked := s.Body.GetDeployment(), factsOf(rd, s), questionsOf(rd, s, nil)
	fact := func(ask, symbol, name string, more ...words.Phrase) question {
		var values []words.Phrase
		if i := slices.IndexFunc(facts, func(f Field) bool { return f.Name == words.Capital(name) }); i >= 0 {
			for _, x := range facts[i].Values {
				values = append(values, x.Text)
			}
		}
		q := question{Ask: rd.Say(ask), Symbol: symbol}
		if q.Text = words.Join(" · ", words.Few(rd.Language, values, 1)...); q.Text == nil {
			q.Answer = s.unanswered(rd.Language)
		}
		q.AddDetail(words.Join(" · ", more...))
		return q
	}
	what, identifies, kept, access := asked[0], asked[1], asked[2], asked[3]
	kept.Details, access.Details = []words.Phrase{words.Join(" · ", kept.Details...)},
		[]words.Phrase{words.Join(" · ", whoGetsIt(rd.Language, s), sharedWith(rd.Language, s))}
	purpose := fact("pages.fact.why", purposeSymbol, rd.Text("pages.fact.why"), TermNames(rd.Language, d.GetPurpose(), 2)...)
	who := fact("pages.facet.accountable", "M-9 8H9M-9-3L0-9l9 6zM-6-3V8M0-3V8M6-3V8", rd.Enum(declarationv1.PartyRole_PARTY_ROLE_ACCOUNTABLE))

	p.Head.Code, p.Head.Symbol = identifies.Code, what.Symbol
	abilities := words.Capitalised(words.Join(" · ", TermNames(rd.Language, slices.Concat(d.GetCapabilities(), d.GetTech()), 3)...))
	p.Head.Texts = append(p.Head.Texts, signText{rd.Language, words.Shorten(s.Link.Text, words.BriefChars), what.Text, words.Shorten(abilities, words.NameChars)})
	for i, q := range []question{purpose, identifies, kept, access, who} {
		if i == len(p.Parts) {
			p.Parts = append(p.Parts, signPart{Code: q.Code, Symbol: q.Symbol})
		}
		text := signText{rd.Language, q.Ask, words.Shorten(q.Text, words.NameChars),
			words.Shorten(words.Join(" · ", words.Join("", first(q.Details, 1)...), q.besides(rd.Language)), words.NameChars)}
		p.Parts[i].Texts = append(p.Parts[i].Texts, text)
	}
	foot := signText{Language: rd.Language, Ask: rd.Say("sign.scan"), Detail: rd.Say("sign.dated", "date", rd.Date(rd.Today))}
	if s.Member.InDoubt {
		foot.Answer = rd.Say("pages.doubt.title", "city", words.Shorten(s.Member.Link.Text, words.BriefChars))
	}
	foot.Ask = words.Join(" ", notYetInForce(rd, s), foot.Ask)
	if slices.ContainsFunc(append([]*index.Record{s.Record}, s.Uses...), func(r *index.Record) bool { return len(r.Body.GetWithheld()) > 0 }) {
		foot.Answer = words.Join(" ", foot.Answer, rd.Say("sign.withheld"))
	}
	p.Foot = append(p.Foot, foot)
}

// whoGetsIt returns the one access of public bodies that a sign has room for. That is the widest of the police, if they have any.
func whoGetsIt(l *words.Language, s *Summary) words.Phrase {
	var widest *declarationv1.GovernmentAccess
	const police = declarationv1.GovernmentLevel_GOVERNMENT_LEVEL_LAW_ENFORCEMENT
	for _, r := range s.Uses {
		g := r.Body.GetDataUse().GetGovernmentAccess()
		if slices.Contains(g.GetLevels(), police) && g.GetMode() > declarationv1.AccessMode_ACCESS_MODE_NONE && slices.Compare(width(g), width(widest)) > 0 {
			widest = g
		}
	}
	if widest == nil {
		if other := words.Join("", first(s.Access.Details, 1)...); other.String() != sharedWith(l, s).String() {
			return other
		}
		return nil
	}
	levels := []words.Phrase{words.Plain(l.Enum(police))}
	if others := len(widest.GetLevels()) - 1; others > 0 {
		levels = append(levels, l.Say("pages.more", "n", others))
	}
	return words.Capitalised(accessTerms(l, l.List(levels...), widest))
}

// width orders accesses: by how often they are allowed, then by how little they need, and then by whether they need a crisis.
func width(g *declarationv1.GovernmentAccess) []int {
	needs := []declarationv1.Authorisation{
		declarationv1.Authorisation_AUTHORISATION_COURT_ORDER, declarationv1.Authorisation_AUTHORISATION_STATUTORY_REQUEST,
		declarationv1.Authorisation_AUTHORISATION_CONTRACT, declarationv1.Authorisation_AUTHORISATION_UNSPECIFIED, declarationv1.Authorisation_AUTHORISATION_NONE,
	}
	always := 1
	if g.GetCircumstances() == declarationv1.Circumstances_CIRCUMSTANCES_CRISIS_ONLY {
		always = 0
	}
	return []int{int(g.GetMode()), slices.Index(needs, g.GetAuthorisation()), always}
}

// density picks the largest type at which the texts fit the sheet. The reader's fonts are unknown, so it assumes wide ones.
// The sizes repeat those of street.css, in hundredths of the sheet's width.
func (p *Sign) density() int {
	const sheet, small = 131, 0.85
	sizes := []float64{2.9, 2.7, 2.5, 2.3, 2.1, 1.9, 1.7, 1.5, 1.3}
	for grade, size := range sizes {
		block := func(t signText, scale, room float64) float64 {
			return textHeight(t.Answer.String(), size*scale, room) + textHeight(t.Ask.String(), size*small, room) + textHeight(t.Detail.String(), size*small, room)
		}
		head, foot, parts := 0.0, textHeight(p.Site+p.Path, size*1.4, 56)+2*size, 0.0
		for i := range p.Foot {
			head += block(p.Head.Texts[i], []float64{2, 1}[i], 64)
			foot += block(p.Foot[i], 1, 56) + size
		}
		for _, part := range p.Parts {
			height := block(part.Texts[0], 1.25, 78)
			if len(part.Texts) > 1 {
				height = max(block(part.Texts[0], 1.25, 42), block(part.Texts[1], 1, 32))
			}
			parts += max(10, height) + size
		}
		if max(17, head)+6+parts+max(32, foot) <= sheet {
			return grade
		}
	}
	return len(sizes) - 1
}

// textHeight estimates the height of a text that wraps in a column.
func textHeight(text string, size, room float64) float64 {
	const letter, line = 0.6, 1.25
	return math.Ceil(float64(uniseg.StringWidth(text))*letter*size/room) * line * size
}
