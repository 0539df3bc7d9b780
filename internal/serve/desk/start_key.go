package desk

import (
	"bytes"
	"context"
	"crypto/ed25519"
	"encoding/base64"
	"errors"
	"net/http"
	"slices"
	"strings"
	"unicode/utf8"

	registryv1 "github.com/cityproof/cityproof/api/cityproof/registry/v1"
	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/office/membership"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
)

// Errors of Access.Locked that the officer can mend on the page of her key.
var (
	ErrNoKey       = errors.New("you have no key yet")
	ErrNotAccepted = errors.New("your key is not among the keys that your city's node takes")
)

// Keyring keeps the officer's key.
type Keyring interface {
	// Key returns what is known of the key without its passphrase.
	Key() Key
	// Unlock opens the key. Key knows its public half from then on.
	Unlock(passphrase string) (*signingkey.Key, error)
	// Keep saves a key as the officer's. An earlier key's file stays, under another name.
	Keep(key *signingkey.Key, passphrase string) error
	// Request asks the city's other officers to approve the key. Key then knows the number.
	Request(ctx context.Context, key *signingkey.Key) error
	// Entry returns what the alliance's registry has for the city. A lone city has nil.
	Entry(ctx context.Context, city string) (*registryv1.Member, error)
	// Retire is membership.RequestRetirement.
	Retire(ctx context.Context, city string, ids []string, keys ...*signingkey.Key) (act.Number, error)
	// Find fetches a colleague's request.
	Find(ctx context.Context, n act.Number) (*KeyChange, error)
}

// Key is the state of the officer's key.
type Key struct {
	// Version tells one key file from another. It is empty if there is none.
	Version    string
	Locked     bool
	Public     ed25519.PublicKey // nil if only the passphrase would tell
	Number     act.Number        // of the last request, if any
	InAlliance bool
}

// KeyChange is a colleague's request to add or retire officers' keys.
type KeyChange struct {
	Number        act.Number
	Adds, Retires []string // labels
	Reason        string
	Spare         bool // it replaces the recovery key
	Signed        bool // by this officer
	// Approve signs it, and reports whether that was the last signature that it needed.
	Approve func(context.Context, ...*signingkey.Key) (entered bool, err error)
}

// Serves reports whether it adds a key that a server keeps.
func (c *KeyChange) Serves() bool {
	return slices.ContainsFunc(c.Adds, func(label string) bool { return strings.HasPrefix(label, act.ServedLabel) })
}

// deskLabel is the label in the file of a key that the desk makes. An alliance's registry has its own.
const deskLabel = "officer"

// keyPage is the data of templates/start-key.html.
type keyPage struct {
	Key
	Accepted  bool
	Offer     *Offer // what is trusted; nil if that is not known
	Folder    string
	Back      string
	Answer    string // the button that was pressed
	Code      string // as it was typed, if it was wrong
	Change    *KeyChange
	Officers  []choice // by the ids of their keys; her own is chosen
	WasServed bool     // one of these is on a server, and this desk is not
	Approved  string   // the message that says how far a colleague's request has come
}

// Encoded returns the public key as an operator enters it.
func (p *keyPage) Encoded() string { return base64.StdEncoding.EncodeToString(p.Public) }

// start shows what the officer must do next before she can sign: compare a fingerprint, make a key,
// or have it approved.
func (v *visit) start() error {
	d := v.desk
	if d.opts.Setup == nil {
		return errNotFound
	}
	if back := v.r.URL.Query().Get("back"); back != "" {
		d.back = strings.TrimPrefix(back, "/")
	}
	p := &keyPage{Folder: d.opts.Folder, Back: d.base + "/" + d.back, Answer: v.typed("answer")}
	offer, unread := v.lookAgain()
	if offer != nil && !offer.Proven {
		return v.compareAgain(offer)
	}
	v.city(atOnce)
	if unread != nil && d.known.stale { // It is not even known who must approve a key.
		v.Trouble = v.troubleOf("start.failed", d.hinted(unread))
		return v.show(http.StatusServiceUnavailable, "start-unread", v.Say("start.key"), p)
	}
	p.Offer = offer
	sheet, err := v.answerAboutKey(p)
	if v.Trouble == nil {
		v.Trouble = v.keyTrouble("start.failed", err)
	}
	if sheet != nil {
		return v.showSheets(sheetsPage{Node: d.opts.Workspace.Node, City: v.CityID(), Keys: []*signingkey.Key{sheet}, Change: p.Change})
	}
	p.Key = d.opts.Keyring.Key()
	if p.Accepted = d.accepts(p.Public); p.Accepted && p.InAlliance {
		entry, _ := d.opts.Keyring.Entry(v.r.Context(), v.CityID()) // Without the registry, no key can be retired.
		for _, k := range entry.GetPublishers() {
			p.WasServed = p.WasServed || v.Served == nil && strings.HasPrefix(k.GetLabel(), act.ServedLabel)
			p.Officers = append(p.Officers, choice{Value: declaration.KeyIDOf(k.GetKey()).String(), Label: words.Own(k.GetLabel(), ""), Chosen: bytes.Equal(k.GetKey(), p.Public)})
		}
	}
	status, title := http.StatusOK, "start.key"
	if v.Trouble != nil {
		status = http.StatusUnprocessableEntity
	}
	if p.Version == "" {
		title = "start.make"
	}
	return v.show(status, "start-key", v.Say(title), p)
}

// lookAgain returns what the city's node wants to have trusted, and saves it if it is proven.
func (v *visit) lookAgain() (*Offer, error) {
	ctx, cancel := context.WithTimeout(v.r.Context(), nodePatience)
	defer cancel()
	offer, err := v.desk.opts.Setup.Look(ctx, "")
	if offer != nil && offer.Proven {
		v.Trouble = v.trust(offer)
	}
	return offer, err
}

func (v *visit) compareAgain(offer *Offer) error {
	if !v.r.PostForm.Has("compared") {
		return v.show(http.StatusOK, "start-compare", v.Say("start.compare"), offer)
	}
	if v.Trouble = v.compared(offer); v.Trouble != nil {
		return v.show(http.StatusConflict, "start-compare", v.Say("start.compare"), offer)
	}
	return v.goTo(v.Link("/start"))
}

func (d *Desk) accepts(key ed25519.PublicKey) bool {
	return slices.ContainsFunc(d.known.officers, func(k ed25519.PublicKey) bool { return k.Equal(key) })
}

// answerAboutKey does what a button of the page asks for. It returns a key whose sheet is to be shown.
func (v *visit) answerAboutKey(p *keyPage) (sheet *signingkey.Key, err error) {
	ring, passphrase := v.desk.opts.Keyring, v.r.PostFormValue("passphrase")
	switch p.Answer {
	case "make", "recover":
		return v.takeKey(p)
	case "sheet":
		// Without a passphrase, whoever has the desk's address could take the key away.
		if ring.Key().Locked {
			return ring.Unlock(passphrase)
		}
	case "unlock", "request":
		key, err := ring.Unlock(passphrase)
		if err != nil || p.Answer == "unlock" {
			return nil, err
		}
		return nil, v.requestApproval(key)
	case "find", "approve":
		return nil, v.approveKey(p)
	case "retire":
		return retireKeys(v, p)
	}
	return nil, nil
}

// retireKeys makes the request, which a second key then approves like any other. It returns the new spare key, if any.
func retireKeys(v *visit, p *keyPage) (spare *signingkey.Key, err error) {
	ring := v.desk.opts.Keyring
	own, err := ring.Unlock(v.r.PostFormValue("passphrase"))
	keys := []*signingkey.Key{own}
	if err == nil && v.r.PostForm.Has("renew") {
		spare, err = signingkey.Generate(signingkey.Recovery, "recovery", signingkey.Ed25519)
		keys = append(keys, spare)
	}
	if err != nil {
		return nil, err
	}
	number, err := ring.Retire(v.r.Context(), v.CityID(), v.r.PostForm["retire"], keys...)
	if err == nil {
		p.Change, err = ring.Find(v.r.Context(), number)
	}
	if err != nil {
		return nil, err
	}
	return spare, nil
}

// takeKey makes a key, or takes one from a sheet or a file.
func (v *visit) takeKey(p *keyPage) (sheet *signingkey.Key, err error) {
	ring := v.desk.opts.Keyring
	p.Code = v.typed("code")
	passphrase, err := v.newPassphrase()
	if err != nil {
		return nil, err
	}
	var key *signingkey.Key
	switch now := ring.Key(); {
	case p.Answer == "recover":
		key, err = v.broughtKey(signingkey.Publisher, passphrase)
		// Readers would not learn that a server has any other key.
		if err == nil && v.Served != nil && !bytes.Equal(now.Public, key.Public()) {
			v.Trouble, p.Code = &trouble{Text: v.Say("served.recover")}, ""
			return nil, nil
		}
	case v.typed("version") == now.Version:
		key, err = signingkey.Generate(signingkey.Publisher, deskLabel, signingkey.Ed25519)
		sheet = key
	case now.Locked: // The sheet was loaded again, which must not replace the key that it shows.
		return ring.Unlock(passphrase)
	default:
		return nil, nil
	}
	if err == nil {
		err = ring.Keep(key, passphrase)
	}
	if err != nil {
		return nil, err
	}
	p.Code = ""
	return sheet, v.requestApproval(key)
}

func (v *visit) requestApproval(key *signingkey.Key) error {
	d := v.desk
	if !d.opts.Keyring.Key().InAlliance || d.accepts(key.Public()) {
		return nil
	}
	return d.opts.Keyring.Request(v.r.Context(), key)
}

// broughtKey returns the key of the form's file, or else of its code.
func (v *visit) broughtKey(role signingkey.Role, passphrase string) (*signingkey.Key, error) {
	file, ok := v.uploads["key"]
	if !ok {
		return signingkey.FromSheet(v.typed("code"), role, deskLabel)
	}
	if file.err != nil {
		return nil, file.err
	}
	key, err := signingkey.Decode(file.content, passphrase)
	if err == nil && key.Role != role {
		return nil, signingkey.ErrNotKey
	}
	return key, err
}

// approveKey shows a colleague's request, or signs it. Its number covers all that it holds, so what
// is signed is what was shown.
func (v *visit) approveKey(p *keyPage) error {
	ring, ctx := v.desk.opts.Keyring, v.r.Context()
	number, err := act.ReadNumber(v.typed("number"))
	if err == nil {
		p.Change, err = ring.Find(ctx, number)
	}
	if err != nil {
		v.Trouble = v.troubleOf("start.approve.unusable", err)
	}
	if err != nil || p.Answer == "find" {
		return err
	}
	var keys []*signingkey.Key
	if !p.Change.Signed {
		own, err := ring.Unlock(v.r.PostFormValue("passphrase"))
		if err != nil {
			return err
		}
		keys = append(keys, own)
	}
	if _, hasFile := v.uploads["key"]; hasFile || v.typed("code") != "" {
		spare, err := v.broughtKey(signingkey.Recovery, v.r.PostFormValue("spare"))
		if err != nil {
			return err
		}
		keys = append(keys, spare)
	}
	entered, err := p.Change.Approve(ctx, keys...)
	if entered {
		v.city(atOnce)
		p.Change, p.Approved = nil, "start.approve.done"
	} else if err == nil {
		p.Change, p.Approved = nil, "start.approve.more"
	}
	return err
}

var errNewPassphrase = errors.New("the passphrase is too short, or was not repeated")

// newPassphrase returns the passphrase that the officer has chosen.
func (v *visit) newPassphrase() (string, error) {
	passphrase := v.r.PostFormValue("passphrase")
	tooShort := utf8.RuneCountInString(strings.TrimSpace(passphrase)) < signingkey.MinPassphrase
	if tooShort || passphrase != v.r.PostFormValue("again") {
		return "", errNewPassphrase
	}
	return passphrase, nil
}

// keyTrouble words an error of a form about keys. id is the message for those that have none of their own.
func (v *visit) keyTrouble(id string, err error) *trouble {
	switch {
	case err == nil:
		return nil
	case errors.Is(err, errNewPassphrase):
		return &trouble{Text: v.Say("desk.join.passphrase.wrong")}
	case errors.Is(err, membership.ErrRetirement):
		return &trouble{Text: v.Say("start.retire.wrong")}
	case errors.Is(err, signingkey.ErrPassphrase):
		return &trouble{Text: v.Say("desk.wrong.passphrase")}
	case errors.Is(err, signingkey.ErrSheet), errors.Is(err, signingkey.ErrNotKey):
		return &trouble{Text: v.Say("start.code.wrong")}
	}
	return v.troubleOf(id, v.desk.hinted(err))
}

// sheetsPage is the data of templates/start-sheet.html.
type sheetsPage struct {
	Node, City, Day string
	Keys            []*signingkey.Key
	// Either may be the request that goes on once the sheets are printed.
	Asked  *Asked
	Change *KeyChange
}

// showSheets answers the request that held the passphrase. No address leads to this page, and the
// desk keeps nothing of it.
func (v *visit) showSheets(p sheetsPage) error {
	p.Day = v.Day(v.desk.opts.Now()) + v.desk.opts.Now().UTC().Format(" · 15:04 MST") // It tells a new spare key from the old one.
	return v.show(http.StatusOK, "start-sheet", v.Say("start.sheet"), p)
}
