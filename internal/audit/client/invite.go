package client

import (
	"context"
	"crypto"
	"encoding/json"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// InviteType is the DSSE payload type of an InviteRequest.
const InviteType = "application/vnd.cityproof.invite.v1+json"

// InviteRequest is what a pilot's secretariat signs for POST /api/v1/invite.
type InviteRequest struct {
	Log  string    `json:"log"` // the origin of the secretariat's log
	At   time.Time `json:"at"`
	City string    `json:"city"`
	// Replace ends the invitation of a city that has not joined yet, and makes a new one.
	Replace bool `json:"replace,omitempty"`
	// Remind has the addresses that get a new city's reminders, in a Language.
	Remind   []string `json:"remind,omitempty"`
	Language string   `json:"language,omitempty"`
	// Send has the pilot mail the link to those addresses.
	Send bool `json:"send,omitempty"`
	// Name is what that mail calls the city. It is not kept.
	Name string `json:"name,omitempty"`
}

// The reasons of the *RefusedError with which a pilot answers an InviteRequest.
const (
	InviteTaken   = "taken"             // a member has or had the id
	InviteWaiting = "waiting"           // the city is invited already
	InviteAbsent  = "absent"            // there is no invitation to replace
	InviteCountry = "country"           // the id begins with no country's code
	InviteFull    = "the pilot is full" // this begins a longer reason
)

// InviteSealed is the reason for which a sealed pilot refuses an invitation, a request to join and any act.
const InviteSealed = "the pilot is sealed, to become an alliance: do this again after that"

// Link is the answer to an InviteRequest.
type Link struct {
	City        string    `json:"city"`
	URL         string    `json:"url"`
	Invitation  string    `json:"invitation"`
	Expires     time.Time `json:"expires"`
	Fingerprint string    `json:"fingerprint"` // of the pilot's root.json
}

// Invite asks a pilot to add a city.
func Invite(ctx context.Context, pilot *Web, req InviteRequest, secretary crypto.Signer) (*Link, error) {
	signed, err := req.sign(secretary)
	if err != nil {
		return nil, err
	}
	link := &Link{}
	return link, pilot.post(ctx, "api/v1/invite", signed, 4<<10, link)
}

func (req InviteRequest) sign(secretary crypto.Signer) ([]byte, error) {
	b, err := json.Marshal(req)
	if err != nil {
		return nil, err
	}
	signed, err := declaration.Sign(InviteType, b, secretary)
	if err != nil {
		return nil, err
	}
	return signed.Format(), nil
}

// Invitees is the answer of POST /api/v1/invitees.
type Invitees struct {
	Cities []Invitee `json:"cities"`
	Room   int       `json:"room"` // for more cities
}

// Invitee is a city that a pilot knows.
type Invitee struct {
	City    string    `json:"city"`
	Name    string    `json:"name,omitempty"` // once it has joined
	State   string    `json:"state"`
	Expires time.Time `json:"expires,omitzero"` // of its link, until then
}

// ByState returns the cities in each state.
func (all *Invitees) ByState() map[string][]Invitee {
	out := map[string][]Invitee{}
	for _, c := range all.Cities {
		out[c.State] = append(out[c.State], c)
	}
	return out
}

// The states of an Invitee.
const (
	InviteeInvited     = "invited"
	InviteeUndelivered = "undelivered" // invited, but the mail has not got through
	InviteeExpired     = "expired"
	InviteeJoined      = "joined"
	InviteePublished   = "published" // more than its record about itself
	InviteeLeft        = "left"
	InviteeUnserved    = "unserved" // its folder is missing or can't be read
)

// ListInvitees asks a pilot for all its cities. The request names none.
func ListInvitees(ctx context.Context, pilot *Web, req InviteRequest, secretary crypto.Signer) (*Invitees, error) {
	signed, err := req.sign(secretary)
	if err != nil {
		return nil, err
	}
	all := &Invitees{}
	return all, pilot.post(ctx, "api/v1/invitees", signed, 4<<20, all)
}

// Admission is the body of POST /api/v1/admission.
type Admission struct {
	Code    string          `json:"code"`    // of the invitation
	Request json.RawMessage `json:"request"` // an act that all of the city's keys have signed
}

// Admit has a pilot sign an invited city's request for the secretariat, and enter it.
func Admit(ctx context.Context, node *Web, code string, request *act.Act) (*Submitted, error) {
	b, err := json.Marshal(Admission{code, request.Format()})
	if err != nil {
		return nil, err
	}
	done := &Submitted{}
	return done, node.post(ctx, "api/v1/admission", b, 4<<10, done)
}
