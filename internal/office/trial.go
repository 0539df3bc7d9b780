package office

import (
	"crypto/sha256"
	"errors"
	"slices"
	"time"

	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/publication"
)

// Trial is what some sources would put into an empty log.
type Trial struct {
	Drafts []*draft.Draft               // the new records, numbered
	Files  map[[sha256.Size]byte][]byte // their attachments, whole and in pieces
	// Problems holds the rules for which a node would refuse them.
	Problems []Result
	// Changes counts the drafts that are left out, because they change a published record.
	Changes int
}

// Try numbers and checks the sources' new records without a node. It writes nothing.
func Try(sources []*Source, city string, now time.Time) (*Trial, error) {
	t := &Trial{Files: map[[sha256.Size]byte][]byte{}}
	for _, s := range sources {
		fresh := slices.DeleteFunc(slices.Clone(s.Drafts), func(d *draft.Draft) bool { return d.Operation != declaration.Publish })
		t.Drafts, t.Changes = append(t.Drafts, fresh...), t.Changes+len(s.Drafts)-len(fresh)
		err := (&Part{Source: s, Unsigned: fresh}).eachFile(func(data []byte) error {
			t.Files[sha256.Sum256(data)] = data
			for _, piece := range draft.Pieces(data) {
				t.Files[sha256.Sum256(piece)] = piece
			}
			return nil
		})
		if err != nil {
			return nil, err
		}
	}
	if len(t.Drafts) == 0 {
		return nil, misuse(errors.New("there is no new record that would be public"), "a trial leaves out what is only for filings, and changes of published records")
	}
	if err := draft.Number(t.Drafts, &assumed{}); err != nil {
		return nil, err
	}
	_, results, _ := draft.Check(t.Drafts, publication.NewMemory(), city, now) // Memory returns no errors.
	for i, d := range t.Drafts {
		t.Problems = append(t.Problems, Problems(appendResults(nil, d, results[i]))...)
	}
	return t, nil
}
