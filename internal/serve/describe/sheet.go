package describe

import (
	"cmp"
	"html/template"
	"regexp"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/vocabulary"
	"github.com/cityproof/cityproof/internal/register/words"
)

// sheet holds the whole texts with which a record's page begins.
type sheet struct {
	Described []passage    // what it is, and what it is for
	Marked    []words.Link // for each technology whose words are marked, to the other records that name it
	Same      words.Link   // to the other cities with this description; see AddNamesakes
	Further   []passage    // the law that it relies on
}

// passage is one text of a record, uncut.
type passage struct {
	Label words.Phrase
	Lang  string
	Runs  []run
	Fixed words.Phrase // its fixed purposes in the reader's language, or nil

	text string
}

// run is a part of a passage.
type run struct {
	Text string
	Term string // the watched technology that it matches, or ""
}

// sheetOf returns the sheet of a record, or nil if it has no such text. It takes the cells that it
// shows from those that have no place yet.
func sheetOf(rd *Reader, s *Summary) *sheet {
	b, out := s.Body, &sheet{}
	name := rd.Own(cmp.Or(declaration.Name(b), b.GetNotice().GetText()))
	if words.Shorten(name, words.NameChars).String() != name.String() { // The heading has only its start.
		out.describe(rd.Say("record.text"), name)
	}
	out.describe(rd.Say("record.summary"), rd.Own(summaryOf(b)))
	out.describe(rd.Say("record.purpose"), rd.Own(b.GetDeployment().GetPurposeText()))
	if s.alone { // Its cells answer the questions, and its first answer may quote the summary.
		out.Described = slices.DeleteFunc(out.Described, func(p passage) bool { return repeats(s.Unplaced, words.Own(p.text, "")) })
	} else {
		out.addCells(rd, s)
	}
	out.mark(rd, s)
	if len(out.Described)+len(out.Further) == 0 {
		return nil
	}
	for i, p := range out.Described {
		if told := rd.Purposes(words.Own(p.text, p.Lang)); told.String() != p.text {
			out.Described[i].Fixed = told
		}
	}
	if len(out.Described) > 0 {
		out.Described[0].Label = attributed(rd, s, out.Described[0])
	}
	return out
}

// describe adds a text. Of two texts of which one begins with the other, only the longer stays.
func (out *sheet) describe(label, text words.Phrase) {
	if text.String() == "" {
		return
	}
	p := passage{Label: label, Lang: text[0].Lang, text: text.String()}
	for i, old := range out.Described {
		if startsWith(p.text, words.Own(old.text, "")) {
			out.Described[i] = p
			return
		}
		if startsWith(old.text, text) {
			return
		}
	}
	out.Described = append(out.Described, p)
}

func (out *sheet) addCells(rd *Reader, s *Summary) {
	for _, q := range s.take("summary", "purpose", "legal_basis") {
		text, label := words.Own(q.cell.Value, q.lang), q.Head
		if q.isOurHead {
			label = rd.Say("record." + q.cell.Meaning)
		}
		switch {
		case changes.IsFingerprint(q.cell.Value):
		case q.cell.Meaning == "legal_basis":
			out.Further = append(out.Further, passage{Label: label, Lang: q.lang, text: q.cell.Value})
		default:
			out.describe(label, text)
		}
	}
}

// attributed returns the label of a passage with whose words it has, and in which language.
func attributed(rd *Reader, s *Summary, p passage) words.Phrase {
	label := p.Label
	if !s.Copied && !rd.unsigned { // An officer knows whose words her preview has.
		label = rd.Say("record.own_words", "label", label, "city", s.Member.Link.Text)
	}
	tag, _, _ := strings.Cut(p.Lang, "-")
	if in := words.In(tag); in.Tag() == tag && tag != rd.Tag() {
		return words.Join(" ", label, words.InBrackets(words.Own(in.Name(), tag)))
	}
	return label
}

// mark divides the passages into runs. Where the index has found a technology in another text of the
// record, it adds that sentence.
func (out *sheet) mark(rd *Reader, s *Summary) {
	terms := slices.Concat(s.mentioned, s.watched)
	var found []string
	for _, passages := range [][]passage{out.Described, out.Further} {
		for i, p := range passages {
			passages[i].Runs = runsOf(p.text, terms)
			for _, r := range passages[i].Runs {
				found = append(found, r.Term)
			}
		}
	}
	unseen := slices.DeleteFunc(slices.Clone(s.mentioned), func(term string) bool { return slices.Contains(found, term) })
	for _, m := range sentencesOn(s.Record, unseen) {
		runs := []run{{Text: m.Before}, {m.Words, m.Term}, {Text: m.After}}
		out.Described = append(out.Described, passage{Label: rd.Say("record.elsewhere"), Lang: m.Language, Runs: runs})
		found = append(found, m.Term)
	}
	for _, term := range s.mentioned {
		if slices.Contains(found, term) {
			text := rd.Say("record.marked.others", "technology", rd.Say(TechnologyID(term)))
			out.Marked = append(out.Marked, words.Link{Text: text, Href: rd.Link("/who-uses-what", "term", term)})
		}
	}
}

// sentencesOn returns the first sentence of a record that names each of some technologies. It leaves
// out the tallies of a list's columns, which the table of places shows.
func sentencesOn(r *index.Record, terms []string) (out []index.Mention) {
	if len(terms) == 0 {
		return nil
	}
	var texts, languages []string
	tallies := declaration.Words(r.Body, declaration.DetailsMeaning)
	for _, text := range declaration.Prose(r.Body) {
		if !slices.ContainsFunc(tallies, func(c declaration.Cell) bool { return c.Value == text.GetValue() }) {
			texts, languages = append(texts, text.GetValue()), append(languages, text.GetLang())
		}
	}
	for _, m := range vocabulary.Mentions(texts...) {
		if slices.Contains(terms, m.Term) {
			out = append(out, index.Mention{Mention: m, Language: languages[m.Text]})
		}
	}
	return out
}

// runsOf cuts a text at the first words that match one of some watched technologies. The runs, joined, are the text.
func runsOf(text string, terms []string) (runs []run) {
	const mostMarks = 20
	for len(terms) > 0 && len(runs) < 2*mostMarks {
		term, start, end := firstMatch(text, terms)
		if term == "" {
			break
		}
		runs = append(runs, run{Text: text[:start]}, run{text[start:end], term})
		text = text[end:]
	}
	return append(runs, run{Text: text})
}

// firstMatch returns the term that a text names first, with the offsets of its words, or "".
func firstMatch(text string, terms []string) (term string, start, end int) {
	// A mention is one line, where the text may have any run of spaces.
	loosely := func(s string) string { return strings.ReplaceAll(regexp.QuoteMeta(s), " ", `[\pZ\p{Cc}]+`) }
	for _, m := range vocabulary.Mentions(text) {
		if !slices.Contains(terms, m.Term) {
			continue
		}
		pattern, err := regexp.Compile(loosely(strings.TrimPrefix(m.Before, "…")) + "(" + loosely(m.Words) + ")" + loosely(strings.TrimSuffix(m.After, "…")))
		if err != nil {
			continue
		}
		if at := pattern.FindStringSubmatchIndex(text); at != nil && (term == "" || at[2] < start) {
			term, start, end = m.Term, at[2], at[3]
		}
	}
	return term, start, end
}

// standingOf says in the page's first line what a system is, whether it is in use, and which
// technologies its words name.
func standingOf(rd *Reader, p *Description) words.Phrase {
	var said []words.Phrase
	d := p.Body.GetDeployment()
	isStated := d != nil && d.Status != nil && !p.Copied
	switch {
	case p.tellsWhat:
	case isStated:
		said = append(said, rd.Sentence(kindOfSystem(rd.Language, d)))
	default:
		said = append(said, rd.Sentence(p.What.Text))
	}
	if isStated && rd.unsigned {
		said = append(said, rd.Sentence(words.Label(rd.Enum(d.GetStatus()))))
	} else if isStated {
		said = append(said, rd.Say("record.status", "city", p.Member.Link.Text, "status", rd.Enum(d.GetStatus())))
	}
	var named []words.Phrase
	for _, term := range p.mentioned {
		named = append(named, rd.Say(TechnologyID(term)))
	}
	if named != nil {
		said = append(said, rd.Say("record.mentions", "technologies", rd.List(named...)))
	}
	return words.Join(" ", said...)
}

// Standing returns the page's first line, with the status in bold.
func (p *Description) Standing(l *words.Language) template.HTML {
	return markupWithBold(l, p.standing, "status")
}

// markupWithBold is like Markup, and puts one argument of the phrase's message in bold.
func markupWithBold(l *words.Language, p words.Phrase, arg string) (out template.HTML) {
	for _, span := range p {
		if text := Markup(l, words.Phrase{span}); span.Arg == arg {
			out += "<b>" + text + "</b>"
		} else {
			out += text
		}
	}
	return out
}
