package rootsummary

import (
	"cmp"
	"crypto/ed25519"
	"encoding/hex"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/office/membership"
)

// SayVersion prints a summary of a version of root.json.
func SayVersion(a *app.App, v *root.Root) {
	t := &v.Terms
	a.Say("%s: root.json version %d, good until %s", term.Line(t.Name), v.Version, v.Expires.Format(time.DateOnly))
	rows := [][]string{
		{"  fingerprint", v.ID.String()},
		{"  registry", term.Line(t.Registry.URL) + ", run by " + t.Registry.Operator},
		{"  root keys", fmt.Sprintf("%d, of which %d must sign", len(v.Keys), v.Threshold)},
		{"  secretariat", fmt.Sprintf("%d keys, of which %d must sign", len(t.Secretariat.Keys), t.Secretariat.Threshold)},
		{"  witnesses", fmt.Sprintf("%d, of which %d must sign", len(v.Witnesses), t.Quorum)},
	}
	for _, w := range v.Witnesses {
		rows = append(rows, []string{"", w.Member + " " + term.Line(w.URL)})
	}
	if v.Version == 1 { // A later version shows its book among its changes.
		rows = append(rows, firstRulesOf(v)...)
	}
	heads := t.Heads
	if v.IsGrown() {
		rows = append(rows, []string{"  a pilot until", t.Sealed})
	}
	if v.IsCrossing() { // Each partner's node checks them.
		rows, heads = append(rows, []string{"  sealed", term.Count(len(heads), "log", "logs")}), nil
	}
	for _, h := range heads {
		rows = append(rows, []string{"  last head", fmt.Sprintf("%s at size %d, root %x…", h.Origin, h.Size, h.Root[:10])})
	}
	term.Table(a.Out, rows, a.Width())
}

// SayHolders lists the root keys of a version, if any of their holders is known.
func SayHolders(a *app.App, v *root.Root, holders membership.Holders) {
	if !slices.ContainsFunc(v.Keys, func(key ed25519.PublicKey) bool { return holders.Of(key) != "" }) {
		return
	}
	var rows [][]string
	for _, key := range v.Keys {
		rows = append(rows, []string{"  root key", holders.Name(key)})
	}
	term.Table(a.Out, rows, a.Width())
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

// warnOfKeptKeys says that a witness goes while nobody's root key does.
func warnOfKeptKeys(a *app.App, prev, v *root.Root, holders membership.Holders) {
	var gone []string
	for _, w := range prev.Witnesses {
		if v.Witness(w.Member) == nil {
			gone = append(gone, w.Member)
		}
	}
	var kept []string
	for _, key := range v.Keys {
		if slices.Contains(gone, holders.Of(key)) {
			kept = append(kept, holders.Of(key))
		}
	}
	dropsKey := slices.ContainsFunc(prev.Keys, func(key ed25519.PublicKey) bool { return !membership.HasRootKey(v, key) })
	const advice = " cityproof alliance replace changes a partner with its root key, and --root-key names all keys anew."
	switch {
	case len(kept) > 0:
		a.Note("%s", a.Fit("warning: no longer a witness, but still the holder of a root key: "+strings.Join(kept, ", ")+"."+advice))
	case len(gone) > 0 && !dropsKey:
		a.Note("%s", a.Fit("warning: the root keys stay as they were, so whoever holds one at "+strings.Join(gone, ", ")+" keeps it."+advice))
	}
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

// rulesOf returns table rows about the rule book that a version brings.
func rulesOf(v *root.Root) [][]string {
	if v.Terms.Rules == nil {
		return nil
	}
	rows := [][]string{{"  + rule book", fmt.Sprintf("%x, from %.10s", v.Terms.Rules.Book, v.Terms.Rules.From)}}
	if book, err := BookOf(v); err == nil {
		changed := strings.Join(slices.Sorted(maps.Keys(book.Differences(rulebook.Shipped()))), ", ")
		about := "differs from the shipped book in: " + cmp.Or(changed, "nothing")
		if book.Number() > 1 {
			about = fmt.Sprintf("it is book %d, as it comes with this program", book.Number())
		} else if book.RanksDuties() {
			about = "differs from book 3 in: " + strings.Join(slices.Sorted(maps.Keys(book.Differences(rulebook.Third()))), ", ")
		} else if _, own := book.Files[rulebook.ScoringFile]; own {
			about = "differs from book 2 in: " + strings.Join(slices.Sorted(maps.Keys(book.Differences(rulebook.Second()))), ", ")
		}
		rows = append(rows, []string{"", about}, []string{"", "read it with: cityproof rules export FOLDER --version FILE"})
	}
	return rows
}

// firstRulesOf is like rulesOf, for the version that founds an alliance.
func firstRulesOf(v *root.Root) [][]string {
	if v.Terms.Rules == nil {
		return nil
	}
	if book, err := BookOf(v); err == nil && book.Number() > 1 {
		return [][]string{{"  rule book", fmt.Sprintf("book %d, from the first day", book.Number())}}
	}
	return rulesOf(v)
}

// BookOf returns the rule book that a version brings. The version must have Terms.Rules.
func BookOf(v *root.Root) (*rulebook.Book, error) {
	return rulebook.ParseChanges(v.Terms.Rules.Changes, hex.EncodeToString(v.Terms.Rules.Book))
}
