package web

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/spelling"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/describe"
	"github.com/cityproof/cityproof/internal/serve/listing"
)

// whats are the sections of /new, and the values of its parameter "what".
var whats = []index.What{index.New, index.Changed, index.Gone, index.Imported}

// updatedLists is the section of /new that has an item for each update of a table.
const updatedLists index.What = "updates"

// newsDays is the length of the period that /new shows unless a reader chooses one.
const newsDays = 7

type newPage struct {
	Since       string // the first day, also if the reader chose none
	Caveats     []describe.Caveat
	Notes       []words.Phrase
	IsOneUpdate bool
	Lines       []describe.UpdateLine // of that update
	HasErased   bool                  // so that a change may be missing
	Sections    []newsSection
	Spans       []listing.Choice
	Choices     []option
	Facets      []facet
}

type newsSection struct {
	What  index.What
	Title words.Phrase
	Count int
	Rows  []newsRow
	// Alone is the visit of this section as a list of its own, and List that list.
	Alone *visit
	List  *listing.List
}

// option is an organisation that a reader can choose.
type option struct {
	ID, Name string
	key      []byte // for sorting
}

func (v *visit) whatIsNew(ctx context.Context) (*page, error) {
	q, stale, err := v.newsQuery(ctx)
	if err != nil {
		return nil, err
	}
	counts, err := v.View.NewsFacets(ctx, q)
	if err != nil {
		return nil, err
	}
	title, compared, err := newsHeadline(ctx, v.Reader, q, counts["what"], v.query.Has("since"))
	if err != nil {
		return nil, err
	}
	p := &page{Template: "new", Title: title, Lede: v.Say("news.lede")}
	if v.Observatory() {
		p.Lede = v.Say("news.lede.copies")
	}
	update, err := v.askedUpdate(ctx, q)
	if err != nil {
		return nil, err
	}
	if update.Text != nil {
		p.Title, p.Lede = update.Text, v.Say("lists.lede", "date", v.Date(update.Day))
	}
	firstReadings := v.firstReadings(q)
	notes := []words.Phrase{compared, daysNote(v.Reader)}
	if index.CountOf(counts["what"], string(index.Imported)) > 0 {
		notes = append(notes, v.Say("news.import.older"))
	}
	for _, c := range firstReadings {
		notes = append(notes, c.Text)
	}
	if v.format == "" {
		data := &newPage{Since: q.Since, Caveats: firstReadings, IsOneUpdate: q.Update != "", Lines: update.Lines}
		if update.MayHideRenaming {
			data.Notes = append(data.Notes, v.Say("lists.renamed"))
		}
		if stale {
			data.Notes = append(data.Notes, v.Say("news.stale"))
		}
		if compared != nil {
			data.Notes = append(data.Notes, compared)
		}
		cities, _ := v.View.Cities(ctx) // The view keeps its error.
		data.HasErased = slices.ContainsFunc(cities, func(c index.City) bool { return c.Erased > 0 && (q.City == "" || q.City == c.ID) })
		p.Data, p.List = data, &listing.List{}
		err = v.fillNewPage(ctx, p, data, q, counts)
	} else if v.format == ".json" && q.What == "" {
		p.List, err = v.newsInGroups(ctx, q)
	} else {
		_, p.List, err = v.newsList(ctx, q)
	}
	if err != nil {
		return nil, err
	}
	p.List.Tally = listing.CountedTally(v.View, "entries", counts, words.Join(" ", notes...))
	p.List.Tally.Since, p.List.Tally.Records.Filter = q.Since, onlyRegisters(q.Registers)
	extra := map[string]any{"since": q.Since, "until": min(cmp.Or(q.Until, v.Day), v.Day), "what": cmp.Or(q.What, index.New)}
	maps.Copy(extra, p.List.Extra)
	p.List.Extra = extra
	return p, nil
}

// newsQuery reads the address. Without a first day, the period is the last week that has news, and
// leaves out first readings. stale says that this week has passed. A feed has no such period,
// because a reader who was away must not miss anything.
func (v *visit) newsQuery(ctx context.Context) (q index.NewsQuery, stale bool, err error) {
	c, err := v.changeQuery()
	q = index.NewsQuery{
		Organisations: c.Organisations, Regions: c.Regions, OrganisationKinds: c.OrganisationKinds, Statuses: c.Statuses,
		Registers: c.Registers, City: c.City, Kinds: v.query["kind"], What: index.What(strings.ToLower(v.Param("what"))),
		Since: c.Since, Until: c.Until, WithFirst: c.Since != "", Fold: v.foldsRenamings(),
	}
	switch value := v.Param(describe.UpdateParam); {
	case value == "yes" || value == "no":
		q.InUpdates = new(value == "yes")
	case describe.IsRecordKey(value):
		q.Update = value
	case value != "" && err == nil:
		err = v.badValue(describe.UpdateParam, value)
	}
	isOfRecords := q.What != "" || q.Update != "" || len(q.Kinds)+len(q.Statuses) > 0 // Such a filter fits only a part of an update.
	q.FoldUpdates = v.foldsRenamings() && !isOfRecords
	q.FoldImports = (v.format == "" || q.FoldUpdates) && (q.City == "" || q.Since == "" || q.Since != q.Until) // An import's row leads to that day of its city.
	isOfWhats := slices.Contains(whats, q.What)
	q.FoldErasures = v.foldsRenamings()
	q.NoErasures = v.format == "" && isOfWhats // A page has a section for them. A feed has none, and must not lose them.
	if err == nil && q.What != "" && q.What != index.Erasures && !isOfWhats {
		err = v.badValue("what", v.Param("what"), string(index.New), string(index.Changed), string(index.Gone), string(index.Imported), string(index.Erasures))
	}
	if v.query.Has("first_reading") {
		q.WithFirst = false
		if value := v.Param("first_reading"); err == nil && !strings.EqualFold(value, "no") {
			err = v.badValue("first_reading", value)
		}
	}
	if err != nil || q.Since != "" || q.Update != "" || v.format == ".atom" {
		return q, false, err
	}
	q.Since, stale, err = weekOfNews(ctx, v.Reader, q.Until)
	return q, stale, err
}

// askedUpdate returns the update whose records a query selects. It is empty if the query names none.
func (v *visit) askedUpdate(ctx context.Context, q index.NewsQuery) (*describe.Update, error) {
	if q.Update == "" {
		return &describe.Update{}, nil
	}
	lines := listing.PageRows
	if v.format != "" || q.What != "" {
		lines = 0
	}
	u, err := v.View.Update(ctx, q.Update, lines)
	if errors.Is(err, index.ErrNotFound) {
		return nil, v.badValue(describe.UpdateParam, q.Update)
	} else if err != nil {
		return nil, err
	}
	return describe.UpdateOf(v.Reader, u), nil
}

// weekOfNews returns the first day of the week that ends with until, which may be empty. If that
// week has no news, it is the first day of the last week that has some.
func weekOfNews(ctx context.Context, rd *describe.Reader, until string) (since string, stale bool, err error) {
	since = daysBefore(min(cmp.Or(until, rd.Day), rd.Day), newsDays-1)
	last, err := rd.View.LastNews(ctx, until)
	if last != "" && last < since {
		return daysBefore(last, newsDays-1), until == "", err
	}
	return since, false, err
}

func daysBefore(day string, n int) string {
	t, _ := time.Parse(time.DateOnly, day)
	if t = t.AddDate(0, 0, -n); t.Year() < 0 {
		return day
	}
	return t.Format(time.DateOnly)
}

// newsHeadline returns the title of some news, and a sentence about the readings that they were
// compared with, if there are any. The title says how much comes from first readings. A period that
// the reader has not chosen says nothing about copies, so an observatory names its readings instead.
func newsHeadline(ctx context.Context, rd *describe.Reader, q index.NewsQuery, counts []index.Count, isChosen bool) (title, compared words.Phrase, err error) {
	told := newsCounts(rd.Language, q, counts)
	if len(rd.Registers) == 0 || q.Since == "" {
		return newsTitle(rd.Language, q, told), nil, nil
	}
	if q.WithFirst {
		later := q
		later.WithFirst = false
		without, err := rd.View.NewsFacets(ctx, later)
		if err != nil {
			return nil, nil, err
		}
		if n := index.SumOf(counts) - index.SumOf(without["what"]); n > 0 {
			told = words.Join(" ", told, words.InBrackets(rd.Say("news.first.count", "count", n)))
		}
	}
	title = newsTitle(rd.Language, q, told)
	read, before, err := rd.View.Readings(ctx, q)
	if len(read) == 0 {
		return title, nil, err
	}
	if rd.Observatory() && !isChosen && q.Until == "" {
		title = rd.Say("news.read", "days", spanOf(rd.Language, read), "counts", told)
	}
	return title, rd.Say("news.read.before", "days", spanOf(rd.Language, before)), err
}

func newsCounts(l *words.Language, q index.NewsQuery, counts []index.Count) words.Phrase {
	if q.What != "" {
		return newsHeading(l, q.What, index.CountOf(counts, string(q.What)))
	}
	var args []any
	for _, what := range whats {
		args = append(args, string(what), index.CountOf(counts, string(what)))
	}
	told := l.Say("news.counts", args...)
	if n := index.CountOf(counts, string(index.Imported)); n > 0 {
		told = l.Say("news.counts.imported", "counts", told, "count", n)
	}
	if n := index.CountOf(counts, string(index.Erasures)); n > 0 {
		told = l.Say("news.counts.erasures", "counts", told, "n", n)
	}
	return told
}

func newsTitle(l *words.Language, q index.NewsQuery, told words.Phrase) words.Phrase {
	switch {
	case q.Since == "" && q.What != "":
		return l.Say("news.what." + string(q.What))
	case q.Since == "":
		return l.Say("news.feed")
	case q.Until == "":
		return l.Say("news.since", "date", l.Date(q.Since), "counts", told)
	}
	return l.Say("news.period", "from", l.Date(q.Since), "to", l.Date(q.Until), "counts", told)
}

func newsHeading(l *words.Language, what index.What, n int) words.Phrase {
	return words.Join(" ", l.Say("news.what."+string(what)), words.Plain("("+l.Number(n)+")"))
}

// firstReadings tells of each first reading in the period whether it counts.
func (v *visit) firstReadings(q index.NewsQuery) (out []describe.Caveat) {
	include := words.Link{Text: v.Say("news.first.include"), Href: v.Here("since", q.Since, "first_reading", "", "page", "")}
	exclude := words.Link{Text: v.Say("news.first.exclude"), Href: v.Here("first_reading", "no", "page", "")}
	for _, r := range v.registersAsked() {
		if r.FirstRead < q.Since || r.FirstRead > cmp.Or(q.Until, v.Day) || cmp.Or(q.What, index.New) != index.New {
			continue
		}
		args := []any{"register", describe.NameOfRegister(v.Language, r.Name), "date", v.Date(r.FirstRead)}
		if q.WithFirst {
			out = append(out, describe.Caveat{Text: v.Say("news.first.included", args...), More: exclude})
		} else {
			out = append(out, describe.Caveat{Text: v.Say("news.first.left_out", args...), More: include})
		}
	}
	return first(out, describe.MaxRelated)
}

// only returns the visit of one section as a list of its own.
func (v *visit) only(what index.What) *visit {
	alone := v.with("what", string(what))
	if !v.query.Has("what") {
		alone.query.Del("page")
	}
	return alone
}

// newsInGroups returns the list of the new records, with the other lists as keys of its JSON
// file. So "total" answers how many records are new.
func (v *visit) newsInGroups(ctx context.Context, q index.NewsQuery) (*listing.List, error) {
	q.What = index.New
	_, l, err := v.newsList(ctx, q)
	if err != nil {
		return nil, err
	}
	l.Extra = map[string]any{}
	for _, q.What = range whats[1:] {
		_, group, err := v.only(q.What).newsList(ctx, q)
		if err != nil {
			return nil, err
		}
		l.Extra[string(q.What)] = v.files().JSON(group)
	}
	return l, nil
}

// with returns the visit of the same page with another value of a parameter.
func (v *visit) with(name, value string) *visit {
	other := *v
	other.query = maps.Clone(v.query)
	other.query.Set(name, value)
	return &other
}

// addSections adds the updated lists, and then a section for each kind of news in other records.
func (v *visit) addSections(ctx context.Context, data *newPage, q index.NewsQuery, counts []index.Count) (err error) {
	onlyUpdates := q.FoldUpdates && q.InUpdates != nil && *q.InUpdates
	if q.What == "" && !onlyUpdates && v.query.Has("page") && v.Param("page") != "1" { // Only a single section comes in parts.
		return listing.ErrNoPart
	}
	if q.FoldUpdates && q.InUpdates == nil || onlyUpdates {
		s, part := newsSection{What: updatedLists, Alone: v.with(describe.UpdateParam, "yes")}, q
		s.Title = v.Say("news.what.updates")
		part.InUpdates = new(true)
		if s.Rows, s.List, err = s.Alone.newsList(ctx, part); err != nil {
			return err
		}
		if s.Count = s.List.Total; s.Count > 0 || onlyUpdates {
			data.Sections = append(data.Sections, s)
		}
	}
	hasUpdates := data.Sections != nil
	if onlyUpdates {
		return nil
	} else if hasUpdates {
		v, q.InUpdates = v.with(describe.UpdateParam, "no"), new(false)
		others, err := v.View.NewsFacets(ctx, q)
		if err != nil {
			return err
		}
		counts = others["what"]
	}

	order := slices.Concat([]index.What{index.Erasures}, whats)
	if q.Update != "" { // Most records of an update are changed ones, and would bury the rest.
		order = []index.What{index.New, index.Gone, index.Changed}
	}
	for _, what := range order {
		s, part := newsSection{What: what, Count: index.CountOf(counts, string(what)), Alone: v.only(what)}, q
		// Most weeks have no imports, and "none" would seem to deny what an updated list says.
		isRare := what == index.Imported || what == index.Erasures
		if cmp.Or(q.What, what) != what || s.Count == 0 && q.What == "" && (isRare || hasUpdates) {
			continue
		}
		s.Title = v.Say("news.what." + string(what))
		if hasUpdates && !isRare { // The page's headline counts the records of the updates too.
			s.Title = v.Say("lists.outside", "what", s.Title)
		}
		part.What = what
		part.NoErasures = what != index.Erasures
		if s.Rows, s.List, err = s.Alone.newsList(ctx, part); err != nil {
			return err
		}
		data.Sections = append(data.Sections, s)
	}
	return nil
}

// fillNewPage adds what only the page shows: a section for each kind of news, and the filters.
func (v *visit) fillNewPage(ctx context.Context, p *page, data *newPage, q index.NewsQuery, counts map[string][]index.Count) error {
	if err := v.addSections(ctx, data, q, counts["what"]); err != nil {
		return err
	}
	p.List.Total = index.SumOf(counts["what"])
	unchanged, err := v.View.Unchanged(ctx, q)
	if err = cmp.Or(err, v.View.AddPlaces(ctx, counts)); err != nil {
		return err
	}
	if unchanged > 0 && cmp.Or(q.What, index.Changed) == index.Changed {
		data.Notes = append(data.Notes, v.Say("news.unchanged", "count", unchanged))
	}
	if note := daysNote(v.Reader); note != nil {
		data.Notes = append(data.Notes, note)
	}
	data.Facets = v.facets(counts, "register", "organisation", "organisation_kind", "region", "status", "kind")
	for _, days := range []int{1, 6, 29, 364} {
		since := daysBefore(v.Day, days)
		to := words.Link{Text: v.Say("news.span." + strconv.Itoa(days)), Href: v.Here("since", since, "until", "", "page", "")}
		data.Spans = append(data.Spans, listing.Choice{Link: to, Chosen: since == q.Since && q.Until == ""})
	}
	held, err := heldFor(ctx, v.Reader, v.query)
	if err != nil {
		return err
	}
	data.Caveats = append(data.Caveats, held...)
	data.Choices, err = v.organisationOptions(ctx)
	return err
}

// organisationOptions returns the organisations that have most records and are not chosen yet, sorted
// by name. An address may name any other.
func (v *visit) organisationOptions(ctx context.Context) ([]option, error) {
	const most = 1000
	counts, err := v.View.Facets(ctx, index.Query{}, "organisation")
	if len(counts["organisation"]) < 2 {
		return nil, err
	}
	var out []option
	for _, c := range first(counts["organisation"], most) {
		if !slices.Contains(v.query["organisation"], c.Value) {
			name := describe.FacetValue(v.Reader, "organisation", c.Value).String()
			out = append(out, option{c.Value, name, spelling.SortKey(name)})
		}
	}
	slices.SortFunc(out, func(a, b option) int { return bytes.Compare(a.key, b.key) })
	return out, err
}
