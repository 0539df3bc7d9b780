package describe

import (
	"cmp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/cell"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
)

// quote is a cell of a city's table or of an observed register.
type quote struct {
	Head, Text words.Phrase
	cell       declaration.Cell
	lang       string
	isOurHead  bool // Head is our word for the cell's meaning
}

func newQuote(l *words.Language, b *declarationv1.Body, c declaration.Cell) quote {
	q := quote{Head: readableHead(c.Head), Text: words.InQuotes(words.Own(c.Value, b.GetLanguage())), cell: c, lang: b.GetLanguage()}
	if label := meaningOf(l, c); label != nil {
		q.Head, q.isOurHead = words.Capitalised(label), true
	}
	if b.GetSource() == nil {
		return q
	}
	if c.Head == c.Meaning && changes.Column(c.Head).Meaning() != "other" { // It is our own name of the field.
		q.Head = words.Capitalised(changes.Column(c.Head).LabelIn(b, l))
	}
	if changes.IsFingerprint(c.Value) {
		q.Text = l.Say("observed.not_copied")
	}
	return q
}

// meaningOf returns our word for a known register's column, or nil. Any other head may ask a question of
// its own, as "dpia_required" does, and those of periods and numbers may hold the unit.
func meaningOf(l *words.Language, c declaration.Cell) words.Phrase {
	column := changes.Column(strings.TrimSuffix(c.Head, "_grouping"))
	if column.Mapped() != c.Meaning {
		return nil
	}
	switch c.Meaning {
	case "summary", "purpose", "legal_basis", "assessment", "oversight", "vendor", "status":
		return l.Say("change.column." + c.Meaning)
	}
	return nil
}

// readableHead writes a name for programs, such as "year_installed" or "cameraType", as words. It leaves
// a head that people wrote as it is.
func readableHead(head string) words.Phrase {
	if strings.ContainsFunc(head, unicode.IsSpace) {
		return words.Shorten(words.Own(head, ""), words.SentenceChars)
	}
	isCamel := head != words.Capital(head)
	runes := []rune(head)
	var b strings.Builder
	for i, r := range runes {
		startsWord := isCamel && i > 1 && i+1 < len(runes) && unicode.IsLower(runes[i-1]) && unicode.IsUpper(r) && unicode.IsLower(runes[i+1])
		switch {
		case r == '_':
			b.WriteByte(' ')
		case startsWord:
			b.WriteString(" " + string(unicode.ToLower(r)))
		default:
			b.WriteRune(r)
		}
	}
	text := cmp.Or(strings.Join(strings.Fields(b.String()), " "), head)
	return words.Shorten(words.Own(words.Capital(text), ""), words.SentenceChars)
}

// quotesOf returns the cells of a record and of its data uses. Among several of those, a head names its own.
func quotesOf(l *words.Language, s *Summary) (out []quote) {
	for _, r := range distinct(append([]*index.Record{s.Record}, first(s.Uses, MaxRelated)...)) {
		for _, c := range index.Words(r.Body) {
			q := newQuote(l, r.Body, c)
			if len(s.Uses) > 1 && r != s.Record {
				q.Head, q.isOurHead = words.Join(" · ", words.Own(r.Name, ""), q.Head), false
			}
			out = append(out, q)
		}
	}
	return out
}

// under returns the whole quotation for a place with a label. It adds a head that differs from that.
func (q quote) under(l *words.Language, label string) words.Phrase {
	if strings.EqualFold(q.Head.String(), label) {
		return q.Text
	}
	return l.Say("pages.pair", "name", q.Head, "value", q.Text)
}

// brief returns the start of the quotation, for a list or a sign. "No" or "7" answers only the
// question in its own head, so that is left out only before a sentence about retention or recipients.
func (q quote) brief(l *words.Language) words.Phrase {
	const sentence, most = 20, 100 // characters
	if !q.Text[0].Own {
		return q.Text
	}
	text := words.InQuotes(words.Shorten(words.Own(q.cell.Value, q.lang), most))
	if utf8.RuneCountInString(q.cell.Value) > sentence && (q.cell.Meaning == "retention" || q.cell.Meaning == "recipients") {
		return text
	}
	return l.Say("pages.pair", "name", words.Shorten(q.Head, words.BriefChars), "value", text)
}

// isNoPeriod reports whether no retention can have been read from the cell, whatever its column's unit.
func (q quote) isNoPeriod() bool {
	_, err := cell.Retention(q.cell.Value, cell.Days)
	return err != nil
}

// take removes the cells with some meanings from those that have no place on the page yet.
func (s *Summary) take(meanings ...string) (out []quote) {
	for _, meaning := range meanings {
		s.Unplaced = slices.DeleteFunc(s.Unplaced, func(q quote) bool {
			if q.cell.Meaning == meaning {
				out = append(out, q)
			}
			return q.cell.Meaning == meaning
		})
	}
	return out
}

// fallBack lets the cells with a meaning answer in a list, if no code does. It leaves them for the
// record's own page. A copy's cells have a page of their own.
func (s *Summary) fallBack(l *words.Language, a *Answer, meaning string) {
	if a.Code == index.NotSaid && s.Body.GetSource() == nil {
		a.quote(l, slices.DeleteFunc(slices.Clone(s.Unplaced), func(q quote) bool { return q.cell.Meaning != meaning }))
	}
}

func (s *Summary) hasCell(meaning string) bool {
	return slices.ContainsFunc(s.Unplaced, func(q quote) bool { return q.cell.Meaning == meaning })
}

// quote sets cells beside an answer. They are the answer if no code gives one.
func (a *Answer) quote(l *words.Language, cells []quote) {
	if a.Quotes = append(a.Quotes, cells...); len(cells) > 0 && !a.InWords && (a.Code == index.NotSaid || a.Code == index.InWords) {
		a.Text, a.InWords = cells[0].brief(l), true
	}
}

// besides returns the start of the first cell that the answer's text does not quote, or nil.
func (a *Answer) besides(l *words.Language) words.Phrase {
	for i, q := range a.Quotes {
		if (i > 0 || !a.InWords) && !strings.EqualFold(words.Typed(a.Text.String()), q.cell.Value) {
			return q.brief(l)
		}
	}
	return nil
}

// quoteAnswers gives the answers about a record's data their cells.
func quoteAnswers(l *words.Language, s *Summary) {
	s.Unplaced = quotesOf(l, s)
	if s.Kept.Code == index.InWords && s.LongestKept != nil { // The period is that of another data use.
		s.Kept.AddDetail(s.Kept.Text)
	}
	s.Kept.quote(l, s.take("retention"))
	if repeats(first(s.Kept.Quotes, 1), l.Own(s.LongestKept.GetEvent())) { // "Until" would not fit before the whole phrase.
		s.Kept.Text, s.Kept.InWords = s.Kept.Quotes[0].brief(l), true
	}
	// An update leaves the earlier code beside a cell that it can't read, so such a cell comes first.
	if len(s.Kept.Quotes) > 0 && s.Kept.Quotes[0].isNoPeriod() && !s.Kept.InWords && len(s.Uses) == 1 {
		s.Kept.AddDetail(s.Kept.Text)
		s.Kept.Text, s.Kept.InWords = s.Kept.Quotes[0].brief(l), true
	}
	s.fallBack(l, &s.Status, "status")
	s.fallBack(l, &s.Assessed, "assessment")
	s.Identifies.quote(l, s.take("identifiability"))
	if s.Body.GetDataUse() == nil {
		s.Identifies.quote(l, s.take("personal_data"))
	}
	s.Access.quote(l, s.take("recipients", "government_access"))
	mayShare := func(r *index.Record) bool { return !r.Body.GetDataUse().GetNoRecipients() }
	if s.Access.Code == index.NotSaid && len(s.Uses) > 0 && !slices.ContainsFunc(s.Uses, mayShare) {
		s.Access.Text, s.Access.said = words.Capitalised(l.Say("field.no_recipients")), true
		for _, r := range append([]*index.Record{s.Record}, s.Uses...) { // A processor gets them all the same.
			if s.hasCell("processor") || slices.ContainsFunc(slices.Concat(r.Body.GetDeployment().GetParties(), r.Body.GetDataUse().GetParties()), isProcessor) {
				s.Access.Text = words.Capitalised(l.Say("enum.PARTY_ROLE_DATA_PROCESSOR"))
			}
		}
	}
}

// quoteFacts sets cells beside the facts that they speak of.
func quoteFacts(l *words.Language, s *Summary, facts []Field) []Field {
	for _, fact := range [][2]string{
		{"enum.PARTY_ROLE_ACCOUNTABLE", "accountable"}, {"enum.PARTY_ROLE_VENDOR", "vendor"},
		{"pages.fact.why", "purpose purpose_term"}, {"pages.fact.start", "start"}, {"pages.fact.oversight", "oversight"},
		{"pages.fact.never", "prohibited_uses"}, {"pages.fact.law", "legal_basis"},
		{"pages.fact.stored", "storage storage_country"}, {"field.safeguards", "safeguards"},
	} {
		for _, q := range s.take(strings.Fields(fact[1])...) {
			facts = addQuote(l, facts, words.Capital(l.Text(fact[0])), q)
		}
	}
	return facts
}

// addQuote adds a whole cell to the field with a name.
func addQuote(l *words.Language, fields []Field, name string, q quote) []Field {
	i := slices.IndexFunc(fields, func(f Field) bool { return f.Name == name })
	if i < 0 {
		i, fields = len(fields), append(fields, Field{Name: name})
	}
	fields[i].Values = append(fields[i].Values, Value{Link: words.Link{Text: q.under(l, name)}})
	return fields
}

const maxWordsCell = 8000 // characters

// wordsCell returns the cells of a record and of its data uses, for a file. A file is made in memory
// and has thousands of rows, so a very long text is left to the record's page and receipt.
func wordsCell(s *Summary) string {
	var all []words.Phrase
	for _, r := range distinct(append([]*index.Record{s.Record}, first(s.Uses, MaxRelated)...)) {
		all = append(all, words.Plain(index.WordsText(r.Body)))
	}
	return words.Shorten(words.Join("\n", all...), maxWordsCell).String()
}
