package node

import (
	"cmp"
	"errors"
	"fmt"
	"net/http"
	"os"
	"slices"
	"time"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/notify"
	"github.com/cityproof/cityproof/internal/node/folder"
	"github.com/cityproof/cityproof/internal/node/hosting"
	"github.com/cityproof/cityproof/internal/node/reply"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/describe"
)

// known returns the ids of all cities that are or were members, or have a folder.
func (v *inviter) known() ([]string, error) {
	folders, err := os.ReadDir(v.whole.Cities)
	if err != nil {
		return nil, err
	}
	var ids []string
	for _, folder := range folders {
		ids = append(ids, folder.Name())
	}
	for _, m := range v.alliance.Known().Members() {
		ids = append(ids, m.ID())
	}
	slices.Sort(ids)
	return slices.DeleteFunc(slices.Compact(ids), func(id string) bool { return id == v.cfg.City || declaration.CheckMemberID(id) != nil }), nil
}

// checkRoom refuses one more city while the pilot is sealed, or if it could then never change its witnesses.
func (v *inviter) checkRoom(city string) error {
	if v.alliance.Crossing.Stage() != folder.Open {
		return &client.RefusedError{Reason: client.InviteSealed}
	}
	ids, err := v.known()
	if err != nil {
		return err
	}
	if most := hosting.MaxCitiesAt(v.origin); len(ids) >= most && !slices.Contains(ids, city) {
		return &client.RefusedError{Reason: fmt.Sprintf(client.InviteFull+": root.json has room for the logs of %d cities, former and invited ones included. "+
			"Delete the folders of those that will never join, or found another pilot", most)}
	}
	return nil
}

// list answers POST /api/v1/invitees. A request could be sent again, so the answer has no link or address.
func (v *inviter) list(w http.ResponseWriter, r *http.Request) {
	req, err := v.verifyRequest(http.MaxBytesReader(w, r.Body, 4<<10))
	if err == nil && req.City != "" {
		err = errors.New("this request is for an invitation")
	}
	if err != nil {
		http.Error(w, "only the secretariat may see who is invited: "+err.Error(), http.StatusForbidden)
		return
	}
	ids, err := v.known()
	if err != nil {
		v.fail(w, err)
		return
	}
	sites := map[string]*site{}
	for _, s := range v.sites() {
		sites[s.cfg.City] = s
	}
	out := client.Invitees{Cities: []client.Invitee{}, Room: max(0, hosting.MaxCitiesAt(v.origin)-len(ids))}
	for _, id := range ids {
		if m := v.alliance.Known().Member(id); m != nil && m.Entry.GetOperator() != v.cfg.City { // It has a node of its own.
			continue
		}
		out.Cities = append(out.Cities, v.describe(id, sites[id]))
	}
	reply.Private(w, out)
}

// describe takes nil for a city that is not served here.
func (v *inviter) describe(id string, s *site) client.Invitee {
	out := client.Invitee{City: id, State: client.InviteeUnserved}
	m := v.alliance.Known().Member(id)
	if m != nil {
		out.Name = m.Entry.GetName()
	}
	switch {
	case m != nil && m.Left:
		out.State = client.InviteeLeft
	case s == nil:
	case m == nil:
		out.State, out.Expires = s.invitationState()
		if v.outbox.FailsFor(id) {
			out.State = client.InviteeUndelivered
		}
	default:
		out.State = s.memberState()
	}
	return out
}

func (s *site) memberState() string {
	for _, kind := range declaration.Kinds() {
		has, err := s.ledger.HasAny(kind)
		if err != nil {
			return client.InviteeUnserved
		}
		if has && kind != declaration.Member {
			return client.InviteePublished
		}
	}
	return client.InviteeJoined
}

func (s *site) invitationState() (state string, expires time.Time) {
	p, err := s.applicant()
	if err != nil {
		return client.InviteeUnserved, expires
	}
	newest, err := p.invitations.Newest()
	if err != nil {
		return client.InviteeUnserved, expires
	}
	if !newest.Expires.IsZero() && !s.whole.Now().Before(newest.Expires) {
		return client.InviteeExpired, newest.Expires
	}
	return client.InviteeInvited, newest.Expires
}

// mail queues a link for the officers of its city, if that is asked for. It leaves the fingerprint out, which must reach
// them by another way.
func (v *inviter) mail(req client.InviteRequest, link string) {
	if !req.Send {
		v.outbox.Send(req.City, notify.Message{})
		return
	}
	l := words.In(req.Language)
	name := cmp.Or(req.Name, describe.NameFromID(req.City).String())
	subject := l.Text("invite.mail", "pilot", v.alliance.Root().Terms.Name, "city", name)
	how := l.Text("invite.mail.text")
	if !v.alliance.Root().IsPilot() {
		how = l.Text("invite.mail.grown")
	}
	v.outbox.Send(req.City, notify.Message{Subject: subject, Text: subject + "\n\n" + how + " " + l.Text("invite.once"), URL: link, Secret: true})
}
