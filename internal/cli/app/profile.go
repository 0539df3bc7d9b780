package app

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"sync/atomic"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/remote"
	"github.com/cityproof/cityproof/internal/register/textfile"
)

// RootFlag adds the flag --root to cmd.
func RootFlag(cmd *cobra.Command, file *string) {
	cmd.Flags().StringVar(file, "root", "", "root.json of the alliance (default: the one that cityproof use saved)")
}

// ReadRoot parses a root.json file. It does not verify the signatures.
func ReadRoot(file string) (*root.Root, error) {
	b, err := ReadSigned(file, root.MaxFile, textfile.Trim)
	if err != nil {
		return nil, err
	}
	v, err := root.Parse(b)
	if errors.Is(err, root.ErrFormer) {
		return nil, Unknown(fmt.Errorf("%s: %w", file, err), "give the city's trust.json with --trust, and no --root. "+
			"For a new alliance, move this file away and run cityproof use HOST")
	}
	if err != nil {
		return nil, Refused(fmt.Errorf("%s: %w", file, err), "get root.json again through a channel that you trust")
	}
	return v, nil
}

// KnownRoot reads and verifies the named root.json or, if file is empty, the saved one. It does not use the
// network.
func (a *App) KnownRoot(file string) (*root.Root, error) {
	if file != "" {
		a.use("root")
	}
	v, err := ReadRoot(cmp.Or(file, a.ConfigFile("root.json")))
	if file == "" && a.noSettings(err) {
		return nil, Usage(errors.New("which alliance?"), "run cityproof use HOST once, where HOST is any member's node; or give --root root.json")
	}
	if errors.Is(err, fs.ErrNotExist) && a.UsesAlliance("", "") {
		return nil, Usage(err, "leave out --root to use the root.json that cityproof use saved")
	}
	if err == nil {
		a.NotePilot(v)
		err = v.Verify()
	}
	return v, err
}

// NewestRoot starts from KnownRoot and fetches all later versions, verifying each against the one before. It saves
// them as KeepNewer does. If too few witnesses answer, it asks the members that it knows, and the nodes in also.
func (a *App) NewestRoot(ctx context.Context, file string, also ...string) (*root.Root, error) {
	known, err := a.KnownRoot(file)
	if err != nil {
		return known, err
	}
	for all := []*root.Root{known}; ; {
		v := all[len(all)-1]
		next, err := a.laterRoots(ctx, v, also)
		if len(next) == 0 {
			a.KeepNewer(file, known, all)
			return v, err
		}
		all = append(all, next...)
	}
}

// KeepNewer saves those of some verified versions that follow known, or warns that it can't. file is the
// flag --root: the settings may then be of another alliance, and stay as they are.
func (a *App) KeepNewer(file string, known *root.Root, versions []*root.Root) {
	for _, v := range versions {
		if file != "" || v.Version <= known.Version {
			continue
		}
		if saved, err := ReadRoot(a.ConfigFile("root.json")); err != nil || !v.Follows(saved) { // Another command was quicker.
			continue
		}
		if unsaved := a.KeepRoot(v); unsaved != nil {
			a.Note("%s", a.Fit(fmt.Sprintf("warning: version %d of root.json is used, but not saved: %v. "+
				"To keep it, copy that folder to a place that you can write, and name its parent in XDG_CONFIG_HOME.", v.Version, unsaved)))
			return
		}
	}
}

// laterRoots returns the next versions after v, oldest first, or none.
func (a *App) laterRoots(ctx context.Context, v *root.Root, also []string) ([]*root.Root, error) {
	var none atomic.Int64
	offered, silence := remote.AskWitnesses(ctx, v, func(ctx context.Context, node string) (*root.Root, error) {
		next, err := a.signedAfter(ctx, node, v)
		if client.IsNotFound(err) {
			none.Add(1)
		}
		return next, err
	})
	if len(offered) > 0 {
		before, err := a.AllRoots(ctx, v)
		if err != nil {
			return nil, err
		}
		return root.After(before, offered)[len(before):], nil
	}
	if none.Load() < int64(v.Terms.Quorum) {
		if later := a.Nodes.RootsElsewhere(ctx, v, also); len(later) > 0 {
			return later, nil
		}
	}
	return nil, silence
}

// signedAfter fetches the version after v from a node, and verifies it against v alone.
func (a *App) signedAfter(ctx context.Context, address string, v *root.Root) (*root.Root, error) {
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

// NextRoot fetches the version after v from a node and verifies it against v and the versions before.
func (a *App) NextRoot(ctx context.Context, address string, v *root.Root) (*root.Root, error) {
	next, err := a.signedAfter(ctx, address, v)
	if err != nil {
		return nil, err
	}
	before, err := a.Roots(ctx, address, v)
	if err != nil {
		return nil, err
	}
	return next, root.Accept(before, next)
}

// AllRoots is KeptRoots, but asks the witnesses if the settings lack any.
func (a *App) AllRoots(ctx context.Context, v *root.Root) ([]*root.Root, error) {
	chains, _ := remote.AskWitnesses(ctx, v, func(ctx context.Context, node string) ([]*root.Root, error) {
		chain, err := a.Roots(ctx, node, v)
		if client.IsNotFound(err) {
			err = errors.New("it lacks a version") // That is no answer, or a quick liar would cut the others off.
		}
		return chain, err
	})
	if len(chains) == 0 {
		return nil, Unknown(errors.New("no witness shows all versions of root.json"), "start their nodes, and try again")
	}
	return chains[0], nil
}

// KeptRoots returns all versions up to v from the user's settings, oldest first.
func (a *App) KeptRoots(v *root.Root) ([]*root.Root, error) {
	return root.Chain(v, func(version int64) (*root.Root, error) {
		return ReadRoot(a.ConfigFile(fmt.Sprintf("root.%d.json", version)))
	})
}

// Roots is KeptRoots, but asks a node if the settings lack any.
func (a *App) Roots(ctx context.Context, address string, v *root.Root) ([]*root.Root, error) {
	if kept, err := a.KeptRoots(v); err == nil {
		return kept, nil
	}
	node, err := a.Nodes.Open(address)
	if err != nil {
		return nil, err
	}
	return root.Chain(v, func(version int64) (*root.Root, error) { return client.GetRoot(ctx, node, version) })
}

// KeepRoot saves v in the user's settings, as root.N.json and as root.json.
func (a *App) KeepRoot(v *root.Root) error {
	b, err := v.Format()
	if err != nil {
		return err
	}
	if err := a.SaveSetting(fmt.Sprintf("root.%d.json", v.Version), b); err != nil {
		return err
	}
	return a.SaveSetting("root.json", b)
}

// UsesAlliance reports whether a command gets its keys from an alliance, given its --root and
// --trust flags. Without either flag, it does if cityproof use has saved a root.json.
func (a *App) UsesAlliance(rootFile, trustFile string) bool {
	_, err := os.Stat(a.ConfigFile("root.json"))
	return rootFile != "" || trustFile == "" && err == nil
}
