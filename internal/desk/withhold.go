package desk

import (
	"cmp"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/desk/frame"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/withholding"
	"github.com/cityproof/cityproof/internal/register/words"
)

// withholdPage is the data of templates/withhold.html.
type withholdPage struct {
	*file
	Values        []withheldValue
	Reasons       []choice
	Law, ReviewOn string
	HasList       bool // the places are an attached file, which can't be withheld
}

// withhold asks which values of a draft stay out of the public record. They stay in the draft, and
// package office replaces them with their hashes when it is signed.
func (v *visit) withhold() error {
	return v.editing(func(f *file) error {
		if f.IsTable() || f.Batch.Withdraws() {
			return frame.ErrNotFound
		}
		p, status := &withholdPage{file: f}, http.StatusOK
		why := f.pendingReason()
		if f.Posted() {
			why = &declarationv1.Withheld{
				Reason:        declarationv1.WithheldReason(declarationv1.WithheldReason_value[f.R.PostFormValue("reason")]).Enum(),
				LegalCitation: said(strings.TrimSpace(f.R.PostFormValue("law"))),
				ReviewOn:      said(f.R.PostFormValue("review")),
			}
			f.setWithheld(f.R.PostForm["value"], why)
			if open := f.openAboutWithholding(why); open != nil {
				f.Trouble, status = &frame.Trouble{Text: f.Say("desk.mistakes", "n", len(open)), Items: open}, http.StatusUnprocessableEntity
			} else if err := f.save(); err != nil {
				f.Trouble, status = f.saveTrouble(err)
			} else {
				return f.GoTo(f.Link("/check"))
			}
		}
		p.Values, p.Law, p.ReviewOn = f.withholdable(), why.GetLegalCitation(), why.GetReviewOn()
		p.HasList = slices.ContainsFunc(f.Batch.Drafts, func(d *draft.Draft) bool { return len(declaration.SiteLists(d.Body)) > 0 })
		reasons := why.GetReason().Descriptor().Values()
		for i := 1; i < reasons.Len(); i++ {
			reason := declarationv1.WithheldReason(reasons.Get(i).Number())
			label := words.Plain(words.Capital(f.Enum(reason)))
			p.Reasons = append(p.Reasons, choice{Value: reason.String(), Label: label, Chosen: reason == why.GetReason()})
		}
		return f.show(status, "withhold", f.Say("order.withhold"), p)
	})
}

// withholdable returns the values of the draft that may be withheld. Those that will be are chosen.
func (f *file) withholdable() (out []withheldValue) {
	for i, d := range f.Batch.Drafts {
		for _, path := range withholding.Paths(d.Body) {
			value := f.withheldValue(d.Body, path)
			value.ID = valueID(i, path)
			value.Chosen = slices.ContainsFunc(d.Body.GetWithheld(), func(w *declarationv1.Withheld) bool { return w.GetFieldPath() == path })
			out = append(out, value)
		}
	}
	return out
}

func valueID(record int, path string) string { return strconv.Itoa(record) + " " + path }

// Withheld returns the values that the draft will keep out of the public record.
func (f *file) Withheld() []withheldValue {
	if f.pendingReason() == nil { // That spares walking through every row of a large table.
		return nil
	}
	return slices.DeleteFunc(f.withholdable(), func(v withheldValue) bool { return !v.Chosen })
}

// pendingReason returns why the draft withholds its first value, or nil if it adds none.
func (f *file) pendingReason() *declarationv1.Withheld {
	for _, d := range f.Batch.Drafts {
		if i := slices.IndexFunc(d.Body.GetWithheld(), withholding.Pending); i >= 0 {
			return d.Body.GetWithheld()[i]
		}
	}
	return nil
}

// setWithheld makes the draft withhold the values with some ids. What is published as withheld stays so.
func (f *file) setWithheld(ids []string, why *declarationv1.Withheld) {
	for i, d := range f.Batch.Drafts {
		d.Body.Withheld = slices.DeleteFunc(d.Body.Withheld, withholding.Pending)
		for _, path := range withholding.Paths(d.Body) {
			if slices.Contains(ids, valueID(i, path)) {
				d.Body.Withheld = append(d.Body.Withheld, &declarationv1.Withheld{
					FieldPath: &path, Reason: why.Reason, LegalCitation: why.LegalCitation, ReviewOn: why.ReviewOn,
				})
			}
		}
	}
}

// openAboutWithholding returns the questions whose answers are missing or wrong.
func (f *file) openAboutWithholding(why *declarationv1.Withheld) (open []words.Phrase) {
	if f.pendingReason() == nil {
		return nil
	}
	if why.GetReason() == 0 {
		open = append(open, f.Say("order.withhold.reason"))
	}
	if _, err := time.Parse(time.DateOnly, why.GetReviewOn()); why.ReviewOn != nil && err != nil {
		open = append(open, f.Say("order.withhold.review"))
	}
	return open
}

// withheldValue names the field at a path, and says its value if the body has one.
func (v *visit) withheldValue(body *declarationv1.Body, path string) withheldValue {
	const named = 5
	field := withholding.Find(body, path)
	if field == nil {
		return withheldValue{Name: words.Own(path, "en")}
	}
	parent, fd := field.In()
	out := withheldValue{Name: words.Plain(words.Capital(v.Field(fd)))}
	if party, ok := parent.Interface().(*declarationv1.Party); ok {
		out.Name = v.Say("pages.pair", "name", words.Own(party.GetName(), ""), "value", v.Field(fd))
	}
	if !field.Present {
		return out
	}
	if !fd.IsList() {
		out.Value = words.Own(parent.Get(fd).String(), "")
		return out
	}
	var items []words.Phrase
	list := parent.Get(fd).List()
	for i := range min(list.Len(), named) {
		switch item := list.Get(i).Message().Interface().(type) {
		case *declarationv1.Site:
			items = append(items, words.Own(cmp.Or(item.GetLabel(), strconv.Itoa(i+1)), ""))
		case *declarationv1.Storage:
			where := words.Own(cmp.Or(item.GetOperator(), v.Enum(item.GetWhere())), "")
			items = append(items, v.Say("pages.pair", "name", v.Country(item.GetCountry()), "value", where))
		}
	}
	if more := list.Len() - len(items); more > 0 {
		items = append(items, v.Say("pages.more", "n", more))
	}
	out.Value = v.List(items...)
	return out
}
