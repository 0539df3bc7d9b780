package condition

import (
	"context"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/go-cmp/cmp"
)

// world is a node's surroundings: what holds, and the operator's mailbox.
type world struct {
	t    *testing.T
	dir  string
	list *List
	stop func()

	mu              sync.Mutex // guards the following
	source          Source
	ahead           time.Duration // of the node's clock
	mails           []string
	named, refusing int
	isBusy          bool // the outbox queues nothing
	isSlow          bool // it becomes busy at the next alarm
}

func inWorld(t *testing.T, f func(*world)) {
	synctest.Test(t, func(t *testing.T) {
		w := &world{t: t, dir: t.TempDir(), named: 1, source: func(*Report) {}}
		w.start()
		defer func() { w.stop() }()
		f(w)
	})
}

func (w *world) change(f func()) {
	w.mu.Lock()
	defer w.mu.Unlock()
	f()
}

func (w *world) Alarm(subject, text string) {
	w.change(func() { w.mails, w.isBusy = append(w.mails, subject+"\n"+text), w.isSlow })
}

func (w *world) HasUnqueuedAlarms() (isBusy bool) {
	w.change(func() { isBusy = w.isBusy })
	return isBusy
}

func (w *world) Ways() (named, refusing int) {
	w.change(func() { named, refusing = w.named, w.refusing })
	return named, refusing
}

func (w *world) now() (now time.Time) {
	w.change(func() { now = time.Now().Add(w.ahead) })
	return now
}

func (w *world) start() {
	ctx, cancel := context.WithCancel(w.t.Context())
	w.list = &List{}
	w.list.Watch(func(r *Report) { w.change(func() { w.source(r) }) })
	var g sync.WaitGroup
	g.Go(func() {
		w.list.Run(ctx, Options{Dir: w.dir, Outbox: w, HowToLook: "\n  status", Now: w.now, Logger: slog.New(slog.DiscardHandler)})
	})
	w.stop = func() {
		cancel()
		g.Wait()
	}
	synctest.Wait()
}

// killAndStart keeps nothing that the list would write at an orderly end.
func (w *world) killAndStart() {
	kept := w.t.TempDir()
	if err := os.CopyFS(kept, os.DirFS(w.dir)); err != nil {
		w.t.Fatal(err)
	}
	w.stop()
	w.dir = kept
	w.change(func() { w.isBusy, w.isSlow = false, false })
	w.start()
}

func (w *world) say(s Source) { w.change(func() { w.source = s }) }

func (w *world) hold(name Name, subjects ...string) {
	w.say(func(r *Report) {
		for _, subject := range subjects {
			r.Add(name, subject, "Mend it.")
		}
	})
}

// after lets time pass, wants mails with these subjects meanwhile, and returns their texts.
func (w *world) after(d time.Duration, want ...string) string {
	w.t.Helper()
	time.Sleep(d)
	synctest.Wait()
	var mails, got []string
	w.change(func() { mails, w.mails = w.mails, nil })
	for _, mail := range mails {
		subject, _, _ := strings.Cut(mail, "\n")
		got = append(got, strings.TrimPrefix(subject, "Cityproof: "))
	}
	if diff := cmp.Diff(want, got); diff != "" {
		w.t.Fatalf("mails (-want +got):\n%s", diff)
	}
	return strings.Join(mails, "\n")
}

func (w *world) status() Status {
	w.t.Helper()
	s, err := Read(w.dir)
	if err != nil {
		w.t.Fatal(err)
	}
	return s
}

const (
	looks      = 2 * poll
	readOnly   = "a log takes no declarations"
	cityClosed = "a city is not served"
)

func TestConditionIsToldOnceRemindedOfAndEnded(t *testing.T) {
	inWorld(t, func(w *world) {
		w.hold(ReadOnly, "nl-dorp")
		w.after(time.Minute)
		since := w.status().Conditions[0].Since
		w.after(2*time.Minute, readOnly)
		w.killAndStart()
		w.after(10 * time.Minute)
		if got := w.status().Conditions[0].Since; !got.Equal(since) || w.list.Counts()["read-only"] != 1 {
			t.Errorf("after a kill it holds since %v, want %v; the metric has %v", got, since, w.list.Counts())
		}
		w.change(func() { w.ahead = remindAfter - time.Hour })
		w.after(looks)
		w.change(func() { w.ahead = remindAfter })
		w.after(time.Minute, "still: "+readOnly)
		w.hold(ReadOnly)
		w.after(looks)
		if got := w.status().Conditions; len(got) != 0 {
			t.Errorf("status has %v after the end", got)
		}
		w.killAndStart()
		w.after(5*time.Minute, "over: "+readOnly)
		w.killAndStart()
		w.after(5 * time.Minute)
	})
}

func TestBlipsAreNotTold(t *testing.T) {
	inWorld(t, func(w *world) {
		for range 5 {
			w.hold(ReadOnly, "nl-dorp")
			w.after(looks)
			if got := w.status().Conditions; len(got) != 0 {
				t.Errorf("status has %v within its grace", got)
			}
			w.after(time.Minute)
			w.hold(ReadOnly)
			w.after(looks)
		}
		w.hold(ReadOnly, "nl-dorp")
		w.after(3*time.Minute, readOnly)
		w.hold(ReadOnly)
		w.after(time.Minute)
		w.hold(ReadOnly, "nl-dorp") // Neither is a short pause.
		w.after(10 * time.Minute)
	})
}

func TestManyTownsWithOneCauseAreOneMessage(t *testing.T) {
	inWorld(t, func(w *world) {
		var towns []string
		for i := range 196 {
			towns = append(towns, fmt.Sprintf("nl-town-%03d", i))
		}
		w.hold(NotFinal, towns[:150]...)
		mail := w.after(11*time.Minute, "entries do not become final")
		if !strings.Contains(mail, "nl-town-009 and 140 more") || strings.Count(mail, "Mend it.") != 1 {
			t.Errorf("the mail is\n%s", mail)
		}
		w.hold(NotFinal, towns[100:]...)
		w.after(15 * time.Minute)
		w.hold(NotFinal)
		w.after(3*time.Minute, "over: entries do not become final")

		w.hold(ReadOnly, towns[0])
		w.after(time.Minute)
		w.hold(ReadOnly, towns...)
		w.after(5*time.Minute, readOnly)
	})
}

func TestAnotherSubjectAndAnotherStageAreNews(t *testing.T) {
	inWorld(t, func(w *world) {
		w.hold(CityClosed, "nl-dorp")
		w.after(looks, cityClosed)
		w.hold(CityClosed, "nl-dorp", "nl-duin")
		if mail := w.after(looks, cityClosed); strings.Contains(mail, "nl-dorp") {
			t.Errorf("nl-dorp is told twice:\n%s", mail)
		}
	})
	inWorld(t, func(w *world) {
		for _, stage := range []string{"60 days", "30 days", "expired"} {
			w.say(func(r *Report) { r.AddAt(RootExpires, "Towns", stage, time.Now().String()) })
			w.after(30*time.Second, "root.json needs its next version")
			w.killAndStart()
		}
	})
}

func TestWhatIsUnknownDoesNotEnd(t *testing.T) {
	inWorld(t, func(w *world) {
		w.hold(CityClosed, "nl-dorp", "nl-duin")
		w.after(looks, cityClosed)
		w.say(func(r *Report) { r.Unknown(CityClosed) })
		w.killAndStart()
		w.after(5 * time.Minute)
		if s := w.status(); len(s.Conditions) != 2 || !s.Unsure {
			t.Errorf("while its source can't tell, the status is %+v", s)
		}
		w.say(func(r *Report) { r.UnknownOf(CityClosed, "nl-dorp") })
		if mail := w.after(time.Minute, "over: "+cityClosed); !strings.Contains(mail, "(nl-duin)") {
			t.Errorf("the mail is\n%s", mail)
		}
	})
}

func TestNoHeapWaitsBehindAMailServerThatIsDown(t *testing.T) {
	inWorld(t, func(w *world) {
		w.hold(CityClosed, "nl-dorp")
		w.after(looks, cityClosed)
		w.change(func() { w.refusing = 1 })
		for _, town := range []string{"nl-duin", "nl-haven", "nl-veen"} {
			w.hold(CityClosed, town)
			w.after(time.Minute)
		}
		w.change(func() { w.refusing = 0 })
		mail := w.after(time.Minute, cityClosed+" (and 1 more)")
		if !regexp.MustCompile(`(?s)NEW [^\n]*\(nl-veen\).*OVER [^\n]*\(nl-dorp\)`).MatchString(mail) || strings.Contains(mail, "nl-haven") {
			t.Errorf("the mail is\n%s", mail)
		}
	})
}

func TestSheIsToldOnceAWayExistsOrWorks(t *testing.T) {
	inWorld(t, func(w *world) {
		w.change(func() { w.named = 0 })
		w.hold(CityClosed, "nl-dorp")
		w.after(time.Minute)
		w.change(func() { w.named, w.refusing = 2, 1 })
		w.after(looks, cityClosed)
	})
}

func TestMessageThatAKillHasLostIsToldAgain(t *testing.T) {
	inWorld(t, func(w *world) {
		w.change(func() { w.isSlow = true })
		w.hold(CityClosed, "nl-dorp")
		w.after(time.Minute, cityClosed)
		w.killAndStart()
		w.after(time.Minute, cityClosed)
	})
}

func TestStatusNeverTakesAnOldListForThePresentOne(t *testing.T) {
	inWorld(t, func(w *world) {
		w.say(func(r *Report) { r.Note("All looked at.") })
		w.after(3 * staleAfter)
		if s := w.status(); !s.Running || s.Stale || !slices.Equal(s.Notes, []string{"All looked at."}) {
			t.Errorf("a quiet node has %+v", s)
		}

		obstacle := filepath.Join(w.dir, fileName+".new")
		if err := os.MkdirAll(filepath.Join(obstacle, "full"), 0o700); err != nil {
			t.Fatal(err)
		}
		w.hold(CityClosed, "nl-dorp")
		w.after(looks, cityClosed)
		if s := w.status(); !s.Stale || len(s.Notes) > 0 {
			t.Errorf("a node that can't write has %+v", s)
		}
		if err := os.RemoveAll(obstacle); err != nil {
			t.Fatal(err)
		}
		w.stop() // It saves what it has told.
		if s := w.status(); s.Running || len(s.Conditions) > 0 {
			t.Errorf("a stopped node has %+v", s)
		}
		w.start()
		w.after(time.Minute)

		w.list.Watch(func(*Report) { time.Sleep(2 * staleAfter) })
		w.after(staleAfter + looks)
		if s := w.status(); !s.Running || !s.Stale {
			t.Errorf("a node that hangs has %+v", s)
		}
	})
}

func TestCommandsFitTheServer(t *testing.T) {
	for _, tc := range []struct {
		config        string
		hasSystemd    bool
		status, start string
	}{
		{"/var/lib/cityproof/node/node.yaml", true, "runuser -u cityproof -- cityproof-node status --config /var/lib/cityproof/node/node.yaml", "systemctl start cityproof-node"},
		{"/var/lib/cityproof-nl-dorp/node/node.yaml", true, "runuser -u cityproof-nl-dorp -- cityproof-node status --config /var/lib/cityproof-nl-dorp/node/node.yaml", "systemctl start cityproof-node@nl-dorp"},
		{"/var/lib/cityproof/node/node.yaml", false, "cityproof-node status --config /var/lib/cityproof/node/node.yaml", "cityproof-node run --config /var/lib/cityproof/node/node.yaml"},
		{"/srv/it's mine/node.yaml", true, `cityproof-node status --config '/srv/it'\''s mine/node.yaml'`, `cityproof-node run --config '/srv/it'\''s mine/node.yaml'`},
	} {
		s := serverOf(tc.config, tc.hasSystemd)
		if status, start := s.NodeCommand("status"), s.Start(); status != "\n  "+tc.status || start != "\n  "+tc.start {
			t.Errorf("serverOf(%q, %v) says %q and %q, want %q and %q", tc.config, tc.hasSystemd, status, start, tc.status, tc.start)
		}
	}
}

func TestEveryKindHasATitleAndIsInTheRunbook(t *testing.T) {
	kinds, err := os.ReadFile("kinds.go")
	if err != nil {
		t.Fatal(err)
	}
	runbook, err := os.ReadFile("../../../docs/runbook.md")
	if err != nil {
		t.Fatal(err)
	}
	names := regexp.MustCompile(`Name = "(.*?)"`).FindAllStringSubmatch(string(kinds), -1)
	if len(names) == 0 {
		t.Fatal("kinds.go has no names")
	}
	for _, m := range names {
		if name := m[1]; Name(name).Title() == name || !strings.Contains(string(runbook), "\n| `"+name+"` |") {
			t.Errorf("%s lacks a title, or a row in the runbook", name)
		}
	}
}
