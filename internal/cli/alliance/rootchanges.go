package alliance

import (
	"cmp"
	"context"
	"fmt"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/office/profile"
)

// versionBefore returns the version before v, as file or the user's settings lead to it. If both exist they must match,
// because file may come from the same sender as v.
func versionBefore(ctx context.Context, a *app.App, file string, v *root.Root) (*root.Root, error) {
	prev, err := trustedVersion(ctx, a, file, v.Version-1)
	if err != nil {
		return nil, err
	}
	kept := savedVersionFile(a, v.Version-1)
	if own, err := profile.ReadRoot(kept); err == nil && !own.Same(prev) {
		return nil, fmt.Errorf("%s is another version %d than you follow, %s; to work with a second alliance, set XDG_CONFIG_HOME to another folder", file, own.Version, kept)
	}
	if !v.Follows(prev) {
		return nil, fmt.Errorf("it does not follow version %d with the fingerprint %s", prev.Version, prev.ID)
	}
	if err := prev.Verify(); err != nil {
		return nil, err
	}
	before, err := a.Profile().KeptRoots(prev)
	if err != nil { // A holder may be offline. Nodes check all versions.
		before = []*root.Root{prev}
	}
	return prev, cmp.Or(prev.CheckNext(v), root.CheckHistory(before, v))
}
