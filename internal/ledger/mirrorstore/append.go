package mirrorstore

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"fmt"
	"slices"

	"github.com/cockroachdb/pebble/v2"

	"github.com/cityproof/cityproof/internal/alliance/entry"
	"github.com/cityproof/cityproof/internal/ledger/pebbledb"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/tlog/proof"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// Chunk is a run of entries to append to a copy.
type Chunk struct {
	First   uint64 // index of the first entry
	Entries [][]byte
	// Cuts is what Rekey returned before the entries were fetched.
	Cuts uint64
	// Files are the bodies and other files that the entries commit to.
	Files [][]byte
	// Absent are the files that no source had.
	Absent []Absent
	// Notices are the erasure notices among the entries, whoever signed them.
	Notices []Notice
	// Anchors are those among the entries, in their order.
	Anchors []Anchor
	// Uses are the attachments that the entries' bodies name.
	Uses []Use
	// Statements has the statement of each entry, or nil.
	Statements []*declaration.Statement
	// Day is the day of fetching, counted from 1970, for Grown.
	Day uint64
}

// RootWith returns the root after appending leaves. It returns ErrMoved if size is not the current size.
func (l *Log) RootWith(size uint64, leaves []proof.Hash) (proof.Hash, error) {
	l.mu.RLock()
	edge := l.edge.Clone()
	l.mu.RUnlock()
	if edge.Size() != size {
		return proof.Hash{}, ErrMoved
	}
	for _, h := range leaves {
		edge.Append(h)
	}
	return edge.Root(), nil
}

// ErrMoved says that the log has grown since a chunk was made for it.
var ErrMoved = errors.New("the mirrored log has grown meanwhile")

// Append stores a chunk, durably, all or nothing. Chunks of one log come one after the other.
func (l *Log) Append(c *Chunk) error {
	leaves := tile.LeafHashes(c.Entries)
	l.files.Lock()
	defer l.files.Unlock()
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.cuts != c.Cuts {
		return ErrCut
	}
	if l.edge.Size() != c.First {
		return ErrMoved
	}
	l.day.Lock()
	defer l.day.Unlock()
	edge, partial := l.edge.Clone(), append([]byte(nil), l.partial...)
	err := l.db.write(func(b *pebble.Batch) (err error) {
		if err := errors.Join(l.stageOwners(b, c, leaves), l.stageFiles(b, *c)); err != nil {
			return err
		}
		if partial, err = l.stageEntries(b, c.Entries, leaves, edge, partial); err != nil {
			return err
		}
		return errors.Join(b.Set(l.key(kindUnfinished), partial, nil), b.Set(l.key(kindHead), formatHead(edge), nil))
	})
	if err != nil {
		return fmt.Errorf("mirroring: %w", err)
	}
	l.edge, l.partial = edge, partial
	return nil
}

// stageOwners records the first entry with each file, and every entry that could begin a notice. It refuses a statement
// whose body has another owner: files are stored by their hash, so erasing one twin would erase both.
func (l *Log) stageOwners(b *pebble.Batch, c *Chunk, leaves []proof.Hash) error {
	staged := map[string][]byte{}
	setOnce := func(key, value []byte) ([]byte, error) {
		if first, ok := staged[string(key)]; ok {
			return first, nil
		}
		if first, ok, err := l.get(key); ok || err != nil {
			return first, err
		}
		staged[string(key)] = value
		return value, b.Set(key, value, nil)
	}
	for i, st := range c.Statements {
		index := binary.BigEndian.AppendUint64(nil, c.First+uint64(i))
		if st == nil {
			// Without an owner, a later statement could claim the file, and cutting that statement would delete it.
			// The owner has no leaf, so no notice can name it.
			if r, malformed := entry.ParseRegistry(c.Entries[i]); malformed == nil {
				if _, err := setOnce(l.key(kindOwner, r.File[:]...), index); err != nil {
					return err
				}
			}
			continue
		}
		owner, err := setOnce(l.key(kindOwner, st.BodySHA256[:]...), slices.Concat(leaves[i][:], index))
		if err == nil && st.Subject.Kind == declaration.Notice && st.CheckChain(nil) == nil {
			err = b.Set(append(l.numbered(kindAbout, uint64(st.Subject.Number)), index...), index, nil)
		}
		if err != nil {
			return err
		}
		if !bytes.HasPrefix(owner, leaves[i][:]) {
			return fmt.Errorf("two statements have the body %x", st.BodySHA256)
		}
	}
	return nil
}

// stageEntries writes entries and the tiles that they fill, and extends edge. It takes the unfinished bundle and
// returns the new one.
func (l *Log) stageEntries(b *pebble.Batch, entries [][]byte, leaves []proof.Hash, edge *tile.Edge, partial []byte) ([]byte, error) {
	for i, e := range entries {
		var err error
		if partial, err = tile.AppendEntry(partial, e); err != nil {
			return nil, err
		}
		for _, full := range edge.Append(leaves[i]) {
			if err := b.Set(l.tileKey(full.ID.Level, full.ID.Index), tile.AppendTile(nil, full.Hashes), nil); err != nil {
				return nil, err
			}
		}
		if edge.Size()%tile.FullWidth == 0 {
			if err := b.Set(l.numbered(kindEntries, edge.Size()/tile.FullWidth-1), partial, nil); err != nil {
				return nil, err
			}
			partial = partial[:0]
		}
	}
	return partial, nil
}

// stageFiles writes files and what they say, and counts the chunk to its day. It leaves out erased bodies, which may
// have been fetched just before their erasure. The caller holds l.files.
func (l *Log) stageFiles(b *pebble.Batch, c Chunk) (err error) {
	erased := func(sum [sha256.Size]byte) bool {
		_, ok, lookup := l.ErasedBy(sum)
		err = cmp.Or(err, lookup)
		return ok
	}
	for _, a := range c.Absent {
		if !erased(a.Sum) {
			err = errors.Join(err, b.Set(l.absentKey(a), nil, nil))
		}
	}
	for _, f := range c.Files {
		if sum := sha256.Sum256(f); !erased(sum) {
			err = errors.Join(err, b.Set(l.fileKey(Body, sum), f, nil))
		}
	}
	c.Uses = slices.DeleteFunc(slices.Clone(c.Uses), func(u Use) bool { return erased(u.Body) })
	c.Notices = slices.DeleteFunc(slices.Clone(c.Notices), func(n Notice) bool { return erased(n.Reason) })
	return errors.Join(err, l.stageUses(b, c.Uses), l.stageNotices(b, &c), l.grow(b, c.Day, c.Entries))
}

// EntryOverhead is about how many bytes an entry takes on the disk beside its own: a hash in a tile, mostly.
const EntryOverhead = 40

// grow adds the batch's size and the entries' size to the day's growth. Entries are counted separately, because an
// unfinished bundle is rewritten with each chunk. The caller holds l.day until the commit.
func (l *Log) grow(b *pebble.Batch, day uint64, entries [][]byte) error {
	n, err := l.Grown(day)
	if err != nil {
		return err
	}
	n += uint64(b.Len()) //nolint:gosec // a size
	for _, e := range entries {
		n += uint64(len(e)) + EntryOverhead
	}
	return b.Set(l.key(kindGrown), binary.BigEndian.AppendUint64(binary.BigEndian.AppendUint64(nil, day), n), nil)
}

// Grown returns by how many bytes on the disk the copy has grown on a day.
func (l *Log) Grown(day uint64) (uint64, error) {
	v, ok, err := l.get(l.key(kindGrown))
	if err != nil || !ok || len(v) != 16 || binary.BigEndian.Uint64(v) != day {
		return 0, err
	}
	return binary.BigEndian.Uint64(v[8:]), nil
}

// DiskUsed estimates the disk space of this copy and of all copies. It leaves out memtables and running compactions.
func (l *Log) DiskUsed() (own, all uint64) {
	_ = l.db.use(func(db *pebbledb.DB) error {
		own, all = db.Estimate(l.prefix, behind(l.prefix)), db.Estimate([]byte{pebbledb.PrefixMirror}, []byte{pebbledb.PrefixMirror + 1})
		return nil
	})
	return own, all
}

// Found stores files of a chunk that were absent, with what they say. Its entries are there already.
func (l *Log) Found(c *Chunk, found []Absent) error {
	l.files.Lock()
	defer l.files.Unlock()
	if l.cuts != c.Cuts { // Rekey holds l.files too.
		return ErrCut
	}
	l.day.Lock()
	defer l.day.Unlock()
	err := l.db.write(func(b *pebble.Batch) error {
		err := l.stageFiles(b, Chunk{Files: c.Files, Uses: c.Uses, Notices: c.Notices, Day: c.Day})
		for _, a := range found {
			err = errors.Join(err, b.Delete(l.absentKey(a), nil))
		}
		return err
	})
	if err != nil {
		return fmt.Errorf("mirroring: %w", err)
	}
	return nil
}
