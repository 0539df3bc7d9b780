package publish

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"time"

	"github.com/spf13/cobra"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/drafting/shorthand"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/office/connect"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
)

func publishCommand(a *app.App) *cobra.Command {
	var p Publisher
	cmd := &cobra.Command{
		Use:   "publish FILE|DIR…",
		Short: "Sign declarations and put them into the city's log",
		Long: `Reads declarations (shorthand, or the long form that validate --expand and
import write), checks them, shows what will be published, signs and sends them,
and writes a receipt beside each file. A file of up to 500 records is published
all or nothing. A larger one goes in batches, each record with or after those
that it names. All of it is checked before the first record is sent.
Of several files, those that have a receipt from this log are compared with the
log, and skipped if their records are published.

The rows of a table are shown whole before they are signed. Unless their file is
public, a script writes them into NAME.review.txt, prints a code for --confirm,
and exits with 2.

If sending stops, the command says what is in the log. Run it again to finish:
NAME.pending remembers what was signed, so nothing is published twice.`,
		Example: "  cityproof publish plaza-cameras.yaml\n  cityproof publish drafts.jsonl --yes",
		Args:    cobra.MinimumNArgs(1),
	}
	p.flagsWithJSON(cmd)
	p.flagConfirm(cmd)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		return runPublish(cmd.Context(), a, &p, args[0], func(ws shorthand.Workspace) ([]*office.Source, error) { return load(args, ws) })
	}
	return cmd
}

// Publisher holds the flags and the connection of a command that publishes. It shows the office's
// plan on the terminal, asks the user, and says what was published.
type Publisher struct {
	app.Connection
	keyFlags
	yes                 bool
	final, allowSecrets bool
	allowErased         bool
	confirmed           []string
	wait                time.Duration
	asJSON              bool
	result              *publishedJSON // nil without --json

	// copying is set by observe. It lists the records itself, and can do nothing about remarks on a
	// register's blanks.
	copying bool
	// hasShownChanges is set by a command that has told of them in its own way, as import --update does by row.
	hasShownChanges bool
	hasNotedLost    bool
	hasBegun        bool // a plan's cards may be written, and some of it signed
	// awaitsLater is set by erase, which waits for the witnesses after its last search.
	awaitsLater bool
	warned      []string

	client *client.Client
	key    *signingkey.Key
	ws     shorthand.Workspace
	home   office.Folder // the workspace's
}

// defaultWait is how long a command waits for the witnesses, and an erasure for the backup.
const defaultWait = time.Minute

// Flags adds the flags of publish to cmd.
func (p *Publisher) Flags(cmd *cobra.Command) {
	p.Connection.Flags(cmd)
	p.keyFlags.flags(cmd)
	cmd.Flags().BoolVar(&p.yes, "yes", false, "do not ask before publishing")
	cmd.Flags().BoolVar(&p.allowSecrets, "allow-secrets", false, "publish links that hold a password or an access token")
	p.flagAllowErased(cmd)
	cmd.Flags().BoolVar(&p.final, "final", false, "wait until the witnesses have signed, and put that into the receipts")
	cmd.Flags().DurationVar(&p.wait, "wait", defaultWait, "how long to wait for the witnesses")
}

func (p *Publisher) flagAllowErased(cmd *cobra.Command) {
	cmd.Flags().BoolVar(&p.allowErased, "allow-erased", false, "publish words that were erased, because they mean a namesake")
}

// readAndPublish reads, checks, confirms and sends declarations. It looks for the workspace starting at
// the file or folder near.
func readAndPublish(ctx context.Context, a *app.App, p *Publisher, near string, read func(shorthand.Workspace) ([]*office.Source, error)) error {
	if err := p.findWorkspace(folderOf(near)); err != nil {
		return err
	}
	sources, err := read(p.ws)
	if err == nil {
		sources, err = p.leavePrivate(a, sources)
	}
	if err != nil {
		return err
	}
	if err := p.connect(ctx, a); err != nil {
		return err
	}
	defer p.Close()
	return p.Publish(ctx, a, sources...)
}

// Open reads the workspace of the current folder and the key, and connects to the user's node. The
// caller must call Close if it succeeds.
func (p *Publisher) Open(ctx context.Context, a *app.App) (o *office.Office, err error) {
	if err := p.findWorkspace("."); err != nil {
		return nil, err
	}
	if err := p.connect(ctx, a); err != nil {
		return nil, err
	}
	return p.office(a), nil
}

// findWorkspace reads the workspace that the flag names, or else that of dir or above.
func (p *Publisher) findWorkspace(dir string) (err error) {
	p.home = office.Folder(filepath.Dir(cmp.Or(p.Workspace, app.NearestWorkspace(dir))))
	p.ws, err = app.FindWorkspace(p.Workspace, dir)
	return err
}

// Close ends the connection.
func (p *Publisher) Close() { p.client.Close() }

// connect opens the key and dials the workspace's node.
func (p *Publisher) connect(ctx context.Context, a *app.App) (err error) {
	if p.key, err = openKey(a, p.keyFlags); err == nil {
		p.client, err = a.Dial(ctx, p.Connection, p.ws)
	}
	return err
}

// office returns the office with p's open key and connection.
func (p *Publisher) office(a *app.App) *office.Office {
	o := a.Session().Office(p.client, p.key, connect.Options(p.Connection), p.ws)
	o.Home, o.AllowSecrets, o.AllowErased = p.home, p.allowSecrets, p.allowErased
	o.Confirmed = p.confirmed
	warn := o.Warn
	o.Warn = func(text string) { // One command may exchange the stop list several times.
		if !slices.Contains(p.warned, text) {
			p.warned = append(p.warned, text)
			warn(text)
		}
	}
	return o
}

// Text returns words of the user, which are in the workspace's language.
func (p *Publisher) Text(words string) *declarationv1.LocalizedText {
	return &declarationv1.LocalizedText{Texts: []*declarationv1.Text{{Lang: new(p.Language()), Value: &words}}}
}

// Language returns that of the workspace, once Open has read it.
func (p *Publisher) Language() string { return cmp.Or(p.ws.Language, "en") }

// Draft returns a body as a new record of the user's own. A body without a language gets the
// workspace's.
func (p *Publisher) Draft(b *declarationv1.Body) *draft.Draft {
	if b.Language == nil {
		b.Language = new(p.Language())
	}
	return &draft.Draft{Operation: declaration.Publish, Provenance: declaration.CityOwn, Body: b}
}

// Publish prepares, shows, confirms and sends sources.
func (p *Publisher) Publish(ctx context.Context, a *app.App, sources ...*office.Source) error {
	o := p.office(a)
	if len(sources) > 0 && !p.copying {
		p.noteLost(ctx, a, filepath.Dir(sources[0].Name))
	}
	if a.Terminal && !p.yes {
		o.Ask, o.Tick = askerAt(a), p.tickerAt(a)
	}
	if p.confirmed != nil && !slices.ContainsFunc(sources, hasTable) {
		a.NoteIdle("confirm", "no draft comes from a table, or has a file")
	}
	plan, err := o.Prepare(ctx, sources...)
	if errors.Is(err, office.ErrUnreviewed) && plan.Rows != nil {
		return stopped(a, plan, p.stopForRows(plan))
	}
	if err == nil && plan.Problems() == nil && plan.Count() > 0 && !p.copying && (!p.yes || plan.NeedsReview()) {
		if err := o.Review(ctx, plan); err != nil {
			a.Note("Could not compare with your other records: %s", term.Line(err.Error()))
		}
	}
	p.result.notePlan(plan)
	printFindings(a, plan, p.hasShownChanges)
	if err != nil {
		return stopped(a, plan, office.AdviseTrust(err))
	}
	if n := len(plan.Problems()); n > 0 {
		a.Say("%d to fix before publishing. Nothing %s published.", n, wasOrMore(plan))
		return stopped(a, plan, &app.SilentError{Code: exitFor(plan.Problems())})
	}
	isAllLeftOut := plan.Count() == 0 && slices.ContainsFunc(plan.Parts, func(part *office.Part) bool { return part.LeftOut != nil })
	if len(plan.ToSend()) == 0 || isAllLeftOut {
		a.Say("Nothing new to publish.")
		return leftOutError(plan)
	}
	printInForce(a, plan.InForce, p.file)
	if err := p.confirm(ctx, a, plan); err != nil {
		return err
	}
	p.hasBegun = true
	receipts, err := p.send(ctx, a, o, plan)
	p.result.noteSent(receipts, err)
	if err != nil {
		return stopped(a, plan, printRefusal(a, receipts, office.AdviseTrust(err)))
	}
	printReceipts(a, plan, receipts)
	if plan.Rows != nil {
		p.removeReview(a, reviewNameOf(plan))
	}
	if p.final && !p.awaitsLater {
		if err := p.awaitWitnesses(ctx, a, receipts.Files); err != nil {
			return err
		}
	}
	return leftOutError(plan)
}

// collectUpdates saves the receipts that interrupted updates of a table still lack. The next
// update finds their records in the log, and so would never send them again.
func (p *Publisher) collectUpdates(ctx context.Context, a *app.App, table string) {
	files, _ := filepath.Glob("update-*-????????.pending") // The pattern is well formed.
	for _, file := range files {
		if file[:len(file)-len("-12345678.pending")] != "update-"+baseName(table) {
			continue
		}
		receipts, err := p.office(a).Abandon(ctx, file)
		if err != nil {
			a.Note("Could not save the receipts of %s: %s", term.Line(file), term.Line(err.Error()))
		} else if n := len(receipts.Files); n > 0 {
			a.Note("Saved %s of an earlier run.", term.Count(n, "receipt", "receipts"))
		}
	}
}

// confirm shows what will be published and asks for confirmation.
func (p *Publisher) confirm(ctx context.Context, a *app.App, plan *office.Plan) error {
	const why = "published words can't be unsaid, only amended"
	records, city := term.Count(plan.Count(), "record", "records"), p.client.Known().City
	if p.copying {
		return a.Confirm(p.yes, fmt.Sprintf("Publish %s as %s?", records, city), why, "this reading was not published")
	}
	a.Say("Will publish %s as %s, signed by key %q:", records, city, p.key.Label)
	printDrafts(a, plan, !p.yes)
	if !p.yes {
		printReview(a, plan)
		p.printLowNumbers(ctx, a, plan)
	}
	return a.Confirm(p.yes, "Published words can't be unsaid, only amended. Publish?", why, "nothing "+wasOrMore(plan)+" published")
}

// send sends a plan, and shows each step.
func (p *Publisher) send(ctx context.Context, a *app.App, o *office.Office, plan *office.Plan) (office.Receipts, error) {
	report, end := a.Progress("publishing")
	defer end()
	return o.Send(ctx, plan, func(step office.Progress) {
		for _, s := range step.Secrets {
			a.Say("Saved a withheld value of %s in %s\nKeep that file private and back it up: cityproof reveal needs it.", s.Of, s.File)
		}
		if !p.copying {
			printNodeRemarks(a, step.Remarks)
		}
		if step.Secrets == nil { // The bar would stand between two lines about secrets.
			report(uint64(step.Done), uint64(step.Total)) //nolint:gosec // not negative
		}
	})
}

// awaitWitnesses waits until the witnesses have signed, and puts that into the receipts.
func (p *Publisher) awaitWitnesses(ctx context.Context, a *app.App, receipts []string) error {
	return a.SayRenewed(a.Session().AwaitWitnesses(ctx, connect.Options(p.Connection), p.ws, p.wait, receipts))
}

// exitFor returns the exit code for a plan's problems. Rows that only wait for a decision break no rule.
func exitFor(problems []office.Result) int {
	if slices.ContainsFunc(problems, func(p office.Result) bool { return p.Rule != office.LeftOutRule && p.Rule != office.HiddenRule }) {
		return app.ExitFalse
	}
	return app.ExitUsage
}
