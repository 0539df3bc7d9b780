package config

import (
	"strings"
	"testing"
)

func TestHostsAreSpelledAsTheDNSDoes(t *testing.T) {
	c := Config{Desks: "https://Werkplek.Súdwâl.example:443"}
	c.TLS.Autocert.Hosts = []string{"Log.Súdwâl.example."}
	c.setDefaults()
	if c.Desks != "https://werkplek.xn--sdwl-doa5l.example" || c.TLS.Autocert.Hosts[0] != "log.xn--sdwl-doa5l.example" {
		t.Errorf("the desks are at %s, and certificates are for %s", c.Desks, c.TLS.Autocert.Hosts)
	}
	if _, err := (&Member{URL: "https://súdwâl.example"}).Origin(); err == nil || !strings.Contains(err.Error(), "write https://xn--sdwl-doa5l.example") {
		t.Errorf("Origin = %v, want the spelling that works", err)
	}
}
