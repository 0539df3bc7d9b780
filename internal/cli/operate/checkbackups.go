package operate

import (
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/desk/gate"
	"github.com/cityproof/cityproof/internal/node/backup"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/folder"
	"github.com/cityproof/cityproof/internal/node/rescue"
)

// backupPlaces holds the flags of check-backups.
type backupPlaces struct{ dir, desks, sheet, passphraseFile string }

func checkBackupsCommand(a *app.App) *cobra.Command {
	var p backupPlaces
	cmd := &cobra.Command{
		Use:   "check-backups [--dir DIR] [--sheet FILE] [--desks FILE]",
		Short: "Say which part of a node's backup is missing, old or incomplete",
		Long: `Reads a node's backup to its end, and compares it with the running node. It
changes nothing. The exit code is 1 unless all parts are good. Good means that
the first half of a restore passes, in the temporary folder.

The encrypted copies are compared with a signed list of hashes. With --sheet they
are unpacked too, and a pilot's root keys are opened with their passphrase.

--desks is for a gate that you run yourself. Its backup may be two days old.`,
		Example: "  cityproof-node check-backups --dir node\n  cityproof-node check-backups --dir pilot --sheet sheet.txt",
		Args:    cobra.NoArgs,
	}
	nodeDirFlag(cmd, &p.dir)
	cmd.Flags().StringVar(&p.desks, "desks", "", "the newest `file` of cityproof desks backup")
	cmd.Flags().StringVar(&p.sheet, "sheet", "", "also open the encrypted copies, with the sheet in this `file`")
	cmd.Flags().StringVar(&p.passphraseFile, "passphrase-file", "", "also open the saved root keys, with the passphrase in this `file`")
	asJSON := cmd.Flags().Bool("json", false, "print JSON")
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		found, err := p.inspect(cmd.Context(), a)
		if err != nil {
			return err
		}
		if err := printFindings(a, found, *asJSON); err != nil {
			return err
		}
		if slices.ContainsFunc(found, func(f rescue.Finding) bool { return f.State != rescue.Good && f.State != rescue.Unchecked }) {
			return app.Refused(errors.New("not all backups are good"), "cityproof-node help backups says how each is made")
		}
		if slices.ContainsFunc(found, func(f rescue.Finding) bool { return f.State == rescue.Unchecked }) {
			return app.Refused(errors.New("not all backups could be checked"), "that says nothing about them; mend the cause that is named, and check again")
		}
		return nil
	}
	return cmd
}

func printFindings(a *app.App, found []rescue.Finding, asJSON bool) error {
	if asJSON {
		return term.PrintJSON(a.Out, found)
	}
	width := len("desks  ")
	for _, f := range found {
		width = max(width, len(f.Backup)+2)
	}
	for _, f := range found {
		a.Say("%s", term.Hang(term.Padded(f.Backup, width)+term.Padded(f.State, 12), term.Line(f.Text), a.Width()))
	}
	return nil
}

func (p *backupPlaces) inspect(ctx context.Context, a *app.App) ([]rescue.Finding, error) {
	cfg, err := config.LoadFile(backup.ConfigFile(p.dir))
	if err != nil {
		return nil, app.Usage(err, "give --dir the folder with the node's node.yaml, or that of the pilot, as a user who may read it")
	}
	if cfg.Backup.Folder == "" {
		a.NoEffect("sheet", "the node has no backup")
		step := "the node has no folder for its backup: cityproof-node set-backup FOLDER --dir " + app.ShellWord(p.dir)
		return []rescue.Finding{{Backup: "keys", State: rescue.Missing, Text: step}, {Backup: "logs", State: rescue.Missing, Text: "likewise"}}, nil
	}

	c, err := p.prepare(ctx, a, cfg)
	if err != nil {
		return nil, err
	}
	found, err := backup.Check(ctx, c)
	if err != nil || p.desks == "" {
		return found, err
	}

	found = slices.DeleteFunc(found, func(f rescue.Finding) bool { return f.Backup == "desks" && cfg.DesksFolder == "" })
	return append(found, inspectDesks(p.desks, c.Served, a.Now())), nil
}

// prepare finds the logs that the backup must have, and reads the sheet.
func (p *backupPlaces) prepare(ctx context.Context, a *app.App, cfg *config.Config) (c backup.Checking, err error) {
	inspector := &rescue.Inspector{Config: cfg, User: a.Profile()}
	var served []string
	if cfg.Cities != "" {
		if served, err = askForMembers(ctx, a, inspector); err != nil {
			return c, err
		}
	} else {
		for _, m := range cfg.Members {
			inspector.Members = append(inspector.Members, rescue.LogID(m))
		}
		a.NoEffect("passphrase-file", "only a pilot's backup has root keys")
	}

	if p.passphraseFile != "" || p.sheet != "" && a.Terminal {
		inspector.Passphrase = a.SharedPassphrase(p.passphraseFile)
	}

	c = backup.Checking{Config: cfg, Inspector: inspector, Desks: servedDesks(), Served: served}
	if p.sheet == "" {
		return c, nil
	}
	c.Sheet, err = readSheet(p.sheet)
	return c, err
}

// askForMembers gives the inspector a host's newest root.json, and the members that its registry has. It returns those that
// sign at a served desk.
func askForMembers(ctx context.Context, a *app.App, inspector *rescue.Inspector) (served []string, err error) {
	own := inspector.Config.Members[0]
	source := rescue.Source{Place: strings.TrimSuffix(own.URL, "/"), Nodes: &a.Nodes, Now: a.Now}
	if source.First, err = folder.ReadRoot(own.Root); err != nil {
		return nil, err
	}
	if source.Newest, err = folder.NewestRoot(own); err != nil {
		return nil, err
	}
	inspector.Newest = source.Newest

	inspector.Members, served, err = source.Members(ctx)
	if err != nil {
		a.Note("%s", term.Hang("warning: ", "the backup is not compared with the list of members: "+term.Line(err.Error()), a.Width()))
	}
	return served, nil
}

func inspectDesks(file string, served []string, now time.Time) rescue.Finding {
	info, err := os.Stat(file)
	if err != nil {
		return rescue.Unreadable("desks", err)
	}
	saved, err := gate.CitiesIn(file)
	if err != nil {
		return rescue.Unreadable("desks", err)
	}
	lacks := slices.DeleteFunc(slices.Clone(served), func(id string) bool { return slices.Contains(saved, id) })
	if len(lacks) > 0 {
		return rescue.Lacking("desks", "these cities with a served key", lacks)
	}
	state := rescue.Good
	if now.Sub(info.ModTime()) > 48*time.Hour {
		state = rescue.Old
	}
	return rescue.Finding{Backup: "desks", State: state, Text: fmt.Sprintf("it has %s, and the file's date is %s", term.Count(len(saved), "city", "cities"), info.ModTime().Format(time.DateOnly))}
}
