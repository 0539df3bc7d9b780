package web

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/vocabulary"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/describe"
)

// watchLists says who uses, describes and denies each watched technology.
type watchLists struct {
	Lists   []watchList
	Nothing words.Phrase // names the technologies on which nothing was found; may be nil
	Quotes  bool         // some list rests on a word match
}

// watchList has the cities that say something about one technology.
type watchList struct {
	words.Link // its name, which leads to its own page
	Icon       string
	Lines      []watchLine
	Rest       words.Link // how many cities are left; no text if there are none

	cities int // in Lines
}

// watchLine is the cities that give one answer.
type watchLine struct {
	Text   words.Phrase
	Cities []cityMention
	More   words.Link // to the cities that Cities lacks
	Quote  *cellQuote
	Common words.Phrase // how many of the cities use the quoted sentence; nil if only one does
}

// Last returns the index of the last of Cities.
func (l watchLine) Last() int { return len(l.Cities) - 1 }

// watchChoice says which parts of the lists a page shows.
type watchChoice struct {
	city   func(id string) bool
	term   func(term string) bool
	answer func(answer string) bool // takes one of watchAnswers
	// silent also names the cities on which nothing was found.
	silent bool
	// names is the most cities that one line names.
	names int
}

func anything(string) bool { return true }

// watchIcons are paths in a hexagon of 42 by 46 units around the origin, by the term in lower case.
var watchIcons = map[string]string{
	"face recognition":    "M-10-5v-5h5M5-10h5v5M10 5v5H5M-5 10h-5V5M-4-4v2M4-4v2M-4 3q4 4 8 0",
	"licence plates":      "M-12-6h24v12h-24zM-7-2v4M-2-2v4M3-2v4M8-2v4",
	"predictive policing": "M-11 7l7-8 5 5 9-11M3-7h7v7",
	"wi-fi tracking":      "M-12-3q12-11 24 0M-7 3q7-7 14 0M0 7v3",
	"camera drones":       "M-13-7h9M4-7h9M-8-7v5h16v-5M-4-2v9h8v-9",
	"gunshot microphones": "M-10-2v4M-5-6v12M0-11v22M5-6v12M10-2v4",
}

// The lines of a list, in their order. A city that denies a technology may also describe it.
const (
	wasDeniedAnswer = "was_denied"
	copiedAnswer    = "copied"
)

var watchLines = []string{"uses", "planned_or_paused", mentionsAnswer, copiedAnswer, "declares_none", wasDeniedAnswer, "unknown", "silent"}

// watchListsOf returns a short list for each technology on which some city says something.
func watchListsOf(ctx context.Context, rd *describe.Reader, choice watchChoice) (*watchLists, error) {
	answers, err := rd.View.Watch(ctx)
	if err != nil {
		return nil, err
	}
	described, err := rd.View.Described(ctx)
	if err != nil {
		return nil, err
	}
	w := watchLister{rd: rd, choice: choice, cities: watchedCities(rd, answers, choice.city)}
	out := &watchLists{}
	var nothing []words.Phrase
	for _, term := range vocabulary.WatchTerms() {
		if !choice.term(term.Name) {
			continue
		}
		list, err := w.list(ctx, term.Name, answers, described[term.Name])
		if err != nil {
			return nil, err
		}
		if list.cities == 0 && !choice.silent {
			nothing = append(nothing, rd.Say(describe.TechnologyID(term.Name)))
		} else if list.Lines != nil {
			out.Lists = append(out.Lists, list)
		}
		out.Quotes = out.Quotes || slices.ContainsFunc(list.Lines, func(l watchLine) bool { return l.Quote != nil })
	}
	if nothing != nil {
		out.Nothing = rd.Say("site.watch.nothing", "technologies", rd.List(nothing...))
	}
	return out, nil
}

// watchedCities returns the members that are asked about the technologies, or that have answered all the same.
func watchedCities(rd *describe.Reader, answers []index.Watch, keep func(id string) bool) map[string]describe.Member {
	cities := make(map[string]describe.Member, len(rd.Members))
	for _, w := range answers {
		if _, ok := cities[w.City]; ok || !keep(w.City) {
			continue
		}
		if m := (describe.Member{City: rd.Members[w.City]}); m.Governs() && !rd.CopiesOnly || len(w.Keys) > 0 {
			cities[w.City] = m
		}
	}
	return cities
}

// watchLister makes the lists of some cities.
type watchLister struct {
	rd     *describe.Reader
	choice watchChoice
	cities map[string]describe.Member
}

func (w *watchLister) list(ctx context.Context, term string, answers []index.Watch, described index.Described) (watchList, error) {
	rd := w.rd
	list := watchList{Icon: watchIcons[strings.ToLower(term)]}
	list.Link = words.Link{Text: words.Capitalised(rd.Say(describe.TechnologyID(term))), Href: describe.GroupLink(rd, "/who-uses-what", "term", term)}
	mentioned, err := mentionsByCity(ctx, rd, term)
	if err != nil {
		return list, err
	}
	cities, counts, total := map[string][]cityMention{}, map[string]int{}, 0
	for _, a := range answers {
		if a.Term != term {
			continue
		}
		city, ok := w.cities[a.City]
		if !ok {
			continue
		}
		counted := oneIf(!city.Secretariat) // What it has declared is only shown.
		total += counted
		lines := linesOf(city, a, described.Records[a.City], mentioned[a.City])
		list.cities += oneIf(lines[0] != "silent")
		for _, line := range lines {
			if counts[line] += counted; line != "silent" || w.choice.silent && counted > 0 {
				cities[line] = append(cities[line], w.mention(line, a, described))
			}
		}
	}
	for _, line := range watchLines {
		if cities[line] != nil && w.choice.answer(answerOfLine(line)) {
			list.Lines = append(list.Lines, w.line(list.Href, cities[line], rd.Say("site.watch."+line, "n", counts[line], "total", total)))
			if line == mentionsAnswer {
				w.quote(&list.Lines[len(list.Lines)-1], described, counts[line])
			}
		}
	}
	if n := counts["silent"]; n > 0 && !w.choice.silent && w.choice.answer("silent") {
		list.Rest = words.Link{Text: rd.Say("site.watch.rest", "n", n), Href: describe.GroupLink(rd, "/who-uses-what", "term", term, "answer", "SILENT")}
	}
	return list, nil
}

// mentionsByCity counts the records about each organisation that mention a term, also copied ones.
func mentionsByCity(ctx context.Context, rd *describe.Reader, term string) (map[string]int, error) {
	if len(rd.Registers) == 0 { // Nothing is copied, so the members' own mentions are all.
		return nil, nil
	}
	counts, err := rd.View.Mentioned(ctx, term)
	byCity := make(map[string]int, len(counts))
	for _, c := range counts {
		byCity[c.Value] = c.N
	}
	return byCity, err
}

// linesOf returns the lines in which a city stands. own and all count the records about it that mention the technology.
func linesOf(city describe.Member, a index.Watch, own, all int) (lines []string) {
	answer := answerOf(city, a)
	if answer == "uses" || answer == "planned_or_paused" {
		return []string{answer}
	}
	if own > 0 {
		lines = append(lines, mentionsAnswer)
	} else if all > 0 {
		lines = append(lines, copiedAnswer)
	}
	switch {
	case answer == "silent" && len(a.Keys) > 0:
		return append(lines, wasDeniedAnswer)
	case answer == "silent" && lines != nil:
		return lines
	}
	return append(lines, answer)
}

// answerOfLine returns the value of the parameter "answer" that selects a line.
func answerOfLine(line string) string {
	return cmp.Or(map[string]string{copiedAnswer: mentionsAnswer, wasDeniedAnswer: "silent"}[line], line)
}

// mention names a city, and leads to the record that puts it into a line.
func (w *watchLister) mention(line string, a index.Watch, described index.Described) cityMention {
	rd := w.rd
	var note words.Phrase
	if w.cities[a.City].Secretariat {
		note = words.Plain(rd.Enum(w.cities[a.City].Kind()))
	}
	switch m := described.Cities[a.City]; {
	case line == mentionsAnswer:
		return mentionCity(rd, a.City, rd.Link("/records/"+m.Key), words.Join(" · ", note, statusNote(rd, m.Status)))
	case line == copiedAnswer:
		return mentionCity(rd, a.City, mentionsAddress(rd, a.Term, a.City), note)
	case line == "uses" && len(a.Keys) > 1:
		return mentionCity(rd, a.City, rd.Link("/records", "city", a.City, "watch", a.Term), note)
	case len(a.Keys) > 0:
		return mentionCity(rd, a.City, rd.Link("/records/"+a.Keys[0]), note)
	}
	return mentionCity(rd, a.City, rd.Link("/cities/"+a.City), note)
}

func (w *watchLister) line(all string, cities []cityMention, text words.Phrase) watchLine {
	sortMentions(cities)
	line := watchLine{Text: text, Cities: cities}
	if len(cities) > w.choice.names { // To name some would be to pick them by the alphabet.
		line.Cities, line.More = nil, words.Link{Text: w.rd.Say("site.watch.which"), Href: all}
	}
	return line
}

// quote gives the line of those who describe a technology the sentence that most of them use. If only
// some cities are shown, it is that of the first.
func (w *watchLister) quote(line *watchLine, described index.Described, cities int) {
	if cities == len(described.Cities) {
		line.Quote = quoteOwn(w.rd, described.Common, 1)
		if described.CommonTo > 1 {
			line.Common = w.rd.Say("site.watch.common", "count", described.CommonTo, "total", cities)
		}
		return
	}
	for _, m := range described.Cities {
		isListed := slices.ContainsFunc(line.Cities, func(c cityMention) bool { return c.Href == w.rd.Link("/records/"+m.Key) })
		if isListed && (line.Quote == nil || m.Key < line.Quote.Key) {
			line.Quote = quoteOwn(w.rd, m, 1)
		}
	}
}
