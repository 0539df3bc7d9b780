package publish

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/desk/gate"
	"github.com/cityproof/cityproof/internal/office/connect"
)

// gateSettings reads a folder in which a gate has run.
func gateSettings(dir string) (gate.Settings, error) {
	s, err := gate.Folder(dir).Settings()
	if err != nil {
		return s, app.Usage(err, "start cityproof desks first; then give its --dir, as the user who runs it")
	}
	return s, nil
}

func linkCommand(a *app.App, dir *string) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "link CITY ADDRESS",
		Short: "Print a link with which a person logs in once",
		Long: `Prints a link for the person with this mail address. It works once, within three
days, and opens only this city. Hand it over as you would a password.

With --officer, the person first becomes an officer of the city. Use that when a
city that publishes already asks for a served desk, or has no officer left. She
can sign only once the city has approved her new key. If only her address has
changed, use cityproof desks change-address, with which she keeps her key.`,
		Example: "  cityproof desks link nl-dorp privacy@dorp.example",
		Args:    cobra.ExactArgs(2),
	}
	appoint := cmd.Flags().Bool("officer", false, "make the person an officer of the city")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		f, city := gate.Folder(*dir), args[0]
		s, err := gateSettings(*dir)
		if err != nil {
			return err
		}
		address, err := gate.ParseAddress(args[1])
		if err != nil || s.NodeOf(city) == "" {
			return app.Usage(fmt.Errorf("%q is no city of this gate, or %q is no mail address", city, args[1]), "write for example "+cmp.Or(s.City, "nl-dorp")+" privacy@dorp.example")
		}
		if *appoint {
			if err = checkServable(cmd.Context(), a, s, city); err == nil {
				err = f.Appoint(cmd.Context(), city, address)
			}
			if err != nil {
				return err
			}
			a.Note("%s.", staffOf(f, city))
		}
		link, err := f.Link(s.URL, city, address, a.Now().Add(gate.LongLink))
		if errors.Is(err, gate.ErrStranger) {
			return app.Refused(fmt.Errorf("%w: %s", err, staffOf(f, city)), "an officer adds people at the desk; if the city has none, give --officer")
		} else if err == nil {
			a.Say("%s", link)
		}
		return err
	}
	return cmd
}

// checkServable refuses an unknown city, the keeper of a registry, and an alliance that is taken for a pilot.
// For a pilot, city may be empty.
func checkServable(ctx context.Context, a *app.App, s gate.Settings, city string) error {
	web, err := a.Nodes.Web(s.Node)
	if err != nil {
		return err
	}
	v, err := client.GetRoot(ctx, web, 0)
	switch {
	case err != nil && !client.IsNotFound(err):
		return err
	case s.City == "" && (!v.IsPilot() && !v.IsGrown() || strings.Count(s.Node, "/") > 2):
		return app.Refused(fmt.Errorf("%s is no pilot", s.Node), "a member of an alliance that asks for it gets a gate of its own, with --node and --city")
	case city == "":
		return nil
	case v != nil && (v.Terms.Registry.URL == s.NodeOf(city)+"/registry" || v.IsPilot() && v.Witness(city) != nil):
		return connect.ErrSecretariat
	}
	c, err := a.Nodes.Dial(ctx, client.Options{Node: s.NodeOf(city), City: city, Now: a.Now})
	if client.IsNotFound(err) {
		return app.Refused(fmt.Errorf("%s has no log of %s", s.Node, city), "check the id; a new city needs an invitation")
	} else if err != nil {
		return err
	}
	if c.Close(); v != nil && len(c.Known().Publishers) == 0 {
		return app.Refused(fmt.Errorf("%s is no member yet", city), "its first officer comes by the invitation; after that, leave out --officer")
	}
	return nil
}

func staffOf(f gate.Folder, city string) string {
	s, err := f.Staff(city)
	if err != nil {
		return err.Error()
	}
	var all []string
	for _, p := range s.People {
		all = append(all, term.Line(p.Address)+map[bool]string{true: " (officer)"}[p.Officer])
	}
	return city + " has " + cmp.Or(strings.Join(all, ", "), "nobody")
}

func desksBackupCommand(a *app.App, dir *string) *cobra.Command {
	return &cobra.Command{
		Use:   "backup FILE",
		Short: "Save the served cities' drafts, people and keys",
		Long: `Writes a ZIP file, or replaces it, while the desks run. The keys in it have their
passphrases, but drafts and withheld values are not encrypted. With - as FILE,
it goes to the standard output.`,
		Example: "  cityproof desks backup desks.zip\n  cityproof desks backup - | restic backup --stdin",
		Args:    cobra.ExactArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			if _, err := gateSettings(*dir); err != nil {
				return err
			}
			if args[0] == "-" {
				return backupToPipe(cmd.Context(), a, gate.Folder(*dir))
			}
			cities, err := gate.Folder(*dir).Backup(cmd.Context(), args[0])
			if err == nil {
				a.Say("Cities saved in %s: %d. Keep it private: its drafts are not encrypted.", args[0], len(cities))
			}
			return err
		},
	}
}

func backupToPipe(ctx context.Context, a *app.App, f gate.Folder) error {
	if a.Columns > 0 {
		return app.Usage(errors.New("the standard output is a terminal"), "name a file, or pipe the backup to another program")
	}
	cities, err := f.BackupTo(ctx, a.Out)
	if err == nil {
		a.Note("Cities saved: %d. Keep the backup private: its drafts are not encrypted.", len(cities))
	}
	return err
}

func desksRestoreCommand(a *app.App, dir *string) *cobra.Command {
	return &cobra.Command{
		Use:   "restore FILE",
		Short: "Bring back the served cities that the folder lacks",
		Long: `Unpacks a backup while the gate is stopped. It changes no city that the folder
has, so move DIR/cities/CITY away to get that city's older state.`,
		Example: "  cityproof desks restore desks.zip",
		Args:    cobra.ExactArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			cities, err := gate.Folder(*dir).Restore(cmd.Context(), args[0])
			if err != nil {
				return app.Refused(err, "mend this, or take an earlier backup, and run the command again")
			}
			if cities == nil {
				return app.Refused(fmt.Errorf("the backup has no city that %s lacks", *dir), "nothing was changed; move a city's folder out of "+filepath.Join(*dir, "cities")+" first")
			}
			for _, city := range cities {
				a.Say("Restored: %s.", staffOf(gate.Folder(*dir), city))
			}
			a.Say("%s", a.Fit("Tell the officers the day of this backup. They must again remove the people, and delete the files, that they have removed since. Drafts that they have published since are listed as drafts again."))
			return nil
		},
	}
}
