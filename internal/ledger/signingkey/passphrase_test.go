package signingkey_test

import (
	"bytes"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"filippo.io/age"
	"filippo.io/age/armor"

	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/testkit/mailed"
)

// sealed encrypts a key as Encrypt does, but with so little work that a test can open many.
func sealed(t *testing.T, k *signingkey.Key, passphrase string) []byte {
	t.Helper()
	to, err := age.NewScryptRecipient(passphrase)
	if err != nil {
		t.Fatal(err)
	}
	to.SetWorkFactor(2)
	var b bytes.Buffer
	arm := armor.NewWriter(&b)
	w, err := age.Encrypt(arm, to)
	if err != nil {
		t.Fatal(err)
	}
	_, err = w.Write(k.Format())
	if err := errors.Join(err, w.Close(), arm.Close()); err != nil {
		t.Fatal(err)
	}
	return b.Bytes()
}

func TestMailedKeysAndPassphrasesOpen(t *testing.T) {
	const passphrase = " 上 a long sentence "
	k, dir := newKey(t, signingkey.Publisher, signingkey.Ed25519), t.TempDir()
	keyFile, passFile := filepath.Join(dir, "key"), filepath.Join(dir, "pass")
	open := func(key, pass []byte) error {
		if err := errors.Join(os.WriteFile(keyFile, key, 0o600), os.WriteFile(passFile, pass, 0o600)); err != nil {
			t.Fatal(err)
		}
		got, err := signingkey.ReadFile(keyFile, signingkey.PassphraseFile(passFile))
		if err == nil && !bytes.Equal(got.Public(), k.Public()) {
			return errors.New("another key")
		}
		return err
	}
	plain, encrypted := mailed.Forms(k.Format()), mailed.Forms(sealed(t, k, passphrase))
	for how, pass := range mailed.Forms([]byte(passphrase + "\na second line\n")) {
		if err := open(plain[how], nil); err != nil || signingkey.IsEncrypted(keyFile) {
			t.Errorf("%s: the plain key: %v", how, err)
		}
		if err := open(encrypted[how], pass); err != nil || !signingkey.IsEncrypted(keyFile) {
			t.Errorf("%s: the encrypted key: %v", how, err)
		}
		if got, err := signingkey.ReadPassphrase(passFile); got != passphrase {
			t.Errorf("%s: ReadPassphrase = %q, %v", how, got, err)
		}
		if err := open(sealed(t, k, strings.TrimSpace(passphrase)), pass); !errors.Is(err, signingkey.ErrPassphrase) {
			t.Errorf("%s: a key with another passphrase: %v, want ErrPassphrase", how, err)
		}
		literal, _, _ := strings.Cut(string(pass), "\n")
		if literal = strings.TrimSuffix(literal, "\r"); literal == "" {
			continue
		}
		if err := open(sealed(t, k, literal), pass); err != nil {
			t.Errorf("%s: a key that was encrypted with the literal bytes %q: %v", how, literal, err)
		}
	}
}
