package condition

import (
	"context"
	"log/slog"
	"slices"
	"time"

	"github.com/cityproof/cityproof/internal/node/growing"
	"github.com/cityproof/cityproof/internal/node/wake"
)

// poll is how often the sources are asked.
const poll = 2 * time.Second

// List is that of one node. Its zero value takes sources.
type List struct {
	sources growing.List[Source]
}

// Options say where a list tells its news.
type Options struct {
	Alarm  func(subject, text string)
	Now    func() time.Time
	Logger *slog.Logger
}

// Watch adds a source, before Run or while it runs.
func (l *List) Watch(s Source) { l.sources.Add(s) }

// Look asks all sources once, and returns what they say. It is for tests of a source.
func Look(sources ...Source) (found []Condition, notes []string) {
	r := ask(sources)
	return r.found, r.notes
}

func ask(sources []Source) *Report {
	r := &Report{}
	for _, source := range sources {
		source(r)
	}
	return r
}

// Run keeps the list until ctx ends.
func (l *List) Run(ctx context.Context, opts Options) {
	since, told := map[Condition]time.Time{}, map[Condition]bool{}
	for ; ctx.Err() == nil; wake.Wait(ctx, poll, nil) {
		r, now := ask(l.sources.All()), opts.Now()
		holding := map[Condition]time.Time{}
		for _, c := range r.found {
			key := Condition{Name: c.Name, Subject: c.Subject}
			if since[key].IsZero() {
				since[key] = now
			}
			holding[key] = since[key]
			if k := c.Name.kind(); !told[key] && now.Sub(since[key]) >= max(k.grace, k.patience) {
				told[key] = true
				opts.Logger.Error("a condition has begun", slog.String("name", string(c.Name)), slog.String("subject", c.Subject), slog.String("text", c.Text))
				opts.Alarm(k.title, c.Text)
			}
		}
		since = holding
		for key := range told {
			if since[key].IsZero() && !slices.Contains(r.unknown, key.Name) {
				delete(told, key)
				opts.Alarm("over: "+key.Name.kind().title, "It has ended.")
			}
		}
	}
}
