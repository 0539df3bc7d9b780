package desk

import (
	"context"
	"time"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/drafting/interview"
	"github.com/cityproof/cityproof/internal/register/words"
)

// owed is what My desk takes from the register. Its parts are shared between requests, and only taskOf modifies one.
type owed struct {
	of owedOf

	marks    []rulebook.Mark
	rounds   []*index.Round
	others   likeness
	reported []task
	policies askedPolicies
	coming   []rulebook.Coming

	// These are worded once, because a large town has thousands.
	records []published
	tasks   map[taskKey]task // see taskOf
}

// taskKey has all that a task takes from its mark.
type taskKey struct {
	rule, about, dueOn string
	verdict            rulebook.Verdict
}

// taskOf is visit.task. It keeps the tasks that are about a record. The others may depend on the drafts.
func (o *owed) taskOf(v *visit, city *interview.City, m rulebook.Mark) task {
	key := taskKey{m.Rule, m.About, m.DueOn, m.Verdict}
	if t, ok := o.tasks[key]; ok {
		return t
	}

	t := v.task(city, v.desk.book, m)
	if record, _ := m.Record(); record != "" && o.tasks != nil {
		o.tasks[key] = t
	}
	return t
}

// owedOf is all that an owed depends on.
type owedOf struct {
	edition  edition
	day      string
	language *words.Language
}

// readOwed asks the register only if that has changed. Call it after the city's records were read in this
// request. With an error, the result is empty.
func (v *visit) readOwed(city *interview.City) (*owed, error) {
	d := v.desk
	o := &owed{of: owedOf{d.known.edition, city.Now.UTC().Format(time.DateOnly), v.Language}, policies: askedPolicies{}}
	if d.owed != nil && d.owed.of == o.of && v.Offline() == nil {
		return d.owed, nil
	}

	d.owed = nil
	marks, err := v.duties(func(ctx context.Context, view *index.View) (err error) {
		if o.rounds, err = view.Requests(ctx, v.CityID()); err != nil {
			return err
		}
		if o.others, err = likenessOf(ctx, view, v.CityID(), city.Records); err != nil {
			return err
		}
		if o.reported, err = reportTasks(ctx, v, view); err != nil {
			return err
		}
		o.coming, err = rulebook.ComingBooks(ctx, view)
		return err
	}, o.policies.read)
	if err != nil {
		return &owed{}, err
	}

	o.marks = marks
	o.records = v.published(city)
	o.tasks = map[taskKey]task{}
	if d.isWhole {
		d.owed = o
	}
	return o, nil
}
