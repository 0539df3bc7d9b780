package alliance

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/office/connect"
)

// useCity saves the trust file and the address of a city in no alliance, once the user has compared the file.
func useCity(ctx context.Context, a *app.App, host string, c comparing) error {
	offer, err := a.Session().OfferCity(ctx, host)
	if err != nil {
		return err
	}
	if c.rejects(offer.Fingerprint) {
		return app.Refused(fmt.Errorf("the trust.json at %s has another fingerprint", host), "nothing was kept; ask the node's operator again, because each new officer's key changes it")
	}
	a.Say("%s is in no alliance. Its trust.json has the fingerprint\n  %s", term.Line(cmp.Or(offer.City, host)), offer.Fingerprint)
	if !offer.Proven && c.fingerprint == "" {
		if err := confirmCity(a, offer, c.yes); err != nil {
			return err
		}
	}
	if err := offer.Trust(ctx); err != nil {
		return err
	}
	a.Say("Kept as %s.", a.Profile().ConfigFile("trust.json"))
	return nil
}

// confirmCity ignores --yes for changed keys, because nothing proves that they follow from the saved ones.
func confirmCity(a *app.App, offer *connect.Offer, yes bool) error {
	if offer.Changed {
		a.Say("warning: these are not the keys that you have saved for this log.")
	}
	a.Say(askOthers, "the node's operator")
	if offer.Changed && !a.Terminal {
		return app.Unknown(errors.New("the new trust.json is not confirmed"), "run this again with --fingerprint, and give what the operator has told you")
	}
	return a.Confirm(yes && !offer.Changed, "Is it the same?", "all later checks depend on this file", "nothing was kept")
}
