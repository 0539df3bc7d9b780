package integration_test

import (
	"syscall"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// far is the way between two cities: 50 ms there and back, and one packet in a hundred lost.
var far = wire{delay: 25 * time.Millisecond, loss: 0.01}

// An alliance whose members are far apart: what each publishes becomes final, and anybody verifies that without a network.
func TestAllianceFarApart(t *testing.T) {
	testenv.Deep(t)
	t.Parallel()
	c := newCities(t, 4, far, quick)
	c.begin()
	for _, m := range c.all {
		c.verifyOffline(m.declare(0, patience))
	}
	c.audit(c.all...)
	for _, m := range c.all {
		if h := hostOf(m); h.sent.Load() == 0 || h.received.Load() == 0 {
			t.Errorf("%s sent %d bytes and received %d: its traffic does not go over the network", m.id, h.sent.Load(), h.received.Load())
		}
	}
}

// Cut into two halves, nothing is final on either side, and receipts say so. Cut so that one side has the quorum, that side alone goes on.
// Once all meet again, every mirror holds every head, and all of it becomes final.
func TestPartitionHeals(t *testing.T) {
	testenv.Deep(t)
	t.Parallel()
	c := newCities(t, 7, far, quick) // of eight witnesses six are wanted
	c.begin()
	var waiting []string // receipts that are not final yet
	alone := func(m *member) {
		outside := *m
		outside.machine = c.visitor // an officer who reaches all nodes, which don't reach each other
		waiting = append(waiting, outside.declare(3, 4*time.Second))
		c.verify(3, waiting[len(waiting)-1])
	}
	c.net.part(hosts(c.all[:4])...)
	alone(c.all[1])
	alone(c.all[5])
	c.net.heal()
	c.renew(waiting...)

	c.net.part(hosts(c.all[6:])...)
	for _, m := range c.all[:6:6] {
		c.verify(0, m.declare(0, patience))
	}
	alone(c.all[6])
	alone(c.all[7])
	before := c.sizes()
	c.net.heal()
	c.renew(waiting...)
	c.awaitEverywhere(before)
	c.audit(c.all[0], c.all[7])
}

// A witness that answers nobody, and one that answers slowly, keep no head from becoming final: none of twenty waits for them.
func TestSilentAndSlowMembersDelayNobody(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	c := newCities(t, 7, wire{}, quick)
	c.begin()
	o := c.all[1].dialOfficer()
	silent, slow := c.all[6], c.all[7]
	if err := silent.run.signal(syscall.SIGSTOP); err != nil { // it is connected, and says nothing
		t.Fatal(err)
	}
	for _, m := range c.all[:7] {
		c.net.set(hostOf(m), hostOf(slow), wire{delay: time.Second})
	}
	last, published := uint64(0), 0
	until(t, "twenty declarations are final, each before the next is published", func() bool {
		if published > 0 && c.all[1].final().Size <= last {
			return false
		}
		out, err := o.client.Publish(t.Context(), o.notices(1))
		if err != nil {
			t.Fatal(err)
		}
		last, published = out.Placed[0].Index, published+1
		return published > 20
	})
}
