package ledger

import (
	"bytes"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"log/slog"
	"slices"

	"github.com/cockroachdb/pebble/v2"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/ledger/bodystore"
	"github.com/cityproof/cityproof/internal/ledger/pebbledb"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/publication"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// An erasure has two steps. The notice is published like any declaration, and in
// the same synced batch a note says that its body is to be erased. Only when the
// notice is under a signed checkpoint is the body deleted: a gap without a signed
// reason must never be seen. A crash in between is finished at the next start.

// metaErase is followed by the hash of a body and the index of a notice about it. Any of a body's notices may turn out
// void, so all are kept.
var metaErase = append([]byte{pebbledb.PrefixMeta}, "erase"...)

// order is an erasure notice that has not been obeyed.
type order struct {
	body   [32]byte
	notice uint64
	key    []byte
}

func formatOrder(body [32]byte, notice uint64) (key, value []byte) {
	value = binary.BigEndian.AppendUint64(nil, notice)
	return slices.Concat(metaErase, body[:], value), value
}

// checkErasure looks whether an erasure notice names a leaf of this log and its
// body: a notice that names another would leave a gap without a reason.
func (l *Ledger) checkErasure(body *declarationv1.Body) ([]publication.Result, error) {
	e := body.GetNotice().GetErasure()
	if e == nil || len(e.GetLeaf()) != 32 || len(e.GetBodySha256()) != 32 {
		return nil, nil // publication's rules look at the form
	}
	st, err := l.statementOf(proof.Hash(e.GetLeaf()))
	if err != nil {
		return nil, err
	}
	refuse := func(field, value, message string) []publication.Result {
		return []publication.Result{{
			Rule: "V-16", Level: publication.Reject, Field: "notice.erasure." + field, Value: value, Message: message,
			Hint: "Use cityproof erase SUBJECT: it fills in what is to be erased.",
		}}
	}
	switch {
	case st == nil:
		return refuse("leaf", fmt.Sprintf("%x", e.GetLeaf()), "This log has no such leaf."), nil
	case st.BodySHA256 != [32]byte(e.GetBodySha256()):
		return refuse("body_sha256", fmt.Sprintf("%x", e.GetBodySha256()), "The leaf commits to another body."), nil
	case !slices.Contains(body.GetNotice().GetAbout(), st.Subject.String()):
		return refuse("leaf", fmt.Sprintf("%x", e.GetLeaf()), "The notice must name "+st.Subject.String()+" under about."), nil
	}
	if told, err := l.bodies.Body(st.BodySHA256); err == nil {
		if b, err := declaration.PeekBody(told); err == nil && st.Erasure(b) != nil {
			return refuse("leaf", fmt.Sprintf("%x", e.GetLeaf()), "It is the notice of an erasure: without it nobody could say why something is gone."), nil
		}
	}
	return nil, nil
}

// statementOf reads the statement of a leaf; nil if the log has no such leaf yet.
func (l *Ledger) statementOf(leaf proof.Hash) (*declaration.Statement, error) {
	at, ok, err := l.log.IndexByLeafHash(leaf)
	if err != nil || !ok {
		return nil, err
	}
	signed, err := l.signedAt(at)
	if err != nil {
		return nil, err
	}
	return signed.Statement, nil
}

// stageErasure notes what an erasure notice asks for.
func stageErasure(w pebble.Writer, e *declaration.Erasure, index uint64) error {
	if e == nil {
		return nil
	}
	key, value := formatOrder(e.Body, index)
	return w.Set(key, value, nil)
}

// FinishErasures deletes what published notices say is to be erased.
func (l *Ledger) FinishErasures(ctx context.Context) error {
	l.erasing.Lock()
	defer l.erasing.Unlock()
	due, err := l.dueOrders(ctx)
	if err != nil {
		return err
	}
	// The attachments go first: after a crash only the bodies could say which they are.
	if err := l.eraseAttachments(ctx, due); errors.Is(err, errUnsettled) {
		return nil // Flush tries again.
	} else if err != nil {
		return err
	}
	for _, o := range due {
		if err := l.erase(ctx, o); err != nil {
			return fmt.Errorf("erasing body %x: %w", o.body, err)
		}
		l.erasures.Add(1)
		l.obeyed.Store(max(l.obeyed.Load(), o.notice+1))
		l.logger.Info("body erased", slog.String("origin", l.origin), slog.Uint64("index", o.notice))
	}
	if len(due) > 0 {
		l.listErased(ctx)
	}
	_, err = l.bodies.FinishErasures(ctx)
	return err
}

// Erasures counts the bodies that were erased since Open. It tells a backup that there is news although no head is new.
func (l *Ledger) Erasures() uint64 { return l.erasures.Load() }

// ObeyedSize returns the smallest size of the log that has every notice of erasure which was obeyed since Open.
func (l *Ledger) ObeyedSize() uint64 { return l.obeyed.Load() }

// AwaitsErasure reports whether the log has a notice of erasure that it has not obeyed yet.
func (l *Ledger) AwaitsErasure() (awaits bool, err error) {
	err = records{l.db.Reader()}.scan(metaErase, func(it *pebble.Iterator) error {
		awaits = it.First()
		return nil
	})
	return awaits, err
}

// eraseBesideReaders is FinishErasures for callers that retry. A long reader, such as fsck, delays only the purge from the disk, and
// must stop neither publications nor a takeover.
func (l *Ledger) eraseBesideReaders(ctx context.Context) error {
	if err := l.FinishErasures(ctx); !errors.Is(err, pebbledb.ErrSnapshotOpen) {
		return err
	}
	return nil
}

// dueOrders returns the orders whose notices are signed and valid. It drops the void ones.
func (l *Ledger) dueOrders(ctx context.Context) (due []order, err error) {
	var all []order
	if err := (records{l.db.Reader()}).scan(metaErase, func(it *pebble.Iterator) error {
		for it.First(); it.Valid(); it.Next() {
			rest := it.Key()[len(metaErase):]
			if len(rest) < 32 || len(it.Value()) != 8 {
				return fmt.Errorf("record %x is damaged", it.Key())
			}
			all = append(all, order{[32]byte(rest), binary.BigEndian.Uint64(it.Value()), bytes.Clone(it.Key())})
		}
		return nil
	}); err != nil {
		return nil, err
	}
	for _, o := range all {
		if p := l.Published(); p == nil || o.notice >= p.Checkpoint.Size {
			continue // The caller that signs the notice will finish this.
		}
		notice, err := l.signedAt(o.notice)
		if err != nil {
			return nil, err
		}
		obey, void := true, false
		if l.obey != nil {
			obey, void = l.obey(notice, o.notice)
		}
		if l.source != nil { // A copy does what the writer has done.
			if obey, err = l.source.IsErased(ctx, o.body); err != nil {
				return nil, err
			}
		}
		if obey {
			due = append(due, o)
		} else if void {
			if err := l.dropOrder(o); err != nil {
				return nil, err
			}
		}
	}
	return due, nil
}

func (l *Ledger) signedAt(index uint64) (*declaration.Signed, error) {
	entry, err := l.log.Entry(index)
	if err != nil {
		return nil, err
	}
	return declaration.ParseSigned(entry)
}

// errUnsettled says that only an unsigned entry keeps an attachment. The next writer may never see that entry, and would
// then keep the attachment for ever.
var errUnsettled = errors.New("an entry that the store may lack decides whether an attachment is erased")

// orphans returns the attachments that only the orders' bodies name, each with its notice. Earlier revisions keep theirs, or
// a notice about a decoy could erase the files of any record's history. Erasures are rare, so it reads all bodies and needs no index.
func (l *Ledger) orphans(due []order) (files map[[32]byte]uint64, err error) {
	going, unsettled := map[[32]byte]bool{}, map[[32]byte]bool{}
	files = map[[32]byte]uint64{}
	for _, o := range due {
		going[o.body] = true
		if err := l.eachAttachment(o.body, func(file [32]byte) { files[file] = o.notice }); err != nil {
			return nil, err
		}
	}
	signed, _ := l.Head()
	err = records{l.db.Reader()}.scan([]byte{prefixRevision}, func(it *pebble.Iterator) error {
		for it.First(); it.Valid() && len(files) > 0; it.Next() {
			rev, err := parseRevision(it.Key(), it.Value())
			if err == nil && !going[rev.Body] {
				err = l.eachAttachment(rev.Body, func(file [32]byte) {
					if l.backend != nil && rev.Index >= signed {
						unsettled[file] = true
					} else {
						delete(files, file)
					}
				})
			}
			// Damage in another record must not hold up an erasure, or the node's start.
			if err != nil && !errors.Is(err, bodystore.ErrNotFound) && !errors.As(err, new(*bodystore.DamagedError)) {
				return err
			}
		}
		return nil
	})
	for file := range unsettled {
		if _, ok := files[file]; ok && err == nil {
			err = errUnsettled
		}
	}
	return files, err
}

// detachedInSource returns the attachments that the writer has erased for some orders. A copy can't work that out: it may
// lack a body that names one, or a later one that keeps it.
func (l *Ledger) detachedInSource(ctx context.Context, due []order) (map[[32]byte]uint64, error) {
	files := map[[32]byte]uint64{}
	for _, o := range due {
		sums, err := l.source.DetachedBy(ctx, o.notice)
		if err != nil {
			return nil, err
		}
		for _, sum := range sums {
			files[sum] = o.notice
		}
	}
	return files, nil
}

// eraseAttachments deletes the attachments that go with the orders' bodies.
func (l *Ledger) eraseAttachments(ctx context.Context, due []order) (err error) {
	var files map[[32]byte]uint64
	if l.source != nil {
		files, err = l.detachedInSource(ctx, due)
	} else {
		files, err = l.orphans(due)
	}
	if err != nil {
		return err
	}
	for file, notice := range files {
		if err := l.eraseShared(ctx, File{Sum: file, IsAttachment: true, Entry: notice, ErasedBy: &notice}); err != nil {
			return err
		}
		if err := l.bodies.EraseAttachment(file, notice); err != nil {
			return err
		}
	}
	return nil
}

// eachAttachment calls f for the attachments of a body, unless that is erased.
func (l *Ledger) eachAttachment(hash [32]byte, f func(file [32]byte)) error {
	raw, err := l.bodies.Body(hash)
	if err != nil && !errors.Is(err, bodystore.ErrErased) {
		return err
	}
	if !bytes.Contains(raw, []byte(`"sha256"`)) { // Most bodies have none, and parsing is slow.
		return nil
	}
	body, _ := declaration.PeekBody(raw) // A file that is no body names none.
	for _, at := range attachments(body) {
		f([32]byte(at.Attachment.GetSha256()))
	}
	return nil
}

func (l *Ledger) erase(ctx context.Context, o order) error {
	if err := l.eraseShared(ctx, File{Sum: o.body, Entry: o.notice, ErasedBy: &o.notice}); err != nil {
		return err
	}
	body, err := parseStored(l.db.Reader(), o.body)
	if err != nil {
		return err
	}
	if body != nil {
		if err := l.forget(o, body); err != nil {
			return err
		}
	}
	by, erased, err := l.bodies.Erased(o.body)
	if err == nil && (!erased || by == noticeLost) {
		err = l.bodies.Erase(o.body, o.notice)
	}
	if err != nil {
		return err
	}
	return l.dropOrder(o)
}

func (l *Ledger) dropOrder(o order) error {
	b := l.db.NewBatch()
	defer b.Close()
	if err := b.Delete(o.key, nil); err != nil {
		return err
	}
	return l.db.Commit(b)
}

// forget removes from the live records what a body put there.
func (l *Ledger) forget(o order, body *declarationv1.Body) error {
	subject, err := l.subjectErasedBy(o.notice)
	if err != nil {
		return err
	}
	newest, err := records{l.db.Reader()}.newest(subject)
	if err != nil || newest == nil || newest.Body != o.body {
		return err
	}
	b := l.db.NewBatch()
	defer b.Close()
	if err := unlist(b, subject, body); err != nil {
		return err
	}
	return l.db.Commit(b)
}

// LastExcuse returns the index of the last notice at or beyond a size that has erased the body of an entry below it, or 0.
func (l *Ledger) LastExcuse(size uint64) (uint64, error) {
	for next, _ := l.log.Head(); next > size; next-- {
		entry, err := l.log.Entry(next - 1)
		if err != nil {
			return 0, err
		}
		signed, err := declaration.ParseSigned(entry)
		if err != nil || signed.Statement.Subject.Kind != declaration.Notice {
			continue
		}
		body, _ := parseStored(l.db.Reader(), signed.Statement.BodySHA256) // A notice of erasure always keeps its body.
		e := signed.Statement.Erasure(body)
		if e == nil {
			continue
		}
		by, erased, err := l.bodies.Erased(e.Body)
		at, found, lookup := l.log.IndexByLeafHash(e.Leaf)
		if err := errors.Join(err, lookup); err != nil || erased && by == next-1 && found && at < size {
			return next - 1, err
		}
	}
	return 0, nil
}

// subjectErasedBy reads which subject's body a notice erases.
func (l *Ledger) subjectErasedBy(notice uint64) (declaration.Subject, error) {
	signed, err := l.signedAt(notice)
	if err != nil {
		return declaration.Subject{}, err
	}
	body, err := parseStored(l.db.Reader(), signed.Statement.BodySHA256)
	var st *declaration.Statement
	if e := signed.Statement.Erasure(body); e != nil {
		st, err = l.statementOf(e.Leaf)
	}
	if err != nil || st == nil {
		return declaration.Subject{}, errors.Join(err, fmt.Errorf("notice %d names no leaf of this log", notice))
	}
	return st.Subject, nil
}
