package secretariat

import (
	"errors"
	"net/http"
	"strings"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/desk/frame"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/office/connect"
	"github.com/cityproof/cityproof/internal/office/invitees"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// invitePage is the data of templates/invite.html.
type invitePage struct {
	client.InviteRequest
	Signing *frame.Signing
	Made    *client.Link
}

// Groups returns the pilot's fingerprint as the officer will see it.
func (p *invitePage) Groups() []string { return connect.Groups(p.Made.Fingerprint) }

// invite takes the place of Admit in a pilot: it adds a city, and shows the link for its officer.
func (v *Visit) invite() error {
	if v.R.URL.Query().Has("towns") {
		return v.towns()
	}
	p, status := &invitePage{Signing: v.Node.Signing("")}, http.StatusOK
	if v.Posted() && p.Signing != nil {
		if v.Trouble = v.makeLink(p); v.Trouble != nil {
			p.Made, status = nil, http.StatusUnprocessableEntity
		} else {
			v.Trouble = v.remember(p.InviteRequest)
		}
	}
	return v.show(status, "invite", v.Say("office.admit"), p)
}

func (v *Visit) makeLink(p *invitePage) *frame.Trouble {
	p.City, p.Replace = v.Typed("city"), v.Typed("replace") != ""
	p.Remind, p.Language = strings.Fields(strings.ReplaceAll(v.Typed("remind"), ",", " ")), v.Typed("language")
	if declaration.CheckMemberID(p.City) != nil {
		return &frame.Trouble{Text: v.Say("invite.id.hint")}
	}
	return v.asSecretary(func(s invitees.Secretary) (err error) {
		p.Log, p.At = s.Log, s.Now()
		p.Made, err = client.Invite(v.R.Context(), s.Pilot, p.InviteRequest, s.Key)
		return err
	})
}

// remember keeps the addresses of invitations for the desk's letters. The links are good even if that fails.
func (v *Visit) remember(made ...client.InviteRequest) *frame.Trouble {
	if err := invitees.Remember(v.Drafts.Folder.Path("."), made...); err != nil {
		return v.TroubleOf("secretariat.unkept", err)
	}
	return nil
}

// asSecretary opens the officer's key for requests to the pilot.
func (v *Visit) asSecretary(ask func(invitees.Secretary) error) *frame.Trouble {
	err := v.Node.InOffice(v.R.Context(), func(o *office.Office) error {
		pilot, err := o.Web()
		if err != nil {
			return err
		}
		return ask(invitees.Secretary{Pilot: pilot, Log: o.Node.Known().Origin, Key: o.Key.Signer(), Now: o.Now})
	})
	if refused, ok := errors.AsType[*client.RefusedError](err); ok && v.Has("invite.refused."+refused.Reason) {
		return &frame.Trouble{Text: v.Say("invite.refused." + refused.Reason)}
	}
	switch {
	case errors.Is(err, signingkey.ErrPassphrase):
		return v.WrongPassphrase(err)
	case err != nil:
		return v.TroubleOf("invite.failed", err)
	}
	return nil
}
