package membership

import (
	"context"
	"crypto/ed25519"
	"slices"

	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/audit/remote"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/office/profile"
)

// Admission is a request to join that waits under its number.
type Admission struct {
	City, Name string
	// Host is who runs the node, if the city does not.
	Host string
	// Facts are those of the entry that the city asks for.
	Facts  []Fact
	Reason string
	// Fault is Paper.FaultOfLog.
	Fault string
	// Entered says that the registry has this very request already.
	Entered bool
	// Keys are the secretariat's, of which Needed must sign. Signed has those that did.
	Keys, Signed []ed25519.PublicKey
	Needed       int

	in    *remote.Registry
	paper *Paper
}

// FindAdmission fetches the request with a number. It refuses one that the registry would refuse.
func FindAdmission(ctx context.Context, u *profile.Profile, rootFile string, n act.Number) (*Admission, error) {
	in, err := u.ReadRegistry(ctx, rootFile)
	if err != nil {
		return nil, err
	}
	p, err := GetRequest(ctx, u, in, in.Newest.Terms.Registry.URL, n, act.Admit)
	if err != nil {
		return nil, err
	}
	m, secretariat := p.Signed.Member, in.Root().Terms.Secretariat
	r := &Admission{
		City:   m.ID(),
		Name:   m.Entry.GetName(),
		Facts:  Facts(m),
		Reason: p.What.GetReason(),
		Needed: secretariat.Threshold,
		in:     in,
		paper:  p,
	}
	if operator := m.Entry.GetOperator(); operator != m.ID() {
		r.Host = operator
	}
	if known := in.Member(m.ID()); known != nil {
		r.Entered = slices.Equal(Facts(known.Member), r.Facts)
	}
	for _, key := range secretariat.Keys {
		if r.Keys = append(r.Keys, key); p.Signed.SignedBy(key) {
			r.Signed = append(r.Signed, key)
		}
	}
	if !r.Entered {
		p.Warn(u, in)
		r.Fault = p.FaultOfLog(ctx, u)
		_, err = Try(in.Clone(), p.Signed.Format())
	}
	return r, err
}

// Sign signs the request, and reports whether the registry has entered it. If not, it waits for
// another key under the same number.
func (r *Admission) Sign(ctx context.Context, u *profile.Profile, key *signingkey.Key) (entered bool, err error) {
	return r.paper.Advance(ctx, u, r.in, key)
}
