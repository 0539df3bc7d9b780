package client

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/cityproof/cityproof/internal/audit"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/audit/remote"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// Entry is a declaration that is proven to be in the log, and signed by an officer of the city.
type Entry struct {
	Index      uint64
	Subject    string // the record, such as "dep/17"
	Revision   uint32
	Operation  string    // PUBLISH, AMEND, WITHDRAW or REINSTATE
	DeclaredAt time.Time // by the officer's clock
	// Body is the message Body of api/cityproof/declaration/v1 as JSON, or nil after a proven erasure.
	Body []byte
	// Witnessed says that a quorum of independent witnesses has signed the entry. It is false in a
	// pilot, and if trust.json names no witnesses: such a log could show others another history.
	Witnessed bool
}

// position is what the caller of Follow saves.
type position struct {
	Log        *audit.Position `json:"log"`
	Statements []byte          `json:"statements"`
	Next       uint64          `json:"next"` // the first index that the caller has not taken
}

// Follow calls each for the declarations after a position, in order, and returns at the log's end
// or at the first error. The empty position is the log's beginning. Where there are witnesses, the
// end is the newest final head. Anchors and entries that don't count are left out.
//
// A maintenance page is an error that does not wrap ErrFalse. What a member's node fails to serve
// is read from the witnesses' mirrors.
//
// Save the position that it returns, also with an error: it stands before the first entry that each
// has not accepted. The next call proves that the log still begins with what was read.
func (l *Log) Follow(ctx context.Context, from []byte, each func(Entry) error) ([]byte, error) {
	var at position
	if len(from) > 0 && (json.Unmarshal(from, &at) != nil || at.Log == nil) {
		return from, errors.New("the saved position is damaged; restore it, or begin again without one")
	}
	at.Log = cmp.Or(at.Log, &audit.Position{})
	at.Log.Statements = at.Statements
	live, err := audit.Resume(*at.Log)
	news := &backlog{next: at.Next}
	files := client.NewLogReader(&mirrored{log: l})
	if err == nil && at.Next < live.Size() {
		err = live.Replay(news.add)
	}
	if err == nil {
		err = l.readFinal(ctx, files, live, news.add)
	}
	if err = cmp.Or(err, news.err); err != nil {
		return from, explain(err)
	}
	at.Log, at.Next = new(live.Position()), live.Size()
	witnessed := l.opts.Root != nil || l.trust.Policy != nil
	err = news.drain(ctx, l, files, func(r *client.Record) error {
		s := r.Statement
		return each(Entry{r.Index, s.Subject.String(), s.Revision, string(s.Operation), s.DeclaredAt, r.Raw, witnessed})
	})
	if err != nil {
		at.Next = news.entries[0].Index
	}
	to, unsaved := json.Marshal(position{at.Log, at.Log.Statements, at.Next})
	return to, cmp.Or(explain(err), unsaved)
}

// readFinal brings live up to the newest head that has all the signatures which the caller asks for.
func (l *Log) readFinal(ctx context.Context, files *client.LogReader, live *audit.Live, each func(audit.Entry)) (err error) {
	if l.registry == nil {
		note, final := remote.LoneFinal(ctx, l.trust, files)
		if l.trust.Policy == nil {
			note, err = files.Checkpoint(ctx)
		} else if !final {
			err = errors.New("the node shows no head that the trust file's witnesses have signed; " + receipt.OutdatedAdvice)
		}
		if err != nil {
			return err
		}
		return live.UpdateOwn(ctx, nil, l.trust, files, note, each)
	}
	for range 3 { // By a registry that is older than the head, a stopped key's entries would count.
		if err := l.updateKeys(ctx); err != nil {
			return err
		}
		head, err := l.nodes.NewestFinal(ctx, l.registry.Root(), l.trust.Origin)
		if err != nil || head == nil {
			return cmp.Or(err, errors.New("the witnesses show no final head of this log yet; try again later"))
		}
		if l.roster.Size() >= head.City.Registry.Head.Size {
			return live.Update(ctx, l.roster, l.roster.Member(l.opts.City), files, head.Trimmed.Checkpoint, each)
		}
	}
	return errors.New("the witnesses show a registry that is older than the log's head; try again later")
}

// backlog holds verified statements until their bodies are read.
type backlog struct {
	entries []audit.Entry
	next    uint64 // the lowest index to add
	err     error  // about an entry that may count, although it can't be verified here
}

func (b *backlog) add(e audit.Entry) {
	switch {
	case e.Newer != "":
		b.err = cmp.Or(b.err, fmt.Errorf("entry %d needs a newer version of this package: %s", e.Index, e.Newer))
	case strings.Contains(e.Void, declaration.ErrUnknownKey.Error()):
		b.err = cmp.Or(b.err, fmt.Errorf("entry %d: %s; the city may have added an officer since you got its keys", e.Index, e.Void))
	case e.Statement != nil && e.Index >= b.next:
		b.entries, b.next = append(b.entries, e), e.Index+1
	}
}

// drain hands the entries to each with their bodies. After an error, the one that failed is the first.
func (b *backlog) drain(ctx context.Context, l *Log, files *client.LogReader, each func(*client.Record) error) (err error) {
	for ; len(b.entries) > 0; b.entries = b.entries[1:] {
		e := b.entries[0]
		r := &client.Record{Leaf: &client.Leaf{Index: e.Index, Hash: e.Leaf, Statement: e.Statement}}
		r.Raw, err = files.Body(ctx, e.Statement.BodySHA256, e.Statement.BodySize)
		if gone, ok := errors.AsType[*client.GoneError](err); ok {
			r.ErasedBy = &client.Record{Leaf: &client.Leaf{}}
			_, r.ErasedBy.Index, err = client.CheckGone(gone.Answer, l.trust, e.Statement, e.Leaf)
		} else if err == nil {
			r.Body, r.Unexplained, err = e.Statement.ReadBody(r.Raw)
		}
		if err == nil {
			err = each(r)
		}
		if err != nil {
			return fmt.Errorf("entry %d: %w", e.Index, err)
		}
	}
	return nil
}
