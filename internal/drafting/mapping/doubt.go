package mapping

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/cityproof/cityproof/internal/register/canonical"
	"github.com/cityproof/cityproof/internal/register/cell"
	"github.com/cityproof/cityproof/internal/register/sensitive"
	"github.com/cityproof/cityproof/internal/register/table"
	"github.com/cityproof/cityproof/internal/register/words"
)

// Doubt is something about a column that a person should see before anything is signed.
type Doubt struct {
	Column string `json:"column"` // empty if it is about the whole file
	Field  Field  `json:"field"`
	// Why is one of the constants below, or a sensitive.Kind. The message "unsure.WHY" says it.
	Why   string `json:"why"`
	Line  int    `json:"line,omitempty"`
	Value string `json:"value,omitempty"` // of that line, unless it is sensitive
	Rows  int    `json:"rows,omitempty"`
	Sum   int    `json:"sum,omitempty"`
}

// The reasons to doubt a used column, an unused one, and a file.
const (
	DoubtHead   = "head"   // it is known only in part, or has other meanings too
	DoubtRemark = "remark" // a cell says more than its yes or no
	DoubtSome   = "some"   // only some places say what will stand for their list
	DoubtStored = "stored" // a country of transfer counts as one of storage

	DoubtUncounted = "uncounted" // some places have no number of devices; see Mapping.Uncounted

	DoubtCount   = "count"
	DoubtStatus  = "status" // or an end
	DoubtApart   = "apart"  // it tells rows apart that become one place
	DoubtLabel   = "label"
	DoubtPrivate = "private" // it may say which rows are not to be published

	DoubtCut  = "cut"
	DoubtOpen = "open"
)

// doubts decides the ground of each column. It is confirmed if a person gave it, and certain if nothing
// is found here. What a file has lost, and a secret, are told whoever chose the columns.
func (g *guesser) doubts(isGuessed bool) {
	m := g.m
	m.Doubts = nil
	if g.hints.IsCopy || g.hints.IsRegister {
		return
	}
	if g.t.MayBeOpen {
		m.Doubts = append(m.Doubts, Doubt{Why: DoubtOpen})
	}
	for i := range m.Columns {
		c, col := &m.Columns[i], g.t.Column(m.Columns[i].Head)
		if col < 0 {
			continue
		}
		add := func(d Doubt) bool {
			d.Column, d.Field, d.Value = c.Head, c.To, Sample(d.Value)
			if d.Why != "" {
				m.Doubts = append(m.Doubts, d)
			}
			return d.Why != ""
		}
		if line := g.t.Columns[col].CutAt; line > 0 && c.To.IsPublished() {
			add(Doubt{Why: DoubtCut, Line: line})
		}
		isAsked := (isGuessed || c.Unsure) && !c.Seen && !c.Sure
		switch found := g.sensitiveIn(c, col); {
		case isAsked && c.To == Unused:
			c.Unsure = add(g.doubtUnused(col))
		case isAsked:
			c.Unsure = add(cmp.Or(found, g.doubtUsed(c, col)))
		case found.Why == string(sensitive.Secret):
			add(found)
		}
	}
	g.doubtUncounted()
}

// IsGuess reports whether nobody vouches for a used column, whose head may mean something else.
func (m *Mapping) IsGuess(c *Column) bool {
	if c.To == Unused || !c.Unsure || c.Sure {
		return false
	}
	return !c.IsCertain(m.Rows) || slices.ContainsFunc(m.Doubts, func(d Doubt) bool { return d.Column == c.Head && d.Why == DoubtHead })
}

// Sample returns a cell as a report may show it: short, and without a secret or a mail address.
func Sample(text string) string {
	text = canonical.Clip(sensitive.Mask(text), maxExample)
	if strings.Contains(text, "@") {
		return "…@…"
	}
	return text
}

// IsCovered reports whether the questions about a table's rows and columns settle the doubt.
func (d Doubt) IsCovered() bool {
	return d.Why == DoubtCount && d.Rows > 0 || slices.Contains([]string{DoubtStatus, DoubtPrivate, DoubtApart}, d.Why)
}

// firstCell returns a doubt about the first filled cell that passes a test, or else none.
func (g *guesser) firstCell(col int, why string, test func(string) bool) Doubt {
	const most = 1000
	tried := map[string]bool{"": true}
	for _, row := range g.t.Rows {
		if text := row.Cell(col); !tried[text] && len(tried) < most {
			if tried[text] = true; cell.Said(text) && test(text) {
				return Doubt{Why: why, Line: row.Line, Value: text}
			}
		}
	}
	return Doubt{}
}

func (g *guesser) sensitiveIn(c *Column, col int) (d Doubt) {
	if !c.To.IsPublished() || IsCoordinate(c.To) {
		return d
	}
	hasNumbers := c.To.IsDate() || slices.Contains([]Field{Contact, SiteContact, "requests_address"}, c.To)
	for _, row := range g.t.Rows {
		switch text := row.Cell(col); {
		case !c.Secrets && sensitive.Mask(text) != text:
			return Doubt{Why: string(sensitive.Secret), Line: row.Line}
		case d.Why == "" && !hasNumbers:
			if kind := sensitive.In(text); kind == sensitive.Network || kind == sensitive.Phone && c.To != ID && c.To != SiteID {
				d = Doubt{Why: string(kind), Line: row.Line}
			}
		}
	}
	return d
}

func (g *guesser) doubtUsed(c *Column, col int) Doubt {
	anything := func(string) bool { return true }
	is := func(fields ...Field) bool { return slices.Contains(fields, c.To) }
	switch _, r := meaningOf(c.Head, g.m.Rows); {
	case is(Number), is(Point) && r != surely: // The cells have proved these.
		return Doubt{}
	case !c.IsCertain(g.m.Rows), r == loosely && is(Vendor, "impact"):
		return g.firstCell(col, DoubtHead, anything)
	case g.m.Rows == Places && is(Purpose, Vendor, LegalBasis, PersonalData, Recipients, Assessment) &&
		slices.ContainsFunc(g.t.Rows, func(r table.Row) bool { return !cell.Said(r.Cell(col)) }):
		return g.firstCell(col, DoubtSome, anything)
	case is(PersonalData, SpecialCategories, Assessment, "senses_people", Publish, Transfers):
		d := g.firstCell(col, DoubtRemark, func(s string) bool {
			first := cmp.Or(tokens(numbered.ReplaceAllString(s, ""))...)
			return IsHedged(c.To, s) && HasLetters(first) && passes(cell.YesNo(first))
		})
		if is(Transfers) && d.Why == "" {
			return g.firstCell(col, DoubtStored, func(s string) bool { return !passes(cell.YesNo(s)) && squash(s) != "none" })
		}
		return d
	}
	return Doubt{}
}

// doubtUnused goes by a column's cells, so that it needs no list of heads.
func (g *guesser) doubtUnused(col int) Doubt {
	head, anything := g.t.Columns[col].Head, func(string) bool { return true }
	rows := g.sample(col)
	if len(rows) == 0 || isTranslation(g.t, head, g.hints.Language) {
		return Doubt{}
	}
	share := func(test func(string) bool) float64 {
		const most = 50
		passed, all := 0.0, 0.0
		for i := 0; i < len(rows); i += len(rows)/most + 1 {
			if all++; len(rows[i].Cell(col)) < maxExample && test(rows[i].Cell(col)) {
				passed++
			}
		}
		return passed / all
	}
	isOff := func(s string) bool {
		return len(s) < maxExample && !passes(cell.YesNo(s)) && slices.Contains([]string{"retired", "suspended", "planned"}, knownTerms()[Status][squash(s)])
	}
	isPlaces, hasGaps := g.m.Rows == Places, slices.ContainsFunc(g.t.Rows, func(r table.Row) bool { return !cell.Said(r.Cell(col)) })
	isTold := func(why string) bool {
		return slices.ContainsFunc(g.m.Doubts, func(d Doubt) bool { return d.Why == why })
	}
	if g.m.Rows != DataUses && g.m.Rows != Services && share(func(s string) bool { return passes(cell.Count(s)) }) > 0.7 {
		if d := g.doubtCount(col); d.Why != "" {
			return d
		}
	}
	switch {
	case hasAny(tokens(head), publishStems) && share(func(s string) bool { return passes(cell.YesNo(s)) }) > 0.5:
		return g.firstCell(col, DoubtPrivate, anything)
	case slices.ContainsFunc(tokens(head), isOff) && len(tokens(head)) < 5, g.mentions(head, Status, End) && !g.m.Has(Status),
		isPlaces && !g.m.Has(End) && hasGaps && !g.mentions(head, Start) && !isTold(DoubtStatus) && share(isDate) > 0.7:
		return g.firstCell(col, DoubtStatus, anything)
	case isPlaces && !g.m.Has(Label, Address, LotAddress) && !isTold(DoubtLabel) && !hasGaps && g.isVaried(col) && g.share(col, isPhrase) > 0.5:
		return g.firstCell(col, DoubtLabel, anything)
	case isPlaces && !g.m.Has(Latitude, Northing, Point, SiteID) && !isTold(DoubtApart):
		return cmp.Or(g.firstCell(col, DoubtStatus, isOff), g.doubtApart(col))
	case len(rows) > 20 && g.isVaried(col):
		return Doubt{}
	}
	return g.firstCell(col, DoubtStatus, isOff)
}

// mentions reports whether one word of a short head would alone name one of some fields.
func (g *guesser) mentions(head string, fields ...Field) bool {
	const mostWords = 5
	return len(tokens(head)) <= mostWords && slices.ContainsFunc(tokens(head), func(word string) bool {
		return slices.ContainsFunc(knownHeads().whole[word], func(m meaning) bool { return slices.Contains(fields, m.systems) })
	})
}

// doubtCount takes whole numbers for devices, if the head speaks of those and they are not ids.
func (g *guesser) doubtCount(col int) Doubt {
	const few = 20
	head, d, seen := g.t.Columns[col].Head, Doubt{Why: DoubtCount}, map[uint32]bool{}
	if kindsIn(head) == nil && !g.mentions(head, Units) {
		return Doubt{}
	}
	for _, row := range g.t.Rows {
		if n, err := cell.Count(row.Cell(col)); err == nil {
			d.Rows, d.Sum, seen[n] = d.Rows+1, d.Sum+int(n), true
		}
	}
	if d.Sum == d.Rows || d.Sum == 0 || d.Rows > few && len(seen) == d.Rows || g.isOpenStreetMap() && !g.mentions(head, Units) {
		return Doubt{}
	}
	if d.Rows = len(g.t.Rows); g.m.Rows != Places || g.m.Has(SiteUnits) {
		d.Rows = 0 // They are not counted as one device each.
	}
	return d
}

func (g *guesser) doubtApart(col int) Doubt {
	var used []int
	for _, c := range g.m.Columns {
		if c.To.IsSite() && c.To != SiteUnits {
			used = append(used, g.t.Column(c.Head))
		}
	}
	seen := map[string]string{}
	for _, row := range g.t.Rows {
		key := ""
		for _, other := range used {
			key += row.Cell(other) + " "
		}
		if was, ok := seen[key]; ok && was != row.Cell(col) {
			return Doubt{Why: DoubtApart, Line: row.Line, Value: strings.TrimSpace(key)}
		}
		seen[key] = row.Cell(col)
	}
	return Doubt{}
}

// asked has the questions under which the public page shows some fields.
var asked = map[Field]string{
	Recipients: "quoted.who", Processor: "quoted.who", Transfers: "quoted.who", Purpose: "quoted.why",
	PersonalData: "quoted.held", SpecialCategories: "quoted.held", "subjects": "quoted.held", RecordedItems: "quoted.held",
	Retention: "pages.facet.kept", "identifiability": "pages.facet.identifiable", Assessment: "pages.assessed",
	Label: "pages.where", Address: "pages.where",
}

// Say tells what the public page will say, and why that is unsure.
func (d Doubt) Say(l *words.Language) words.Phrase {
	column, value, question := l.Quote(words.Own(d.Column, "")), l.Quote(words.Own(d.Value, "")), words.Own(d.Column, "")
	switch id, path := cmp.Or(asked[d.Field], "desk.column."+string(d.Field)), d.Field.Descriptors(); {
	case d.Field == Text:
	case l.Has(id):
		question = l.Say(id)
	case path != nil:
		question = words.Label(l.Field(path[len(path)-1]))
	}
	page := l.Say("pages.pair", "name", question, "value", value)
	if last, _ := utf8.DecodeLastRuneInString(question.String()); strings.ContainsRune("?？؟", last) {
		page = words.Join(" ", question, value)
	}
	where := l.Say("unsure.where", "column", column, "line", strconv.Itoa(d.Line))
	text := l.Say("unsure."+d.Why, "page", page, "column", column, "value", value, "where", where, "count", d.Sum, "rows", d.Rows)
	switch {
	case d.Why == DoubtCount && d.Rows > 0:
		return words.Join(" ", l.Say("unsure.one_each", "count", d.Rows), text)
	case d.Why == string(sensitive.Secret):
		return words.Join(" ", text, l.Say("unsure.masked"))
	}
	return text
}
