package changes

import (
	"iter"
	"slices"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// Views yields the view that each revision of a batch will have once it is in the log. It reads only Subject, Operation and
// New. Whoever signs a batch then sees the same changes as the public. A view is valid until the next one is yielded.
func Views(log View, batch []Revision) iter.Seq2[int, View] {
	return func(yield func(int, View) bool) {
		bodies := map[string]*declarationv1.Body{}
		var withdrawn []Revision
		for _, r := range batch {
			if r.Operation == declaration.Publish { // An earlier revision of the batch may link to it.
				bodies[r.Subject] = r.New
			}
		}
		view := View{
			Sites: log.Sites,
			Record: func(subject string) *declarationv1.Body {
				if body, ok := bodies[subject]; ok || log.Record == nil {
					return body
				}
				return log.Record(subject)
			},
			Namesake: func(kind declaration.Kind, name string) string {
				for _, r := range slices.Backward(withdrawn) {
					is, _ := declaration.KindOf(r.New)
					if is == kind && slices.ContainsFunc(nameOf(r.Subject, r.New).Texts, func(t Text) bool { return t.Value == name }) {
						return r.Subject
					}
				}
				if log.Namesake == nil {
					return ""
				}
				return log.Namesake(kind, name)
			},
		}
		for i, r := range batch {
			if !yield(i, view) {
				return
			}
			if bodies[r.Subject] = r.New; r.Operation == declaration.Withdraw {
				withdrawn = append(withdrawn, r)
			}
		}
	}
}
