package app

import (
	"context"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/cityproof/cityproof/internal/alliance/logtime"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/remote"
	"github.com/cityproof/cityproof/internal/cli/term"
)

// patience is how long a command waits for the witnesses to sign the registry.
const patience = time.Minute

// ReadRegistry replays the registry of the alliance that root.json names.
func (a *App) ReadRegistry(ctx context.Context, rootFile string) (*remote.Registry, error) {
	v, err := a.NewestRoot(ctx, rootFile)
	if err != nil {
		return nil, err
	}
	return a.AwaitRegistry(ctx, v, 1)
}

// AwaitRegistry waits until the registry has a final head with at least size entries, and replays it.
func (a *App) AwaitRegistry(ctx context.Context, v *root.Root, size uint64) (*remote.Registry, error) {
	return a.Nodes.AwaitRegistry(ctx, v, size, patience, func() {
		if client.QuorumIsPrivate(v) {
			a.Note("Waiting for the witnesses to sign the registry.\n%s", term.Hang("", PrivateHint, a.Width()))
		}
	})
}

// Thresholds holds the flags that set how long a log may be silent before it shows amber or red.
type Thresholds struct{ logtime.Thresholds }

// Flags adds the flags to cmd.
func (t *Thresholds) Flags(cmd *cobra.Command) {
	cmd.Flags().DurationVar(&t.Amber, "amber", logtime.Default.Amber, "show a log amber after this much silence; unless this is given, a log that anchors twice a day has 14h")
	t.Quiet = logtime.Default.Quiet
	amber := cmd.Flags().Lookup("amber")
	amber.Value = amberFlag{amber.Value, t}
	cmd.Flags().DurationVar(&t.Red, "red", logtime.Default.Red, "show a log red after this much silence")
}

// amberFlag makes a given --amber hold for quiet logs too.
type amberFlag struct {
	pflag.Value
	of *Thresholds
}

// Set implements pflag.Value.
func (f amberFlag) Set(text string) error {
	f.of.Quiet = 0
	return f.Value.Set(text)
}

// PrivateHint is the advice for an alliance that is rehearsed on one machine or one network.
const PrivateHint = "The witnesses have private addresses, so each node needs peers.allow_private in its node.yaml. cityproof-node init --allow-private sets it."
