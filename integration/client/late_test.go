package client_test

import (
	"errors"
	"slices"
	"testing"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

func TestEntryByAnEndedKeyIsSkippedButCanBeFollowed(t *testing.T) {
	town, ctx := startTown(t), t.Context()
	first := seal(t, 1, nil)
	late := seal(t, 1, &declaration.Head{Revision: 1, Leaf: proof.LeafHash(first.Envelope)}, 2)
	c := dial(t, client.Options{Node: town.http, Trust: town.trust})
	for _, sub := range []draft.Submission{first, late, seal(t, 2, nil, 2)} {
		_, err := c.Publish(ctx, []draft.Submission{sub})
		must(t, err)
	}
	for i, p := range town.trust.Publishers {
		if p.Key.Equal(officer(2).Public()) {
			town.trust.Publishers[i].ToSize = new(uint64(1))
		}
	}
	var listed []uint64
	must(t, c.List(ctx, "", true, func(r *client.Record) error { listed = append(listed, r.Index); return nil }))
	if !slices.Equal(listed, []uint64{0}) {
		t.Errorf("List gave the entries %v, want only 0", listed)
	}
	if _, err := c.Newest(ctx, "com/2", ""); !errors.Is(err, declaration.ErrUnknownKey) {
		t.Errorf("Newest of a record by an ended key = %v, want ErrUnknownKey", err)
	}
	if link, err := c.Link(ctx, "com/1", 0); err != nil || link.Index != 1 || link.Body != nil {
		t.Errorf("Link = %+v, %v, want entry 1 without its body", link, err)
	}
}
