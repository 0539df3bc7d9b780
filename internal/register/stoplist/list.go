package stoplist

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"maps"
	"slices"
)

// List is a set of entries. A nil list can be read, and is empty.
type List struct {
	// City is the id with which the fingerprints are salted.
	City string

	entries map[string]Entry
	settled map[string]bool // by ID; see Settle
	// declined has the fingerprints of the settled rows whose entries were deleted, by ID. The folder
	// still has those rows, and would otherwise add them again at once.
	declined map[string]Sum
}

// New returns an empty list.
func New(city string) *List {
	return &List{City: city, entries: map[string]Entry{}, settled: map[string]bool{}, declined: map[string]Sum{}}
}

// Len counts the entries, with the empty ones.
func (l *List) Len() int {
	if l == nil {
		return 0
	}
	return len(l.entries)
}

// Merge takes over the entries of another list, and reports whether it lacked any.
func (l *List) Merge(entries ...Entry) (isChanged bool) {
	for _, e := range l.Lacks(entries) {
		if own, has := l.entries[e.ID]; has && own.IsEmpty() { // entries has both.
			continue
		}
		if own := l.entries[e.ID]; l.settled[e.ID] && !own.Kind.IsErased() {
			l.declined[e.ID] = own.Sums[0]
		}
		l.entries[e.ID] = e
		delete(l.settled, e.ID)
		isChanged = true
	}
	return isChanged
}

// Lacks returns those of some entries that would change the list.
func (l *List) Lacks(entries []Entry) (lacking []Entry) {
	for _, e := range entries {
		if own, has := l.entries[e.ID]; !has || e.IsEmpty() && !own.IsEmpty() {
			lacking = append(lacking, e)
		}
	}
	return lacking
}

// All returns every entry, with the empty ones, in the order of their IDs.
func (l *List) All() []Entry {
	if l == nil {
		return nil
	}
	return slices.SortedFunc(maps.Values(l.entries), func(a, b Entry) int { return cmp.Compare(a.ID, b.ID) })
}

// Held returns the entries that stop something: those of erasures first, and then the newest first.
func (l *List) Held() []Entry {
	held := slices.DeleteFunc(l.All(), func(e Entry) bool { return e.IsEmpty() || e.Kind == Order })
	rank := func(e Entry) int {
		if e.Kind.IsErased() {
			return 0
		}
		return 1
	}
	slices.SortStableFunc(held, func(a, b Entry) int {
		return cmp.Or(rank(a)-rank(b), cmp.Compare(b.Day, a.Day), len(a.Of)-len(b.Of), cmp.Compare(a.Of, b.Of))
	})
	return held
}

// Digest is the same for two lists exactly if neither lacks an entry of the other.
func (l *List) Digest() string {
	sum := sha256.New()
	for _, e := range l.All() {
		_, _ = fmt.Fprintln(sum, e.ID, e.IsEmpty())
	}
	return fmt.Sprintf("%x", sum.Sum(nil))
}

// Unlisted returns those of some new entries that say more than the list and each other. It leaves
// out the rows that were deleted since this folder added them.
func (l *List) Unlisted(entries []Entry) (unlisted []Entry) {
	keyOf := func(e Entry) string {
		if e.Kind.IsErased() { // Each record has its own, by which it is found again.
			return fmt.Sprintf("%s %s %x", e.Kind, e.Of, e.Sums)
		}
		return fmt.Sprintf("%s %x", e.Kind, e.Sums)
	}
	isListed := map[string]bool{}
	for _, e := range l.entries {
		isListed[keyOf(e)] = true
	}
	isDeclined := map[Sum]bool{}
	for _, sum := range l.declined {
		isDeclined[sum] = true
	}
	for _, e := range entries {
		key := keyOf(e)
		if !isListed[key] && (e.Kind.IsErased() || !isDeclined[e.Sums[0]]) {
			unlisted = append(unlisted, e)
		}
		isListed[key] = true
	}
	return unlisted
}

// Named returns the entries that have one of some IDs, or are of one of some records. It adds all
// that share a fingerprint with those, because they would go on telling the same.
func (l *List) Named(names ...string) []Entry {
	held := l.Held()
	named := slices.DeleteFunc(slices.Clone(held), func(e Entry) bool {
		return !slices.Contains(names, e.ID) && !slices.Contains(names, e.Of)
	})
	return slices.DeleteFunc(held, func(e Entry) bool { return !slices.ContainsFunc(named, e.sharesSum) })
}

// Deleting returns the empty entries that delete some others.
func Deleting(entries []Entry) (empty []Entry) {
	for _, e := range entries {
		empty = append(empty, Entry{ID: e.ID})
	}
	return empty
}

// Settle notes that somebody has decided about an entry's row in the folder that has this list. That
// is saved with the list, and never exchanged. It reports whether the note is new.
func (l *List) Settle(id string) bool {
	if l.entries[id].IsEmpty() || l.settled[id] {
		return false
	}
	l.settled[id] = true
	return true
}

// IsSettled reports whether Settle was called for an entry.
func (l *List) IsSettled(id string) bool { return l != nil && l.settled[id] }
