package recovery

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/cityproof/cityproof/internal/audit/remote"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/proof"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// askAtOnce is how many members are asked at a time.
const askAtOnce = 32

// Witnesses are those who are asked for the newest head of a log.
type Witnesses struct {
	Members []string // ids
	Quorum  int      // so many must answer
	Corrupt int      // so many may lie
	// Keys returns the log keys for a note. Only the first, the Ed25519 key, is checked.
	Keys func(note []byte) ([]*checkpoint.Verifier, error)
	// Instead replaces a head that a retired key has signed by that key's last final head. Default: the answer itself.
	Instead func(checkpoint.VKey, checkpoint.Checkpoint) (checkpoint.Checkpoint, error)
	// Patience is how long the others are waited for once a quorum has answered. Default: until each has answered, or failed to.
	Patience time.Duration
}

// AskFunc asks a member for the newest head of the log that it knows, nil if it never saw one. It must authenticate the
// member and reject old answers.
type AskFunc func(ctx context.Context, member string) (note []byte, err error)

// SilentError says that too few of the witnesses have answered.
type SilentError struct {
	Answered, Want int
	Missing        []string // why, by member
	lacksEnd       bool     // an answer waits for the end of a stopped key
}

// ErrNoEnd is what Witnesses.Instead returns while it can't replace a head.
var ErrNoEnd = errors.New("a stopped key signed its head, and that key's end is not in the registry yet")

func (e *SilentError) Error() string {
	return fmt.Sprintf("%d witnesses have named the log's newest head, want %d (%s)", e.Answered, e.Want, strings.Join(e.Missing, "; "))
}

// answer is what one member said.
type answer struct {
	Named
	member string
	err    error
}

// Newest asks all witnesses. It returns the largest head that one of them named, and all answers. A tie goes to
// the head that most witnesses named. It fails with *SilentError below the quorum.
func (w *Witnesses) Newest(ctx context.Context, origin string, ask AskFunc) (Named, []Named, error) {
	heads, err := w.Heads(ctx, origin, ask)
	if err != nil {
		return Named{}, nil, err
	}
	votes := map[proof.Hash]int{}
	for _, h := range heads {
		votes[h.Root]++
	}
	return slices.MaxFunc(heads, func(a, b Named) int { return cmp.Or(cmp.Compare(a.Size, b.Size), votes[a.Root]-votes[b.Root]) }), heads, nil
}

// Agree checks that a copy of a log holds all that was final. At least len(heads) - 2*Corrupt answers come from honest
// signers of the last final head, so the copy must contradict fewer than that.
func (w *Witnesses) Agree(ctx context.Context, log tile.Source, heads []Named) error {
	against := 0
	for _, h := range heads {
		root, err := tile.Root(ctx, log, h.Size)
		if err != nil {
			return err
		}
		if root != h.Root {
			against++
		}
	}
	if against > 0 && against >= len(heads)-2*w.Corrupt {
		return fmt.Errorf("the largest head contradicts what %d witnesses know: somebody else has the log's keys, so replace them", against)
	}
	return nil
}

// Named is a head that a witness named; of size 0 if it never saw one.
type Named struct {
	checkpoint.Checkpoint
	Note []byte
}

// Heads asks all witnesses and returns the head that each named and the log's key has signed. It fails with *SilentError below the quorum.
// Answers with invalid notes don't count.
func (w *Witnesses) Heads(ctx context.Context, origin string, ask AskFunc) (heads []Named, err error) {
	var missing []string
	lacksEnd := false
	for _, a := range w.askAll(ctx, origin, ask) {
		if a.err != nil {
			missing = append(missing, fmt.Sprintf("%s: %v", a.member, a.err))
			lacksEnd = lacksEnd || errors.Is(a.err, ErrNoEnd)
			continue
		}
		heads = append(heads, a.Named)
	}
	if len(heads) < w.Quorum {
		if err := ctx.Err(); err != nil { // Otherwise a log could make witnesses look silent by hanging up.
			return nil, err
		}
		return heads, &SilentError{len(heads), w.Quorum, missing, lacksEnd}
	}
	return heads, nil
}

// verify checks a note by the log's Ed25519 key.
func (w *Witnesses) verify(origin string, note []byte) (checkpoint.Checkpoint, error) {
	c, err := checkpoint.Unverified(note)
	if err != nil {
		return c, err
	}
	if c.Origin != origin {
		return c, fmt.Errorf("it names a head of %s", c.Origin)
	}
	keys, err := w.Keys(note)
	if err != nil {
		return c, err
	}
	_, err = checkpoint.Verify(note, keys[:1], nil)
	if err != nil || w.Instead == nil {
		return c, err
	}
	return w.Instead(keys[0].Key(), c)
}

// askAll asks members side by side and returns their answers in the order of the members.
func (w *Witnesses) askAll(ctx context.Context, origin string, ask AskFunc) []answer {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	out := make([]answer, len(w.Members))
	positions := make([]int, len(w.Members))
	for i := range positions {
		positions[i] = i
	}
	answered := 0
	for i, err := range remote.Ask(ctx, positions, remote.Limits{AtOnce: askAtOnce}, func(ctx context.Context, i int) (_ int, err error) {
		out[i].Named, err = w.askOne(ctx, origin, w.Members[i], ask)
		return i, err
	}) {
		out[i].member, out[i].err = w.Members[i], err
		if err != nil { // It must not count, or a quick liar would cut off a slow honest witness.
			continue
		}
		answered++
		if answered == w.Quorum && w.Patience > 0 {
			time.AfterFunc(w.Patience, cancel)
		}
	}
	return out
}

// askOne returns the head that a member names, once it is verified.
func (w *Witnesses) askOne(ctx context.Context, origin, member string, ask AskFunc) (Named, error) {
	note, err := ask(ctx, member)
	head := checkpoint.Checkpoint{Origin: origin, Root: proof.EmptyRoot()}
	if err == nil && len(note) > 0 {
		head, err = w.verify(origin, note)
	}
	return Named{head, note}, err
}
