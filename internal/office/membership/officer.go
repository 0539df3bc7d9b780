package membership

import (
	"bytes"
	"context"
	"crypto/ed25519"
	"errors"
	"fmt"
	"slices"

	"google.golang.org/protobuf/proto"

	registryv1 "github.com/cityproof/cityproof/api/cityproof/registry/v1"
	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/audit/remote"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/office/profile"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// RequestKey asks to enter a key under a label that the city does not use, and returns the number that
// colleagues approve. served says that a server keeps the key.
func RequestKey(ctx context.Context, u *profile.Profile, rootFile, city string, key *signingkey.Key, served bool) (act.Number, error) {
	in, m, err := FindMember(ctx, u, rootFile, city)
	if err != nil {
		return "", err
	}
	e, label := proto.CloneOf(m.Entry), FreeLabel(m)
	if served {
		label = freeLabel(m.Entry, act.ServedLabel, len(m.Served)+1)
	}
	e.Publishers = append(e.Publishers, &registryv1.PublisherKey{Key: key.Public(), Label: &label})
	p := &Paper{What: ActOn(u.Now(), in.Roster, m, act.Change, e, "")}
	p.Warn(u, in)
	_, err = p.Advance(ctx, u, in, key)
	return p.Number, err
}

// RequestRetirement asks to retire officers' keys, and returns the number that a second key approves. keys are
// an officer's own, and then any new recovery key.
func RequestRetirement(ctx context.Context, u *profile.Profile, rootFile, city string, ids []string, keys ...*signingkey.Key) (act.Number, error) {
	in, m, err := FindMember(ctx, u, rootFile, city)
	if err != nil {
		return "", err
	}
	e := proto.CloneOf(m.Entry)
	e.Publishers = slices.DeleteFunc(e.Publishers, func(p *registryv1.PublisherKey) bool {
		return slices.Contains(ids, declaration.KeyIDOf(p.GetKey()).String())
	})
	if err := PutKeys(e, keys[1:]...); err != nil {
		return "", err
	}
	if len(e.Publishers) == 0 || proto.Equal(e, m.Entry) {
		return "", ErrRetirement
	}
	p := &Paper{What: ActOn(u.Now(), in.Roster, m, act.Change, e, "")}
	p.Warn(u, in)
	_, err = p.Advance(ctx, u, in, keys...)
	return p.Number, err
}

// ErrRetirement means that a request would retire no key, or those of all officers.
var ErrRetirement = errors.New("choose at least one key, and leave one that can sign")

// KeyChange is a request that adds or retires people's keys, and changes nothing else.
type KeyChange struct {
	Adds, Retires []string // labels
	Reason        string
	Spare         bool // it replaces the recovery key
	RetiredKeys   []ed25519.PublicKey
	SignedBy      func(ed25519.PublicKey) bool

	in    *remote.Registry
	paper *Paper
}

// FindKeyChange fetches the request with a number. It refuses one that is about another city, or
// that does more than a KeyChange shows.
func FindKeyChange(ctx context.Context, u *profile.Profile, rootFile, city string, n act.Number) (*KeyChange, error) {
	in, m, err := FindMember(ctx, u, rootFile, city)
	if err != nil {
		return nil, err
	}
	p, err := GetRequest(ctx, u, in, in.Newest.Terms.Registry.URL, n, act.Change)
	if err != nil {
		return nil, err
	}
	was, now := m.Entry, proto.CloneOf(p.What.GetMember())
	c := &KeyChange{
		Adds:        labelsOnlyIn(now, was),
		Retires:     labelsOnlyIn(was, now),
		Reason:      p.What.GetReason(),
		RetiredKeys: RetiredKeys(was, now),
		SignedBy:    p.Signed.SignedBy,
		in:          in,
		paper:       p,
	}
	now.Publishers = was.GetPublishers()
	if c.Adds == nil && slices.ContainsFunc(m.Officers(), c.SignedBy) { // No newcomer may get two keys at once.
		c.Spare, now.RecoveryKey = !bytes.Equal(now.GetRecoveryKey(), was.GetRecoveryKey()), was.GetRecoveryKey()
	}
	if !proto.Equal(now, was) {
		return nil, office.Refusal.Of(fmt.Errorf("the request %s is about more than the officers' keys of %s", n, city),
			"cityproof key approve NUMBER shows all that it changes")
	}
	if !slices.Equal(p.What.GetPrevious(), m.LastAct[:]) {
		return nil, office.Refusal.Of(errors.New("your city's keys have changed since this request was made"),
			"if the new key is not accepted yet, your colleague must get a new number")
	}
	p.Warn(u, in)
	return c, nil
}

// RetiredKeys returns the officers' keys that a city's entry had, and its next one lacks.
func RetiredKeys(was, next *registryv1.Member) (keys []ed25519.PublicKey) {
	for _, p := range was.GetPublishers() {
		if !slices.ContainsFunc(next.GetPublishers(), func(n *registryv1.PublisherKey) bool { return bytes.Equal(n.GetKey(), p.GetKey()) }) {
			keys = append(keys, p.GetKey())
		}
	}
	return keys
}

// labelsOnlyIn returns the labels of the officers' keys that e has and other lacks.
func labelsOnlyIn(e, other *registryv1.Member) (labels []string) {
	for _, p := range e.GetPublishers() {
		if !slices.ContainsFunc(other.GetPublishers(), func(o *registryv1.PublisherKey) bool { return proto.Equal(o, p) }) {
			labels = append(labels, p.GetLabel())
		}
	}
	return labels
}

// Approve signs the request, and reports whether the registry has entered it. If not, it waits for
// another key under the same number.
func (c *KeyChange) Approve(ctx context.Context, u *profile.Profile, keys ...*signingkey.Key) (entered bool, err error) {
	return c.paper.Advance(ctx, u, c.in, keys...)
}
