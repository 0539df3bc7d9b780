package joining

import (
	"cmp"
	"crypto"
	"crypto/ed25519"
	"crypto/sha256"
	"encoding/base32"
	"fmt"
	"slices"
	"strings"
	"time"

	"google.golang.org/protobuf/proto"

	registryv1 "github.com/cityproof/cityproof/api/cityproof/registry/v1"
	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/ground/textfile"
	"github.com/cityproof/cityproof/internal/ground/userfile"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/office/membership"
)

// Node is a city's node with the keys that belong in its entry.
type Node struct {
	City, Origin, URL, GRPC string
	Keys                    []*signingkey.Key
	// Host is the member that runs the node, or empty if the city does.
	Host string
	// Earlier are the logs that its log has gone on from outside this alliance.
	Earlier []receipt.Earlier
	// RootKey is the public root key that a partner's request carries, or nil.
	RootKey ed25519.PublicKey
}

// Open reads the keys of a city in a node's configuration with read.
func Open(cfg *config.Config, m config.Member, read func(file string) (*signingkey.Key, error)) (*Node, error) {
	origin, err := m.Origin()
	if err != nil {
		return nil, err
	}
	n := &Node{City: m.City, Origin: origin, URL: strings.TrimSuffix(m.URL, "/"), GRPC: cmp.Or(cfg.GRPC.Gossip, cfg.GRPC.Public), Host: m.HostedBy}
	for _, file := range []string{m.Keys.Node, m.Keys.LogEd25519, m.Keys.LogMLDSA44, m.Keys.Witness, m.Keys.Mirror, m.Keys.TLS} {
		key, err := read(file)
		if err != nil {
			return nil, err
		}
		n.Keys = append(n.Keys, key)
	}
	// The node says what is wrong with this file. Package folder would link its databases into the officers' program.
	b, _ := userfile.ReadText(m.Trust, receipt.MaxTrust)
	if t, err := receipt.ParseTrust(textfile.Lines(b)); err == nil {
		n.Earlier = t.Earlier
	}
	return n, nil
}

// After returns the node as the registry must learn it next, if it knows it by one of its earlier origins
// or not at all. Statements name their log, so such a city is admitted with its first origin, and then
// moves through the others. Those get keys that sign nothing else, and are thrown away.
func (n *Node) After(origin string) (*Node, error) {
	i := slices.IndexFunc(n.Earlier, func(e receipt.Earlier) bool { return e.Origin == origin }) + 1
	if i == len(n.Earlier) || i == 0 && origin != "" {
		return n, nil
	}
	then := *n
	keys, err := membership.NewLogKeys()
	then.Origin, then.Keys = n.Earlier[i].Origin, slices.Replace(slices.Clone(n.Keys), 1, 3, keys...)
	return &then, err
}

// Enter writes the node's log, addresses and keys into an entry.
func (n *Node) Enter(e *registryv1.Member) error {
	e.Origin, e.Http, e.Grpc, e.LogVkeys = &n.Origin, &n.URL, &n.GRPC, make([]string, 2)
	return membership.PutKeys(e, n.Keys...)
}

// Request returns the city's request to join an alliance, signed by the node's keys. wish holds the city's name and its people's
// keys. It may hold a kind, an operator, a region and other addresses. A hosted node always names its
// host as the operator.
func (n *Node) Request(alliance string, wish *registryv1.Member, now time.Time) (*act.Act, error) {
	if n.Host != "" && wish.Operator != nil && wish.GetOperator() != n.Host {
		return nil, fmt.Errorf("%s hosts this node, so the request can't name another operator", n.Host)
	}
	n, err := n.After("")
	if err != nil {
		return nil, err
	}
	e := proto.CloneOf(wish)
	if err := n.Enter(e); err != nil {
		return nil, err
	}
	e.Id, e.Country = &n.City, new(strings.ToUpper(n.City[:2]))
	e.Http, e.Grpc, e.Operator = cmp.Or(wish.Http, e.Http), cmp.Or(wish.Grpc, e.Grpc), cmp.Or(wish.Operator, new(cmp.Or(n.Host, n.City)))
	e.Kind = cmp.Or(wish.Kind, registryv1.MemberKind_MEMBER_KIND_CITY.Enum())
	signers, note, err := membership.Possession(n.Origin, n.Keys, now)
	if err != nil {
		return nil, err
	}
	what := act.New(act.Admit, alliance, e, now)
	what.Checkpoint = note
	if n.RootKey != nil {
		what.Reason = new(membership.RootKeyReason(n.RootKey))
	}
	return act.Sign(what, signers...)
}

// Invitation derives the node's invitation from its node key, so that nothing needs to be stored.
func (n *Node) Invitation() (membership.Invitation, error) { return n.invitation("") }

// invitation derives the invitation that was made at a time, as the file of invitations spells it.
func (n *Node) invitation(made string) (membership.Invitation, error) {
	signature, err := n.Keys[0].Signer().Sign(nil, []byte("cityproof invitation\n"+n.Origin+"\n"+made), crypto.Hash(0))
	sum := sha256.Sum256(signature)
	return membership.Invitation{URL: n.URL, Code: strings.ToLower(base32.StdEncoding.EncodeToString(sum[:])[:membership.CodeLength])}, err
}

// Registry reads the origin, the address and the keys of a registry, as root.json names them.
func Registry(m config.Member) (out root.Registry, err error) {
	if out.Origin, err = m.Origin(); err != nil {
		return out, err
	}
	out.URL, out.Operator = strings.TrimSuffix(m.URL, "/"), m.City
	for _, file := range []string{m.Keys.LogEd25519, m.Keys.LogMLDSA44} {
		key, err := signingkey.ReadFile(file, signingkey.PassphraseFile(m.Keys.PassphraseFile))
		if err != nil {
			return out, err
		}
		vkey, err := membership.LogVKey(out.Origin, key)
		if err != nil {
			return out, err
		}
		out.VKeys = append(out.VKeys, *vkey)
	}
	return out, nil
}
