package desk

import (
	"maps"
	"net/http"
	"net/url"
	"slices"

	"github.com/cityproof/cityproof/internal/office/workspace"
)

// The fields of a form with a review. Each box has the key of its row as its value.
const (
	tickField    = "confirm" // publishes a row
	yesField     = "yes"     // withdraws or reinstates a record
	keepField    = "keep"    // leaves a corrected record as it is
	settledField = "settled" // says that a published value still holds
	tickAllField = "tick"    // the button that ticks the rows without a warning
)

// ticks are those of a form with a review. The zero value stands for a page that she has not touched.
type ticks struct {
	form   url.Values
	isSent map[[2]string]bool // by field and value
	// isStale says that the form was about other rows or values. Its ticks then add nothing, but a gap in them still counts.
	isStale bool
}

// ticksFor returns the ticks of the request's form, or else those that were saved for a page with that seal.
// owner is the id of an upload, or the name of a draft.
func ticksFor(v *visit, owner, seal string) ticks {
	form := v.R.PostForm
	if !form.Has("seal") {
		form = v.desk.brought().ticks(owner, seal)
	}
	if form == nil {
		return ticks{}
	}

	t := ticksIn(form)
	t.isStale = form.Get("seal") != seal
	return t
}

func ticksIn(form url.Values) ticks {
	t := ticks{form: form, isSent: map[[2]string]bool{}}
	for field, values := range form {
		for _, value := range values {
			t.isSent[[2]string{field, value}] = true
		}
	}
	return t
}

// box returns a box as the form has it. isUsual says that an untouched page has it ticked.
func (t ticks) box(field, value string, isUsual bool) *checkbox {
	b := &checkbox{Name: field, Value: value, Chosen: t.isSent[[2]string{field, value}]}
	switch {
	case t.form == nil:
		b.Chosen = isUsual
	case t.isStale:
		b.Chosen = b.Chosen && isUsual
	}
	return b
}

// ticksAll reports whether she has pressed "Tick all" on a page that still holds.
func (t ticks) ticksAll() bool { return t.form.Has(tickAllField) && !t.isStale }

// keepTicks saves the request's form for the next time that its page is opened.
func keepTicks(v *visit, owner string) {
	if s := v.desk.sheet; s != nil && s.state.ID == owner && (s.hasErasedWords || s.isFinished) { // A key spells its row's name.
		return
	}

	form := maps.Clone(v.R.PostForm)
	for _, field := range []string{"passphrase", "secrets", "erased"} { // Each holds for one signature.
		form.Del(field)
	}
	_ = v.desk.brought().saveTicks(owner, savedTicks{form.Get("seal"), form}) // The page still has them.
}

// takeTicks takes the form that ticks.js sends whenever she ticks a box.
func takeTicks(v *visit) error {
	owner := v.R.FormValue("of")
	isOwner := func(t broughtTable) bool { return t.ID == owner }
	isDraft := workspace.IsDraftName(owner) && v.desk.folder().Exists(v.desk.folder().File(owner)) && !v.desk.folder().IsSigned(owner)
	if isDraft || slices.ContainsFunc(v.desk.broughtTables(), isOwner) {
		keepTicks(v, owner)
	}
	v.W.WriteHeader(http.StatusNoContent)
	return nil
}
