package cli_test

import (
	"context"
	"encoding/json"
	"fmt"
	"net"
	"net/http"
	"net/http/httptest"
	"net/textproto"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"google.golang.org/protobuf/encoding/prototext"

	pb "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/audit/watch"
	"github.com/cityproof/cityproof/internal/cli"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/testkit/towntest"
)

// inbox is a mail server and a webhook.
type inbox struct {
	flags []string

	mu     sync.Mutex // guards the following
	mails  []string   // all that the sender said
	posts  []watch.Event
	broken bool // the webhook
}

func newInbox(t *testing.T) *inbox {
	in := &inbox{}
	hook := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		in.mu.Lock()
		defer in.mu.Unlock()
		var e watch.Event
		if in.broken || json.NewDecoder(r.Body).Decode(&e) != nil {
			w.WriteHeader(http.StatusBadGateway)
			return
		}
		in.posts = append(in.posts, e)
	}))
	l, err := net.Listen("tcp", "127.0.0.1:0")
	must(t, err)
	var g sync.WaitGroup
	g.Go(func() {
		for conn, err := l.Accept(); err == nil; conn, err = l.Accept() {
			in.serveMail(textproto.NewConn(conn))
		}
	})
	t.Cleanup(func() {
		hook.Close()
		l.Close()
		g.Wait()
	})
	in.flags = []string{"--webhook", hook.URL, "--mail", "desk@krant.example", "--mail-server", l.Addr().String()}
	return in
}

func (in *inbox) serveMail(c *textproto.Conn) {
	defer c.Close()
	for answer, said := "220 ready", ""; c.PrintfLine("%s", answer) == nil; {
		line, err := c.ReadLine()
		switch answer, said = "250 ok", said+line+"\n"; {
		case err != nil:
			return
		case strings.HasPrefix(line, "AUTH"):
			answer = "235 welcome"
		case line == "DATA":
			_ = c.PrintfLine("354 go on")
			data, _ := c.ReadDotBytes()
			in.mu.Lock()
			in.mails = append(in.mails, said+strings.ReplaceAll(string(data), "=\n", ""))
			in.mu.Unlock()
		}
	}
}

func (in *inbox) take(thenBroken bool) (mails []string, posts []watch.Event) {
	in.mu.Lock()
	defer in.mu.Unlock()
	mails, posts, in.mails, in.posts, in.broken = in.mails, in.posts, nil, nil, thenBroken
	return mails, posts
}

func TestMonitorTellsEachThingOnce(t *testing.T) {
	testenv.Variant(t)
	w, in := newWorld(t), newInbox(t)
	t.Chdir(w.dir)
	promise := func(city, subject string, op declaration.Operation, days int) {
		body := &pb.Body{}
		must(t, prototext.Unmarshal(fmt.Appendf(nil, `language: "en" nonce: "%16d" commitment {kind: COMMITMENT_KIND_PLEDGE state: COMMITMENT_STATE_PLANNED
			text {texts {lang: "en" value: "Signs for $HOME"}} due_on: %q}`, days, w.Now.AddDate(0, 0, days).Format(time.DateOnly)), body))
		w.logs[w.Cities[city].Origin].State(subject, op, body, "officer-1")
	}
	pass := func(days int) {
		w.mu.Lock()
		defer w.mu.Unlock()
		w.days, w.Now = w.days+days, w.Now.AddDate(0, 0, days)
		for _, l := range w.logs {
			size, hash := l.Head()
			l.Append(w.Final(l.City, size, hash))
		}
		w.Anchor()
	}
	script := write(t, w.dir, "hook", []byte("#!/bin/sh\ncat >>events\n"))
	must(t, os.Chmod(script, 0o700))
	monitor := append([]string{"watch", "--once", "--state", "state", "--command", script}, in.flags...)
	quiet := func(code int) {
		t.Helper()
		if r := w.do(monitor...); r != (ran{code: code}) {
			t.Errorf("a run without news: %+v, want only the exit code %d", r, code)
		}
	}
	promise("nl-kanaalstad", "com/1", declaration.Publish, 100)
	promise("jp-minato", "com/1", declaration.Publish, 3)
	promise("jp-minato", "com/2", declaration.Publish, -30)
	pass(0)
	pass(1)
	w.do("use", w.url+"/jp-minato", "--yes").exit(t, 0)
	login := write(t, w.dir, "login", []byte("me\r\nsecret\r\n"))
	w.do(append([]string{"watch", "--test", "--mail-login-file", login}, in.flags...)...).exit(t, 0, "by mail", "by webhook")
	w.do(monitor...).exit(t, 0, "STATE", "com/2")
	quiet(0)
	if mails, posts := in.take(true); len(mails) != 1 || len(posts) != 1 || !strings.Contains(mails[0], "AUTH PLAIN AG1lAHNlY3JldA==") {
		t.Fatalf("want only the sample, after a login: %q, %v", mails, posts)
	}

	promise("nl-kanaalstad", "com/1", declaration.Amend, 500)
	pass(10)
	final := w.logs[w.Cities["ke-mwambao"].Origin]
	w.mu.Lock()
	w.restored = final.GoOn(final.City, 1)
	w.restored.Declare(4, "officer-1")
	w.mu.Unlock()
	w.do(monitor...).exit(t, 1, "delivering by webhook", "502")
	mails, _ := in.take(false)
	quiet(1)
	quiet(1)
	w.columns = 500
	w.do(monitor...).exit(t, 1, "ke-mwambao: there is proof")
	w.columns = 0
	again, posts := in.take(false)
	var told []string
	for _, e := range posts {
		told = append(told, e.City+" "+string(e.Kind))
	}
	if want := []string{"ke-mwambao evidence", "nl-kanaalstad weakened", "jp-minato overdue"}; !slices.Equal(slices.Sorted(slices.Values(told)), slices.Sorted(slices.Values(want))) || len(mails) != 3 || len(again) != 0 {
		t.Fatalf("the webhook got %q, want %q; the mails are %q, and then %q", told, want, mails, again)
	}
	piped := string(read(t, "events"))
	if strings.Contains(piped, ".; the proof") {
		t.Errorf("a full stop stands inside a sentence: %s", piped)
	}
	for i, e := range posts {
		if !strings.Contains(mails[i], "<"+e.ID+"@") || !strings.Contains(mails[i], e.Check) || strings.Count(piped, `"id":"`+e.ID) != 1 || !strings.Contains(piped, "$HOME") {
			t.Errorf("the event %s came as\n%s\n%s", e.ID, mails[i], piped)
		}
		w.do(strings.Fields(e.Check)[1:]...).exit(t, 0)
	}
	monitor = append(monitor, "nl-kanaalstad")
	quiet(0)
	w.mu.Lock()
	w.away = map[string]bool{"registry": true, "xx-secretariat": true, "nl-kanaalstad": true, "jp-minato": true, "ke-mwambao": true}
	w.mu.Unlock()
	w.do("verify", "dossier-nl-kanaalstad-com-1.html").exit(t, 0, "TRUE")
	if r := w.do(monitor...); r.code != 3 || strings.Count(r.out+r.err, "\n") != 1 {
		t.Errorf("offline, want one line and the exit code 3: %+v", r)
	}
	quiet(3)
}

type lineFunc func(string)

func (f lineFunc) Write(b []byte) (int, error) {
	f(string(b))
	return len(b), nil
}

func TestMonitorRunsOnAndKeepsItsFolder(t *testing.T) {
	testenv.Variant(t)
	c := startTown(t)
	c.publish("com/1", pledge("een", texts("nl", "een")), nil)
	args := []string{"watch", "--state", t.TempDir(), "--node", c.url, "--trust", c.trust}
	once, told := append(slices.Clip(args), "--once"), ""
	runProgram(t, func(ctx context.Context, a *app.App, args []string) int {
		ctx, stop := context.WithTimeout(ctx, 5*time.Minute)
		defer stop()
		a.Out = lineFunc(func(line string) {
			if told = line; !strings.Contains(line, "STATE") {
				stop()
				return
			}
			run(t, once...).exit(t, 3, "another run")
			c.publish("com/2", pledge("twee", texts("nl", "twee")), nil)
		})
		return cli.Main(ctx, a, args)
	}, append(args, "--every=100ms")...).exit(t, 0)
	if r := run(t, once...); !strings.Contains(told, "twee") || r != (ran{}) {
		t.Errorf("it told %q, and then %+v", told, r)
	}
	old, err := receipt.ParseTrust(read(t, c.trust))
	must(t, err)
	old.Publishers = nil
	b, err := old.Format()
	must(t, err)
	stale := []string{"watch", "--once", "--state", t.TempDir(), "--node", c.url, "--trust", write(t, t.TempDir(), "old.json", b)}
	if first, second := run(t, stale...), run(t, stale...); !strings.Contains(first.out, "out of date") || second != (ran{code: 3}) {
		t.Errorf("want an old trust file told once: %+v, and then %+v", first, second)
	}
	write(t, args[2], "state", []byte("{}"))
	run(t, once...).exit(t, 3, "is damaged", "backup")
}

func TestMonitorRefusesBadFlags(t *testing.T) {
	for line, want := range map[string]string{
		"--test":                          "no channel",
		"--mail a@b.example":              "need --state",
		"--kind weak":                     "weakened",
		"--word *":                        "too few letters",
		"--silence -1h":                   "negative",
		"--test --command ./none":         "no shell",
		"--test --webhook hook":           "no web address",
		"--test --mail a --mail-server b": "host and a port",
	} {
		run(t, strings.Fields("watch "+line)...).exit(t, 2, want)
	}
	in := newInbox(t)
	run(t, "watch", "--test", "--webhook", strings.Replace(in.flags[1], "//", "//me:secret@", 1)).exit(t, 2, "CITYPROOF_WEBHOOK")
	run(t, append([]string{"watch", "--test", "--mail-login-file", write(t, t.TempDir(), "login", []byte("me"))}, in.flags...)...).exit(t, 2, "two lines")
}

func TestMonitorSaysWhyItCannotTellWhatIsOverdue(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	t.Chdir(w.dir)
	w.Anchor()
	w.columns = 500
	log := w.logs[w.Cities["jp-minato"].Origin]
	delete(log.Files, log.Declare(1, "officer-1"))
	w.do("use", w.url+"/jp-minato", "--yes").exit(t, 0)
	w.do("watch", "--once", "--state", "all").exit(t, 3, "overdue can't be told", "1 body of jp-minato")
	others := []string{"watch", "--once", "--state", "others", "nl-kanaalstad", "ke-mwambao"}
	w.do(others...).exit(t, 0)
	must(t, os.RemoveAll("others/cache/index"))
	t.Setenv("TMPDIR", write(t, w.dir, "others/cache/index", nil))
	w.do(others...).exit(t, 3, "the monitor's own index")
	must(t, os.RemoveAll("others/heads"))
	must(t, os.Symlink("nowhere", "others/heads"))
	w.do(others...).exit(t, 3, "check that you can write there")
}

func TestMonitorTellsAPublishedDecisionOnceAndAcceptsAnErasure(t *testing.T) {
	testenv.Variant(t)
	c := startTown(t)
	desk(t)
	write(t, ".", "cityproof.yaml", []byte("language: en\ncountry: NL\n"))
	c.sign("publish", write(t, ".", "cameras.yaml", []byte(towntest.Cameras()))).exit(t, 0)
	look := func(state string) ran { return c.ask("watch", "--once", "--state", state) }
	look("early").exit(t, 0)
	look("late").exit(t, 0)
	c.sign("publish", write(t, ".", "keep.yaml", []byte("amend: use/1\nreason: The police ask for it.\nset:\n  keeps[video]: 60 days\n"))).exit(t, 0)
	r := look("early")
	if r.exit(t, 0, "WEAKENED", "The police ask for it."); strings.Count(r.out, "\n") != 1 {
		t.Errorf("want one event:\n%s", r.out)
	}
	c.sign("erase", "use/1", "--revision", "1", "--ground", "court_order", "--emergency", "--authority", "The court", "--reason", "A name.").exit(t, 0)
	look("late").exit(t, 0, "its changes are unknown")
}
