package profile

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"sync/atomic"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/prooffile"
	"github.com/cityproof/cityproof/internal/audit/remote"
	"github.com/cityproof/cityproof/internal/ground/textfile"
	"github.com/cityproof/cityproof/internal/ground/userfile"
	"github.com/cityproof/cityproof/internal/office"
)

// ReadRoot parses a root.json file. It does not verify the signatures.
func ReadRoot(file string) (*root.Root, error) {
	b, err := readRootFile(file)
	if err != nil {
		return nil, err
	}
	return parseRoot(file, b)
}

func readRootFile(file string) ([]byte, error) {
	b, err := userfile.ReadText(file, root.MaxFile)
	if errors.As(err, new(*userfile.TooLargeError)) {
		return nil, office.Refusal.Of(err, "check that this is the right file; cityproof help generated/limits says what to do beyond each limit")
	}
	return b, err
}

func parseRoot(file string, b []byte) (*root.Root, error) {
	v, err := root.Parse(textfile.Trim(b))
	if err == nil {
		return v, nil
	}
	if swapped := prooffile.Swapped(file, b, true); swapped != nil {
		return nil, swapped
	}
	if errors.Is(err, root.ErrFormer) {
		return nil, office.Outage.Of(fmt.Errorf("%s: %w", file, err), "give the city's trust.json with --trust, and no --root. "+
			"For a new alliance, move this file away and run cityproof use HOST")
	}
	return nil, office.Refusal.Of(fmt.Errorf("%s: %w", file, err), "get root.json again through a channel that you trust")
}

// KnownRoot reads and verifies the named root.json or, if file is empty, the saved one. It does not use the
// network. Callers share the result, and must not modify it.
func (p *Profile) KnownRoot(file string) (*root.Root, error) {
	if file != "" {
		p.Named("root")
	}
	v, err := p.LastRoot.read(cmp.Or(file, p.ConfigFile("root.json")))
	if file == "" && p.noSettings(err) {
		return nil, office.Misuse.Of(errors.New("which alliance?"), "run cityproof use HOST once, where HOST is any member's node; or give --root root.json")
	}
	if errors.Is(err, fs.ErrNotExist) && p.UsesAlliance("", "") {
		return nil, office.Misuse.Of(err, "leave out --root to use the root.json that cityproof use saved")
	}
	if v != nil {
		p.UsedRoot(v)
	}
	return v, err
}

// NewestRoot starts from KnownRoot and fetches all later versions, verifying each against the one before. It saves
// them as KeepNewer does. If too few witnesses answer, it asks the members that it knows, and the nodes in also.
func (p *Profile) NewestRoot(ctx context.Context, file string, also ...string) (*root.Root, error) {
	known, err := p.KnownRoot(file)
	if err != nil {
		return known, err
	}
	for all := []*root.Root{known}; ; {
		v := all[len(all)-1]
		next, err := p.LaterRoots(ctx, v, also)
		if len(next) == 0 {
			p.KeepNewer(file, known, all)
			return v, err
		}
		all = append(all, next...)
	}
}

// KeepNewer saves those of some verified versions that follow known, or warns that it can't. file is the
// flag --root: the settings may then be of another alliance, and stay as they are.
func (p *Profile) KeepNewer(file string, known *root.Root, versions []*root.Root) {
	for _, v := range versions {
		if file != "" || v.Version <= known.Version {
			continue
		}
		if saved, err := ReadRoot(p.ConfigFile("root.json")); err != nil || !v.Follows(saved) { // Another command was quicker.
			continue
		}
		if unsaved := p.KeepRoot(v); unsaved != nil {
			p.Warn(Warning{"unsaved", fmt.Sprintf("version %d of root.json is used, but not saved: %v. "+
				"To keep it, copy that folder to a place that you can write, and name its parent in XDG_CONFIG_HOME.", v.Version, unsaved)})
			return
		}
	}
}

// LaterRoots returns the next versions after v, oldest first, or none.
func (p *Profile) LaterRoots(ctx context.Context, v *root.Root, also []string) ([]*root.Root, error) {
	var none atomic.Int64
	offered, silence := remote.AskWitnesses(ctx, v, func(ctx context.Context, node string) (*root.Root, error) {
		next, err := p.signedAfter(ctx, node, v)
		if client.IsNotFound(err) {
			none.Add(1)
		}
		return next, err
	})
	if len(offered) > 0 {
		before, err := p.AllRoots(ctx, v)
		if err != nil {
			return nil, err
		}
		if err := root.Accept(before, offered[0]); errors.Is(err, root.ErrUnconfirmed) { // A pilot has one witness.
			return nil, err
		}
		return root.After(before, offered)[len(before):], nil
	}
	if none.Load() < int64(v.Terms.Quorum) {
		if later := p.Nodes.RootsElsewhere(ctx, v, also); len(later) > 0 {
			return later, nil
		}
	}
	return nil, silence
}

// signedAfter fetches the version after v from a node, and verifies it against v alone.
func (p *Profile) signedAfter(ctx context.Context, address string, v *root.Root) (*root.Root, error) {
	node, err := p.Nodes.Open(address)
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
func (p *Profile) NextRoot(ctx context.Context, address string, v *root.Root) (*root.Root, error) {
	next, err := p.signedAfter(ctx, address, v)
	if err != nil {
		return nil, err
	}
	before, err := p.Roots(ctx, address, v)
	if err != nil {
		return nil, err
	}
	return next, root.Accept(before, next)
}

// AllRoots is KeptRoots, but asks the witnesses if the settings lack any.
func (p *Profile) AllRoots(ctx context.Context, v *root.Root) ([]*root.Root, error) {
	chains, _ := remote.AskWitnesses(ctx, v, func(ctx context.Context, node string) ([]*root.Root, error) {
		chain, err := p.Roots(ctx, node, v)
		if client.IsNotFound(err) {
			err = errors.New("it lacks a version") // That is no answer, or a quick liar would cut the others off.
		}
		return chain, err
	})
	if len(chains) == 0 {
		return nil, office.Outage.Of(errors.New("no witness shows all versions of root.json"), "start their nodes, and try again")
	}
	return chains[0], nil
}

// KeptRoots returns all versions up to v from the user's settings, oldest first.
func (p *Profile) KeptRoots(v *root.Root) ([]*root.Root, error) {
	return root.Chain(v, func(version int64) (*root.Root, error) {
		return ReadRoot(p.ConfigFile(fmt.Sprintf("root.%d.json", version)))
	})
}

// Roots is KeptRoots, but asks a node if the settings lack any.
func (p *Profile) Roots(ctx context.Context, address string, v *root.Root) ([]*root.Root, error) {
	if kept, err := p.KeptRoots(v); err == nil {
		return kept, nil
	}
	node, err := p.Nodes.Open(address)
	if err != nil {
		return nil, err
	}
	return root.Chain(v, func(version int64) (*root.Root, error) { return client.GetRoot(ctx, node, version) })
}

// KeepRoot saves v in the user's settings, as root.N.json and as root.json.
func (p *Profile) KeepRoot(v *root.Root) error {
	b, err := v.Format()
	if err != nil {
		return err
	}
	if err := p.SaveSetting(fmt.Sprintf("root.%d.json", v.Version), b); err != nil {
		return err
	}
	return p.SaveSetting("root.json", b)
}

// UsesAlliance reports whether a command gets its keys from an alliance, given its --root and
// --trust flags. Without either flag, it does if cityproof use has saved a root.json.
func (p *Profile) UsesAlliance(rootFile, trustFile string) bool {
	_, err := os.Stat(p.ConfigFile("root.json"))
	return rootFile != "" || trustFile == "" && err == nil
}

// Confirm saves a version of root.json that the user has confirmed, and the earlier ones, which it fetches from a node.
func (p *Profile) Confirm(ctx context.Context, address string, v *root.Root) error {
	if err := p.KeepRoot(v); err != nil {
		return err
	}
	chain, err := p.Roots(ctx, address, v) // Older receipts need them.
	if err != nil {
		return office.Outage.Of(err, "the newest version is saved, but earlier ones are missing; run this again with another member's node")
	}
	return p.keepChain(chain)
}

// patience is how long a command waits for the witnesses to sign the registry.
const patience = time.Minute

// ReadRegistry replays the registry of the alliance that root.json names.
func (p *Profile) ReadRegistry(ctx context.Context, rootFile string) (*remote.Registry, error) {
	v, err := p.NewestRoot(ctx, rootFile)
	if err != nil {
		return nil, err
	}
	return p.AwaitRegistry(ctx, v, 1)
}

// AwaitRegistry waits until the registry has a final head with at least size entries, and replays it.
func (p *Profile) AwaitRegistry(ctx context.Context, v *root.Root, size uint64) (*remote.Registry, error) {
	return p.Nodes.AwaitRegistry(ctx, v, size, patience, func() {
		if client.QuorumIsPrivate(v) {
			p.Warn(Warning{"private", "Waiting for the witnesses to sign the registry. If this lasts, check that their nodes run. " +
				"They have private addresses, so a node that lacks peers.allow_private says that at its /readyz."})
		}
	})
}

// PrivateHint is the advice for an alliance that is rehearsed on one machine or one network.
const PrivateHint = "The witnesses have private addresses, so each node needs peers.allow_private in its node.yaml. cityproof-node init --allow-private sets it."
