package gate

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io/fs"
	"net/mail"
	"os"
	"path/filepath"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/cityproof/cityproof/internal/audit/notify"
	"github.com/cityproof/cityproof/internal/ground/durable"
)

// ParseAddress returns the one spelling of a mail address. Only ASCII letters lose their case,
// because other letters, such as the sign for kelvin, would become somebody else's.
func ParseAddress(text string) (string, error) {
	text = strings.Map(func(r rune) rune {
		if r < utf8.RuneSelf {
			return unicode.ToLower(r)
		}
		return r
	}, strings.TrimSpace(text))
	if parsed, err := mail.ParseAddress(text); err != nil || parsed.Address != text || notify.CheckAddresses(text) != nil || strings.ContainsFunc(text, func(r rune) bool { return !unicode.IsPrint(r) }) {
		return "", errAddress
	}
	return text, nil
}

// ChangeAddress gives a person of a city a new address, with which she keeps her role and her key. Her logins
// and links there end. keyIn is Options.KeyIn.
func (f Folder) ChangeAddress(ctx context.Context, city, old, address string, keyIn func(home string) string) error {
	return f.edit(ctx, city, func(s *Staff) error {
		if s.find(old) == nil {
			return ErrStranger
		}
		she := *s.find(old)
		if other := s.find(address); other != nil {
			if other.ID == she.ID || keyIn(f.home(city, other.Address)) != "" {
				return fmt.Errorf("%s has a desk of its own in %s, so an officer must first remove it under People", address, city)
			}
			she.Officer = she.Officer || other.Officer
			s.remove(address) // It was added for her, and has no key.
		}
		*s.find(old) = Person{Address: address, Officer: she.Officer, ID: rand.Text()}
		from, to := f.home(city, she.Address), f.home(city, address)
		if keyIn(from) == "" && keyIn(to) != "" { // A run that was interrupted has moved it.
			return nil
		}
		if err := renameAny(to, to+"."+rand.Text()); err != nil { // It may have the key of somebody who was removed.
			return err
		}
		return renameAny(from, to)
	})
}

// renameAny renames a folder if it exists.
func renameAny(from, to string) error {
	err := os.Rename(from, to)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return err
	}
	return durable.SyncDir(filepath.Dir(to))
}
