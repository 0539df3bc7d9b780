package update

import (
	"cmp"
	"math"
	"slices"
	"strings"
	"time"
	"unicode"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
)

// This file keeps the noes of a file that gives one system its places. Such a file is no table of the town,
// but a place that it keeps private must stop a colleague's next one.

// NoesOfSites returns a card with those of a file's private places that its public ones lack, or nil if it has none.
func NoesOfSites(m *mapping.Mapping, private, public []*declarationv1.Site) *Card {
	if private == nil {
		return nil
	}

	card := begunCard("", Decisions{Mapping: string(m.Sealed().Format(nil))})
	card.Hidden = unionWithout(marksOfPrivate(private), nil, setOf(marksOfSites(public)))
	return card
}

// NoesOfDraft is NoesOfSites for a draft's file of places. files has the draft's attachments.
func NoesOfDraft(d *draft.Draft, files declaration.Getter, now time.Time) *Card {
	if d.PrivateSites == nil {
		return nil
	}
	return NoesOfSites(&mapping.Mapping{Rows: mapping.Places}, d.PrivateSites, sitesOfDraft(d, files, now))
}

// WithSites returns the content of a MemoryFile with a file's private places, or nil if it has them already. A reading that
// goes no further is then remembered too. The places in shown are taken out again.
func WithSites(content []byte, private, public, shown []*declarationv1.Site) ([]byte, error) {
	m, err := parseMemory(content)
	if err != nil || private == nil && m.Hidden == nil {
		return nil, err
	}

	added := unionWithout(marksOfPrivate(private), nil, setOf(marksOfSites(public)))
	hidden := unionWithout(m.Hidden, added, setOf(marksOfPrivate(shown)))
	if slices.Equal(hidden, m.Hidden) {
		return nil, nil
	}
	m.Hidden = hidden
	return m.format()
}

// WithDraft is WithSites for a draft's file of places. A workbook may show a row again, as after a filter was left on.
func WithDraft(content []byte, d *draft.Draft, files declaration.Getter, now time.Time) ([]byte, error) {
	if d.PrivateSites == nil && !d.IsFromWorkbook {
		return nil, nil
	}
	public := sitesOfDraft(d, files, now)
	if !d.IsFromWorkbook {
		return WithSites(content, d.PrivateSites, public, nil)
	}
	return WithSites(content, d.PrivateSites, public, public)
}

// sitesOfDraft returns the places that a draft would publish.
func sitesOfDraft(d *draft.Draft, files declaration.Getter, now time.Time) []*declarationv1.Site {
	sites, _ := newComparison(Log{Attachment: files}).sitesOf(&Record{Record: draft.Peek(d, "", now)}) // Sending reports an error.
	return sites
}

// marksOfPrivate adds the marks of the points that a spreadsheet saves if it shows only three to six decimals.
func marksOfPrivate(sites []*declarationv1.Site) []string {
	var rounded []*declarationv1.Site
	for _, site := range sites {
		for step := 10.0; site.Point != nil && step <= 10_000; step *= 10 {
			round := func(e7 int32) *int32 { return new(int32(math.Round(float64(e7)/step) * step)) }
			point := &declarationv1.Point{LatitudeE7: round(site.GetPoint().GetLatitudeE7()), LongitudeE7: round(site.GetPoint().GetLongitudeE7())}
			rounded = append(rounded, &declarationv1.Site{Point: point})
		}
	}
	return marksOfSites(slices.Concat(sites, rounded))
}

// withoutID returns the rest of a label that begins with an id, as it does in the plainest file of places. Otherwise it returns "".
func withoutID(label string) string {
	id, name, _ := strings.Cut(label, " ")
	if !strings.ContainsFunc(id, unicode.IsDigit) {
		return ""
	}
	return name
}

// markedPrivate returns the objection to a draft's file that gains places, and has a cell by which release 0.8.0 kept rows private.
func (t *tester) markedPrivate(d *draft.Draft, sites []*declarationv1.Site) []Objection {
	for _, cells := range d.Cells {
		if name := t.listed.firstListed(cells); name != "" && t.gainsPlace(d, sites) {
			return []Objection{{Draft: d, Name: name, Doubt: HeldBefore, IsListed: true}}
		}
	}
	return nil
}

func marksOfSites(sites []*declarationv1.Site) []string {
	var found marks
	for _, site := range sites {
		found.addSite(site)
	}
	return found.all
}

// keptOutOf returns the marks of the places that were hidden or left aside for the record that a draft's file changes.
func (t *tester) keptOutOf(d *draft.Draft) map[string]bool {
	if !d.HasFileOfPlaces {
		return nil
	}
	var all []string
	for _, card := range t.log.Cards {
		if card.HasRecord(d.Subject.String()) || card.Name == placesCardOf(cmp.Or(d.Nickname(), d.Subject.String())) {
			all = slices.Concat(all, card.Hidden, card.Aside)
		}
	}
	return setOf(all)
}

// placesCardOf returns the name of a system's card, which a table's file is unlikely to have.
func placesCardOf(system string) string { return system + " (places)" }

// Among returns the card to store for such noes, and the one of the town's cards that it replaces, or nil.
// Each system has one.
func (k *Card) Among(cards []*Card, system string) (next, old *Card) {
	name := placesCardOf(system)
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
