package client

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"golang.org/x/sync/errgroup"

	ledgerv1 "github.com/cityproof/cityproof/api/cityproof/ledger/v1"
	"github.com/cityproof/cityproof/internal/register/canonical"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

const (
	// maxListed bounds the subjects that List goes through.
	maxListed   = 1_000_000
	maxNickname = 64
	// listPage is the page size, and listAhead limits the concurrent requests for receipts. Each answer has at most
	// maxAnswer bytes.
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
	req := &ledgerv1.ListDeclarationsRequest{PageSize: listPage, Kind: kind.Prefix(), IncludeWithdrawn: true, OnlyWithdrawn: true}
	return c.list(ctx, req, kind, nil, func(rec *Record) error {
		if rec.Statement.Operation != declaration.Withdraw { // An older node lists them all.
			return nil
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
		page, err := c.listed(ctx, wanted, kind)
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

// listed fetches and verifies a page's records concurrently. It uses only their indexes from the page.
func (c *Client) listed(ctx context.Context, page []*ledgerv1.Declaration, kind declaration.Kind) ([]*Record, error) {
	if len(page) > listPage {
		return nil, &UnverifiedError{"the list of declarations", fmt.Errorf("a page of it has %d, asked for %d", len(page), listPage)}
	}
	out := make([]*Record, len(page))
	group, ctx := errgroup.WithContext(ctx)
	group.SetLimit(listAhead)
	for i, d := range page {
		group.Go(func() error {
			rec, err := c.Receipt(ctx, d.GetIndex())
			if l := lateLeaf(err); l != nil {
				if rec, err = c.Newest(ctx, l.Statement.Subject.String(), ""); lateLeaf(err) != nil {
					rec, err = &Record{Leaf: l}, nil
				}
			}
			if err != nil {
				return err
			}
			if got := rec.Statement.Subject; got.String() != d.GetSubject() || kind != "" && got.Kind != kind {
				return &UnverifiedError{"the list of declarations", fmt.Errorf("entry %d is about %s", rec.Index, got)}
			}
			out[i] = rec
			return nil
		})
	}
	return out, group.Wait()
}
