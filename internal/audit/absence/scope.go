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

// holdings collects what decides a Scope.
type holdings struct{ hasOwn, hasCopies, isObserver bool }

// add takes each statement of a proof, whatever its day: an observer may log in December what it read in May.
func (h *holdings) add(s *declaration.Statement) {
	if !slices.Contains([]declaration.Kind{declaration.Deployment, declaration.Service, declaration.Commitment}, s.Subject.Kind) {
		return
	}
	if s.Provenance != declaration.ImportedByOthers {
		h.hasOwn = true
	} else if s.Subject.Kind == declaration.Deployment {
		h.hasCopies = true
	}
}

// read takes only the bodies of searched statements. A sender can add or drop any other unnoticed.
func (h *holdings) read(body *declarationv1.Body) {
	if body.GetMember().GetKind() == declarationv1.MemberKind_MEMBER_KIND_OBSERVER {
		h.isObserver = true
	}
}

func (h *holdings) scope() Scope {
	return Scope{HasCopies: h.hasCopies, OnlyCopies: !h.hasOwn && (h.hasCopies || h.isObserver)}
}
