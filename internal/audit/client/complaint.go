package client

import (
	"context"
	"crypto"
	"encoding/json"
	"errors"
	"fmt"

	"github.com/cityproof/cityproof/internal/alliance/ticket"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// maxLetter is the most bytes of one complaint as JSON.
const maxLetter = 2 * ticket.MaxFile

// Complain sends a complaint with a clean text to a city's node, and checks that the ticket is for it. The caller must verify
// the signature.
func Complain(ctx context.Context, node *Web, s ticket.Submission) (*ticket.Complaint, error) {
	b, err := json.Marshal(s)
	if err != nil {
		return nil, err
	}
	var issued ticket.Issued
	if err := node.post(ctx, "api/v1/complaints", b, maxLetter, &issued); err != nil {
		return nil, err
	}
	c, err := ticket.Parse([]byte(issued.Ticket))
	if err == nil && (c.Record() != s.About || c.Text != s.Text) {
		err = errors.New("it is for another complaint")
	}
	if err != nil {
		return nil, fmt.Errorf("checking the ticket from %s: %w", node, err)
	}
	return c, nil
}

// AskTray signs a request with an officer's key and sends it to the city's node. The answer is the node's word.
func AskTray(ctx context.Context, node *Web, req ticket.TrayRequest, officer crypto.Signer) (*ticket.TrayPage, error) {
	b, err := json.Marshal(req)
	if err != nil {
		return nil, err
	}
	signed, err := declaration.Sign(ticket.TrayType, b, officer)
	if err != nil {
		return nil, err
	}
	page := &ticket.TrayPage{}
	return page, node.post(ctx, "api/v1/tray", signed.Format(), max(ticket.PageSize*maxLetter, 2*ticket.MaxBatchBytes), page)
}
