package federation

import (
	"context"
	"fmt"
	"slices"
	"sync"

	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/node/condition"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// mirrorStandings say which witnesses' mirrors can follow a city's log after a change of its log keys.
//
// A mirror is astray if it has signed a head by the replaced keys, and the log went on without that head's
// last entries, because they were not final. A mirror takes no signature back, so only a move of the log ends that.
type mirrorStandings struct {
	mu sync.Mutex                // guards of
	of map[string]mirrorStanding // by member
}

type mirrorStanding struct {
	isAstray bool
	follows  string // the log key of its head, if that was the current one
}

// FindAstrayMirrors asks the witnesses' mirrors for their heads, if the log's keys were ever replaced. It
// asks each mirror until its head bears the current keys. Call it only while no part of the log is lost.
func (l *Local) FindAstrayMirrors(ctx context.Context) {
	m := l.Entry()
	if m == nil || !slices.ContainsFunc(m.Stopped, func(s roster.Stopped) bool { return s.Log != nil }) {
		return
	}
	v := l.alliance.Root()
	ctx, cancel := context.WithTimeout(ctx, askTimeout)
	defer cancel()
	var asking sync.WaitGroup
	for _, member := range l.mirrors.toAsk(v, m) {
		asking.Go(func() {
			// After an error a mirror keeps its standing, and is asked again next time.
			if standing, err := l.askMirror(ctx, m, v.Witness(member)); err == nil {
				l.mirrors.set(member, standing)
			}
		})
	}
	asking.Wait()
}

// askMirror judges the head of this log that a witness's mirror has signed last.
func (l *Local) askMirror(ctx context.Context, m *roster.Member, w *root.Witness) (mirrorStanding, error) {
	mirror, err := l.alliance.nodes.Reader(client.MirrorURL(w.URL, l.origin))
	if err != nil {
		return mirrorStanding{}, err
	}
	note, err := mirror.Checkpoint(ctx)
	if err != nil {
		return mirrorStanding{}, err
	}
	if _, ok := cosignedHead(note, m.Log, w.MirrorKey); ok {
		return mirrorStanding{follows: m.Log[0].String()}, nil
	}
	for _, stopped := range m.Stopped {
		if stopped.Log == nil {
			continue
		}
		if head, ok := cosignedHead(note, *stopped.Log, w.MirrorKey); ok && head.Origin == l.origin {
			isAstray, err := l.lacks(ctx, head)
			return mirrorStanding{isAstray: isAstray}, err
		}
	}
	return mirrorStanding{}, nil
}

// cosignedHead returns the head in a note, and whether both some log keys and a mirror have signed it.
func cosignedHead(note []byte, log [2]checkpoint.VKey, mirror *checkpoint.Verifier) (checkpoint.Checkpoint, bool) {
	keys, err := act.Verifiers(log[:]...)
	if err != nil {
		return checkpoint.Checkpoint{}, false
	}
	v, err := checkpoint.Verify(note, keys, []*checkpoint.Verifier{mirror})
	if err != nil {
		return checkpoint.Checkpoint{}, false
	}
	return v.Checkpoint, len(v.Cosignatures) > 0
}

// lacks reports whether the log on this disk lacks entries of a head.
func (l *Local) lacks(ctx context.Context, head checkpoint.Checkpoint) (bool, error) {
	if size, _ := l.ledger.Head(); head.Size > size {
		return true, nil
	}
	own, err := l.ledger.RootAt(ctx, head.Size)
	return own != head.Root, err
}

func (s *mirrorStandings) set(member string, standing mirrorStanding) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.of == nil {
		s.of = map[string]mirrorStanding{}
	}
	s.of[member] = standing
}

// toAsk returns the other witnesses whose mirrors were not yet seen to follow a member's current log keys.
func (s *mirrorStandings) toAsk(v *root.Root, m *roster.Member) (members []string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, w := range v.Witnesses {
		if w.Member != m.ID() && s.of[w.Member].follows != m.Log[0].String() {
			members = append(members, w.Member)
		}
	}
	return members
}

// astray returns the witnesses whose mirrors are astray.
func (s *mirrorStandings) astray(v *root.Root) (members []string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, w := range v.Witnesses {
		if s.of[w.Member].isAstray {
			members = append(members, w.Member)
		}
	}
	return members
}

func (l *Local) reportAstrayMirrors(r *condition.Report) {
	astray := l.mirrors.astray(l.alliance.Root())
	if len(astray) == 0 {
		return
	}
	r.Add(condition.MirrorAstray, l.cfg.City, fmt.Sprintf("These mirrors have signed a head by the log's replaced keys, with entries that the log now lacks: %s. "+
		"They can't take that back, so they copy nothing more of it. Move the log to a new name: see cityproof-node help runbook#a-mirror-has-entries-that-the-log-lacks.",
		condition.Some(astray)))
}
