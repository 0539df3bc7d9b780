package web

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/cityproof/cityproof/internal/answers/paging"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/duties"
	"github.com/cityproof/cityproof/internal/serve/listing"
)

const (
	// JudgingLimit is how long the rules may take for one member on a site that strangers can reach.
	JudgingLimit = 5 * time.Second
	// patience is how long a page about duties waits for the rules, and glance how long one that
	// can do without them does, if nobody has kept them current.
	patience = 3 * time.Second
	glance   = 300 * time.Millisecond
)

// wait returns how long the visit may wait for the judge, or 0 for as long as it takes.
func (v *visit) wait(d time.Duration) time.Duration {
	if v.site.opts.Patient {
		return 0
	}
	return d
}

// reportOf returns the accounts of a day. What the judge has computed is kept, so a reader who is told to come back gets further.
func (v *visit) reportOf(ctx context.Context, day string, d time.Duration, members ...string) (*rulebook.Report, error) {
	for {
		r, err := v.site.judge.Report(ctx, day, v.wait(d), members...) // Others get their turn between two calls.
		if err != nil || !r.Unfinished || d < patience || !v.allowance.extend() {
			return v.usable(r, err)
		}
	}
}

// usable returns a report unless some of its accounts are not computed yet.
func (v *visit) usable(r *rulebook.Report, err error) (*rulebook.Report, error) {
	if err != nil {
		return nil, err
	}
	if v.provisional = v.provisional || r.Stale || r.Unfinished; r.Unfinished {
		return nil, rulebook.ErrBusy
	}
	return r, nil
}

// needReport prepares a page about duties.
func (v *visit) needReport(ctx context.Context) (err error) {
	v.Report, err = v.reportOf(ctx, v.AsOf, patience)
	return err
}

// wantReport prepares a page that can leave the duties out.
func (v *visit) wantReport(ctx context.Context) error { return v.wantReportOn(ctx) }

// wantReportOn is like wantReport for a page that needs only some members' accounts.
func (v *visit) wantReportOn(ctx context.Context, members ...string) (err error) {
	if v.site.opts.Judge != nil && v.AsOf == "" {
		v.Report, err = v.usable(v.site.judge.Kept(ctx, glance, members...))
	} else {
		v.Report, err = v.reportOf(ctx, v.AsOf, glance, members...)
	}
	if errors.Is(err, rulebook.ErrBusy) || errors.Is(err, rulebook.ErrBook) {
		return nil
	}
	return err
}

// Counting says that the page lacks records that are not indexed yet or that the demo has yet to
// publish, or that its duties are missing or older than its records. Otherwise it returns nil.
func (v *visit) Counting() words.Phrase {
	if days := v.site.opts.DaysToPlay; days != nil && days(v.Today) > 0 {
		return words.Join(" ", v.Say("duties.playing", "date", v.Date(v.Today), "count", days(v.Today)), stillCounting(v))
	}
	return stillCounting(v)
}

func stillCounting(v *visit) words.Phrase {
	switch {
	case v.behind:
		return v.Say("duties.behind")
	case !v.provisional || v.Observatory():
		return nil
	case v.Report == nil:
		return v.Say("duties.counting")
	}
	return v.Say("duties.counting.again")
}

// loadMarks prepares a page that shows one member's marks by one rule.
func (v *visit) loadMarks(ctx context.Context, city, rule string) (err error) {
	key := [2]string{city, rule}
	if marks, isKnown := v.site.archivedMarks[key]; isKnown {
		v.marks = slices.Clone(marks)
		return nil
	}

	v.marks, err = v.site.judge.Marks(ctx, v.AsOf, []string{city}, rule, v.wait(patience))
	slices.SortFunc(v.marks, rulebook.ByUrgency)
	if err == nil && v.site.archived {
		v.site.archivedMarks[key] = slices.Clone(v.marks)
	}
	return err
}

// dutyList returns a part of some marks. For a page it also returns their duties.
func dutyList(ctx context.Context, rv *duties.Review, part listing.Part, marks []rulebook.Mark) (rows []*duties.Duty, _ *listing.List, _ error) {
	all := listing.InMemory(marks, func(m rulebook.Mark) paging.Key { return paging.KeyOf(m.Key()) })
	items, l, err := listing.Rows(part, listing.Told(all, func(some []rulebook.Mark) (items []listing.Item, err error) {
		rows, err = duties.Describe(ctx, rv, some) // A page takes one call.
		for _, d := range rows {
			items = append(items, duties.Item(rv.Reader, d))
		}
		return items, err
	}))
	if err != nil {
		return nil, nil, err
	}
	l.Columns, l.Later, l.Dated, l.Items = duties.Columns, duties.LaterColumns, true, items
	return rows, l, nil
}

// Unjudged names the members on this page of which nothing is known.
func (v *visit) Unjudged() words.Phrase { return duties.Unjudged(v.Review, v.query["city"]) }
