package yearly

import (
	"context"
	"html/template"
	"slices"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/vocabulary"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/describe"
)

const (
	// shownNames is the number of shared names on the first page.
	shownNames = 3
	// combColumns keeps the hexagons of 200 cities within four rows.
	combColumns = 50
	inUse       = "IN_USE"
)

// declared is the first page of the report: what the present members have declared as their own.
type declared struct {
	describe.Reach
	// Typical is the median number of systems in the cities that list any. Single and Empty count
	// those that list one and none.
	Typical, Single, Empty int
	Statuses               []yearFigure

	Names         []describe.SharedName
	SharedSystems int
	// Learners counts the cities that are silent on assessing a system in use, of whose name another has assessed one.
	Learners int

	Assessed  describe.Assessed // the systems in use
	Assessing int               // the cities that say yes for any of them

	Technologies []technology
	Silent       int // the cities that give no yes or no on one or more technologies

	shared []*index.Shared
}

// technology counts the cities that declare a watched technology, and the others whose texts name it.
type technology struct {
	Name             words.Phrase
	Users, Described int
	Comb             template.HTML
}

// Cities returns both counts together.
func (t technology) Cities() int { return t.Users + t.Described }

// Said counts the systems in use of which it is said whether they were assessed.
func (d *declared) Said() int { return d.Assessed.Yes + d.Assessed.No }

// AssessedComb draws the answers of the systems in use.
func (d *declared) AssessedComb() template.HTML {
	return d.Assessed.Comb(columnsFor(d.Assessed.Total()))
}

// columnsFor makes the hexagons of a few things larger than those of many.
func columnsFor(n int) int { return min(max(n, combColumns/2), combColumns) }

func declaredOf(ctx context.Context, rd *describe.Reader) (*declared, error) {
	reach, err := describe.ReachOf(ctx, rd)
	if err != nil {
		return nil, err
	}
	d := &declared{Reach: reach}
	listing, err := countPresent(ctx, rd, "city")
	if err != nil {
		return nil, err
	}
	if len(listing) == 0 {
		return d, nil
	}
	d.Typical, d.Empty = listing[len(listing)/2].N, d.Cities-len(listing) // They are sorted by their counts.
	var cities []string
	for _, c := range listing {
		cities, d.Single = append(cities, c.Value), d.Single+oneIf(c.N == 1)
	}
	if err := d.addAnswers(ctx, rd); err != nil {
		return nil, err
	}
	if err := d.addShared(ctx, rd); err != nil {
		return nil, err
	}
	return d, d.addTechnologies(ctx, rd, cities)
}

// countPresent counts the values of a facet among the present members' own systems that have some
// answers, which are pairs of facet and value. A filter can't name all members of a large alliance.
func countPresent(ctx context.Context, rd *describe.Reader, facet string, answers ...string) ([]index.Count, error) {
	q := index.Query{Filter: describe.OwnSystems()}
	for pair := range slices.Chunk(answers, 2) {
		q.Filter[pair[0]] = pair[1:]
	}
	all, err := rd.View.Facets(ctx, q, facet)
	if err != nil {
		return nil, err
	}
	counts := all[facet]
	for id, c := range rd.Members {
		if !c.Left {
			continue
		}
		q.Filter["city"] = []string{id}
		former, err := rd.View.Facets(ctx, q, facet)
		if err != nil {
			return nil, err
		}
		for i := range counts {
			counts[i].N -= index.CountOf(former[facet], counts[i].Value)
		}
	}
	return slices.DeleteFunc(counts, func(c index.Count) bool { return c.N == 0 }), nil
}

// addAnswers counts the systems by their status, and those in use by their assessment.
func (d *declared) addAnswers(ctx context.Context, rd *describe.Reader) error {
	statuses, err := countPresent(ctx, rd, "status")
	if err != nil {
		return err
	}
	for _, c := range statuses {
		d.Statuses = append(d.Statuses, yearFigure{describe.FacetValue(rd, "status", c.Value), words.Plain(rd.Number(c.N))})
	}
	if rest := d.Systems - index.SumOf(statuses); rest > 0 {
		d.Statuses = append(d.Statuses, yearFigure{rd.Say("year.no_status"), words.Plain(rd.Number(rest))})
	}
	assessed, err := countPresent(ctx, rd, "assessed", "status", inUse)
	if err != nil {
		return err
	}
	d.Assessed.Yes, d.Assessed.No = index.CountOf(assessed, index.Yes), index.CountOf(assessed, index.No)
	d.Assessed.NotSaid = index.CountOf(statuses, inUse) - d.Said()
	assessing, err := countPresent(ctx, rd, "city", "status", inUse, "assessed", index.Yes)
	d.Assessing = len(assessing)
	return err
}

func (d *declared) addShared(ctx context.Context, rd *describe.Reader) (err error) {
	if d.shared, err = rd.View.SharedNames(ctx); err != nil {
		return err
	}
	learners := map[string]bool{}
	for _, group := range d.shared {
		d.SharedSystems += group.Systems
		for _, s := range group.Cities {
			if group.Yes > 0 && s.Status == inUse && s.Assessed == index.NotSaid {
				learners[s.City] = true
			}
		}
	}
	d.Learners = len(learners)
	for _, group := range first(d.shared, shownNames) {
		d.Names = append(d.Names, describe.SharedName{Link: describe.SharedNameLink(rd, group), Assessed: describe.AssessedIn(group)})
	}
	return nil
}

// addTechnologies counts among the cities of the Reach. listing are those that have a system.
func (d *declared) addTechnologies(ctx context.Context, rd *describe.Reader, listing []string) error {
	counts := func(id string) bool {
		c, isMember := rd.Members[id]
		return isMember && !c.Left && (describe.Member{City: c}.Governs() || slices.Contains(listing, id))
	}
	answers, err := rd.View.Watch(ctx)
	if err != nil {
		return err
	}
	described, err := rd.View.Described(ctx)
	if err != nil {
		return err
	}
	uses, answered := map[[2]string]bool{}, map[string]int{}
	for _, w := range answers {
		if counts(w.City) && w.Answer != index.Silent {
			uses[[2]string{w.City, w.Term}] = w.Answer == index.Uses
			answered[w.City]++
		}
	}
	terms := vocabulary.WatchTerms()
	d.Silent = d.Cities
	for _, n := range answered {
		d.Silent -= oneIf(n == len(terms))
	}
	for _, term := range terms {
		t := technology{Name: words.Capitalised(rd.Say(describe.TechnologyID(term.Name)))}
		for id := range answered {
			t.Users += oneIf(uses[[2]string{id, term.Name}])
		}
		for id := range described[term.Name].Cities {
			t.Described += oneIf(counts(id) && !uses[[2]string{id, term.Name}])
		}
		t.Comb = describe.Comb(columnsFor(d.Cities), describe.Cells{Cell: describe.CellYes, N: t.Users},
			describe.Cells{Cell: describe.CellWord, N: t.Described}, describe.Cells{Cell: describe.CellUnsaid, N: d.Cities - t.Cities()})
		if t.Cities() > 0 {
			d.Technologies = append(d.Technologies, t)
		}
	}
	slices.SortStableFunc(d.Technologies, func(a, b technology) int { return b.Cities() - a.Cities() })
	return nil
}
