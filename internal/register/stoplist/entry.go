package stoplist

import (
	"crypto/sha256"
	"encoding/base64"
	"errors"
	"fmt"
	"slices"
	"strings"
)

// Kind says what an entry stops. A list keeps and passes on the kinds of later releases.
type Kind string

// The kinds. An entry without one deletes the entry with its ID.
const (
	// Words were erased from a record.
	Words Kind = "words"
	// Record was erased as a whole.
	Record Kind = "record"
	// Order stops nothing. It says that the list has all that an officer has given for a Notice.
	Order Kind = "order"
	// Row was left out by a person, and RuledRow by its cell in a column.
	Row      Kind = "row"
	RuledRow Kind = "ruled_row"
	// Value is a cell that means "not public" under its column's header.
	Value Kind = "value"
)

// IsErased reports whether an erasure makes entries of this kind.
func (k Kind) IsErased() bool { return k == Words || k == Record }

// Entry is one thing that must not go out.
type Entry struct {
	// ID is IDSize random hex digits, so that an empty entry tells nothing of the one that it deletes.
	ID   string `json:"id"`
	Kind Kind   `json:"kind,omitempty"`
	// Of is the erased record, as in "dep/17", or the table and the line of what was left out.
	Of string `json:"of,omitempty"`
	// Day is when the entry was made, as in "2027-01-04".
	Day string `json:"day,omitempty"`
	// Length is that of folded Words, in bytes.
	Length int `json:"length,omitempty"`
	// Sums are fingerprints. That of Words comes first, and may be followed by that of a source id
	// which was made of them.
	Sums []Sum `json:"sums,omitempty"`
}

// The bounds of an entry.
const (
	// IDSize is the number of hex digits in an ID.
	IDSize = 16
	// MaxOf bounds Entry.Of, in bytes.
	MaxOf = 200

	maxSums   = 8
	maxLength = 1 << 20
	maxName   = 20 // of a kind or a day
)

// IsEmpty reports whether the entry only deletes another.
func (e Entry) IsEmpty() bool { return e.Kind == "" }

// Check returns an error for an entry that no list may hold.
func (e Entry) Check() error {
	switch {
	case len(e.ID) != IDSize || strings.Trim(e.ID, "0123456789abcdef") != "":
		return fmt.Errorf("an entry's id is not %d hex digits", IDSize)
	case len(e.Of) > MaxOf || len(e.Kind) > maxName || len(e.Day) > maxName || len(e.Sums) > maxSums || e.Length < 0 || e.Length > maxLength:
		return fmt.Errorf("the entry %s is too large", e.ID)
	case e.IsEmpty() && (e.Of != "" || e.Day != "" || e.Length != 0 || len(e.Sums) > 0):
		return fmt.Errorf("the entry %s has no kind", e.ID)
	case !e.IsEmpty() && len(e.Sums) == 0, e.Kind == Words && e.Length == 0:
		return fmt.Errorf("the entry %s has no fingerprint", e.ID)
	}
	return nil
}

// sharesSum reports whether two entries would confirm the same guess.
func (e Entry) sharesSum(other Entry) bool {
	return slices.ContainsFunc(e.Sums, func(s Sum) bool { return slices.Contains(other.Sums, s) })
}

// Sum is a fingerprint. JSON has it in base64.
type Sum [sha256.Size]byte

// MarshalText implements encoding.TextMarshaler.
func (s Sum) MarshalText() ([]byte, error) { return base64.RawURLEncoding.AppendEncode(nil, s[:]), nil }

// UnmarshalText implements encoding.TextUnmarshaler.
func (s *Sum) UnmarshalText(text []byte) error {
	raw, err := base64.RawURLEncoding.Strict().AppendDecode(nil, text)
	if err != nil || len(raw) != len(s) {
		return errors.New("a fingerprint is not 32 bytes in base64")
	}
	copy(s[:], raw)
	return nil
}

// sumOf returns a fingerprint. The city's id keeps one list from being held against another's, and
// what keeps a name from matching an id.
func sumOf(city, what string, texts ...string) Sum {
	return sha256.Sum256([]byte(salt(city, what) + strings.Join(texts, "\x00")))
}

func salt(city, what string) string { return city + "\x00" + what + "\x00" }
