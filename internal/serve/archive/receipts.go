package archive

import (
	"context"
	"encoding/json"
	"fmt"
	"io/fs"

	"github.com/cityproof/cityproof/internal/audit"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// writeReceipts writes a receipt for each statement. It reads only the archive, which also checks the copy.
func (c *logCopy) writeReceipts(ctx context.Context) error {
	files, err := fs.Sub(c.folder.FS(), c.dir)
	if err != nil {
		return err
	}
	log := client.NewLogReader(client.NewDir(files, c.dir))
	tree := tile.NewTree(log, c.head.Size, c.head.Root)
	if c.roster != nil && c.root.Terms.WitnessesSince > 1 {
		c.handovers = audit.NewHandovers(log, c.Final.Checkpoint, c.roster.Member(c.City), c.roster.Roots())
	}
	var undated []uint64
	// All receipts share the head and the authority, so one true receipt shows that those are good.
	trusted, doubt := c.root == nil, error(nil)
	for e, err := range tree.Entries(ctx, 0) {
		if err == nil {
			undated, err = c.writeDates(ctx, tree, undated, e)
		}
		if err != nil {
			return err
		}
		s, err := declaration.ParseSigned(e.Bytes)
		if err != nil {
			continue
		}
		body, err := log.File(ctx, s.Statement.BodySHA256)
		if err != nil && !client.IsNotFound(err) {
			return err
		}
		path, err := tile.InclusionProof(ctx, log, e.Index, c.head.Size)
		if err != nil {
			return err
		}
		r := receipt.New(e.Bytes, body, e.Index, path, c.Final.Checkpoint)
		r.Authority = c.Final.Authority
		file, err := r.Format()
		if err != nil { // A city's operator can log any bytes as a body.
			c.gap("entry %d of %s has no receipt: %w", e.Index, c.City, err)
			continue
		}
		if !trusted && !c.erased[s.Statement.BodySHA256] {
			_, doubt = receipt.VerifyIn(r, c.root)
			trusted = doubt == nil
		}
		if err := c.WriteFile(fmt.Sprintf("api/v1/receipts/%s/%d.receipt", c.City, e.Index), file); err != nil {
			return err
		}
		c.Receipts++
		undated = append(undated, e.Index)
	}
	if doubt != nil && !c.InDoubt {
		c.gap("no receipt of %s verifies: %w", c.City, doubt)
	}
	return nil
}

// writeDates writes the date proofs of the waiting entries that e covers, and returns the others. A search for each
// entry would let a hostile log make the work quadratic.
func (c *logCopy) writeDates(ctx context.Context, tree *tile.Tree, waiting []uint64, e tile.Entry) ([]uint64, error) {
	for size := audit.Covers(e); len(waiting) > 0 && waiting[0] < size; waiting = waiting[1:] {
		file, err := audit.DateProof(ctx, tree, waiting[0], e)
		if err == nil {
			err = c.WriteFile(fmt.Sprintf("api/v1/receipts/%s/%d.tlog-proof", c.City, waiting[0]), file)
		}
		var dates receipt.Dates
		if err == nil && c.handovers != nil {
			err = c.handovers.Confirm(ctx, e, &dates)
		}
		if err == nil && dates.Proofs != nil {
			file, _ = json.Marshal(dates) // It has only texts.
			err = c.WriteFile(fmt.Sprintf("api/v1/receipts/%s/%d.dates", c.City, waiting[0]), file)
		}
		if err != nil {
			return nil, err
		}
	}
	return waiting, nil
}
