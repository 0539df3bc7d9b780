package integration_test

import (
	"fmt"
	"math"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"time"
)

// storm is a stretch of a life in memory in which faults overlap, and strike in the middle of what
// officers do. It stays within what SECURITY.md promises to survive: nodes and the network may fail in
// any way, and one city loses its disk at most. A command may then say that it could not tell, but never that something is false.
type storm struct {
	*life
	heads *headWatch
	// draw is made anew for each step. What a step draws may depend on the scheduler, and must not shift the later ones.
	draw *rand.Rand

	mends  []func()         // each ends a fault
	struck map[*member]bool // whose nodes are off or paused
	wiped  *member          // who has lost the disk, or nil

	working  sync.WaitGroup
	busy     map[*member]*atomic.Bool // whose officer is at work
	rekeyed  map[*member]bool         // whose officer may have lost her right to sign
	officers map[string]string        // the label of each city's key when the storm began
	pledges  []*pledge
	// These finish the other deeds once all is calm: changes of the registry first, because the others need them.
	registryRepairs, repairs []func()
}

// pledge is a record that an officer has tried to publish in a storm.
type pledge struct {
	*published
	file                 string
	hasReceipt, wasFinal bool // as its command has said
}

const (
	stormSteps = 24
	// calmWithin is the time from the end of all faults until every record is final, and in every mirror.
	calmWithin = 3 * time.Minute
)

func (l *life) storm() {
	l.settle()
	s := &storm{life: l, heads: newHeadWatch(l), struck: map[*member]bool{}, busy: map[*member]*atomic.Bool{}, rekeyed: map[*member]bool{}}
	defer s.working.Wait() // also after a failure
	members := l.running()
	s.officers = map[string]string{}
	for _, m := range members {
		s.busy[m], s.officers[m.id] = new(atomic.Bool), m.officerLabel()
	}
	for range stormSteps {
		s.draw = rand.New(rand.NewPCG(l.draw.Uint64(), 0))
		m, pause := members[s.draw.IntN(len(members))], s.drawSpan(time.Millisecond, 30*time.Second)
		switch percent := s.draw.IntN(100); {
		case percent < 40:
			s.act(m)
		case percent < 60:
			s.breakNetwork(members)
		case percent < 80:
			s.strike(m)
		case len(s.mends) > 0:
			i := s.draw.IntN(len(s.mends))
			s.mends[i]()
			s.mends = slices.Delete(s.mends, i, i+1)
		}
		time.Sleep(pause)
		s.heads.look(slices.DeleteFunc(l.running(), func(m *member) bool { return s.struck[m] }))
	}
	for _, mend := range s.mends {
		mend()
	}
	s.calm()
}

// drawSpan draws each order of magnitude equally often, so that faults fall both within one round of signing and across many.
func (s *storm) drawSpan(shortest, longest time.Duration) time.Duration {
	return time.Duration(float64(shortest) * math.Pow(float64(longest)/float64(shortest), s.draw.Float64()))
}

func (s *storm) oneIn(n int) bool { return s.draw.IntN(n) == 0 }

func (s *storm) tell(format string, args ...any) {
	s.t.Helper()
	s.t.Logf("  %s: %s", s.now().UTC().Format("15:04:05.000"), fmt.Sprintf(format, args...))
}

// untilMended notes a fault, and what ends it.
func (s *storm) untilMended(fault string, mend func()) {
	s.tell("%s", fault)
	s.mends = append(s.mends, func() {
		s.tell("no longer: %s", fault)
		mend()
	})
}

func (s *storm) breakNetwork(members []*member) {
	var side []*member
	var ids []string
	for _, i := range s.draw.Perm(len(members))[:1+s.draw.IntN(len(members)-1)] {
		side, ids = append(side, members[i]), append(ids, members[i].id)
	}
	switch s.draw.IntN(4) {
	case 0:
		s.untilMended(fmt.Sprint(ids, " are cut off"), s.divide(side...))
	case 1:
		s.untilMended(fmt.Sprint(ids, " hang"), s.hang(side...))
	case 2:
		s.untilMended(fmt.Sprint(ids, " refuse"), s.refuse(side...))
	default:
		longest := s.drawSpan(10*time.Millisecond, 5*time.Second)
		s.untilMended(fmt.Sprint(ids, " are delayed by up to ", longest), s.delay(longest, side...))
	}
}

// strike stops, pauses or kills a node, which may lose files then.
func (s *storm) strike(m *member) {
	if s.struck[m] {
		return
	}
	s.struck[m] = true
	comeBack := func() {
		m.launch()
		s.awaitRunning(m)
		delete(s.struck, m)
	}
	switch {
	case s.oneIn(8):
		s.untilMended(m.id+" is stopped", comeBack)
		m.stop()
	case s.oneIn(7):
		noError(s.t, m.run.signal(syscall.SIGSTOP))
		s.untilMended(m.id+" is paused", func() {
			noError(s.t, m.run.signal(syscall.SIGCONT))
			delete(s.struck, m)
		})
	case s.oneIn(6) && s.heads.refilling == nil:
		s.heads.refilling = m
		s.untilMended(m.id+" is killed, and loses its mirror and its index", comeBack)
		m.kill()
		m.loses("mirror", "data-index")
	case s.oneIn(5) && s.wiped == nil && m != s.keeper && s.version().Witness(m.id) != nil:
		s.tell("%s is killed, and loses its disk", m.id)
		s.wiped = m
		m.kill()
		m.loses("data", "state", "mirror")
	default:
		s.untilMended(m.id+" is killed", comeBack)
		m.kill()
	}
}

// act has a member's officer begin something, unless she is at work.
func (s *storm) act(m *member) {
	if s.busy[m].Load() || s.rekeyed[m] || m == s.wiped {
		return
	}
	hasPublished := slices.ContainsFunc(s.pledges, func(p *pledge) bool { return p.city == m.id })
	erasable := slices.IndexFunc(s.list, func(p *published) bool { return p.city == m.id && !p.final.IsZero() && !p.erased && p.amended.IsZero() })
	switch {
	case s.oneIn(8) && !hasPublished && !s.hasErased(m): // A retired key's entries need not count unless they were final.
		s.beginNewKey(m)
	case s.oneIn(7) && erasable >= 0 && !s.hasErased(m):
		s.beginErasure(m, s.list[erasable])
	case s.oneIn(6) && len(s.all) < 8 && len(s.registryRepairs) == 0:
		s.beginAdmission(m)
	default:
		s.beginPledge(m)
	}
}

// hasErased reports whether a member has tried an erasure, now or earlier in its life.
func (l *life) hasErased(m *member) bool {
	return slices.ContainsFunc(l.list, func(p *published) bool { return p.city == m.id && p.erased })
}

// inBackground runs a command on a member's machine while the storm goes on. Then it calls done, if that is not nil.
func (s *storm) inBackground(m *member, what string, args []string, done func(code int)) {
	s.tell("%s %s", m.id, what)
	s.busy[m].Store(true)
	s.working.Go(func() {
		defer s.busy[m].Store(false)
		out, code := s.asOn(m.machine, "clerk-of-"+m.id, args...)
		s.tell("%s %s: exit code %d", m.id, what, code)
		if code != 0 && code != 3 {
			s.t.Errorf("%s runs %q: exit code %d\n%s", m.id, args, code, out)
		}
		if done != nil {
			done(code)
		}
	})
}

func (s *storm) beginPledge(m *member) {
	p := &pledge{published: &published{city: m.id, word: wordOf(len(s.list)), from: s.now()}}
	s.list, s.pledges = append(s.list, p.published), append(s.pledges, p)
	p.file = filepath.Join(s.file("office-"+p.word), p.word+".yaml")
	noError(s.t, os.Mkdir(filepath.Dir(p.file), 0o700))
	noError(s.t, os.WriteFile(p.file, []byte(s.pledgeText(p.word)), 0o600))
	args := append([]string{"publish", p.file}, s.office(m)...)
	waits := s.oneIn(2)
	if waits {
		args = append(args, "--final", "--wait", "20s")
	}
	s.inBackground(m, "publishes "+p.word, args, func(code int) { p.hasReceipt, p.wasFinal = code == 0, waits && code == 0 })
}

func (s *storm) beginErasure(m *member, p *published) {
	p.erased = true
	s.inBackground(m, "erases "+p.word, s.erasing(p), nil)
	s.repairs = append(s.repairs, func() {
		s.eventually(func() string {
			s.as("clerk", s.erasing(p)...) // It refuses if the first try has arrived.
			if out, _ := s.as("clerk", "show", p.subject, "--node", s.member(p.city).url, "--root", s.root); !strings.Contains(out, "erased") {
				return p.word + " is not erased:\n" + out
			}
			return ""
		})
		s.settle()
		s.outlastCopies()
	})
}

func (s *storm) beginNewKey(m *member) {
	s.rekeyed[m] = true
	label := fmt.Sprint("storm-", len(s.list), "-", s.n.Add(1))
	m.must(0, cityproof, "keygen", m.file(label+".key"), "--label", label, "--plain")
	args := []string{"member", "change", "--new", m.file(label + ".key"), "--drop", s.officers[m.id],
		"--city", m.id, "--key", m.file("officer.key"), "--key", m.file("recovery.key"), "--root", s.root}
	s.inBackground(m, "replaces its officer's key", args, nil)
	s.registryRepairs = append(s.registryRepairs, func() {
		s.eventually(func() string {
			out, _ := s.as("clerk", args...) // It refuses if the first try has arrived.
			if !regexp.MustCompile(`officer ` + label + `\b`).MatchString(m.standing()) {
				return "the key of " + m.id + " is not replaced:\n" + out
			}
			return ""
		})
		noError(s.t, os.Rename(m.file(label+".key"), m.file("officer.key")))
	})
}

// beginAdmission starts a newcomer's node, and has the secretariat's keys used on some member's machine.
func (s *storm) beginAdmission(at *member) {
	m := s.newcomers(1)[0]
	m.takesRoot()
	s.boot(m)
	args := []string{"alliance", "admit", m.request(), "--key", s.holder("secretariat-1"), "--key", s.holder("secretariat-2"), "--root", s.root}
	s.inBackground(at, "admits "+m.id, args, nil)
	s.registryRepairs = append(s.registryRepairs, func() {
		s.eventually(func() string {
			out, _ := s.as("clerk", args...) // It refuses if the first try has arrived.
			if m.final().Size == 0 {
				return m.id + " is not admitted:\n" + out
			}
			return ""
		})
	})
}
