package receipt

import (
	"fmt"
	"slices"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// Dates holds date proofs: tlog-proofs under older heads than a receipt's. docs/spec/README.md has the rules,
// and src/date.ts in package verifier is a port. Nothing in it is verified.
type Dates struct {
	// Roots are versions of root.json.
	Roots []string `json:"roots,omitempty"`
	// Proofs are by the leaf hash, in base64, of a statement or of an anchor.
	Proofs map[string][]string `json:"proofs"`
}

// maxDates is how many proofs of one statement count. Of an anchor, only the first does.
const maxDates = 4

// Add keeps a proof of a leaf, unless it is empty or there already. If the leaf has all that count,
// it replaces the last one.
func (d *Dates) Add(leaf proof.Hash, file string) {
	if d.Proofs == nil {
		d.Proofs = map[string][]string{}
	}
	if have := d.Proofs[leaf.String()]; file != "" && !slices.Contains(have, file) {
		d.Proofs[leaf.String()] = append(slices.Clip(have[:min(len(have), maxDates-1)]), file)
	}
}

// Keep adds the head of a final receipt that is being renewed.
func (d *Dates) Keep(old *Receipt) {
	if file, err := old.Proof.Format(); err == nil && old.Authority != nil {
		d.Add(proof.LeafHash(old.Statement), string(file))
	}
}

// Date is what a statement's date proofs show.
type Date struct {
	// At is a time by which the entry was in the log, or zero.
	At time.Time
	// Version names the former witnesses who signed At, and Confirmed is when their successors saw
	// those signatures. Both are zero for today's witnesses.
	Version   int64
	Confirmed time.Time
	// Unconfirmed is an earlier time than At that only former witnesses have signed, or zero.
	Unconfirmed time.Time
}

// Dater checks the date proofs of one member's entries.
type Dater struct {
	// Versions of root.json follow each other, up to the trusted one. They need not begin with 1.
	Versions []*root.Root
	Member   *roster.Member
}

// Final verifies a head of any log that the member has had. by is the position in Versions of the
// newest one by which it is final, or -1.
func (d Dater) Final(note []byte) (f *root.Final, by int) {
	keys, err := d.Member.LogKeys(note)
	for by = len(d.Versions) - 1; by >= 0 && err == nil; by-- {
		if f, notFinal := d.Versions[by].Final(note, keys[:1]); notFinal == nil { // An anchor has no ML-DSA signature.
			return f, by
		}
	}
	return nil, -1
}

// Of returns the earliest date of a receipt's entry. It says nothing about the rest of the receipt.
func (d Dater) Of(r *Receipt, dates *Dates) (best Date) {
	leaf := proof.LeafHash(r.Statement)
	files := dates.Proofs[leaf.String()]
	var unconfirmed time.Time
	for _, file := range files[:min(len(files), maxDates)] {
		p, err := proof.ParseTLogProof([]byte(file))
		if err != nil || p.Index != r.Proof.Index {
			continue
		}
		found := d.follow(leaf, p, -1, dates)
		if isEarlier(found.At, best.At) {
			best = found
		}
		if isEarlier(found.Unconfirmed, unconfirmed) {
			unconfirmed = found.Unconfirmed
		}
	}
	if best.Unconfirmed = (time.Time{}); isEarlier(unconfirmed, best.At) {
		best.Unconfirmed = unconfirmed
	}
	return best
}

// isEarlier takes the zero time for "never".
func isEarlier(a, b time.Time) bool { return !a.IsZero() && (b.IsZero() || a.Before(b)) }

// follow dates a leaf by one proof, whose head must be final by a later version than after.
//
// Whoever finds the keys of former witnesses can sign any time. So their head counts only if it is
// itself proved to have been in the log before the version that replaced them expired. The
// head of a pilot that has grown proves only the date on which the new witnesses covered it.
func (d Dater) follow(leaf proof.Hash, p *proof.TLogProof, after int, dates *Dates) (out Date) {
	f, by := d.Final(p.Checkpoint)
	if by <= after || proof.VerifyInclusion(p.Index, f.Head.Size, leaf, p.Path, f.Head.Root) != nil {
		return out
	}
	signed := time.Unix(f.Time(), 0).UTC()
	if by == len(d.Versions)-1 {
		return Date{At: signed}
	}
	out = d.ofAnchor(proof.LeafHash(p.Checkpoint), by, dates)
	isOperatorsWord := d.Versions[by].IsPilot() && d.Versions[len(d.Versions)-1].IsGrown()
	if out.At.IsZero() || isOperatorsWord || d.Versions[by+1].ExpiredAt(out.At) {
		out.Unconfirmed = signed
		return out
	}
	return Date{At: signed, Version: d.Versions[by].Version, Confirmed: out.At}
}

func (d Dater) ofAnchor(anchor proof.Hash, after int, dates *Dates) Date {
	if files := dates.Proofs[anchor.String()]; len(files) > 0 {
		if next, err := proof.ParseTLogProof([]byte(files[0])); err == nil {
			return d.follow(anchor, next, after, dates)
		}
	}
	return Date{}
}

// Confirms reports whether dates prove an anchor under a head of today's witnesses.
func (d Dater) Confirms(anchor proof.Hash, dates *Dates) bool {
	return !d.ofAnchor(anchor, len(d.Versions)-2, dates).At.IsZero()
}

// Date adds to a true verdict of VerifyIn what its date proofs show. versions end with the one of that
// verdict. A proof that does not hold leaves the receipt true.
func (v *Verdict) Date(r *Receipt, dates *Dates, versions []*root.Root) {
	if len(dates.Proofs[v.Leaf.String()]) == 0 {
		return
	}
	d := Dater{versions, v.Member}.Of(r, dates)
	trusted := versions[len(versions)-1]
	when, clocks := d.At.Format(time.RFC3339), "the median of the witnesses' clocks"
	if d.Version != 0 {
		clocks = fmt.Sprintf("the witnesses of root.json, version %d, and on nobody having misused their keys by %s, when their successors saw those signatures",
			d.Version, d.Confirmed.Format(time.RFC3339))
	}
	switch {
	case d.At.IsZero():
		v.untold(ClaimDate, "its date is not proved: the proof is damaged, or today's witnesses did not sign it")
	case trusted.IsPilot():
		v.untold(ClaimDate, "only the pilot's operator says that the entry was in the log at %s", when)
	default:
		v.Dated = d.At
		v.tell(ClaimDate, clocks, "the entry was already in the log at %s", when)
	}
	switch {
	case d.Unconfirmed.IsZero():
	case !d.Unconfirmed.After(trusted.Sealed()):
		v.untold(ClaimDate, "only the pilot's operator says that it was in the log at %s", d.Unconfirmed.Format(time.RFC3339))
	default:
		v.untold(ClaimDate, "only the keys of former witnesses say that it was in the log at %s", d.Unconfirmed.Format(time.RFC3339))
	}
}
