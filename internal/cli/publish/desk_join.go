package publish

import (
	"context"
	"errors"
	"path/filepath"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/desk/start"
	"github.com/cityproof/cityproof/internal/office/membership"
)

// applicant returns an applicant with the desk's key files.
func (o *access) applicant() *membership.Applicant {
	if o.p.file == "" {
		return &membership.Applicant{}
	}
	return &membership.Applicant{Keys: []string{o.p.file, filepath.Join(filepath.Dir(o.p.file), "recovery.key")}}
}

// Invited implements start.Setup.
func (o *access) Invited(ctx context.Context, text string) (*client.Invited, error) {
	invitation, err := membership.ParseInvitation(text)
	if err != nil {
		return nil, err
	}
	invited, err := o.applicant().Look(ctx, o.a.Profile(), invitation)
	return invited, forDesk(err)
}

// forDesk marks the errors for which the desk has words of its own.
func forDesk(err error) error {
	if closed, ok := errors.AsType[*membership.ClosedError](err); ok {
		return &start.InvitationError{Err: err, Why: string(closed.State), ForHost: closed.Command()}
	}
	if errors.Is(err, membership.ErrNoDNS) {
		return &start.InvitationError{Err: err, Why: "dns"}
	}
	return err
}

// Ask implements start.Setup with the code of join-request.
func (o *access) Ask(ctx context.Context, text, name, host, passphrase string) (*start.Asked, error) {
	invitation, err := membership.ParseInvitation(text)
	if err != nil {
		return nil, err
	}
	applicant := o.applicant()
	applicant.Name, applicant.Host = name, host
	applicant.Choose = func() (string, error) { return passphrase, nil }
	applicant.Open = func(string) (string, error) { return passphrase, nil }
	if o.seat != nil {
		if applicant.Held, err = o.seatKeys(ctx, text, passphrase); err != nil {
			return nil, err
		}
	}
	request, err := applicant.Sign(ctx, o.a.Profile(), invitation)
	if err != nil {
		return nil, forDesk(err)
	}
	offer := &start.Offer{Node: invitation.URL, Trust: func(context.Context) error { return nil }}
	if request.Root != nil {
		if offer, err = o.allianceOffer(ctx, invitation.URL, request.Root); err != nil {
			return nil, err
		}
	}
	offer.City = request.Member.ID()
	if err := o.noteKey(request.Keys[0], ""); err != nil {
		return nil, err
	}
	asked := &start.Asked{Offer: offer, Number: request.Number(), Country: request.Member.Entry.GetCountry(), Keys: request.Keys}
	if request.Keys = nil; o.seat == nil {
		if err := request.Send(ctx, o.a.Profile()); err != nil {
			return nil, err
		}
		asked.Recovery = applicant.Keys[1]
		return asked, nil
	}
	if request.Member.Entry.GetKind() == membership.SecretariatKind {
		return nil, errSecretariat
	}
	if request.Root == nil {
		return nil, errors.New("the alliance is still being founded, and its founders join from their own computers")
	}
	asked.Send = func(ctx context.Context) error {
		if err := offer.Trust(ctx); err != nil { // It names the registry, which the desk may not call otherwise.
			return err
		}
		err := request.Send(ctx, o.a.Profile())
		if closed, ok := errors.AsType[*membership.ClosedError](err); ok && closed.State == client.InvitationAdmitted {
			if _, m, _ := membership.FindMember(ctx, o.a.Profile(), "", offer.City); m != nil && m.Equal(request.Member) {
				return nil // Only the answer was lost.
			}
		}
		if err == nil {
			return o.seat.Sent(asked)
		}
		return forDesk(err)
	}
	return asked, nil
}
