package desk

import (
	"errors"
	"net/http"
	"slices"
	"time"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/alliance/ticket"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/desk/frame"
	"github.com/cityproof/cityproof/internal/drafting/interview"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/register/declaration"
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
	city := v.city(atOnce)
	p := complaintsPage{Signing: v.signing(""), Letters: v.loggedComplaints(city)}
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
	p.Letters = append(p.Letters, v.missingComplaint(city, letters)...)
	for _, l := range slices.DeleteFunc(letters, isAnswered) {
		t := task{When: v.Say("desk.complaints.due", "date", v.Date(l.DueOn)), Title: v.nameOf(city, l.About), About: words.Own(l.Text, ""),
			Late: l.DueOn < city.Now.UTC().Format(time.DateOnly), Action: v.answerLink(l.About, l.Hash)}
		t.Links = []link{{v.Say("order.erase.record"), v.Link("/erase/" + l.About)}}
		if l.Text == "" {
			t.About = v.Say("pages.erased")
		}
		p.Letters = append(p.Letters, t)
	}
	return v.show(http.StatusOK, "complaints", v.Say("desk.complaints.open", "n", len(p.Letters)), p)
}

// loggedComplaints returns the unanswered complaints that the city has published as notices. They
// came without a ticket, so the tray does not have them.
func (v *visit) loggedComplaints(city *interview.City) (out []task) {
	isAnswered := map[string]bool{}
	for _, r := range city.Records {
		if n := r.Body.GetNotice(); n.GetType() == declarationv1.NoticeType_NOTICE_TYPE_RESPONSE {
			isAnswered[n.GetInReplyTo()] = true
		}
	}
	for _, r := range city.Records {
		subject := r.Statement.Subject.String()
		if r.Body.GetNotice().GetType() == declarationv1.NoticeType_NOTICE_TYPE_COMPLAINT && r.Statement.Provenance == declaration.CityOwn && !isAnswered[subject] {
			out = append(out, task{
				When: words.Plain(v.Day(r.Statement.DeclaredAt)), Title: v.nameOf(city, subject),
				About: v.Say("settle.complaint.logged"), Action: v.answerLink(subject, ""),
			})
		}
	}
	return out
}

// missingComplaint returns the complaint that the address names, if the tray lacks it. The log
// counts it all the same, so the city must still be able to answer.
func (v *visit) missingComplaint(city *interview.City, letters []ticket.Letter) []task {
	about, day := v.R.URL.Query().Get("about"), v.R.URL.Query().Get("received")
	if city.Find(about) == nil || !rulebook.IsDay(day) || slices.ContainsFunc(letters, func(l ticket.Letter) bool { return l.About == about && l.ReceivedOn == day }) {
		return nil
	}
	return []task{{When: words.Plain(v.Date(day)), Title: v.nameOf(city, about), About: v.Say("settle.complaint.missing"), Action: v.answerLink(about, "")}}
}
