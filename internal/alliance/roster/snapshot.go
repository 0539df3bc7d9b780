package roster

import (
	"bytes"
	"encoding/binary"
	"errors"
	"slices"

	"github.com/cityproof/cityproof/internal/alliance/logtime"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// applied is an entry with its file.
type applied struct {
	index       uint64
	entry, file []byte
}

// retain keeps the next entry for Snapshot. Of a run of anchors, only the last is needed whole.
func (r *Roster) retain(entry, file []byte, anchor bool) {
	next := applied{r.Size(), slices.Clone(entry), slices.Clone(file)}
	if anchor {
		r.lastOfRun = []applied{next}
		return
	}
	r.whole, r.lastOfRun = append(append(r.whole, r.lastOfRun...), next), nil
}

const (
	snapshotHeader = "cityproof/roster/1\n"
	// skimmedMark stands before the header if the roster is Skimmed.
	skimmedMark = "skimmed "
)

// Snapshot returns bytes from which Restore rebuilds the roster. After a header, each entry has one
// of two forms, with big-endian numbers of 8 bytes:
//
//	'a' size time leaf root          an anchor that another anchor follows
//	'e' length length entry file     any other entry
func (r *Roster) Snapshot() []byte {
	b, whole := []byte(snapshotHeader), slices.Concat(r.whole, r.lastOfRun)
	if r.skimmed {
		b = []byte(skimmedMark + snapshotHeader)
	}
	add := func(form byte, m, n uint64, x, y []byte) {
		b = binary.BigEndian.AppendUint64(append(b, form), m)
		b = append(append(binary.BigEndian.AppendUint64(b, n), x...), y...)
	}
	for i := range r.Size() {
		if e := whole[0]; e.index == i {
			add('e', uint64(len(e.entry)), uint64(len(e.file)), e.entry, e.file)
			whole = whole[1:]
		} else {
			a, _ := r.clock.At(i)
			add('a', a.Size, uint64(a.Time), r.leaves[i][:], r.heads[i][:]) //nolint:gosec // Restore converts it back
		}
	}
	return b
}

var errSnapshot = errors.New("not a snapshot of a roster")

// Restore rebuilds a roster from its Snapshot. It applies all acts again, but believes what b says of
// earlier anchors, so b must be the caller's own and protected against damage.
func Restore(b []byte) (*Roster, error) {
	const prefix, hash = 1 + 8 + 8, len(proof.Hash{})
	b, skimmed := bytes.CutPrefix(b, []byte(skimmedMark))
	b, ok := bytes.CutPrefix(b, []byte(snapshotHeader))
	r := &Roster{skimmed: skimmed}
	for ok && len(b) >= prefix {
		form, m, n := b[0], binary.BigEndian.Uint64(b[1:]), binary.BigEndian.Uint64(b[9:])
		b = b[prefix:]
		switch rest := uint64(len(b)); {
		case form == 'a' && len(b) > 2*hash:
			if err := r.clock.Add(logtime.Anchor{Index: r.Size(), Size: m, Time: int64(n)}); err != nil { //nolint:gosec // see Snapshot
				return nil, err
			}
			r.tree.Append(proof.Hash(b))
			r.leaves, r.heads = append(r.leaves, proof.Hash(b)), append(r.heads, proof.Hash(b[hash:]))
			b = b[2*hash:]
		case form == 'e' && m <= rest && n <= rest-m:
			if _, err := r.Apply(slices.Clone(b[:m]), slices.Clone(b[m:m+n])); err != nil {
				return nil, err
			}
			b = b[m+n:]
		default:
			ok = false
		}
	}
	if !ok || len(b) > 0 {
		return nil, errSnapshot
	}
	return r, nil
}
