package audit

import (
	"context"

	"github.com/cityproof/cityproof/internal/alliance/registry"
	"github.com/cityproof/cityproof/internal/alliance/root"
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
	shown, err := readRegistryHead(ctx, open, node, f.Root().Terms.Registry.Origin)
	if err != nil {
		return err
	}
	return shown.follow(ctx, f, open, others)
}

// shownRegistry is a node's copy of the registry, with the head that it calls final. Nothing in it is verified.
type shownRegistry struct {
	origin string
	log    *client.LogReader
	head   []byte
}

// askRegistry returns what a node shows of v's registry, or nil if the node has a later root.json.
func askRegistry(ctx context.Context, open remote.Opener, node string, v *root.Root) (*shownRegistry, error) {
	get, err := open(node)
	if err != nil {
		return nil, err
	}
	if _, err := client.GetRoot(ctx, get, v.Version+1); !client.IsNotFound(err) {
		return nil, err
	}
	return readRegistryHead(ctx, open, node, v.Terms.Registry.Origin)
}

func readRegistryHead(ctx context.Context, open remote.Opener, node, origin string) (*shownRegistry, error) {
	final, err := remote.FinalAt(ctx, open, node, origin)
	if err != nil {
		return nil, err
	}
	log, _, err := client.LogAt(ctx, open, node, origin)
	if err != nil {
		return nil, err
	}
	return &shownRegistry{origin, log, final.Checkpoint}, nil
}

// follow replays the registry up to the head. It reads the mirrors of others if the node is slow.
func (s *shownRegistry) follow(ctx context.Context, f *registry.Follower, open remote.Opener, others []string) error {
	return f.Follow(ctx, append(registry.Sources{s.log}, client.RegistryAt(open, others, s.origin)...), s.head)
}
