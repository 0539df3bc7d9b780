package registry_test

import (
	"context"
	"crypto/sha256"
	"errors"
	"testing"

	"github.com/cityproof/cityproof/internal/alliance/registry"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// newAlliance has four witnesses, one of them the secretariat. Two that are founded so have the same registry.
func newAlliance(t *testing.T) *alliancetest.Alliance {
	t.Helper()
	var cities []*alliancetest.City
	for _, id := range []string{"xx-secretariat", "nl-kanaalstad", "jp-minato", "kr-busan"} {
		cities = append(cities, alliancetest.NewCity(t, id))
	}
	return alliancetest.Found(t, cities...)
}

func newFollower(t testing.TB, v *root.Root) *registry.Follower {
	t.Helper()
	f, err := registry.NewFollower(v)
	if err != nil {
		t.Fatal(err)
	}
	return f
}

// source shows a registry, through what a test puts in between.
type source struct {
	*alliancetest.Log
	entry   func(i int, b []byte) []byte
	file    func(b []byte) []byte
	bundles int // that were read
}

var errNotHere = errors.New("not here")

func (s *source) Bundle(ctx context.Context, index uint64, width int) ([][]byte, error) {
	s.bundles++
	b, err := s.Log.Bundle(ctx, index, width)
	if err != nil || s.entry == nil {
		return b, err
	}
	out := make([][]byte, len(b))
	for i := range b {
		out[i] = s.entry(i, b[i])
	}
	return out, nil
}

func (s *source) File(ctx context.Context, sum [sha256.Size]byte) ([]byte, error) {
	b, err := s.Log.File(ctx, sum)
	if err == nil && s.file != nil {
		if b = s.file(b); b == nil {
			return nil, errNotHere
		}
	}
	return b, err
}

// headAt is a final head of the registry as it was at a size, signed now.
func headAt(t *testing.T, a *alliancetest.Alliance, size uint64, by ...*alliancetest.City) []byte {
	t.Helper()
	hash, ok := a.Roster.RootAt(size)
	if !ok {
		t.Fatalf("the registry has no size %d", size)
	}
	return a.Signed(a.Registry.City, size, hash, by...)
}

func mustFollow(t *testing.T, f *registry.Follower, src registry.Source, note []byte) {
	t.Helper()
	if err := f.Follow(t.Context(), src, note); err != nil {
		t.Fatal(err)
	}
}

// stands checks where a follower stands.
func stands(t *testing.T, f *registry.Follower, size uint64, hash proof.Hash) {
	t.Helper()
	if r := f.Roster(); r.Size() != size || r.TreeRoot() != hash {
		t.Errorf("the follower stands at size %d with the root %v, want %d with %v", r.Size(), r.TreeRoot(), size, hash)
	}
}
