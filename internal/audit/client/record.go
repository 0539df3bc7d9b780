package client

import (
	"context"
	"errors"
	"fmt"
	"sync/atomic"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	ledgerv1 "github.com/cityproof/cityproof/api/cityproof/ledger/v1"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// Head is a log at one moment: what a verified checkpoint says.
type Head struct {
	Origin string
	Size   uint64
	Root   proof.Hash
}

// Leaf is an entry that was proven to be in the log, read as a statement.
type Leaf struct {
	Index     uint64
	Hash      proof.Hash
	Envelope  []byte // the exact bytes
	Statement *declaration.Statement
	// Path is the inclusion proof for Head, which Checkpoint signs. A leaf of a Replica has none of the
	// three, so ask Client.Receipt for a receipt of it.
	Path       []proof.Hash
	Head       Head
	Checkpoint []byte
	// Trusted is set if the log's keys and the statement's signers match the trust file. Without a trust file, the
	// proof is checked against the node's own keys and the statement's signatures are not checked.
	Trusted bool
}

// Record is a leaf with its body.
type Record struct {
	*Leaf
	// Raw is the body's exact bytes and Body its value; both nil once it is erased.
	Raw  []byte
	Body *declarationv1.Body
	// Unexplained lists what a later schema added: it is in Raw, but not in Body.
	Unexplained declaration.Unexplained
	// ErasedBy is the verified notice that erased the body.
	ErasedBy *Record
}

// HeadNow returns the log's newest checkpoint, verified, with its bytes.
func (c *Client) HeadNow(ctx context.Context) (Head, []byte, error) {
	resp, err := call(ctx, c, readTimeout, "the checkpoint", c.rpc.GetCheckpoint, &ledgerv1.GetCheckpointRequest{})
	if err != nil {
		return Head{}, nil, err
	}
	head, err := c.keys.head(resp.GetCheckpoint())
	if err != nil {
		return Head{}, nil, &UnverifiedError{"the checkpoint", err}
	}
	return head, resp.GetCheckpoint(), nil
}

// CheckHeads shows check the log's newest head, and from then on each other head under which a record
// is read. An error of check ends that read. Call it before the client is shared.
func (c *Client) CheckHeads(ctx context.Context, check func(note []byte) error) error {
	var passed atomic.Value
	c.check = func(head Head, note []byte) error {
		if passed.Load() == head {
			return nil
		}
		err := check(note)
		if err == nil {
			passed.Store(head)
		}
		return err
	}
	head, note, err := c.HeadNow(ctx)
	if err != nil {
		return err
	}
	return c.check(head, note)
}

// NextNumber returns the next free number of a kind, as the node reports it. It reserves nothing: the loser of a race
// gets a *StaleError.
func (c *Client) NextNumber(ctx context.Context, kind declaration.Kind) (uint32, error) {
	resp, err := call(ctx, c, readTimeout, "the next number", c.rpc.NextSubject, &ledgerv1.NextSubjectRequest{Kind: kind.Prefix()})
	if err != nil {
		return 0, err
	}
	return resp.GetNumber(), nil
}

// Receipt returns the leaf at index with its proof and, unless it is erased, its
// body.
func (c *Client) Receipt(ctx context.Context, index uint64) (*Record, error) {
	what := fmt.Sprintf("entry %d", index)
	l, raw, err := c.leafAt(ctx, index)
	if err != nil {
		return nil, err
	}
	if l.Index != index {
		return nil, &UnverifiedError{what, fmt.Errorf("it is about entry %d", l.Index)}
	}
	return c.withBody(ctx, what, l, raw)
}

// leafAt gets and verifies a receipt, with its body's bytes as they came.
func (c *Client) leafAt(ctx context.Context, index uint64) (*Leaf, []byte, error) {
	what := fmt.Sprintf("the receipt of entry %d", index)
	resp, err := call(ctx, c, readTimeout, what, c.rpc.GetReceipt, &ledgerv1.GetReceiptRequest{Index: index, WithoutAuthority: true})
	if err != nil {
		return nil, nil, err
	}
	l, err := c.keys.receipt(resp.GetReceipt())
	if err != nil {
		return nil, nil, &UnverifiedError{what, err}
	}
	if c.check != nil {
		err = c.check(l.Head, l.Checkpoint)
	}
	return l, resp.GetReceipt().GetBody(), err
}

// withBody completes a leaf with the given body, a body fetched from the node, or the erasure notice.
func (c *Client) withBody(ctx context.Context, what string, l *Leaf, raw []byte) (*Record, error) {
	if len(raw) == 0 {
		resp, err := call(ctx, c, readTimeout, "the body of "+what, c.rpc.GetBody,
			&ledgerv1.GetBodyRequest{Sha256Hex: fmt.Sprintf("%x", l.Statement.BodySHA256)})
		if IsMissing(err) {
			return nil, &NoBodyError{l, err}
		}
		if err != nil {
			return nil, err
		}
		if resp.GetErased() != nil {
			notice, err := c.keys.erasure(resp.GetErased().GetNotice(), l)
			if err != nil {
				return nil, &UnverifiedError{what, fmt.Errorf("the body is missing: %w", err)}
			}
			return &Record{Leaf: l, ErasedBy: notice}, nil
		}
		raw = resp.GetBody()
	}
	rec, err := record(l, raw)
	if err != nil {
		return nil, &UnverifiedError{what, err}
	}
	return rec, nil
}

// Newest returns the revision that the node reports as a subject's newest, skipping those by ended keys. Only an audit
// of the whole log can verify that there is no newer one.
//
// The subject is for example "dep/17" or a nickname; kind says which is meant where
// a nickname stands for several, and may be empty.
func (c *Client) Newest(ctx context.Context, subject string, kind declaration.Kind) (*Record, error) {
	rec, err := c.revision(ctx, subject, kind, 0)
	if lateLeaf(err) == nil {
		return rec, err
	}
	all, err := c.History(ctx, subject, kind)
	if err != nil {
		return nil, err
	}
	return all[len(all)-1], nil
}

// Revision returns one revision of a subject, 1 or later.
func (c *Client) Revision(ctx context.Context, subject string, kind declaration.Kind, revision uint32) (*Record, error) {
	rec, err := c.revision(ctx, subject, kind, revision)
	if err == nil && rec.Statement.Revision != revision {
		return nil, &UnverifiedError{subject, fmt.Errorf("it is revision %d", rec.Statement.Revision)}
	}
	return rec, err
}

func (c *Client) revision(ctx context.Context, subject string, kind declaration.Kind, revision uint32) (*Record, error) {
	resp, err := call(ctx, c, readTimeout, subject, c.rpc.GetDeclaration,
		&ledgerv1.GetDeclarationRequest{Subject: subject, Revision: revision, Kind: kind.Prefix()})
	if err != nil {
		return nil, err
	}
	rec, err := c.Receipt(ctx, resp.GetDeclaration().GetIndex())
	if err != nil {
		return nil, err
	}
	if err := asked(rec, subject, kind); err != nil {
		return nil, &UnverifiedError{subject, err}
	}
	return rec, nil
}

// asked checks that a record is about what was asked for.
func asked(rec *Record, subject string, kind declaration.Kind) error {
	got := rec.Statement.Subject
	if want, err := declaration.ParseSubject(subject); err == nil {
		if got != want {
			return fmt.Errorf("it is about %s", got)
		}
		return nil
	}
	if kind != "" && got.Kind != kind {
		return fmt.Errorf("it is about %s, which is no %s", got, kind)
	}
	if rec.Body != nil && rec.Body.GetNickname() != subject {
		return fmt.Errorf("it is about %s, nicknamed %s", got, printable(fmt.Sprintf("%q", rec.Body.GetNickname())))
	}
	return nil
}

// maxHistory bounds the revisions of one subject that History returns.
const maxHistory = 10_000

// historyIndexes returns where the node claims that a subject's revisions stand.
func (c *Client) historyIndexes(ctx context.Context, subject string, kind declaration.Kind) (indexes []uint64, err error) {
	req := &ledgerv1.ListHistoryRequest{Subject: subject, Kind: kind.Prefix()}
	for {
		resp, err := call(ctx, c, readTimeout, subject, c.rpc.ListHistory, req)
		if err != nil {
			return nil, err
		}
		for _, d := range resp.GetDeclarations() {
			indexes = append(indexes, d.GetIndex())
		}
		if len(indexes) > maxHistory {
			return nil, &UnverifiedError{subject, fmt.Errorf("it lists more than %d revisions", maxHistory)}
		}
		if req.PageToken = resp.GetNextPageToken(); req.PageToken == "" || len(resp.GetDeclarations()) == 0 {
			return indexes, nil
		}
	}
}

// History returns the revisions of a subject that count, oldest first. It verifies that each is in the log and names its
// predecessor. As with Newest, it can't verify that the last one is the newest.
func (c *Client) History(ctx context.Context, subject string, kind declaration.Kind) ([]*Record, error) {
	indexes, err := c.historyIndexes(ctx, subject, kind)
	if err != nil {
		return nil, err
	}
	var out []*Record
	var before *declaration.Head
	var none error = &UnverifiedError{subject, errors.New("it lists no revision")}
	for _, index := range indexes {
		rec, err := c.Receipt(ctx, index)
		late := lateLeaf(err)
		if late != nil {
			rec, none = &Record{Leaf: late}, err
		} else if err != nil {
			return nil, err
		}
		st := rec.Statement
		err = st.CheckChain(before)
		if err == nil && len(out) > 0 && st.Subject != out[0].Statement.Subject {
			err = fmt.Errorf("it mixes %s with %s", out[0].Statement.Subject, st.Subject)
		}
		if err != nil {
			return nil, &UnverifiedError{subject, err}
		}
		before = &declaration.Head{Revision: st.Revision, Leaf: rec.Hash, Operation: st.Operation}
		if late == nil {
			out = append(out, rec)
		}
	}
	if len(out) == 0 {
		return nil, none
	}
	if err := asked(out[len(out)-1], subject, kind); err != nil {
		return nil, &UnverifiedError{subject, err}
	}
	return out, nil
}

// Receipt returns the record as a receipt, without an authority.
func (r *Record) Receipt() *receipt.Receipt {
	return receipt.New(r.Envelope, r.Raw, r.Index, r.Path, r.Checkpoint)
}

// NoBodyError says that a node has a proven entry, but neither its body nor the notice of an erasure. That is so after
// a restore has lost that notice.
type NoBodyError struct {
	leaf *Leaf
	err  error
}

func (e *NoBodyError) Error() string { return e.err.Error() }

// Unwrap returns the node's answer.
func (e *NoBodyError) Unwrap() error { return e.err }
