package node

import (
	"bytes"
	"crypto/ed25519"
	"encoding/base64"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"slices"

	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// Check validates the key files, trust files and certificates that a start needs. It takes no locks.
func Check(cfg *config.Config) error {
	var errs []error
	for _, m := range cfg.Members {
		err := checkMember(m)
		if err == nil {
			_, err = Policy(cfg, m)
		}
		if err != nil {
			errs = append(errs, fmt.Errorf("%s: %w", m.City, err))
		}
	}
	if !cfg.Store.IsSet() {
		errs = append(errs, checkEmbedded(cfg))
	}
	if _, err := newCertificates(cfg.TLS, slog.New(slog.DiscardHandler)); err != nil {
		errs = append(errs, err)
	}
	return errors.Join(errs...)
}

func checkMember(m config.Member) error {
	vkeys, err := memberVKeys(m)
	if err != nil || m.Registry {
		return err
	}
	origin, err := m.Origin()
	if err != nil {
		return err
	}
	if _, err = openTrust(m.Trust, origin, vkeys...); err != nil || m.Root == "" {
		return err
	}
	if _, err = readRoot(m.Root); m.Join != "" && errors.Is(err, fs.ErrNotExist) {
		err = nil // The node waits for it.
	}
	errs := []error{err}
	for _, k := range []struct {
		role signingkey.Role
		file string
	}{{signingkey.Witness, m.Keys.Witness}, {signingkey.Mirror, m.Keys.Mirror}, {signingkey.Node, m.Keys.Node}, {signingkey.TLS, m.Keys.TLS}} {
		key, err := signingkey.ReadFile(k.file, passphrase(m.Keys))
		if err == nil && key.Role != k.role {
			err = fmt.Errorf("%s was made as a %s key", k.file, key.Role)
		}
		if err != nil {
			errs = append(errs, fmt.Errorf("the %s key: %w", k.role, err))
		}
	}
	return errors.Join(errs...)
}

// memberVKeys derives the log's current vkeys from its key files, and the next ones if there are any.
func memberVKeys(m config.Member) ([][]string, error) {
	origin, err := m.Origin()
	if err != nil {
		return nil, err
	}
	ed, pq, err := readLogKeys(m.Keys)
	if err != nil {
		return nil, err
	}
	now, err := logVKeys(origin, ed, pq)
	if err != nil {
		return nil, err
	}
	if ed, pq, err = readNextLogKeys(m.Keys); err != nil || ed == nil {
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

// KeyInfo is what `cityproof-node keys` tells of one key.
type KeyInfo struct {
	File   string `json:"file"`
	VKey   string `json:"vkey"`
	For    string `json:"for"`
	IfLost string `json:"if_lost"`
}

func keyInfo(role signingkey.Role, file, vkey string) KeyInfo {
	use, ifLost := role.Purpose()
	return KeyInfo{file, vkey, use, ifLost}
}

// Keys lists the keys of a member, what each is for, and what to do when it is
// lost or stolen.
func Keys(m config.Member) ([]KeyInfo, error) {
	all, err := memberVKeys(m)
	if err != nil {
		return nil, err
	}
	keys := []KeyInfo{keyInfo(signingkey.Log, m.Keys.LogEd25519, all[0][0]), keyInfo(signingkey.Log, m.Keys.LogMLDSA44, all[0][1])}
	witness, err := cosigner(m, signingkey.Witness, m.Keys.Witness)
	if errors.Is(err, fs.ErrNotExist) {
		return keys, nil // this city witnesses nobody
	}
	if err != nil {
		return nil, err
	}
	keys = append(keys, keyInfo(signingkey.Witness, m.Keys.Witness, checkpoint.FormatVKey(witness.Key())))
	outside, err := outsideSigner(m)
	if err != nil {
		return nil, err
	}
	keys = append(keys, KeyInfo{m.Keys.Witness + " (derived)", checkpoint.FormatVKey(outside.Key()),
		"cosigns logs outside the alliance.", "It changes with the witness key; tell those logs' operators then."})
	for _, file := range []string{m.Keys.Mirror, m.Keys.Node, m.Keys.TLS} {
		key, err := signingkey.ReadFile(file, passphrase(m.Keys))
		if errors.Is(err, fs.ErrNotExist) {
			continue
		}
		if err != nil {
			return nil, err
		}
		keys = append(keys, keyInfo(key.Role, file, base64.StdEncoding.EncodeToString(key.Public())))
	}
	return keys, nil
}

// lastSize is the size of the last signed checkpoint; 0 before the first.
func lastSize(note []byte) (uint64, error) {
	if note == nil {
		return 0, nil
	}
	c, err := checkpoint.Unverified(note)
	return c.Size, err
}

// AddPublisher lets a key publish from the log's present size on. A running node
// takes it up on SIGHUP.
func AddPublisher(m config.Member, key ed25519.PublicKey) (from uint64, err error) {
	if err = checkpoint.CheckEd25519Key(key); err != nil {
		return 0, err
	}
	t, err := readTrust(m.Trust)
	if err != nil {
		return 0, err
	}
	note, err := signingkey.ReadLastSigned(m.State)
	if err != nil {
		return 0, err
	}
	if from, err = lastSize(note); err != nil {
		return 0, err
	}
	for _, p := range t.Publishers {
		if bytes.Equal(p.Key, key) {
			return 0, fmt.Errorf("this key is in %s already; a key that was ended stays ended: make a new one", m.Trust)
		}
	}
	t.Publishers = append(t.Publishers, receipt.Publisher{Key: key, FromSize: from})
	return from, writeTrust(m.Trust, t)
}

// EndPublisher ends a key at the log's present size: what it signed before stays
// valid. The node must not run, or it could take one more declaration meanwhile,
// and that one would be judged false for ever.
func EndPublisher(m config.Member, key ed25519.PublicKey) (to uint64, err error) {
	state, err := signingkey.OpenState(m.State)
	if err != nil {
		if errors.Is(err, signingkey.ErrLocked) {
			err = fmt.Errorf("%w: stop the node first, end the key, start it again", err)
		}
		return 0, err
	}
	defer func() { err = errors.Join(err, state.Close()) }()
	if to, err = lastSize(state.Last()); err != nil {
		return 0, err
	}
	t, err := readTrust(m.Trust)
	if err != nil {
		return 0, err
	}
	for i := range t.Publishers {
		if p := &t.Publishers[i]; bytes.Equal(p.Key, key) && p.ToSize == nil {
			p.ToSize = &to
			return to, writeTrust(m.Trust, t)
		}
	}
	if m.Root == "" || slices.ContainsFunc(t.Publishers, func(p receipt.Publisher) bool { return bytes.Equal(p.Key, key) }) {
		return 0, fmt.Errorf("%s lists no such key that may still publish", m.Trust)
	}
	// Only the registry lists this key. Record its end here, so that the door refuses it before the registry does.
	t.Publishers = append(t.Publishers, receipt.Publisher{Key: key, ToSize: &to})
	return to, writeTrust(m.Trust, t)
}
