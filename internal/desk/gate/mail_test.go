package gate

import (
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

func TestLinksShareALogin(t *testing.T) {
	s := newScene(t)
	s.opts.Mail.User, s.opts.Mail.Password = "desks", "secret"
	for range 3 {
		s.wants(200, "POST / address="+officer)
		s.mailed()
	}
	if got := s.mail.Logins.Load(); got != 1 {
		t.Errorf("three links took %d logins, want 1", got)
	}
}

func TestALinkWaitsForTheMailServer(t *testing.T) {
	testenv.Variant(t)
	s := newScene(t)
	s.mail.Down.Store(true)
	s.wants(200, "POST / address="+officer)
	for s.mail.Refused.Load() == 0 {
		time.Sleep(10 * time.Millisecond)
	}
	s.mail.Down.Store(false)
	s.wants(303, "POST "+s.mailed())
}
