package check

import (
	"context"
	"errors"
	"fmt"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/audit/absence"
	"github.com/cityproof/cityproof/internal/audit/prooffile"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/serve/describe"
)

func (d *dossier) writeCommitments(ctx context.Context, a *app.App) error {
	sources, err := describe.CommitmentSources(ctx, d.register, d.city)
	if errors.Is(err, describe.ErrLongHistory) {
		return app.Unknown(fmt.Errorf("the commitments of %s do not fit into one dossier, which holds %d receipts", d.city, prooffile.MaxReceipts), "cityproof archive saves its log")
	}
	if err != nil {
		return err
	}
	if len(sources) == 0 {
		first, err := d.firstHeld(ctx)
		if err != nil {
			return err
		}
		sources = append(sources, first)
	}
	return d.writeWhole(ctx, a, sources, absence.Commitments)
}

// writeWhole saves some revisions with the proof that they are the last word about their records.
func (d *dossier) writeWhole(ctx context.Context, a *app.App, sources []*index.Record, about string) (err error) {
	var head *absence.Head
	receipts := make([]*receipt.Receipt, len(sources))
	for i, rec := range sources {
		if receipts[i], head, err = d.receipt(ctx, rec); err != nil {
			return err
		}
	}
	whole, err := collect(d, func() (*absence.Whole, error) { return head.CollectWhole(ctx, d.log.Source, about) })
	if err != nil {
		return err
	}
	found, err := head.VerifyWhole(whole, receipts)
	if err != nil {
		return err
	}
	for _, e := range found.LeftOut { // The index has no text of them.
		whole.Admitted = append(whole.Admitted, e.Index)
	}
	found.Open, found.LeftOut = append(found.Open, found.LeftOut...), nil
	if err := d.write(ctx, a, sources, prooffile.Contents{Whole: whole}); err != nil {
		return err
	}
	if err := prooffile.WholeError(found); err != nil {
		return err
	}
	a.Say("%s", a.Fit("It shows that "+prooffile.LastWords(found)+"."))
	return nil
}
