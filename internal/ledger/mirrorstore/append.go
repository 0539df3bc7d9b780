package mirrorstore

import (
	"bytes"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"fmt"
	"math"

	"github.com/cockroachdb/pebble/v2"

	"github.com/cityproof/cityproof/internal/ledger/pebbledb"
	"github.com/cityproof/cityproof/internal/tlog/proof"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// Chunk is a run of entries to append to a copy.
type Chunk struct {
	First   uint64 // index of the first entry
	Entries [][]byte
	// Files are the bodies and other files that the entries commit to.
	Files [][]byte
	// Absent are the files that no source had.
	Absent []Absent
	// Erased are the bodies that valid notices among the entries speak of.
	Erased []Erasure
	// Anchors are those among the entries, in their order.
	Anchors []Anchor
	// Uses are the attachments that the entries' bodies name; only those of revision 1 that name none may be left out.
	Uses []Use
	// Bodies has the hash of each statement's body, by the statement's place in Entries.
	Bodies map[int][sha256.Size]byte
	// Links are the revisions that the entries are the first to claim.
	Links map[Revision]Link
	// Keys is the number of officers' keys by which the links were judged.
	Keys uint32
	// Day is the day of fetching, counted from 1970, for Grown.
	Day uint64
}

// Absent is a file that an entry commits to and that nobody gave.
type Absent struct {
	Index uint64
	Sum   [sha256.Size]byte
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
	if l.edge.Size() != c.First {
		return ErrMoved
	}
	l.day.Lock()
	defer l.day.Unlock()
	edge, partial := l.edge.Clone(), append([]byte(nil), l.partial...)
	err := l.db.write(func(b *pebble.Batch) (err error) {
		for _, a := range c.Absent {
			if err := b.Set(l.absentKey(a), nil, nil); err != nil {
				return err
			}
		}
		if err := errors.Join(l.stageOwners(b, c, leaves), l.stageFiles(b, c)); err != nil {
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

// stageOwners records which leaf each body belongs to, and refuses a second one. Bodies are stored by their hash, so
// erasing a twin would also erase a record that the notice does not name.
func (l *Log) stageOwners(b *pebble.Batch, c *Chunk, leaves []proof.Hash) error {
	staged := map[[sha256.Size]byte][]byte{}
	for i, sum := range c.Bodies {
		key, leaf := l.key(kindOwner, sum[:]...), leaves[i][:]
		owner, stored, err := l.get(key)
		if !stored {
			owner = staged[sum]
		}
		if owner != nil && !bytes.Equal(owner, leaf) {
			return fmt.Errorf("two statements have the body %x", sum)
		}
		staged[sum] = leaf
		if err := errors.Join(err, b.Set(key, leaf, nil)); err != nil {
			return err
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

// stageFiles writes files and what they say, and counts the chunk to its day.
func (l *Log) stageFiles(b *pebble.Batch, c *Chunk) error {
	for _, f := range c.Files {
		if err := b.Set(l.fileKey(Body, sha256.Sum256(f)), f, nil); err != nil {
			return err
		}
	}
	if err := errors.Join(l.stageLinks(b, c), l.stageUses(b, c.Uses)); err != nil {
		return err
	}
	if err := l.stageErasures(b, c); err != nil {
		return err
	}
	return l.grow(b, c.Day, c.Entries)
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

// Owed is what a copy lacks of a head.
type Owed struct {
	Entries uint64 `json:"entries"`
	Files   uint64 `json:"files"` // bodies and attachments of the entries that are there
}

// Owed returns what the copy lacks of a head of a size.
func (l *Log) Owed(size uint64) (o Owed, err error) {
	if held, _ := l.Head(); held < size {
		o.Entries = size - held
	}
	var errs []error
	err = l.each(kindAbsent, nil, func(rest, _ []byte) bool {
		if len(rest) != sha256.Size+8 || binary.BigEndian.Uint64(rest[sha256.Size:]) >= size {
			return true
		}
		_, erased, err := l.ErasedBy([sha256.Size]byte(rest))
		if !erased {
			o.Files++
		}
		errs = append(errs, err)
		return err == nil
	})
	lacking, lerr := l.Lacking(math.MaxUint64) // A later revision or notice settles the debt.
	for _, a := range lacking {
		if a.Index < size {
			o.Files++
		}
	}
	return o, errors.Join(append(errs, err, lerr)...)
}

// Explained reports whether each body that is missing below a size has an erasure notice below that size.
func (l *Log) Explained(size uint64) (bool, error) {
	explained := true
	var lookup error
	err := l.each(kindAbsent, nil, func(rest, _ []byte) bool {
		if len(rest) == sha256.Size+8 && binary.BigEndian.Uint64(rest[sha256.Size:]) < size {
			notice, erased, err := l.ErasedBy([sha256.Size]byte(rest))
			explained, lookup = erased && notice < size, err
		}
		return explained
	})
	return explained, errors.Join(err, lookup)
}

// DiskUsed estimates the disk space of this copy and of all copies. It leaves out memtables and running compactions.
func (l *Log) DiskUsed() (own, all uint64) {
	_ = l.db.use(func(db *pebbledb.DB) error {
		own, all = db.Estimate(l.prefix, behind(l.prefix)), db.Estimate([]byte{pebbledb.PrefixMirror}, []byte{pebbledb.PrefixMirror + 1})
		return nil
	})
	return own, all
}

func (l *Log) absentKey(a Absent) []byte {
	return binary.BigEndian.AppendUint64(l.key(kindAbsent, a.Sum[:]...), a.Index)
}

// Absent returns the files, at most limit, that entries of the log commit to, that are not stored, and that no notice erased.
func (l *Log) Absent(limit int) (out []Absent, err error) {
	var all []Absent
	err = l.each(kindAbsent, nil, func(rest, _ []byte) bool {
		if len(rest) == sha256.Size+8 {
			all = append(all, Absent{Sum: [sha256.Size]byte(rest), Index: binary.BigEndian.Uint64(rest[sha256.Size:])})
		}
		return true
	})
	for _, a := range all {
		_, erased, eerr := l.ErasedBy(a.Sum)
		if err = errors.Join(err, eerr); err != nil || len(out) == limit {
			break
		}
		if !erased {
			out = append(out, a)
		}
	}
	return out, err
}

// Found stores files of a chunk that were absent, with what they say. Its entries are there already.
func (l *Log) Found(c *Chunk) error {
	have := map[[sha256.Size]byte]bool{}
	for _, f := range c.Files {
		have[sha256.Sum256(f)] = true
	}
	l.files.Lock()
	defer l.files.Unlock()
	l.day.Lock()
	defer l.day.Unlock()
	err := l.db.write(func(b *pebble.Batch) error {
		err := l.stageFiles(b, &Chunk{Files: c.Files, Links: c.Links, Keys: c.Keys, Uses: c.Uses, Erased: c.Erased, Day: c.Day})
		for _, a := range c.Absent {
			if have[a.Sum] {
				err = errors.Join(err, b.Delete(l.absentKey(a), nil))
			}
		}
		return err
	})
	if err != nil {
		return fmt.Errorf("mirroring: %w", err)
	}
	return nil
}
