package memnet

import (
	"slices"
	"time"
)

type faultKind int

const (
	refusing faultKind = iota
	hanging
	delaying
	dividing
)

// fault befalls the ways between a side and all other hosts. A host always reaches itself.
type fault struct {
	kind    faultKind
	side    []*Host
	longest time.Duration // of a delay
}

func (f *fault) liesBetween(a, b *Host) bool {
	return slices.Contains(f.side, a) != slices.Contains(f.side, b)
}

// Refuse resets the connections between some hosts and all others, and refuses new ones, as a
// firewall does. Like the other faults, it lasts until mend is called.
func (n *Network) Refuse(side ...*Host) (mend func()) {
	return n.begin(&fault{kind: refusing, side: side})
}

// Hang lets calls between some hosts and all others connect, but lets no byte pass. This imitates
// a stopped process, or a proxy in front of one.
func (n *Network) Hang(side ...*Host) (mend func()) {
	return n.begin(&fault{kind: hanging, side: side})
}

// Divide lets nothing pass between some hosts and all others. Calls wait without an answer.
// Only one to an address without a listener is refused, because such an address is on neither side.
func (n *Network) Divide(side ...*Host) (mend func()) {
	return n.begin(&fault{kind: dividing, side: side})
}

// Delay holds up each write between some hosts and all others for a drawn time, at most the longest.
func (n *Network) Delay(longest time.Duration, side ...*Host) (mend func()) {
	return n.begin(&fault{kind: delaying, side: side, longest: longest})
}

func (n *Network) begin(f *fault) (mend func()) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.faults[f] = struct{}{}
	for c := range n.conns {
		if f.kind == refusing && f.liesBetween(c.host, c.peer.host) {
			c.isReset = true
			c.changed.Broadcast()
		}
	}
	return func() {
		n.mu.Lock()
		defer n.mu.Unlock()
		delete(n.faults, f)
		n.wakeCallers()
		for c := range n.conns {
			c.changed.Broadcast()
		}
	}
}

// wakeCallers makes the calls that wait at a divide try again.
func (n *Network) wakeCallers() {
	close(n.mended)
	n.mended = make(chan struct{})
}

func (n *Network) has(kind faultKind, a, b *Host) bool {
	for f := range n.faults {
		if f.kind == kind && f.liesBetween(a, b) {
			return true
		}
	}
	return false
}

// isStuck reports whether no byte passes between two hosts now.
func (n *Network) isStuck(a, b *Host) bool { return n.has(hanging, a, b) || n.has(dividing, a, b) }

// drawDelay returns how long one write between two hosts takes.
func (n *Network) drawDelay(a, b *Host) time.Duration {
	if a == b {
		return 0
	}
	longest := n.latency
	for f := range n.faults {
		if f.liesBetween(a, b) {
			longest += f.longest
		}
	}
	if longest == 0 {
		return 0
	}
	return time.Duration(n.draw.Int64N(int64(longest) + 1))
}
