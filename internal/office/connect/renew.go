package connect

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/authority"
	"github.com/cityproof/cityproof/internal/alliance/registry"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/audit"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/prooffile"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/drafting/shorthand"
	"github.com/cityproof/cityproof/internal/ground/durable"
	"github.com/cityproof/cityproof/internal/ground/textfile"
	"github.com/cityproof/cityproof/internal/ground/userfile"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// AwaitWitnesses waits until the witnesses have signed, and puts that into the receipts.
func (s *Session) AwaitWitnesses(ctx context.Context, c Options, ws shorthand.Workspace, wait time.Duration, receipts []string) (seen string, err error) {
	if s.RenewsAlone(c.Root, c.Trust) {
		return s.RenewAlone(ctx, c.Trust, cmp.Or(c.Node, ws.Node), wait, receipts, true)
	}
	v, err := s.NewestRoot(ctx, c.Root)
	if err != nil {
		return "", err
	}
	return s.renew(ctx, v, nil, []string{cmp.Or(c.Node, ws.Node, v.Witnesses[0].URL)}, wait, receipts)
}

// Renew rewrites receipts with a final head from the first of places that has one. It waits up to wait for such a
// head, and returns a sentence that names the witnesses.
func (s *Session) Renew(ctx context.Context, v *root.Root, places []string, wait time.Duration, files []string) (seen string, err error) {
	return s.renew(ctx, v, s.RememberedRegistry(v), places, wait, files)
}

// RememberedRegistry returns the registry that the user's commands have replayed last, or nil.
func (s *Session) RememberedRegistry(v *root.Root) *registry.State {
	if s.Nodes.Cache == "" {
		return nil
	}
	return audit.RememberedRegistry(v, s.Nodes.Cache, s.Heads())
}

// renew is Renew with the registry of NewRenewer. A new entry needs none, because its head is newer.
func (s *Session) renew(ctx context.Context, v *root.Root, known *registry.State, places []string, wait time.Duration, files []string) (seen string, err error) {
	asked := time.Now()
	renewer := s.NewRenewer(v, known)
	return s.renewAll(ctx, wait, files, func(old *receipt.Receipt, dates *receipt.Dates) (file []byte, seen string, err error) {
		file, seen, err = renewer.atAny(ctx, places, old, dates)
		if mayBecomeFinal(err) && time.Since(asked) > rootInterval {
			if later, _ := s.LaterRoots(ctx, v, places); len(later) > 0 { // If nobody answers, v stays.
				v = later[len(later)-1]
				renewer = s.NewRenewer(v, known)
			}
			asked = time.Now()
		}
		if client.IsNotFound(err) && v.IsPilot() {
			err = fmt.Errorf("%w; ask its operator whether the pilot is sealed, to become an alliance", err)
		}
		return file, seen, err
	})
}

// pollInterval is how often renewAll asks again.
const pollInterval = 250 * time.Millisecond

// rootInterval is how often a renewal that waits asks whether the witnesses have changed meanwhile.
const rootInterval = 5 * time.Second

// renewal returns the new file of a receipt, and a sentence that names the witnesses. It may add to the dates.
type renewal func(*receipt.Receipt, *receipt.Dates) (file []byte, seen string, err error)

// renewAll rewrites each file with what renew returns. It asks again, for up to wait, while no head proves
// it. It stops at the first that fails, and those before it are renewed then.
func (s *Session) renewAll(ctx context.Context, wait time.Duration, files []string, renew renewal) (seen string, err error) {
	s.Used("final")
	until := s.Now().Add(wait)
	report, end := s.Progress("waiting for the witnesses")
	defer end()

	var batch receiptBatch
	for i, file := range files {
		if len(batch.paths) == receiptsAtOnce || batch.has(file) {
			if err := batch.write(); err != nil {
				return "", err
			}
			report(uint64(i), uint64(len(files)))
		}

		var renewed []byte
		if renewed, seen, err = s.renewFile(ctx, until, file, renew); err != nil {
			return "", cmp.Or(batch.write(), err)
		}
		batch.add(file, renewed)
	}
	if err := batch.write(); err != nil {
		return "", err
	}
	report(uint64(len(files)), uint64(len(files)))
	return seen, nil
}

// renewFile returns what is to replace a receipt, once it has saved what must be kept of the old one.
func (s *Session) renewFile(ctx context.Context, until time.Time, file string, renew renewal) (renewed []byte, seen string, err error) {
	b, err := ReadSigned(file, receipt.MaxFile, textfile.Lines)
	if err != nil {
		return nil, "", err
	}
	old, err := receipt.Read(b)
	if err != nil {
		return nil, "", err
	}
	dates := ReadDates(file)
	dates.Keep(old)

	for err = ctx.Err(); ctx.Err() == nil; time.Sleep(pollInterval) {
		if renewed, seen, err = renew(old, dates); !mayBecomeFinal(err) || !s.Now().Before(until) {
			break
		}
	}
	if renewed == nil || err != nil {
		return nil, "", explainRenewal(file, cmp.Or(err, ctx.Err()))
	}
	return renewed, seen, keepEarlier(file, old, dates)
}

func explainRenewal(file string, err error) error {
	if errors.Is(err, errLost) {
		return office.Outage.Of(fmt.Errorf("%s: %w", file, err), "keep the receipt, which shows what the city signed, by the root.json or trust.json of its time. "+
			"If its officer has sent the record again (cityproof resend), the record's page has a new one")
	}
	if errors.Is(err, proof.ErrMismatch) {
		return office.Outage.Of(fmt.Errorf("%s: the log that this node shows has another entry in its place: %w", file, err),
			"keep the receipt. If the city lost its disk before this was final, publish the record again; otherwise run cityproof audit")
	}
	if missing, ok := errors.AsType[*client.NotFoundError](err); ok && strings.HasPrefix(missing.Path, "final") {
		return office.Outage.Of(fmt.Errorf("%s: too few witnesses have signed its entry so far: %w", file, err),
			"the receipt is unchanged, and nothing need be published again. Ask the node's operator which witnesses are silent; in an alliance, "+
				"cityproof alliance status names them. Once they are back: cityproof receipt renew "+file)
	}
	return office.Outage.Of(fmt.Errorf("%s: %w", file, err), "the receipt is unchanged; try again later: cityproof receipt renew "+file)
}

// receiptsAtOnce is how many files a receiptBatch has open.
const receiptsAtOnce = 100

// receiptBatch holds renewed receipts that are not yet written.
type receiptBatch struct {
	paths    []string
	files    []fs.FileInfo // that the paths named
	contents [][]byte
}

// has reports whether the batch has a file, under any name.
func (b *receiptBatch) has(path string) bool {
	info, err := os.Lstat(path)
	return err == nil && slices.ContainsFunc(b.files, func(other fs.FileInfo) bool { return os.SameFile(info, other) })
}

func (b *receiptBatch) add(path string, content []byte) {
	if info, err := os.Lstat(path); err == nil {
		b.files = append(b.files, info)
	}
	b.paths = append(b.paths, path)
	b.contents = append(b.contents, content)
}

// write replaces the files, and empties the batch.
func (b *receiptBatch) write() error {
	_, err := durable.ReplaceAll(b.paths, 0o644, func(i int, w io.Writer) error {
		_, err := w.Write(b.contents[i])
		return err
	})
	*b = receiptBatch{}
	return err
}

// ReadSigned reads a file of signed bytes that may have been mailed, and returns what its strict
// parser takes. normalise is textfile.Lines or textfile.Trim. A file that is too large is refused
// like any other that is damaged.
func ReadSigned(file string, limit int64, normalise func([]byte) []byte) ([]byte, error) {
	b, err := userfile.ReadText(file, limit)
	if errors.As(err, new(*userfile.TooLargeError)) {
		return nil, office.Refusal.Of(err, TooLargeHint)
	}
	if err != nil {
		return nil, err
	}
	return normalise(b), nil
}

// ReadDates returns the dates that lie beside a receipt. Most have none.
func ReadDates(file string) *receipt.Dates {
	b, _ := userfile.ReadText(file+prooffile.DatesSuffix, prooffile.MaxDates)
	return prooffile.ParseDates(b)
}

// ReplaceReceipt writes a renewed receipt, after what must be kept of the old one.
func ReplaceReceipt(file string, old *receipt.Receipt, renewed []byte, dates *receipt.Dates) error {
	if err := keepEarlier(file, old, dates); err != nil {
		return err
	}
	return durable.WriteFile(file, renewed, 0o644)
}

// keepEarlier writes the file of dates if a receipt was final, so that its time is never lost. A lone log
// has no date proofs, so its first witnessed receipt is kept whole.
func keepEarlier(file string, old *receipt.Receipt, dates *receipt.Dates) error {
	if old.Authority != nil {
		b, _ := json.Marshal(dates) // It has only texts.
		return durable.WriteFile(file+prooffile.DatesSuffix, append(b, '\n'), 0o644)
	}
	if _, err := os.Lstat(file + ".old"); err != nil && isCosigned(old.Proof.Checkpoint) {
		b, _ := old.Format() // It has been parsed.
		return durable.WriteFile(file+".old", b, 0o644)
	}
	return nil
}

// isCosigned reports whether a head bears a signature under another name than its log's.
func isCosigned(note []byte) bool {
	n, err := checkpoint.ParseNote(note)
	return err == nil && slices.ContainsFunc(n.Sigs, func(s checkpoint.Signature) bool { return !strings.HasPrefix(n.Text, s.Name+"\n") })
}

// mayBecomeFinal reports whether a renewal that failed with err may succeed later. Just after a change of witnesses or keys, a node
// still shows a head from before it.
func mayBecomeFinal(err error) bool {
	var undecided *receipt.CouldNotTellError
	return client.IsNotFound(err) || errors.Is(err, authority.ErrCouldNotTell) || errors.As(err, &undecided)
}

// witnessesOf returns the sentence of a verdict that names the witnesses.
func witnessesOf(v *receipt.Verdict) (seen string) {
	for _, c := range v.Claims {
		if c.Name == receipt.ClaimWitness {
			seen = c.Text
		}
	}
	return seen
}
