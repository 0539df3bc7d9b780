package federation

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/node/condition"
	"github.com/cityproof/cityproof/internal/node/folder"
)

// Conditions returns the source of what is wrong with this node's part in the alliance.
func (a *Alliance) Conditions(server condition.Server) condition.Source {
	proofs := &openProofs{alliance: a}
	return func(r *condition.Report) {
		a.reportExpiry(r, server)
		proofs.report(r)
		a.Crossing.report(r, server)
		a.reportQuorum(r, server)
		a.reportWitnesses(r)
		for _, l := range a.local.All() {
			if err := l.witnessTrouble(); err != nil {
				r.Add(condition.WitnessDown, l.cfg.City, fmt.Sprintf("It signs no other member's log: %v. See cityproof-node help runbook#cityproofwitnessdown.", err))
			}
			l.reportMirror(r, server)
			l.reportAstrayMirrors(r)
		}
	}
}

// witnessTrouble says why a member's witness can't sign, unless another condition does. It asks nobody.
func (l *Local) witnessTrouble() error {
	a := l.alliance
	w := a.Root().Witness(l.cfg.City)
	switch {
	case l.cfg.Registry || l.cfg.Folder != "":
		return nil
	case l.witness == nil:
		return errors.New("the heads that it has signed are lost, so it needs new keys")
	case w == nil:
		return l.signedAhead()
	case !w.Key.Key().Equal(l.witness.Key()):
		return fmt.Errorf("version %d of root.json names another key for it", a.Root().Version)
	}
	if err := cmp.Or(l.fit(), l.signedAhead(), a.Freshness().MayWitness()); err != nil {
		return err
	}
	if last := a.clock.last.Load(); last != nil {
		return last.err
	}
	return nil
}

func (l *Local) reportMirror(r *condition.Report, server condition.Server) {
	if l.mirror == nil {
		return
	}
	stopped := l.mirror.AllStopped()
	for _, origin := range slices.Sorted(maps.Keys(stopped)) {
		r.Add(condition.MirrorStopped, origin, fmt.Sprintf("The copy is at a limit of this node: %s. If that city publishes junk, tell the secretariat. Otherwise raise the limit in %s, and %s",
			stopped[origin], server.Config(), server.Restart()))
	}
	if l.mirror.State().Damaged > 0 {
		r.Add(condition.Damage, "the copies of "+l.cfg.City, "Parts of other logs' copies are damaged, and no other node has given them yet. They are not served. Check the disk of "+l.cfg.Mirror+".")
	}
}

// isSilent reports whether a witness on another node failed to show the registry when it was last asked.
func (a *Alliance) isSilent(w root.Witness) bool {
	silent, _ := a.silent.Load(w.URL)
	return silent == true && !a.local.hasCity(w.Member)
}

func (a *Alliance) reportQuorum(r *condition.Report, server condition.Server) {
	v := a.Root()
	var silent []string
	for _, w := range v.Witnesses {
		if a.isSilent(w) {
			silent = append(silent, w.Member+" at "+w.URL)
		}
	}
	stranded := a.whyStranded()
	switch {
	case v.IsPilot() && len(silent) > 0:
		r.Add(condition.NoQuorum, v.Terms.Name, fmt.Sprintf("The pilot at %s does not answer, so this copy gets no news and no erasures. Check this node's network, and then call the pilot's operator. "+
			"If the pilot has moved, run cityproof-node follow again with its new address.", v.Witnesses[0].URL))
	case stranded != nil:
		r.Add(condition.NoQuorum, v.Terms.Name, fmt.Sprintf("This node is cut off: %v.", stranded))
	case len(v.Witnesses)-len(silent) < v.Terms.Quorum:
		r.Add(condition.NoQuorum, v.Terms.Name, fmt.Sprintf("Nothing becomes final, because these don't answer this node: %s. Check its network, and then call their operators. This shows all witnesses:%s",
			condition.Some(silent), server.Command("cityproof", "alliance", "status", "--root", a.versions.file(v.Version))))
	}
}

// minFailures is how many exchanges in a row must fail before a port counts as closed.
const minFailures = 2

// reportWitnesses names each witness that this node can't reach, or not on both its ports.
func (a *Alliance) reportWitnesses(r *condition.Report) {
	v := a.Root()
	if v.IsPilot() {
		return
	}
	first := a.local.All()[0]
	gossips := a.gossip != nil && a.mayGossip(first) && first.Entry() != nil
	for _, w := range v.Witnesses {
		if a.isSilent(w) {
			r.Add(condition.WitnessSilent, w.Member, fmt.Sprintf("Its address %s does not show this node the registry. The alliance needs %d of its %d witnesses. Call its operator.", w.URL, v.Terms.Quorum, len(v.Witnesses)))
			r.UnknownOf(condition.GossipClosed, w.Member)
			continue
		}
		m := a.Newest().Member(w.Member)
		if !gossips || m == nil || m.Left || m.SharesProcess || a.local.hasCity(w.Member) {
			continue
		}
		switch reach, isTried := a.gossip.Reach(w.Member); {
		case reach.Failures >= minFailures:
			r.Add(condition.GossipClosed, w.Member, fmt.Sprintf("This node can't compare heads with it at %s: %.300s. Its node may be down, so ask its operator whether it runs. "+
				"If it does, the operator must open that port to the other members, with no proxy in front. If no witness's port answers, check that this node may call out to them.", m.Entry.GetGrpc(), reach.Cause))
		case !isTried || reach.Failures > 0:
			r.UnknownOf(condition.GossipClosed, w.Member)
		}
	}
}

func (c *Crossing) report(r *condition.Report, server condition.Server) {
	if !c.alliance.Root().IsPilot() {
		return
	}
	if c.Stage() != folder.Open {
		r.Add(condition.Sealed, "", sealedAdvice(c.files, server))
	}
	if why := c.refusal.Load(); why != nil {
		r.Add(condition.CrossingRefused, "", "It refuses the new root.json: "+*why+".\n"+crossingAdvice)
	} else if c.alliance.Freshness().KnowsNewestRoot() != nil {
		r.Unknown(condition.CrossingRefused)
	}
}

func sealedAdvice(files folder.Crossing, server condition.Server) string {
	const sealed = "It is to become an alliance, and until then nothing becomes final. "
	if files.IsTaken() {
		return sealed + "The partners have signed. If cityproof-node grow --finish was interrupted, run it again. All that is left after it is to " + server.Restart()
	}
	return sealed + "Have the partners sign, and finish as cityproof-node help pilot-to-alliance says. Or give it up:" + server.Command("cityproof-node", "grow", "--dir", server.Folder(), "--thaw")
}
