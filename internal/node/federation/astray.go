package federation

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"sync"

	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/remote"
	"github.com/cityproof/cityproof/internal/node/condition"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// astrayMirrors are the witnesses' mirrors that can't follow a city's log any more. Each has signed a head by
// log keys that were then replaced, and the log has gone on without that head's last entries, because
// they were not final. A mirror takes no signature back, so only a move of the log ends that.
type astrayMirrors struct {
	mu     sync.Mutex        // guards the following
	astray map[string]bool   // by member
	follow map[string]string // by member: the log key under which its mirror was seen to follow
}

// FindAstrayMirrors asks the witnesses' mirrors for their heads, if the log's keys were ever replaced. It
// asks each until that has signed a head by today's keys. Call it only while the log is whole.
func (l *Local) FindAstrayMirrors(ctx context.Context) {
	m := l.Entry()
	if m == nil || !slices.ContainsFunc(m.Stopped, func(s roster.Stopped) bool { return s.Log != nil }) {
		return
	}
	v := l.alliance.Root()
	type shown struct {
		member string
		note   []byte
	}
	ask := func(ctx context.Context, member string) (shown, error) {
		mirror, err := l.alliance.nodes.Reader(client.MirrorURL(v.Witness(member).URL, l.origin))
		if err != nil {
			return shown{}, err
		}
		note, err := mirror.Checkpoint(ctx)
		return shown{member, note}, err
	}
	for answer, err := range remote.Ask(ctx, l.mirrors.toAsk(v, m), remote.Limits{Timeout: askTimeout}, ask) {
		if err == nil {
			l.judgeMirror(ctx, m, answer.member, answer.note)
		}
	}
}

// toAsk returns the other witnesses whose mirrors were not yet seen to follow a member's present log
// keys. It forgets those who are witnesses no more.
func (all *astrayMirrors) toAsk(v *root.Root, of *roster.Member) (members []string) {
	all.mu.Lock()
	defer all.mu.Unlock()
	maps.DeleteFunc(all.astray, func(member string, _ bool) bool { return v.Witness(member) == nil })
	for _, w := range v.Witnesses {
		if w.Member != of.ID() && all.follow[w.Member] != of.Log[0].String() {
			members = append(members, w.Member)
		}
	}
	return members
}

// judgeMirror notes what a member's mirror shows of the log.
func (l *Local) judgeMirror(ctx context.Context, m *roster.Member, member string, note []byte) {
	_, follows := signedHead(note, m.Log)
	isAstray := slices.ContainsFunc(m.Stopped, func(s roster.Stopped) bool {
		if s.Log == nil {
			return false
		}
		head, ok := signedHead(note, *s.Log)
		return ok && l.lacks(ctx, head)
	})
	all := &l.mirrors
	all.mu.Lock()
	defer all.mu.Unlock()
	if all.astray == nil {
		all.astray, all.follow = map[string]bool{}, map[string]string{}
	}
	delete(all.astray, member)
	if follows {
		all.follow[member] = m.Log[0].String()
	} else if isAstray {
		all.astray[member] = true
	}
}

// signedHead returns the head in a note, and whether some log keys have signed it.
func signedHead(note []byte, keys [2]checkpoint.VKey) (checkpoint.Checkpoint, bool) {
	verifiers, err := act.Verifiers(keys[:]...)
	if err != nil {
		return checkpoint.Checkpoint{}, false
	}
	v, err := checkpoint.Verify(note, verifiers, nil)
	if err != nil {
		return checkpoint.Checkpoint{}, false
	}
	return v.Checkpoint, true
}

// lacks reports whether a head of this log is surely not of the history on this disk.
func (l *Local) lacks(ctx context.Context, head checkpoint.Checkpoint) bool {
	if head.Origin != l.origin {
		return false
	}
	if size, _ := l.ledger.Head(); head.Size > size {
		return true
	}
	own, err := l.ledger.RootAt(ctx, head.Size)
	return err == nil && own != head.Root
}

func (l *Local) reportAstrayMirrors(r *condition.Report) {
	l.mirrors.mu.Lock()
	defer l.mirrors.mu.Unlock()
	if len(l.mirrors.astray) == 0 {
		return
	}
	r.Add(condition.MirrorAstray, l.cfg.City, fmt.Sprintf("Before the log's keys were replaced, these had signed entries that never became final, and that the log now lacks: %s. "+
		"They can't take that back, so they copy nothing more of it. Nothing final is lost. Move the log to a new name: see cityproof-node help runbook#a-mirror-has-entries-that-the-log-lacks.",
		condition.Some(slices.Sorted(maps.Keys(l.mirrors.astray)))))
}
