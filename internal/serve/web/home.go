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
	"github.com/cityproof/cityproof/internal/serve/listing"
)

const (
	homeCities  = 24 // More are reached by their first letters.
	homeShared  = 3
	homeNames   = 40 // of the cities that give one answer on a technology
	homeSystems = 5
)

type homePage struct {
	Has      index.Contents
	Alarms   []describe.Member // those that signed two histories
	Subjects []words.Link      // searches that find something
	Cities   *cityFinder       // nil for a single city
	Former   words.Phrase      // see formerNote
	Imported words.Phrase      // the source and the day of the systems that were imported

	homeStory // what has changed; it leads the page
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
	if p.Title, p.Lede, err = homeHeading(ctx, rd, reach, data); err != nil {
		return nil, err
	}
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
		data.Cities, data.YearOfNow = cityFinderOf(rd), describe.YearOf(rd.Day)
		data.LastYear, err = finishedYear(ctx, rd)
	}
	return p, err
}

// homeHeading says what a reader can see here, and of how many.
func homeHeading(ctx context.Context, rd *describe.Reader, reach describe.Reach, data *homePage) (title, lede words.Phrase, err error) {
	if rd.Observatory() {
		return rd.Say("pages.home.observer.title"), rd.Say("pages.home.observer.lede", "name", rd.SiteName()), nil
	}
	counts, err := rd.View.Facets(ctx, index.Query{Filter: describe.OwnSystems()}, "type", "city")
	if err != nil {
		return nil, nil, err
	}
	data.Former = formerNote(rd, counts["city"])
	what, systems := "systems", index.SumOf(counts["city"])
	switch {
	case systems > 0 && index.CountOf(counts["type"], "ALGORITHM_OR_AI") == systems:
		what = "algorithms"
	case systems == 0 && data.Has.Has(declaration.DataUse):
		what = "data"
	}
	if rd.Lone() {
		return rd.Say("site.home.lone."+what, "city", rd.SiteName()), rd.Say("pages.home.lone.lede"), nil
	}
	lede = rd.Say("pages.home.lede")
	if reach.Systems > 0 {
		lede = rd.Say("site.home.lede", "cities", rd.Say("shared.cities", "n", reach.Cities), "n", reach.Systems)
	}
	return rd.Say("site.home." + what), lede, nil
}

// homeImports dates the imports among the systems that the heading counts, or returns nil.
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

// addHomeLead adds what stands beside the heading. A weakened promise comes first, then an updated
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

// homeShareOf returns nil if no two cities share a name.
func homeShareOf(ctx context.Context, rd *describe.Reader, reach describe.Reach) (*homeShare, error) {
	all, err := rd.View.SharedNames(ctx)
	if err != nil || len(all) == 0 {
		return nil, err
	}
	systems, _ := coveredBy(all)
	share := &homeShare{
		Text: words.Join(" ", rd.Say("shared.home.text", "count", systems, "total", reach.Systems), rd.Say("shared.each_city")),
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

func cityFinderOf(rd *describe.Reader) *cityFinder {
	names := shortNamesOf(rd)
	var ids []string
	for id, c := range rd.Members {
		if !c.Left && (describe.Member{City: c}).Governs() {
			ids = append(ids, id)
		}
	}
	if ids == nil {
		return nil
	}
	finder := &cityFinder{All: words.Link{Text: rd.Say("site.all", "count", len(ids)), Href: rd.Link("/cities")}}
	if len(ids) > homeCities {
		finder.Letters = lettersOf(rd, names, slices.Values(ids), "")
		return finder
	}
	slices.Sort(ids)
	for _, id := range ids {
		finder.Names = append(finder.Names, names.mention(id, rd.Link("/cities/"+id), nil))
	}
	sortMentions(finder.Names)
	return finder
}

// lettersOf leads to the members under each first letter that some of them have.
func lettersOf(rd *describe.Reader, names shortNames, ids iter.Seq[string], chosen string) (letters []listing.Choice) {
	initials := map[string]bool{}
	for id := range ids {
		initials[names.initial(id)] = true
	}
	for _, letter := range slices.SortedFunc(maps.Keys(initials), spelling.Compare) {
		to := words.Link{Text: words.Own(letter, ""), Href: rd.Link("/cities", "letter", letter)}
		letters = append(letters, listing.Choice{Link: to, Chosen: letter == chosen})
	}
	return letters
}
