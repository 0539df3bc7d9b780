package alliance

import (
	"crypto"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"strings"

	registryv1 "github.com/cityproof/cityproof/api/cityproof/registry/v1"
	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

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

// putKeys puts keys into a city's entry. An officer's key is added. Any other key replaces the one with the same
// role.
func putKeys(e *registryv1.Member, keys ...*signingkey.Key) (err error) {
	host := act.Host(e.GetOrigin())
	for _, k := range keys {
		switch k.Role {
		case signingkey.Log:
			var vkey *string
			if vkey, err = vkeyOf(e.GetOrigin(), logType(k), k); err == nil {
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
			e.Publishers = append(e.Publishers, &registryv1.PublisherKey{Key: k.Public(), Label: &k.Label})
		default:
			err = app.Usage(fmt.Errorf("%s is a %s key, which does not belong in a city's entry", k.Label, k.Role), "root keys and the secretariat's stand in root.json: cityproof alliance next-root")
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// possession returns the proof that the city holds keys: the signers for the act and, if keys include the log's, a
// signed checkpoint. That checkpoint is for size 0, so it cannot contradict any other.
func possession(a *app.App, origin string, keys []*signingkey.Key) (signers []crypto.Signer, note []byte, err error) {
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
		return nil, nil, app.Usage(errors.New("a log has two keys, which are changed together"), "name both files: the Ed25519 key and the ML-DSA-44 key")
	}
	if len(log) > 0 {
		note, err = checkpoint.Sign(checkpoint.Checkpoint{Origin: origin, Root: proof.EmptyRoot()}, a.Now(), log...)
	}
	return signers, note, err
}

// setFields changes fields of an entry, as in "address=https://log.kanaalstad.example".
func setFields(e *registryv1.Member, fields []string) error {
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
			return app.Usage(fmt.Errorf("--set %s has an unknown field or value", f), "set name, region, operator, address or grpc, as in --set address=https://log.kanaalstad.example; of a new member also kind: city, region or secretariat")
		}
	}
	return nil
}

// readOrMakeKey reads a key file, or creates it if it does not exist.
func readOrMakeKey(a *app.App, file string, role signingkey.Role, choose func() (string, error), passphraseFile string) (*signingkey.Key, error) {
	if _, err := os.Lstat(file); !errors.Is(err, fs.ErrNotExist) {
		return a.ReadKey(file, passphraseFile)
	}
	return a.MakeKey(file, role, app.LabelFrom(file), signingkey.Ed25519, choose)
}
