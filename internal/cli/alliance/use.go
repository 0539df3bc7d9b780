package alliance

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/rootsummary"
	"github.com/cityproof/cityproof/internal/cli/term"
)

func useCommand(a *app.App) *cobra.Command {
	var c comparing
	cmd := &cobra.Command{
		Use:   "use HOST",
		Short: "Fetch the keys of an alliance or a city, and make it the default",
		Long: `Fetches root.json from a member's node and prints its fingerprint. Compare the
fingerprint with two other members, or a pilot's with its secretariat, because
all later checks depend on it. Ask by telephone, in person or on signed paper,
and never through the site that served the file.

The file is then saved, and commands no longer need --root.
They fetch later versions automatically and verify each against the one before.
Only when a pilot becomes an alliance must you run this again, and compare.
If the alliance has ended, give the folder of its archive as HOST.

A city in no alliance has a trust.json instead. Compare its fingerprint with the
node's operator. Commands that read then need neither --trust nor --node. When
that city changes its keys, run this again, and compare.`,
		Example: "  cityproof use log.kanaalstad.example",
		Args:    cobra.ExactArgs(1),
	}
	cmd.Flags().BoolVar(&c.yes, "yes", false, "keep it without asking, unless it ends the pilot that you follow or replaces a city's keys")
	cmd.Flags().StringVar(&c.fingerprint, "fingerprint", "", "take only the file with this `fingerprint`, which you were told")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		host := args[0]
		if !isArchive(host) && !strings.Contains(host, "://") {
			host = "https://" + host
		}
		err := fetchRoot(cmd.Context(), a, host, c)
		if errors.Is(err, errNoRoot) && !isArchive(host) {
			return useCity(cmd.Context(), a, host, c)
		}
		if err != nil {
			return err
		}
		v, err := a.Profile().KnownRoot("")
		if err == nil && strings.Contains(host, "://") {
			a.Nodes.LearnMembers(cmd.Context(), v, host)
		}
		return err
	}
	return cmd
}

// comparing says how the user answers for a fingerprint.
type comparing struct {
	yes         bool
	fingerprint string
}

// rejects reports whether the user has given another fingerprint.
func (c comparing) rejects(fingerprint string) bool {
	return c.fingerprint != "" && strings.ToLower(strings.Join(strings.Fields(c.fingerprint), "")) != fingerprint
}

var errNoRoot = errors.New("has no root.json")

// confirmCrossing ignores --yes, because a script that has it was not written for this question.
func confirmCrossing(ctx context.Context, a *app.App, host string, pilot, grown *root.Root, c comparing) error {
	rootsummary.SayVersion(a, grown)
	if c.fingerprint == "" {
		a.Say("%s", a.Fit("The pilot says that it has become this alliance. Its operator could have invented these witnesses, so count only organisations that you know to be independent of it, and look up their numbers yourself."))
		a.Say(askOthers, "two of the others")
		if !a.Terminal {
			return app.Unknown(errors.New("the new root.json is not confirmed"), "run this again with --fingerprint, and give what they have told you")
		}
		if err := a.Confirm(false, "Is it the same?", "", "nothing was kept"); err != nil {
			return err
		}
	}
	rivals, err := a.Profile().Cross(ctx, host, pilot, grown)
	if err != nil {
		return err
	}
	for _, file := range rivals {
		a.Say("%s", a.Fit("warning: the pilot's operator had given you another version, which is kept as "+file+". Show it to the witnesses."))
	}
	a.Say("Kept as %s.", a.Profile().ConfigFile("root.json"))
	a.Say("%s", a.Fit("Earlier receipts are true by it after cityproof receipt renew. If you are an officer, check that cityproof alliance show CITY lists only your town's own keys."))
	return nil
}

func isArchive(place string) bool {
	_, err := os.Stat(filepath.Join(place, client.RootPath(1)))
	return err == nil
}

const askOthers = "Compare the fingerprint with %s: by telephone, in person or on\nsigned paper, and never through the site that served the file."

// confirmRoot saves the user's first root.json, once they have compared it.
func confirmRoot(ctx context.Context, a *app.App, host string, served *root.Root, yes bool) error {
	rootsummary.SayVersion(a, served)
	a.NotePilot(served)
	switch {
	case served.IsPilot():
		a.Say(askOthers, "the secretariat")
	case isArchive(host):
		a.Say(askOthers, "two former members")
	default:
		a.Say(askOthers, "two other members")
	}
	if err := a.Confirm(yes, "Is it the same?", "all later checks depend on this file", "nothing was kept of that root.json"); err != nil {
		return err
	}
	if err := a.Profile().Confirm(ctx, host, served); err != nil {
		return err
	}
	a.Say("Kept as %s.", a.Profile().ConfigFile("root.json"))
	return nil
}

// fetchRoot fetches root.json from a node and saves it. The user must confirm the first version. Later versions
// are verified against the saved one.
func fetchRoot(ctx context.Context, a *app.App, host string, c comparing) error {
	node, err := a.Nodes.Open(host)
	if err != nil {
		return app.Usage(err, "give the address of a member's node")
	}
	served, err := client.GetRoot(ctx, node, 0)
	if client.IsNotFound(err) {
		return app.Unknown(fmt.Errorf("%s %w", node, errNoRoot), "this is not the node of an alliance member; ask for the address of a member")
	}
	if err != nil {
		return app.Unknown(err, "is this the address of a member's node? One without https needs http:// in front")
	}
	if err := served.Verify(); err != nil {
		return app.Refused(fmt.Errorf("what %s serves is no root.json of an alliance: %w", node, err), "do not use it; ask another member")
	}
	if c.rejects(served.ID.String()) {
		return app.Refused(fmt.Errorf("version %d of root.json at %s has another fingerprint", served.Version, node), "nothing was kept; ask for that version's, and if it is still another, tell those who gave it")
	}
	if !a.Profile().UsesAlliance("", "") {
		return confirmRoot(ctx, a, host, served, c.yes || c.fingerprint != "")
	}
	known, err := a.Profile().KnownRoot("")
	if err != nil {
		return err
	}
	if known.Terms.Alliance != served.Terms.Alliance {
		return app.Refused(fmt.Errorf("you follow another alliance: %s", term.Line(known.Terms.Name)),
			"move "+a.Profile().ConfigFile("root.json")+" away first, or name this one's root.json with --root each time")
	}
	if known.IsPilot() && served.IsGrown() {
		return confirmCrossing(ctx, a, host, known, served, c)
	}
	for known.Version < served.Version {
		if known, err = a.Profile().NextRoot(ctx, host, known); err != nil {
			return app.Refused(err, "this node's root.json does not follow from yours: do not use it, and tell other cities")
		}
		if err := a.Profile().KeepRoot(known); err != nil {
			return err
		}
	}
	if known.Version == served.Version && !known.Same(served) {
		return app.Refused(fmt.Errorf("there are two versions %d of root.json: yours has the fingerprint %s, that of %s %s", known.Version, known.ID, node, served.ID),
			"keep both, and tell other cities at once")
	}
	a.Say("You know it: %s, root.json version %d.\nFingerprint %s", term.Line(known.Terms.Name), known.Version, known.ID)
	return nil
}
