package verify

import (
	"errors"
	"fmt"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/register/textfile"
)

// ErrFalse is wrapped by the error for a receipt that is damaged or forged. Any other error means that it could not be told:
// for example, the receipt is not final yet, must be renewed, or belongs to another log.
var ErrFalse = errors.New("the receipt is false")

// ErrPilot is how ForAlliance refuses a pilot's root.json.
var ErrPilot = errors.New("this root.json is a pilot's, which nobody independent witnesses: only ForPilot takes it")

// Declaration is what a true receipt proves.
type Declaration struct {
	City       string // the member's id, such as "nl-kanaalstad"
	Subject    string // the record, such as "dep/17"
	Revision   uint32
	Operation  string    // PUBLISH, AMEND, WITHDRAW or REINSTATE
	DeclaredAt time.Time // by the officer's clock
	Index      uint64    // in the city's log
	// Body is the record as canonical JSON. Its schema is the message Body in api/cityproof/declaration/v1.
	Body []byte
	// FormerAuthority says that the receipt has an authority of the first release. That form is no
	// longer believed, so it was not checked. Only a verifier from ForLog takes such a receipt.
	FormerAuthority bool
}

// Verifier checks receipts against keys that the caller trusts. It is safe for concurrent use.
type Verifier struct {
	verify func(*receipt.Receipt) (*receipt.Verdict, error)
}

// ForAlliance returns a verifier for all members of an alliance. rootJSON should be its newest root.json. Anybody can make
// such a file, so compare its fingerprint with the members first. For a pilot it returns ErrPilot.
func ForAlliance(rootJSON []byte) (*Verifier, error) { return forRoot(rootJSON, false) }

// ForPilot returns a verifier for the cities of a pilot. One operator runs everything there, and
// nobody independent has witnessed it: say so wherever you show a result. It refuses an alliance's
// root.json.
func ForPilot(rootJSON []byte) (*Verifier, error) { return forRoot(rootJSON, true) }

func forRoot(rootJSON []byte, wantPilot bool) (*Verifier, error) {
	v, err := root.Parse(textfile.Trim(rootJSON))
	if err == nil {
		err = v.Verify()
	}
	switch {
	case err != nil:
		return nil, err
	case v.IsPilot() && !wantPilot:
		return nil, ErrPilot
	case !v.IsPilot() && wantPilot:
		return nil, errors.New("this root.json is no pilot's: use ForAlliance")
	}
	return &Verifier{func(r *receipt.Receipt) (*receipt.Verdict, error) { return receipt.VerifyIn(r, v) }}, nil
}

// ForLog returns a verifier for one city that is in no alliance, by its trust.json. Unless that file names witnesses, a
// receipt rests on the city's keys alone.
func ForLog(trustJSON []byte) (*Verifier, error) {
	t, err := receipt.ParseTrust(textfile.Lines(trustJSON))
	if err != nil {
		return nil, err
	}
	return &Verifier{func(r *receipt.Receipt) (*receipt.Verdict, error) { return receipt.Verify(r, t) }}, nil
}

// Verify checks the content of a .receipt file. Like root.json and trust.json, it may have other
// line ends, a byte order mark, blank lines around it, or be in UTF-16.
func (v *Verifier) Verify(file []byte) (*Declaration, error) {
	// Parse refuses a file that is too large by its size, so that one is not copied.
	if int64(len(file)) <= textfile.MaxSaved(file, receipt.MaxFile) {
		file = textfile.Lines(file)
	}
	r, err := receipt.Read(file)
	var verdict *receipt.Verdict
	if err == nil {
		verdict, err = v.verify(r)
	}
	if _, isFalse := errors.AsType[*receipt.FalseError](err); isFalse {
		return nil, fmt.Errorf("%w: %w", ErrFalse, err)
	}
	if err != nil {
		return nil, err
	}
	s := verdict.Statement
	return &Declaration{s.City, s.Subject.String(), s.Revision, string(s.Operation), s.DeclaredAt, verdict.Index, r.Body, r.FormerAuthority != nil}, nil
}
