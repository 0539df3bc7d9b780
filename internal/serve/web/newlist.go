package web

import (
	"context"
	"errors"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/paging"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/news"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/describe"
	"github.com/cityproof/cityproof/internal/serve/listing"
)

// newsRow is a record that came, changed or went.
type newsRow struct {
	words.Link
	About   words.Phrase // whom it is about, what it is, and since when it is known
	Summary words.Phrase
	Lines   []*describe.Change
	More    int // changes that Lines leaves out
	Counted int // other such changes, which tell too little for a line
	InDoubt bool
	Update  *describe.Update  // if it stands for one; all else is then empty
	Erasure *describe.Erasure // likewise
}

var newsColumns = []string{
	"what", "known_on", "organisation", "name", "kind", "status", "summary", "changes", "effect", "first_reading", "by_reading",
	"record", "revision", "city", "logged_on", "in_doubt", "receipt",
}

// newsList returns the list of the news that match q. For a page it also returns their rows.
func (v *visit) newsList(ctx context.Context, q index.NewsQuery) (shown []newsRow, l *listing.List, err error) {
	var period []string
	if q.Since != "" && !v.query.Has("since") { // The last week with news moves on when more comes.
		period = []string{"since", q.Since, "first_reading", "no"}
	}
	return newsPart(ctx, v.Reader, v.part(), q, period)
}

// newsPart is the work of newsList. period holds the parameters that the link to the next part must keep.
func newsPart(ctx context.Context, rd *describe.Reader, part listing.Part, q index.NewsQuery, period []string) (shown []newsRow, l *listing.List, err error) {
	items, l, err := listing.Rows(part, func(cursor *paging.Cursor, offset, limit int) ([]listing.Item, int, error) {
		q.Cursor, q.Offset, q.Limit = cursor, offset, limit
		found, total, err := rd.View.News(ctx, q)
		items := make([]listing.Item, len(found))
		for i, n := range found {
			var row newsRow
			if n.Erasure != nil {
				row.Erasure = describe.ErasureOf(rd, n.Erasure)
				items[i] = erasureItem(rd, n.Erasure)
			} else if n.Update != nil {
				row.Update = describe.UpdateOf(rd, n.Update)
				items[i] = listing.Item{
					ID: "news " + n.Update.Notice.Leaf.String(), Link: row.Update.Link, Updated: n.Update.Notice.KnownAt, Summary: row.Update.Summary(rd.Language),
				}
			} else {
				counted := 0
				if part.Format == "" && q.Update != "" {
					n.Changes, counted = withoutCounted(n.Changes, n.Record)
				}
				row = newsRowOf(rd, part, n)
				row.Counted = counted
				items[i] = newsItem(rd, part, n, row)
			}
			if part.Format == "" {
				shown = append(shown, row)
			}
		}
		return items, total, err
	}, period...)
	if err != nil {
		return nil, nil, err
	}
	l.Columns, l.Later, l.Items = newsColumns, []string{"register", "description"}, items
	return shown, l, nil
}

// erasureItem returns the entry of a feed for an erasure. It keeps its id while the erasure grows.
func erasureItem(rd *describe.Reader, e *index.Erasure) listing.Item {
	told := describe.ErasureOf(rd, e)
	return listing.Item{ID: "news " + e.Notice.Leaf.String(), Link: told.Link, Updated: e.GrewAt, Summary: told.Summary()}
}

// foldErasureNotices puts one entry in place of the notices of each erasure. notices has their keys, by the ids of their items.
func foldErasureNotices(ctx context.Context, rd *describe.Reader, items []listing.Item, notices map[string]string) (folded []listing.Item, _ error) {
	isTold := map[int64]bool{}
	for _, item := range items {
		if notices[item.ID] == "" {
			folded = append(folded, item)
			continue
		}

		e, err := rd.View.Erasure(ctx, notices[item.ID])
		switch {
		case errors.Is(err, index.ErrNotFound): // The row is a later revision of the notice.
			folded = append(folded, item)
		case err != nil:
			return nil, err
		case !isTold[e.Notice.ID]:
			isTold[e.Notice.ID] = true
			folded = append(folded, erasureItem(rd, e))
		}
	}
	return folded, nil
}

// withoutCounted returns the changes of a revision that deserve a line, and the number of the others.
func withoutCounted(all []index.Change, r *index.Record) (told []index.Change, counted int) {
	isWatched := news.IsWatched(r.Body)
	for _, c := range all {
		if c.Alike > 0 || c.Completes || news.RankIn(c.Change, isWatched) != news.Counted {
			told = append(told, c)
		}
	}
	return told, len(all) - len(told)
}

func newsRowOf(rd *describe.Reader, part listing.Part, n index.News) newsRow {
	r := n.Record
	row := newsRow{Link: describe.RecordLink(rd, r), Lines: describe.FoldedLines(rd, n.Changes), More: n.More, InDoubt: rd.Members[r.City].InDoubt}
	about := []words.Phrase{describe.Owner(rd, r)}
	if r.Provenance == declaration.ImportedByOthers {
		about[0] = rd.Say("pages.copied.by", "name", describe.OwnerLabel(rd, r), "observer", rd.CityName(r.City))
	} else if office := news.OfficeOf(r.Body, about[0]); office != nil {
		about = append(about, office)
	}
	if r.Subject.Kind != declaration.Deployment {
		about = append(about, describe.FacetValue(rd, "kind", string(r.Subject.Kind)))
	}
	if n.Status != "" && n.What != index.Gone {
		about = append(about, describe.FacetValue(rd, "status", n.Status))
	}
	switch {
	case r.ByReading:
		about = append(about, rd.Say("observed.read_on", "date", rd.Date(r.KnownOn)))
	case n.What == index.Imported:
		about = append(about, rd.Say("news.import.on", "date", rd.Date(r.KnownOn)))
	default:
		about = append(about, words.Plain(rd.Date(r.KnownOn)))
	}
	switch {
	case n.FirstReading:
		about = append(about, rd.Say("news.first.mark"))
	case r.Operation == declaration.Reinstate:
		about = append(about, rd.Say("news.back"))
	}
	row.About = words.Join(" · ", about...)
	if n.What == index.New || n.What == index.Imported {
		row.Summary = describe.OwnSummary(rd.Language, r.Body)
	}
	if len(n.Changes) > 0 && n.Changes[0].Alike > 0 { // The row stands for many records.
		row.Link, row.Lines = row.Lines[0].Link, nil
	}
	if n.Imported > 0 { // It stands for all that a city has imported on one day.
		row.About, row.Summary = rd.Say("news.import.on", "date", rd.Date(n.ImportedOn)), rd.Say("news.import.text", "name", row.Text)
		row.Text = rd.Say("news.import", "name", rd.CityName(r.City), "count", n.Imported)
		row.Href = rd.Link("/new", "city", r.City, "since", n.ImportedOn, "until", n.ImportedOn, "what", string(index.Imported))
		if part.Format == "" { // A page keeps its other filters.
			row.Href = part.Link("city", r.City, "since", n.ImportedOn, "until", n.ImportedOn, "what", string(index.Imported), "page", "", "seen", "")
		}
	}
	return row
}

func newsItem(rd *describe.Reader, part listing.Part, n index.News, row newsRow) listing.Item {
	r := n.Record
	var sentences []words.Phrase
	for _, c := range row.Lines {
		sentences = append(sentences, rd.Sentence(c.Text), c.WordByWord())
	}
	if n.More > 0 {
		sentences = append(sentences, rd.Say("news.more", "count", n.More))
	}
	var effect changes.Effect
	if len(n.Changes) > 0 { // What weakens comes first, and then what strengthens.
		effect = n.Changes[0].Effect
	}
	title := rd.Say("pages.pair", "name", rd.Say("news.what."+string(n.What)), "value", words.Join(" – ", row.Text, describe.OwnerLabel(rd, r)))
	description := ""
	if part.Format != "" {
		description = describe.WholeDescription(r.Body)
	}
	if n.Imported > 0 {
		title = row.Text
	}
	return listing.Item{
		ID: "news " + r.Leaf.String(), Link: words.Link{Text: title, Href: row.Href}, Updated: r.KnownAt,
		Summary: words.Join(" · ", row.About, row.Summary, words.Join(" ", sentences...)),
		Cells: []any{
			string(n.What), r.KnownOn, r.OrganisationName, describe.RecordName(rd.Language, r).String(), string(r.Subject.Kind), n.Status,
			describe.OwnSummary(rd.Language, r.Body).String(), words.Join(" ", sentences...).String(), string(effect), n.FirstReading, r.ByReading,
			r.Key(), r.Revision, r.City, describe.LoggedOn(r), row.InDoubt, part.Absolute(describe.ReceiptAddress(rd, r)),
			r.Body.GetSource().GetRegister(), description,
		},
	}
}
