package notify

import (
	"errors"
	"net"
	"net/textproto"
	"strings"
	"testing"
)

// seenAt is a connection that claims to lead to another address.
type seenAt struct {
	net.Conn
	ip net.IP
}

func (c seenAt) RemoteAddr() net.Addr { return &net.TCPAddr{IP: c.ip} }

// takeMail answers as a server without STARTTLS, and returns the texts that it has got.
func takeMail(c *textproto.Conn) (got string) {
	for answer := "220 ready"; c.PrintfLine("%s", answer) == nil; {
		line, err := c.ReadLine()
		if err != nil {
			break
		}
		answer = "250 ok"
		if line == "DATA" && c.PrintfLine("354 go on") == nil {
			text, _ := c.ReadDotBytes()
			got += string(text)
		}
	}
	return got
}

func TestSecretsCrossNoNetworkInClearTextUnlessThatIsChosen(t *testing.T) {
	here, elsewhere := net.IPv6loopback, net.IPv4(192, 0, 2, 1)
	for name, c := range map[string]struct {
		server           string
		ip               net.IP
		isSecret, isSent bool
	}{
		"a link to another machine":       {"relay.example:25", elsewhere, true, false},
		"a link to a far localhost":       {"localhost:25", elsewhere, true, false},
		"a link to this machine":          {"relay.example:25", here, true, true},
		"a link by the operator's choice": {ClearText + "relay.example:25", elsewhere, true, true},
		"an alarm to another machine":     {"relay.example:25", elsewhere, false, true},
	} {
		t.Run(name, func(t *testing.T) {
			near, far := net.Pipe()
			got := make(chan string)
			go func() { got <- takeMail(textproto.NewConn(far)) }()

			cfg := Mail{Server: c.server, From: "desks@pilot.example", To: []string{"anna@dorp.example"}}
			conn := &connection{raw: seenAt{near, c.ip}}
			host, port, err := cfg.Address()
			if err == nil {
				err = conn.logIn(host, port, cfg)
			}
			if err != nil {
				t.Fatal(err)
			}
			meant, err := conn.carry(t.Context(), cfg, Message{Subject: "Your desk", Text: "opensesame", Secret: c.isSecret})
			conn.close()

			if isSent := strings.Contains(<-got, "opensesame"); isSent != c.isSent || errors.Is(err, ErrClearText) == c.isSent || meant != thisMail {
				t.Errorf("carry() = %v, %v, and the server has the text: %v", meant, err, isSent)
			}
		})
	}
}
