package web

import (
	"context"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/describe"
)

// menuAllCities is the entry that leads from a town's own pages to those of all.
const menuAllCities = "all"

// ownTown is the town whose site a page belongs to, among others that the site also shows.
// The zero value stands for a site that is about all alike.
type ownTown struct {
	id  string
	has index.Contents // of the town alone
}

// siteTown returns the id of the town whose own site this is, or "". That is a town of a pilot, or a
// member with its name or logo in the masthead. A static copy has no filters, and so no such town.
func siteTown(v *visit) string {
	opts := &v.site.opts
	hasMasthead := opts.Look.Name != "" || len(v.site.lookFiles.byPath) > 0
	if v.Lone() || v.Archived || opts.Host == nil && !hasMasthead {
		return ""
	}
	isJoined := v.Members[opts.City].ID != "" && v.Member(opts.City).Governs()
	if v.Members == nil && opts.Host != nil && opts.Roster != nil { // An unknown address is refused without the index.
		isJoined = opts.Roster().Member(opts.City) != nil
	}
	if !isJoined {
		return ""
	}
	return opts.City
}

// loadTownContents finds out which lists have rows of the site's town.
func loadTownContents(ctx context.Context, v *visit) (err error) {
	if id := siteTown(v); id != "" {
		v.townContents, err = v.View.ContentsOfCity(ctx, id)
	}
	return err
}

// townOf returns the town whose filter a page's menu and search box carry. A page about another
// member has none, as it has no logo.
func townOf(f frame) ownTown {
	id := siteTown(f.visit)
	if id == "" || f.isAboutOthers(id) {
		return ownTown{}
	}
	return ownTown{id, f.townContents}
}

// isTownsList reports whether the address filters by the site's town, and by no other.
func isTownsList(v *visit) bool {
	id := siteTown(v)
	return id != "" && slices.Equal(v.query["city"], []string{id})
}

// townMenu is the main menu of a town's own pages. Like menuOf it leads to no empty list.
func townMenu(v *visit, town ownTown) []menuEntry {
	own := func(path string, params ...string) string { return v.Link(path, append(params, "city", town.id)...) }
	systems := own("/records")
	if kind := systemsKind(town.has); kind != "" {
		systems = own("/records", "kind", string(kind))
	}
	changes := own("/new")
	if town.has.Changes {
		changes = own("/changes")
	}
	first, all := v.Link("/cities/"+town.id), v.Link("/cities")
	if host := v.site.opts.Host; host != nil {
		first = v.Link("/")
		all = host.opts.origin() + host.opts.Base + strings.TrimPrefix(all, v.Base)
	}
	return []menuEntry{
		{menuCities, words.Shorten(v.CityName(town.id), 24), first, true},
		{menuSystems, v.Say("site.menu.systems"), systems, town.has.Kinds != nil},
		{menuMap, v.Say("pages.menu.map"), own("/map"), town.has.Places},
		{menuChanges, v.Say("pages.menu.changes"), changes, town.has.HasNews()},
		{menuPromises, v.Say("site.menu.promises"), v.Link("/cities/" + town.id + "/asked"), true},
		{menuAbout, v.Say("pages.menu.about"), v.Link("/about"), true},
		{menuAllCities, v.Say("town.all"), all, true},
	}
}

// townMenuEntryOf returns the entry of townMenu that a page belongs to.
func townMenuEntryOf(v *visit) string {
	entry := menuEntryOf(v.Reader, v.route)
	switch {
	case v.OwnTown() != "":
		return menuCities
	case entry != menuCities:
		return entry
	case v.route.pattern == askedPattern:
		return menuPromises
	case len(v.args) == 0:
		return menuAllCities
	}
	return entry
}

// townTabs returns the tabs above a list of the site's town. Lists that compare cities are left out.
func townTabs(ctx context.Context, v *visit) ([]menuEntry, error) {
	id, has := siteTown(v), v.townContents
	tab := func(path string, text words.Phrase, shown bool, params ...string) menuEntry {
		return menuEntry{path, text, v.Link(path, append(params, "city", id)...), shown}
	}
	switch menuEntryOf(v.Reader, v.route) {
	case menuSystems:
		counts, err := v.View.Facets(ctx, index.Query{Filter: filter{"city": {id}}}, "kind")
		systems := index.CountOf(counts["kind"], "deployment")
		return []menuEntry{
			tab("/records", v.Say("site.tab.systems", "count", systems), systems > 0, "kind", "deployment"),
			tab("/records", v.Say("site.tab.data"), has.Has(declaration.DataUse), "kind", "data_use"),
			tab("/services", v.Say("pages.menu.services"), has.Has(declaration.Service)),
		}, err
	case menuMap:
		return []menuEntry{
			tab("/map", v.Say("pages.menu.map"), has.Places),
			tab("/undeclared", v.Say("undeclared.name"), v.Undeclared(id) != nil),
		}, nil
	case menuChanges:
		return []menuEntry{tab("/changes", v.Say("site.tab.changed"), has.Changes), tab("/new", v.Say("news.feed"), true)}, nil
	}
	return nil, nil
}

// ForAllCities leads from a list of the site's town to the same list without that filter. It is
// empty on any other page.
func (f frame) ForAllCities() words.Link {
	if !isTownsList(f.visit) || f.Template == "error" {
		return words.Link{}
	}
	return words.Link{Text: f.Say("town.list.all"), Href: f.Here("city", "", "page", "", "bbox", "")}
}

// townSearch returns a search in the records of one town.
func townSearch(v *visit, id string) searchForm {
	form := searchForm{form: v.Form("/records"), ID: "find", Label: v.Text("town.search", "city", v.CityName(id))}
	form.Hint = form.Label
	form.Hidden.Set("city", id)
	return form
}

// ownSiteLink leads from a city's page on another site to the one on its own. It is empty if there is none.
func ownSiteLink(rd *describe.Reader, m describe.Member) words.Link {
	site := strings.TrimSuffix(describe.WebAddress(m.URL), "/")
	if site == "" || m.ID == rd.Register.City || !m.Governs() || m.Left || m.InDoubt || rd.Archived {
		return words.Link{}
	}
	path := "/cities/" + m.ID
	if rd.Pilot() && !m.Partner { // Only the site of a pilot's town begins with that page.
		path = "/"
	}
	return words.Link{Text: rd.Say("town.own_site", "city", m.Link.Text), Href: site + strings.TrimPrefix(rd.Link(path), rd.Base)}
}
