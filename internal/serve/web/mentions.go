package web

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/vocabulary"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/describe"
	"github.com/cityproof/cityproof/internal/serve/listing"
)

// mentionsAnswer is the answer of records whose text names a technology.
const mentionsAnswer = "mentions"

// mentionRow is what the records of one organisation say that names one technology.
type mentionRow struct {
	Organisation words.Link
	Technology   words.Phrase
	Quotes       []mentionQuote
	More         words.Link // to all its records, if Quotes lacks some
}

// mentionQuote is the sentence of one record.
type mentionQuote struct {
	index.Mention
	Record words.Link
	About  words.Phrase // its status, and who copied it
}

// wordLists is the lists of one technology.
type wordLists struct {
	Name  words.Phrase
	Lists []vocabulary.WordList
}

func wordListsOf(t *technology) wordLists {
	out := wordLists{Name: words.Capitalised(t.Name)}
	for _, l := range vocabulary.WordLists() {
		if l.Term == t.Term {
			out.Lists = append(out.Lists, l)
		}
	}
	return out
}

// mentionsAddress returns the address of the mentions of a term, by one organisation or by all.
func mentionsAddress(rd *describe.Reader, term, organisation string) string {
	params := []string{"term", term, "answer", asInDatabase(mentionsAnswer)}
	if organisation != "" {
		params = append(params, "organisation", organisation)
	}
	return rd.Link("/who-uses-what", params...)
}

// mentionFinding says how many organisations have records that mention a technology.
func mentionFinding(l *words.Language, t *technology) words.Phrase {
	title := l.Say("mentions.title", "n", t.organisations(), "technology", t.Name)
	unnamed := index.CountOf(t.Mentions, "")
	if unnamed == 0 {
		return title
	}
	if t.organisations() == 0 {
		title = nil
	}
	return words.Join(" ", title, mentionSentence(l, nil, t, unnamed))
}

// mentionSentence says how many records about an organisation mention a technology. The name is nil
// for records that name none.
func mentionSentence(l *words.Language, name words.Phrase, t *technology, records int) words.Phrase {
	if name == nil {
		return l.Say("mentions.sentence.unnamed", "n", records, "technology", t.Name)
	}
	return l.Say("mentions.sentence", "n", records, "name", name, "technology", t.Name)
}

// mentioner returns a link to the organisation of a row. It has no text if the records name none.
func mentioner(rd *describe.Reader, o index.Organisation) words.Link {
	if o.Member {
		return rd.Member(o.ID).Link
	}
	if o.Name == "" {
		return words.Link{}
	}
	return words.Link{Text: words.Own(o.Name, ""), Href: describe.OrganisationAddress(rd, o.ID)}
}

// addMentions adds one part of the mentions to the page.
func (v *visit) addMentions(ctx context.Context, data *whoUsesWhatPage, all []watchRow) (err error) {
	const mostQuotes = 3
	var rows []watchRow
	if rows, data.Part, err = listing.Take(v.part(), all, watchRow.key); err != nil {
		return err
	}
	if len(rows) > 0 && v.query.Has("term") {
		data.Records = v.sameQuery("/records", "term", "", "answer", "", "q", "", "page", "", "mentions", v.Param("term"))
	}
	for _, row := range rows {
		found, err := v.View.Mentions(ctx, row.technology.Term, row.organisation.ID)
		if err != nil {
			return err
		}
		shown := mentionRow{Organisation: mentioner(v.Reader, row.organisation), Technology: words.Capitalised(row.technology.Name)}
		for _, m := range first(found, mostQuotes) {
			q, err := quoteMention(ctx, v.Reader, m)
			if err != nil {
				return err
			}
			shown.Quotes = append(shown.Quotes, q)
		}
		if more := row.records - len(shown.Quotes); more > 0 {
			shown.More = words.Link{Text: v.Say("pages.more", "n", more), Href: v.Link("/records", "mentions", row.technology.Term, "organisation", row.organisation.ID)}
		}
		data.Mentions = append(data.Mentions, shown)
		v.View.Release()
	}
	return nil
}

func quoteMention(ctx context.Context, rd *describe.Reader, m index.Mention) (mentionQuote, error) {
	r, err := rd.View.Record(ctx, m.Key)
	if err != nil {
		return mentionQuote{}, err
	}
	facets, err := rd.View.Answers(ctx, r)
	q := mentionQuote{Mention: m, Record: describe.RecordLink(rd, r)}
	for _, status := range facets["status"] {
		q.About = describe.FacetValue(rd, "status", status)
	}
	if m.Copied {
		q.About = words.Join(" · ", q.About, rd.Say("mentions.copied", "observer", rd.CityName(m.City)))
	}
	return q, err
}

// mentionItem returns a row of mentions, with the sentence of its first record. The columns city
// and name are the member whose log has that record.
func (v *visit) mentionItem(ctx context.Context, row watchRow) (listing.Item, error) {
	o, t := row.organisation, row.technology
	found, err := v.View.Mentions(ctx, t.Term, o.ID)
	if err != nil {
		return listing.Item{}, err
	}
	if len(found) == 0 {
		return listing.Item{}, fmt.Errorf("the index counts a mention of %s by %q, but has no sentence", t.Term, o.ID)
	}
	name, m := mentioner(v.Reader, o).Text, found[0]
	it := listing.Item{Link: words.Link{Text: mentionSentence(v.Language, name, t, row.records), Href: mentionsAddress(v.Reader, t.Term, o.ID)}}
	var keys []string
	for _, each := range found {
		keys = append(keys, each.Key)
		if each.KnownAt.After(it.Updated) {
			it.Updated = each.KnownAt
		}
	}
	slices.Sort(keys) // A new revision changes their order, and must not repeat the entry of a feed.
	it.ID = fmt.Sprintln(o.ID, t.Term, row.answer, keys)
	it.Summary = words.Join(" ", v.Quote(words.Own(m.Sentence(), m.Language)), v.Say("mentions.note"))
	it.Cells = []any{
		m.City, v.CityName(m.City).String(), t.Term, asInDatabase(row.answer), strings.Join(keys, " "), v.Members[m.City].InDoubt,
		name.String(), o.ID, o.Kind, o.Region, m.Copied, m.Words, m.Sentence(),
	}
	return it, nil
}
