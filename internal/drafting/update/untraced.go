package update

import (
	"slices"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
)

// This file holds the new rows that somebody may have left out, although no card has declined them: the town may
// have lost its noes, or they were struck from drafts. Such a doubt often shows in only one run, so the card
// keeps their marks until they get a yes of their own.

// mayLackNoes reports whether the table has records, and nothing tells for sure which of its rows were left
// out. Earlier releases noted only some of them, and a backup's card may not be the latest. A workbook that is saved
// in another format shows its hidden rows, which only a person would notice.
func (c *comparison) mayLackNoes() bool {
	isExported := c.card.IsWorkbook && c.card.HasRecords() && !c.in.Table.CanHide()
	return c.IsAdoption || c.card.MayBeOutdated || isExported && !c.log.HasPerson
}

// lostChanges returns the subjects of the records whose last change by this table a restored log may lack. A colleague
// may have erased words of that change, and the log has lost that order too.
func (c *comparison) lostChanges() map[string]bool {
	if !c.card.MayBeOutdated {
		return nil
	}
	isLost := func(of revision) bool {
		r := c.bySubject[of.Subject]
		return r == nil || r.Statement.Revision < of.Number
	}
	lost := map[string]bool{}
	for _, e := range c.card.Rows {
		lost[e.Subject] = e.isLinked && (e.Pending != nil || slices.ContainsFunc(e.Said.Of, isLost))
	}
	return lost
}

// untracedRows tells which new rows may have been left out before.
type untracedRows struct {
	isAny bool
	marks map[string]bool // those of Card.Untraced
}

func (c *comparison) indexUntraced() untracedRows {
	return untracedRows{c.mayLackNoes(), setOf(c.card.Untraced)}
}

// has reports whether a row may be one of them.
func (rows untracedRows) has(a *arrival) bool {
	if a.row.State != New || a.row.IsList {
		return false
	}
	return rows.isAny || slices.ContainsFunc(a.marks.withText(), func(mark string) bool { return rows.marks[mark] })
}

// untracedAfter returns Card.Untraced for the next card. held has the keys of the rows that wait.
func (c *comparison) untracedAfter(held map[string]bool) []string {
	rows := c.indexUntraced()
	added := c.struckPlaces()
	for _, a := range c.arrivals {
		mayOutlastCause := a.row.Doubt == Drafted || a.row.Doubt == MayBeWithheld && !c.isPlaces || c.needsOwnYes[a.row.Key]
		if held[a.row.Key] && (mayOutlastCause || rows.has(a)) {
			added = append(added, a.marks.withText()...)
		}
	}
	if len(added)+len(c.card.Untraced) == 0 {
		return nil
	}
	return unionWithout(c.card.Untraced, added, c.outgoingMarks(held))
}

// struckPlaces returns the marks of the rows of a list that its record lacks, because somebody has taken them out. The
// list forgets such a row once a file lacks it or has changed it.
func (c *comparison) struckPlaces() (all []string) {
	for _, p := range c.pairs {
		for _, s := range p.old {
			if s.at >= 0 || s.key == "" {
				continue
			}
			all = append(all, marksOfBlinded(s.site)...)
			if s.other != nil && s.other.place != nil {
				all = append(all, marksOfPlace([]*spot{s.other}).all...)
			}
		}
	}
	return all
}

// marksOfBlinded returns those of a place's point and id.
func marksOfBlinded(site *declarationv1.Site) (all []string) {
	if at := where(site); at != "" {
		all = append(all, fingerprint("place", at))
	}
	if site.GetId() != "" {
		all = append(all, fingerprint("id", site.GetId()))
	}
	return all
}

// marks returns those of a run's new row, or of the places of its new list.
func (e *entry) marks() []string {
	all := slices.Clone(e.Marks)
	for _, place := range e.Said.Places {
		all = append(all, marksOfBlinded(place.site())...)
	}
	return all
}

// noteStruck adds the marks of a run's rows that stay unsigned, and takes away those of the ones that are signed now.
func (k *Card) noteStruck(struck, signed []*entry) {
	if len(struck)+len(k.Untraced) == 0 {
		return
	}
	marksOf := func(rows []*entry) (all []string) {
		for _, e := range rows {
			all = append(all, e.marks()...)
		}
		return all
	}
	k.Untraced = unionWithout(k.Untraced, marksOf(struck), setOf(marksOf(signed)))
}
