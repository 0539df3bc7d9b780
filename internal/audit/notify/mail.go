package notify

import (
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"slices"
	"strings"

	mail "github.com/wneessen/go-mail"
	"github.com/wneessen/go-mail/smtp"

	"github.com/cityproof/cityproof/internal/register/hostname"
)

// Mail is a mail server, usually the machine's own, and who gets the mails.
type Mail struct {
	Server string // host:port; port 465 speaks TLS from the start
	From   string
	To     []string
	// User and Password are sent only over TLS, or to this machine.
	User, Password string
}

// Send hands a mail to the server. An id that is not empty makes the Message-ID, by which a mailbox
// can drop a second copy.
//
// go-mail writes the message, but its client does not send it. That client takes only addresses
// with a domain, and a local server is often told to mail "root", from nobody.
func (cfg Mail) Send(ctx context.Context, id, subject, text string) error {
	host, port, err := net.SplitHostPort(cfg.Server)
	switch {
	case err != nil:
		return fmt.Errorf("the mail server: %w", err)
	case host == "":
		return errors.New("the mail server has no host: want for example localhost:25")
	case len(cfg.To) == 0:
		return errors.New("the mail is to nobody")
	}
	cfg.From, cfg.To = InASCII(cfg.From), slices.Clone(cfg.To)
	for i := range cfg.To {
		cfg.To[i] = InASCII(cfg.To[i])
	}
	message := mail.NewMsg(mail.WithNoDefaultUserAgent())
	message.SetGenHeader("From", cfg.From)
	message.SetGenHeader("To", slices.Clone(cfg.To)...) // It encodes them in place.
	if id != "" {
		message.SetMessageIDWithValue(id + "@cityproof.invalid")
	}
	message.SetGenHeader("Auto-Submitted", "auto-generated")
	message.Subject(subject)
	message.SetBodyString(mail.TypeTextPlain, text)

	var dialer net.Dialer
	conn, err := dialer.DialContext(ctx, "tcp", cfg.Server)
	if err != nil {
		return err
	}
	defer func() { _ = conn.Close() }()
	stop := context.AfterFunc(ctx, func() { _ = conn.Close() })
	defer stop()
	if err := deliver(conn, host, port, cfg, message); err != nil {
		return fmt.Errorf("mailing through %s: %w", cfg.Server, cmp.Or(ctx.Err(), err))
	}
	return nil
}

// deliver speaks SMTP on a connection to host. It encrypts if the server offers that.
func deliver(conn net.Conn, host, port string, cfg Mail, message io.WriterTo) error {
	secure := &tls.Config{ServerName: host, MinVersion: tls.VersionTLS12}
	if port == "465" {
		conn = tls.Client(conn, secure)
	}
	c, err := smtp.NewClient(conn, host)
	if err == nil {
		err = c.Hello(greeting(cfg.From))
	}
	if err != nil {
		return err
	}
	// The machine's own server seldom has a certificate for "localhost", and no network lies between.
	peer, _ := conn.RemoteAddr().(*net.TCPAddr)
	local := cfg.User == "" && peer != nil && peer.IP.IsLoopback()
	if offered, _ := c.Extension("STARTTLS"); offered && !local {
		if err := c.StartTLS(secure); err != nil {
			return err
		}
	}
	if cfg.User != "" {
		login := smtp.PlainAuth("", cfg.User, cfg.Password, host, false)
		if _, ways := c.Extension("AUTH"); !strings.Contains(ways, "PLAIN") && strings.Contains(ways, "LOGIN") {
			login = smtp.LoginAuth(cfg.User, cfg.Password, host, false)
		}
		if err := c.Auth(login); err != nil {
			return fmt.Errorf("logging in: %w", err)
		}
	}
	if err := c.Mail("<" + cfg.From + ">"); err != nil {
		return err
	}
	for _, to := range cfg.To {
		if err := c.Rcpt("<" + to + ">"); err != nil {
			return fmt.Errorf("to %s: %w", to, err)
		}
	}
	body, err := c.Data()
	if err != nil {
		return err
	}
	if _, err := message.WriteTo(body); err != nil {
		return err
	}
	if err := body.Close(); err != nil {
		return err
	}
	_ = c.Quit() // The server has taken the mail, so it must not be sent again.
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

// InASCII spells an address's domain as the DNS does. A header would otherwise hold no address.
func InASCII(address string) string {
	user, domain, ok := strings.Cut(address, "@")
	if ok && !strings.HasPrefix(domain, "[") {
		return user + "@" + hostname.Spell("", domain)
	}
	return address
}

// CheckAddresses refuses what is not a bare address or a local user's name.
func CheckAddresses(all ...string) error {
	for _, address := range all {
		if address == "" || len(address) > 254 || strings.ContainsAny(address, " <>;,\t\r\n") {
			return fmt.Errorf("%.100q is no mail address", address)
		}
	}
	return nil
}

// SetLogin takes the user name and the password from a file's two lines.
func (cfg *Mail) SetLogin(file []byte) error {
	lines := strings.FieldsFunc(strings.TrimPrefix(string(file), "\ufeff"), func(r rune) bool { return r == '\r' || r == '\n' })
	if len(lines) != 2 {
		return errors.New("the login file does not have two lines")
	}
	cfg.User, cfg.Password = lines[0], lines[1]
	return nil
}

// Mailboxes returns a channel for each recipient, so that one who is refused stops no other.
func Mailboxes[T Item](name string, cfg Mail, write func(T) Message) (all []Channel[T]) {
	for _, to := range cfg.To {
		one := cfg
		one.To = []string{to}
		all = append(all, Channel[T]{Name: name, To: to, Of: cfg.To, Send: func(ctx context.Context, item T) error {
			m := write(item)
			return one.Send(ctx, m.ID, m.Subject, m.String())
		}})
	}
	return all
}
