package start

import (
	"context"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/desk/frame"
	"github.com/cityproof/cityproof/internal/drafting/shorthand"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/office/connect"
	"github.com/cityproof/cityproof/internal/register/words"
)

// settings is a Setup and a Keyring in memory.
type settings struct {
	Setup
	Keyring
	trusted bool
	saved   shorthand.Workspace
	key     *signingkey.Key
}

func (s *settings) Folder(string) (shorthand.Workspace, error) { return s.saved, nil }

func (s *settings) Settle(_ string, ws shorthand.Workspace) error {
	s.saved = ws
	return nil
}

func (s *settings) Look(_ context.Context, address string) (*connect.Offer, error) {
	trust := func(context.Context) error {
		s.trusted = true
		return nil
	}
	return &connect.Offer{Node: address, City: "nl-dorp", Fingerprint: "abcd1234", Proven: s.trusted, Trust: trust}, nil
}

func (s *settings) Key() connect.Key {
	if s.key == nil {
		return connect.Key{}
	}
	return connect.Key{Version: "1", Locked: true, Public: s.key.Public()}
}

func (s *settings) Unlock(string) (*signingkey.Key, error) { return s.key, nil }

func (s *settings) Keep(key *signingkey.Key, _ string) error {
	s.key = key
	return nil
}

func (s *settings) visit() *Visit {
	return &Visit{
		Setup: s, Keyring: s, Now: time.Now,
		Progress: &Progress{}, Folder: new(string), Workspace: &shorthand.Workspace{},
		CopyTried:  func(string) error { return nil },
		ReadCity:   func() City { return City{ID: "nl-dorp"} },
		ForgetCity: func() {},
	}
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
		Language: words.English(), W: w, R: r,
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

func TestOnlyAComparedFingerprintIsTrusted(t *testing.T) {
	for _, c := range []struct {
		form   string
		status int
		node   string
	}{
		{"answer=same&compared=abcd1234", http.StatusSeeOther, "https://dorp.example"},
		{"answer=same&compared=ffff1234", http.StatusUnprocessableEntity, ""},
		{"answer=other&compared=abcd1234", http.StatusUnprocessableEntity, ""},
	} {
		s := &settings{}
		v := s.visit()
		post(t, v, v.First, "answer=address&address=dorp.example&language=nl", http.StatusSeeOther)
		post(t, v, v.First, c.form, c.status)
		if s.trusted != (c.node != "") || s.saved.Node != c.node || v.Workspace.Node != c.node {
			t.Errorf("%s: trusted is %v, saved %q and in use %q, want the node %q", c.form, s.trusted, s.saved.Node, v.Workspace.Node, c.node)
		}
	}
}

func TestAKeyIsMadeOnceWithARepeatedPassphrase(t *testing.T) {
	const form = "answer=make&passphrase=seven+green+bridges"
	s := &settings{trusted: true}
	v := s.visit()
	post(t, v, v.Key, form+"&again=seven", http.StatusUnprocessableEntity)
	if s.key != nil {
		t.Fatal("a key was kept under a passphrase that was not repeated")
	}
	page := post(t, v, v.Key, form+"&again=seven+green+bridges", http.StatusOK)
	first := s.key
	if first == nil || !strings.Contains(page, `class="recovery"`) {
		t.Fatalf("no key was kept, or its sheet is missing:\n%s", page)
	}
	post(t, v, v.Key, form+"&again=seven+green+bridges", http.StatusOK)
	if s.key != first {
		t.Error("loading the sheet again has replaced the key")
	}
}
