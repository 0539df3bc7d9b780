package office

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/ground/textfile"
	"github.com/cityproof/cityproof/internal/ground/userfile"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
)

// This file decides whether a file that has a receipt is published again.

// Skipped says why a source is not published again.
type Skipped struct {
	// Entry is the index of its first record in the log.
	Entry uint64
	// Likeness is Same, Untold or Edited.
	Likeness Likeness
}

// findPublished returns nil unless a source is one of several, has a receipt for an entry of this
// log, and holds the records that were published with that receipt.
//
// An untouched file can differ from its records too, because the workspace supplies defaults. So a
// file that differs is published again only if that can't repeat a record or undo a later change,
// or if the user has both written it since and named it.
func (o *Office) findPublished(ctx context.Context, s *Source, alone bool) (*Skipped, error) {
	if err := o.checkNotErased(ctx, s); err != nil {
		return nil, err
	}
	// A long file of new records is compared even if it is named alone, because its last run may
	// have been killed just as it finished.
	isChange := func(d *draft.Draft) bool { return d.Operation != declaration.Publish }
	insists := !s.listed && alone
	if insists && (len(s.Drafts) <= o.chunkSize() || slices.ContainsFunc(s.Drafts, isChange)) ||
		exists(s.PendingFile()) || !exists(s.ReceiptFile()) {
		return nil, nil
	}
	first, err := o.firstPublished(ctx, s)
	if first == nil {
		return nil, err
	}
	all, err := o.compareAll(ctx, s, first)
	if err != nil {
		return nil, err
	}
	worst := slices.Max(append(all, Same))
	switch {
	case insists && worst != Same:
		return nil, nil
	case worst <= Untold:
		return &Skipped{first.Index, worst}, nil
	case !s.listed && modified(s.File).After(modified(s.ReceiptFile())):
		return nil, nil
	case worst == Edited:
		return &Skipped{first.Index, worst}, nil
	case slices.Min(all) == unpublished:
		return nil, nil
	}
	return nil, misuse(fmt.Errorf("%s has a receipt (entry %d), but says something that was not published with it", s.File, first.Index),
		"nothing was sent; put what is new into a file of its own. If all of it is new, publish this file alone, and if none is, leave it out")
}

// firstPublished returns the entry that a source's receipt is about, or nil if this log lacks it.
func (o *Office) firstPublished(ctx context.Context, s *Source) (*client.Record, error) {
	r, err := readReceipt(s, s.ReceiptFile())
	if err != nil {
		return nil, err
	}
	rec, err := o.Node.Receipt(ctx, r.Proof.Index)
	if client.IsMissing(err) {
		return nil, nil
	}
	if err != nil || !bytes.Equal(rec.Envelope, r.Statement) {
		return nil, err
	}
	return rec, nil
}

func readReceipt(s *Source, file string) (*receipt.Receipt, error) {
	b, err := userfile.ReadText(file, receipt.MaxFile)
	if err != nil {
		return nil, err
	}
	r, err := receipt.Read(textfile.Lines(b))
	if err != nil {
		return nil, misuse(fmt.Errorf("%s: %w", file, err), "if cityproof show does not find the records of "+s.File+", remove the receipt")
	}
	return r, nil
}

// compareAll compares each of a source's drafts with the entry that was published in its place.
func (o *Office) compareAll(ctx context.Context, s *Source, first *client.Record) ([]Likeness, error) {
	indexes, entries := laterIndexes(s, first.Index), s.readEntries(first.Index)
	var all []Likeness
	for i, d := range s.Drafts {
		rec, err := first, error(nil)
		switch {
		case i == 0:
		case i < len(entries) && entries[i] != nil:
			rec, err = o.entryAt(ctx, *entries[i])
		case len(indexes) >= len(s.Drafts)-1:
			rec, err = o.Node.Receipt(ctx, indexes[i-1])
		default: // Some receipts are gone, or the file has grown. A batch's entries follow each other.
			rec, err = o.entryAt(ctx, first.Index+uint64(i))
		}
		like := unpublished
		if err == nil && rec != nil {
			like, err = o.compareEntry(ctx, d, rec, s.Folder)
		}
		if err != nil {
			return nil, err
		}
		all = append(all, like)
	}
	return all, nil
}

// entryAt returns the declaration at an index, or nil if none can be verified there. The entry may
// be of another kind, such as an anchor.
func (o *Office) entryAt(ctx context.Context, index uint64) (*client.Record, error) {
	rec, err := o.Node.Receipt(ctx, index)
	if client.IsMissing(err) || errors.As(err, new(*client.UnverifiedError)) && !errors.Is(err, declaration.ErrUnknownKey) {
		return nil, nil
	}
	return rec, err
}

// laterIndexes returns, in order, the entries after first for which a source has receipts. See
// Part.receiptOf for their names. A receipt that can't be read counts as gone.
func laterIndexes(s *Source, first uint64) []uint64 {
	if len(s.Drafts) < 2 {
		return nil
	}
	var indexes []uint64
	for dir, prefix := range map[string]string{filepath.Dir(s.Name): filepath.Base(s.Name) + ".", s.Name + ".receipts": ""} {
		files, _ := os.ReadDir(dir) // Most sources have no folder of receipts.
		for _, f := range files {
			if !strings.HasPrefix(f.Name(), prefix) || filepath.Ext(f.Name()) != ".receipt" {
				continue
			}
			if r, err := readReceipt(s, filepath.Join(dir, f.Name())); err == nil && r.Proof.Index > first {
				indexes = append(indexes, r.Proof.Index)
			}
		}
	}
	slices.Sort(indexes)
	return slices.Compact(indexes)
}
