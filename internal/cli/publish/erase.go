package publish

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/local"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/office/erasure"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/publication"
	"github.com/cityproof/cityproof/internal/register/stoplist"
	"github.com/cityproof/cityproof/internal/register/words"
)

// eraser holds the flags of erase.
type eraser struct {
	Publisher
	dir                                                string
	revision                                           uint32
	ground, authority, citation, reason, without       string
	emergency, withNotices, again, keeps, allRevisions bool
	forgets, onlyGivesWords                            bool
	column, table                                      string

	act   office.ErasureAct
	begun *office.Begun // nil while nothing of the act is in the log
	// hasAsked has the revisions about which she has said whether they mean somebody else.
	hasAsked map[string]bool
	strays   []string // see update.Column.Strays
}

func eraseCommand(a *app.App) *cobra.Command {
	e := eraser{hasAsked: map[string]bool{}}
	e.awaitsLater = true
	cmd := &cobra.Command{
		Use:   "erase SUBJECT --ground GROUND --authority WHO --reason TEXT",
		Short: "Remove a record's body by order; the signed notice of it stays",
		Long: `Publishes a notice that says which body is erased, on what ground and by whose
authority, and has the node delete that body. Its entry in the log, the notice
and a visible gap remain, and every proof still holds. It can't be undone.
The command exits with 0 only when the text has left the log and the node's
backup. If that takes longer than --wait, or anything cuts it off, the exit code
is 3, and the same command finishes the erasure.

To take a name out of a record, give it to --keep-without. If you amend the
record first, pages and monitors show the name as what has changed. Every
revision that has the name goes in one step: of this record, of its data uses
and of the notices about them. Each record stays, without the name.

All of the city's other records are searched too, with their past. One may mean
a namesake, so a terminal asks about each. With --yes they stay and are listed,
and the exit code is 2, unless --allow-erased says that they mean somebody else.
It is 3 if something could not be read.

Without words, one revision goes, and the command lists those that stay. Either
way, the notices of change and yearly reports that quote the text go with it.

With --column and no SUBJECT, a column goes from every revision of a table's
records. The records stay, and the column is private from then on.

A fingerprint of what is erased goes on the city's private stop list, which keeps
every officer from publishing it again by mistake. With --forget, the command
erases nothing: it deletes the entries of a record from that list, or the entry
with an id. Without an argument, --forget shows what the list holds.

If the list lacks the words of an earlier erasure, scripts publish nothing. Give
them to --keep-without, with no ground, authority or reason, or waive them with
--forget.

Grounds: court_order, legal_duty, personal_data. Nodes that copy the log obey at
once for personal_data and with --emergency, and otherwise after 14 days.`,
		Example: `  cityproof erase dep/17 --ground court_order --authority "Rechtbank Den Haag" --reason "…"
  cityproof erase --column "Case officer" --ground personal_data --authority "Privacy office" --reason "…"
  cityproof erase --forget
  cityproof erase --forget dep/17`,
	}
	e.addFlags(cmd)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if e.forgets {
			return forget(cmd.Context(), a, &e.Publisher, args)
		}
		if cmd.Flags().Changed("all-revisions") && e.allRevisions && !e.keeps {
			return app.Usage(errors.New("--all-revisions needs the words to look for"), "give them to --keep-without")
		}
		e.allRevisions = e.allRevisions && e.keeps
		return e.withJSON(a, func(a *app.App) error { return e.run(cmd.Context(), a, args) })
	}
	return cmd
}

func (e *eraser) addFlags(cmd *cobra.Command) {
	e.flagsWithJSON(cmd)
	cmd.Flags().BoolVar(&e.forgets, "forget", false, "erase nothing, and delete a record's or a row's entry from the stop list")
	cmd.Flags().Uint32Var(&e.revision, "revision", 0, "which revision (default: the newest)")
	cmd.Flags().StringVar(&e.ground, "ground", "", "court_order, legal_duty or personal_data")
	cmd.Flags().StringVar(&e.authority, "authority", "", "who orders it")
	cmd.Flags().StringVar(&e.citation, "citation", "", "the law or ruling that requires it")
	cmd.Flags().StringVar(&e.reason, "reason", "", "why, in the workspace's language; never repeat what is erased")
	cmd.Flags().StringVar(&e.dir, "dir", ".", "`folder` for the receipt")
	cmd.Flags().BoolVar(&e.emergency, "emergency", false, "a court's emergency order")
	cmd.Flags().BoolVar(&e.withNotices, "with-notices", true, "also erase the notices that quote the text; =false leaves them")
	cmd.Flags().BoolVar(&e.again, "again", false, "order it again, on another ground or with another key, for copies that still serve it")
	cmd.Flags().StringVar(&e.without, "keep-without", "", "keep the record, with […] in place of these `words`")
	cmd.Flags().BoolVar(&e.allRevisions, "all-revisions", true, "with --keep-without, erase every revision that has the words; =false takes only the newest")
	cmd.Flags().StringVar(&e.column, "column", "", "take the column with this `header` out of all records of its table")
	cmd.Flags().StringVar(&e.table, "table", "", "with --column, the table's `name`, if several have that header")
	cmd.Flags().Lookup("wait").Usage = "how long to wait for the witnesses and the node's backup"

	cmd.Args = e.checkArgs
	for _, other := range []string{"forget", "keep-without", "revision", "all-revisions", "with-notices", "again"} {
		cmd.MarkFlagsMutuallyExclusive("column", other)
	}
	cmd.MarkFlagsMutuallyExclusive("forget", "keep-without")
	cmd.MarkFlagsMutuallyExclusive("forget", "revision")
	cmd.MarkFlagsMutuallyExclusive("keep-without", "revision")
	cmd.MarkFlagsMutuallyExclusive("all-revisions", "again")
}

// checkArgs also says which flags are required, which depends on the others.
func (e *eraser) checkArgs(cmd *cobra.Command, args []string) error {
	if e.forgets {
		return cobra.MaximumNArgs(1)(cmd, args)
	}
	e.keeps = cmd.Flags().Changed("keep-without")
	needed := []string{"ground", "authority", "reason"}
	e.onlyGivesWords = e.keeps && !slices.ContainsFunc(needed, cmd.Flags().Changed)
	for _, name := range needed { // Cobra checks these after the arguments.
		if !e.onlyGivesWords {
			_ = cmd.MarkFlagRequired(name)
		}
	}
	if cmd.Flags().Changed("column") {
		return cobra.NoArgs(cmd, args)
	}
	return cobra.ExactArgs(1)(cmd, args)
}

// orderAbout searches for what is left to erase of a record, and orders that. Where nobody can be asked, it
// returns the other records that have the words.
func (e *eraser) orderAbout(ctx context.Context, a *app.App, subject string) (*erasureRound, error) {
	query := erasure.Query{Subject: subject, Revision: e.revision, Words: e.without, OnlyWords: e.keeps, Chooses: e.chooses, Marks: e.marks(ctx, a)}
	found, err := erasure.Find(ctx, e.client, query)
	if err != nil {
		return nil, err
	}
	round := &erasureRound{found: found}
	if e.begun == nil {
		if isDone, err := e.begin(ctx, a, found); isDone || err != nil {
			return nil, err
		}
	}

	order, err := e.order(found)
	if err != nil {
		return nil, err
	}
	round.undecided, err = e.offerOthers(a, found, &order)
	if err != nil {
		return nil, err
	}
	if order.Erase == nil && (e.begun != nil || round.undecided != nil) {
		return round, nil
	}
	if order.Erase == nil && e.keeps { // The plan says why the words are not there.
		order.Erase = []*erasure.Revision{found.Named}
		order.Keep = order.Erase
	}

	round.plan, err = planErasure(a, found, order, subject)
	if err != nil {
		return nil, err
	}
	printErased(a, round.plan)
	e.printLeft(a, found, round.plan, round.undecided)
	return round, nil
}

// begin says what only a new act needs to. It reports whether all that was to do was to give words to the stop list.
func (e *eraser) begin(ctx context.Context, a *app.App, found *erasure.Found) (isDone bool, _ error) {
	if found.Named.Body == nil && !e.allRevisions {
		sayUnsearched(a, found)
	}
	if found.Named.ErasedBy == nil {
		a.NoEffect("again", "it is not erased yet")
	}
	return e.giveWords(ctx, a, found)
}

// chooses takes no revision for a part of a longer word, because nobody ticks each as at the desk.
func (e *eraser) chooses(r *erasure.Revision) bool {
	if r.Ordered != nil && e.begun.HasNotice(r.Ordered.Subject) {
		return false
	}
	if !e.allRevisions {
		return r.IsNamed && (e.begun == nil || !e.keeps || r.HasWholeWords)
	}
	subject := r.Statement.Subject
	isOtherNotice := subject.Kind == declaration.Notice && subject.String() != r.Group
	return r.IsOwn && r.IsPublic() && r.HasWholeWords && (e.withNotices || !isOtherNotice)
}

// marks judges the city by an index that is not kept, because it has the texts.
func (e *eraser) marks(ctx context.Context, a *app.App) erasure.Marks {
	return func(city string, read func(context.Context, *index.View, []rulebook.Mark) error) (book *rulebook.Book, _ error) {
		limited, cancel := context.WithTimeout(ctx, time.Minute)
		defer cancel()
		source := app.RegisterAt(a, e.Connection)
		source.Narrow(city, local.Marks)
		source.Unkept()
		err := source.Use(limited, a, func(x *index.Index) (err error) {
			judge := rulebook.New(x, rulebook.Options{})
			book, _, err = judge.Book(limited, "")
			if err != nil {
				return err
			}
			marks, err := judge.Marks(limited, "", []string{city}, "", 0)
			if err != nil {
				return err
			}
			return x.Read(limited, "", func(v *index.View) error { return read(limited, v, marks) })
		})
		return book, err
	}
}

// order returns what the flags say.
func (e *eraser) order(found *erasure.Found) (erasure.Order, error) {
	ground := declarationv1.ErasureGround_value["ERASURE_GROUND_"+strings.ToUpper(e.ground)]
	o := erasure.Order{
		Erase: found.Chosen, Ground: declarationv1.ErasureGround(ground), Emergency: e.emergency, Again: e.again,
		Authority: e.authority, Citation: e.citation, Reason: e.reason, Language: e.ws.Language, Contact: e.ws.Contact,
		Allows: func(string) bool { return e.allowErased },
	}
	if ground == 0 {
		return o, app.Usage(fmt.Errorf("unknown ground %q", e.ground), "court_order, legal_duty or personal_data")
	}

	switch {
	case e.allRevisions || e.column != "":
		o.Keep = erasure.Keepable(o.Erase)
	case e.keeps:
		o.Keep = o.Erase
	}
	for _, q := range found.Quotes {
		if q.IsTaken && q.IsPublic() && e.withNotices {
			e.take(&o, q.Revision)
		}
	}
	return o, nil
}

// take adds revisions to an order. Their records stay if there are words to leave out.
func (e *eraser) take(o *erasure.Order, revisions ...*erasure.Revision) {
	o.Erase = slices.Concat(o.Erase, revisions)
	if e.keeps {
		o.Keep = slices.Concat(o.Keep, erasure.Keepable(revisions))
	}
}

// planErasure is erasure.Plan with the command's hints.
func planErasure(a *app.App, found *erasure.Found, order erasure.Order, subject string) (*erasure.Proposal, error) {
	plan, err := erasure.Plan(found, order, a.Now())
	if errors.Is(err, erasure.ErrErased) {
		return nil, app.Refused(err, "cityproof show "+term.Line(subject)+" shows the notice; if a copy still serves personal data, add --again")
	}
	if repeat, ok := errors.AsType[*erasure.RepeatError](err); ok {
		hint := "nothing was erased; give --" + repeat.Field + " without these words"
		if repeat.IsGuess {
			hint += ", or add --allow-erased if they name nobody"
		}
		return nil, app.Refused(err, hint)
	}
	if err != nil {
		return nil, app.Refused(err, "nothing was erased; cityproof show prints its texts")
	}
	return plan, nil
}

// printErased says what goes, and what the kept records will say.
func printErased(a *app.App, plan *erasure.Proposal) {
	for _, kept := range plan.Kept {
		name := "The record"
		if len(plan.Erased) > 1 || !kept.Of.IsNamed {
			name += " " + kept.Of.Statement.Subject.String()
		}
		if kept.Texts != nil {
			a.Say("%s stays, and will say:", name)
		}
		for _, text := range kept.Texts {
			a.Say("  %s", term.Line(text))
		}
		if kept.TakenOff != nil {
			a.Say("%s stays WITHOUT these files, links and addresses, which have the words:", name)
		}
		for _, what := range kept.TakenOff {
			a.Say("  %s", term.Line(what))
		}
		if kept.Longer != nil {
			a.Say("These longer words STAY: %s", term.Line(strings.Join(kept.Longer, ", ")))
		}
	}
	for _, header := range plan.Columns {
		a.Say("The cells under the header %q STAY. To take them back too, say no, and use --column.", term.Line(header))
	}
	for _, w := range plan.Warnings.All(erasure.PartStays) {
		a.Say("A part of the name STAYS in %s:", whereItStays(plan, w.Revision))
		for _, sentence := range w.Sentences {
			a.Say("  %s", term.Line(sentence))
		}
	}
	printUnsearchedFiles(a, plan.Warnings)
	if plan.Kept != nil && slices.ContainsFunc(plan.Stops, func(e stoplist.Entry) bool { return e.Kind == stoplist.Words }) {
		a.Say("If the record comes from a table, write […] there too. No update changes a\nfield that has this mark.")
	}
	for _, r := range plan.Erased {
		a.Say("Will erase the body of %s, revision %d (entry %d), for good.", r.Statement.Subject, r.Statement.Revision, r.Index)
	}
	if slices.ContainsFunc(plan.Erased, func(r *erasure.Revision) bool { return len(publication.Attachments(r.Body)) > 0 }) {
		a.Say("An attached file goes only when every revision that names it is erased.")
	}
	printUnsearched(a, plan)
}

// printUnsearched says what the search could not read.
func printUnsearched(a *app.App, plan *erasure.Proposal) {
	if w := plan.Warnings.Of(erasure.QuotesUnsearched); w != nil {
		a.Note("warning: could not read all notices, so some may go on quoting the text: %s", term.Line(w.Err.Error()))
	}
	if w := plan.Warnings.Of(erasure.RevisionsUnsearched); w != nil {
		a.Note("warning: could not read all records, so some may go on saying the same: %s", term.Line(w.Err.Error()))
	}
}

func whereItStays(plan *erasure.Proposal, r *erasure.Revision) string {
	if slices.ContainsFunc(plan.Kept, func(kept *erasure.Omission) bool { return kept.Of == r }) {
		return r.Statement.Subject.String()
	}
	return fmt.Sprintf("%s, revision %d", r.Statement.Subject, r.Statement.Revision)
}

// sayWhoServes says for how long others keep the text.
func (e *eraser) sayWhoServes(a *app.App, plan *erasure.Proposal) {
	switch {
	case !a.Profile().UsesAlliance(e.Root, e.Trust):
	case plan.IsUrgent:
		a.Say("Nodes that copy your log stop serving it as soon as the notice is final.")
	default:
		a.Say("On this ground, nodes that copy your log serve it until %s at least.", office.KeptUntil(a.Now()))
	}
	a.Say("Archives, downloads, and your own drafts and receipts keep the text.\nAfterwards, cityproof erasures shows which nodes still serve it.")
}

// warnOfDuties names the duties that the texts show to be met.
func warnOfDuties(a *app.App, book *rulebook.Book, plan *erasure.Proposal) {
	if w := plan.Warnings.Of(erasure.DutiesUnknown); w != nil {
		a.Note("Could not tell whether a duty rests on this text: %s", term.Line(w.Err.Error()))
	}
	if len(plan.Duties) > 0 {
		a.Note("%s", a.Fit("warning: "+words.English().Text("order.erase.marks")))
	}
	for _, id := range plan.Duties {
		a.Note("  %s %s", id, term.Line(book.Rule(id).Title))
	}
}

// sayUnsearched names the notices of change about a record whose text can't be looked for.
func sayUnsearched(a *app.App, found *erasure.Found) {
	a.Note("Its text can't be read, so no notice that quotes it can be found or erased with it.")
	if w := cmp.Or(found.Warnings.Of(erasure.QuotesUnsearched), found.Warnings.Of(erasure.RevisionsUnsearched)); w != nil {
		a.Note("Could not list the notices about it: %s", term.Line(w.Err.Error()))
	}
	for _, r := range found.Revisions {
		if r.MayQuote {
			a.Note("  %s may quote it: read it with cityproof show %[1]s --revision %d", r.Statement.Subject, r.Statement.Revision)
		}
	}
}
