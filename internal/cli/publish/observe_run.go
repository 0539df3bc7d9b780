package publish

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"runtime/debug"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/answers/observatory"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/office/observing"
	"github.com/cityproof/cityproof/internal/register/words"
)

// observeCall is one call of observe try or observe run.
type observeCall struct {
	*observer
	p     Publisher
	dry   bool
	since string

	failOnHeld bool
	held       []string // the sources in which something is held

	sender *app.App // connects and publishes
}

// gcPercent is how far the heap grows between two collections. A reading keeps all its rows in
// memory until they are published, and Go's default would take as much again.
const gcPercent = 25

func (r *observeCall) heldFlag(cmd *cobra.Command) {
	cmd.Flags().BoolVar(&r.failOnHeld, "fail-on-held", false, "exit with code 4 if all went well and something is held")
}

func (o *observer) tryCommand() *cobra.Command {
	r := &observeCall{observer: o, sender: o.a, dry: true}
	cmd := &cobra.Command{
		Use:   "try [SOURCE…]",
		Short: "Show what would be published and held; send nothing",
		Long: `Reads the sources and shows what observe run would do. Once you have published,
it asks your node what is in the log. With --since it needs no node: it replays
a folder or a repository from that day as if nothing had been published.`,
		Example: "  cityproof observe try --since 2026-05-13",
		Args:    cobra.ArbitraryArgs,
		RunE:    func(cmd *cobra.Command, args []string) error { return r.once(cmd.Context(), args) },
	}
	r.p.Connection.Flags(cmd)
	r.heldFlag(cmd)
	cmd.Flags().StringVar(&r.since, "since", "", "begin with the version of this `day`")
	cmd.Flags().BoolVar(&o.asJSON, "json", false, "print one line of JSON for each source")
	return cmd
}

func (o *observer) runCommand() *cobra.Command {
	r := &observeCall{observer: o, sender: o.a, p: Publisher{copying: true}}
	var daily string
	cmd := &cobra.Command{
		Use:   "run [SOURCE…]",
		Short: "Read the sources and publish what is new, changed or gone",
		Long: `Compares each source with your log and publishes the differences that are not
held. Receipts go into observed/SOURCE/receipts. After an error, run it again:
nothing is published twice.

With --daily it does not ask. It reads now, and then once a day at a random
minute within half an hour after that local time.`,
		Example: "  cityproof observe run --since 2026-05-13\n  cityproof observe run --daily 07:30",
		Args:    cobra.ArbitraryArgs,
		RunE: func(cmd *cobra.Command, args []string) error {
			if o.asJSON {
				r.sender = o.a.ToStderr()
			}
			if daily != "" {
				return r.daily(cmd.Context(), args, daily)
			}
			return r.once(cmd.Context(), args)
		},
	}
	r.p.Flags(cmd)
	r.heldFlag(cmd)
	cmd.Flags().BoolVar(&o.asJSON, "json", false, "print one line of JSON for each reading, and all else to standard error")
	cmd.Flags().StringVar(&r.since, "since", "", "begin a new source with the version of this `day`")
	cmd.Flags().StringVar(&daily, "daily", "", "keep running, and read at this `time` each day")
	cmd.MarkFlagsMutuallyExclusive("daily", "fail-on-held")
	return cmd
}

// daily reads each source once a day until ctx ends. An error waits for the next day.
func (r *observeCall) daily(ctx context.Context, names []string, at string) error {
	if _, err := time.Parse("15:04", at); err != nil {
		return app.Usage(fmt.Errorf("%q is not a time of day", at), "write it like --daily 07:30")
	}
	if err := r.a.RefuseRoot("."); err != nil {
		return err
	}
	sources, err := r.sources(names)
	if err != nil {
		return err
	}
	if r.p.key, err = openKey(r.a, r.p.keyFlags); err != nil {
		return err
	}
	r.p.yes = true
	aside := &observer{a: r.sender} // With --json, standard output holds only the readings.
	due := make([]time.Time, len(sources))
	for {
		for i, s := range sources {
			if r.a.Now().Before(due[i]) {
				continue
			}
			if err := r.once(ctx, []string{s.Name}); err != nil && ctx.Err() == nil {
				r.a.Note("error: %s", term.Line(err.Error()))
			}
			due[i] = nextReading(r.a.Now(), cmp.Or(s.Daily, at))
			aside.say("Next reading of %s: %s.", s.Name, words.English().Time(due[i]))
		}
		select {
		case <-ctx.Done():
			return nil
		case <-time.After(time.Minute): // a long timer would stand still while the machine sleeps
		}
	}
}

// nextReading returns a random moment within half an hour after the next HH:MM.
func nextReading(now time.Time, at string) time.Time {
	clock, _ := time.Parse("15:04", at) // checked by the caller
	next := time.Date(now.Year(), now.Month(), now.Day(), clock.Hour(), clock.Minute(), 0, 0, now.Location())
	if !next.After(now) {
		next = next.AddDate(0, 0, 1)
	}
	return next.Add(rand.N(30 * time.Minute)) //nolint:gosec // it only spreads the load
}

// once reads the named sources. One that fails does not stop the others.
func (r *observeCall) once(ctx context.Context, names []string) error {
	since, err := time.Parse(time.DateOnly, cmp.Or(r.since, "0001-01-01"))
	if err != nil {
		return app.Usage(fmt.Errorf("%q is not a day", r.since), "write it like --since 2026-05-13")
	}
	sources, err := r.sources(names)
	if err != nil {
		return err
	}
	if err := r.p.findWorkspace(filepath.Dir(r.file)); err != nil {
		return err
	}
	if !r.dry && r.p.key == nil {
		if r.p.key, err = openKey(r.a, r.p.keyFlags); err != nil {
			return err
		}
	}
	if r.a.Getenv("GOGC") == "" {
		debug.SetGCPercent(gcPercent)
	}
	var failed error
	r.held = nil
	for _, s := range sources {
		if s.Paused {
			r.a.Note("%s is paused.", s.Name)
		} else if err := r.source(ctx, s, since); err != nil {
			if _, told := errors.AsType[*app.SilentError](err); told {
				err = app.Refused(errors.New("the reading was refused"), "correct what is listed above, and run again")
			}
			failed = errors.Join(failed, fmt.Errorf("observing %s: %w", s.Name, err))
		}
	}
	if failed == nil && r.failOnHeld && len(r.held) > 0 {
		hint := "cityproof observe held lists it; all that is not held was published"
		if r.dry {
			hint = "nothing was sent; cityproof observe run would hold it for a person"
		}
		return office.Held.Of(fmt.Errorf("something is held in %s", strings.Join(r.held, ", ")), hint)
	}
	return failed
}

// source reads the new versions of one source, and notes how that went.
func (r *observeCall) source(ctx context.Context, s observatory.Source, since time.Time) (err error) {
	store, err := observatory.Open(r.dir(s))
	if err != nil {
		return err
	}
	defer store.Close()
	if !r.dry {
		defer func() {
			if store.Tried, store.Error = r.a.Now().UTC(), ""; err != nil {
				store.Error = cmp.Or(err.Error(), "the reading was refused")
			}
			err = errors.Join(err, store.Save(r.a.Now()))
		}()
	} else if !since.IsZero() {
		store.State = observatory.State{Cache: store.Cache}
	}
	if s.MappingFile != "" {
		if s.Mapping, err = readMapping(r.beside(s.MappingFile)); err != nil {
			return err
		}
	}
	run := &observing.Run{
		Source: s, Store: store, Config: r.config, ConfigFile: r.file, Workspace: r.p.ws, Now: r.a.Now,
		Load: func(v observatory.Snapshot) ([]byte, error) { return r.load(store, v) },
	}
	if !r.dry {
		run.Publish = func(ctx context.Context, drafts *office.Source) error { return r.p.Publish(ctx, r.sender, drafts) }
	}
	if !r.dry || len(store.Rows) > 0 {
		if r.p.client, err = r.sender.Dial(ctx, r.p.Connection, r.p.ws); err != nil {
			return err
		}
		defer r.p.client.Close()
		if err := run.Recall(ctx, r.p.client); err != nil {
			return err
		}
	}
	snapshots, err := store.Snapshots(ctx, s, r.config.Observer, since, r.a.Now())
	if err != nil {
		return app.Unknown(err, "check the source's address in "+r.file)
	}
	if !store.Position.IsZero() {
		r.a.NoEffect("since", s.Name+" was read before, and goes on from there")
	} else if info, err := os.Stat(s.From); !strings.HasPrefix(s.From, "git+") && (err != nil || !info.IsDir()) {
		r.a.NoEffect("since", s.Name+" has no earlier versions, as a folder or a repository would")
	}
	err = r.replay(ctx, run, snapshots)
	if len(store.Waiting()) > 0 || store.Stopped() {
		r.held = append(r.held, s.Name)
	}
	return err
}

// replay reports each reading before it is sent, or in a dry run all readings together at the end.
func (r *observeCall) replay(ctx context.Context, run *observing.Run, snapshots []observatory.Snapshot) error {
	s, store := run.Source, run.Store
	report := observation{Source: s.Name, From: store.Last()}
	err := run.Replay(ctx, snapshots, func(step observing.Step) error {
		if step.Skipped != nil {
			r.a.Note("Skipped the version of %s: %s", words.English().Day(step.At), term.Line(step.Skipped.Error()))
			return nil
		}
		r.warnIfCut(s, step.Reading)
		if !r.dry {
			report = observation{Source: s.Name, From: store.Last()}
		}
		report.Lost, report.Stopped = step.Lost, store.Stopped()
		report.add(step.Reading, step.Events, store.Waiting(), r.dry && step.IsStart)
		if r.dry {
			return nil
		}
		return r.tell(report)
	})
	if unread, ok := errors.AsType[*observing.UnreadError](err); ok {
		return app.Unknown(unread.Err, r.unreadHint(s, unread.Err))
	}
	if err != nil || !r.dry {
		return err
	}
	err = r.tell(report)
	if !r.asJSON {
		r.say("Nothing was sent. cityproof observe run publishes it.")
	}
	return err
}

// unreadHint says what to do about a version that gave no reading.
func (o *observer) unreadHint(s observatory.Source, err error) string {
	const nothing = "nothing of this version was published; "
	_, isAsked := errors.AsType[*importer.QuestionsError](err)
	_, isMissing := errors.AsType[*importer.MissingColumnsError](err)
	switch {
	case encodingHint(err) != "":
		return nothing + "run cityproof observe add again with the same arguments, and " + encodingHint(err)
	case isAsked && s.MappingFile != "":
		return nothing + "cityproof observe add, with the same arguments as before, puts the question into " + o.beside(s.MappingFile)
	case isAsked:
		return nothing + "cityproof import " + s.Format + " writes a mapping with the question; answer it, and give that to cityproof observe add with --mapping"
	case isMissing:
		return nothing + "if the register has renamed these columns, give them their new headers in " + o.beside(s.MappingFile)
	}
	return pagesHint(err, nothing+"try again when the register has a sound one")
}

// load returns one version of a source, and shows how far its pages have come.
func (o *observer) load(store *observatory.Store, snapshot observatory.Snapshot) ([]byte, error) {
	report, end := o.a.Progress("reading pages")
	defer end()
	store.Progress = func(rows, total int) {
		report(uint64(rows), uint64(max(total, rows+1))) //nolint:gosec // not negative
	}
	return snapshot.Load()
}
