package operate

import (
	"cmp"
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
	"github.com/cityproof/cityproof/internal/node"
	"github.com/cityproof/cityproof/internal/node/config"
)

func checkCommand(a *app.App) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "check --config FILE",
		Short: "Check configuration, keys and trust, and exit",
		Args:  cobra.NoArgs,
	}
	file := configFlag(cmd)
	cmd.RunE = func(_ *cobra.Command, _ []string) error {
		cfg, err := config.Load(*file)
		if err != nil {
			return err
		}
		if err := node.Check(cfg); err != nil {
			return err
		}
		for _, m := range cfg.Members {
			if _, err := os.Stat(m.State); err != nil {
				return app.Unknown(fmt.Errorf("the state of %s: %w", m.City, err), "mount its disk; if the state is lost, see deploy/running.md before you start the node")
			}
		}
		a.Say("%s is good: %d member(s)", *file, len(cfg.Members))
		return nil
	}
	return cmd
}

func initCommand(a *app.App) *cobra.Command {
	var opts node.InitOptions
	var publishers []string
	cmd := &cobra.Command{
		Use:   "init --city ID --url URL --dir DIR",
		Short: "Make a node's folder: log keys, trust.json, configuration",
		Args:  cobra.NoArgs,
		Example: `  cityproof-node init --city jp-tsukuba --url https://tsukuba.example --dir /srv/cityproof
  cityproof-node init --city xx-test --url http://localhost:8080 --dir node --publisher "$(cityproof keygen officer.key --public)"`,
	}
	cmd.Flags().StringVar(&opts.City, "city", "", "member `id`, for example jp-tsukuba; it never changes")
	cmd.Flags().StringVar(&opts.URL, "url", "", "public `address`; it fixes the log's name for ever")
	cmd.Flags().StringVar(&opts.LogName, "log-name", "", "last part of the log's `name`, for a log that moves here (default log)")
	cmd.Flags().StringVar(&opts.Dir, "dir", "", "`folder` to make")
	cmd.Flags().StringVar(&opts.HTTP, "http", "", "`address` to listen on for HTTP (default 127.0.0.1:8080, or the port of a localhost URL)")
	cmd.Flags().StringVar(&opts.GRPC, "grpc", "", "`address` to listen on for gRPC (default 127.0.0.1:9090, or that port + 1010)")
	cmd.Flags().StringArrayVar(&publishers, "publisher", nil, "public `key` of an officer who may publish (repeat for more)")
	cmd.Flags().BoolVar(&opts.Alliance, "alliance", false, "the city joins an alliance: the node starts once root.json lies in its folder")
	cmd.Flags().BoolVar(&opts.Registry, "registry", false, "the node keeps the registry of its alliance too")
	cmd.Flags().BoolVar(&opts.AllowPrivate, "allow-private", false, "connect to members on this machine or a private network (always on for a localhost URL)")
	for _, name := range []string{"city", "url", "dir"} {
		_ = cmd.MarkFlagRequired(name)
	}
	cmd.RunE = func(_ *cobra.Command, _ []string) error {
		for _, p := range publishers {
			key, err := parsePublisher(p)
			if err != nil {
				return err
			}
			opts.Publishers = append(opts.Publishers, key)
		}
		opts.Alliance = opts.Alliance || opts.Registry
		made, err := node.Init(opts)
		if err != nil {
			return err
		}
		a.Say("Made %s for the log %s.", opts.Dir, made.Origin)
		a.Say("  Copy %[1]s/keys to a safe place now: without them the log ends. With %[1]s/node.yaml\n  and trust.json beside them, an alliance gets it back after a lost disk.", opts.Dir)
		if !opts.Alliance {
			a.Say("  Hand out %s: with it anybody checks your receipts.", made.Trust)
			if len(publishers) == 0 {
				a.Say("  Nobody may publish yet: cityproof-node publisher add --config %s KEY", made.Config)
			}
			a.Say("  Start it: cityproof-node run --config %s", made.Config)
			return nil
		}
		if made.Registry != "" {
			a.Say("  It keeps the registry %s. Tell the other cities this name.", made.Registry)
		}
		a.Say("  Ask to join: cityproof join-request --config %s --alliance %s --name NAME", made.Config, cmp.Or(made.Registry, "REGISTRY"))
		a.Say("  Put root.json into %s, then start it: cityproof-node run --config %s", opts.Dir, made.Config)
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
		keys, err := node.Keys(m)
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
			a.Say("%s\n  %s\n  vkey: %s\n  %s\n", k.File, k.For, vkey, k.IfLost)
		}
		return nil
	}
	return cmd
}

func publisherCommand(a *app.App) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "publisher",
		Short: "Add or end the keys that may publish",
	}
	cmd.AddCommand(
		publisherAction(a, "add KEY", "Let a key publish from now on (then: kill -HUP the node)",
			func(m config.Member, key ed25519.PublicKey) (string, error) {
				from, err := node.AddPublisher(m, key)
				return fmt.Sprintf("It may publish from entry %d on. Send SIGHUP to a running node to apply this.", from), err
			}),
		publisherAction(a, "end KEY", "End a key; what it signed before stays valid (the node must be stopped)",
			func(m config.Member, key ed25519.PublicKey) (string, error) {
				to, err := node.EndPublisher(m, key)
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
		return nil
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
		got, err := node.Backup(cmd.Context(), m, args[0], report, slog.New(slog.DiscardHandler))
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

func restoreCommand(a *app.App) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "restore DIR --config FILE",
		Short: "Restore lost data from a backup",
		Args:  cobra.ExactArgs(1),
	}
	file, city := configFlag(cmd), cityFlag(cmd)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		m, err := memberOf(*file, *city)
		if err != nil {
			return err
		}
		got, err := node.Restore(cmd.Context(), m, args[0], slog.New(slog.DiscardHandler))
		if err != nil {
			return err
		}
		a.Say("Restored a log of size %d.", got.Size)
		if got.Size < got.Signed {
			a.Say("But size %d is signed already: a node in an alliance gets the rest from mirrors.\n"+
				"A lone node will only serve readers until you restore a newer backup.\nDo not delete state/, or the log could sign a second history.", got.Signed)
		}
		return nil
	}
	return cmd
}
