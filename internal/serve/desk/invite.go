package desk

import (
	"errors"
	"net/http"
	"strings"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// invitePage is the data of templates/invite.html.
type invitePage struct {
	client.InviteRequest
	Signing *signing
	Made    *client.Link
}

// Groups returns the pilot's fingerprint as the officer will see it.
func (p *invitePage) Groups() []string { return (&Offer{Fingerprint: p.Made.Fingerprint}).Groups() }

// invite takes the place of admit in a pilot: it adds a city, and shows the link for its officer.
func (v *visit) invite() error {
	p, status := &invitePage{Signing: v.signing("")}, http.StatusOK
	if v.posted() && p.Signing != nil {
		if v.Trouble = v.makeLink(p); v.Trouble != nil {
			p.Made, status = nil, http.StatusUnprocessableEntity
		}
	}
	return v.show(status, "invite", v.Say("office.admit"), p)
}

func (v *visit) makeLink(p *invitePage) *trouble {
	p.City, p.Replace = v.typed("city"), v.typed("replace") != ""
	p.Remind, p.Language = strings.Fields(strings.ReplaceAll(v.typed("remind"), ",", " ")), v.typed("language")
	if declaration.CheckMemberID(p.City) != nil {
		return &trouble{Text: v.Say("invite.id.hint")}
	}
	err := v.inOffice(v.r.Context(), func(o *office.Office) error {
		pilot, err := o.Web()
		if err == nil {
			p.Log, p.At = o.Node.Known().Origin, o.Now()
			p.Made, err = client.Invite(v.r.Context(), pilot, p.InviteRequest, o.Key.Signer())
		}
		return err
	})
	if refused, ok := errors.AsType[*client.RefusedError](err); ok && v.Has("invite.refused."+refused.Reason) {
		return &trouble{Text: v.Say("invite.refused." + refused.Reason)}
	}
	switch {
	case errors.Is(err, signingkey.ErrPassphrase):
		return &trouble{Text: v.Say("desk.wrong.passphrase")}
	case err != nil:
		return v.troubleOf("invite.failed", err)
	}
	return nil
}
