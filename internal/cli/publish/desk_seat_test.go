package publish

import (
	"testing"

	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/desk/frame"
	"github.com/cityproof/cityproof/internal/desk/gate"
)

func TestAServedDeskCallsOnlyNamedServers(t *testing.T) {
	home := t.TempDir()
	o := &access{a: &app.App{Getenv: func(string) string { return home }}, seat: &gate.Seat{Served: frame.Served{Node: "https://pilot.example/nl-dorp"}}}
	o.a.Nodes.Allowed = o.mayCall
	nodes := o.a.Nodes.Clone()
	for address, want := range map[string]bool{
		"https://pilot.example/registry": true, "https://pilot.example:8443/nl-dorp": false, "https://pilot.example.test": false, "http://localhost:8080": false,
	} {
		if _, err := nodes.Open(address); (err == nil) != want {
			t.Errorf("Open(%q) = %v, want allowed: %v", address, err, want)
		}
	}
}
