package root

import (
	"bytes"
	"crypto/ed25519"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// Verify checks that a version is signed by a threshold of its own keys. That is all that can be said of a version without the
// ones before it. Errors wrap ErrNotSigned.
func (r *Root) Verify() error {
	if have, want := r.Signed(nil); have < want {
		return fmt.Errorf("%w: version %d by its own keys: %d signatures, want %d", ErrNotSigned, r.Version, have, want)
	}
	return nil
}

// Follows reports whether r names prev as its preceding version. If so, trust in r extends to prev.
func (r *Root) Follows(prev *Root) bool { return bytes.Equal(r.Terms.Previous, prev.ID[:]) }

// VerifyNext checks that next is the version after r: of the same alliance, and signed by thresholds of r's keys and of its own
// (T-11). Errors about signatures wrap ErrNotSigned.
func (r *Root) VerifyNext(next *Root) error {
	if err := r.CheckNext(next); err != nil {
		return err
	}
	if have, want := next.Signed(r); have < want {
		return fmt.Errorf("%w: version %d by the keys of version %d: %d signatures, want %d", ErrNotSigned, next.Version, r.Version, have, want)
	}
	if err := next.Verify(); err != nil {
		return err
	}
	// Anybody can add to the signatures, and all nodes keep and serve the first copy that they get.
	holders := slices.Concat(r.Keys, next.Keys)
	for _, s := range next.file.Signatures {
		if !slices.ContainsFunc(holders, func(key ed25519.PublicKey) bool { return keyID(key) == s.KeyID && next.signedBy(key) }) {
			return fmt.Errorf("%w: version %d has a signature that none of its old or new holders made", ErrNotSigned, next.Version)
		}
	}
	return nil
}

// CheckNext is like VerifyNext but ignores signatures. It is used for drafts.
func (r *Root) CheckNext(next *Root) error {
	if next.Version != r.Version+1 {
		return fmt.Errorf("version %d follows version %d: want %d", next.Version, r.Version, r.Version+1)
	}
	if next.Terms.Alliance != r.Terms.Alliance {
		return fmt.Errorf("version %d is of another alliance, %s", next.Version, next.Terms.Alliance)
	}
	// Holders see what a version changes against the one that it names. Against any other they have approved nothing.
	if !next.Follows(r) {
		return fmt.Errorf("it follows another version %d than the one with the fingerprint %s", r.Version, r.ID)
	}
	if err := r.checkKind(next); err != nil {
		return err
	}
	since := next.Version
	if r.SameWitnesses(next) {
		since = r.Terms.WitnessesSince
	}
	if next.Terms.WitnessesSince != since {
		return fmt.Errorf("version %d has witnesses_since %d, want %d", next.Version, next.Terms.WitnessesSince, since)
	}
	return r.checkRegistryMove(next)
}

// Accept checks the version after some others, given oldest first. Nodes, commands and the registry all decide by it.
// Witnesses stop signing once they have adopted a version, so one that others refuse would halt the alliance.
//
// It answers a valid crossing with ErrUnconfirmed.
func Accept(before []*Root, next *Root) error {
	if err := AcceptConfirmed(before, next); err != nil {
		return err
	}
	if next.IsCrossing() {
		return ErrUnconfirmed
	}
	return nil
}

// AcceptConfirmed is Accept for a version that a person has confirmed, or on which nothing rests until then.
func AcceptConfirmed(before []*Root, next *Root) error {
	if err := before[len(before)-1].VerifyNext(next); err != nil {
		return err
	}
	return CheckHistory(before, next)
}

// CheckHistory checks a version or a draft against all earlier ones, given oldest first.
func CheckHistory(before []*Root, next *Root) error {
	origin, uses := next.Terms.Registry.Origin, next.Uses()
	for _, v := range before {
		if v.Terms.Registry.Origin == origin && before[len(before)-1].Terms.Registry.Origin != origin {
			return fmt.Errorf("the origin %s was used before", origin)
		}
		for key, was := range v.Uses() {
			if what := uses[key]; what != "" && what != was {
				return fmt.Errorf("%s in it is %s, or was", what, was)
			}
			if uses[key] != "" && v.IsPilot() && next.IsGrown() {
				return fmt.Errorf("%s is the pilot's: the alliance needs a new one", was)
			}
		}
		// A signature line names its key by name and 32 bits. With a twin, old receipts would seem forged.
		for _, was := range v.signers() {
			if slices.ContainsFunc(next.signers(), func(k checkpoint.VKey) bool { return k.Name == was.Name && k.ID() == was.ID() && !k.Equal(was) }) {
				return fmt.Errorf("a new key has the same name and short id as %v of version %d: make another", was, v.Version)
			}
		}
	}
	return checkSuccession(before, next)
}

// signers returns the keys whose lines stand in notes.
func (r *Root) signers() []checkpoint.VKey {
	keys := slices.Clone(r.Log[:])
	for _, w := range r.Witnesses {
		keys = append(keys, w.Key.Key(), w.MirrorKey.Key())
	}
	return keys
}

// Uses says what each key of a version is for.
func (r *Root) Uses() map[string]string {
	out := map[string]string{}
	for _, k := range r.Keys {
		out[string(k)] = "a root key"
	}
	for _, k := range r.Terms.Secretariat.Keys {
		out[string(k)] = "a key of the secretariat"
	}
	for _, k := range r.Log {
		out[string(k.Key)] = "a key of the registry"
	}
	for _, w := range r.Witnesses {
		out[string(w.Key.Key().Key)] = Reserved("witness", w.Member)
		out[string(w.MirrorKey.Key().Key)] = Reserved("mirror", w.Member)
	}
	return out
}

// Reserved is how Uses describes the key of a member's witness or mirror.
func Reserved(role, member string) string {
	return fmt.Sprintf("the %s key of %s in root.json", role, member)
}

// checkSuccession checks a version's witnesses against those of all earlier ones. A head may have missed
// its quorum for a good reason, such as an ended key or a fork. A smaller set of witnesses must not make it final with
// the old signatures.
func checkSuccession(before []*Root, next *Root) error {
	// This many honest witnesses make a head final if all corrupt ones sign too.
	enough := 2*next.Terms.Quorum - len(next.Witnesses)
	last := before[len(before)-1]
	for _, v := range before {
		var kept []string
		for i := range next.Witnesses {
			w := &next.Witnesses[i]
			if !v.hasWitness(w) {
				continue
			}
			if !last.hasWitness(w) {
				return fmt.Errorf("%s was a witness until after version %d: to be one again it needs a new witness key", w.Member, v.Version)
			}
			kept = append(kept, w.Member)
		}
		if others := v.Corrupt(); others >= enough && len(kept) >= enough {
			return fmt.Errorf("%d witnesses are too few after the %d of version %d, unless %d of %s get a new witness key first",
				len(next.Witnesses), len(v.Witnesses), v.Version, len(kept)-enough+1, strings.Join(kept, ", "))
		}
	}
	return nil
}

// hasWitness reports whether a version has a witness with the same key. It ignores names: a key is renamed when its log
// moves to another host, and a cosignature verifies under any name.
func (r *Root) hasWitness(w *Witness) bool {
	return slices.ContainsFunc(r.Witnesses, func(own Witness) bool { return bytes.Equal(own.Key.Key().Key, w.Key.Key().Key) })
}

// IsWitnessAt reports whether a witness has this address.
func (r *Root) IsWitnessAt(url string) bool {
	return slices.ContainsFunc(r.Witnesses, func(w Witness) bool { return w.URL == url })
}

// SameWitnesses reports whether another version has the same witnesses with the same keys. The mirror key counts too: it
// decides which heads the witnesses sign.
func (r *Root) SameWitnesses(other *Root) bool {
	return slices.EqualFunc(r.Terms.Witnesses, other.Terms.Witnesses, func(a, b Party) bool {
		return a.Member == b.Member && a.Witness == b.Witness && a.Mirror == b.Mirror
	})
}

// SameSigners reports whether another version of this root.json names the same witnesses and the same keys of the registry.
func (r *Root) SameSigners(other *Root) bool {
	return r.Terms.WitnessesSince == other.Terms.WitnessesSince && slices.Equal(r.Terms.Registry.VKeys, other.Terms.Registry.VKeys)
}

// SameKeys reports whether another version has the same root keys and secretariat keys, with the same thresholds.
func (r *Root) SameKeys(other *Root) bool {
	a, b := r.Terms.Secretariat, other.Terms.Secretariat
	return r.Threshold == other.Threshold && slices.Equal(r.file.Signed.Roles.Root.KeyIDs, other.file.Signed.Roles.Root.KeyIDs) &&
		a.Threshold == b.Threshold && slices.EqualFunc(a.Keys, b.Keys, bytes.Equal)
}

// checkRegistryMove checks that a new registry has new keys and the same witnesses. The old keys may have signed two
// histories. Each witness requires the new registry to extend the last head that it signed for the old one.
func (r *Root) checkRegistryMove(next *Root) error {
	if r.Terms.Registry.Origin == next.Terms.Registry.Origin {
		return nil
	}
	if !r.SameWitnesses(next) {
		return errors.New("a version that moves the registry keeps the witnesses: change them in another one")
	}
	for i, k := range next.Log {
		if bytes.Equal(k.Key, r.Log[i].Key) {
			return fmt.Errorf("a registry that moves needs new keys, and registry.vkeys[%d] is the old one", i)
		}
	}
	return nil
}

// RenewBefore is how long before a version expires the secretariat is reminded of the next one.
const RenewBefore = 60 * 24 * time.Hour

// ExpiredAt reports whether the version had expired at a time.
func (r *Root) ExpiredAt(t time.Time) bool { return t.After(r.Expires) }

// Expiry says when the version ends, and who must act.
func (r *Root) Expiry(now time.Time) string {
	verb := "expires"
	if r.ExpiredAt(now) {
		verb = "expired"
	}
	return fmt.Sprintf("version %d of root.json %s on %s. After that, no audit says TRUE until the root holders have signed the next one (cityproof alliance next-root)",
		r.Version, verb, r.Expires.Format(time.DateOnly))
}

// Signed returns the number of valid signatures and the threshold. It uses the keys of prev, or those of r if prev is
// nil.
func (r *Root) Signed(prev *Root) (have, want int) {
	by := r
	if prev != nil {
		by = prev
	}
	for _, key := range by.Keys {
		if r.signedBy(key) {
			have++
		}
	}
	return have, by.Threshold
}

// Same reports whether two files are the same version, ignoring signatures.
func (r *Root) Same(other *Root) bool { return r.ID == other.ID }
