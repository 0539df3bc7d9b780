package integration_test

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"
)

// calm checks what must follow once a storm's faults have ended, and finishes what they have interrupted.
func (s *storm) calm() {
	ended := time.Now()
	s.tell("all faults have ended")
	s.working.Wait()
	s.awaitCaughtUp(ended)
	s.tell("all is final and mirrored, after %v", time.Since(ended).Round(time.Second))
	s.heads.refilling = nil
	s.heads.look(s.running())
	for _, repair := range s.keyRepairs {
		repair()
	}
	if s.wiped != nil {
		s.bringBack(s.wiped)
	}
	for _, p := range s.pledges {
		s.finish(p)
	}
	for _, repair := range s.repairs {
		repair()
	}
	for m := range s.rekeyed {
		until(s.t, "the old key of "+m.id+" has its end", func() bool { return !strings.Contains(m.standing(), "not yet recorded") })
	}
	s.settle()
	s.heads.look(s.running())
	audit := s.retry("stranger", "audit", "--root", s.root)
	for _, m := range s.running() {
		contains(s.t, audit, "TRUE "+m.id+":")
		contains(s.t, m.evidence(), "no proof against anybody")
	}
}

// awaitCaughtUp wants all that the running members have signed to become final, and to reach all their
// mirrors, without anybody's help and within calmWithin.
func (s *storm) awaitCaughtUp(ended time.Time) {
	members := slices.DeleteFunc(s.running(), func(m *member) bool { return s.busy[m] == nil }) // A newcomer may not be admitted yet.
	for _, of := range members {
		size := of.head("/log/checkpoint").Size
		for _, at := range members {
			for ; ; time.Sleep(time.Second) {
				_, readable := at.serves(of)
				if of.final().Size >= size && readable >= size {
					break
				}
				if time.Since(ended) > calmWithin {
					s.t.Fatalf("%v after the faults, %s has signed size %d, size %d is final, and %s serves size %d",
						calmWithin, of.id, size, of.final().Size, at.id, readable)
				}
			}
		}
	}
}

// bringBack does what docs/runbook.md says after the loss of a whole disk.
func (s *storm) bringBack(m *member) {
	s.tell("%s gets new keys, and comes back", m.id)
	s.heads.forget(m)
	m.replaceLogKeys()
	m.takesRoot()
	s.boot(m)
	m.awaitFinal()
	s.rekey(m)
	s.settle()
}

// finish makes a pledge final. What had a receipt must still be at its index (I1), unless its disk
// was lost before it was final.
func (s *storm) finish(p *pledge) {
	m, receipt := p.by, strings.TrimSuffix(p.file, ".yaml")+".receipt"
	mayBeLost := m == s.wiped && !p.wasFinal
	if _, err := os.Stat(receipt); err != nil {
		s.retry("clerk-of-"+m.id, append([]string{"publish", p.file}, s.office(m)...)...)
	} else if mayBeLost {
		s.retry("clerk-of-"+m.id, append([]string{"resend", filepath.Dir(p.file)}, s.office(m)...)...)
	}
	before, _, _ := s.verdicts("clerk", receipt, "--root", s.root)
	s.retry("clerk", "receipt", "renew", receipt, "--node", m.url, "--root", s.root, "--wait", "20s")
	found, _, _ := s.verdicts("clerk", receipt, "--root", s.root)
	p.subject, p.index, p.final = found[0].Subject, found[0].Index, s.now()
	if before[0].Index != p.index {
		s.t.Errorf("the receipt of %s had index %d, and now has %d", p.word, before[0].Index, p.index)
	}
}
