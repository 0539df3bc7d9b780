package app

import (
	"errors"
	"fmt"
	"path/filepath"
	"strings"
	"sync"

	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
)

// ChoosePassphrase returns a function that asks once for the passphrase of new keys. It returns nil if plain is
// set.
func (a *App) ChoosePassphrase(plain bool, passphraseFile string) func() (string, error) {
	if plain {
		return nil
	}
	return sync.OnceValues(func() (string, error) { return a.newPassphrase(passphraseFile) })
}

// ReadKey reads a key file.
func (a *App) ReadKey(file, passphraseFile string) (*signingkey.Key, error) {
	if k := a.keys[file]; k != nil {
		return k, nil
	}
	k, err := signingkey.ReadFile(file, a.Passphrase(passphraseFile))
	a.rememberKey(file, k)
	return k, err
}

// MakeKey generates a key and writes its file, encrypted with the passphrase from choose. If choose is nil, the
// file is not encrypted.
func (a *App) MakeKey(file string, role signingkey.Role, label string, alg signingkey.Algorithm, choose func() (string, error)) (*signingkey.Key, error) {
	key, err := signingkey.Generate(role, label, alg)
	if err != nil {
		return nil, Usage(err, "the label names an office, never a person; for example: cityproof keygen officer-2.key --label officer-2")
	}
	a.use("plain")
	content := key.Format()
	if choose != nil {
		pass, err := choose()
		if err != nil {
			return nil, err
		}
		if content, err = key.Encrypt(pass); err != nil {
			return nil, err
		}
	}
	if err := signingkey.WriteFile(file, content); err != nil {
		return nil, err
	}
	a.rememberKey(file, key)
	use, ifLost := role.Purpose()
	a.Note("Made %s, a new %s key.\n%s", file, role, strings.TrimSuffix(term.Hang("  ", "It "+use+" "+ifLost, a.Width()), "\n"))
	return key, nil
}

// LabelFrom derives a key label from a file name.
func LabelFrom(path string) string {
	base := strings.ToLower(strings.TrimSuffix(filepath.Base(path), filepath.Ext(path)))
	return strings.Map(func(r rune) rune {
		switch {
		case r >= 'a' && r <= 'z', r >= '0' && r <= '9', r == '-':
			return r
		case r == '_', r == ' ', r == '.':
			return '-'
		}
		return -1
	}, base)
}

// Passphrase returns a function that reads a key's passphrase from file or, if file is empty, from the terminal.
func (a *App) Passphrase(file string) signingkey.Passphrase {
	if file != "" {
		return func(key string) (string, error) {
			a.usePassphrase(file)
			return signingkey.PassphraseFile(file)(key)
		}
	}
	return func(key string) (string, error) {
		if !a.Terminal {
			return "", Usage(errors.New("the key is encrypted, and there is no terminal to ask for its passphrase"), "give --passphrase-file FILE")
		}
		fmt.Fprintf(a.Err, "Passphrase of %s: ", term.Printable(key))
		b, err := a.ReadPassword()
		fmt.Fprintln(a.Err)
		return string(b), err
	}
}

func (a *App) newPassphrase(file string) (string, error) {
	if file != "" {
		a.usePassphrase(file)
		return signingkey.ReadPassphrase(file)
	}
	if !a.Terminal {
		return "", Usage(errors.New("choosing a passphrase needs a terminal"), "give --passphrase-file FILE, or --plain for a key without one")
	}
	fmt.Fprint(a.Err, "Choose a passphrase (a few words): ")
	first, err := a.ReadPassword()
	fmt.Fprintln(a.Err)
	if err != nil {
		return "", err
	}
	if len([]rune(string(first))) < signingkey.MinPassphrase {
		return "", Usage(fmt.Errorf("a passphrase has at least %d characters", signingkey.MinPassphrase), "three or four words are easy to keep in mind")
	}
	fmt.Fprint(a.Err, "Again: ")
	second, err := a.ReadPassword()
	fmt.Fprintln(a.Err)
	if err != nil {
		return "", err
	}
	if string(first) != string(second) {
		return "", Usage(errors.New("the passphrases do not match"), "try again; nothing was written")
	}
	return string(first), nil
}

// usePassphrase records that a passphrase is read, unless another flag or a setting names its file.
func (a *App) usePassphrase(file string) {
	if a.call != nil && a.call.Value("passphrase-file") == file {
		a.use("passphrase-file")
	}
}

func (a *App) rememberKey(file string, key *signingkey.Key) {
	if a.keys == nil {
		a.keys = map[string]*signingkey.Key{}
	}
	a.keys[file] = key
}
