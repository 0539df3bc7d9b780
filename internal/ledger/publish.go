package ledger

import (
	"cmp"
	"context"
	"crypto/ed25519"
	"crypto/sha256"
	"errors"
	"fmt"
	"log/slog"
	"runtime"
	"slices"
	"sync/atomic"

	"github.com/cockroachdb/pebble/v2"
	"golang.org/x/sync/errgroup"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/ledger/bodystore"
	"github.com/cityproof/cityproof/internal/ledger/logstore"
	"github.com/cityproof/cityproof/internal/ledger/pebbledb"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/publication"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// Limits of a batch.
const (
	MaxBatch      = 2000
	MaxBatchBytes = 64 << 20
)

// Submission is one signed declaration: the exact bytes.
type Submission struct {
	Envelope []byte
	Body     []byte
}

// Placed says where a statement is.
type Placed struct {
	Index  uint64
	Repeat bool // the log had it before
	Path   []proof.Hash
}

// Outcome says where a batch was stored. The checkpoint Published covers all of it.
type Outcome struct {
	Placed    []Placed // by submission
	Published *Published
	Warnings  [][]publication.Result // by submission
}

// admitted is a submission that has passed the checks that come before the queue.
type admitted struct {
	Submission
	signed   *declaration.Signed
	body     *declarationv1.Body
	identity [sha256.Size]byte
	leaf     proof.Hash
	results  []publication.Result // of the rules that need only the record
	needsTwo bool                 // signatures
}

// Publish appends a batch, all or nothing, and returns when it is durable and
// under a signed checkpoint. Statements that the log has already are answered
// with their first index. Errors: *MalformedError, *ForbiddenError,
// *RefusedError, *StaleError, *QuotaError, *ReadOnlyError,
// *logstore.OverloadError, ErrWaiting, or of the context or the disk.
//
// Don't modify batch after calling Publish, even if it fails.
func (l *Ledger) Publish(ctx context.Context, batch []Submission) (*Outcome, error) {
	return l.PublishChecked(ctx, batch, "")
}

// ErrStopListChanged says that a batch was checked against another stop list than the node's.
var ErrStopListChanged = errors.New("the stop list has changed since this batch was checked against it")

// PublishChecked is Publish for a batch that its sender has checked against the stop list with some digest. It
// refuses new statements with ErrStopListChanged if the node's list has another. A batch without a digest passes.
func (l *Ledger) PublishChecked(ctx context.Context, batch []Submission, stopList string) (*Outcome, error) {
	if why := l.ReadOnly(); why != "" {
		return nil, &ReadOnlyError{why}
	}
	in, err := l.admit(batch)
	if err != nil {
		return nil, err
	}
	refund, err := l.checkRecords(in)
	if err != nil {
		return nil, err
	}
	if err := l.vetFresh(batch); err != nil {
		refund()
		return nil, err
	}
	out := &Outcome{}
	result, err := l.appendBatch(ctx, in, stopList, out)
	// Colleagues can read a waiting batch, and could spend its signer's quota by sending it again.
	mayBeWaiting := err != nil && l.awaitSecond != nil && !errors.Is(err, logstore.ErrUndecided)
	if mayBeWaiting || errors.Is(err, ErrStopListChanged) {
		refund()
	}
	if errors.Is(err, ErrWaiting) {
		return nil, cmp.Or(l.awaitSecond(l.fresh(batch)), err)
	}
	if err != nil {
		return nil, err
	}
	if out.Published, err = l.cover(ctx, result.Size); err != nil {
		return nil, err
	}
	for i, index := range result.Index {
		path, err := l.log.InclusionProof(ctx, index, out.Published.Checkpoint.Size)
		if err != nil {
			return nil, err
		}
		out.Placed = append(out.Placed, Placed{index, !result.Fresh[i], path})
	}
	if !slices.ContainsFunc(in, func(a admitted) bool { return a.body.GetNotice().GetErasure() != nil }) {
		return out, nil
	}
	// The notice is already committed, so a failure here does not fail the call. The node finishes the work when a
	// backup ends, at the next erasure, or at its next start.
	if err := l.FinishErasures(context.WithoutCancel(ctx)); err != nil {
		l.logger.Error("erasing", slog.String("origin", l.origin), slog.Any("err", err))
	}
	return out, nil
}

// appendBatch writes a batch. If it names attachments, no erasure may delete them between their check and the commit.
func (l *Ledger) appendBatch(ctx context.Context, in []admitted, stopList string, out *Outcome) (logstore.Result, error) {
	if slices.ContainsFunc(in, func(a admitted) bool { return len(attachments(a.body)) > 0 }) {
		l.erasing.RLock()
		defer l.erasing.RUnlock()
		ctx = context.WithoutCancel(ctx) // The commit would go on after a cancelled call has released the lock.
	}
	return l.log.Append(ctx, l.group(in, stopList, out))
}

// admit bounds, parses and checks the signatures of a batch.
func (l *Ledger) admit(batch []Submission) ([]admitted, error) {
	if len(batch) == 0 || len(batch) > MaxBatch {
		return nil, &MalformedError{0, fmt.Errorf("a batch has 1 to %d declarations, not %d", MaxBatch, len(batch))}
	}
	total := 0
	for i, sub := range batch {
		if total += len(sub.Envelope) + len(sub.Body); total > MaxBatchBytes {
			return nil, &MalformedError{i, fmt.Errorf("a batch has at most %d bytes", MaxBatchBytes)}
		}
	}
	in, errs := make([]admitted, len(batch)), make([]error, len(batch))
	var failed atomic.Pointer[int]
	each(len(batch), func(i int) {
		if at := failed.Load(); at != nil && *at < i { // Each unknown key may cause a lookup in the registry.
			return
		}
		if in[i], errs[i] = l.admitOne(i, batch[i]); errs[i] != nil {
			failed.CompareAndSwap(nil, &i)
		}
	})
	for _, err := range errs { // the first in order, so that an answer doesn't depend on chance
		if err != nil {
			return nil, err
		}
	}
	return in, nil
}

// Vouch checks only a submission's form, log and signatures. If the log has it already, Vouch returns its index: it is
// then public, and proves nothing about who sent it. Errors: *MalformedError, *ForbiddenError, or of the disk.
func (l *Ledger) Vouch(sub Submission) (index uint64, repeat bool, err error) {
	a, err := l.admitOne(0, sub)
	if err != nil {
		return 0, false, err
	}
	return l.log.IndexByIdentity(a.identity)
}

// Has reports whether the log holds an envelope's statement, whoever signed it there.
func (l *Ledger) Has(envelope []byte) bool {
	e, err := declaration.ParseEnvelope(envelope)
	if err != nil {
		return false
	}
	_, found, _ := l.log.IndexByIdentity(e.Identity()) // A failed disk has halted the log.
	return found
}

// Submitted returns the submission that became the entry at an index.
func (l *Ledger) Submitted(index uint64) (sub Submission, err error) {
	if sub.Envelope, err = l.log.Entry(index); err != nil {
		return sub, err
	}
	signed, err := declaration.ParseSigned(sub.Envelope)
	if err == nil {
		sub.Body, err = l.Body(signed.Statement.BodySHA256)
	}
	if _, erased := errors.AsType[*ErasedError](err); erased {
		err = &MalformedError{0, err}
	}
	return sub, err
}

// each calls f for 0 to n−1, on all cores where there are several.
func each(n int, f func(i int)) {
	if n == 1 {
		f(0)
		return
	}
	var g errgroup.Group
	g.SetLimit(runtime.GOMAXPROCS(0))
	for i := range n {
		g.Go(func() error {
			f(i)
			return nil
		})
	}
	_ = g.Wait() // f stores its own errors
}

func (l *Ledger) admitOne(i int, sub Submission) (a admitted, err error) {
	a.Submission = sub
	if a.signed, err = declaration.ParseSigned(sub.Envelope); err != nil {
		return a, &MalformedError{i, err}
	}
	st := a.signed.Statement
	switch {
	case st.Log != l.origin:
		return a, &ForbiddenError{i, fmt.Errorf("the statement is for the log %s, this is %s", st.Log, l.origin)}
	case st.City != l.city:
		return a, &ForbiddenError{i, fmt.Errorf("the statement is by %s, this log is %s's", st.City, l.city)}
	}
	size, _ := l.log.Head()
	if err = a.signed.Envelope.Verify(l.keysAt(size)); err != nil {
		return a, &ForbiddenError{i, err}
	}
	if st.Schema > declaration.Schema {
		return a, &MalformedError{i, fmt.Errorf("the statement is of schema %d, and this node knows schemas up to %d: update the node", st.Schema, declaration.Schema)}
	}
	if a.body, _, err = st.ReadBody(sub.Body); err != nil {
		return a, &MalformedError{i, err}
	}
	if lowest := declaration.SchemaOf(a.body); st.Schema != lowest {
		return a, &MalformedError{i, fmt.Errorf("the statement says schema %d, want %d: the lowest that holds the body", st.Schema, lowest)}
	}
	a.identity = a.signed.Envelope.Identity()
	a.leaf = proof.LeafHash(sub.Envelope)
	return a, nil
}

// keysAt returns the keys that may sign the leaf at index.
func (l *Ledger) keysAt(index uint64) func(declaration.KeyID) (ed25519.PublicKey, bool) {
	return func(id declaration.KeyID) (ed25519.PublicKey, bool) { return l.publisher(id, index) }
}

// checkRecords runs the rules that need only the record on the statements that the log
// does not have yet, and charges each to its first signer. A repeat is free, and is not
// judged by today's clock.
func (l *Ledger) checkRecords(in []admitted) (refund func(), err error) {
	charges := map[declaration.KeyID]charge{}
	var judged []*admitted
	for i := range in {
		a := &in[i]
		_, repeat, err := l.log.IndexByIdentity(a.identity)
		if err != nil {
			return nil, err
		}
		if !repeat {
			payer := a.signed.Envelope.Signatures[0].KeyID
			charges[payer] = charge{charges[payer].statements + 1, charges[payer].bytes + len(a.Envelope) + len(a.Body)}
			judged = append(judged, a)
		}
	}
	two, err := l.needsTwo(records{l.db.Reader()}, judged)
	if err != nil {
		return nil, err
	}
	now := l.now()
	each(len(judged), func(i int) {
		a, at := judged[i], now
		if a.needsTwo = two; two {
			at = signedBy(a.signed.Statement, now)
		}
		a.results = publication.CheckRecord(a.record(), at)
	})
	return l.quotas.takeAll(charges)
}

func (a *admitted) record() publication.Record {
	return publication.Record{Statement: a.signed.Statement, Body: a.body}
}

// group returns the functions with which the log's writer checks and writes a batch. Warnings go to out.
func (l *Ledger) group(in []admitted, stopList string, out *Outcome) logstore.Group {
	g := logstore.Group{Leaves: make([]logstore.Leaf, len(in))}
	for i, a := range in {
		g.Leaves[i] = logstore.Leaf{Entry: a.Envelope, Identity: a.identity}
		g.StageBytes += len(a.Body) + 512
	}
	var changes []change
	g.Check = func(r pebble.Reader, index []uint64, fresh []bool) (err error) {
		// An erasure changes the list before it signs. So a batch is refused here, or stands before that erasure in the log.
		if stopList != "" && l.stopList != nil && slices.Contains(fresh, true) && stopList != l.stopList() {
			return ErrStopListChanged
		}
		out.Warnings, changes, err = l.check(r, in, index, fresh)
		return err
	}
	g.Stage = func(w pebble.Writer, index []uint64, fresh []bool) error {
		for i, a := range in {
			if !fresh[i] {
				continue
			}
			if _, err := bodystore.StageBody(w, a.Body); err != nil {
				return err
			}
			for _, at := range attachments(a.body) {
				if err := w.Delete(unnamedKey(at.Attachment.GetSha256()), nil); err != nil {
					return err
				}
			}
			if err := stageErasure(w, a.signed.Statement.Erasure(a.body), index[i]); err != nil {
				return err
			}
		}
		return stage(w, changes)
	}
	return g
}

// check runs in the writer. It checks only the new statements, and not those
// that the log already has.
func (l *Ledger) check(r pebble.Reader, in []admitted, index []uint64, fresh []bool) ([][]publication.Result, []change, error) {
	results := make([][]publication.Result, len(in))
	var which []int
	var batch []publication.Record
	var leaves []proof.Hash
	refused, bodies := false, map[[sha256.Size]byte]bool{}
	for i, a := range in {
		if !fresh[i] {
			continue
		}
		if err := l.mayStillSign(a.signed.Envelope, index[i]); err != nil {
			return nil, nil, &ForbiddenError{i, err}
		}
		if err := l.checkNewBody(r, i, a.signed.Statement.BodySHA256, bodies); err != nil {
			return nil, nil, err
		}
		stored, err := l.checkStored(r, a.body)
		if err != nil {
			return nil, nil, err
		}
		results[i] = slices.Concat(a.results, stored)
		refused = refused || publication.Rejects(results[i])
		which, batch, leaves = append(which, i), append(batch, a.record()), append(leaves, a.leaf)
	}
	live := records{r}
	found, err := publication.CheckLive(batch, leaves, live)
	if err != nil {
		return nil, nil, err
	}
	for j, rs := range found {
		i := which[j]
		if err = stale(live, i, rs); err != nil && !refused {
			return nil, nil, err
		}
		results[i] = append(results[i], rs...)
		refused = refused || publication.Rejects(rs)
	}
	if refused {
		return nil, nil, &RefusedError{results}
	}
	if err := l.checkSecond(live, in, which); err != nil {
		return nil, nil, err
	}
	changes, err := changesOf(live, in, index, fresh)
	return results, changes, err
}

// checkNewBody refuses the body of submission i if the log or the batch has it already. Bodies are stored by their hash,
// so erasing a twin would also erase a record that the notice does not name.
func (l *Ledger) checkNewBody(r pebble.Reader, i int, sum [sha256.Size]byte, batch map[[sha256.Size]byte]bool) error {
	_, closer, err := r.Get(pebbledb.HashKey(pebbledb.PrefixBody, sum))
	if err == nil {
		batch[sum], err = true, closer.Close()
	}
	if err != nil && !errors.Is(err, pebble.ErrNotFound) {
		return err
	}
	if batch[sum] {
		return &MalformedError{i, errors.New("another statement has an identical body: sign it again with a new nonce")}
	}
	batch[sum] = true
	notice, gone, err := l.bodies.Erased(sum)
	if gone {
		by := fmt.Sprint("the notice at entry ", notice)
		if notice == noticeLost {
			by = "a notice that a restore has lost"
		}
		return &MalformedError{i, fmt.Errorf("this very body was erased by %s: it is not stored again", by)}
	}
	return err
}

// checkStored runs the rules that look at what else this node stores.
func (l *Ledger) checkStored(r pebble.Reader, body *declarationv1.Body) ([]publication.Result, error) {
	files, err := checkAttachments(r, body)
	if err != nil {
		return nil, err
	}
	erasure, err := l.checkErasure(body)
	return append(files, erasure...), err
}

// stale finds a broken chain among results. The caller can then sign again and retry.
func stale(live records, i int, results []publication.Result) error {
	for _, r := range results {
		if r.Chain == nil {
			continue
		}
		next, err := live.nextNumber(r.Chain.Subject.Kind)
		if err != nil {
			return err
		}
		return &StaleError{Submission: i, Chain: r.Chain, Next: next}
	}
	return nil
}

// changesOf works out how the new statements change the records, in order.
func changesOf(live records, in []admitted, index []uint64, fresh []bool) ([]change, error) {
	var out []change
	now := map[declaration.Subject]*declarationv1.Body{} // each record's newest body after this batch
	for i, a := range in {
		if !fresh[i] {
			continue
		}
		st := a.signed.Statement
		old, seen := now[st.Subject]
		if !seen {
			newest, err := live.Newest(st.Subject)
			if err != nil {
				return nil, err
			}
			if newest != nil {
				old = newest.Body
			}
		}
		c := change{subject: st.Subject, old: old, new: a.body, rev: revision{
			Number: st.Revision, Index: index[i], Leaf: a.leaf, Operation: st.Operation, Body: st.BodySHA256,
		}}
		now[st.Subject] = a.body
		out = append(out, c)
	}
	return out, nil
}

// mayStillSign checks that each key is valid for the leaf's own index. The
// signatures themselves were verified at the door, before the index was known.
func (l *Ledger) mayStillSign(e *declaration.Envelope, index uint64) error {
	for _, s := range e.Signatures {
		if _, ok := l.publisher(s.KeyID, index); !ok {
			return fmt.Errorf("%w (key id %s, entry %d)", declaration.ErrUnknownKey, s.KeyID, index)
		}
	}
	return nil
}
