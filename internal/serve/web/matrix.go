package web

import (
	"cmp"
	"context"
	"slices"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/vocabulary"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/describe"
	"github.com/cityproof/cityproof/internal/serve/listing"
)

// matrix says which city uses which of the watched technologies.
type matrix struct {
	Technologies []*technology
	Rows         []matrixRow
}

type technology struct {
	Term          string // as in addresses
	Name          words.Phrase
	Users, Silent []words.Phrase
	InWords       int // cities that have only words on it
	Unknown       int // cities whose answer this site does not know
	// Mentions counts the records that mention it, by organisation, as View.Mentioned does.
	Mentions  []index.Count
	Mentioned listing.Choice // leads to those organisations
}

type matrixRow struct {
	describe.Member
	Cells []matrixCell
	Uses  int
	// Silent has the technologies on which the city has nothing, and InWords those on which it has only words.
	Silent, InWords []words.Phrase
}

type matrixCell struct {
	words.Link
	Technology *technology
	Answer     string // uses, planned_or_paused, declares_none, silent or unknown
	Sentence   words.Phrase
	keys       []string

	// InWords says that a record names the technology, though no field answers. Files call that silent,
	// as the rules do, and pages don't.
	InWords bool
	Quote   *cellQuote // see addQuotes
}

// cellQuote is a sentence that names a technology, with its record.
type cellQuote struct {
	index.Mention
	Record words.Link
	City   words.Phrase
	Status words.Phrase // nil unless the system is not in use
	More   words.Link   // to the city's other records that name it
}

// quoteOwn quotes one of some records of a city that mention a technology.
func quoteOwn(rd *describe.Reader, m index.OwnMention, records int) *cellQuote {
	q := &cellQuote{Mention: m.Mention, City: rd.CityName(m.City), Status: statusNote(rd, m.Status)}
	q.Record = words.Link{Text: words.Own(cmp.Or(m.Name, m.Key), ""), Href: rd.Link("/records/" + m.Key)}
	if records > 1 {
		q.More = words.Link{Text: rd.Say("pages.more", "n", records-1), Href: mentionsAddress(rd, m.Term, m.City)}
	}
	return q
}

// Shown returns the answer as pages tell it.
func (c matrixCell) Shown() string {
	if c.InWords {
		return "in_words"
	}
	return c.Answer
}

// addQuotes gives each cell the city's own sentence on its technology, unless it declares a use. The
// sentence may deny the use, and a denial does not take it away.
func (r *matrixRow) addQuotes(ctx context.Context, rd *describe.Reader) error {
	described, err := rd.View.Described(ctx)
	for i, c := range r.Cells {
		d := described[c.Technology.Term]
		if m, ok := d.Cities[r.ID]; ok && c.Answer != "uses" && c.Answer != "planned_or_paused" {
			r.Cells[i].Quote = quoteOwn(rd, m, d.Records[r.ID])
		}
	}
	return err
}

func technologies(l *words.Language) (out []*technology) {
	for _, t := range vocabulary.WatchTerms() {
		out = append(out, &technology{Term: t.Name, Name: l.Say(describe.TechnologyID(t.Name))})
	}
	return out
}

// matrixOf has a row for every government, and for any other member that has answered, if keep holds
// for its id. withSecretariat counts a secretariat as a government if its own record does.
func matrixOf(ctx context.Context, rd *describe.Reader, keep func(organisation string) bool, withSecretariat bool) (*matrix, error) {
	all, err := rd.View.Watch(ctx)
	if err != nil {
		return nil, err
	}
	said := map[[2]string]index.Watch{}
	answered := map[string]bool{}
	for _, w := range all {
		if len(w.Keys) > 0 && keep(w.City) {
			said[[2]string{w.City, w.Term}], answered[w.City] = w, true
		}
	}
	m := &matrix{Technologies: technologies(rd.Language)}
	mentions := map[[2]string]int{}
	for _, t := range m.Technologies {
		if t.Mentions, err = rd.View.Mentioned(ctx, t.Term); err != nil {
			return nil, err
		}
		t.Mentions = slices.DeleteFunc(t.Mentions, func(c index.Count) bool { return !keep(c.Value) })
		for _, c := range t.Mentions {
			mentions[[2]string{c.Value, t.Term}] = c.N
		}
		t.Mentioned = listing.Choice{Link: words.Link{Text: words.Capitalised(t.Name), Href: mentionsAddress(rd, t.Term, "")}, Count: rd.Number(t.organisations())}
	}
	for _, city := range describe.SomeMembers(rd, keep) {
		isColumn := withSecretariat && !city.Partner && describe.IsGovernment(city.Member.GetKind())
		if (!city.Governs() && !isColumn || rd.CopiesOnly) && !answered[city.ID] {
			continue
		}
		row := matrixRow{Member: city}
		for _, t := range m.Technologies {
			key := [2]string{city.ID, t.Term}
			cell := matrixCellOf(rd, city, t, said[key], mentions[key])
			if row.Cells = append(row.Cells, cell); city.Secretariat {
				continue
			}
			switch cell.Shown() {
			case "in_words":
				row.InWords = append(row.InWords, t.Name)
				t.InWords++
			case "unknown":
				t.Unknown++
			case "silent":
				row.Silent, t.Silent = append(row.Silent, t.Name), append(t.Silent, city.Link.Text)
			case "uses":
				row.Uses, t.Users = row.Uses+1, append(t.Users, city.Link.Text)
			}
		}
		m.Rows = append(m.Rows, row)
	}
	return m, nil
}

// answerOf returns what a city's fields say on a technology, as the messages name it.
func answerOf(city describe.Member, w index.Watch) string {
	switch {
	case w.Answer == index.DeclaresNone:
		return "declares_none"
	case w.Answer == index.NotRunning:
		return "planned_or_paused"
	case w.Answer == index.Uses:
		return "uses"
	case city.Unread():
		return "unknown"
	}
	return "silent"
}

// matrixCellOf words a city's answer. mentions counts its records that only mention the technology.
// They change no answer, but a silence or a denial must not hide them.
func matrixCellOf(rd *describe.Reader, city describe.Member, t *technology, w index.Watch, mentions int) matrixCell {
	cell := matrixCell{Technology: t, Answer: answerOf(city, w), keys: w.Keys}
	if cell.Answer == "uses" && len(w.Keys) > 1 {
		cell.Href = rd.Link("/records", "city", city.ID, "watch", t.Term)
	} else if len(w.Keys) > 0 {
		cell.Href = rd.Link("/records/" + w.Keys[0])
	}
	cell.InWords = declaration.Clues{Field: cell.Answer != "silent", Words: mentions > 0}.Said() == declaration.InWords
	id := "pages.watch." + cell.Answer
	cell.Text = rd.Say(id, "n", len(w.Keys))
	cell.Sentence = rd.Say(id+".sentence", "city", city.Link.Text, "technology", t.Name)
	wasDenied := cell.Answer == "silent" && len(w.Keys) > 0
	if wasDenied {
		cell.Text = rd.Say("pages.watch.silent.again")
	}
	if cell.Answer == "silent" && (wasDenied || mentions > 0) { // Something was found, though no answer.
		cell.Sentence = rd.Say("mentions.neither", "city", city.Link.Text, "technology", t.Name)
	}
	if mentions == 0 || cell.Answer == "uses" || cell.Answer == "planned_or_paused" {
		return cell
	}
	text, sentence := rd.Say("mentions.cell", "n", mentions), mentionSentence(rd.Language, city.Link.Text, t, mentions)
	if cell.Answer == "silent" && !wasDenied {
		cell.Text, cell.Href = text, mentionsAddress(rd, t.Term, city.ID)
	} else {
		cell.Text = words.Join(" · ", cell.Text, text)
	}
	cell.Sentence = words.Join(" ", cell.Sentence, sentence)
	return cell
}

// cities returns the rows that are counted. What the secretariat has declared is only shown.
func (m *matrix) cities() []matrixRow {
	return slices.DeleteFunc(slices.Clone(m.Rows), func(r matrixRow) bool { return r.Secretariat })
}

// former counts the cities that have left.
func (m *matrix) former() (n int) {
	for i := range m.Rows {
		n += oneIf(m.Rows[i].Left && !m.Rows[i].Secretariat)
	}
	return n
}

// row returns the row of a city, or nil.
func (m *matrix) row(id string) *matrixRow {
	if i := slices.IndexFunc(m.Rows, func(r matrixRow) bool { return r.ID == id }); i >= 0 {
		return &m.Rows[i]
	}
	return nil
}

// Mentioned reports whether any record mentions any of the technologies.
func (m *matrix) Mentioned() bool {
	return slices.ContainsFunc(m.Technologies, func(t *technology) bool { return len(t.Mentions) > 0 })
}

// organisations counts those whose records mention the technology.
func (t *technology) organisations() int {
	if index.CountOf(t.Mentions, "") > 0 {
		return len(t.Mentions) - 1
	}
	return len(t.Mentions)
}

// matrixFinding says in one sentence how many cities use the technology in a column, or else how many
// mention it. The lede has the other counts.
func matrixFinding(l *words.Language, m *matrix, column int) (title, lede words.Phrase) {
	t := m.Technologies[column]
	if len(m.Rows) == 0 {
		return mentionFinding(l, t), nil
	}
	told := 0 // of the organisations that mention it
	switch {
	case len(m.Rows) == 1: // Its sentence tells its own mentions.
		title, told = m.Rows[0].Cells[column].Sentence, min(1, index.CountOf(t.Mentions, m.Rows[0].ID))
	case len(t.Users) == 0 && t.InWords > 0: // "No city says" would be false of those words.
		title, told = l.Say("mentions.title.cities", "n", t.InWords, "total", len(m.cities()), "technology", t.Name), t.InWords
	case len(t.Users) == 0 && t.Unknown > 0:
		title = l.Say("mentions.title.unread", "technology", t.Name)
	default:
		title = l.Say("pages.watch.title", "n", len(t.Users), "total", len(m.cities()), "technology", t.Name)
	}
	if len(t.Mentions) > told {
		lede = mentionFinding(l, t)
	}
	if len(t.Silent) > 0 && len(m.Rows) > 1 {
		lede = words.Join(" ", lede, l.Say("site.watch.rest.of", "n", len(t.Silent), "total", len(m.cities())))
	}
	if former := m.former(); former > 0 {
		lede = words.Join(" ", lede, l.Say("pages.left.among", "count", former))
	}
	return title, lede
}
