package web

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/paging"
	"github.com/cityproof/cityproof/internal/register/spelling"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/describe"
	"github.com/cityproof/cityproof/internal/serve/listing"
)

// watchAnswers are the answers of the list, in the order of a file that is sorted by one technology.
var watchAnswers = []string{"uses", "planned_or_paused", mentionsAnswer, "silent", "unknown", "declares_none"}

type whoUsesWhatPage struct {
	*matrix
	Lists         *watchLists // nil if no city has one of the answers that are asked for
	ShowsMentions bool
	Chosen        []words.Link     // the filters in force; each link removes one
	Choices       []listing.Choice // the technologies, with the organisations that mention each
	Facets        []facet
	Mentions      []mentionRow
	Part          *listing.List // which of the mentions are shown
	Records       string        // the address of the records that mention the chosen technology
	WordLists     []wordLists
}

// watchRow is one organisation's answer on one technology.
type watchRow struct {
	organisation index.Organisation
	technology   *technology
	answer       string // one of watchAnswers

	city    *matrixRow  // nil for a mention
	cell    *matrixCell // nil for a mention
	records int         // of a mention
}

// isInWords reports whether the row is silent only in a file. Its mentions have a row of their own.
func (r watchRow) isInWords() bool { return r.cell != nil && r.cell.InWords }

func (r watchRow) key() paging.Key {
	return paging.KeyOf(r.organisation.ID + " " + r.technology.Term + " " + r.answer)
}

func (v *visit) checkWatchFilters() error {
	if err := cmp.Or(v.checkFilters(), v.chooseGroup()); err != nil {
		return err
	}
	for i, value := range v.query["answer"] {
		if !slices.Contains(watchAnswers, asInMessages(value)) {
			return v.badValue("answer", value, strings.Split(asInDatabase(strings.Join(watchAnswers, ",")), ",")...)
		}
		v.query["answer"][i] = asInDatabase(value)
	}
	return nil
}

// isWatched reports whether the filters leave the organisation with an id.
func (v *visit) isWatched(id string) bool {
	o := v.OrganisationWith(id)
	return (!v.query.Has("organisation") || slices.Contains(v.query["organisation"], id)) && v.allows("region", o.Region) &&
		v.allows("size", describe.SizeOf(v.Reader, id)) && v.allows("organisation_kind", o.Kind)
}

// watchRows returns the cities' answers and then the mentions, as far as the address asks for them.
func (v *visit) watchRows(m *matrix) (answers, mentions []watchRow) {
	for i := range m.Rows {
		city := &m.Rows[i]
		for j, c := range city.Cells {
			if v.allows("term", c.Technology.Term) && v.allows("answer", asInDatabase(c.Answer)) {
				answers = append(answers, watchRow{v.OrganisationWith(city.ID), c.Technology, c.Answer, city, &city.Cells[j], 0})
			}
		}
	}
	for _, t := range m.Technologies {
		if !v.allows("term", t.Term) || !v.allows("answer", asInDatabase(mentionsAnswer)) {
			continue
		}
		from := len(mentions)
		for _, c := range t.Mentions {
			mentions = append(mentions, watchRow{organisation: v.OrganisationWith(c.Value), technology: t, answer: mentionsAnswer, records: c.N})
		}
		slices.SortFunc(mentions[from:], func(a, b watchRow) int {
			return cmp.Or(spelling.Compare(a.organisation.Name, b.organisation.Name), cmp.Compare(a.organisation.ID, b.organisation.ID))
		})
	}
	isSearched := v.searchedNames()
	isOther := func(r watchRow) bool { return !isSearched(r.organisation.ID) }
	return slices.DeleteFunc(answers, isOther), slices.DeleteFunc(mentions, isOther)
}

func (v *visit) whoUsesWhat(ctx context.Context) (*page, error) {
	if err := v.checkWatchFilters(); err != nil {
		return nil, err
	}
	m, err := matrixOf(ctx, v.Reader, v.isWatched, false)
	if err != nil {
		return nil, err
	}
	chosen := slices.IndexFunc(m.Technologies, func(t *technology) bool { return t.Term == v.Param("term") })
	if chosen >= 0 {
		rank := func(r matrixRow) int { return slices.Index(watchAnswers, r.Cells[chosen].Answer) }
		slices.SortStableFunc(m.Rows, func(a, b matrixRow) int { return rank(a) - rank(b) })
	}
	answers, mentions := v.watchRows(m)
	counted := answers
	if v.format == "" { // Pages and charts don't call a city silent whose words speak. Files keep their rows.
		counted = slices.DeleteFunc(slices.Clone(answers), watchRow.isInWords)
	}
	if v.query.Has("answer") {
		answers = counted
	}
	all := slices.Concat(counted, mentions)
	l, err := v.watchList(ctx, all)
	if err != nil {
		return nil, err
	}
	l.Tally = v.watchTally(all, len(answers) == 0, len(mentions) > 0)
	p := &page{Template: "whouseswhat", List: l}
	p.Title, p.Lede = matrixFinding(v.Language, m, max(chosen, 0))
	data := &whoUsesWhatPage{matrix: m}
	// A list that leaves mentions out must not say that none were found.
	data.ShowsMentions = (m.Mentioned() || len(answers) == 0) && v.allows("answer", asInDatabase(mentionsAnswer))
	if v.query.Has("q") && len(mentions) == 0 {
		data.ShowsMentions = false
	}
	if len(m.Rows) == 0 || slices.Equal(v.query["answer"], []string{asInDatabase(mentionsAnswer)}) {
		subject := m.Technologies[max(chosen, 0)]
		if len(mentions) > 0 { // "No mention of faces" must not stand over the mentions of drones.
			subject = mentions[0].technology
		}
		p.Title, p.Lede = mentionFinding(v.Language, subject), v.Say("mentions.note")
	}
	if v.format != "" {
		return p, nil
	}
	p.Data = data
	v.addWatchChoices(data, all)
	if len(answers) > 0 && v.format == "" {
		if data.Lists, err = watchListsOf(ctx, v.Reader, watchChoiceOf(v)); err != nil {
			return nil, err
		}
	}
	return p, v.addMentions(ctx, data, mentions)
}

// watchChoiceOf returns the parts of the lists that the address asks for.
func watchChoiceOf(v *visit) watchChoice {
	isSearched := v.searchedNames()
	return watchChoice{
		city:   func(id string) bool { return v.isWatched(id) && isSearched(id) },
		term:   func(term string) bool { return v.allows("term", term) },
		answer: func(answer string) bool { return v.allows("answer", asInDatabase(answer)) },
		silent: v.isChosen("answer", "SILENT"),
		names:  len(v.Members),
	}
}

// watchFilters is Filters for the parameters that only this page has.
func (v *visit) watchFilters() (out []words.Link) {
	for _, name := range []string{"term", "answer"} {
		var values []words.Phrase
		for _, value := range v.query[name] {
			if name == "term" {
				values = append(values, describe.FacetValue(v.Reader, "watch", value))
			} else {
				values = append(values, v.answerName(value))
			}
		}
		if values != nil {
			out = append(out, words.Link{Text: words.Join(" / ", values...), Href: v.Here(name, "", "page", "")})
		}
	}
	return out
}

// addWatchChoices adds the links that narrow the list, and those that widen it again.
func (v *visit) addWatchChoices(data *whoUsesWhatPage, all []watchRow) {
	data.Chosen = append(v.watchFilters(), v.Filters()...)
	for _, t := range data.Technologies {
		c := t.Mentioned
		c.Href, c.Chosen = v.Here("term", t.Term, "answer", asInDatabase(mentionsAnswer), "page", ""), slices.Contains(v.query["term"], t.Term)
		data.Choices = append(data.Choices, c)
		if c.Chosen || !v.query.Has("term") {
			data.WordLists = append(data.WordLists, wordListsOf(t))
		}
	}
	counts := map[string][]index.Count{}
	seen := map[string]bool{}
	for _, row := range all {
		o := row.organisation
		for name, value := range map[string]string{"organisation_kind": o.Kind, "region": o.Region} {
			if value == "" || seen[o.ID] {
				continue
			}
			if i := slices.IndexFunc(counts[name], func(c index.Count) bool { return c.Value == value }); i >= 0 {
				counts[name][i].N++
			} else {
				counts[name] = append(counts[name], index.Count{Value: value, N: 1})
			}
		}
		seen[o.ID] = true
	}
	data.Facets = v.facetsAmong(len(seen), counts, "organisation_kind", "region")
}

// watchList returns the rows as a list. A page shows them in tables of its own, so only a file
// gets items.
func (v *visit) watchList(ctx context.Context, all []watchRow) (l *listing.List, err error) {
	var rows []watchRow
	switch v.format {
	case "":
		l = &listing.List{Total: len(all)}
	default:
		if rows, l, err = listing.Take(v.part(), all, watchRow.key); err != nil {
			return nil, err
		}
	}
	l.Columns = []string{"city", "name", "technology", "answer", "records", "in_doubt"}
	l.Later = []string{"organisation", "organisation_id", "organisation_kind", "region", "copied", "words", "sentence", "size", "nothing_found"}
	describe.NoteGroup(v.Reader, l)
	l.Leading = []string{"organisation", "technology", "answer", "sentence"} // "name" may be the observer's.
	for _, row := range rows {
		itemOf := v.answerItem
		if row.cell == nil {
			itemOf = v.mentionItem
		}
		it, err := itemOf(ctx, row)
		if err != nil {
			return nil, err
		}
		it.Cells = append(it.Cells, describe.SizeOf(v.Reader, row.organisation.ID), row.answer == "silent" && !row.isInWords())
		l.Items = append(l.Items, it)
	}
	return l, nil
}

func (v *visit) answerItem(ctx context.Context, row watchRow) (it listing.Item, err error) {
	city, term, keys, o := row.city, row.technology.Term, strings.Join(row.cell.keys, " "), row.organisation
	name := city.Link.Text.String()
	it = listing.Item{
		ID:    fmt.Sprintln(city.ID, term, row.answer, keys),
		Link:  words.Link{Text: row.cell.Sentence, Href: city.Link.Href},
		Rests: listing.Basis{Organisation: city.ID, Records: row.cell.keys},
		Cells: []any{city.ID, name, term, asInDatabase(row.answer), keys, city.InDoubt, name, o.ID, o.Kind, o.Region, false, nil, nil},
	}
	if v.format == ".atom" {
		it.Updated, err = v.View.AnsweredAt(ctx, city.ID, row.cell.keys)
	}
	return it, err
}

// watchTally counts the rows. An organisation has one row for each technology that it mentions, so
// a list of mentions counts their records.
func (v *visit) watchTally(all []watchRow, onlyMentions, hasMentions bool) *listing.Tally {
	value := func(row watchRow, by string) string {
		return map[string]string{listing.ByOrganisation: row.organisation.ID,
			listing.ByRegion: row.organisation.Region, listing.ByStatus: asInDatabase(row.answer)}[by]
	}
	t := listing.RowTally("answers", all, value, listing.ByOrganisation, listing.ByRegion, listing.ByStatus)
	// A bar for a city that denies a use would look like the bar of one that admits it.
	if slices.ContainsFunc(all, func(row watchRow) bool { return row.answer != all[0].answer }) {
		t.Ways = []string{listing.ByStatus}
	}
	if onlyMentions {
		t.Of, t.Ways = "records", []string{listing.ByOrganisation, listing.ByRegion}
		if len(v.query["term"]) != 1 { // A record counts once for each technology that it mentions.
			t.Of = "mentions"
		}
		if v.query.Has("term") {
			t.Records = index.Query{Filter: filter{"mentions": v.query["term"]}}
		}
		t.Count = func(_ context.Context, by string) (counts []index.Count, _ error) {
			for _, row := range all {
				counts = append(counts, index.Count{Value: value(row, by), N: row.records})
			}
			return counts, nil
		}
	}
	t.Status, t.Subject = v.answerName, v.Say("pages.menu.who-uses-what") // The title is of one technology.
	for _, f := range v.watchFilters() {
		t.Subject = words.Join(" · ", t.Subject, f.Text)
	}
	t.Rows = func(by, value string) string {
		if by != listing.ByStatus {
			return ""
		}
		return v.sameQuery(v.path, "answer", value, "page", "", "by", "")
	}
	if hasMentions {
		t.Note = v.Say("mentions.note")
	}
	return t
}

// answerName returns the words for an answer, as the database spells it.
func (v *visit) answerName(answer string) words.Phrase {
	switch id := asInMessages(answer); id {
	case mentionsAnswer:
		return v.Say("mentions.facet")
	case "unknown":
		return v.Say("pages.watch.unknown")
	default:
		return v.Say("pages.watch." + id + ".key")
	}
}

// asInDatabase spells a cell's answer as the view watch does, so that a value from a spreadsheet also works in a query.
func asInDatabase(answer string) string { return strings.ToUpper(strings.ReplaceAll(answer, "_", " ")) }

// asInMessages undoes asInDatabase.
func asInMessages(answer string) string { return strings.ToLower(strings.ReplaceAll(answer, " ", "_")) }
