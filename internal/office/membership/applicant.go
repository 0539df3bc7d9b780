package membership

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path"
	"path/filepath"
	"strings"

	"google.golang.org/protobuf/proto"

	registryv1 "github.com/cityproof/cityproof/api/cityproof/registry/v1"
	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/office/profile"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// Applicant is a city's first officer, who asks to join.
type Applicant struct {
	Name string   // of the city
	Keys []string // files; those that are missing are made. Default: two in the settings folder
	// Held, if set, are her keys. No file is read or written then.
	Held []*signingkey.Key
	// Choose returns the passphrase of new keys. If it is nil, they are not encrypted.
	Choose func() (string, error)
	// Open returns the passphrase of keys that exist.
	Open signingkey.Passphrase
	// Host is the member of which the officer was told that it hosts the city, or empty. She signs
	// no request that names another.
	Host string
	// Set has further fields of the entry, as for SetFields.
	Set []string
	// Made, if set, hears of each new key.
	Made func(file string, key *signingkey.Key)
}

func (p *Applicant) nameKeys(u *profile.Profile) (err error) {
	if len(p.Keys) == 0 && p.Held == nil {
		p.Keys, err = u.DefaultKeys("publisher.key", "recovery.key")
	}
	return err
}

// Wish opens or makes the applicant's keys, and returns them with their part of the city's entry.
func (p *Applicant) Wish(u *profile.Profile) (e *registryv1.Member, keys []*signingkey.Key, err error) {
	if err := p.nameKeys(u); err != nil {
		return nil, nil, err
	}
	keys = p.Held
	for _, file := range p.Keys {
		role := signingkey.Publisher
		if strings.Contains(strings.ToLower(filepath.Base(file)), "recovery") {
			role = signingkey.Recovery
		}
		key, err := signingkey.ReadFile(file, p.Open)
		if errors.Is(err, os.ErrNotExist) {
			if key, err = profile.MakeKey(file, role, profile.DefaultLabel(role, file), signingkey.Ed25519, p.Choose); err == nil && p.Made != nil {
				p.Made(file, key)
			}
		}
		if err != nil {
			return nil, nil, err
		}
		keys = append(keys, key)
	}
	e = &registryv1.Member{Name: &p.Name}
	return e, keys, errors.Join(PutKeys(e, keys...), SetFields(e, p.Set))
}

// Request is a request to join, signed by all of the city's keys.
type Request struct {
	act.Request
	// Root is the node's root.json, which nobody has confirmed yet. It is nil while the alliance is being founded.
	Root *root.Root
	// Keys are the applicant's, in the order of their files.
	Keys []*signingkey.Key

	registry, code string
	node           *client.Web
}

// Number returns what the officer reads to the secretariat.
func (r *Request) Number() act.Number {
	var id root.Hash
	if r.Root != nil {
		id = r.Root.ID
	}
	return r.Request.Number(id)
}

// Sign has the city's node complete and sign the request, and then signs it with the applicant's keys.
func (p *Applicant) Sign(ctx context.Context, u *profile.Profile, invitation Invitation) (*Request, error) {
	const hint = invitationHint
	node, err := u.Nodes.Web(invitation.URL)
	if err != nil {
		return nil, office.Misuse.Of(err, hint)
	}
	r := &Request{node: node, code: invitation.Code}
	if r.Root, err = client.GetRoot(ctx, node, 0); err == nil {
		err = r.Root.Verify()
	}
	if err != nil && !client.IsNotFound(err) {
		return nil, office.Outage.Of(err, hint)
	}
	wish, keys, err := p.Wish(u)
	if err != nil {
		return nil, err
	}
	r.Act, r.registry, err = client.Apply(ctx, node, invitation.Code, wish)
	if err == nil && wish.Kind == nil && p.Host == "" && r.registry == invitation.URL+"/registry" {
		// The keeper of the registry is the secretariat. The officer has to ask for that, because
		// released programs refuse a request whose kind the node has chosen.
		wish.Kind = SecretariatKind.Enum()
		r.Act, _, err = client.Apply(ctx, node, invitation.Code, wish)
	}
	if err != nil {
		return nil, explainRefusal(ctx, node, invitation.Code, err)
	}
	// The officer's keys sign this, so the node must not make it another act, or add keys of its own as officers.
	got := r.Member.Entry
	want := proto.CloneOf(got)
	want.Publishers, want.RecoveryKey, want.Region = nil, nil, nil
	want.Http, want.Operator, want.Kind = &invitation.URL, new(cmp.Or(p.Host, got.GetId())), registryv1.MemberKind_MEMBER_KIND_CITY.Enum()
	if proto.Merge(want, wish); r.Kind() != act.Admit || r.Message.Reason != nil || !proto.Equal(got, want) || !namesItsLog(r.Act, invitation.URL) {
		return nil, office.Refusal.Of(errors.New("the node has changed your request"), "nothing was signed; tell the node's operator")
	}
	if _, err := io.ReadFull(u.Rand, r.Salt[:]); err != nil {
		return nil, err
	}
	r.Keys = keys
	r.Act, err = r.Countersign(Signers(keys)...)
	return r, err
}

// namesItsLog reports whether a request names a log at the invitation's address, and its checkpoint holds nothing else. No
// signer reads either.
func namesItsLog(request *act.Act, address string) bool {
	m, note := request.Member, request.Message.GetCheckpoint()
	_, place, _ := strings.Cut(address, "://")
	bare, err := checkpoint.OnlyBy(note, m.Log[:]...)
	empty := fmt.Sprintf("%s\n0\n%s\n\n", m.Origin(), proof.EmptyRoot())
	isItsOwn := path.Dir(m.Origin()) == place || path.Base(place) == m.ID() && path.Base(path.Dir(m.Origin())) == m.ID() // Its pilot has moved.
	return isItsOwn && err == nil && bytes.Equal(bare, note) && bytes.HasPrefix(note, []byte(empty))
}

// Send leaves the request at the secretariat's node. A pilot admits the city at once.
func (r *Request) Send(ctx context.Context, u *profile.Profile) error {
	if !r.Root.IsPilot() {
		return putRequest(ctx, u, r.registry, r.Number(), &r.Request)
	}
	done, err := client.Admit(ctx, r.node, r.code, r.Act)
	if err != nil {
		return explainRefusal(ctx, r.node, r.code, err)
	}
	_, _ = u.AwaitRegistry(ctx, r.Root, done.Index+1) // The city is a member even if the witness is slow.
	return nil
}
