package web

import (
	"context"
	"iter"
	"maps"
	"slices"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/spelling"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/describe"
	"github.com/cityproof/cityproof/internal/serve/geo"
	"github.com/cityproof/cityproof/internal/serve/listing"
)

const (
	homeSharers = 3 // the fewest cities with one name that are "many"
	homeShared  = 3
	homeNames   = 40 // of the cities that give one answer on a technology
	homeSystems = 5
)

type homePage struct {
	Has      index.Contents
	Alarms   []describe.Member  // those that signed two histories
	Subjects []words.Link       // searches that find something
	Overview *describe.Overview // nil for a single city, for many, and before any lists anything
	Map      *geo.MembersMap    // nil unless at least half of the cities have a position
	Cities   *cityFinder        // in place of Overview; nil for a single city
	Imported words.Phrase       // the source and the day of the systems that were imported

	homeStory // what has changed
	Shared    *homeShare
	Newest    []systemLine // only if there is nothing else to lead with

	NewestHasImports bool

	Watch     *watchLists   // of several cities
	OwnWatch  *cityWatch    // of a single city
	Mentions  *matrix       // of the organisations in copied registers
	Observed  *homeObserved // nil unless a member copies a register
	YearOfNow int           // the year whose report is offered; 0 if there is none
	LastYear  int           // the finished year, which comes first; 0 if the alliance is younger
}

// homeShare is the names that most cities share.
type homeShare struct {
	Text  words.Phrase
	All   words.Link
	Names []describe.SharedName
}

// cityFinder leads to every city in at most two steps.
type cityFinder struct {
	All     words.Link
	Names   []cityMention
	Letters []listing.Choice // in place of the names
}

func (v *visit) home(ctx context.Context) (*page, error) {
	town := v.Members[v.OwnTown()].ID
	if v.framed && town == "" { // Only the page of a town that has joined has a slim variant.
		return nil, v.notFound("pages.error.address")
	}
	if p := invitedPage(&v.site.opts, v.Language); p != nil {
		return p, nil
	}
	if town != "" {
		return cityPageOf(ctx, v.Reader, v.contents, town, v.site.opts.Complain != nil)
	}
	return homePageOf(ctx, v.Reader, v.contents)
}

// OwnTown returns the id of a pilot's town at the first page of its own address, and otherwise "".
func (v *visit) OwnTown() string {
	if v.site.opts.Host == nil || v.path != "/" {
		return ""
	}
	return v.site.opts.City
}

// WhyRecordsLast is for a town's first page, which has no lede of the home page.
func (v *visit) WhyRecordsLast() words.Phrase { return whyRecordsLast(v.Reader) }

// TownSearch returns a search in the records of OwnTown.
func (v *visit) TownSearch() searchForm {
	f := v.Search("/records", "pages.search.records")
	f.Hidden.Set("city", v.OwnTown())
	return f
}

// homePageOf returns the first page. It shows no duty, so it never waits for the rules.
func homePageOf(ctx context.Context, rd *describe.Reader, has index.Contents) (*page, error) {
	data := &homePage{Has: has}
	data.Alarms = describe.SomeMembers(rd, func(id string) bool { return rd.Members[id].InDoubt || rd.Members[id].DoubtedLater })
	p := &page{Template: "home", Data: data}
	reach, err := describe.ReachOf(ctx, rd)
	if err != nil {
		return nil, err
	}
	p.Title, p.Lede = homeHeading(rd, reach)
	p.Lede = words.Join(" ", p.Lede, whyRecordsLast(rd))
	if data.Imported, err = homeImports(ctx, rd, reach); err != nil {
		return nil, err
	}
	if data.Subjects, err = subjectsOf(ctx, rd); err != nil {
		return nil, err
	}
	if err := addHomeLead(ctx, rd, reach, data); err != nil {
		return nil, err
	}
	if err := addHomeWatch(ctx, rd, data); err != nil {
		return nil, err
	}
	if rd.Observatory() || len(rd.Registers) > 0 {
		if data.Observed, err = homeObservedOf(ctx, rd); err != nil {
			return nil, err
		}
	}
	if !rd.Lone() && !rd.Observatory() {
		if err := addHomeCities(ctx, rd, reach, data); err != nil {
			return nil, err
		}
		data.YearOfNow = describe.YearOf(rd.Day)
		data.LastYear, err = finishedYear(ctx, rd)
	}
	return p, err
}

// homeHeading says what a reader can see here, and how much of it.
func homeHeading(rd *describe.Reader, reach describe.Reach) (title, lede words.Phrase) {
	if rd.Observatory() {
		return rd.Say("pages.home.observer.title"), rd.Say("pages.home.observer.lede", "name", rd.SiteName())
	}

	what := "systems"
	switch {
	case reach.Systems > 0 && reach.Present.Count(index.Algorithms, index.AllOwn).Records == reach.Systems:
		what = "algorithms"
	case reach.Systems == 0 && reach.Present.Count(index.DataUses, index.AllOwn).Records > 0:
		what = "data"
	}

	things := describe.SayStock(rd.Language, reach.Present, index.Everything, index.Current)
	if !rd.Lone() {
		return rd.Say("site.home." + what), homeLede(rd.Language, reach, things)
	}
	lede = rd.Say("pages.home.lone.lede")
	if things != nil {
		lede = words.Join(" ", lede, rd.Say("overview.lede.lone", "things", things))
	}
	return rd.Say("site.home.lone."+what, "city", rd.SiteName()), lede
}

// homeLede says how many cities list things, which is nil if nothing is in use.
func homeLede(l *words.Language, reach describe.Reach, things words.Phrase) words.Phrase {
	cities := l.Say("shared.cities", "n", reach.Cities)
	if reach.Countries > 1 {
		cities = l.Say("overview.countries", "cities", cities, "n", reach.Countries)
	}

	switch {
	case things == nil && reach.Systems == 0:
		return l.Say("pages.home.lede")
	case things == nil:
		return l.Say("site.home.lede", "cities", cities, "n", reach.Systems)
	case reach.Present.Count(index.Everything, index.Own(index.Unstated)).Records == 0:
		return l.Say("overview.lede.in_use", "things", things, "cities", cities)
	}
	return l.Say("overview.lede", "things", things, "cities", cities)
}

// homeImports dates the imports among the present members' systems, or returns nil.
func homeImports(ctx context.Context, rd *describe.Reader, reach describe.Reach) (words.Phrase, error) {
	var ids []string
	for id, c := range rd.Members {
		if !c.Left {
			ids = append(ids, id)
		}
	}
	return sayImportsOf(ctx, rd, declaration.Deployment, reach.Systems, ids...)
}

// whyRecordsLast says what makes the register more than a table. Without independent witnesses, only
// a reader who has kept a proof would notice a change.
func whyRecordsLast(rd *describe.Reader) words.Phrase {
	switch {
	case rd.IsTrial: // Nothing is signed.
		return nil
	case rd.Lone() || rd.Pilot():
		return rd.Say("site.home.kept.signed")
	}
	return rd.Say("site.home.kept.witnessed")
}

// addHomeLead adds the news. A weakened promise comes first, then an updated
// list, then the names that cities share, then any other change, and at last the newest records.
func addHomeLead(ctx context.Context, rd *describe.Reader, reach describe.Reach, data *homePage) (err error) {
	if data.Shared, err = homeShareOf(ctx, rd, reach); err != nil {
		return err
	}
	if data.homeStory, err = homeStoryOf(ctx, rd, data.Has, data.Shared != nil); err != nil {
		return err
	}
	if data.HasStory() || data.Shared != nil {
		return nil
	}
	q := index.Query{Order: index.Newest, Limit: homeSystems}
	for _, kind := range []declaration.Kind{declaration.DataUse, declaration.Deployment} {
		if data.Has.Has(kind) {
			q.Filter = filter{"kind": {string(kind)}}
		}
	}
	records, _, err := rd.View.Records(ctx, q)
	if err != nil {
		return err
	}
	data.NewestHasImports = slices.ContainsFunc(records, func(r *index.Record) bool { return r.Provenance == declaration.ImportedByCity })
	data.Newest, err = systemLines(ctx, rd, records, !rd.Lone() || rd.Observatory())
	return err
}

// homeShareOf returns nil unless homeSharers cities share a name.
func homeShareOf(ctx context.Context, rd *describe.Reader, reach describe.Reach) (*homeShare, error) {
	all, err := rd.View.SharedNames(ctx)
	if err != nil || len(all) == 0 || len(all[0].Cities) < homeSharers {
		return nil, err
	}
	systems, _ := coveredBy(all)
	share := &homeShare{
		Text: words.Join(" ", rd.Say("shared.home.text", "count", systems, "total", reach.Systems), reach.SayIdle(rd.Language), rd.Say("shared.each_city")),
		All:  words.Link{Text: rd.Say("shared.home.all", "count", len(all)), Href: rd.Link(describe.SharedPattern)},
	}
	share.Names, err = describe.SharedNames(ctx, rd, first(all, homeShared))
	return share, err
}

func addHomeWatch(ctx context.Context, rd *describe.Reader, data *homePage) (err error) {
	if len(rd.Registers) > 0 {
		if data.Mentions, err = matrixOf(ctx, rd, anything, false); err != nil {
			return err
		}
	}
	if rd.Lone() {
		data.OwnWatch, err = cityWatchOf(ctx, rd, rd.Register.City)
		return err
	}
	data.Watch, err = watchListsOf(ctx, rd, watchChoice{city: anything, term: anything, answer: anything, names: homeNames})
	return err
}

// addHomeCities adds the map of the cities, and their table or else their names.
func addHomeCities(ctx context.Context, rd *describe.Reader, reach describe.Reach, data *homePage) (err error) {
	var ids []string
	for id, c := range rd.Members {
		if !c.Left && (describe.Member{City: c}).Governs() {
			ids = append(ids, id)
		}
	}
	slices.Sort(ids)

	data.Overview = describe.WholeOverview(rd, reach)
	if ids == nil {
		return nil
	}
	if data.Overview == nil {
		data.Cities = cityFinderOf(rd, ids)
	} else if data.Imported != nil { // It counts more systems than the table above it.
		data.Imported = words.Join(" ", reach.SayIdle(rd.Language), data.Imported)
	}

	link := func(id string) words.Link { return words.Link{Text: rd.ShortName(id), Href: rd.Link("/cities/" + id)} }
	data.Map, err = describe.DrawMembers(ctx, rd, ids, link, func(id string) words.Phrase {
		if cameras := describe.SayStock(rd.Language, reach.Stocks[id], index.Cameras, index.Current); cameras != nil {
			return cameras
		}
		return describe.SayStock(rd.Language, reach.Stocks[id], index.Algorithms, index.Current)
	})
	return err
}

func cityFinderOf(rd *describe.Reader, ids []string) *cityFinder {
	finder := &cityFinder{All: words.Link{Text: rd.Say("site.all", "count", len(ids)), Href: rd.Link("/cities")}}
	if len(ids) > describe.OverviewRows {
		finder.Letters = lettersOf(rd, slices.Values(ids), "")
		return finder
	}
	for _, id := range ids {
		finder.Names = append(finder.Names, mentionCity(rd, id, rd.Link("/cities/"+id), nil))
	}
	sortMentions(finder.Names)
	return finder
}

// lettersOf leads to the members under each first letter that some of them have.
func lettersOf(rd *describe.Reader, ids iter.Seq[string], chosen string) (letters []listing.Choice) {
	initials := map[string]bool{}
	for id := range ids {
		initials[initialOf(rd, id)] = true
	}
	for _, letter := range slices.SortedFunc(maps.Keys(initials), spelling.Compare) {
		to := words.Link{Text: words.Own(letter, ""), Href: rd.Link("/cities", "letter", letter)}
		letters = append(letters, listing.Choice{Link: to, Chosen: letter == chosen})
	}
	return letters
}
