package hosting

import (
	"errors"
	"io/fs"
	"net/url"
	"os"
	"path/filepath"
	"time"

	"github.com/goccy/go-yaml"

	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/ground/durable"
	"github.com/cityproof/cityproof/internal/ground/textfile"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/folder"
)

// Departure turns the folder of a pilot's city into a node of its own, at the same address.
type Departure struct {
	// File is the city's node.yaml, and Config is what it will say.
	File   string
	Config *config.Config

	text []byte
}

// PlanDeparture chooses the settings with which a pilot's city asks to join at a secretariat's
// address. A port of 0 stands for the next free one. It writes nothing.
func PlanDeparture(pilot *config.Config, city config.Member, secretariat string, httpPort, grpcPort int) (*Departure, error) {
	u, err := url.Parse(city.URL)
	if err != nil {
		return nil, err
	}
	grpcHost := ""
	if isLocal(u) {
		grpcHost = u.Hostname()
	}
	others := []neighbour{{Config: pilot}}
	for _, left := range pilot.Left {
		others = append(others, neighbour{Config: left})
	}
	taken := portsOf(others)
	if httpPort, err = taken.take("127.0.0.1", httpPort, portOf(pilot.HTTP.Listen), "give another --http-port"); err != nil {
		return nil, err
	}
	if grpcPort, err = taken.take(grpcHost, grpcPort, httpPort, "give another --grpc-port"); err != nil {
		return nil, err
	}
	d := &Departure{File: filepath.Join(city.Folder, "node.yaml")}
	old, err := os.ReadFile(d.File)
	if err != nil {
		return nil, err
	}
	var settings map[string]any
	var list struct{ Members []map[string]any }
	for _, into := range []any{&settings, &list} {
		if err := yaml.UnmarshalWithOptions(textfile.Decode(old), into, yaml.AllowDuplicateMapKey()); err != nil {
			return nil, err
		}
	}
	own := list.Members[0] // The pilot has read it.
	own["join"], own["root"] = secretariat, "root.json"
	delete(own, "base_path")
	settings["members"] = []any{own}
	settings["http"] = map[string]string{"listen": join("127.0.0.1", httpPort)}
	settings["grpc"] = map[string]string{"listen": join(grpcHost, grpcPort), "public": join(u.Hostname(), grpcPort)}
	if d.text, err = yaml.Marshal(settings); err != nil {
		return nil, err
	}
	d.Config, err = config.Parse(d.text, city.Folder)
	return d, err
}

// Write changes the folder, and may be repeated. trust says who may publish until the city is
// admitted. The pilot's root.json and state/root are set aside, because a node would take them for
// its new alliance's.
func (d *Departure) Write(trust *receipt.Trust, now time.Time) error {
	m := d.Config.Members[0]
	if v, err := folder.ReadRoot(m.Root); err == nil && !v.IsPilot() { // An earlier run has fetched it.
		if err := os.Remove(m.Root); err != nil {
			return err
		}
	}
	for _, old := range []string{m.Root, filepath.Join(m.State, "root")} {
		if err := os.Rename(old, old+".pilot"); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
	}
	if err := folder.WriteTrust(m.Trust, trust); err != nil {
		return err
	}
	if err := invite(filepath.Dir(d.File), ".", now); err != nil {
		return err
	}
	return durable.WriteFile(d.File, d.text, 0o600)
}
