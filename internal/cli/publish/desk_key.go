package publish

import (
	"bytes"
	"cmp"
	"context"
	"crypto/ed25519"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"slices"

	registryv1 "github.com/cityproof/cityproof/api/cityproof/registry/v1"
	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/desk"
	"github.com/cityproof/cityproof/internal/desk/start"
	"github.com/cityproof/cityproof/internal/ledger/durable"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/office/membership"
)

// keyNote is what the user's settings say about an encrypted key, so that the desk can tell without
// the passphrase whether the key is accepted. Nothing in it is secret.
type keyNote struct {
	File   string            `json:"file_sha256"` // The note does not count for any other file.
	Public ed25519.PublicKey `json:"public"`
	Number act.Number        `json:"request,omitempty"`
}

const (
	keyNoteName = "desk-key.json"
	// maxSetting bounds the bytes of a key file, or of one of the desk's files in the settings.
	maxSetting = 16 << 10
)

func (o *access) keyFile() string { return cmp.Or(o.p.file, o.a.Profile().ConfigFile("publisher.key")) }

// keyVersion returns the hash of the key's file, or "" if there is none.
func (o *access) keyVersion() string {
	content, err := app.ReadLimited(o.keyFile(), maxSetting)
	if errors.Is(err, fs.ErrNotExist) {
		return ""
	}
	return fmt.Sprintf("%x", sha256.Sum256(content)) // Opening the key says why it can't be read.
}

func (o *access) noteKey(key *signingkey.Key, number act.Number) error {
	note, err := json.Marshal(keyNote{o.keyVersion(), key.Public(), number})
	if err != nil {
		return err
	}
	return o.a.Profile().SaveSetting(keyNoteName, note)
}

// Key implements start.Keyring.
func (o *access) Key() start.Key {
	k := start.Key{Version: o.keyVersion(), InAlliance: o.inAlliance()}
	k.Locked = o.p.passphraseFile == "" && signingkey.IsEncrypted(o.keyFile())
	var note keyNote
	if b, err := app.ReadLimited(o.a.Profile().ConfigFile(keyNoteName), maxSetting); err == nil && json.Unmarshal(b, &note) == nil && note.File == k.Version {
		k.Public, k.Number = note.Public, note.Number
	} else if key, err := openKey(o.a, o.with("").keyFlags); err == nil {
		k.Public = key.Public()
	}
	return k
}

// Locked implements desk.Access.
func (o *access) Locked(officers []ed25519.PublicKey) (bool, error) {
	k := o.Key()
	switch {
	case k.Version == "":
		return false, desk.ErrNoKey
	case k.Public == nil && !k.Locked:
		_, err := openKey(o.a, o.with("").keyFlags)
		return false, err
	case k.Public != nil && officers != nil && !slices.ContainsFunc(officers, func(p ed25519.PublicKey) bool { return p.Equal(k.Public) }):
		return false, desk.ErrNotAccepted
	}
	return k.Locked, nil
}

func (o *access) openKey(passphrase string) (key *signingkey.Key, err error) {
	err = o.seat.WithKey(func() error { key, err = openKey(o.a, o.with(passphrase).keyFlags); return err })
	return key, err
}

// Unlock implements start.Keyring.
func (o *access) Unlock(passphrase string) (*signingkey.Key, error) {
	key, err := o.openKey(passphrase)
	if err == nil && o.Key().Public == nil {
		err = o.noteKey(key, "")
	}
	if err != nil {
		return nil, err
	}
	return key, nil
}

// Keep implements start.Keyring.
func (o *access) Keep(key *signingkey.Key, passphrase string) error {
	var content []byte
	err := o.seat.WithKey(func() (err error) { content, err = key.Encrypt(passphrase); return err })
	if err != nil {
		return err
	}
	if err := os.MkdirAll(o.a.Profile().ConfigFile(""), 0o700); err != nil {
		return err
	}
	file := o.keyFile()
	earlier, err := app.ReadLimited(file, maxSetting)
	if err == nil && (o.seat == nil || !bytes.Equal(o.Key().Public, key.Public())) { // On a server, she could not delete the copy with her old passphrase.
		// The name comes from the content, so no other key is ever overwritten.
		err = durable.WriteFile(fmt.Sprintf("%s.%.16s.old", file, o.keyVersion()), earlier, 0o600)
	}
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	if err := durable.WriteFile(file, content, 0o600); err != nil {
		return err
	}
	return o.noteKey(key, "")
}

// city returns the id of the officer's city, which a workspace need not name.
func (o *access) city(ctx context.Context) (string, error) {
	c, err := o.Dial(ctx)
	if err != nil {
		return "", err
	}
	defer c.Close()
	return c.Known().City, nil
}

// Request implements start.Keyring.
func (o *access) Request(ctx context.Context, key *signingkey.Key) error {
	city, err := o.city(ctx)
	if err != nil {
		return err
	}
	number, err := membership.RequestKey(ctx, o.a.Profile(), o.p.Root, city, key, o.seat != nil)
	if err != nil {
		return err
	}
	return o.noteKey(key, number)
}

// Find implements start.Keyring.
func (o *access) Find(ctx context.Context, n act.Number) (*start.KeyChange, error) {
	city, err := o.city(ctx)
	if err != nil {
		return nil, err
	}
	c, err := membership.FindKeyChange(ctx, o.a.Profile(), o.p.Root, city, n)
	if err != nil {
		return nil, err
	}
	approve := func(ctx context.Context, keys ...*signingkey.Key) (bool, error) {
		return c.Approve(ctx, o.a.Profile(), keys...)
	}
	return &start.KeyChange{Number: n, Adds: c.Adds, Retires: c.Retires, Reason: c.Reason, Spare: c.Spare, Signed: c.SignedBy(o.Key().Public), Approve: approve}, nil
}

// Entry implements start.Keyring.
func (o *access) Entry(ctx context.Context, city string) (*registryv1.Member, error) {
	if !o.inAlliance() {
		return nil, nil
	}
	_, m, err := membership.FindMember(ctx, o.a.Profile(), o.p.Root, city)
	if err != nil {
		return nil, err
	}
	return m.Entry, nil
}

// Retire implements start.Keyring.
func (o *access) Retire(ctx context.Context, city string, ids []string, keys ...*signingkey.Key) (act.Number, error) {
	return membership.RequestRetirement(ctx, o.a.Profile(), o.p.Root, city, ids, keys...)
}
