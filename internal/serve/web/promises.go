package web

import (
	"context"
	"slices"

	"github.com/cityproof/cityproof/internal/serve/describe"
	"github.com/cityproof/cityproof/internal/serve/duties"
	"github.com/cityproof/cityproof/internal/serve/listing"
)

// promisesPage is the data of templates/promises.html.
type promisesPage struct {
	Rows, Further []*duties.AskRow
	Own           *duties.CityAsks // takes the place of the rows on a lone city's site
	HasDates      bool
	HasOverdue    bool
}

// askPage is the data of templates/ask.html.
type askPage struct {
	*duties.AskRow
	Shown []*duties.Answer
}

func showPromises(v *visit, ctx context.Context) (*page, error) {
	if err := v.chooseGroup(); err != nil {
		return nil, err
	}
	if len(v.query["ask"]) > 1 {
		return nil, v.badRequest("search.error.several", "name", "ask")
	}
	members := duties.AskedMembers(v.Reader)
	asks, err := duties.AsksOf(ctx, v.Review, members)
	if err != nil {
		return nil, err
	}
	var p *page
	switch i := slices.IndexFunc(asks, func(a *duties.Ask) bool { return a.ID == v.Param("ask") }); {
	case i >= 0:
		p, err = askPageOf(ctx, v.Reader, asks[i], v.takeMembers)
	case v.query.Has("ask"):
		return nil, v.notFound("promises.error.ask")
	case v.query.Has("q") || v.query.Has("page"):
		return nil, v.badRequest("promises.error.part")
	default:
		p, err = promisesPageOf(ctx, v.Review, members, asks)
	}
	if err != nil {
		return nil, err
	}
	describe.NoteGroup(v.Reader, p.List)
	p.Title = v.inGroupTitle(p.Title)
	return p, nil
}

// promisesPageOf has a row for each thing that some members were asked.
func promisesPageOf(ctx context.Context, rv *duties.Review, members []describe.Member, asks []*duties.Ask) (*page, error) {
	data := &promisesPage{}
	p := &page{Template: "promises", Lede: rv.Say("promises.lede"), List: duties.AskList(rv.Reader, asks), Data: data}
	for _, a := range rv.Report.Accounts {
		data.HasDates, data.HasOverdue = data.HasDates || len(a.Duties) > 0, data.HasOverdue || a.Overdue > 0
	}
	if rv.Lone() && len(members) <= 1 {
		var err error
		p.Title, p.Lede = rv.Say("duties.title.all", "n", len(asks)), rv.Unscored()
		data.Own, err = duties.CityAsksOf(ctx, rv.Reader, asks)
		return p, err
	}
	for _, a := range asks {
		row := duties.AskRowOf(rv.Reader, a, len(members))
		if a.IsFurther {
			data.Further = append(data.Further, row)
			continue
		}
		if err := row.AddNames(ctx, rv.Reader); err != nil {
			return nil, err
		}
		data.Rows = append(data.Rows, row)
	}
	p.Title = rv.Say("promises.title", "n", len(data.Rows), "cities", rv.Say("promises.cities", "n", len(members)))
	if len(members) == 1 {
		p.Title = rv.Say("promises.title.of", "n", len(data.Rows), "city", members[0].Link.Text)
	}
	return p, nil
}

// askPageOf lists the answers to one ask. take narrows a list to the part that the reader wants.
func askPageOf(ctx context.Context, rd *describe.Reader, ask *duties.Ask, take func(*listing.List) (map[string]bool, error)) (*page, error) {
	slices.SortStableFunc(ask.Answers, func(a, b *duties.Answer) int {
		return slices.Index(duties.States(), a.State) - slices.Index(duties.States(), b.State)
	})
	data := askPage{AskRow: duties.AskRowOf(rd, ask, len(ask.Answers))}
	l := duties.AnswerList(rd, ask)
	isShown, err := take(l)
	if err != nil {
		return nil, err
	}
	part := *ask
	part.Answers = slices.DeleteFunc(slices.Clone(ask.Answers), func(x *duties.Answer) bool { return !isShown[x.Member.ID] })
	if err := ask.AddEvidence(ctx, rd, part.Answers); err != nil {
		return nil, err
	}
	data.Shown, l.Items = part.Answers, duties.AnswerList(rd, &part).Items
	return &page{Template: "ask", Title: ask.Text, Lede: ask.What, List: l, Data: data}, nil
}
