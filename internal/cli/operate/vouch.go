package operate

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/rootsummary"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/ground/durable"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/crossing"
	"github.com/cityproof/cityproof/internal/node/folder"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/office/membership"
	"github.com/cityproof/cityproof/internal/office/profile"
)

type vouchFlags struct {
	dir, key, passphraseFile string
	yes, acceptDropped       bool
}

func vouchCommand(a *app.App) *cobra.Command {
	var v vouchFlags
	cmd := &cobra.Command{
		Use:   "vouch FILE --dir DIR",
		Short: "As a partner, check the root.json that ends a pilot against your copy",
		Long: `Audits your running copy, and checks that the file of cityproof-node grow keeps
every entry of it. Your node then becomes a witness as soon as that very file is
signed and the pilot has crossed. It takes no other.

Ask the other partners for the fingerprint first, and whether each has found its
own root key in the file. With --key, the command also signs. A holder whose key
is on another machine uses cityproof alliance sign instead.`,
		Example: "  cityproof-node vouch crossing.json --dir copy --key root.key",
		Args:    cobra.ExactArgs(1),
		RunE:    func(cmd *cobra.Command, args []string) error { return v.run(cmd.Context(), a, args[0]) },
	}
	f := cmd.Flags()
	f.StringVar(&v.dir, "dir", "", "the `folder` of cityproof-node follow")
	f.StringVar(&v.key, "key", "", "`file` of your new root key, to sign with")
	f.StringVar(&v.passphraseFile, "passphrase-file", "", "read that key's passphrase from this `file`")
	f.BoolVar(&v.yes, "yes", false, "do not ask")
	f.BoolVar(&v.acceptDropped, "accept-dropped", false, "vouch although a restore or a move has dropped entries that you had copied")
	_ = cmd.MarkFlagRequired("dir")
	return cmd
}

func (v *vouchFlags) run(ctx context.Context, a *app.App, file string) error {
	cfg, err := openFollower(v.dir)
	if err != nil {
		return err
	}
	draft, err := profile.ReadRoot(file)
	if err != nil {
		return err
	}
	pilot, err := folder.NewestRoot(cfg.Members[0])
	if err != nil {
		return err
	}
	if !pilot.IsPilot() {
		return app.Refused(errors.New("this node follows an alliance already"), "nothing was changed")
	}
	holders := membership.Holders{}
	if key := carriedRootKey(v.dir, cfg.Members[0]); key != nil {
		if !membership.HasRootKey(draft, key) {
			return app.Refused(fmt.Errorf("%s lacks the root key in your request to join", file), "nothing was signed. Keep the file, and tell the pilot's operator and the other partners")
		}
		holders.Set(key, cfg.Members[0].City)
	}
	err = v.checkDraft(ctx, a, cfg, pilot, draft)
	if explained, ok := errors.AsType[*office.Error](err); ok && explained.Fault != office.Misuse {
		return err
	}
	if err != nil {
		return app.Refused(fmt.Errorf("%s: %w", file, err), "nothing was signed. Keep the file, and tell the pilot's operator and the other partners")
	}
	rootsummary.SayVersion(a, draft)
	rootsummary.SayChanges(a, pilot, draft, holders)
	a.Say("The seal keeps all that is final in your copy of today's logs, and they verify.")
	a.Say("Find out who holds the secretariat's keys too: they admit members.")
	const question = "Do the other partners have this fingerprint, and each a root key in it?"
	if err := a.Confirm(v.yes, question, "the pilot's operator could have invented them", "nothing was signed"); err != nil {
		return err
	}
	if v.key != "" {
		if draft, err = v.sign(a, file, draft); err != nil {
			return err
		}
	}
	if err := durable.WriteFile(folder.CrossingOf(cfg.Members[0]).Vouched, []byte(draft.ID.String()), 0o644); err != nil {
		return err
	}
	have, want := draft.Signed(nil)
	a.Say("Your node will take this version. %d of its root keys have signed; %d must.\nHand %s to the next partner, or else back to the pilot's operator.", have, want, file)
	if v.key == "" {
		a.Say("Your holder signs with a copy of the pilot's version:\n  cityproof alliance sign %s --key ROOT.key --root %s", file, folder.KeptVersionFile(cfg.Members[0], pilot.Version))
	}
	a.Say("Right after the crossing, your holder runs this once, to sign later versions:\n  cityproof use %s --fingerprint %s", app.ShellWord(cfg.Members[0].URL), draft.ID)
	return nil
}

func (v *vouchFlags) checkDraft(ctx context.Context, a *app.App, cfg *config.Config, pilot, draft *root.Root) error {
	own, err := openJoining(a, cfg)
	if err != nil {
		return err
	}
	if err := crossing.CheckOwnPart(own, draft); err != nil {
		return err
	}
	report, end := a.Progress("auditing your copy")
	defer end()
	dropped := func(what error) error {
		if !v.acceptDropped {
			return office.Refusal.Of(what, "nothing was signed. A declared loss does that, and so would an operator who hides something. Ask the town; --accept-dropped lists all such logs, and goes on")
		}
		a.Say("%s", a.Fit("DROPPED: "+term.Line(what.Error())))
		return nil
	}
	return crossing.Copy{Dropped: dropped, Node: own.URL, Open: a.Nodes.Open, Now: a.Now(), Patience: 2 * time.Minute, Progress: report}.Vouch(ctx, pilot, draft)
}

func (v *vouchFlags) sign(a *app.App, file string, draft *root.Root) (*root.Root, error) {
	key, err := a.ReadKey(v.key, v.passphraseFile)
	if err != nil {
		return nil, err
	}
	signed, err := draft.Sign(nil, key.Signer())
	if err != nil {
		return nil, app.Refused(err, "if this is the key whose public half you sent, the file leaves you out: tell the other partners")
	}
	return signed, folder.WriteRoot(file, signed)
}
