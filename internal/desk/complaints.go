package desk

import (
	"errors"
	"net/http"
	"slices"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/ticket"
	"github.com/cityproof/cityproof/internal/desk/frame"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/register/words"
)

// complaintsPage is the data of templates/complaints.html.
type complaintsPage struct {
	Signing *frame.Signing // set while the passphrase is needed
	Letters []task
	// Kept are all whose texts the node still has, answered or not, and Erasing signs the form that erases some.
	Kept    []ticket.Letter
	Erasing *frame.Signing
	Erased  bool
}

// complaints shows the unanswered complaints. Only an officer's key opens the tray.
func (v *visit) complaints() error {
	city, p := v.city(whileWriting), complaintsPage{Signing: v.signing("")}
	if p.Signing == nil || p.Signing.Locked && !v.Posted() {
		return v.show(http.StatusOK, "complaints", v.Say("desk.complaints"), p)
	}
	var letters []ticket.Letter
	err := v.inOffice(v.R.Context(), func(o *office.Office) (err error) {
		for _, hash := range v.R.PostForm["erase"] {
			if err := o.EraseLetter(v.R.Context(), hash); err != nil {
				return err
			}
		}
		letters, err = o.Letters(v.R.Context())
		return err
	})
	if p.Signing.Wrong = errors.Is(err, signingkey.ErrPassphrase); p.Signing.Wrong {
		return v.show(http.StatusConflict, "complaints", v.Say("desk.complaints"), p)
	} else if err != nil {
		return err
	}
	p.Erasing, p.Signing, p.Erased = p.Signing, nil, v.R.PostForm.Has("erase")
	p.Kept = slices.DeleteFunc(slices.Clone(letters), func(l ticket.Letter) bool { return l.Text == "" })
	for _, l := range slices.DeleteFunc(letters, isAnswered) {
		t := task{When: v.Say("desk.complaints.due", "date", v.Date(l.DueOn)), Title: words.Own(l.About, ""), About: words.Own(l.Text, ""),
			Late: l.DueOn < city.Now.UTC().Format(time.DateOnly), Action: link{v.Say("desk.action.answer"), v.Link("/new/response", "about", l.About, "ticket", l.Hash)}}
		t.Links = []link{{v.Say("order.erase.record"), v.Link("/erase/" + l.About)}}
		if l.Text == "" {
			t.About = v.Say("pages.erased")
		}
		if r := city.Find(l.About); r != nil {
			t.Title = city.Name(r.Body, v.Language)
		}
		p.Letters = append(p.Letters, t)
	}
	return v.show(http.StatusOK, "complaints", v.Say("desk.complaints.open", "n", len(p.Letters)), p)
}
