package watch

import (
	"slices"

	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/news"
	"github.com/cityproof/cityproof/internal/register/words"
)

// listUpdate has the positions of the events of one update of a table.
type listUpdate struct{ notices, revisions []int }

// updatesIn returns the updates among some events. A notice takes the last event before it of each
// record that it names.
func updatesIn(events []Event) (all []*listUpdate) {
	byStem, last := map[string]*listUpdate{}, map[string]int{}
	for i, e := range events {
		stem := news.UpdateOf(e.entry.Body)
		if stem == "" || e.Revision > 1 {
			if e.entry.Body != nil && e.entry.Statement.Subject.Kind != declaration.Notice {
				last[e.Subject] = i
			}
			continue
		}

		if byStem[stem] == nil {
			byStem[stem] = &listUpdate{}
			all = append(all, byStem[stem])
		}
		u := byStem[stem]
		u.notices = append(u.notices, i)
		for _, subject := range e.entry.Body.GetNotice().GetAbout() {
			if at, ok := last[subject]; ok {
				u.revisions = append(u.revisions, at)
				delete(last, subject)
			}
		}
	}
	return slices.DeleteFunc(all, func(u *listUpdate) bool { return u.revisions == nil })
}

// foldUpdates makes one event of the routine ones of each update, in the place of its first notice.
// Whoever has chosen words, or only new or only changed records, gets an event for each record.
func (c *city) foldUpdates(h *history) {
	folds := c.w.opts.Words == nil && c.w.Wants(Declared) && c.w.Wants(Changed)
	isTold := map[int]bool{}
	for _, u := range updatesIn(c.found) {
		hasRoutine := false
		for _, at := range u.revisions {
			e := c.found[at]
			isTold[at] = folds && e.IsRoutine() && !c.Unread[*e.Index]
			hasRoutine = hasRoutine || isTold[at]
		}
		for _, at := range u.notices {
			isTold[at] = true
		}
		if first := u.notices[0]; hasRoutine {
			c.found[first], isTold[first] = u.event(c.found, c.name(h)), false
		}
	}

	var rest []Event
	for i, e := range c.found {
		if !isTold[i] {
			rest = append(rest, e)
		}
	}
	c.found = rest
}

// event returns the event that stands for the update.
func (u *listUpdate) event(events []Event, city words.Phrase) Event {
	out := events[u.notices[0]]
	update := news.Update{Dated: out.entry.Body.GetNotice().GetOccurredOn()}
	for _, at := range u.revisions {
		update.Add(events[at].entry, events[at].Changes)
	}
	for _, line := range update.Item().Lines(news.ShownLines) {
		out.Texts = slices.Concat(out.Texts, events[u.revisions[line.Lead]].Texts)
	}
	out.Texts = slices.Compact(slices.Sorted(slices.Values(out.Texts)))

	l := words.English()
	title, lines := update.Tell(l, city)
	out.Kind, out.Title = Changed, words.Typed(title.String())
	out.Text = out.Title
	for _, line := range lines {
		out.Text += "; " + words.Typed(line.Phrase(l).String())
	}
	return out
}
