package alliance

import (
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"strings"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/node/joining"
	"github.com/cityproof/cityproof/internal/register/words"
)

const invitationHint = "check the invitation with your node's operator, and that the node runs"

// ErrNoDNS means that the name in an invitation leads nowhere.
var ErrNoDNS = errors.New("the name has no DNS record yet")

// Look asks the node whether an invitation is good, and who hosts the city. It makes no key. The
// error may hold ErrNoDNS or a *joining.ClosedError.
func (p *Applicant) Look(ctx context.Context, a *app.App, invitation joining.Invitation) (*client.Invited, error) {
	node, err := a.Nodes.Web(invitation.URL)
	if err != nil {
		return nil, app.Usage(err, invitationHint)
	}
	invited, err := client.AskInvitation(ctx, node, invitation.Code)
	if missing, ok := errors.AsType[*net.DNSError](err); ok && missing.IsNotFound {
		return nil, app.Unknown(fmt.Errorf("%s: %w", term.Line(missing.Name), ErrNoDNS),
			"ask whoever manages your city's domain to set the record that your node's operator has named; it can take some hours to show")
	}
	if err != nil {
		return nil, app.Unknown(err, invitationHint)
	}
	if invited.State == client.InvitationOpen || invited.State == client.InvitationUsed && p.hasKey(a) {
		return invited, nil
	}
	return nil, closed(invited)
}

// hasKey reports whether the officer may be the one who has used an invitation. Her key is locked,
// so only her request can tell.
func (p *Applicant) hasKey(a *app.App) bool {
	if p.nameKeys(a) != nil {
		return false
	}
	_, err := os.Stat(p.Keys[0])
	return err == nil
}

// explainRefusal finds out whether a node has refused a request because of its invitation. An
// invitation that this very officer has used is no reason, so the refusal itself must say so too.
func explainRefusal(ctx context.Context, node *client.Web, code string, refusal error) error {
	invited, err := client.AskInvitation(ctx, node, code)
	if err == nil && invited.State != client.InvitationOpen {
		if why := closed(invited); strings.Contains(refusal.Error(), why.Error()) {
			return why
		}
	}
	return app.Unknown(refusal, invitationHint)
}

func closed(invited *client.Invited) error {
	err := &joining.ClosedError{State: invited.State, City: invited.City, Pilot: invited.Pilot}
	if invited.State == client.InvitationUnknown || invited.State == client.InvitationAdmitted {
		return app.Unknown(err, err.Hint()) // Scripts know this exit code for both.
	}
	return app.Refused(err, err.Hint())
}

// sayHost says what the desk says before the officer of a hosted city signs.
func sayHost(a *app.App, invited *client.Invited) {
	host := invited.Host
	if invited.HostName != "" {
		host += " (" + term.Line(invited.HostName) + ")"
	}
	a.Say("%s is hosted by %s.", invited.City, host)
	ids := []string{"hosted.cannot", "hosted.can", "hosted.public", "hosted.compare"}
	if invited.Pilot {
		ids = []string{"invite.host", "hosted.can"}
	}
	for _, id := range ids {
		a.Say("%s", a.Fit(words.English().Text(id)))
	}
}
