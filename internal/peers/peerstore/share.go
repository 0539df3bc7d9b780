package peerstore

import (
	"bytes"
	"crypto/sha256"
	"fmt"
)

// PutFunc durably stores a head where other machines find it. FORMAT.md describes the value.
type PutFunc func(origin [sha256.Size]byte, value []byte) error

// Share merges the heads that other machines signed with the same keys, and keeps the later one of each log on both sides.
// From then on Update calls put before it stores a head here. Call it before any other method.
func (s *Store) Share(theirs map[[sha256.Size]byte][]byte, put PutFunc) error {
	for origin, value := range theirs {
		h, err := parse(value)
		if err != nil {
			return err
		}
		old, err := s.read(origin)
		if err == nil && !h.equal(old) && s.forward(old, h) == nil {
			err = s.write(origin, h)
		}
		if err != nil {
			return fmt.Errorf("taking over a witnessed head: %w", err)
		}
	}
	s.put = put
	return s.each(func(origin [sha256.Size]byte, h Head) error {
		if value := h.format(); !bytes.Equal(value, theirs[origin]) {
			return put(origin, value)
		}
		return nil
	})
}
