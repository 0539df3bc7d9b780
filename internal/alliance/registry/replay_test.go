package registry_test

import (
	"context"
	"crypto/sha256"
	"errors"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/registry"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// distant is a source for which each request for files takes some time.
type distant struct {
	*alliancetest.Log
	delay    time.Duration
	requests atomic.Int64
}

func (d *distant) wait(ctx context.Context) error {
	d.requests.Add(1)
	select {
	case <-time.After(d.delay):
	case <-ctx.Done():
	}
	return ctx.Err()
}

func (d *distant) File(ctx context.Context, sum [sha256.Size]byte) ([]byte, error) {
	b, err := d.Log.File(ctx, sum)
	return b, errors.Join(err, d.wait(ctx))
}

func (d *distant) Files(ctx context.Context, index uint64, width int) ([][]byte, error) {
	files, err := d.Bundled(index, width)
	return files, errors.Join(err, d.wait(ctx))
}

func TestReplayReadsBundlesFromTheQuickestSource(t *testing.T) {
	testenv.Variant(t)
	a := newAlliance(t)
	for a.Roster.Size() < 270 {
		a.Anchor()
	}
	synctest.Test(t, func(t *testing.T) {
		slow, quick := &distant{Log: a.Registry, delay: 10 * time.Second}, &distant{Log: a.Registry, delay: time.Second}
		ctx, cancel := context.WithTimeout(t.Context(), slow.delay)
		defer cancel()
		err := newFollower(t, a.Root).Follow(ctx, registry.Sources{slow, quick}, a.RegistryNote())
		if n := quick.requests.Load(); err != nil || n != 2 {
			t.Errorf("Follow = %v after %d requests for files, want one for each of two bundles", err, n)
		}
	})
}

func TestRestartKeepsWhatWasFinalBeforeAMove(t *testing.T) {
	a := newAlliance(t)
	f, first, note, size := newFollower(t, a.Root), a.Root, a.RegistryNote(), a.Roster.Size()
	next := alliancetest.NewRegistry(t, "busan.example/registry/log")
	a.Next(func(d *root.Draft) {
		d.Terms.Registry.Origin, d.Terms.Registry.VKeys = next.Origin, next.Entry.GetLogVkeys()
	})
	if err := errors.Join(f.Adopt(a.Root), f.Resume(t.Context(), a.Registry, note)); err != nil || f.Roster().Size() != size {
		t.Errorf("Resume = %v with %d entries, want %d", err, f.Roster().Size(), size)
	}
	back := alliancetest.NextDraft(a.Root)
	back.Terms.Registry = first.Terms.Registry
	if err := f.Adopt(alliancetest.SignRoot(t, a.Root, back, "root 1", "root 2", "root 3")); err == nil {
		t.Error("a version that moves the registry back is adopted")
	}
}
