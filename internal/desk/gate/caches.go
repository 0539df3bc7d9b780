package gate

import (
	"cmp"
	"context"
	"io/fs"
	"log/slog"
	"os"
	"path"
	"time"

	"github.com/cityproof/cityproof/internal/audit/client"
)

// erasedMark, beside a person's cache, has the node's number of erased texts when the cache was last emptied.
const erasedMark = ".erased"

// dropErased deletes the desks' indexes after an erasure. Each has the texts of all cities, and would
// learn of it only at its person's next visit.
func (g *Gate) dropErased(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, 20*time.Second)
	defer cancel()
	erased, err := client.GetErasedCount(ctx, g.node)
	if err != nil { // The next sweep asks again.
		return
	}
	caches, _ := fs.Glob(os.DirFS(g.opts.Folder.path("cache")), "*/*") // The pattern is valid.
	for _, name := range caches {
		city, person := path.Split(name)
		if path.Ext(person) != "" {
			continue
		}
		if err := g.emptyCache(path.Clean(city), person, erased); err != nil {
			g.opts.Logger.Error("a desk's cache may still hold an erased text", slog.Any("err", err))
		}
	}
}

// emptyCache leaves the cache of a desk that is at work to the next sweep.
func (g *Gate) emptyCache(city, person string, erased int) error {
	f, was := g.opts.Folder, 0
	_ = f.read(&was, "cache", city, person+erasedMark) // A new cache has none.
	if was == erased {
		return nil
	}
	g.mu.Lock()
	defer g.mu.Unlock()
	for address, p := range cmp.Or(g.offices[city], &office{}).desks {
		if hashOf(address) == person && p.requests > 0 {
			return nil
		}
	}
	entries, err := os.ReadDir(f.path("cache", city, person)) // The folder stays, because a running desk is confined to it.
	if err != nil {
		return err
	}
	for _, e := range entries {
		if err := os.RemoveAll(f.path("cache", city, person, e.Name())); err != nil {
			return err
		}
	}
	return f.write(erased, "cache", city, person+erasedMark)
}
