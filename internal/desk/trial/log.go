package trial

import (
	"cmp"
	"context"
	"crypto/ed25519"
	"crypto/sha256"
	"io/fs"
	"maps"
	"runtime"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/withholding"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/proof"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// origin can be no real log's (RFC 6761, section 6.4).
const origin = "trial.invalid/log"

// memoryLog implements index.Source.
type memoryLog struct {
	entries [][]byte
	hashes  [tile.Levels][]proof.Hash
	files   map[[sha256.Size]byte][]byte
}

// sign returns the log of a trial's records, without the values that they withhold.
func sign(records *office.Trial, city string, now time.Time) (index.Log, error) {
	public, officer, _ := ed25519.GenerateKey(nil) // The system's randomness does not fail.
	_, logKey, _ := ed25519.GenerateKey(nil)
	l := &memoryLog{files: maps.Clone(records.Files)}
	all := make([]draft.Submission, len(records.Drafts))
	var group errgroup.Group
	group.SetLimit(2 * runtime.GOMAXPROCS(0))
	for i, d := range records.Drafts {
		group.Go(func() (err error) {
			shown := *d
			shown.Body = withholding.Preview(d.Body)
			all[i], err = draft.Seal(&shown, draft.Place{Log: origin, City: city, Revision: 1}, [16]byte{}, now, officer)
			return err
		})
	}
	if err := group.Wait(); err != nil {
		return index.Log{}, err
	}
	var edge tile.Edge
	for _, sealed := range all {
		leaf := proof.LeafHash(sealed.Envelope)
		l.files[sha256.Sum256(sealed.Body)] = sealed.Body
		l.entries, l.hashes[0] = append(l.entries, sealed.Envelope), append(l.hashes[0], leaf)
		for level, full := range edge.Append(leaf) {
			l.hashes[level+1] = append(l.hashes[level+1], tile.Hash(full.Hashes))
		}
	}
	signer, err := checkpoint.NewSigner(origin, checkpoint.TypeEd25519, logKey)
	if err != nil {
		return index.Log{}, err
	}
	verifier, keyErr := checkpoint.NewVerifier(signer.Key())
	head, err := checkpoint.Sign(checkpoint.Checkpoint{Origin: origin, Size: edge.Size(), Root: edge.Root()}, now, signer)
	trust := &receipt.Trust{Origin: origin, Log: []*checkpoint.Verifier{verifier}, Publishers: []receipt.Publisher{{Key: public}}}
	return index.Log{City: city, Trust: trust, Checkpoint: head, Source: l}, cmp.Or(keyErr, err)
}

func (l *memoryLog) Tile(_ context.Context, level int, n uint64, width int) ([]proof.Hash, error) {
	return l.hashes[level][n*tile.FullWidth:][:width], nil
}

func (l *memoryLog) Bundle(_ context.Context, n uint64, width int) ([][]byte, error) {
	return l.entries[n*tile.FullWidth:][:width], nil
}

func (l *memoryLog) File(_ context.Context, sum [sha256.Size]byte) ([]byte, error) {
	if content, ok := l.files[sum]; ok {
		return content, nil
	}
	return nil, fs.ErrNotExist
}

func (l *memoryLog) Attachment(ctx context.Context, sum [sha256.Size]byte) ([]byte, error) {
	return l.File(ctx, sum)
}
