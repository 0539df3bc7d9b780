package secretariat

import (
	"context"
	"crypto/ed25519"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/desk/frame"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/office/connect"
	"github.com/cityproof/cityproof/internal/office/membership"
	"github.com/cityproof/cityproof/internal/register/words"
)

// clerk is a Secretary with one key and one request, at the desk of an alliance that is no pilot.
type clerk struct {
	Secretary
	Desk
	key     *signingkey.Key
	request connect.Admission
	signed  bool
}

func (*clerk) Pilot() bool { return false }
func (*clerk) Hosts() bool { return false }

func (*clerk) HasKey() bool { return true }

func (c *clerk) Find(context.Context, act.Number) (*connect.Admission, error) { return &c.request, nil }

func (c *clerk) Unlock(passphrase string) (*signingkey.Key, error) {
	if passphrase != "right" {
		return nil, signingkey.ErrPassphrase
	}
	return c.key, nil
}

func newClerk(t *testing.T) (*clerk, *Visit) {
	t.Helper()
	key, err := signingkey.Generate(signingkey.Secretariat, "secretary", signingkey.Ed25519)
	if err != nil {
		t.Fatal(err)
	}
	c := &clerk{key: key, request: connect.Admission{City: "nl-dorp", Name: "Dorp", Keys: []ed25519.PublicKey{key.Public()}, Needed: 2}}
	c.request.Sign = func(context.Context, *signingkey.Key) (bool, error) {
		c.signed = true
		return false, nil
	}
	return c, &Visit{Desk: c, Secretary: c, Node: Node{ReloadIfOld: func() {}}}
}

// post sends a form to a page, and returns the answer if it has a status.
func post(t *testing.T, v *Visit, page func() error, form string, status int) string {
	t.Helper()
	w := httptest.NewRecorder()
	r := httptest.NewRequest(http.MethodPost, "/", strings.NewReader(form))
	r.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	if err := r.ParseForm(); err != nil {
		t.Fatal(err)
	}
	v.Visit = &frame.Visit{
		Language: words.In("nl"), W: w, R: r,
		Hinted:     func(err error) error { return err },
		ReadBanner: func() frame.Banner { return frame.Banner{} },
	}
	if err := page(); err != nil {
		t.Fatal(err)
	}
	if w.Code != status {
		t.Fatalf("posting %q = %d, want %d:\n%s", form, w.Code, status, w.Body)
	}
	return w.Body.String()
}

var heard = "number=" + strings.Repeat("1", act.NumberDigits)

func TestAdmissionIsSignedOnceAfterTheCall(t *testing.T) {
	c, v := newClerk(t)
	refused := func(form, id string) {
		t.Helper()
		c.signed = false
		post(t, v, v.Admit, form+"&answer=sign", http.StatusUnprocessableEntity)
		if got := v.Trouble.Text.String(); c.signed || got != v.Say(id).String() {
			t.Errorf("%s: signed is %v and the page says %q, want only %s", form, c.signed, got, id)
		}
	}
	refused("number=12&called=1&passphrase=right", "office.admit.malformed")
	refused(heard+"&passphrase=right", "office.admit.caution")
	refused(heard+"&called=1&passphrase=wrong", "desk.wrong.passphrase")
	complete := heard + "&called=1&passphrase=right"
	post(t, v, v.Admit, complete+"&answer=sign", http.StatusOK)
	if !c.signed {
		t.Error("the complete form has signed nothing")
	}
	refused(complete, "office.admit.twice")
	c.request.Keys = nil
	refused(complete, "office.admit.key.wrong")
}

func TestFactsAreTranslatedUnlessTechnical(t *testing.T) {
	c, v := newClerk(t)
	for field := range membership.FieldKey + 1 {
		c.request.Facts = append(c.request.Facts, membership.Fact{Field: field, Role: act.RoleLog, Value: "v"})
	}
	page := post(t, v, v.Admit, heard, http.StatusOK)
	open, folded, _ := strings.Cut(page, `<details class="folded">`)
	for _, name := range []string{"id", "name", "country", "region", "run_by", "log", "address", "kind", "officer"} {
		if label := v.Text("office.fact." + name); !strings.Contains(open, "<dt>"+label+"</dt>") {
			t.Errorf("the facts lack %q", label)
		}
	}
	for _, label := range []string{"grpc", "log key"} {
		if !strings.Contains(folded, `lang="en">`+label+"<") {
			t.Errorf("the technical details lack %q", label)
		}
	}
}

func TestFaultOfALogIsShownBeforeSigning(t *testing.T) {
	c, v := newClerk(t)
	c.request.Fault = "entry 3 has an unknown signer"
	if page := post(t, v, v.Admit, heard, http.StatusOK); !strings.Contains(page, c.request.Fault) {
		t.Errorf("the page lacks the fault:\n%s", page)
	}
}
