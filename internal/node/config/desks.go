package config

import (
	"errors"
	"fmt"
	"net/url"
	"slices"
)

// CheckDesks refuses a wrong address of the desks, and one that the node could not serve itself.
func (c *Config) CheckDesks() error {
	if u, err := url.Parse(c.Desks); c.Desks != "" && (err != nil || u.Host == "" || c.Desks != "https://"+u.Host && c.Desks != "http://"+u.Host) {
		return fmt.Errorf("desks: %q: want an address without a path or a last slash, such as https://desks.town.example", c.Desks)
	}
	if c.DesksFolder == "" {
		return nil
	}
	if c.Cities == "" || c.Desks == "" {
		return errors.New("desks_folder: it is for a pilot, which also needs the setting desks")
	}
	if hostOf(c.Desks) == hostOf(c.Members[0].URL) {
		return fmt.Errorf("desks: %q needs a host name of its own, or the towns' attachments on the public site could reach the officers' logins", c.Desks)
	}
	return nil
}

// Private lists the files and folders that the gate of DesksFolder must not read. The mail server's
// login is not among them, because the gate sends mail too.
func (c *Config) Private() []string {
	paths := []string{c.Cities, c.TLS.Key, c.TLS.Autocert.Cache}
	for _, m := range c.Members {
		k := m.Keys
		paths = append(paths, m.Data, m.State, m.Mirror, m.Index, m.Tray, k.PassphraseFile,
			k.LogEd25519, k.LogMLDSA44, k.NextLogEd25519, k.NextLogMLDSA44, k.Witness, k.Mirror, k.Node, k.TLS)
	}
	return slices.DeleteFunc(paths, func(path string) bool { return path == "" })
}
