package local

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/alliance/evidence"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/audit"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/memory"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/audit/remote"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// Logs are the logs of one index, each with the head up to which it is read.
type Logs struct {
	Heads  *audit.FinalHeads // nil for a lone log
	All    []index.Log
	Copies []*remote.Copies // the sources of All
	// Gaps say why an answer may be incomplete. A caller may add its own.
	Gaps []error
	// Recalled compares the heads with the reader's memory. What did not pass is among the Gaps too.
	Recalled []audit.Continuation
	// Outdated says that a lone log's node has a newer trust file, by which void entries may count.
	Outdated bool
	// WentBack says that the index has a larger head of a log than its sources and the memory.
	WentBack bool

	name string // of the alliance or the lone log
	only string // if set, the gaps of other cities don't count
	// unread says, by city, what is lacking of the logs whose gaps don't count.
	unread map[string][]error
}

// RegistryError says that an alliance's registry names no logs that could be read.
type RegistryError struct {
	False   bool // it was read, and is proven false
	Reasons []string
}

func (e *RegistryError) Error() string { return strings.Join(e.Reasons, "\n") }

// OfAlliance finds the final heads of all members, as audit.Heads does. If only is not empty, the
// answer is about that city, and gaps in other logs don't count. Its error may hold a *RegistryError.
func OfAlliance(ctx context.Context, opts audit.AllianceOptions, only string) (*Logs, error) {
	opts.About = only
	heads, err := audit.Heads(ctx, opts)
	if err != nil {
		return nil, err
	}
	if heads.Registry.Verdict == audit.False {
		return nil, &RegistryError{False: true, Reasons: heads.Registry.Reasons}
	}
	if heads.Roster.Root() == nil {
		return nil, errors.Join(&RegistryError{Reasons: heads.Registry.Reasons}, heads.Obstacle)
	}
	l := &Logs{Heads: heads, name: opts.Root.Terms.Alliance, only: only}
	for _, why := range heads.Registry.Reasons {
		l.Gaps = append(l.Gaps, errors.New(why))
	}
	l.addRecalled(heads.Recalled...)
	for _, h := range heads.Members {
		city := h.Member.ID()
		if h.Recalled.Outcome == "" && !h.Empty {
			l.addUnread(city, fmt.Errorf("no node shows a final head of %s", city))
		}
		if h.Kept != "" {
			l.addUnread(city, fmt.Errorf("%s: %s", city, h.Kept))
		} else if h.Unconfirmed && l.counts(city) {
			l.addGap(city, fmt.Errorf("too few witnesses confirm the head of %s, so later records may be hidden", city))
		}
		copies := remote.CopiesAt(ctx, opts.Open, h.Nodes, h.Member.Origin())
		var later [][]byte
		if h.Member.LeftPilot {
			later = copies.LaterErasures(ctx)
		}
		l.All = append(l.All, index.Log{
			City: city, Roster: heads.Roster, Checkpoint: h.Checkpoint, Source: copies, InDoubt: h.InDoubt,
			Accepted: h.Recalled.Accepted, Verified: opts.Verified, Later: later,
		})
		l.Copies = append(l.Copies, copies)
	}
	return l, nil
}

// ForkOperators returns who held the keys of a city's log that is in doubt.
func (l *Logs) ForkOperators(city string) evidence.Operators {
	if l.Heads == nil {
		return nil
	}
	return l.Heads.Roster.Member(city).ForkOperators()
}

// Losses returns the periods that restores have taken from these logs.
func (l *Logs) Losses() []root.Loss {
	if l.Heads != nil {
		return root.Losses(l.Heads.Roster.Roots())
	}
	if len(l.All) == 0 || l.All[0].Trust == nil {
		return nil
	}
	return l.All[0].Trust.Losses("")
}

// addRecalled takes all comparisons but the failures of cities that the answer is not about.
func (l *Logs) addRecalled(all ...audit.Continuation) {
	for _, c := range all {
		if c.Verdict != audit.True {
			if c.Member != "" && !l.counts(c.Member) {
				l.addUnread(c.Member, errors.New(c.Log+": "+c.Says))
				continue
			}
			l.addGap(c.Member, errors.New(c.Log+": "+c.Says))
		}
		l.Recalled = append(l.Recalled, c)
	}
}

// counts reports whether the answer is about a city.
func (l *Logs) counts(city string) bool { return l.only == "" || l.only == city }

var (
	// ErrNotWitnessed means that a lone log has no head that is final by its trust file.
	ErrNotWitnessed = errors.New("the node shows no head that the trust file's witnesses have signed")
	// ErrHead means that a lone log's head is not signed by the keys of the trust file.
	ErrHead = errors.New("checking the log's head")
)

// OfCity finds the head of a lone log: the final one, if the trust file names witnesses. place is
// the address or the folder that log reads, and only is as for OfAlliance. heads may be nil.
func OfCity(ctx context.Context, log *client.LogReader, place string, trust *receipt.Trust, heads *memory.Heads, only string) (*Logs, error) {
	note, err := loneHead(ctx, log, trust)
	if err != nil {
		return nil, err
	}
	city, err := ownerOf(ctx, log, trust, note)
	if err != nil {
		return nil, err
	}
	copies := remote.OneCopy(log)
	c := audit.RecallLone(ctx, heads, trust, note, log)
	c.Member = city
	l := &Logs{
		All:    []index.Log{{City: city, URL: place, Trust: trust, Checkpoint: c.Note, Source: copies, Accepted: c.Accepted}},
		Copies: []*remote.Copies{copies},
		name:   trust.Origin,
		only:   only,
	}
	l.addRecalled(c)
	return l, nil
}

func loneHead(ctx context.Context, log *client.LogReader, trust *receipt.Trust) ([]byte, error) {
	if trust.Policy == nil {
		return log.Checkpoint(ctx)
	}
	note, ok := remote.LoneFinal(ctx, trust, log)
	if !ok {
		return nil, ErrNotWitnessed
	}
	return note, nil
}

// ownerOf verifies a lone log's head and returns its city: the one in the trust file, or else the
// one in the first valid statement.
func ownerOf(ctx context.Context, log tile.Log, trust *receipt.Trust, note []byte) (string, error) {
	head, err := checkpoint.Verify(note, trust.Log, nil)
	if err != nil {
		return "", fmt.Errorf("%w: %w", ErrHead, err)
	}
	if trust.City != "" {
		return trust.City, nil
	}
	for e, err := range tile.NewTree(log, head.Checkpoint.Size, head.Checkpoint.Root).Entries(ctx, 0) {
		if err != nil {
			return "", err
		}
		if c := audit.Check(trust, nil, e); c.Signed != nil {
			return c.Signed.Statement.City, nil
		}
	}
	return trust.Origin, nil
}

// Attachment returns an attachment of a city's log, and checks its hash.
func (l *Logs) Attachment(ctx context.Context, city string, sum [sha256.Size]byte) ([]byte, error) {
	i := slices.IndexFunc(l.All, func(log index.Log) bool { return log.City == city })
	if i < 0 {
		return nil, fmt.Errorf("there is no log of %s", city)
	}
	return l.Copies[i].Attachment(ctx, sum)
}
