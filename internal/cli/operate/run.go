package operate

import (
	"context"
	"encoding/json"
	"os"
	"slices"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/version"
	"github.com/cityproof/cityproof/internal/node"
	"github.com/cityproof/cityproof/internal/node/config"
)

func runCommand(a *app.App) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "run --config FILE",
		Short: "Run the node until interrupted",
		Args:  cobra.NoArgs,
	}
	file := configFlag(cmd)
	addresses := cmd.Flags().String("addresses", "", "once up, write the addresses that it listens on into this `file`, as JSON")
	clock := cmd.Flags().String("clock", "", "for demos on loopback: add the duration in this `file` to the time")
	keep := cmd.Flags().StringSlice("keep-log-keys", nil, "after a lost disk: I know that all that this `city` had signed was final")
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		if err := a.RefuseRoot(*file); err != nil {
			return err
		}
		cfg, err := config.Load(*file)
		if err != nil {
			return err
		}
		for i := range cfg.Members {
			cfg.Members[i].KeepLogKeys = slices.Contains(*keep, cfg.Members[i].City)
		}
		for _, city := range *keep {
			if !slices.ContainsFunc(cfg.Members, func(m config.Member) bool { return m.City == city && m.Root != "" }) {
				a.NoteIdle("keep-log-keys "+city, "this node has no such member of an alliance")
			}
		}
		if err := cfg.StageFork(a.Getenv(config.StagedForkVariable)); err != nil {
			return app.Usage(err, "unset "+config.StagedForkVariable+": it is for the demo")
		}
		if *clock != "" {
			now, err := app.OpenClock(*clock)
			if err != nil {
				return err
			}
			if err := cfg.SetClock(now); err != nil {
				return app.Usage(err, "leave --clock out: it is for demos and tests")
			}
		}
		return runNode(cmd.Context(), a, cfg, *addresses)
	}
	return cmd
}

// runNode runs a node until ctx ends. It writes its addresses into a file, if one is named.
func runNode(ctx context.Context, a *app.App, cfg *config.Config, addresses string) error {
	return runNodeWith(ctx, a, cfg, node.Options{Ready: func(listening node.Addresses) error {
		if addresses == "" {
			return nil
		}
		b, err := json.Marshal(listening)
		if err != nil {
			return err
		}
		return os.WriteFile(addresses, b, 0o644) //nolint:gosec // nothing in it is secret
	}})
}

// runNodeWith completes opts with what belongs to the process, and runs the node.
func runNodeWith(ctx context.Context, a *app.App, cfg *config.Config, opts node.Options) error {
	if err := a.RefuseRoot(cfg.File(), "run", "--config", cfg.File()); err != nil {
		return err
	}
	if a.BecomeServer != nil {
		reload, release := a.BecomeServer()
		defer release()
		opts.Reload = reload
	}
	opts.Logger, opts.Level = cfg.Log.Logger(a.Err)
	opts.Version, opts.Network = version.Number(), a.Network
	opts.DesksBackup = servedDesks()
	if cfg.DesksFolder != "" {
		return runWithGate(ctx, cfg, opts)
	}
	return node.Run(ctx, cfg, opts)
}
