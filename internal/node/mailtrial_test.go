package node

import (
	"context"
	"log/slog"
	"os"
	"path/filepath"
	"sync"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/node/condition"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/outbox"
	"github.com/cityproof/cityproof/internal/testkit/conditiontest"
	"github.com/cityproof/cityproof/internal/testkit/inbox"
)

func TestStatusGetsAFreshLoginButNotManyOfThem(t *testing.T) {
	server, file := inbox.Start(t), filepath.Join(t.TempDir(), "login")
	save := func(password string) {
		if err := os.WriteFile(file, []byte("post\n"+password+"\n"), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	save("first")
	cfg := &config.Config{
		Members: []config.Member{{URL: "https://pilot.example"}},
		Alerts:  config.Alerts{Mail: config.Mail{Server: server.Address, To: []string{"ops@pilot.example"}, LoginFile: file}},
	}
	m := &mailTrial{cfg: cfg, box: outbox.New(cfg, slog.New(slog.DiscardHandler))}
	still := time.Now()
	m.sender.Now = func() time.Time { return still }
	ctx, stop := context.WithCancel(t.Context())
	var running sync.WaitGroup
	defer running.Wait()
	defer stop()
	running.Go(func() { m.keep(ctx) })
	for _, step := range []struct {
		name   string
		before func()
		state  condition.State
		logins int64
	}{
		{"the start", func() {}, condition.Works, 1},
		{"a new password at the provider", func() { server.Password.Store(new("second")) }, condition.Works, 1},
		{"a minute later", func() { m.worked.Store(new(time.Now().Add(-loginFresh))) }, condition.Fails, 2},
		{"the new password in the file", func() { save("second") }, condition.Works, 3},
	} {
		step.before()
		for range 5 {
			m.refresh(ctx)
			got := conditiontest.LookAt(condition.Mail, func(r *condition.Report) { m.report(r, condition.Server{}) })
			if got.State != step.state || server.Logins.Load() != step.logins {
				t.Fatalf("%s: mail is %q after %d logins, want %q after %d", step.name, got.State, server.Logins.Load(), step.state, step.logins)
			}
		}
	}
	if server.Taken.Load() != 0 {
		t.Error("a trial has sent a mail")
	}
}
