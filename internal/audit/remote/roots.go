package remote

import (
	"context"
	"math/rand/v2"
	"slices"

	"github.com/cityproof/cityproof/internal/alliance/registry"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/audit/client"
)

// StrandedAdvice is the way out for a reader who knows no node that still answers.
const StrandedAdvice = "If the witnesses have been replaced or have moved, name a current member's node with cityproof use HOST, or give its root.json with --root"

// FollowRoots gives a follower the later versions of root.json that a node or a folder has.
// Signatures decide, so the source needs no trust; but only witnesses can say that there is no more.
func FollowRoots(ctx context.Context, f *registry.Follower, from client.Getter) error {
	for {
		next, err := client.GetRoot(ctx, from, f.Root().Version+1)
		if client.IsNotFound(err) {
			return nil
		}
		if err == nil {
			err = f.Adopt(next)
		}
		if err != nil {
			return err
		}
	}
}

// maxMembers is how many members FollowMembers asks. Each call draws others.
const maxMembers = 32

// FollowMembers is FollowRoots at some of many nodes, for the day when the known witnesses are gone.
// It returns those that answered. It first gets the earlier versions, by which root.Accept judges too.
func FollowMembers[G client.Getter](ctx context.Context, f *registry.Follower, open func(string) (G, error), nodes []string) (answered []string) {
	nodes = slices.Compact(slices.Sorted(slices.Values(nodes)))
	rand.Shuffle(len(nodes), func(i, j int) { nodes[i], nodes[j] = nodes[j], nodes[i] }) // It only spreads the load.
	for node, err := range Ask(ctx, nodes[:min(len(nodes), maxMembers)], Limits{Timeout: 2 * othersTimeout}, func(ctx context.Context, node string) (string, error) {
		from, err := open(node)
		if err == nil && f.Versions()[0].Version > 1 {
			_, err = f.Precede(func(version int64) (*root.Root, error) { return client.GetRoot(ctx, from, version) })
		}
		if err == nil {
			err = FollowRoots(ctx, f, from)
		}
		return node, err
	}) {
		if err == nil {
			answered = append(answered, node)
		}
	}
	slices.Sort(answered)
	return answered
}

// RootsElsewhere returns the versions after v that others than its witnesses show: the named nodes, or
// else the registry and the members in the cache.
func (n *Nodes) RootsElsewhere(ctx context.Context, v *root.Root, named []string) []*root.Root {
	f, err := registry.NewFollower(v)
	if err != nil {
		return nil
	}
	for _, nodes := range [][]string{slices.Clone(named), append(n.Cache.Addresses(v), v.Terms.Registry.URL)} {
		if FollowMembers(ctx, f, n.Web, slices.DeleteFunc(nodes, v.IsWitnessAt)); !f.Root().Same(v) {
			return f.Versions()[v.Version:] // It has all versions from the first.
		}
	}
	return nil
}

// LearnMembers reads the registry that a node names into the cache, if that is quick. A reader who
// comes back when all of v's witnesses are gone can then ask the other members.
func (n *Nodes) LearnMembers(ctx context.Context, v *root.Root, node string) {
	ctx, cancel := context.WithTimeout(ctx, othersTimeout)
	defer cancel()
	if head, err := n.VerifiedFinalAt(ctx, node, v, v.Terms.Registry.Origin); err == nil {
		_, _ = n.replay(ctx, v, head) // Every later command tries again.
	}
}
