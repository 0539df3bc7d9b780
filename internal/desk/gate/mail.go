package gate

import (
	"context"
	"errors"
	"log/slog"
	"time"

	"github.com/cityproof/cityproof/internal/audit/notify"
)

// mailPatience is how long a link waits for the mail server. Most of shortLink must be left.
const mailPatience = 5 * time.Minute

func (g *Gate) mail(ctx context.Context, address string, m notify.Message) error {
	ctx, cancel := context.WithTimeout(ctx, 20*time.Second)
	defer cancel()
	server := *g.opts.Mail
	server.To = []string{address}
	err := g.sender.Send(ctx, server, m)
	if refusal, ok := errors.AsType[*notify.ServerError](err); ok {
		g.mailRefused.Store(&mailRefusal{refusal, g.opts.Now()})
	} else {
		g.mailRefused.Store(nil)
	}
	return err
}

type mailRefusal struct {
	err error
	at  time.Time
}

// MailTrouble returns why the mail server has refused the last link, or nil. It forgets that after an hour,
// because only the next link shows whether the server is back.
func (g *Gate) MailTrouble() error {
	refusal := g.mailRefused.Load()
	if refusal == nil || g.opts.Now().Sub(refusal.at).Abs() > time.Hour {
		return nil
	}
	return refusal.err
}

// mailPatiently sits out the sender's pauses, until the gate is closed.
func (g *Gate) mailPatiently(ctx context.Context, address string, m notify.Message) error {
	for last := time.Now().Add(mailPatience); ; {
		err := g.mail(ctx, address, m)
		paused, ok := errors.AsType[*notify.ServerError](err)
		if !ok || paused.Until.After(last) {
			return err
		}
		if paused.IsNew {
			g.opts.Logger.Warn("the mail server takes no link at present", slog.Any("err", err), slog.Time("next", paused.Until))
		}
		select {
		case <-g.closed:
			return err
		case <-time.After(time.Until(paused.Until)):
		}
	}
}
