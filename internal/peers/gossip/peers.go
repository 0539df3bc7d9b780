package gossip

import (
	"cmp"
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

// clockAge is how long a measurement of a peer's clock stays valid.
const clockAge = 30 * time.Minute

// ClockOffset returns the median offset of the given peers' clocks from this node's, and the number of recent
// measurements that it used.
func (s *State) ClockOffset(now time.Time, peers ...string) (median time.Duration, n int) {
	var all []time.Duration
	for _, id := range peers {
		if p := s.peers[id]; p != nil && !p.measured.IsZero() && now.Sub(p.measured) < clockAge {
			all = append(all, p.offset)
		}
	}
	if len(all) == 0 {
		return 0, 0
	}
	slices.SortFunc(all, cmp.Compare[time.Duration])
	return all[(len(all)-1)/2], len(all)
}
