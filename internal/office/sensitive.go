package office

import (
	"cmp"
	"slices"
	"strconv"
	"unicode/utf8"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/publication"
	"github.com/cityproof/cityproof/internal/register/sensitive"
	"github.com/cityproof/cityproof/internal/register/words"
)

// SecretRule stands in a Result for a password or an access token. No node has this rule.
const SecretRule = "secret"

// checkSensitive looks through all that a part would sign, with its attached texts. A withdrawal must
// not be held up, and an observer copies what a register has published.
func (o *Office) checkSensitive(p *Part) {
	if p.Copies {
		return
	}
	files := filesOf(p.Unsigned, p.Folder)
	for _, d := range p.Unsigned {
		body := draft.Peek(d, "", o.Now()).Body
		if d.Operation == declaration.Withdraw {
			body = &declarationv1.Body{Reason: body.GetReason()}
		}
		all := sensitive.InBody(body)
		for _, f := range d.Files {
			if data, err := files(f.SHA256); err == nil && utf8.Valid(data) && sensitive.Mask(string(data)) != string(data) { // Sending reports an error.
				all = append(all, sensitive.Found{Kind: sensitive.Secret, Path: "attachments", Head: f.Name})
			}
		}
		for _, f := range all {
			r := publication.Result{Rule: string(f.Kind), Level: publication.Reject, Field: f.Path}
			r.Message = words.Typed(words.English().Text("unsure."+string(f.Kind), "where", strconv.Quote(cmp.Or(f.Head, f.Path))))
			if f.Kind != sensitive.Secret || o.AllowSecrets {
				p.Doubts = append(p.Doubts, Result{r, d})
				continue
			}
			r.Hint = "Take it out. If everybody may use that link, allow it with --allow-secrets."
			p.Problems = append(p.Problems, Result{r, d})
		}
	}
	for i, r := range p.Problems { // A value that is cut short may have lost the end of its secret.
		if slices.ContainsFunc(p.Problems, func(s Result) bool { return s.Rule == SecretRule && s.Draft == r.Draft }) {
			p.Problems[i].Value, p.Problems[i].Message = "", sensitive.Mask(r.Message)
		}
	}
}
