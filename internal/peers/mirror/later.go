package mirror

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/ledger/mirrorstore"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// laterTimeout bounds one search for later erasures at one source. The next poll goes on with it.
const laterTimeout = 20 * time.Second

// laterLister is a Source that is a copy, and passes on the erasures beyond its end.
type laterLister interface {
	LaterErasures(context.Context) ([][]byte, error)
}

func (l Log) hasLeftPilot() bool { return l.Member != nil && l.Member.LeftPilot }

// CopyLater obeys the later erasures that other copies of a log list. See client.LaterErasure.
func CopyLater(ctx context.Context, log *mirrorstore.Log, known Log) error {
	if !known.hasLeftPilot() {
		return nil
	}
	size, _ := log.Head()
	for _, src := range known.Sources {
		other, ok := src.(laterLister)
		if !ok {
			continue
		}
		limited, cancel := context.WithTimeout(ctx, laterTimeout)
		receipts, _ := other.LaterErasures(limited) // A former member's node may be off for good.
		cancel()
		for _, e := range client.ValidLater(receipts, known.Member, size) {
			if err := obeyLater(ctx, log, e); err != nil {
				return err
			}
		}
	}
	return nil
}

func obeyLater(ctx context.Context, log *mirrorstore.Log, e *client.LaterErasure) error {
	return log.EraseLater(ctx, mirrorstore.Notice{Erasure: e.Erasure, Index: e.Notice.Index}, e.Receipt, attachmentsOf)
}

// eraseLater obeys what a town has erased since it left the pilot.
func (m *Mirror) eraseLater(ctx context.Context, origin string, log *mirrorstore.Log) error {
	known, _ := m.opts.Logs.Mirrored(origin)
	if !known.hasLeftPilot() || len(known.Sources) == 0 {
		return nil
	}
	if err := CopyLater(ctx, log, known); err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, laterTimeout)
	defer cancel()
	stored, _ := m.searches.LoadOrStore(origin, &laterSearch{found: map[uint64][]byte{}})
	search, town := stored.(*laterSearch), known.Sources[0]
	search.mu.Lock()
	defer search.mu.Unlock()
	_ = search.read(ctx, town, log) // Its node may be off. The next poll goes on from there.
	size, _ := log.Head()
	for index, file := range search.found {
		e, err := client.VerifyLater(file, known.Member, size)
		if err != nil {
			delete(search.found, index)
			return fmt.Errorf("entry %d of %s erases a text, but not with the keys that the town had in the pilot: %w", index, origin, err)
		}
		if _, err := town.File(ctx, e.Body); !errors.As(err, new(*client.GoneError)) {
			continue // The town's node waits until the notice is final.
		}
		if err := obeyLater(ctx, log, e); err != nil {
			return err
		}
		delete(search.found, index)
	}
	return nil
}

// laterSearch looks for notices of erasure in what a town has published elsewhere. It verifies no signature.
type laterSearch struct {
	mu    sync.Mutex        // guards the following
	next  uint64            // the first entry that was not read
	found map[uint64][]byte // by index: the receipts of notices that name a text of the copy
}

// maxFound is how many receipts may wait before a search reads on.
const maxFound = 100

func (s *laterSearch) read(ctx context.Context, town Source, log *mirrorstore.Log) error {
	shows, ok := town.(Checkpointer)
	if !ok {
		return nil
	}
	note, err := shows.Checkpoint(ctx)
	if err != nil {
		return err
	}
	head, err := checkpoint.Unverified(note)
	if err != nil {
		return err
	}
	size, _ := log.Head()
	s.next = max(s.next, size)
	if s.next >= head.Size {
		return nil
	}
	for e, err := range tile.NewTree(town, head.Size, head.Root).Entries(ctx, s.next) {
		if err != nil || len(s.found) >= maxFound {
			return err
		}
		body, err := noticeAgainst(ctx, log, town, e.Bytes)
		if err != nil {
			return err
		}
		if body != nil {
			path, err := tile.InclusionProof(ctx, town, e.Index, head.Size)
			if err != nil {
				return err
			}
			s.found[e.Index], _ = receipt.New(e.Bytes, body, e.Index, path, note).Format() // Nothing then verifies.
		}
		s.next = e.Index + 1
	}
	return nil
}

// noticeAgainst returns the body of an entry that erases a text which the copy holds, and else nil.
func noticeAgainst(ctx context.Context, log *mirrorstore.Log, town Source, entry []byte) ([]byte, error) {
	signed, _ := declaration.ParseSigned(entry) // An anchor is no statement.
	if signed == nil || signed.Statement.Subject.Kind != declaration.Notice {
		return nil, nil
	}
	raw, err := town.File(ctx, signed.Statement.BodySHA256)
	if err != nil && !errors.As(err, new(*client.GoneError)) {
		return nil, err
	}
	body, _ := declaration.PeekBody(raw) // What is no body erases nothing.
	e := signed.Statement.Erasure(body)
	if e == nil {
		return nil, nil
	}
	if held, err := log.HasBody(e.Body); !held {
		return nil, err
	}
	return raw, nil
}
