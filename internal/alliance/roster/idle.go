package roster

import (
	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/logtime"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// Skim is like Apply, but does not verify the signatures of an idle anchor. That is one between two
// anchors, where each of the three covers all entries before it and their times are in order. It
// changes no standing and dates no act.
//
// next is the file of the following entry, or nil. The caller must apply that too, or drop the
// roster. Use Skim only below a final head, whose witnesses have verified every anchor.
func (r *Roster) Skim(b, file, next []byte) (Event, error) {
	return r.apply(b, file, func(file []byte) (*change, error) {
		if idle, ok := r.idleAnchor(file, next); ok {
			return &change{what: "anchor", idle: &idle}, nil
		}
		return r.checkFile(file)
	})
}

// Skimmed reports whether Skim has left signatures unverified. Whoever signs anything on the
// strength of the registry must not use such a roster.
func (r *Roster) Skimmed() bool { return r.skimmed }

// idleAnchor returns the time that the next entry's file claims, if it is an idle anchor.
func (r *Roster) idleAnchor(file, next []byte) (a logtime.Anchor, ok bool) {
	size := r.Size()
	last, ok := r.clock.Last()
	if !ok || last.Index+1 != size || last.Size != last.Index {
		return a, false
	}

	head, at, ok := r.claimedAnchor(file)
	own, _ := r.RootAt(size)
	if !ok || head.Size != size || head.Root != own || at < last.Time {
		return a, false
	}

	nextHead, nextAt, ok := r.claimedAnchor(next)
	if !ok || nextHead.Size != size+1 || nextAt < at {
		return a, false
	}
	return logtime.Anchor{Index: size, Size: size, Time: at}, true
}

// claimedAnchor reads a file as an anchor of the registry, and verifies no signature.
func (r *Roster) claimedAnchor(file []byte) (head checkpoint.Checkpoint, unix int64, ok bool) {
	v := r.Root()
	note, err := checkpoint.ParseNote(file)
	if err != nil || !signed(note, v.Log[0]) {
		return head, 0, false
	}
	head, err = checkpoint.ParseCheckpoint(note.Text)
	if err != nil || head.Origin != v.Terms.Registry.Origin {
		return head, 0, false
	}
	log, err := act.Verifiers(v.Log[0])
	if err != nil {
		return head, 0, false
	}
	unix, ok = v.ClaimedTime(note, log)
	return head, unix, ok
}
