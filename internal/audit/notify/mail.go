package notify

import (
	"errors"
	"fmt"
	"net"
	"strings"

	"github.com/cityproof/cityproof/internal/register/hostname"
)

// Mail is a mail server, usually the machine's own, and who gets the mails.
type Mail struct {
	Server string // host:port, perhaps after ClearText; port 465 speaks TLS from the start
	From   string
	To     []string
	// User and Password are sent only over TLS, or to this machine.
	User, Password string
}

// ClearText stands before the address of a server that may get secret messages although it offers no TLS.
const ClearText = "cleartext://"

// ErrClearText refuses a secret message.
var ErrClearText = errors.New("the server offers no STARTTLS, so others in the network could read a link that logs in or invites")

// Address returns the server's host and port.
func (cfg *Mail) Address() (host, port string, err error) {
	return net.SplitHostPort(hostname.Spell("", strings.TrimPrefix(cfg.Server, ClearText)))
}

// Login is the user and the password of a Mail.
type Login struct{ User, Password string }

// Login returns them.
func (cfg *Mail) Login() Login { return Login{cfg.User, cfg.Password} }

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
