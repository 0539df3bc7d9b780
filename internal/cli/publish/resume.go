package publish

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"time"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/ledger/userfile"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/textfile"
)

// resume loads the records that an earlier run signed for this source and did not finish sending.
func (j *job) resume(ctx context.Context, p *publisher) (err error) {
	if j.left, err = readPending(j.pendingFile()); err != nil || j.left == nil {
		return err
	}
	for i, r := range j.left.Records[j.left.Done:] {
		signed, err := declaration.ParseSigned(r.Envelope)
		if err != nil {
			return fmt.Errorf("%s: %w", j.pendingFile(), err)
		}
		if log := p.client.Known().Origin; signed.Statement.Log != log {
			return app.Usage(fmt.Errorf("%s was signed for the log %s, and this is %s", j.pendingFile(), signed.Statement.Log, log),
				"the city's log has moved, or this is another city's node; check the log with cityproof show, then remove "+j.pendingFile())
		}
		if i > 0 { // one key signed them all, and they enter the log in order
			continue
		}
		again, err := p.mustSignAgain(ctx, signed)
		if err != nil {
			return err
		}
		if again {
			j.left.Records = j.left.Records[:j.left.Done]
			break
		}
	}
	if len(j.left.Records) == 0 {
		j.left = nil
		return nil
	}
	changed := j.left.Source != sourceHash(j.data)
	for i, r := range j.left.Records {
		if changed && (i >= len(j.drafts) || j.drafts[i].Nickname() != "" && j.drafts[i].Nickname() != r.Name) {
			return app.Usage(fmt.Errorf("%s has changed since %s was written", j.file, j.pendingFile()),
				"undo the change and run again, or check the log with cityproof show, then remove "+j.pendingFile())
		}
	}
	// There are more records than drafts if notices of amendments were signed too.
	j.rest = j.drafts[min(len(j.left.Records), len(j.drafts)):]
	return nil
}

// checkResend checks that a source that may only be sent again has nothing left to sign.
func (j *job) checkResend() error {
	switch {
	case !j.resend:
	case j.left == nil: // It is an ordinary draft again.
		return errors.Join(errors.New("nothing of this draft is signed"), os.Remove(j.pendingFile()))
	case len(j.rest) > 0:
		return app.Refused(errors.New("only a part of this draft is signed"), "finish it with cityproof publish "+j.file)
	}
	return nil
}

// mustSignAgain reports whether a statement is not in the log and its key may not publish.
func (p *publisher) mustSignAgain(ctx context.Context, signed *declaration.Signed) (bool, error) {
	for _, key := range p.client.Known().Publishers {
		if declaration.KeyIDOf(key) == signed.Envelope.Signatures[0].KeyID {
			return false, nil
		}
	}
	return p.isAbsent(ctx, signed.Statement)
}

// isAbsent reports whether the log lacks a statement.
func (p *publisher) isAbsent(ctx context.Context, s *declaration.Statement) (bool, error) {
	rec, err := p.client.Revision(ctx, s.Subject.String(), "", s.Revision)
	if client.IsMissing(err) {
		return true, nil
	}
	return err == nil && rec.Statement.BodySHA256 != s.BodySHA256, err
}

// skipPublished reports whether the job's file is one of several and has a receipt for an entry of this log. If so, it
// tells the user that the file is skipped. A file that the user has named is skipped only if it has not changed since.
func (j *job) skipPublished(ctx context.Context, a *app.App, c *client.Client, alone bool) (bool, error) {
	file := j.name + ".receipt"
	changed := modified(j.file).After(modified(file))
	if !j.listed && (alone || changed) || isFile(j.pendingFile()) || !isFile(file) {
		return false, nil
	}
	b, err := userfile.ReadText(file, receipt.MaxFile)
	if err != nil {
		return false, err
	}
	r, err := receipt.Parse(textfile.Lines(b))
	if err != nil {
		return false, app.Usage(fmt.Errorf("%s: %w", file, err), "if cityproof show does not find the records of "+j.file+", remove the receipt")
	}
	rec, err := c.Receipt(ctx, r.Proof.Index)
	if client.IsMissing(err) {
		return false, nil
	}
	if err != nil || !bytes.Equal(rec.Envelope, r.Statement) {
		return false, err
	}
	a.Say("Skipped %s: already published (entry %d)", j.file, rec.Index)
	if changed {
		a.Say("  The file is newer than its receipt. To change a record, use cityproof amend.\n  If it holds new declarations, publish it by name.")
	}
	return true, nil
}

// modified returns a file's modification time, or the zero time if it is unknown.
func modified(file string) time.Time {
	info, err := os.Stat(file)
	if err != nil {
		return time.Time{}
	}
	return info.ModTime()
}
