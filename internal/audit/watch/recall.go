package watch

import (
	"context"
	"errors"
	"fmt"

	"github.com/cityproof/cityproof/internal/alliance/evidence"
	"github.com/cityproof/cityproof/internal/audit"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// errTold stops the reading of a log for a cause that was reported.
var errTold = errors.New("its head does not continue the remembered one")

// headName tells heads apart, whoever has signed them.
func headName(note []byte) string {
	head, _ := checkpoint.Unverified(note) // Recall refuses what can't be read.
	return fmt.Sprintln(head.Origin, head.Size, head.Root)
}

// recall holds a head of a city, or of the registry, against the memory, and reports what is wrong
// with it. passed names the last head that was fine, which is not compared again.
func (w *Watcher) recall(ctx context.Context, city string, note []byte, passed *string) error {
	if *passed == headName(note) {
		return nil
	}
	var c audit.Continuation
	if lone := w.opts.Lone; lone != nil {
		c = audit.RecallLone(ctx, w.opts.Memory, lone.Trust, note, lone.Log)
	} else {
		c = audit.Recall(ctx, audit.AllianceOptions{Memory: w.opts.Memory, Open: w.opts.Open, From: w.opts.From}, w.follower.Roster(), city, note)
	}
	e := Event{City: city, Kind: Trouble, Text: c.Log + ": " + c.Says, name: fmt.Sprintln(c.Outcome, c.Size)}
	switch fork, _ := evidence.Parse(c.Evidence); {
	case fork != nil && w.opts.Lone != nil:
		w.lone().sayFork(fork)
	case fork != nil:
		w.proven(fork)
	case ctx.Err() != nil:
		return ctx.Err()
	case c.Outcome == audit.Damaged && w.keeps():
		w.broken = fmt.Errorf("%w: %s", ErrDamaged, e.Text)
	case c.Verdict != audit.True:
		if !w.keeps() {
			e.Text += "; " + c.Hint()
		}
		w.once(e)
	default:
		if e.Kind = State; c.Outcome == audit.Dropped && c.Loss == nil || c.Outcome == audit.Behind {
			w.once(e)
		}
		if c.Outcome != audit.NotCompared || c.Kept {
			*passed = headName(note)
		}
		return nil
	}
	return errTold
}

// checkOwn looks at the head that the city's own node shows. Once that node is put back to a snapshot,
// no witness signs its heads, so the final ones show only silence. final is the size that was known
// to be final before the node was asked.
func (c *city) checkOwn(ctx context.Context, note []byte, final uint64) {
	if headName(note) != c.passed && c.w.recall(ctx, c.ID, note, new(string)) != nil {
		return
	}
	if head, err := checkpoint.Unverified(note); err == nil && head.Size < final {
		c.once(Event{Kind: Trouble, name: "went back", Text: fmt.Sprintf("its own node shows size %d, though size %d is final: it may have been put back to a backup", head.Size, final)})
	}
}

// sayDoubts reports the registry's proofs against a city that no node has handed out.
func (c *city) sayDoubts() {
	for _, d := range c.member.Doubts {
		text := fmt.Sprintf("there is proof in the registry against its key %v%s", d.Key, c.member.Operators(d.Key).Remark())
		c.once(Event{Kind: Evidence, name: proofName(d.Key), Check: "cityproof alliance show " + c.ID, Text: text})
	}
}

// proofName names the one event about all proofs against a key.
func proofName(key checkpoint.VKey) string { return "proof " + checkpoint.FormatVKey(key) }
