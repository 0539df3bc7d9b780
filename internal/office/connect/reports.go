package connect

import (
	"fmt"
	"slices"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/drafting/review"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
)

// CompareReports returns what readers will be told beside each of the city's own yearly reports whose numbers
// are lower than the log's. It calls factsOf, which needs an index, only for a report that has such numbers.
// Tell the officer of an error, because silence would pass for agreement.
func CompareReports(drafts []*draft.Draft, factsOf func(year int) (*index.YearFacts, error)) (notes []review.Note, _ error) {
	counts := func(s *declarationv1.SystemReport) bool { return s.Complaints != nil || s.Violations != nil }
	for _, d := range drafts {
		report := d.Body.GetNotice().GetReport()
		if d.Operation == declaration.Withdraw || d.Provenance == declaration.ImportedByOthers || !slices.ContainsFunc(report.GetSystems(), counts) {
			continue
		}

		facts, err := factsOf(int(report.GetYear()))
		if err != nil {
			return notes, err
		}

		for _, c := range facts.Contradictions(report) {
			at := slices.IndexFunc(report.GetSystems(), func(s *declarationv1.SystemReport) bool { return s.GetSystem() == c.System.String() })
			field := fmt.Sprintf("notice.report.systems[%d].%s", at, c.Field)
			notes = append(notes, review.Note{Kind: review.Lower, Draft: d, Field: field, Args: []any{c.Sentence}})
		}
	}
	return notes, nil
}
