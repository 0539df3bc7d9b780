package entry

import (
	"crypto/sha256"
	"fmt"

	"github.com/cityproof/cityproof/internal/alliance/ticket"
	"github.com/cityproof/cityproof/internal/register/canonical"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// Kind says what an entry is.
type Kind int

// The kinds of entries.
const (
	Statement Kind = iota + 1
	Anchor
	Registered
	Complaints
	Former // see IsFormer
)

func (k Kind) String() string {
	switch k {
	case Statement:
		return "statement"
	case Anchor:
		return "anchor"
	case Registered:
		return "entry of a registry"
	case Complaints:
		return "list of complaints"
	case Former:
		return "entry of the first release's alliance"
	}
	return fmt.Sprintf("Kind(%d)", int(k))
}

// File describes data that an entry commits to by hash: a statement's body or a registry file.
type File struct {
	Sum [sha256.Size]byte
	// Size is in bytes. It is 0 if the entry does not state it; the limit is then MaxFile.
	Size uint32
}

// MaxFile is the largest file that an entry commits to, in bytes: root.json.
const MaxFile = 1 << 20

// Entry is an entry whose form was checked.
type Entry struct {
	Kind Kind
	// Identity is the key by which a log detects duplicates. It covers an envelope without its signatures, or a whole
	// anchor.
	Identity [sha256.Size]byte
	Files    []File

	Signed   *declaration.Signed    // of a Statement
	Head     *checkpoint.Checkpoint // of an Anchor
	Registry *Registry              // of Registered
}

// IsAnchor reports whether an entry is an anchor: a signed note, and none of the other kinds.
func IsAnchor(b []byte) bool { return len(b) > 0 && b[0] != '{' && !IsRegistry(b) && !ticket.IsList(b) }

// Parse reads an entry. What is well-formed and of a kind or version that this program does not know gives
// *declaration.PayloadTypeError or *declaration.UnknownSchemaError.
func Parse(b []byte) (*Entry, error) {
	if IsRegistry(b) {
		return parseRegistered(b)
	}
	if ticket.IsList(b) {
		return parseComplaints(b)
	}
	if IsAnchor(b) {
		return parseAnchor(b)
	}
	e, err := declaration.ParseEnvelope(b)
	if err != nil {
		return nil, err
	}
	if IsFormer(e) {
		return &Entry{Kind: Former, Identity: e.Identity()}, nil
	}
	if e.PayloadType != declaration.PayloadType {
		return nil, &declaration.PayloadTypeError{PayloadType: e.PayloadType}
	}
	s, err := declaration.ParseStatement(e.Payload)
	if err != nil {
		return nil, err
	}
	signed := &declaration.Signed{Envelope: e, Statement: s}
	return &Entry{Kind: Statement, Identity: e.Identity(), Signed: signed, Files: []File{{s.BodySHA256, s.BodySize}}}, nil
}

func parseRegistered(b []byte) (*Entry, error) {
	r, err := ParseRegistry(b)
	if err != nil {
		return nil, err
	}
	return &Entry{Kind: Registered, Identity: sha256.Sum256(b), Files: []File{{Sum: r.File}}, Registry: r}, nil
}

func parseComplaints(b []byte) (*Entry, error) {
	if _, err := ticket.ParseList(b); err != nil {
		return nil, err
	}
	return &Entry{Kind: Complaints, Identity: sha256.Sum256(b)}, nil
}

func parseAnchor(b []byte) (*Entry, error) {
	n, err := checkpoint.ParseNote(b)
	if err != nil {
		return nil, fmt.Errorf("reading entry: neither an envelope nor a note: %w", err)
	}
	c, err := checkpoint.ParseCheckpoint(n.Text)
	if err != nil {
		return nil, fmt.Errorf("reading anchor %s: %w", canonical.Quote(n.Text), err)
	}
	return &Entry{Kind: Anchor, Identity: sha256.Sum256(b), Head: &c}, nil
}

// Identity returns the key by which a log detects duplicates of an entry. It parses only as much as it needs.
func Identity(b []byte) ([sha256.Size]byte, error) {
	if len(b) > 0 && b[0] != '{' {
		return sha256.Sum256(b), nil
	}
	e, err := declaration.ParseEnvelope(b)
	if err != nil {
		return [sha256.Size]byte{}, err
	}
	return e.Identity(), nil
}
