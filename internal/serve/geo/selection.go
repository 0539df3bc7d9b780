package geo

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/words"
)

// maxNamed is the most labels that can contain a text for it to count as the name of a place.
const maxNamed = 200

// Selection is the places that a reader asks a map for, whatever its box. Set the first group of
// fields, and Choose sets the others.
type Selection struct {
	Query    index.Query
	Record   string // the key of the record whose places are meant, or ""
	View     Box    // zero: the reader has chosen none
	ShowsAll bool   // a search or a record only marks its places among all of the city
	// OfRecord returns the places of Record if it fits a query. It is nil without a Record.
	OfRecord func(index.Query) (index.SiteSet, error)

	AskedCity string        // the one that Query named, or ""
	City      string        // empty if the places are of several; see ChooseAll
	Cities    []index.Count // places of the systems that fit the search, in each city

	Sites index.SiteSet // those that are found come first
	// Found is what the search or the record finds, without what is around it.
	Found     index.SiteSet
	IsNamed   bool         // the search names places, and not only systems
	Near      Box          // around the named places, if they are few
	Unlocated []index.Site // the named places that have no position
	IsPartial bool         // the index has more places than it returns
}

func isFound(l *index.SiteList) bool { return l.Found }

// IsSearch reports whether a text or a record chooses the places.
func (m *Selection) IsSearch() bool { return m.Query.Text != "" || m.Record != "" }

// IsChosen reports whether the reader has named a city, a record, a box or a search. Ask before Choose.
func (m *Selection) IsChosen() bool {
	return m.IsSearch() || m.OfRecord != nil || m.View != Box{} || len(m.Query.Filter["city"]) > 0
}

// InView returns the Sites in the View, or all if the reader has chosen none.
func (m *Selection) InView() index.SiteSet { return m.Visible(m.Sites) }

// Visible is like InView for other sites.
func (m *Selection) Visible(sites index.SiteSet) index.SiteSet {
	if m.View == (Box{}) {
		return sites
	}
	return sites.Within(m.View.OnEarth())
}

// Choose finds the city and its Sites: those that a search names, with their neighbours, or else all
// that fit. own is the city to prefer. It puts the city into Query.Filter, which must not be nil.
func (m *Selection) Choose(ctx context.Context, view *index.View, own string) (err error) {
	if err := m.chooseCity(ctx, view, own); err != nil {
		return err
	}
	return m.chooseSites(ctx, view)
}

// ChooseAll is like Choose for a file, which is not bound to one city as a drawing is. It goes through
// all that the query names, or else through every member. Of several it sets only Sites and IsPartial.
func (m *Selection) ChooseAll(ctx context.Context, view *index.View, own string) (err error) {
	if m.OfRecord != nil || len(m.Query.Filter["city"]) == 1 {
		return m.Choose(ctx, view, own)
	}
	if m.Cities, err = view.SitesByCity(ctx, m.Query); err != nil {
		return err
	}
	switch len(m.Cities) {
	case 0:
		return m.Choose(ctx, view, own)
	case 1:
		m.Query.Filter["city"] = []string{m.Cities[0].Value}
		return m.Choose(ctx, view, own)
	}
	slices.SortFunc(m.Cities, func(a, b index.Count) int { return cmp.Compare(a.Value, b.Value) }) // Their sizes change.
	inView := 0
	for _, city := range m.Cities {
		one := Selection{Query: m.Query, View: m.View, ShowsAll: m.ShowsAll, City: city.Value, Cities: m.Cities}
		one.Query.Filter = maps.Clone(m.Query.Filter)
		one.Query.Filter["city"] = []string{city.Value}
		if err := one.chooseSites(ctx, view); err != nil {
			return err
		}
		n := one.InView().Len()
		if n > 0 && inView >= index.MaxSites {
			m.IsPartial = true
			break
		}
		if m.IsPartial = m.IsPartial || one.IsPartial; n > 0 {
			m.Sites, inView = m.Sites.Plus(one.Sites), inView+n
		}
	}
	return nil
}

// chooseSites finds the Sites of the City, which must be in Query.Filter.
func (m *Selection) chooseSites(ctx context.Context, view *index.View) (err error) {
	if m.OfRecord != nil {
		m.Found, err = m.OfRecord(m.Query)
	} else {
		m.Found, err = view.Sites(ctx, m.Query)
		m.IsPartial = m.Found.Len() < index.CountOf(m.Cities, m.City)
	}
	if err != nil {
		return err
	}
	if m.Query.Text != "" {
		if err := m.narrowToNamed(ctx, view); err != nil {
			return err
		}
	}
	switch {
	case m.ShowsAll && m.IsSearch(), m.Near != Box{} && m.Record == "":
		return m.addNeighbours(ctx, view)
	case m.IsNamed:
		m.Sites = m.Found.Among(index.SiteSet{})
	default:
		m.Sites = m.Found
	}
	return nil
}

// chooseCity takes the city that the query or the record names. Without one it takes the city with
// most places in the view, then the preferred one if that has any, and else the one with the most.
func (m *Selection) chooseCity(ctx context.Context, view *index.View, own string) (err error) {
	m.AskedCity = cmp.Or(m.Query.Filter["city"]...)
	delete(m.Query.Filter, "city")
	if m.Cities, err = view.SitesByCity(ctx, m.Query); err != nil {
		return err
	}
	ofRecord, _, _ := strings.Cut(m.Record, "/")
	m.City = cmp.Or(m.AskedCity, ofRecord)
	if m.City == "" && m.View != (Box{}) {
		m.City, err = view.CityIn(ctx, m.View.OnEarth())
	}
	if len(m.Cities) == 0 || index.CountOf(m.Cities, own) > 0 {
		m.City = cmp.Or(m.City, own)
	} else {
		m.City = cmp.Or(m.City, m.Cities[0].Value)
	}
	m.Query.Filter["city"] = []string{m.City}
	return err
}

// narrowToNamed narrows the sites of the systems that a search found to those that it names, if it does.
func (m *Selection) narrowToNamed(ctx context.Context, view *index.View) error {
	named, err := view.Labelled(ctx, m.Found, m.Query.Text)
	if err != nil {
		return err
	}
	unlocated, err := view.LabelledUnlocated(ctx, m.Query)
	if err != nil {
		return err
	}
	if m.Record != "" {
		unlocated = slices.DeleteFunc(unlocated, func(s index.Site) bool { return s.Key != m.Record })
	}
	if unlocated, err = view.OnePerPlace(ctx, unlocated); err != nil {
		return err
	}
	n := named.Len()
	if n+len(unlocated) == 0 || n > maxNamed && n > m.Found.Len()/2 { // It is a word such as "camera".
		return nil
	}
	m.Found, m.IsNamed, m.Unlocated = named, true, unlocated
	if 0 < n && n <= maxNamed {
		m.Near = Surroundings(named)
	}
	return nil
}

// addNeighbours adds the devices of all systems to what was found: in the whole city if ShowsAll is
// set, and else in the next streets.
func (m *Selection) addNeighbours(ctx context.Context, view *index.View) error {
	all, err := view.Sites(ctx, index.Query{Filter: m.Query.Filter})
	if err != nil {
		return err
	}
	m.Sites, m.IsPartial = m.Found.Among(all), all.Len() >= index.MaxSites
	if !m.ShowsAll {
		var streets []index.Box
		for _, s := range m.Found.Slice(0, maxNamed) {
			streets = append(streets, Box(s.Box()).Nearby().OnEarth())
		}
		m.Sites = m.Sites.Near(streets)
	}
	return nil
}

// Heading says how many places there are, and how many of them a search names. places are the Places
// of the Sites in the View, and unread counts the sites that the index has not returned.
func (m *Selection) Heading(l *words.Language, view *index.View, city words.Phrase, places index.SiteSet, unread int) (title, lede words.Phrase) {
	var all, named siteTally
	for list, n := range places.Lists() {
		all.add(list, n)
	}
	if m.IsNamed {
		for list, n := range m.Visible(Places(view, m.Sites.Keep(isFound))).Lists() {
			named.add(list, n)
		}
	}
	if m.View == (Box{}) { // Nobody knows whether they lie in a chosen box.
		for _, s := range m.Unlocated {
			all.add(s.SiteList, 1)
			named.add(s.SiteList, 1)
		}
	}
	title = l.Say("pages.map.title", "n", places.Len()+unread, "city", city)
	street := words.Join(l.Text("format.comma"), l.Quote(words.Own(m.Query.Text, "")), city)
	switch {
	case m.Near != Box{} && !m.ShowsAll:
		title = l.Say("pages.map.near", "n", all.places, "text", street)
	case m.IsNamed && all.places > 0 && !m.ShowsAll:
		title = l.Say("pages.map.at", "n", all.places, "text", street)
	case places.Len() > 0 && (m.View != Box{} || !m.ShowsAll && m.IsSearch()):
		title = l.Say("pages.map.selection", "finding", title)
	}
	title = all.after(l, title)
	if 0 < named.places && named.places < all.places { // Readers would take the cameras of the next street for this one's.
		return named.after(l, l.Say("pages.map.at", "n", named.places, "text", street)), title
	}
	return title, nil
}

// siteTally counts places, those that can identify people, and those at which nothing is running.
type siteTally struct{ places, identifying, idle int }

func (t *siteTally) add(l *index.SiteList, n int) {
	t.places += n
	switch Identifies(l) {
	case index.Yes:
		t.identifying += n
	case NotRunning:
		t.idle += n
	}
}

// after adds to a sentence about sites how many of them can identify people, and at how
// many nothing is running.
func (t *siteTally) after(l *words.Language, sentence words.Phrase) words.Phrase {
	if t.identifying > 0 {
		sentence = words.Join(" ", sentence, l.Say("pages.records.identify", "n", t.identifying))
	}
	if t.idle > 0 {
		sentence = words.Join(" ", sentence, l.Say("gaps.map.not_running", "count", t.idle))
	}
	return sentence
}
