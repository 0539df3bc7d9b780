package joining

import (
	"crypto"
	"errors"
	"fmt"
	"time"

	registryv1 "github.com/cityproof/cityproof/api/cityproof/registry/v1"
	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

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
			e.Publishers = append(e.Publishers, &registryv1.PublisherKey{Key: k.Public(), Label: &k.Label})
		default:
			err = fmt.Errorf("%s is a %s key, which belongs in root.json and not in a city's entry", k.Label, k.Role)
		}
		if err != nil {
			return err
		}
	}
	return nil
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
