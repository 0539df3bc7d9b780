package membership

import (
	"crypto"
	"errors"
	"fmt"
	"strings"
	"time"

	registryv1 "github.com/cityproof/cityproof/api/cityproof/registry/v1"
	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/office/profile"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// SecretariatKind is the kind of the member that holds the others to account.
const SecretariatKind = registryv1.MemberKind_MEMBER_KIND_SECRETARIAT

// LogVKey returns the verifier key of one of a log's keys.
func LogVKey(origin string, k *signingkey.Key) (*string, error) { return vkeyOf(origin, logType(k), k) }

// vkeyOf returns the verifier key of k.
func vkeyOf(name string, typ checkpoint.KeyType, k *signingkey.Key) (*string, error) {
	v, err := checkpoint.NewVKey(name, typ, k.Public())
	if err != nil {
		return nil, err
	}
	text := checkpoint.FormatVKey(v)
	return &text, nil
}

// logType is the type of a log's key.
func logType(k *signingkey.Key) checkpoint.KeyType {
	if k.Algorithm == signingkey.Ed25519 {
		return checkpoint.TypeEd25519
	}
	return checkpoint.TypeMLDSA44
}

// PutKeys puts keys into a city's entry. An officer's key is added. Any other key replaces the one with the same
// role.
func PutKeys(e *registryv1.Member, keys ...*signingkey.Key) (err error) {
	host := act.Host(e.GetOrigin())
	for _, k := range keys {
		switch k.Role {
		case signingkey.Log:
			var vkey *string
			if vkey, err = LogVKey(e.GetOrigin(), k); err == nil {
				e.LogVkeys[map[signingkey.Algorithm]int{signingkey.MLDSA44: 1}[k.Algorithm]] = *vkey
			}
		case signingkey.Witness:
			e.WitnessVkey, err = vkeyOf(host+"/witness", checkpoint.TypeEd25519Cosignature, k)
		case signingkey.Mirror:
			e.MirrorVkey, err = vkeyOf(host+"/mirror", checkpoint.TypeEd25519Cosignature, k)
		case signingkey.Node:
			e.NodeKey = k.Public()
		case signingkey.TLS:
			e.TlsKey = k.Public()
		case signingkey.Recovery:
			e.RecoveryKey = k.Public()
		case signingkey.Publisher:
			e.Publishers = append(e.Publishers, &registryv1.PublisherKey{Key: k.Public(), Label: new(LabelIn(e, k))})
		default:
			err = office.Misuse.Of(fmt.Errorf("%s is a %s key, which belongs in root.json and not in a city's entry", k.Label, k.Role),
				"cityproof alliance next-root changes the root keys and the secretariat's")
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// LabelIn returns the label that an officer's key gets when it is added to an entry.
func LabelIn(e *registryv1.Member, key *signingkey.Key) string {
	if key.Label != profile.FirstOfficer {
		return key.Label
	}
	return freeLabel(e, "officer-", 1)
}

// Possession returns the proof that the city holds keys: the signers for the act and, if keys include the log's, a
// signed checkpoint. That checkpoint is for size 0, so it cannot contradict any other.
func Possession(origin string, keys []*signingkey.Key, now time.Time) (signers []crypto.Signer, note []byte, err error) {
	var log []*checkpoint.Signer
	for _, k := range keys {
		if k.Algorithm == signingkey.Ed25519 {
			signers = append(signers, k.Signer())
		}
		if k.Role == signingkey.Log {
			s, err := checkpoint.NewSigner(origin, logType(k), k.Signer())
			if err != nil {
				return nil, nil, err
			}
			log = append(log, s)
		}
	}
	if len(log) == 1 {
		return nil, nil, errors.New("a log has two keys, which are changed together: the Ed25519 key and the ML-DSA-44 key")
	}
	if len(log) > 0 {
		note, err = checkpoint.Sign(checkpoint.Checkpoint{Origin: origin, Root: proof.EmptyRoot()}, now, log...)
	}
	return signers, note, err
}

// Signers returns the signers of keys.
func Signers(keys []*signingkey.Key) (out []crypto.Signer) {
	for _, k := range keys {
		out = append(out, k.Signer())
	}
	return out
}

// SetFields changes fields of an entry, as in "address=https://log.kanaalstad.example".
func SetFields(e *registryv1.Member, fields []string) error {
	for _, f := range fields {
		name, value, _ := strings.Cut(f, "=")
		into := map[string]**string{"name": &e.Name, "region": &e.Region, "operator": &e.Operator, "address": &e.Http, "grpc": &e.Grpc}[name]
		kind, known := registryv1.MemberKind_value["MEMBER_KIND_"+strings.ToUpper(value)]
		switch {
		case into != nil && value != "":
			*into = &value
		case name == "kind" && known:
			e.Kind = registryv1.MemberKind(kind).Enum()
		default:
			return office.Misuse.Of(fmt.Errorf("--set %s has an unknown field or value", f), "set name, region, operator, address or grpc, as in --set address=https://log.kanaalstad.example; of a new member also kind: city, region or secretariat")
		}
	}
	return nil
}

// PartyOf returns a member as root.json names a witness.
func PartyOf(m *act.Member) root.Party {
	e := m.Entry
	return root.Party{Member: e.GetId(), Operator: e.GetOperator(), Name: e.GetName(), Witness: e.GetWitnessVkey(), Mirror: e.GetMirrorVkey(), URL: e.GetHttp()}
}

// NewLogKeys generates the two keys of a log.
func NewLogKeys() ([]*signingkey.Key, error) {
	ed, unmade := signingkey.Generate(signingkey.Log, "log", signingkey.Ed25519)
	pq, err := signingkey.Generate(signingkey.Log, "log", signingkey.MLDSA44)
	return []*signingkey.Key{ed, pq}, errors.Join(unmade, err)
}
