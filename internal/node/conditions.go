package node

import (
	"cmp"
	"context"
	"fmt"
	"strings"

	"github.com/cityproof/cityproof/internal/node/condition"
	"github.com/cityproof/cityproof/internal/node/federation"
	"github.com/cityproof/cityproof/internal/node/outbox"
)

// server words the next steps of conditions.
func (n *node) server() condition.Server { return condition.ServerOf(n.cfg.File()) }

// keepConditions keeps the node's list until ctx ends.
func (n *node) keepConditions(ctx context.Context, box *outbox.Outbox) {
	server := n.server()
	n.conditions.Watch(func(r *condition.Report) { n.reportMessages(r, box, server) })
	n.conditions.Run(ctx, condition.Options{
		Dir: n.cfg.Members[0].State, Outbox: box, HowToLook: server.NodeCommand("status"), Now: n.cfg.Now, Logger: n.opts.Logger,
	})
}

// watchMembers adds the sources of a node that has its logs open.
func (n *node) watchMembers() {
	server := n.server()
	n.conditions.Watch(func(r *condition.Report) { n.reportLogs(r, server) })
	n.conditions.Watch(func(r *condition.Report) { n.reportPages(r, server) })
	n.conditions.Watch(n.members.diskSource())
	for _, a := range n.members.alliances {
		n.conditions.Watch(federation.Conditions(a, server))
	}
	if n.towns != nil {
		n.conditions.Watch(n.towns.reportClosed)
		n.conditions.Watch(func(r *condition.Report) { noteOperator(r, n.cfg, n.members.alliances[0].Root()) })
	}
}

// reportLogs gives each log its gravest condition, which explains the others.
func (n *node) reportLogs(r *condition.Report, server condition.Server) {
	n.members.reportHalts(r, server)
	var notFinal []string
	var cause string // of the first
	open := 0
	for _, m := range n.members.all.All() {
		if m.hasLeftHost() {
			continue
		}
		why := m.ledger.ReadOnly()
		switch {
		case m.foreign() != nil:
			r.Add(condition.ForeignHead, m.name(), sentence(m.foreign().Error())+"\n"+foreignAdvice)
		case m.db.Err() != nil || m.signerHalt() != nil: // reportHalts has it.
		case m.damages.Reason() != "":
			r.Add(condition.Damage, m.name(), sentence(m.damages.Reason())+" See cityproof-node help runbook#cityproofdamage.")
		case why != "":
			r.Add(condition.ReadOnly, m.name(), "Readers are served, but nobody can publish: "+why+". See cityproof-node help runbook#cityproofreadonly.")
		default:
			open++
			if failure := m.roundFailure.Load(); failure != nil {
				if notFinal == nil {
					cause = *failure
				}
				notFinal = append(notFinal, m.name())
			}
		}
	}
	for _, name := range notFinal {
		r.Add(condition.NotFinal, name, fmt.Sprintf("The witnesses have not signed the newest head, so receipts are not final. The node keeps asking. For %s it says: %.500s. See cityproof-node help runbook#cityproofnotfinal.",
			notFinal[0], cause))
	}
	if open > 0 && !n.cfg.Members[0].Follow {
		r.Note(fmt.Sprintf("Logs that can be written: %d.", open))
	}
}

// name is what the operator calls a log.
func (m *member) name() string {
	if m.cfg.Registry {
		return "the registry"
	}
	return m.cfg.City
}

func (n *node) reportPages(r *condition.Report, server condition.Server) {
	for _, x := range n.indexers {
		if first := x.sites[0].cfg; !x.index.Available() {
			r.Add(condition.PagesDown, first.City, fmt.Sprintf("The pages answer 503, because the node has no index. Free at least %d MiB on the disk of %s. They return within ten minutes. %s",
				indexReserve>>20, first.Index, server.Output()))
		}
	}
}

func (n *node) reportMessages(r *condition.Report, box *outbox.Outbox, server condition.Server) {
	var firstCity *outbox.Trouble
	for _, t := range box.Troubles() {
		subject, try := cmp.Or(t.City, t.Channel), server.NodeCommand("test-alerts")
		mend := "Mend that, or correct the section alerts in " + server.Config() + ". After a change of the file, restart the node."
		if t.City != "" { // One example does for all cities.
			firstCity = cmp.Or(firstCity, new(t))
			t, try = *firstCity, try+" --city "+firstCity.City
			mend = "Ask the city for an address that works, and set it as remind.to in its node.yaml. Then restart the node."
		}
		r.Add(condition.MessagesFail, subject, fmt.Sprintf("What waits is tried again for a month. The %s says: %.500v. %s This sends a sample:%s", t.Channel, t.Err, mend, try))
	}
	if n.cfg.Alerts.Ways() == 0 {
		r.Note("Nobody is told when something goes wrong. To change that, set alerts in " + server.Config() + ".")
	}
}

// sentence makes one of the text of an error.
func sentence(text string) string {
	return strings.ToUpper(text[:1]) + strings.TrimSuffix(text[1:], ".") + "."
}
