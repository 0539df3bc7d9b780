package changes

import (
	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// Explain lists what a statement changes: first what weakens, then the words that may do so, then
// what strengthens, then the rest.
// It returns nil if body is nil. A first revision has changes only if it continues another record.
// The changes quote body and the bodies from h, so they must be deleted when one of those is erased.
//
// Explain reads only the statement's Subject, Operation, Provenance, EffectiveOn and DeclaredAt.
func Explain(s *declaration.Statement, body *declarationv1.Body, h History) []Change {
	return explain(s, body, h, false)
}

// AsRuled is Explain for rule books and rules of publication, whose past results must reproduce. It
// suspects every detour, and knows none of the rules for readers in the package's comment.
func AsRuled(s *declaration.Statement, body *declarationv1.Body, h History) []Change {
	return explain(s, body, h, true)
}

func explain(s *declaration.Statement, body *declarationv1.Body, h History, asRuled bool) []Change {
	if body == nil {
		return nil
	}
	r := revision{
		Subject:   s.Subject.String(),
		Operation: s.Operation,
		New:       body,
		AsRuled:   asRuled,
		Signed:    s.DeclaredAt,
		Copied:    s.Provenance == declaration.ImportedByOthers,
	}
	if s.Subject.IsZero() { // It is a draft that has no number yet.
		r.Subject = body.GetNickname()
	}
	if s.Operation != declaration.Publish {
		var from declaration.Date
		r.Old, from = h.Previous(s.Subject)
		r.WasOwn = h.WasOwn(s.Subject)
		r.Codes = !asRuled && !r.Copied && namesSource(r.Old)
		r.Answers = r.Codes && s.Operation != declaration.Withdraw && declaration.LacksRequired(r.Old)
		r.Completes = r.Answers && !s.Provenance.Imported()
		if from != (declaration.Date{}) {
			r.Days = days{Old: from, New: s.EffectiveOn, Signed: s.DeclaredAt}
		}
	}
	record := func(name string) *declarationv1.Body {
		subject, err := declaration.ParseSubject(name)
		if err != nil {
			return nil
		}
		return h.Record(subject)
	}
	isWithdrawn := func(name string) bool {
		subject, err := declaration.ParseSubject(name)
		return err == nil && !h.Stands(subject)
	}
	return compare(r, view{Record: record, IsWithdrawn: isWithdrawn, Namesakes: h.Namesakes, Sites: h.Sites})
}
