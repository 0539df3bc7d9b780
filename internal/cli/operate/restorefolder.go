package operate

import (
	"context"
	"errors"
	"fmt"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/node/backup"
	"github.com/cityproof/cityproof/internal/node/condition"
	"github.com/cityproof/cityproof/internal/node/pilot"
	"github.com/cityproof/cityproof/internal/node/rescue"
	"github.com/cityproof/cityproof/internal/node/service"
)

// folderRestore holds the flags with which restore brings back a node that has backed itself up.
type folderRestore struct {
	dir, sheetFile, desksOf, rootKeys, logsFrom string
}

func (f *folderRestore) flags(cmd *cobra.Command) {
	cmd.Flags().StringVar(&f.dir, "dir", "", "restore the node into this new `folder`")
	cmd.Flags().StringVar(&f.sheetFile, "sheet", "", "read the backup's sheet from this `file` (default: ask for its two lines)")
	cmd.Flags().StringVar(&f.desksOf, "desks-of", "", "take the desks of this earlier `day`, or none")
	cmd.Flags().StringVar(&f.rootKeys, "root-keys", "", "take the root keys from this `folder`")
	cmd.Flags().StringVar(&f.logsFrom, "logs-from", "", "take the logs from this archive, or the `address` of a copy")
}

func (f *folderRestore) run(ctx context.Context, a *app.App, r *rescuing, folder string, receipts []string) error {
	if f.dir == "" {
		return app.Usage(fmt.Errorf("the restore from %s needs a new folder for the node", folder), "name it with --dir")
	}
	f.dir = serviceDir(f.dir)
	if err := checkServiceReaches(ctx, f.dir, folder); err != nil {
		return err
	}
	options, err := r.options(a, pilot.ConfigFile(f.dir))
	if err != nil {
		return err
	}
	sheet, err := needSheet(a, f.sheetFile)
	if err != nil {
		return err
	}
	report, end := a.Progress("restoring logs")
	options.Backup, options.Receipts, options.Progress = f.logsFrom, receipts, report
	got, err := backup.Restore(ctx, backup.Restoring{Folder: folder, Dir: f.dir, IsPackaged: service.Find(f.dir) != nil, Sheet: sheet, Desks: servedDesks(), DesksOf: f.desksOf, RootKeysFrom: f.rootKeys,
		Passphrase: r.passphrase, Rescue: options})
	end()
	if err != nil {
		return err
	}
	// The restore can't be run again, so its report must not depend on the service.
	unsaid := f.report(a, r, got, folder, options.URL)
	_, err = handOver(ctx, a, f.dir)
	return errors.Join(unsaid, err)
}

// report says what is restored. address is empty unless it is new.
func (f *folderRestore) report(a *app.App, r *rescuing, got *backup.Restored, folder, address string) error {
	warnIfDesksCantRun(a, got.File)
	if got.Restored == nil || !got.IsPilot {
		a.NoEffect("passphrase-file", "only a pilot's restore needs root keys")
	}
	if address != "" {
		noteDesksStay(a, f.dir)
	}
	if r.asJSON {
		return term.PrintJSON(a.Out, got)
	}
	if !got.Desks.IsZero() {
		a.Say("%s\n", a.Fit("Restored the served desks as they were at "+condition.Time(got.Desks)+". Their officers log in again, and repeat what they have done since."))
	}

	start := "cityproof-node run --config " + app.ShellWord(got.File)
	if service.Find(f.dir) != nil || got.File == pilot.ConfigFile(f.dir) {
		start = startCommand(f.dir)
	}
	aboutBackup := "Keep " + folder + " mounted: the node goes on backing up there, with the same sheet."
	if got.Restored != nil {
		for _, log := range append([]*rescue.Restored{got.Restored}, got.MoreLone...) {
			sayRestored(a, log, got.File, address, aboutBackup, start)
		}
	}
	if got.Host == nil && got.Members == nil {
		return nil
	}

	a.Say("%s\n", a.Fit("Restored the keys, the settings and the tray. No loss is declared, because the alliance's mirrors have all that was final. Never start the old machine again. "+aboutBackup))
	if got.Host != nil {
		sayRecovered(a, got.Host, got.Recovery, start)
	}
	for _, m := range got.Members {
		sayRekeyed(a, m, start)
	}
	return nil
}

// sayRekeyed lists the steps by which a member's log comes back.
func sayRekeyed(a *app.App, m rescue.Rekeyed, start string) {
	say := func(text string) { a.Say("%s", term.Hang("- ", text, a.Width())) }
	change := "cityproof member change --city " + m.City + " --root " + app.ShellWord(m.Root)
	for _, file := range m.Keys {
		change += " --new " + app.ShellWord(file)
	}

	a.Say("%s", a.Fit(m.City+" has new keys for its log, its witness and its mirror, because nobody knows what the old ones signed last. Next:"))
	if m.IsFollower {
		say("If this node only keeps a copy, just start it. If it has asked to be a partner, and is none yet, let it ask again.")
	}
	say("Two of its officers enter the new keys:")
	a.Say("  %s --key OFFICER-1.key --key OFFICER-2.key", change)
	a.Say("- Start the node, which then fetches its log: %s", start)
	if m.IsWitness {
		say("It is a witness, so the root holders sign a new root.json. Its draft comes from:")
		a.Say("  cityproof alliance next-root --update %s --root %s", m.City, app.ShellWord(m.Root))
	}
	say("Officers send what was not final yet with cityproof resend, and confirm each table's card at its next import.")
}

// needSheet reads a sheet's file, or asks for its lines.
func needSheet(a *app.App, file string) (*backup.Sheet, error) {
	if file != "" {
		return readSheet(file)
	}
	if !a.Terminal {
		return nil, app.Usage(errors.New("the restore needs the backup's sheet"), "run it in a terminal and type the sheet's two lines, or give --sheet a file with them")
	}
	sheet := &backup.Sheet{}
	if err := askLine(a, "The sheet's line AGE-SECRET-KEY-1…: ", sheet.SetSecret); err != nil {
		return nil, err
	}
	return sheet, askLine(a, `Its line "Signed by": `, sheet.SetSigner)
}

// askLine asks until a line is right or empty. What is typed is shown, because it is long.
func askLine(a *app.App, question string, take func(string) error) error {
	for {
		line, err := a.Ask(a.Err, question)
		if err != nil {
			return err
		}
		if line == "" {
			return app.Refused(errors.New("the sheet was not given"), "nothing was changed")
		}
		if err = take(line); err == nil {
			return nil
		}
		a.Note("%v. Type it again, or nothing to give up.", err)
	}
}

func readSheet(file string) (*backup.Sheet, error) {
	text, err := app.ReadLimited(file, 64<<10)
	if err != nil {
		return nil, app.Usage(err, "nothing was changed; correct --sheet")
	}
	sheet, err := backup.ParseSheet(text)
	if err != nil {
		return nil, app.Refused(err, "nothing was changed; compare "+file+" with the printed sheet")
	}
	return sheet, nil
}
