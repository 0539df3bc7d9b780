package update

import (
	"slices"
	"time"

	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
)

// This file keeps the noes of a file that gives one system its places. Such a file is no table of the town,
// but a place that it keeps private must stop a colleague's next one.

// NoesOfSites returns a card with the rows that a file of places keeps private or hides, or nil if it has none.
func NoesOfSites(in *importer.Input, opt importer.Options, report *importer.Report) *Card {
	c := newComparison(Log{})
	c.in, c.opt, c.Report = in, opt, report
	hidden, _ := c.hiddenInFile()
	private := slices.DeleteFunc(slices.Clone(report.Left), func(left importer.Left) bool { return !isPrivateLine(left) })
	if len(hidden)+len(private) == 0 {
		return nil
	}

	card := begunCard("", Decisions{Mapping: string(in.Mapping.Sealed().Format(nil))})
	card.Hidden = union(nil, joinMarks(hidden))
	byLine := c.leftOutMarks()
	var rows []declined
	for _, left := range private {
		rows = append(rows, byLine[importer.Line{Sheet: left.Sheet, Number: left.Line}].declinedBy(ruleOf(in.Mapping)))
	}
	card.Declined = withDeclined(nil, rows)
	return card
}

// NoesOfDraft is NoesOfSites for the places that a draft's file hides or keeps private, and that its record lacks.
func NoesOfDraft(d *draft.Draft, files declaration.Getter, now time.Time) *Card {
	if d.PrivateSites == nil {
		return nil
	}
	var hidden, public marks
	for _, site := range d.PrivateSites {
		hidden.addSite(site, blind(site))
	}
	sites, _ := newComparison(Log{Attachment: files}).sitesOf(&Record{Record: draft.Peek(d, "", now)}) // Sending reports an error.
	for _, site := range sites {
		public.addSite(site, blind(site))
	}

	card := begunCard("", Decisions{Mapping: string((&mapping.Mapping{Rows: mapping.Places}).Format(nil))})
	card.Hidden = unionWithout(hidden.all, nil, setOf(public.all))
	return card
}

// Among returns the card to store for such noes, and the one of the town's cards that it replaces, or nil.
// Each system has one, under a name that a table's file is unlikely to have.
func (k *Card) Among(cards []*Card, system string) (next, old *Card) {
	name := system + " (places)"
	at := slices.IndexFunc(cards, func(c *Card) bool { return c.Name == name })
	if at < 0 || !cards[at].IsVouched { // Saving a card that nobody has confirmed would vouch for it.
		next = k.clone()
		next.Name = FreeName(name, cards)
		return next, nil
	}

	next = cards[at].clone()
	next.addNoes(k)
	return next, cards[at]
}
