package mirror

import (
	"context"
	"crypto/ed25519"
	"crypto/sha256"
	"errors"
	"fmt"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/alliance/entry"
	"github.com/cityproof/cityproof/internal/ledger/mirrorstore"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/publication"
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

// Publisher finds the key of an id that may sign the leaf at index of a log. It is nil for a log without
// officers, such as the registry.
type Publisher func(id declaration.KeyID, index uint64) (ed25519.PublicKey, bool)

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

// Follow copies a log up to a head that the caller has verified. It tries the sources in order, gives each the same
// time, and continues as long as data arrives. Data proven before an error stays stored.
func Follow(ctx context.Context, log *mirrorstore.Log, head checkpoint.Checkpoint, known Log) error {
	f := follower{log: log, head: head, by: known.Publisher, placed: known.Placed, keys: known.OfficerKeys, bounds: newBounds(Limits{}, nil, time.Now, nil), time: known.AnchoredAt}
	for {
		if err := follow(ctx, f, known.Sources); !errors.Is(err, errUnfinished) {
			return err
		}
	}
}

// follower takes a log from one source.
type follower struct {
	log    *mirrorstore.Log
	head   checkpoint.Checkpoint
	by     Publisher
	keys   uint32 // see Log.OfficerKeys
	placed func(*declaration.Statement, uint64) bool
	src    limited

	whole bool // skip to the next source if this one lacks a file
	came  bool // it brought something in this turn

	bounds   *bounds
	registry bool
	time     func(anchor []byte) (at int64, err error) // nil: anchors tell no time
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
	left, fresh, err := f.bounds.left(f.log, f.head.Origin, f.registry)
	if err != nil {
		return err
	}
	read, err := f.fetch(ctx, size)
	if err != nil {
		return err
	}
	if read = within(read, left, fresh); len(read) == 0 {
		f.bounds.exhaust(f.head.Origin)
		return nil
	}
	c := &mirrorstore.Chunk{First: size, Day: f.bounds.day(), Bodies: map[int][sha256.Size]byte{}}
	for i, r := range read {
		if c.Entries = append(c.Entries, r.entry); r.statement != nil {
			c.Bodies[i] = r.files[0].Sum
		}
	}
	if err := f.prove(ctx, size, c.Entries); err != nil {
		return err
	}
	var claims []claim
	seen := map[[sha256.Size]byte]bool{}
	c.Links, c.Keys = map[mirrorstore.Revision]mirrorstore.Link{}, f.keys
	for i, r := range read {
		index := size + uint64(i)
		if err := f.chain(c.Links, index, &r); err != nil {
			return err
		}
		for _, file := range r.files {
			if err := f.keep(c, index, &r, file, seen); err != nil {
				return err
			}
		}
		claims = r.addTo(c, index, claims)
	}
	erased, err := f.erasures(claims, size, c.Entries)
	if err != nil {
		return err
	}
	c.Erased = append(c.Erased, erased...)
	lacking, err := f.attach(ctx, c.Uses)
	if err != nil {
		return err
	}
	if f.whole && len(lacking) > 0 {
		return errLacks
	}
	if err := f.log.Append(c); err != nil {
		return err
	}
	f.came = true
	return nil
}

// keep puts a file of an entry into the chunk, or notes that it is absent.
func (f *follower) keep(c *mirrorstore.Chunk, index uint64, r *read, file entry.File, seen map[[sha256.Size]byte]bool) error {
	erased, err := f.log.IsErased(file.Sum)
	if err != nil || erased {
		r.says = says{} // A body that is not stored has no effect, or it could erase and leave no reason.
		return err
	}
	if r.got != nil && sha256.Sum256(r.got) == file.Sum {
		if !seen[file.Sum] {
			c.Files, seen[file.Sum] = append(c.Files, r.got), true
		}
		return nil
	}
	have, err := f.log.HasBody(file.Sum)
	if err == nil && !have {
		c.Absent = append(c.Absent, mirrorstore.Absent{Index: index, Sum: file.Sum})
	}
	return err
}

// addTo adds the entry's anchor and attachments to a chunk, and appends its erasure claim to claims.
func (r *read) addTo(c *mirrorstore.Chunk, index uint64, claims []claim) []claim {
	if r.anchor != nil {
		c.Anchors = append(c.Anchors, *r.anchor)
	}
	if u, ok := r.use(index); ok {
		c.Uses = append(c.Uses, u)
	}
	if r.erases != nil {
		claims = append(claims, claim{index, r.files[0].Sum, r.erases})
	}
	return claims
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

// read is an entry with what it commits to.
type read struct {
	entry     []byte
	statement *declaration.Signed // of any statement
	files     []entry.File
	got       []byte              // the first file, where the source gave it
	signed    *declaration.Signed // of a statement that counts
	anchor    *mirrorstore.Anchor
	says
}

// says holds a body's erasure request and attachment hashes.
type says struct {
	erases      *declarationv1.Erasure // of an erasure notice
	attachments [][sha256.Size]byte
}

// use returns the attachments that a statement names. ok is false if there is nothing to record.
func (r *read) use(index uint64) (u mirrorstore.Use, ok bool) {
	if r.signed == nil { // The statement may count later, but until then it must replace no real record's attachments.
		u = mirrorstore.Use{Subject: fmt.Sprint("void/", index), Revision: 1, Index: index, Body: sha256.Sum256(r.got), Attachments: r.attachments}
		return u, len(r.attachments) > 0
	}
	if r.signed.Statement.Revision == 1 && len(r.attachments) == 0 {
		return u, false
	}
	st := r.signed.Statement
	return mirrorstore.Use{Subject: st.Subject.String(), Revision: st.Revision, Index: index, Body: st.BodySHA256, Attachments: r.attachments}, true
}

// fetch reads the bundles that follow on size, and their files, and judges each entry. The log chooses how large they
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
	var entries, files [][]byte
	g, both := errgroup.WithContext(ctx) // Fetch both at once: it saves a round trip on the way to final.
	g.Go(func() (err error) {
		entries, err = f.src.Bundle(both, index, width)
		return err
	})
	g.Go(func() error {
		if got, err := f.src.Files(both, index, width); err == nil && len(got) <= width {
			files = got
		}
		return nil // Missing files are fetched one by one below.
	})
	err := g.Wait()
	if err != nil {
		return nil, err
	}
	skip := 0
	if size > first {
		skip = int(size - first) //nolint:gosec // less than a bundle
	}
	out := make([]read, width-skip)
	for i := range out {
		at := skip + i
		out[i] = f.parseEntry(first+uint64(at), entries[at])
		if len(out[i].files) == 0 {
			continue
		}
		want := out[i].files[0]
		if at < len(files) && files[at] != nil && sha256.Sum256(files[at]) == want.Sum {
			out[i].got = files[at]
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
	if erased, err := f.log.IsErased(sum); erased || err != nil {
		return nil, err
	}
	if have, err := f.log.Body(sum); err == nil {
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

// parseEntry parses an entry. A malformed one is stored all the same. A statement by an unknown key has no effect,
// but needs its body: the city can add that key later.
func (f *follower) parseEntry(index uint64, b []byte) read {
	r := read{entry: b}
	e, err := entry.Parse(b)
	if err != nil {
		return r
	}
	if r.files, r.statement = e.Files, e.Signed; counts(e, index, f.by) {
		r.signed = e.Signed
	}
	if e.Kind == entry.Anchor && f.time != nil && e.Head.Size <= index {
		if at, err := f.time(b); err == nil && at > 0 {
			r.anchor = &mirrorstore.Anchor{Size: e.Head.Size, Time: uint64(at)}
		}
	}
	return r
}

// counts reports whether an entry is signed by a valid key, or needs no signature.
func counts(e *entry.Entry, index uint64, by Publisher) bool {
	if e.Kind != entry.Statement {
		return true
	}
	return by != nil && e.Signed.Envelope.Verify(func(id declaration.KeyID) (ed25519.PublicKey, bool) { return by(id, index) }) == nil
}

// readBody sets r.says from r.got. An erasure counts only if an audit would accept its body.
func (r *read) readBody() {
	if r.says = readSays(r.got); r.says.erases == nil || r.signed == nil {
		r.says.erases = nil
		return
	}
	if _, _, err := r.signed.Statement.ReadBody(r.got); err != nil {
		r.says.erases = nil
	}
}

// readSays reads the erasure and the attachments from a body of any schema.
func readSays(b []byte) (s says) {
	body, err := declaration.PeekBody(b)
	if err != nil {
		return s
	}
	s.erases = erasureIn(body)
	for _, at := range publication.Attachments(body) {
		if sum := at.Attachment.GetSha256(); len(sum) == sha256.Size && len(s.attachments) < maxAttachments {
			s.attachments = append(s.attachments, [sha256.Size]byte(sum))
		}
	}
	return s
}

// attach fetches missing attachments one at a time, because they are large. It returns those that the source lacks.
func (f *follower) attach(ctx context.Context, uses []mirrorstore.Use) (lacking [][sha256.Size]byte, err error) {
	for _, u := range uses {
		for _, sum := range u.Attachments {
			have, err := f.log.HasAttachment(sum)
			if err != nil {
				return nil, err
			}
			if !have {
				have, err = f.attachment(ctx, sum)
			}
			if err != nil {
				return nil, err
			}
			if !have {
				lacking = append(lacking, sum)
			}
		}
	}
	return lacking, nil
}

// attachment fetches and stores one; false where the source does not have it.
func (f *follower) attachment(ctx context.Context, sum [sha256.Size]byte) (bool, error) {
	left, fresh, err := f.bounds.left(f.log, f.head.Origin, f.registry)
	if err != nil {
		return false, err
	}
	b, err := f.src.Attachment(ctx, sum)
	if ctx.Err() != nil {
		return false, ctx.Err()
	}
	if err != nil || sha256.Sum256(b) != sum || len(b) > declaration.MaxAttachment {
		return false, nil //nolint:nilerr // the caller records it as missing
	}
	if int64(len(b)) > left && !fresh {
		f.bounds.exhaust(f.head.Origin)
		_, _, err := f.bounds.left(f.log, f.head.Origin, f.registry) // now a *LimitError
		return false, err
	}
	f.came = true
	return true, f.log.PutAttachment(b, f.bounds.day())
}

// maxAbsent is how many missing files are asked for again at a time.
const maxAbsent = 1000

// fill retries the missing files. It returns ErrIncomplete if some are still missing and not erased.
func (f *follower) fill(ctx context.Context) error {
	still := 0
	for more := true; more; {
		var err error
		if still, more, err = f.fillBodies(ctx); err != nil {
			return err
		}
	}
	lacking, err := f.log.Lacking(f.head.Size)
	if err != nil {
		return err
	}
	for _, a := range lacking {
		have, err := f.attachment(ctx, a.Sum)
		if err != nil {
			return err
		}
		if !have {
			still++
		}
	}
	if still > 0 {
		return fmt.Errorf("%w: %d", ErrIncomplete, still)
	}
	return nil
}

// fillBodies requests at most maxAbsent bodies. still counts those below the head that remain missing, and more reports
// whether to call it again.
func (f *follower) fillBodies(ctx context.Context) (still int, more bool, err error) {
	absent, err := f.log.Absent(maxAbsent)
	if err != nil || len(absent) == 0 {
		return 0, false, err
	}
	if _, _, err := f.bounds.left(f.log, f.head.Origin, f.registry); err != nil {
		return 0, false, err
	}
	c := &mirrorstore.Chunk{Absent: absent, Day: f.bounds.day()}
	var claims []claim
	cut, bytes := len(absent) == maxAbsent, 0
	for _, a := range absent {
		if cut = cut || bytes > maxChunkBytes; bytes > maxChunkBytes {
			break
		}
		e, err := f.log.Entry(a.Index)
		if err != nil {
			return 0, false, err
		}
		r := f.parseEntry(a.Index, e)
		r.anchor = nil
		if err := f.chain(map[mirrorstore.Revision]mirrorstore.Link{}, a.Index, &r); err != nil {
			return 0, false, err
		}
		if r.got, err = f.file(ctx, a.Sum); err != nil {
			return 0, false, err
		}
		switch {
		case r.got != nil:
			c.Files, bytes = append(c.Files, r.got), bytes+len(r.got)
			r.readBody()
		case a.Index < f.head.Size:
			still++
		}
		claims = r.addTo(c, a.Index, claims)
	}
	size, _ := f.log.Head()
	erased, err := f.erasures(claims, size, nil)
	if err != nil {
		return 0, false, err
	}
	c.Erased = append(c.Erased, erased...)
	if _, err = f.attach(ctx, c.Uses); err != nil {
		return 0, false, err
	}
	if err := f.log.Found(c); err != nil {
		return still, false, err
	}
	came := len(c.Files)+len(c.Erased) > 0
	f.came = f.came || came
	switch {
	case !cut:
		return still, false, nil
	case !came: // Nothing arrived, and another call would ask for the same files.
		return max(still, 1), false, nil
	}
	return still, still == 0, nil
}

// ErrIncomplete says that bodies are missing that no notice in the log erased.
var ErrIncomplete = errors.New("bodies or attachments are missing")
