package start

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
	"github.com/cityproof/cityproof/internal/desk/frame"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/office/connect"
	"github.com/cityproof/cityproof/internal/office/membership"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
)

// Keyring keeps the officer's key.
type Keyring interface {
	// Key returns what is known of the key without its passphrase.
	Key() connect.Key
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
	Find(ctx context.Context, n act.Number) (*connect.KeyChange, error)
}

// deskLabel is the label in the file of a key that the desk makes. An alliance's registry has its own.
const deskLabel = "officer"

// keyPage is the data of templates/start-key.html.
type keyPage struct {
	connect.Key
	Accepted  bool
	Offer     *connect.Offer // what is trusted; nil if that is not known
	Folder    string
	Back      string
	Answer    string // the button that was pressed
	Code      string // as it was typed, if it was wrong
	Change    *connect.KeyChange
	Officers  []choice // by the ids of their keys; her own is chosen
	Review    bool     // she is to look through them
	WasServed bool     // one of these is on a server, and this desk is not
	Approved  string   // the message that says how far a colleague's request has come
	// LeavesCards says that she has sent a retirement without the tick that signs the cards anew.
	LeavesCards bool
}

type choice struct {
	Value  string
	Label  words.Phrase
	Chosen bool
}

// Encoded returns the public key as an operator enters it.
func (p *keyPage) Encoded() string { return base64.StdEncoding.EncodeToString(p.Public) }

// Key shows what the officer must do next before she can sign: compare a fingerprint, make a key,
// or have it approved.
func (v *Visit) Key() error {
	if back := v.R.URL.Query().Get("back"); back != "" {
		v.Progress.back = strings.TrimPrefix(back, "/")
	}
	p := &keyPage{Folder: *v.Folder, Back: v.Base + "/" + v.Progress.back, Answer: v.Typed("answer")}
	p.LeavesCards = (p.Answer == "retire" || p.Answer == "approve") && !v.R.PostForm.Has("cards")
	offer, unread := v.lookAgain()
	if offer != nil && !offer.Proven {
		return v.compareAgain(offer)
	}
	v.city = v.ReadCity()
	if unread != nil && v.city.Stale { // It is not even known who must approve a key.
		v.Trouble = v.TroubleOf("start.failed", v.Hinted(unread))
		return v.show(http.StatusServiceUnavailable, "start-unread", v.Say("start.key"), p)
	}
	p.Offer, p.Review = offer, v.R.URL.Query().Has("keys")
	sheet, err := v.answerAboutKey(p)
	if v.Trouble == nil {
		v.Trouble = v.keyTrouble("start.failed", err)
	}
	if sheet != nil {
		return v.showSheets(sheetsPage{Node: v.Workspace.Node, City: v.city.ID, Keys: []*signingkey.Key{sheet}, Change: p.Change})
	}
	p.Key = v.Keyring.Key()
	if p.Accepted = v.city.accepts(p.Public); p.Accepted && p.InAlliance {
		entry, _ := v.Keyring.Entry(v.R.Context(), v.city.ID) // Without the registry, no key can be retired.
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
func (v *Visit) lookAgain() (*connect.Offer, error) {
	ctx, cancel := context.WithTimeout(v.R.Context(), frame.NodePatience)
	defer cancel()
	offer, err := v.Setup.Look(ctx, "")
	if offer != nil && offer.Proven {
		v.Trouble = v.trust(offer)
	}
	return offer, err
}

func (v *Visit) compareAgain(offer *connect.Offer) error {
	if !v.R.PostForm.Has("compared") {
		return v.show(http.StatusOK, "start-compare", v.Say("start.compare"), offer)
	}
	if v.Trouble = v.compared(offer); v.Trouble != nil {
		return v.show(http.StatusConflict, "start-compare", v.Say("start.compare"), offer)
	}
	if offer.Witnesses != nil { // The pilot's root keys could have changed the city's.
		return v.GoTo(v.Link("/start", "keys", "all"))
	}
	return v.GoTo(v.Link("/start"))
}

func (c City) accepts(key ed25519.PublicKey) bool {
	return slices.ContainsFunc(c.Officers, func(k ed25519.PublicKey) bool { return k.Equal(key) })
}

// answerAboutKey does what a button of the page asks for. It returns a key whose sheet is to be shown.
func (v *Visit) answerAboutKey(p *keyPage) (sheet *signingkey.Key, err error) {
	ring, passphrase := v.Keyring, v.R.PostFormValue("passphrase")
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

// renewal is a request for a new spare key.
type renewal struct {
	number  act.Number
	retires []string // the ids of the officers' keys that go with the old one
}

// retireKeys makes the request, which a second key then approves like any other. It returns the new spare key, if any.
func retireKeys(v *Visit, p *keyPage) (spare *signingkey.Key, err error) {
	ring, ctx := v.Keyring, v.R.Context()
	own, err := ring.Unlock(v.R.PostFormValue("passphrase"))
	if err != nil {
		return nil, err
	}

	keys := []*signingkey.Key{own}
	retires := v.R.PostForm["retire"]
	if v.R.PostForm.Has("renew") {
		if last := v.Progress.renewal; last != nil && slices.Equal(last.retires, retires) { // The sheet was loaded again.
			if p.Change, err = ring.Find(ctx, last.number); err == nil {
				return v.Progress.spare, nil
			}
		}
		if spare, err = signingkey.Generate(signingkey.Recovery, "recovery", signingkey.Ed25519); err != nil {
			return nil, err
		}
		keys = append(keys, spare)
	}

	number, err := ring.Retire(ctx, v.city.ID, retires, keys...)
	if err == nil {
		p.Change, err = ring.Find(ctx, number)
	}
	if err != nil {
		return nil, err
	}
	v.signCardsAnew(p.Change, own)
	if spare != nil {
		v.Progress.spare = spare
		v.Progress.renewal = &renewal{number, retires}
	}
	return spare, nil
}

// signCardsAnew follows a retirement unless the officer has taken that tick away. A failure does not undo her request.
func (v *Visit) signCardsAnew(change *connect.KeyChange, own *signingkey.Key) {
	if !v.R.PostForm.Has("cards") {
		return
	}

	if err := change.SignCardsAnew(v.R.Context(), own); err != nil {
		v.Trouble = v.TroubleOf("start.retire.cards.failed", v.Hinted(err))
	}
}

// takeKey makes a key, or takes one from a sheet or a file.
func (v *Visit) takeKey(p *keyPage) (sheet *signingkey.Key, err error) {
	ring := v.Keyring
	p.Code = v.Typed("code")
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
			v.Trouble, p.Code = &frame.Trouble{Text: v.Say("served.recover")}, ""
			return nil, nil
		}
	case v.Typed("version") == now.Version:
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
	if p.Answer == "recover" && v.Served != nil {
		v.Served.Recovered()
	}
	p.Code = ""
	return sheet, v.requestApproval(key)
}

func (v *Visit) requestApproval(key *signingkey.Key) error {
	if !v.Keyring.Key().InAlliance || v.city.accepts(key.Public()) {
		return nil
	}
	return v.Keyring.Request(v.R.Context(), key)
}

// broughtKey returns the key of the form's file, or else of its code.
func (v *Visit) broughtKey(role signingkey.Role, passphrase string) (*signingkey.Key, error) {
	file := v.KeyFile
	if file == nil {
		return signingkey.FromSheet(v.Typed("code"), role, deskLabel)
	}
	if file.Err != nil {
		return nil, file.Err
	}
	key, err := signingkey.Decode(file.Content, passphrase)
	if err == nil && key.Role != role {
		return nil, signingkey.ErrNotKey
	}
	return key, err
}

// approveKey shows a colleague's request, or signs it. Its number covers all that it holds, so what
// is signed is what was shown.
func (v *Visit) approveKey(p *keyPage) error {
	ring, ctx := v.Keyring, v.R.Context()
	number, err := act.ReadNumber(v.Typed("number"))
	if err == nil {
		p.Change, err = ring.Find(ctx, number)
	}
	if err != nil {
		v.Trouble = v.TroubleOf("start.approve.unusable", err)
	}
	if err != nil || p.Answer == "find" {
		return err
	}
	var keys []*signingkey.Key
	if !p.Change.Signed {
		own, err := ring.Unlock(v.R.PostFormValue("passphrase"))
		if err != nil {
			return err
		}
		keys = append(keys, own)
	}
	if v.KeyFile != nil || v.Typed("code") != "" {
		spare, err := v.broughtKey(signingkey.Recovery, v.R.PostFormValue("spare"))
		if err != nil {
			return err
		}
		keys = append(keys, spare)
	}
	entered, err := p.Change.Approve(ctx, keys...)
	if err == nil && !p.Change.Signed {
		v.signCardsAnew(p.Change, keys[0])
	}
	if entered {
		v.Progress.spare = nil
		v.Progress.renewal = nil
		v.city = v.ReadCity()
		p.Change, p.Approved = nil, "start.approve.done"
	} else if err == nil {
		p.Change, p.Approved = nil, "start.approve.more"
	}
	return err
}

var errNewPassphrase = errors.New("the passphrase is too short, or was not repeated")

// newPassphrase returns the passphrase that the officer has chosen.
func (v *Visit) newPassphrase() (string, error) {
	passphrase := v.R.PostFormValue("passphrase")
	tooShort := utf8.RuneCountInString(strings.TrimSpace(passphrase)) < signingkey.MinPassphrase
	if tooShort || passphrase != v.R.PostFormValue("again") {
		return "", errNewPassphrase
	}
	return passphrase, nil
}

// keyTrouble words an error of a form about keys. id is the message for those that have none of their own.
func (v *Visit) keyTrouble(id string, err error) *frame.Trouble {
	switch {
	case err == nil:
		return nil
	case errors.Is(err, errNewPassphrase):
		return &frame.Trouble{Text: v.Say("desk.join.passphrase.wrong")}
	case errors.Is(err, membership.ErrRetirement):
		return &frame.Trouble{Text: v.Say("start.retire.wrong")}
	case errors.Is(err, signingkey.ErrPassphrase):
		return v.WrongPassphrase(err)
	case errors.Is(err, signingkey.ErrSheet), errors.Is(err, signingkey.ErrNotKey):
		return &frame.Trouble{Text: v.Say("start.code.wrong")}
	}
	return v.TroubleOf(id, v.Hinted(err))
}

// sheetsPage is the data of templates/start-sheet.html.
type sheetsPage struct {
	Node, City, Day string
	Keys            []*signingkey.Key
	// Either may be the request that goes on once the sheets are printed.
	Asked  *connect.Asked
	Change *connect.KeyChange
}

// showSheets answers the request that held the passphrase. No address leads to this page, and only
// Progress.spare keeps anything of it.
func (v *Visit) showSheets(p sheetsPage) error {
	p.Day = v.Day(v.Now()) + v.Now().UTC().Format(" · 15:04 MST") // It tells a new spare key from the old one.
	return v.show(http.StatusOK, "start-sheet", v.Say("start.sheet"), p)
}
