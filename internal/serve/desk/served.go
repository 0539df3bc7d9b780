package desk

import (
	"bytes"
	"context"
	"errors"
	"net/http"
	"slices"

	registryv1 "github.com/cityproof/cityproof/api/cityproof/registry/v1"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/register/words"
)

// MaxServedUpload bounds a form behind a gate, in bytes.
const MaxServedUpload = 64 << 20

// TokenHeader carries Served.Token.
const TokenHeader = "Cityproof-Desk"

// Served describes a desk that stands behind a gate. See package gate.
type Served struct {
	Origin, City string // The desk's address is ORIGIN/CITY/.
	Token        string // Only the gate knows it.
	Node         string // of the city
	Officer      bool   // If not, the person can only draft.
	// Invitation is empty unless the person came with one, and has not finished joining.
	Invitation string
	// Asked is the request that she has sent with it before this desk was started, or nil.
	Asked *Asked
	// Paths are folders of the server, which no page shows.
	Paths []string
	// Guessing reports whether there were too many wrong passphrases of late.
	Guessing func() bool `json:"-"`
}

// IsColleague reports whether the person can only draft. s may be nil.
func (s *Served) IsColleague() bool { return s != nil && !s.Officer }

// RefusalError is an answer that needs only its message.
type RefusalError struct {
	Status int
	id     string
	args   []any
}

// Refuse returns a *RefusalError.
func Refuse(status int, id string, args ...any) error { return &RefusalError{status, id, args} }

// In returns the message in a language.
func (e *RefusalError) In(l *words.Language) words.Phrase { return l.Say(e.id, e.args...) }

func (e *RefusalError) Error() string { return e.In(words.English()).String() }

var (
	errColleague = Refuse(http.StatusForbidden, "served.colleague")
	errUnserved  = Refuse(http.StatusForbidden, "served.unserved")
	errGuessing  = Refuse(http.StatusTooManyRequests, "served.guessing")
	errUnsettled = Refuse(http.StatusConflict, "served.unsettled")
)

// admitServed refuses what the person may not do. It also reads the workspace, which a colleague may have changed.
func admitServed(v *visit, who audience) (err error) {
	d, s := v.desk, v.Served
	if s.Invitation == "" {
		d.opts.Workspace, err = d.opts.Setup.Folder(d.opts.Folder)
	}
	_, hasKey := v.uploads["key"] // Such a file says how much memory it takes to open it.
	switch {
	case who == unserved || hasKey:
		return errUnserved
	case who == officers && !s.Officer:
		return errColleague
	case v.r.PostForm.Has("passphrase") && s.Guessing():
		return errGuessing
	case err == nil && v.NeedsSetup() && !s.Officer:
		return errUnsettled
	}
	return err
}

// firstServed is the first start behind a gate, where nobody types an address or a folder.
func firstServed(v *visit) error {
	p, s := &v.desk.first, v.Served
	ctx, cancel := context.WithTimeout(v.r.Context(), nodePatience)
	defer cancel()
	if p.Language == "" && takeLanguage(v, p) != nil { // A form may be older than this desk.
		p.Language = v.Tag()
	}
	if s.Invitation != "" && !p.Invited {
		p.Address = s.Invitation
		err := takeInvitation(ctx, v.desk, p)
		closed, isClosed := errors.AsType[*InvitationError](err)
		isIn := isClosed && closed.Why == string(client.InvitationAdmitted) && isOfficer(ctx, v.desk)
		switch {
		case s.Asked != nil && (isIn || err == nil && !s.Asked.Pilot):
			p.Invited, p.Name, p.Asked, s.Asked = true, s.City, s.Asked, nil
			p.Asked.Trust = func(context.Context) error { return nil } // It was saved with the request.
		case isIn:
			s.Invitation = ""
		case isClosed:
			return Refuse(http.StatusForbidden, "served.join.over")
		case err != nil:
			return Refuse(http.StatusBadGateway, "desk.error.offline")
		}
	}
	if p.Invited {
		return v.join(p)
	}
	if v.typed("answer") != "address" {
		return v.show(http.StatusOK, "start", v.Say("start.title"), p)
	}
	v.r.PostForm.Set("address", s.Node)
	if v.Trouble = v.takeAddress(p); v.Trouble != nil {
		return v.show(http.StatusUnprocessableEntity, "start", v.Say("start.title"), p)
	}
	return v.goTo(v.Link("/start"))
}

// isOfficer reports whether the registry has the person's key. Somebody else may have joined for the city.
func isOfficer(ctx context.Context, d *Desk) bool {
	entry, _ := d.opts.Keyring.Entry(ctx, d.opts.Served.City) // Whoever has sent no request trusts no registry.
	return slices.ContainsFunc(entry.GetPublishers(), func(k *registryv1.PublisherKey) bool { return bytes.Equal(k.GetKey(), d.opts.Keyring.Key().Public) })
}
