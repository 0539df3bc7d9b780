package publish

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"runtime/debug"
	"strings"
	"time"

	"github.com/spf13/cobra"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/answers/observatory"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/words"
)

// observing is one call of observe try or observe run.
type observing struct {
	*observer
	p     Publisher
	dry   bool
	since string

	failOnHeld bool
	held       []string // the sources in which something is held

	declares bool // the log has systems or data uses of its own
}

// exitHeld is the exit code of --fail-on-held. No other outcome has it.
const exitHeld = 4

// gcPercent is how far the heap grows between two collections. A reading keeps all its rows in
// memory until they are published, and Go's default would take as much again.
const gcPercent = 25

func (r *observing) heldFlag(cmd *cobra.Command) {
	cmd.Flags().BoolVar(&r.failOnHeld, "fail-on-held", false, "exit with code 4 if all went well and something is held")
}

func (o *observer) tryCommand() *cobra.Command {
	r := &observing{observer: o, dry: true}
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
	r := &observing{observer: o, p: Publisher{copying: true}}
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
func (r *observing) daily(ctx context.Context, names []string, at string) error {
	if _, err := time.Parse("15:04", at); err != nil {
		return app.Usage(fmt.Errorf("%q is not a time of day", at), "write it like --daily 07:30")
	}
	sources, err := r.sources(names)
	if err != nil {
		return err
	}
	if r.p.key, err = openKey(r.a, r.p.keyFlags); err != nil {
		return err
	}
	r.p.yes = true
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
			r.say("Next reading of %s: %s.", s.Name, words.English().Time(due[i]))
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
func (r *observing) once(ctx context.Context, names []string) error {
	since, err := time.Parse(time.DateOnly, cmp.Or(r.since, "0001-01-01"))
	if err != nil {
		return app.Usage(fmt.Errorf("%q is not a day", r.since), "write it like --since 2026-05-13")
	}
	sources, err := r.sources(names)
	if err != nil {
		return err
	}
	if r.p.ws, err = app.FindWorkspace(r.p.Workspace, filepath.Dir(r.file)); err != nil {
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
		return &app.HintError{Err: fmt.Errorf("something is held in %s", strings.Join(r.held, ", ")), Hint: hint, Code: exitHeld}
	}
	return failed
}

// source reads the new versions of one source, and notes how that went.
func (r *observing) source(ctx context.Context, s observatory.Source, since time.Time) (err error) {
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
	published := observatory.Published{}
	if !r.dry || len(store.Rows) > 0 {
		if r.p.client, err = r.a.Dial(ctx, r.p.Connection, r.p.ws); err != nil {
			return err
		}
		defer r.p.client.Close()
		store.Attachment = func(sum [sha256.Size]byte) ([]byte, error) {
			files, err := r.p.client.Files()
			if err != nil {
				return nil, err
			}
			return files.Attachment(ctx, sum)
		}
		store.IsNodeOlder = !r.p.client.Known().TakesWords()
		recall := func(rec *client.Record) error {
			st := rec.Statement
			r.declares = r.declares || st.Provenance != declaration.ImportedByOthers
			store.Recall(published, s, observatory.Record{Subject: st.Subject.String(), Withdrawn: st.Operation == declaration.Withdraw, Body: rec.Body}, st.Provenance)
			return nil
		}
		if err := cmp.Or(r.p.client.List(ctx, declaration.Deployment, true, recall), r.p.client.List(ctx, declaration.DataUse, true, recall)); err != nil {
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
	err = r.replay(ctx, s, store, published, snapshots)
	if len(store.Waiting()) > 0 || store.Stopped() {
		r.held = append(r.held, s.Name)
	}
	return err
}

// replay compares and publishes the snapshots in order. It skips a broken one if a later one exists.
func (r *observing) replay(ctx context.Context, s observatory.Source, store *observatory.Store, published observatory.Published, snapshots []observatory.Snapshot) error {
	report := observation{Source: s.Name, From: store.Last()}
	for i, snapshot := range snapshots {
		var events []observatory.Event
		reading, err := r.read(s, store, snapshot)
		if err == nil {
			events, err = store.Compare(published, reading, r.config.Alarm)
		}
		if err != nil && i == len(snapshots)-1 {
			return app.Unknown(err, r.unreadHint(s, err))
		} else if err != nil {
			r.a.Note("Skipped the version of %s: %s", words.English().Day(snapshot.At), term.Line(err.Error()))
			continue
		}
		r.warnIfCut(s, reading)
		if !r.dry {
			report = observation{Source: s.Name, From: store.Last()}
		}
		report.Lost, report.Stopped = store.Lost(published, reading), store.Stopped()
		report.add(reading, events, store.Waiting(), r.dry && len(published) == 0 && i < len(snapshots)-1)
		if !r.dry {
			if err := r.tell(report); err != nil {
				return err
			}
			if err := r.send(ctx, s, store, reading, events); err != nil {
				return err
			}
		}
		store.Commit(published, reading, events)
		store.Position = snapshot.At
	}
	if !r.dry {
		return nil
	}
	err := r.tell(report)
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
	case isAsked && s.MappingFile != "":
		return nothing + "cityproof observe add, with the same arguments as before, puts the question into " + o.beside(s.MappingFile)
	case isAsked:
		return nothing + "cityproof import " + s.Format + " writes a mapping with the question; answer it, and give that to cityproof observe add with --mapping"
	case isMissing:
		return nothing + "if the register has renamed these columns, give them their new heads in " + o.beside(s.MappingFile)
	}
	return pagesHint(err, nothing+"try again when the register has a sound one")
}

// read loads one version of a source, and keeps its raw file.
func (r *observing) read(s observatory.Source, store *observatory.Store, snapshot observatory.Snapshot) (*observatory.Reading, error) {
	data, err := r.load(store, snapshot)
	if err == nil && !r.dry {
		_, err = store.Keep(data)
	}
	if err != nil {
		return nil, err
	}
	return s.Read(data, snapshot.At, r.a.Now())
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

// send publishes the drafts of a reading.
func (r *observing) send(ctx context.Context, s observatory.Source, store *observatory.Store, reading *observatory.Reading, events []observatory.Event) error {
	drafts, err := r.introduction(ctx)
	if err != nil {
		return err
	}
	for _, e := range events {
		if e.Draft != nil {
			drafts = append(drafts, e.Draft)
		}
	}
	notices := map[string]observatory.Record{} // by nickname
	err = r.p.client.List(ctx, declaration.Notice, true, func(rec *client.Record) error {
		if name := rec.Body.GetNickname(); name == s.HeldNickname() || name == s.ReadNickname() {
			notices[name] = observatory.Record{Subject: rec.Statement.Subject.String(), Withdrawn: rec.Statement.Operation == declaration.Withdraw, Body: rec.Body}
		}
		return nil
	})
	if err != nil {
		return err
	}
	if d := s.HeldNotice(store.Waiting(), notices[s.HeldNickname()]); d != nil {
		drafts = append(drafts, d)
	}
	if d := s.ReadNotice(&store.State, reading, events, notices[s.ReadNickname()]); d != nil {
		drafts = append(drafts, d)
	}
	if err := store.Save(r.a.Now()); err != nil || len(drafts) == 0 {
		return err
	}
	// Each attempt has its own folder. The log tells what an earlier attempt published, so its
	// pending file must not be sent again.
	receipts := filepath.Join(store.Dir, "receipts")
	if err := os.MkdirAll(receipts, 0o700); err != nil {
		return err
	}
	dir, err := os.MkdirTemp(receipts, reading.At.Format(time.DateOnly)+"-")
	if err != nil {
		return err
	}
	for _, f := range reading.FilesOf(drafts) {
		if err := app.WriteFile(filepath.Join(dir, f.Name), f.Content); err != nil {
			return err
		}
	}
	if out := r.a.Out; r.asJSON {
		r.a.Out = r.a.Err
		defer func() { r.a.Out = out }()
	}
	source := &office.Source{
		File: dir, Name: filepath.Join(dir, "row"), Folder: office.Folder(dir),
		Data: []byte(reading.SHA256), Drafts: drafts, Copies: true,
	}
	return r.p.Publish(ctx, r.a, source)
}

// introduction returns the observer's member record if the log has none. The pages take the
// observer's name and its address for objections from it. A city that copies a list gets none,
// because it would be shown as an observer from then on.
func (r *observing) introduction(ctx context.Context) ([]*draft.Draft, error) {
	if r.declares {
		return nil, nil
	}
	if next, err := r.p.client.NextNumber(ctx, declaration.Member); err != nil || next > 1 {
		return nil, err
	}
	id, who := r.p.client.Known().City, r.config.Observer
	prefix, _, _ := strings.Cut(id, "-")
	member := &declarationv1.Member{Id: &id, Kind: declarationv1.MemberKind_MEMBER_KIND_OBSERVER.Enum(),
		Names: r.p.Text(who.Name), Languages: []string{r.p.language()}, Contact: &who.Contact,
		Country: new(cmp.Or(r.p.ws.Country, strings.ToUpper(prefix)))}
	d := r.p.Draft(&declarationv1.Body{Record: &declarationv1.Body_Member{Member: member}})
	d.File = r.file
	return []*draft.Draft{d}, nil
}
