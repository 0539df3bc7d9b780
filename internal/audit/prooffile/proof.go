package prooffile

import (
	"bytes"
	"encoding/json"
	"fmt"
	"maps"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/audit/absence"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/ground/textfile"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// DatesSuffix is added to the name of a receipt for the file of its receipt.Dates. A receipt has no
// member for them.
const DatesSuffix = ".dates"

// MaxDates limits that file, in bytes.
const MaxDates = 32 << 20

// Proof is one thing to check: a receipt, or what a dossier proves with the log itself.
type Proof struct {
	Name    string
	Receipt *receipt.Receipt // nil if it is Unread
	Unread  error
	// Bodyless is set for a bare tlog-proof whose body is not to be checked.
	Bodyless bool
	// Enclosed is set for a receipt in a page.
	Enclosed bool

	file    *file
	absence *absence.Proof // if set, this is what to verify, and Receipt only gives the head
	whole   *absence.Whole // if set, this is what to verify, against shown
	shown   []*receipt.Receipt
}

// file is what the proofs of one file share.
type file struct {
	dates       *receipt.Dates
	versions    []*root.Root // that it encloses, unverified
	isUncovered bool         // It is a page without a cover, and so may display anything.
}

// maxVersions is how many enclosed versions of root.json are read.
const maxVersions = 1000

func newFile(keys string, dates *receipt.Dates) *file {
	f := &file{dates: dates}
	for _, text := range append([]string{keys}, dates.Roots[:min(len(dates.Roots), maxVersions)]...) {
		if v, err := root.Parse([]byte(text)); err == nil {
			f.versions = append(f.versions, v)
		}
	}
	return f
}

// IsPage reports whether a file, or its beginning, is a web page.
func IsPage(b []byte) bool {
	return bytes.HasPrefix(textfile.Head(b[:min(len(b), 4<<10)]), []byte("<"))
}

// Limit is a userfile.Limit for a receipt or a page.
func Limit(head []byte) (named, most int64) {
	if named = receipt.MaxFile; IsPage(head) {
		named = MaxPage
	}
	return named, textfile.MaxSaved(head, named)
}

// MayBeReceipt tells a receipt, even a damaged one, from a file that was named by mistake.
func MayBeReceipt(b []byte) bool {
	return bytes.Contains(b, []byte(`"statement"`)) || bytes.Contains(b, []byte(`"tlog_proof"`)) ||
		bytes.Contains(b, []byte(`"receipt"`)) && bytes.Contains(b, []byte(`"envelope"`))
}

// ParseDates reads the file beside a receipt. What is damaged proves no date, and is no error.
func ParseDates(b []byte) *receipt.Dates {
	d := &receipt.Dates{}
	var members map[string]json.RawMessage // A struct would also take names in another case, which browsers do not.
	_ = json.Unmarshal(textfile.Decode(b), &members)
	_ = json.Unmarshal(members["roots"], &d.Roots)
	_ = json.Unmarshal(members["proofs"], &d.Proofs)
	return d
}

// Read returns the proofs in a receipt or a page, however a mail program has saved it. dates is the
// file beside a receipt, or nil. Its error wraps ErrNoProof; what is wrong inside a proof is part
// of its verdict.
func Read(name string, b, dates []byte) ([]*Proof, error) {
	if IsPage(b) {
		return readPage(name, b)
	}
	if b = textfile.Lines(b); !MayBeReceipt(b) {
		return nil, fmt.Errorf("%s %w", name, ErrNoProof)
	}
	p := &Proof{Name: name, file: newFile("", ParseDates(dates))}
	p.Receipt, p.Unread = receipt.Read(b)
	return []*Proof{p}, nil
}

func readPage(name string, b []byte) ([]*Proof, error) {
	page := textfile.Decode(b)
	c, err := Parse(name, page)
	if IsFalse(err) {
		return []*Proof{{Name: name, Unread: err}}, nil
	}
	if err != nil {
		return nil, err
	}
	proofs := c.Proofs(name)
	proofs[0].file.isUncovered = !hasCover(b, page)
	return proofs, nil
}

// Proofs returns one for each receipt, and then those that rest on the log itself. They are those of a page with a cover.
func (c *Contents) Proofs(name string) (out []*Proof) {
	f := newFile(c.Keys, &receipt.Dates{Roots: c.Dates.Roots, Proofs: maps.Clone(c.Dates.Proofs)})
	var shown []*receipt.Receipt
	for i, enclosed := range c.Receipts {
		p := &Proof{Name: fmt.Sprintf("receipt %d in %s", i+1, name), Enclosed: true, file: f}
		if p.Receipt, p.Unread = receipt.Parse([]byte(enclosed.Text)); p.Unread == nil {
			shown = append(shown, p.Receipt)
			f.dates.Add(proof.LeafHash(p.Receipt.Statement), enclosed.Date)
		}
		out = append(out, p)
	}
	if out[0].Unread != nil {
		return out
	}
	for _, search := range []*absence.Proof{c.Absence, c.WordAbsence} {
		if search != nil {
			out = append(out, &Proof{Name: "the search in " + name, Receipt: shown[0], file: f, absence: search, shown: shown[:1]})
		}
	}
	if c.Whole != nil {
		out = append(out, &Proof{Name: "the log in " + name, Receipt: shown[0], file: f, whole: c.Whole, shown: shown})
	}
	return out
}
