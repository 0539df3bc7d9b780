package node

import (
	"context"
	"log/slog"
	"slices"

	"github.com/cityproof/cityproof/internal/audit/notify"
	"github.com/cityproof/cityproof/internal/node/config"
)

// alerts returns a function that notifies the operator through all configured channels in parallel.
// Failures are only logged, since the node's log has the alarm anyway.
func alerts(cfg config.Alerts, logger *slog.Logger) func(subject, text string) {
	ways := map[string]func(ctx context.Context, subject, text string) error{}
	if cfg.Webhook != "" {
		ways["webhook"] = func(ctx context.Context, subject, text string) error {
			return notify.Post(ctx, cfg.Webhook, map[string]string{"subject": subject, "text": text})
		}
	}
	if len(cfg.Command) > 0 {
		ways["command"] = func(ctx context.Context, subject, text string) error {
			return notify.Run(ctx, append(slices.Clip(cfg.Command), subject), []byte(text))
		}
	}
	if cfg.Mail.Server != "" {
		ways["mail"] = func(ctx context.Context, subject, text string) error {
			return notify.Mail{Server: cfg.Mail.Server, From: cfg.Mail.From, To: cfg.Mail.To}.Send(ctx, "", subject, text)
		}
	}
	return func(subject, text string) {
		for name, way := range ways {
			go func() {
				ctx, cancel := context.WithTimeout(context.Background(), notify.Timeout)
				defer cancel()
				if err := way(ctx, subject, text); err != nil {
					logger.Error("the alert did not get through", slog.String("way", name), slog.Any("err", err))
				}
			}()
		}
	}
}
