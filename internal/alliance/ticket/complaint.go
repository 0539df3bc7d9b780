package ticket

import (
	"bytes"
	"crypto/sha256"
	"errors"
	"fmt"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

const (
	// MaxText is the most characters of a complaint.
	MaxText = 4000
	// MaxFile is the most bytes of a ticket file.
	MaxFile = utf8.UTFMax*MaxText + 1024
)

// The reasons why a node gives no ticket.
var (
	ErrText   = errors.New("a complaint is 1 to 4,000 characters of plain text")
	ErrRecord = errors.New("this node's city has no such record")
	ErrSender = errors.New("too many complaints came from your network today")
	ErrFull   = errors.New("too many complaints about this record or this city came today")
	ErrClosed = errors.New("this node can't take complaints now")
)

// Complaint is the content of a ticket file.
type Complaint struct {
	Ticket
	Signature checkpoint.Signature
	// Salt and Text are empty if the text was left out or erased.
	Salt [32]byte
	Text string
}

// CleanText returns a text with Unix line ends and without white space around it, or ErrText.
func CleanText(text string) (string, error) {
	text = strings.TrimSpace(strings.ReplaceAll(text, "\r\n", "\n"))
	control := func(r rune) bool { return unicode.IsControl(r) && r != '\n' && r != '\t' }
	if text == "" || !utf8.ValidString(text) || utf8.RuneCountInString(text) > MaxText || strings.ContainsFunc(text, control) {
		return "", ErrText
	}
	return text, nil
}

// Sum returns the hash of a text. Without the salt, nobody can test a guess of the text.
func Sum(salt [32]byte, text string) Hash { return sha256.Sum256(append(salt[:], text...)) }

// WithoutText returns only the signed ticket, which its holder can show to anybody.
func (c *Complaint) WithoutText() *Complaint {
	return &Complaint{Ticket: c.Ticket, Signature: c.Signature}
}

const saltMark = "\nsalt "

// Format writes the ticket file. The signature must come from a checkpoint.Signer or from Parse.
func (c *Complaint) Format() []byte {
	b, err := checkpoint.FormatNote(&checkpoint.Note{Text: c.Statement(), Sigs: []checkpoint.Signature{c.Signature}})
	if err != nil {
		panic(err)
	}
	if c.Text == "" {
		return b
	}
	return fmt.Appendf(b, "%s%x\n%s\n", saltMark, c.Salt, c.Text)
}

// Parse reads a ticket file, and checks its text against the hash. It does not verify the signature.
func Parse(b []byte) (*Complaint, error) {
	if len(b) > MaxFile {
		return nil, fmt.Errorf("reading ticket: more than %d bytes", MaxFile)
	}
	signed, private, hasText := bytes.Cut(b, []byte(saltMark))
	note, err := checkpoint.ParseNote(signed)
	if err != nil {
		return nil, fmt.Errorf("reading ticket: %w", err)
	}
	c := &Complaint{Signature: note.Sigs[0]}
	if c.Ticket, err = parseStatement(note.Text); err != nil {
		return nil, fmt.Errorf("reading ticket: %w", err)
	}
	if hasText {
		salt, text, _ := strings.Cut(string(private), "\n")
		if c.Salt, err = ParseHash(salt); err == nil {
			c.Text, err = CleanText(text)
		}
		if err != nil || Sum(c.Salt, c.Text) != c.Hash {
			return nil, errors.New("reading ticket: its text is not the one that the city received")
		}
	}
	if !bytes.Equal(c.Format(), b) {
		return nil, fmt.Errorf("reading ticket: %w", errSpelling)
	}
	return c, nil
}

// Verify checks that one of a log's keys signed the ticket.
func (c *Complaint) Verify(keys []*checkpoint.Verifier) error {
	for _, key := range keys {
		if _, err := key.Verify(c.Statement(), c.Signature); err == nil {
			return nil
		}
	}
	return fmt.Errorf("the ticket is not signed by the log of %s", c.City)
}
