package invitees

import (
	"context"
	"crypto"
	"encoding/csv"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/register/words"
)

// Secretary signs requests to a pilot.
type Secretary struct {
	Pilot *client.Web
	Log   string // the origin of the secretariat's log
	Key   crypto.Signer
	Now   func() time.Time
}

// Known returns all towns that the pilot knows.
func (s Secretary) Known(ctx context.Context) (*client.Invitees, error) {
	return client.ListInvitees(ctx, s.Pilot, client.InviteRequest{Log: s.Log, At: s.Now()}, s.Key)
}

// Plan sets each town's state, and returns how many are new. It fails if those can't all be invited.
func (s Secretary) Plan(ctx context.Context, towns []Town) (fresh int, err error) {
	known, err := s.Known(ctx)
	if err != nil {
		return 0, err
	}
	var bad []error
	for i, t := range towns {
		at := slices.IndexFunc(known.Cities, func(c client.Invitee) bool { return c.City == t.City })
		if at >= 0 {
			towns[i].State = known.Cities[at].State
			continue
		}
		fresh++
		for _, c := range known.Cities {
			if strings.EqualFold(c.Name, t.Name) && c.State != client.InviteeLeft && !slices.ContainsFunc(towns, func(t Town) bool { return t.City == c.City }) {
				bad = append(bad, fmt.Errorf(`row %d, %.60q: the member %s has that name: write its id into a column "id", or give it a row of its own`, t.Line, t.Name, c.City))
			}
		}
	}
	if fresh > known.Room {
		bad = append(bad, fmt.Errorf("%d towns are new, and the pilot has room for %d more", fresh, known.Room))
	}
	return fresh, errors.Join(bad...)
}

// Invite invites the new towns, and calls made after each. It stops at the first error. With send,
// the pilot mails each link.
func (s Secretary) Invite(ctx context.Context, towns []Town, send bool, made func(Town) error) error {
	for i, t := range towns {
		if t.State != New {
			continue
		}
		req := t.request()
		req.Log, req.At, req.Send = s.Log, s.Now(), send
		link, err := client.Invite(ctx, s.Pilot, req, s.Key)
		if err != nil {
			return fmt.Errorf("inviting %s: %w", t.City, err)
		}
		towns[i].Link, towns[i].State = link, client.InviteeInvited
		if err := made(towns[i]); err != nil {
			return err
		}
	}
	return nil
}

func (t Town) request() client.InviteRequest {
	return client.InviteRequest{City: t.City, Name: t.Name, Remind: t.Mail, Language: t.Language}
}

// Made returns the invitations that Invite has made for some towns, for Remember.
func Made(towns []Town) (made []client.InviteRequest) {
	for _, t := range towns {
		if t.Link != nil {
			made = append(made, t.request())
		}
	}
	return made
}

// LinkHeads are the columns of a file of links, which is made for a mail merge.
const LinkHeads = "id,name,mail,link,expires\n"

// Mark begins a new file. Without it, Excel and Word take UTF-8 for another encoding.
const Mark = "\ufeff"

// WriteLink writes an invited town's row of such a file.
func WriteLink(w io.Writer, t Town) error {
	return csv.NewWriter(w).WriteAll([][]string{{t.City, words.Cell(t.Name), words.Cell(strings.Join(t.Mail, ", ")), t.Link.Invitation, t.Link.Expires.Format(time.DateOnly)}})
}
