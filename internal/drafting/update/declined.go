package update

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"
	"unicode"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/assumption"
	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/table"
)

// This file knows a row again that somebody has declined, or that a rule keeps private. One of its id,
// its point and its name is enough for that.

// declined is such a row.
type declined struct {
	Marks []string `json:"marks"`
	// By stands for the rule or the marked draft that keeps it private. It is empty for a person's no.
	By string `json:"by,omitempty"`
	// Text is that of its marks.
	Text string `json:"text,omitempty"`
	// Cells has the fingerprints of the texts that it has had in ownColumns, in ascending order.
	Cells []string `json:"cells,omitempty"`
	// HasID says that it is a system with an id of its own, so that a row with another one is not it.
	HasID bool `json:"has_id,omitempty"`
	// IsGone says that no new row need be suspected of being this one under another name.
	IsGone bool `json:"gone,omitempty"`
}

func (d declined) key() string { return strings.Join(d.Marks, " ") + " " + d.Text }

// marks are the fingerprints by which a row is known.
type marks struct {
	all []string
	// number is that of an id which is a bare number, or "". Any table has a row 3.
	number string
	// text is that of a system's description, or "". Several rows may share it, so it only raises a doubt.
	text  string
	hasID bool // see declined.HasID
}

func (m marks) declinedBy(by string) declined {
	return declined{Marks: m.all, By: by, Text: m.text, HasID: m.hasID}
}

// withText returns all marks, and that of the description.
func (m marks) withText() []string {
	if m.text == "" {
		return m.all
	}
	return append(slices.Clip(m.all), m.text)
}

// textMark returns marks.text.
func textMark(b *declarationv1.Body) string {
	text := cmp.Or(b.GetDeployment().GetSummary(), b.GetService().GetSummary(), b.GetDataUse().GetSummary())
	if purposes := b.GetDataUse().GetPurposes(); text == nil && len(purposes) > 0 {
		text = purposes[0].GetText()
	}
	return nameKey(textOf(text))
}

func nameMark(name string) string { return fingerprint("name", name) }

// nameMark returns that of a place of the file.
func (s *spot) nameMark() string {
	return nameMark(fingerprint(table.Key(cmp.Or(s.written, s.place.Site).GetLabel())))
}

func (m *marks) addID(fingerprinted, id string) {
	mark := fingerprint("id", fingerprinted)
	m.all = append(m.all, mark)
	if !strings.ContainsFunc(id, unicode.IsLetter) {
		m.number = mark
	}
}

// addSite adds those of a place. It blinds only what they are made of, because a place may have many details.
func (m *marks) addSite(site *declarationv1.Site) {
	blinded := blind(&declarationv1.Site{Id: site.Id, Label: site.Label, Point: site.Point, Area: site.Area})
	if at := where(blinded); at != "" {
		m.all = append(m.all, fingerprint("place", at))
	}
	m.addLabel(site.GetLabel())
	if site.GetId() != "" {
		m.addID(blinded.GetId(), site.GetId())
	}
}

func (m *marks) addLabel(label string) {
	if name := table.Key(label); name != "" {
		m.all = append(m.all, nameMark(fingerprint(name)))
	}
}

func marksOfSystem(b *declarationv1.Body) (m marks) {
	s := describe(b)
	m.text, m.hasID = textMark(b), !s.MadeUp
	for _, name := range declaration.Name(b).GetTexts() { // Another sheet may have only its translation.
		if key := nameKey(name.GetValue()); key != "" && !slices.Contains(m.all, nameMark(key)) {
			m.all = append(m.all, nameMark(key))
		}
	}
	if _, id, _ := strings.Cut(importer.RowID(b), ":"); !s.MadeUp {
		m.addID(s.ID, id)
	}
	if sites := b.GetDeployment().GetSites(); len(sites) == 1 && sites[0].Point != nil {
		m.all = append(m.all, fingerprint("place", where(blind(sites[0]))))
	}
	return m
}

func marksOfPlace(spots []*spot) (m marks) {
	for _, s := range spots {
		m.addSite(cmp.Or(s.written, s.place.Site))
		if s.key == "" { // It is only a further device.
			m.all = append(m.all, fingerprint("place", s.shared))
		}
	}
	return m
}

// noes has the declined rows of all cards and of the folder, by their marks.
type noes map[string][]*no

type no struct {
	*declined
	isOwn   bool // of this table's card
	isLocal bool // of the folder's memory
}

func (c *comparison) indexNoes() {
	c.noes = noes{}
	add := func(rows []declined, isOwn, isLocal bool) {
		for i := range rows {
			n := &no{&rows[i], isOwn, isLocal}
			for _, mark := range n.Marks {
				c.noes[mark] = append(c.noes[mark], n)
			}
		}
	}

	add(c.card.Declined, true, false)
	for _, card := range c.log.Cards {
		if card != c.card {
			add(card.Declined, false, false)
		}
	}
	add(c.memory.Declined, false, true)
	for _, t := range c.memory.Tables {
		for _, mark := range t.Held {
			add([]declined{{Marks: []string{mark}, IsGone: true}}, false, true)
		}
	}
}

// find returns the declined rows that a row may be.
func (all noes) find(m marks) (found []*no) {
	for _, mark := range m.all {
		for _, n := range all[mark] {
			if (n.isOwn || mark != m.number) && !slices.Contains(found, n) {
				found = append(found, n)
			}
		}
	}
	return found
}

func ruleMark(header string) string { return fingerprint("rule", table.Key(header)) }

// ruleOf stands for what keeps a mapping's rows private, or for a plain no to all.
func ruleOf(m *mapping.Mapping) string {
	if header, hasRule := m.RuleColumn(); hasRule {
		return ruleMark(header)
	}
	return ""
}

// isFreed reports whether the rule that kept a row of this table private now lets it out. Once the table has a
// card, somebody must have changed that rule: a changed cell may only be that of an older file.
func (c *comparison) isFreed(n *no, a *arrival) bool {
	if n.By == "" || !n.isOwn && !n.isLocal {
		return false
	}
	wasPlainNo := n.By == ruleMark("")
	return wasPlainNo || n.By == ruleOf(c.in.Mapping) && a.saysYes && c.isRuleNew()
}

// isFreedByRule reports whether a row was declined, and a changed rule lets it out. It has a declined row's texts by right.
func (c *comparison) isFreedByRule(a *arrival) bool {
	return slices.ContainsFunc(c.noes.find(a.marks), func(n *no) bool { return c.isFreed(n, a) })
}

func (c *comparison) isRuleNew() bool {
	if c.log.Card == nil || c.card.IsBegun() {
		return true
	}
	return slices.ContainsFunc(c.in.Mapping.Sealed().Disagreements(c.card.Sealed()), func(d mapping.Disagreement) bool {
		return !d.IsColumn && d.About == string(mapping.Public) || d.IsColumn && ruleMark(d.About) == ruleOf(c.in.Mapping)
	})
}

// isTwinOfSystem reports whether a row would give its record the description of a declined row that is known by
// the same name or id. It may be that row, after the record's own has left the file.
func (c *comparison) isTwinOfSystem(p *pair) bool {
	if p.candidate == nil || p.record.Body == nil || len(c.noes) == 0 {
		return false
	}
	m := marksOfSystem(p.system.Drafts[0].Body)
	return m.text != "" && m.text != textMark(p.record.Body) && slices.ContainsFunc(c.noes.find(m), func(n *no) bool { return n.Text == m.text })
}

// isTwinOfPlace reports whether a row would give a place the name of a declined one with the same id or point.
func (c *comparison) isTwinOfPlace(m *move) bool {
	if m.old == nil || len(c.noes) == 0 || m.old.site.GetLabel() == m.new.site.GetLabel() {
		return false
	}
	name := m.new.nameMark()
	others := marksOfPlace([]*spot{m.new})
	others.all = slices.DeleteFunc(others.all, func(mark string) bool { return mark == name })
	return slices.ContainsFunc(c.noes.find(others), func(n *no) bool { return slices.Contains(n.Marks, name) })
}

// declinedTexts returns the descriptions of the declined rows, but for those of a published row.
func (c *comparison) declinedTexts() map[string]bool {
	texts := map[string]bool{}
	for _, all := range c.noes {
		for _, n := range all {
			if n.Text != "" {
				texts[n.Text] = true
			}
		}
	}
	for _, p := range c.pairs {
		if len(texts) > 0 && p.candidate != nil && p.record.Body != nil {
			delete(texts, textMark(p.record.Body))
		}
	}
	return texts
}

// byDraft is the declined.By of a row that is kept for filings. Its own draft may be signed once it has lost that mark.
func byDraft(origin assumption.Origin) string { return fingerprint("draft", origin.Run, origin.Row) }

// WithDrafts returns a run's card, which may be nil, with the rows of some of its drafts declined. A table
// without a card gets one that has only its noes. files has the drafts' attachments.
func (r *Run) WithDrafts(card *Card, drafts []*draft.Draft, files declaration.Getter, now time.Time) *Card {
	c := newComparison(Log{Attachment: files})
	var added []declined
	for _, d := range rowsAmong(drafts) {
		origin, _ := assumption.OriginOf(d)
		if !origin.IsList {
			added = append(added, marksOfSystem(d.Body).declinedBy(byDraft(origin)))
			continue
		}
		sites, _ := c.sitesOf(&Record{Record: draft.Peek(d, "", now)}) // A list that can't be read is in no filing either.
		for _, site := range sites {
			var m marks
			m.addSite(site)
			added = append(added, m.declinedBy(byDraft(origin)))
		}
	}

	if card == nil {
		card = begunCard(r.Table, r.Card.Decisions)
	}
	next := card.clone()
	next.addNoes(r.Card)
	next.Declined = withDeclined(next.Declined, added)
	r.noteOnlyNoes(next)
	return next
}

// begunCard returns the card of a table without records, of which only the noes count.
func begunCard(name string, d Decisions) *Card {
	card := &Card{Name: name, Layout: cardLayout, Decisions: d, Offered: &Offered{Decisions: d}}
	card.Mapping = string(d.Sealed().Within(&mapping.Mapping{}).Format(nil))
	return card
}

// leftOutMarks returns the marks of the rows that are in no draft, by their lines.
func (c *comparison) leftOutMarks() map[importer.Line]marks {
	if len(c.Report.Left) == 0 && !slices.ContainsFunc(c.in.Table.Sheets, isHiddenSheet) {
		return nil
	}
	return marksByLine(c.in, c.opt, c.in.LinesWithout(c.Report.Left))
}

// marksByLine reads a table's rows whatever the answers say of them, but for some.
func marksByLine(in *importer.Input, opt importer.Options, but map[importer.Line]bool) map[importer.Line]marks {
	opt.Held = but
	opt.As = cmp.Or(opt.As, "x")               // No draft is kept.
	systems, _ := in.Unanswered().LeftOut(opt) // Rows that can't be read name nothing, and must not hold up the others.

	all := map[importer.Line]marks{}
	for _, s := range systems {
		if in.Mapping.Rows != mapping.Places {
			all[importer.Line{Sheet: s.Sheet, Number: s.Line}] = marksOfSystem(s.Drafts[0].Body)
			continue
		}
		for _, place := range s.Places {
			at := importer.Line{Sheet: place.Sheet, Number: place.Line}
			m := all[at]
			m.addSite(place.Site)
			all[at] = m
		}
	}
	return all
}

// DeclinedLines returns the lines of the rows that may be declined ones, whatever the answers say of them.
func DeclinedLines(in *importer.Input, opt importer.Options, log Log, memory []byte) map[importer.Line]bool {
	c := newComparison(log)
	if m, err := parseMemory(memory); err == nil { // Compare reports it.
		c.memory = m
	}
	c.indexNoes()
	if len(c.noes) == 0 {
		return nil
	}

	lines := map[importer.Line]bool{}
	for at, m := range marksByLine(in, opt, nil) {
		lines[at] = c.noes.find(m) != nil
	}
	return lines
}

// findPrivate notes the rows that stay private without anybody being asked, and the declined rows that
// the file has. Those that it lacks may be among its new rows, under other names.
func (c *comparison) findPrivate(arrivals []*arrival) {
	rule := ruleOf(c.in.Mapping)
	var present []marks
	for _, s := range c.unpublished {
		m := marksOfSystem(s.Drafts[0].Body)
		row := c.declinedAt(s.Row, m, "")
		if s.Publish == mapping.LeaveOut {
			row.By = rule
		}
		if !c.isPlaces {
			c.ruled = append(c.ruled, row)
			present = append(present, m)
			continue
		}
		for _, place := range c.spotsOf(s, nil) {
			m := marksOfPlace([]*spot{place})
			c.ruled = append(c.ruled, c.declinedAt(place.place.Row, m, ""))
			present = append(present, m)
		}
	}

	hasPrivatePlace := c.isPlaces && slices.ContainsFunc(c.Report.Left, isPrivateLine)
	if hasPrivatePlace || len(c.card.Declined) > 0 {
		byLine := c.leftOutMarks()
		present = slices.AppendSeq(present, maps.Values(byLine))
		isPrivate := map[importer.Line]bool{}
		for _, left := range c.Report.Left {
			if c.isPlaces && isPrivateLine(left) {
				isPrivate[importer.Line{Sheet: left.Sheet, Number: left.Line}] = true
			}
		}
		for i, row := range c.in.Table.Rows {
			if at := lineOf(row); isPrivate[at] && byLine[at].all != nil {
				c.ruled = append(c.ruled, c.declinedAt(i+1, byLine[at], rule))
			}
		}
	}

	for _, a := range arrivals {
		present = append(present, a.marks)
	}
	c.isPresent = map[*declined]bool{}
	for _, m := range present {
		for _, n := range c.noes.find(m) {
			c.isPresent[n.declined] = true
		}
	}
}

func isPrivateLine(left importer.Left) bool { return left.Reason == importer.Private }

// missingDeclined returns the rows that were declined in this table, and are no longer in its file.
func (c *comparison) missingDeclined() (rows []declined) {
	for i, row := range c.card.Declined {
		if !row.IsGone && !c.isPresent[&c.card.Declined[i]] {
			rows = append(rows, row)
		}
	}
	return rows
}

// declinedAfter returns what the card and the folder's memory keep of the declined rows after some choices.
func (c *comparison) declinedAfter(choices Choices) (ofCard, ofFolder []declined) {
	held, isShown := c.held(choices), setOf(choices.Shown)
	added := slices.Clone(c.ruled)
	isFreed, isTicked := map[*declined]bool{}, map[*declined]bool{}
	mayHide := false    // a new row that nobody has decided about may be a missing declined one
	isAnswered := false // somebody has decided about such a row
	for _, a := range c.arrivals {
		key := a.row.Key
		isAnswered = isAnswered || a.row.Doubt == MayBeRenamed && (!held[key] || isShown[key])
		for _, n := range c.noes.find(a.marks) {
			isFreed[n.declined] = c.isFreed(n, a)
			isTicked[n.declined] = !held[key]
		}
		for _, twin := range c.missingTwins(a) {
			isTicked[twin] = !held[key]
		}
		switch {
		case !held[key] || a.marks.all == nil:
		case a.row.Doubt == HeldBefore && a.isListed: // Deleting its entry of the stop list frees it.
		case a.row.Doubt == HeldBefore:
			added = append(added, c.declinedAt(a.row.Index, a.marks, a.heldBy))
		case isShown[key], a.wasStruck:
			added = append(added, c.declinedAt(a.row.Index, a.marks, ""))
		default:
			mayHide = true
		}
	}

	isPublished := c.unmovedPlaces()
	next := func(rows []declined) (out []declined) {
		for i, row := range rows {
			row.IsGone = isTicked[&rows[i]] || !c.isPresent[&rows[i]] && (row.IsGone || isAnswered && !mayHide)
			if !isFreed[&rows[i]] && !isPublished[row.key()] {
				out = append(out, row)
			}
		}
		return out
	}
	ofFolder = withDeclined(next(c.memory.Declined), added)
	for i := range ofFolder {
		ofFolder[i].IsGone = false // Only a card knows the table that a row belongs to.
		ofFolder[i].Cells = nil
	}
	return withDeclined(next(c.card.Declined), added), ofFolder
}

// unmovedPlaces returns the declined.key of each place that is published as the file has it. Somebody has said
// yes to it since, so its no must not hold up its later changes.
func (c *comparison) unmovedPlaces() map[string]bool {
	if !c.isPlaces || len(c.noes) == 0 {
		return nil
	}
	isMoved := map[*spot]bool{}
	for _, m := range c.moves {
		isMoved[m.new] = true
	}

	keys := map[string]bool{}
	for _, p := range c.pairs {
		if p.candidate == nil || p.why != "" || !p.record.Stands() {
			continue
		}
		for _, s := range p.new {
			if !isMoved[s] && s.key != "" {
				keys[marksOfPlace([]*spot{s}).declinedBy("").key()] = true
			}
		}
	}
	return keys
}

// withDeclined adds rows to others. A row that shares all marks with one of those is that one, and one that
// has fewer or other marks replaces none: it may be the same row under another name.
func withDeclined(rows, added []declined) []declined {
	at := map[string]int{}
	for i, row := range rows {
		at[row.key()] = i
	}

	for _, row := range added {
		key := row.key()
		i, isKnown := at[key]
		switch {
		case len(row.Marks) == 0:
		case !isKnown:
			at[key] = len(rows)
			rows = append(rows, row)
		default:
			rows[i].Cells = union(rows[i].Cells, row.Cells)
			if rows[i].By != "" { // No rule undoes a person's no.
				rows[i].By = row.By
			}
		}
	}
	return rows
}
