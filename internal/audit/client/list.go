package client

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"golang.org/x/sync/errgroup"

	ledgerv1 "github.com/cityproof/cityproof/api/cityproof/ledger/v1"
	"github.com/cityproof/cityproof/internal/register/canonical"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/tlog/proof"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

const (
	// maxListed bounds the subjects that List goes through.
	maxListed   = 1_000_000
	maxNickname = 64
	// listPage is the page size, and listAhead limits the concurrent requests for receipts and tiles. Each answer has
	// at most maxAnswer bytes.
	listPage  = 100
	listAhead = 8
)

// List calls each with the newest revision of every subject, in the node's order, and stops at the first error. It
// verifies that every record is in the log. Only an audit can verify that the list is complete and up to date.
//
// An empty kind stands for all. Withdrawn subjects are left out unless withdrawn is
// set.
func (c *Client) List(ctx context.Context, kind declaration.Kind, withdrawn bool, each func(*Record) error) error {
	req := &ledgerv1.ListDeclarationsRequest{PageSize: listPage, Kind: kind.Prefix(), IncludeWithdrawn: withdrawn}
	return c.list(ctx, req, kind, nil, each)
}

// Withdrawn is List for the withdrawn subjects of a kind alone.
func (c *Client) Withdrawn(ctx context.Context, kind declaration.Kind, each func(*Record) error) error {
	req := &ledgerv1.ListDeclarationsRequest{PageSize: listPage, Kind: kind.Prefix(), OnlyWithdrawn: true}
	return c.list(ctx, req, kind, nil, func(rec *Record) error {
		if rec.Statement.Operation != declaration.Withdraw {
			return &UnverifiedError{"the list of withdrawn records", fmt.Errorf("%s is not withdrawn", rec.Statement.Subject)}
		}
		return each(rec)
	})
}

// Erasures is List for the notices of erasure. It asks for no proof of the other notices.
func (c *Client) Erasures(ctx context.Context, each func(*Record) error) error {
	req := &ledgerv1.ListDeclarationsRequest{PageSize: listPage, Kind: declaration.Notice.Prefix()}
	isOther := func(d *ledgerv1.Declaration) bool {
		body, _ := declaration.PeekBody(d.GetBody()) // An erased notice has none, and ordered no erasure.
		return body.GetNotice().GetErasure() == nil
	}
	return c.list(ctx, req, declaration.Notice, isOther, each)
}

// Nicknames returns the nicknames that the node reports for a kind, withdrawn records included.
// Like its answer that one nickname is free, that can't be verified.
func (c *Client) Nicknames(ctx context.Context, kind declaration.Kind) (map[string]bool, error) {
	req := &ledgerv1.ListDeclarationsRequest{PageSize: listPage, Kind: kind.Prefix(), IncludeWithdrawn: true}
	names := map[string]bool{}
	for range maxListed / listPage {
		resp, err := call(ctx, c, readTimeout, "the list of declarations", c.rpc.ListDeclarations, req)
		page := resp.GetDeclarations()
		if len(page) > listPage {
			break
		}
		for _, d := range page {
			names[canonical.Clip(d.GetNickname(), maxNickname)] = true
		}
		if req.PageToken = resp.GetNextPageToken(); err != nil || req.PageToken == "" {
			return names, err
		}
	}
	return nil, &UnverifiedError{"the list of declarations", errors.New("it is too long")}
}

// list goes through the pages of a request. skips may be nil.
func (c *Client) list(ctx context.Context, req *ledgerv1.ListDeclarationsRequest, kind declaration.Kind, skips func(*ledgerv1.Declaration) bool, each func(*Record) error) error {
	seen := map[declaration.Subject]bool{}
	tiles := c.newTileCache()
	for listed := 0; ; {
		resp, err := call(ctx, c, readTimeout, "the list of declarations", c.rpc.ListDeclarations, req)
		if err != nil {
			return err
		}
		wanted := resp.GetDeclarations()
		if listed += len(wanted); listed > maxListed {
			return &UnverifiedError{"the list of declarations", errors.New("it has no end")}
		}
		if skips != nil {
			wanted = slices.DeleteFunc(slices.Clone(wanted), skips)
		}
		page, err := c.listed(ctx, wanted, kind, tiles)
		if err != nil {
			return err
		}
		for _, rec := range page {
			subject := rec.Statement.Subject
			if seen[subject] {
				return &UnverifiedError{"the list of declarations", fmt.Errorf("it names %s twice, or has no end", subject)}
			}
			seen[subject] = true
			if rec.Body == nil && rec.ErasedBy == nil { // No revision of it counts.
				continue
			}
			if err := each(rec); err != nil {
				return err
			}
		}
		if resp.GetNextPageToken() == "" {
			return nil
		}
		if len(resp.GetDeclarations()) == 0 {
			return &UnverifiedError{"the list of declarations", fmt.Errorf("a page before the last one is empty")}
		}
		req.PageToken = resp.GetNextPageToken()
	}
}

// listed verifies a page's records concurrently. tiles may be nil.
func (c *Client) listed(ctx context.Context, page []*ledgerv1.Declaration, kind declaration.Kind, tiles *tileCache) ([]*Record, error) {
	if len(page) > listPage {
		return nil, &UnverifiedError{"the list of declarations", fmt.Errorf("a page of it has %d, asked for %d", len(page), listPage)}
	}

	// The receipt of the oldest record brings the head for the others. A short page is read sooner
	// by asking for all its receipts at once.
	out := make([]*Record, len(page))
	var under *Leaf
	if tiles != nil && len(page) > listAhead {
		oldest := slices.MinFunc(page, func(a, b *ledgerv1.Declaration) int { return cmp.Compare(a.GetIndex(), b.GetIndex()) })
		rec, err := c.listedReceipt(ctx, oldest)
		if err != nil {
			return nil, err
		}
		out[slices.Index(page, oldest)] = rec
		under = rec.Leaf
	}

	group, ctx := errgroup.WithContext(ctx)
	group.SetLimit(listAhead)
	for i, d := range page {
		group.Go(func() (err error) {
			if out[i] == nil {
				out[i] = c.provenByTiles(ctx, d, under, tiles)
			}
			if out[i] == nil {
				if out[i], err = c.listedReceipt(ctx, d); err != nil {
					return err
				}
			}

			if got := out[i].Statement.Subject; got.String() != d.GetSubject() || kind != "" && got.Kind != kind {
				return &UnverifiedError{"the list of declarations", fmt.Errorf("entry %d is about %s", out[i].Index, got)}
			}
			return nil
		})
	}
	return out, group.Wait()
}

// listedReceipt fetches a listed record by its index alone. If an ended key has signed it, the result
// is the subject's newest revision that counts, or else that leaf without a body and a checkpoint.
func (c *Client) listedReceipt(ctx context.Context, d *ledgerv1.Declaration) (*Record, error) {
	rec, err := c.Receipt(ctx, d.GetIndex())
	if l := lateLeaf(err); l != nil {
		if rec, err = c.Newest(ctx, l.Statement.Subject.String(), ""); lateLeaf(err) != nil {
			return &Record{Leaf: l}, nil
		}
	}
	return rec, err
}

// provenByTiles verifies the bytes that a page has of a record as those of a receipt are verified,
// under the head of another leaf. That saves a request which would bring them again, with a whole
// checkpoint. It returns nil if anything is missing or wrong, and the record's receipt then decides.
func (c *Client) provenByTiles(ctx context.Context, d *ledgerv1.Declaration, under *Leaf, tiles *tileCache) *Record {
	// A node gives the final head for the entries that it covers, and else its newest. So the
	// entries from that leaf to the end of its head would all get that head.
	if under == nil || under.Checkpoint == nil || d.GetIndex() < under.Index || d.GetIndex() >= under.Head.Size {
		return nil
	}

	path, err := tile.InclusionProof(ctx, tiles, d.GetIndex(), under.Head.Size)
	if err != nil {
		return nil
	}
	l, err := c.keys.provenLeaf(d.GetEnvelope(), d.GetIndex(), path, under.Head, proof.Hash{})
	if err != nil {
		return nil
	}
	l.Checkpoint = under.Checkpoint

	rec, err := record(l, d.GetBody())
	if err != nil {
		return nil
	}
	return rec
}
