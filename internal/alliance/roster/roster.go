package roster

import (
	"bytes"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/entry"
	"github.com/cityproof/cityproof/internal/alliance/logtime"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// Roster is the state of an alliance at a size of its registry. The zero value is that of an empty registry. It is not safe for
// concurrent use while Apply runs.
type Roster struct {
	roots       []*root.Root // all versions, oldest first
	rootIndexes []uint64     // of their entries
	decided     []uint64     // for each version, the size after the last act that needed its holders or its secretariat

	tree   proof.Range
	leaves []proof.Hash // by index
	heads  []proof.Hash // roots of the tree by size, from 1
	last   []byte       // the newest entry
	// beforeLast is tree without that entry. Its subtrees are the entry's inclusion proof.
	beforeLast proof.Range

	members map[string]*Member // by id; never changed, only replaced
	sealed  map[string]*Member // the same at the crossing; never changed
	ids     []string           // in ascending order: the places in the roster's tree
	hashes  []proof.Hash       // of the members' standings, by place
	hash    proof.Hash         // of the roster's tree

	keys      map[string]string // raw key to a description of its use; a key never gets a second use
	skeletons map[string]string // act.Skeleton to id
	origins   map[string]string // origin to the member that has or had it; empty for the registry's
	shorts    map[uint64]string // ShortOrigin to origin
	since     map[string]int64  // origin to the version of root.json in force when it came in

	statuses map[string][]Status // by id; the slices are never changed, only replaced
	// decisions is like statuses.
	decisions map[string][]Decision
	officers  map[officer]uint64 // see Registered
	findings  []string           // see Recorded

	anchor *root.Final // the newest anchor
	clock  logtime.Clock
	// witnessesAt is the index of the root.json version that introduced the current witnesses.
	witnessesAt uint64

	whole, lastOfRun []applied // see retain
	skimmed          bool      // see Skimmed
}

// Event says what an entry did.
type Event struct {
	// What is "root", "anchor", "end", "proof", or the word of an act (act.Word).
	What string
	// Member is the id of the member that changed; empty if none did.
	Member string
	// Decided says that the root holders or the secretariat signed the act.
	Decided bool
}

// change is the effect of an entry that has not been applied yet.
type change struct {
	what   string
	root   *root.Root
	anchor *root.Final
	idle   *logtime.Anchor // in place of anchor, if its signatures were not verified
	member *Member
	// decided is as in Event.
	decided bool
	finding string // the Key of a proof's finding
}

// Apply takes the registry's next entry with its file. An error says which rule the entry breaks, and leaves the roster as it was.
func (r *Roster) Apply(b, file []byte) (Event, error) { return r.apply(b, file, r.checkFile) }

func (r *Roster) apply(b, file []byte, check func(file []byte) (*change, error)) (Event, error) {
	e, err := entry.ParseRegistry(b)
	if err != nil {
		return Event{}, err
	}
	if sha256.Sum256(file) != e.File {
		return Event{}, errors.New("the file is not the one that the entry names")
	}
	c, err := check(file)
	if err != nil {
		return Event{}, err
	}
	hashes, hash, err := r.after(c)
	if err != nil {
		return Event{}, err
	}
	if hash != e.Roster {
		return Event{}, fmt.Errorf("the entry says that the roster has the hash %v after it, computed %v", e.Roster, hash)
	}
	r.commit(c, hashes, hash)
	r.retain(b, file, c.anchor != nil || c.idle != nil)
	r.append(b)
	return c.event(), nil
}

// Entry returns the entry that would append a file to the registry, or an error that names the rule it would break.
func (r *Roster) Entry(file []byte) ([]byte, Event, error) {
	c, err := r.checkFile(file)
	if err != nil {
		return nil, Event{}, err
	}
	_, hash, err := r.after(c)
	if err != nil {
		return nil, Event{}, err
	}
	return (&entry.Registry{File: sha256.Sum256(file), Roster: hash}).Format(), c.event(), nil
}

// checkFile checks a file as the next entry and returns its effect. The file's prefix determines its kind.
func (r *Roster) checkFile(file []byte) (*change, error) {
	switch {
	case bytes.HasPrefix(file, []byte(`{"signatures":`)):
		return r.checkRoot(file)
	case len(r.roots) == 0:
		return nil, errors.New("the registry begins with version 1 of root.json")
	case bytes.HasPrefix(file, []byte("{")):
		return r.checkAct(file)
	case bytes.HasPrefix(file, []byte("cityproof/evidence/")):
		return r.checkProof(file)
	}
	return r.checkHead(file)
}

func (c *change) event() Event {
	e := Event{What: c.what, Decided: c.decided}
	if c.member != nil {
		e.Member = c.member.ID()
	}
	return e
}

// after computes the roster's tree as it is after a change.
func (r *Roster) after(c *change) ([]proof.Hash, proof.Hash, error) {
	if c.member == nil {
		if len(r.ids) == 0 {
			return nil, proof.EmptyRoot(), nil
		}
		return r.hashes, r.hash, nil
	}
	standing, err := c.member.Format()
	if err != nil {
		return nil, proof.Hash{}, err
	}
	hashes := slices.Clone(r.hashes)
	i, known := slices.BinarySearch(r.ids, c.member.ID())
	if !known {
		hashes = slices.Insert(hashes, i, proof.Hash{})
	}
	hashes[i] = proof.LeafHash(standing)
	var tree proof.Range
	for _, h := range hashes {
		tree.Append(h)
	}
	return hashes, tree.Root(), nil
}

func (r *Roster) commit(c *change, hashes []proof.Hash, hash proof.Hash) {
	if r.members == nil {
		r.members, r.keys, r.skeletons, r.origins = map[string]*Member{}, map[string]string{}, map[string]string{}, map[string]string{}
		r.since, r.statuses, r.shorts = map[string]int64{}, map[string][]Status{}, map[uint64]string{}
		r.decisions = map[string][]Decision{}
		r.officers = map[officer]uint64{}
	}
	r.hashes, r.hash = hashes, hash
	if c.root != nil {
		r.roots, r.rootIndexes = append(slices.Clip(r.roots), c.root), append(slices.Clip(r.rootIndexes), r.Size())
		r.decided = append(r.decided, 0)
		if c.root.IsCrossing() {
			r.sealed = maps.Clone(r.members)
		}
		for key, what := range c.root.Uses() {
			if r.claimed([]byte(key)) == "" {
				r.keys[key] = what
			}
		}
		r.claimOrigin(c.root.Terms.Registry.Origin, "")
		if c.root.Terms.WitnessesSince == c.root.Version {
			r.witnessesAt = r.Size()
		}
	}
	if c.finding != "" {
		r.findings = append(slices.Clip(r.findings), c.finding)
	}
	if c.decided {
		r.decided[len(r.decided)-1] = r.Size() + 1
	}
	if c.anchor != nil {
		r.anchor = c.anchor
		// checkHead has checked what the clock would refuse.
		_ = r.clock.Add(logtime.Anchor{Index: r.Size(), Size: c.anchor.Head.Size, Time: c.anchor.Time()})
	}
	if c.idle != nil {
		r.skimmed = true
		_ = r.clock.Add(*c.idle) // It follows the last anchor at once.
	}
	if m := c.member; m != nil {
		id := m.ID()
		if i, known := slices.BinarySearch(r.ids, id); !known {
			r.ids = slices.Insert(slices.Clone(r.ids), i, id)
		}
		r.members[id] = m
		r.recordStatus(m)
		r.skeletons[act.Skeleton(id)] = id
		r.claimOrigin(m.Origin(), id)
		for _, k := range m.Keys() {
			r.keys[string(k.Raw)] = use(k.Role, id)
		}
	}
}

func (r *Roster) claimOrigin(origin, id string) {
	if _, known := r.origins[origin]; !known {
		r.since[origin] = r.Root().Version
	}
	r.origins[origin], r.shorts[ShortOrigin(origin)] = id, origin
}

// ShortOrigin returns the first 8 bytes of the SHA-256 of an origin, big-endian. Gossip names logs so.
func ShortOrigin(origin string) uint64 {
	sum := sha256.Sum256([]byte(origin))
	return binary.BigEndian.Uint64(sum[:])
}

// checkNewOrigin also refuses an origin whose short name is taken. Two such origins are found in a minute, and gossip would
// miss the forks of the second.
func (r *Roster) checkNewOrigin(origin string) error {
	switch other, taken := r.shorts[ShortOrigin(origin)]; {
	case other == origin:
		return fmt.Errorf("the origin %s was used before", origin)
	case strings.HasPrefix(origin, "cityproof/") || strings.HasSuffix(origin, "/witness") || strings.HasSuffix(origin, "/mirror"):
		// Its heads would be taken for evidence, or a cosigner's lines for its own.
		return fmt.Errorf("the origin %s is reserved: it must not begin with cityproof/, or end in /witness or /mirror", origin)
	case taken:
		return fmt.Errorf("the origin %s has the same short name as %s; choose another address", origin, other)
	}
	return nil
}

func (r *Roster) append(b []byte) {
	leaf := proof.LeafHash(b)
	r.beforeLast = r.tree.Clone()
	r.tree.Append(leaf)
	r.leaves, r.heads, r.last = append(r.leaves, leaf), append(r.heads, r.tree.Root()), b
}

// Clone returns a copy that Apply on r does not affect. The copy may be read while r changes.
func (r *Roster) Clone() *Roster {
	c := *r
	c.tree = r.tree.Clone()
	c.leaves, c.heads = slices.Clip(r.leaves), slices.Clip(r.heads) // only ever appended to
	c.members, c.keys, c.skeletons, c.origins = maps.Clone(r.members), maps.Clone(r.keys), maps.Clone(r.skeletons), maps.Clone(r.origins)
	c.since, c.statuses, c.shorts, c.officers = maps.Clone(r.since), maps.Clone(r.statuses), maps.Clone(r.shorts), maps.Clone(r.officers)
	c.decisions, c.whole = maps.Clone(r.decisions), slices.Clip(r.whole)
	c.clock, c.decided = r.clock.Clone(), slices.Clone(r.decided)
	return &c
}

// Size is the number of entries that were applied.
func (r *Roster) Size() uint64 { return r.tree.Size() }

// TreeRoot is the registry's root at Size, computed from the entries.
func (r *Roster) TreeRoot() proof.Hash { return r.tree.Root() }

// Tree returns a copy of the registry's tree, which the caller may extend.
func (r *Roster) Tree() proof.Range { return r.tree.Clone() }

// RootAt returns the registry's root at a size; ok is false for one above Size.
func (r *Roster) RootAt(size uint64) (hash proof.Hash, ok bool) {
	switch {
	case size == 0:
		return proof.EmptyRoot(), true
	case size > uint64(len(r.heads)):
		return proof.Hash{}, false
	}
	return r.heads[size-1], true
}

// Root is the newest version of root.json in the registry; nil while that is empty.
func (r *Roster) Root() *root.Root {
	if len(r.roots) == 0 {
		return nil
	}
	return r.roots[len(r.roots)-1]
}

// RootIndex returns the index of the entry that holds Root, or 0 while the registry is empty.
func (r *Roster) RootIndex() uint64 {
	if len(r.rootIndexes) == 0 {
		return 0
	}
	return r.rootIndexes[len(r.rootIndexes)-1]
}

// RootIndexes returns the indexes of the entries that hold Roots. The caller must not modify them.
func (r *Roster) RootIndexes() []uint64 { return r.rootIndexes }

// Roots returns all versions of root.json in the registry, oldest first. The caller must not modify them.
func (r *Roster) Roots() []*root.Root { return r.roots }

// LastByReplacedKeys returns the size after the last act of root holders or a secretariat whose keys differ in a later
// version, or 0. It ignores the acts of a registry that has moved since.
func (r *Roster) LastByReplacedKeys(later *root.Root) (size uint64) {
	for i, v := range r.roots {
		if v.Version < later.Version && !v.SameKeys(later) && v.Terms.Registry.Origin == later.Terms.Registry.Origin {
			size = max(size, r.decided[i])
		}
	}
	return size
}

// Clock is registry time: what its anchors say.
func (r *Roster) Clock() logtime.Clock { return r.clock }

// Anchor is the newest anchor; nil before the first.
func (r *Roster) Anchor() *root.Final { return r.anchor }

// Members returns all current and former members, sorted by id.
func (r *Roster) Members() []*Member {
	out := make([]*Member, len(r.ids))
	for i, id := range r.ids {
		out[i] = r.members[id]
	}
	return out
}

// Member returns a member by id, or nil.
func (r *Roster) Member(id string) *Member { return r.members[id] }

// ByOrigin returns the member whose log has or had this origin, or nil.
func (r *Roster) ByOrigin(origin string) *Member { return r.members[r.origins[origin]] }

// Proof proves the standing of a member to whoever has a final head of the registry and its last entry.
type Proof struct {
	Standing       []byte
	Place, Members uint64
	Path           []proof.Hash
}

// Prove proves the standing of a member; nil if there is none with this id.
func (r *Roster) Prove(id string) *Proof {
	i, known := slices.BinarySearch(r.ids, id)
	if !known {
		return nil
	}
	standing, err := r.members[id].Format()
	if err != nil {
		panic(fmt.Sprintf("roster: a standing that is in the tree has no bytes: %v", err))
	}
	return &Proof{Standing: standing, Place: uint64(i), Members: uint64(len(r.ids)), Path: proof.InclusionPath(r.hashes, i)} //nolint:gosec // a place in a slice
}

// Last returns the newest entry with its inclusion proof in the tree of Size.
func (r *Roster) Last() (entry []byte, path []proof.Hash) {
	path = slices.Clone(r.beforeLast.Hashes())
	slices.Reverse(path)
	return r.last, path
}

// use says what a key is for.
func use(role act.Role, id string) string { return fmt.Sprintf("the %s key of %s", role, id) }

// claimed describes the use of a key, or returns "" if it was never used.
func (r *Roster) claimed(key []byte) string { return r.keys[string(key)] }

// checkRoot checks the first or the next version of root.json.
func (r *Roster) checkRoot(file []byte) (*change, error) {
	next, err := root.Parse(file)
	if err != nil {
		return nil, err
	}
	if len(r.roots) == 0 {
		if next.Version != 1 {
			return nil, fmt.Errorf("the registry begins with version 1 of root.json, not %d", next.Version)
		}
		return &change{what: "root", root: next}, next.Verify()
	}
	// A follower uses no roster whose versions it has not accepted itself.
	if err := root.AcceptConfirmed(r.roots, next); err != nil {
		return nil, err
	}
	if next.IsCrossing() {
		return &change{what: "root", root: next}, r.CheckSeal(next)
	}
	return &change{what: "root", root: next}, nil
}

// CheckDraft looks for mistakes in a draft of the next root.json. It does not repeat root.Root.CheckNext.
//
// The registry takes a signed version in spite of what its members have done, since that can change while the holders sign.
// The next version can correct it.
func (r *Roster) CheckDraft(next *root.Root) error {
	if origin := next.Terms.Registry.Origin; origin != r.Root().Terms.Registry.Origin {
		if err := r.checkNewOrigin(origin); err != nil {
			return err
		}
	}
	for _, w := range next.Witnesses {
		// A version with heads restarts an alliance that can admit nobody.
		if r.members[w.Member] == nil && len(next.Terms.Heads) == 0 && r.Root().Witness(w.Member) == nil {
			return fmt.Errorf("the witness %s was never a member", w.Member)
		}
	}
	return root.CheckHistory(r.roots, next)
}

// matches checks that a witness's registry entry agrees with root.json.
func matches(w *root.Witness, m *act.Member) error {
	if w.Operator != m.Entry.GetOperator() || !w.Key.Key().Equal(m.Witness) || !w.MirrorKey.Key().Equal(m.Mirror) {
		return fmt.Errorf("the operator or a key of the witness %s differs between its entry and root.json", w.Member)
	}
	return nil
}
