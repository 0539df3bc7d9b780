package publish

import (
	"context"
	"fmt"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/publication"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// printRemarks prints the warnings that the node would give, and the commitments that an amendment may break. The
// officer can then still say no.
func printRemarks(ctx context.Context, a *app.App, c *client.Client, jobs []*job) error {
	live := publication.NewMemory()
	covers := map[string][]*client.Record{} // commitments, by the subjects in their scope
	err := c.List(ctx, "", true, func(r *client.Record) error {
		live.Apply(publication.Record{Statement: r.Statement, Body: r.Body}, r.Hash)
		if r.Statement.Operation != declaration.Withdraw {
			for _, subject := range r.Body.GetCommitment().GetScope() {
				covers[subject] = append(covers[subject], r)
			}
		}
		return nil
	})
	if err != nil {
		return err
	}
	for _, j := range jobs {
		var records []publication.Record
		for _, d := range j.rest {
			records = append(records, draft.Preview(d, c.Known().City, a.Now()))
			for _, pledge := range covers[d.Subject.String()] {
				text := term.Line(firstOf(pledge.Body.GetCommitment().GetText()))
				a.Say("%s", a.Fit(fmt.Sprintf("Check that %s still keeps the commitment %s: %s", d.Subject, pledge.Statement.Subject, text)))
			}
		}
		results, err := publication.CheckLive(records, make([]proof.Hash, len(records)), live)
		if err != nil {
			return err
		}
		for i, r := range records {
			results[i] = append(results[i], publication.CheckRecord(r, a.Now())...)
			live.Apply(r, proof.Hash{})
		}
		printRecordWarnings(a, j.rest, results)
	}
	return nil
}

func firstOf(t *declarationv1.LocalizedText) string {
	if len(t.GetTexts()) == 0 {
		return ""
	}
	return t.GetTexts()[0].GetValue()
}
