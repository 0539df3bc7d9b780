package admin

import (
	"errors"
	"fmt"
	"io/fs"

	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/folder"
)

// Check validates the key files, trust files, certificates and the file of organisations that a
// start needs. It takes no locks.
func Check(cfg *config.Config) error {
	errs := []error{cfg.Unread}
	for _, m := range cfg.Members {
		err := checkMember(m)
		if err == nil {
			_, err = folder.Policy(cfg, m)
		}
		if err != nil {
			errs = append(errs, fmt.Errorf("%s: %w", m.City, err))
		}
	}
	if _, err := folder.Directory(cfg); err != nil {
		errs = append(errs, err)
	}
	if _, err := cfg.Alerts.Mail.Open(); err != nil {
		errs = append(errs, err)
	}
	if !cfg.Store.IsSet() {
		errs = append(errs, folder.CheckEmbedded(cfg))
	}
	if cfg.TLS.Certificate != "" {
		_, err := folder.ReadKeyPair(cfg.TLS.Certificate, cfg.TLS.Key)
		if err != nil {
			errs = append(errs, fmt.Errorf("reading TLS certificate: %w", err))
		}
	}
	return errors.Join(errs...)
}

// CheckCity is Check for one of a pilot's cities.
func CheckCity(m config.Member) error {
	return errors.Join(checkMember(m), folder.CheckEmbedded(&config.Config{Members: []config.Member{m}}))
}

func checkMember(m config.Member) error {
	vkeys, err := folder.VKeys(m)
	if err != nil || m.Registry {
		return err
	}
	origin, err := m.Origin()
	if err != nil {
		return err
	}
	if _, err = folder.OpenTrust(m.Trust, origin, vkeys...); err != nil || m.Root == "" {
		return err
	}
	if _, err = folder.ReadRoot(m.Root); m.Join != "" && errors.Is(err, fs.ErrNotExist) {
		err = nil // The node waits for it.
	}
	errs := []error{err}
	for _, k := range []struct {
		role signingkey.Role
		file string
	}{{signingkey.Witness, m.Keys.Witness}, {signingkey.Mirror, m.Keys.Mirror}, {signingkey.Node, m.Keys.Node}, {signingkey.TLS, m.Keys.TLS}} {
		key, err := signingkey.ReadFile(k.file, folder.Passphrase(m.Keys))
		if err == nil && key.Role != k.role {
			err = fmt.Errorf("%s was made as a %s key", k.file, key.Role)
		}
		if err != nil {
			errs = append(errs, fmt.Errorf("the %s key: %w", k.role, err))
		}
	}
	return errors.Join(errs...)
}
