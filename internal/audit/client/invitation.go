package client

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/url"

	"github.com/cityproof/cityproof/internal/register/declaration"
)

// InvitationState says whether an invitation can be used.
type InvitationState string

// The states of an invitation.
const (
	InvitationOpen     InvitationState = "open"
	InvitationUnknown  InvitationState = "unknown"  // the node never made it
	InvitationUsed     InvitationState = "used"     // only the key that used it may ask again
	InvitationExpired  InvitationState = "expired"  // it is too old
	InvitationReplaced InvitationState = "replaced" // the host has made a newer one
	InvitationAdmitted InvitationState = "admitted" // the city is a member
)

// Invited is the answer of POST /api/v1/invitation. It is the node's word, and proves nothing.
type Invited struct {
	State    InvitationState `json:"state"`
	City     string          `json:"city,omitempty"`
	Host     string          `json:"host,omitempty"` // the member that runs the node, if not the city
	HostName string          `json:"host_name,omitempty"`
	Pilot    bool            `json:"pilot,omitempty"`  // the invitation alone admits the city
	Shared   bool            `json:"shared,omitempty"` // the city runs in the process of a host that was a pilot
}

// AskInvitation asks a node about the code of an invitation. Nodes of earlier releases lack this
// address, and refuse it with various statuses. So any refusal counts as an open invitation without
// a host, and Apply has the last word.
func AskInvitation(ctx context.Context, node *Web, code string) (*Invited, error) {
	question, err := json.Marshal(map[string]string{"code": code})
	if err != nil {
		return nil, err
	}
	answer, err := node.postRaw(ctx, "api/v1/invitation", question, 4<<10)
	if errors.As(err, new(*url.Error)) {
		return nil, err
	}
	if err != nil {
		return &Invited{State: InvitationOpen}, nil
	}
	out := &Invited{}
	if json.Unmarshal(answer, out) != nil || !out.isWellFormed() {
		return nil, fmt.Errorf("%s does not answer as a node does", node)
	}
	out.HostName = printable(out.HostName)
	return out, nil
}

func (i *Invited) isWellFormed() bool {
	switch i.State {
	case InvitationUnknown:
		return i.City == "" && i.Host == ""
	case InvitationOpen, InvitationUsed, InvitationExpired, InvitationReplaced, InvitationAdmitted:
		return declaration.CheckMemberID(i.City) == nil && (i.Host == "" || declaration.CheckMemberID(i.Host) == nil)
	}
	return false
}
