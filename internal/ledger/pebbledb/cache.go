package pebbledb

import "github.com/cockroachdb/pebble/v2"

// maxSharedTables is how many tables stay open. Alone, each database keeps up to 1,000 files, and runs a
// goroutine for each processor to close them.
const maxSharedTables = 1024

// Cache is the memory and the open tables that several databases share.
type Cache struct {
	blocks *pebble.Cache
	tables *pebble.FileCache
}

// NewCache returns a cache of so many bytes. Call its Unref once the databases are closed.
func NewCache(size int64) *Cache {
	const shards = 1 // A file's number chooses its shard, and small databases all have the same numbers.
	return &Cache{blocks: pebble.NewCache(size), tables: pebble.NewFileCache(shards, maxSharedTables)}
}

// Unref frees the cache as soon as no database uses it.
func (c *Cache) Unref() {
	c.tables.Unref()
	c.blocks.Unref()
}
