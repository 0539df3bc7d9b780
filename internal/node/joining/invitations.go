package joining

import (
	"crypto/sha256"
	"crypto/subtle"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"time"

	registryv1 "github.com/cityproof/cityproof/api/cityproof/registry/v1"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/ground/userfile"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/office/membership"
)

const (
	// InvitationsFile lies beside the node key.
	InvitationsFile = "invitations"
	// MaxInvitationsBytes bounds that file.
	MaxInvitationsBytes = 64 << 10
)

// Invitations are those that a host has made for a node. Their file holds no code, because each
// code follows from the node key and a time:
//
//	made 2027-01-04T09:30:00Z
//	used 2027-01-04T09:30:00Z SHA-256-OF-THE-OFFICER'S-KEY
//
// The host's command and the running node only append to it, so they need no lock and the node
// needs no restart. A node without the file has the one invitation of Node.Invitation.
type Invitations struct {
	node *Node
	file string
}

// InvitationsOf returns the invitations of a member's node.
func InvitationsOf(n *Node, m config.Member) Invitations {
	return Invitations{n, filepath.Join(filepath.Dir(m.Keys.Node), InvitationsFile)}
}

// Issued is an invitation with what has become of it.
type Issued struct {
	membership.Invitation
	// Expires is zero for the invitation of a city's own node.
	Expires time.Time

	made, usedBy string
}

// State says whether the officer with a key, as Bearer names it, may use the node's newest invitation.
func (i Issued) State(bearer string, now time.Time) client.InvitationState {
	switch {
	case i.usedBy != "" && i.usedBy != bearer:
		return client.InvitationUsed
	case !i.Expires.IsZero() && !now.Before(i.Expires):
		return client.InvitationExpired
	}
	return client.InvitationOpen
}

// Bearer names the first officer's key in a request.
func Bearer(wish *registryv1.Member) string {
	if len(wish.GetPublishers()) == 0 {
		return ""
	}
	return fmt.Sprintf("%x", sha256.Sum256(wish.GetPublishers()[0].GetKey()))
}

// MadeLine returns the line of the file that makes a new invitation.
func MadeLine(now time.Time) string { return "made " + now.UTC().Format(time.RFC3339Nano) + "\n" }

// read returns at least one invitation, the oldest first.
func (v Invitations) read() (all []Issued, err error) {
	text, err := userfile.ReadText(v.file, MaxInvitationsBytes)
	if errors.Is(err, fs.ErrNotExist) {
		own, err := v.node.Invitation()
		return []Issued{{Invitation: own}}, err
	}
	if err != nil {
		return nil, err
	}
	damaged := fmt.Errorf("%s is damaged: remove it, and make a new invitation", v.file)
	for line := range strings.Lines(string(text)) {
		switch f := strings.Fields(line); {
		case len(f) == 2 && f[0] == "made":
			at, err := time.Parse(time.RFC3339Nano, f[1])
			if err != nil {
				return nil, damaged
			}
			invitation, err := v.node.invitation(f[1])
			if err != nil {
				return nil, err
			}
			all = append(all, Issued{Invitation: invitation, Expires: at.AddDate(0, 0, membership.InvitationDays), made: f[1]})
		case len(f) == 3 && f[0] == "used" && len(all) > 0:
			if newest := &all[len(all)-1]; newest.made == f[1] { // else it was replaced meanwhile
				newest.usedBy = f[2]
			}
		default:
			return nil, damaged
		}
	}
	if len(all) == 0 {
		return nil, damaged
	}
	return all, nil
}

// Newest returns the only invitation that can be open.
func (v Invitations) Newest() (Issued, error) {
	all, err := v.read()
	if err != nil {
		return Issued{}, err
	}
	return all[len(all)-1], nil
}

// Find returns the invitation with a code, and whether the bearer may use it.
func (v Invitations) Find(code, bearer string, now time.Time) (Issued, client.InvitationState, error) {
	all, err := v.read()
	state := client.InvitationUnknown
	for n, i := range all {
		if subtle.ConstantTimeCompare([]byte(code), []byte(i.Code)) != 1 {
			continue
		}
		if state = client.InvitationReplaced; n == len(all)-1 {
			return i, i.State(bearer, now), nil
		}
	}
	return Issued{}, state, err
}

// Use keeps a host's invitation for the officer who has used it.
func (v Invitations) Use(i Issued, bearer string) error {
	if i.made == "" || i.usedBy != "" || bearer == "" {
		return nil
	}
	f, err := os.OpenFile(v.file, os.O_WRONLY|os.O_APPEND, 0)
	if err != nil {
		return err
	}
	_, err = fmt.Fprintf(f, "used %s %s\n", i.made, bearer)
	return errors.Join(err, f.Sync(), f.Close())
}
