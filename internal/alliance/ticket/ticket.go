package ticket

import (
	"encoding/hex"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/cityproof/cityproof/internal/register/declaration"
)

const (
	// AnswerDays is how many days after the day of a complaint its answer is due.
	AnswerDays = 30
	// KeptDays is how many days a node keeps the text of a complaint.
	KeptDays = 90
)

// Hash is the salted SHA-256 of a complaint's text. It is the ticket's number.
type Hash [32]byte

func (h Hash) String() string { return hex.EncodeToString(h[:]) }

// ParseHash reads a hash in lower-case hexadecimal.
func ParseHash(s string) (Hash, error) {
	b, err := hex.DecodeString(s)
	if err != nil || len(b) != len(Hash{}) || Hash(b).String() != s {
		return Hash{}, fmt.Errorf("%.70q is not 64 digits and letters a to f", s)
	}
	return Hash(b), nil
}

// Item is all that a log says of one complaint, besides its day.
type Item struct {
	About declaration.Subject
	Hash  Hash
}

func parseItem(subject, hash string) (it Item, err error) {
	if it.About, err = declaration.ParseSubject(subject); err == nil {
		it.Hash, err = ParseHash(hash)
	}
	return it, err
}

// Ticket is a city's promise to list a complaint in its log.
type Ticket struct {
	Item
	City string
	// Day is the start of the day (UTC) on which the complaint came. The hour could identify its author.
	Day time.Time
}

// Record returns the record's key, as in "nl-kanaalstad/dep/17".
func (t Ticket) Record() string { return t.City + "/" + t.About.String() }

// FileName returns the usual name of the ticket's file.
func (t Ticket) FileName() string { return t.Hash.String()[:8] + ".ticket" }

// ReceivedOn returns the day as YYYY-MM-DD.
func (t Ticket) ReceivedOn() string { return t.Day.Format(time.DateOnly) }

// ListBy returns the last day on which the list may enter the log.
func (t Ticket) ListBy() string { return t.Day.AddDate(0, 0, 1).Format(time.DateOnly) }

// AnswerBy returns the last day on which an answer is in time.
func (t Ticket) AnswerBy() string { return t.Day.AddDate(0, 0, AnswerDays).Format(time.DateOnly) }

// The log's key signs this text, so it must never be a checkpoint: its second line is no number.
const ticketText = "cityproof ticket v1\nabout %s\nreceived %s\nhash %s\n"

// Statement returns the text that the city signs.
func (t Ticket) Statement() string {
	return fmt.Sprintf(ticketText, t.Record(), t.ReceivedOn(), t.Hash)
}

var errSpelling = errors.New("it is not written as a node writes it")

func parseStatement(text string) (t Ticket, err error) {
	var record, day, hash string
	if _, err := fmt.Sscanf(text, ticketText, &record, &day, &hash); err != nil {
		return t, errSpelling
	}
	city, subject, _ := strings.Cut(record, "/")
	if t.Item, err = parseItem(subject, hash); err != nil {
		return t, err
	}
	t.City = city
	if t.Day, err = time.Parse(time.DateOnly, day); err != nil || t.Statement() != text {
		return t, errSpelling
	}
	return t, declaration.CheckMemberID(city)
}
