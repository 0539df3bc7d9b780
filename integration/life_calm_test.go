package integration_test

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// calm checks what must follow once a storm's faults have ended, and finishes what they have interrupted.
func (s *storm) calm() {
	ended := time.Now()
	s.tell("all faults have ended")
	s.working.Wait()
	s.awaitCaughtUp(slices.DeleteFunc(s.running(), func(m *member) bool { return s.busy[m] == nil }), ended) // A newcomer may not be admitted yet.
	s.tell("all is final and mirrored, after %v", time.Since(ended).Round(time.Second))
	s.heads.look(s.running())
	for _, repair := range s.registryRepairs {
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
		until(s.t, "the old key of "+m.id+" has its end", func() bool { return !strings.Contains(s.member(m.id).standing(), "not yet recorded") })
	}
	s.settle()
	s.awaitCaughtUp(s.running(), time.Now())
	s.heads.refilling = nil
	s.heads.look(s.running())
	audit := s.retry("stranger", "audit", "--root", s.root)
	for _, m := range s.running() {
		contains(s.t, audit, "TRUE "+m.id+":")
		contains(s.t, m.evidence(), "no proof against anybody")
	}
}

// awaitCaughtUp wants all that some members have signed to become final, and to reach all their
// mirrors, without anybody's help and within calmWithin.
func (s *storm) awaitCaughtUp(members []*member, ended time.Time) {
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
	m.launch()
	time.Sleep(s.drawSpan(time.Second, time.Minute)) // The log need not be back by then.
	m.newWitnessKeys()
	s.nextRoot("--update", m.id)
	s.must(0, "alliance", "submit", s.root)
	m.stop()
	m.launch()
	for begun := time.Now(); m.head("/log/checkpoint").Size == 0 && time.Since(begun) < 2*patience; {
		time.Sleep(time.Second)
	}
	if m.head("/log/checkpoint").Size == 0 {
		m = s.movePastSplitWitnesses(m)
	} else if i := slices.IndexFunc(s.running(), func(at *member) bool { return at != m && !m.contains(at.holds(m)) }); i >= 0 {
		m = s.movePastAstrayMirror(m, s.running()[i])
	}
	m.awaitFinal()
	s.settle()
}

// movePastSplitWitnesses is for a log that has not come back. Only one cause may do that.
func (s *storm) movePastSplitWitnesses(m *member) *member {
	sizes := map[uint64]bool{}
	for _, w := range s.witnesses() {
		if w != m {
			sizes[w.signed(m).Size] = true
		}
	}
	why, _ := m.ready()
	if !strings.Contains(why, "runbook#the-old-keys-get-no-end") || len(sizes) == 1 {
		s.t.Fatalf("%s is not back: %s", m.id, why)
	}
	s.tell("the old keys of %s get no end, so the log moves", m.id)
	m.kill()
	return s.move(m, "--end", m.largestWitnessedHead())
}

func (s *storm) movePastAstrayMirror(m, astray *member) *member {
	s.tell("the mirror of %s has signed what is lost, so the log moves", astray.id)
	if s.version().Witness(astray.id) != nil {
		until(s.t, m.id+" tells its operator so", func() bool {
			status, _ := s.on(m.machine, cityproofNode, "status", "--config", m.config())
			return strings.Contains(status, "mirror-astray")
		})
	}
	m.kill()
	return s.move(m)
}

// contains reports whether the member's log begins with the entries of a head.
func (m *member) contains(head checkpoint.Checkpoint) bool {
	own := m.head("/log/checkpoint")
	if head.Size == 0 || head.Size > own.Size {
		return head.Size == 0
	}
	web, err := client.NewWeb(m.url+"/log", client.HTTPOptions{Network: networkOf(m.machine)})
	noError(m.a.t, err)
	defer web.Close()
	root, err := tile.Root(m.a.t.Context(), client.NewLogReader(web), head.Size)
	noError(m.a.t, err)
	return root == head.Root
}

// finish makes a pledge final. What had a receipt must still be at its index (I1), unless its disk
// was lost before it was final.
func (s *storm) finish(p *pledge) {
	m, receipt := s.member(p.city), strings.TrimSuffix(p.file, ".yaml")+".receipt"
	mayBeLost := s.wiped != nil && m.id == s.wiped.id && !p.wasFinal
	if _, err := os.Stat(receipt); err != nil && !p.hasReceipt {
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
