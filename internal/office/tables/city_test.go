package tables_test

import (
	"crypto/sha256"
	"fmt"
	"io/fs"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/update"
	"github.com/cityproof/cityproof/internal/office/tables"
	"github.com/cityproof/cityproof/internal/office/workspace"
	"github.com/cityproof/cityproof/internal/register/card"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/publication"
)

// city is a log in memory. It implements tables.History and draft.Registry.
type city struct {
	t         *testing.T
	revisions map[declaration.Subject][]publication.Published
	files     map[[sha256.Size]byte][]byte
	cards     map[string]*card.Card
	now       time.Time
	// signed has every body and attachment that was ever signed.
	signed strings.Builder
}

func newCity(t *testing.T) *city {
	return &city{t: t, revisions: map[declaration.Subject][]publication.Published{}, files: map[[sha256.Size]byte][]byte{},
		cards: map[string]*card.Card{}, now: time.Date(2026, 5, 1, 0, 0, 0, 0, time.UTC)}
}

func (c *city) Next(kind declaration.Kind) (uint32, error) {
	n := uint32(1)
	for c.revisions[declaration.Subject{Kind: kind, Number: n}] != nil {
		n++
	}
	return n, nil
}

func (c *city) Lookup(kind declaration.Kind, nickname string) (declaration.Subject, bool, error) {
	for s, all := range c.revisions {
		if s.Kind == kind && all[len(all)-1].Body.GetNickname() == nickname {
			return s, true, nil
		}
	}
	return declaration.Subject{}, false, nil
}

func (c *city) Revision(s declaration.Subject, n uint32) (*declaration.Statement, *declarationv1.Body, error) {
	return c.revisions[s][n-1].Statement, c.revisions[s][n-1].Body, nil
}

func (c *city) Attachment(sum [sha256.Size]byte) ([]byte, error) {
	if c.files[sum] == nil {
		return nil, fs.ErrNotExist
	}
	return c.files[sum], nil
}

func (*city) WasOwn(declaration.Subject) bool { return false }

func (c *city) plan(s *tables.Sheet) (*tables.Plan, error) { return s.Plan(c.known()) }

func (c *city) known() tables.City {
	known := tables.City{History: c, ListName: "new-list"}
	for _, all := range c.revisions {
		known.Records = append(known.Records, all[len(all)-1])
	}

	var stored []*card.Card
	for _, name := range slices.Sorted(maps.Keys(c.cards)) {
		stored = append(stored, c.cards[name])
	}
	var err error
	known.Cards, err = workspace.TablesOf(stored)
	check(c.t, err)
	return known
}

// update signs all that a sheet gives with a yes to some keys, and returns its plan and the number of drafts.
func (c *city) update(s *tables.Sheet, confirm ...string) (*tables.Plan, int) {
	c.t.Helper()
	plan, err := c.plan(s)
	check(c.t, err)
	return plan, c.take(plan, update.Choices{Confirm: confirm})
}

// take signs what a plan gives with some choices, and returns the number of drafts.
func (c *city) take(plan *tables.Plan, choices update.Choices) int {
	c.t.Helper()
	choices.Reason = "The review."
	out, err := plan.Drafts(tables.Choices{Choices: choices})
	check(c.t, err)
	check(c.t, out.Commit())
	c.sign(out)
	return len(out.Changed) + len(out.New)
}

func (c *city) sign(out *tables.Drafts) {
	c.t.Helper()
	if out.Refused != nil {
		c.t.Fatalf("the rules refuse %+v", out.Refused)
	}
	drafts := slices.Concat(out.Changed, out.New)
	check(c.t, draft.Number(drafts, c))
	c.now = c.now.Add(time.Minute)
	for _, f := range out.Files {
		c.files[sha256.Sum256(f.Content)] = f.Content
		c.signed.Write(f.Content)
	}

	next, err := out.Run.Apply(out.Run.Read, drafts, c.Attachment, c.now)
	check(c.t, err)
	c.cards[next.Name] = &card.Card{Table: next.Name, Version: next.Version + 1, Content: next.Format(), IsVouched: true}

	for _, d := range drafts {
		r := draft.Preview(d, "gb-testford", c.now)
		r.Statement.Revision = uint32(len(c.revisions[d.Subject]) + 1)
		leaf := sha256.Sum256(fmt.Append(nil, d.Subject, r.Statement.Revision))
		c.revisions[d.Subject] = append(c.revisions[d.Subject], publication.Published{Record: r, Leaf: leaf})
		body, err := declaration.FormatBody(d.Body)
		check(c.t, err)
		c.signed.Write(body)
	}
}

func (c *city) has(text string) bool { return strings.Contains(c.signed.String(), text) }
