package monitor

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"golang.org/x/time/rate"

	"github.com/cityproof/cityproof/internal/audit/watch"
)

// Summary is the kind of a message that stands for several events. Only a chat gets one.
const Summary watch.Kind = "summary"

// NewChatBudget returns how many messages a chat may get that are no alarms: ten at once, and then one
// in ten minutes. Teams posts 25 in five minutes and ntfy.sh takes 250 a day, so both keep room for alarms.
func NewChatBudget() *rate.Limiter { return rate.NewLimiter(rate.Every(10*time.Minute), 10) }

// DeliverToChat is like Deliver, but sums up in one message what the budget has no room for.
func (f *Folder) DeliverToChat(ctx context.Context, c Channel, budget *rate.Limiter, now time.Time) error {
	var alarms, notable, routine []*waiting
	for _, w := range f.state.Waiting {
		switch _, waits := w.Tries[c.Name]; {
		case !waits:
		case w.Event.IsUrgent():
			alarms = append(alarms, w)
		case w.Event.IsRoutine():
			routine = append(routine, w)
		default:
			notable = append(notable, w)
		}
	}
	singly, together := alarms, slices.Concat(notable, routine)
	switch room := int(budget.TokensAt(now)); {
	case c.OnlyUrgent || room < 1:
		together = nil
	case len(together) <= room:
		singly, together = f.state.Waiting, nil
	case len(notable) < room:
		singly, together = slices.Concat(alarms, notable), routine
	}
	send := c.Send
	c.Send = func(ctx context.Context, e watch.Event) error {
		err := send(ctx, e)
		if err == nil && !e.IsUrgent() {
			budget.AllowN(now, 1)
		}
		return err
	}
	if err := f.deliver(ctx, singly, c); err != nil || len(together) == 0 {
		return err
	}
	if err := c.Try(ctx, summaryOf(together)); err != nil {
		return err
	}
	for _, w := range together {
		delete(w.Tries, c.Name)
	}
	return f.store()
}

// summaryOf counts events by kind, and names as many of the first as any chat shows.
func summaryOf(all []*waiting) watch.Event {
	first := all[0].Event
	site, _, _ := strings.Cut(first.URL, "/records/")
	site, _, _ = strings.Cut(site, "/cities/")
	out := watch.Event{Kind: Summary, Time: first.Time, ID: first.ID, City: first.City, CityName: first.CityName}
	if site != "" {
		out.URL = strings.TrimSuffix(site, "/") + "/changes"
	}
	counts := map[watch.Kind]int{}
	for _, w := range all {
		counts[w.Event.Kind]++
		if w.Event.City != first.City {
			out.City, out.CityName = "", ""
		}
	}
	var kinds, names []string
	for _, kind := range slices.Backward(watch.Kinds()) {
		if counts[kind] > 0 {
			kinds = append(kinds, fmt.Sprint(counts[kind], " ", kind))
		}
	}
	room := 1000 // bytes
	for _, w := range all {
		name := nameOf(w.Event, out.City == "")
		if room -= len(name) + len("; "); room < 0 {
			names = append(names, fmt.Sprintf("and %d more, which the monitor's output has", len(all)-len(names)))
			break
		}
		names = append(names, name)
	}
	out.Text = fmt.Sprintf("%d events (%s): %s", len(all), strings.Join(kinds, ", "), strings.Join(names, "; "))
	if first.Pilot != "" {
		out.Text += " (" + first.Pilot + ")"
	}
	return out
}

func nameOf(e watch.Event, withCity bool) string {
	name := fmt.Sprintf("%s %.60q", e.Subject, e.Title)
	if e.Title == "" {
		name = cmp.Or(e.Subject, fmt.Sprintf("%.200s", e.Text))
	}
	if !e.IsRoutine() {
		name = strings.ToUpper(string(e.Kind)) + " " + name
	}
	if withCity {
		name = cmp.Or(e.CityName, e.City) + ", " + name
	}
	return name
}
