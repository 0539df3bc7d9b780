package card

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"strings"
)

const (
	// MaxName is the most bytes of a table's name.
	MaxName = 200
	// MaxContent is the most bytes of a card's content.
	MaxContent = 256 << 20
	// MaxSealed is the most bytes of a sealed card, whose content is compressed.
	MaxSealed = 32 << 20

	// MaxCards is how many cards a city may have.
	MaxCards = 1000
	// MaxCitySealed bounds the sealed cards of one city together, in bytes.
	MaxCitySealed = 128 << 20
	// MaxCityContent bounds the contents of one city's cards together, in bytes.
	MaxCityContent = 1 << 30
)

// Card is what a city has decided about one table.
type Card struct {
	// Table is the table's name: any one line of 1 to MaxName bytes. It may be private, so it
	// belongs in no path and in no log of a host.
	Table string
	// Version counts the writes, from 1.
	Version uint64
	// Content is opaque, and has at most MaxContent bytes.
	Content []byte
	// IsVouched is set by the reader: a key that is an officer's of the city today has signed the
	// card, it did not come from a backup, and it has not displaced a write that the reader knew.
	IsVouched bool
	// MayBeOutdated is set by the reader too: the card is not vouched because a later write may be lost.
	MayBeOutdated bool
}

// CheckName returns an error unless a table may have this name.
func CheckName(table string) error {
	if table == "" || len(table) > MaxName || strings.ContainsAny(table, "\r\n") {
		return fmt.Errorf("a table's name is one line of 1 to %d bytes", MaxName)
	}
	return nil
}

// ID stands for a city's table in paths, requests and logs. It has 32 hex digits.
type ID string

const idBytes = 16

// IDOf returns the ID of a city's table.
func IDOf(city, table string) ID {
	sum := sha256.Sum256([]byte("cityproof-card-id\x00" + city + "\x00" + table))
	return ID(hex.EncodeToString(sum[:idBytes]))
}

// IsValid reports whether id has the form that IDOf gives, and so is safe as a file's name.
func (id ID) IsValid() bool {
	return len(id) == 2*idBytes && strings.Trim(string(id), "0123456789abcdef") == ""
}

// Usage adds up the cards of one city.
type Usage struct{ cards, sealed, content int }

// Add counts a card, and reports whether all that were counted are within a city's bounds.
func (u *Usage) Add(s *Sealed) bool {
	u.cards++
	u.sealed += len(s.raw)
	u.content += s.ContentSize

	return u.cards <= MaxCards && u.sealed <= MaxCitySealed && u.content <= MaxCityContent
}
