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
	Overview *describe.Overview // nil if the members are many
	// Single and Empty count the cities that list one system and none.
	Single, Empty int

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

// things says what the members have in use, or else how many systems they list. It may be nil.
func (d *declared) things(l *words.Language) words.Phrase {
	things := describe.SayStock(l, d.Present, index.Everything, index.Current)
	if things == nil && d.Systems > 0 {
		return l.Say("site.systems", "n", d.Systems)
	}
	return things
}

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
	d := &declared{Reach: reach, Overview: describe.WholeOverview(rd, reach)}
	if d.Systems == 0 {
		return d, nil
	}

	d.Empty = d.Cities - reach.Present.Cities(index.Systems, index.AllOwn)
	d.Assessed = describe.AssessedOf(reach.Present.Count(index.Systems, index.Current))
	for id, c := range rd.Members {
		if !c.Left {
			d.Single += oneIf(reach.SystemsOf(id) == 1)
			d.Assessing += oneIf(reach.Stocks[id].Count(index.Systems, index.Current).Assessed > 0)
		}
	}

	if err := d.addShared(ctx, rd); err != nil {
		return nil, err
	}
	return d, d.addTechnologies(ctx, rd)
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

// addTechnologies counts among the cities of the Reach.
func (d *declared) addTechnologies(ctx context.Context, rd *describe.Reader) error {
	counts := func(id string) bool {
		c, isMember := rd.Members[id]
		return isMember && !c.Left && (describe.Member{City: c}.Governs() || d.SystemsOf(id) > 0)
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
