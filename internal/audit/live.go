package audit

import (
	"context"
	"errors"
	"fmt"

	"github.com/cityproof/cityproof/internal/alliance/evidence"
	"github.com/cityproof/cityproof/internal/alliance/logtime"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/tlog/proof"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// Live follows a member's log from one final head to the next. It accepts only entries that are proven to belong to a
// head that extends the previous one. It does not check bodies or publication rules. It is not safe for concurrent use.
type Live struct {
	past history
	head *signedHead // the largest that was shown; nil before the first

	keeps      bool   // Resume has made it
	statements []byte // as in Position
	replayed   bool   // past has the chains of those statements
}

// NewLive begins with the empty log.
func NewLive() *Live { return &Live{past: newHistory("")} }

// Size is the number of entries that were taken.
func (l *Live) Size() uint64 { return l.past.trail.now.Size() }

// Behind reports whether a source has shown a final head with entries that were not taken yet.
func (l *Live) Behind() bool { return l.head != nil && l.Size() < l.head.Size }

// Clock is the log's time so far.
func (l *Live) Clock() *logtime.Clock { return &l.past.clock }

// TwoHistoriesError says that a log's keys signed a head that does not continue what they signed before.
type TwoHistoriesError struct{ Evidence *evidence.Evidence }

func (e *TwoHistoriesError) Error() string { return "the log's keys signed two histories" }

// Update checks a final head, reads a member's log from src, and calls each for every new entry. It reads up to the largest head
// that any source has shown, so a source can't hide entries by showing their head and withholding them. After an error, the next
// call resumes after the last entry. It returns *NotFinalError, *TwoHistoriesError, *client.DamagedError, or an error from src.
// After Resume, each also gets the entries of Replay, before the first new statement.
func (l *Live) Update(ctx context.Context, r *roster.Roster, m *roster.Member, src *client.LogReader, note []byte, each func(Entry)) error {
	head, err := l.compare(ctx, r, m, src, note)
	if err != nil {
		return err
	}
	trust, err := receipt.TrustIn(m)
	if err != nil {
		return err
	}
	return l.advance(ctx, Options{Trust: trust, Roster: r}, src, head, each)
}

// advance takes the entries up to the largest head, which continues all that came before.
func (l *Live) advance(ctx context.Context, opts Options, src *client.LogReader, head *signedHead, each func(Entry)) error {
	if l.head == nil {
		if err := l.VerifyPrefixOf(ctx, src, head.Checkpoint); err != nil {
			return err
		}
	}
	if l.head == nil || head.Size >= l.head.Size {
		l.head = head
	}
	a := newAuditor(opts)
	for e, err := range tile.NewTree(src, l.head.Size, l.head.Root).Entries(ctx, l.Size()) {
		if errors.Is(err, proof.ErrMismatch) {
			return &client.DamagedError{From: src.String(), Path: fmt.Sprintf("entry bundle %d", l.Size()/tile.FullWidth), Err: errTree}
		}
		if err != nil {
			return err
		}
		it := a.checkEntry(e.Index, e.Leaf, e.Bytes)
		if err := l.keep(&it, each); err != nil {
			return err
		}
		each(l.past.take(&it))
	}
	return nil
}

// Compare makes the checks of Update on a final head, and reads no entries.
func (l *Live) Compare(ctx context.Context, r *roster.Roster, m *roster.Member, src *client.LogReader, note []byte) error {
	_, err := l.compare(ctx, r, m, src, note)
	return err
}

func (l *Live) compare(ctx context.Context, r *roster.Roster, m *roster.Member, src *client.LogReader, note []byte) (*signedHead, error) {
	head, err := readHead(r, note)
	if err != nil {
		return nil, err
	}
	if !head.final || head.Origin != m.Origin() {
		return nil, fmt.Errorf("%s shows a head of %s that is not final", src, head.Origin)
	}
	return head, l.continues(ctx, src, head)
}

// continues returns nil if a head is of one history with those before it.
func (l *Live) continues(ctx context.Context, src *client.LogReader, head *signedHead) error {
	if l.head == nil {
		return nil
	}
	fork, err := compareHeads(ctx, []*client.LogReader{src}, l.head, head)
	if fork != nil {
		return &TwoHistoriesError{fork}
	}
	return err
}
