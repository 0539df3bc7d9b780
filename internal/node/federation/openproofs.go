package federation

import (
	"fmt"

	"github.com/cityproof/cityproof/internal/alliance/evidence"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/node/condition"
)

// openProofs finds the proofs against keys that are still in use. Such a proof is a condition until the
// key is replaced. Any other is only news.
type openProofs struct {
	alliance *Alliance

	// The signatures are checked again only for another roster or a further proof.
	roster *roster.Roster
	count  int
	open   []*evidence.Finding
}

func (p *openProofs) report(r *condition.Report) {
	a := p.alliance
	items, newest := a.evidence.Items(), a.Newest()
	if newest != p.roster || len(items) != p.count {
		p.roster, p.count, p.open = newest, len(items), nil
		for _, it := range items {
			if f, err := it.Evidence.Verify(newest.EvidenceKeys()); err == nil && f.Accused != evidence.AccusedKey {
				p.open = append(p.open, f)
			}
		}
	}
	if newest.Root() == nil {
		r.Unknown(condition.Evidence)
	}
	for _, f := range p.open {
		r.Add(condition.Evidence, proofName(f), a.explainProof(f))
	}
	for _, value := range a.unkept.Range {
		f := value.(unkeptProof).finding
		r.Add(condition.Evidence, proofName(f), f.Explain()+fmt.Sprintf("\nThis node can't store the proof, and tries again every minute. Make room on the disk of %s.", a.versions.first.State))
	}
}

func proofName(f *evidence.Finding) string { return fmt.Sprintf("proof %.16s", f.Key()) }
