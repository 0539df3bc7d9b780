package receipt

import (
	"fmt"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// VerifyDate checks a date proof of r's entry, and returns the time by which the witnesses had seen the entry in the city's
// log. It says nothing about the rest of r, which VerifyIn checks.
//
// A receipt is usually made under today's head. A date proof is a tlog-proof under an older one.
func VerifyDate(r *Receipt, file []byte, v *root.Root) (time.Time, error) {
	p, err := proof.ParseTLogProof(file)
	if err != nil {
		return time.Time{}, err
	}
	if r.Authority == nil || p.Index != r.Proof.Index {
		return time.Time{}, fmt.Errorf("it is not about entry %d of a member's log", r.Proof.Index)
	}
	known, err := r.Authority.Verify(v)
	if err != nil {
		return time.Time{}, err
	}
	trust, err := trustOf(known.Member, p.Checkpoint)
	if err != nil {
		return time.Time{}, err
	}
	final, err := v.Final(p.Checkpoint, trust.Log[:1]) // An anchor has no ML-DSA signature.
	if err != nil {
		return time.Time{}, err
	}
	if err := proof.VerifyInclusion(p.Index, final.Head.Size, proof.LeafHash(r.Statement), p.Path, final.Head.Root); err != nil {
		return time.Time{}, err
	}
	return time.Unix(final.Time(), 0).UTC(), nil
}

// Date adds to a true verdict what a date proof shows. A proof that does not hold leaves the receipt true.
func (v *Verdict) Date(r *Receipt, file []byte, by *root.Root) {
	when, err := VerifyDate(r, file, by)
	if err != nil { // The error may quote the sender's words, which must not stand in a true verdict.
		v.untold(ClaimDate, "its date is not proved: the proof is damaged, or today's witnesses did not sign it")
		return
	}
	if by.IsPilot() {
		v.untold(ClaimDate, "only the pilot's operator says that the entry was in the log at %s", when.Format(time.RFC3339))
		return
	}
	v.tell(ClaimDate, "the median of the witnesses' clocks", "the entry was already in the log at %s", when.Format(time.RFC3339))
}
