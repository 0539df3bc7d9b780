package declaration

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"time"
	"unicode/utf8"

	"github.com/cityproof/cityproof/internal/register/canonical"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// Limits of one declaration, in bytes.
const (
	MaxEntry      = 65535     // of an envelope: the limit of a tlog-tiles bundle
	MaxBody       = 256 << 10 // of a canonical body
	MaxAttachment = 10 << 20
)

// Operation says what a statement does to its subject.
type Operation string

// The operations.
const (
	Publish   Operation = "PUBLISH"
	Amend     Operation = "AMEND"
	Withdraw  Operation = "WITHDRAW"
	Reinstate Operation = "REINSTATE"
)

// Provenance says who wrote a declaration's content.
type Provenance string

// The provenances. Imports are labelled everywhere; IMPORTED_BY_OTHERS never
// counts in scores.
const (
	CityOwn          Provenance = "CITY_OWN"
	ImportedByCity   Provenance = "IMPORTED_BY_CITY"
	ImportedByOthers Provenance = "IMPORTED_BY_OTHERS"
)

// Imported reports whether the words come from another register.
func (p Provenance) Imported() bool { return p == ImportedByCity || p == ImportedByOthers }

// Statement is the signed payload: what is declared, where it belongs, and the
// hash of the body that says it.
type Statement struct {
	Schema      int64      // SchemaOf the body; 0 is written as 1
	Log         string     // origin of the log that it is for: nothing replays elsewhere
	City        string     // member id of the log's owner
	Subject     Subject    // never reused
	Revision    uint32     // 1, 2, 3 … without gaps
	Previous    proof.Hash // leaf hash of revision − 1; zero at revision 1
	Operation   Operation
	EffectiveOn Date      // when it holds in the world; may be past
	DeclaredAt  time.Time // the city's clock, UTC, whole seconds
	Provenance  Provenance
	BodySHA256  [sha256.Size]byte
	BodySize    uint32 // bytes
	// Unexplained lists the members that a later schema added. Format leaves them out.
	Unexplained Unexplained
}

// UnknownSchemaError reports a statement of a later schema that this program can't
// place in a chain, such as one of a new kind or operation. It is neither true nor
// false.
type UnknownSchemaError struct{ Schema int64 }

func (e *UnknownSchemaError) Error() string {
	return fmt.Sprintf("statement of schema %d; this program knows schema %d: use a newer version", e.Schema, Schema)
}

// ParseStatement reads a payload of at most MaxEntry bytes. Up to Schema it accepts
// exactly what Format writes. A payload of a later schema may have more members;
// if it differs in any other way, the error is *UnknownSchemaError.
func ParseStatement(payload []byte) (*Statement, error) {
	if len(payload) > MaxEntry {
		return nil, fmt.Errorf("parsing statement: %d bytes, more than %d", len(payload), MaxEntry)
	}
	s, err := parseStatement(payload)
	if err == nil {
		return s, nil
	}
	if n, ok := laterSchema(payload); ok {
		return nil, &UnknownSchemaError{n}
	}
	return nil, fmt.Errorf("parsing statement: %w", err)
}

// laterSchema reports whether payload is a JSON object whose member "schema" is a
// canonical integer above Schema, and returns that integer.
func laterSchema(payload []byte) (int64, bool) {
	var members map[string]json.RawMessage
	if !utf8.Valid(payload) || json.Unmarshal(payload, &members) != nil {
		return 0, false
	}
	d := canonical.NewDecoder(members["schema"])
	n, err := d.Integer()
	return n, err == nil && d.End() == nil && n > Schema
}

// statementKeys are the keys that every statement has; "previous" is optional.
var statementKeys = []string{"body", "city", "declared_at", "effective_on", "kind", "log", "operation", "provenance", "revision", "schema", "subject"}

func parseStatement(payload []byte) (*Statement, error) {
	d := canonical.NewDecoder(payload)
	s := &Statement{}
	var kind string
	seen := 0
	if err := d.Object(func(key []byte) error {
		switch name := string(key); {
		case name == "previous":
			return s.parsePrevious(d)
		case slices.Contains(statementKeys, name):
			seen++
			return s.parseField(d, name, &kind)
		case len(s.Unexplained) < canonical.MaxUnknown:
			s.Unexplained = append(s.Unexplained, canonical.Unknown{Path: name})
		}
		return d.Skip()
	}); err != nil {
		return nil, err
	}
	if err := d.End(); err != nil {
		return nil, err
	}
	if len(s.Unexplained) > 0 && s.Schema <= Schema {
		return nil, fmt.Errorf("unknown key %s", canonical.Quote(s.Unexplained[0].Path))
	}
	if seen != len(statementKeys) {
		return nil, errors.New("a field is missing")
	}
	if kind != string(s.Subject.Kind) {
		return nil, fmt.Errorf("kind %s does not agree with subject %s", canonical.Quote(kind), s.Subject)
	}
	if (s.Revision == 1) != (s.Previous == proof.Hash{}) {
		return nil, errors.New("previous must be absent at revision 1 and present after it")
	}
	return s, nil
}

func (s *Statement) parsePrevious(d *canonical.Decoder) error {
	b, err := readHex(d)
	if err != nil {
		return err
	}
	if s.Previous = b; s.Previous == (proof.Hash{}) {
		return errors.New("previous is all zeros")
	}
	return nil
}

func (s *Statement) parseField(d *canonical.Decoder, key string, kind *string) (err error) {
	if key == "body" {
		return s.parseBodyRef(d)
	}
	if key == "revision" || key == "schema" {
		var n int64
		n, err = d.Integer()
		switch {
		case err != nil:
			return err
		case key == "schema" && n < 1:
			return fmt.Errorf("schema %d, want 1 or later", n)
		case key == "schema":
			s.Schema = n
		case key == "revision" && (n < 1 || n > MaxNumber):
			return fmt.Errorf("revision %d is out of range", n)
		case key == "revision":
			s.Revision = uint32(n) //nolint:gosec // bounded above
		}
		return nil
	}
	v, err := d.String()
	if err != nil {
		return err
	}
	switch key {
	case "city":
		s.City = v
		return CheckMemberID(v)
	case "log":
		s.Log = v
		return CheckOrigin(v)
	case "kind":
		*kind = v
	case "subject":
		s.Subject, err = ParseSubject(v)
	case "operation":
		s.Operation = Operation(v)
		if s.Operation != Publish && s.Operation != Amend && s.Operation != Withdraw && s.Operation != Reinstate {
			return fmt.Errorf("unknown operation %s", canonical.Quote(v))
		}
	case "provenance":
		s.Provenance = Provenance(v)
		if s.Provenance != CityOwn && !s.Provenance.Imported() {
			return fmt.Errorf("unknown provenance %s", canonical.Quote(v))
		}
	case "effective_on":
		s.EffectiveOn, err = ParseDate(v)
	case "declared_at":
		s.DeclaredAt, err = ParseTime(v)
	}
	return err
}

func (s *Statement) parseBodyRef(d *canonical.Decoder) error {
	seen := 0
	if err := d.Object(func(key []byte) (err error) {
		seen++
		switch string(key) {
		case "sha256":
			s.BodySHA256, err = readHex(d)
		case "size":
			var n int64
			if n, err = d.Integer(); err == nil && (n < 2 || n > MaxBody) {
				err = fmt.Errorf("body size %d is out of range", n)
			}
			s.BodySize = uint32(max(n, 0)) //nolint:gosec // bounded above
		default:
			err = fmt.Errorf("unknown key %s in body", canonical.Quote(key))
		}
		return err
	}); err != nil {
		return err
	}
	if seen != 2 {
		return errors.New("body needs sha256 and size")
	}
	return nil
}

func readHex(d *canonical.Decoder) (h [sha256.Size]byte, err error) {
	v, err := d.String()
	if err != nil {
		return h, err
	}
	return parseHex(v)
}

// parseHex reads a SHA-256 in lower-case hexadecimal.
func parseHex(v string) (h [sha256.Size]byte, err error) {
	n, err := hex.Decode(h[:], []byte(v)[:min(len(v), 2*len(h))])
	if err != nil || n != len(h) || hex.EncodeToString(h[:]) != v {
		return h, errors.New("want a SHA-256 as 64 lower-case hexadecimal digits")
	}
	return h, nil
}

// ParseTime reads an RFC 3339 time in UTC and whole seconds.
func ParseTime(v string) (time.Time, error) {
	t, err := time.Parse(time.RFC3339, v)
	if err != nil || t.UTC().Format(time.RFC3339) != v || t.Year() < 1000 {
		return time.Time{}, fmt.Errorf("%s is not a time: want UTC in whole seconds, for example 2026-11-23T04:00:00Z", canonical.Quote(v))
	}
	return t.UTC(), nil
}

// Format writes the payload: the bytes to sign. The statement must hold values
// that ParseStatement accepts; Format does not check them.
func (s *Statement) Format() []byte {
	b := make([]byte, 0, 640)
	str := func(key, v string) {
		b = append(b, ',')
		b = canonical.AppendString(b, key)
		b = append(b, ':')
		b = canonical.AppendString(b, v)
	}
	b = append(b, `{"body":{"sha256":`...)
	b = canonical.AppendString(b, hex.EncodeToString(s.BodySHA256[:]))
	b = append(b, `,"size":`...)
	b = canonical.AppendInteger(b, int64(s.BodySize))
	b = append(b, '}')
	str("city", s.City)
	str("declared_at", s.DeclaredAt.UTC().Format(time.RFC3339))
	str("effective_on", s.EffectiveOn.String())
	str("kind", string(s.Subject.Kind))
	str("log", s.Log)
	str("operation", string(s.Operation))
	if s.Previous != (proof.Hash{}) {
		str("previous", hex.EncodeToString(s.Previous[:]))
	}
	str("provenance", string(s.Provenance))
	b = append(b, `,"revision":`...)
	b = canonical.AppendInteger(b, int64(s.Revision))
	b = append(b, `,"schema":`...)
	b = canonical.AppendInteger(b, max(s.Schema, 1))
	str("subject", s.Subject.String())
	return append(b, '}')
}

// Postdated reports whether the statement takes effect after the day of now.
func (s *Statement) Postdated(now time.Time) bool { return s.EffectiveOn.First().After(now) }
