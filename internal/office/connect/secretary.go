package connect

import (
	"context"
	"crypto/ed25519"
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"os"

	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/ground/durable"
	"github.com/cityproof/cityproof/internal/ground/userfile"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/office/membership"
)

// Admission is a city's request to join.
type Admission struct {
	Number       act.Number
	City         string // its id
	Name, Reason string
	Host         string // who runs the node, if the city does not
	Facts        []membership.Fact
	Fault        string // why the audit of its log would be false, in English
	Entered      bool   // the city is a member by this request
	// Keys are the secretariat's, of which Needed must sign. Signed has those that did.
	Keys, Signed []ed25519.PublicKey
	Needed       int
	// Sign adds a signature, and reports whether that was the last one that the request needed.
	Sign func(context.Context, *signingkey.Key) (entered bool, err error)
}

// Secretary implements secretariat.Secretary. Her key for admissions lies in the user's settings, beside
// the one with which she publishes.
type Secretary struct{ officer *Officer }

// Secretary returns the officer as the one who admits cities.
func (o *Officer) Secretary() Secretary { return Secretary{o} }

func (s Secretary) file() string { return s.officer.user.ConfigFile("secretariat.key") }

// HasKey implements secretariat.Secretary.
func (s Secretary) HasKey() bool {
	_, err := os.Lstat(s.file())
	return err == nil
}

// Unlock implements secretariat.Secretary.
func (s Secretary) Unlock(passphrase string) (*signingkey.Key, error) {
	return signingkey.ReadFile(s.file(), typed(passphrase))
}

// Keep implements secretariat.Secretary.
func (s Secretary) Keep(content []byte) error {
	if err := os.MkdirAll(s.officer.user.ConfigFile(""), 0o700); err != nil {
		return err
	}
	earlier, err := userfile.Read(s.file(), maxSetting)
	if err == nil {
		// The name comes from the content, so no other key is ever overwritten.
		err = durable.WriteFile(fmt.Sprintf("%s.%.8x.old", s.file(), sha256.Sum256(earlier)), earlier, 0o600)
	}
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return durable.WriteFile(s.file(), content, 0o600)
}

// Find implements secretariat.Secretary.
func (s Secretary) Find(ctx context.Context, n act.Number) (*Admission, error) {
	r, err := membership.FindAdmission(ctx, s.officer.user.Profile, s.officer.opts.Root, n)
	if err != nil {
		return nil, err
	}
	found := &Admission{
		Number:  n,
		Name:    r.Name,
		City:    r.City,
		Facts:   r.Facts,
		Host:    r.Host,
		Reason:  r.Reason,
		Fault:   r.Fault,
		Entered: r.Entered,
		Keys:    r.Keys,
		Signed:  r.Signed,
		Needed:  r.Needed,
		Sign: func(ctx context.Context, key *signingkey.Key) (bool, error) {
			return r.Sign(ctx, s.officer.user.Profile, key)
		},
	}
	return found, nil
}
