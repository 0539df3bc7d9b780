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
	if err := m.cancelVoid(origin, log); err != nil {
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
	known, _ := m.opts.Logs.Mirrored(origin) // The search for the final head has brought the standing up to date.
	settled := func(index uint64) (valid bool) {
		if index < final {
			valid, _ = ruling(log, known, index)
		}
		return valid
	}
	due = slices.DeleteFunc(due, func(e mirrorstore.Erasure) bool {
		return isReason(log, e.Sum) || !settled(e.Notice) // A reason may have arrived after the claim on it.
	})
	for _, e := range due {
		err = errors.Join(err, m.dropEarlier(ctx, origin, known, e.Sum))
	}
	if err != nil {
		return err
	}
	if err := log.Erase(ctx, due, settled, attachmentsOf); err != nil {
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

// ruling judges a stored statement by the city's keys as they are known now. It is neither valid nor void while one of
// its keys waits for its end, or if it can't be read.
func ruling(log *mirrorstore.Log, known Log, index uint64) (valid, void bool) {
	b, err := log.Entry(index)
	if err != nil || known.Publisher == nil {
		return false, false
	}
	e, err := entry.Parse(b)
	if err != nil || e.Signed == nil {
		return false, false
	}
	if !counts(e, index, known.Publisher) {
		return false, true
	}
	pending := func(s declaration.Signature) bool { return known.Pending != nil && known.Pending(s.KeyID) }
	return !slices.ContainsFunc(e.Signed.Envelope.Signatures, pending), false
}

// cancelVoid cancels the erasures whose keys have turned out to end before them, so that they excuse no missing body.
func (m *Mirror) cancelVoid(origin string, log *mirrorstore.Log) error {
	waiting, err := log.Waiting()
	if len(waiting) == 0 {
		return err
	}
	known, _ := m.opts.Logs.Mirrored(origin)
	for _, e := range waiting {
		if _, void := ruling(log, known, e.Notice); void {
			err = errors.Join(err, log.Cancel(e))
			m.whole.Delete(origin)
		}
	}
	return err
}

func attachmentsOf(body []byte) [][sha256.Size]byte { return readSays(body).attachments }

// dropEarlier deletes a body from the copies of a moved log's predecessors, which would go on serving it. The copy
// of the log itself must be whole, because other records may name the same attachments.
func (m *Mirror) dropEarlier(ctx context.Context, origin string, known Log, body [sha256.Size]byte) error {
	for _, e := range known.Earlier {
		if size, _, err := m.cosigned(origin); err != nil || e.End == nil || size < e.End.Size {
			return errors.Join(err, fmt.Errorf("the copy of %s does not have all of %s yet", origin, e.Origin))
		}
		old, err := m.opts.Store.Find(sha256.Sum256([]byte(e.Origin)))
		if old != nil && e.Origin != origin {
			err = old.Drop(ctx, body, attachmentsOf)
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
