package registry

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// ForkError says that two histories of the registry are signed.
type ForkError struct {
	Size         uint64 // at which both have a root
	Ours, Theirs proof.Hash
	Note         []byte // a head of theirs, signed
}

func (e *ForkError) Error() string {
	return fmt.Sprintf("the registry at size %d has the root %v here and the root %v there", e.Size, e.Ours, e.Theirs)
}

// InvalidError says that an entry of the registry breaks a rule: no head that holds it is ever signed by an honest witness.
type InvalidError struct {
	Index uint64
	Err   error
}

func (e *InvalidError) Error() string {
	return fmt.Sprintf("entry %d of the registry breaks a rule: %v", e.Index, e.Err)
}

// Unwrap returns the rule.
func (e *InvalidError) Unwrap() error { return e.Err }

// At returns the roster at a size, or nil if the follower does not hold that roster.
func (f *Follower) At(size uint64) *roster.Roster {
	for _, r := range []*roster.Roster{f.Roster(), f.checked.Load()} {
		if r.Root() != nil && r.Size() == size {
			return r
		}
	}
	return nil
}

// State is a registry up to a final head. It does not change.
type State struct {
	Roster *roster.Roster
	// Note is the head as its witnesses signed it; nil while nothing is known of the registry.
	Note []byte

	signed int64 // when Note was final, by the witnesses' clocks
}

// Follower follows a registry. It is safe for concurrent use, and locks nothing while a source is slow.
type Follower struct {
	// Progress, if set, is called after each replayed entry. Change it only while no method runs.
	Progress func(done, total uint64)
	// Skim lets a replay up to a final head use Roster.Skim. It is for a reader who signs nothing.
	// Set it before any method runs.
	Skim bool

	state   atomic.Pointer[State]
	checked atomic.Pointer[roster.Roster] // the largest that Check has replayed
	assumed atomic.Pointer[roster.Roster] // the largest that Assume has replayed
	cached  atomic.Pointer[roster.Roster] // see SetCached
	begun   atomic.Pointer[roster.Roster] // where the last replay was cut off
	steps   atomic.Uint64                 // see Steps
	refused atomic.Pointer[refusal]       // the invalid entry that Check has found

	mu          sync.Mutex   // guards the following
	versions    []*root.Root // of root.json, from the one it began with
	checkedNote []byte       // the head of checked
}

// NewFollower returns a follower that starts from a trusted version of root.json.
func NewFollower(v *root.Root) (*Follower, error) {
	if err := v.Verify(); err != nil {
		return nil, fmt.Errorf("following registry: %w", err)
	}
	f := &Follower{versions: []*root.Root{v}}
	f.state.Store(&State{Roster: &roster.Roster{}})
	f.checked.Store(&roster.Roster{})
	f.assumed.Store(&roster.Roster{})
	f.cached.Store(&roster.Roster{})
	f.begun.Store(&roster.Roster{})
	return f, nil
}

// SetCached offers a roster of an earlier run, from which a replay may go on if it leads to the head.
// It binds the follower to nothing. Only a follower with Skim goes on from a skimmed roster.
func (f *Follower) SetCached(r *roster.Roster) { f.cached.Store(r) }

// Cached returns the roster of SetCached, or an empty one.
func (f *Follower) Cached() *roster.Roster { return f.cached.Load() }

// Steps returns a number that grows as long as a replay up to a final head makes progress.
func (f *Follower) Steps() uint64 { return f.steps.Load() }

// State returns the current state. The caller must not apply entries to its roster.
func (f *Follower) State() *State { return f.state.Load() }

// Roster is the roster of State.
func (f *Follower) Roster() *roster.Roster { return f.State().Roster }

// Root is the newest version of root.json that is known.
func (f *Follower) Root() *root.Root {
	all := f.Versions()
	return all[len(all)-1]
}

// Versions are all versions of root.json that are known, from the one that the follower began with. They are not changed.
func (f *Follower) Versions() []*root.Root {
	f.mu.Lock()
	defer f.mu.Unlock()
	return slices.Clip(f.versions)
}

// Version is a version of root.json by its number; nil if it is not known.
func (f *Follower) Version(n int64) *root.Root {
	for _, v := range slices.Concat(f.Versions(), f.Directory().Roots()) {
		if v.Version == n {
			return v
		}
	}
	return nil
}

// Newest returns the newest roster that is final or that Check has replayed. A witness must respect what it has already
// checked.
func (f *Follower) Newest() *roster.Roster {
	final := f.Roster()
	if checked := f.checked.Load(); ahead(checked, final) {
		return checked
	}
	return final
}

// Directory returns the roster in which to look up other nodes. Until Newest is current, it may be the registry's own
// word, so it must never decide whose log or officer a key is.
func (f *Follower) Directory() *roster.Roster {
	best, assumed := f.Newest(), f.assumed.Load()
	if hash, _ := assumed.RootAt(best.Size()); ahead(assumed, best) && !f.IsCurrent(best) && hash == best.TreeRoot() {
		return assumed
	}
	return best
}

// IsCurrent reports whether a roster names the same witnesses and registry keys as the newest root.json.
func (f *Follower) IsCurrent(r *roster.Roster) bool {
	return r.Root() != nil && r.Root().SameSigners(f.Root())
}

// Resume starts from a head that this node has itself seen final, perhaps under an older root.json. No later head may
// contradict it.
func (f *Follower) Resume(ctx context.Context, src Source, note []byte) error {
	for _, v := range slices.Backward(f.Versions()) {
		then, err := NewFollower(v)
		if err != nil {
			return err
		}
		if final, err := then.final(note); err != nil || v.IsPilot() && root.IsBeyondSeal(f.Versions(), final.Head) {
			continue
		}
		if v.Same(f.Root()) {
			return f.Follow(ctx, src, note)
		}
		if err = then.Follow(ctx, src, note); err == nil {
			if was := f.State(); was.Note == nil {
				f.state.CompareAndSwap(was, then.State())
			}
		}
		return err
	}
	return root.ErrNotFinal
}

// ahead reports whether one roster is newer than another. It compares root.json versions first, because the registry
// may have moved, and then sizes.
func ahead(a, b *roster.Roster) bool {
	if a.Root() == nil || b.Root() == nil {
		return a.Root() != nil
	}
	if va, vb := a.Root().Version, b.Root().Version; va != vb {
		return va > vb
	}
	return a.Size() > b.Size()
}

// Adopt adds the next version of root.json. It ignores known versions, keeps the first of two versions with the same
// number, and never rolls back.
func (f *Follower) Adopt(next *root.Root) error { return f.adopt(next, root.Accept) }

// AdoptConfirmed is Adopt for a version that a person has confirmed, which may be a crossing.
func (f *Follower) AdoptConfirmed(next *root.Root) error { return f.adopt(next, root.AcceptConfirmed) }

func (f *Follower) adopt(next *root.Root, accept func([]*root.Root, *root.Root) error) error {
	f.mu.Lock()
	defer f.mu.Unlock()
	for _, known := range f.versions {
		if known.Version == next.Version && !known.Same(next) {
			return fmt.Errorf("another version %d of root.json is known, with the fingerprint %s: two were signed; see cityproof help forks#two-versions-with-one-number", next.Version, known.ID)
		}
	}
	newest := f.versions[len(f.versions)-1]
	if next.Version <= newest.Version {
		return nil
	}
	if err := accept(f.versions, next); err != nil {
		return err
	}
	f.versions = append(f.versions, next)
	return nil
}

// Follow replays a source up to a final head of the registry. It ignores a head that is not newer. On error the state
// is unchanged, but the next call goes on where this one was cut off. It returns *ForkError, *InvalidError,
// or an error from root.Root.Final or the source.
func (f *Follower) Follow(ctx context.Context, src Source, note []byte) error {
	if err := f.follow(ctx, src, note); err != nil {
		return fmt.Errorf("following registry: %w", err)
	}
	return nil
}

func (f *Follower) follow(ctx context.Context, src Source, note []byte) error {
	head, err := f.verify(note)
	if err != nil {
		return err
	}
	known, err := holds(f.Roster(), head, note)
	if err != nil || known && head.Size < f.Roster().Size() {
		return err
	}
	if _, notFinal := f.final(note); notFinal != nil {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, doubtfulTimeout)
		defer cancel()
	}
	r, err := f.replay(ctx, src, head, note)
	if err != nil {
		return err
	}
	final, err := f.final(note) // The replay may have brought new witnesses.
	if v := f.Root(); err == nil {
		note, err = v.Trim(note, v.Log[:]...) // Nodes pass the note on, and other lines could hold any text.
	}
	if err != nil {
		return err
	}
	next := &State{Roster: r, Note: note, signed: final.Time()}
	for { // another call may have come further meanwhile
		now := f.State()
		if ahead(now.Roster, r) || !ahead(r, now.Roster) && now.signed >= next.signed {
			return nil
		}
		if f.state.CompareAndSwap(now, next) {
			return nil
		}
	}
}

// doubtfulTimeout limits the replay of a head that is not known to be final. The registry's keys alone can sign a huge
// one, and serve it slowly.
const doubtfulTimeout = 5 * time.Second

// final checks a head by the newest version of root.json.
func (f *Follower) final(note []byte) (*root.Final, error) {
	v := f.Root()
	log, err := act.Verifiers(v.Log[0])
	if err != nil {
		return nil, err
	}
	return v.Final(note, log)
}

// Check replays a source up to a head signed by the registry's keys and checks that all entries obey the rules. A
// witness calls it before signing. It returns the same errors as Follow, but does not require a final head.
//
// The follower then refuses every other history, so the caller must know that a quorum of mirrors holds this head.
func (f *Follower) Check(ctx context.Context, src Source, note []byte) error {
	v := f.Root()
	head, err := f.verify(note)
	if err != nil {
		return err
	}
	// Mirrors allow one history, so what is known needs no source. Otherwise a slow source could make every check slow.
	if bad := f.refused.Load(); bad != nil && bad.under == v && head.Size > bad.err.Index {
		return bad.err
	}
	err = f.replayInto(ctx, &f.checked, src, head, note)
	if invalid, ok := errors.AsType[*InvalidError](err); ok {
		f.refused.Store(&refusal{v, invalid})
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	if checked := f.checked.Load(); err == nil && isOf(checked, head.Origin) && head.Size == checked.Size() {
		f.checkedNote = note
	}
	return err
}

// Unfinished returns the head that Check has replayed, as long as Newest is ahead of the final roster. Otherwise it returns nil.
func (f *Follower) Unfinished() []byte {
	f.mu.Lock()
	defer f.mu.Unlock()
	if !ahead(f.checked.Load(), f.Roster()) {
		return nil
	}
	return f.checkedNote
}

// refusal is an invalid entry in the history that the mirrors of a version of root.json hold.
type refusal struct {
	under *root.Root
	err   *InvalidError
}

// Assume is Check for a head that only the registry's keys vouch for. Only Directory uses it, and it
// binds the follower to nothing.
func (f *Follower) Assume(ctx context.Context, src Source, note []byte) error {
	head, err := f.verify(note)
	if err != nil {
		return err
	}
	return f.replayInto(ctx, &f.assumed, src, head, note)
}

func (f *Follower) replayInto(ctx context.Context, newest *atomic.Pointer[roster.Roster], src Source, head checkpoint.Checkpoint, note []byte) error {
	checked := f.checked.Load()
	for _, r := range []*roster.Roster{f.Roster(), checked} {
		if _, err := holds(r, head, note); err != nil {
			return err
		}
	}
	if isOf(checked, head.Origin) && checked.Root().SameSigners(f.Root()) && checked.RootIndex() < head.Size && head.Size <= checked.Size() {
		return nil // A prefix of valid entries is valid, and this one holds the root.json that names its signers.
	}
	r, err := f.replay(ctx, src, head, note)
	if err != nil {
		return err
	}
	switch current := f.IsCurrent(r); {
	case current && !isOf(r, head.Origin): // It would pass for the new registry, whose own history would then be a fork.
		return fmt.Errorf("%s holds the version of root.json that replaces it", head.Origin)
	case !current && newest == &f.checked:
		return errLacks(f.Root())
	}
	for {
		was := newest.Load()
		if !ahead(r, was) || newest.CompareAndSwap(was, r) {
			return nil
		}
	}
}

func errLacks(v *root.Root) error {
	return fmt.Errorf("the registry does not hold version %d of root.json yet", v.Version)
}

// CheckVersion checks that a head of the registry covers the newest version of root.json, and has no new act by keys that the
// version settled has replaced. Otherwise the registry's node could keep a version back, and put such acts in front of it.
//
// A mirror calls it before it signs a head beyond the size signed. Witnesses leave this to the mirrors, because they must be
// able to catch up with a head that others signed before the version came.
func (f *Follower) CheckVersion(ctx context.Context, src Source, note []byte, settled *root.Root, signed uint64) error {
	v := f.Root()
	if v.Version == 1 { // It is entry 0.
		return nil
	}
	head, err := f.verify(note)
	if err != nil {
		return err
	}
	covers := func(r *roster.Roster) bool {
		return isOf(r, head.Origin) && r.Root().Version >= v.Version && r.RootIndex() < head.Size
	}
	if covers(f.Roster()) || covers(f.checked.Load()) { // No other history can get a quorum of mirrors.
		return nil
	}
	r, err := f.replay(ctx, src, head, note)
	if err != nil {
		return err
	}
	if !covers(r) {
		return errLacks(v)
	}
	// A first copy can't tell new acts from old ones.
	if old, last := max(signed, f.Newest().Size()), r.LastByReplacedKeys(settled); old > 0 && last > old {
		return fmt.Errorf("entry %d is a new act by keys that version %d of root.json has replaced; the root holders must move the registry", last-1, settled.Version)
	}
	return nil
}

// Contains reports whether all heads are of the history that Follow or Check has replayed.
func (f *Follower) Contains(heads ...checkpoint.Checkpoint) bool {
	return slices.ContainsFunc([]*roster.Roster{f.checked.Load(), f.Roster()}, func(r *roster.Roster) bool {
		return !slices.ContainsFunc(heads, func(head checkpoint.Checkpoint) bool {
			known, err := holds(r, head, nil)
			return !known || err != nil
		})
	})
}

// verify reads a head that the registry's keys have signed.
func (f *Follower) verify(note []byte) (checkpoint.Checkpoint, error) {
	v := f.Root()
	head, err := checkpoint.Unverified(note)
	if err != nil {
		return head, err
	}
	if want := v.Terms.Registry.Origin; head.Origin != want {
		return head, fmt.Errorf("the head is of %s; by version %d of root.json the registry is %s", head.Origin, v.Version, want)
	}
	log, err := act.Verifiers(v.Log[:]...)
	if err != nil {
		return head, err
	}
	_, err = checkpoint.Verify(note, log, nil)
	return head, err
}

// holds reports whether a roster has been replayed up to a head's size. It returns a *ForkError if the roots differ.
func holds(r *roster.Roster, head checkpoint.Checkpoint, note []byte) (bool, error) {
	if !isOf(r, head.Origin) {
		return false, nil
	}
	own, ok := r.RootAt(head.Size)
	if ok && own != head.Root {
		return true, &ForkError{Size: head.Size, Ours: own, Theirs: head.Root, Note: note}
	}
	return ok, nil
}

// isOf reports whether a roster belongs to the registry with the given origin.
func isOf(r *roster.Roster, origin string) bool {
	return r.Root() != nil && r.Root().Terms.Registry.Origin == origin
}

// replay returns the roster at a head and adopts the root.json versions in it. It continues from a known roster, or
// starts over if the head does not extend that roster: the registry may have signed two histories, of which one is
// final.
func (f *Follower) replay(ctx context.Context, src Source, head checkpoint.Checkpoint, note []byte) (r *roster.Roster, err error) {
	if err := f.checkNews(head, note); err != nil {
		return nil, err
	}
	final := f.Roster()
	from := []*roster.Roster{f.checked.Load(), final}
	if from[0].Size() < final.Size() {
		slices.Reverse(from)
	}
	for _, offered := range []*roster.Roster{f.Cached(), f.begun.Load()} {
		if offered.Size() > from[0].Size() && (f.Skim || !offered.Skimmed()) {
			from = slices.Insert(from, 0, offered)
		}
	}
	for _, r = range append(from, &roster.Roster{}) {
		if r.Size() > 0 && (!isOf(r, head.Origin) || r.Size() > head.Size) {
			continue
		}
		if own, ok := r.RootAt(head.Size); ok && r.Size() == head.Size && own == head.Root && r.Root() != nil {
			err = nil
			break // the same head, signed anew: nothing is replayed
		}
		if r, err = f.extend(ctx, r, src, head, note); !errors.Is(err, errElsewhere) {
			break
		}
	}
	if err != nil {
		return nil, err
	}
	if r.Root() == nil {
		return nil, errors.New("the registry is empty")
	}
	switch theirs, ok := r.RootAt(final.Size()); { // final entries stay final, even if the registry has moved
	case len(final.Roots()) < len(r.Roots()) && root.Losses(r.Roots()[max(len(final.Roots())-1, 0):]) != nil: // Adopt checks these versions.
	case ok && theirs != final.TreeRoot():
		return nil, &ForkError{Size: final.Size(), Ours: final.TreeRoot(), Theirs: theirs, Note: note}
	case !ok && !isOf(final, head.Origin):
		return nil, fmt.Errorf("%s has %d entries, and %d were final in the registry before it", head.Origin, r.Size(), final.Size())
	}
	roots := r.Roots()
	for _, v := range roots {
		if err := f.Adopt(v); err != nil {
			return nil, err
		}
	}
	return r, nil
}

// extend returns a copy of a roster with the entries up to a head.
func (f *Follower) extend(ctx context.Context, from *roster.Roster, src Source, head checkpoint.Checkpoint, note []byte) (*roster.Roster, error) {
	_, err := f.final(note)
	isFinal := err == nil
	step := func() {
		if isFinal { // The registry's keys alone could keep a caller waiting for ever.
			f.steps.Add(1)
		}
	}

	r := from.Clone()
	p := replayer{
		// Readers share the cache, and the others start over if it is skimmed. A few new entries are not worth that.
		skim:    f.Skim && isFinal && (from.Skimmed() || head.Size > 2*from.Size()),
		fetched: step,
		applied: func(_, _ []byte) {
			step()
			if f.Progress != nil {
				f.Progress(r.Size(), head.Size)
			}
		},
	}
	err = p.replay(ctx, r, src, head)

	switch _, invalid := errors.AsType[*InvalidError](err); {
	case err == nil && isFinal:
		f.begun.Store(&roster.Roster{})
	case isFinal && !invalid && r.Size() > from.Size():
		f.begun.Store(r)
	}
	return r, err
}

// Precede adds the versions of root.json before the oldest known one, as root.Chain reads them from a source. It returns them
// and that one. Checking old heads for finality needs all versions.
func (f *Follower) Precede(get func(version int64) (*root.Root, error)) ([]*root.Root, error) {
	chain, err := root.Chain(f.Versions()[0], get)
	if err != nil {
		return nil, err
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.versions[0].Same(chain[len(chain)-1]) { // Another call may have been faster.
		f.versions = slices.Concat(chain, f.versions[1:])
	}
	return chain, nil
}

// MaxNews limits the new entries that are read for a head without a quorum, because the registry's keys alone can sign
// any size.
const MaxNews = 1 << 19

func (f *Follower) checkNews(head checkpoint.Checkpoint, note []byte) error {
	known := f.Newest().Size()
	if head.Size <= known+MaxNews {
		return nil
	}
	if _, err := f.final(note); err != nil {
		return fmt.Errorf("the head has %d entries more than are known, and is not final: %w", head.Size-known, err)
	}
	return nil
}
