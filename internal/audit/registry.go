package audit

import (
	"context"

	"github.com/cityproof/cityproof/internal/alliance/registry"
	"github.com/cityproof/cityproof/internal/audit/client"
)

// FollowRegistry brings a follower up to what a node shows, or a folder that is laid out like one: first the versions of root.json
// after the newest known one, then the registry up to its newest final head. Errors are those of registry.Follower.Follow, or why
// the node can't be read. A *registry.InvalidError says that the registry's own keys have signed an entry that breaks a rule.
func FollowRegistry(ctx context.Context, f *registry.Follower, open func(base string) (client.Getter, error), node string) error {
	get, err := open(node)
	if err != nil {
		return err
	}
	for {
		next, err := client.GetRoot(ctx, get, f.Root().Version+1)
		if client.IsNotFound(err) {
			break
		}
		if err == nil {
			err = f.Adopt(next)
		}
		if err != nil {
			return err
		}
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
	return f.Follow(ctx, &client.RegistryReader{LogReader: log}, final.Checkpoint)
}
