package receipt_test

import (
	"errors"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/policy"
)

func cosigner(t *testing.T, name string) *checkpoint.Signer {
	t.Helper()
	s, err := checkpoint.NewSigner(name, checkpoint.TypeEd25519Cosignature, ed25519Key(name))
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// twoOf returns a policy that wants two of the named witnesses.
func twoOf(t *testing.T, names ...string) *policy.Policy {
	t.Helper()
	var lines []string
	for _, name := range names {
		lines = append(lines, "witness "+name+" "+checkpoint.FormatVKey(cosigner(t, name).Key()))
	}
	p, err := policy.ParseLines(append(lines, "group g 2 "+strings.Join(names, " "), "quorum g"))
	if err != nil {
		t.Fatal(err)
	}
	return p
}

func TestI10ReceiptIsFinalOnlyByItsPolicy(t *testing.T) {
	for name, tc := range map[string]struct {
		by, forged string
		want       error  // of that type
		words      string // of the last claim, or of the error
	}{
		"a quorum":                 {by: "c a", words: "2 of 3 outside witnesses (a, c) saw this very log"},
		"nobody":                   {want: &receipt.CouldNotTellError{}, words: "not final, with 0 of 3"},
		"one and a stranger":       {by: "b x", want: &receipt.CouldNotTellError{}, words: "not final, with 1 of 3 outside witnesses (b)"},
		"one witness twice":        {by: "a a", want: &receipt.FalseError{}, words: "twice"},
		"a forged second":          {by: "a", forged: "b", want: &receipt.FalseError{}, words: "signature by b+"},
		"a forged one beside both": {by: "a b", forged: "c", want: &receipt.FalseError{}, words: "signature by c+"},
	} {
		t.Run(name, func(t *testing.T) {
			w, r := sample(t)
			n, err := checkpoint.ParseNote(r.Proof.Checkpoint)
			if err != nil {
				t.Fatal(err)
			}
			for _, by := range strings.Fields(tc.by + " " + tc.forged) {
				text := n.Text
				if by == tc.forged {
					text = strings.Replace(text, "\n40\n", "\n41\n", 1)
				}
				sig, err := cosigner(t, by).Sign(text, loggedAt)
				if err != nil {
					t.Fatal(err)
				}
				n.Sigs = append(n.Sigs, sig)
			}
			if r.Proof.Checkpoint, err = checkpoint.FormatNote(n); err != nil {
				t.Fatal(err)
			}
			trust := w.trust()
			trust.Policy = twoOf(t, "a", "b", "c")
			v, err := receipt.Verify(r, trust)
			last := v.Claims[len(v.Claims)-1]
			got := last.Text
			if err != nil {
				got = err.Error()
			}
			sameType := errors.As(err, new(*receipt.FalseError)) == errors.As(tc.want, new(*receipt.FalseError)) && (err == nil) == (tc.want == nil)
			if vouched := last.Name == receipt.ClaimWitness && last.Told; !sameType || vouched != (tc.want == nil) || !strings.Contains(got, tc.words) {
				t.Errorf("Verify = %+v, %v; want %T and %q", last, err, tc.want, tc.words)
			}
			if _, err := receipt.Verify(r, w.trust()); err != nil {
				t.Errorf("by a trust file without a policy: %v", err)
			}
		})
	}
}

func TestI7TrustKeepsItsPolicy(t *testing.T) {
	trust := newWorld(t, origin, 0).trust()
	trust.Policy = twoOf(t, "a", "b")
	b, err := trust.Format()
	if err != nil {
		t.Fatal(err)
	}
	if got, err := receipt.ParseTrust(b); err != nil || got.Policy.Rule() != "2 of (a, b)" {
		t.Errorf("ParseTrust(%s) = %+v, %v", b, got, err)
	}
	trust.Policy = twoOf(t, "a", "officer")
	if _, err := trust.Format(); err == nil {
		t.Error("a publisher's key passes as a witness's (T-06)")
	}
}
