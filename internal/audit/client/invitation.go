package client

import (
	"context"
	"encoding/json"
	"fmt"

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
	// Restored goes with InvitationUnknown. It says that a restore from a backup has ended all earlier invitations.
	Restored bool `json:"restored,omitempty"`
	// Terms is nil unless they were asked for.
	Terms *JoiningTerms `json:"terms,omitempty"`
}

// InvitationQuestion is the body of POST /api/v1/invitation.
type InvitationQuestion struct {
	Code string `json:"code"`
	// Terms asks for Invited.Terms.
	Terms bool `json:"terms,omitempty"`
}

// JoiningTerms are what a city takes on by joining.
type JoiningTerms struct {
	// Duties is empty if the node could not read the rule book.
	Duties []JoiningDuty `json:"duties,omitempty"`
	// Licence and Operator are the web addresses of the data's licence and of the operator's terms. Either may be empty.
	Licence  string `json:"licence,omitempty"`
	Operator string `json:"operator,omitempty"`
	// Language is the tag that the city was invited in, or empty.
	Language string `json:"language,omitempty"`
}

// JoiningDuty is a rule of the book in force that has a period.
type JoiningDuty struct {
	Rule     string `json:"rule"`
	Sentence string `json:"sentence"` // as the book has it
	// Days counts from the admission. It is nil for a rule whose sentence names its period.
	Days *int `json:"days,omitempty"`
}

// maxInvited bounds the answer about an invitation, in bytes. It has room for every rule of a book.
const maxInvited = 256 << 10

// AskInvitation asks a node about the code of an invitation.
func AskInvitation(ctx context.Context, node *Web, code string) (*Invited, error) {
	return askInvitation(ctx, node, InvitationQuestion{Code: code})
}

// AskInvitationTerms is like AskInvitation, and also asks what the city takes on.
func AskInvitationTerms(ctx context.Context, node *Web, code string) (*Invited, error) {
	return askInvitation(ctx, node, InvitationQuestion{Code: code, Terms: true})
}

func askInvitation(ctx context.Context, node *Web, q InvitationQuestion) (*Invited, error) {
	question, err := json.Marshal(q)
	if err != nil {
		return nil, err
	}
	answer, err := node.postRaw(ctx, "api/v1/invitation", question, maxInvited)
	if err != nil {
		return nil, err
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
