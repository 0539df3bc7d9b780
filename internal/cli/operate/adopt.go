package operate

import (
	"errors"
	"fmt"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/node/admin"
	"github.com/cityproof/cityproof/internal/node/config"
)

const adoptLong = `Let this machine sign with a state directory that was copied or moved here.

A state directory records the last checkpoint that the log signed, and the
machine and files that it was created on. A copied or moved one is read-only,
because two copies that both sign give the log two histories. Anybody who sees
both can prove it, and the log is dead for ever.

Adopt only if all of this is true:
  - the node that used the other copy is stopped and will never be started again:
    its state directory, or its log keys, are destroyed;
  - this copy was made after that node had stopped. An older copy doesn't know what
    was signed last and would sign it differently.

By adopting an empty state directory you confirm that these keys have never
signed anything. If they have, anybody with an old receipt or checkpoint can
prove two histories. In that case start a new log (cityproof-node init in
another folder).

If you can't be sure, don't. Start the node where it ran before. The node must
not run while you adopt. Adopting changes state/identity and nothing else.
Without --city, it adopts all logs of the node, a registry included.

If the log is in a store (cityproof-node help high-availability), adopt makes
this machine its next writer, and the node may run meanwhile. You then confirm
that the database has lost no commits. If the store is gone for good, remove the
setting and adopt on the machine that was the last writer.`

func adoptCommand(a *app.App) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "adopt --config FILE --yes-the-other-copy-is-destroyed",
		Short: "Let this machine sign with a copied or moved state directory",
		Long:  adoptLong,
		Args:  cobra.NoArgs,
	}
	file, city := configFlag(cmd), cityFlag(cmd)
	sure := cmd.Flags().Bool("yes-the-other-copy-is-destroyed", false,
		"I know that no other copy of this state will ever sign, and that this one was made after the last signature")
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		cfg, err := config.Load(*file)
		if err != nil {
			return err
		}
		members := cfg.Members // A secretariat's node also has the registry.
		if *city != "" {
			m, err := memberIn(cfg, *city)
			if err != nil {
				return err
			}
			members = []config.Member{m}
		}
		if !*sure {
			return app.Usage(errors.New("nothing was changed: adopting needs your confirmation. If another copy of this state can still sign, or signed after this one was made, "+
				"the log would get two histories and be dead for ever"),
				"read cityproof-node adopt --help; if all of it is true, repeat with --yes-the-other-copy-is-destroyed")
		}
		for _, m := range members {
			got, err := admin.Adopt(cmd.Context(), cfg.Store, m)
			if err != nil {
				return fmt.Errorf("adopting %s: %w", m.State, err)
			}
			sayAdopted(a, m, got)
		}
		return nil
	}
	return cmd
}

func sayAdopted(a *app.App, m config.Member, got *admin.Adopted) {
	name := m.City
	if m.Registry {
		name = "the registry"
	}
	switch {
	case got.Was == nil:
		a.Say("Nothing to adopt: %s is in its own place. Nothing was changed.", m.State)
	case got.InStore:
		a.Say("This machine is now the writer for %s, after size %d, which was signed last.", name, got.Signed)
	case got.Signed == 0:
		a.Say("Adopted %s, which knows of no signed entry. This machine signs for %s after size 0 only if\n"+
			"its data are new too. Otherwise the node stays read-only, and /readyz says why.\n"+
			"No other copy may ever be started again.", m.State, name)
	default:
		a.Say("Adopted %s: from now on this machine signs for %s, after size %d, which was signed last.\n"+
			"No other copy may ever be started again.", m.State, name, got.Signed)
	}
}
