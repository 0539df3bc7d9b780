package notify

import (
	"bytes"
	"cmp"
	"context"
	"crypto/tls"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/smtp"
	"net/url"
	"os/exec"
	"slices"
	"time"

	"github.com/wneessen/go-mail"
)

// Timeout is how long a caller should allow for one message.
const Timeout = 30 * time.Second

// Post sends a value as JSON. Its errors leave out the address, which often holds a secret.
func Post(ctx context.Context, address string, value any) error {
	body, err := json.Marshal(value)
	if err != nil {
		return err
	}
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, address, bytes.NewReader(body))
	if err != nil {
		return errors.New("its address is no URL")
	}
	req.Header.Set("Content-Type", "application/json")
	resp, err := http.DefaultClient.Do(req)
	if named, ok := errors.AsType[*url.Error](err); ok {
		err = named.Err
	}
	if err != nil {
		return err
	}
	defer resp.Body.Close()
	if resp.StatusCode >= http.StatusMultipleChoices {
		return fmt.Errorf("it answers %s", resp.Status)
	}
	if resp.Request.Method != http.MethodPost {
		return errors.New("it redirects to a page that does not get the message")
	}
	return nil
}

// Run starts the user's own program, with its arguments, and writes input to it.
func Run(ctx context.Context, command []string, input []byte) error {
	cmd := exec.CommandContext(ctx, command[0], command[1:]...) //nolint:gosec // the user's own
	cmd.Stdin = bytes.NewReader(input)
	cmd.WaitDelay = time.Second // A child of the program may keep its output open.
	out, err := cmd.CombinedOutput()
	if err != nil && !errors.Is(err, exec.ErrWaitDelay) {
		return fmt.Errorf("%w: %.200s", cmp.Or(ctx.Err(), err), out)
	}
	return nil
}

// Mail is a mail server, usually the machine's own, and who gets the mails.
type Mail struct {
	Server string // host:port; port 465 speaks TLS from the start
	From   string
	To     []string
	// User and Password are sent only over TLS, or to this machine.
	User, Password string
	// Plain leaves out STARTTLS if the server is on this machine.
	Plain bool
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
	message := mail.NewMsg(mail.WithNoDefaultUserAgent())
	message.SetGenHeader("From", cfg.From)
	message.SetGenHeader("To", slices.Clone(cfg.To)...) // It encodes them in place.
	if id != "" {
		message.SetMessageIDWithValue(id + "@cityproof.invalid")
	}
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
	if err != nil {
		return err
	}
	// The machine's own server seldom has a certificate for "localhost", and no network lies between.
	peer, _ := conn.RemoteAddr().(*net.TCPAddr)
	local := cfg.Plain && peer != nil && peer.IP.IsLoopback()
	if offered, _ := c.Extension("STARTTLS"); offered && !local {
		if err := c.StartTLS(secure); err != nil {
			return err
		}
	}
	if cfg.User != "" {
		if err := c.Auth(smtp.PlainAuth("", cfg.User, cfg.Password, host)); err != nil {
			return fmt.Errorf("logging in: %w", err)
		}
	}
	if err := c.Mail(cfg.From); err != nil {
		return err
	}
	for _, to := range cfg.To {
		if err := c.Rcpt(to); err != nil {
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
