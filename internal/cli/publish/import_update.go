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
	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/drafting/shorthand"
	"github.com/cityproof/cityproof/internal/drafting/update"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/office/tables"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/publication"
	"github.com/cityproof/cityproof/internal/register/stoplist"
)

// updating holds the flags of import --update.
type updating struct {
	Publisher
	isOn, dryRun, withdrawMissing, addWords bool
	reason                                  string
	withdraw, keep, confirm, same           []string
	stops                                   *stoplist.List // see exchangeStops
}

func (u *updating) flags(cmd *cobra.Command) {
	u.Flags(cmd)
	cmd.Flags().BoolVar(&u.isOn, "update", false, "compare the file with what it declared, and publish the difference")
	cmd.Flags().BoolVar(&u.dryRun, "dry-run", false, "show the difference and publish nothing; it needs no key")
	cmd.Flags().StringVar(&u.reason, "reason", "", "why the records change, in their language (default: ask)")
	cmd.Flags().StringSliceVar(&u.withdraw, "withdraw", nil, "`key` of a missing row to withdraw; may be repeated")
	cmd.Flags().BoolVar(&u.withdrawMissing, "withdraw-missing", false, "withdraw all missing rows")
	cmd.Flags().BoolVar(&u.addWords, "add-words", false, "add the table's original text to records that were published without it")
	cmd.Flags().StringSliceVar(&u.keep, "keep", nil, "`key` of a changed row whose record stays as it is; may be repeated")
	cmd.Flags().StringSliceVar(&u.confirm, "confirm", nil, "`key` of a row that waits for a yes of its own, or all; may be repeated")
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
	if m, err := readMapping(file); err == nil && im.as != "" && (m.Rows == mapping.Systems || m.Rows == mapping.DataUses) {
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

func runUpdate(ctx context.Context, a *app.App, im *importing, ws shorthand.Workspace) (err error) {
	u := &im.update
	if im.asJSON && !u.dryRun && !u.yes {
		return app.Usage(errors.New("--json can't ask for confirmation"), "add --dry-run, or --yes and --reason")
	}
	u.ws = ws
	if u.dryRun {
		u.client, err = a.Dial(ctx, u.Connection, ws)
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
	u.exchangeStops(ctx, a)
	result, err := im.askAndPlan(a, func() (*tables.Plan, error) { return u.plan(ctx, a, im) })
	if err != nil {
		return err
	}
	if result.Report.Drafts == 0 {
		done := newImported(im.Sheet)
		done.tableAccount.add(result.Report)
		return im.noDraftsError(done)
	}
	result, err = u.renameByFlag(ctx, a, im, result)
	if err != nil {
		return err
	}
	choices, shown, err := u.show(a, im, result)
	if err != nil {
		return err
	}
	publish := func() error {
		renamed := len(im.Renamed)
		if err := u.tickRows(a, im, result, &choices); err != nil {
			return err
		}
		if len(im.Renamed) > renamed { // She has not seen what those rows change in their records.
			if result, err = u.plan(ctx, a, im); err != nil {
				return err
			}
			if _, shown, err = u.show(a, im, result); err != nil {
				return err
			}
		}
		if err := u.publish(ctx, a, im, result, choices, shown); err != nil || !im.complete {
			return err
		}
		return im.completeRows(ctx, a, result)
	}
	if !im.asJSON {
		return publish()
	}
	out := a.Out
	a.Out = a.Err // What publishing says is for people.
	err = publish()
	a.Out = out
	return errors.Join(err, term.PrintJSON(out, shown))
}

// show prints a plan's differences, unless they go into JSON, and returns what the flags say of them.
func (u *updating) show(a *app.App, im *importing, plan *tables.Plan) (update.Choices, *updated, error) {
	choices, err := u.choices(plan.Result)
	if err != nil {
		return choices, nil, err
	}
	shown := newUpdated(im, plan.Result)
	shown.warn(a, plan.Warnings)
	if im.asJSON {
		return choices, shown, nil
	}
	if plan.HasNewRows() {
		printAssumed(a, im.Assumed())
	}
	shown.print(a, im, plan.Result)
	if im.Unpublished() != nil && plan.LacksWords() && !im.HasPerson {
		a.Say("%s", a.Fit("If an older release could not read a column that now stays private, --add-words publishes it."))
	}
	return choices, shown, nil
}

// plan reads the city's records, and holds the file against them.
func (u *updating) plan(ctx context.Context, a *app.App, im *importing) (*tables.Plan, error) {
	total := uint64(0)
	for _, kind := range declaration.Kinds() {
		next, _ := u.client.NextNumber(ctx, kind) // It only sizes the bar.
		total += uint64(max(next, 1)) - 1
	}
	report, end := a.Progress("reading the records")
	city, err := office.ReadCity(ctx, u.client, func(read uint64) { report(read, max(total, read)) })
	if end(); err != nil {
		return nil, office.AdviseTrust(err)
	}
	im.AddsWords = u.addWords
	history := &watchedHistory{History: city.History}
	result, err := im.Plan(tables.City{ListName: im.listName(city.Records), History: history, Records: city.Records, LacksOwnWords: !u.client.Known().TakesWords(), Stops: u.stops})
	switch {
	case errors.Is(err, update.ErrMemory):
		return nil, app.Usage(err, "restore "+term.Line(filepath.Join(filepath.Dir(u.workspaceFile()), update.MemoryFile))+" from a backup, or remove it: "+
			"rows are then compared with the first revisions of their records")
	case errors.Is(err, update.ErrWithheld):
		return nil, app.Usage(err, "to update that list, give its nickname with --as; if this is another list, import it without --update")
	case errors.Is(err, update.ErrDiscontinued):
		return nil, app.Usage(err, "give the mapping with which the list was published, with --mapping; if this is another list, give another nickname with --as. Nothing was published")
	case errors.Is(err, update.ErrDoubled):
		return nil, app.Usage(err, "to update that list, give its nickname with --as; if other devices stand at those places, give their type in a mapping. Nothing was published")
	case errors.Is(err, update.ErrUndivided):
		return nil, app.Usage(err, "put the column back, or give its new header that meaning in a mapping; nothing was published")
	case err != nil && history.attachmentErr == nil && city.Err() == nil:
		return nil, app.Usage(err, im.readingHint()+im.listsHint(city.Records))
	}
	return result, cmp.Or(err, city.Err())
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

// watchedHistory notes that the node has failed to give an attachment, which is no fault of the table.
type watchedHistory struct {
	*office.History
	attachmentErr error
}

func (h *watchedHistory) Attachment(sum [sha256.Size]byte) ([]byte, error) {
	data, err := h.History.Attachment(sum)
	h.attachmentErr = cmp.Or(h.attachmentErr, err)
	return data, err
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
		if n.Why == update.Untold {
			states[n.Key] = update.Missing
		}
	}
	const hint = "--dry-run shows the key of each row in brackets"
	for _, key := range u.withdraw {
		if c.Yes[key] = true; states[key] != update.Missing {
			return c, app.Usage(fmt.Errorf("--withdraw: no missing row has the key %q", key), hint)
		}
	}
	for _, key := range u.keep {
		if c.Keep[key] = true; states[key] != update.Changed {
			return c, app.Usage(fmt.Errorf("--keep: no changed row has the key %q", key), hint)
		}
	}
	return c, nil
}

// publish asks what the flags have left open, and publishes the drafts.
func (u *updating) publish(ctx context.Context, a *app.App, im *importing, plan *tables.Plan, c update.Choices, shown *updated) error {
	result := plan.Result
	mayAsk := a.Terminal && !u.yes && !u.dryRun
	if mayAsk && u.withdraw == nil && !u.withdrawMissing {
		if err := askMissing(a, result, c.Yes); err != nil {
			return err
		}
	}
	left := plan.Unconfirmed(c)
	shown.Unconfirmed = differences(left)
	printUnconfirmed(a, left)
	if u.withdrawMissing {
		withdrawMissing(a, result, c)
	}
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
	shown.assume(im.Unanswered(out.Uses))
	shown.decide(a, c, len(out.Changed)+len(out.New))
	shown.Cells = result.Report.Cells
	shown.refuse(a, out.Refused)
	// What was shown holds only if every missing row is withdrawn, no record is kept, and no row is held.
	u.hasShownChanges = shown.stay == 0 && !result.HoldsRows(c) && u.keep == nil && !c.AddWords && len(result.Rows) <= shownRows
	if err := u.send(ctx, a, im, out, shown); err != nil || out.Refused == nil {
		return err
	}
	a.Say("%s set apart: see above.", term.Count(len(out.Refused), "row is", "rows are"))
	return &app.SilentError{Code: app.ExitFalse}
}

// send saves the memory and publishes the drafts, or only checks them.
func (u *updating) send(ctx context.Context, a *app.App, im *importing, out *tables.Drafts, shown *updated) error {
	drafts := slices.Concat(out.Changed, out.New)
	if !u.dryRun {
		if err := im.commit(out); err != nil {
			return fmt.Errorf("remembering the table: %w", err)
		}
		u.shareStops(ctx, a, out)
	}
	if len(drafts) == 0 {
		a.Say("Nothing to publish.")
		return nil
	}
	source, err := sourceOfUpdate(im.file, drafts)
	if err != nil {
		return err
	}
	source.HasHeldRows = true
	if u.dryRun {
		source.Unsaved = out.Private
		return u.rehearse(ctx, a, source)
	}
	err = u.Publish(ctx, a, source)
	shown.Published = err == nil
	return err
}

// sourceOfUpdate names the source after its drafts. A run that follows a lost connection then sends
// what was signed, and never takes that for other drafts.
func sourceOfUpdate(file string, drafts []*draft.Draft) (*office.Source, error) {
	text, err := draft.FormatLines(drafts)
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
	plan, err := u.office(a).Prepare(ctx, source)
	if err != nil {
		return office.AdviseTrust(err)
	}
	printFailures(a, source.File, plan.Problems())
	if n := len(plan.Problems()); n > 0 {
		a.Say("%d to fix before publishing.", n)
		return &app.SilentError{Code: app.ExitFalse}
	}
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

// withdrawMissing gives each missing row its yes, unless one of them may be a held row under its old name.
func withdrawMissing(a *app.App, result *update.Result, c update.Choices) {
	if result.HoldsRows(c) && result.Count(update.Missing) > 0 {
		a.Say("%s", a.Fit("--withdraw-missing withdraws nothing while a new row is held, because that may be a missing row under another name."))
		return
	}
	for _, r := range result.Rows {
		c.Yes[r.Key] = c.Yes[r.Key] || r.State == update.Missing
	}
}

// askMissing asks about each missing row. Any answer but a yes keeps it.
func askMissing(a *app.App, result *update.Result, yes map[string]bool) error {
	isAll := false
	for _, r := range result.Rows {
		if r.State != update.Missing {
			continue
		}
		if yes[r.Key] = isAll; isAll {
			continue
		}
		answer, err := a.Ask(a.Out, fmt.Sprintf("Withdraw %s? [y/N, or all, none] ", nameOfRow(r)))
		if err != nil {
			return err
		}
		switch strings.ToLower(answer) {
		case "y", "yes":
			yes[r.Key] = true
		case "all":
			yes[r.Key], isAll = true, true
		case "none":
			return nil
		}
	}
	return nil
}
