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

	"github.com/cityproof/cityproof/internal/alliance/ticket"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// shortID is how many characters of a batch's id are shown.
const shortID = 20

func approveCommand(a *app.App) *cobra.Command {
	var p publisher
	var reject bool
	cmd := &cobra.Command{
		Use:   "approve [ID]",
		Short: "Give the second signature to a colleague's change",
		Long: `In a city whose node has two_signatures: true, a change, a withdrawal or an
erasure waits in the node's tray for up to 7 days, until a second officer signs.

Without an ID, the command lists what waits. With one, it shows that batch in
full, signs it and publishes it. The first officer then runs their command
again, and gets the receipts.`,
		Example: "  cityproof approve\n  cityproof approve 3f9a6c01d2e47b58a0c3",
		Args:    cobra.MaximumNArgs(1),
	}
	p.Connection.Flags(cmd)
	p.keyFlags.flags(cmd)
	cmd.Flags().BoolVar(&p.yes, "yes", false, "do not ask before signing")
	cmd.Flags().BoolVar(&reject, "reject", false, "take the batch out of the tray without signing it")
	cmd.RunE = func(cmd *cobra.Command, args []string) (err error) {
		ctx := cmd.Context()
		if p.ws, err = app.FindWorkspace(p.Workspace, "."); err != nil {
			return err
		}
		if err := p.connect(ctx, a); err != nil {
			return err
		}
		defer p.client.Close()
		all, err := p.waiting(ctx, a)
		if err != nil {
			return err
		}
		if len(args) == 0 {
			listWaiting(a, all)
			return nil
		}
		b, err := findBatch(all, args[0])
		if err != nil {
			return err
		}
		b.print(a, true)
		if reject {
			return p.reject(ctx, a, b)
		}
		return p.approve(ctx, a, b)
	}
	return cmd
}

// batch is a batch that waits for a second signature.
type batch struct {
	id      string
	records []client.Proposed
	changes [][]changes.Change // of each record
	erases  []string           // the revisions whose texts it erases
	// stuck says why the user can't sign it.
	stuck error
}

var errOwnBatch = errors.New("you have signed this yourself, so a colleague must approve it")

// waiting reads and verifies the batches in the node's tray.
func (p *publisher) waiting(ctx context.Context, a *app.App) (all []*batch, err error) {
	req := ticket.TrayRequest{Waiting: true}
	for range ticket.MaxBatches + 1 {
		page, err := p.tray(ctx, a, req)
		if err != nil || page.Next == "" {
			return all, err
		}
		b := &batch{}
		if b.id, err = page.Batch.ID(); err != nil {
			return nil, err
		}
		// A batch can outlive its signer's key. It must not keep the others from being signed.
		if b.records, b.stuck = p.client.ReadBatch(ctx, page.Batch); b.stuck == nil {
			b.stuck = p.compare(ctx, b)
		}
		all, req.After = append(all, b), page.Next
	}
	// A shorter list would pass for the whole tray, and a batch that still waits would look taken back.
	return nil, app.Unknown(errors.New("the tray kept changing while it was read"), "try again, and ask who sends so many changes")
}

// compare works out what a batch changes. The first officer's notice says that too, but may be wrong.
func (p *publisher) compare(ctx context.Context, b *batch) (stuck error) {
	seen := map[declaration.Subject]bool{}
	revisions := make([]changes.Revision, len(b.records))
	for i, r := range b.records {
		revisions[i] = changes.Revision{Subject: r.Statement.Subject.String(), Operation: r.Statement.Operation, New: r.Body}
	}
	for i, view := range changes.Views(logView(ctx, p.client, &stuck, nil), revisions) {
		r, revision := b.records[i], revisions[i]
		st := r.Statement
		previous, err := p.followed(ctx, st, seen)
		stuck = cmp.Or(stuck, err)
		own, err := wasOwn(ctx, p.client, previous)
		stuck = cmp.Or(stuck, err)
		// The second officer sees every change, also those of a copy.
		revision.WasOwn, revision.Copied = own, own && st.Provenance == declaration.ImportedByOthers
		if st.Operation != declaration.Publish {
			revision.Old, revision.Days = view.Record(revision.Subject), changes.DaysOf(previous, st)
		}
		b.changes = append(b.changes, changes.Diff(revision, view))
		if e := st.Erasure(r.Body); e != nil {
			what, err := p.erased(ctx, r.Body.GetNotice().GetAbout(), e.Leaf)
			b.erases, stuck = append(b.erases, what), cmp.Or(stuck, err)
		}
		if slices.ContainsFunc(r.Envelope.Signatures, func(s declaration.Signature) bool { return s.KeyID == declaration.KeyIDOf(p.key.Public()) }) {
			stuck = cmp.Or(stuck, errOwnBatch)
		}
	}
	return stuck
}

// followed returns the newest revision in the log, or nil, after checking that st follows it and is the batch's only statement
// about its record. An old revision in front of it would otherwise pass for what it changes.
func (p *publisher) followed(ctx context.Context, st *declaration.Statement, seen map[declaration.Subject]bool) (*declaration.Statement, error) {
	twice := seen[st.Subject]
	seen[st.Subject] = true
	newest, err := p.client.Link(ctx, st.Subject.String(), 0)
	switch isNew := client.IsMissing(err); {
	case err != nil && !isNew:
		return nil, err
	case twice:
		return nil, fmt.Errorf("it holds %s twice", st.Subject)
	case isNew != (st.Operation == declaration.Publish) || !isNew && newest.Hash != st.Previous:
		return nil, fmt.Errorf("%s has changed in the log since your colleague signed, so they must sign again", st.Subject)
	case isNew:
		return nil, nil
	}
	return newest.Statement, nil
}

// erased names the revision with a leaf. It must be of a record that the notice is about, or the notice would hide what goes.
func (p *publisher) erased(ctx context.Context, about []string, leaf proof.Hash) (string, error) {
	for _, subject := range about {
		revisions, err := p.client.History(ctx, subject, "")
		if err != nil {
			return "an unknown record", err
		}
		for _, r := range revisions {
			if r.Hash == leaf {
				return fmt.Sprintf("%s %s, revision %d", r.Statement.Subject, r.Body.GetNickname(), r.Statement.Revision), nil
			}
		}
	}
	return "an unknown record", errors.New("it erases another record than the one that it is about")
}

func findBatch(all []*batch, id string) (*batch, error) {
	found := slices.DeleteFunc(slices.Clone(all), func(b *batch) bool { return len(id) < shortID || !strings.HasPrefix(b.id, id) })
	if len(found) != 1 {
		return nil, app.Usage(fmt.Errorf("no batch in the tray is called %q", id), "cityproof approve lists them; a colleague may have signed or rejected it")
	}
	return found[0], nil
}

func listWaiting(a *app.App, all []*batch) {
	for _, b := range all {
		b.print(a, false)
		a.Say("")
	}
	if a.Say("Waiting for a second signature: %s.", term.Count(len(all), "batch", "batches")); len(all) > 0 {
		a.Say("To read one in full and sign it: cityproof approve ID")
	}
}

// print lists a batch's records and changes. With full it prints every field.
func (b *batch) print(a *app.App, full bool) {
	a.Say("Batch %s", b.id[:shortID])
	for i, r := range b.records {
		st := r.Statement
		d := &draft.Draft{Operation: st.Operation, Provenance: st.Provenance, Subject: st.Subject, Body: r.Body}
		a.Say("  %s, effective on %s\n    signed on %s by the key %.16s", describe(d), st.EffectiveOn, st.DeclaredAt.Format(time.DateOnly), r.Envelope.Signatures[0].KeyID)
		if full {
			preview(a, d)
		}
		if b.stuck == nil || errors.Is(b.stuck, errOwnBatch) { // Otherwise they may be wrong.
			printChanges(a, st.Subject.String(), b.changes[i])
		}
	}
	for _, what := range b.erases {
		a.Say("  IT ERASES FOR GOOD the text of %s", term.Line(what))
	}
	if b.stuck != nil {
		a.Say("%s", strings.TrimSuffix(term.Hang("  ", "You can't sign it: "+term.Line(b.stuck.Error())+".", a.Width()), "\n"))
	}
}

func (p *publisher) approve(ctx context.Context, a *app.App, b *batch) error {
	if b.stuck != nil {
		return app.Refused(b.stuck, "nothing was signed; --reject takes the batch out of the tray")
	}
	if err := a.Confirm(p.yes, "Published words can't be unsaid, only amended. Sign and publish?", "published words can't be unsaid, only amended", "nothing was signed"); err != nil {
		return err
	}
	var signed []draft.Submission
	for _, r := range b.records {
		e, err := r.Envelope.Countersign(p.signer())
		if err != nil {
			return err
		}
		signed = append(signed, draft.Submission{Envelope: e.Format(), Body: r.Raw})
	}
	out, err := p.client.Publish(ctx, signed)
	if _, stale := errors.AsType[*client.StaleError](err); stale {
		return app.Refused(err, "the log has changed since your colleague signed; reject this batch, and ask them to publish again")
	}
	if err != nil {
		return err
	}
	a.Say("In the log, from entry %d on. Your colleague gets the receipts by sending it again.", out.Placed[0].Index)
	return nil
}

func (p *publisher) reject(ctx context.Context, a *app.App, b *batch) error {
	if _, err := p.tray(ctx, a, ticket.TrayRequest{Reject: b.id}); err != nil {
		return err
	}
	a.Say("The batch is out of the tray. Tell your colleague, who must sign it again if they still want it.")
	return nil
}
