package web

import (
	"context"
	"fmt"
	"math"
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
	Name, Short   words.Phrase
	Users, Silent []words.Phrase
	InWords       int // cities that have only words on it
	Unknown       int // cities whose answer this site does not know
	// Mentions counts the records that mention it, by organisation, as View.Mentioned does.
	Mentions  []index.Count
	Mentioned listing.Choice // leads to those organisations
	Wedge     string         // its part of a city's hexagon, as an SVG path
	X, Y      int            // where the key names the wedge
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
	Short      words.Phrase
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
}

// Shown returns the answer as pages tell it.
func (c matrixCell) Shown() string {
	if c.InWords {
		return "in_words"
	}
	return c.Answer
}

// addQuotes gives the cells that have only words their first sentence, which may deny the use.
func (r *matrixRow) addQuotes(ctx context.Context, rd *describe.Reader) error {
	for i, c := range r.Cells {
		if !c.InWords {
			continue
		}
		all, err := rd.View.Mentions(ctx, c.Technology.Term, r.ID)
		if err != nil {
			return err
		}
		at := slices.IndexFunc(all, func(m index.Mention) bool { return !m.Copied })
		if at < 0 {
			continue
		}
		record, err := rd.View.Record(ctx, all[at].Key)
		if err != nil {
			return err
		}
		r.Cells[i].Quote = &cellQuote{all[at], describe.RecordLink(rd, record)}
	}
	return nil
}

func technologies(l *words.Language) []*technology {
	terms := vocabulary.WatchTerms()
	corner := func(at, width, height float64) (x, y float64) {
		sin, cos := math.Sincos(2 * math.Pi * at / float64(len(terms)))
		return width * sin, -height * cos
	}
	var out []*technology
	for i, t := range terms {
		x0, y0 := corner(float64(i), 50, 50)
		x1, y1 := corner(float64(i+1), 50, 50)
		x, y := corner(float64(i)+0.5, 88, 66)
		out = append(out, &technology{
			Term: t.Name, Name: l.Say(describe.TechnologyID(t.Name)), Short: l.Say(describe.TechnologyID(t.Name) + ".short"),
			Wedge: fmt.Sprintf("M0 0L%.0f %.0f %.0f %.0fz", x0, y0, x1, y1), X: int(x), Y: int(y),
		})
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

// matrixCellOf words a city's answer. mentions counts its records that only mention the technology.
// They change no answer, but a silence or a denial must not hide them.
func matrixCellOf(rd *describe.Reader, city describe.Member, t *technology, w index.Watch, mentions int) matrixCell {
	cell := matrixCell{Technology: t, Answer: "silent", keys: w.Keys}
	if len(w.Keys) > 0 {
		cell.Href = rd.Link("/records/" + w.Keys[0])
	}
	switch {
	case w.Answer == index.DeclaresNone:
		cell.Answer = "declares_none"
	case w.Answer == index.NotRunning:
		cell.Answer = "planned_or_paused"
	case w.Answer == index.Uses:
		cell.Answer = "uses"
		if len(w.Keys) > 1 {
			cell.Href = rd.Link("/records", "city", city.ID, "watch", t.Term)
		}
	case city.Unread():
		cell.Answer = "unknown"
	}
	cell.InWords = declaration.Clues{Field: cell.Answer != "silent", Words: mentions > 0}.Said() == declaration.InWords
	id := "pages.watch." + cell.Answer
	cell.Text, cell.Short = rd.Say(id, "n", len(w.Keys)), rd.Say(id+".short")
	cell.Sentence = rd.Say(id+".sentence", "city", city.Link.Text, "technology", t.Name)
	wasDenied := cell.Answer == "silent" && len(w.Keys) > 0
	if wasDenied {
		cell.Text, cell.Short = rd.Say("pages.watch.silent.again"), rd.Say("pages.watch.silent.again.short")
	}
	if mentions == 0 || cell.Answer == "uses" || cell.Answer == "planned_or_paused" {
		return cell
	}
	text, sentence := rd.Say("mentions.cell", "n", mentions), mentionSentence(rd.Language, city.Link.Text, t, mentions)
	if cell.Answer == "silent" && !wasDenied {
		cell.Text, cell.Short, cell.Href = text, rd.Say("mentions.cell.short"), mentionsAddress(rd, t.Term, city.ID)
	} else {
		cell.Text = words.Join(" · ", cell.Text, text)
	}
	if cell.Answer == "silent" { // In some languages, to be silent is not to mention.
		cell.Sentence = rd.Say("mentions.neither", "city", city.Link.Text, "technology", t.Name)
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

// matrixFinding says how many cities use the technology in a column, and how many organisations mention it.
func matrixFinding(l *words.Language, m *matrix, column int) words.Phrase {
	t := m.Technologies[column]
	if len(m.Rows) == 0 {
		return mentionFinding(l, t)
	}
	title, told := l.Say("pages.watch.title", "n", len(t.Users), "total", len(m.cities()), "technology", t.Name), 0
	if len(t.Users) == 0 && t.Unknown > 0 {
		title = l.Say("mentions.title.unread", "technology", t.Name)
	}
	if inWords := l.Say("mentions.title.cities", "n", t.InWords, "technology", t.Name); t.InWords > 0 && len(t.Users) == 0 {
		title, told = inWords, t.InWords // "No city says" would be false of those words.
	} else if t.InWords > 0 {
		title, told = words.Join(" ", title, inWords), t.InWords
	}
	if len(t.Silent) > 0 {
		title = words.Join(" ", title, l.Say("pages.watch.title.silent", "n", len(t.Silent)))
	}
	if former := m.former(); former > 0 {
		title = words.Join(" ", title, l.Say("pages.left.among", "count", former))
	}
	if len(m.Rows) == 1 { // Its sentence tells its own mentions.
		title, told = m.Rows[0].Cells[column].Sentence, min(1, index.CountOf(t.Mentions, m.Rows[0].ID))
	}
	if len(t.Mentions) > told {
		title = words.Join(" ", title, mentionFinding(l, t))
	}
	return title
}
