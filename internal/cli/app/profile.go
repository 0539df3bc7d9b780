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

// RootFlag adds the flag --root to cmd.
func RootFlag(cmd *cobra.Command, file *string) {
	cmd.Flags().StringVar(file, "root", "", "root.json of the alliance (default: the one that cityproof use saved)")
}

// ReadRoot parses a root.json file. It does not verify the signatures.
func ReadRoot(file string) (*root.Root, error) {
	b, err := ReadLimited(file, root.MaxFile)
	if err != nil {
		return nil, err
	}
	v, err := root.Parse(b)
	if err != nil {
		return nil, Refused(fmt.Errorf("%s: %w", file, err), "get root.json again through a channel that you trust")
	}
	return v, nil
}

// KnownRoot reads and verifies the named root.json or, if file is empty, the saved one. It does not use the
// network.
func (a *App) KnownRoot(file string) (*root.Root, error) {
	v, err := ReadRoot(cmp.Or(file, a.ConfigFile("root.json")))
	if errors.Is(err, fs.ErrNotExist) && file == "" {
		return nil, Usage(errors.New("which alliance?"), "run cityproof use HOST once, where HOST is any member's node; or give --root root.json")
	}
	if errors.Is(err, fs.ErrNotExist) && a.UsesAlliance("", "") {
		return nil, Usage(err, "leave out --root to use the root.json that cityproof use saved")
	}
	if err == nil {
		err = v.Verify()
	}
	return v, err
}

// NewestRoot starts from KnownRoot and fetches all later versions, verifying each against the one before. If file
// is empty, it saves them.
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

// NextRoot fetches the version after v from a node and verifies it against v and the versions before.
func (a *App) NextRoot(ctx context.Context, address string, v *root.Root) (*root.Root, error) {
	node, err := a.Nodes.Open(address)
	if err != nil {
		return nil, err
	}
	next, err := client.GetRoot(ctx, node, v.Version+1)
	if err != nil {
		return nil, err
	}
	if err := v.VerifyNext(next); err != nil { // first, so that a stranger's file costs no more requests
		return nil, err
	}
	before := a.KeptRoots(v)
	for first := before[0]; first.Version > 1; first = before[0] {
		older, err := client.GetRoot(ctx, node, first.Version-1)
		if err != nil || !first.Follows(older) {
			return nil, fmt.Errorf("%s has a version %d of root.json, but not the version %d that it rests on", address, next.Version, first.Version-1)
		}
		before = append(a.KeptRoots(older), before...)
	}
	return next, root.Accept(before, next)
}

// KeptRoots returns v and the versions before it that are in the user's settings, oldest first.
func (a *App) KeptRoots(v *root.Root) []*root.Root {
	older, err := ReadRoot(a.ConfigFile(fmt.Sprintf("root.%d.json", v.Version-1)))
	if err != nil || !v.Follows(older) {
		return []*root.Root{v}
	}
	return append(a.KeptRoots(older), v)
}

// KeepRoot saves v in the user's settings, as root.N.json and as root.json.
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
