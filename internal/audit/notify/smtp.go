package notify

import (
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"net"
	"net/textproto"
	"os"
	"slices"
	"strings"
	"time"

	mail "github.com/wneessen/go-mail"
	"github.com/wneessen/go-mail/smtp"

	"github.com/cityproof/cityproof/internal/ground/lazy"
)

// connection has greeted a mail server, and logged in.
//
// go-mail writes the message, but its client does not send it. That client takes only addresses
// with a domain, and a local server is often told to mail "root", from nobody.
type connection struct {
	raw      net.Conn
	client   *smtp.Client
	isClosed bool
	// isExposed says that its mails cross a network in clear text.
	isExposed bool
}

func connect(ctx context.Context, cfg Mail) (*connection, error) {
	host, port, err := cfg.Address()
	if err != nil {
		return nil, fmt.Errorf("the mail server: %w", err)
	}
	if host == "" {
		return nil, errors.New("the mail server has no host: want for example localhost:25")
	}
	raw, err := new(net.Dialer).DialContext(ctx, "tcp", net.JoinHostPort(host, port))
	if err != nil {
		return nil, err
	}
	c := &connection{raw: raw}
	defer context.AfterFunc(ctx, func() { _ = raw.Close() })()
	if err := c.logIn(host, port, cfg); err != nil {
		c.close()
		return nil, cmp.Or(ctx.Err(), err)
	}
	return c, nil
}

// logIn encrypts if the server offers that.
func (c *connection) logIn(host, port string, cfg Mail) (err error) {
	conn, secure := c.raw, &tls.Config{ServerName: host, MinVersion: tls.VersionTLS12}
	if port == "465" {
		conn = tls.Client(conn, secure)
	}
	if c.client, err = smtp.NewClient(conn, host); err != nil {
		return err
	}
	if err := c.client.Hello(greeting(InASCII(cfg.From))); err != nil {
		return err
	}
	// The machine's own server seldom has a certificate for "localhost", and no network lies between.
	peer, _ := conn.RemoteAddr().(*net.TCPAddr)
	isLocal := peer != nil && peer.IP.IsLoopback()
	offered, _ := c.client.Extension("STARTTLS")
	c.isExposed = !isLocal && !offered && port != "465"
	if offered && (!isLocal || cfg.User != "") {
		if err := c.client.StartTLS(secure); err != nil {
			return err
		}
	}
	if cfg.User == "" {
		return nil
	}
	login := smtp.PlainAuth("", cfg.User, cfg.Password, host, false)
	if _, ways := c.client.Extension("AUTH"); !strings.Contains(ways, "PLAIN") && strings.Contains(ways, "LOGIN") {
		login = smtp.LoginAuth(cfg.User, cfg.Password, host, false)
	}
	if err := c.client.Auth(login); err != nil {
		return fmt.Errorf("logging in: %w", err)
	}
	return nil
}

// greeting returns this machine's whole name, or else the sender's domain. Relays hang up on "localhost".
func greeting(from string) string {
	name, _ := os.Hostname()
	_, domain, _ := strings.Cut(from, "@")
	if !strings.Contains(name, ".") || strings.HasPrefix(name, "localhost") {
		return cmp.Or(domain, name, "localhost")
	}
	return name
}

// scope says whom a server's answer concerns.
type scope int

const (
	thisMail   scope = iota // it was taken, or refused for its recipient or its text
	perhapsAll              // it reads like a limit or a breakdown, but came after the recipient was named
	allMails
)

// carry sends one mail, and closes the connection unless that is fit for another.
func (c *connection) carry(ctx context.Context, cfg Mail, m Message) (scope, error) {
	if m.Secret && c.isExposed && !strings.HasPrefix(cfg.Server, ClearText) {
		return thisMail, fmt.Errorf("%w. Use a server with TLS or, if you trust that network, name it as %s%s", ErrClearText, ClearText, cfg.Server)
	}

	cfg.From, cfg.To = InASCII(cfg.From), slices.Clone(cfg.To)
	for i := range cfg.To {
		cfg.To[i] = InASCII(cfg.To[i])
	}
	if err := c.begin(ctx, cfg); err != nil {
		return allMails, err
	}
	defer context.AfterFunc(ctx, func() { _ = c.raw.Close() })()
	err := c.address(cfg, m)
	if err == nil {
		return thisMail, nil
	}
	if answer, ok := errors.AsType[*textproto.Error](err); !ok || isAboutTheAccount(answer) {
		c.close()
		return perhapsAll, cmp.Or(ctx.Err(), err)
	}
	if c.client.Reset() != nil {
		c.close()
	}
	return thisMail, err
}

// begin names the sender, and closes the connection if the server refuses that.
func (c *connection) begin(ctx context.Context, cfg Mail) error {
	defer context.AfterFunc(ctx, func() { _ = c.raw.Close() })()
	if err := c.client.Mail("<" + InASCII(cfg.From) + ">"); err != nil {
		c.close()
		return cmp.Or(ctx.Err(), err)
	}
	return nil
}

// address names the recipients, and sends the text.
func (c *connection) address(cfg Mail, m Message) error {
	for _, to := range cfg.To {
		if err := c.client.Rcpt("<" + to + ">"); err != nil {
			return fmt.Errorf("to %s: %w", to, err)
		}
	}
	message := mail.NewMsg(mail.WithNoDefaultUserAgent())
	message.SetGenHeader("From", cfg.From)
	message.SetGenHeader("To", slices.Clone(cfg.To)...) // It encodes them in place.
	if m.ID != "" {
		message.SetMessageIDWithValue(m.ID + "@cityproof.invalid")
	}
	message.SetGenHeader("Auto-Submitted", "auto-generated")
	message.Subject(m.Subject)
	message.SetBodyString(mail.TypeTextPlain, m.String())
	body, err := c.client.Data()
	if err != nil {
		return err
	}
	if _, err := message.WriteTo(body); err != nil {
		return err
	}
	return body.Close()
}

// No code is set aside for a provider's limits, so their words count too.
var (
	mailboxStatus = lazy.Regexp(`^[45]\.(1\.\d+|2\.[123])\b`) // RFC 3463: the address, or a mailbox that is closed or full
	quotedAddress = lazy.Regexp(`\S+@\S+`)
	limitWords    = lazy.Regexp(`\brate\b|ratelimit|throttl|too (many|much|fast|often)|(sending|submission|daily|hourly) ?(limit|quota)|per (minute|hour|day)`)
)

// isAboutTheAccount reports whether a refusal would meet a mail to anybody else too.
func isAboutTheAccount(answer *textproto.Error) bool {
	text := strings.ToLower(quotedAddress().ReplaceAllString(answer.Msg, ""))
	switch {
	case answer.Code == 421: // The server hangs up.
		return true
	case mailboxStatus().MatchString(text):
		return false
	case answer.Code == 432, answer.Code == 530:
		return true
	case answer.Code == 454 && !strings.Contains(text, "relay"): // Postfix says so of another domain's recipient.
		return true
	}
	return limitWords().MatchString(text)
}

func (c *connection) quit() {
	_ = c.raw.SetDeadline(time.Now().Add(2 * time.Second))
	_ = c.client.Quit() // The server has taken the mails, so nothing depends on it.
	c.close()
}

func (c *connection) close() {
	_ = c.raw.Close()
	c.isClosed = true
}
