package mirror

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/cityproof/cityproof/internal/alliance/entry"
	"github.com/cityproof/cityproof/internal/ledger/mirrorstore"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/proof"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// Source is a place where a log's files lie: the city's node or another mirror. *client.LogReader is one.
type Source interface {
	tile.Log
	// File returns what an entry commits to, by its SHA-256.
	File(ctx context.Context, sum [sha256.Size]byte) ([]byte, error)
	// Files returns the first file of each entry in a bundle. Any of them may be nil.
	Files(ctx context.Context, index uint64, width int) ([][]byte, error)
	// Attachment returns a file that a body names, by its SHA-256.
	Attachment(ctx context.Context, sum [sha256.Size]byte) ([]byte, error)
	// String names the place for a person.
	String() string
}

const (
	// chunkBundles is how many bundles are proven and written at once: at most 4,096 entries.
	chunkBundles = 16
	// maxChunkBytes bounds the files of a chunk's first bundle, and again those of all its other bundles.
	maxChunkBytes = 32 << 20
	// maxAttachments is more than a valid body can name. Further ones are ignored.
	maxAttachments = 32
	// fetches is how many files are asked of a source at once.
	fetches = 8
)

// Follow copies a log up to a head that witnesses have signed. It tries the sources in order, gives each the same time,
// and continues as long as data arrives. On success each body is stored or marked as erased. Data proven before an error
// stays stored.
func Follow(ctx context.Context, log *mirrorstore.Log, head checkpoint.Checkpoint, known Log) error {
	f := follower{log: log, head: head, known: known, cuts: log.Cuts(), bounds: newBounds(Limits{}, nil, time.Now, nil)}
	f.judge = newJudge(log, known.Member, head.Size, &rulings{})
	for {
		copying := follow(ctx, f)
		if errors.Is(copying, errUnfinished) {
			continue
		}
		notices, err := log.Notices(nil)
		if err != nil {
			return errors.Join(copying, err)
		}
		notices = slices.DeleteFunc(notices, func(n mirrorstore.Notice) bool { return !absent(log, n) })
		whole := head.Size
		if copying != nil {
			whole = 0
		}
		return errors.Join(copying, log.Erase(ctx, f.judge.choose(notices, head.Size, whole), attachmentsOf))
	}
}

// follower takes a log from one source.
type follower struct {
	log     *mirrorstore.Log
	head    checkpoint.Checkpoint
	known   Log
	earlier earlier
	judge   *judge
	cuts    uint64 // see mirrorstore.Log.Rekey
	bounds  *bounds
	polled  bool // see Mirror.bring
	src     limited

	whole bool // skip to the next source if this one lacks a file
	came  bool // it brought something in this turn
}

// ErrRewritten says that a signed head contradicts the stored copy.
var ErrRewritten = errors.New("the log signed another history than the one that is mirrored")

func (f *follower) run(ctx context.Context) error {
	for {
		size, root := f.log.Head()
		if size >= f.head.Size {
			if size > f.head.Size {
				var err error
				if root, err = tile.Root(ctx, f.log, f.head.Size); err != nil {
					return err
				}
			}
			if root != f.head.Root {
				return ErrRewritten
			}
			if err := f.inherit(ctx); err != nil {
				return err
			}
			if err := CopyLater(ctx, f.log, f.known); err != nil {
				return err
			}
			return f.fill(ctx)
		}
		// Where another call brought the log further meanwhile, this one goes on from there.
		if err := f.chunk(ctx, size); err != nil && !errors.Is(err, mirrorstore.ErrMoved) {
			return err
		}
	}
}

// chunk fetches, checks, proves and stores what comes next.
func (f *follower) chunk(ctx context.Context, size uint64) error {
	left, fresh, err := f.bounds.left(f.log, f.head.Origin, f.known.Registry)
	if err != nil {
		return err
	}
	read, err := f.fetchInTurn(ctx, size)
	if err != nil {
		return err
	}
	next := read[0].entry
	if read = within(read, left, fresh); len(read) == 0 {
		if err := f.prove(ctx, size, [][]byte{next}); err != nil { // An invented entry must not close the log for the day.
			return err
		}
		f.bounds.exhaust(f.head.Origin, left)
		return nil
	}
	c := &mirrorstore.Chunk{First: size, Cuts: f.cuts, Day: f.bounds.day()}
	if treeOf(f.head) == treeOf(f.known.Inherited) {
		c.Day = 0 // long ago
	}
	seen := map[[sha256.Size]byte]bool{}
	for _, r := range read {
		c.Entries, c.Statements = append(c.Entries, r.entry), append(c.Statements, r.statement)
		if r.anchor != nil {
			c.Anchors = append(c.Anchors, *r.anchor)
		}
		r.addFiles(c, seen)
	}
	if err := f.prove(ctx, size, c.Entries); err != nil {
		return err
	}
	if err := f.log.Append(c); err != nil {
		return err
	}
	f.came = true
	return f.attach(ctx, c.Uses)
}

// attach fetches new entries' attachments one at a time, because they are large. It stops at the first that the source
// lacks; fill asks again for those that no notice excuses.
func (f *follower) attach(ctx context.Context, uses []mirrorstore.Use) error {
	for _, u := range uses {
		have, err := f.log.HasAttachment(u.Attachment)
		if err == nil && !have {
			have, err = f.attachment(ctx, u.Attachment)
		}
		if err != nil || !have {
			return err
		}
	}
	return nil
}

// within returns the longest prefix of read that fits into left bytes. If fresh is set, it returns at least one entry.
func within(read []read, left int64, fresh bool) []read {
	for i, r := range read {
		if left -= int64(mirrorstore.EntryOverhead + len(r.entry) + len(r.got)); left < 0 {
			if i == 0 && fresh {
				i = 1
			}
			return read[:i]
		}
	}
	return read
}

// prove shows that the entries continue what is stored and lead to the head.
func (f *follower) prove(ctx context.Context, size uint64, entries [][]byte) error {
	grown := size + uint64(len(entries))
	root, err := f.log.RootWith(size, tile.LeafHashes(entries))
	if err != nil {
		return err
	}
	if grown == f.head.Size {
		if root != f.head.Root {
			return errNotThere
		}
		return nil
	}
	path, err := tile.ConsistencyProof(ctx, f.src, grown, f.head.Size)
	if err != nil {
		return err
	}
	if err := proof.VerifyConsistency(grown, f.head.Size, root, f.head.Root, path); err != nil {
		return fmt.Errorf("%w: %w", errNotThere, err)
	}
	return nil
}

var errNotThere = errors.New("its entries do not lead to the head that the log signed")

// fetchInTurn lets only one request's fetch of a log be large. Further ones at the same time get a small budget instead of
// waiting, because the first may be stuck at a slow source. This node's own polls have a turn that no request can take.
func (f *follower) fetchInTurn(ctx context.Context, size uint64) ([]read, error) {
	type turn struct {
		origin string
		polled bool
	}
	mine := turn{f.head.Origin, f.polled}
	if _, busy := f.bounds.fetching.LoadOrStore(mine, true); !busy {
		defer f.bounds.fetching.Delete(mine)
		return f.fetch(ctx, size)
	}
	small, cancel := withBudget(ctx, maxChunkBytes/8)
	defer cancel()
	out, err := f.fetch(small, size)
	if errors.Is(context.Cause(small), errBudget) {
		return nil, errUnfinished
	}
	return out, err
}

// fetch reads the bundles that follow on size, and their files. The log chooses how large they
// are, so the bundles after the first share one budget and are dropped when it is spent.
func (f *follower) fetch(ctx context.Context, size uint64) ([]read, error) {
	first := size / tile.FullWidth
	last := min(first+chunkBundles-1, (f.head.Size-1)/tile.FullWidth)
	bundles := make([][]read, last-first+1)
	g, ctx := errgroup.WithContext(ctx)
	g.SetLimit(fetches)
	g.Go(func() (err error) {
		bundles[0], err = f.bundle(ctx, first, size, new(atomic.Int64))
		return err
	})
	ahead, cancel := withBudget(ctx, maxChunkBytes)
	defer cancel()
	var kept atomic.Int64
	for n := first + 1; n <= last && kept.Load() <= maxChunkBytes; n++ {
		g.Go(func() (err error) {
			if bundles[n-first], err = f.bundle(ahead, n, size, &kept); errors.Is(context.Cause(ahead), errBudget) {
				return nil
			}
			return err
		})
	}
	if err := g.Wait(); err != nil {
		return nil, err
	}
	var out []read
	for _, b := range bundles {
		if out = append(out, b...); len(b) == 0 || (size+uint64(len(out)))%tile.FullWidth != 0 {
			break
		}
	}
	return out, nil
}

// bundle reads one bundle and its files, and skips the entries below size. It adds the files' sizes to kept, and
// stops early when that exceeds maxChunkBytes.
func (f *follower) bundle(ctx context.Context, index, size uint64, kept *atomic.Int64) ([]read, error) {
	first := index * tile.FullWidth
	width := int(min(tile.FullWidth, f.head.Size-first))
	skip := int(max(size, first) - first) //nolint:gosec // less than a bundle
	var entries, files [][]byte
	g, both := errgroup.WithContext(ctx) // Fetch both at once: it saves a round trip on the way to final.
	g.Go(func() (err error) {
		entries, err = f.src.BundleFrom(both, index, skip, width)
		return err
	})
	g.Go(func() error {
		if got, err := f.src.FilesFrom(both, index, skip, width); err == nil && len(got) <= width-skip {
			files = got
		}
		return nil // Missing files are fetched one by one below.
	})
	err := g.Wait()
	if err != nil {
		return nil, err
	}
	if slices.ContainsFunc(entries, func(e []byte) bool { return len(e) == 0 }) {
		return nil, errors.New("it has an empty entry, which no node could recover")
	}
	out := make([]read, width-skip)
	for i := range out {
		out[i] = f.parseEntry(max(size, first)+uint64(i), entries[i])
		if len(out[i].files) == 0 {
			continue
		}
		want := out[i].files[0]
		if i < len(files) && files[i] != nil && len(files[i]) <= entry.MaxFile && sha256.Sum256(files[i]) == want.Sum {
			out[i].got = bytes.Clone(files[i]) // A slice would keep the whole answer in memory.
		} else if out[i].got, err = f.file(ctx, want.Sum); err != nil {
			return nil, err
		}
		if f.whole && out[i].got == nil {
			return nil, errLacks
		}
		if out[i].got != nil {
			out[i].readBody()
		}
		if kept.Add(int64(len(out[i].got))) > maxChunkBytes {
			return out[:i+1], nil
		}
	}
	return out, nil
}

// file fetches one file, or returns nil if the source lacks it. An answer that it was erased excuses nothing: the notice
// could be signed into another history. Only notices in the copy count.
func (f *follower) file(ctx context.Context, sum [sha256.Size]byte) ([]byte, error) {
	if _, erased, err := f.log.ErasedBy(sum); erased || err != nil {
		return nil, err
	}
	if have, err := f.log.Body(sum); err == nil {
		return have, nil
	}
	if have := f.earlier.file((*mirrorstore.Log).Body, sum); have != nil {
		return have, nil
	}
	if f.src.watch.late() {
		return nil, nil
	}
	if got, err := f.src.File(ctx, sum); err == nil && sha256.Sum256(got) == sum {
		return got, nil
	}
	return nil, ctx.Err()
}

// attachment fetches and stores one; false where the source does not have it.
func (f *follower) attachment(ctx context.Context, sum [sha256.Size]byte) (bool, error) {
	left, fresh, err := f.bounds.left(f.log, f.head.Origin, f.known.Registry)
	if err != nil {
		return false, err
	}
	b := f.earlier.file((*mirrorstore.Log).Attachment, sum)
	if b == nil {
		b, err = f.src.Attachment(ctx, sum)
	}
	if ctx.Err() != nil {
		return false, ctx.Err()
	}
	if err != nil || sha256.Sum256(b) != sum || len(b) > declaration.MaxAttachment {
		return false, nil //nolint:nilerr // the caller records it as missing
	}
	if int64(len(b)) > left && !fresh {
		f.bounds.exhaust(f.head.Origin, left)
		return f.attachment(ctx, sum) // That is a *LimitError, unless more has come free meanwhile.
	}
	f.came = true
	return true, f.log.PutAttachment(b, f.bounds.day())
}

// maxAbsent is how many missing files are asked for again at a time.
const maxAbsent = 1000

// fill asks for the head's missing files again, and returns ErrIncomplete if some stay missing. Only a notice within the
// head excuses one, or a reader of that head would find a gap without a reason.
func (f *follower) fill(ctx context.Context) error {
	for {
		bodies, attachments, err := f.log.Missing(f.head.Size, f.judge.below(f.head.Size))
		if err != nil || len(bodies)+len(attachments) == 0 {
			return err
		}
		// The newest come first: they may be the notices that excuse the others.
		slices.SortFunc(bodies, func(a, b mirrorstore.Absent) int { return cmp.Compare(b.Index, a.Index) })
		came, err := f.fillBodies(ctx, bodies[:min(len(bodies), maxAbsent)])
		if err != nil {
			return err
		}
		for _, sum := range attachments[:min(len(attachments), maxAbsent)] {
			have, err := f.attachment(ctx, sum)
			if came = came || have; err != nil {
				return err
			}
			if f.whole && !have {
				return errLacks
			}
		}
		if !came {
			if came, err = f.fillReasons(ctx); err != nil {
				return err
			}
		}
		if !came {
			return fmt.Errorf("%w: %d", ErrIncomplete, len(bodies)+len(attachments))
		}
		if f.came = true; f.src.watch.late() {
			return errUnfinished
		}
	}
}

// fillReasons asks for the bodies that a notice excuses, because a log can claim to erase the reason for another gap.
func (f *follower) fillReasons(ctx context.Context) (came bool, err error) {
	excused := map[[sha256.Size]byte]bool{}
	bodies, _, err := f.log.Missing(f.head.Size, func(n mirrorstore.Notice) bool { excused[n.Body] = true; return false })
	if bodies = slices.DeleteFunc(bodies, func(a mirrorstore.Absent) bool { return !excused[a.Sum] }); err != nil || len(bodies) == 0 {
		return false, err
	}
	// Decoys must not hide the reason in every round.
	rand.Shuffle(len(bodies), func(i, j int) { bodies[i], bodies[j] = bodies[j], bodies[i] }) // The order is no secret.
	return f.fillBodies(ctx, bodies[:min(len(bodies), maxAbsent)])
}

// fillBodies fetches and stores absent bodies, and reports whether any came.
func (f *follower) fillBodies(ctx context.Context, absent []mirrorstore.Absent) (came bool, err error) {
	if _, _, err := f.bounds.left(f.log, f.head.Origin, f.known.Registry); err != nil {
		return false, err
	}
	c, seen := &mirrorstore.Chunk{Cuts: f.cuts, Day: f.bounds.day()}, map[[sha256.Size]byte]bool{}
	var found []mirrorstore.Absent
	for i, bytes := 0, 0; i < len(absent) && bytes <= maxChunkBytes; i++ {
		e, err := f.log.Entry(absent[i].Index)
		if err != nil {
			return false, err
		}
		r := f.parseEntry(absent[i].Index, e)
		if r.got, err = f.file(ctx, absent[i].Sum); err != nil {
			return false, err
		}
		if r.got != nil {
			r.readBody()
			r.addFiles(c, seen)
			found, bytes = append(found, absent[i]), bytes+len(r.got)
		}
	}
	if len(found) == 0 {
		return false, nil
	}
	return true, f.log.Found(c, found)
}

// ErrIncomplete says that bodies are missing that no notice in the log erased.
var ErrIncomplete = errors.New("bodies or attachments are missing")
