package inbox

import (
	"bytes"
	"io"
	"mime/quotedprintable"
	"net"
	"net/textproto"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"
)

// Server refuses every recipient whose name begins with "closed".
type Server struct {
	Address string
	// Down makes it hang up, and Refused counts how often it has.
	Down    atomic.Bool
	Refused atomic.Int64

	mails chan string
}

// Start returns a server that listens.
func Start(t testing.TB) *Server {
	t.Helper()
	l, err := new(net.ListenConfig).Listen(t.Context(), "tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	s := &Server{Address: l.Addr().String(), mails: make(chan string, 1000)}
	var g sync.WaitGroup
	g.Go(func() {
		for conn, err := l.Accept(); err == nil; conn, err = l.Accept() {
			s.serve(textproto.NewConn(conn))
			_ = conn.Close()
		}
	})
	t.Cleanup(func() {
		_ = l.Close()
		g.Wait()
	})
	return s
}

func (s *Server) serve(c *textproto.Conn) {
	if s.Down.Load() {
		s.Refused.Add(1)
		return
	}
	var mail string
	for answer := "220 ready"; c.PrintfLine("%s", answer) == nil; {
		line, err := c.ReadLine()
		switch answer = "250 ok"; {
		case err != nil:
			return
		case strings.HasPrefix(line, "RCPT TO:<closed"):
			answer = "550 no such user"
		case line == "DATA":
			_ = c.PrintfLine("354 go on")
			data, _ := c.ReadDotBytes()
			head, body, _ := bytes.Cut(data, []byte("\n\n"))
			body, _ = io.ReadAll(quotedprintable.NewReader(bytes.NewReader(body)))
			mail = string(head) + "\n\n" + string(body)
		case line == "QUIT": // The sender now knows that it has arrived.
			answer = "221 bye"
			s.mails <- mail
		}
	}
}

// Next waits for a mail, wants these texts in its headers or its decoded body, and returns it.
func (s *Server) Next(t testing.TB, want ...string) (mail string) {
	t.Helper()
	select {
	case mail = <-s.mails:
	case <-time.After(2 * time.Minute):
		t.Fatalf("no mail with %q has come", want)
	}
	for _, text := range want {
		if !strings.Contains(mail, text) {
			t.Fatalf("the next mail lacks %q:\n%s", text, mail)
		}
	}
	return mail
}
