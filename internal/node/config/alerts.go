package config

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/audit/notify"
	"github.com/cityproof/cityproof/internal/ground/userfile"
	"github.com/cityproof/cityproof/internal/register/words"
)

// Alerts are the ways to wake the operator when something is wrong.
type Alerts struct {
	Webhook       string   `yaml:"webhook"`
	WebhookFormat string   `yaml:"webhook_format"`
	Command       []string `yaml:"command"`
	Mail          Mail     `yaml:"mail"`
}

// Hook returns the webhook with its format.
func (a Alerts) Hook() notify.Webhook { return notify.Webhook{URL: a.Webhook, Format: a.WebhookFormat} }

// Ways counts the webhook, the command and the mailboxes that are named.
func (a Alerts) Ways() int { return min(len(a.Webhook), 1) + min(len(a.Command), 1) + len(a.Mail.To) }

// Mail is the server for alerts and reminders, and who gets the alerts.
type Mail struct {
	Server    string   `yaml:"server"`
	From      string   `yaml:"from"`
	To        []string `yaml:"to"`
	LoginFile string   `yaml:"login_file"`
}

// Open reads the login, if there is one. The server is this machine's unless another is named.
func (m Mail) Open() (notify.Mail, error) {
	out := notify.Mail{Server: cmp.Or(m.Server, "localhost:25"), From: m.From, To: m.To}
	if m.LoginFile == "" {
		return out, nil
	}
	b, err := userfile.Read(m.LoginFile, 4<<10)
	if err = cmp.Or(err, out.SetLogin(b)); err != nil {
		return out, fmt.Errorf("alerts.mail.login_file: %w", err)
	}
	return out, nil
}

// RenewLogin reads the login again, so that a new password needs no restart. While the file can't be
// read, into keeps the one that it has.
func (m Mail) RenewLogin(into *notify.Mail) {
	if now, err := m.Open(); err == nil {
		into.User, into.Password = now.User, now.Password
	}
}

// IsSet reports whether the operator has said anything about mail.
func (m Mail) IsSet() bool { return m.Server+m.From != "" || len(m.To) > 0 }

// MailServer opens the mail server, with a sender at a member's host unless the settings name one.
func (c *Config) MailServer(m Member) (notify.Mail, error) {
	mail, err := c.Alerts.Mail.Open()
	mail.From = cmp.Or(mail.From, "cityproof@"+hostOf(m.URL))
	return mail, err
}

// Remind names a city's officers, and the language of their mails; empty: that of the city's records.
type Remind struct {
	To       []string `yaml:"to"`
	Language string   `yaml:"language"`
}

// Check refuses a wrong address or language.
func (r Remind) Check() error {
	if r.Language != "" && !slices.Contains(words.Tags(), r.Language) {
		return fmt.Errorf("remind.language: %.20q is none of %s", r.Language, strings.Join(words.Tags(), ", "))
	}
	if i := slices.IndexFunc(r.To, func(to string) bool { return !strings.Contains(to, "@") }); i >= 0 {
		return fmt.Errorf("remind.to: %.100q is no mail address", r.To[i])
	}
	if err := notify.CheckAddresses(r.To...); err != nil {
		return fmt.Errorf("remind.to: %w", err)
	}
	return nil
}
