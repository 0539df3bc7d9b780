package client_test

import (
	"errors"
	"slices"
	"testing"

	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"

	ledgerv1 "github.com/cityproof/cityproof/api/cityproof/ledger/v1"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
)

func TestWithdrawnGivesNothingThatStands(t *testing.T) {
	c := startTown(t)
	cl := dial(t, client.Options{Node: c.http, Trust: c.trust})
	out, err := cl.Publish(t.Context(), []draft.Submission{seal(t, 1, nil), seal(t, 2, nil)})
	must(t, err)
	d := &draft.Draft{Operation: declaration.Withdraw, Body: pledge(2), Subject: out.Placed[1].Statement.Subject}
	d.Body.Reason = d.Body.GetCommitment().GetText()
	_, err = cl.Publish(t.Context(), []draft.Submission{sealed(t, d, draft.Place{Log: origin, City: owner, Revision: 2, Previous: out.Placed[1].Hash})})
	must(t, err)

	conn, err := grpc.NewClient(c.grpc, grpc.WithTransportCredentials(insecure.NewCredentials()))
	must(t, err)
	defer conn.Close()
	node, addr := startLister(t, c)
	through := dial(t, client.Options{GRPC: addr, Trust: c.trust})
	for isHonest, wantSent := range map[bool]int{true: 1, false: 2} {
		node.list = func(q *ledgerv1.ListDeclarationsRequest) *ledgerv1.ListDeclarationsResponse {
			q.OnlyWithdrawn = q.GetOnlyWithdrawn() && isHonest
			q.IncludeWithdrawn = !isHonest
			page, err := ledgerv1.NewLedgerServiceClient(conn).ListDeclarations(t.Context(), q)
			if sent := len(page.GetDeclarations()); err != nil || sent != wantSent {
				t.Errorf("the node sends %d records, %v, want %d", sent, err, wantSent)
			}
			return page
		}
		var got []string
		err := through.Withdrawn(t.Context(), declaration.Commitment, func(r *client.Record) error {
			got = append(got, r.Statement.Subject.String())
			return nil
		})
		if isHonest && (err != nil || !slices.Equal(got, []string{"com/2"})) {
			t.Errorf("Withdrawn gives %q, %v, want com/2", got, err)
		}
		if !isHonest && (!errors.As(err, new(*client.UnverifiedError)) || slices.Contains(got, "com/1")) {
			t.Errorf("from a node that lists all records, Withdrawn gives %q, %v, want an UnverifiedError", got, err)
		}
	}
}
