package web

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"
	"time"

	"google.golang.org/protobuf/reflect/protoreflect"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/paging"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/words"
)

// filter maps a facet to the values of which a record must have one.
type filter = map[string][]string

var orders = map[string]index.Order{"best": index.Best, "newest": index.Newest, "kept": index.KeptLongest, "name": index.ByName}

// results is one part of a list of records.
type results struct {
	Rows   []*summary
	Facets []facet
	Mapped bool     // the list is offered as a map
	Notes  []caveat // what a reader must know to read the list

	list   *list
	counts map[string][]index.Count
}

func (v *visit) records(ctx context.Context) (*page, error) {
	found, err := v.search(ctx, nil, "kind", "register", "identifiable", "kept", "access", "organisation_kind", "region", "city", "organisation",
		"type", "notice", "watch", "status", "assessed", "mentions", "sector", "vendor")
	if err != nil {
		return nil, err
	}
	if found.Mapped, err = v.mayHaveSites(ctx, found); err != nil {
		return nil, err
	}
	p := &page{Template: "records", Title: v.Say("pages.records.title", "n", found.list.Total), List: found.list, Data: found}
	if v.query.Has("q") {
		p.Title = v.Say("pages.records.found", "n", found.list.Total, "text", v.Quote(words.Own(v.Param("q"), "")))
		p.Lede = v.Say("pages.records.found.how")
	}
	p.Title = join(" ", p.Title, v.identifying(found))
	return p, nil
}

// mayHaveSites reports whether the map of a list can show anything. Many a record names no places.
func (v *visit) mayHaveSites(ctx context.Context, found *results) (bool, error) {
	const mostSearched = 200 // A reader would wait for the search through an alliance's longer list.
	switch {
	case v.format != "" || countOf(found.counts["kind"], string(declaration.Deployment)) == 0:
		return false, nil
	case slices.ContainsFunc(found.Rows, func(s *summary) bool { return s.Sites.Located > 0 }):
		return true, nil
	case found.list.Total > mostSearched && !v.Observatory():
		return true, nil
	}
	cities, err := v.view.SitesByCity(ctx, found.list.tally.records)
	return len(cities) > 0, err
}

// identifying says how many of the results can identify people.
func (v *visit) identifying(found *results) words.Phrase {
	n := countOf(found.counts["identifiable"], yes)
	switch {
	case n == 0:
		return nil
	case len(found.counts["kind"]) > 1: // A system and its data use must not read as two systems.
		return v.Say("pages.records.personal", "n", n)
	case n == found.list.Total:
		return v.Say("pages.records.all_identify", "n", n)
	}
	return v.Say("pages.records.identify", "n", n)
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
	if found.counts, err = v.view.Facets(ctx, q, slices.Concat(facets, []string{"provenance", "kept"})...); err != nil {
		return nil, err
	}
	items, l, err := paginate(v, func(cursor *paging.Cursor, offset, limit int) ([]item, int, error) {
		part := q
		part.Cursor, part.Offset, part.Limit = cursor, offset, limit
		rows, total, err := v.summaries(ctx, part)
		found.Rows = rows // A page takes one call. A file takes many, and keeps no bodies.
		if err == nil && (v.format == "" || v.format == ".atom") {
			err = v.markChanges(ctx, rows)
		}
		items := make([]item, len(rows))
		for i, s := range rows {
			items[i] = v.recordItem(s)
		}
		return items, total, err
	})
	if err != nil {
		return nil, err
	}
	l.columns, l.later, l.items, l.tally = recordColumns, laterRecordColumns, items, v.recordTally(q)
	copies := countOf(found.counts["provenance"], string(declaration.ImportedByOthers)) > 0
	if !copies && !v.query.Has("organisation") { // Each record is then about its city, which is a facet already.
		delete(found.counts, "organisation")
	}
	found.list, found.Facets = l, v.facetsAmong(l.Total, found.counts, facets...)
	if err := v.addListNotes(ctx, found); err != nil {
		return nil, err
	}
	if l.Meant, err = v.didYouMean(ctx, q, l.Total); err != nil {
		return nil, err
	}
	if l.Total > 1 {
		f := facet{Name: v.Say("pages.order")}
		for _, name := range []string{"best", "newest", "kept", "name"} {
			if name == "kept" && q.Order != index.KeptLongest && sumOf(found.counts["kept"]) == countOf(found.counts["kept"], notSaid)+countOf(found.counts["kept"], index.InWords) {
				continue
			}
			f.Shown = append(f.Shown, choice{link: link{v.Say("pages.order." + name), v.Here("order", name, "page", "")}, Chosen: orders[name] == q.Order})
		}
		found.Facets = append(found.Facets, f)
	}
	return found, nil
}

// addListNotes says how to read the filters in force, on the page and on its chart.
func (v *visit) addListNotes(ctx context.Context, found *results) error {
	note := func(c caveat) {
		found.Notes = append(found.Notes, c)
		found.list.tally.note = join(" ", found.list.tally.note, c.Text)
	}
	if v.query.Has("mentions") {
		note(caveat{Text: v.Say("mentions.note")})
	}
	if v.isChosen("assessed", notSaid) {
		note(caveat{Text: v.Say("organisations.assessed.note")})
	}
	if v.query.Has("organisation_kind") {
		found.list.tally.note = join(" ", found.list.tally.note, v.Say("organisations.kinds")) // A chart may not show the names.
	}
	unnamed, err := v.unnamedValues(ctx, found.list.Total)
	for _, c := range unnamed {
		note(c)
	}
	if err != nil || v.route.pattern != "/records" {
		return err
	}
	// A held difference may be why a record is missing, so the notice does not depend on the rows.
	held, err := v.heldFor(ctx, v.query)
	found.Notes = slices.Concat(v.searchedRecord(ctx), found.Notes, held)
	return err
}

// openFilters take any text, so a mistyped value can't be refused.
var openFilters = []string{"vendor", "party", "accountable", "register", "tech", "capability", "category", "country"}

// unnamedValues says which values of the address no record has at all, whatever the other filters.
func (v *visit) unnamedValues(ctx context.Context, total int) (out []caveat, err error) {
	for _, name := range openFilters {
		if total > 0 && len(v.query[name]) == 1 {
			continue
		}
		for _, value := range first(v.query[name], shownValues) {
			counts, err := v.view.Facets(ctx, index.Query{Filter: filter{name: {value}}}, "kind")
			if err != nil {
				return nil, err
			}
			if len(counts["kind"]) == 0 {
				text := v.Say("organisations.nothing.value", "value", v.Quote(v.facetValue(name, value)), "filter", v.Quote(v.facetName(name)))
				out = append(out, caveat{Text: text})
			}
		}
	}
	return out, nil
}

// Nothing says why a list of records is empty. That nobody has said a thing follows only from a
// search without filters, in logs that are read in full.
func (v *visit) Nothing() caveat {
	why := caveat{Text: v.Say("pages.nothing.text")}
	if len(v.Filters()) > 0 || len(v.args) > 0 {
		why.Text = v.Say("organisations.nothing.filtered")
	}
	for _, city := range v.members {
		if (member{City: city}).Unread() {
			why.Text = v.Say("organisations.nothing.unread")
		}
	}
	if term := v.Param("watch"); term != "" { // A register's rows declare no technologies, but their texts may name them.
		why.More = link{v.facetName("mentions"), v.Here("watch", "", "mentions", term)}
	}
	return why
}

func (v *visit) summaries(ctx context.Context, q index.Query) ([]*summary, int, error) {
	records, total, err := v.view.Records(ctx, q)
	if err != nil {
		return nil, 0, err
	}
	rows := make([]*summary, len(records))
	for i, r := range records {
		if rows[i], err = v.summarise(ctx, r); err != nil {
			return nil, 0, err
		}
	}
	return rows, total, nil
}

// markChanges gives each row its newest weakening or strengthening. A feed also gets the latest weakenings, because
// a record's next revision replaces its entry.
func (v *visit) markChanges(ctx context.Context, rows []*summary) error {
	for _, s := range rows {
		if s.Revision == 1 && len(s.Body.GetReplaces()) == 0 && !slices.ContainsFunc(s.uses, func(r *index.Record) bool { return r.Revision > 1 }) {
			continue
		}
		c, err := v.mainChange(ctx, s.Key())
		if err != nil {
			return err
		}
		if c != nil && c.Effect != neutral {
			s.Change = c
		}
		if v.format == ".atom" && s.Change != nil {
			if s.weakenings, s.unlisted, err = v.weakenings(ctx, s.Key()); err != nil {
				return err
			}
		}
	}
	return nil
}

var recordColumns = []string{
	"record", "city", "kind", "name", "what", "summary", "identifiable", "kept", "kept_for", "access",
	"revision", "logged_on", "provenance", "in_doubt", "receipt", "holds_from",
}

var laterRecordColumns = []string{"organisation", "status", "assessed", "organisation_id", "organisation_kind", "region", "known_on", "register", "words"}

// statusCell returns the status of a system or a service on the day, or else the state of an
// assessment or a commitment, or the verdict of a finding.
func statusCell(s *summary) string {
	if s.Status.Code != "" && s.Status.Code != notSaid {
		return s.Status.Code
	}
	for _, e := range []protoreflect.Enum{s.Body.GetAssessment().GetState(), s.Body.GetCommitment().GetState(), s.Body.GetFinding().GetVerdict()} {
		if e.Number() != 0 {
			return strings.ToUpper(draft.ShortEnum(e.Descriptor(), e.Number()))
		}
	}
	return ""
}

func (v *visit) recordItem(s *summary) item {
	description := v.description(s.Body)
	title, about := s.Link, []words.Phrase{v.Speaker(s), s.What.Text, description, v.Later(s)}
	for _, q := range first(slices.Concat(s.Kept.Quotes, s.Access.Quotes, s.Identifies.Quotes), shownValues) {
		about = append(about, shorten(q.under(v.Language, ""), sentenceChars))
	}
	if c := s.Change; c != nil && c.from.Record.Leaf == s.Leaf { // A feed's reader sees only titles, and the change is the news.
		title = link{v.Say("pages.pair", "name", v.facetValue("effect", c.Effect), "value", c.Text), c.Href}
	}
	for _, c := range s.weakenings {
		if c.Href != title.Href || c.Text.String() != s.Change.Text.String() {
			about = append(about, v.Say("pages.pair", "name", v.facetValue("effect", c.Effect), "value", c.Text), words.Plain(v.Date(c.Day)))
		}
		about = append(about, c.wordByWord())
	}
	if s.unlisted > 0 {
		about = append(about, v.Say("pages.changes.weakened", "n", s.unlisted+shownWeakenings))
	}
	o := v.organisationWith(s.Organisation)
	return item{
		id: s.Leaf.String(), link: title, updated: s.KnownAt, summary: join(" · ", about...),
		cells: []any{
			s.Key(), s.City, string(s.Subject.Kind), s.Link.Text.String(), s.What.Text.String(), description.String(),
			s.Identifies.Code, s.Kept.Code, s.Kept.Text.String(), s.Access.Code,
			s.Revision, loggedOn(s.Record), string(s.Provenance), s.Member.InDoubt, receiptURL(v, s.Record), s.last.EffectiveOn,
			o.Name, statusCell(s), strings.ToLower(strings.ReplaceAll(s.Assessed.Code, "_", " ")), o.ID, o.Kind, o.Region, s.KnownOn,
			s.Body.GetSource().GetRegister(), wordsCell(s),
		},
	}
}

// Speaker names whose record it is, and who copied it if it comes from another register.
func (v *visit) Speaker(s *summary) words.Phrase {
	if s.Copied {
		return v.Say("pages.copied.by", "name", v.owner(s.Record), "observer", s.Member.Link.Text)
	}
	return s.Member.Link.Text
}

// dayOf returns the day since which a revision is known. For a copy that is the copier's word.
func dayOf(r *index.Record) string { return r.KnownOn }

// loggedOn returns the day of a revision's log time, which proofs rest on.
func loggedOn(r *index.Record) string { return r.LoggedAt.UTC().Format(time.DateOnly) }
