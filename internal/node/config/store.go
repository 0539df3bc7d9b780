package config

import "errors"

// Store keeps the node's logs in a database and Trillian. If it is empty, the node's disk alone holds them.
type Store struct {
	// Database is PostgreSQL's connection string, or a mariadb:// URL.
	Database string `yaml:"database"`
	// Trillian is the host and port of Trillian's log server.
	Trillian string `yaml:"trillian"`
	// TrillianCA is the file of the certificate that vouches for that server; empty: no TLS.
	TrillianCA string `yaml:"trillian_ca"`
}

// IsSet reports whether the configuration names a store.
func (s Store) IsSet() bool { return s.Database != "" }

func (s Store) check() error {
	if s.IsSet() != (s.Trillian != "") {
		return errors.New("store: database and trillian go together")
	}
	return nil
}
