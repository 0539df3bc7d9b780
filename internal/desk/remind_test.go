package desk_test

import (
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/node"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/testkit/inbox"
	"github.com/cityproof/cityproof/internal/testkit/towntest"
)

func TestOfficerIsRemindedInHerLanguage(t *testing.T) {
	t.Parallel()
	for want, cause := range map[string]func(*workplace){
		"1 klacht wacht op antwoord: uiterlijk": func(o *workplace) {
			o.ask("complaint", "send", towntest.City+"/dep/1", "--text", "It films my secret garden.", "--out", filepath.Join(o.dir, "my.ticket")).exit(o.t, 0)
			o.tab().shows("1 complaint waits for an answer") // Her key is locked.
		},
		"op een tweede handtekening wachten: 1": func(o *workplace) { (&twoOfficers{workplace: o}).amend("30") },
		"(com/1): uiterlijk " + time.Now().UTC().AddDate(0, 0, 2).Format("2 "): func(o *workplace) {
			o.visit("new/promise").fill("What will your city do", "We close the secret garden.", "By when", inDays(2)).
				choose("The consequence", "None").press("Check what").fill("Passphrase", passphrase).sign()
		},
	} {
		t.Run(want, func(t *testing.T) {
			t.Parallel()
			mail := inbox.Start(t)
			o := startDesk(t, true, towntest.TwoSignatures(t), func(cfg *config.Config, _ *node.Options) {
				cfg.Alerts.Mail.Server, cfg.Members[0].Remind = mail.Address, config.Remind{To: []string{"privacy@city.example"}, Language: "nl"}
			})
			o.key = write(t, t.TempDir(), "plain.key", towntest.KeyFile(towntest.Officer()))
			o.publishCameras()
			cause(o)
			if got := mail.Next(t, "To: privacy@city.example", want, "https://kanaalstad.example/nl/cities/"+towntest.City); strings.Contains(got, "garden") {
				t.Errorf("the mail has the text:\n%s", got)
			}
		})
	}
}
