package entry

import (
	"bytes"
	"crypto/sha256"
	"errors"
	"fmt"
	"strings"

	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// Registry is an entry of a registry: the hash of its file, and the hash of the roster after it.
//
//	cityproof/registry/v1
//	<SHA-256 of the file, base64>
//	<root of the roster's tree, base64>
type Registry struct {
	File   [sha256.Size]byte
	Roster proof.Hash
}

const registryHeader = "cityproof/registry/v1\n"

// IsRegistry reports whether an entry has the prefix of a registry entry.
func IsRegistry(b []byte) bool { return bytes.HasPrefix(b, []byte(registryHeader)) }

// Format writes the entry.
func (r *Registry) Format() []byte {
	return []byte(registryHeader + proof.Hash(r.File).String() + "\n" + r.Roster.String() + "\n")
}

// ParseRegistry reads an entry of a registry. It accepts exactly what Format writes.
func ParseRegistry(b []byte) (*Registry, error) {
	lines := strings.Split(strings.TrimPrefix(string(b), registryHeader), "\n")
	if !IsRegistry(b) || len(lines) != 3 || lines[2] != "" {
		return nil, errors.New("reading an entry of the registry: want a header and two hashes, each on a line of its own")
	}
	file, err := proof.ParseHash(lines[0])
	if err != nil {
		return nil, fmt.Errorf("reading an entry of the registry: its file: %w", err)
	}
	roster, err := proof.ParseHash(lines[1])
	if err != nil {
		return nil, fmt.Errorf("reading an entry of the registry: its roster: %w", err)
	}
	return &Registry{File: file, Roster: roster}, nil
}
