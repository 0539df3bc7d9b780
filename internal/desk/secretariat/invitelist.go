package secretariat

import (
	"bytes"
	"cmp"
	"encoding/base64"
	"fmt"
	"html/template"
	"net/http"
	"slices"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/desk/frame"
	"github.com/cityproof/cityproof/internal/office/connect"
	"github.com/cityproof/cityproof/internal/office/invitees"
	"github.com/cityproof/cityproof/internal/register/table"
)

// townsPage is the data of templates/towns.html.
type townsPage struct {
	invitees.Defaults
	Signing *frame.Signing
	// File carries the table, in base64, from its preview to the invitations.
	File  string
	Towns []invitees.Town
	// Offers are the encodings among which she chooses. File is then the table as she brought it.
	Offers []table.Reading
	Known  *client.Invitees
	// Done says that the pilot was asked, and Links is then the file of the new links.
	Done        bool
	Links       string
	Fingerprint []string
}

// LinksFile returns an address that holds the links, so that the desk need not keep them.
func (p *townsPage) LinksFile() template.URL {
	return template.URL("data:text/csv;base64," + base64.StdEncoding.EncodeToString([]byte(invitees.Mark+p.Links))) //nolint:gosec // It has only base64.
}

// townsPart is some rows of the table. The page has them all, because it answers a form.
type townsPart struct {
	frame.Part
	Towns []invitees.Town
}

// Parts returns the table in parts.
func (p *townsPage) Parts() (out []townsPart) {
	for towns := range slices.Chunk(p.Towns, frame.PartRows) {
		from := len(out) * frame.PartRows
		out = append(out, townsPart{frame.Part{From: from + 1, To: from + len(towns), Total: len(p.Towns)}, towns})
	}
	return out
}

// towns invites a table of towns after a preview, or shows how far all towns have got.
func (v *Visit) towns() error {
	p, status := &townsPage{Signing: v.Node.Signing("")}, http.StatusOK
	p.Country, p.Language = cmp.Or(v.Typed("country"), v.Workspace.Country), cmp.Or(v.Typed("language"), v.Tag())
	p.Encoding = v.Typed("encoding")
	if v.Posted() && p.Signing != nil {
		v.Trouble = v.answerTowns(p)
	}
	if v.Trouble != nil {
		status = http.StatusUnprocessableEntity
	}
	return v.show(status, "towns", v.Say("invite.towns"), p)
}

func (v *Visit) answerTowns(p *townsPage) *frame.Trouble {
	ctx := v.R.Context()
	if v.Typed("step") == "list" {
		return v.asSecretary(func(s invitees.Secretary) error {
			known, err := s.Known(ctx)
			if err == nil {
				p.Known = known
			}
			return err
		})
	}
	if err := v.readTowns(p); err != nil {
		return v.TroubleOf("invite.towns.bad", err)
	}
	if v.Typed("step") != "invite" || p.Offers != nil {
		return nil
	}
	trouble := v.asSecretary(func(s invitees.Secretary) error {
		if _, err := s.Plan(ctx, p.Towns); err != nil {
			return err
		}
		p.Done = true
		links := bytes.NewBufferString(invitees.LinkHeads)
		return s.Invite(ctx, p.Towns, v.Typed("send") != "", func(t invitees.Town) error {
			err := invitees.WriteLink(links, t)
			p.Links, p.Fingerprint = links.String(), connect.Groups(t.Link.Fingerprint)
			return err
		})
	})
	if !p.Done {
		return trouble
	}
	return cmp.Or(trouble, v.remember(invitees.Made(p.Towns)...)) // Some may be invited before a failure.
}

func (v *Visit) readTowns(p *townsPage) error {
	file, err := base64.StdEncoding.DecodeString(v.Typed("table"))
	if v.Upload != nil {
		file, err = v.Upload.Content, v.Upload.Err
	}
	if err != nil {
		return err
	}
	if len(file) > invitees.MaxFile {
		return fmt.Errorf("the table has more than %d bytes", invitees.MaxFile)
	}
	towns, err := invitees.Read(file, p.Defaults)
	if p.Offers = invitees.EncodingOffers(err); p.Offers != nil {
		p.File = base64.StdEncoding.EncodeToString(file)
		return nil
	}
	if err != nil {
		return err
	}
	p.Towns, p.File = towns, base64.StdEncoding.EncodeToString(invitees.Format(towns))
	return nil
}
