package operate

import (
	"cmp"
	"errors"
	"io"
	"net/url"
	"strings"

	"github.com/spf13/pflag"

	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/pilot"
	"github.com/cityproof/cityproof/internal/node/service"
)

// asksAtFounding reports whether a terminal is asked for what is missing. A whole command of the set-up
// with a proxy, or of a rehearsal, gets no question but those for the backup and the passphrase.
func (p *pilotFlags) asksAtFounding(a *app.App) bool {
	return a.Terminal && (p.name == "" || p.url == "" || p.dir == "" || p.https.on || p.desks.serves || p.mail.Server != "")
}

// ask fills in what the flags leave open.
func (p *pilotFlags) ask(a *app.App) error {
	p.wasAsked = true
	if err := askMissing(a, &p.name, "What is the pilot called?"); err != nil {
		return err
	}
	if err := askMissing(a, &p.operator.name, "Which organisation runs it? Pages and verdicts name it. Leave it empty to give no name."); err != nil {
		return err
	}
	if err := askMissing(a, &p.url, "What is its public address, such as https://register.example? It stays in the name of every log."); err != nil {
		return err
	}
	if err := askMissing(a, &p.dir, "Which folder shall hold it? The packaged service runs "+service.Home+"."); err != nil {
		return err
	}
	public, err := url.Parse(p.url)
	if err != nil || public.Scheme != "https" {
		return nil //nolint:nilerr // A rehearsal needs no more, and the founding names a wrong address.
	}
	if !p.flags.Changed("https") {
		p.https.on, err = a.Agrees("Shall it get its own certificates, so that it needs no proxy?")
		if err != nil {
			return err
		}
	}
	if err := p.askDesks(a, public.Host); err != nil {
		return err
	}
	return p.askMail(a)
}

// askBackup asks a terminal that founds a pilot at a public address, and takes no empty answer. A script
// goes on: it is warned, and status lists the fault.
func (p *pilotFlags) askBackup(a *app.App) error {
	if !a.Terminal || p.dir == "" || pilot.IsFounded(p.dir) || !(&config.Member{URL: p.url}).IsPublic() {
		return nil
	}
	err := askMissing(a, &p.backup.folder, "Which empty folder on another disk shall hold the backup? Type "+config.NoBackup+" to go without.")
	if err != nil || p.backup.folder != "" {
		return err
	}

	p.sayAnswers(a)
	return app.Usage(errors.New("a pilot at a public address needs a backup, or your word that it shall have none"),
		"nothing was changed; give --backup FOLDER, or --backup "+config.NoBackup)
}

// sayAnswers prints the command that has all answers but a password, so that a mistake costs only its own.
func (p *pilotFlags) sayAnswers(a *app.App) {
	if !p.wasAsked {
		return
	}
	command := "cityproof-node pilot"
	p.flags.VisitAll(func(f *pflag.Flag) {
		if list, ok := f.Value.(pflag.SliceValue); ok {
			for _, value := range list.GetSlice() {
				command += " --" + f.Name + " " + app.ShellWord(value)
			}
			return
		}
		switch value := f.Value.String(); {
		case value == f.DefValue:
		case f.Value.Type() == "bool":
			command += " --" + f.Name
		default:
			command += " --" + f.Name + " " + app.ShellWord(value)
		}
	})
	a.Note("To try again without the same questions, correct this command:\n  %s", term.Line(command))
}

func askMissing(a *app.App, value *string, question string) (err error) {
	if *value == "" {
		*value, err = a.Ask(a.Out, a.Fit(question)+"\n> ")
	}
	return err
}

func (p *pilotFlags) askDesks(a *app.App, host string) error {
	if p.desks.address != "" || p.flags.Changed("serve-desks") && !p.desks.serves {
		return nil
	}
	err := askMissing(a, &p.desks.address, "At which address shall it serve desks to officers who have only a browser, such as https://desks."+host+"? Leave it empty for none.")
	p.desks.serves = p.desks.serves || p.desks.address != ""
	return err
}

func (p *pilotFlags) askMail(a *app.App) error {
	m := &p.mail
	to := strings.Join(m.To, ",")
	if err := askMissing(a, &to, "To which mail address shall it write when something is wrong? Leave it empty to send no mail at all."); err != nil || to == "" {
		return err
	}
	m.To = strings.Fields(strings.ReplaceAll(to, ",", " "))
	if err := askMissing(a, &m.Server, "Through which mail server, such as smtp.example.org:587? Leave it empty for this machine's own."); err != nil {
		return err
	}
	if m.LoginFile != "" || m.Server == "" {
		return nil
	}
	var user string
	if err := askMissing(a, &user, "What is the user name at "+m.Server+"? Leave it empty if it needs no login."); err != nil || user == "" {
		return err
	}
	password, err := a.AskSecret("Its password: ")
	if errors.Is(err, io.EOF) || err == nil && password == "" {
		return app.Usage(cmp.Or(err, errors.New("no password was typed")), "nothing was changed; run the command again")
	}
	m.typedLogin = []byte(user + "\n" + password + "\n")
	return err
}
