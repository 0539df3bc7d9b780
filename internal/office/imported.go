package office

import (
	"context"
	"slices"

	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/publication"
)

// keepImported marks as imported those amendments of imported records that leave a gap. Otherwise an
// answer that has become untrue would stay public until all others are known. all holds the numbered
// drafts of their file, which may fill the gaps.
func (o *Office) keepImported(ctx context.Context, amendments, all []*draft.Draft) error {
	city, now := o.Node.Known().City, o.Now()
	isGap := func(r publication.Result) bool { return r.Incomplete }
	amendments = slices.DeleteFunc(amendments, func(d *draft.Draft) bool {
		d.Provenance = declaration.ImportedByCity
		return slices.ContainsFunc(publication.CheckRecord(draft.Preview(d, city, now), now), isGap)
	})
	if len(amendments) == 0 { // That saves reading all records.
		return nil
	}
	published, err := ReadCity(ctx, o.Node, nil)
	if err != nil {
		return err
	}
	_, results, _ := draft.Check(all, publication.NewMemory(published.Records...), city, now) // Memory returns no errors.
	for _, d := range amendments {
		if !slices.ContainsFunc(results[slices.Index(all, d)], isGap) {
			d.Provenance = declaration.CityOwn
		}
	}
	return nil
}
