package gossipnet_test

import (
	"testing"
	"time"
)

func TestClosedPortIsToldFromAnOpenOne(t *testing.T) {
	w := newWorld(t)
	tick := time.NewTicker(50 * time.Millisecond)
	defer tick.Stop()
	for timeout := time.After(30 * time.Second); ; {
		closed, _ := w.engines[0].Reach(w.cities[3].ID) // It has no server.
		open, isTried := w.engines[0].Reach(w.cities[1].ID)
		if closed.Failures >= 2 && closed.Cause != "" && isTried && open.Failures == 0 {
			return
		}
		select {
		case <-tick.C:
		case <-timeout:
			t.Fatalf("the closed port has %+v, and the open one %+v", closed, open)
		}
	}
}
