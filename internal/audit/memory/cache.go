package memory

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"path/filepath"

	"github.com/cityproof/cityproof/internal/alliance/registry"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/ground/durable"
)

// Cache is a folder with replayed registries, or empty for none. A file that is missing, damaged or
// can't be written costs a replay and nothing else, so there are no errors.
type Cache string

// file goes by the alliance's name, which every version of root.json has. A namesake's roster leads
// to no head of this registry, so it is passed over and replaced.
func (c Cache) file(f *registry.Follower) string {
	return filepath.Join(string(c), fmt.Sprintf("registry-%.8x.cache", sha256.Sum256([]byte(f.Root().Terms.Alliance))))
}

// Load spares a follower the entries that were replayed before.
func (c Cache) Load(f *registry.Follower) {
	if c == "" {
		return
	}
	b, err := readFile(c.file(f))
	if err != nil || len(b) < sha256.Size {
		return
	}
	if sum := sha256.Sum256(b[sha256.Size:]); !bytes.HasPrefix(b, sum[:]) {
		return
	}
	if r, err := roster.Restore(b[sha256.Size:]); err == nil {
		f.SetCached(r)
	}
}

// Save keeps a follower's final roster, unless the cache holds all of it and is verified as well.
func (c Cache) Save(f *registry.Follower) {
	r, cached := f.Roster(), f.Cached()
	hash, _ := cached.RootAt(r.Size())
	isBetter := cached.Skimmed() && !r.Skimmed() && r.Size() > 0
	if c == "" || hash == r.TreeRoot() && !isBetter {
		return
	}
	f.SetCached(r)
	b := r.Snapshot()
	sum := sha256.Sum256(b)
	_ = durable.WriteShared(c.file(f), append(sum[:], b...))
}

// Addresses returns those of the members of the last registry that was replayed.
func (c Cache) Addresses(v *root.Root) []string { return c.Roster(v).Addresses() }

// Roster returns the last registry that was replayed under the name of v's alliance, or an empty one.
func (c Cache) Roster(v *root.Root) *roster.Roster {
	f, err := registry.NewFollower(v)
	if err != nil {
		return &roster.Roster{}
	}
	c.Load(f)
	return f.Cached()
}
