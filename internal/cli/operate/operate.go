package operate

import (
	"crypto/ed25519"
	"encoding/base64"
	"errors"
	"fmt"
	"log/slog"
	"os"

	"github.com/schollz/progressbar/v3"
	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/node/admin"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/folder"
)

func checkCommand(a *app.App) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "check --config FILE",
		Short: "Check configuration, keys, trust, logo and street map, and exit",
		Args:  cobra.NoArgs,
	}
	file := configFlag(cmd)
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		cfg, err := config.Load(*file)
		if err != nil {
			return err
		}
		if err := admin.Check(cfg); err != nil {
			return err
		}
		for _, m := range cfg.Members {
			if _, err := os.Stat(m.State); err != nil {
				return app.Unknown(fmt.Errorf("the state of %s: %w", m.City, err), "mount its disk; if the state is lost, see docs/runbook.md before you start the node")
			}
		}
		for _, warning := range cfg.Warnings() {
			a.Note("%s", term.Hang("warning: ", warning, a.Width()))
		}
		if err := checkLogos(cfg); err != nil {
			return err
		}
		if err := checkStreets(cmd.Context(), a, cfg); err != nil {
			return err
		}
		a.Say("%s is good: %d member(s)", *file, len(cfg.Members))
		return nil
	}
	return cmd
}

func parsePublisher(s string) (ed25519.PublicKey, error) {
	b, err := base64.StdEncoding.Strict().DecodeString(s)
	if err != nil || len(b) != ed25519.PublicKeySize {
		return nil, app.Usage(fmt.Errorf("%q is not a public key", s), "cityproof keygen prints it: 44 characters of base64")
	}
	return b, nil
}

// memberOf loads the configuration and returns the member that --city names, or
// the only one.
func memberOf(file, city string) (config.Member, error) {
	cfg, err := config.Load(file)
	if err != nil {
		return config.Member{}, err
	}
	return memberIn(cfg, city)
}

func memberIn(cfg *config.Config, city string) (config.Member, error) {
	var cities []config.Member
	for _, m := range cfg.Members {
		if m.Registry && city == "registry" || !m.Registry && m.City == city {
			return m, nil
		}
		if !m.Registry {
			cities = append(cities, m)
		}
	}
	if city == "" && len(cities) == 1 {
		return cities[0], nil
	}
	return config.Member{}, app.Usage(errors.New("which member?"), "name it with --city")
}

func cityFlag(cmd *cobra.Command) *string {
	return cmd.Flags().String("city", "", "member id, if the node hosts several; or the word registry")
}

// maxShownVKey is the length in bytes above which a verifier key is abbreviated. An ML-DSA-44 key would fill the
// screen.
const maxShownVKey = 400

func keysCommand(a *app.App) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "keys --config FILE",
		Short: "List the node's keys, their uses, and what to do if one is lost",
		Args:  cobra.NoArgs,
	}
	file, city := configFlag(cmd), cityFlag(cmd)
	asJSON := cmd.Flags().Bool("json", false, "print JSON")
	cmd.RunE = func(_ *cobra.Command, _ []string) error {
		m, err := memberOf(*file, *city)
		if err != nil {
			return err
		}
		keys, err := admin.Keys(m)
		if err != nil {
			return err
		}
		if *asJSON {
			return term.PrintJSON(a.Out, keys)
		}
		for _, k := range keys {
			vkey := k.VKey
			if len(vkey) > maxShownVKey {
				vkey = vkey[:60] + "… (whole with --json)"
			}
			a.Say("%s\n  vkey: %s\n%s", k.File, vkey, term.Hang("  ", "It "+k.For+" "+k.IfLost, a.Width()))
		}
		if err := sayFingerprint(a, m); err != nil {
			return err
		}
		cfg, err := config.Load(*file)
		if err != nil || m.Join == "" {
			return err
		}
		return sayInvitation(a, cfg, m)
	}
	return cmd
}

// sayFingerprint tells the operator of a lone log what an officer's desk will ask her to compare. It
// writes to standard error, so that the output which programs read stays as it is.
func sayFingerprint(a *app.App, m config.Member) error {
	if m.Root != "" {
		return nil
	}
	trust, err := folder.ReadTrust(m.Trust)
	if err != nil {
		return err
	}
	fingerprint, err := trust.Fingerprint()
	if err != nil {
		return err
	}
	a.Note("Officers compare this fingerprint at their desk:\n  %s", fingerprint)
	return nil
}

func publisherCommand(a *app.App) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "publisher",
		Short: "Add or end the keys that may publish",
	}
	cmd.AddCommand(
		publisherAction(a, "add KEY", "Let a key publish from now on (then: kill -HUP the node)",
			func(m config.Member, key ed25519.PublicKey) (string, error) {
				from, err := admin.AddPublisher(m, key)
				return fmt.Sprintf("It may publish from entry %d on. Send SIGHUP to a running node to apply this.", from), err
			}),
		publisherAction(a, "end KEY", "End a key; what it signed before stays valid (the node must be stopped)",
			func(m config.Member, key ed25519.PublicKey) (string, error) {
				to, err := admin.EndPublisher(m, key)
				return fmt.Sprintf("It may publish no more: its last entry is before %d.", to), err
			}))
	return cmd
}

func publisherAction(a *app.App, use, short string, do func(config.Member, ed25519.PublicKey) (string, error)) *cobra.Command {
	cmd := &cobra.Command{Use: use, Short: short, Args: cobra.ExactArgs(1)}
	file, city := configFlag(cmd), cityFlag(cmd)
	cmd.RunE = func(_ *cobra.Command, args []string) error {
		key, err := parsePublisher(args[0])
		if err != nil {
			return err
		}
		m, err := memberOf(*file, *city)
		if err != nil {
			return err
		}
		said, err := do(m, key)
		if err != nil {
			return err
		}
		fmt.Fprintln(a.Out, said)
		return sayFingerprint(a, m)
	}
	return cmd
}

func backupCommand(a *app.App) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "backup DIR --config FILE",
		Short: "Copy the log, bodies and trust.json, but no keys or state",
		Long: `Copy the log, bodies and trust.json into a folder, never keys or state. The node
may run meanwhile.

If the folder holds an earlier backup of this log, only new data is copied. The
new backup replaces the old one when it is complete, so an interruption leaves
the old one intact. Bodies that were erased on the node are removed from the
backup too.`,
		Args:    cobra.ExactArgs(1),
		Example: "  cityproof-node backup /mnt/backup/cityproof --config /srv/cityproof/node.yaml",
	}
	file, city := configFlag(cmd), cityFlag(cmd)
	asJSON := cmd.Flags().Bool("json", false, "print JSON")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		m, err := memberOf(*file, *city)
		if err != nil {
			return err
		}
		report, end := a.Progress("copying", progressbar.OptionShowBytes(true))
		got, err := admin.Backup(cmd.Context(), m, args[0], report, slog.New(slog.DiscardHandler))
		end()
		if err != nil {
			return err
		}
		if *asJSON {
			return term.PrintJSON(a.Out, got)
		}
		a.Say("Backed up a log of size %d to %s: %s copied, %s there already.\nKeys are not in it; keep their safe copy apart.",
			got.Size, args[0], size(got.Copied), size(got.Kept))
		return nil
	}
	return cmd
}

// size formats a number of bytes.
func size(n int64) string {
	switch {
	case n < 1<<10:
		return fmt.Sprintf("%d bytes", n)
	case n < 1<<20:
		return fmt.Sprintf("%.1f KiB", float64(n)/(1<<10))
	case n < 1<<30:
		return fmt.Sprintf("%.1f MiB", float64(n)/(1<<20))
	}
	return fmt.Sprintf("%.1f GiB", float64(n)/(1<<30))
}

// sayErasures tells what a restore has done about later erasures, and what it can't know.
func sayErasures(a *app.App, m config.Member, got *admin.Restored, inStore bool) {
	warn := func(text string) { a.Note("%s", term.Hang("warning: ", text, a.Width())) }
	if got.Erased > 0 {
		a.Note("Left out %s erased since. The backup itself is unchanged.", term.Count(got.Erased, "text that was", "texts that were"))
	}
	for _, err := range got.Troubles {
		warn(term.Line(err.Error()))
	}
	const risk = "erased text may come back, because the backup may lack erasures that this disk does not know of. "
	switch {
	case !got.MayLackErasures:
	case inStore:
		warn("erased text may come back until the node has caught up with its store.")
	case m.Root != "":
		warn(risk + "The node erases it again when it has fetched the later entries from the mirrors.")
	default:
		warn(risk + "Ask the officers before you start the node. If they have erased more, move the data away, and restore again with --erasures-from and their receipts.")
	}
}

func restoreCommand(a *app.App) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "restore DIR --config FILE",
		Short: "Restore lost data from a backup",
		Long: `Restore lost data from a backup.

A backup may hold texts that were erased after it was made. They are left out if
state/ lists them, or the old data do, in a folder like data.broken beside
data/. With --erasures-from, name old data that lie elsewhere, a newer backup,
or, for a lone log, the officers' receipts of erasures.`,
		Args: cobra.ExactArgs(1),
	}
	file, city := configFlag(cmd), cityFlag(cmd)
	var opts admin.RestoreOptions
	cmd.Flags().BoolVar(&opts.TakeUnsigned, "take-unsigned", false, "also take entries that the log has not signed yet")
	cmd.Flags().StringArrayVar(&opts.ErasuresFrom, "erasures-from", nil, "`path` of data or receipts with later erasures")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		cfg, err := config.Load(*file)
		if err != nil {
			return err
		}
		if opts.InStore = cfg.Store.IsSet(); opts.InStore && opts.ErasuresFrom != nil {
			return app.Usage(errors.New("a log in a store takes its erasures from the store"), "leave out --erasures-from; if the store is lost, first take it out of node.yaml")
		}
		m, err := memberIn(cfg, *city)
		if err != nil {
			return err
		}
		got, err := admin.Restore(cmd.Context(), m, args[0], opts, slog.New(slog.DiscardHandler))
		if got != nil && !m.Registry {
			defer sayErasures(a, m, got, opts.InStore)
		}
		if errors.Is(err, admin.ErrErasuresFrom) {
			return app.Usage(err, "nothing was restored; correct --erasures-from, or leave it out")
		}
		if errors.Is(err, admin.ErrUnsigned) {
			return app.Usage(err, "if the node died while it published, and nobody else can write to the backup, add --take-unsigned. Otherwise use another backup")
		}
		if err != nil {
			return err
		}
		a.Say("Restored a log of size %d.", got.Size)
		switch {
		case got.Size >= got.Signed:
		case m.Root == "":
			return fmt.Errorf("this backup is too old, because size %d is signed. The node will only serve readers until you restore a newer one. "+
				"Do not delete state/, or the log could sign a second history", got.Signed)
		default:
			a.Say("Size %d is signed already. Start the node: it gets the rest from the mirrors.\n"+
				"If they lack its newest entries, the log needs new keys (docs/runbook.md).\nDo not delete state/, or the log could sign a second history.", got.Signed)
		}
		return nil
	}
	return cmd
}
