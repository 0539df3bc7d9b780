package operate

import (
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/node/pilot"
	"github.com/cityproof/cityproof/internal/node/rescue"
)

func recoverHostCommand(a *app.App) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "recover-host --dir DIR",
		Short: "Get a grown host's towns back, from keys that were saved by hand",
		Long: `Prepares a folder that holds only the host's restored keys and settings. It
makes new keys for all its logs, its witness and its mirror, and writes one file
for the root holders to sign. Once that is submitted, the host fetches every
final entry from the partners' mirrors. With four witnesses, all three partners
must run, until cityproof alliance submit or status says that every witness has
begun every log. If it is interrupted, run it again.

A host that has backed itself up needs only cityproof-node restore, which does
all this.`,
		Example: "  cityproof-node recover-host --dir restored",
		Args:    cobra.NoArgs,
	}
	dir := cmd.Flags().String("dir", "", "the `folder` into which you have unpacked the keys")
	_ = cmd.MarkFlagRequired("dir")
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		report, end := a.Progress("making keys")
		out := filepath.Join(*dir, "recovery.json")
		got, err := rescue.RecoverHost(cmd.Context(), rescue.Options{File: pilot.ConfigFile(*dir), User: a.Profile(), Progress: report}, out)
		end()
		if err != nil {
			return err
		}
		sayRecovered(a, got, out, "cityproof-node pilot --dir "+app.ShellWord(*dir))
		return nil
	}
	return cmd
}

// sayRecovered lists the steps by which a grown host's logs come back. file is what the root holders sign.
func sayRecovered(a *app.App, got *rescue.Recovered, file, start string) {
	a.Say(`Made new keys for the registry and %s.
Start the host, which reports each log as read-only until the last step:
  %s
%d root holders call you for the number %s, and run
  cityproof alliance sign %s --key ROOT.key
Then:
  cityproof alliance submit %[5]s
All partners keep their nodes running until that command, or cityproof alliance
status, says that every witness has begun every log.`, term.Count(len(got.Batch.Changes), "log", "logs"), start, got.Batch.Root.Threshold, got.Batch.Fingerprint(), app.ShellWord(file))
	if len(got.Hidden) > 0 {
		a.Say("%s", a.Fit("These have left, moved or not joined, so their folders are set aside: "+strings.Join(got.Hidden, ", ")+". Invite those again that have not joined."))
	}
}
