package mirror

import (
	"context"
	"crypto/sha256"
	"slices"

	"github.com/cityproof/cityproof/internal/ledger/mirrorstore"
)

// earlier holds this node's copies of the logs that a moved log continues. A file in them never counts as missing. Otherwise a
// city could withhold a final body from its new log, and have mirrors give it up at once, or give up the reason of an erasure.
type earlier []*mirrorstore.Log

func (m *Mirror) earlierCopies(origin string, known Log) (out earlier, err error) {
	if known.Member == nil {
		return nil, nil
	}
	for _, e := range known.Member.Earlier {
		if e.Origin == origin {
			break
		}
		old, err := m.opts.Store.Find(sha256.Sum256([]byte(e.Origin)))
		if err != nil {
			return nil, err
		}
		if old != nil {
			out = append(out, old)
		}
	}
	return out, nil
}

// file returns a file of a kind from any of the copies, or nil.
func (e earlier) file(read func(*mirrorstore.Log, [sha256.Size]byte) ([]byte, error), sum [sha256.Size]byte) []byte {
	for _, old := range e {
		if b, err := read(old, sum); err == nil {
			return b
		}
	}
	return nil
}

func (e earlier) hasBody(sum [sha256.Size]byte) bool {
	return slices.ContainsFunc(e, func(old *mirrorstore.Log) bool {
		have, err := old.HasBody(sum)
		return have || err != nil
	})
}

// inherit takes the missing files that an earlier copy has, whether or not a notice excuses them.
func (f *follower) inherit(ctx context.Context) error {
	for len(f.earlier) > 0 {
		bodies, attachments, err := f.log.Missing(f.head.Size, func(mirrorstore.Notice) bool { return false })
		if err != nil {
			return err
		}
		for _, sum := range attachments {
			if f.earlier.file((*mirrorstore.Log).Attachment, sum) == nil {
				continue
			}
			if _, err := f.attachment(ctx, sum); err != nil {
				return err
			}
		}
		bodies = slices.DeleteFunc(bodies, func(a mirrorstore.Absent) bool { return !f.earlier.hasBody(a.Sum) })
		if len(bodies) == 0 {
			return nil
		}
		if came, err := f.fillBodies(ctx, bodies[:min(len(bodies), maxAbsent)]); err != nil || !came {
			return err
		}
	}
	return nil
}
