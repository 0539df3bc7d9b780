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
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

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
	cuts := log.Cuts()
	notices, err := m.due(origin, log, signed)
	if err != nil {
		return err
	}
	if len(notices) > 0 {
		final := m.finalSize(ctx, origin, log)   // Without it, a removed member could still erase everything.
		known, _ := m.opts.Logs.Mirrored(origin) // The search for the final head has brought the standing up to date.
		j := newJudge(log, known.Member, 0, m.rulingsOf(origin))
		old, err := m.earlierCopies(origin, known)
		if err != nil {
			return err
		}
		counts := j.below(final)
		notices = slices.DeleteFunc(notices, func(n mirrorstore.Notice) bool {
			return !counts(n) || !j.isFirst(ctx, n) || absent(log, n) && old.hasBody(n.Body) // The next head inherits such a body.
		})
		if notices = j.choose(notices, final, signed); log.Cuts() != cuts {
			notices = nil // They may be of the branch that was dropped. The next round reads them again.
		}
		for _, n := range notices {
			if err := m.dropEarlier(ctx, origin, known, n.Body); err != nil {
				return err
			}
		}
	}
	if err := log.Erase(ctx, notices, attachmentsOf); err != nil {
		return fmt.Errorf("erasing in the copy of %s: %w", origin, err)
	}
	for _, n := range notices {
		m.erased.Add(1)
		m.opts.Logger.Info("a mirrored body is erased", slog.String("log", origin), slog.Uint64("notice", n.Index),
			slog.String("body", fmt.Sprintf("%x", n.Body)), slog.Bool("court_emergency", n.Emergency))
	}
	return m.eraseLater(ctx, origin, log)
}

// EraseNow obeys all valid notices of a whole and final copy that nobody reads, without the wait.
func EraseNow(ctx context.Context, log *mirrorstore.Log, member *roster.Member) error {
	size, _ := log.Head()
	j := newJudge(log, member, size, &rulings{})
	notices, err := log.Notices(nil)
	if err != nil {
		return err
	}
	notices = slices.DeleteFunc(notices, func(n mirrorstore.Notice) bool { return !j.counts(n) || !j.isFirst(ctx, n) })
	return log.Erase(ctx, j.choose(notices, size, size), attachmentsOf)
}

// due returns the notices that need not wait: they are old enough or urgent, or the body never came.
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
		old := n.Time > 0 && now >= n.Time+uint64(declaration.KeepErased/time.Second)
		return !old && !m.rulingsOf(origin).isUrgent(log, n) && !absent(log, n)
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

// dropEarlier deletes a body from the copies of a moved log's predecessors, which would go on serving it. The copy
// of the log itself must be whole, because other records may name the same attachments.
func (m *Mirror) dropEarlier(ctx context.Context, origin string, known Log, body [sha256.Size]byte) error {
	for _, e := range known.Member.Earlier {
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

// finalSize returns how many entries of a copy are known to be final.
func (m *Mirror) finalSize(ctx context.Context, origin string, log *mirrorstore.Log) uint64 {
	known, ok := m.opts.Logs.Mirrored(origin)
	if !ok || known.Final == nil {
		return 0
	}
	note, err := known.Final(ctx)
	head, unreadable := checkpoint.Unverified(note)
	if err != nil || unreadable != nil {
		return 0
	}
	shared, _ := m.compare(ctx, log, known, head) // A copy that is behind must still obey the notices that it has.
	return shared
}

// Notice returns the receipt of an erasure notice under the last cosigned head. The error wraps mirrorstore.ErrNotFound
// until that head covers the notice.
func (m *Mirror) Notice(ctx context.Context, origin [sha256.Size]byte, log *mirrorstore.Log, index uint64) ([]byte, error) {
	if file, err := log.LaterErasure(index); file != nil || err != nil {
		return file, err
	}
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
