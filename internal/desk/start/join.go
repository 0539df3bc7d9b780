package start

import (
	"context"
	"errors"
	"net/http"

	"github.com/cityproof/cityproof/internal/desk/frame"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/office/connect"
	"github.com/cityproof/cityproof/internal/office/membership"
)

// takeInvitation asks the node about an invitation, before the officer makes a key for it.
func takeInvitation(ctx context.Context, v *Visit, p *Progress) error {
	invited, err := v.Setup.Invited(ctx, p.Address)
	if err == nil {
		p.Invited, p.Host, p.HostName, p.ToPilot = true, invited.Host, invited.HostName, invited.Pilot
		p.Terms = invited.Terms
	}
	return err
}

// JoiningPoints says what the invited city agrees to, in the language of the page.
func (v *Visit) JoiningPoints() []membership.Point {
	invitation, _ := membership.ParseInvitation(v.Progress.Address) // Without one, the rule book gets no link.
	return membership.SayTerms(v.Language, v.Progress.Terms, invitation.URL)
}

// invitationTrouble words an error. id is the message for one that has none of its own.
func (v *Visit) invitationTrouble(id string, err error) *frame.Trouble {
	known, ok := errors.AsType[*connect.InvitationError](err)
	if !ok {
		return v.keyTrouble(id, err)
	}
	t := &frame.Trouble{Text: v.Say("hosted.invitation." + known.Why)}
	if known.ForHost != "" {
		t.Details = []string{known.ForHost}
	}
	return t
}

// join is the first start of an officer who has an invitation.
func (v *Visit) join(p *Progress) error {
	answer := v.Typed("answer")
	switch unsent := p.Asked != nil && p.Asked.Send != nil; {
	case answer == "printed" && (p.Asked == nil || v.Typed("number") != p.Asked.Number.String()):
		v.Trouble = &frame.Trouble{Text: v.Say("desk.join.failed")}
	case answer == "printed" && unsent:
		if err := p.Asked.Send(v.R.Context()); err != nil { // It may have arrived, so she must keep her sheets.
			v.Trouble = v.invitationTrouble("desk.error.again", err)
			return v.showSheets(sheetsPage{Asked: p.Asked})
		}
		p.Asked.Send = nil
		p.spare = nil
	case !v.Posted(), answer == "printed", unsent && answer != "ask":
	case answer == "ask":
		keys := v.keysOnReload(p)
		if keys == nil {
			keys, v.Trouble = v.askToJoin(p)
		}
		if v.Trouble == nil {
			return v.showSheets(sheetsPage{Node: p.Asked.Node, City: p.Asked.City, Keys: keys, Asked: p.Asked})
		}
	case answer == "same" && p.Asked != nil && v.Typed("number") == p.Asked.Number.String():
		if v.Trouble = v.compared(p.Asked.Offer); v.Trouble == nil {
			v.Trouble = v.settle(p, p.Asked.Node, p.Asked.City)
		}
		if v.Trouble == nil {
			return v.GoTo(v.Link("/"))
		}
	default:
		p.Invited, p.Asked = false, nil
		if v.Served != nil && answer == "other" {
			return frame.Refuse(http.StatusConflict, "served.join.stopped")
		} else if v.Served != nil {
			return frame.Refuse(http.StatusConflict, "desk.join.stopped")
		}
		v.Trouble = &frame.Trouble{Text: v.Say("desk.join.stopped")}
		if p.ToPilot {
			v.Trouble.Text = v.Say("invite.different")
		} else if answer == "other" {
			v.Trouble.Text = v.Say("hosted.different.text")
		}
		return v.ShowFirst(http.StatusOK)
	}
	status := http.StatusOK
	if v.Trouble != nil {
		status = http.StatusUnprocessableEntity
	}
	if v.Served != nil && p.Sent() == nil && v.Keyring.Key().Version != "" {
		v.Notice = &frame.Notice{Text: v.Say("served.join.again")}
	}
	if p.Sent() != nil && !p.Asked.Pilot {
		return v.show(status, "join", v.Say("desk.join.call"), p)
	}
	return v.show(status, "join", v.Say("desk.join"), p)
}

// Sent returns the request once it is sent, or nil.
func (p *Progress) Sent() *connect.Asked {
	if p.Asked == nil || p.Asked.Send != nil {
		return nil
	}
	return p.Asked
}

// keysOnReload returns the keys of a served desk's sheets if the form that made them is sent again, or else nil.
// She may have printed them, and other keys would make that paper worthless.
func (v *Visit) keysOnReload(p *Progress) []*signingkey.Key {
	if p.Asked == nil || p.Asked.Send == nil || p.spare == nil || p.Name != v.Typed("name") {
		return nil
	}
	own, err := v.Keyring.Unlock(v.R.PostFormValue("passphrase"))
	if err != nil || takeLanguage(v, p) != nil {
		return nil
	}
	return []*signingkey.Key{own, p.spare}
}

// askToJoin makes the city's request, and returns the keys for the sheets.
func (v *Visit) askToJoin(p *Progress) ([]*signingkey.Key, *frame.Trouble) {
	p.Name = v.Typed("name")
	p.Asked = nil
	p.spare = nil
	if v.Served != nil {
		if t := takeLanguage(v, p); t != nil {
			return nil, t
		}
	}

	hadSheets := v.Served != nil && v.Keyring.Key().Version != ""
	passphrase, err := v.newPassphrase()
	if err == nil {
		p.Asked, err = v.Setup.Ask(v.R.Context(), p.Address, p.Name, p.Host, passphrase)
	}
	if err != nil {
		return nil, v.invitationTrouble("desk.join.failed", err)
	}

	keys := p.Asked.Keys
	p.Asked.Keys = nil
	if p.Asked.Send != nil && len(keys) > 1 {
		p.spare = keys[1]
	}
	if hadSheets { // The earlier spare key is gone, for example because the desk was started again.
		v.Notice = &frame.Notice{Text: v.Say("start.sheet.replaces")}
	}
	return keys, nil
}
