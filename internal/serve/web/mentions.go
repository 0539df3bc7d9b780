package web

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/vocabulary"
	"github.com/cityproof/cityproof/internal/register/words"
)

// mentionsAnswer is the answer of records whose text names a technology.
const mentionsAnswer = "mentions"

// mentionRow is what the records of one organisation say that names one technology.
type mentionRow struct {
	Organisation link
	Technology   words.Phrase
	Quotes       []mentionQuote
	More         link // to all its records, if Quotes lacks some
}

// mentionQuote is the sentence of one record.
type mentionQuote struct {
	index.Mention
	Record link
	About  words.Phrase // its status, and who copied it
}

// wordLists is the lists of one technology.
type wordLists struct {
	Name  words.Phrase
	Lists []vocabulary.WordList
}

func (v *visit) wordLists(t *technology) wordLists {
	out := wordLists{Name: capital(t.Name)}
	for _, l := range vocabulary.WordLists() {
		if l.Term == t.Term {
			out.Lists = append(out.Lists, l)
		}
	}
	return out
}

// mentionsAddress returns the address of the mentions of a term, by one organisation or by all.
func (v *visit) mentionsAddress(term, organisation string) string {
	params := []string{"term", term, "answer", asInDatabase(mentionsAnswer)}
	if organisation != "" {
		params = append(params, "organisation", organisation)
	}
	return v.Link("/who-uses-what", params...)
}

// mentionFinding says how many organisations have records that mention a technology.
func (v *visit) mentionFinding(t *technology) words.Phrase {
	title := v.Say("mentions.title", "n", t.organisations(), "technology", t.Name)
	unnamed := countOf(t.Mentions, "")
	if unnamed == 0 {
		return title
	}
	if t.organisations() == 0 {
		title = nil
	}
	return join(" ", title, v.mentionSentence(nil, t, unnamed))
}

// mentionSentence says how many records about an organisation mention a technology. The name is nil
// for records that name none.
func (v *visit) mentionSentence(name words.Phrase, t *technology, records int) words.Phrase {
	if name == nil {
		return v.Say("mentions.sentence.unnamed", "n", records, "technology", t.Name)
	}
	return v.Say("mentions.sentence", "n", records, "name", name, "technology", t.Name)
}

// mentioner returns a link to the organisation of a row. It has no text if the records name none.
func (v *visit) mentioner(o index.Organisation) link {
	if o.Member {
		return v.member(o.ID).Link
	}
	if o.Name == "" {
		return link{}
	}
	return link{words.Own(o.Name, ""), v.organisationAddress(o.ID)}
}

// addMentions adds one part of the mentions to the page.
func (v *visit) addMentions(ctx context.Context, data *whoUsesWhatPage, all []watchRow) (err error) {
	const mostQuotes = 3
	var rows []watchRow
	if rows, data.Part, err = paginateSlice(v, all, watchRow.key); err != nil {
		return err
	}
	if len(rows) > 0 && v.query.Has("term") {
		data.Records = v.sameQuery("/records", "term", "", "answer", "", "page", "", "mentions", v.Param("term"))
	}
	for _, row := range rows {
		found, err := v.view.Mentions(ctx, row.technology.Term, row.organisation.ID)
		if err != nil {
			return err
		}
		shown := mentionRow{Organisation: v.mentioner(row.organisation), Technology: capital(row.technology.Name)}
		for _, m := range first(found, mostQuotes) {
			q, err := v.mentionQuote(ctx, m)
			if err != nil {
				return err
			}
			shown.Quotes = append(shown.Quotes, q)
		}
		if more := row.records - len(shown.Quotes); more > 0 {
			shown.More = link{v.Say("pages.more", "n", more), v.Link("/records", "mentions", row.technology.Term, "organisation", row.organisation.ID)}
		}
		data.Mentions = append(data.Mentions, shown)
		v.view.Release()
	}
	return nil
}

func (v *visit) mentionQuote(ctx context.Context, m index.Mention) (mentionQuote, error) {
	r, err := v.view.Record(ctx, m.Key)
	if err != nil {
		return mentionQuote{}, err
	}
	facets, err := v.view.Answers(ctx, r)
	q := mentionQuote{Mention: m, Record: v.recordLink(r)}
	for _, status := range facets["status"] {
		q.About = v.facetValue("status", status)
	}
	if m.Copied {
		q.About = join(" · ", q.About, v.Say("mentions.copied", "observer", v.cityName(m.City)))
	}
	return q, err
}

// mentionItem returns a row of mentions, with the sentence of its first record. The columns city
// and name are the member whose log has that record.
func (v *visit) mentionItem(ctx context.Context, row watchRow) (item, error) {
	o, t := row.organisation, row.technology
	found, err := v.view.Mentions(ctx, t.Term, o.ID)
	if err != nil {
		return item{}, err
	}
	if len(found) == 0 {
		return item{}, fmt.Errorf("the index counts a mention of %s by %q, but has no sentence", t.Term, o.ID)
	}
	name, m := v.mentioner(o).Text, found[0]
	it := item{link: link{v.mentionSentence(name, t, row.records), v.mentionsAddress(t.Term, o.ID)}}
	var keys []string
	for _, each := range found {
		keys = append(keys, each.Key)
		if each.KnownAt.After(it.updated) {
			it.updated = each.KnownAt
		}
	}
	slices.Sort(keys) // A new revision changes their order, and must not repeat the entry of a feed.
	it.id = fmt.Sprintln(o.ID, t.Term, row.answer, keys)
	it.summary = join(" ", v.Quote(words.Own(m.Sentence(), m.Language)), v.Say("mentions.note"))
	it.cells = []any{
		m.City, v.cityName(m.City).String(), t.Term, asInDatabase(row.answer), strings.Join(keys, " "), v.members[m.City].InDoubt,
		name.String(), o.ID, o.Kind, o.Region, m.Copied, m.Words, m.Sentence(),
	}
	return it, nil
}
