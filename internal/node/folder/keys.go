package folder

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/ground/durable"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// Passphrase answers for all key files of a member.
func Passphrase(keys config.Keys) signingkey.Passphrase {
	if keys.PassphraseFile == "" {
		return nil
	}
	return signingkey.PassphraseFile(keys.PassphraseFile)
}

// LogKeys reads the two keys that sign the log's heads.
func LogKeys(keys config.Keys) (ed, pq *signingkey.Key, err error) {
	ask := Passphrase(keys)
	if ed, err = signingkey.ReadFile(keys.LogEd25519, ask); err == nil {
		pq, err = signingkey.ReadFile(keys.LogMLDSA44, ask)
	}
	if errors.Is(err, fs.ErrNotExist) {
		err = fmt.Errorf("%w: put the log's key back from the node's backup; without one, see cityproof-node help runbook#when-something-is-lost", err)
	}
	return ed, pq, err
}

// NextLogKeys reads the keys that will take the place of the log's; nil where there are none.
func NextLogKeys(keys config.Keys) (ed, pq *signingkey.Key, err error) {
	if keys.NextLogEd25519 == "" && keys.NextLogMLDSA44 == "" {
		return nil, nil, nil
	}
	if ed, err = signingkey.ReadFile(keys.NextLogEd25519, Passphrase(keys)); err == nil {
		pq, err = signingkey.ReadFile(keys.NextLogMLDSA44, Passphrase(keys))
	}
	if err != nil {
		return nil, nil, fmt.Errorf("the log's next keys: %w", err)
	}
	return ed, pq, nil
}

// VKeys derives the log's current vkeys from its key files, and the next ones if there are any.
func VKeys(m config.Member) ([][]string, error) {
	origin, err := m.Origin()
	if err != nil {
		return nil, err
	}
	ed, pq, err := LogKeys(m.Keys)
	if err != nil {
		return nil, err
	}
	now, err := logVKeys(origin, ed, pq)
	if err != nil {
		return nil, err
	}
	if ed, pq, err = NextLogKeys(m.Keys); err != nil || ed == nil {
		return [][]string{now}, err
	}
	next, err := logVKeys(origin, ed, pq)
	return [][]string{now, next}, err
}

func logVKeys(origin string, ed, pq *signingkey.Key) (vkeys []string, err error) {
	for _, k := range []struct {
		key *signingkey.Key
		typ checkpoint.KeyType
	}{{ed, checkpoint.TypeEd25519}, {pq, checkpoint.TypeMLDSA44}} {
		vkey, err := checkpoint.NewVKey(origin, k.typ, k.key.Public())
		if err != nil {
			return nil, err
		}
		vkeys = append(vkeys, checkpoint.FormatVKey(vkey))
	}
	return vkeys, nil
}

// Cosigner reads the member's witness or mirror key, and names it after the log's host.
func Cosigner(m config.Member, role signingkey.Role, file string) (*checkpoint.Signer, error) {
	key, err := signingkey.ReadFile(file, Passphrase(m.Keys))
	if err != nil {
		return nil, fmt.Errorf("the %s key: %w", role, err)
	}
	if key.Role != role {
		return nil, fmt.Errorf("the %s key %s was made as a %s key", role, file, key.Role)
	}
	origin, err := m.Origin()
	if err != nil {
		return nil, err
	}
	return checkpoint.NewSigner(act.Host(origin)+"/"+string(role), checkpoint.TypeEd25519Cosignature, key.Signer())
}

// OutsideKeys cosign logs outside the alliance. Both have one name, because they are one witness.
type OutsideKeys struct {
	Ed25519, MLDSA44 *checkpoint.Signer
}

// OutsideSigners derives the keys that cosign logs outside the alliance. Neither may be the key in
// root.json: these logs pass none of the alliance's checks, and a cosignature would count there as
// soon as their origin became a member's.
func OutsideSigners(m config.Member) (OutsideKeys, error) {
	key, err := signingkey.ReadFile(m.Keys.Witness, Passphrase(m.Keys))
	if err != nil {
		return OutsideKeys{}, fmt.Errorf("the witness key: %w", err)
	}
	classical, edErr := key.Derive("outside")
	quantum, pqErr := key.DeriveMLDSA44("outside")
	if err := errors.Join(edErr, pqErr); err != nil {
		return OutsideKeys{}, fmt.Errorf("the witness key: %w", err)
	}
	origin, err := m.Origin()
	if err != nil {
		return OutsideKeys{}, err
	}
	name := act.Host(origin) + "/outside-witness"
	var keys OutsideKeys
	keys.Ed25519, edErr = checkpoint.NewSigner(name, checkpoint.TypeEd25519Cosignature, classical.Signer())
	keys.MLDSA44, pqErr = checkpoint.NewSigner(name, checkpoint.TypeMLDSA44, quantum)
	return keys, errors.Join(edErr, pqErr)
}

// WriteKey writes or replaces one of a member's key files, under the passphrase of the others.
func WriteKey(keys config.Keys, file string, key *signingkey.Key) error {
	if err := os.MkdirAll(filepath.Dir(file), 0o700); err != nil {
		return err
	}
	if keys.PassphraseFile == "" {
		return durable.WriteFile(file, key.Format(), 0o600)
	}
	passphrase, err := signingkey.ReadPassphrase(keys.PassphraseFile)
	if err != nil {
		return err
	}
	content, err := key.Encrypt(passphrase)
	if err != nil {
		return err
	}
	return durable.WriteFile(file, content, 0o600)
}
