package shorthand

import (
	"fmt"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/drafting/oneline"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
)

// withKeys returns a document as fmt would write it, so that the rest of the reader never sees a
// one-line form. A form that depends on the kind of an amended record is left for changesWithKeys.
func (r *reader) withKeys(doc *draft.Node) *draft.Node {
	doc, uses := oneline.Document(doc)
	for _, u := range uses {
		if !u.NeedsKind {
			r.refuseUnclear(u)
			r.foundOneLineForm(r.file)
		}
	}
	return doc
}

// changesWithKeys is withKeys for an amendment whose record is known. It also meets the values of
// an amendment in the long form, which Parse has not looked at.
func (rec *record) changesWithKeys(changes []draft.Change, kind declaration.Kind) []draft.Change {
	var out []draft.Change
	for _, c := range changes {
		withKeys, uses := oneline.Change(c, kind)
		out = append(out, withKeys...)
		for _, u := range uses {
			rec.refuseUnclear(u)
		}
		if len(uses) > 0 {
			note := fmt.Sprintf("The one-line form of %s in %s was read as keys.", c.Path, rec.file)
			rec.d.Account = slices.Concat(rec.d.Account, []string{note})
		}
	}
	return out
}

// refuseUnclear reports a form that could be misread.
func (r *reader) refuseUnclear(u oneline.Use) {
	if u.ByHand != "" {
		r.problems = append(r.problems, &draft.SourceError{File: r.file, Line: u.Value.Line, Path: u.Key, Value: u.Value.Text,
			Problem: "this one-line form can't be read safely", Do: u.ByHand})
	}
}

func (r *reader) foundOneLineForm(file string) {
	if !slices.Contains(r.oneLine, file) {
		r.oneLine = append(r.oneLine, file)
	}
}

// noteOneLineForms tells the officer once for the whole file, in the account of its first draft.
// Whatever shows a draft before it is signed also shows its account.
func (r *reader) noteOneLineForms() {
	if len(r.oneLine) == 0 || len(r.out) == 0 {
		return
	}
	note := fmt.Sprintf("The one-line forms in %s were read as keys. To rewrite them: cityproof fmt %s",
		strings.Join(r.oneLine, " and "), strings.Join(r.oneLine, " "))
	r.out[0].Account = append(r.out[0].Account, note)
}
