package histories

import (
	"fmt"
	"slices"
	"testing"

	"google.golang.org/protobuf/proto"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/shorthand"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
)

// Drafts returns the case's files as numbered drafts with whole bodies, ready to be signed. It adds
// no notices of change.
func (c Case) Drafts(t testing.TB) (before [][]*draft.Draft, last []*draft.Draft) {
	t.Helper()
	log := records{}
	for _, file := range slices.Concat(c.Before, []string{c.Batch}) {
		drafts, err := log.add(file)
		if err != nil {
			t.Fatalf("reading the file that begins with %.30q: %v", file, err)
		}
		before = append(before, drafts)
	}
	return before[:len(c.Before)], before[len(c.Before)]
}

// records has each subject's newest body. It is a draft.Registry.
type records map[declaration.Subject]*declarationv1.Body

func (r records) add(file string) ([]*draft.Draft, error) {
	drafts, err := shorthand.Parse("history.yaml", []byte(file), shorthand.Workspace{}, nil)
	if err != nil {
		return nil, err
	}
	if err := draft.Number(drafts, r); err != nil {
		return nil, err
	}
	for _, d := range drafts {
		if d.Operation != declaration.Publish {
			if err := shorthand.Amend(d, r[d.Subject], shorthand.Workspace{}, nil); err != nil {
				return nil, err
			}
		}
		r[d.Subject] = d.Body
	}
	return drafts, nil
}

func (r records) Next(kind declaration.Kind) (uint32, error) {
	next := declaration.Subject{Kind: kind, Number: 1}
	for r[next] != nil {
		next.Number++
	}
	return next.Number, nil
}

func (r records) Lookup(kind declaration.Kind, nickname string) (declaration.Subject, bool, error) {
	for subject, body := range r {
		if subject.Kind == kind && body.GetNickname() == nickname {
			return subject, true, nil
		}
	}
	return declaration.Subject{}, false, nil
}

// Append signs drafts into a log in memory, as the officer "officer-1".
func Append(log *alliancetest.Log, drafts ...*draft.Draft) {
	for _, d := range drafts {
		body := proto.CloneOf(d.Body)
		body.Nonce = fmt.Appendf(nil, "%16d", len(log.Entries))
		log.State(d.Subject.String(), d.Operation, body, "officer-1", func(s *declaration.Statement) { s.Provenance = d.Provenance })
	}
}
