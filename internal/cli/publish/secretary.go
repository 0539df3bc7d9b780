package publish

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"os"

	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/desk/secretariat"
	"github.com/cityproof/cityproof/internal/ledger/durable"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/office/membership"
)

// secretary implements secretariat.Secretary. Her key for admissions lies in the user's settings, beside
// the one with which she publishes.
type secretary struct{ *access }

func (s secretary) file() string { return s.a.Profile().ConfigFile("secretariat.key") }

// HasKey implements secretariat.Secretary.
func (s secretary) HasKey() bool {
	_, err := os.Lstat(s.file())
	return err == nil
}

// Unlock implements secretariat.Secretary.
func (s secretary) Unlock(passphrase string) (*signingkey.Key, error) {
	return signingkey.ReadFile(s.file(), func(string) (string, error) {
		if passphrase == "" {
			return "", signingkey.ErrPassphrase
		}
		return passphrase, nil
	})
}

// Keep implements secretariat.Secretary.
func (s secretary) Keep(content []byte) error {
	if err := os.MkdirAll(s.a.Profile().ConfigFile(""), 0o700); err != nil {
		return err
	}
	earlier, err := app.ReadLimited(s.file(), maxSetting)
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
func (s secretary) Find(ctx context.Context, n act.Number) (*secretariat.Admission, error) {
	r, err := membership.FindAdmission(ctx, s.a.Profile(), s.p.Root, n)
	if err != nil {
		return nil, err
	}
	found := &secretariat.Admission{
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
		Sign:    func(ctx context.Context, key *signingkey.Key) (bool, error) { return r.Sign(ctx, s.a.Profile(), key) },
	}
	return found, nil
}
