package membership

import (
	"bytes"
	"cmp"
	"errors"
	"slices"
	"time"

	registryv1 "github.com/cityproof/cityproof/api/cityproof/registry/v1"
	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/office/profile"
)

// pilotYears is how long a pilot's first root.json is good: enough for two yearly rounds.
const pilotYears = 3

// Founder is the only founder of a pilot.
type Founder struct {
	Name     string // of the pilot
	Operator string // the name of whoever runs it; empty: root.UnnamedOperator
	Registry root.Registry
	// Request has the secretariat's node sign its request to join.
	Request func(alliance string, wish *registryv1.Member, now time.Time) (*act.Act, error)
	// KeyFile says where a key such as "root-1" is to be written.
	KeyFile func(name string) string
	// Choose is as in Applicant. It does not apply to the keys that admit cities, which the node must read.
	Choose func() (string, error)
}

// Found makes the people's keys, and returns root.json and the secretariat's admission with all their signatures.
func (f Founder) Found(u *profile.Profile) (rootFile, admission []byte, err error) {
	d := root.Draft{Version: 1, Expires: u.Now().AddDate(pilotYears, 0, 0), Threshold: root.MinKeys}
	d.Terms = root.Terms{Name: f.Name, Alliance: f.Registry.Origin, Registry: f.Registry, Quorum: 1, WitnessesSince: 1}
	if d.Terms.Rules, err = rulebook.Newest().Terms(u.Now().UTC().Format(time.DateOnly)); err != nil {
		return nil, nil, err
	}
	var holders, secretaries []*signingkey.Key
	for _, n := range []string{"1", "2"} {
		holder, unmade := profile.MakeKey(f.KeyFile("root-"+n), signingkey.Root, "root-"+n, signingkey.Ed25519, f.Choose)
		secretary, err := profile.MakeKey(f.KeyFile("secretariat-"+n), signingkey.Secretariat, "secretariat-"+n, signingkey.Ed25519, nil)
		if err := errors.Join(unmade, err); err != nil {
			return nil, nil, err
		}
		holders, secretaries, d.Keys = append(holders, holder), append(secretaries, secretary), append(d.Keys, holder.Public())
		d.Terms.Secretariat = root.Secretariat{Keys: append(d.Terms.Secretariat.Keys, secretary.Public()), Threshold: root.MinKeys}
	}
	slices.SortFunc(d.Terms.Secretariat.Keys, bytes.Compare)
	officer := &Applicant{Name: cmp.Or(f.Operator, root.UnnamedOperator), Keys: []string{f.KeyFile("officer-1"), f.KeyFile("recovery")}, Choose: f.Choose, Set: []string{"kind=secretariat"}}
	wish, keys, err := officer.Wish(u)
	if err != nil {
		return nil, nil, err
	}
	request, err := f.Request(d.Terms.Alliance, wish, u.Now())
	if err == nil {
		request, err = request.Countersign(Signers(append(keys, secretaries...))...)
	}
	if err != nil {
		return nil, nil, err
	}
	d.Terms.Witnesses = []root.Party{PartyOf(request.Member)}
	rootFile, err = SignVersion(d, holders)
	return rootFile, request.Format(), err
}

// NextVersion returns a draft that follows a version of root.json, and changes nothing.
func NextVersion(prev *root.Root) root.Draft {
	d := root.Draft{Version: prev.Version + 1, Expires: prev.Expires, Keys: prev.Keys, Threshold: prev.Threshold, Terms: prev.Terms}
	d.Terms.Previous, d.Terms.Heads, d.Terms.Rules, d.Terms.Witnesses = prev.ID[:], nil, nil, slices.Clone(prev.Terms.Witnesses)
	return d
}

// SignVersion returns the file of a version whose root keys are all at hand, as a pilot's are.
func SignVersion(d root.Draft, holders []*signingkey.Key) ([]byte, error) {
	v, err := root.New(d)
	for i := 0; i < len(holders) && err == nil; i++ {
		v, err = v.Sign(nil, holders[i].Signer())
	}
	if err != nil {
		return nil, err
	}
	return v.Format()
}
