package desk

import (
	"context"
	"crypto/ed25519"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	"golang.org/x/text/language"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/drafting/shorthand"
	"github.com/cityproof/cityproof/internal/office/tables"
	"github.com/cityproof/cityproof/internal/office/workspace"
	"github.com/cityproof/cityproof/internal/register/publication"
	"github.com/cityproof/cityproof/internal/register/words"
)

// Setup keeps the officer's settings: her folder, and whom she trusts.
type Setup interface {
	// Folder reads the workspace of a folder. It returns the zero value if there is none.
	Folder(folder string) (shorthand.Workspace, error)
	// Settle makes the folder, and writes a workspace there.
	Settle(folder string, ws shorthand.Workspace) error
	// Look asks the node at an address for its keys. It trusts and saves nothing. Without an
	// address it asks the workspace's node, or returns nil if the command line says what to trust.
	Look(ctx context.Context, address string) (*Offer, error)
	// Outdated reports whether what Look finds may help: the desk has nothing to check with, or
	// lacks one of the node's officers, or failed is set. It does not use the network.
	Outdated(officers []ed25519.PublicKey, failed bool) bool
	// Invited asks an invitation's node who hosts the city. It makes and signs nothing.
	Invited(ctx context.Context, invitation string) (*client.Invited, error)
	// Ask makes the officer's key and the recovery key unless they exist, and sends the city's
	// request to the secretariat. host is the member that the officer was shown as the city's host,
	// or empty. Both methods may return an *InvitationError.
	Ask(ctx context.Context, invitation, name, host, passphrase string) (*Asked, error)
}

// Offer is what a node wants to have trusted: its alliance's root.json, or its own trust.json.
type Offer struct {
	Node, City  string
	Alliance    string // its name; empty for a lone log
	Pilot       bool   // its secretariat is the only one to compare with
	Fingerprint string
	// Proven says that nobody need compare the fingerprint, because all of it follows from what
	// is trusted already.
	Proven bool
	// Changed says that other keys of this node were trusted so far.
	Changed bool
	// Trust saves the keys that have this fingerprint.
	Trust func(context.Context) error `json:"-"`
}

// Groups returns the fingerprint in parts that can be read aloud.
func (o *Offer) Groups() (groups []string) {
	for group := range slices.Chunk([]byte(o.Fingerprint), 4) {
		groups = append(groups, string(group))
	}
	return groups
}

// startPage is the data of templates/start.html and of templates/join.html. It lasts from the
// first answer until the desk has a workspace.
type startPage struct {
	Address, Folder, Language, Name string

	Offer   *Offer // waits for the comparison
	Invited bool   // the address is an invitation
	ToPilot bool   // which admits the city at once
	Asked   *Asked
	// Host and HostName say who hosts the invited city. Both are empty if it runs its own node.
	Host, HostName string
	// Movable and Gone are Options.Movable and Options.Gone.
	Movable, Gone bool
}

// NeedsSetup reports whether the desk has no workspace yet.
func (v *visit) NeedsSetup() bool { return v.desk.opts.Workspace.Node == "" }

// first stands in for every page until the desk has a workspace.
func (v *visit) first() error {
	if v.Served != nil {
		return firstServed(v)
	}
	d := v.desk
	p := &d.first
	switch answer := v.r.PostFormValue("answer"); {
	case answer == "address":
		v.Trouble = v.takeAddress(p)
	case answer == "back":
		p.Offer, p.Invited, p.Asked = nil, false, nil
	case p.Invited:
		return v.join(p)
	case p.Offer != nil && v.posted():
		offer := p.Offer
		p.Offer = nil
		if v.Trouble = v.compared(offer); v.Trouble == nil {
			v.Trouble = v.settle(p, offer.Node, offer.City)
		}
	case p.Language == "":
		p.Language = v.Tag()
	}
	if p.Gone && !v.posted() { // A network drive may be back.
		if ws, err := d.opts.Setup.Folder(d.opts.Folder); err == nil {
			d.opts.Workspace = ws
		}
	}
	switch {
	case !v.NeedsSetup() && !v.posted():
		return v.goTo(v.Link("/"))
	case v.Trouble != nil:
		return v.show(http.StatusUnprocessableEntity, "start", v.Say("start.title"), p)
	case v.posted():
		return v.goTo(v.Link("/start"))
	case p.Offer != nil:
		return v.show(http.StatusOK, "start-compare", v.Say("start.compare"), p.Offer)
	}
	return v.show(http.StatusOK, "start", v.Say("start.title"), p)
}

// takeAddress reads the first page.
func (v *visit) takeAddress(p *startPage) *trouble {
	d := v.desk
	p.Address, p.Language = v.typed("address"), v.typed("language")
	p.Offer, p.Invited, p.Asked = nil, false, nil
	if p.Movable {
		p.Folder = strings.Trim(v.typed("folder"), `"`) // Explorer copies a path with quotes.
	}
	ws, err := d.opts.Setup.Folder(p.Folder)
	if err == nil && ws.Node != "" {
		err = tables.CopyTried(d.folder(), workspace.Folder(p.Folder))
	}
	if err != nil {
		return v.troubleOf("start.folder.wrong", err)
	}
	if ws.Node != "" {
		d.opts.Folder, d.opts.Workspace = p.Folder, ws
		return nil
	}
	if t := takeLanguage(v, p); t != nil {
		return t
	}
	p.Gone = false
	if p.Address == "" {
		return &trouble{Text: v.Say("start.address.missing")}
	}
	p.Address = withScheme(p.Address)
	ctx, cancel := context.WithTimeout(v.r.Context(), nodePatience)
	defer cancel()
	if strings.Contains(p.Address, "/#") {
		return v.invitationTrouble("hosted.invitation.silent", takeInvitation(ctx, d, p))
	}
	offer, err := d.opts.Setup.Look(ctx, p.Address)
	if err != nil {
		return v.troubleOf("start.address.wrong", d.hinted(err))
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

func takeLanguage(v *visit, p *startPage) *trouble {
	tag, err := language.Parse(v.typed("language"))
	if err != nil || tag == language.Und {
		return &trouble{Text: v.Say("desk.join.language.hint")}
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

// typed returns an answer of the form.
func (v *visit) typed(name string) string { return strings.TrimSpace(v.r.PostFormValue(name)) }

// compared trusts an offer if the officer has said yes to this very fingerprint.
func (v *visit) compared(offer *Offer) *trouble {
	if v.typed("answer") != "same" || v.typed("compared") != offer.Fingerprint {
		return &trouble{Text: v.Say("start.compare.stopped")}
	}
	return v.trust(offer)
}

func (v *visit) trust(offer *Offer) *trouble {
	v.desk.known.at = time.Time{}
	if err := offer.Trust(v.r.Context()); err != nil {
		return v.troubleOf("start.failed", v.desk.hinted(err))
	}
	return nil
}

// settle writes the workspace, which ends the first start.
func (v *visit) settle(p *startPage, node, city string) *trouble {
	ws := shorthand.Workspace{City: city, Node: node, Language: p.Language}
	if country, _, _ := strings.Cut(strings.ToUpper(city), "-"); publication.IsCountry(country) {
		ws.Country = country
	}
	if err := tables.CopyTried(v.desk.folder(), workspace.Folder(p.Folder)); err != nil {
		return v.troubleOf("start.folder.wrong", err)
	}
	if err := v.desk.opts.Setup.Settle(p.Folder, ws); err != nil {
		return v.troubleOf("start.folder.wrong", err)
	}
	v.desk.opts.Folder, v.desk.opts.Workspace = p.Folder, ws
	if v.Served != nil {
		v.Served.Invitation = ""
	}
	return nil
}

// notice is a line above a page, which leads to what the officer must do before she can sign.
type notice struct {
	Text   words.Phrase
	Action link
}

func (v *visit) noticeOf(text, action string) *notice {
	return &notice{v.Say(text), link{v.Say(action), v.Link("/start", "back", v.Here())}}
}

// MayClose reports whether a page can close the desk.
func (v *visit) MayClose() bool { return v.desk.opts.Close != nil && !v.desk.closed }

// IsClosed reports whether this is the desk's last page, on which no link would work.
func (v *visit) IsClosed() bool { return v.desk.closed }

func (v *visit) closeDesk() error {
	if !v.MayClose() {
		return errNotFound
	}
	v.desk.closed = true
	defer v.desk.opts.Close()
	return v.show(http.StatusOK, "start-closed", v.Say("start.closed"), nil)
}
