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
	"google.golang.org/protobuf/proto"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/answers/finding"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/local"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/drafting/shorthand"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/publication"
	"github.com/cityproof/cityproof/internal/register/words"
)

// eraser holds the flags of erase.
type eraser struct {
	Publisher
	dir                                          string
	revision                                     uint32
	ground, authority, citation, reason, without string
	emergency, withNotices, again, keeps         bool
}

func eraseCommand(a *app.App) *cobra.Command {
	var e eraser
	cmd := &cobra.Command{
		Use:   "erase SUBJECT --ground GROUND --authority WHO --reason TEXT",
		Short: "Remove a record's body by order; the signed notice of it stays",
		Long: `Publishes a notice that says which body is erased, on what ground and by whose
authority, and has the node delete that body. Its entry in the log, the notice
and a visible gap remain, and every proof still holds. It can't be undone.
In an alliance the body goes once the notice is final; --final waits for that.
Other revisions stay, and so do the attached files that they name.

To take a name out of a record, give it to --keep-without. If you amend the
record first, pages and monitors show the name as what has changed.

Notices of change and yearly reports may quote the text. The command lists them,
and asks whether to erase them in the same step. With --yes they stay, unless
you add --with-notices.

Grounds: court_order, legal_duty, personal_data. Nodes that copy the log obey at
once for personal_data and with --emergency, and otherwise after 14 days.`,
		Args:    cobra.ExactArgs(1),
		Example: `  cityproof erase dep/17 --ground court_order --authority "Rechtbank Den Haag" --reason "…"`,
	}
	e.Flags(cmd)
	cmd.Flags().Uint32Var(&e.revision, "revision", 0, "which revision (default: the newest)")
	cmd.Flags().StringVar(&e.ground, "ground", "", "court_order, legal_duty or personal_data")
	cmd.Flags().StringVar(&e.authority, "authority", "", "who orders it")
	cmd.Flags().StringVar(&e.citation, "citation", "", "the law or ruling that requires it")
	cmd.Flags().StringVar(&e.reason, "reason", "", "why, in the workspace's language; never repeat what is erased")
	cmd.Flags().StringVar(&e.dir, "dir", ".", "`folder` for the receipt")
	cmd.Flags().BoolVar(&e.emergency, "emergency", false, "a court's emergency order")
	cmd.Flags().BoolVar(&e.withNotices, "with-notices", false, "also erase the notices that quote the text")
	cmd.Flags().BoolVar(&e.again, "again", false, "order it again, on another ground or with another key, for copies that still serve it")
	cmd.Flags().StringVar(&e.without, "keep-without", "", "keep the record, with […] in place of these `words`")
	for _, name := range []string{"ground", "authority", "reason"} {
		_ = cmd.MarkFlagRequired(name)
	}
	cmd.MarkFlagsMutuallyExclusive("keep-without", "revision")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		e.keeps = cmd.Flags().Changed("keep-without")
		return e.run(cmd.Context(), a, args[0])
	}
	return cmd
}

func (e *eraser) run(ctx context.Context, a *app.App, subject string) (err error) {
	if e.ws, err = app.FindWorkspace(e.Workspace, "."); err != nil {
		return err
	}
	c, err := a.Dial(ctx, e.Connection, e.ws)
	if err != nil {
		return err
	}
	defer c.Close()
	rec, err := toErase(ctx, a, c, e, subject)
	if err != nil {
		return err
	}
	order, err := e.order()
	if err != nil {
		return err
	}
	drafts, err := e.omit(a, rec, office.NewHistory(ctx, c).Attachment)
	if err != nil {
		return err
	}
	a.Say("Will erase the body of %s, revision %d (entry %d), for good.", rec.Statement.Subject, rec.Statement.Revision, rec.Index)
	if len(publication.Attachments(rec.Body)) > 0 {
		a.Say("An attached file goes only when every revision that names it is erased.")
	}
	quoting, err := e.offerNotices(ctx, a, c, rec)
	if err != nil {
		return err
	}
	all := append([]*client.Record{rec}, quoting...)
	e.warnOfMarks(ctx, a, all)
	e.sayWhoServes(a, order)
	for _, r := range all {
		drafts = append(drafts, e.Draft(office.Erasure(r, order, e.Text(e.reason))))
	}
	return runPublish(ctx, a, &e.Publisher, ".", func(shorthand.Workspace) ([]*office.Source, error) {
		return []*office.Source{office.Composed(e.dir, "erase", rec.Statement.Subject.String(), drafts...)}, nil
	})
}

// omit returns the amendment that --keep-without asks for, if any.
func (e *eraser) omit(a *app.App, rec *client.Record, get declaration.Getter) ([]*draft.Draft, error) {
	if !e.keeps {
		return nil, nil
	}
	o, err := office.Omit(rec, e.without, e.reason, get, a.Now())
	if err != nil {
		return nil, app.Refused(fmt.Errorf("%s: %w", rec.Statement.Subject, err), "nothing was erased; cityproof show prints its texts")
	}
	a.Say("The record stays, and will say:")
	for _, text := range o.Texts {
		a.Say("  %s", term.Line(text))
	}
	if o.Longer != nil {
		a.Say("These longer words STAY: %s", term.Line(strings.Join(o.Longer, ", ")))
	}
	a.Say("Other records, attached documents and pictures are not searched. If the record\ncomes from a table, write […] there too, or an update may offer the words again.")
	return []*draft.Draft{o.Draft}, nil
}

// toErase fetches and verifies the record whose body will be erased.
func toErase(ctx context.Context, a *app.App, c *client.Client, e *eraser, subject string) (*client.Record, error) {
	rec, err := c.Link(ctx, subject, e.revision)
	if err != nil {
		return nil, err
	}
	if rec.Body == nil {
		sayUnsearched(ctx, a, c, rec)
	}
	if rec.ErasedBy != nil && !e.emergency && !e.again { // An emergency order still ends the mirrors' 14 days.
		return nil, app.Refused(errors.New("it is erased already"), "cityproof show "+term.Line(subject)+" shows the notice; if a copy still serves personal data, add --again")
	}
	if rec.ErasedBy == nil {
		a.NoEffect("again", "it is not erased yet")
	}
	return rec, nil
}

// sayWhoServes says for how long others keep the text.
func (e *eraser) sayWhoServes(a *app.App, order *declarationv1.Erasure) {
	switch {
	case !a.Profile().UsesAlliance(e.Root, e.Trust):
	case declaration.IsUrgent(order):
		a.Say("Nodes that copy your log stop serving it as soon as the notice is final.")
	default:
		a.Say("On this ground, nodes that copy your log serve it until %s at least.", office.KeptUntil(a.Now()))
	}
	a.Say("Archives, downloads, and your own drafts and receipts keep the text.\nAfterwards, cityproof erasures shows which nodes still serve it.")
}

// warnOfMarks names the duties that the texts show to be met. Its index is not kept, because it has them.
func (e *eraser) warnOfMarks(ctx context.Context, a *app.App, records []*client.Record) {
	ctx, cancel := context.WithTimeout(ctx, time.Minute)
	defer cancel()
	city, source := records[0].Statement.City, app.RegisterAt(a, e.Connection)
	source.Narrow(city, local.Marks)
	source.Unkept()
	err := source.Use(ctx, a, func(x *index.Index) error {
		judge := rulebook.New(x, rulebook.Options{})
		book, _, err := judge.Book(ctx, "")
		if err != nil {
			return err
		}
		marks, err := judge.Marks(ctx, "", []string{city}, "", 0)
		if err != nil {
			return err
		}
		return x.Read(ctx, "", func(v *index.View) error {
			rules, err := finding.Evidenced(ctx, v, marks, records)
			if len(rules) > 0 {
				a.Note("%s", a.Fit("warning: "+words.English().Text("order.erase.marks")))
			}
			for _, id := range rules {
				a.Note("  %s %s", id, term.Line(book.Rule(id).Title))
			}
			return err
		})
	})
	if err != nil { // That must not hold up a court's order.
		a.Note("Could not tell whether a duty rests on this text: %s", term.Line(err.Error()))
	}
}

// sayUnsearched names the notices of change about a record whose text can't be looked for.
func sayUnsearched(ctx context.Context, a *app.App, c *client.Client, rec *client.Record) {
	a.Note("Its text can't be read, so no notice that quotes it can be found or erased with it.")
	search, err := office.ReadQuotes(ctx, c)
	if err != nil {
		a.Note("Could not list the notices about it: %s", term.Line(err.Error()))
	}
	for _, r := range search.Records {
		if n := r.Body.GetNotice(); n.GetType() == declarationv1.NoticeType_NOTICE_TYPE_CHANGE && slices.Contains(n.GetAbout(), rec.Statement.Subject.String()) {
			a.Note("  %s may quote it: read it with cityproof show %[1]s", r.Statement.Subject)
		}
	}
}

// offerNotices lists what repeats a part of rec, and returns the notices that are to go with it.
func (e *eraser) offerNotices(ctx context.Context, a *app.App, c *client.Client, rec *client.Record) (notices []*client.Record, err error) {
	if rec.Body == nil {
		return nil, nil
	}
	var quotes []office.Quote
	search, err := office.ReadQuotes(ctx, c)
	if err == nil {
		quotes, err = search.Of(ctx, rec)
	}
	if err != nil && e.withNotices {
		return nil, fmt.Errorf("looking for notices that quote it, which --with-notices needs: %w", err)
	} else if err != nil { // Damage in another record must not hold up a court's order.
		a.Note("warning: could not read all notices, so some may go on quoting the text: %s", term.Line(err.Error()))
	}
	var offered, others string
	for _, q := range quotes {
		if e.staysAnyway(q) {
			continue
		}
		line := fmt.Sprintf("\n  %s, revision %d: %s", q.Statement.Subject, q.Statement.Revision, cmp.Or(term.Line(q.Words), "a number, date or term"))
		if q.Notice == nil {
			others += line
		} else {
			offered, notices = offered+line, append(notices, q.Notice)
		}
	}
	if others != "" {
		a.Say("These have some of the same words, and stay public unless you erase each:%s", others)
	}
	if notices == nil {
		return nil, nil
	}
	a.Say("These notices quote it:%s", offered)
	// Scripts pass --yes for the one body that they name.
	isAgreed := e.withNotices
	if !isAgreed && !e.yes && a.Terminal {
		isAgreed, err = a.Agrees("Erase these notices too?")
		if err != nil {
			return nil, err
		}
	}
	if isAgreed {
		a.Say("Will erase them too, for good.")
		return notices, nil
	}
	a.Say("They STAY PUBLIC without --with-notices. To erase them afterwards, add the same\nground, authority and reason to:")
	for _, n := range notices {
		a.Say("  cityproof erase %s --revision %d", n.Statement.Subject, n.Statement.Revision)
	}
	return nil, nil
}

// staysAnyway reports whether a quotation has only words that the record keeps.
func (e *eraser) staysAnyway(q office.Quote) bool {
	if !e.keeps || q.Body == nil {
		return e.keeps
	}
	holds, _ := office.Holds(q.Body, office.Phrase(e.without), nil) // It reads no file, so it can't fail.
	return !holds
}

// order returns the ground and the authority.
func (e *eraser) order() (*declarationv1.Erasure, error) {
	ground, ok := declarationv1.ErasureGround_value["ERASURE_GROUND_"+strings.ToUpper(e.ground)]
	if !ok || ground == 0 {
		return nil, app.Usage(fmt.Errorf("unknown ground %q", e.ground), "court_order, legal_duty or personal_data")
	}
	erasure := &declarationv1.Erasure{Ground: declarationv1.ErasureGround(ground).Enum(), Authority: &e.authority}
	if e.citation != "" {
		erasure.Citation = &e.citation
	}
	if e.emergency {
		erasure.Emergency = proto.Bool(true)
	}
	return erasure, nil
}
