package interview

import (
	"slices"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/withholding"
)

// isWithheld reports whether all that a question asks for lies in a field that its record withholds.
func (b *Batch) isWithheld(q *Question) bool {
	if q.Widget == Group {
		return q.Beside != nil && !slices.ContainsFunc(q.Beside, func(inner *Question) bool { return !b.isWithheld(inner) })
	}
	p, rest := b.begin(q.path)
	if p.d == nil || p.d.Body.GetWithheld() == nil {
		return false
	}
	first, _ := cutStep(rest)
	field := string(p.d.Kind()) + "." + first.Name
	return slices.ContainsFunc(p.d.Body.GetWithheld(), func(w *declarationv1.Withheld) bool {
		return w.GetFieldPath() == field && !withholding.Pending(w)
	})
}
