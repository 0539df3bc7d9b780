package desk

import (
	"context"
	"errors"
	"net/http"
	"slices"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/desk/frame"
	"github.com/cityproof/cityproof/internal/drafting/update"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/office/erasure"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
)

// columnPage is the data of templates/erasecolumn.html.
type columnPage struct {
	erasureForm
	// Plan says what the order does. It is nil if no public version has the column.
	Plan words.Phrase
	// Staying has the values and notices that stay public, and Strays the records of no table that have the column.
	Staying []stayingValue
	Strays  []words.Phrase

	// IsDone says that her order has ended. Files then lists those of her folder that still have an erased version.
	IsDone bool
	Files  []string
}

type stayingValue struct {
	Record words.Phrase
	Value  string
}

// takeColumnBack shows and signs the order that takes a column out of all records of its table.
func takeColumnBack(v *visit) error {
	about := "column/" + v.R.PathValue("id")
	p := &columnPage{erasureForm: newErasureForm(&order{visit: v, verb: "erase", page: "erasecolumn", title: "order.column", Subject: about}, about)}
	if p.isUnfinished() {
		return p.finishErasure()
	}

	column, found, err := findColumn(v, *p.act, p.marks())
	if err != nil {
		return err
	}
	p.Name = words.Join(" · ", words.Own(column.Table, ""), words.Own(column.Head, ""))
	p.showUnsearched(found)
	p.Staying = stayingOf(v.Numbered, found)
	for _, subject := range column.Strays() {
		p.Strays = append(p.Strays, v.Numbered(subject))
	}

	if found.Chosen == nil {
		result := resultOfErasure(v.desk, about)
		p.IsDone = !p.Unsearched && slices.ContainsFunc(found.Revisions, func(r *erasure.Revision) bool { return r.Ordered != nil })
		p.Files, _ = result.traces.Search(v.desk.folder())
		return v.show(http.StatusOK, "erasecolumn", v.Say("order.column"), p)
	}

	p.Plan = found.SayColumn(v.Language)
	plan, err := erasure.Plan(found, p.typedOrder(found, true), v.desk.opts.Now())
	if repeat, ok := errors.AsType[*erasure.RepeatError](err); ok {
		return p.carryOut(p, append(p.unanswered(), p.sayRepeat(repeat)), nil)
	}
	if err != nil {
		return err
	}
	p.showCosts(found, plan)
	resultOfErasure(v.desk, about).traces = plan.Traces
	return p.carryOut(p, p.unanswered(), plan.Drafts)
}

// findColumn searches the log for the column of an act. It reads the folder's copies of the cards, which it
// refreshes first if it has the key.
func findColumn(v *visit, act office.ErasureAct, marks erasure.Marks) (column *update.Column, found *erasure.Found, _ error) {
	ctx, cancel := context.WithTimeout(v.R.Context(), searchPatience)
	defer cancel()
	if isLocked, err := v.desk.locked(); err == nil && (!isLocked || v.R.PostForm.Has("seal")) {
		_ = v.inOffice(ctx, func(o *office.Office) error { // Signing reports what is wrong.
			_, err := o.Tables(ctx)
			return err
		})
	}

	cards, err := v.desk.folder().Tables(v.CityID())
	if err != nil {
		return nil, nil, err
	}
	table, header := act.ColumnAmong(cards)
	if header == "" {
		return nil, nil, frame.ErrNotFound
	}

	err = v.read(ctx, func(node *client.Client) (err error) {
		reader := &office.Office{Node: node, Home: v.desk.folder()}
		if column, err = reader.Column(ctx, table, header); err != nil {
			return v.desk.hinted(err)
		}
		found, err = erasure.FindColumn(ctx, node, erasure.ColumnQuery{Column: column, Workspace: v.desk.opts.Workspace, Now: v.desk.opts.Now(), Marks: marks})
		return err
	})
	return column, found, err
}

func stayingOf(numbered func(subject string) words.Phrase, found *erasure.Found) (all []stayingValue) {
	for _, s := range found.Staying {
		all = append(all, stayingValue{numbered(s.Subject.String()), s.Value})
	}
	for _, q := range found.Quotes {
		all = append(all, stayingValue{numbered(q.Statement.Subject.String()), q.Words})
	}
	return all
}

// columnOffer leads to the order about one column.
type columnOffer struct {
	Header  words.Phrase
	Address string
}

// offerColumns returns the offers for some columns of a table. linkTo is frame.Visit.Link.
func offerColumns(linkTo func(page string, query ...string) string, table string, headers []string) (all []columnOffer) {
	for _, header := range headers {
		all = append(all, columnOffer{words.Own(header, ""), linkTo("/erase/" + office.ColumnAct("", table, header).About)})
	}
	return all
}

// offerColumnsOf returns the offers for the columns of which a record's versions have cells.
func offerColumnsOf(v *visit, found *erasure.Found) (all []columnOffer) {
	var cells []declaration.Cell
	for _, r := range found.Revisions {
		if r.IsOwn && r.IsPublic() {
			cells = append(cells, declaration.Words(r.Body)...)
		}
	}

	cards, _ := v.desk.folder().Tables(v.CityID()) // Bringing a table reports damage.
	for _, card := range cards {
		all = append(all, offerColumns(v.Link, card.Name, card.HeadersOf(found.Named.Statement.Subject.String(), cells))...)
	}
	return all
}
