package outbox

import (
	"context"
	"log/slog"
	"sync"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/audit/notify"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/testkit/inbox"
)

// town returns the settings of a node whose first officer's mailbox is closed, and its clock.
func town(t *testing.T, server *inbox.Server) (*config.Config, *time.Time) {
	now := time.Date(2027, 1, 4, 9, 0, 0, 0, time.UTC)
	cfg := &config.Config{Members: []config.Member{{
		City: "nl-dorp", URL: "http://localhost:8080", State: t.TempDir(), Remind: config.Remind{To: []string{"closed", "officer"}},
	}}}
	cfg.Alerts.Mail = config.Mail{Server: server.Address, To: []string{"root"}}
	cfg.HTTP.Listen, cfg.GRPC.Listen = "127.0.0.1:0", "127.0.0.1:0"
	if err := cfg.SetClock(func() time.Time { return now }); err != nil {
		t.Fatal(err)
	}
	return cfg, &now
}

func digest(text string, causes ...string) Digest {
	return Digest{Message: notify.Message{Text: text}, Causes: causes}
}

func TestMessagesOutlastADayWithoutMailAndARestart(t *testing.T) {
	server := inbox.Start(t)
	cfg, now := town(t, server)
	server.Down.Store(true)
	o := New(cfg, slog.New(slog.DiscardHandler))
	o.sender.Now = cfg.Now
	o.open()
	o.Remind("nl-dorp", digest("A complaint waits.", "complaint"))
	o.take(func() {})
	o.Alarm("Fork", "Two histories.")
	for range 24 * time.Hour / lastRetry {
		*now = now.Add(lastRetry)
		o.take(func() {})
		o.send(t.Context(), t.Context())
	}
	if server.Refused.Load() == 0 {
		t.Fatal("nothing was tried")
	}

	server.Down.Store(false)
	o = New(cfg, slog.New(slog.DiscardHandler))
	ctx, stop := context.WithCancel(t.Context())
	var g sync.WaitGroup
	defer g.Wait()
	defer stop()
	g.Go(func() { o.Run(ctx) })
	server.Next(t, "To: root", "nl-dorp", "Two histories.", "http://localhost:8080/")
	server.Next(t, "To: officer", "A complaint waits.")
	o.Remind("nl-dorp", digest("Another waits.", "complaint", "another"))
	server.Next(t, "Another waits.") // The closed mailbox has not made the first come again.
}

func TestEachCauseIsToldOnceAndAtMostOneMailAnHour(t *testing.T) {
	cfg, now := town(t, inbox.Start(t))
	for i, step := range []struct {
		after  time.Duration
		causes []string
		mailed bool
	}{
		{0, nil, false},
		{0, []string{"a"}, true},
		{time.Minute, []string{"a", "b"}, false},
		{time.Hour, []string{"a", "b"}, true},
		{40 * 24 * time.Hour, []string{"b"}, false},
		{40 * 24 * time.Hour, []string{"b"}, false},
		{time.Hour, []string{"a", "b"}, true},
	} {
		*now = now.Add(step.after)
		o := New(cfg, slog.New(slog.DiscardHandler))
		o.open()
		o.Remind("nl-dorp", digest("text", step.causes...))
		if got := o.take(func() {}); got != step.mailed {
			t.Errorf("step %d: mailed = %v", i, got)
		}
		o.save()
	}
}

func TestAReplacedInvitationIsNotMailed(t *testing.T) {
	server := inbox.Start(t)
	cfg, now := town(t, server)
	cfg.Members[0].Remind.To = []string{"officer"}
	o := opened(t, cfg)
	for _, step := range []struct {
		text          string
		isDown, fails bool
	}{{"first link", true, true}, {"", true, false}, {"second link", true, true}, {"third link", false, false}} {
		*now = now.Add(lastRetry)
		server.Down.Store(step.isDown)
		o.Send("nl-dorp", notify.Message{Text: step.text})
		o.take(func() {})
		o.send(t.Context(), t.Context())
		if o.FailsFor("nl-dorp") != step.fails || o.Failing() != step.fails {
			t.Errorf("after %+v, Failing() = %t", step, o.Failing())
		}
	}
	server.Next(t, "third link")
}

func TestAnAlarmHasASender(t *testing.T) {
	server := inbox.Start(t)
	cfg, _ := town(t, server)
	channels, err := Channels(cfg, "")
	if err == nil {
		err = channels[0].Try(t.Context(), notify.Message{Text: "Two histories."})
	}
	if err != nil {
		t.Fatal(err)
	}
	server.Next(t, "cityproof@localhost")
}

func TestWhatWasMutedCausesNoMailLater(t *testing.T) {
	cfg, now := town(t, inbox.Start(t))
	o := opened(t, cfg)
	o.Remind("nl-dorp", digest("text", "first"))
	o.take(func() {})
	o.Remind("nl-dorp", Digest{Causes: []string{"first"}, Muted: []string{"fourth"}})
	o.take(func() {})
	*now = now.Add(2 * digestGap)
	o.Remind("nl-dorp", digest("text", "fourth"))
	if o.take(func() {}) {
		t.Error("a muted thing was mailed when it became a cause")
	}
}
