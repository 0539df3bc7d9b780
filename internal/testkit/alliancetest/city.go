package alliancetest

import (
	"cmp"
	"crypto"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	registryv1 "github.com/cityproof/cityproof/api/cityproof/registry/v1"
	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// City is a member with all its private keys.
type City struct {
	ID, Origin string
	Entry      *registryv1.Member

	names map[string]string // of keys, by role, that are not "<id> <role>": Renew
}

// name is what the key of a role is called.
func (c *City) name(role string) string {
	if n, ok := c.names[role]; ok {
		return n
	}
	return c.ID + " " + role
}

// Renew is the city with other keys for some of the roles "log", "witness", "mirror", "node", "recovery" and "tls", as the
// names of these keys say, and with the log at another origin if that is not empty. The city itself stays as it is.
func (c *City) Renew(t testing.TB, origin string, names map[string]string) *City {
	t.Helper()
	n := &City{ID: c.ID, Origin: cmp.Or(origin, c.Origin), Entry: proto.CloneOf(c.Entry), names: maps.Clone(c.names)}
	if n.names == nil {
		n.names = map[string]string{}
	}
	maps.Copy(n.names, names)
	n.Entry.Origin = &n.Origin
	n.setKeys(t)
	return n
}

// setKeys writes the public side of all keys but the publishers' into the entry.
func (c *City) setKeys(t testing.TB) {
	c.Entry.LogVkeys = []string{checkpoint.FormatVKey(c.logEd(t).Key()), checkpoint.FormatVKey(c.logPQ(t).Key())}
	c.Entry.WitnessVkey = proto.String(checkpoint.FormatVKey(c.Witness(t).Key()))
	c.Entry.MirrorVkey = proto.String(checkpoint.FormatVKey(c.Mirror(t).Key()))
	c.Entry.NodeKey, c.Entry.RecoveryKey, c.Entry.TlsKey = Public(c.name("node")), Public(c.name("recovery")), Public(c.name("tls"))
}

// NewCity makes a city: keys are named after the id, and the log lies at <name>.example/log.
func NewCity(t testing.TB, id string) *City {
	t.Helper()
	_, name, _ := strings.Cut(id, "-")
	host := name + ".example"
	c := &City{ID: id, Origin: host + "/log"}
	c.Entry = &registryv1.Member{
		Id: &c.ID, Name: proto.String("City of " + name), Kind: registryv1.MemberKind_MEMBER_KIND_CITY.Enum(),
		Country: proto.String(strings.ToUpper(id[:2])), Operator: &c.ID, Origin: &c.Origin,
		Publishers: []*registryv1.PublisherKey{c.Publisher("officer-1"), c.Publisher("officer-2")},
		Http:       proto.String("https://" + host), Grpc: proto.String(host + ":9090"),
	}
	c.setKeys(t)
	return c
}

// Publisher returns an officer's public key as an entry has it. The private key is named "<id> <label>".
func (c *City) Publisher(label string) *registryv1.PublisherKey {
	return &registryv1.PublisherKey{Key: Public(c.ID + " " + label), Label: &label}
}

func signer(t testing.TB, name string, typ checkpoint.KeyType, key crypto.Signer) *checkpoint.Signer {
	t.Helper()
	s, err := checkpoint.NewSigner(name, typ, key)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func (c *City) logEd(t testing.TB) *checkpoint.Signer {
	return signer(t, c.Origin, checkpoint.TypeEd25519, Key(c.name("log")))
}

func (c *City) logPQ(t testing.TB) *checkpoint.Signer {
	return signer(t, c.Origin, checkpoint.TypeMLDSA44, pqKey(t, c.name("log")))
}

// Log signs as the city's log: Ed25519, then ML-DSA-44.
func (c *City) Log(t testing.TB) []*checkpoint.Signer {
	return []*checkpoint.Signer{c.logEd(t), c.logPQ(t)}
}

// Witness signs as the city's witness.
func (c *City) Witness(t testing.TB) *checkpoint.Signer {
	return signer(t, act.Host(c.Origin)+"/witness", checkpoint.TypeEd25519Cosignature, Key(c.name("witness")))
}

// Mirror signs as the city's mirror.
func (c *City) Mirror(t testing.TB) *checkpoint.Signer {
	return signer(t, act.Host(c.Origin)+"/mirror", checkpoint.TypeEd25519Cosignature, Key(c.name("mirror")))
}

// Note is a checkpoint of the city's log by both its keys, cosigned by the witnesses of others.
func (c *City) Note(t testing.TB, size uint64, root proof.Hash, now time.Time, witnesses ...*City) []byte {
	t.Helper()
	var by []Cosignature
	for _, w := range witnesses {
		by = append(by, Cosignature{w, now.Unix()})
	}
	return c.signed(t, size, root, now, by, c.logEd(t), c.logPQ(t))
}

// Keys returns the private keys that sign an envelope for the city, by their names: "log", "officer-1".
func (c *City) Keys(names ...string) []crypto.Signer {
	var keys []crypto.Signer
	for _, n := range names {
		keys = append(keys, Key(c.name(n)))
	}
	return keys
}

// AllKeys returns every key that must sign when the city is admitted.
func (c *City) AllKeys() []crypto.Signer {
	names := []string{"log", "witness", "mirror", "node", "recovery", "tls"}
	for _, p := range c.Entry.GetPublishers() {
		names = append(names, p.GetLabel())
	}
	return c.Keys(names...)
}

// Act makes an act about the city with its entry as it is now, signed by these keys. Of a city that the roster does not know it is
// the first one.
func (c *City) Act(t testing.TB, r *roster.Roster, kind act.Kind, signers ...crypto.Signer) *act.Act {
	t.Helper()
	return c.ActWith(t, r, kind, func(*registryv1.Act) {}, signers...)
}

// ActWith is Act, changed before it is signed.
func (c *City) ActWith(t testing.TB, r *roster.Roster, kind act.Kind, edit func(*registryv1.Act), signers ...crypto.Signer) *act.Act {
	t.Helper()
	m := &registryv1.Act{
		Alliance: proto.String(RegistryOrigin), DeclaredAt: proto.String("2026-11-24T04:00:00Z"), Kind: kind.Enum(), Member: c.Entry,
	}
	known := r.Member(c.ID)
	if known != nil {
		m.Previous = known.LastAct[:]
	}
	if known == nil || !slices.Equal(known.Entry.GetLogVkeys(), c.Entry.GetLogVkeys()) {
		m.Checkpoint = c.Note(t, 0, proof.EmptyRoot(), FoundedAt)
	}
	edit(m)
	a, err := act.Sign(m, signers...)
	if err != nil {
		t.Fatal(err)
	}
	return a
}

// Edit is the city with another entry. The city itself stays as it is.
func (c *City) Edit(edit func(*registryv1.Member)) *City {
	n := *c
	n.Entry = proto.CloneOf(c.Entry)
	edit(n.Entry)
	return &n
}
