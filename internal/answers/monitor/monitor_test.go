package monitor

import (
	"bytes"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"google.golang.org/protobuf/encoding/prototext"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/audit"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/memory"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/audit/watch"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

const (
	city = "nl-kanaalstad"
	node = "https://kanaalstad.example"
)

// world is an alliance, and a monitor of one city that starts anew for each run.
type world struct {
	*alliancetest.Internet
	t       *testing.T
	dir     string
	opts    watch.Options
	write   func(string, []byte, fs.FileMode) error
	onGet   func(url string)
	own     *alliancetest.Internet // if set, the city's node serves its log from there
	verdict audit.Verdict
	fail    func(path string) error // if set, it may fail a request to any node
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

type spy struct {
	client.Getter
	n *world
}

func (s spy) Get(ctx context.Context, path string, limit int) ([]byte, error) {
	s.n.onGet(s.String() + "/" + path)
	if s.n.fail != nil && !strings.Contains(s.String(), "registry") && s.n.fail(path) != nil {
		return nil, s.n.fail(path)
	}
	if path == "final" { // As a lone log, it has no witnesses.
		return nil, &client.NotFoundError{From: s.String(), Path: path}
	}
	if s.n.own != nil && s.String() == node+"/log" {
		s.Getter, _ = s.n.own.Open(s.String())
	}
	return s.Getter.Get(ctx, path, limit)
}

func newWorld(t *testing.T, lone bool) *world {
	n := &world{Internet: alliancetest.NewInternet(t), t: t, dir: t.TempDir(), write: os.WriteFile, onGet: func(string) {}}
	n.opts = watch.Options{Root: n.Root, Members: []string{city}, Now: func() time.Time { return n.Now }}
	n.opts.Open = func(base string) (client.Getter, error) {
		get, err := n.Open(base)
		return spy{get, n}, err
	}
	if lone {
		n.trust()
	}
	n.say(1, declaration.Publish, 3, "officer-1")
	n.Beat(time.Minute)
	return n
}

// trust has the city read as a lone log, by its present keys.
func (n *world) trust() {
	trust, err := receipt.TrustIn(n.Roster.Member(city))
	must(n.t, err)
	get, _ := n.opts.Open(node + "/log")
	n.opts.Lone = &watch.Lone{Log: client.NewLogReader(get), Trust: trust}
}

// say declares that a video is kept for some days.
func (n *world) say(number int, op declaration.Operation, days int, officer string) [sha256.Size]byte {
	body := &declarationv1.Body{}
	must(n.t, prototext.Unmarshal(fmt.Appendf(nil, `language: "en" nonce: "%16d" data_use {name {texts {lang: "en" value: "Square"}}
		retention {what {texts {lang: "en" value: "video"}} duration: "P%dD"}}`, len(n.Logs[city].Entries), days), body))
	return n.Logs[city].State(fmt.Sprint("use/", number), op, body, officer)
}

var errKilled = errors.New("killed")

// run is one process. A panic with errKilled ends it on the spot.
func (n *world) run(ctx context.Context, channels ...Channel) (err error) {
	f, err := Open(n.dir)
	if err != nil {
		return err
	}
	defer func() {
		f.Close()
		if p := recover(); p == errKilled {
			err = errKilled
		} else if p != nil {
			panic(p)
		}
	}()
	var events []watch.Event
	opts := n.opts
	f.write, opts.Saved, opts.Emit = n.write, f.Saved(), func(e watch.Event) { events = append(events, e) }
	opts.Memory, opts.Cache = &memory.Heads{Dir: f.Path("heads")}, memory.Cache(f.Path("cache"))
	w, err := watch.New(opts)
	if err == nil {
		err = w.Round(ctx)
	}
	if err != nil {
		return err
	}
	w.Save()
	f.Revise(w.Redact)
	n.verdict, err = w.Verdict(), f.Commit(events, channels)
	for _, c := range channels {
		if _, refused := errors.AsType[*DeliveryError](err); err == nil || refused {
			err = f.Deliver(ctx, c)
		}
	}
	return err
}

// want checks the kinds of one run's events, and its verdict.
func (n *world) want(verdict audit.Verdict, kinds ...watch.Kind) (texts string) {
	n.t.Helper()
	var got []watch.Kind
	must(n.t, n.run(n.t.Context(), Channel{Name: "test", Send: func(_ context.Context, e watch.Event) error {
		got, texts = append(got, e.Kind), texts+e.Text+"\n"
		return nil
	}}))
	if !slices.Equal(got, kinds) || n.verdict != verdict {
		n.t.Errorf("the run tells %v and is %s, want %v and %s:\n%s", got, n.verdict, kinds, verdict, texts)
	}
	return texts
}

// A watcher that never stops says what each channel must get. Only a kill during a delivery may repeat one.
func TestNoFaultLosesAnEvent(t *testing.T) {
	testenv.Variant(t)
	for seed := range testenv.Pick[uint64](2, 12) {
		n, random := newWorld(t, seed%2 == 1), rand.New(rand.NewPCG(seed, 1))
		var want []watch.Event
		opts := n.opts
		opts.Emit = func(e watch.Event) { want = append(want, e) }
		steady, err := watch.New(opts)
		must(t, err)
		must(t, steady.Round(t.Context()))
		want = nil
		n.want(audit.True)

		faults, got, repeats := true, map[string]int{}, map[string]int{}
		strikes := func(oneIn int) bool { return faults && random.IntN(oneIn) == 0 }
		n.write = func(path string, b []byte, mode fs.FileMode) error {
			if strikes(7) {
				return errors.Join(errors.New("the disk is full"), os.WriteFile(path+".new", b[:len(b)/2], mode))
			}
			if must(t, os.WriteFile(path, b, mode)); strikes(7) {
				panic(errKilled)
			}
			return nil
		}
		var channels []Channel
		for _, name := range []string{"a", "b"} {
			channels = append(channels, Channel{Name: name, Send: func(_ context.Context, e watch.Event) error {
				if strikes(3) {
					return errors.New("refused")
				}
				if got[name+e.ID+e.Text]++; strikes(6) {
					repeats[name+e.ID+e.Text]++
					panic(errKilled)
				}
				return nil
			}})
		}
		for step, number := 0, 1; step < 25; step++ {
			switch days := 1 + random.IntN(9); random.IntN(5) {
			case 0:
				n.Logs[city].Append([]byte("{"))
			case 1:
				n.say(number, declaration.Withdraw, days, "officer-1")
				number++
				n.say(number, declaration.Publish, days+1, "officer-1")
			case 2:
				n.BeatOf(city)
			default:
				n.say(number, declaration.Amend, days, "officer-1")
			}
			ctx, interrupt := context.WithCancel(t.Context())
			var left atomic.Int64
			left.Store(random.Int64N(80))
			n.onGet = func(string) {
				if left.Add(-1) == 0 {
					interrupt()
				}
			}
			_ = n.run(ctx, channels...)
			interrupt()
		}
		faults = false
		must(t, n.run(t.Context(), channels...))
		must(t, steady.Round(t.Context()))
		for _, e := range want {
			for _, c := range channels {
				if key := c.Name + e.ID + e.Text; got[key] != 1+repeats[key] {
					t.Errorf("seed %d: %s got %q %d times, want %d", seed, c.Name, e.Text, got[key], 1+repeats[key])
				}
			}
		}
		if len(got) != 2*len(want) || len(want) < 10 {
			t.Errorf("seed %d: %d deliveries of %d events", seed, len(got), len(want))
		}
	}
}

func TestRefusedEventsHoldUpNoOthers(t *testing.T) {
	f, err := Open(t.TempDir())
	must(t, err)
	defer f.Close()
	arrived := 0
	c := Channel{Name: "picky", Send: func(_ context.Context, e watch.Event) error {
		if e.ID != "good" {
			return errors.New("refused")
		}
		arrived++
		return nil
	}}
	must(t, f.Commit([]watch.Event{{ID: "1"}, {ID: "2"}, {ID: "3"}, {ID: "4"}, {ID: "good"}}, []Channel{c}))
	for range 3 {
		err = f.Deliver(t.Context(), c)
	}
	if err == nil || arrived != 1 {
		t.Errorf("Deliver() = %v, and the good event arrived %d times", err, arrived)
	}
}

func TestCityThatWasPutBackIsToldOnce(t *testing.T) {
	testenv.Variant(t)
	for _, lone := range []bool{false, true} {
		for _, more := range []int{1, 2, 5} { // Its new history is shorter, as long, and longer.
			n := newWorld(t, lone)
			n.opts.Kinds = slices.DeleteFunc(watch.Kinds(), func(k watch.Kind) bool { return k == watch.Lag })
			log := n.Logs[city]
			log.Declare(2, "officer-1")
			n.want(audit.True)
			n.own = alliancetest.NewInternet(t)
			n.own.Logs[city] = log.GoOn(log.City, 2)
			n.want(audit.CouldNotTell, watch.Trouble)
			n.own.Logs[city].Declare(more, "officer-2")
			n.want(audit.False, watch.Evidence)
			n.own.Logs[city].Declare(1, "officer-2")
			n.Put(log.City.TwoRoots(t, 3))
			n.Now, n.opts.Silence = n.Now.AddDate(0, 0, 30), time.Hour
			n.Anchor()
			n.want(audit.False)
		}
	}
}

func TestConditionsAreToldOnceAndCountWhileTheyLast(t *testing.T) {
	testenv.Variant(t)
	for _, lone := range []bool{false, true} {
		n := newWorld(t, lone)
		n.opts.Silence = time.Hour
		n.want(audit.True)
		for range 2 {
			n.Away[node] = true
			n.want(audit.CouldNotTell, watch.Away)
			n.want(audit.CouldNotTell)
			n.Now = n.Now.Add(time.Hour)
			n.Anchor()
			n.want(audit.False, watch.Alarm)
			n.want(audit.False)
			clear(n.Away)
			n.BeatOf(city)
			n.want(audit.True, watch.Back)
		}
	}
}

func TestWhatCouldNotBeJudgedIsToldLater(t *testing.T) {
	n := newWorld(t, true)
	n.want(audit.True)
	n.Do(n.Cities[city].WithOfficer("officer-2", "officer-3"), act.Change, city+" officer-1", city+" recovery", city+" officer-3")
	n.say(1, declaration.Amend, 9, "officer-3")
	n.say(2, declaration.Publish, 1, "officer-1")
	if text := n.want(audit.False, watch.Alarm, watch.Declared); !strings.Contains(text, receipt.OutdatedAdvice) {
		t.Errorf("it does not blame the trust file: %s", text)
	}
	n.trust()
	n.want(audit.True, watch.Weakened)

	sum, files := n.say(1, declaration.Amend, 20, "officer-1"), n.Logs[city].Files
	body := files[sum]
	delete(files, sum)
	n.want(audit.CouldNotTell, watch.Changed)
	n.want(audit.CouldNotTell)
	files[sum] = body
	n.want(audit.True, watch.Weakened)
	n.want(audit.True)
}

func TestMembersComeMoveAndLeaveBetweenRuns(t *testing.T) {
	testenv.Variant(t)
	n := newWorld(t, false)
	n.opts.Members = nil
	n.want(audit.True)
	lyon := alliancetest.NewCity(t, "fr-lyon")
	n.Admit(lyon)
	n.Logs[lyon.ID].Declare(1, "officer-1")
	n.want(audit.True, watch.Member, watch.Declared)
	n.Logs[lyon.ID].Declare(1, "officer-1")
	n.Do(lyon, act.Remove, "root 1", "root 2", "root 3")
	n.want(audit.True, watch.Member, watch.Declared)

	old := n.Logs[city]
	size, hash := old.Head()
	next := old.City.Renew(t, "kanaalstad.example/log-2", map[string]string{"log": "log 2"})
	n.Do(next, act.Move, "root 1", "root 2", "root 3", "log 2")
	n.End(old.City, size, hash)
	n.Logs[city] = old.GoOn(next, size)
	n.Logs[city].Declare(1, "officer-1")
	n.want(audit.True, watch.Member, watch.Declared)
	n.Logs[city].Declare(1, "officer-1")
	n.want(audit.True, watch.Declared)
}

func TestNarrowing(t *testing.T) {
	n := newWorld(t, false)
	n.want(audit.True)
	n.opts.Kinds = []watch.Kind{watch.Declared, watch.Member}
	n.opts.Words, _ = index.NewAlert("VIDEO")
	n.Put(n.Cities["jp-minato"].TwoRoots(t, 3))
	n.Logs[city].Declare(1, "officer-1")
	n.say(1, declaration.Amend, 9, "officer-1")
	n.say(2, declaration.Publish, 9, "officer-1")
	n.want(audit.True, watch.Declared)
	n.opts.Members = nil
	n.want(audit.False, watch.Evidence)
}

func TestResumedRunReadsNoOldEntries(t *testing.T) {
	testenv.Variant(t)
	n := newWorld(t, false)
	n.Logs[city].Declare(300, "officer-1")
	n.want(audit.True)
	n.onGet = func(url string) {
		if strings.Contains(url, "tile/entries/000") {
			t.Errorf("it reads %s again", url)
		}
	}
	n.say(1, declaration.Amend, 9, "officer-1")
	n.want(audit.True, watch.Weakened)
}

func TestFolderThatCannotBeUsedStopsTheRun(t *testing.T) {
	testenv.Variant(t)
	n := newWorld(t, false)
	n.want(audit.True)
	stops := func(why string, want error) {
		t.Helper()
		if err := n.run(t.Context()); !errors.Is(err, want) {
			t.Errorf("%s: the run ends with %v, want %v", why, err, want)
		}
	}
	for pattern, want := range map[string]error{"state": watch.ErrDamaged, "*.statements": watch.ErrDamaged, "heads/*/*/*/*": watch.ErrDamaged, "cache/*": nil} {
		files, _ := filepath.Glob(filepath.Join(n.dir, pattern))
		whole, err := os.ReadFile(files[0])
		must(t, err)
		for _, b := range [][]byte{nil, whole[:len(whole)/2], bytes.ReplaceAll(whole, []byte("kanaal"), []byte("canaal"))} {
			must(t, os.WriteFile(files[0], b, 0o600))
			stops(pattern, want)
		}
		if !strings.HasPrefix(pattern, "heads") {
			must(t, os.Remove(files[0]))
			stops("without "+pattern, want)
		}
		must(t, os.WriteFile(files[0], whole, 0o600))
	}
	f, err := Open(n.dir)
	must(t, err)
	stops("two runs", ErrBusy)
	f.Close()
	n.want(audit.True)
	n.opts.Root = alliancetest.Found(t, append(n.Witnesses()[1:], alliancetest.NewCity(t, "fr-lyon"))...).Root
	stops("a namesake", watch.ErrForeign)
	n.trust()
	stops("a lone log", watch.ErrForeign)
}

// failing makes the requests for paths with a part fail.
func (n *world) failing(part string, err error) {
	n.fail = func(path string) error {
		if strings.Contains(path, part) {
			return err
		}
		return nil
	}
}

func TestUnprovenErasureLosesNoWeakening(t *testing.T) {
	testenv.Variant(t)
	for _, lone := range []bool{false, true} {
		n := newWorld(t, lone)
		n.want(audit.True)
		n.say(1, declaration.Amend, 9, "officer-1")
		n.failing("bodies/", &client.GoneError{})
		n.want(audit.CouldNotTell, watch.Changed)
		n.fail = nil
		n.want(audit.True, watch.Weakened)
	}
}

func TestFailedFirstLookMakesNoHistoryNews(t *testing.T) {
	testenv.Variant(t)
	for _, part := range []string{"tile/entries/001", client.FinalPath("kanaalstad.example/log")} {
		n := newWorld(t, false)
		n.opts.Silence = time.Hour
		n.Logs[city].Declare(260, "officer-1")
		n.Beat(3 * time.Hour) // The part that can be read has only an old anchor.
		n.failing(part, errors.New("broken"))
		n.want(audit.CouldNotTell, watch.Trouble)
		n.fail = nil
		n.want(audit.True)
		n.say(1, declaration.Amend, 9, "officer-1")
		n.want(audit.True, watch.Weakened)
	}
}

func TestMemberThatLeftIsReadToItsEnd(t *testing.T) {
	testenv.Variant(t)
	n := newWorld(t, false)
	n.opts.Members, n.opts.Kinds = nil, []watch.Kind{watch.Declared}
	n.want(audit.True)
	lyon := alliancetest.NewCity(t, "fr-lyon")
	n.Admit(lyon)
	n.Logs[lyon.ID].Declare(1, "officer-1")
	n.Do(lyon, act.Remove, "root 1", "root 2", "root 3")
	n.failing(client.FinalPath(lyon.Origin), errors.New("broken"))
	n.want(audit.CouldNotTell)
	n.fail = nil
	n.want(audit.True, watch.Declared)
	n.failing(client.FinalPath(lyon.Origin), errors.New("broken"))
	n.want(audit.True)

	n.fail = nil
	n.Do(lyon, act.Restore, "root 1", "root 2", "root 3")
	n.Logs[lyon.ID].Declare(1, "officer-1")
	n.Do(lyon, act.Remove, "root 1", "root 2", "root 3")
	n.want(audit.True, watch.Declared)
}

func (n *world) state(subject string, op declaration.Operation, text string) {
	body := &declarationv1.Body{}
	must(n.t, prototext.Unmarshal(fmt.Appendf(nil, `language: "en" nonce: "%16d" %s`, len(n.Logs[city].Entries), text), body))
	n.Logs[city].State(subject, op, body, "officer-1")
}

func TestDecisionArrivesOnceWithItsReason(t *testing.T) {
	n := newWorld(t, false)
	n.want(audit.True)
	n.state("use/1", declaration.Amend, `reason {texts {lang: "en" value: "The police asked."}}
		data_use {name {texts {lang: "en" value: "Square"}} retention {what {texts {lang: "en" value: "video"}} duration: "P60D"}}`)
	for i, text := range []string{"Signs follow in 60\u00a0days.", "The police asked. It is kept longer.", "The police asked. Again."} {
		n.state(declaration.Subject{Kind: declaration.Notice, Number: 1}.String()+fmt.Sprint(i), declaration.Publish,
			`notice {type: NOTICE_TYPE_CHANGE about: "use/1" text {texts {lang: "en" value: "`+text+`"}}}`)
	}
	told := n.want(audit.True, watch.Weakened, watch.Declared, watch.Declared)
	for _, want := range []string{`given: "The police asked."`, "follow in 60 days", "Again"} {
		if !strings.Contains(told, want) {
			t.Errorf("it does not say %q:\n%s", want, told)
		}
	}
}

func TestWordMatchesTheSystemOfADataUse(t *testing.T) {
	n := newWorld(t, false)
	n.opts.Words, _ = index.NewAlert("camera*")
	n.say(2, declaration.Publish, 3, "officer-1")
	n.state("dep/1", declaration.Publish, `deployment {name {texts {lang: "en" value: "Market Square cameras"}} data_uses: "use/1"}`)
	n.state("dep/2", declaration.Publish, `deployment {name {texts {lang: "en" value: "Bins"}} data_uses: "use/2"}`)
	n.want(audit.True)
	n.say(2, declaration.Amend, 9, "officer-1")
	n.want(audit.True)
	n.say(1, declaration.Amend, 9, "officer-1")
	n.want(audit.True, watch.Weakened)
}
