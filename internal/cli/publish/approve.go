package publish

import (
	"context"
	"fmt"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/office/erasure"
	"github.com/cityproof/cityproof/internal/register/draft"
)

func approveCommand(a *app.App) *cobra.Command {
	var p Publisher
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
	p.flagAllowErased(cmd)
	cmd.Flags().BoolVar(&reject, "reject", false, "take the batch out of the tray without signing it")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		ctx := cmd.Context()
		o, err := p.Open(ctx, a)
		if err != nil {
			return err
		}
		defer p.Close()
		if len(args) == 0 {
			return listWaiting(ctx, a, o)
		}
		b, err := o.Batch(ctx, args[0])
		if err != nil {
			return err
		}
		printBatch(a, b, true)
		if !reject {
			return p.approve(ctx, a, o, b)
		}
		if err := o.Reject(ctx, b); err != nil {
			return err
		}
		a.Say("The batch is out of the tray. Tell your colleague, who must sign it again if they still want it.")
		return nil
	}
	return cmd
}

func listWaiting(ctx context.Context, a *app.App, o *office.Office) error {
	all, err := o.Waiting(ctx)
	if err != nil {
		return err
	}
	for _, b := range all {
		printBatch(a, b, false)
		a.Say("")
	}
	a.Say("Waiting for a second signature: %s.", term.Count(len(all), "batch", "batches"))
	if len(all) > 0 {
		a.Say("To read one in full and sign it: cityproof approve ID")
	}
	return nil
}

// printBatch lists a batch's records and changes. With full it prints every field.
func printBatch(a *app.App, b *office.Batch, full bool) {
	a.Say("Batch %s", b.ID[:office.ShortID])
	for i, r := range b.Records {
		a.Say("%s", describeSigned(r))
		if full {
			a.Say("%s", allFields(r.Body, a.Width()))
		}
		if b.Changes != nil {
			printChanges(a, r.Statement.Subject.String(), b.Changes[i])
		}
	}
	for _, what := range b.Erases {
		a.Say("  IT ERASES FOR GOOD the text of %s", term.Line(what))
	}
	if b.Stuck != nil {
		a.Say("%s", strings.TrimSuffix(term.Hang("  ", "You can't sign it: "+term.Line(b.Stuck.Error())+".", a.Width()), "\n"))
	}
}

// describeSigned returns what a colleague has signed, when, and with which key.
func describeSigned(r client.Proposed) string {
	st := r.Statement
	d := &draft.Draft{Operation: st.Operation, Provenance: st.Provenance, Subject: st.Subject, Body: r.Body}
	return fmt.Sprintf("  %s, effective on %s\n    signed on %s by the key %.16s",
		describe(d), st.EffectiveOn, st.DeclaredAt.Format(time.DateOnly), r.Envelope.Signatures[0].KeyID)
}

func (p *Publisher) approve(ctx context.Context, a *app.App, o *office.Office, b *office.Batch) error {
	if b.Stuck == nil { // Otherwise Approve refuses, so there is nothing to ask.
		const question = "Published words can't be unsaid, only amended. Sign and publish?"
		if err := a.Confirm(p.yes, question, "published words can't be unsaid, only amended", "nothing was signed"); err != nil {
			return err
		}
	}
	first, err := o.Approve(ctx, b)
	if err != nil {
		return err
	}
	a.Say("In the log, from entry %d on. Your colleague gets the receipts by sending it again.", first)
	if b.Erases == nil {
		return nil
	}

	p.sayFilesLeft(a, erasure.TracesOfBatch(b, p.home))
	if err := o.AwaitErased(ctx, defaultWait); err != nil {
		return app.Unknown(err, "your signature is in the log; your colleague finishes the erasure by running her command again")
	}
	return nil
}
