package operate

import (
	"context"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/pilot"
	"github.com/cityproof/cityproof/internal/node/rescue"
	"github.com/cityproof/cityproof/internal/node/service"
)

// rescuing holds the flags that restore --after-loss and move-pilot share.
type rescuing struct {
	url, passphraseFile string
	asJSON              bool
	passphrase          signingkey.Passphrase // of the root keys; set by options
}

func (r *rescuing) flags(cmd *cobra.Command) {
	cmd.Flags().StringVar(&r.url, "url", "", "the new public `address`")
	cmd.Flags().StringVar(&r.passphraseFile, "passphrase-file", "", "read the passphrase of the pilot's root keys from this `file`")
	cmd.Flags().BoolVar(&r.asJSON, "json", false, "print JSON")
}

func (r *rescuing) options(a *app.App, file string) (rescue.Options, error) {
	o := rescue.Options{File: file, URL: strings.TrimRight(r.url, "/"), User: a.Profile()}
	r.passphrase = a.SharedPassphrase(r.passphraseFile)
	o.RootKeys = func() ([]*signingkey.Key, error) {
		return rootKeys(filepath.Join(filepath.Dir(file), ".."), r.passphrase)
	}
	if _, err := (&pilotFlags{url: o.URL}).secretariat(a); o.URL != "" && err != nil {
		return o, app.Usage(err, "nothing was changed; write --url like https://pilot.example")
	}
	return o, nil
}

func (r *rescuing) restore(ctx context.Context, a *app.App, file, backup string, receipts []string) error {
	o, err := r.options(a, file)
	if err != nil {
		return err
	}
	report, end := a.Progress("restoring logs")
	o.Backup, o.Receipts, o.Progress = backup, receipts, report
	got, err := rescue.Restore(ctx, o)
	if end(); err != nil {
		return err
	}
	warnIfDesksCantRun(a, file)
	dir, start := filepath.Dir(filepath.Dir(file)), "cityproof-node run --config "+app.ShellWord(file)
	if service.Find(dir) != nil {
		start = startCommand(dir)
	}
	const aboutBackup = "Give the node an empty folder for its backup, with cityproof-node set-backup."
	if r.asJSON {
		err = term.PrintJSON(a.Out, got)
	} else {
		sayRestored(a, got, file, o.URL, aboutBackup, start)
	}
	if err == nil && got.IsPilot {
		_, err = handOver(ctx, a, dir)
	}
	return err
}

// sayRestored lists what a restore can't know, and the next steps. file is the node's node.yaml, and
// address is empty unless it is new.
func sayRestored(a *app.App, got *rescue.Restored, file, address, aboutBackup, start string) {
	say := func(text string) { a.Say("%s", term.Hang("- ", text, a.Width())) }
	a.Say("Restored %s. Pages and audits will say that the register was\n%s.", term.Count(got.Logs, "log", "logs"), a.Fit(got.Loss.String()))
	a.Say("Erased texts kept out: %d. Keys retired again: %d.\n\nOf that period, the restore can't know:", got.Erased, got.Retired)
	say("Which records were published. Each officer's desk, or cityproof resend, offers those of which it has a receipt. A served desk has lost its newest receipts too, so its officer must look.")
	if got.MayLackErasures {
		say("Whether other texts were erased. If so, they are public again until their officers have sent their orders again.")
	}
	say("Other changes of keys. A retired key counts again and a new one does not, so have each city check its keys.")
	say("What was decided about tables. A table publishes nothing until an officer has confirmed its card at her next import. She should do that in the folder that was used last, which has the latest card.")
	say("Which complaints came, and which changes waited for a second signature. A resident whose complaint the tray lacks is asked to write again.")
	if got.IsPilot {
		say("Which cities joined or left. All invitations have ended. Invite a missing city again, and remove one that had left.")
		say("Any root.json that is not in the folder secretariat. Its readers must confirm the pilot anew.")
	}
	a.Say("\nNext:")
	say("Never start the old machine again. " + aboutBackup)
	a.Say("- Start the node: %s", start)
	sayWhomToInvite(a, got.Ended, file)
	if !got.IsPilot {
		say("Give officers, readers and any outside witnesses the new trust.json. Earlier receipts need the old one until they are renewed.")
	} else if address != "" {
		a.Say("\n%s", announce(address))
	}
	a.Say("\nFingerprint: %s", got.Fingerprint)
	if got.IsPilot {
		a.Say("%s", a.Fit("It is new, because root.json has new versions. Give this one to whoever asks. Those who have confirmed the old one need do nothing."))
	}
}

// noteDesksStay follows a change of address, which leaves that of the desks as it is.
func noteDesksStay(a *app.App, dir string) {
	cfg, err := config.LoadFile(pilot.ConfigFile(dir))
	if err != nil || cfg.DesksFolder == "" {
		return
	}
	a.Note("The desks keep their address %s, which must lead to this pilot. To change it:\n  cityproof-node pilot --desks URL --dir %s --no-start", cfg.Desks, app.ShellWord(dir))
}

func announce(address string) string {
	return "Announce the address. Officers and readers run\n  cityproof use " + address + "\nOfficers also change the line node: in their cityproof.yaml, and running monitors\n" +
		"need a restart. If you still have the old name, redirect it with all its paths."
}

func movePilotCommand(a *app.App) *cobra.Command {
	var r rescuing
	cmd := &cobra.Command{
		Use:   "move-pilot --url URL [--dir DIR]",
		Short: "Give a stopped pilot a new address",
		Long: `Signs the new address with the root keys in DIR/secretariat, and writes it into
the settings. The logs keep their names and keys, so nothing is lost, and every
receipt stays valid. If it is interrupted, run it again.`,
		Example: "  cityproof-node move-pilot --dir pilot --url https://register.example",
		Args:    cobra.NoArgs,
	}
	dir := new(string)
	dirFlag(cmd, dir)
	r.flags(cmd)
	_ = cmd.MarkFlagRequired("url")
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		o, err := r.options(a, pilot.ConfigFile(*dir))
		if err != nil {
			return err
		}
		v, err := rescue.Move(cmd.Context(), o)
		if err != nil {
			return err
		}
		if _, err := handOver(cmd.Context(), a, *dir); err != nil {
			return err
		}
		noteDesksStay(a, *dir)
		if r.asJSON {
			return term.PrintJSON(a.Out, map[string]string{"url": o.URL, "fingerprint": v.ID.String()})
		}
		a.Say("Start the pilot again.\n%s\nFingerprint: %s", announce(o.URL), v.ID)
		return nil
	}
	return cmd
}
