package paging

import "sync"

// maxKeys is the number of keys, of 8 bytes each, at which a generation of a Memory is full.
const maxKeys = 1_000_000

// Memory holds the keys of the parts that were given lately. A part stands under the sum of all
// keys up to its end, so taking its own away leads to the part before. The zero value works.
type Memory struct {
	mu         sync.Mutex // guards the following
	young, old map[Key][]Key
	size       int // of young
}

func (m *Memory) keep(sum Key, part []Key) {
	const overhead = 8 // of an entry in the map, in keys
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.young == nil || m.size >= maxKeys {
		m.old, m.young, m.size = m.young, map[Key][]Key{}, 0
	}
	if len(m.young[sum]) < len(part) { // A longer part depends on fewer others.
		m.young[sum] = part
		m.size += cap(part) + overhead
	}
}

// recall returns the n keys with a sum, and makes them young again.
func (m *Memory) recall(sum Key, n int) (keys []Key, ok bool) {
	m.mu.Lock()
	young, old := m.young, m.old // keep may drop one of them on the way.
	m.mu.Unlock()
	for len(keys) < n {
		m.mu.Lock()
		part := young[sum]
		if part == nil {
			part = old[sum]
		}
		m.mu.Unlock()
		if part == nil {
			return nil, false
		}
		m.keep(sum, part)
		keys, sum = append(keys, part...), sum-sumOf(part)
	}
	return keys, len(keys) == n && sum == 0
}
