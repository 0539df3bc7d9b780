package check

import (
	"bytes"
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"net/url"
	"os/exec"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/answers/monitor"
	"github.com/cityproof/cityproof/internal/audit/notify"
	"github.com/cityproof/cityproof/internal/audit/watch"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/ground/userfile"
)

// notifying holds the flags that name the channels of watch.
type notifying struct {
	command, webhook, format, login string
	mail                            notify.Mail
}

func (n *notifying) flags(cmd *cobra.Command) {
	cmd.Flags().StringVar(&n.command, "command", "", "`program` that gets each event as JSON on its standard input")
	cmd.Flags().StringVar(&n.webhook, "webhook", "", "`URL` to post each event to (default: $CITYPROOF_WEBHOOK)")
	cmd.Flags().StringVar(&n.format, "webhook-format", "", "`form` that it takes: "+notify.Formats+" (default json)")
	cmd.Flags().StringSliceVar(&n.mail.To, "mail", nil, "`addresses` to mail each event to")
	cmd.Flags().StringVar(&n.mail.Server, "mail-server", "localhost:25", "`host:port` of the mail server")
	cmd.Flags().StringVar(&n.mail.From, "mail-from", "", "`address` of the sender (default: the first of --mail)")
	cmd.Flags().StringVar(&n.login, "mail-login-file", "", "`file` with the mail server's user name and password, a line each")
}

// channels checks the flags, and returns the channels that they name.
func (n *notifying) channels(a *app.App) (out []monitor.Channel, err error) {
	if n.command != "" {
		if _, err := exec.LookPath(n.command); err != nil {
			return nil, app.Usage(fmt.Errorf("--command: %w", err), "give the path of one program; no shell is started, so put any arguments into a script")
		}
		out = append(out, monitor.Channel{Name: "command", IsProgram: true, Send: func(ctx context.Context, e watch.Event) error {
			var line bytes.Buffer
			if err := term.PrintJSONLine(&line, e); err != nil {
				return err
			}
			return notify.Run(ctx, []string{n.command}, line.Bytes())
		}})
	}
	if address := cmp.Or(n.webhook, a.Getenv("CITYPROOF_WEBHOOK")); address != "" {
		u, err := url.Parse(address)
		if err != nil || u.Host == "" || u.Scheme != "https" && u.Scheme != "http" {
			return nil, app.Usage(errors.New("the webhook is no web address"), "write it like https://hooks.example/cityproof")
		}
		if u.User != nil && n.webhook != "" {
			return nil, app.Usage(errors.New("--webhook holds a login, which other users of this machine can see"), "put the address into the variable CITYPROOF_WEBHOOK")
		}
		hook := notify.Webhook{URL: address, Format: n.format}
		if err := hook.Check(); err != nil {
			return nil, app.Usage(err, "correct --webhook-format")
		}
		send := func(ctx context.Context, e watch.Event) error { return hook.Send(ctx, messageOf(e), e) }
		out = append(out, monitor.Channel{Name: "webhook", IsChat: hook.IsChat(), IsProgram: !hook.IsChat(), Send: send})
	} else {
		a.NoEffect("webhook-format", "there is no webhook")
	}
	if len(n.mail.To) == 0 {
		return out, nil
	}
	err = n.checkMail()
	return append(out, notify.Mailboxes("mail", new(notify.Sender), n.mail, mailOf)...), err
}

func (n *notifying) checkMail() error {
	m := &n.mail
	m.From = cmp.Or(m.From, m.To[0])
	if host, _, err := m.Address(); err != nil || host == "" || strings.Contains(host, "@") {
		return app.Usage(errors.New("--mail-server is not a host and a port"), "write it like mail.example.org:587; a login goes into --mail-login-file")
	}
	if err := notify.CheckAddresses(append(slices.Clip(m.To), m.From)...); err != nil {
		return app.Usage(err, "write it like you@example.org, without a name")
	}
	if n.login == "" {
		return nil
	}
	const hint = "write the user name on the file's first line, and the password on its second"
	b, err := userfile.Read(n.login, 4<<10)
	if err == nil {
		err = m.SetLogin(b)
	}
	if err != nil {
		return app.Usage(fmt.Errorf("--mail-login-file: %w", err), hint)
	}
	return nil
}

// messageOf names an event's city before its text.
func messageOf(e watch.Event) notify.Message {
	kind := strings.ToUpper(string(e.Kind))
	about := strings.TrimSpace(cmp.Or(e.CityName, e.City) + " " + kind)
	m := notify.Message{ID: e.ID, Subject: term.Clip(term.Line("Cityproof: "+about+": "+cmp.Or(e.Title, e.Text)), 150), URL: e.URL, Urgent: e.IsUrgent()}
	if e.City != "" && e.CityName != "" {
		about = e.CityName + ", " + e.City + " " + kind // Two cities may have one name.
	}
	m.Text = term.Line(about + ": " + e.Text)
	return m
}

func mailOf(e watch.Event) notify.Message {
	m := messageOf(e)
	if m.Text, m.URL = m.String()+"\n", ""; e.Check != "" {
		m.Text += "For the evidence, run:\n\n    " + e.Check + "\n\n"
	}
	m.Text += fmt.Sprintf("Seen at %s by cityproof watch, as event %s.", e.Time.Format(time.RFC3339), e.ID)
	return m
}

// sendSample tries each channel.
func (n *notifying) sendSample(ctx context.Context, a *app.App) error {
	channels, err := n.channels(a)
	if err != nil {
		return err
	}
	if len(channels) == 0 {
		return app.Usage(errors.New("--test has no channel to try"), "give --command, --webhook or --mail")
	}
	e := watch.Event{Time: a.Now().UTC().Truncate(time.Second), Kind: "test", ID: rand.Text(), Text: "This is a sample. The monitor's events will reach you this way."}
	for _, c := range channels {
		if failed := c.Try(ctx, e); failed != nil {
			err = errors.Join(err, failed)
		} else {
			a.Say("Sent a sample by %s.", strings.TrimSuffix(c.Name+" to "+c.To, " to "))
		}
	}
	if err != nil {
		return app.Unknown(err, "cityproof help monitoring#channels has the settings for chats, and for mail servers: --mail-server names one that is not on this machine")
	}
	return nil
}
