package office

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"slices"

	"google.golang.org/protobuf/proto"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
)

// Revise turns the draft of a new record into an amendment of current, which must have a body. It
// reports false if current says the same already.
func (o *Office) Revise(ctx context.Context, d *draft.Draft, current *client.Record, reason string, in Folder) (changed bool, _ error) {
	st, trial := current.Statement, *d
	for _, w := range current.Body.GetWithheld() {
		if !slices.ContainsFunc(d.Body.GetWithheld(), func(own *declarationv1.Withheld) bool { return own.GetFieldPath() == w.GetFieldPath() }) {
			return false, refusal(fmt.Errorf("%s withholds %s", st.Subject, w.GetFieldPath()), "withhold it in the source too, or run cityproof reveal")
		}
	}
	trial.Body = proto.CloneOf(d.Body)
	trial.Body.Reason, trial.Body.Revealed = current.Body.GetReason(), current.Body.GetRevealed()
	like, err := o.compareBody(ctx, &trial, current, in)
	switch {
	case err != nil:
		return false, err
	case like == Untold:
		return false, misuse(fmt.Errorf("a withheld value of %s can't be compared", st.Subject), "put its .secret file into "+string(in))
	case like == Same && cmp.Or(d.EffectiveOn, st.EffectiveOn) == st.EffectiveOn && cmp.Or(d.Provenance, declaration.CityOwn) == st.Provenance:
		return false, nil
	case reason == "":
		return false, misuse(fmt.Errorf("%s has changed", st.Subject), "give a reason, which is published with the change")
	}
	d.Operation, d.Target, d.Base = declaration.Amend, st.Subject.String(), current.Hash
	d.Body.Reason = &declarationv1.LocalizedText{Texts: []*declarationv1.Text{{Lang: d.Body.Language, Value: &reason}}}
	return true, nil
}

// Supersede publishes a composed source in place of whatever was signed under its name and has not
// arrived. If that was the same, the same bytes go out. Call Abandon before working out the drafts.
func (o *Office) Supersede(ctx context.Context, s *Source) (err error) {
	if s.Data, err = draft.FormatLines(s.Drafts); err != nil {
		return err
	}
	for _, d := range s.Drafts {
		s.Data = append(s.Data, d.Base[:]...)
	}
	left, err := readPending(s.PendingFile())
	switch {
	case left == nil || left.Source == sourceHash(s.Data):
	case left.Held:
		err = cmp.Or(o.Follow(ctx, s.PendingFile(), true), errors.New("an earlier version has just been approved; try again"))
	default:
		err = os.Remove(s.PendingFile())
	}
	if err != nil && !errors.Is(err, ErrReturned) {
		return err
	}
	if len(s.Drafts) == 0 {
		return nil
	}
	plan, err := o.Prepare(ctx, s)
	if err == nil {
		_, err = o.Send(ctx, plan, nil)
	}
	return err
}
