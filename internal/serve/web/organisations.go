package web

import (
	"context"

	"github.com/cityproof/cityproof/internal/answers/index"
)

type organisationRow struct {
	index.Organisation
	Link link
}

func (v *visit) organisations(ctx context.Context) (*page, error) {
	all, l, err := paginate(v, func(offset, limit int) ([]index.Organisation, int, error) {
		return v.view.Organisations(ctx, offset, limit)
	})
	if err != nil {
		return nil, err
	}
	l.columns = []string{"name", "members", "records"}
	var rows []organisationRow
	for _, o := range all {
		to := v.organisationLink(o.Name)
		rows = append(rows, organisationRow{o, to})
		l.items = append(l.items, item{id: "organisation " + o.Name, link: to, cells: []any{o.Name, o.Cities, o.Records}})
	}
	return &page{
		Template: "organisations", Title: v.Say("pages.organisations.title", "n", l.Total), Lede: v.Say("pages.organisations.lede"),
		List: l, Data: rows,
	}, nil
}
