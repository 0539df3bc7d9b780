package gossip

import (
	"slices"
	"time"
)

// peersPerRound is how many peers a node exchanges with in a round.
const peersPerRound = 3

// tries is how many peers are drawn to find one that will do.
const tries = 32

// Choose picks up to three peers for a round: a random one, the least recently tried one, and one outside the home
// country. It counts attempts and not answers, because otherwise peers that are down would always take the second
// place.
func (s *State) Choose(home string, now time.Time) []Peer {
	all := s.view.Peers()
	var out []Peer
	fits := func(p Peer) bool {
		known := s.peers[p.ID]
		return (known == nil || !now.Before(known.banned)) && !slices.ContainsFunc(out, func(o Peer) bool { return o.ID == p.ID })
	}
	draw := func(fits func(Peer) bool) {
		for range tries {
			if p := all[s.rand.IntN(len(all))]; fits(p) {
				out = append(out, p)
				return
			}
		}
	}
	if len(all) == 0 {
		return nil
	}
	draw(fits)
	if s.turn == 0 {
		s.turn = 1 + s.rand.IntN(len(all)) // nodes don't all begin with the same one
	}
	for range min(len(all), tries) { // the least recently tried peer
		p := all[s.turn%len(all)]
		s.turn++
		if fits(p) {
			out = append(out, p)
			break
		}
	}
	draw(func(p Peer) bool { return p.Country != home && fits(p) })
	for len(out) < peersPerRound && len(out) < len(all) {
		had := len(out)
		if draw(fits); len(out) == had {
			break
		}
	}
	return out
}
