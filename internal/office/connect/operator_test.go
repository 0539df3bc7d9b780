package connect

import (
	"testing"

	"github.com/cityproof/cityproof/internal/audit/remote"
	"github.com/cityproof/cityproof/internal/office/profile"
)

func TestAServedDeskCallsOnlyNamedServers(t *testing.T) {
	home := t.TempDir()
	user := &Session{Profile: &profile.Profile{Getenv: func(string) string { return home }, Nodes: new(remote.Nodes)}}
	NewOfficer(user, OfficerOptions{Operator: &Operator{Node: "https://pilot.example/nl-dorp"}})
	nodes := user.Nodes.Clone()
	for address, want := range map[string]bool{
		"https://pilot.example/registry": true, "https://pilot.example:8443/nl-dorp": false, "https://pilot.example.test": false, "http://localhost:8080": false,
	} {
		if _, err := nodes.Open(address); (err == nil) != want {
			t.Errorf("Open(%q) = %v, want allowed: %v", address, err, want)
		}
	}
}
