package publish

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/textfile"
)

// maxRaces limits how often a batch is renumbered and signed again because another publisher took its numbers.
const maxRaces = 8

// send publishes one source and writes its receipts. It calls progress with the number of records done. Each chunk
// is saved in NAME.pending before it is sent, so a later run can resume. The records that it
// returns have only their index, because all else is in the receipts.
func send(ctx context.Context, a *app.App, p *publisher, j *job, progress func(int)) ([]client.Placed, error) {
	if err := upload(ctx, p, j); err != nil {
		return nil, err
	}
	signed := j.left
	if signed == nil {
		signed = &pending{Version: pendingVersion, Node: p.client.String(), Source: sourceHash(j.data)}
		j.left = signed
	}
	var all []client.Placed
	next := chunks(j.rest, maxChunk)
	for race := 0; ; {
		if signed.Done == len(signed.Records) {
			if len(next) == 0 {
				return all, os.Remove(j.pendingFile())
			}
			if err := sign(ctx, a, p, j, signed, next[0]); err != nil {
				return all, err
			}
		}
		placed, err := sendSigned(ctx, a, p, j, signed)
		for _, pl := range placed {
			all = append(all, client.Placed{Record: &client.Record{Leaf: &client.Leaf{Index: pl.Index}}})
		}
		progress(len(all))
		switch {
		case err == nil && len(next) > 0 && signed.Done == len(signed.Records):
			if signed.of == nil { // left over from an earlier run
				continue
			}
			next, race, signed.of = next[1:], 0, nil
		case err != nil:
			if race++; race > maxRaces || !lostNumber(signed, err) {
				return all, savePending(j, signed, err)
			}
			signed.Records = signed.Records[:signed.Done]
		}
	}
}

// lostNumber reports whether another publisher took the number of a new record. Signing again solves that. A
// conflict over an existing record needs the officer's attention.
func lostNumber(signed *pending, err error) bool {
	var stale *client.StaleError
	return errors.As(err, &stale) && stale.Submission < len(signed.of) && signed.of[stale.Submission].Operation == declaration.Publish
}

// savePending updates NAME.pending after err. It drops the records that the node refused and keeps those that may
// have reached the log.
func savePending(j *job, signed *pending, err error) error {
	var stale *client.StaleError
	var rules *client.RuleError
	var refused *client.NodeError
	// A record from an earlier run may be in the log although its key has since been retired.
	forbidden := errors.As(err, &refused) && refused.Refusal == client.Forbidden && signed.of != nil
	if forbidden || errors.As(err, &stale) || errors.As(err, &rules) {
		signed.Records = signed.Records[:signed.Done]
	}
	signed.Held = signed.Held || errors.Is(err, client.ErrWaiting)
	if len(signed.Records) == 0 {
		return errors.Join(err, os.Remove(j.pendingFile()))
	}
	return errors.Join(err, signed.write(j.pendingFile()))
}

// sign numbers and signs drafts and adds them to the pending file.
func sign(ctx context.Context, a *app.App, p *publisher, j *job, signed *pending, drafts []*draft.Draft) error {
	info := p.client.Known()
	// Number the drafts again, because another publisher may have taken the numbers
	// that were shown.
	if err := draft.Number(drafts, &numbers{ctx: ctx, client: p.client}); err != nil {
		return err
	}
	for _, d := range drafts {
		place := draft.Place{Log: info.Origin, City: info.City, Revision: 1}
		if d.Operation != declaration.Publish {
			newest, err := p.client.Link(ctx, d.Subject.String(), 0)
			if err != nil {
				return err
			}
			if newest.Hash != cmp.Or(d.Base, newest.Hash) {
				return app.Refused(fmt.Errorf("%s was changed meanwhile, so this change was not signed", d.Subject), "look at it again, and then publish again")
			}
			place.Revision, place.Previous = newest.Statement.Revision+1, newest.Hash
		}
		var nonce [16]byte
		if _, err := io.ReadFull(a.Rand, nonce[:]); err != nil {
			return fmt.Errorf("making a nonce: %w", err)
		}
		public, err := withhold(a, j.files.dir, d, place.Revision)
		if err != nil {
			return err
		}
		sub, err := draft.Seal(public, place, nonce, a.Now(), p.signer())
		if err != nil {
			return err
		}
		signed.Records = append(signed.Records, pendingItem{Name: recordName(d), Envelope: sub.Envelope, Body: sub.Body})
	}
	signed.of = drafts
	return signed.write(j.pendingFile())
}

// recordName returns a draft's nickname or, if it has none, a name like dep-1.
func recordName(d *draft.Draft) string {
	if n := d.Nickname(); n != "" {
		return n
	}
	return fmt.Sprintf("%s-%d", d.Subject.Kind.Prefix(), d.Subject.Number)
}

// sendSigned sends the signed records that have no receipt yet, and writes their receipts.
func sendSigned(ctx context.Context, a *app.App, p *publisher, j *job, signed *pending) ([]client.Placed, error) {
	out, err := p.client.Publish(ctx, signed.submissions(signed.Done, len(signed.Records)))
	if out == nil {
		return nil, err
	}
	if !p.copying {
		printWarnings(a, signed, out.Warnings)
	}
	if werr := writeReceipts(j, signed, out.Placed); werr != nil {
		return out.Placed, errors.Join(err, werr)
	}
	// What has a receipt is never sent again. If it stayed, each chunk of a long file would write
	// all earlier ones into NAME.pending once more.
	for range out.Placed {
		signed.Records[signed.Done] = pendingItem{Name: signed.Records[signed.Done].Name}
		signed.Done++
	}
	return out.Placed, err
}

// writeReceipts writes NAME.receipt for a file's first record. The others' go
// beside it as NAME.RECORD.receipt, or, where there are many, into NAME.receipts/.
func writeReceipts(j *job, signed *pending, placed []client.Placed) error {
	for i, pl := range placed {
		b, err := receipt.New(pl.Envelope, pl.Raw, pl.Index, pl.Path, pl.Checkpoint).Format()
		if err != nil {
			return fmt.Errorf("writing receipt: %w", err)
		}
		path := j.receiptFile(signed.Done+i, signed.Records[signed.Done+i].Name, pl.Statement.Subject)
		if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil { //nolint:gosec // receipts are made to be handed on
			return fmt.Errorf("writing receipt: %w", err)
		}
		if err := app.WriteFile(path, b); err != nil {
			return fmt.Errorf("writing receipt: %w", err)
		}
		j.receipts = append(j.receipts, path)
	}
	return nil
}

// fewRecords is the most receipts that are saved beside their file rather than in a folder.
const fewRecords = 20

func (j *job) receiptFile(n int, record string, s declaration.Subject) string {
	switch {
	case n == 0:
		return j.name + ".receipt"
	case len(j.drafts) > fewRecords:
		return filepath.Join(j.name+".receipts", fmt.Sprintf("%s-%d.receipt", s.Kind.Prefix(), s.Number))
	}
	return j.name + "." + record + ".receipt"
}

// secretLine finds key files, withheld values, and drafts that hold such values. The name of a file is not enough, because
// whoever can write to the folder can rename a file or link to it.
var secretLine = regexp.MustCompile(`(?m)^(cityproof-key |cityproof-withheld/|-----BEGIN AGE )|(^|[{,])[\s"'-]*withheld["']?\s*:`)

// holdsSecret reports whether a file has a secretLine, in any form in which such a file is read.
func holdsSecret(file []byte) bool {
	text := textfile.Trim(file)
	return utf8.Valid(text) && secretLine.Match(text)
}

// upload sends the files that the drafts name and the node doesn't have.
func upload(ctx context.Context, p *publisher, j *job) error {
	for _, d := range j.rest {
		for _, f := range d.Files {
			data, err := j.files.content(f)
			if err != nil {
				return fmt.Errorf("reading attachment: %w", err)
			}
			if slices.Contains([]string{".secret", ".key", ".pending"}, strings.ToLower(path.Ext(f.Name))) || holdsSecret(data) {
				return app.Refused(fmt.Errorf("%s would be published as an attachment, and holds a key or a withheld value", term.Line(f.Name)),
					"nothing was signed; find out who wrote "+j.file)
			}
			if len(data) != int(f.Size) || sha256.Sum256(data) != f.SHA256 {
				return fmt.Errorf("uploading attachment %s: the file has changed since it was hashed", term.Line(f.Name))
			}
			for _, piece := range draft.Pieces(data) {
				size := uint32(len(piece)) //nolint:gosec // at most declaration.MaxAttachment
				if _, err := p.client.UploadAttachment(ctx, bytes.NewReader(piece), size, sha256.Sum256(piece), p.signer()); err != nil {
					return err
				}
			}
		}
	}
	return nil
}
