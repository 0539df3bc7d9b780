package desk

import (
	"errors"
	"net/http"
	"strconv"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/desk/frame"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/register/words"
)

// againPage is the data of templates/again.html.
type againPage struct {
	Text, Button words.Phrase
	Standing     words.Phrase // of a draft that goes in several batches
	Held         bool
	Signing      *frame.Signing
}

func (d *Desk) isHeld(name string) bool {
	return office.AwaitsSecond(d.folder().Path(d.folder().File(name)))
}

// unfinished returns the message that says why a signed draft is not published.
func (d *Desk) unfinished(name string) string {
	if d.isHeld(name) {
		return "desk.held"
	}
	return "desk.again"
}

// sendAgain finishes a publication that was cut off, or that waited for a colleague. The same bytes are sent, so nothing is
// published twice.
func (v *visit) sendAgain(name string) error {
	content, err := v.desk.folder().ReadFile(v.desk.folder().File(name))
	if err != nil {
		return err
	}
	source := func() (*office.Source, error) {
		return office.Signed(v.desk.folder().Path(v.desk.folder().File(name)), content, v.desk.opts.Workspace)
	}
	// Somebody may have put other records into the pending file.
	return v.sendSigned(name, "/drafts/"+name+"/check", source, func() error { return v.checkReceipt(name) })
}

// sendSigned is the page that sends what waits in a pending file, and then leads to the page check.
// If verify is not nil, it is called once the records are in the log.
func (v *visit) sendSigned(name, check string, source func() (*office.Source, error), verify func() error) error {
	d := v.desk
	ctx, file := v.R.Context(), d.folder().Path(d.folder().File(name))
	s := v.signing("")
	send := v.Posted() && s != nil
	if send && d.isHeld(name) { // Sending can't tell whether it still waits.
		err := v.inOffice(ctx, func(o *office.Office) error { return o.Follow(ctx, file, v.R.PostForm.Has("back")) })
		switch send, s.Wrong = err == nil, errors.Is(err, signingkey.ErrPassphrase); {
		case errors.Is(err, office.ErrReturned):
			return v.GoTo(v.Link(check, "returned", "1"))
		case errors.Is(err, client.ErrWaiting):
			v.Trouble = &frame.Trouble{Text: v.Say("desk.held.still")}
		case !send && !s.Wrong:
			v.Trouble = v.unsent("desk.error.again", err)
		}
	}
	switch {
	case !send:
	case v.resend(name, source, s) && verify != nil:
		if err := verify(); err != nil {
			return err
		}
		return v.GoTo(v.Link(check))
	case !d.folder().IsPending(name):
		return v.GoTo(v.Link(check))
	case v.Trouble != nil && !v.Trouble.Unchecked:
		v.Trouble.Text = v.Say("desk.error.again")
	}
	id := d.unfinished(name)
	var standing words.Phrase
	if n, ok := office.StandingOf(file); ok {
		standing = v.Say("desk.again.standing", "done", strconv.Itoa(n.InLog), "signed", strconv.Itoa(n.Unsure+n.Waiting), "rest", strconv.Itoa(n.Unsent))
	}
	return v.show(http.StatusOK, "again", v.Say(id), againPage{v.Say(id + ".text"), v.Say(id + ".button"), standing, d.isHeld(name), s})
}

// resend is publish for a draft that is signed already.
func (v *visit) resend(name string, signed func() (*office.Source, error), s *frame.Signing) bool {
	source, err := signed()
	if err != nil {
		v.Trouble = v.TroubleOf("desk.error.again", err)
		return false
	}
	return v.publish(name, source, s, nil)
}
