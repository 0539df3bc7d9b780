package audit

import (
	"context"

	"github.com/cityproof/cityproof/internal/alliance/registry"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/remote"
)

// FollowRegistry updates a follower from a node, or from a folder with the same layout. It reads newer versions of
// root.json first, and then the registry up to its newest final head. It returns read errors and those of
// registry.Follower.Follow. A *registry.InvalidError means that the registry's own keys signed an entry that breaks a
// rule. The mirrors of the other nodes are read if node is slow.
func FollowRegistry(ctx context.Context, f *registry.Follower, open func(base string) (client.Getter, error), node string, others ...string) error {
	get, err := open(node)
	if err == nil {
		err = remote.FollowRoots(ctx, f, get)
	}
	if err != nil {
		return err
	}
	origin := f.Root().Terms.Registry.Origin
	final, err := client.GetFinal(ctx, get, origin)
	if err != nil {
		return err
	}
	log, _, err := client.LogAt(ctx, open, node, origin)
	if err != nil {
		return err
	}
	return f.Follow(ctx, append(registry.Sources{log}, client.RegistryAt(open, others, origin)...), final.Checkpoint)
}
