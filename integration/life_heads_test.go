package integration_test

import (
	"bytes"
	"net/http"
	"strings"
	"time"

	"github.com/cityproof/cityproof/internal/audit/client"
	protocol "github.com/cityproof/cityproof/internal/peers/witness"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/proof"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// headWatch holds the heads that nodes show against those that were shown before. It asks each node
// from its own machine, so it sees through the network's faults.
type headWatch struct {
	*life
	roots   map[headName]proof.Hash
	largest map[sighting]uint64
	// refilling has lost its copies. Its mirror shows the heads that it signed last while it fetches their entries again.
	refilling *member
}

type headName struct {
	of   *member
	size uint64
}

// sighting is a place where a node shows heads of a log.
type sighting struct {
	at, of *member
	role   string
}

func newHeadWatch(l *life) *headWatch {
	return &headWatch{life: l, roots: map[headName]proof.Hash{}, largest: map[sighting]uint64{}}
}

func (w *headWatch) look(nodes []*member) {
	for _, at := range nodes {
		if _, code, err := at.get(at, "/healthz"); code != http.StatusOK {
			w.t.Fatalf("%s should run, and answers %d: %v", at.id, code, err)
		}
		w.see(sighting{at, at, "log"}, at.head("/log/checkpoint"))
		w.see(sighting{at, at, "final head"}, at.final())
		for _, of := range w.all {
			w.see(sighting{at, of, "witness"}, at.signed(of))
			if of != at {
				w.see(sighting{at, of, "mirror"}, at.holds(of))
			}
			if shown, readable := at.serves(of); readable < shown && (of == at || at != w.refilling) {
				w.t.Fatalf("%s shows size %d of %s, and not its newest entries (I3)", at.id, shown, of.id)
			}
		}
	}
}

// see wants one root for each size (I2), and no head smaller than one that was shown there before (I1, I4).
func (w *headWatch) see(s sighting, head checkpoint.Checkpoint) {
	if head.Size == 0 {
		return
	}
	name := headName{s.of, head.Size}
	if root, ok := w.roots[name]; ok && root != head.Root {
		w.t.Fatalf("the %s of %s shows a second root of %s at size %d", s.role, s.at.id, s.of.id, head.Size)
	}
	// A node stores the cosignatures of its own head without a sync, and fetches them again after a kill.
	if head.Size < w.largest[s] && s.role != "final head" {
		w.t.Fatalf("the %s of %s shows size %d of %s, after size %d", s.role, s.at.id, head.Size, s.of.id, w.largest[s])
	}
	w.roots[name], w.largest[s] = head.Root, max(head.Size, w.largest[s])
}

// serves returns the size of the head that a node shows of its own log or of a copy. readable is the
// same if the newest entries are served with it, and otherwise 0.
func (m *member) serves(of *member) (shown, readable uint64) {
	log := "/log/"
	if of != m {
		log = strings.TrimPrefix(m.copyOf(of), m.url) + "/"
	}
	if shown = m.head(log + "checkpoint").Size; shown == 0 {
		return 0, 0
	}
	id, _ := tile.At(0, (shown-1)/tile.FullWidth, shown)
	id.Entries = true
	bundle, _, _ := m.get(m, log+id.Path())
	if _, err := tile.ParseBundle(bundle, id.Width); err != nil {
		return shown, 0
	}
	return shown, shown
}

// forget is for a member that has lost its disk. Under new keys, other entries may take the places of those that were not final.
func (w *headWatch) forget(m *member) {
	final := w.largest[sighting{m, m, "final head"}]
	for name := range w.roots {
		if name.of == m && name.size > final {
			delete(w.roots, name)
		}
	}
	for s := range w.largest {
		if s.at == m || s.of == m && s.role != "witness" {
			delete(w.largest, s)
		}
	}
}

// endInAFork has a thief of a city's log keys try every witness. One that is cut off sees the second
// history, and is killed. Yet every node ends up with that proof, byte for byte (I5), and no other city is accused or stopped.
func (l *life) endInAFork() {
	w := l.witnesses()
	robbed, shown, bystander := w[0], w[1], w[2]
	l.t.Logf("a thief has the keys of %s, and shows %s a second history", robbed.id, shown.id)
	older := l.newestHeadOf(robbed)
	olderSize := robbed.head("/log/checkpoint").Size
	l.publish(robbed)
	l.settle()
	th, heads := thiefOf(l.t, robbed.origin(), robbed.file("node/keys")), newHeadWatch(l)
	heads.look(l.running())
	for _, at := range w[1:] {
		signed := at.signed(robbed)
		if signed.Size > olderSize { // A quorum does without one witness.
			l.offer(at, 0, older, "an older head")
			l.offer(at, signed.Size, older, "an older head")
		}
		larger := checkpoint.Checkpoint{Origin: signed.Origin, Size: signed.Size + 1000, Root: signed.Root}
		l.offer(at, signed.Size, l.signBy(th, larger), "a larger head without a proof")
	}

	mend := l.divide(shown)
	lie := shown.signed(robbed)
	lie.Root[0] ^= 1
	l.offer(shown, lie.Size, l.signBy(th, lie), "a second history")
	var found []byte
	until(l.t, shown.id+" has the proof", func() bool { found = l.onlyEvidence(shown); return found != nil })
	l.boot(shown)
	mend()
	for _, at := range l.running() {
		until(l.t, at.id+" has the proof byte for byte", func() bool { return bytes.Equal(l.onlyEvidence(at), found) })
	}
	until(l.t, "the registry has the proof", func() bool { return strings.Contains(robbed.standing(), "IN DOUBT") })
	heads.look(l.running())
	l.publish(bystander)
	l.audit(bystander, shown)
}

func (l *life) newestHeadOf(m *member) []byte {
	note, code, err := m.get(m, "/log/checkpoint")
	if err != nil || code != http.StatusOK {
		l.t.Fatalf("%s answers %d for its head: %v", m.id, code, err)
	}
	return note
}

func (l *life) signBy(th thief, head checkpoint.Checkpoint) []byte {
	note, err := checkpoint.Sign(head, l.now().Truncate(time.Second), th...)
	noError(l.t, err)
	return note
}

// offer shows a witness a head that it must not sign.
func (l *life) offer(at *member, old uint64, note []byte, what string) {
	request := (&protocol.Request{Old: old, Note: note}).Format()
	if code, _ := callBy(l.t, at.client, http.MethodPost, at.url+"/witness/add-checkpoint", request); code == http.StatusOK {
		l.t.Fatalf("%s has signed %s", at.id, what)
	}
}

// onlyEvidence returns the one proof that a node has, or nil.
func (l *life) onlyEvidence(at *member) []byte {
	text, _, _ := at.get(at, "/"+client.EvidencePath)
	list, _ := client.ParseEvidenceList(text) // A node that starts has no list yet.
	if len(list) > 1 {
		l.t.Fatalf("%s has %d proofs after one lie:\n%s", at.id, len(list), at.evidence())
	}
	if len(list) == 0 {
		return nil
	}
	return list[0].Evidence
}
