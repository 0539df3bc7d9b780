package outbox

import (
	"errors"
	"log/slog"
	"testing"

	"github.com/cityproof/cityproof/internal/node/config"
)

func TestOnlyTheOperatorsOwnWaysCount(t *testing.T) {
	cfg := &config.Config{Alerts: config.Alerts{Webhook: "http://localhost/hook", Mail: config.Mail{To: []string{"it", "deputy"}}}}
	o := New(cfg, slog.New(slog.DiscardHandler))
	for _, step := range []struct {
		channel, city string
		want          int
	}{{"mail for nl-dorp", "nl-dorp", 0}, {"mail", "", 1}, {MailServer, "", 2}, {"webhook", "", 3}} {
		o.noteTrouble(step.channel, step.city, errors.New("refused"))
		if named, refusing := o.Ways(); named != 3 || refusing != step.want {
			t.Errorf("after %s, Ways() = %d, %d, want 3, %d", step.channel, named, refusing, step.want)
		}
	}
}
