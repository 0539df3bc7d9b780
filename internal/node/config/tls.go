package config

import (
	"cmp"
	"errors"
	"fmt"
	"net"
	"net/url"
	"slices"

	"github.com/cityproof/cityproof/internal/register/hostname"
)

// LetsEncrypt is the directory of the default certificate authority.
const LetsEncrypt = "https://acme-v02.api.letsencrypt.org/directory"

// TLS is how the public ports are encrypted: files, autocert, or neither where a
// proxy stands in front.
type TLS struct {
	Certificate string   `yaml:"certificate"`
	Key         string   `yaml:"key"`
	Autocert    Autocert `yaml:"autocert"`
}

// IsSet reports whether the node encrypts its ports itself.
func (t TLS) IsSet() bool { return t.Certificate != "" || len(t.Autocert.Hosts) > 0 }

// Autocert gets certificates by ACME.
type Autocert struct {
	Hosts []string `yaml:"hosts"`
	// OwnHosts adds Config.OwnHosts to Hosts, so that the certificates follow a new address.
	OwnHosts bool   `yaml:"own_hosts"`
	Cache    string `yaml:"cache"`
	Email    string `yaml:"email"`
	// Directory is that of the certificate authority; empty: LetsEncrypt.
	Directory string `yaml:"directory"`
	// Redirect is an address on which plain HTTP is sent on to https; empty: none.
	Redirect string `yaml:"redirect"`
}

// Authority returns the directory of the certificate authority.
func (a Autocert) Authority() string { return cmp.Or(a.Directory, LetsEncrypt) }

// OwnHosts returns the host name of the first member, and that of the desks if the node serves them.
func (c *Config) OwnHosts() (hosts []string) {
	if len(c.Members) > 0 {
		hosts = append(hosts, hostOf(c.Members[0].URL))
	}
	if c.DesksFolder != "" {
		hosts = append(hosts, hostOf(c.Desks))
	}
	return hosts
}

// hostOf returns the host name of an address without its port, or "" if it is no address.
func hostOf(address string) string {
	u, err := url.Parse(hostname.InURL(address))
	if err != nil {
		return ""
	}
	return u.Hostname()
}

func (c *Config) setTLSDefaults() {
	auto := &c.TLS.Autocert
	for i, host := range auto.Hosts { // A handshake names a host only so.
		auto.Hosts[i] = hostname.Spell("https", host)
	}
	if !auto.OwnHosts {
		return
	}
	own := c.OwnHosts()
	others := slices.DeleteFunc(auto.Hosts, func(host string) bool { return slices.Contains(own, host) })
	auto.Hosts = append(own, others...)
}

func (t TLS) check() error {
	if (t.Certificate == "") != (t.Key == "") {
		return errors.New("tls: certificate and key go together")
	}
	auto := t.Autocert
	if t.Certificate != "" && len(auto.Hosts) > 0 {
		return errors.New("tls: either certificate files or autocert")
	}
	if len(auto.Hosts) > 0 && auto.Cache == "" {
		return errors.New("tls.autocert.cache: name a folder, or certificates are asked for anew at each start")
	}
	if len(auto.Hosts) == 0 && auto.Directory+auto.Redirect != "" {
		return errors.New("tls.autocert: directory and redirect need hosts or own_hosts")
	}
	if u, err := url.Parse(auto.Authority()); err != nil || u.Scheme != "https" || u.Host == "" {
		return fmt.Errorf("tls.autocert.directory: %q: want an address such as %s", auto.Directory, LetsEncrypt)
	}
	if _, _, err := net.SplitHostPort(auto.Redirect); auto.Redirect != "" && err != nil {
		return fmt.Errorf("tls.autocert.redirect: %q is no address: want for example \":80\"", auto.Redirect)
	}
	return nil
}
