package publish

import (
	"cmp"
	"errors"
	"fmt"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/desk/gate"
	"github.com/cityproof/cityproof/internal/office/connect"
)

func changeAddressCommand(a *app.App, dir *string) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "change-address OLD NEW",
		Short: "Give a person a new mail address; she keeps her desks and keys",
		Long: `Changes a person's address in each of her cities, while the gate runs. She keeps
her roles, keys and passphrases. Her logins and links there end.

Whoever has the new address can then open her desks, so make sure that it is hers.`,
		Example: "  cityproof desks change-address privacy@dorp.example privacy@nieuwdorp.example",
		Args:    cobra.ExactArgs(2),
	}
	only := cmd.Flags().String("city", "", "change it only in the city with this `id`")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if _, err := gateSettings(*dir); err != nil {
			return err
		}
		old, wrongOld := gate.ParseAddress(args[0])
		address, wrongNew := gate.ParseAddress(args[1])
		if wrongOld != nil || wrongNew != nil || old == address {
			return app.Usage(fmt.Errorf("%q and %q are not two mail addresses", args[0], args[1]), "give the old one and then the new one, without names")
		}
		f := gate.Folder(*dir)
		cities, err := f.Cities()
		if err != nil {
			return err
		}
		changed := false
		for _, city := range cities {
			if *only != "" && city != *only {
				continue
			}
			err := f.ChangeAddress(cmd.Context(), city, old, address, connect.KeyIn)
			if errors.Is(err, gate.ErrStranger) {
				continue
			}
			if err != nil {
				return app.Refused(err, "mend this, and run the command again for the cities that are left")
			}
			changed = true
			a.Say("Changed: %s.", staffOf(f, city))
		}
		if !changed {
			return app.Refused(fmt.Errorf("%s has no desk in %s", old, cmp.Or(*only, "any city")), "nothing was changed; check its spelling on the city's page People")
		}
		a.Say("If the node mails reminders to the old address, change that there too.")
		return nil
	}
	return cmd
}
