package mirror

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/entry"
	"github.com/cityproof/cityproof/internal/alliance/roster"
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

// silentAfter is how far a log's time may lag before the registry's takes its place.
const silentAfter = 24 * time.Hour

// Erase obeys the notices that are valid, final and due.
func (m *Mirror) Erase(ctx context.Context, origin string) error {
	log, err := m.opts.Store.Find(sha256.Sum256([]byte(origin)))
	if err != nil || log == nil {
		return err
	}
	signed, _, err := m.cosigned(origin)
	if err != nil {
		return err
	}
	notices, err := m.due(origin, log, signed)
	if err != nil {
		return err
	}
	if len(notices) > 0 {
		final := m.finalSize(ctx, origin, log)   // Without it, a removed member could still erase everything.
		known, _ := m.opts.Logs.Mirrored(origin) // The search for the final head has brought the standing up to date.
		notices = newJudge(log, known.Member, 0, m.rulingsOf(origin)).choose(notices, final, signed)
	}
	if err := log.Erase(ctx, notices, attachmentsOf); err != nil {
		return fmt.Errorf("erasing in the copy of %s: %w", origin, err)
	}
	for _, n := range notices {
		m.erased.Add(1)
		m.opts.Logger.Info("a mirrored body is erased", slog.String("log", origin), slog.Uint64("notice", n.Index),
			slog.String("body", fmt.Sprintf("%x", n.Body)), slog.Bool("court_emergency", n.Emergency))
	}
	return m.dropEarlier(ctx, origin, log, signed)
}

// due returns the notices that need not wait: they are keepErased old or cite an emergency order, or the body never came.
func (m *Mirror) due(origin string, log *mirrorstore.Log, signed uint64) ([]mirrorstore.Notice, error) {
	all, err := log.Notices(nil)
	if err != nil || len(all) == 0 {
		return nil, err
	}
	now, err := log.Time()
	if err != nil {
		return nil, err
	}
	known, _ := m.opts.Logs.Mirrored(origin)
	fresh := m.opts.Now().Sub(time.Unix(known.RegistryTime, 0)) < silentAfter/4 // An old time would shorten the wait.
	if at := uint64(max(known.RegistryTime, 0)); fresh && at > now+uint64(silentAfter/time.Second) {
		now, err = at, log.Advance(mirrorstore.Anchor{Size: signed, Time: at})
	}
	return slices.DeleteFunc(all, func(n mirrorstore.Notice) bool {
		old := n.Time > 0 && now >= n.Time+uint64(keepErased/time.Second)
		return !old && !n.Emergency && !absent(log, n)
	}), err
}

func absent(log *mirrorstore.Log, n mirrorstore.Notice) bool {
	have, err := log.HasBody(n.Body)
	return !have && err == nil
}

func attachmentsOf(raw []byte) [][sha256.Size]byte {
	body, _ := declaration.PeekBody(raw) // A file that is no body names none.
	return attachments(body)
}

// dropEarlier deletes the files of a moved log's predecessors, because no notice reaches those copies. It waits until
// the new copy has every file of theirs that no final notice has erased.
func (m *Mirror) dropEarlier(ctx context.Context, origin string, log *mirrorstore.Log, signed uint64) error {
	known, _ := m.opts.Logs.Mirrored(origin)
	if known.Member == nil || known.Member.Origin() != origin {
		return nil
	}
	if from := known.Member.From(origin); from == nil || from.End == nil || from.End.Size > signed || !hasAll(ctx, log, from.End) {
		return nil
	}
	for _, e := range known.Member.Earlier {
		old, err := m.opts.Store.Find(sha256.Sum256([]byte(e.Origin)))
		if old != nil && e.Origin != origin {
			err = old.DropFiles(ctx)
		}
		if err != nil {
			return fmt.Errorf("clearing the copy of %s: %w", e.Origin, err)
		}
	}
	return nil
}

// hasAll reports whether a copy begins with a log that has ended, and lacks none of its files.
func hasAll(ctx context.Context, log *mirrorstore.Log, end *roster.End) bool {
	owed, err := log.Owed(end.Size, func(mirrorstore.Notice) bool { return false })
	if err != nil || owed != (mirrorstore.Owed{}) {
		return false
	}
	root, err := tile.Root(ctx, log, end.Size)
	return err == nil && root == end.Root
}

// finalSize returns how many entries of a copy are known to be final.
func (m *Mirror) finalSize(ctx context.Context, origin string, log *mirrorstore.Log) uint64 {
	known, ok := m.opts.Logs.Mirrored(origin)
	if !ok || known.Final == nil {
		return 0
	}
	head, err := known.Final(ctx)
	if err != nil {
		return 0
	}
	if size, root := log.Head(); size < head.Size { // A copy that is behind must still obey the notices that it has.
		for _, src := range known.Sources {
			path, err := tile.ConsistencyProof(ctx, m.bounds.limit(src, origin), size, head.Size)
			if err == nil && proof.VerifyConsistency(size, head.Size, root, head.Root, path) == nil {
				return size
			}
		}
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
