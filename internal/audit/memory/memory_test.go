package memory_test

import (
	"bytes"
	"context"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"reflect"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/registry"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/audit/memory"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/proof"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// counted counts the tiles and files that are read of a log, and falsifies the tile with the number lie.
type counted struct {
	*alliancetest.Log
	reads, lie int
}

func (c *counted) Tile(ctx context.Context, level int, index uint64, width int) ([]proof.Hash, error) {
	if c.reads++; c.reads == c.lie {
		return make([]proof.Hash, width), nil
	}
	return c.Log.Tile(ctx, level, index, width)
}

func (c *counted) File(ctx context.Context, sum [32]byte) ([]byte, error) {
	c.reads++
	return c.Log.File(ctx, sum)
}

func TestTilesProveEveryHeadWithinReach(t *testing.T) {
	ctx, random := t.Context(), rand.New(rand.NewPCG(1, 2))
	log := alliancetest.NewLog(t, alliancetest.NewCity(t, "kr-busan"))
	var tiles memory.Tiles
	var tree proof.Range
	for _, size := range []uint64{0, 1, 255, 256, 257, 4096, 4352, 4353, 65536, 65537, 66000} {
		grown := size - tree.Size()
		for tree.Size() < size {
			b := fmt.Append(nil, tree.Size())
			log.Append(b)
			tree.Append(proof.LeafHash(b))
		}
		head, src := checkpoint.Checkpoint{Size: size, Root: tree.Root()}, &counted{Log: log}
		next, err := tiles.Extend(ctx, src, head)
		must(t, err)
		if grown == 1 && src.reads > 3 || len(next) > 20 {
			t.Errorf("size %d: %d tiles were read, and %d are kept", size, src.reads, len(next))
		}
		for i := range src.reads {
			if _, err := tiles.Extend(ctx, &counted{Log: log, lie: i + 1}, head); err == nil {
				t.Errorf("size %d: the false tile %d is kept", size, i)
			}
		}
		if tiles = next; size < 2 {
			continue
		}
		reach := min(size-1, memory.Reach)
		for _, old := range []uint64{size - 1, size - reach, size - 1 - random.Uint64N(reach)} {
			hash, err := tile.Root(ctx, tiles, old)
			must(t, err)
			path, err := tile.ConsistencyProof(ctx, tiles, old, size)
			must(t, err)
			must(t, proof.VerifyConsistency(old, size, hash, head.Root, path))
		}
	}
}

// replay follows a registry through a cache, and wants so many files read and the true roster.
func replay(t *testing.T, cache memory.Cache, a *alliancetest.Alliance, reads uint64) {
	t.Helper()
	f, err := registry.NewFollower(a.Root)
	must(t, err)
	cache.Load(f)
	src := &counted{Log: a.Registry}
	must(t, f.Follow(t.Context(), src, a.RegistryNote()))
	cache.Save(f)
	facts := func(r *roster.Roster) []any {
		last, path := r.Last()
		return []any{r.Snapshot(), r.TreeRoot(), r.Clock(), r.Anchor().Head, r.RootIndexes(), r.Prove("kr-busan"), last, path}
	}
	if same := reflect.DeepEqual(facts(f.Roster()), facts(a.Roster)); uint64(src.reads) != reads || !same {
		t.Fatalf("size %d: %d files were read, want %d; the roster is the same: %v", a.Roster.Size(), src.reads, reads, same)
	}
}

func TestCacheSparesTheEntriesThatItHolds(t *testing.T) {
	testenv.Variant(t)
	n, cache, random := alliancetest.NewInternet(t), memory.Cache(t.TempDir()), rand.New(rand.NewPCG(3, 4))
	n.Beat(time.Hour)
	before := n.Copy(t)
	replay(t, cache, n.Alliance, n.Roster.Size())
	for i := range 16 {
		size := n.Roster.Size()
		switch random.IntN(6) {
		case 0:
			n.Admit(alliancetest.NewCity(t, fmt.Sprintf("fr-ville%c", 'a'+i)))
		case 1:
			n.Next(func(*root.Draft) {})
		default:
			n.Beat(time.Hour)
		}
		replay(t, cache, n.Alliance, n.Roster.Size()-size)
	}
	replay(t, cache, before, before.Roster.Size()) // An old copy leaves the cache as it is.
	replay(t, cache, n.Alliance, 0)

	files, err := filepath.Glob(filepath.Join(string(cache), "*"))
	must(t, err)
	whole, err := os.ReadFile(files[0])
	must(t, err)
	for _, damaged := range [][]byte{nil, whole[:len(whole)/2], bytes.Replace(whole, []byte("a\x00\x00"), []byte("a\x00\x01"), 1)} {
		must(t, os.WriteFile(files[0], damaged, 0o600))
		replay(t, cache, n.Alliance, n.Roster.Size())
	}
	replay(t, cache, n.Alliance, 0)

	before.Admit(alliancetest.NewCity(t, "fr-lyon")) // Another history replaces it.
	replay(t, cache, before, before.Roster.Size())
	replay(t, cache, before, 0)
}

func FuzzRestore(f *testing.F) {
	n := alliancetest.NewInternet(f)
	for range 3 {
		n.Beat(time.Hour)
	}
	b := n.Roster.Snapshot()
	f.Add(b)
	f.Add(b[:len(b)-1])
	f.Fuzz(func(t *testing.T, b []byte) {
		if r, err := roster.Restore(b); err == nil {
			_, err = roster.Restore(r.Snapshot())
			must(t, err)
		}
	})
}
