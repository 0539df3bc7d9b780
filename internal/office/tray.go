package office

import (
	"context"
	"errors"

	"github.com/cityproof/cityproof/internal/alliance/ticket"
	"github.com/cityproof/cityproof/internal/audit/client"
)

// tray sends one signed request to the tray of the city's node.
func (o *Office) tray(ctx context.Context, req ticket.TrayRequest) (*ticket.TrayPage, error) {
	node, err := o.Web()
	if err != nil {
		return nil, misuse(err, "give --node URL")
	}
	req.Log, req.At = o.Node.Known().Origin, o.Now()
	page, err := client.AskTray(ctx, node, req, o.Key.Signer())
	if err != nil {
		return nil, outage(err, "check --key and --node, and that this computer's clock and the node's are right")
	}
	return page, nil
}

// Letters returns the complaints in the node's tray, the oldest first.
func (o *Office) Letters(ctx context.Context) ([]ticket.Letter, error) {
	return o.letters(ctx, ticket.TrayRequest{})
}

// EraseLetter deletes the text of the complaint with a ticket number.
func (o *Office) EraseLetter(ctx context.Context, number string) error {
	_, err := o.letters(ctx, ticket.TrayRequest{Erase: number})
	return err
}

// maxTrayPages is twice what a full tray needs.
const maxTrayPages = 2 * ticket.KeptDays * ticket.MaxItems / ticket.PageSize

// letters sends a request about complaints, and returns the letters of all pages.
func (o *Office) letters(ctx context.Context, req ticket.TrayRequest) ([]ticket.Letter, error) {
	letters := []ticket.Letter{}
	for range maxTrayPages {
		page, err := o.tray(ctx, req)
		if err != nil {
			return nil, err
		}
		letters = append(letters, page.Letters...)
		if page.Next == "" {
			return letters, nil
		}
		req.After = page.Next
	}
	return nil, outage(errors.New("the node sends more complaints than a tray holds"), "ask the node's operator")
}
