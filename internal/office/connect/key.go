package connect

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
	"strings"

	registryv1 "github.com/cityproof/cityproof/api/cityproof/registry/v1"
	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/ground/durable"
	"github.com/cityproof/cityproof/internal/ground/userfile"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/office/membership"
)

// Errors of Officer.Locked that the officer can mend on the page of her key.
var (
	ErrNoKey       = errors.New("you have no key yet")
	ErrNotAccepted = errors.New("your key is not among the keys that your city's node takes")
)

// Key is the state of the officer's key.
type Key struct {
	// Version tells one key file from another. It is empty if there is none.
	Version    string
	Locked     bool
	Public     ed25519.PublicKey // nil if only the passphrase would tell
	Number     act.Number        // of the last request, if any
	InAlliance bool
}

// KeyChange is a colleague's request to add or retire officers' keys.
type KeyChange struct {
	Number        act.Number
	Adds, Retires []string // labels
	Reason        string
	Spare         bool // it replaces the recovery key
	Signed        bool // by this officer
	// Approve signs it, and reports whether that was the last signature that it needed.
	Approve func(context.Context, ...*signingkey.Key) (entered bool, err error)
	// SignCardsAnew has the officer's own key take over the cards of the keys that it retires.
	SignCardsAnew func(ctx context.Context, own *signingkey.Key) error
}

// CardsOfRetiredKey tells whoever retires a key what follows for the cards that it has signed.
const CardsOfRetiredKey = "what a retired key has kept private in a table stays private. But where it has signed a table's card last, " +
	"nothing more of that table is published until an officer imports it at the desk or in a terminal, and confirms the card. Until then a script exits with 2."

// Serves reports whether it adds a key that a server keeps.
func (c *KeyChange) Serves() bool {
	return slices.ContainsFunc(c.Adds, func(label string) bool { return strings.HasPrefix(label, act.ServedLabel) })
}

// OpenKey reads the officer's key from a file or, if file is empty, from the user's settings.
func (s *Session) OpenKey(file string, ask signingkey.Passphrase) (*signingkey.Key, error) {
	file = cmp.Or(file, s.ConfigFile("publisher.key"))
	key, err := signingkey.ReadFile(file, ask)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, office.Misuse.Of(err, "give --key FILE, or make a key: in an alliance with cityproof key request, otherwise with cityproof keygen, and ask your node's operator to add it")
	}
	if err != nil {
		return nil, err
	}
	if key.Role != signingkey.Publisher {
		return nil, office.Misuse.Of(fmt.Errorf("%s is a %s key", file, key.Role), "declarations are signed with a publisher key")
	}
	return key, nil
}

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

func (o *Officer) keyFile() string { return cmp.Or(o.opts.Key, o.user.ConfigFile("publisher.key")) }

// keyVersion returns the hash of the key's file, or "" if there is none.
func (o *Officer) keyVersion() string { return versionOf(o.keyFile()) }

func versionOf(file string) string {
	content, err := userfile.Read(file, maxSetting)
	if errors.Is(err, fs.ErrNotExist) {
		return ""
	}
	return fmt.Sprintf("%x", sha256.Sum256(content)) // Opening the key says why it can't be read.
}

func (o *Officer) noteKey(key *signingkey.Key, number act.Number) error {
	note, err := json.Marshal(keyNote{o.keyVersion(), key.Public(), number})
	if err != nil {
		return err
	}
	if err := o.user.SaveSetting(keyNoteName, note); err != nil {
		return err
	}
	return o.user.NoteSheet(o.keyFile())
}

// readKeyNote returns the zero value if there is no note that can be read.
func (s *Session) readKeyNote() keyNote {
	var note keyNote
	b, err := userfile.Read(s.ConfigFile(keyNoteName), maxSetting)
	if err != nil || json.Unmarshal(b, &note) != nil {
		return keyNote{}
	}
	return note
}

// Key implements start.Keyring.
func (o *Officer) Key() Key {
	k := Key{Version: o.keyVersion(), InAlliance: o.inAlliance()}
	k.Locked = o.opts.Passphrase == nil && signingkey.IsEncrypted(o.keyFile())
	if note := o.user.readKeyNote(); note.Public != nil && note.File == k.Version {
		k.Public, k.Number = note.Public, note.Number
	} else if key, err := o.readKey(""); err == nil {
		k.Public = key.Public()
	}
	return k
}

// Locked reports whether the key needs a passphrase. It returns ErrNoKey, an error if the
// key can't be read, or ErrNotAccepted if it is none of officers. nil stands for any key.
func (o *Officer) Locked(officers []ed25519.PublicKey) (bool, error) {
	k := o.Key()
	switch {
	case k.Version == "":
		return false, ErrNoKey
	case k.Public == nil && !k.Locked:
		_, err := o.readKey("")
		return false, err
	case k.Public != nil && officers != nil && !slices.ContainsFunc(officers, func(p ed25519.PublicKey) bool { return p.Equal(k.Public) }):
		return false, ErrNotAccepted
	}
	return k.Locked, nil
}

// readKey opens the key with a passphrase that she has typed, unless the options have one.
func (o *Officer) readKey(passphrase string) (*signingkey.Key, error) {
	if o.opts.Passphrase != nil {
		return o.user.OpenKey(o.opts.Key, o.opts.Passphrase)
	}
	return o.user.OpenKey(o.opts.Key, typed(passphrase))
}

// typed answers with a passphrase from a form. An empty one is wrong at once.
func typed(passphrase string) signingkey.Passphrase {
	return func(string) (string, error) {
		if passphrase == "" {
			return "", signingkey.ErrPassphrase
		}
		return passphrase, nil
	}
}

func (o *Officer) openKey(passphrase string) (key *signingkey.Key, err error) {
	err = o.withKey(func() error { key, err = o.readKey(passphrase); return err })
	return key, err
}

// Unlock implements start.Keyring.
func (o *Officer) Unlock(passphrase string) (*signingkey.Key, error) {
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
func (o *Officer) Keep(key *signingkey.Key, passphrase string) error {
	var content []byte
	err := o.withKey(func() (err error) { content, err = key.Encrypt(passphrase); return err })
	if err != nil {
		return err
	}
	if err := os.MkdirAll(o.user.ConfigFile(""), 0o700); err != nil {
		return err
	}
	file := o.keyFile()
	earlier, err := userfile.Read(file, maxSetting)
	if err == nil && (o.opts.Operator == nil || !bytes.Equal(o.Key().Public, key.Public())) { // On a server, she could not delete the copy with her old passphrase.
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
func (o *Officer) city(ctx context.Context) (string, error) {
	c, err := o.Dial(ctx)
	if err != nil {
		return "", err
	}
	defer c.Close()
	return c.Known().City, nil
}

// Request implements start.Keyring.
func (o *Officer) Request(ctx context.Context, key *signingkey.Key) error {
	city, err := o.city(ctx)
	if err != nil {
		return err
	}
	number, err := membership.RequestKey(ctx, o.user.Profile, o.opts.Root, city, key, o.opts.Operator != nil)
	if err != nil {
		return err
	}
	return o.noteKey(key, number)
}

// Find implements start.Keyring.
func (o *Officer) Find(ctx context.Context, n act.Number) (*KeyChange, error) {
	city, err := o.city(ctx)
	if err != nil {
		return nil, err
	}
	c, err := membership.FindKeyChange(ctx, o.user.Profile, o.opts.Root, city, n)
	if err != nil {
		return nil, err
	}
	approve := func(ctx context.Context, keys ...*signingkey.Key) (bool, error) {
		return c.Approve(ctx, o.user.Profile, keys...)
	}
	signCards := func(ctx context.Context, own *signingkey.Key) error { return o.signCardsAnew(ctx, own, c.RetiredKeys) }
	return &KeyChange{Number: n, Adds: c.Adds, Retires: c.Retires, Reason: c.Reason, Spare: c.Spare, Signed: c.SignedBy(o.Key().Public), Approve: approve, SignCardsAnew: signCards}, nil
}

func (o *Officer) signCardsAnew(ctx context.Context, own *signingkey.Key, retired []ed25519.PublicKey) error {
	if slices.ContainsFunc(retired, func(k ed25519.PublicKey) bool { return k.Equal(own.Signer().Public()) }) {
		return office.Misuse.Of(errors.New("your own key is among those that are retired"), "the colleague who approves this can sign the cards")
	}

	node, err := o.Dial(ctx)
	if err != nil {
		return err
	}
	defer node.Close()
	return o.user.Office(node, own, o.opts.Options, o.ws).SignCardsAnew(ctx, retired, func([]string) (bool, error) { return true, nil })
}

// Entry implements start.Keyring.
func (o *Officer) Entry(ctx context.Context, city string) (*registryv1.Member, error) {
	if !o.inAlliance() {
		return nil, nil
	}
	_, m, err := membership.FindMember(ctx, o.user.Profile, o.opts.Root, city)
	if err != nil {
		return nil, err
	}
	return m.Entry, nil
}

// Retire implements start.Keyring.
func (o *Officer) Retire(ctx context.Context, city string, ids []string, keys ...*signingkey.Key) (act.Number, error) {
	return membership.RequestRetirement(ctx, o.user.Profile, o.opts.Root, city, ids, keys...)
}
