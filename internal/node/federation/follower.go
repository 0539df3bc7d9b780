package federation

import (
	"context"
	"crypto/sha256"
	"errors"
	"log/slog"
	"os"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// IsFollower reports whether this log's node only keeps a copy: it was made for that, and nobody has admitted it.
func (l *Local) IsFollower() bool { return l.cfg.Follow && l.Entry() == nil }

// copyRegistry brings a follower's copy of a pilot's registry up to a head, before the node goes by that head.
// It may be the last copy, and nothing can be restored from a head without its entries.
func (a *Alliance) copyRegistry(ctx context.Context, note []byte) error {
	if !a.versions.first.Follow || !a.Root().IsPilot() {
		return nil
	}
	l := a.local.All()[0]
	if l.mirror == nil {
		return nil
	}
	isBehind := func() bool {
		want, _ := checkpoint.Unverified(note) // The caller verifies it.
		have, _ := checkpoint.Unverified(a.local.note(a.registryOrigin()))
		return want.Origin == a.registryOrigin() && have.Size < want.Size
	}
	if !isBehind() {
		return nil
	}
	err := l.mirror.Follow(ctx, a.registryOrigin())
	if isBehind() {
		return errors.Join(errors.New("the copy of the registry is behind"), err)
	}
	return nil
}

// noteLoss raises a follower's alarm if the pilot has declared a loss since the registry's head in
// the node's file. The restored registry may be smaller than that head, so the node forgets its size.
func (a *Alliance) noteLoss() {
	saved, _ := os.ReadFile(a.finalFile()) // A new node has none.
	loss := root.LossSince(a.Roster().Roots(), saved)
	if loss == nil {
		return
	}
	a.learned.note(func(f *Freshness) { f.saved, f.missed = 0, 0 })
	const kept = "What this node had copied of that time stays in its folder mirror, and is no longer served."
	a.logger.Error("ALARM: the pilot has declared a loss", slog.String("loss", loss.String()), slog.String("advice", kept))
	a.alert("Cityproof: the pilot has declared a loss", "The pilot was "+loss.String()+".\n"+kept)
}

// hasLossAfter reports whether a later version declares a loss, so that the registry need not go on from where it stood.
func hasLossAfter(versions []*root.Root, v *root.Root) bool {
	return root.Losses(versions[max(v.Version-versions[0].Version, 0):]) != nil
}

// isDropped reports whether a copy is that of a log which a declared loss has ended. No erasure reaches
// what the loss has dropped, so it must not be served.
func (l *Local) isDropped(hash [sha256.Size]byte) bool {
	r := l.alliance.Newest()
	versions := r.Roots()
	if len(root.Losses(versions)) == 0 {
		return false
	}
	note, _, _ := l.mirror.Checkpoint(hash) // Without one, nothing is served anyway.
	head, _ := checkpoint.Unverified(note)
	if m := r.ByOrigin(head.Origin); m != nil && m.Origin() == head.Origin || declaration.IsRegistry(head.Origin) {
		return false
	}
	return root.Losses(versions[max(r.Since(head.Origin), 1)-1:]) != nil
}
