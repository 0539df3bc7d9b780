package notify

import (
	"bytes"
	"context"
	"errors"
	"io"
	"mime"
	"mime/quotedprintable"
	"net"
	"net/http"
	"net/http/httptest"
	"net/mail"
	"net/textproto"
	"slices"
	"strings"
	"sync"
	"testing"
)

// mailServer serves one connection on a port of its own, and returns its address.
func mailServer(t *testing.T, serve func(*textproto.Conn)) string {
	t.Helper()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	var g sync.WaitGroup
	g.Go(func() {
		if conn, err := l.Accept(); err == nil {
			defer conn.Close()
			serve(textproto.NewConn(conn))
		}
	})
	t.Cleanup(func() {
		_ = l.Close()
		g.Wait()
	})
	return l.Addr().String()
}

func TestMailReachesEveryKindOfAddress(t *testing.T) {
	const subject, text = "Cityproof: two roots in 부산\r\nBcc: x", "The proof is 3fa9…\n.\nCheck it.\n"
	for name, cfg := range map[string]Mail{
		"with domains":             {From: "node@city.example", To: []string{"it@city.example", "duty@city.example"}},
		"a local user from nobody": {To: []string{"root"}},
	} {
		t.Run(name, func(t *testing.T) {
			type received struct {
				envelope []string
				data     []byte
			}
			done := make(chan received, 1)
			cfg.Server = mailServer(t, func(c *textproto.Conn) {
				var got received
				defer func() { done <- got }()
				for answer := "220 ready"; c.PrintfLine("%s", answer) == nil; {
					line, err := c.ReadLine()
					answer = "250 ok"
					switch {
					case err != nil:
						return
					case line == "DATA":
						_ = c.PrintfLine("354 go on")
						got.data, _ = c.ReadDotBytes()
					case line == "QUIT":
						answer = "221 bye"
					case strings.Contains(line, ":<"):
						got.envelope = append(got.envelope, line)
					}
				}
			})
			if err := new(Sender).Send(t.Context(), cfg, Message{Subject: subject, Text: text}); err != nil {
				t.Fatal(err)
			}
			got := <-done
			want := []string{"MAIL FROM:<" + cfg.From + ">"}
			for _, to := range cfg.To {
				want = append(want, "RCPT TO:<"+to+">")
			}
			if !slices.Equal(got.envelope, want) {
				t.Errorf("the envelope is %q, want %q", got.envelope, want)
			}
			message, err := mail.ReadMessage(bytes.NewReader(got.data))
			if err != nil {
				t.Fatal(err)
			}
			for name, want := range map[string]string{"From": cfg.From, "To": strings.Join(cfg.To, ", "), "Subject": subject, "Bcc": ""} {
				if got, err := new(mime.WordDecoder).DecodeHeader(message.Header.Get(name)); got != want {
					t.Errorf("%s is %q (%v), want %q", name, got, err, want)
				}
			}
			if body, err := io.ReadAll(quotedprintable.NewReader(message.Body)); string(body) != text {
				t.Errorf("the text is %q (%v), want %q", body, err, text)
			}
		})
	}
}

func TestMailGivesUpOnASilentServer(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	server := mailServer(t, func(c *textproto.Conn) {
		_ = c.PrintfLine("220 ready")
		_, _ = c.ReadLine()
		cancel()            // The time is up while the sender waits for an answer.
		_, _ = c.ReadLine() // This returns when the sender hangs up.
	})
	err := new(Sender).Send(ctx, Mail{Server: server, To: []string{"root"}}, Message{Subject: "subject", Text: "text"})
	if !errors.Is(err, context.Canceled) {
		t.Errorf("Send() = %v, want that its time was up", err)
	}
}

func TestPostFailsUnlessTheMessageArrives(t *testing.T) {
	mux := http.NewServeMux()
	mux.HandleFunc("/ok", func(http.ResponseWriter, *http.Request) {})
	mux.Handle("/login", http.RedirectHandler("/ok", http.StatusFound))
	mux.Handle("/moved", http.RedirectHandler("/ok", http.StatusPermanentRedirect))
	mux.HandleFunc("/broken", func(http.ResponseWriter, *http.Request) { panic(http.ErrAbortHandler) })
	server := httptest.NewServer(mux)
	defer server.Close()
	for path, arrives := range map[string]bool{"/ok": true, "/moved": true, "/login": false, "/none": false, "/broken": false} {
		err := Post(t.Context(), server.URL+path+"?secret", "text")
		if (err == nil) != arrives || err != nil && strings.Contains(err.Error(), "secret") {
			t.Errorf("Post(%s) = %v, want arrived: %v, and no address", path, err, arrives)
		}
	}
}
