package publish

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"strings"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/office/profile"
	"github.com/cityproof/cityproof/internal/register/words"
)

func resendCommand(a *app.App) *cobra.Command {
	var p Publisher
	cmd := &cobra.Command{
		Use:   "resend [FOLDER]",
		Short: "Publish again what your node has lost in a restore",
		Long: `Holds the receipts in FOLDER (default: this one) against your city's log, and
offers the records that it lacks. They keep their numbers and their texts, and
get today as the day of signing. A record that was erased is never sent, and an
erasure that the log lacks is ordered again. The old receipts are kept as .lost.`,
		Example: "  cityproof resend --final",
		Args:    cobra.MaximumNArgs(1),
	}
	p.Flags(cmd)
	giveUp := cmd.Flags().Bool("give-up", false, "send nothing, and offer these records no more")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		ctx, dir := cmd.Context(), cmp.Or(strings.Join(args, ""), ".")
		if _, err := os.ReadDir(dir); err != nil { // One receipt alone would not show that its record was erased.
			return app.Usage(err, "name the folder with your receipts")
		}
		files, err := office.ReceiptsIn(dir)
		if err == nil {
			err = p.findWorkspace(dir)
		}
		if err == nil {
			err = p.connect(ctx, a)
		}
		if err != nil {
			return err
		}
		defer p.Close()
		lost, err := office.FindLost(ctx, p.client, files)
		if err == nil && len(lost) == 0 {
			a.Say("Nothing to send again, by %s.", term.Count(len(files), "receipt", "receipts"))
		} else if err == nil {
			err = p.resend(ctx, a, dir, lost, *giveUp)
		}
		return err
	}
	return cmd
}

func (p *Publisher) resend(ctx context.Context, a *app.App, dir string, lost []*office.Lost, giveUp bool) (err error) {
	a.Say("The log lacks %s:", term.Count(len(lost), "record", "records"))
	for _, l := range lost {
		a.Say("  %s %s: %s", words.English().Text(fmt.Sprint("dossier.operation.", l.Statement.Operation)), l.Statement.Subject, term.Line(l.Name(words.English()).String()))
	}
	if giveUp {
		for _, l := range lost {
			err = errors.Join(err, l.GiveUp())
		}
		a.Say("The receipts that were given up now end in .lost.")
		return err
	}
	if err := a.Confirm(p.yes, "Has no colleague erased one, so that all can be published again?", "published words can't be unsaid", "nothing was published"); err != nil {
		return err
	}
	sent := p.office(a).Resend(ctx, dir, lost)
	a.Say("Published %s again.", term.Count(len(sent.Files), "record", "records"))
	if p.final && sent.Files != nil {
		err = p.awaitWitnesses(ctx, a, sent.Files)
	}
	for _, l := range lost {
		if l.Err != nil {
			a.Say("Not sent: %s: %s", term.Line(l.File), term.Line(l.Err.Error()))
			err = app.Refused(errors.New("not all was sent"), "run this again after your colleagues have; --give-up ends the offer")
		}
	}
	return err
}

// noteLost warns before an officer signs on top of a log that has lost her records.
func (p *Publisher) noteLost(ctx context.Context, a *app.App, dir string) {
	if p.hasNotedLost {
		return
	}
	p.hasNotedLost = true
	if lost, err := office.FindLost(ctx, p.client, office.Newest(dir)); err == nil && len(lost) > 0 {
		a.Warn(profile.Warning{Code: "lost", Text: "the log lacks the record of " + lost[0].File +
			", so it was probably restored from a backup. cityproof resend offers what is lost, with its old numbers."})
	}
}
