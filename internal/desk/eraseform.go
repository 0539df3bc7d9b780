package desk

import (
	"context"
	"errors"
	"net/http"
	"strings"
	"time"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/local"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/office/erasure"
	"github.com/cityproof/cityproof/internal/register/words"
)

// This file has what the erasure of a text and that of a column share: see templates/eraseform.html.

// erasureForm is the part of an order that says who orders it and why, and what it costs.
type erasureForm struct {
	*order
	Grounds []choice
	// Guessed has the words of her texts that only the erased ones have. She may allow them.
	Guessed []string
	// IsPartial says that an order was cut off, and that only its first batches are in the log.
	IsPartial bool

	Unsearched   bool             // something could not be read, so the order may miss versions
	Unread       erasure.Warnings // the documents and pictures
	Marks        []words.Phrase   // the duties that the erased versions show to be met
	MarksUnknown bool
	LostProofs   words.Phrase
	WhoServes    words.Phrase
}

func newErasureForm(o *order, about string) erasureForm {
	o.act = &office.ErasureAct{Dir: o.desk.opts.Folder, About: about}
	f := erasureForm{order: o, Guessed: o.R.PostForm["allowed"], IsPartial: resultOfErasure(o.desk, about).isPartial}
	for _, ground := range []declarationv1.ErasureGround{
		declarationv1.ErasureGround_ERASURE_GROUND_PERSONAL_DATA,
		declarationv1.ErasureGround_ERASURE_GROUND_LEGAL_DUTY,
		declarationv1.ErasureGround_ERASURE_GROUND_COURT_ORDER,
	} {
		name := ground.String()
		f.Grounds = append(f.Grounds, choice{Value: name, Label: words.Plain(words.Capital(o.Enum(ground))), Chosen: o.Chosen("ground", name)})
	}
	return f
}

// Ground returns the ground that was chosen, or nil.
func (f *erasureForm) Ground() *choice {
	for i, ground := range f.Grounds {
		if ground.Chosen {
			return &f.Grounds[i]
		}
	}
	return nil
}

// IsUrgent reports whether a court's order is an emergency. No other ground can be one.
func (f *erasureForm) IsUrgent() bool {
	return f.Chosen("emergency", "1") && f.Chosen("ground", declarationv1.ErasureGround_ERASURE_GROUND_COURT_ORDER.String())
}

// typedOrder returns the order of the form. An erased version has only a box that repeats its order.
func (f *erasureForm) typedOrder(found *erasure.Found, keeps bool) erasure.Order {
	ws := f.desk.opts.Workspace
	o := erasure.Order{
		Erase: found.Chosen, Again: true, Emergency: f.IsUrgent(), Language: ws.Language, Contact: ws.Contact,
		Authority: f.Typed("authority"), Citation: f.Typed("citation"), Reason: f.Typed("reason"),
		Allows: func(word string) bool { return f.Chosen("allowed", word) },
	}
	if ground := f.Ground(); ground != nil {
		o.Ground = declarationv1.ErasureGround(declarationv1.ErasureGround_value[ground.Value])
	}
	if keeps {
		o.Keep = erasure.Keepable(found.Chosen)
	}
	return o
}

// unanswered returns the questions that the form leaves open.
func (f *erasureForm) unanswered() (open []words.Phrase) {
	if f.Ground() == nil {
		open = append(open, f.Say("order.erase.ground"))
	}
	for _, field := range []string{"authority", "reason"} {
		if f.Typed(field) == "" {
			open = append(open, f.Say("order.erase."+field))
		}
	}
	return open
}

// sayRepeat says which of her texts repeats what goes, and gives the form a box for each word that she may allow.
func (f *erasureForm) sayRepeat(repeat *erasure.RepeatError) words.Phrase {
	label := map[string]string{"reason": "order.erase.reason", "authority": "order.erase.authority", "citation": "order.law"}[repeat.Field]
	message := "order.erase.repeats"
	if repeat.IsGuess {
		message = "order.erase.guessed"
		f.Guessed = append(f.Guessed, strings.Split(repeat.Words, ", ")...)
	}
	return words.Join(" · ", f.Say(label), f.Say(message, "words", words.Own(repeat.Words, "")))
}

// marks returns the query's erasure.Marks. A form that is being signed needs none.
func (f *erasureForm) marks() erasure.Marks {
	if f.R.PostForm.Has("seal") {
		return nil
	}
	return func(city string, read func(context.Context, *index.View, []rulebook.Mark) error) (*rulebook.Book, error) {
		ctx, cancel := context.WithTimeout(f.R.Context(), indexPatience)
		defer cancel()
		_, book, err := f.desk.opts.Access.Duties(ctx, city, f.desk.tellIndexed, func(view *index.View, _ *local.Logs, marks []rulebook.Mark) error {
			return read(ctx, view, marks)
		})
		return book, err
	}
}

func (f *erasureForm) showUnsearched(found *erasure.Found) {
	f.Unsearched = found.Warnings.Of(erasure.QuotesUnsearched) != nil || found.Warnings.Of(erasure.RevisionsUnsearched) != nil
	f.Unread = found.Warnings.All(erasure.FileUnsearched)
}

// showCosts also gives the order what it needs to be signed.
func (f *erasureForm) showCosts(found *erasure.Found, plan *erasure.Proposal) {
	f.erases = plan.Erases
	for _, id := range plan.Duties {
		f.Marks = append(f.Marks, f.ruleText(found.Book, id, false))
	}
	f.MarksUnknown = plan.Warnings.Of(erasure.DutiesUnknown) != nil
	f.LostProofs = plan.LostProofs(f.Language)

	f.WhoServes = f.Say("order.served.soon")
	if !plan.IsUrgent {
		f.WhoServes = f.Say("order.served.until", "date", f.Date(office.KeptUntil(f.desk.opts.Now())))
	}
}

// finishErasure is the page of an act that has not ended. Its button repeats the steps that are left.
func (f *erasureForm) finishErasure() error {
	result := resultOfErasure(f.desk, f.act.About)
	result.isDue = true
	begun, _ := f.act.Begun() // Sending reports a damaged file.
	if begun == nil || !begun.IsInLog {
		return f.finish()
	}

	signing := f.signing("")
	if f.Posted() && signing != nil {
		f.publish(f.fileName(), f.act.Unfinished(), signing, nil)
	}
	if !f.isUnfinished() {
		return f.GoTo(f.Address())
	}

	text := "order.unfinished.saved"
	if errors.Is(result.awaits, office.ErrNotFinal) {
		text = "order.unfinished.final"
	}
	page := againPage{Text: f.Say(text), Button: f.Say("order.unfinished.button"), Signing: signing}
	return f.show(http.StatusOK, "again", f.Say("order.unfinished"), page)
}

// endErasure waits until the node and its backup lack the texts of an act that is in the log.
func endErasure(ctx context.Context, d *Desk, o *office.Office, act office.ErasureAct) error {
	const patience = 15 * time.Second
	begun, err := act.Begun()
	if begun == nil {
		return err
	}

	result := resultOfErasure(d, act.About)
	result.isPartial = begun.IsPartial
	result.awaits = o.End(ctx, act, patience)
	return result.awaits
}

// Guess returns one of Guessed for a message.
func (*erasureForm) Guess(word string) words.Phrase { return words.Own(word, "") }
