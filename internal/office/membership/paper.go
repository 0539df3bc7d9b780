package membership

import (
	"cmp"
	"context"
	"crypto"
	"crypto/ed25519"
	"errors"
	"fmt"
	"io"
	"slices"
	"time"

	registryv1 "github.com/cityproof/cityproof/api/cityproof/registry/v1"
	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/remote"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/office/profile"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// Paper is an act that passes from signer to signer, as a file or through the registry's node.
type Paper struct {
	File   string
	Number act.Number // set if the act waits at the registry's node
	Salt   [16]byte   // of that number
	Post   bool       // leave a new act there, as well as in the file
	What   *registryv1.Act
	Signed *act.Act        // nil before the first signature
	New    []crypto.Signer // keys that the act adds, which must also sign
}

// Sign adds the signatures of keys that have not signed yet.
func (p *Paper) Sign(signers []crypto.Signer) (err error) {
	for _, s := range append(signers, p.New...) {
		pub, ok := s.Public().(ed25519.PublicKey)
		switch {
		case p.Signed == nil:
			p.Signed, err = act.Sign(p.What, s)
		case !ok || !p.Signed.SignedBy(pub):
			p.Signed, err = p.Signed.Countersign(s)
		}
		if err != nil {
			return office.Misuse.Of(err, "fix this and run the command again")
		}
	}
	return nil
}

// ActOn returns an unsigned act about a member.
func ActOn(now time.Time, in *roster.Roster, m *roster.Member, kind act.Kind, entry *registryv1.Member, reason string) *registryv1.Act {
	what := act.New(kind, in.Root().Terms.Alliance, entry, now)
	if what.Previous = m.LastAct[:]; reason != "" {
		what.Reason = &reason
	}
	return what
}

// Try enters a signed act into a copy of the roster. If the act only lacks signatures, missing
// says which.
func Try(after *roster.Roster, file []byte) (missing, err error) {
	entry, _, err := after.Entry(file)
	switch {
	case err == nil:
		_, err = after.Apply(entry, file)
	case errors.Is(err, declaration.ErrUnknownKey):
		return nil, office.Refusal.Of(err, "nothing was signed: one of these keys may not sign this")
	case errors.Is(err, roster.ErrTooFew), errors.Is(err, act.ErrNotSigned):
		return err, nil
	}
	if err != nil {
		return nil, office.Refusal.Of(fmt.Errorf("the alliance's rules forbid this: %w", err), "nothing was entered")
	}
	return nil, nil
}

// Submit hands a file to the registry.
func Submit(ctx context.Context, u *profile.Profile, v *root.Root, file []byte) (*client.Submitted, error) {
	registry, err := u.Nodes.Web(v.Terms.Registry.URL)
	if err != nil {
		return nil, err
	}
	return client.Submit(ctx, registry, file)
}

// FindMember replays the registry and finds a member in it.
func FindMember(ctx context.Context, u *profile.Profile, rootFile, id string) (*remote.Registry, *roster.Member, error) {
	in, err := u.ReadRegistry(ctx, rootFile)
	if err != nil {
		return nil, nil, err
	}
	m := in.Member(id)
	if m == nil {
		return nil, nil, office.Misuse.Of(fmt.Errorf("%q is no member of %s", id, in.Root().Terms.Name), "cityproof alliance status lists the members")
	}
	return in, m, nil
}

// Advance signs an act, and submits it or leaves it at the registry's node for its next signer.
func (p *Paper) Advance(ctx context.Context, u *profile.Profile, in *remote.Registry, keys ...*signingkey.Key) (entered bool, err error) {
	if err := p.Sign(Signers(keys)); err != nil {
		return false, err
	}
	missing, err := Try(in.Clone(), p.Signed.Format())
	if err != nil {
		return false, err
	}
	if missing != nil {
		return false, p.Leave(ctx, u, in.Newest)
	}
	done, err := Submit(ctx, u, in.Newest, p.Signed.Format())
	if err != nil {
		return false, err
	}
	_, err = u.AwaitRegistry(ctx, in.Newest, done.Index+1)
	return true, err
}

// Leave hands a signed act to the registry's node for its next signer, and gives a new one its Number.
func (p *Paper) Leave(ctx context.Context, u *profile.Profile, v *root.Root) error {
	if p.Number == "" {
		if _, err := io.ReadFull(u.Rand, p.Salt[:]); err != nil {
			return err
		}
	}
	request := &act.Request{Act: p.Signed, Salt: p.Salt}
	p.Number = cmp.Or(p.Number, request.Number(v.ID))
	return putRequest(ctx, u, v.Terms.Registry.URL, p.Number, request)
}

// GetRequest fetches an act that waits at the registry's node. in is nil while the alliance is being founded. The node is
// not trusted: the number must follow from the act and from the reader's own root.json.
func GetRequest(ctx context.Context, u *profile.Profile, in *remote.Registry, registry string, n act.Number, kinds ...act.Kind) (*Paper, error) {
	node, err := u.Nodes.Web(registry)
	if err != nil {
		return nil, err
	}
	signed, err := client.GetRequest(ctx, node, n)
	if client.IsNotFound(err) {
		return nil, office.Refusal.Of(fmt.Errorf("no request has the number %s", n),
			"ask for the number again. If it is the same, the request has expired or went to another alliance, and must be sent again, or handed over as a file with --out")
	}
	if err != nil {
		return nil, err
	}
	if !slices.ContainsFunc(rootsFor(in, signed.Act), func(id root.Hash) bool { return signed.Number(id) == n }) {
		return nil, office.Refusal.Of(errors.New("the registry's node sends a request that does not have this number"),
			"nothing was signed. A number from before the founding, or under another root.json, does not fit: ask its sender to repeat "+
				"the request and read you the new number. If that one fails too, tell the operator of the registry's node")
	}
	if !slices.Contains(kinds, signed.Kind()) {
		return nil, office.Refusal.Of(fmt.Errorf("the request %s would %s", n, Headline(signed.Message)), "ask its sender which command signs it")
	}
	return &Paper{File: signed.Member.ID() + "." + act.Word(signed.Kind()) + ".json", Number: n, Salt: signed.Salt, What: signed.Message, Signed: signed.Act}, nil
}

// rootsFor returns the versions of root.json that may number an act. Only a founder asks before there is one.
func rootsFor(in *remote.Registry, a *act.Act) (ids []root.Hash) {
	if in == nil || in.Roots()[0].Witness(a.Member.ID()) != nil {
		ids = append(ids, root.Hash{})
	}
	if in == nil {
		return ids
	}
	for _, v := range in.Roots() {
		ids = append(ids, v.ID)
	}
	return append(ids, in.Newest.ID)
}

// putRequest leaves an act at the registry's node for its next signer.
func putRequest(ctx context.Context, u *profile.Profile, registry string, n act.Number, signed *act.Request) error {
	node, err := u.Nodes.Web(registry)
	if err != nil {
		return err
	}
	return client.PutRequest(ctx, node, n, signed)
}
