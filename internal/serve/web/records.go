package web

import (
	"cmp"
	"context"
	"maps"
	"slices"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/paging"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/describe"
	"github.com/cityproof/cityproof/internal/serve/listing"
)

// filter maps a facet to the values of which a record must have one.
type filter = map[string][]string

var orders = map[string]index.Order{"best": index.Best, "newest": index.Newest, "kept": index.KeptLongest, "name": index.ByName}

// results is one part of a list of records.
type results struct {
	Rows   []*describe.Summary
	Facets []facet
	Mapped bool              // the list is offered as a map
	Notes  []describe.Caveat // what a reader must know to read the list

	list   *listing.List
	counts map[string][]index.Count
}

func (v *visit) records(ctx context.Context) (*page, error) {
	found, err := v.search(ctx, nil, "kind", "register", "identifiable", "kept", "access", "organisation_kind", "region", "city", "organisation",
		"type", "notice", "watch", "status", "assessed", "legal_basis", "legal_class", "mentions", "sector", "vendor")
	if err != nil {
		return nil, err
	}
	if found.Mapped, err = v.mayHaveSites(ctx, found); err != nil {
		return nil, err
	}
	if found.list.Total > len(found.Rows) {
		v.listCounts = found.counts
	}
	q := found.list.Tally.Records
	systems, err := countSystems(ctx, v.Reader, q, found.counts)
	if err != nil {
		return nil, err
	}
	p := &page{Template: "records", Title: systems, List: found.list, Data: found}
	text := v.Quote(words.Own(q.Text, ""))
	switch {
	case q.Text != "" && systems != nil:
		p.Title = v.Say("site.search.counted", "text", text, "count", systems)
	case q.Text != "":
		p.Title = v.Say("pages.records.found", "n", found.list.Total, "text", text)
	case systems == nil:
		p.Title = v.Say("pages.records.title", "n", found.list.Total)
	}
	p.Lede = sayIdentifying(v.Language, found)
	return p, nil
}

// countSystems says how many systems fit a query, of how many cities, and how many other records do.
// counts has the query's facets kind, city and provenance. It returns nil if no system fits.
func countSystems(ctx context.Context, rd *describe.Reader, q index.Query, counts map[string][]index.Count) (text words.Phrase, err error) {
	systems := index.CountOf(counts["kind"], string(declaration.Deployment))
	if systems == 0 {
		return nil, nil
	}
	others := index.SumOf(counts["kind"]) - systems
	if others > 0 { // A city that has only one of those has no such system.
		only := filter{}
		maps.Copy(only, q.Filter)
		only["kind"] = []string{string(declaration.Deployment)}
		if counts, err = rd.View.Facets(ctx, index.Query{Text: q.Text, Filter: only}, "city", "provenance"); err != nil {
			return nil, err
		}
	}
	text = rd.Say("site.systems", "n", systems)
	isOfOneCity := rd.Lone() || len(q.Filter["city"]) == 1
	hasCopies := index.CountOf(counts["provenance"], string(declaration.ImportedByOthers)) > 0 // The city of a copy is its observer.
	if !isOfOneCity && !hasCopies {
		text = rd.Say("site.systems.in", "systems", text, "n", len(counts["city"]))
	}
	if others > 0 {
		text = rd.Say("site.systems.others", "systems", text, "n", others)
	}
	return text, nil
}

// mayHaveSites reports whether the map of a list can show anything. Many a record names no places.
func (v *visit) mayHaveSites(ctx context.Context, found *results) (bool, error) {
	const mostSearched = 200 // A reader would wait for the search through an alliance's longer list.
	switch {
	case v.format != "" || !v.contents.Places || index.CountOf(found.counts["kind"], string(declaration.Deployment)) == 0:
		return false, nil
	case slices.ContainsFunc(found.Rows, func(s *describe.Summary) bool { return s.Sites.Located > 0 }):
		return true, nil
	case found.list.Total > mostSearched && !v.Observatory():
		return true, nil
	}
	cities, err := v.View.SitesByCity(ctx, found.list.Tally.Records)
	return len(cities) > 0, err
}

// sayIdentifying says how many of the results can identify people, and for how many that is not known.
func sayIdentifying(l *words.Language, found *results) (text words.Phrase) {
	n := index.CountOf(found.counts["identifiable"], index.Yes)
	switch {
	case n == 0:
		return nil
	case len(found.counts["kind"]) > 1: // A system and its data use must not read as two systems.
		text = l.Say("pages.records.personal", "n", n)
	case n == found.list.Total:
		text = l.Say("pages.records.all_identify", "n", n)
	default:
		text = l.Say("site.identify", "n", n, "total", found.list.Total)
	}
	if unknown := index.CountOf(found.counts["identifiable"], index.NotSaid); unknown > 0 {
		text = words.Join(" ", text, l.Say("site.identify.unknown", "count", unknown))
	}
	return text
}

// recordQuery reads the search and the filters of the address. fixed overrides them.
func (v *visit) recordQuery(fixed filter) (index.Query, error) {
	q := index.Query{Text: v.Param("q"), Filter: filter{}}
	if err := v.checkFilters(); err != nil {
		return q, err
	}
	for _, name := range recordFilters {
		if v.query.Has(name) {
			q.Filter[name] = v.query[name]
		}
	}
	maps.Copy(q.Filter, fixed)
	var ok bool
	if q.Order, ok = orders[cmp.Or(v.Param("order"), "best")]; !ok {
		return q, v.badValue("order", v.Param("order"), slices.Sorted(maps.Keys(orders))...)
	}
	if v.format == ".atom" {
		q.Order = index.Newest
	}
	return q, nil
}

// search returns the records that the address asks for, with the named facets.
func (v *visit) search(ctx context.Context, fixed filter, facets ...string) (*results, error) {
	q, err := v.recordQuery(fixed)
	if err != nil {
		return nil, err
	}
	found := &results{}
	if found.counts, err = v.View.Facets(ctx, q, slices.Concat(facets, []string{"provenance", "kept"})...); err != nil {
		return nil, err
	}
	if found.Rows, found.list, err = recordList(ctx, v.Reader, v.part(), q); err != nil {
		return nil, err
	}
	l := found.list
	copies := index.CountOf(found.counts["provenance"], string(declaration.ImportedByOthers)) > 0
	if !copies && !v.query.Has("organisation") { // Each record is then about its city, which is a facet already.
		delete(found.counts, "organisation")
	}
	found.Facets = v.facetsAmong(l.Total, found.counts, facets...)
	if err := v.addListNotes(ctx, found); err != nil {
		return nil, err
	}
	if l.Meant, err = v.didYouMean(ctx, q, l.Total); err != nil {
		return nil, err
	}
	if l.Total > 1 {
		f := facet{Name: v.Say("pages.order")}
		kept := found.counts["kept"]
		hasPeriods := index.SumOf(kept) != index.CountOf(kept, index.NotSaid)+index.CountOf(kept, index.InWords)
		for _, name := range []string{"best", "newest", "kept", "name"} {
			if name == "kept" && q.Order != index.KeptLongest && !hasPeriods {
				continue
			}
			f.Shown = append(f.Shown, listing.Choice{Link: words.Link{Text: v.Say("pages.order." + name), Href: v.Here("order", name, "page", "")},
				Chosen: orders[name] == q.Order})
		}
		found.Facets = append(found.Facets, f)
	}
	return found, nil
}

// recordList returns a part of the records that match q. For a page it also returns their summaries.
func recordList(ctx context.Context, rd *describe.Reader, part listing.Part, q index.Query) (shown []*describe.Summary, l *listing.List, err error) {
	foldsErasures := part.Format == ".atom" && len(q.Filter["notice"]) == 0
	erasureNotices := map[string]string{}
	items, l, err := listing.Rows(part, func(cursor *paging.Cursor, offset, limit int) ([]listing.Item, int, error) {
		some := q
		some.Cursor, some.Offset, some.Limit = cursor, offset, limit
		rows, total, err := describe.Summaries(ctx, rd, some)
		shown = rows // A page takes one call. A file takes many, and keeps no bodies.
		if err == nil && (part.Format == "" || part.Format == ".atom") {
			err = describe.MarkChanges(ctx, rd, rows, part.Format == ".atom")
		}
		items := make([]listing.Item, len(rows))
		for i, s := range rows {
			items[i] = describe.RecordItem(rd, s, part.Absolute(describe.ReceiptAddress(rd, s.Record)))
			if foldsErasures && !s.Erases.IsZero() {
				erasureNotices[items[i].ID] = s.Key()
			}
		}
		return items, total, err
	})
	if err == nil && len(erasureNotices) > 0 {
		items, err = foldErasureNotices(ctx, rd, items, erasureNotices)
	}
	if err != nil {
		return nil, nil, err
	}
	l.Columns, l.Later, l.Items, l.Tally = describe.RecordColumns, describe.LaterRecordColumns, items, listing.RecordTally(rd.View, q)
	return shown, l, nil
}

// addListNotes says how to read the filters in force, on the page and on its chart.
func (v *visit) addListNotes(ctx context.Context, found *results) error {
	note := func(c describe.Caveat) {
		found.Notes = append(found.Notes, c)
		found.list.Tally.Note = words.Join(" ", found.list.Tally.Note, c.Text)
	}
	if q := found.list.Tally.Records; q.Text != "" {
		w, err := v.View.Widening(ctx, q)
		if err != nil {
			return err
		}
		found.Notes = append(found.Notes, wideningNote(v.Language, w, v.Here("q", w.Narrow, "page", "")))
		found.list.Tally.Note = words.Join(" ", found.list.Tally.Note, sayOtherWords(v.Language, w))
	}
	if text := formerNote(v.Reader, found.counts["city"]); text != nil {
		note(describe.Caveat{Text: text})
	}
	if v.query.Has("mentions") {
		note(describe.Caveat{Text: v.Say("mentions.note")})
	}
	if v.isChosen("assessed", index.NotSaid) {
		note(describe.Caveat{Text: v.Say("organisations.assessed.note")})
	}
	if v.query.Has("legal_basis") {
		note(describe.Caveat{Text: v.Say("site.legal_basis.note")})
	}
	if v.query.Has("organisation_kind") {
		found.list.Tally.Note = words.Join(" ", found.list.Tally.Note, v.Say("organisations.kinds")) // A chart may not show the names.
	}
	unnamed, err := v.unnamedValues(ctx, found.list.Total)
	for _, c := range unnamed {
		note(c)
	}
	if err != nil || v.route.pattern != "/records" {
		return err
	}
	// A held difference may be why a record is missing, so the notice does not depend on the rows.
	held, err := heldFor(ctx, v.Reader, v.query)
	found.Notes = slices.Concat(v.searchedRecord(ctx), found.Notes, held)
	return err
}

// openFilters take any text, so a mistyped value can't be refused.
var openFilters = []string{"vendor", "party", "accountable", "register", "tech", "capability", "category", "country"}

// unnamedValues says which values of the address no record has at all, whatever the other filters.
func (v *visit) unnamedValues(ctx context.Context, total int) (out []describe.Caveat, err error) {
	for _, name := range openFilters {
		if total > 0 && len(v.query[name]) == 1 {
			continue
		}
		for _, value := range first(v.query[name], shownValues) {
			counts, err := v.View.Facets(ctx, index.Query{Filter: filter{name: {value}}}, "kind")
			if err != nil {
				return nil, err
			}
			if len(counts["kind"]) == 0 {
				text := v.Say("organisations.nothing.value", "value",
					v.Quote(describe.FacetValue(v.Reader, name, value)), "filter", v.Quote(describe.FacetName(v.Language, name)))
				out = append(out, describe.Caveat{Text: text})
			}
		}
	}
	return out, nil
}

// Nothing says why a list of records is empty. That no record has the words follows only from a
// search without filters, in logs that are read in full.
func (v *visit) Nothing() describe.Caveat {
	var why describe.Caveat
	if v.Param("q") != "" {
		why.Text = v.Say("pages.nothing.text")
	}
	if len(v.Filters()) > 0 || len(v.args) > 0 {
		why.Text = v.Say("organisations.nothing.filtered")
	}
	for _, city := range v.Members {
		if (describe.Member{City: city}).Unread() {
			why.Text = v.Say("organisations.nothing.unread")
		}
	}
	if term := v.Param("watch"); term != "" { // A register's rows declare no technologies, but their texts may name them.
		why.More = words.Link{Text: describe.FacetName(v.Language, "mentions"), Href: v.Here("watch", "", "mentions", term)}
	}
	return why
}

// RecordTable lays out the rows of this page's list.
func (v *visit) RecordTable(rows []*describe.Summary) describe.RecordTable {
	return describe.TableOf(v.Reader, rows, describe.TableOptions{
		Filter: v.query, OfOne: len(v.args) > 0, Counts: v.listCounts,
	})
}

// didYouMean returns a search that finds much more than one that found total records, or nil.
func (v *visit) didYouMean(ctx context.Context, q index.Query, total int) (*listing.Suggestion, error) {
	if v.format != "" && v.format != ".json" { // No other format has a place for it.
		return nil, nil
	}
	text, err := v.View.Suggest(ctx, q, total)
	if text == "" || err != nil {
		return nil, err
	}
	ask := v.Say("search.did_you_mean", "text", words.Own(text, ""))
	return &listing.Suggestion{Text: text, Link: words.Link{Text: ask, Href: v.Here("q", text, "page", "")}}, nil
}
