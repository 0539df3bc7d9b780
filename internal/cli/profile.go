package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"strings"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/audit/client"
)

// rootFlag names the alliance.
func rootFlag(cmd *cobra.Command, file *string) {
	cmd.Flags().StringVar(file, "root", "", "root.json of the alliance (default: the one that cityproof use has kept)")
}

// readRoot reads a version of root.json: its form, not its signatures.
func readRoot(file string) (*root.Root, error) {
	b, err := readLimited(file, root.MaxFile)
	if err != nil {
		return nil, err
	}
	v, err := root.Parse(b)
	if err != nil {
		return nil, refused(fmt.Errorf("%s: %w", file, err), "get root.json again, by a way that you trust")
	}
	return v, nil
}

// knownRoot is the version of root.json in a file, or without a name the newest one that the profile has. It asks nobody.
func (a *App) knownRoot(file string) (*root.Root, error) {
	v, err := readRoot(cmp.Or(file, a.configFile("root.json")))
	if errors.Is(err, fs.ErrNotExist) && file == "" {
		return nil, usage(errors.New("which alliance?"), "say it once with cityproof use HOST, where HOST is any member's node; or give --root root.json")
	}
	if err == nil {
		err = v.Verify()
	}
	return v, err
}

// newestRoot is knownRoot with the versions that have come since, each proven by the one before. The profile keeps them.
func (a *App) newestRoot(ctx context.Context, file string) (*root.Root, error) {
	v, err := a.knownRoot(file)
	for err == nil {
		var next []*root.Root
		next, err = askWitnesses(ctx, v, func(ctx context.Context, node string) (*root.Root, error) { return a.nextRoot(ctx, node, v) })
		if err != nil || len(next) == 0 {
			break
		}
		v = next[0]
		if file == "" {
			err = a.keepRoot(v)
		}
	}
	return v, err
}

// nextRoot gets the version after v from a node, proven by v.
func (a *App) nextRoot(ctx context.Context, address string, v *root.Root) (*root.Root, error) {
	node, err := a.nodes.open(address)
	if err != nil {
		return nil, err
	}
	next, err := client.GetRoot(ctx, node, v.Version+1)
	if err != nil {
		return nil, err
	}
	return next, v.VerifyNext(next)
}

// keepRoot writes a version into the profile, by its number and as the newest one.
func (a *App) keepRoot(v *root.Root) error {
	b, err := v.Format()
	if err != nil {
		return err
	}
	if err := os.MkdirAll(a.configFile(""), 0o700); err != nil {
		return err
	}
	return errors.Join(writeFile(a.configFile(fmt.Sprintf("root.%d.json", v.Version)), b), writeFile(a.configFile("root.json"), b))
}

// keepOlder keeps the versions before one, too: each has the fingerprint of the one before it. Receipts of former times rest on them.
func (a *App) keepOlder(ctx context.Context, node client.Getter, v *root.Root) error {
	for v.Version > 1 {
		older, err := client.GetRoot(ctx, node, v.Version-1)
		if err == nil && !v.Follows(older) {
			err = fmt.Errorf("the node serves another version %d of root.json than version %d follows", older.Version, v.Version)
		}
		var b []byte
		if err == nil {
			b, err = older.Format()
		}
		if err == nil {
			err = writeFile(a.configFile(fmt.Sprintf("root.%d.json", older.Version)), b)
		}
		if err != nil {
			return unknown(err, "the newest version is kept. Those before it are missing: receipts of former times must be renewed before they can be checked")
		}
		v = older
	}
	return nil
}

func (a *App) use() *cobra.Command {
	var yes bool
	cmd := &cobra.Command{
		Use:   "use HOST",
		Short: "Get to know an alliance, once: fetch its root.json, and keep it",
		Long: `Fetches root.json from a member's node and prints its fingerprint. Compare that
with two other cities, by telephone or on paper: all that is checked later rests
on it. Then it is kept, and no command needs an address or --root any more.
Later versions are taken by themselves, each proven by the one before.`,
		Example: "  cityproof use log.kanaalstad.example",
		Args:    cobra.ExactArgs(1),
	}
	cmd.Flags().BoolVar(&yes, "yes", false, "keep it without asking")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		host := args[0]
		if !strings.Contains(host, "://") {
			host = "https://" + host
		}
		return a.meet(cmd.Context(), host, yes)
	}
	return cmd
}

// meet takes root.json from a node: the first one if a person says so, later ones if they are proven.
func (a *App) meet(ctx context.Context, host string, yes bool) error {
	node, err := a.nodes.open(host)
	if err != nil {
		return usage(err, "give the address of a member's node")
	}
	served, err := client.GetRoot(ctx, node, 0)
	if client.IsNotFound(err) {
		return unknown(fmt.Errorf("%s has no root.json", node), "it is no node of a city, or its city is in no alliance; ask for the address of a member")
	}
	if err != nil {
		return unknown(err, "is this the address of a member's node? One without https needs http:// in front")
	}
	if err := served.Verify(); err != nil {
		return refused(fmt.Errorf("what %s serves is no root.json of an alliance: %w", node, err), "do not use it; ask another member")
	}
	known, err := a.knownRoot("")
	if _, missing := os.Stat(a.configFile("root.json")); errors.Is(missing, fs.ErrNotExist) {
		a.sayVersion(served)
		a.say("Compare the fingerprint with two of the witnesses, by telephone or on paper. Don't ask\nthe node that you got it from.")
		if err := a.confirm(yes, "Is it the same?", "all that is checked later rests on it", "nothing was kept"); err != nil {
			return err
		}
		if err := a.keepRoot(served); err != nil {
			return err
		}
		a.say("Kept as %s.", a.configFile("root.json"))
		return a.keepOlder(ctx, node, served)
	}
	if err != nil {
		return err
	}
	if known.Terms.Alliance != served.Terms.Alliance {
		return refused(fmt.Errorf("you follow another alliance: %s", line(known.Terms.Name)),
			"move "+a.configFile("root.json")+" away first, or name this one's root.json with --root each time")
	}
	for known.Version < served.Version {
		if known, err = a.nextRoot(ctx, host, known); err != nil {
			return refused(err, "this node's root.json does not follow from yours: do not use it, and tell other cities")
		}
		if err := a.keepRoot(known); err != nil {
			return err
		}
	}
	if known.Version == served.Version && !known.Same(served) {
		return refused(fmt.Errorf("there are two versions %d of root.json: yours has the fingerprint %s, that of %s %s", known.Version, known.ID, node, served.ID),
			"keep both, and tell other cities at once")
	}
	a.say("You know it: %s, root.json version %d.\nFingerprint %s", line(known.Terms.Name), known.Version, known.ID)
	return nil
}
