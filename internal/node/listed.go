package node

import (
	"cmp"
	"fmt"
	"log/slog"
	"net/http"
	"path/filepath"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/peers/loglist"
	"github.com/cityproof/cityproof/internal/peers/witness"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// listedFile, in the state directory, holds the logs that the witness took over from lists.
const listedFile = "witness-logs"

// openListed opens the logs that the member's witness took over from public lists, if it reads any.
func (m *member) openListed(cfg *config.Config, extra map[string]witness.Log, logger *slog.Logger) (err error) {
	if len(cfg.Witness.LogLists) == 0 {
		return nil
	}
	own := map[string]bool{}
	for _, member := range cfg.Members {
		origin, err := member.Origin()
		if err != nil {
			return err
		}
		own[origin] = true
	}
	m.listed, err = loglist.Open(loglist.Options{
		File: filepath.Join(m.cfg.State, listedFile), URLs: cfg.Witness.LogLists, Transport: operatorTransport(), Logger: logger,
		Reserved: func(origin string) bool {
			_, named := extra[origin]
			return named || own[origin] || m.alliance != nil && m.alliance.names(origin)
		},
	})
	return err
}

// names reports whether an origin is or was that of a member's log or of the registry.
func (a *alliance) names(origin string) bool {
	return a.follower.Newest().Since(origin) > 0 ||
		slices.ContainsFunc(a.follower.Versions(), func(v *root.Root) bool { return v.Terms.Registry.Origin == origin })
}

// listedLog returns a log that was taken over from a list. A member of an alliance serves none until it has read the
// registry, because any origin may be a member's.
func (m *member) listedLog(origin string) (witness.Log, bool) {
	if a := m.alliance; m.listed == nil || a != nil && (a.roster().Root() == nil || a.forgot()) {
		return witness.Log{}, false
	}
	return m.listed.Log(origin)
}

// aboutWitness answers GET /witness/about with what the operator of a log needs in order to use this witness.
func (n *node) aboutWitness(m *member) http.HandlerFunc {
	return func(w http.ResponseWriter, _ *http.Request) {
		site, key := strings.TrimSuffix(m.cfg.URL, "/"), m.witness.Key()
		openToAll(w)
		w.Header().Set("Content-Type", "text/plain; charset=utf-8")
		fmt.Fprintf(w, "This Cityproof node is a witness (c2sp.org/tlog-witness). It cosigns a log's head\n"+
			"only if that extends the last one it signed.\n\noperator  %s\nvkey      %s\naddress   %s/witness/add-checkpoint\n",
			cmp.Or(n.cfg.Witness.Operator, m.cfg.City+", "+site), checkpoint.FormatVKey(key), site)
		for _, list := range n.cfg.Witness.LogLists {
			fmt.Fprintf(w, "list      %s\n", list)
		}
		fmt.Fprintf(w, "\nIts line in a policy (c2sp.org/tlog-policy):\n\nwitness %s %s %s/witness\n\n", m.cfg.City, checkpoint.FormatVKey(key), site)
		if m.listed == nil {
			fmt.Fprint(w, "It reads no public list of logs. Ask the operator to add yours.\n")
			return
		}
		fmt.Fprintf(w, "The lists are read daily. Only new logs are taken over: a list never changes or\n"+
			"removes one. Logs taken over: %d of at most %d. Each is held to its qpd, and all\n"+
			"together get %d cosignatures a second. A log's origin must be the name of its\n"+
			"Ed25519 key. This witness uses no bastion.\n\n"+
			"Each city that joins makes the public witness network stronger, and gives others\n"+
			"one more reason to trust it.\n", m.listed.Len(), loglist.MaxLogs, loglist.PerSecond)
	}
}
