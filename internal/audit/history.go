package audit

import (
	"fmt"

	"github.com/cityproof/cityproof/internal/alliance/logtime"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// Entry is one entry of a log, as far as it can be judged without its body.
type Entry struct {
	Index uint64
	// Statement is set only for a valid statement in its subject's chain.
	Statement *declaration.Statement
	// Leaf is the hash of an entry that has a Statement.
	Leaf proof.Hash
	// Previous is the head of the subject's chain before it; nil for a first revision.
	Previous *declaration.Head
	// Anchor is set if the entry is an earlier head of the log. NoTime is the reason if it gives no log time.
	Anchor bool
	NoTime error
	// Witnessed is set for an anchor that was signed long before the log's time, which ran ahead. It is in Unix seconds.
	Witnessed int64
	// Complaints is set if the entry is a daily list of complaints.
	Complaints bool
	// Former is set if an alliance of the first release wrote the entry. It has no effect.
	Former bool
	// Void names the rule that the entry breaks. Newer explains why checking it needs a newer program.
	Void, Newer string
	// Repeats is the index of the first entry with the same statement; this one counts for nothing.
	Repeats *uint64
	// Late is set if the signing key had ended. The entry stays in its subject's chain and is otherwise ignored.
	Late bool
}

// history is the state built from a log's entries in order.
type history struct {
	city  string // whose log it is; empty: not known yet
	heads map[declaration.Subject]declaration.Head
	ids   map[identity]uint64 // index of each statement's first validly signed leaf
	trail trail
	clock logtime.Clock
	newer bool // there were entries that only a newer program can place
}

func newHistory(city string) history {
	return history{city: city, heads: map[declaration.Subject]declaration.Head{}, ids: map[identity]uint64{}}
}

// take processes the next entry.
func (h *history) take(l *leaf) Entry {
	out := h.place(l)
	if out.Anchor && out.Void == "" {
		out.Witnessed, out.NoTime = l.anchor.addTo(&h.clock)
	}
	return out
}

// place is take for a caller that keeps the log's time itself.
func (h *history) place(l *leaf) Entry {
	out := Entry{Index: l.index, Void: l.void, Newer: l.newer, Anchor: l.anchor != nil, Late: l.late}
	switch {
	case l.void != "":
	case l.newer != "":
		h.newer = true
	case l.anchor != nil:
		h.anchor(l, &out)
	case l.list != nil:
		out.Complaints = true
	case l.former:
		out.Former = true
	default:
		h.statement(l, &out)
	}
	h.trail.append(l.hash)
	return out
}

// anchor compares an anchor with the tree before it.
func (h *history) anchor(l *leaf, out *Entry) {
	size := l.anchor.Size
	root, known := h.trail.root(size)
	switch {
	case size > l.index:
		out.Void = fmt.Sprintf("an anchor of size %d", size)
	case known && root != l.anchor.Root:
		out.Void = fmt.Sprintf("an anchor with the root %s at size %d, where this log has %s", l.anchor.Root, size, root)
	}
	l.anchor.old = !known
}

// statement puts a statement into its subject's chain.
func (h *history) statement(l *leaf, out *Entry) {
	if first, repeat := h.ids[l.id]; repeat {
		out.Repeats = &first
		return
	}
	h.ids[l.id] = l.index
	s := l.signed.Statement
	if h.city == "" {
		h.city = s.City
	}
	err := s.CheckPlace(s.Log, h.city)
	if err == nil {
		if head, ok := h.heads[s.Subject]; ok {
			out.Previous = &head
		}
		err = s.CheckChain(out.Previous)
	}
	switch {
	case err != nil && h.newer:
		out.Newer = "it may follow an entry that only a newer program can read: " + err.Error()
	case err != nil:
		out.Void = err.Error()
	default:
		h.heads[s.Subject] = declaration.Head{Revision: s.Revision, Leaf: l.hash, Operation: s.Operation}
		out.Leaf = l.hash
		if !l.late {
			out.Statement = s
		}
	}
}
