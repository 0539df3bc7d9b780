package interview

import (
	"cmp"
	"slices"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/publication"
)

// Office returns the office that answers for a system, or "". It tells two systems of one name apart.
func (*City) Office(body *declarationv1.Body) string {
	for _, p := range slices.Concat(body.GetDeployment().GetParties(), body.GetDataUse().GetParties()) {
		if p.GetRole() == declarationv1.PartyRole_PARTY_ROLE_ACCOUNTABLE {
			return cmp.Or(p.GetDepartment(), p.GetName())
		}
	}
	return ""
}

// withOffices calls the systems in a rule's message by their names and offices. Some are among the
// numbered records of the batch, whose numbers the officer has never seen.
func (b *Batch) withOffices(text string, numbered []publication.Record) string {
	return subjectInText.ReplaceAllStringFunc(text, func(subject string) string {
		var body *declarationv1.Body
		if r := b.city.Find(subject); r != nil {
			body = r.Body
		} else if i := slices.IndexFunc(numbered, func(r publication.Record) bool { return r.Statement.Subject.String() == subject }); i >= 0 {
			body = numbered[i].Body
		}
		if office := b.city.Office(body); office != "" {
			return "“" + b.Name(body).String() + "” (" + office + ")"
		}
		return subject
	})
}
