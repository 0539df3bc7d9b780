package receipt

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"slices"

	"github.com/cityproof/cityproof/internal/alliance/authority"
	"github.com/cityproof/cityproof/internal/register/canonical"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// MaxFile is the maximum size of a receipt file, in bytes. The proof's newlines and quotes take two bytes each in JSON.
const MaxFile = declaration.MaxEntry + declaration.MaxBody + authority.MaxSize + 2*proof.MaxProofSize + 128

// Receipt is what a receipt file holds. Nothing in it is verified.
type Receipt struct {
	// Statement is the entry of the log: the DSSE envelope, byte for byte.
	Statement []byte
	// Body is the body that the statement commits to, byte for byte; nil if it is
	// not in the file, because it was erased.
	Body []byte
	// Authority proves, in an alliance, whose keys count in the log; nil if the receipt
	// was made before its head was final.
	Authority *authority.Authority
	// FormerAuthority is the text of an authority of the first release. It proves nothing, and is
	// kept so that Format gives the file back. A receipt has at most one of the two.
	FormerAuthority []byte
	// Proof says where in the log the statement stands, under which checkpoint.
	Proof *proof.TLogProof
}

// New puts a receipt together from what a node answers. It keeps the slices.
func New(envelope, body []byte, index uint64, path []proof.Hash, checkpoint []byte) *Receipt {
	return &Receipt{
		Statement: envelope, Body: body,
		Proof: &proof.TLogProof{Index: index, Path: path, Checkpoint: checkpoint},
	}
}

// These are the prefixes and suffixes of a file's lines. The canonical JSON between them has no line breaks, so cutting
// out a line yields the exact bytes.
const (
	statementPrefix = `{"statement":`
	bodyPrefix      = `"body":`
	authorityPrefix = `"authority":`
	proofPrefix     = `"tlog_proof":`
)

// Parse reads a receipt file of at most MaxFile bytes. It accepts exactly what
// Format writes.
//
// It returns *CouldNotTellError for a file with JSON members from a newer version, and *FalseError for any other
// malformed file.
func Parse(b []byte) (*Receipt, error) {
	if len(b) > MaxFile {
		return nil, &FalseError{ClaimFile, fmt.Errorf("%d bytes, more than %d", len(b), MaxFile)}
	}
	r, err := parse(b)
	if err == nil {
		return r, nil
	}
	if key, ok := unknownMember(b); ok {
		return nil, newerMember(key)
	}
	return nil, err
}

func parse(b []byte) (*Receipt, error) {
	notOurs := func(what string) error {
		return &FalseError{ClaimFile, fmt.Errorf("%s: it was cut short or changed, if only in spaces or line breaks", what)}
	}
	r := &Receipt{}
	var ok bool
	if r.Statement, b, ok = cutLine(b, statementPrefix, ","); !ok {
		return nil, notOurs("the first line is not the statement")
	}
	if bytes.HasPrefix(b, []byte(bodyPrefix)) {
		if r.Body, b, ok = cutLine(b, bodyPrefix, ","); !ok {
			return nil, notOurs("the second line is not the body")
		}
	}
	if bytes.HasPrefix(b, []byte(authorityPrefix)) {
		var text []byte
		if text, b, ok = cutLine(b, authorityPrefix, ","); !ok {
			return nil, notOurs("the line of the authority is cut")
		}
		if err := r.parseAuthority(text); err != nil {
			return nil, &FalseError{ClaimAuthority, err}
		}
	}
	text, rest, ok := cutLine(b, proofPrefix, "}")
	if !ok {
		return nil, notOurs("the last line is not the proof")
	}
	if len(rest) > 0 {
		return nil, notOurs("something follows the last line")
	}
	if _, err := declaration.ParseEnvelope(r.Statement); err != nil {
		return nil, &FalseError{ClaimStatement, err}
	}
	if r.Body != nil && (!json.Valid(r.Body) || r.Body[0] != '{') {
		return nil, &FalseError{ClaimBody, errors.New("the body is not a JSON object")}
	}
	d := canonical.NewDecoder(text)
	s, err := d.String()
	if err == nil {
		err = d.End()
	}
	if err != nil {
		return nil, &FalseError{ClaimFile, fmt.Errorf("tlog_proof: %w", err)}
	}
	if r.Proof, err = proof.ParseTLogProof([]byte(s)); err != nil {
		return nil, &FalseError{ClaimInclusion, err}
	}
	if len(r.Proof.Extra) > 0 {
		// Nothing authenticates it, so it could be changed unseen.
		return nil, &FalseError{ClaimFile, errors.New("tlog_proof has extra data, which no receipt has")}
	}
	return r, nil
}

func (r *Receipt) parseAuthority(text []byte) (err error) {
	if isFormerAuthority(text) {
		r.FormerAuthority = text
		return nil
	}
	r.Authority, err = authority.Parse(text)
	return err
}

// cutLine takes a line off b and what is between prefix and suffix off the line.
func cutLine(b []byte, prefix, suffix string) (value, rest []byte, ok bool) {
	line, rest, ok := bytes.Cut(b, []byte("\n"))
	if !ok {
		return nil, nil, false
	}
	if line, ok = bytes.CutPrefix(line, []byte(prefix)); !ok {
		return nil, nil, false
	}
	value, ok = bytes.CutSuffix(line, []byte(suffix))
	return value, rest, ok
}

// unknownMember returns the first member of a JSON object that no receipt of ours
// has.
func unknownMember(b []byte) (string, bool) {
	var members map[string]json.RawMessage
	if json.Unmarshal(b, &members) != nil {
		return "", false
	}
	var unknown []string
	for key := range members {
		if key != "statement" && key != "body" && key != "tlog_proof" && key != "authority" {
			unknown = append(unknown, key)
		}
	}
	if len(unknown) == 0 {
		return "", false
	}
	return slices.Min(unknown), true
}

// Format writes the file. It refuses a receipt that Parse would not give back.
func (r *Receipt) Format() ([]byte, error) {
	text, err := r.Proof.Format()
	if err != nil {
		return nil, fmt.Errorf("formatting receipt: %w", err)
	}
	vouching := r.FormerAuthority
	if r.Authority != nil {
		if vouching, err = r.Authority.Format(); err != nil {
			return nil, fmt.Errorf("formatting receipt: %w", err)
		}
	}
	b := join(r.Statement, r.Body, vouching, string(text))
	if _, err := Parse(b); err != nil {
		return nil, fmt.Errorf("formatting receipt: %w", err)
	}
	return b, nil
}

// join writes the lines of a file. body and vouching may be nil.
func join(statement, body, vouching []byte, tlogProof string) []byte {
	b := make([]byte, 0, len(statement)+len(body)+len(vouching)+len(tlogProof)+len(tlogProof)/16+64)
	b = append(append(append(b, statementPrefix...), statement...), ",\n"...)
	if body != nil {
		b = append(append(append(b, bodyPrefix...), body...), ",\n"...)
	}
	if vouching != nil {
		b = append(append(append(b, authorityPrefix...), vouching...), ",\n"...)
	}
	return append(canonical.AppendString(append(b, proofPrefix...), tlogProof), "}\n"...)
}
