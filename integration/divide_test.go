package integration_test

import (
	"testing"
	"time"
)

func TestCityPublishesWhileTheNetworkIsDivided(t *testing.T) {
	inMemory(t, func(t *testing.T) {
		a := newAlliance(t, 3) // With the secretariat there are four witnesses, and a quorum is three.
		m, neighbour := a.all[1], a.all[2]

		mend := a.divide(neighbour) // The other three are a quorum.
		m.declare(0, 30*time.Second)
		mend()

		mend = a.divide(m, neighbour) // Neither half is a quorum.
		receipt := m.declare(3, 30*time.Second)
		published := m.head("/log/checkpoint").Size
		time.Sleep(time.Minute)
		if m.final().Size >= published {
			t.Fatal("the declaration became final without a quorum")
		}

		mend()
		m.awaitFinal()
		a.renew(receipt)
		a.audit(a.all...)
	})
}
