package web

import (
	"context"
	"strings"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/describe"
	"github.com/cityproof/cityproof/internal/serve/listing"
)

// The entries of the menu. Each route belongs to at most one.
const (
	menuCities   = "cities"
	menuSystems  = "systems"
	menuMap      = "map"
	menuChanges  = "changes"
	menuPromises = "promises"
	menuAbout    = "about"
)

// menuEntry is an entry of the menu, or a tab within one.
type menuEntry struct {
	id    string // the entry; for a tab, the pattern of its route
	text  words.Phrase
	href  string
	shown bool // it leads to something
}

func choicesOf(entries []menuEntry, isChosen func(menuEntry) bool) (out []listing.Choice) {
	for _, e := range entries {
		if e.shown {
			out = append(out, listing.Choice{Link: words.Link{Text: e.text, Href: e.href}, Chosen: isChosen(e)})
		}
	}
	return out
}

// menuOf returns the main menu. It leads to no empty list.
func menuOf(rd *describe.Reader, has index.Contents, chosen string) []listing.Choice {
	who := menuEntry{menuCities, rd.Say("pages.menu.cities"), rd.Link("/cities"), true}
	promises := menuEntry{menuPromises, rd.Say("site.menu.promises"), rd.Link("/promises"), true}
	switch {
	case rd.Observatory(): // Its duties would be the observer's, which nobody comes for.
		who.text, who.href = rd.Say("pages.organisations"), rd.Link("/organisations")
		promises.href, promises.shown = rd.Link("/commitments"), has.Has(declaration.Commitment)
	case rd.Lone():
		who.text, who.href = words.Shorten(rd.SiteName(), 24), rd.Link("/cities/"+rd.Register.City)
		_, who.shown = rd.Members[rd.Register.City]
	}
	changes := menuEntry{menuChanges, rd.Say("pages.menu.changes"), rd.Link("/new"), has.HasNews()}
	if has.Changes && !rd.Observatory() {
		changes.href = rd.Link("/changes")
	}
	return choicesOf([]menuEntry{
		who,
		{menuSystems, rd.Say("site.menu.systems"), systemsAddress(rd, has), has.Kinds != nil},
		{menuMap, rd.Say("pages.menu.map"), rd.Link("/map"), has.Places},
		changes,
		promises,
		{menuAbout, rd.Say("pages.menu.about"), rd.Link("/about"), true},
	}, func(e menuEntry) bool { return e.id == chosen })
}

// systemsAddress leads to the systems, or to what a register has in their place.
func systemsAddress(rd *describe.Reader, has index.Contents) string {
	if kind := systemsKind(has); kind != "" && !rd.Archived { // A static copy has files and filters only for a whole list.
		return rd.Link("/records", "kind", string(kind))
	}
	return rd.Link("/records")
}

// systemsKind returns the kind of record that the menu calls systems, or "" if there is none.
func systemsKind(has index.Contents) declaration.Kind {
	for _, kind := range []declaration.Kind{declaration.Deployment, declaration.DataUse} {
		if has.Has(kind) {
			return kind
		}
	}
	return ""
}

// menuEntryOf returns the entry of the menu that a route belongs to.
func menuEntryOf(rd *describe.Reader, r *route) string {
	switch {
	case r == nil:
		return ""
	case rd.Observatory() && strings.HasPrefix(r.pattern, "/organisations"): // They take the place of the cities.
		return menuCities
	}
	return r.menu
}

// Menu returns the entries of the main menu.
func (f frame) Menu() []listing.Choice {
	if town := townOf(f); town.id != "" {
		chosen := townMenuEntryOf(f.visit)
		return choicesOf(townMenu(f.visit, town), func(e menuEntry) bool { return e.id == chosen })
	}
	return menuOf(f.Reader, f.contents, menuEntryOf(f.Reader, f.route))
}

// ChangeFeed returns the address of the feed that the footer offers. On a town's own pages it is that town's.
func (f frame) ChangeFeed() string {
	has, filter := f.contents, []string(nil)
	if town := townOf(f); town.id != "" {
		has, filter = town.has, []string{"city", town.id}
	}
	if has.Changes && !f.Observatory() {
		return f.Link("/changes.atom", filter...)
	}
	return f.Link("/new.atom", filter...)
}

// tabsOf returns the pages within the entry of the menu that a visit's page belongs to. It returns
// nil if there is only one, and for a page about one city, record or name, which has crumbs instead.
func tabsOf(ctx context.Context, v *visit) (choices []listing.Choice, err error) {
	if len(v.args) > 0 || v.format != "" || v.framed {
		return nil, nil
	}
	list, chosenRecords := siteTabs, v.Link("/records", "kind", v.Param("kind"))
	if isTownsList(v) {
		list, chosenRecords = townTabs, v.Link("/records", "kind", v.Param("kind"), "city", v.Param("city"))
	}
	tabs, err := list(ctx, v)
	choices = choicesOf(tabs, func(e menuEntry) bool {
		if v.route.pattern == "/records" {
			return e.href == chosenRecords
		}
		return e.id == v.route.pattern
	})
	if len(choices) < 2 {
		return nil, err
	}
	return choices, err
}

// siteTabs returns the tabs above a page about all members.
func siteTabs(ctx context.Context, v *visit) (tabs []menuEntry, err error) {
	rd, has := v.Reader, v.contents
	tab := func(path, id string, shown bool) menuEntry { return menuEntry{path, rd.Say(id), rd.Link(path), shown} }
	switch menuEntryOf(rd, v.route) {
	case menuCities:
		tabs = []menuEntry{tab("/cities", "pages.menu.cities", !rd.Lone()), tab("/compare", "pages.compare", !rd.Lone())}
	case menuSystems:
		tabs, err = systemTabs(ctx, rd, has)
	case menuMap:
		tabs = []menuEntry{tab("/map", "pages.menu.map", has.Places), tab("/undeclared", "undeclared.name", v.Undeclared("") != nil)}
	case menuChanges:
		tabs = []menuEntry{tab("/changes", "site.tab.changed", has.Changes), tab("/new", "news.feed", true)}
	case menuPromises:
		tabs = []menuEntry{
			tab("/promises", "site.tab.asked", !rd.Observatory()),
			tab("/commitments", "site.tab.own", has.Has(declaration.Commitment)),
			tab("/board", "duties.board", !rd.Lone() && !rd.Observatory()),
			tab("/reports/summary", "site.tab.year", !rd.Lone() && !rd.Observatory()),
		}
	case menuAbout:
		tabs = []menuEntry{tab("/about", "pages.menu.about", true), tab("/verify", "verify.title", !rd.IsTrial)}
	}
	return tabs, err
}

func systemTabs(ctx context.Context, rd *describe.Reader, has index.Contents) ([]menuEntry, error) {
	hasShared, err := rd.View.HasSharedNames(ctx)
	if err != nil {
		return nil, err
	}
	hasCompanies, err := rd.View.HasCompanies(ctx)
	if err != nil {
		return nil, err
	}
	counts, err := rd.View.Facets(ctx, index.Query{}, "kind")
	if err != nil {
		return nil, err
	}
	systems := index.CountOf(counts["kind"], "deployment")
	return []menuEntry{
		{"/records", rd.Say("site.tab.systems", "count", systems), rd.Link("/records", "kind", "deployment"), systems > 0},
		{describe.SharedPattern, rd.Say("shared.tab"), rd.Link(describe.SharedPattern), hasShared},
		{"/who-uses-what", rd.Say("site.tab.watch"), rd.Link("/who-uses-what"), true},
		{"/records", rd.Say("site.tab.data"), rd.Link("/records", "kind", "data_use"), has.Has(declaration.DataUse)},
		{"/services", rd.Say("pages.menu.services"), rd.Link("/services"), has.Has(declaration.Service)},
		{"/organisations", rd.Say("pages.organisations"), rd.Link("/organisations"), hasCompanies && !rd.Observatory()},
	}, nil
}

// cityTabs returns the tabs of a city's page. chosen is "" for the first, and "asked" for the second.
func cityTabs(rd *describe.Reader, id, chosen string) []listing.Choice {
	return []listing.Choice{
		{Link: words.Link{Text: rd.Say("site.city.uses"), Href: rd.Link("/cities/" + id)}, Chosen: chosen == ""},
		{Link: words.Link{Text: rd.Say("site.city.asked"), Href: rd.Link("/cities/" + id + "/asked")}, Chosen: chosen == "asked"},
	}
}

// listName names a list without a count, which a link from another site would outlive.
func listName(l *words.Language, r *route) words.Phrase {
	name, _, _ := strings.Cut(r.pattern[1:], "/")
	if name == "new" {
		return l.Say("news.menu")
	}
	return l.Say("pages.menu." + name)
}
