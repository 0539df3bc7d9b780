package app

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/audit/client"
)

// RootFlag names the alliance.
func RootFlag(cmd *cobra.Command, file *string) {
	cmd.Flags().StringVar(file, "root", "", "root.json of the alliance (default: the one that cityproof use has kept)")
}

// ReadRoot reads a version of root.json: its form, not its signatures.
func ReadRoot(file string) (*root.Root, error) {
	b, err := ReadLimited(file, root.MaxFile)
	if err != nil {
		return nil, err
	}
	v, err := root.Parse(b)
	if err != nil {
		return nil, Refused(fmt.Errorf("%s: %w", file, err), "get root.json again, by a way that you trust")
	}
	return v, nil
}

// KnownRoot is the version of root.json in a file, or without a name the newest one that the profile has. It asks nobody.
func (a *App) KnownRoot(file string) (*root.Root, error) {
	v, err := ReadRoot(cmp.Or(file, a.ConfigFile("root.json")))
	if errors.Is(err, fs.ErrNotExist) && file == "" {
		return nil, Usage(errors.New("which alliance?"), "say it once with cityproof use HOST, where HOST is any member's node; or give --root root.json")
	}
	if errors.Is(err, fs.ErrNotExist) && a.UsesAlliance("", "") {
		return nil, Usage(err, "leave out --root to use the root.json that cityproof use saved")
	}
	if err == nil {
		err = v.Verify()
	}
	return v, err
}

// NewestRoot is knownRoot with the versions that have come since, each proven by the one before. The profile keeps them.
func (a *App) NewestRoot(ctx context.Context, file string) (*root.Root, error) {
	v, err := a.KnownRoot(file)
	for err == nil {
		var next []*root.Root
		next, err = AskWitnesses(ctx, v, func(ctx context.Context, node string) (*root.Root, error) { return a.NextRoot(ctx, node, v) })
		if err != nil || len(next) == 0 {
			break
		}
		v = next[0]
		if file == "" {
			err = a.KeepRoot(v)
		}
	}
	return v, err
}

// NextRoot gets the version after v from a node, proven by v.
func (a *App) NextRoot(ctx context.Context, address string, v *root.Root) (*root.Root, error) {
	node, err := a.Nodes.Open(address)
	if err != nil {
		return nil, err
	}
	next, err := client.GetRoot(ctx, node, v.Version+1)
	if err != nil {
		return nil, err
	}
	return next, v.VerifyNext(next)
}

// KeepRoot writes a version into the profile, by its number and as the newest one.
func (a *App) KeepRoot(v *root.Root) error {
	b, err := v.Format()
	if err != nil {
		return err
	}
	if err := os.MkdirAll(a.ConfigFile(""), 0o700); err != nil {
		return err
	}
	return errors.Join(WriteFile(a.ConfigFile(fmt.Sprintf("root.%d.json", v.Version)), b), WriteFile(a.ConfigFile("root.json"), b))
}

// UsesAlliance reports whether a command gets its keys from an alliance, given its --root and
// --trust flags. Without either flag, it does if cityproof use has saved a root.json.
func (a *App) UsesAlliance(rootFile, trustFile string) bool {
	_, err := os.Stat(a.ConfigFile("root.json"))
	return rootFile != "" || trustFile == "" && err == nil
}
