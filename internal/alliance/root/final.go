package root

import (
	"bytes"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// Corrupt is the number of witnesses that may lie or be away without harm.
func (r *Root) Corrupt() int { return len(r.Witnesses) - r.Terms.Quorum }

// Mirrors is the number of other witnesses' mirrors that must hold a city's head before a witness signs it. One of
// them is honest.
func (r *Root) Mirrors() int { return r.Corrupt() + 1 }

// ErrNotFinal is wrapped by errors about a head that too few witnesses have signed.
var ErrNotFinal = errors.New("the head is not final")

// Final is a head that a quorum of the witnesses has signed.
type Final struct {
	Head checkpoint.Checkpoint
	// Times says when each witness signed it, by its own clock, Unix seconds; by member id.
	Times map[string]int64
}

// Final checks that a note is signed by the keys of its log and by a quorum of the witnesses. Errors wrap ErrNotFinal where only
// cosignatures are missing.
func (r *Root) Final(note []byte, log []*checkpoint.Verifier) (*Final, error) {
	f, err := r.Cosigned(note, log)
	if err != nil {
		return nil, err
	}
	if len(f.Times) < r.Terms.Quorum {
		return nil, fmt.Errorf("%w: %d of %d witnesses signed it, want %d", ErrNotFinal, len(f.Times), len(r.Witnesses), r.Terms.Quorum)
	}
	return f, nil
}

// Cosigned verifies a note with its log's keys and returns the witnesses that signed it, even if they are not a quorum.
func (r *Root) Cosigned(note []byte, log []*checkpoint.Verifier) (*Final, error) {
	keys := make([]*checkpoint.Verifier, len(r.Witnesses))
	for i := range r.Witnesses {
		keys[i] = r.Witnesses[i].Key
	}
	v, err := checkpoint.Verify(note, log, apartFrom(log, keys))
	if err != nil {
		return nil, err
	}
	f := &Final{Head: v.Checkpoint, Times: map[string]int64{}}
	for _, s := range v.Cosignatures {
		i := slices.IndexFunc(keys, func(k *checkpoint.Verifier) bool { return k.Key().Equal(s.Key) })
		f.Times[r.Witnesses[i].Member] = int64(s.Timestamp) //nolint:gosec // package checkpoint bounds it by 2^63-1
	}
	return f, nil
}

// ClaimedTime returns the Time that Final gives a note if its signatures are valid, and verifies none
// of them. ok is false if it has lines by too few of this version's witnesses.
func (r *Root) ClaimedTime(n *checkpoint.Note, log []*checkpoint.Verifier) (unix int64, ok bool) {
	times := make([]int64, 0, MaxWitnesses)
	for i := range r.Witnesses {
		key := r.Witnesses[i].Key
		if at, ok := n.ClaimedTime(key); ok && !isLogKey(log, key) {
			times = append(times, at)
		}
	}
	if len(times) < r.Terms.Quorum {
		return 0, false
	}
	return upperMedian(times), true
}

// apartFrom leaves out the cosigners whose key is one of a log's. Nobody proves that a key in root.json is theirs, so a
// witness could name a city's log key as its own, and every note of that city would be refused.
func apartFrom(log, cosigners []*checkpoint.Verifier) []*checkpoint.Verifier {
	return slices.DeleteFunc(slices.Clone(cosigners), func(c *checkpoint.Verifier) bool { return isLogKey(log, c) })
}

func isLogKey(log []*checkpoint.Verifier, cosigner *checkpoint.Verifier) bool {
	return slices.ContainsFunc(log, func(l *checkpoint.Verifier) bool { return bytes.Equal(l.Key().Key, cosigner.Key().Key) })
}

// CheckMirrored checks that enough witness mirrors hold a head, not counting those of the members in besides. A city's
// log needs Mirrors of them. The registry needs a quorum: otherwise a registry that shows two histories could block the
// witnesses that signed one of them, and so all cities.
func (r *Root) CheckMirrored(note []byte, log []*checkpoint.Verifier, want int, besides ...string) error {
	lines, err := r.MirrorLines(note, log, besides...)
	if err == nil && len(lines) < want {
		err = fmt.Errorf("mirrors of %d other witnesses hold it, want %d", len(lines), want)
	}
	return err
}

// MirrorLines returns the valid cosignatures of the mirrors that [Root.MirrorsBesides] counts.
func (r *Root) MirrorLines(note []byte, log []*checkpoint.Verifier, besides ...string) (lines []checkpoint.Signature, err error) {
	var keys []*checkpoint.Verifier
	for _, w := range r.MirrorsBesides(besides...) {
		keys = append(keys, w.MirrorKey)
	}
	v, err := checkpoint.Verify(note, log, apartFrom(log, keys))
	if err != nil {
		return nil, err
	}
	for _, s := range v.Cosignatures {
		lines = append(lines, s.Signature)
	}
	return lines, nil
}

// Trim removes all signature lines except those of the given keys and the witnesses, which anchors and receipts need. A
// note has room for 16 lines.
func (r *Root) Trim(note []byte, keys ...checkpoint.VKey) ([]byte, error) {
	for _, w := range r.Witnesses {
		keys = append(keys, w.Key.Key())
	}
	return checkpoint.OnlyBy(note, keys...)
}

// Time returns when the head became final: the upper median of the witnesses' timestamps.
func (f *Final) Time() int64 { return upperMedian(slices.Collect(maps.Values(f.Times))) }

func upperMedian(times []int64) int64 {
	slices.Sort(times)
	return times[len(times)/2]
}

// NewestAt returns a time at which no larger head was final: a quorum signed this one then or later. Time does not prove that,
// because a witness that is behind signs an old head again.
func (f *Final) NewestAt(quorum int) int64 {
	times := slices.Sorted(maps.Values(f.Times))
	return times[len(times)-quorum]
}

// Witnesses are the member ids of those who signed.
func (f *Final) Witnesses() []string { return slices.Sorted(maps.Keys(f.Times)) }

// SignedAfter counts the witnesses that signed f at least gap seconds after other, each by its own clock. A quorum of
// them proves the order of the two heads, regardless of other witnesses and of clock offsets (docs/spec/registry.md,
// "Order").
func (f *Final) SignedAfter(other *Final, gap int64) (n int) {
	for w, at := range other.Times {
		if t, ok := f.Times[w]; ok && t >= at+gap {
			n++
		}
	}
	return n
}

// Policy writes the policy of a log for any C2SP tool (c2sp.org/tlog-policy). url is where the log is read.
func (r *Root) Policy(log checkpoint.VKey, url string) []byte {
	var b strings.Builder
	fmt.Fprintf(&b, "# %s, root.json version %d\nlog %s %s\n", log.Name, r.Version, checkpoint.FormatVKey(log), url)
	var names []string
	for i, w := range r.Witnesses {
		names = append(names, fmt.Sprintf("w%d", i+1))
		fmt.Fprintf(&b, "witness %s %s %s/witness\n", names[i], w.Witness, w.URL)
	}
	fmt.Fprintf(&b, "group witnesses %d %s\nquorum witnesses\n", r.Terms.Quorum, strings.Join(names, " "))
	return []byte(b.String())
}
