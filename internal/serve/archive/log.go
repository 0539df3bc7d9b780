package archive

import (
	"bytes"
	"context"
	"crypto/sha256"
	"fmt"
	"strings"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/alliance/entry"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/audit"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/publication"
	"github.com/cityproof/cityproof/internal/serve/web"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// Source serves a log. File and Attachment must check the hash of what they return, as a client.LogReader does.
type Source = index.Source

// Log is a log at a head whose signatures the caller has verified.
type Log struct {
	City   string // empty for the registry
	Final  client.Final
	Source Source
	// InDoubt says that the log is proven to have forked, so its receipts are not expected to verify.
	InDoubt bool
}

// logCopy is the state of AddLog.
type logCopy struct {
	*Writer
	Log
	head    checkpoint.Checkpoint
	dir     string
	erased  map[[sha256.Size]byte]bool
	missing int // bodies and attachments

	handovers *audit.Handovers // nil unless the witnesses have changed
}

// AddLog copies a log and writes its receipts. After an error it may be called again with another source.
func (w *Writer) AddLog(ctx context.Context, l Log) (err error) {
	c := &logCopy{Writer: w, Log: l, dir: "log"}
	if c.head, err = checkpoint.Unverified(l.Final.Checkpoint); err != nil {
		return err
	}
	if w.root != nil {
		c.dir = strings.TrimPrefix(client.MirrorURL("", c.head.Origin), "/")
		if err := w.writeFormatted(client.FinalPath(c.head.Origin), &l.Final); err != nil {
			return err
		}
	}
	if err := w.index.Read(ctx, "", func(v *index.View) error { return c.askIndex(ctx, v) }); err != nil {
		return err
	}
	if err := c.copyEntries(ctx); err != nil {
		return fmt.Errorf("copying %s: %w", c.head.Origin, err)
	}
	if c.missing > 0 {
		w.gap("bodies or attachments of %s are missing: %d", c.head.Origin, c.missing)
	}
	if err := c.write("checkpoint", l.Final.Checkpoint); err != nil || l.City == "" {
		return err
	}
	w.Logs++
	w.dirs[l.City] = c.dir
	return c.writeReceipts(ctx)
}

func (c *logCopy) write(name string, data []byte) error { return c.WriteFile(c.dir+"/"+name, data) }

// askIndex finds the erased bodies, and checks that the head covers all that the pages will show.
func (c *logCopy) askIndex(ctx context.Context, v *index.View) error {
	cities, err := v.Cities(ctx)
	if err != nil {
		return err
	}
	for _, city := range cities {
		if city.ID == c.City && city.Size > c.head.Size {
			c.gap("%s had %d entries earlier, and the nodes now show %d", c.City, city.Size, c.head.Size)
		}
	}
	if c.erased, err = v.ErasedBodies(ctx, c.City); err != nil {
		return err
	}
	later, err := v.LaterErasures(ctx, c.City)
	if err != nil || len(later) == 0 {
		return err
	}
	return c.write(client.LaterPath, client.FormatLater(later))
}

// copyEntries writes the entries with their files, and computes the tiles from them.
func (c *logCopy) copyEntries(ctx context.Context) error {
	var edge tile.Edge
	var tiles []tile.Full
	var bundle []byte
	for e, err := range tile.NewTree(c.Source, c.head.Size, c.head.Root).Entries(ctx, 0) {
		if err != nil {
			return err
		}
		if err := c.copyFiles(ctx, e.Bytes); err != nil {
			return err
		}
		tiles = append(tiles, edge.Append(e.Leaf)...)
		if bundle, err = tile.AppendEntry(bundle, e.Bytes); err != nil {
			return err
		}
		if edge.Size()%tile.FullWidth == 0 || edge.Size() == c.head.Size {
			id, _ := tile.At(0, e.Index/tile.FullWidth, c.head.Size)
			id.Entries = true
			if err := c.write(id.Path(), bundle); err != nil {
				return err
			}
			bundle = nil
		}
	}
	for level, n := 0, c.head.Size; n > 0; level, n = level+1, n/tile.FullWidth {
		if id, ok := tile.At(level, n/tile.FullWidth, c.head.Size); ok {
			tiles = append(tiles, tile.Full{ID: id, Hashes: edge.Partial(level)})
		}
	}
	for _, t := range tiles {
		if err := c.write(t.ID.Path(), tile.AppendTile(nil, t.Hashes)); err != nil {
			return err
		}
	}
	return nil
}

// copyFiles writes what an entry commits to by hash.
func (c *logCopy) copyFiles(ctx context.Context, raw []byte) error {
	e, void := entry.Parse(raw)
	if void != nil {
		return ctx.Err() // It commits to nothing, and an audit reports it.
	}
	for _, f := range e.Files {
		if c.erased[f.Sum] {
			continue
		}
		body, err := c.Source.File(ctx, f.Sum)
		if err != nil || looksLikeMarkup(body) || e.Signed != nil && !bytes.HasPrefix(body, []byte("{")) {
			c.missing++
			continue
		}
		if err := c.write(fmt.Sprintf("bodies/%x", f.Sum), body); err != nil {
			return err
		}
		if e.Signed != nil {
			if err := c.copyAttachments(ctx, e.Signed.Statement, body); err != nil {
				return err
			}
		}
	}
	return ctx.Err()
}

// looksLikeMarkup reports whether a browser might take a file without a type for a page. Browsers differ in the tags
// that they look for, so any will do.
func looksLikeMarkup(b []byte) bool {
	return bytes.HasPrefix(bytes.TrimLeftFunc(b, func(r rune) bool { return r <= ' ' || r > '~' }), []byte("<"))
}

func (c *logCopy) copyAttachments(ctx context.Context, s *declaration.Statement, raw []byte) error {
	body, _, invalid := s.ReadBody(raw)
	if invalid != nil {
		return ctx.Err()
	}
	for _, at := range publication.Attachments(body) {
		sum := at.Attachment.GetSha256()
		name := fmt.Sprintf("attachments/%x%s", sum, web.AttachmentSuffix)
		if len(sum) != sha256.Size || c.Has(c.dir+"/"+name) {
			continue
		}
		data, err := c.Source.Attachment(ctx, [sha256.Size]byte(sum))
		if err != nil {
			c.missing++
		} else if err := c.write(name, data); err != nil {
			return err
		}
	}
	return c.joinParts(ctx, body)
}

// joinParts writes each file that is stored in parts under the hash of the whole, because a file
// server can't join them.
func (c *logCopy) joinParts(ctx context.Context, body *declarationv1.Body) error {
	get := declaration.Getter(func(sum [sha256.Size]byte) ([]byte, error) { return c.Source.Attachment(ctx, sum) })
	for _, a := range declaration.Attachments(declaration.Joined(body)) {
		parts := declaration.Parts(body, a.GetSha256())
		name := fmt.Sprintf("attachments/%x%s", a.GetSha256(), web.AttachmentSuffix)
		if parts == nil || c.Has(c.dir+"/"+name) {
			continue
		}
		var whole bytes.Buffer
		if get.Join(&whole, parts) != nil {
			c.missing++
		} else if err := c.write(name, whole.Bytes()); err != nil {
			return err
		}
	}
	return nil
}
