package update

import (
	"cmp"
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

// This file knows a row again that the town has kept out: by a no, by a rule, by hiding it or by keeping it for filings. One of its id,
// its point and its name is enough for that.

// declined is such a row.
type declined struct {
	Marks []string `json:"marks"`
	// Text is the fingerprint of a system's description.
	Text string `json:"text,omitempty"`
	// By stands for the rule or the marked draft that keeps it private, or is byHiding. It is empty for a person's no.
	By string `json:"by,omitempty"`
	// On is the day on which it was first kept out. Release 0.9.0 noted none.
	On string `json:"on,omitempty"`
	// IsOwn says that it counts only in its own table.
	IsOwn bool `json:"own,omitempty"`
}

// byHiding is the By of a row that a workbook has hidden.
const byHiding = "hidden"

func (d declined) key() string { return strings.Join(d.Marks, " ") }

// marks are the fingerprints by which a row is known.
type marks struct {
	all []string
	// number is that of an id which is a bare number, or "". Any table has a row 3.
	number string
	text   string // see declined.Text
}

func (m marks) declinedBy(by string, now time.Time) declined {
	return declined{Marks: m.all, Text: m.text, By: by, On: declaration.DateOf(now).String()}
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
	m.text = textMark(b)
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
	isOfCard bool // of this table's card
	isLocal  bool // of the folder's memory
}

func (c *comparison) indexNoes() {
	c.noes = noes{}
	add := func(rows []declined, isOfCard, isLocal bool) {
		for i := range rows {
			n := &no{&rows[i], isOfCard, isLocal}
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
			add([]declined{{Marks: []string{mark}}}, false, true)
		}
	}
}

// find returns the declined rows that a row may be.
func (all noes) find(m marks) (found []*no) {
	for _, mark := range m.all {
		for _, n := range all[mark] {
			if (n.isOfCard || mark != m.number && !n.IsOwn) && !slices.Contains(found, n) {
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

// isFreed reports whether a no has ended without the row's own yes. Only before a table's first signature may she
// correct her rule, or clear a filter. A CSV file shows all rows by itself.
func (c *comparison) isFreed(n *no) bool {
	switch {
	case n.By == "" || !n.isOfCard && !n.isLocal || c.card.HasRecords():
		return false
	case n.By == byHiding:
		return n.isLocal && c.in.Table.CanHide()
	}
	return n.By == ruleMark("") || n.By == ruleOf(c.in.Mapping)
}

// takesDeclinedName reports whether a row would give a place the name of a declined one with the same id or point.
func (c *comparison) takesDeclinedName(m *move) bool {
	if m.old == nil || len(c.noes) == 0 || m.old.site.GetLabel() == m.new.site.GetLabel() {
		return false
	}
	name := m.new.nameMark()
	others := marksOfPlace([]*spot{m.new})
	others.all = slices.DeleteFunc(others.all, func(mark string) bool { return mark == name })
	return slices.ContainsFunc(c.noes.find(others), func(n *no) bool { return slices.Contains(n.Marks, name) })
}

// byDraft is the declined.By of a row that is kept for filings, or was in none of the signed files. Its own draft may still be signed.
func byDraft(origin assumption.Origin) string { return fingerprint("draft", origin.Run, origin.Row) }

// WithDrafts returns a run's card, which may be nil, with the rows of some of its drafts declined. A table
// without a card gets one that has only its noes. files has the drafts' attachments.
func (r *Run) WithDrafts(card *Card, drafts []*draft.Draft, files declaration.Getter, now time.Time) *Card {
	c := newComparison(Log{Attachment: files})
	var added []declined
	for _, d := range rowsAmong(drafts) {
		origin, _ := assumption.OriginOf(d)
		if !origin.IsList {
			added = append(added, marksOfSystem(d.Body).declinedBy(byDraft(origin), now))
			continue
		}
		sites, _ := c.sitesOf(&Record{Record: draft.Peek(d, "", now)}) // A list that can't be read is in no filing either.
		for _, site := range sites {
			var m marks
			m.addSite(site)
			added = append(added, m.declinedBy(byDraft(origin), now))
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

// ruledRows returns the rows that stay private without anybody being asked.
func (c *comparison) ruledRows() (rows []declined) {
	rule, now := ruleOf(c.in.Mapping), c.opt.Now
	for _, s := range c.unpublished {
		switch {
		case c.isPlaces:
			for _, place := range c.spotsOf(s, nil) {
				rows = append(rows, marksOfPlace([]*spot{place}).declinedBy("", now))
			}
		case s.Publish == mapping.LeaveOut:
			rows = append(rows, marksOfSystem(s.Drafts[0].Body).declinedBy(rule, now))
		default:
			rows = append(rows, marksOfSystem(s.Drafts[0].Body).declinedBy("", now))
		}
	}

	private := slices.DeleteFunc(slices.Clone(c.Report.Left), func(left importer.Left) bool { return !isPrivateLine(left) })
	if !c.isPlaces || len(private) == 0 {
		return rows
	}
	byLine := marksByLine(c.in, c.opt, c.in.LinesWithout(private))
	for _, left := range private {
		rows = append(rows, byLine[importer.Line{Sheet: left.Sheet, Number: left.Line}].declinedBy(rule, now))
	}
	return rows
}

// struckPlaces returns the rows of a list that its record lacks, because somebody has taken them out. The list
// forgets such a row once a file lacks it.
func (c *comparison) struckPlaces() (rows []declined) {
	for _, p := range c.pairs {
		for _, s := range p.old {
			if s.at >= 0 || s.key == "" || s.other != nil && s.other.place != nil {
				continue
			}
			m := marks{all: []string{fingerprint("place", where(s.site))}}
			if id := s.site.GetId(); id != "" {
				m.all = append(m.all, fingerprint("id", id))
			}
			row := m.declinedBy("", c.opt.Now)
			row.IsOwn = true
			rows = append(rows, row)
		}
	}
	return rows
}

func isPrivateLine(left importer.Left) bool { return left.Reason == importer.Private }

// declinedAfter returns what the card and the folder's memory keep of the declined rows. held has the keys of the rows
// that wait, and isShown those that a person was asked about.
func (c *comparison) declinedAfter(held, isShown map[string]bool) (ofCard, ofFolder []declined) {
	added := slices.Concat(c.ruledRows(), c.hiddenRows())
	isFreed := map[*declined]bool{}
	for _, a := range c.arrivals {
		for _, n := range c.noes.find(a.marks) {
			isFreed[n.declined] = c.isFreed(n)
		}
		switch {
		case !held[a.row.Key]:
		case a.row.Doubt == HeldBefore && a.isListed: // Deleting its entry of the stop list frees it.
		case a.row.Doubt == HeldBefore:
			added = append(added, declined{Marks: a.marks.all, Text: a.marks.text, By: a.heldBy, On: a.row.KeptOutOn})
		case isShown[a.row.Key] && a.row.State == New:
			added = append(added, a.marks.declinedBy("", c.opt.Now))
		}
	}

	isPublished := c.unmovedPlaces()
	next := func(rows []declined) (out []declined) {
		for i, row := range rows {
			if !isFreed[&rows[i]] && !isPublished[row.key()] {
				out = append(out, row)
			}
		}
		return out
	}
	return withDeclined(next(c.card.Declined), append(added, c.struckPlaces()...)), withDeclined(next(c.memory.Declined), added)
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
		if p.candidate == nil || p.why != "" || !p.stands() {
			continue
		}
		for _, s := range p.new {
			if !isMoved[s] && s.key != "" {
				keys[declined{Marks: marksOfPlace([]*spot{s}).all}.key()] = true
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
			rows[i].IsOwn, rows[i].Text = rows[i].IsOwn && row.IsOwn, cmp.Or(row.Text, rows[i].Text)
			if rows[i].By != "" && row.By != byHiding { // No rule undoes a person's no.
				rows[i].By = row.By
			}
		}
	}
	return rows
}
