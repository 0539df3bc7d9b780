package publish

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/drafting/assumption"
	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/drafting/update"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/office/tables"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/publication"
)

// updating holds the flags of import --update.
type updating struct {
	Publisher
	isOn, dryRun, withdrawMissing, addWords bool
	reason                                  string
	withdraw, keep, same                    []string

	read    *office.City // see readCity
	history *watchedHistory
}

func (u *updating) flags(cmd *cobra.Command) {
	u.Flags(cmd)
	cmd.Flags().BoolVar(&u.isOn, "update", false, "compare the file with what it declared, and publish the difference")
	cmd.Flags().BoolVar(&u.dryRun, "dry-run", false, "show the difference and publish nothing; it needs a key only in a new folder")
	cmd.Flags().StringVar(&u.reason, "reason", "", "why the records change, in their language (default: ask)")
	cmd.Flags().StringSliceVar(&u.withdraw, "withdraw", nil, "`key` of a missing row to withdraw; may be repeated")
	cmd.Flags().BoolVar(&u.withdrawMissing, "withdraw-missing", false, "withdraw all missing rows")
	cmd.Flags().BoolVar(&u.addWords, "add-words", false, "add the table's original text to records that were published without it")
	cmd.Flags().StringSliceVar(&u.keep, "keep", nil, "`key` of a changed or missing row whose record stays as it is; may be repeated")
	u.flagConfirm(cmd)
	cmd.Flags().StringSliceVar(&u.same, "same", nil, "`key=record` of a new row that is a published record under another name; may be repeated")
}

// checkFlags refuses the flags that would do nothing. Somebody who gives --yes expects to publish.
func (u *updating) checkFlags(cmd *cobra.Command) error {
	useless := []string{"dry-run", "reason", "withdraw", "withdraw-missing", "keep", "confirm", "same", "add-words", "complete", "allow-secrets", "allow-erased",
		"yes", "final", "wait", "key", "passphrase-file", "node", "grpc", "trust", "root"}
	problem, hint := "--%s needs --update", "add --update; without it, import only writes drafts for cityproof publish"
	if u.isOn {
		useless = []string{"out", "by-city", "force"}
		problem, hint = "--%s and --update cannot be used together", "--update publishes and writes no drafts; --dry-run shows what it would do"
	}
	if i := slices.IndexFunc(useless, cmd.Flags().Changed); i >= 0 {
		return app.Usage(fmt.Errorf(problem, useless[i]), hint)
	}
	return nil
}

// workspaceFile returns the path of the workspace's file, or "" if there is none.
func (u *updating) workspaceFile() string { return cmp.Or(u.Workspace, app.NearestWorkspace(".")) }

// useSavedMapping makes an update read the file as the import did, and an import as the trial did,
// unless --mapping names another way. With --as the rows are places, so a mapping that takes them
// for systems is not about this import.
func (im *importing) useSavedMapping(a *app.App) {
	if im.mapping != "" {
		return
	}
	file := baseName(im.file) + mapping.Suffix
	beside := filepath.Join(filepath.Dir(im.file), file)
	if !exists(file) { // The command may run in a folder below the workspace's.
		file = filepath.Join(filepath.Dir(im.update.workspaceFile()), file)
	}
	counts, isElsewhere := im.update.isOn && exists(file) || isTried(file), isTried(beside) && !sameFile(beside, file)
	switch {
	case isElsewhere && counts:
		a.Note("warning: %s has choices from a trial, but this folder's mapping comes first. To use them, give it with --mapping.", term.Line(beside))
	case isElsewhere:
		file = beside
	case !counts:
		return
	}
	if m, err := readMapping(file); err == nil && im.as != "" && m.Rows.AreRecords() {
		a.Note("Not using the mapping in %s: its rows are %s, and --as makes them places.", term.Line(file), m.Rows)
		return
	}
	im.mapping, im.isMappingAway = file, !counts
	a.Note("Using the mapping in %s.", term.Line(file))
}

func isTried(file string) bool {
	text, _ := app.ReadYAML(file, draft.MaxDocument) // readMapping reports it, if the file counts.
	return tables.IsTried(text)
}

func runUpdate(ctx context.Context, a *app.App, im *importing) (err error) {
	u := &im.update
	if im.asJSON && !u.dryRun && !u.yes {
		return app.Usage(errors.New("--json can't ask for confirmation"), "add --dry-run, or --yes and --reason")
	}
	if u.dryRun {
		u.client, err = a.Dial(ctx, u.Connection, u.ws)
	} else {
		err = u.connect(ctx, a)
	}
	if err != nil {
		return err
	}
	defer u.Close()

	u.noteLost(ctx, a, filepath.Dir(im.file))
	if !u.dryRun {
		u.collectUpdates(ctx, a, im.file)
	}
	plan, err := u.firstPlan(ctx, a, im)
	if err != nil {
		return err
	}
	defer func() {
		if err != nil && !im.isCommitted && !u.dryRun && ctx.Err() == nil {
			u.declineEarly(ctx, a, plan)
		}
	}()
	choices, shown, err := u.show(a, im, plan)
	if err != nil {
		return err
	}
	if !im.asJSON {
		return u.answerAndPublish(ctx, a, im, plan, choices, shown)
	}

	out := a.Out
	a.Out = a.Err // What publishing says is for people.
	err = u.answerAndPublish(ctx, a, im, plan, choices, shown)
	a.Out = out
	shown.dropUnsigned()
	return errors.Join(err, term.PrintJSON(out, shown))
}

// declineEarly tells the town of the columns and rows that a run keeps back, although it has gone no further.
func (u *updating) declineEarly(ctx context.Context, a *app.App, plan *tables.Plan) {
	out, err := plan.Drafts(tables.Choices{Choices: update.Choices{Reason: "It is not signed."}})
	if err == nil {
		_ = u.office(a).Decline(ctx, out.Run) // The run's own error says more.
	}
}

// firstPlan reads the city, asks what the table's card leaves open, and takes --same.
func (u *updating) firstPlan(ctx context.Context, a *app.App, im *importing) (*tables.Plan, error) {
	if err := im.readCity(ctx, a); err != nil {
		return nil, err
	}
	if err := im.settle(a); err != nil {
		return nil, err
	}

	plan, err := im.askAndPlan(a, im.planUpdate)
	if err != nil {
		return nil, err
	}
	if plan.Report.Drafts == 0 && plan.Count(update.Missing) == 0 {
		done := newImported(im.Sheet)
		done.tableAccount.add(plan.Report)
		return nil, im.noDraftsError(done)
	}
	return u.renameByFlag(im, plan)
}

// answerAndPublish takes the answers to a plan that was shown, and publishes what they decide.
func (u *updating) answerAndPublish(ctx context.Context, a *app.App, im *importing, plan *tables.Plan, c update.Choices, shown *updated) (err error) {
	isScript := !im.HasPerson && !u.dryRun
	if isScript && !im.IsDecided() {
		return im.refuseUndecided()
	}

	if plan, err = u.reviewRows(a, im, plan, &c, shown); err != nil {
		return err
	}

	undecided := plan.Undecided(c)
	shown.noteWaiting(plan, c)
	shown.printWaiting(a, plan, c)

	if err := u.publish(ctx, a, im, plan, c, shown); err != nil {
		return err
	}
	if im.complete {
		if err := im.completeRows(ctx, a, plan); err != nil {
			return err
		}
	}
	if isScript && len(undecided) > 0 {
		return u.leaveWaiting(im, shown, len(undecided))
	}
	return nil
}

// show prints a plan's differences, unless they go into JSON, and returns what the flags say of them.
func (u *updating) show(a *app.App, im *importing, plan *tables.Plan) (update.Choices, *updated, error) {
	choices, err := u.choices(plan.Result)
	if err != nil {
		return choices, nil, err
	}
	plan.CountConfirmed(u.confirmed)
	shown := newUpdated(im, plan.Result)
	shown.isDiscreet = !im.HasPerson && !u.dryRun && plan.WhyWorking() != ""
	shown.warn(a, plan.Warnings)
	if im.asJSON {
		return choices, shown, nil
	}
	if plan.HasNewRows() && !shown.isDiscreet {
		printAssumed(a, im.Assumed())
	}
	shown.print(a, im, plan.Result)
	return choices, shown, nil
}

// planUpdate holds the file against what readCity has read.
func (im *importing) planUpdate() (*tables.Plan, error) {
	im.city.ListName = im.listName(im.city.Records)
	plan, err := im.Plan(*im.city)
	if err != nil {
		return nil, im.adviseUpdate(err)
	}
	return plan, im.update.read.Err()
}

// listsHint names the published lists for a script that has given no nickname, or returns "".
func (im *importing) listsHint(records []publication.Published) string {
	var lists []string
	for _, r := range records {
		isImportedList := r.Body.GetSourceId() == importer.Table+":"+r.Body.GetNickname() && r.Body.GetDeployment() != nil
		if isImportedList && r.Stands() && len(lists) < term.MaxItems {
			lists = append(lists, r.Body.GetNickname())
		}
	}
	if lists == nil || !im.IsList() || im.as != "" {
		return ""
	}
	return ". The city's published lists have the nicknames " + strings.Join(lists, ", ")
}

// choices returns what the flags say. A key that no row has is an error, because the file or the
// log has changed since somebody chose it.
func (u *updating) choices(result *update.Result) (update.Choices, error) {
	c := update.Choices{Reason: u.reason, AddWords: u.addWords, Yes: map[string]bool{}, Keep: map[string]bool{}}
	states := map[string]update.State{}
	for _, r := range slices.Concat(result.Lists, result.Rows) {
		states[r.Key] = r.State
		if r.FollowsList && slices.Contains(u.keep, r.Key) {
			err := fmt.Errorf("--keep: only the details of %s change, and a list takes all its details or none", r.Key)
			return c, app.Usage(err, "change the cell back, or keep the whole list with --keep "+r.Subject.String())
		}
	}
	for _, n := range result.Notes {
		switch {
		case n.Why == update.Untold:
			states[n.Key] = update.Missing
		case n.IsUnsettled:
			states[n.Key] = cmp.Or(states[n.Key], update.Changed)
		}
	}

	const hint = "--dry-run shows the key of each row in brackets"
	for _, key := range u.withdraw {
		if c.Yes[key] = true; states[key] != update.Missing {
			return c, app.Usage(fmt.Errorf("--withdraw: no missing row has the key %q", key), hint)
		}
	}
	for _, key := range u.keep {
		if c.Keep[key] = true; states[key] != update.Changed && states[key] != update.Missing {
			return c, app.Usage(fmt.Errorf("--keep: no changed or missing row has the key %q", key), hint)
		}
		if c.Yes[key] {
			return c, app.Usage(fmt.Errorf("--keep and --withdraw both have the key %q", key), "leave one of them out")
		}
	}
	return c, nil
}

// publish asks for the reason, and publishes the drafts.
func (u *updating) publish(ctx context.Context, a *app.App, im *importing, plan *tables.Plan, c update.Choices, shown *updated) error {
	result := plan.Result
	mayAsk := a.Terminal && !u.yes && !u.dryRun
	if err := offerWords(a, result, &c, mayAsk); err != nil {
		return err
	}
	out, err := im.askAndDraft(a, plan, c)
	if errors.Is(err, update.ErrNoReason) {
		if c.Reason, err = u.askReason(a, mayAsk); err == nil {
			out, err = im.askAndDraft(a, plan, c)
		}
	}
	if errors.Is(err, update.ErrNoReason) {
		return app.Usage(err, "give --reason \"…\": it is published with every changed record. Nothing was published")
	}
	if err != nil {
		return err
	}
	if out.Run.IsUnreviewed && len(out.Changed)+len(out.New) > 0 {
		return u.stopForReview(ctx, a, im, out, shown)
	}
	shown.assume(im.Unanswered(out.Uses))
	shown.decide(a, c, len(out.Changed)+len(out.New))
	shown.Cells = result.Report.Cells
	shown.refuse(a, out.Refused)
	// What was shown holds only if every missing row is withdrawn, no record is kept, and no row is held.
	u.hasShownChanges = shown.stay == 0 && len(result.Unconfirmed(c)) == 0 && len(c.Keep) == 0 && !c.AddWords && len(result.Rows) <= shownRows
	u.hasShownChanges = u.hasShownChanges || im.HasPerson || shown.isDiscreet
	if err := u.send(ctx, a, im, out, shown); err != nil || out.Refused == nil {
		return err
	}
	a.Say("%s set apart: see above.", term.Count(len(out.Refused), "row is", "rows are"))
	return &app.SilentError{Code: app.ExitFalse}
}

// send gives the town the run's decisions and publishes the drafts, or only checks them.
func (u *updating) send(ctx context.Context, a *app.App, im *importing, out *tables.Drafts, shown *updated) error {
	if !u.dryRun {
		if err := im.commit(out); err != nil {
			return fmt.Errorf("remembering the table: %w", err)
		}
	}

	drafts := slices.Concat(out.Changed, out.New)
	if len(drafts) == 0 {
		a.Say("Nothing to publish.")
		if u.dryRun {
			return nil
		}
		u.removeReview(a, baseName(im.file))
		return u.decide(ctx, a, im, out.Run)
	}

	source, err := sourceOfUpdate(im.file, drafts)
	if err != nil {
		return err
	}
	source.Run = out.Run
	if u.dryRun {
		source.Unsaved = out.Private
		return u.rehearse(ctx, a, source)
	}

	err = u.Publish(ctx, a, source)
	if shown.Published = err == nil; shown.Published {
		u.removeReview(a, baseName(im.file))
	}
	if err != nil && !u.hasBegun {
		_ = u.office(a).Decline(ctx, out.Run) // The folder has her noes too, and the first error says more.
	}
	return err
}

// sourceOfUpdate names the source after its drafts. A run that follows a lost connection then sends
// what was signed, and never takes that for other drafts.
func sourceOfUpdate(file string, drafts []*draft.Draft) (*office.Source, error) {
	bare := make([]*draft.Draft, len(drafts))
	for i, d := range drafts {
		bare[i] = new(*d)
		bare[i].Unknown = nil // It names the run, which is another one once the card is written.
	}
	text, err := draft.FormatLines(bare)
	if err != nil {
		return nil, err
	}
	for _, d := range drafts {
		text = append(text, d.Base[:]...)
	}
	return office.Composed(".", "update", fmt.Sprintf("%s-%.4x", baseName(file), sha256.Sum256(text)), drafts...), nil
}

// rehearse checks the drafts as publishing would, and sends nothing.
func (u *updating) rehearse(ctx context.Context, a *app.App, source *office.Source) error {
	o := u.office(a)
	o.Ask = func(_ *office.Source, q assumption.Assumption) (bool, error) {
		return q.Question != assumption.Uses, nil
	} // They were listed.
	plan, err := o.Prepare(ctx, source)
	if err != nil {
		return office.AdviseTrust(err)
	}
	printFailures(a, source.File, plan.Problems())
	if n := len(plan.Problems()); n > 0 {
		a.Say("%d to fix before publishing.", n)
		return &app.SilentError{Code: app.ExitFalse}
	}
	printUpdates(a, plan)
	a.Say("Would publish %s. Nothing was published.", term.Count(plan.Count(), "record", "records"))
	return nil
}

func (u *updating) askReason(a *app.App, mayAsk bool) (string, error) {
	switch {
	case u.dryRun:
		return "The register was updated.", nil // It is not published.
	case !mayAsk:
		return "", update.ErrNoReason
	}
	return a.Ask(a.Out, "Why do the records change? The reason is published with them: ")
}

// offerWords asks once for all records whether they get the words that they lack.
func offerWords(a *app.App, result *update.Result, c *update.Choices, mayAsk bool) error {
	if result.Offers == nil || c.AddWords {
		return nil
	}
	if !mayAsk {
		a.Say("The original text that the records lack is not added. To add only that, give --add-words.")
		return nil
	}
	agrees, err := a.Agrees("Add the original text that the records lack? Their codes stay as they are.")
	c.AddWords = agrees
	return err
}
