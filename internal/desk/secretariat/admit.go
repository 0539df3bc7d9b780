package secretariat

import (
	"context"
	"crypto/ed25519"
	"errors"
	"net/http"
	"slices"

	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/desk/frame"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/office/connect"
	"github.com/cityproof/cityproof/internal/office/membership"
	"github.com/cityproof/cityproof/internal/register/words"
)

// Secretary finds requests to join, and keeps the key that admits cities. That key is named in
// root.json, and is another one than the key that publishes.
type Secretary interface {
	// Find fetches the request with a number.
	Find(ctx context.Context, n act.Number) (*connect.Admission, error)
	// HasKey reports whether this computer has a key for admissions.
	HasKey() bool
	// Unlock opens that key.
	Unlock(passphrase string) (*signingkey.Key, error)
	// Keep saves a key file as it is. An earlier key's file stays, under another name.
	Keep(content []byte) error
}

// admitPage is the data of templates/admit.html.
type admitPage struct {
	*connect.Admission // nil until a request is found
	Typed              string
	Rows, KeyRows      []factRow
	HasKey             bool
	HasSigned          bool // with this request
}

type factRow struct{ Label, Value words.Phrase }

// factMessages name the fields that a secretary reads. The others are technical, and stay in English.
var factMessages = map[membership.Field]string{
	membership.FieldName:     "office.fact.name",
	membership.FieldCountry:  "office.fact.country",
	membership.FieldRegion:   "office.fact.region",
	membership.FieldOperator: "office.fact.run_by",
	membership.FieldOrigin:   "office.fact.log",
	membership.FieldHTTP:     "office.fact.address",
	membership.FieldKind:     "office.fact.kind",
	membership.FieldOfficer:  "office.fact.officer",
}

func (p *admitPage) addFacts(l *words.Language) {
	p.Rows = []factRow{{l.Say("office.fact.id"), words.Own(p.City, "")}}
	for _, f := range p.Facts {
		value := words.Own(f.Value, "")
		if id, ok := factMessages[f.Field]; ok {
			p.Rows = append(p.Rows, factRow{l.Say(id), value})
		} else {
			p.KeyRows = append(p.KeyRows, factRow{words.Own(f.Label(), "en"), value})
		}
	}
}

// Missing returns how many more people must sign.
func (p *admitPage) Missing() int { return max(p.Needed-len(p.Signed), 0) }

// Admit finds a request by the number that was heard on the telephone, and signs it. The number
// covers all that the request holds, so what is signed is what was shown.
func (v *Visit) Admit() error {
	secretary := v.Secretary
	if secretary == nil {
		return frame.ErrNotFound
	}
	v.Node.ReloadIfOld()
	if q := v.R.URL.Query(); v.Pilot() || v.Hosts() && (q.Has("invite") || q.Has("towns")) {
		return v.invite()
	}
	p, status := &admitPage{Typed: v.Typed("number")}, http.StatusOK
	if v.Posted() {
		v.Trouble = v.answerRequest(p)
	}
	if v.Trouble != nil {
		status = http.StatusUnprocessableEntity
	}
	p.HasKey = secretary.HasKey()
	return v.show(status, "admit", v.Say("office.admit"), p)
}

func (v *Visit) answerRequest(p *admitPage) *frame.Trouble {
	number, err := act.ReadNumber(p.Typed)
	if err != nil {
		return &frame.Trouble{Text: v.Say("office.admit.malformed")}
	}
	// Closing the page must not stop it between signing and sending. Each call has its own deadline.
	ctx := context.WithoutCancel(v.R.Context())
	if p.Admission, err = v.Secretary.Find(ctx, number); err != nil {
		return v.TroubleOf("office.admit.unusable", v.Hinted(err))
	}
	p.addFacts(v.Language)
	switch {
	case p.Entered || v.Typed("answer") != "sign":
		return nil
	case !v.R.PostForm.Has("called"):
		return &frame.Trouble{Text: v.Say("office.admit.caution")}
	}
	return v.signRequest(ctx, p)
}

func (v *Visit) signRequest(ctx context.Context, p *admitPage) *frame.Trouble {
	key, brought, err := v.admissionKey()
	isKey := func(k ed25519.PublicKey) bool { return k.Equal(ed25519.PublicKey(key.Public())) }
	switch {
	case errors.Is(err, signingkey.ErrPassphrase):
		return v.WrongPassphrase(err)
	case errors.Is(err, errNoKey):
		return &frame.Trouble{Text: v.Say("office.admit.key.hint")}
	case errors.Is(err, signingkey.ErrNotKey), err == nil && !slices.ContainsFunc(p.Keys, isKey):
		return &frame.Trouble{Text: v.Say("office.admit.key.wrong")}
	case err != nil:
		return v.TroubleOf("desk.error.key", err)
	case slices.ContainsFunc(p.Signed, isKey) && p.Missing() > 0:
		return &frame.Trouble{Text: v.Say("office.admit.twice")}
	}
	if brought != nil && v.R.PostForm.Has("keep") {
		if err := v.Secretary.Keep(brought); err != nil {
			return v.TroubleOf("desk.error.key", err)
		}
	}
	// After an error the request may be entered all the same, if only the witnesses were slow.
	if p.Entered, err = p.Sign(ctx, key); err != nil && !p.Entered {
		return v.TroubleOf("desk.error.again", v.Hinted(err))
	}
	p.Signed, p.HasSigned = append(p.Signed, key.Public()), true
	return nil
}

var errNoKey = errors.New("this computer has no key for admissions")

// admissionKey returns the key of the form's file with its content, or else the one that is kept.
func (v *Visit) admissionKey() (key *signingkey.Key, brought []byte, err error) {
	secretary, passphrase := v.Secretary, v.R.PostFormValue("passphrase")
	file := v.KeyFile
	switch {
	case file != nil && file.Err != nil:
		return nil, nil, file.Err
	case file != nil:
		key, err = signingkey.Decode(file.Content, passphrase)
		return key, file.Content, err
	case !secretary.HasKey():
		return nil, nil, errNoKey
	}
	key, err = secretary.Unlock(passphrase)
	return key, nil, err
}
