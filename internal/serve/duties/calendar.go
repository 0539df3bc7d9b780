package duties

import (
	"context"

	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/serve/describe"
	"github.com/cityproof/cityproof/internal/serve/listing"
)

// NumberEvents sets the Sequence of a list's events, from the entries that their days rest on. The
// id of an event is the key of a duty's mark, or that of a commitment.
func NumberEvents(ctx context.Context, rv *Review, l *listing.List) error {
	marks := map[string]rulebook.Mark{}
	if rv.Report != nil {
		for _, a := range rv.Report.Accounts {
			for _, m := range a.Duties {
				marks[m.Key()] = m
			}
		}
	}
	return l.Amend(func(items []listing.Item) error { return numberEvents(ctx, rv, marks, items) })
}

func numberEvents(ctx context.Context, rv *Review, marks map[string]rulebook.Mark, items []listing.Item) error {
	for _, it := range items {
		if it.Event == nil {
			continue
		}
		m := marks[it.Event.ID]
		if describe.IsRecordKey(it.Event.ID) {
			rv.View.Release()
			r, err := rv.View.Record(ctx, it.Event.ID)
			if err != nil {
				return err
			}
			m = rulebook.Mark{City: r.City, Because: []int64{r.ID}}
		}
		edition, err := rv.View.Edition(ctx, m.City, m.Because)
		if err != nil {
			return err
		}
		it.Event.Sequence = edition
	}
	return nil
}
