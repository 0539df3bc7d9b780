package gossipnet_test

import (
	"testing"

	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/peers/gossipnet"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// Grown reads Held before it takes the lock, so a second caller can overtake the first.
func TestOvertakenGrownDoesNotPanic(t *testing.T) {
	var cities []*alliancetest.City
	for _, id := range []string{"xx-secretariat", "nl-kanaalstad", "jp-minato", "kr-busan"} {
		cities = append(cities, alliancetest.NewCity(t, id))
	}
	r, c, size := alliancetest.Found(t, cities...).Roster, cities[1], uint64(0)
	var e *gossipnet.Engine
	e = gossipnet.New(gossipnet.Options{Self: cities[0].ID, Roster: func() *roster.Roster { return r }, Held: func(string) []byte {
		size++
		note := c.Note(t, size, proof.Hash{byte(size)}, alliancetest.FoundedAt)
		if size == 1 {
			e.Grown(c.Origin) // the other goroutine
		}
		return note
	}})
	e.Grown(c.Origin)
}
