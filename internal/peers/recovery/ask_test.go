package recovery

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// voters are the 13 witnesses of an alliance, each with what it answers about a city's log.
type voters struct {
	city    *alliancetest.City
	ids     []string
	answers map[string]func() ([]byte, error)
}

func (v *voters) says(note []byte, ids ...string) {
	for _, id := range ids {
		v.answers[id] = func() ([]byte, error) { return note, nil }
	}
}

var errAway = errors.New("it is away")

func (v *voters) away(ids ...string) {
	for _, id := range ids {
		v.answers[id] = func() ([]byte, error) { return nil, errAway }
	}
}

func newVoters(t *testing.T) *voters {
	v := &voters{city: alliancetest.NewCity(t, "nl-kanaalstad"), answers: map[string]func() ([]byte, error){}}
	for i := range 13 {
		v.ids = append(v.ids, fmt.Sprintf("xx-member%02d", i))
	}
	v.away(v.ids...)
	return v
}

func (v *voters) note(t *testing.T, size uint64) []byte {
	return v.city.Note(t, size, proof.LeafHash(fmt.Append(nil, size)), alliancetest.FoundedAt)
}

func (v *voters) newest(t *testing.T) (checkpoint.Checkpoint, []byte, error) {
	t.Helper()
	w := &Witnesses{Members: v.ids, Quorum: root.Quorum(len(v.ids)), Keys: func([]byte) ([]*checkpoint.Verifier, error) {
		k, err := checkpoint.ParseVerifier(v.city.Entry.GetLogVkeys()[0])
		return []*checkpoint.Verifier{k}, err
	}}
	best, _, err := w.Newest(t.Context(), v.city.Origin, func(_ context.Context, id string) ([]byte, error) { return v.answers[id]() })
	return best.Checkpoint, best.Note, err
}

// T-34: nine of 13 must answer; four that lie hide nothing that nine have cosigned, and can't invent anything.
func TestT34FourLiarsHideNothing(t *testing.T) {
	v := newVoters(t)
	top, old := v.note(t, 100), v.note(t, 40)
	// The top was cosigned by members 0 to 8. Four of them lie; the other four honest ones never saw it.
	for _, liars := range [][]string{v.ids[:4], v.ids[3:7], v.ids[5:9]} {
		v.says(top, v.ids[:9]...)
		v.says(old, v.ids[9:]...)
		for _, lie := range [][]byte{old, nil, []byte("no note"), alliancetest.NewCity(t, "jp-minato").Note(t, 200, proof.LeafHash(nil), alliancetest.FoundedAt)} {
			v.says(lie, liars...)
			head, note, err := v.newest(t)
			if err != nil || head.Size != 100 || string(note) != string(top) {
				t.Errorf("the liars %v say %.20q: size %d, %v, want 100", liars, lie, head.Size, err)
			}
		}
	}
}

func TestT34BelowTheQuorumNothingIsTold(t *testing.T) {
	v := newVoters(t)
	v.says(v.note(t, 100), v.ids[:8]...)
	var silent *SilentError
	if head, _, err := v.newest(t); !errors.As(err, &silent) || silent.Answered != 8 || silent.Want != 9 || len(silent.Missing) != 5 {
		t.Errorf("eight of 13: %v, %v", head, err)
	}
	// Answers that prove nothing are none.
	v.says([]byte("no note"), v.ids[8:]...)
	if head, _, err := v.newest(t); !errors.As(err, &silent) || silent.Answered != 8 {
		t.Errorf("eight of 13 and five that send rubbish: %v, %v", head, err)
	}
	// Never to have seen the log is an answer.
	v.says(nil, v.ids[8])
	if head, _, err := v.newest(t); err != nil || head.Size != 100 {
		t.Errorf("nine of 13: size %d, %v, want 100", head.Size, err)
	}
}

// T-34: a head that a thief of the log's key signed is a head: the log waits for it, and signs nothing below.
func TestT34StolenKeysHeadIsNotPassedOver(t *testing.T) {
	v := newVoters(t)
	v.says(v.note(t, 100), v.ids...)
	v.says(v.note(t, 1<<62), v.ids[7])
	if head, _, err := v.newest(t); err != nil || head.Size != 1<<62 {
		t.Errorf("size %d, %v, want 2^62", head.Size, err)
	}
	v.says(nil, v.ids...)
	if head, note, err := v.newest(t); err != nil || head.Size != 0 || head.Root != proof.EmptyRoot() || note != nil {
		t.Errorf("nobody ever saw a head: %v, %q, %v", head, note, err)
	}
}

// A machine that is dead answers nothing, and refuses no connection.
func TestSilentWitnessIsNotWaitedFor(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := &Witnesses{Members: []string{"a", "b", "c", "d"}, Quorum: 3, Patience: time.Second}
		begun := time.Now()
		heads, err := w.Heads(t.Context(), "example.org/log", func(ctx context.Context, id string) ([]byte, error) {
			if id == "b" {
				<-ctx.Done()
				return nil, ctx.Err()
			}
			return nil, nil
		})
		if err != nil || len(heads) != 3 || time.Since(begun) != time.Second {
			t.Errorf("%d answers, %v, after %v; want 3 after a second", len(heads), err, time.Since(begun))
		}
	})
}

func TestT34OneLiarChoosesNoHistory(t *testing.T) {
	v := newVoters(t)
	truth, forged := alliancetest.NewLog(t, v.city), alliancetest.NewLog(t, v.city)
	truth.Append([]byte("true"))
	forged.Append([]byte("forged"))
	note := func(l *alliancetest.Log) []byte { b, _ := l.Checkpoint(t.Context()); return b }
	v.says(note(truth), v.ids...)
	v.says(note(forged), v.ids[0])
	head, _, err := v.newest(t)
	if _, want := truth.Head(); err != nil || head.Root != want {
		t.Errorf("Newest = %v, %v, want the head that twelve named", head, err)
	}
	forged.Append([]byte("and longer"))
	w, answers := &Witnesses{Corrupt: 4}, slices.Repeat([]Named{{Checkpoint: head}}, 9)
	if a, b := w.Agree(t.Context(), truth, answers), w.Agree(t.Context(), forged, answers); a != nil || b == nil {
		t.Errorf("Agree = %v for the true log and %v for the forged one", a, b)
	}
}

func TestQuickLiarCutsOffNoSlowWitness(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := &Witnesses{Members: []string{"a", "b", "liar", "slow"}, Quorum: 3, Patience: time.Second}
		_, err := w.Heads(t.Context(), "city.example/log", func(ctx context.Context, member string) ([]byte, error) {
			switch member {
			case "liar":
				return []byte("junk"), nil
			case "slow":
				<-time.After(2 * time.Second)
			}
			return nil, ctx.Err()
		})
		if err != nil {
			t.Error(err)
		}
	})
}

// A new witness may do without silent old ones, so a log that hangs up must not produce that error.
func TestHangingUpSkipsNoOldWitnesses(t *testing.T) {
	ctx, hangUp := context.WithCancel(t.Context())
	w := &Witnesses{Members: []string{"a", "b", "c", "d"}, Quorum: 3}
	_, err := w.Heads(ctx, "city.example/log", func(ctx context.Context, _ string) ([]byte, error) {
		hangUp()
		return nil, ctx.Err()
	})
	if silent := (*SilentError)(nil); err == nil || errors.As(err, &silent) {
		t.Errorf("Heads = %v, want the context's error", err)
	}
}
