package alliance

import (
	"cmp"
	"context"
	"fmt"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/office/membership"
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

// SayChanges shows a signer what a version of root.json changes. It lists each key, because a count would hide a
// replaced one.
func SayChanges(a *app.App, prev, v *root.Root, holders membership.Holders) {
	a.Say("It changes version %d, which has the fingerprint\n  %s:", prev.Version, prev.ID)
	rows := membership.Differences(termsOf(prev, holders), termsOf(v, holders))
	if rows = append(rows, rulesOf(v)...); len(rows) == 0 {
		rows = [][]string{{"  only the expiry date"}}
	}
	term.Table(a.Out, rows, a.Width())
	a.Say("Check that this is the fingerprint of the version in force.")
	if !prev.SameKeys(v) && !v.IsCrossing() {
		a.Say("The old keys count until two minutes after the witnesses have this version.\nAfterwards, check with `cityproof alliance status` that the registry holds it.")
	}
	warnOfKeptKeys(a, prev, v, holders)
}

// termsOf returns, as table rows, everything that a next version may change. It omits the named heads, which
// SayVersion prints.
func termsOf(v *root.Root, holders membership.Holders) (rows [][]string) {
	add := func(what, format string, args ...any) {
		rows = append(rows, []string{what, fmt.Sprintf(format, args...)})
	}
	t := &v.Terms
	add("name", "%s", term.Line(t.Name))
	add("registry", "%s, run by %s", t.Registry.Origin, t.Registry.Operator)
	add("registry at", "%s", term.Line(t.Registry.URL))
	for _, k := range v.Log {
		add("registry key", "%s", membership.KeyName(k.Key))
	}
	add("root keys", "%d of %d must sign", v.Threshold, len(v.Keys))
	for _, k := range v.Keys {
		add("root key", "%s", holders.Name(k))
	}
	add("secretariat", "%d of %d keys must sign", t.Secretariat.Threshold, len(t.Secretariat.Keys))
	for _, k := range t.Secretariat.Keys {
		add("secretariat", "key %s", membership.KeyName(k))
	}
	add("witnesses", "%d of %d must sign", t.Quorum, len(v.Witnesses))
	for _, w := range v.Witnesses {
		add("witness", "%s (%s), run by %s, %s", w.Member, term.Line(w.Name), w.Operator, term.Line(w.URL))
		add("witness key", "%s %s", w.Key.Key().Name, membership.KeyName(w.Key.Key().Key))
		add("mirror key", "%s %s", w.MirrorKey.Key().Name, membership.KeyName(w.MirrorKey.Key().Key))
	}
	return rows
}
