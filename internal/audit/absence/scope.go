package absence

import (
	"slices"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// Scope says whether a reader could take a proof for one about other bodies than the log's owner.
type Scope struct {
	// HasCopies says that the log has systems that are IMPORTED_BY_OTHERS.
	HasCopies bool
	// OnlyCopies says that the log has no system, service or commitment of its own, and has copies or is an observer's.
	OnlyCopies bool
}

// Scope reads all entries of the proof, whatever their day: an observer may log in December what it
// read in May. It verifies nothing.
func (p *Proof) Scope() (s Scope) {
	hasOwn, kinds := false, []declaration.Kind{declaration.Deployment, declaration.Service, declaration.Commitment}
	for _, e := range p.Entries {
		signed, err := declaration.ParseSigned(e)
		if err != nil || !slices.Contains(kinds, signed.Statement.Subject.Kind) {
			continue
		}
		isCopy := signed.Statement.Provenance == declaration.ImportedByOthers
		s.HasCopies, hasOwn = s.HasCopies || isCopy && signed.Statement.Subject.Kind == declaration.Deployment, hasOwn || !isCopy
	}
	s.OnlyCopies = !hasOwn && (s.HasCopies || slices.ContainsFunc(p.Bodies, describesObserver))
	return s
}

func describesObserver(raw []byte) bool {
	body, err := declaration.PeekBody(raw)
	return err == nil && body.GetMember().GetKind() == declarationv1.MemberKind_MEMBER_KIND_OBSERVER
}
