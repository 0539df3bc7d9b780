package publish

import (
	"cmp"
	"context"
	"crypto"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/shorthand"
	"github.com/cityproof/cityproof/internal/register/withholding"
)

func publishCommand(a *app.App) *cobra.Command {
	var p publisher
	cmd := &cobra.Command{
		Use:   "publish FILE|DIR…",
		Short: "Sign declarations and put them into the city's log",
		Long: `Reads declarations (shorthand, or the long form that validate --expand and
import write), checks them, shows what will be published, signs and sends them,
and writes a receipt beside each file. A file of up to 500 records is published
all or nothing. A larger one goes in parts, which keep linked records together.
Of several files, those that already have a receipt from this log are skipped.

If the connection is lost, run the same command again. It resends the signed
records from NAME.pending, so nothing is published twice.`,
		Example: "  cityproof publish plaza-cameras.yaml\n  cityproof publish drafts.jsonl --yes",
		Args:    cobra.MinimumNArgs(1),
	}
	p.flags(cmd)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		return runPublish(cmd.Context(), a, &p, args[0], func(ws shorthand.Workspace) ([]*source, error) { return load(args, ws) })
	}
	return cmd
}

// publisher holds the flags and the connection of a command that publishes.
type publisher struct {
	app.Connection
	keyFlags
	yes   bool
	final bool
	wait  time.Duration

	// copying is set by observe. It lists the records itself, and can do nothing about remarks on a
	// register's blanks.
	copying bool

	client *client.Client
	key    *signingkey.Key
	ws     shorthand.Workspace
}

func (p *publisher) flags(cmd *cobra.Command) {
	p.Connection.Flags(cmd)
	p.keyFlags.flags(cmd)
	cmd.Flags().BoolVar(&p.yes, "yes", false, "do not ask before publishing")
	cmd.Flags().BoolVar(&p.final, "final", false, "wait until the witnesses have signed, and put that into the receipts")
	cmd.Flags().DurationVar(&p.wait, "wait", time.Minute, "how long to wait for the witnesses")
}

// runPublish reads, checks, confirms and sends declarations. It looks for the workspace starting at the file or
// folder near.
func runPublish(ctx context.Context, a *app.App, p *publisher, near string, read func(shorthand.Workspace) ([]*source, error)) error {
	var err error
	if p.ws, err = app.FindWorkspace(p.Workspace, folderOf(near)); err != nil {
		return err
	}
	sources, err := read(p.ws)
	if err != nil {
		return err
	}
	if err := p.connect(ctx, a); err != nil {
		return err
	}
	defer p.client.Close()
	return p.publish(ctx, a, sources)
}

// connect opens the key and dials the workspace's node.
func (p *publisher) connect(ctx context.Context, a *app.App) (err error) {
	if p.key, err = openKey(a, p.keyFlags); err == nil {
		p.client, err = a.Dial(ctx, p.Connection, p.ws)
	}
	return err
}

// publish checks, confirms and sends sources with p's open key and connection.
func (p *publisher) publish(ctx context.Context, a *app.App, sources []*source) error {
	if why := p.client.Known().ReadOnly; why != "" {
		return app.Unknown(fmt.Errorf("the node does not accept declarations: %s", why), "nothing was sent; ask the node's operator")
	}
	if skew := p.client.Known().Skew; skew.Abs() > maxSkew {
		return app.Usage(fmt.Errorf("this computer's clock is %v away from the node's", skew.Abs().Round(1e9)),
			"set the clock: a declaration says when it was made, and the node refuses one that is off by 5 minutes")
	}
	jobs, err := prepare(ctx, a, p, sources)
	if err != nil {
		return err
	}
	if len(jobs) == 0 {
		a.Say("Nothing new to publish.")
		return nil
	}
	if err := warnLiveDataUses(ctx, a, p, jobs); err != nil {
		return err
	}
	if err := confirmPublishing(ctx, a, p, jobs); err != nil {
		return err
	}
	return sendAll(ctx, a, p, jobs)
}

// maxSkew leaves a minute for signing and sending below the five of rule V-07.
const maxSkew = 4 * 60 * 1e9

// job tracks the publication of one source.
type job struct {
	*source
	left *pending       // what an earlier run has signed; nil: nothing
	rest []*draft.Draft // what is still to be signed

	receipts []string // files that were written
}

func (j *job) pendingFile() string { return j.name + ".pending" }

// prepare brings drafts up to date with the log (amendments), numbers them, and
// checks them with the rules that need only the record.
func prepare(ctx context.Context, a *app.App, p *publisher, sources []*source) ([]*job, error) {
	var jobs []*job
	var failed int
	reg := &numbers{ctx: ctx, client: p.client}
	for _, s := range sources {
		j := &job{source: s, rest: s.drafts}
		written := len(s.drafts) // an amendment's notice is added below
		skip, err := j.skipPublished(ctx, a, p.client, len(sources) == 1)
		if err != nil {
			return nil, err
		}
		if skip {
			continue
		}
		if err := j.resume(ctx, p); err != nil {
			return nil, err
		}
		if err := j.checkResend(); err != nil {
			return nil, err
		}
		jobs = append(jobs, j)
		unsigned := len(j.rest)
		if j.rest, err = complete(ctx, a, p, s, j.rest, reg); err != nil {
			return nil, err
		}
		j.drafts = slices.Concat(j.drafts[:written-unsigned], j.rest)
		failed += printFailures(a, s, checkDrafts(j.rest, p.client.Known().City, a.Now()))
	}
	if failed > 0 {
		a.Say("%d to fix before publishing. Nothing was published.", failed)
		return nil, &app.SilentError{Code: app.ExitFalse}
	}
	var all []*draft.Draft
	for _, j := range jobs {
		all = append(all, j.rest...)
	}
	draft.PinLinks(all)
	return jobs, nil
}

// complete applies a file's amendments, numbers its drafts, and appends the notices of change.
func complete(ctx context.Context, a *app.App, p *publisher, s *source, drafts []*draft.Draft, reg *numbers) ([]*draft.Draft, error) {
	old, err := applyAmendments(ctx, p, s, drafts, a.Now())
	if err != nil {
		return nil, err
	}
	if err := draft.Number(drafts, reg); err != nil {
		return nil, err
	}
	reg.earlier.add(drafts)
	notices, err := announce(ctx, a, p, drafts, old, filesOf(drafts, s.files))
	if err == nil {
		err = draft.Number(notices, reg)
	}
	reg.earlier.add(notices)
	return slices.Concat(drafts, notices), err
}

// confirmPublishing shows what will be published and asks for confirmation.
func confirmPublishing(ctx context.Context, a *app.App, p *publisher, jobs []*job) error {
	if p.copying {
		return a.Confirm(p.yes, fmt.Sprintf("Publish %s as %s?", summary(jobs), p.client.Known().City),
			"published words can't be unsaid, only amended", "this reading was not published")
	}
	a.Say("Will publish %s as %s, signed by key %q:", summary(jobs), p.client.Known().City, p.key.Label)
	const few = 12
	shownSoFar := 0
	for _, j := range jobs {
		if j.left != nil && j.left.Done < len(j.left.Records) {
			a.Say("  %s: signed by an earlier run; the same bytes are sent again", j.pendingFile())
			if j.left.Source != sourceHash(j.data) {
				a.Say("  %s was changed since then: amend the record if the change should count", j.file)
			}
		}
		for _, d := range j.rest {
			if shownSoFar++; shownSoFar <= few {
				a.Say("  %s", describe(d))
				if !p.yes {
					preview(a, d)
				}
			}
		}
	}
	if shownSoFar > few {
		a.Say("  … and %d more; cityproof validate --expand prints them all", shownSoFar-few)
	}
	for _, j := range jobs {
		printAccounts(a, j.rest)
	}
	if !p.yes {
		if err := printRemarks(ctx, a, p.client, jobs); err != nil {
			a.Note("Could not compare with your other records: %s", term.Line(err.Error()))
		}
	}
	return a.Confirm(p.yes, "Published words can't be unsaid, only amended. Publish?",
		"published words can't be unsaid, only amended", "nothing was published")
}

// preview prints a draft as cityproof show will, in all its languages. A withdrawal may change the record too, so it is
// printed in full.
func preview(a *app.App, d *draft.Draft) {
	body := withholding.Preview(d.Body)
	var b strings.Builder
	printer := term.BodyPrinter{W: &b, Columns: a.Width() - 4, Base: d.Body.GetLanguage(), AllLanguages: true}
	printer.Body(body)
	a.Say("%s", indent(indent(strings.TrimSuffix(b.String(), "\n"))))
}

func summary(jobs []*job) string {
	n := 0
	for _, j := range jobs {
		n += len(j.rest)
		if j.left != nil {
			n += len(j.left.Records) - j.left.Done
		}
	}
	return term.Count(n, "record", "records")
}

// describe returns a draft's subject, nickname and operation on one line.
func describe(d *draft.Draft) string {
	what := map[declaration.Operation]string{
		declaration.Publish: "new", declaration.Amend: "amended", declaration.Withdraw: "withdrawn", declaration.Reinstate: "reinstated",
	}[d.Operation]
	name := d.Nickname()
	if name == "" {
		name = string(d.Kind())
	}
	if f := d.Body.GetFinding(); f.GetRuleId() != "" { // Nobody has written a file for it, so this is all that its signer sees.
		name = strings.Join([]string{strings.TrimSuffix(f.GetAbout().GetCity()+"/"+f.GetAbout().GetSubject(), "/"), f.GetRuleId(), strings.TrimPrefix(f.GetVerdict().String(), "VERDICT_")}, " ")
	}
	if d.Provenance.Imported() {
		what += ", imported: labelled and not scored"
	}
	return fmt.Sprintf("%s %s (%s)", d.Subject, term.Line(name), what)
}

func sendAll(ctx context.Context, a *app.App, p *publisher, jobs []*job) error {
	report, end := a.Progress("publishing")
	defer end()
	total, done := uint64(0), uint64(0)
	for _, j := range jobs {
		total += uint64(max(len(j.drafts), 1))
	}
	var first, last uint64
	receipts := 0
	for _, j := range jobs {
		before := done
		placed, err := send(ctx, a, p, j, func(n int) {
			done = before + uint64(n) //nolint:gosec // not negative
			report(done, total)
		})
		for i, pl := range placed {
			if receipts+i == 0 || pl.Index < first {
				first = pl.Index
			}
			last = max(last, pl.Index)
		}
		receipts += len(placed)
		if err != nil {
			end()
			if receipts > 0 {
				a.Say("Published %s before the error; the receipts are saved.", term.Count(receipts, "record", "records"))
			}
			return printRefusal(a, j, err)
		}
	}
	end()
	switch {
	case receipts == 1:
		a.Say("In the log: entry %d.", first)
	case receipts > 1:
		a.Say("In the log: %d records, entries %d-%d.", receipts, first, last)
	}
	for i, j := range jobs {
		if i == 5 && len(jobs) > 6 {
			a.Say("… and %d more", len(jobs)-i)
			break
		}
		a.Say("Receipt %s", j.name+".receipt")
	}
	if !p.final {
		return nil
	}
	var files []string
	for _, j := range jobs {
		files = append(files, j.receipts...)
	}
	if a.RenewsAlone(p.Root, p.Trust) {
		return a.RenewAlone(ctx, p.Trust, cmp.Or(p.Node, p.ws.Node), p.wait, files)
	}
	v, err := a.NewestRoot(ctx, p.Root)
	if err != nil {
		return err
	}
	return a.Renew(ctx, v, []string{cmp.Or(p.Node, p.ws.Node, v.Witnesses[0].URL)}, p.wait, files)
}

// printRefusal prints the rule failures in err with their lines in the file. It returns other errors unchanged.
func printRefusal(a *app.App, j *job, err error) error {
	var rules *client.RuleError
	if !errors.As(err, &rules) {
		return err
	}
	n := printFailures(a, j.source, fromNode(j.drafts[min(j.left.Done, len(j.drafts)):], rules))
	if rules.Omitted > 0 {
		a.Say("The node reported %d more problems without details.", rules.Omitted)
		n += rules.Omitted
	}
	a.Say("%d to fix before publishing. Nothing in this batch was published.", n)
	return &app.SilentError{Code: app.ExitFalse}
}

func (p *publisher) signer() crypto.Signer { return p.key.Signer() }
