package review

import (
	"slices"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/sensitive"
	"github.com/cityproof/cityproof/internal/register/withholding"
	"github.com/cityproof/cityproof/internal/register/words"
)

// FindSensitive returns only the notes of the kinds Secret and Sensitive, which need no other record.
// A withdrawal must not be held up, so only its reason can have a Secret.
func FindSensitive(drafts []*draft.Draft) (notes []Note) {
	for _, d := range drafts {
		body := d.Body
		if len(body.GetWithheld()) > 0 {
			body = withholding.Preview(body)
		}

		all := sensitive.InBody(body)
		written := all
		if d.Operation == declaration.Withdraw {
			written = sensitive.InBody(&declarationv1.Body{Reason: body.GetReason()})
			all = slices.Concat(written, slices.DeleteFunc(all, func(f sensitive.Found) bool { return slices.Contains(written, f) }))
		}

		for i, found := range all {
			note := NoteSensitive(d, found)
			if i >= len(written) {
				note.Kind = Sensitive
			}
			notes = append(notes, note)
		}
	}
	return notes
}

// NoteSensitive returns the note about something that was found in a draft, or in a file that it attaches.
func NoteSensitive(d *draft.Draft, found sensitive.Found) Note {
	where := func(l *words.Language) words.Phrase { return SayWhere(l, found.Head, found.Path) }
	note := Note{Kind: Sensitive, Draft: d, Field: found.Path, Message: "unsure." + string(found.Kind), Args: []any{"where", where}}
	if found.Kind == sensitive.Secret {
		note.Kind = Secret
	}
	return note
}
