package verify

import (
	"errors"
	"fmt"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/audit/prooffile"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/ground/textfile"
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
	keys prooffile.Keys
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
	return &Verifier{prooffile.Keys{Root: v}}, nil
}

// ForLog returns a verifier for one city that is in no alliance, by its trust.json. Unless that file names witnesses, a
// receipt rests on the city's keys alone.
func ForLog(trustJSON []byte) (*Verifier, error) {
	t, err := receipt.ParseTrust(textfile.Lines(trustJSON))
	if err != nil {
		return nil, err
	}
	return &Verifier{prooffile.Keys{Trust: t}}, nil
}

// At returns a verifier that knows the reader's time, such as time.Now(). Its verdicts are the same, but
// their limits also say if root.json has expired by then.
func (v *Verifier) At(now time.Time) *Verifier {
	keys := v.keys
	keys.Now = now
	return &Verifier{keys}
}

// Verify checks the content of a .receipt file. Like root.json and trust.json, it may have other
// line ends, a byte order mark, blank lines around it, or be in UTF-16. VerifyFile also gives
// the limits of what it proves.
func (v *Verifier) Verify(file []byte) (*Declaration, error) {
	if prooffile.IsPage(file) {
		if _, err := prooffile.Parse("", textfile.Decode(file)); err == nil {
			return nil, errors.New("this is a dossier or a saved proof, and not one receipt: use VerifyFile")
		}
	}
	// Parse refuses a file that is too large by its size, so that one is not copied.
	if int64(len(file)) <= textfile.MaxSaved(file, receipt.MaxFile) {
		file = textfile.Lines(file)
	}
	p := &prooffile.Proof{}
	p.Receipt, p.Unread = receipt.Read(file)
	r := v.keys.Check(p)
	return declarationOf(p, r), public(r.Err)
}

// Proved is one thing that a file proves. Exactly one of Declaration, Absent and LastWord is set.
type Proved struct {
	Declaration *Declaration
	// Dated is a time by which witnesses had seen the Declaration in the log. It is zero without a
	// date proof that holds.
	Dated time.Time
	// Absent says in English what a city had not declared, and until when.
	Absent string
	// LastWord says in English about which records the log has nothing later, and as of when.
	LastWord string
	// Limits say in English what could not be told. Show them with the result.
	Limits []string
	// Fingerprint is that of the root.json that decided, or empty for a trust.json. A file may bring
	// later versions than the verifier's, which count if the root holders' signatures lead to them.
	Fingerprint string
	// Summary is that of the whole file, and the same in each of its items.
	Summary *Summary
}

// Summary has the Claims of a true file and their Limits, each a list of Line. Every verifier ends with
// these lines, so show them all. That of a page also has a Headline, and its Amendments.
// If UnprovedPage is set, tell the reader first that what the file displays is not proved.
type Summary = prooffile.Summary

// Line is a claim or a limit. Text says it in English. Kind names it, and the other
// fields are its values, as in "The closing lines" of the specification.
type Line = prooffile.Line

// VerifyFile checks a receipt, a dossier or a file from "Save the proof", and returns what it
// proves. Unless all of it is true, it returns only an error. Such a file displays only a
// constant cover, unless its Summary has UnprovedPage.
func (v *Verifier) VerifyFile(file []byte) ([]Proved, error) { return v.VerifyDated(file, nil) }

// VerifyDated is VerifyFile for a renewed receipt, with the file NAME.receipt.dates that keeps its earlier date.
func (v *Verifier) VerifyDated(file, dates []byte) ([]Proved, error) {
	if named, most := prooffile.Limit(file); int64(len(file)) > most {
		return nil, fmt.Errorf("%w: it has more than %d bytes", ErrFalse, named)
	}
	proofs, err := prooffile.Read("the file", file, dates)
	if err != nil {
		return nil, public(err)
	}
	all, out := v.keys.CheckFile(proofs), make([]Proved, len(proofs))
	summary := all[len(all)-1].Summary
	for i, r := range all {
		out[i] = Proved{Declaration: declarationOf(proofs[i], r), Dated: r.Dated, Absent: r.Absent, LastWord: r.LastWord, Summary: summary}
		if r.By != nil {
			out[i].Fingerprint = r.By.ID.String()
		}
		for _, c := range r.Claims {
			if !c.Told {
				out[i].Limits = append(out[i].Limits, c.Text)
			}
		}
		for _, l := range summary.Limits {
			out[i].Limits = append(out[i].Limits, l.Text)
		}
	}
	if err := prooffile.Worst(all); err != nil {
		return nil, public(err)
	}
	return out, nil
}

// declarationOf returns nil unless r is that of a true receipt.
func declarationOf(p *prooffile.Proof, r *prooffile.Result) *Declaration {
	if r.Signed == nil {
		return nil
	}
	return &Declaration{r.City, r.Subject, r.Revision, r.Operation, r.Signed.Statement.DeclaredAt, r.Index, r.Body, p.Receipt.FormerAuthority != nil}
}

func public(err error) error {
	if prooffile.IsFalse(err) {
		return fmt.Errorf("%w: %w", ErrFalse, err)
	}
	return err
}
