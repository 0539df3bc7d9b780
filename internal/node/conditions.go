package node

import (
	"context"
	"fmt"
	"net"
	"strings"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/cityproof/cityproof/internal/node/condition"
	"github.com/cityproof/cityproof/internal/node/outbox"
	"github.com/cityproof/cityproof/internal/node/wake"
)

// refreshPatience is how long status is kept waiting for the mail server.
const refreshPatience = 8 * time.Second

// server words the next steps of conditions.
func (n *node) server() condition.Server { return condition.ServerOf(n.cfg.File()) }

// keepConditions keeps the node's list until ctx ends.
func (n *node) keepConditions(ctx context.Context, box *outbox.Outbox) {
	server := n.server()
	mail := &mailTrial{cfg: n.cfg, box: box}
	n.mail.Store(mail)
	var trying sync.WaitGroup
	defer trying.Wait()
	trying.Go(func() { mail.keep(ctx) })
	n.conditions.Watch(func(r *condition.Report) { mail.report(r, server) })
	n.conditions.Run(ctx, condition.Options{
		Dir: n.cfg.Members[0].State, Outbox: box, HowToLook: server.NodeCommand("status"), Now: n.cfg.Now, Logger: n.opts.Logger,
	})
}

// refreshConditions is what status asks for. The login to the mail server is otherwise up to an hour old.
func (n *node) refreshConditions(ctx context.Context) {
	mail := n.mail.Load()
	if mail == nil || !n.cfg.Alerts.Mail.IsSet() {
		return
	}
	trying, cancel := context.WithTimeout(ctx, refreshPatience)
	defer cancel()
	mail.refresh(trying)
	// The outbox and the gate each need a moment to find that the new login works.
	for desks := n.desks.Load(); mail.isLoginNew() && trying.Err() == nil; wake.Wait(trying, time.Second/2, nil) {
		if desks != nil && desks.failsToMail() {
			desks.trial.Hurry(trying)
		} else if !mail.box.IsServerRefusing() {
			break
		}
	}
	n.conditions.Hurry(ctx)
}

// watchMembers adds the sources of a node that has its logs open.
func (n *node) watchMembers() {
	server := n.server()
	n.conditions.Watch(func(r *condition.Report) { n.reportLogs(r, server) })
	n.conditions.Watch(n.members.diskSource())
	for _, a := range n.members.alliances {
		n.conditions.Watch(a.Conditions(server))
	}
	if n.towns != nil {
		n.conditions.Watch(n.towns.reportClosed)
		n.conditions.Watch(func(r *condition.Report) { n.towns.reportWaitingSettings(r, server) })
		n.conditions.Watch(func(r *condition.Report) { noteOperator(r, n.cfg, n.members.alliances[0].Root()) })
	}
}

// startTrials tries the pages and the desks until ctx ends. addr is that of the web port.
func (n *node) startTrials(ctx context.Context, g *errgroup.Group, addr net.Addr) {
	server := n.server()
	if len(n.members.sites.All()) > 0 { // A registry has no pages.
		pages := &n.tried
		n.conditions.Watch(func(r *condition.Report) { pages.report(r, server) })
		g.Go(func() error { pages.keep(ctx, addr); return nil })
	}
	if n.opts.Desks != nil {
		desks := &desksTrial{node: n}
		n.desks.Store(desks)
		n.conditions.Watch(func(r *condition.Report) { desks.report(r, server) })
		g.Go(func() error { desks.keep(ctx); return nil })
	}
}

// reportLogs gives each log its gravest condition, which explains the others.
func (n *node) reportLogs(r *condition.Report, server condition.Server) {
	n.members.reportHalts(r, server)
	var notFinal []string
	var cause string // of the first
	open := 0
	var worked signing
	for _, m := range n.members.all.All() {
		if m.hasLeftHost() {
			continue
		}
		worked.add(m)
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
	n.reportSigning(r, worked)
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

// sentence makes one of the text of an error.
func sentence(text string) string {
	return strings.ToUpper(text[:1]) + strings.TrimSuffix(text[1:], ".") + "."
}
