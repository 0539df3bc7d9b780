package growing

import (
	"slices"
	"sync"
)

// List only grows. Its zero value is empty, and it is safe for concurrent use.
type List[T any] struct {
	mu    sync.RWMutex // guards items
	items []T
}

// Add appends an item.
func (l *List[T]) Add(item T) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.items = append(l.items, item)
}

// All returns the items so far. The caller must not change the slice's elements.
func (l *List[T]) All() []T {
	l.mu.RLock()
	defer l.mu.RUnlock()
	return slices.Clip(l.items)
}
