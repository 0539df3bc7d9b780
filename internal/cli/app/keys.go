package app

import (
	"errors"
	"fmt"
	"strings"
	"sync"

	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/ground/userfile"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/office/profile"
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

// MakeKey is profile.MakeKey, followed by Made.
func (a *App) MakeKey(file string, role signingkey.Role, label string, alg signingkey.Algorithm, choose func() (string, error)) (*signingkey.Key, error) {
	key, err := profile.MakeKey(file, role, label, alg, choose)
	if err != nil {
		return nil, err
	}
	a.Made(file, key)
	return key, nil
}

// Made says what a new key is for, and keeps it unlocked for this command.
func (a *App) Made(file string, key *signingkey.Key) {
	a.use("plain")
	a.rememberKey(file, key)
	use, ifLost := key.Role.Purpose()
	a.Note("Made %s, a new %s key.\n%s", file, key.Role, strings.TrimSuffix(term.Hang("  ", "It "+use+" "+ifLost, a.Width()), "\n"))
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
		return a.AskSecret("Passphrase of " + term.Printable(key) + ": ")
	}
}

// SharedPassphrase is Passphrase for keys that were made together. It asks only about a key that none of
// the earlier answers opens.
func (a *App) SharedPassphrase(file string) signingkey.Passphrase {
	ask := a.Passphrase(file)
	if file != "" {
		return ask
	}
	var answers []string
	return func(key string) (string, error) {
		for _, answer := range answers {
			content, err := userfile.Read(key, 1<<20)
			if err == nil {
				_, err = signingkey.Decode(content, answer)
			}
			if err == nil {
				return answer, nil
			}
		}
		answer, err := ask(key)
		if err == nil {
			answers = append(answers, answer)
		}
		return answer, err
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
	first, err := a.AskSecret("Choose a passphrase (a few words): ")
	if err != nil {
		return "", err
	}
	if len([]rune(first)) < signingkey.MinPassphrase {
		return "", Usage(fmt.Errorf("a passphrase has at least %d characters", signingkey.MinPassphrase), "three or four words are easy to keep in mind")
	}
	second, err := a.AskSecret("Again: ")
	if err != nil {
		return "", err
	}
	if first != second {
		return "", Usage(errors.New("the passphrases do not match"), "try again; nothing was written")
	}
	return first, nil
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
