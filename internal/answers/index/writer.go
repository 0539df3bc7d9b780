package index

import (
	"context"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/logtime"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/tlog/proof"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// progress is what the index remembers of a log between turns.
type progress struct {
	Lineage, Keys string // see the methods of Log
	Size          uint64 // of the head
	Root          []byte
	Next          uint64               // the first entry that was not read
	Signers       map[string][2]uint64 // by key id: the first and the last entry that counts
	Ignored       bool                 // the table ignored has rows of this log, or an anchor gave no time
	Void          int                  // how many of those are void
	Newer         bool                 // an entry needs a newer program
	Anchor        *logtime.Anchor      // the last one that gave log time
	AnchorNote    string               // its signed head
	Anchored      uint64               // the largest size that any anchor named
	Time          int64                // log time so far
	Stamp         []byte               // see View.Stamps
	Said          uint64               // the number of entries up to the last that is no anchor
	Spent         int                  // see afford
	Compared      int                  // see maxCompared
	Incomplete    bool
	Clearing      bool  // the rows of a void history are being deleted
	Retried       int64 // id of the last missing body that this round asked for
}

// writer indexes one log for one turn.
type writer struct {
	*conn
	progress
	log     *Log
	trust   *receipt.Trust
	base    int64 // id of entry 0
	now     int64
	replace bool // see Options
	search  bool // fill the text search
	lean    bool // leave out the facets; see Options.NoFacets
	retry   bool // ask for missing bodies and lists again

	directory Directory
	pace      pace

	// stopped is closed when the turn is cancelled. Writing goes on then, but fetching must not.
	stopped <-chan struct{}

	note     string // the signed head
	deadline time.Time
	read     uint64 // entries in this turn
	touched  int64  // the lowest id whose rows this turn wrote
	erased   bool   // this turn removed a body
	missing  bool   // the log has missing bodies or lists
	words    wordChanges
	recent   [16]*revision // see parse

	// invented has the statements of a Scratch by their ids. They are not signed, so no table holds them.
	invented map[int64]*declaration.Statement
}

func (w *writer) id(index uint64) int64 { return w.base + signed(index) }

func (w *writer) lastID() int64 { return w.base + perCity - 1 }

func (w *writer) key(subject string) string { return w.log.City + "/" + subject }

// cancellable is a context that ends when a channel is closed.
type cancellable struct {
	context.Context //nolint:containedctx // it is a context itself
	done            <-chan struct{}
}

func (c cancellable) Done() <-chan struct{} { return c.done }

func (c cancellable) Err() error {
	select {
	case <-c.done:
		return context.Canceled
	default:
		return nil
	}
}

// fetching returns the context for asking the source, which ends with the turn's.
func (w *writer) fetching(ctx context.Context) context.Context { return cancellable{ctx, w.stopped} }

// over reports whether the turn has ended. It starts the clock at its first call, so that every turn gets something done.
func (w *writer) over() bool {
	if w.deadline.IsZero() {
		w.deadline = time.Now().Add(w.pace.turn)
		return w.err != nil
	}
	return w.err != nil || time.Now().After(w.deadline)
}

func (w *writer) load(ctx context.Context) {
	w.Signers = map[string][2]uint64{}
	for scan := range w.rows(ctx, "SELECT progress, checkpoint, tree_root, tree_size, entries FROM city WHERE city = ?", w.log.City) {
		var b []byte
		var root hashColumn
		var size, next uint64
		scan(&b, &w.note, &root, &size, &next)
		// A damaged root would look as if the city had rewritten its log.
		if json.Unmarshal(b, &w.progress) != nil || w.Size != size || w.Next != next || size > 0 && string(w.Root) != string(root[:]) {
			w.fail(errDamaged)
		}
	}
}

func (w *writer) save(ctx context.Context) {
	w.saveWords(ctx)
	l := w.log
	country, _, _ := strings.Cut(strings.ToUpper(l.City), "-")
	kind, name, region, address := "", l.City, "", l.URL
	if l.Roster != nil {
		e := l.Roster.Member(l.City).Entry
		kind, name, country, region, address = kindOf(l.Roster, l.City), e.GetName(), e.GetCountry(), e.GetRegion(), e.GetHttp()
	}
	var root proof.Hash
	copy(root[:], w.Root)
	b, err := json.Marshal(&w.progress)
	w.fail(err)
	w.exec(ctx, "REPLACE INTO city VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)", l.City, w.base/perCity, null(kind), name, country, region,
		address, w.trust.Origin, l.Roster != nil, w.Size, root.String(), w.note, w.Next, w.Time, w.Incomplete, string(b))
	w.exec(ctx, "DELETE FROM membership WHERE city = ?", l.City)
	for n, s := range l.statuses() {
		w.exec(ctx, "INSERT INTO membership VALUES (?, ?, ?, ?, ?)", l.City, n, s.day, s.left, s.inDoubt)
	}
	w.exec(ctx, "DELETE FROM officer WHERE city = ?", l.City)
	for key, signs := range w.Signers {
		w.exec(ctx, "INSERT INTO officer VALUES (?, ?, ?, ?)", l.City, key, w.id(signs[0]), null(l.addedOn(keyID(key))))
	}
	w.exec(ctx, "DELETE FROM complaint_loss WHERE city = ?", l.City)
	for _, days := range l.complaintLosses() {
		w.exec(ctx, "REPLACE INTO complaint_loss VALUES (?, ?, ?)", l.City, days[0], days[1])
	}
	for _, b := range l.ruleBooks() {
		w.addRuleBook(ctx, b)
	}
	if w.erased {
		w.exec(ctx, "REPLACE INTO purge VALUES (1)")
	}
	w.missing = w.nextMissing(ctx, 0) != 0
}

// follow reads the log until the turn ends. It returns the errors of the source; those of the database are in w.err.
func (w *writer) follow(ctx context.Context, r *reading) (more bool, err error) {
	if r.at != w.position() {
		r.stop()
		lineage, keys := w.log.lineage(w.trust), w.log.keys(w.trust)
		if w.Lineage != lineage || w.Keys != keys && !w.unaffected() {
			w.reset(ctx)
		}
		tree, err := w.adoptHead(ctx)
		w.Lineage, w.Keys = lineage, keys
		if w.clear(ctx); w.Clearing || tree == nil {
			return w.Clearing, err
		}
		r.start(ctx, w, tree)
	}
	defer func() { r.at = w.position() }()
	for e := range r.entries {
		if err := ctx.Err(); err != nil {
			return false, err
		}
		w.take(ctx, e)
		r.room.Release(e.weight)
		w.Next++
		if w.read++; w.over() {
			return true, nil
		}
	}
	if err := r.group.Wait(); err != nil {
		return false, err
	}
	w.eraseLater(ctx)
	return w.retry && w.retryMissing(ctx), nil
}

// unaffected reports whether the current keys would judge all entries so far as the earlier keys did.
func (w *writer) unaffected() bool {
	for text, signs := range w.Signers {
		for _, index := range signs {
			if _, ok := w.trust.Publisher(keyID(text), index); !ok {
				return false
			}
		}
	}
	return !w.Ignored
}

// keyID parses a key of Signers. A damaged one is no publisher's.
func keyID(text string) (id declaration.KeyID) {
	b, _ := hex.DecodeString(text)
	copy(id[:], b)
	return id
}

// adoptHead checks that the log's head extends the stored one. It returns nil if there is no head or it is an older one.
func (w *writer) adoptHead(ctx context.Context) (*tile.Tree, error) {
	if w.log.Source == nil || w.log.Checkpoint == nil && !w.log.ToEnd {
		return nil, nil
	}
	head, err := w.log.head(w.trust)
	if err == nil && w.log.ToEnd && head.Size < w.Size { // What was indexed beyond the end does not count.
		w.reset(ctx)
	}
	if err == nil && w.log.Accepted && head.Size < w.Size {
		// Another command may just have indexed more of the same log.
		if root, _ := tile.Root(ctx, w.log.Source, w.Size); root != proof.Hash(w.Root) {
			w.reset(ctx)
		}
	}
	if err != nil || head.Size < w.Size {
		return nil, err
	}
	tree := tile.NewTree(w.log.Source, head.Size, head.Root)
	if w.log.Roster != nil {
		if from := w.log.Roster.Member(w.log.City).From(head.Origin); from != nil && from.End != nil && from.End.Size > 0 {
			if err := tree.VerifyPrefix(ctx, from.End.Size, from.End.Root); err != nil {
				return nil, fmt.Errorf("checking that the log continues %s: %w", from.Origin, err)
			}
			if end := w.log.Roster.Member(w.log.City).FinalEndWithin(from.End.Size); end.Size > 0 { // The holders may have named any end.
				if err := tree.VerifyPrefix(ctx, end.Size, end.Root); err != nil {
					return nil, fmt.Errorf("checking that the log keeps its END at size %d: %w", end.Size, err)
				}
			}
		}
	}
	if w.Size > 0 {
		err := tree.VerifyPrefix(ctx, w.Size, proof.Hash(w.Root))
		if errors.Is(err, proof.ErrMismatch) && (w.replace || w.log.Accepted) {
			w.reset(ctx)
		} else if err != nil {
			return nil, fmt.Errorf("checking that the log continues the head of size %d: %w", w.Size, err)
		}
	}
	w.Size, w.Root, w.note = head.Size, head.Root[:], string(w.log.Checkpoint)
	return tree, nil
}

// reset forgets the log. It hides the records at once, and leaves their bodies to clear.
func (w *writer) reset(ctx context.Context) {
	w.touch(0)
	if w.Next > 0 {
		for _, table := range []string{"record_revision", "statement", "ignored", "answer", "difference", "basis", "ticket", "heartbeat", "later_notice"} {
			w.exec(ctx, "DELETE FROM "+table+" WHERE id BETWEEN ? AND ?", w.base, w.lastID())
		}
	}
	w.progress, w.note = progress{Signers: map[string][2]uint64{}, Clearing: w.Clearing || w.Next > 0}, ""
}

// clear removes the bodies that reset left, until the turn ends.
func (w *writer) clear(ctx context.Context) {
	for w.Clearing && !w.over() {
		id := value[int64](ctx, w.conn, "SELECT max(id) FROM body WHERE id BETWEEN ? AND ?", w.base, w.lastID())
		if w.Clearing = id != 0; w.Clearing {
			w.removeContent(ctx, id)
		}
	}
}

const (
	// maxSpent limits how many other revisions one entry makes the index compute again.
	maxSpent = 10_000
	// limitSpent ends a query for such revisions. A bound limit would make SQLite plan the query anew each time.
	limitSpent = " LIMIT 10001"
	// earned is the limit for the average entry.
	earned = 20
)

// afford reports whether the log may cause more work on other revisions. Without a limit, n amendments of a data use with
// n deployments would write n² rows. A log that exceeds the limit is marked as incomplete.
func (w *writer) afford(cost int) bool {
	if w.Spent+cost > maxSpent {
		w.Incomplete = true
		return false
	}
	w.Spent += cost
	return w.err == nil
}
