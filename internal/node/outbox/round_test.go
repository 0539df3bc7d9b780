package outbox

import (
	"cmp"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/audit/notify"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/testkit/inbox"
)

// opened returns an outbox whose pauses go by the node's clock.
func opened(t *testing.T, cfg *config.Config) *Outbox {
	o := New(cfg, slog.New(slog.DiscardHandler))
	o.sender.Now = cfg.Now
	t.Cleanup(o.sender.Close)
	o.open()
	return o
}

// pilot is an outbox that logs in to its mail server.
type pilot struct {
	*Outbox
	t      *testing.T
	server *inbox.Server
	now    *time.Time
}

func newPilot(t *testing.T, operator string) *pilot {
	p := &pilot{t: t, server: inbox.Start(t)}
	cfg, now := town(t, p.server)
	cfg.Alerts.Mail.To, cfg.Alerts.Mail.LoginFile = []string{operator}, filepath.Join(t.TempDir(), "login")
	if err := os.WriteFile(cfg.Alerts.Mail.LoginFile, []byte("post\nsecret\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	p.Outbox, p.now = opened(t, cfg), now
	return p
}

// invite has a round after each town, as a table of them has.
func (p *pilot) invite(towns int, odd map[int]string) {
	for i := range towns {
		city := fmt.Sprintf("nl-t%02d", i)
		p.Serve(config.Member{City: city, URL: "http://localhost/" + city, Remind: config.Remind{To: []string{cmp.Or(odd[i], "officer") + "@" + city}}})
		p.Send(city, notify.Message{Text: "Welcome."})
		p.roundAfter(0)
	}
}

func (p *pilot) roundAfter(d time.Duration) {
	*p.now = p.now.Add(d)
	p.take(func() {})
	p.send(p.t.Context(), p.t.Context())
}

func (p *pilot) wants(taken, mostLogins int64, troubles ...string) {
	p.t.Helper()
	var got []string
	for _, t := range p.Troubles() {
		got = append(got, t.Channel)
	}
	if s := p.server; s.Taken.Load() != taken || s.Logins.Load() > mostLogins || fmt.Sprint(got) != fmt.Sprint(troubles) {
		p.t.Fatalf("%d mails with %d logins and the troubles %q, want %d with at most %d and %q", s.Taken.Load(), s.Logins.Load(), got, taken, mostLogins, troubles)
	}
}

func TestOneLoginCarriesAllMailsPastAClosedMailbox(t *testing.T) {
	p := newPilot(t, "root")
	p.invite(30, map[int]string{3: "closed"})
	p.wants(29, 1, "mail for nl-t03")
}

func TestARefusedLoginPausesAllMailAndAnAlarmGoesFirst(t *testing.T) {
	p := newPilot(t, "root")
	p.server.MaxPerConnection.Store(5)
	p.server.MaxLogins.Store(2)
	began := *p.now
	p.invite(30, nil)
	p.wants(10, 3, MailServer)
	for range 3600 {
		p.roundAfter(time.Second)
	}
	p.wants(10, 15, MailServer)
	if got := p.Troubles()[0]; !got.Since.Equal(began) || !strings.Contains(got.Err.Error(), "too many login") || !p.FailsFor("nl-t29") {
		t.Errorf("the trouble is %+v, want the refusal since %v, for every town that waits", got, began)
	}
	for range 10 {
		p.server.Next(t, "Welcome.")
	}
	p.server.MaxLogins.Store(0)
	p.Alarm("Fork", "Two histories.")
	p.roundAfter(time.Minute)
	p.server.Next(t, "Two histories.")
	p.wants(31, 20)
}

func TestALimitOnMailsPausesTheRest(t *testing.T) {
	p := newPilot(t, "root")
	p.server.MaxMails.Store(30)
	p.invite(60, nil)
	p.wants(30, 6, "mail for nl-t30", MailServer)
	p.server.MaxMails.Store(60)
	p.roundAfter(firstRetry)
	p.wants(60, 7)
}

func TestMailboxesAtWhichTheServerHangsUpHoldUpNobody(t *testing.T) {
	p := newPilot(t, "fatal")
	p.Alarm("Fork", "Two histories.")
	p.invite(10, map[int]string{0: "fatal", 1: "fatal"})
	for range 3 {
		p.roundAfter(lastRetry)
	}
	if got := p.server.Taken.Load(); got != 8 {
		t.Errorf("%d mails have arrived, want 8", got)
	}
}

func TestMailIsGivenUpAfterAMonthWithoutAServer(t *testing.T) {
	p := newPilot(t, "root")
	p.server.Down.Store(true)
	p.invite(3, nil)
	for _, w := range p.state.Waiting {
		for name := range w.Tries {
			w.Tries[name] = maxTries
		}
	}
	p.roundAfter(lastRetry)
	p.roundAfter(lastRetry)
	p.wants(0, 0)
}
