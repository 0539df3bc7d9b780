package signingkey

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"

	"filippo.io/age"
	"filippo.io/age/armor"

	"github.com/cityproof/cityproof/internal/ground/durable"
	"github.com/cityproof/cityproof/internal/ground/textfile"
	"github.com/cityproof/cityproof/internal/ground/userfile"
)

// maxKeyFile bounds what is read of a key file, in bytes.
const maxKeyFile = 16 << 10

// MinPassphrase is the minimum length of a new passphrase, in characters. Anybody who copies a key file can guess
// at it offline.
const MinPassphrase = 10

// ErrPassphrase says that a passphrase does not open the key file.
var ErrPassphrase = errors.New("the passphrase does not open this key file")

// PassphraseError is ErrPassphrase from ReadFile, with the file that has stayed closed.
type PassphraseError struct {
	File string
	Err  error
}

func (e *PassphraseError) Error() string { return e.Err.Error() }

// Unwrap returns the cause, which wraps ErrPassphrase.
func (e *PassphraseError) Unwrap() error { return e.Err }

// Encrypt writes the key file's text encrypted with a passphrase.
func (k *Key) Encrypt(passphrase string) ([]byte, error) {
	to, err := age.NewScryptRecipient(passphrase)
	if err != nil {
		return nil, fmt.Errorf("encrypting key: %w", err)
	}
	return k.encrypt(to)
}

func (k *Key) encrypt(to age.Recipient) ([]byte, error) {
	var buf bytes.Buffer
	arm := armor.NewWriter(&buf)
	w, err := age.Encrypt(arm, to)
	if err != nil {
		return nil, fmt.Errorf("encrypting key: %w", err)
	}
	if _, err := w.Write(k.Format()); err != nil {
		return nil, fmt.Errorf("encrypting key: %w", err)
	}
	if err := errors.Join(w.Close(), arm.Close()); err != nil {
		return nil, fmt.Errorf("encrypting key: %w", err)
	}
	return buf.Bytes(), nil
}

// ReadFile reads a key file, asking for a passphrase if it is encrypted. The
// file must be a regular one that nobody but its owner can read, and not a
// symbolic link: else another account could swap or read it.
func ReadFile(path string, ask Passphrase) (*Key, error) {
	b, mode, err := readRegular(path)
	if err != nil {
		return nil, fmt.Errorf("reading key: %w", err)
	}
	b = textfile.Lines(b)
	// This comes before the advice to chmod, which would hide a public file such as root.json.
	if !isSealed(b) && !bytes.Contains(b, []byte(header)) {
		return nil, fmt.Errorf("reading key %s: %w", path, ErrNotKey)
	}
	if err := checkPrivate(path, mode); err != nil {
		return nil, fmt.Errorf("reading key: %w", err)
	}
	switch {
	case bytes.HasPrefix(b, []byte(armor.Header)):
		b, err = decrypt(b, path, ask)
	case bytes.HasPrefix(b, []byte(identityLine)):
		b, err = decryptByPlugin(b, path, ask)
	}
	if errors.Is(err, ErrPassphrase) {
		err = &PassphraseError{File: path, Err: err}
	}
	if err != nil {
		return nil, fmt.Errorf("reading key %s: %w", path, err)
	}
	k, err := Parse(b)
	if err != nil {
		return nil, fmt.Errorf("reading key %s: %w", path, err)
	}
	return k, nil
}

// Decode reads the content of a key file that is plain, or encrypted with a passphrase. It never
// runs a plugin, because the file would choose which.
func Decode(content []byte, passphrase string) (_ *Key, err error) {
	if len(content) > maxKeyFile {
		return nil, ErrNotKey
	}
	b := textfile.Lines(content)
	if bytes.HasPrefix(b, []byte(armor.Header)) {
		if b, err = decryptWith(b, passphrase); err != nil {
			return nil, err
		}
	}
	return Parse(b)
}

// IsEncrypted reports whether a key file needs a passphrase or a plugin. It asks for neither.
func IsEncrypted(path string) bool {
	b, _ := readPrivate(path) // ReadFile says why a file can't be read.
	return isSealed(textfile.Lines(b))
}

func isSealed(b []byte) bool {
	return bytes.HasPrefix(b, []byte(armor.Header)) || bytes.HasPrefix(b, []byte(identityLine))
}

func decrypt(b []byte, path string, ask Passphrase) ([]byte, error) {
	if ask == nil {
		return nil, errors.New("it is encrypted and no passphrase is at hand")
	}
	answer, err := ask(path)
	if err != nil {
		return nil, err
	}
	pass, literal := passphraseIn(answer), literalFirstLine(answer)
	plain, err := decryptWith(b, pass)
	if errors.Is(err, ErrPassphrase) && literal != pass {
		return decryptWith(b, literal)
	}
	return plain, err
}

func decryptWith(b []byte, pass string) ([]byte, error) {
	id, err := age.NewScryptIdentity(pass)
	if err != nil {
		return nil, ErrPassphrase
	}
	plain, err := open(b, id)
	if err != nil && !errors.Is(err, ErrNotKey) {
		return nil, fmt.Errorf("%w: %w", ErrPassphrase, err)
	}
	return plain, err
}

func open(sealed []byte, id age.Identity) ([]byte, error) {
	r, err := age.Decrypt(armor.NewReader(bytes.NewReader(sealed)), id)
	if err != nil {
		return nil, err
	}
	plain, err := io.ReadAll(io.LimitReader(r, maxKeyFile))
	if err != nil {
		return nil, fmt.Errorf("%w: %w", ErrNotKey, err)
	}
	return plain, nil
}

func readPrivate(path string) ([]byte, error) {
	b, mode, err := readRegular(path)
	if err != nil {
		return nil, err
	}
	if err := checkPrivate(path, mode); err != nil {
		return nil, err
	}
	return b, nil
}

func checkPrivate(path string, mode os.FileMode) error {
	if mode.Perm()&othersBits != 0 {
		return fmt.Errorf("%s can be read by others (mode %v): chmod 600 %s", path, mode.Perm(), path)
	}
	return nil
}

func readRegular(path string) ([]byte, os.FileMode, error) {
	f, err := os.OpenFile(path, keyFileFlags, 0)
	if err != nil {
		return nil, 0, err
	}
	defer func() { _ = f.Close() }() // only read
	st, err := f.Stat()              // of the open file, so that it can't be swapped meanwhile
	if err != nil {
		return nil, 0, err
	}
	if !st.Mode().IsRegular() {
		return nil, 0, fmt.Errorf("%s is not a regular file", path)
	}
	b, err := userfile.ReadFrom(f, path, userfile.Exactly(maxKeyFile))
	return b, st.Mode(), err
}

// WriteFile writes a new key file, readable only by its owner. It never
// overwrites: a key that is gone can't be made again.
func WriteFile(path string, content []byte) error {
	f, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return fmt.Errorf("writing key: %w", err)
	}
	_, err = f.Write(content)
	if err = errors.Join(err, f.Sync(), f.Close()); err != nil {
		return fmt.Errorf("writing key: %w", errors.Join(err, os.Remove(path)))
	}
	return durable.SyncDir(filepath.Dir(path))
}
