package config

import (
	"errors"
	"fmt"

	"filippo.io/age"
)

// Backup says where a pilot backs itself up. The zero value means that it does not.
type Backup struct {
	Folder string `yaml:"folder"`
	// Recipient is the public half of the age key on the printed sheet.
	Recipient string `yaml:"recipient"`
}

func (c *Config) checkBackup() error {
	if c.Backup.Folder == "" {
		return nil
	}
	if c.Cities == "" {
		return errors.New("backup.folder: only a pilot backs itself up; other nodes have cityproof-node backup")
	}
	if _, err := age.ParseX25519Recipient(c.Backup.Recipient); err != nil {
		return fmt.Errorf("backup.recipient: want the key that cityproof-node set-backup writes: %w", err)
	}
	return nil
}
