package web

import (
	"context"
	"maps"
	"slices"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/describe"
)

// A city's page lists this many of its first group of systems, and of each further one.
const (
	firstGroupRows = 8
	laterGroupRows = 3
)

var phaseNames = map[index.Phase]string{
	index.Running: "in-use", index.Unstated: "systems", index.Coming: "coming", index.Paused: "paused", index.Retired: "retired",
}

// citySystems is a city's own systems by their status, or its data uses if it has no system.
type citySystems struct {
	Groups  []systemGroup
	Systems int               // its own, in any phase
	Uses    int               // its data uses, if Groups has them
	Risks   describe.Assessed // of its current systems
	Also    []words.Link      // what it lists beside what its heading counts

	stock index.Stock
}

// systemGroup is the systems of one phase.
type systemGroup struct {
	ID    string // in the page's address
	Title words.Phrase
	Count words.Phrase // "3 in development"
	Total int
	Lines []systemLine
	All   words.Link // zero if Lines has them all

	phase index.Phase
}

// systemLine is a record in a list that says what it is for.
type systemLine struct {
	Summary                 *describe.Summary
	Link                    words.Link
	Change                  *describe.Change
	Speaker, Opening, Later words.Phrase
	Phase                   words.Phrase // its status, unless it is in use
	Facts                   []systemFact
	InDoubt, Left           bool // of the city that Speaker names
}

// systemFact is a few words on a system, with a hexagon or a link.
type systemFact struct {
	words.Link
	Cell describe.Cell
}

// Records returns those of Lines.
func (g systemGroup) Records() (records []*describe.Summary) {
	for _, line := range g.Lines {
		records = append(records, line.Summary)
	}
	return records
}

// NeedsTitle reports whether the page's heading leaves open what the first group is.
func (g systemGroup) NeedsTitle() bool { return g.phase > index.Unstated || g.ID == "data" }

func citySystemsOf(ctx context.Context, rd *describe.Reader, id string) (*citySystems, error) {
	stock, err := rd.View.StockOf(ctx, id)
	if err != nil {
		return nil, err
	}
	s := &citySystems{Systems: stock.Count(index.Systems, index.AllOwn).Records, stock: stock}
	s.Risks = describe.AssessedOf(stock.Count(index.Systems, index.Current))

	current := index.Running
	if stock.Count(index.Systems, index.Own(index.Unstated)).Records > 0 {
		current = index.Unstated
	}
	for _, phase := range []index.Phase{current, index.Coming, index.Paused, index.Retired} {
		if err := s.addGroup(ctx, rd, id, phase); err != nil {
			return nil, err
		}
	}
	if s.Systems == 0 {
		err = s.addDataUses(ctx, rd, id)
	}

	s.addAlso(rd, id)
	return s, err
}

// addAlso adds the further groups, the services and what has other owners.
func (s *citySystems) addAlso(rd *describe.Reader, id string) {
	for i, g := range s.Groups {
		if i > 0 {
			s.Also = append(s.Also, words.Link{Text: g.Count, Href: "#" + g.ID})
		}
	}
	if n := s.stock.Count(index.Services, index.Current).Records; n > 0 && !s.leadsWithStock() {
		s.Also = append(s.Also, words.Link{Text: rd.Say("overview.services", "n", n), Href: "#services"})
	}
	if s.stock.Count(index.Systems, index.OfOthers).Records > 0 && len(s.Groups) > 0 {
		s.Also = append(s.Also, words.Link{
			Text: rd.Say("overview.of_others", "count", describe.SayStock(rd.Language, s.stock, index.Systems, index.OfOthers)),
			Href: describe.RecordsAddress(rd, id, s.stock.Filter(index.Systems, index.OfOthers)),
		})
	}
}

// Cameras returns the number of its current cameras, as far as their systems give it.
func (s *citySystems) Cameras() int { return s.stock.Count(index.Cameras, index.Current).Devices }

// leadsWithStock reports whether the heading names all that the city has, and not only its first group.
func (s *citySystems) leadsWithStock() bool {
	return s.Cameras() > 0 || s.Groups == nil && s.stock.Count(index.Services, index.Current).Records > 0
}

// addGroup adds the systems of a phase, if there are any. Those that run and those without a status are one group.
func (s *citySystems) addGroup(ctx context.Context, rd *describe.Reader, id string, phase index.Phase) error {
	population := index.Own(phase)
	if population&index.Current != 0 {
		population = index.Current
	}
	g := systemGroup{ID: phaseNames[phase], Total: s.stock.Count(index.Systems, population).Records, phase: phase}
	if g.Total == 0 {
		return nil
	}
	name := "site.phase." + g.ID
	g.Title, g.Count = rd.Say(name), rd.Say(name+".count", "count", g.Total)

	own := s.stock.Filter(index.Systems, population)
	own["city"] = []string{id}
	rows := laterGroupRows
	if s.Groups == nil {
		rows = firstGroupRows
	}
	if g.Total <= rows+2 { // A button for one or two more would save no room.
		rows = g.Total
	} else {
		g.All = words.Link{Text: rd.Say("site.show_all", "count", g.Total), Href: describe.RecordsAddress(rd, id, own)}
	}

	counts, err := rd.View.Facets(ctx, index.Query{Filter: own}, "watch", "mentions", "identifiable")
	if err != nil {
		return err
	}
	records, err := watchfulFirst(ctx, rd.View, own, counts, rows)
	if err != nil {
		return err
	}
	g.Lines, err = systemLines(ctx, rd, records, false)
	for i := range g.Lines {
		if phase > index.Coming { // The group's title says it.
			g.Lines[i].Phase = nil
		}
	}
	s.Groups = append(s.Groups, g)
	return err
}

// watchfulFirst returns some of the systems that fit a filter: those with a watched technology, those that
// mention one, those that can identify people, and then the others. Each kind is in the order of its names.
func watchfulFirst(ctx context.Context, view *index.View, all filter, counts map[string][]index.Count, most int) (out []*index.Record, err error) {
	for _, facet := range []string{"watch", "mentions", "identifiable", ""} {
		q := index.Query{Filter: maps.Clone(all), Order: index.ByName, Limit: most}
		for _, c := range counts[facet] {
			if facet != "identifiable" || c.Value == index.Yes {
				q.Filter[facet] = append(q.Filter[facet], c.Value)
			}
		}
		if len(out) >= most || facet != "" && q.Filter[facet] == nil {
			continue
		}
		records, _, err := view.Records(ctx, q)
		if err != nil {
			return nil, err
		}
		for _, r := range records {
			if !slices.ContainsFunc(out, func(listed *index.Record) bool { return listed.ID == r.ID }) {
				out = append(out, r)
			}
		}
	}
	return first(out, most), nil
}

func (s *citySystems) addDataUses(ctx context.Context, rd *describe.Reader, id string) error {
	q := index.Query{Filter: ownSystems(id), Order: index.ByName, Limit: firstGroupRows}
	q.Filter["kind"] = []string{"data_use"}
	records, total, err := rd.View.Records(ctx, q)
	if err != nil || total == 0 {
		return err
	}
	g := systemGroup{ID: "data", Title: rd.Say("quoted.held"), Total: total, phase: index.Unstated}
	if total > len(records) {
		g.All = words.Link{Text: rd.Say("site.show_all", "count", total), Href: rd.Link("/records", "city", id, "kind", "data_use")}
	}
	g.Lines, err = systemLines(ctx, rd, records, false)
	s.Groups, s.Uses = []systemGroup{g}, total
	return err
}

// heading says what a city lists, and for how many of its systems it says that the risks were assessed.
func (s *citySystems) heading(l *words.Language, m describe.Member) (title, lede words.Phrase) {
	city := m.Link.Text
	switch {
	case s.leadsWithStock():
		title = l.Say("overview.city", "city", city, "things", describe.SayStock(l, s.stock, index.Everything, index.Current))
		if s.Systems > 0 {
			lede = l.Say("overview.city.systems", "n", s.Risks.Total())
		}
	case s.Uses > 0:
		return l.Say("quoted.city.title", "city", city, "n", s.Uses), nil
	case s.Systems == 0:
		return l.Say("site.city.title.none", "city", city), nil
	case s.Risks.Total() == 0:
		title = l.Say("site.city.lists", "city", city, "n", s.Systems)
	case m.Left || s.Groups[0].phase != index.Running: // Nobody says that they still run.
		title = l.Say("overview.city", "city", city, "things", describe.SayStock(l, s.stock, index.Systems, index.Current))
	case s.stock.Count(index.Algorithms, index.Current).Records == s.Groups[0].Total:
		title = l.Say("site.city.algorithms", "city", city, "n", s.Groups[0].Total)
	default:
		title = l.Say("site.city.systems", "city", city, "n", s.Groups[0].Total)
	}
	for _, c := range s.Risks.Counts() {
		if c.N > 0 {
			lede = words.Join(" ", lede, l.Say("site.city.risks."+c.Answer, "count", c.N, "total", s.Risks.Total()))
		}
	}
	return title, lede
}

// sayImports names the source and the day of the city's imports, or returns nil. The page's own date
// would otherwise pass for theirs.
func (s *citySystems) sayImports(ctx context.Context, rd *describe.Reader, id string) (words.Phrase, error) {
	kind, total := declaration.Deployment, s.Systems
	if s.Systems == 0 {
		kind, total = declaration.DataUse, s.Uses
	}
	return sayImportsOf(ctx, rd, kind, total, id)
}

// sayImportsOf is sayImports for some cities, which have total records of a kind between them.
func sayImportsOf(ctx context.Context, rd *describe.Reader, kind declaration.Kind, total int, cities ...string) (words.Phrase, error) {
	imports, err := rd.View.ImportsOf(ctx, kind, cities...)
	if err != nil || imports.Count == 0 {
		return nil, err
	}
	id, days := "lists.published.", imports.Published
	if imports.Undated == 0 {
		id, days = "site.city.imported.", imports.Dated
	}
	source := nameSources(rd.Language, imports.Hosts)
	if imports.Count == total {
		return rd.Say(id+"all", "source", source, "days", spanOf(rd.Language, days)), nil
	}
	return rd.Say(id+"some", "count", imports.Count, "total", total, "source", source, "days", spanOf(rd.Language, days)), nil
}

// nameSources names the hosts of some imports. Where rows link to many sites, those are no source.
func nameSources(l *words.Language, hosts []string) words.Phrase {
	const mostHosts = 2
	unnamed := l.Say("site.city.imported.table")
	if len(hosts) > mostHosts {
		return unnamed
	}
	var names []words.Phrase
	for _, host := range slices.Backward(hosts) { // "" comes last.
		if host == "" {
			names = append(names, unnamed)
		} else {
			names = append(names, words.Shorten(words.Own(host, ""), words.NameChars))
		}
	}
	return l.List(names...)
}

// systemLines says of each record what it is for, which office answers for it and what stands out.
// withSpeaker also says whose and what it is, for a list of several cities or kinds.
func systemLines(ctx context.Context, rd *describe.Reader, records []*index.Record, withSpeaker bool) (lines []systemLine, err error) {
	for _, r := range records {
		s, err := describe.Summarise(ctx, rd, r)
		if err != nil {
			return nil, err
		}
		if err := describe.MarkChanges(ctx, rd, []*describe.Summary{s}, false); err != nil {
			return nil, err
		}
		line := systemLine{Summary: s, Link: s.Link, Change: s.Change, Opening: describe.Opening(rd.Language, r), Later: s.NotYetInForce(rd)}
		if status := s.Status.Code; status != "" && status != "IN_USE" && status != index.NotSaid {
			line.Phase = s.Status.Text
		}
		line.Speaker = describe.Office(s)
		if withSpeaker {
			line.Speaker = words.Join(" · ", rd.Speaker(s), line.Speaker, describe.WhatWithoutStatus(rd.Language, s))
			line.InDoubt = s.Member.InDoubt
			line.Left = s.Member.Left
		}
		if line.Facts, err = factsOf(ctx, rd, s); err != nil {
			return nil, err
		}
		lines = append(lines, line)
	}
	return lines, nil
}

func factsOf(ctx context.Context, rd *describe.Reader, s *describe.Summary) (facts []systemFact, err error) {
	add := func(cell describe.Cell, text words.Phrase) {
		facts = append(facts, systemFact{words.Link{Text: text}, cell})
	}
	facets, err := rd.View.Answers(ctx, s.Record)
	if err != nil {
		return nil, err
	}
	if n := describe.Devices(s.Record); n > 0 && slices.Contains(facets["type"], "CAMERA_SYSTEM") {
		add("", rd.Say("overview.cameras", "n", n))
	}
	for _, term := range facets["watch"] {
		add(describe.CellWord, words.Capitalised(rd.Say(describe.TechnologyID(term))))
	}
	for _, term := range facets["mentions"] {
		add(describe.CellWord, rd.Say("site.fact.mentions", "technology", rd.Say(describe.TechnologyID(term))))
	}
	if s.Identifies.Code == index.Yes {
		add(describe.CellWord, rd.Say("site.fact.identifies"))
	}
	if kept := s.KnownRetention(rd.Language); kept != nil {
		add("", kept)
	}
	if answer := s.Assessed.Code; answer == index.Yes || answer == index.No {
		add(describe.AssessedCell(answer), rd.Say("site.fact.assessed."+answer))
	}
	if s.Copied || rd.Lone() {
		return facts, nil
	}
	same, err := rd.View.SameName(ctx, index.SharedKeyOf(s.Body))
	if same != nil && same.Of(s.City) != nil {
		facts = append(facts, systemFact{Link: words.Link{Text: rd.Say("shared.others", "n", len(same.Cities)-1), Href: describe.SharedAddress(rd, same.Key)}})
	}
	return facts, err
}
