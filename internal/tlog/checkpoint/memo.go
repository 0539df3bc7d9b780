package checkpoint

import "sync"

// memo keeps recent results of a function of bytes. Its key is the whole input, so it can change how
// long an answer takes, and never the answer. The zero value is empty. It is safe for concurrent use.
type memo[K comparable, V any] struct {
	mu         sync.Mutex // guards the following
	young, old map[K]V    // when young is full it becomes old
	bytes      int        // about what young holds
}

const (
	// maxMemo bounds the bytes of a memo, however many results a stranger causes.
	maxMemo = 1 << 20
	// memoOverhead is about what a result takes beside its own bytes.
	memoOverhead = 128
)

// get returns what compute has returned for a key, or calls it. Errors are not kept. size is the
// number of bytes that the key and the result hold.
func (m *memo[K, V]) get(key K, size int, compute func() (V, error)) (result V, err error) {
	m.mu.Lock()
	result, isYoung := m.young[key]
	earlier, isOld := m.old[key]
	m.mu.Unlock()
	if isYoung {
		return result, nil
	}
	if result = earlier; !isOld {
		if result, err = compute(); err != nil {
			return result, err
		}
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	size += memoOverhead
	if m.bytes += size; m.young == nil || m.bytes > maxMemo/2 {
		m.young, m.old, m.bytes = map[K]V{}, m.young, size
	}
	m.young[key] = result
	return result, nil
}

// wholeKey is a VKey that can be compared.
type wholeKey struct {
	name, public string
	typ          KeyType
}

// signedText is all that decides whether a signature is valid. sig includes the timestamp.
type signedText struct {
	by        wholeKey
	text, sig string
}

// One head reaches a node many times, in notes with different lines: in requests to its mirror and
// its witness, by gossip, in polls, and as an anchor. No value can be passed from one of those to the
// next. Whether a key counts is not kept here: callers choose the keys for each call.
var (
	verifiers  memo[wholeKey, *Verifier]
	timestamps memo[signedText, uint64] // of valid signatures
)
