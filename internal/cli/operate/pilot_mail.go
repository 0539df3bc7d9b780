package operate

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"reflect"
	"strings"

	"github.com/spf13/pflag"

	"github.com/cityproof/cityproof/internal/audit/notify"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/ground/userfile"
	"github.com/cityproof/cityproof/internal/node/config"
)

// mailLoginFile lies among the node's keys, so that the service can read it and the backup has it.
const mailLoginFile = "keys/mail-login"

// mailFlags name the one mail server for invitations, reminders, logins and alarms.
type mailFlags struct {
	config.Mail
	typedLogin []byte // in place of LoginFile
}

func (m *mailFlags) add(f *pflag.FlagSet) {
	f.StringSliceVar(&m.To, "mail-to", nil, "your own `addresses`, which are told what is wrong")
	f.StringVar(&m.Server, "mail-server", "", "`host:port` that sends invitations, reminders, logins and alarms (default localhost:25)")
	f.StringVar(&m.From, "mail-from", "", "the sender's `address` (default: the login's, or cityproof@ and the pilot's host)")
	f.StringVar(&m.LoginFile, "mail-login-file", "", "`file` with that server's user name and password, a line each; it is copied")
}

// plan sends a sample with the settings that are given, unless the pilot has just those.
func (m *mailFlags) plan(ctx context.Context, a *app.App, s *setup) error {
	if m.To == nil && m.Server+m.From+m.LoginFile == "" {
		return nil
	}
	want, err := m.merge(s)
	if err != nil {
		return app.Usage(err, "nothing was changed; cityproof-node pilot --help has an example")
	}
	trial := *s.cfg
	trial.Alerts.Mail = want
	server, err := trial.MailServer(s.cfg.Members[0])
	if err != nil {
		return app.Usage(err, "nothing was changed; the login file has the user name in its first line, and the password in its second")
	}
	if want.From == "" && strings.Contains(server.User, "@") { // Providers refuse any other sender.
		want.From = server.User
		server.From = server.User
	}
	saved, _ := s.cfg.MailServer(s.cfg.Members[0]) // A login that can't be read differs.
	if reflect.DeepEqual(server, saved) {
		return nil
	}
	if err := sendSample(ctx, server, s.cfg.Members[0].URL); err != nil {
		return app.Unknown(err, "nothing was changed; "+mailAdvice(err))
	}
	a.Note("%s", a.Fit(term.Line(fmt.Sprintf("%s has taken a sample mail to %s. Check that it arrives.", server.Server, andList(server.To)))))
	s.set("alerts.mail.to", want.To)
	s.set("alerts.mail.server", server.Server)
	s.set("alerts.mail.from", want.From)
	if want.LoginFile != s.cfg.Alerts.Mail.LoginFile {
		s.set("alerts.mail.login_file", mailLoginFile)
	}
	return nil
}

// merge returns the saved settings with the given ones in their place. A new login goes into the staging folder.
func (m *mailFlags) merge(s *setup) (config.Mail, error) {
	want := s.cfg.Alerts.Mail
	want.Server = cmp.Or(m.Server, want.Server)
	want.From = cmp.Or(m.From, want.From)
	if m.To != nil {
		want.To = m.To
	}
	if len(want.To) == 0 {
		return want, errors.New("--mail-to is missing: it names who gets the sample mail, and the alarms")
	}
	if err := notify.CheckAddresses(append([]string{cmp.Or(want.From, want.To[0])}, want.To...)...); err != nil {
		return want, err
	}
	login, err := m.login()
	if err != nil || login == nil {
		return want, err
	}
	want.LoginFile, err = s.staged(mailLoginFile)
	if err != nil {
		return want, err
	}
	if err := os.MkdirAll(filepath.Dir(want.LoginFile), 0o700); err != nil {
		return want, err
	}
	return want, os.WriteFile(want.LoginFile, login, 0o600)
}

// login returns the text of the login that was typed or named, or nil.
func (m *mailFlags) login() ([]byte, error) {
	if m.LoginFile == "" {
		return m.typedLogin, nil
	}
	return userfile.Read(m.LoginFile, 4<<10)
}

func mailAdvice(err error) string {
	if errors.Is(err, notify.ErrClearText) {
		return "give --mail-server again. Most servers offer TLS on port 587"
	}
	if errors.As(err, new(*net.OpError)) {
		return "check --mail-server. Many hosters close port 25, and most providers use port 587"
	}
	return "check the login, --mail-from and --mail-to. cityproof-node help monitoring#mail-servers says what some providers need"
}

func sendSample(ctx context.Context, server notify.Mail, address string) error {
	ctx, cancel := context.WithTimeout(ctx, notify.Timeout)
	defer cancel()
	text := "The pilot at " + address + " can send mail. It will write to you when something is wrong, and again when that has ended."
	// It stands for the invitations and the login links too.
	return new(notify.Sender).Send(ctx, server, notify.Message{ID: rand.Text(), Subject: "Cityproof: a sample from your pilot", Text: text, Secret: true})
}
