package node

import (
	"fmt"
	"net"
	"net/http"

	"github.com/cityproof/cityproof/internal/node/condition"
	"github.com/cityproof/cityproof/internal/register/hostname"
)

// Desks is the gate of a pilot that serves the desks itself. It runs in another process.
type Desks interface {
	http.Handler
	// Trouble says why the gate does not run, or returns nil.
	Trouble() error
	// MailTrouble says why the mail server takes no login link, or returns nil.
	MailTrouble() error
}

// routeDesks passes the requests for the desks' host name to the gate, and all others to site.
func (n *node) routeDesks(site http.Handler) http.Handler {
	desks := n.opts.Desks
	if desks == nil {
		return site
	}
	n.conditions.Watch(n.reportDesks)
	host := n.cfg.OwnHosts()[1]
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		// The port does not count, because a browser sends the desks' cookies to every port of their host.
		asked, _, err := net.SplitHostPort(r.Host)
		if err != nil {
			asked = r.Host
		}
		if hostname.Spell("", asked) == host {
			desks.ServeHTTP(w, r)
			return
		}
		site.ServeHTTP(w, r)
	})
}

func (n *node) reportDesks(r *condition.Report) {
	if err := n.opts.Desks.Trouble(); err != nil {
		r.Add(condition.DesksDown, "", fmt.Sprintf("No officer can open a desk at %s, because the gate does not stay up: %v. Mend that, and the node starts the gate again within a minute. %s",
			n.cfg.Desks, err, n.server().Output()))
		return
	}
	if err := n.opts.Desks.MailTrouble(); err != nil {
		r.Add(condition.MessagesFail, "login links", fmt.Sprintf("The last link with which an officer would log in was not mailed. The mail server said: %v. This ends with the next link that it takes, or after an hour without a request. This sends a sample:%s",
			err, n.server().NodeCommand("test-alerts")))
	}
	r.Note("The desks are served at " + n.cfg.Desks + ".")
}
