package importer

import (
	"errors"
	"fmt"
	"strings"
	"unicode"

	"github.com/cityproof/cityproof/internal/ground/lazy"
	"github.com/cityproof/cityproof/internal/register/cell"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

const (
	maxNickname = 64
	maxURL      = 500 // bytes (V-06)
	maxSourceID = 200
)

// What the door takes as a URL (V-06) after "https://": a host of letters, digits,
// hyphens and dots, perhaps a port, and printable ASCII with whole percent codes.
var (
	urlHost = lazy.Regexp(`^[A-Za-z0-9](?:[A-Za-z0-9-]{0,61}[A-Za-z0-9])?(?:\.[A-Za-z0-9](?:[A-Za-z0-9-]{0,61}[A-Za-z0-9])?)*(?::[0-9]{1,5})?$`)
	urlRest = lazy.Regexp(`^(?:[!#$&-;=?-Z_a-z~\[\]]|%[0-9A-Fa-f]{2})*$`)
)

// checkURL says why a source's URL can't be taken.
func checkURL(s string) error {
	rest, ok := strings.CutPrefix(s, "https://")
	host := rest
	if i := strings.IndexAny(rest, "/?#"); i >= 0 {
		host = rest[:i]
	}
	switch {
	case len(s) > maxURL:
		return fmt.Errorf("longer than %d bytes", maxURL)
	case !ok:
		return errors.New("it does not begin with https://")
	case len(host) > 253 || !urlHost.MatchString(host) || !urlRest.MatchString(rest[len(host):]):
		return errors.New("it contains characters that are not allowed in a URL")
	case maskMail(s) != s:
		return errors.New("it holds an e-mail address that may be a person's")
	}
	return nil
}

// isoDate returns the day of a register's time stamp, or the zero date.
func isoDate(s string) declaration.Date {
	day, err := cell.Date(s, "")
	if err != nil {
		return declaration.Date{}
	}
	return day
}

func isNickname(s string) bool { return s != "" && s == slug(s) }

// slug makes a nickname of a text: lower-case letters of ASCII and digits, other
// runs as one hyphen, at most 64 characters; "x" if nothing is left.
func slug(s string) string {
	var b strings.Builder
	gap := false
	for _, r := range s {
		r = unicode.ToLower(unaccented(r))
		if (r < 'a' || r > 'z') && (r < '0' || r > '9') {
			gap = b.Len() > 0
			continue
		}
		if gap && b.Len() < maxNickname-1 {
			b.WriteByte('-')
		}
		gap = false
		if b.Len() == maxNickname {
			break
		}
		b.WriteRune(r)
	}
	if b.Len() == 0 {
		return "x"
	}
	return strings.TrimRight(b.String(), "-")
}

const (
	accented = "àáâãäåçèéêëìíîïñòóôõöøùúûüýÿÀÁÂÃÄÅÇÈÉÊËÌÍÎÏÑÒÓÔÕÖØÙÚÛÜÝ"
	plain    = "aaaaaaceeeeiiiinoooooouuuuyyAAAAAACEEEEIIIINOOOOOOUUUUY"
)

// unaccented returns the letter without its accent, so that slugs stay readable.
func unaccented(r rune) rune {
	if r <= unicode.MaxASCII {
		return r
	}

	i := 0
	for _, a := range accented {
		if a == r {
			return rune(plain[i])
		}
		i++
	}
	return r
}

// optional returns a text for an optional proto field, which stays absent if the text is empty.
func optional(s string) *string {
	if s == "" {
		return nil
	}
	return &s
}
