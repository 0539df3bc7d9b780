package check

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"golang.org/x/time/rate"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/answers/commitment"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/local"
	"github.com/cityproof/cityproof/internal/answers/monitor"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/audit"
	"github.com/cityproof/cityproof/internal/audit/memory"
	"github.com/cityproof/cityproof/internal/audit/watch"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/office/connect"
	"github.com/cityproof/cityproof/internal/register/words"
)

// Without --once, these things are done less often than --every.
const (
	judgeEvery = time.Hour   // asking the rules what is overdue
	retryEvery = time.Minute // trying a channel that has failed
)

// monitoring is one run of watch --state.
type monitoring struct {
	*watching
	a        *app.App
	opts     watch.Options
	folder   *monitor.Folder
	watcher  *watch.Watcher
	channels []monitor.Channel
	budget   *rate.Limiter // of the chat

	events  []watch.Event // of this round
	unkept  error         // why a head or a root.json could not be remembered
	judgeAt time.Time
	retryAt map[string]time.Time // by channel
}

func (v *watching) monitor(ctx context.Context, a *app.App, opts watch.Options) error {
	channels, err := v.notifying.channels(a)
	if err != nil {
		return err
	}
	m := &monitoring{watching: v, a: a, opts: opts, budget: monitor.NewChatBudget(), retryAt: map[string]time.Time{}}
	m.channels = slices.Insert(channels, 0, monitor.Channel{Name: monitor.Output, IsProgram: v.asJSON, Send: func(_ context.Context, e watch.Event) error {
		return sayEvent(a, e, v.asJSON)
	}})
	err = m.run(ctx)
	_, explained := errors.AsType[*office.Error](err)
	_, stranger := errors.AsType[*audit.UnknownMemberError](err)
	switch inFolder := fmt.Errorf("the state folder %s: %w", v.state, err); {
	case ctx.Err() != nil && !v.once:
		return nil
	case err == nil || explained || stranger || ctx.Err() != nil:
		return err
	case errors.Is(err, monitor.ErrBusy):
		return app.Unknown(inFolder, "that run tells what is new; give each monitor a folder of its own")
	case errors.Is(err, watch.ErrForeign):
		return app.Usage(inFolder, "give each alliance and each lone log a folder of its own")
	case errors.Is(err, watch.ErrDamaged):
		return app.Unknown(inFolder, "restore it from a backup, or name a new folder; cityproof changes then lists what you have missed")
	default:
		return app.Unknown(inFolder, "check that you can write there and that the disk has room; the next run tells what this one could not")
	}
}

func (m *monitoring) run(ctx context.Context) (err error) {
	if m.folder, err = monitor.Open(absolute(m.state)); err != nil {
		return err
	}
	defer m.folder.Close()
	m.opts.Saved, m.opts.Cache = m.folder.Saved(), memory.Cache(m.folder.Path("cache"))
	m.opts.Memory = &memory.Heads{Dir: m.folder.Path("heads"), Unkept: func(err error) { m.unkept = err }}
	m.opts.Emit = m.take
	m.followRoots()
	if m.watcher, err = watch.New(m.opts); err != nil {
		return err
	}
	for {
		if err := m.round(ctx); err != nil {
			return err
		}
		undelivered, err := m.deliver(ctx)
		switch {
		case err != nil:
			return err
		case m.once:
			return m.exit(undelivered)
		case undelivered != nil:
			m.a.Note("warning: %s; it will be tried again", term.Line(undelivered.Error()))
		}
		select {
		case <-ctx.Done():
			return nil
		case <-time.After(m.every):
		}
	}
}

// followRoots starts from the newest root.json in the folder that follows from the user's, and keeps
// later ones there. The witnesses that the user's own file names may all be gone.
func (m *monitoring) followRoots() {
	if m.opts.Root == nil {
		return
	}
	inSettings, known := m.opts.Keep, m.folder.Roots(m.opts.Root)
	m.opts.Root = known[len(known)-1]
	m.opts.Keep = func(all []*root.Root) {
		newest := all[len(all)-1]
		if newest.Version > m.opts.Root.Version { // A warning about the settings must not come at every run.
			inSettings(slices.Concat(known, all))
			m.opts.Root, m.unkept = newest, cmp.Or(m.unkept, m.folder.KeepRoots(all))
		}
		if m.root != "" && newest.Version > known[0].Version { // The commands in its events must work too.
			m.root = m.folder.RootPath(newest.Version)
		}
	}
}

func (m *monitoring) take(e watch.Event) {
	if e.Proof != nil {
		e.Text = strings.TrimSuffix(e.Text, ".") + "; the proof is saved as " + m.folder.ProofPath(e)
		e.Check = "cityproof evidence verify " + app.ShellWord(m.folder.ProofPath(e))
	}
	m.events = append(m.events, m.withSources(e))
}

// round finds and stores the news. One that is interrupted stores nothing, for it has read too little.
func (m *monitoring) round(ctx context.Context) error {
	m.events = nil
	if err := m.watcher.Round(ctx); err != nil {
		return err
	}
	if m.watcher.SawErasure() {
		m.folder.Revise(m.watcher.Redact)
		for i := range m.events { // A later node of the same round may have shown the notice.
			m.watcher.Redact(&m.events[i])
		}
		m.judgeAt = time.Time{} // The index forgets the text when it is brought up to date.
	}
	if m.outdated != "" {
		m.watcher.Tell(watch.Event{Kind: watch.Trouble, Text: m.outdated}, "")
	}
	if !m.watcher.Wants(watch.Overdue) && !m.watcher.Wants(watch.Weakened) {
		_ = os.RemoveAll(m.indexDir()) // That of a run with other kinds would never learn of an erasure.
	} else if !m.a.Now().Before(m.judgeAt) {
		m.judgeAt = m.a.Now().Add(judgeEvery)
		if err := m.judge(ctx); err != nil {
			m.watcher.Tell(watch.Event{Kind: watch.Trouble, Text: "what is contradicted or overdue can't be told: " + err.Error()}, "unjudged")
		}
	}
	if err := cmp.Or(ctx.Err(), m.unkept); err != nil {
		return err
	}
	m.watcher.Save()
	return m.folder.Commit(m.events, m.channels)
}

func (m *monitoring) deliver(ctx context.Context) (undelivered, err error) {
	for i, c := range slices.Concat(m.channels, m.channels) { // Alarms go everywhere before any other news.
		if c.OnlyUrgent = i < len(m.channels); m.a.Now().Before(m.retryAt[c.Name+c.To]) {
			continue
		}
		if c.IsChat {
			err = m.folder.DeliverToChat(ctx, c, m.budget, m.a.Now())
		} else {
			err = m.folder.Deliver(ctx, c)
		}
		if _, refused := errors.AsType[*monitor.DeliveryError](err); refused && !c.OnlyUrgent {
			undelivered, m.retryAt[c.Name+c.To] = errors.Join(undelivered, err), m.a.Now().Add(retryEvery)
		} else if err != nil && !refused {
			return nil, err
		}
	}
	return undelivered, nil
}

// exit returns the result of --once. Cron mails whatever is printed, so what an event has told is
// explained again only on a terminal.
func (m *monitoring) exit(undelivered error) error {
	verdict, bad := errors.AsType[*office.Error](verdictOf(m.watcher))
	switch {
	case undelivered != nil:
		fault := office.Outage
		if bad {
			fault = verdict.Fault
		}
		return fault.Of(undelivered, "the events are kept, and the next run sends them again; --test tries the channels")
	case !bad:
		return nil
	case m.a.Terminal || m.a.Columns > 0:
		for _, why := range m.watcher.Lasting() {
			verdict.Err = fmt.Errorf("%w; %s", verdict.Err, term.Line(why))
		}
		return verdict.Fault.Of(verdict.Err, "each cause is told once, so an earlier run may have told it")
	}
	return verdict.Fault.Of(connect.ErrTold, "")
}

func (m *monitoring) indexDir() string { return filepath.Join(string(m.opts.Cache), "index") }

// judge tells what has become of the commitments. Logs that can't be read are the watcher's to tell.
func (m *monitoring) judge(ctx context.Context) (err error) {
	var logs *local.Logs
	switch lone := m.opts.Lone; {
	case !m.watcher.Current():
		return nil
	case lone != nil:
		logs, err = local.OfCity(ctx, lone.Log, m.node, lone.Trust, m.opts.Memory, "")
	default:
		only := ""
		if len(m.opts.Members) == 1 {
			only = m.opts.Members[0]
		}
		logs, err = local.OfAlliance(ctx, audit.AllianceOptions{Root: m.opts.Root, Open: m.watcher.Open, AsOf: m.a.Now(), Memory: m.opts.Memory, Cache: m.opts.Cache}, only)
	}
	if err != nil {
		return err
	}
	opts := local.Options{Dir: m.indexDir(), Need: local.Marks, Repeatable: true, NoSearch: true, NoFacets: true, Now: m.a.Now}
	err = logs.Use(ctx, opts, func(x *index.Index) error {
		report, err := rulebook.New(x, rulebook.Options{}).Report(ctx, "", 0, m.opts.Members...)
		if err != nil {
			return err
		}
		m.tellComingBooks(report)
		return x.Read(ctx, report.Day, func(v *index.View) error { return m.tellPromises(ctx, v, report) })
	})
	if _, theirs := errors.AsType[*local.FalseDataError](err); err != nil && !theirs {
		return fmt.Errorf("the monitor's own index failed, so check that its disk has room for %s: %w", opts.Dir, err)
	}
	if err != nil || m.watcher.Verdict() != audit.True {
		return err
	}
	for city, gaps := range logs.GapsByCity() {
		if m.watcher.Follows(city) {
			err = errors.Join(err, errors.Join(gaps...))
		}
	}
	return err
}

func (m *monitoring) tellComingBooks(report *rulebook.Report) {
	for _, c := range rulebook.ComingAfter(report.Editions, report.Day) {
		changes := words.Typed(words.Join(" ", c.Say(words.English())...).String())
		text := fmt.Sprintf("version %d of root.json changes the rules on %s. %s", c.Version, c.StartsOn, changes)
		m.watcher.Tell(watch.Event{Kind: watch.Root, Text: text, Check: "cityproof rules"}, fmt.Sprint("rule book ", c.Version))
	}
}

func (m *monitoring) tellPromises(ctx context.Context, v *index.View, report *rulebook.Report) error {
	// The watcher itself tells an erasure.
	kinds := map[string]watch.Kind{commitment.Contradicted: watch.Weakened, commitment.Short: watch.Weakened, commitment.Late: watch.Overdue}
	all, err := commitment.List(ctx, v, report, commitment.Query{Cities: m.opts.Members})
	for _, c := range all {
		v.Release()
		remarks, err := commitment.Remarks(ctx, v, words.English(), c.Commitment)
		if err == nil && remarks == nil && !c.Is(commitment.Overdue) {
			continue
		}
		records, err := v.ByID(ctx, c.Newest) // The view keeps its first error.
		if len(records) == 0 {
			return cmp.Or(err, index.ErrNotFound)
		}
		r := records[0]
		e := watch.Event{City: c.City, Kind: watch.Overdue, Subject: r.Subject.String(), Revision: r.Revision, Check: "cityproof dossier " + c.Key + " --last-word"}
		e.Title = words.Typed(words.English().RecordName(r.Body).String())
		e.Texts = []string{fmt.Sprintf("%x", r.BodySHA256)}
		if c.Is(commitment.Overdue) {
			e.Text = fmt.Sprintf("%s %q is overdue by rule %s, which counts %s as its due date", e.Subject, e.Title, c.Mark.Rule, c.DueOn)
			if own := r.Body.GetCommitment().GetDueOn(); own != "" && own != c.DueOn {
				e.Text += "; the city wrote " + own
			}
			m.watcher.Tell(e, "overdue "+c.Key+" "+c.DueOn, r.Body)
		}
		for _, remark := range remarks {
			if e.Kind = kinds[remark.State]; e.Kind != "" {
				e.Text = fmt.Sprintf("%s %q: %s", e.Subject, e.Title, words.Typed(remark.Text.String()))
				e.Texts = nil // Figures may be those of any revision.
				if remark.State != commitment.Short {
					e.Texts = slices.Compact([]string{fmt.Sprintf("%x", r.BodySHA256), fmt.Sprintf("%x", cmp.Or(remark.Cause, r).BodySHA256)})
				}
				m.watcher.Tell(e, remark.Name, r.Body, cmp.Or(remark.Cause, r).Body)
			}
		}
	}
	return err
}
