package web

import "sync"

// cacheBytes bounds a cache.
const cacheBytes = 8 << 20

// cache holds responses that were made from one version of the index. A newer version empties it,
// so an erased text is never served again. The zero value is ready to use.
type cache struct {
	mu      sync.Mutex // guards the following
	version uint64
	values  map[string]*response
	bytes   int
}

// get returns the value of key, and calls build if there is none. The caller must not change the value.
func (c *cache) get(version uint64, key string, build func() (*response, error)) (*response, error) {
	if version%2 == 1 { // A write is being committed, so the snapshot may be the old or the new one.
		return build()
	}
	c.mu.Lock()
	if c.values == nil || version > c.version || c.bytes > cacheBytes {
		c.version, c.values, c.bytes = max(version, c.version), map[string]*response{}, 0
	}
	value, ok := c.values[key]
	c.mu.Unlock()
	if ok {
		return value, nil
	}
	value, err := build()
	c.mu.Lock()
	defer c.mu.Unlock()
	if err == nil && !value.provisional && version == c.version {
		c.values[key] = value
		c.bytes += len(key) + value.size()
	}
	return value, err
}
