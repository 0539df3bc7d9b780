package config

import (
	"errors"
	"fmt"
	"net"
	"net/url"
	"slices"
	"strings"

	"filippo.io/age"
)

// Backup says where a node backs itself up. The zero value means that it does not.
type Backup struct {
	Folder string `yaml:"folder"`
	// Recipient is the public half of the age key on the printed sheet.
	Recipient string `yaml:"recipient"`
	// IsDeclined says that the file has NoBackup for the folder. Folder is then empty.
	IsDeclined bool `yaml:"-"`
}

// NoBackup stands in place of a folder, as the operator's word that the node shall not back itself up.
const NoBackup = "none"

func (b *Backup) setDefaults() {
	if b.Folder == NoBackup {
		b.Folder, b.IsDeclined = "", true
	}
}

// IsPublic reports whether the member's address leads to more than the visitor's own machine. A node at
// any other address is a rehearsal.
func (m *Member) IsPublic() bool {
	u, err := url.Parse(m.URL)
	if err != nil {
		return false
	}
	host := strings.TrimSuffix(strings.ToLower(u.Hostname()), ".")
	return host != "" && !strings.HasSuffix("."+host, ".localhost") && !net.ParseIP(host).IsLoopback()
}

func (c *Config) checkBackup() error {
	if c.Backup.Folder == "" {
		return nil
	}
	registries := slices.DeleteFunc(slices.Clone(c.Members), func(m Member) bool { return !m.Registry })
	if len(registries) > 1 {
		return errors.New("backup.folder: a backup holds one registry, so give each a node of its own")
	}
	if _, err := age.ParseX25519Recipient(c.Backup.Recipient); err != nil { //nolint:staticcheck // The format of a backup has X25519.
		return fmt.Errorf("backup.recipient: want the key that cityproof-node set-backup writes: %w", err)
	}
	return nil
}
