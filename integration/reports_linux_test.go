package integration_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/testkit/inbox"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// incidentDraft returns today's incident in a system, or in none.
func incidentDraft(system string) string {
	return "notice: incident\nabout: [" + system + "]\ntext: Applicants saw the letters of others.\n" +
		"kind: [confidentiality]\nstatus: ongoing\npeople: 100_1000\ndiscovered_on: " + daysAgo(0) + "\n"
}

// openDesk starts a town's desk with the command that lies beside the pilot's program.
func (c *country) openDesk(town string) (address string, desk *os.Process) {
	own := &place{dir: filepath.Join(c.home, town)}
	cmd := own.command(c.t.Context(), filepath.Join(filepath.Dir(c.program), "cityproof"), "desk", ".")
	cmd.Env = append(cmd.Env, "BROWSER=true")
	printed, err := cmd.StdoutPipe()
	noError(c.t, err)
	noError(c.t, cmd.Start())
	c.t.Cleanup(func() { _ = cmd.Wait() })
	return deskAddress(c.t, printed), cmd.Process
}

func TestOneTownsReportReachesTheOthers(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	c := &country{pilotServer: newPilot(t)}
	c.start()
	c.grow(3)
	reporter := &place{t: t, dir: filepath.Join(c.home, "nl-town-1")}
	reporter.write("leak.yaml", incidentDraft("dep/1"))
	reporter.write("vague.yaml", incidentDraft(""))
	reporter.write("pause.yaml", "notice: suspension\nabout: [dep/2]\ntext: It is switched off.\n")
	desk, _ := c.openDesk("nl-town-1")
	awaitPage(t, desk+"/drafts/leak/check", "2 other cities list a system like this one, and will see your report")
	awaitPage(t, desk+"/drafts/vague/check", "You have named no system, so no other city is told")
	awaitPage(t, desk+"/drafts/pause/check", `/change-dep-2/suspend">Change the status of`)
	c.run("nl-town-1", "publish", "leak.yaml", "pause.yaml", "--yes", "--final")

	desk, _ = c.openDesk("nl-town-2")
	awaitPage(t, desk+"/", `(?s)Other cities report about.*Town 1.* suspended its own system.*same name and the same description as your.*`+
		`mailto:open@town.example.*/nl-town-1/not/1.*Applicants saw the letters`)

	mail := inbox.Start(t)
	noError(t, config.Edit(c.config, map[string]any{"alerts.mail.server": mail.Address}))
	c.restart()
	for range 2 {
		got := mail.Next(t, "Another city has reported a problem with a system like yours (dep/2, dep/1).", "are on “My desk”")
		for _, secret := range []string{"Town 1", "nl-town-1", "Meters", "Oak", "Applicants"} {
			if strings.Contains(got, secret) {
				t.Errorf("the mail names %q:\n%s", secret, got)
			}
		}
	}

	reporter.write("undo.yaml", "withdraw: not/1\nreason: It was a false alarm.\n")
	c.run("nl-town-1", "publish", "undo.yaml", "--yes", "--final")
	awaitPage(t, desk+"/", `(?s)has withdrawn a report.*The withdrawn report of.*It was about a system like your`)
}
