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
	return g.sender.Send(ctx, server, m)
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
