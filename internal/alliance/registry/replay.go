package registry

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/entry"
	"github.com/cityproof/cityproof/internal/alliance/hedge"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/proof"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// Source provides the registry's files. It is a node, a mirror or a folder.
type Source interface {
	tile.Bundles
	// File returns the file of an entry by its SHA-256.
	File(ctx context.Context, sum [sha256.Size]byte) ([]byte, error)
}

// bundler is a Source that also gives the files of a whole entry bundle. Any of them may be missing.
type bundler interface {
	Files(ctx context.Context, index uint64, width int) ([][]byte, error)
}

// Sources are the places that serve one registry, the best first. Replay takes each part from the quickest that has it.
type Sources []Source

// sourceTimeout is how long one source may take for all entries, or for the files of one bundle.
const sourceTimeout = time.Minute

// Bundle implements Source. The caller must verify the entries.
func (all Sources) Bundle(ctx context.Context, index uint64, width int) ([][]byte, error) {
	return hedge.First(ctx, all, sourceTimeout, func(ctx context.Context, s Source) ([][]byte, error) { return s.Bundle(ctx, index, width) })
}

// File implements Source. The caller must verify the file.
func (all Sources) File(ctx context.Context, sum [sha256.Size]byte) ([]byte, error) {
	return hedge.First(ctx, all, sourceTimeout, func(ctx context.Context, s Source) ([]byte, error) { return s.File(ctx, sum) })
}

// errElsewhere means that the entries do not hash to the head. Either the source changed them or the log signed another
// history.
var errElsewhere = errors.New("its entries do not lead to the head")

// Replay applies a source's entries to a roster, up to a head. It first checks that they hash to the head, so an entry
// that breaks a rule is the registry's fault and not a mirror's forgery.
func Replay(ctx context.Context, r *roster.Roster, src Source, head checkpoint.Checkpoint) error {
	return ReplayEach(ctx, r, src, head, func(_, _ []byte) {})
}

// ReplayEach is like Replay, and calls applied after each entry.
func ReplayEach(ctx context.Context, r *roster.Roster, src Source, head checkpoint.Checkpoint, applied func(entry, file []byte)) error {
	return replayer{applied: applied, fetched: func() {}}.replay(ctx, r, src, head)
}

// replayer says how a replay applies entries, and whom it tells.
type replayer struct {
	skim    bool // use Roster.Skim
	applied func(entry, file []byte)
	fetched func() // is called for each entry bundle, from several goroutines
}

// replay is ReplayEach. Unless it returns an *InvalidError, a later replay can go on from r.
func (p replayer) replay(ctx context.Context, r *roster.Roster, src Source, head checkpoint.Checkpoint) error {
	all, ok := src.(Sources)
	if !ok {
		all = Sources{src}
	}
	entries, err := hedge.First(ctx, all, sourceTimeout, func(ctx context.Context, s Source) ([][]byte, error) { return p.entriesFrom(ctx, r, s, head) })
	for err == nil && len(entries) > 0 {
		if _, err := entry.ParseRegistry(entries[0]); err != nil {
			return &InvalidError{r.Size(), err}
		}
		var files [][]byte
		files, err = hedge.First(ctx, all, sourceTimeout, func(ctx context.Context, s Source) ([][]byte, error) { return filesFrom(ctx, s, r.Size(), entries) })
		for i, file := range files {
			if p.skim && i+1 < len(files) {
				_, err = r.Skim(entries[i], file, files[i+1])
			} else {
				_, err = r.Apply(entries[i], file)
			}
			if err != nil {
				return &InvalidError{r.Size(), err}
			}
			p.applied(entries[i], file)
		}
		entries = entries[len(files):]
	}
	return err
}

const (
	// fewFiles are fetched one by one, because their bundle also holds the files that are known.
	fewFiles = 4
	// maxFiles is the number of bytes after which filesFrom fetches no further file.
	maxFiles = 2 << 20
)

// filesFrom returns the verified files of the entries that begin at an index. It stops at the end of their bundle, and
// before a malformed entry.
func filesFrom(ctx context.Context, src Source, index uint64, entries [][]byte) (files [][]byte, err error) {
	skip, size := int(index%tile.FullWidth), 0
	entries = entries[:min(len(entries), tile.FullWidth-skip)]
	var bundled [][]byte
	if b, ok := src.(bundler); ok && len(entries) > fewFiles {
		bundled, _ = b.Files(ctx, index/tile.FullWidth, skip+len(entries)) // Servers need not offer it.
	}
	for i, b := range entries {
		e, malformed := entry.ParseRegistry(b)
		if malformed != nil || size > maxFiles {
			break
		}
		var file []byte
		if skip+i < len(bundled) && sha256.Sum256(bundled[skip+i]) == e.File {
			file = slices.Clone(bundled[skip+i]) // A slice would keep the whole answer in memory.
		} else if file, err = src.File(ctx, e.File); err != nil {
			return nil, fmt.Errorf("the file of entry %d: %w", index+uint64(i), err)
		} else if sha256.Sum256(file) != e.File {
			return nil, fmt.Errorf("the source returned the wrong file for entry %d", index+uint64(i))
		}
		files, size = append(files, file), size+len(file)
	}
	return files, err
}

// maxEntry is larger than any entry.
const maxEntry = 256

// entriesFrom returns the entries between a roster and a head, verified against the head.
func (p replayer) entriesFrom(ctx context.Context, r *roster.Roster, src Source, head checkpoint.Checkpoint) ([][]byte, error) {
	var entries [][]byte
	tree := r.Tree()
	for tree.Size() < head.Size {
		first := tree.Size() &^ (tile.FullWidth - 1)
		width := int(min(tile.FullWidth, head.Size-first))
		bundle, err := src.Bundle(ctx, first/tile.FullWidth, width)
		if err == nil && len(bundle) != width {
			err = fmt.Errorf("bundle %d has %d entries, want %d", first/tile.FullWidth, len(bundle), width)
		}
		if err != nil {
			return nil, err
		}
		p.fetched()
		bundle = bundle[tree.Size()-first:]
		for _, b := range bundle {
			tree.Append(proof.LeafHash(b))
			// The start of an oversized entry is enough to refuse it, once the root shows that the registry signed it.
			entries = append(entries, slices.Clone(b[:min(len(b), maxEntry)]))
		}
	}
	if got := tree.Root(); got != head.Root {
		return nil, fmt.Errorf("%w: they have the root %v at size %d, it says %v", errElsewhere, got, head.Size, head.Root)
	}
	return entries, nil
}
