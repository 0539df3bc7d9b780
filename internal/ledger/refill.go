package ledger

import (
	"cmp"
	"context"
	"crypto/ed25519"
	"errors"
	"fmt"
	"math"
	"slices"

	"github.com/cockroachdb/pebble/v2"

	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/entry"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/alliance/ticket"
	"github.com/cityproof/cityproof/internal/ledger/bodystore"
	"github.com/cityproof/cityproof/internal/ledger/logstore"
	"github.com/cityproof/cityproof/internal/ledger/mirrorstore"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/proof"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// Loss says which part of a log this disk has lost.
type Loss int32

// The losses.
const (
	NotLost Loss = iota
	// LostData means that entries are missing which the log has signed, or has inherited in a move.
	LostData
	// LostState: nobody here knows which head was signed last.
	LostState
	// Unconfirmed: nothing is known to be lost, but the witnesses must confirm that.
	Unconfirmed
)

// Lost returns what is lost, and the last signed head that this disk knows. After a loss the log is read-only until
// Refill succeeds.
func (l *Ledger) Lost() (Loss, checkpoint.Checkpoint) {
	last, _, _ := l.signer.Last()
	return Loss(l.lost.Load()), last
}

// MustBegin sets the head with which a moved log begins. Until the data reaches it, the log counts as lost.
func (l *Ledger) MustBegin(head checkpoint.Checkpoint) {
	if size, _ := l.log.Head(); size < head.Size && l.lost.CompareAndSwap(int32(NotLost), int32(LostData)) {
		l.SayRecovering(fmt.Sprintf("it goes on from another log, whose %d entries are not here yet", head.Size))
	}
}

// SayRecovering sets the reason that ReadOnly gives during a recovery.
func (l *Ledger) SayRecovering(why string) {
	if l.lost.Load() != int32(NotLost) {
		l.readOnly.Store(&why)
	}
}

var errNotLost = errors.New("nothing of this log is lost")

// Refill restores a lost log from a verified copy, signs it, and opens it for declarations. head is the newest head
// known to be signed. The data must lead to it and to this disk's last signed head, or nothing is signed. After a crash
// the next Refill resumes.
//
// A thief of the log's keys can make any bytes final. They are stored, but not treated as records. city tells whose keys count, and
// may be nil.
func (l *Ledger) Refill(ctx context.Context, from *mirrorstore.Log, head checkpoint.Checkpoint, city *roster.Member) error {
	r := &refill{l: l, city: city, from: from, head: head, first: map[uint32]uint64{}}
	if err := r.run(ctx); err != nil {
		return fmt.Errorf("refilling %s: %w", l.origin, err)
	}
	return nil
}

type refill struct {
	l    *Ledger
	city *roster.Member
	from *mirrorstore.Log
	head checkpoint.Checkpoint

	first map[uint32]uint64 // what firstAbout returned, by subject
}

func (r *refill) run(ctx context.Context) error {
	if r.l.lost.Load() == int32(NotLost) {
		return errNotLost
	}
	size, root := r.l.log.Head()
	if size > 0 && size <= r.head.Size {
		theirs, err := tile.Root(ctx, r.from, size)
		if err != nil {
			return err
		}
		if theirs != root {
			return fmt.Errorf("the data on this disk have the root %s at size %d, and the log that was signed has %s: "+
				"move the data directory away, and the node downloads the whole log again", root, size, theirs)
		}
	}
	if err := r.copy(ctx); err != nil {
		return err
	}
	return r.finish(ctx)
}

func (r *refill) copy(ctx context.Context) error {
	for first := uint64(0); first < r.head.Size; first += tile.FullWidth {
		if err := r.bundle(ctx, first); err != nil {
			return err
		}
	}
	return r.attachments()
}

// bundle stores the missing entries of an entry bundle, and their files.
func (r *refill) bundle(ctx context.Context, first uint64) error {
	width := int(min(tile.FullWidth, r.head.Size-first))
	entries, err := r.from.Bundle(ctx, first/tile.FullWidth, width)
	if err != nil {
		return err
	}
	size, _ := r.l.log.Head()
	var g logstore.Group
	var bodies [][]byte
	seen, bytes := map[[32]byte]bool{}, 0
	for i, b := range entries {
		index := first + uint64(i)
		e, void, err := r.read(index, b)
		if err != nil {
			return fmt.Errorf("entry %d is one that this program can't read: %w", index, err)
		}
		for _, f := range e.Files {
			body, err := r.file(ctx, f)
			if body != nil {
				bodies, bytes = append(bodies, body), bytes+len(body)
			}
			if err == nil && bytes > maxStaged {
				err, bodies, bytes = r.stage(bodies, bodystore.StageBody), nil, 0
			}
			if err != nil {
				return fmt.Errorf("entry %d: %w", index, err)
			}
		}
		if index < size {
			continue
		}
		_, repeat, err := r.l.log.IndexByIdentity(e.Identity)
		if err != nil {
			return err
		}
		if void || repeat || seen[e.Identity] {
			e.Identity, g.HasVoid = logstore.VoidIdentity(index, proof.LeafHash(b)), true
		}
		g.Leaves, seen[e.Identity] = append(g.Leaves, logstore.Leaf{Entry: b, Identity: e.Identity}), true
	}
	if err := r.stage(bodies, bodystore.StageBody); err != nil || len(g.Leaves) == 0 {
		return err
	}
	result, err := r.l.log.Append(ctx, g)
	if err == nil && slices.Contains(result.Fresh, false) {
		err = errors.New("the log has one of these entries already, at another index")
	}
	return err
}

// maxStaged is how many bytes of bodies are collected for one write.
const maxStaged = 8 << 20

// read parses an entry, and reports whether it is void. It returns an error if an officer signed a kind of entry that
// needs a newer program.
func (r *refill) read(index uint64, b []byte) (e *entry.Entry, void bool, err error) {
	e, err = entry.Parse(b)
	if r.city == nil || err == nil && e.Signed == nil {
		return e, false, err
	}
	if err == nil {
		return e, !r.city.Made(e.Signed, index), nil
	}
	envelope, forged := declaration.ParseEnvelope(b)
	if forged == nil {
		// Only today's keys count, so a city gets past a thief's unreadable entry by retiring the key.
		forged = envelope.Verify(func(id declaration.KeyID) (ed25519.PublicKey, bool) { return r.city.Publisher(id, math.MaxUint64) })
	}
	// Anybody can copy the city's acts from the registry, and its node sees its requests to the tray.
	if forged != nil || envelope.PayloadType == act.PayloadType || envelope.PayloadType == ticket.TrayType {
		return &entry.Entry{}, true, nil
	}
	return nil, false, err
}

// file returns a file that must be stored, or nil if it is present or erased. If a notice erased it and the copy still
// has it, it is stored with an order to erase it. If the copy no longer has it, it is marked as erased.
func (r *refill) file(ctx context.Context, f entry.File) ([]byte, error) {
	here, err := r.l.bodies.HasBody(f.Sum)
	if err != nil {
		return nil, err
	}
	_, gone, err := r.l.bodies.Erased(f.Sum)
	if err != nil || gone {
		return nil, err
	}
	notice, erased, err := r.from.ErasedBy(f.Sum)
	if err != nil {
		return nil, err
	}
	if erased && !here {
		return nil, r.l.bodies.Erase(f.Sum, notice)
	}
	notices, err := r.from.Notices(f.Sum[:])
	notices = slices.DeleteFunc(notices, func(n mirrorstore.Notice) bool {
		first, lookup := r.firstAbout(ctx, n.Subject)
		err = cmp.Or(err, lookup)
		return first != n.Index
	})
	if err != nil {
		return nil, err
	}
	if erased {
		notices = append(notices, mirrorstore.Notice{Index: notice})
	}
	for _, n := range notices {
		if err := r.l.db.Note(formatOrder(f.Sum, n.Index)); err != nil {
			return nil, err
		}
	}
	if here {
		return nil, nil
	}
	return r.from.Body(f.Sum)
}

// firstAbout returns the index of the city's first statement about a notice's subject, or math.MaxUint64 if all are forged.
// It searches once for each subject, because a thief can repeat one in any number of notices.
func (r *refill) firstAbout(ctx context.Context, subject uint32) (first uint64, err error) {
	first, known := r.first[subject]
	if !known {
		made := false
		first, err = r.from.FirstAbout(ctx, subject, func(s *declaration.Signed, i uint64) bool {
			made = r.city == nil || r.city.Made(s, i)
			return made
		})
		if !made {
			first = math.MaxUint64
		}
		r.first[subject] = first // An error ends the refill.
	}
	return first, err
}

// attachments stores the attachments of all revisions.
func (r *refill) attachments() error {
	return r.from.Used(func(u mirrorstore.Use) error {
		// Mirrors keep an erased body for 14 days. If it is gone here, no order would find its attachments again.
		if _, erased, err := r.l.bodies.Erased(u.Body); erased || err != nil {
			return err
		}
		here, err := r.l.bodies.HasAttachment(u.Attachment)
		if err != nil {
			return err
		}
		if here { // A backup may have it as an upload that no record named then.
			return r.l.db.Note(unnamedKey(u.Attachment[:]), nil)
		}
		data, err := r.from.Attachment(u.Attachment)
		if err != nil {
			return err
		}
		return r.stage([][]byte{data}, bodystore.StageAttachment)
	})
}

// stage stores content durably.
func (r *refill) stage(content [][]byte, how func(pebble.Writer, []byte) ([32]byte, error)) error {
	if len(content) == 0 {
		return nil
	}
	b := r.l.db.NewBatch()
	defer b.Close() // its error is Commit's
	for _, c := range content {
		if _, err := how(b, c); err != nil {
			return err
		}
	}
	return r.l.db.Commit(b)
}

// finish makes the live records of what was filled in, and signs.
func (r *refill) finish(ctx context.Context) error {
	l := r.l
	last, _, _ := l.signer.Last()
	size, _ := l.log.Head()
	for _, c := range []checkpoint.Checkpoint{r.head, last} {
		if size < c.Size {
			return fmt.Errorf("the data end at size %d, and size %d is signed", size, c.Size)
		}
		root, err := l.log.Root(ctx, c.Size)
		if err != nil {
			return err
		}
		if root != c.Root {
			return fmt.Errorf("the data have the root %s at size %d, and %s is signed there", root, c.Size, c.Root)
		}
	}
	if err := remakeRecords(ctx, l.db); err != nil {
		return err
	}
	return l.Resume(ctx)
}

// Resume opens the log for declarations. The caller has checked that the data hold every head that was signed.
func (l *Ledger) Resume(ctx context.Context) error {
	last, note, signed := l.signer.Last()
	size, _ := l.log.Head()
	var published *Published
	if signed {
		published = &Published{last, note}
	}
	l.published.Store(published)
	if err := l.openSecondPath(last); err != nil {
		return err
	}
	if _, err := l.cover(ctx, size); err != nil {
		return err
	}
	l.lost.Store(int32(NotLost))
	l.readOnly.Store(nil)
	if err := l.openFinal(ctx); err != nil {
		return err
	}
	return l.FinishErasures(ctx)
}
