package web

import (
	"context"

	"github.com/cityproof/cityproof/internal/answers/commitment"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/describe"
	"github.com/cityproof/cityproof/internal/serve/duties"
	"github.com/cityproof/cityproof/internal/serve/listing"
)

const askedPattern = "/cities/*/asked"

// Numbers of records that the tab lists.
const (
	askedPromises = 10
	askedFindings = 5
)

// askedPage is the data of templates/asked.html, a city's second tab.
type askedPage struct {
	Member    describe.Member
	Tabs      []listing.Choice
	Departure words.Phrase
	Unjudged  words.Phrase
	*duties.CityAsks
	HasDates bool

	Promises    []commitmentRow
	AllPromises int
	Findings    []*duties.Finding
	AllFindings int
	Rank        *duties.SignedRank
	Conduct     []duties.ConductLink
}

func showAsked(v *visit, ctx context.Context) (*page, error) {
	if err := v.checkCities(v.args[0]); err != nil {
		return nil, err
	}
	return askedPageOf(ctx, v.Review, v.args[0], v.site.opts.Attachments)
}

// askedPageOf returns what the member with an id owes, has promised, and was found to have done.
func askedPageOf(ctx context.Context, rv *duties.Review, id string, files duties.Attachments) (*page, error) {
	data := &askedPage{
		Member: rv.Member(id), Tabs: cityTabs(rv.Reader, id, "asked"),
		Departure: describe.Departure(rv.Reader, id), Unjudged: duties.Unjudged(rv, []string{id}),
	}
	asks, err := duties.AsksOf(ctx, rv, []describe.Member{data.Member})
	if err != nil {
		return nil, err
	}
	if data.CityAsks, err = duties.CityAsksOf(ctx, rv.Reader, asks); err != nil {
		return nil, err
	}
	if a := rv.Report.Account(id); a != nil && a.Judged() && !rv.Observatory() {
		data.HasDates, data.Conduct = len(a.Duties) > 0, duties.ConductOf(rv, a)
	}
	if err := addOwnPromises(ctx, rv, data); err != nil {
		return nil, err
	}
	if err := addFindings(ctx, rv, data); err != nil {
		return nil, err
	}
	signed, err := duties.FindSigned(ctx, rv.View, "", files)
	if err != nil {
		return nil, err
	}
	data.Rank = signed.RankOf(rv.Reader, id)
	return &page{
		Template: "asked", Title: rv.Say("promises.asked", "city", data.Member.Link.Text), Lede: rv.Unscored(),
		List: duties.AnswerList(rv.Reader, asks...), Data: data,
	}, nil
}

func addOwnPromises(ctx context.Context, rv *duties.Review, data *askedPage) error {
	all, err := commitment.List(ctx, rv.View, rv.Report, commitment.Query{Cities: []string{data.Member.ID}})
	if err != nil {
		return err
	}
	data.AllPromises = len(all)
	data.Promises, err = commitmentRows(ctx, rv, first(all, askedPromises))
	return err
}

func addFindings(ctx context.Context, rv *duties.Review, data *askedPage) error {
	records, total, err := rv.View.Findings(ctx, index.FindingQuery{About: data.Member.ID, Limit: askedFindings})
	if err != nil {
		return err
	}
	data.AllFindings = total
	for _, r := range records {
		found, err := duties.FindingOf(ctx, rv, r)
		if err != nil {
			return err
		}
		data.Findings = append(data.Findings, found)
	}
	return nil
}
