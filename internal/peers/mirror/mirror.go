package mirror

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/ledger/mirrorstore"
	"github.com/cityproof/cityproof/internal/peers/peerstore"
	"github.com/cityproof/cityproof/internal/peers/witness"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/proof"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// Label sets a mirror's heads apart from the witness's in one store.
const Label = "cityproof/mirror/v1"

// Log describes a mirrored log. Begin must approve each new head of a frozen log, and each one by replaced keys.
type Log struct {
	witness.Log
	// Member is the city whose log it is. It is nil for the registry, in which nothing can be erased.
	Member *roster.Member
	// Barred are stopped officer keys whose end is overdue. The mirror signs no new entry by them.
	Barred []declaration.KeyID
	// Registry says that it is the alliance's registry, whose copy has a larger part of the disk.
	Registry bool
	// Inherited is the final head that a moved registry begins with. Its entries do not count to the daily limit, because no
	// city gets a receipt until the copy has them all.
	Inherited checkpoint.Checkpoint
	// AnchoredAt checks an anchor of the log and returns its time in Unix seconds. Default: anchors tell no time.
	AnchoredAt func(anchor []byte) (int64, error)
	// RegistryTime is the registry's log time. It counts the days for a log that writes no anchors any more.
	RegistryTime int64
	// Check returns why a head that is fully copied must not be signed after the size signed. Default: nil.
	Check func(ctx context.Context, note []byte, signed uint64) error
	// Final returns the note of the newest final head, whose signatures it has checked. It is called when an erasure is due,
	// or when a poll leaves unsigned entries. If it is nil, no erasure is obeyed.
	Final func(context.Context) ([]byte, error)
	// FinalElsewhere returns a final note that another node serves, or nil. A copy that is behind may be unable to collect
	// signatures itself. Unlike Final, it does not bring Member up to date, so no erasure may rest on it.
	FinalElsewhere func(context.Context) []byte
	// Sources are where it is fetched from, the best first.
	Sources []Source
	// Witnesses show further heads. When a log is frozen, all its sources may be beyond its last final one.
	Witnesses []Checkpointer
	// Heard returns the largest size that this node has heard of. Below it, no source's head is taken for the newest.
	Heard func() uint64
}

// Logs finds the logs that are mirrored; it is asked anew each time.
type Logs interface {
	Mirrored(origin string) (Log, bool)
	// Origins names them all, in the order in which they were admitted.
	Origins() []string
}

// Options of New. Store, Heads, Signer and Logs are required.
type Options struct {
	Store  *mirrorstore.Store
	Heads  *peerstore.Store   // of what was cosigned; outside backups
	Signer *checkpoint.Signer // of TypeEd25519Cosignature
	Logs   Logs
	// Ready returns why nothing may be signed now. Default: nil.
	Ready func() error
	// Seen is told of each note whose log signatures hold. Default: nobody is told.
	Seen func(note []byte)
	// Signed is as in witness.Options.
	Signed func()
	// Conflict is told of two notes of one size with two roots, both signed by the log. Default: nobody is told.
	Conflict func(cosigned, shown []byte)
	// Shown returns the newest note of a log that this node knows from elsewhere, for example as its witness; nil for none.
	// Default: none.
	Shown func(origin string) ([]byte, error)
	// Hidden reports whether the copy of the log whose origin has a hash is kept from readers. Default: none is.
	Hidden func(origin [sha256.Size]byte) bool
	// Limits bound what is taken. The zero value is no bound.
	Limits Limits
	// Now is the clock of cosignatures, of days and of waiting. Default: time.Now.
	Now func() time.Time
	// Logger gets what an operator must know. Default: none.
	Logger *slog.Logger
}

// Mirror keeps logs. It is safe for concurrent use.
type Mirror struct {
	*witness.Witness // cosigns what is held, by the rules of a witness
	opts             Options
	damages          *damages
	bounds           *bounds
	challenges       *challenges
	scrubbed, cycles atomic.Uint64
	erased           atomic.Uint64
	whole            sync.Map // from an origin to its wholeCopy
	rulings          sync.Map // from an origin to its *rulings
	searches         sync.Map // from an origin to its *laterSearch
	approved         sync.Map // from an origin to the tree that Log.Begin approved last
	final            sync.Map // from an origin to the note of the final head for which dropBranch made room
	elsewhere        sync.Map // from an origin to the final tree that finalPart heard of last
}

// New returns a mirror.
func New(opts Options) (*Mirror, error) {
	if opts.Logger == nil {
		opts.Logger = slog.New(slog.DiscardHandler)
	}
	if opts.Now == nil {
		opts.Now = time.Now
	}
	if opts.Seen == nil {
		opts.Seen = func([]byte) {}
	}
	m := &Mirror{
		opts: opts, damages: newDamages(opts.Logger), bounds: newBounds(opts.Limits, opts.Logs.Origins, opts.Now, opts.Logger),
		challenges: newChallenges(opts.Store, opts.Now, opts.Logger),
	}
	var err error
	m.Witness, err = witness.New(witness.Options{
		Logs: asWitnessed{m}, Store: opts.Heads, Signer: opts.Signer, Ready: opts.Ready, Label: Label,
		Hold: m.hold, Kept: m.kept, Drops: m.drops, Seen: opts.Seen, Signed: opts.Signed, Conflict: opts.Conflict, Now: opts.Now,
	})
	return m, err
}

type asWitnessed struct{ m *Mirror }

// Log implements witness.Logs. A mirror has all of a log, and cosigns it from its beginning whoever the witnesses are.
func (l asWitnessed) Log(origin string) (witness.Log, bool) {
	log, ok := l.m.opts.Logs.Mirrored(origin)
	log.Label = ""
	log.IsFinal = func(note []byte) bool { // A mirror that missed the last head of a frozen log must still reach it.
		c, err := checkpoint.Unverified(note)
		approved, _ := l.m.approved.Load(origin)
		return err == nil && approved == treeOf(c)
	}
	if begin := log.Begin; begin != nil {
		log.Begin = func(ctx context.Context, c checkpoint.Checkpoint, last bool) error {
			if !last {
				return nil
			}
			return begin(ctx, c, last)
		}
	}
	return log.Log, ok
}

// holdFunc is as witness.Options.Hold.
type holdFunc func(ctx context.Context, c checkpoint.Checkpoint, note []byte) error

// hold is bring for a request to sign.
func (m *Mirror) hold(ctx context.Context, c checkpoint.Checkpoint, note []byte) error {
	ctx, cancel := outlasting(ctx)
	defer cancel()
	return m.bring(ctx, c, note, false)
}

// bring brings the copy of a log up to a head that the log signed, bodies included. polled says that this node found the
// head itself.
func (m *Mirror) bring(ctx context.Context, c checkpoint.Checkpoint, note []byte, polled bool) error {
	known, ok := m.opts.Logs.Mirrored(c.Origin)
	if !ok {
		return errUnknown
	}
	signed, root, err := m.cosigned(c.Origin)
	if err == nil && signed < c.Size && known.Begin != nil && known.Closed(note) {
		// The keys may be stolen by now. Check first, or a false history would take the place of the final one.
		if err = known.Begin(ctx, c, true); err == nil {
			m.approved.Store(c.Origin, treeOf(c))
		}
	}
	if err != nil {
		return err
	}
	log, err := m.opts.Store.Log(sha256.Sum256([]byte(c.Origin)))
	if err != nil {
		return err
	}
	cuts, err := m.rekey(ctx, c.Origin, log, known)
	if err != nil {
		return err
	}
	j := newJudge(log, known.Member, signed, m.rulingsOf(c.Origin))
	f := follower{log: log, head: c, known: known, judge: j, cuts: cuts, bounds: m.bounds, polled: polled}
	if f.earlier, err = m.earlierCopies(c.Origin, known); err != nil {
		return err
	}
	if err = m.reachBase(ctx, f, tree{signed, root}); err == nil {
		err = follow(ctx, f)
	}
	m.bounds.say(c.Origin, err)
	m.challenges.heard(ctx, j, c, checkpoint.FormatVKey(known.Keys[0][0].Key()), err)
	if err == nil && m.checkStopped(log, c.Origin, signed, c.Size) != nil {
		err = m.checkStopped(log, c.Origin, max(signed, m.finalPart(ctx, f)), c.Size)
	}
	if err == nil && known.Check != nil && signed < c.Size {
		err = known.Check(ctx, note, signed)
	}
	if err != nil {
		return err
	}
	m.whole.Store(c.Origin, wholeCopy{log, c.Size})
	return nil
}

// checkStopped refuses new entries by barred keys. The log's node can put a stopped key's end off by growing, and all entries
// below that end count.
func (m *Mirror) checkStopped(log *mirrorstore.Log, origin string, from, to uint64) error {
	known, _ := m.opts.Logs.Mirrored(origin) // The log decides how long the fetch took.
	if len(known.Barred) == 0 || from == 0 { // A first copy can't tell new entries from old ones, and the end may need it.
		return nil
	}
	if before := known.Member.From(origin); before != nil && before.End != nil {
		from = max(from, before.End.Size)
	}
	for i := from; i < to; i++ {
		b, err := log.Entry(i)
		if err != nil {
			return err
		}
		e, err := declaration.ParseEnvelope(b)
		if err == nil && slices.ContainsFunc(e.Signatures, func(s declaration.Signature) bool { return slices.Contains(known.Barred, s.KeyID) }) {
			return fmt.Errorf("entry %d is by a stopped key whose end is not in the registry yet", i)
		}
	}
	return nil
}

// finalPart returns how many entries of a copy are known to be final, or 0. Others may have signed them while this mirror
// was away. Only a poll asks for the final head, so that requests can't make this node call all witnesses.
func (m *Mirror) finalPart(ctx context.Context, f follower) uint64 {
	if f.polled && f.known.FinalElsewhere != nil {
		if final, err := checkpoint.Unverified(f.known.FinalElsewhere(ctx)); err == nil {
			m.elsewhere.Store(f.head.Origin, treeOf(final))
		}
	}
	stored, _ := m.elsewhere.Load(f.head.Origin)
	final, _ := stored.(tree)
	if root, err := tile.Root(ctx, f.log, final.size); err != nil || root != final.root {
		return 0
	}
	return final.size
}

// kept reports whether the copy is known to have all that a head covers: a damaged database is made anew.
func (m *Mirror) kept(c checkpoint.Checkpoint) bool {
	log, err := m.opts.Store.Find(sha256.Sum256([]byte(c.Origin)))
	if err != nil || log == nil {
		return false
	}
	held, _ := log.Head()
	whole, _ := m.whole.Load(c.Origin)
	return held >= c.Size && whole == wholeCopy{log, c.Size}
}

// wholeCopy says that hold found nothing missing in a copy below a size. A log decides how long that check takes, so
// only requests that have one of the log's places may run it.
type wholeCopy struct {
	log  *mirrorstore.Log
	size uint64
}

var (
	errUnknown = errors.New("the log is not mirrored here")
	errTried   = errors.New("it shows the same head")
)

// Follow brings the copy of a log up to the newest head that a source shows and the log signed, and cosigns it.
func (m *Mirror) Follow(ctx context.Context, origin string) error {
	known, ok := m.opts.Logs.Mirrored(origin)
	if !ok {
		return errUnknown
	}
	_ = m.Withheld(origin)      // This reloads a stored challenge, even if no source shows a head.
	stuck := m.unsigned(origin) // Entries that a request has only just fetched are no sign of a branch.
	type shown struct {
		tree
		closed bool
	}
	tried := map[shown]bool{} // each head once: all sources are asked for what it covers
	hold := func(ctx context.Context, c checkpoint.Checkpoint, note []byte) error {
		id := shown{treeOf(c), known.Closed(note)}
		if tried[id] {
			return errTried
		}
		tried[id] = true
		err := m.bring(ctx, c, note, true)
		stuck = stuck || err != nil
		return err
	}
	if final, ok := m.final.Load(origin); ok { // It comes first, or the log could bury it under a new branch.
		_ = m.follow(ctx, origin, known, fetched(final.([]byte)), hold)
	}
	var errs []error
	var heads []Checkpointer
	for _, src := range known.Sources {
		if shows, ok := src.(Checkpointer); ok {
			heads = append(heads, shows)
		}
	}
	for _, shows := range append(heads, known.Witnesses...) {
		err := m.follow(ctx, origin, known, shows, hold)
		if size, _, _ := m.cosigned(origin); err == nil && (known.Heard == nil || size >= known.Heard()) {
			errs = []error{m.askAnother(ctx, origin, known, heads, hold)}
			break
		}
		errs = append(errs, err)
		if ctx.Err() != nil {
			break
		}
	}
	if errs = append(errs, m.catchUp(ctx, origin, known, hold)); stuck && m.unsigned(origin) {
		errs = append(errs, m.dropBranch(ctx, origin, known))
	}
	return errors.Join(errs...)
}

// anotherTimeout is short, because a mirror that hangs would otherwise slow the polls of all logs.
const anotherTimeout = 2 * time.Second

// askAnother follows one of the other mirrors if it is ahead. A log may show its new heads only to the few that it needs.
func (m *Mirror) askAnother(ctx context.Context, origin string, known Log, heads []Checkpointer, hold holdFunc) error {
	if len(heads) < 2 {
		return nil
	}
	other := heads[1+rand.N(len(heads)-1)] //nolint:gosec // It only spreads the load.
	limited, cancel := context.WithTimeout(ctx, anotherTimeout)
	defer cancel()
	note, _ := other.Checkpoint(limited) // The next poll asks another.
	head, _ := checkpoint.Unverified(note)
	if size, _, err := m.cosigned(origin); err != nil || head.Size <= size {
		return err
	}
	return m.follow(ctx, origin, known, fetched(note), hold)
}

// fetched is a Checkpointer whose note is here already.
type fetched []byte

// Checkpoint implements Checkpointer.
func (note fetched) Checkpoint(context.Context) ([]byte, error) { return note, nil }

// Checkpointer is a source that shows a head.
type Checkpointer interface {
	Checkpoint(ctx context.Context) ([]byte, error)
}

func (m *Mirror) follow(ctx context.Context, origin string, known Log, src Checkpointer, hold holdFunc) error {
	note, err := src.Checkpoint(ctx)
	if err != nil {
		return err
	}
	v, _, err := known.Verify(note)
	if err != nil {
		return err
	}
	head := v.Checkpoint
	if head.Origin != origin {
		return fmt.Errorf("a source of %s shows the log %s", origin, head.Origin)
	}
	cosigned, root, err := m.cosigned(origin)
	if err != nil || head.Size < cosigned {
		m.opts.Seen(note) // A shorter head may be of another history.
		return err
	}
	log, err := m.opts.Store.Log(sha256.Sum256([]byte(origin)))
	if err != nil {
		return err
	}
	if head.Size == cosigned && head.Root == root && m.kept(head) {
		return nil
	}
	if err := hold(ctx, head, note); err != nil {
		m.opts.Seen(note) // a log that shows two histories can't prove the second one
		return err
	}
	if head.Size == cosigned && head.Root == root {
		return nil
	}
	r := witness.Request{Old: cosigned, Note: note}
	if cosigned > 0 && cosigned < head.Size {
		if r.Proof, err = tile.ConsistencyProof(ctx, log, cosigned, head.Size); err != nil {
			return err
		}
	}
	_, err = m.AddCheckpoint(ctx, r.Format())
	return err
}

func (m *Mirror) cosigned(origin string) (size uint64, root proof.Hash, err error) {
	return m.Cosigned(sha256.Sum256([]byte(origin)))
}

// Cosigned returns the head that was cosigned last of the log whose origin has this hash. The copy may drop entries beyond it.
func (m *Mirror) Cosigned(origin [sha256.Size]byte) (size uint64, root proof.Hash, err error) {
	head, _, err := m.Head(origin, "")
	if err != nil || len(head.Note) == 0 {
		return 0, proof.EmptyRoot(), err
	}
	return head.Size, head.Root, nil
}

// Copy returns the copy of the log whose origin has this hash, or nil. Don't keep it: a damaged database is replaced.
func (m *Mirror) Copy(origin [sha256.Size]byte) (*mirrorstore.Log, error) {
	if m.opts.Hidden != nil && m.opts.Hidden(origin) {
		return nil, nil
	}
	return m.opts.Store.Find(origin)
}
