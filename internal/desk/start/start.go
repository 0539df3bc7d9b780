package start

import (
	"context"
	"crypto/ed25519"
	"net/http"
	"net/url"
	"strings"

	"golang.org/x/text/language"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/desk/frame"
	"github.com/cityproof/cityproof/internal/drafting/shorthand"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/office/connect"
	"github.com/cityproof/cityproof/internal/register/geopackage"
	"github.com/cityproof/cityproof/internal/register/publication"
)

// Setup keeps the officer's settings: her folder, and whom she trusts.
type Setup interface {
	// Folder reads the workspace of a folder. It returns the zero value if there is none.
	Folder(folder string) (shorthand.Workspace, error)
	// Settle makes the folder, and writes a workspace there.
	Settle(folder string, ws shorthand.Workspace) error
	// Look asks the node at an address for its keys. It trusts and saves nothing. Without an
	// address it asks the workspace's node, or returns nil if the command line says what to trust.
	Look(ctx context.Context, address string) (*connect.Offer, error)
	// Outdated reports whether what Look finds may help: the desk has nothing to check with, or
	// lacks one of the node's officers, or failed is set. It does not use the network.
	Outdated(officers []ed25519.PublicKey, failed bool) bool
	// Invited asks an invitation's node who hosts the city. It makes and signs nothing.
	Invited(ctx context.Context, invitation string) (*client.Invited, error)
	// Ask makes the officer's key and the recovery key unless they exist, and sends the city's
	// request to the secretariat. host is the member that the officer was shown as the city's host,
	// or empty. Both methods may return an *connect.InvitationError.
	Ask(ctx context.Context, invitation, name, host, passphrase string) (*connect.Asked, error)
}

// Progress is the data of templates/start.html and of templates/join.html. The desk keeps it
// between requests.
type Progress struct {
	Address, Folder, Language, Name string

	Offer   *connect.Offer // waits for the comparison
	Invited bool           // the address is an invitation
	ToPilot bool           // which admits the city at once
	Asked   *connect.Asked
	// Host and HostName say who hosts the invited city. Both are empty if it runs its own node.
	Host, HostName string
	// Terms are what the invited city takes on. They are nil if its node does not say.
	Terms *client.JoiningTerms
	// Movable and Gone are those of desk.Options.
	Movable, Gone bool
	// Earlier is the request that was sent with a served desk's invitation before that desk was started, or nil.
	Earlier *connect.Asked

	back string // the page that sent the officer to that of her key, without its first slash

	// spare is the spare key of the last sheet, which no file has. It is kept for a reload of that page, until
	// its request has gone on. renewal is that request if the key replaces another.
	spare   *signingkey.Key
	renewal *renewal
}

// First stands in for every page until the desk has a workspace.
func (v *Visit) First() error {
	if v.Served != nil {
		return firstServed(v)
	}
	p := v.Progress
	switch answer := v.R.PostFormValue("answer"); {
	case answer == "address":
		v.Trouble = v.takeAddress(p)
	case answer == "back":
		p.Offer, p.Invited, p.Asked = nil, false, nil
	case p.Invited:
		return v.join(p)
	case p.Offer != nil && v.Posted():
		offer := p.Offer
		p.Offer = nil
		if v.Trouble = v.compared(offer); v.Trouble == nil {
			v.Trouble = v.settle(p, offer.Node, offer.City)
		}
	case p.Language == "":
		p.Language = v.Tag()
	}
	if p.Gone && !v.Posted() { // A network drive may be back.
		if ws, err := v.Setup.Folder(*v.Folder); err == nil {
			*v.Workspace = ws
		}
	}
	switch {
	case v.Workspace.Node != "" && !v.Posted():
		return v.GoTo(v.Link("/"))
	case v.Trouble != nil:
		return v.ShowFirst(http.StatusUnprocessableEntity)
	case v.Posted():
		return v.GoTo(v.Link("/start"))
	case p.Offer != nil:
		return v.show(http.StatusOK, "start-compare", v.Say("start.compare"), p.Offer)
	}
	return v.ShowFirst(http.StatusOK)
}

// takeAddress reads the first page.
func (v *Visit) takeAddress(p *Progress) *frame.Trouble {
	p.Address, p.Language = v.Typed("address"), v.Typed("language")
	p.Offer, p.Invited, p.Asked = nil, false, nil
	if p.Movable {
		p.Folder = strings.Trim(v.Typed("folder"), `"`) // Explorer copies a path with quotes.
	}
	ws, err := v.Setup.Folder(p.Folder)
	if err == nil && ws.Node != "" {
		err = v.CopyTried(p.Folder)
	}
	if err != nil {
		return v.TroubleOf("start.folder.wrong", err)
	}
	if ws.Node != "" {
		*v.Folder = p.Folder
		*v.Workspace = ws
		return nil
	}
	if t := takeLanguage(v, p); t != nil {
		return t
	}
	p.Gone = false
	if p.Address == "" {
		return &frame.Trouble{Text: v.Say("start.address.missing")}
	}
	p.Address = withScheme(p.Address)
	ctx, cancel := context.WithTimeout(v.R.Context(), frame.NodePatience)
	defer cancel()
	if strings.Contains(p.Address, "/#") {
		return v.invitationTrouble("hosted.invitation.silent", takeInvitation(ctx, v, p))
	}
	offer, err := v.Setup.Look(ctx, p.Address)
	if err != nil {
		return v.TroubleOf("start.address.wrong", v.Hinted(err))
	}
	if !offer.Proven {
		p.Offer = offer
		return nil
	}
	if t := v.trust(offer); t != nil {
		return t
	}
	return v.settle(p, offer.Node, offer.City)
}

func takeLanguage(v *Visit, p *Progress) *frame.Trouble {
	tag, err := language.Parse(v.Typed("language"))
	if err != nil || tag == language.Und {
		return &frame.Trouble{Text: v.Say("desk.join.language.hint")}
	}
	p.Language = tag.String()
	return nil
}

// withScheme completes an address that was typed without its scheme. It takes plain HTTP only for
// a host with which the client allows that, which is this machine.
func withScheme(address string) string {
	if strings.Contains(address, "://") {
		return address
	}
	if u, err := url.Parse("http://" + address); err == nil {
		if _, err := client.Server("http://" + u.Host); err == nil {
			return "http://" + address
		}
	}
	return "https://" + address
}

// compared trusts an offer if the officer has said yes to this very fingerprint.
func (v *Visit) compared(offer *connect.Offer) *frame.Trouble {
	if v.Typed("answer") != "same" || v.Typed("compared") != offer.Fingerprint {
		return &frame.Trouble{Text: v.Say("start.compare.stopped")}
	}
	return v.trust(offer)
}

func (v *Visit) trust(offer *connect.Offer) *frame.Trouble {
	v.ForgetCity()
	if err := offer.Trust(v.R.Context()); err != nil {
		return v.TroubleOf("start.failed", v.Hinted(err))
	}
	return nil
}

// settle writes the workspace, which ends the first start.
func (v *Visit) settle(p *Progress, node, city string) *frame.Trouble {
	ws := shorthand.Workspace{City: city, Node: node, Language: p.Language, ReadGeoPackage: geopackage.Read}
	if country, _, _ := strings.Cut(strings.ToUpper(city), "-"); publication.IsCountry(country) {
		ws.Country = country
	}
	if err := v.CopyTried(p.Folder); err != nil {
		return v.TroubleOf("start.folder.wrong", err)
	}
	if err := v.Setup.Settle(p.Folder, ws); err != nil {
		return v.TroubleOf("start.folder.wrong", err)
	}
	*v.Folder = p.Folder
	*v.Workspace = ws
	if v.Served != nil {
		v.Served.Invitation = ""
	}
	return nil
}
