package receipt

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/authority"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// VerifyIn checks every claim of a receipt against a version of root.json. Its witnesses must have signed the city's
// head, and after that the registry head that proves the city's keys. VerifyIn reads no file, clock or network. It
// returns the same errors as Verify; a valid receipt that is not final gives *CouldNotTellError.
func VerifyIn(r *Receipt, v *root.Root) (*Verdict, error) { return new(Verifier).VerifyIn(r, v) }

// VerifyIn is the function VerifyIn.
func (m *Verifier) VerifyIn(r *Receipt, v *root.Root) (*Verdict, error) {
	m.begin(r, v, nil)
	out := &Verdict{Index: r.Proof.Index, Leaf: proof.LeafHash(r.Statement)}
	if r.FormerAuthority != nil && r.Authority == nil {
		return out, &CouldNotTellError{ClaimAuthority, fmt.Errorf("%w: %s", errFormerAuthority, formerAdvice)}
	}
	if r.Authority == nil {
		return out, &CouldNotTellError{ClaimAuthority, errors.New("it was made before its head was final: get its final form with cityproof receipt renew, or check it with trust.json")}
	}
	known, err := m.standing.of(func() (*authority.Verified, error) { return r.Authority.Verify(v) })
	if errors.Is(err, authority.ErrCouldNotTell) {
		return out, &CouldNotTellError{ClaimAuthority, err}
	}
	if err != nil {
		return out, &FalseError{ClaimAuthority, err}
	}
	trust, err := m.trust.of(func() (*Trust, error) { return trustOf(known.Member, r.Proof.Checkpoint) })
	if err != nil {
		return out, err
	}
	out, err = m.verify(r, trust)
	out.Member = known.Member
	out.Claims = slices.DeleteFunc(out.Claims, func(c Claim) bool { return c.Name == ClaimWitness && !c.Told }) // asked now
	for i := range out.Claims {
		out.Claims[i].RestsOn = strings.ReplaceAll(out.Claims[i].RestsOn, "the trust file", fmt.Sprintf("the registry at size %d", known.Registry.Head.Size))
	}
	if err != nil {
		return out, err
	}
	if err := out.final(m, r.Proof.Checkpoint, v, trust, known.Registry); err != nil {
		return out, err
	}
	return out, out.stands(known.Member)
}

// trustOf builds the Trust for the log that signed a head.
func trustOf(m *roster.Member, note []byte) (*Trust, error) {
	head, err := checkpoint.Unverified(note)
	if err != nil {
		return nil, &FalseError{ClaimCheckpoint, err}
	}
	if head.Origin != m.Origin() {
		if slices.ContainsFunc(m.Earlier, func(e roster.Earlier) bool { return e.Origin == head.Origin }) {
			return nil, &CouldNotTellError{ClaimCheckpoint, fmt.Errorf("the log %s goes on as %s: renew the receipt (cityproof receipt renew)", head.Origin, m.Origin())}
		}
		return nil, &FalseError{ClaimAuthority, fmt.Errorf("it is about %s, whose log is %s, and the head is of %s", m.ID(), m.Origin(), head.Origin)}
	}
	if i := slices.IndexFunc(m.Earlier, func(e roster.Earlier) bool { return e.End == nil }); i >= 0 {
		return nil, &CouldNotTellError{ClaimPlace, fmt.Errorf("the log goes on from %s, and the registry does not say yet where that one ended: renew the receipt in a few minutes", m.Earlier[i].Origin)}
	}
	keys, err := m.LogKeys(note)
	if err != nil {
		return nil, &FalseError{ClaimCheckpoint, err}
	}
	return newTrust(m, keys), nil
}

// TrustIn builds the Trust for a member from its current log keys and its publishers.
func TrustIn(m *roster.Member) (*Trust, error) {
	keys, err := m.LogVerifiers()
	if err != nil {
		return nil, err
	}
	return newTrust(m, keys), nil
}

func newTrust(m *roster.Member, keys []*checkpoint.Verifier) *Trust {
	t := &Trust{Origin: m.Origin(), City: m.ID(), Log: keys}
	for _, key := range m.Officers() {
		t.Publishers = append(t.Publishers, Publisher{Key: key})
	}
	for _, s := range m.Stopped {
		if s.Officer != nil {
			t.Publishers = append(t.Publishers, Publisher{Key: s.Officer, ToSize: s.End})
		}
	}
	for _, e := range m.Earlier {
		if e.End != nil {
			t.Earlier = append(t.Earlier, Earlier{e.Origin, e.End.Size})
		}
	}
	return t
}

// final checks that a quorum of witnesses signed the checkpoint and then the registry's head. This order rules out keys
// that were stopped before the checkpoint.
func (v *Verdict) final(m *Verifier, note []byte, r *root.Root, t *Trust, registry *root.Final) error {
	f, err := m.final.of(func() (*root.Final, error) { return r.Final(note, t.Log) })
	if errors.Is(err, root.ErrNotFinal) {
		v.untold(ClaimWitness, "%v", err)
		return &CouldNotTellError{ClaimWitness, err}
	}
	if err != nil {
		return &FalseError{ClaimWitness, err}
	}
	if n := registry.SignedAfter(f, 0); n < r.Terms.Quorum {
		err := fmt.Errorf("%d witnesses signed the registry's head after this one, want %d: renew the receipt (cityproof receipt renew)", n, r.Terms.Quorum)
		v.untold(ClaimAuthority, "%v", err)
		return &CouldNotTellError{ClaimAuthority, err}
	}
	when := time.Unix(f.Time(), 0).UTC()
	if r.IsPilot() {
		operator := r.Terms.Registry.Operator
		if name := r.OperatorName(); name != "" {
			operator = name + " (" + operator + ")"
		}
		v.untold(ClaimWitness, "%s runs everything in this pilot, and nobody independent has witnessed it", operator)
	} else {
		v.Seen = when
		v.StandingAt = time.Unix(registry.NewestAt(r.Terms.Quorum), 0).UTC()
		v.tell(ClaimWitness, fmt.Sprintf("root.json, version %d: %d of its %d witnesses must sign", r.Version, r.Terms.Quorum, len(r.Witnesses)),
			"%s saw this very log", strings.Join(f.Witnesses(), ", "))
		v.tell(ClaimTime, "the median of the witnesses' clocks", "they saw it at %s", when.Format(time.RFC3339))
	}
	v.Expired = r.ExpiredAt(when)
	if v.Expired {
		v.untold(ClaimAuthority, "root.json had expired at that time: get the newest version")
	}
	return nil
}

// stands reports what the registry records against the city or its keys. Final entries stay valid.
func (v *Verdict) stands(m *roster.Member) error {
	for _, id := range v.Signers {
		if m.Pending(id) {
			err := fmt.Errorf("the publisher key %s was stopped, and the registry does not say yet from which entry on: renew the receipt in a few minutes", id)
			v.untold(ClaimSignature, "%v", err)
			return &CouldNotTellError{ClaimSignature, err}
		}
	}
	if m.InDoubt() {
		v.tell(ClaimAuthority, "the registry", "there is a proof that the log %s signed two histories: this receipt stays true, and nothing newer counts until that is settled", m.Origin())
	}
	if m.Left {
		v.tell(ClaimAuthority, "the registry", "%s has left the alliance since", m.ID())
	}
	return nil
}
