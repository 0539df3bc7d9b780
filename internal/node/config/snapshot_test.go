package config

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"filippo.io/age"
)

func TestASnapshotNamesWhatWaitsForARestart(t *testing.T) {
	identity, err := age.GenerateX25519Identity() //nolint:staticcheck // The format of a backup has X25519.
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	write := func(name, text string) {
		t.Helper()
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	const settings = "members: [{city: nl-dorp, url: 'https://dorp.example', root: root.json}, {city: nl-dorp, url: 'https://dorp.example/registry', registry: true, root: root.json}]\n" +
		"cities: cities\nalerts: {mail: {to: [a@dorp.example], login_file: login}}\norganisations: names\n"
	write("node.yaml", settings)
	write("names", "first")
	cfg, err := LoadFile(filepath.Join(dir, "node.yaml"))
	if err != nil {
		t.Fatal(err)
	}
	cfg.HTTP.Listen = "127.0.0.1:1" // A flag for one run is no saved change.
	started := cfg.Snapshot()
	for _, c := range []struct{ file, text, want string }{
		{"node.yaml", "# a comment\n" + settings, ""},
		{"node.yaml", settings + "log: {level: info}\ncopies: []\n", ""},
		{"node.yaml", settings + "backup: {folder: saved, recipient: " + identity.Recipient().String() + "}\n", ""},
		{"node.yaml", strings.Replace(settings, "a@", "successor@", 1), "alerts.mail.to"},
		{"node.yaml", strings.Replace(settings, "root.json}", "root.json, look: {site: 'https://dorp.example'}}", 1), "members.0.look.site"},
		{"node.yaml", strings.Replace(settings, ", login_file: login", "", 1) + "scrub: {period: 2h}\n", "alerts.mail.login_file scrub.period"},
		{"node.yaml", settings + "unknown: 1\n", "error"},
		{"node.yaml", settings, ""},
		{"login", "user\nsecond\n", ""},
		{"names", "the second", "organisations"},
		{"names", "first", ""},
	} {
		write(c.file, c.text)
		for range 2 {
			changed, err := started.Changed()
			if err != nil {
				changed = []string{"error"}
			}
			if got := strings.Join(changed, " "); got != c.want {
				t.Errorf("after %q: Changed() = %q, %v, want %q", c.text, got, err, c.want)
			}
		}
	}
}
