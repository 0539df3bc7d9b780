package office

import (
	"slices"
	"unicode/utf8"

	"github.com/cityproof/cityproof/internal/drafting/review"
	"github.com/cityproof/cityproof/internal/register/publication"
	"github.com/cityproof/cityproof/internal/register/sensitive"
	"github.com/cityproof/cityproof/internal/register/words"
)

// SecretRule stands in a Result for a password or an access token. No node has this rule.
const SecretRule = "secret"

// checkSensitive looks through all that a part would sign, with its attached texts, and refuses a secret that
// nobody has allowed. An observer copies what a register has published.
func (o *Office) checkSensitive(p *Part) {
	if p.Copies {
		return
	}

	notes := review.FindSensitive(p.Unsigned)
	files := filesOf(p.Unsigned, p.Folder)
	for _, d := range p.Unsigned {
		for _, f := range d.Files {
			if data, err := files(f.SHA256); err == nil && utf8.Valid(data) && sensitive.Mask(string(data)) != string(data) { // Sending reports an error.
				notes = append(notes, review.NoteSensitive(d, sensitive.Found{Kind: sensitive.Secret, Path: "attachments", Head: f.Name}))
			}
		}
	}

	for _, note := range notes {
		if note.Kind != review.Secret || o.AllowSecrets {
			p.Notes = append(p.Notes, note)
			continue
		}
		p.Problems = append(p.Problems, Result{publication.Result{
			Rule: SecretRule, Level: publication.Reject, Field: note.Field, Message: words.Typed(note.Say(words.English()).String()),
			Hint: "Take it out. If everybody may use that link, allow it with --allow-secrets.",
		}, note.Draft})
	}

	for i, r := range p.Problems { // A value that is cut short may have lost the end of its secret.
		if slices.ContainsFunc(p.Problems, func(s Result) bool { return s.Rule == SecretRule && s.Draft == r.Draft }) {
			p.Problems[i].Value, p.Problems[i].Message = "", sensitive.Mask(r.Message)
		}
	}
}
