package node

import (
	"context"
	"crypto/ed25519"
	"net/http"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/node/telemetry"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/serve/priority"
	"github.com/cityproof/cityproof/internal/serve/tileserver"
)

// role is what a log is to the rest of the world. It is chosen once, when the log is opened:
//
//   - loneRole: a city's log outside any alliance. trust.json says who may publish.
//   - cityRole: a city's log with a root.json. The registry says who may publish, once it has
//     admitted the city. Until then the door answers as that of a lone log.
//   - registryRole: the registry of an alliance, which takes files and no declarations.
type role interface {
	// publisher returns the key with this id if it may sign the entry at index.
	publisher(id declaration.KeyID, index uint64) (ed25519.PublicKey, bool)
	// obey says whether to obey the erasure notice at index now, or never. If it says neither, it
	// is asked again later.
	obey(notice *declaration.Signed, index uint64) (now, never bool)
	// refusalReason says why the log takes nothing now, or returns "".
	refusalReason() string
	// mirrors returns the copies of the log on other nodes.
	mirrors() []*client.LogReader

	// open opens what the role needs beside the log. The ledger is open by then. The methods above
	// may be called earlier, while the ledger opens.
	open(ctx context.Context) error
	// watch adds the role's metrics.
	watch(metrics *telemetry.Metrics)
	// routes adds what only this role serves on the public port.
	routes(mux *http.ServeMux, files *tileserver.Server, gate *priority.Gate)
	// run does the role's background work until ctx ends.
	run(ctx context.Context)
}

// chooseRole returns the role that a member's configuration gives it.
func (ms *members) chooseRole(m *member) (role, error) {
	if m.cfg.Registry {
		a, err := ms.join(m, nil)
		return &registryRole{allied: a}, err
	}
	s, err := newSite(m)
	if err != nil {
		return nil, err
	}
	m.site = s
	alone := &loneRole{site: s}
	if m.cfg.Root == "" {
		s.role = alone
		return alone, nil
	}
	a, err := ms.join(m, s.logKeys)
	if err != nil {
		return nil, err
	}
	city := &cityRole{allied: a, lone: alone}
	if m.cfg.Folder != "" {
		s.applicant = applicantOf(m.whole, m.cfg, a.alliance)
		city.host, _ = ms.all.All()[0].role.(*cityRole)
	}
	s.role = city
	s.alliance = a.alliance
	return city, nil
}
