package web

import (
	"context"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/paging"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
)

// newsRow is a record that came, changed or went.
type newsRow struct {
	link
	About   words.Phrase // whom it is about, what it is, and since when it is known
	Summary words.Phrase
	Lines   []*change
	More    int // changes that Lines leaves out
	InDoubt bool
}

var newsColumns = []string{
	"what", "known_on", "organisation", "name", "kind", "status", "summary", "changes", "effect", "first_reading", "by_reading",
	"record", "revision", "city", "logged_on", "in_doubt", "receipt",
}

// newsList returns the list of the news that match q. For a page it also returns their rows.
func (v *visit) newsList(ctx context.Context, q index.NewsQuery) (shown []newsRow, l *list, err error) {
	var period []string
	if q.Since != "" && !v.query.Has("since") { // The last week with news moves on when more comes.
		period = []string{"since", q.Since, "first_reading", "no"}
	}
	items, l, err := paginate(v, func(cursor *paging.Cursor, offset, limit int) ([]item, int, error) {
		q.Cursor, q.Offset, q.Limit = cursor, offset, limit
		found, total, err := v.view.News(ctx, q)
		items := make([]item, len(found))
		for i, n := range found {
			row := v.newsRow(n)
			items[i] = v.newsItem(n, row)
			if v.format == "" {
				shown = append(shown, row)
			}
		}
		return items, total, err
	}, period...)
	if err != nil {
		return nil, nil, err
	}
	l.columns, l.later, l.items = newsColumns, []string{"register"}, items
	return shown, l, nil
}

func (v *visit) newsRow(n index.News) newsRow {
	r := n.Record
	row := newsRow{link: v.recordLink(r), Lines: v.changesInLines(n.Changes), More: n.More, InDoubt: v.members[r.City].InDoubt}
	about := []words.Phrase{v.owner(r)}
	if r.Provenance == declaration.ImportedByOthers {
		about[0] = v.Say("pages.copied.by", "name", v.owner(r), "observer", v.cityName(r.City))
	}
	if r.Subject.Kind != declaration.Deployment {
		about = append(about, v.facetValue("kind", string(r.Subject.Kind)))
	}
	if n.Status != "" && n.What != index.Gone {
		about = append(about, v.facetValue("status", n.Status))
	}
	if r.ByReading {
		about = append(about, v.Say("observed.read_on", "date", v.Date(r.KnownOn)))
	} else {
		about = append(about, words.Plain(v.Date(r.KnownOn)))
	}
	switch {
	case n.FirstReading:
		about = append(about, v.Say("news.first.mark"))
	case r.Operation == declaration.Reinstate:
		about = append(about, v.Say("news.back"))
	}
	row.About = join(" · ", about...)
	if n.What == index.New {
		row.Summary = v.description(r.Body)
	}
	if len(n.Changes) > 0 && n.Changes[0].Alike > 0 { // The row stands for many records.
		row.link, row.Lines = row.Lines[0].link, nil
	}
	return row
}

func (v *visit) newsItem(n index.News, row newsRow) item {
	r := n.Record
	var sentences []words.Phrase
	for _, c := range row.Lines {
		sentences = append(sentences, v.Sentence(c.Text), c.wordByWord())
	}
	if n.More > 0 {
		sentences = append(sentences, v.Say("news.more", "count", n.More))
	}
	var effect changes.Effect
	if len(n.Changes) > 0 { // What weakens comes first, and then what strengthens.
		effect = n.Changes[0].Effect
	}
	title := v.Say("pages.pair", "name", v.Say("news.what."+string(n.What)), "value", join(" – ", row.Text, v.owner(r)))
	return item{
		id: "news " + r.Leaf.String(), link: link{title, row.Href}, updated: r.KnownAt,
		summary: join(" · ", row.About, row.Summary, join(" ", sentences...)),
		cells: []any{
			string(n.What), r.KnownOn, r.OrganisationName, v.recordName(r).String(), string(r.Subject.Kind), n.Status,
			v.description(r.Body).String(), join(" ", sentences...).String(), string(effect), n.FirstReading, r.ByReading,
			r.Key(), r.Revision, r.City, loggedOn(r), row.InDoubt, receiptURL(v, r),
			r.Body.GetSource().GetRegister(),
		},
	}
}
