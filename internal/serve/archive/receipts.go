package archive

import (
	"context"
	"errors"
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
	dates := &audit.Dater{Log: log, Head: c.head}
	// All receipts share the head and the authority, so one true receipt shows that those are good.
	trusted, doubt := c.root == nil, error(nil)
	for e, err := range tile.NewTree(log, c.head.Size, c.head.Root).Entries(ctx, 0) {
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
		if !trusted {
			_, doubt = receipt.VerifyIn(r, c.root)
			trusted = doubt == nil
		}
		if err := c.WriteFile(fmt.Sprintf("api/v1/receipts/%s/%d.receipt", c.City, e.Index), file); err != nil {
			return err
		}
		c.Receipts++
		if err := c.writeDate(ctx, dates, e.Index); err != nil {
			return err
		}
	}
	if doubt != nil && !c.InDoubt {
		c.gap("no receipt of %s verifies: %w", c.City, doubt)
	}
	return nil
}

// writeDate writes the date proof of an entry, if there is one.
func (c *logCopy) writeDate(ctx context.Context, dates *audit.Dater, index uint64) error {
	file, err := dates.Prove(ctx, index)
	if errors.Is(err, audit.ErrNoAnchor) {
		return nil
	}
	if err != nil {
		return err
	}
	return c.WriteFile(fmt.Sprintf("api/v1/receipts/%s/%d.tlog-proof", c.City, index), file)
}
