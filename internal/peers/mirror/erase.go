package mirror

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"time"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/alliance/entry"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/ledger/mirrorstore"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/proof"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// keepErased is how long a mirror keeps a body after its erasure notice, in log time. Until then anybody can see what
// the city wants to remove (T-36, F12).
const keepErased = 14 * 24 * time.Hour

// claim is an erasure notice whose leaf has not been looked at yet.
type claim struct {
	notice uint64
	body   [sha256.Size]byte // of the notice itself
	says   *declarationv1.Erasure
}

func (c *claim) sum() [sha256.Size]byte  { return [sha256.Size]byte(c.says.GetBodySha256()) }
func (c *claim) leaf() [sha256.Size]byte { return [sha256.Size]byte(c.says.GetLeaf()) }

func (c *claim) erasure() mirrorstore.Erasure {
	emergency := c.says.GetEmergency() && c.says.GetGround() == declarationv1.ErasureGround_ERASURE_GROUND_COURT_ORDER
	return mirrorstore.Erasure{Notice: c.notice, Sum: c.sum(), Emergency: emergency}
}

// erasureIn returns what a body erases, nil if it is no erasure notice.
func erasureIn(body *declarationv1.Body) *declarationv1.Erasure {
	n := body.GetNotice()
	e := n.GetErasure()
	if n.GetType() != declarationv1.NoticeType_NOTICE_TYPE_ERASURE || len(e.GetLeaf()) != sha256.Size || len(e.GetBodySha256()) != sha256.Size {
		return nil
	}
	return e
}

// erasures returns the valid claims. A claim must name an earlier leaf that commits to the body. That leaf must not be
// an erasure notice, or the reason for another gap would vanish. fresh are the unstored entries after size.
func (f *follower) erasures(claims []claim, size uint64, fresh [][]byte) (out []mirrorstore.Erasure, err error) {
	if len(claims) == 0 {
		return nil, nil
	}
	wanted := map[[sha256.Size]byte]bool{}
	for _, c := range claims {
		wanted[c.leaf()] = true
	}
	found, err := f.log.FindLeaves(wanted)
	if err != nil {
		return nil, err
	}
	for i, e := range fresh {
		if h := proof.LeafHash(e); wanted[h] {
			if _, again := found[h]; !again {
				found[h] = size + uint64(i)
			}
		}
	}
	for _, c := range claims {
		at, ok := found[c.leaf()]
		if !ok || at >= c.notice {
			continue
		}
		var b []byte
		if at >= size {
			b = fresh[at-size]
		} else if b, err = f.log.Entry(at); err != nil {
			return nil, err
		}
		e, err := entry.Parse(b)
		if err != nil || e.Kind != entry.Statement || e.Signed.Statement.BodySHA256 != c.sum() {
			continue
		}
		if !isReason(f.log, c.sum()) && !slices.ContainsFunc(claims, func(o claim) bool { return o.body == c.sum() }) {
			out = append(out, c.erasure())
		}
	}
	return out, nil
}

// Erase removes the bodies whose notices are final, and are keepErased old or cite a court's emergency order.
func (m *Mirror) Erase(ctx context.Context, origin string) error {
	log, err := m.opts.Store.Find(sha256.Sum256([]byte(origin)))
	if err != nil || log == nil {
		return err
	}
	due, err := log.Due(uint64(keepErased / time.Second))
	if err != nil {
		return err
	}
	final := uint64(0) // Without this check, a removed member could still erase everything.
	if len(due) > 0 {
		final = m.finalSize(ctx, origin, log)
	}
	due = slices.DeleteFunc(due, func(e mirrorstore.Erasure) bool {
		return isReason(log, e.Sum) || e.Notice >= final // A reason may have arrived after the claim on it.
	})
	known, _ := m.opts.Logs.Mirrored(origin) // The search for the final head has brought the standing up to date.
	if due, err = stillValid(log, known, due); err == nil && len(due) > 0 {
		err = m.dropEarlier(ctx, origin, known)
	}
	if err != nil {
		return err
	}
	if err := log.Erase(ctx, due, final, func(body []byte) [][sha256.Size]byte { return readSays(body).attachments }); err != nil {
		return fmt.Errorf("erasing in the copy of %s: %w", origin, err)
	}
	for _, e := range due {
		m.erased.Add(1)
		why := "its notice is 14 days old"
		if e.Emergency {
			why = "at once: its notice says that a court ordered it"
		}
		m.opts.Logger.Info("a mirrored body is erased", slog.String("log", origin), slog.Uint64("notice", e.Notice), slog.String("body", fmt.Sprintf("%x", e.Sum)), slog.String("reason", why))
	}
	return nil
}

// stillValid returns the erasures whose keys count, and cancels those whose keys have turned out to end before them.
func stillValid(log *mirrorstore.Log, known Log, due []mirrorstore.Erasure) (out []mirrorstore.Erasure, err error) {
	for _, e := range due {
		b, err := log.Entry(e.Notice)
		if err != nil {
			return nil, err
		}
		notice, err := entry.Parse(b)
		switch {
		case err != nil:
		case !counts(notice, e.Notice, known.Publisher):
			err = log.Cancel(e)
		case known.Pending == nil || !slices.ContainsFunc(notice.Signed.Envelope.Signatures, func(s declaration.Signature) bool { return known.Pending(s.KeyID) }):
			out = append(out, e)
		}
		if err != nil {
			return nil, err
		}
	}
	return out, nil
}

// dropEarlier deletes the files of a moved log's predecessors, whose copies would go on serving what is erased. The copy
// of the log itself must have taken them over.
func (m *Mirror) dropEarlier(ctx context.Context, origin string, known Log) error {
	for _, e := range known.Earlier {
		if size, _, err := m.cosigned(origin); err != nil || e.End == nil || size < e.End.Size {
			return errors.Join(err, fmt.Errorf("the copy of %s does not have all of %s yet", origin, e.Origin))
		}
		old, err := m.opts.Store.Find(sha256.Sum256([]byte(e.Origin)))
		if old != nil && e.Origin != origin {
			err = old.DropFiles(ctx)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// isReason reports whether a stored body is an erasure notice.
func isReason(log *mirrorstore.Log, sum [sha256.Size]byte) bool {
	body, err := log.Body(sum)
	return err == nil && readSays(body).erases != nil
}

// finalSize returns how many entries of a copy are known to be final.
func (m *Mirror) finalSize(ctx context.Context, origin string, log *mirrorstore.Log) uint64 {
	known, ok := m.opts.Logs.Mirrored(origin)
	if !ok || known.Final == nil {
		return 0
	}
	head, err := known.Final(ctx)
	if size, _ := log.Head(); err != nil || head.Size > size {
		return 0
	}
	if root, err := tile.Root(ctx, log, head.Size); err != nil || root != head.Root {
		return 0
	}
	return head.Size
}

// Notice returns the receipt of an erasure notice under the last cosigned head. The error wraps mirrorstore.ErrNotFound
// until that head covers the notice.
func (m *Mirror) Notice(ctx context.Context, origin [sha256.Size]byte, log *mirrorstore.Log, index uint64) ([]byte, error) {
	note, ok, err := m.Checkpoint(origin)
	if err != nil || !ok {
		return nil, errors.Join(err, mirrorstore.ErrNotFound)
	}
	head, err := checkpoint.Unverified(note)
	if err != nil {
		return nil, err
	}
	if size, _ := log.Head(); index >= head.Size || head.Size > size {
		return nil, fmt.Errorf("a head that covers entry %d: %w", index, mirrorstore.ErrNotFound)
	}
	envelope, err := log.Entry(index)
	if err != nil {
		return nil, err
	}
	e, err := entry.Parse(envelope)
	if err != nil || e.Kind != entry.Statement {
		return nil, errors.Join(err, fmt.Errorf("entry %d is no notice", index))
	}
	body, err := log.Body(e.Signed.Statement.BodySHA256)
	if err != nil {
		return nil, err
	}
	path, err := tile.InclusionProof(ctx, log, index, head.Size)
	if err != nil {
		return nil, err
	}
	return receipt.New(envelope, body, index, path, note).Format()
}
