package operate

import (
	"cmp"
	"path/filepath"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/node/config"
)

// sayFounded ends the command without a start, and says how to go on.
func (p *pilotFlags) sayFounded(a *app.App, cfg *config.Config, v *root.Root) {
	a.Say("%s is set up for %s.\n%s", term.Line(v.Terms.Name), cfg.Members[0].URL, a.Fit(cmp.Or(v.GrownNotice(), root.PilotNotice)))
	a.Say("Fingerprint: %s\n", v.ID)
	if !isRunning(cfg) {
		a.Say("Start it:\n  %s", startCommand(p.dir))
	}
	p.sayUses(a, cfg)
}

func (p *pilotFlags) sayRunning(a *app.App, cfg *config.Config, v *root.Root, listening string) {
	a.Say("%s runs at %s (listening on %s).\n%s", term.Line(v.Terms.Name), cfg.Members[0].URL, listening, a.Fit(cmp.Or(v.GrownNotice(), root.PilotNotice)))
	a.Say("Fingerprint: %s\n", v.ID)
	p.sayUses(a, cfg)
	what := "pilot"
	if v.IsGrown() {
		what = "host"
	}
	a.Say("\nCtrl-C stops the %s. To go on: cityproof-node pilot --dir %s", what, p.dirWord())
}

func (p *pilotFlags) dirWord() string { return app.ShellWord(filepath.Clean(p.dir)) }

// sayUses lists what the operator does with a running pilot.
func (p *pilotFlags) sayUses(a *app.App, cfg *config.Config) {
	a.Say(`Add a city, and send its officer the link:
  cityproof-node invite CITY --dir %[1]s
See whether all is well:
  cityproof-node status --dir %[1]s
Open the secretariat's desk, here or in a copy of that folder:
  cd %[1]s/secretariat
  %[2]scityproof desk --root root.json --key keys/officer-1.key
Without a browser here, add --port 8700, and run this on your own computer:
  ssh -L 8700:127.0.0.1:8700 SERVER`, p.dirWord(), a.AsOwnerOf(p.dir))
	if cfg.DesksFolder != "" {
		a.Say("\nThe officers' desks are at %s.\nWhoever runs this server can sign as their cities, and read their drafts.", cfg.Desks)
	}
	if cfg.DesksFolder != "" && !cfg.Alerts.Mail.IsSet() {
		a.Say("Without --mail-to, each later login needs a link from you:\n  %scityproof desks link CITY ADDRESS --dir %s", a.AsOwnerOf(cfg.DesksFolder), app.ShellWord(cfg.DesksFolder))
	}
	if cfg.Backup.Folder != "" {
		a.Say("\nIt backs itself up into %s.", cfg.Backup.Folder)
		return
	}
	a.Say("\nIt has no backup. Give it a folder on another disk:\n  cityproof-node set-backup FOLDER --dir %s", p.dirWord())
	if !cfg.Backup.IsDeclined && cfg.Members[0].IsPublic() {
		a.Note("%s", term.Hang("warning: ", "this pilot has a public address and no backup, so status lists a fault. Give it --backup FOLDER, or --backup "+config.NoBackup+" to go without.", a.Width()))
	}
}
