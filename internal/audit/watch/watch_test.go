package watch_test

import (
	"context"
	"encoding/json"
	"errors"
	"maps"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/proto"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/evidence"
	"github.com/cityproof/cityproof/internal/alliance/logtime"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/audit"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/watch"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// world is an alliance and somebody who watches it.
type world struct {
	*alliancetest.Internet
	t      *testing.T
	w      *watch.Watcher
	mu     sync.Mutex
	events []watch.Event
}

const (
	city = "nl-kanaalstad"
	node = "https://kanaalstad.example"
)

func newWorld(t *testing.T, members ...string) *world {
	t.Helper()
	n := &world{Internet: alliancetest.NewInternet(t), t: t}
	for _, log := range n.Logs {
		log.Declare(2, "officer-1")
	}
	n.Beat(time.Hour)
	n.w = n.watcher(watch.Options{Open: n.Open, Members: members})
	return n
}

// watcher makes a watcher who tells n.
func (n *world) watcher(opts watch.Options) *watch.Watcher {
	n.t.Helper()
	opts.Root = n.Root
	opts.Now = func() time.Time { return n.Now }
	opts.Emit = func(e watch.Event) { n.mu.Lock(); defer n.mu.Unlock(); n.events = append(n.events, e) }
	w, err := watch.New(opts)
	if err != nil {
		n.t.Fatal(err)
	}
	return w
}

// round lets the watcher look once, and returns what it told.
func (n *world) round() []watch.Event {
	n.t.Helper()
	n.events = nil
	if err := n.w.Round(n.t.Context()); err != nil {
		n.t.Fatal(err)
	}
	return n.events
}

// want looks for one event of a kind about a city, with words in its text.
func (n *world) want(events []watch.Event, id string, kind watch.Kind, words ...string) watch.Event {
	n.t.Helper()
	for _, e := range events {
		if e.City != id || e.Kind != kind {
			continue
		}
		missing := slices.ContainsFunc(words, func(w string) bool { return !strings.Contains(e.Text, w) })
		if !missing {
			return e
		}
	}
	n.t.Errorf("no event %s of %q with %q among\n%s", kind, id, words, text(events))
	return watch.Event{}
}

// wantOnly is want, and that there is no other event.
func (n *world) wantOnly(events []watch.Event, id string, kind watch.Kind, words ...string) watch.Event {
	n.t.Helper()
	if len(events) != 1 {
		n.t.Errorf("want one event %s of %q, got\n%s", kind, id, text(events))
	}
	return n.want(events, id, kind, words...)
}

// quiet wants that nothing is told.
func (n *world) quiet(why string) {
	n.t.Helper()
	if events := n.round(); len(events) != 0 {
		n.t.Errorf("%s, and it tells\n%s", why, text(events))
	}
}

func text(events []watch.Event) string {
	var b strings.Builder
	for _, e := range events {
		b.WriteString(string(e.Kind) + " " + e.City + ": " + e.Text + "\n")
	}
	return b.String()
}

func words(s string) *declarationv1.LocalizedText {
	return &declarationv1.LocalizedText{Texts: []*declarationv1.Text{{Lang: proto.String("nl"), Value: &s}}}
}

// video is a data use that is kept for so long.
func video(kept string) *declarationv1.Body {
	return &declarationv1.Body{Language: proto.String("nl"), Nonce: []byte("1234567890123456"), Record: &declarationv1.Body_DataUse{DataUse: &declarationv1.DataUse{
		Name:      words("Pleinbeeld"),
		Retention: []*declarationv1.Retention{{What: words("beeld"), Duration: &kept}},
	}}}
}

func TestWatchTellsWhatIsNewAndWhatItWeakens(t *testing.T) {
	testenv.Variant(t)
	n := newWorld(t)
	events := n.round()
	for id := range n.Cities {
		if e := n.want(events, id, watch.State, "3 entries", "green"); e.Size != 3 || e.Light != logtime.Green {
			t.Errorf("%+v", e)
		}
	}
	n.want(events, "", watch.State, "registry of 6 entries", "4 members", "version 1")
	if len(events) != 5 {
		t.Errorf("what was there before is news:\n%s", text(events))
	}
	n.quiet("nothing happened")
	n.Logs[city].State("use/9", declaration.Publish, video("P3D"), "officer-1")
	e := n.wantOnly(n.round(), city, watch.Declared, `use/9 "Pleinbeeld"`, "entry 3")
	if e.Subject != "use/9" || e.Title != "Pleinbeeld" || *e.Index != 3 || e.Revision != 1 || !e.Time.Equal(n.Now) {
		t.Errorf("%+v", e)
	}
	n.Logs[city].State("use/9", declaration.Amend, video("P14D"), "officer-2")
	n.Logs[city].State("use/9", declaration.Amend, video("P2D"), "officer-2")
	n.Logs[city].State("use/9", declaration.Withdraw, video("P2D"), "officer-2")
	events = n.round()
	if e := n.want(events, city, watch.Weakened, "WEAKENS", "14 days instead of 3"); len(e.Changes) != 1 || e.Revision != 2 {
		t.Errorf("%+v", e)
	}
	n.want(events, city, watch.Changed, "2 days instead of 14")
	n.want(events, city, watch.Changed, "WITHDRAWN")
	n.Logs[city].State("use/10", declaration.Publish, video("P30D"), "officer-2")
	n.want(n.round(), city, watch.Weakened, "use/10", "30 days instead of 2")
	n.Beat(time.Minute)
	n.quiet("anchors are no news")
	if n.w.Verdict() != audit.True {
		t.Errorf("verdict %s", n.w.Verdict())
	}
}

func TestWatchTellsWhatTheRegistrySaysOfMembers(t *testing.T) {
	testenv.Variant(t)
	n := newWorld(t, city)
	n.round()
	lyon, minato := alliancetest.NewCity(t, "fr-lyon"), n.Cities["jp-minato"]
	n.Admit(lyon)
	n.wantOnly(n.round(), "fr-lyon", watch.Member, "it is admitted")
	n.Do(minato.WithOfficer("officer-1", "officer-3"), act.Change, "jp-minato officer-2", "jp-minato recovery", "jp-minato officer-3")
	n.wantOnly(n.round(), "jp-minato", watch.Member, "a new publisher key", "the publisher key", "was stopped")
	n.Do(lyon, act.Remove, "root 1", "root 2", "root 3")
	n.wantOnly(n.round(), "fr-lyon", watch.Member, "it has left the alliance")
	n.Next(func(*root.Draft) {})
	n.wantOnly(n.round(), "", watch.Root, "version 2", "4 witnesses, 3 of which")
	n.quiet("nothing happened")
	if n.w.Verdict() != audit.True {
		t.Errorf("verdict %s", n.w.Verdict())
	}
	n.Put(minato.TwoRoots(t, 3))
	n.wantOnly(n.round(), "jp-minato", watch.Member, "there is a proof against its key")
	if n.w.Verdict() != audit.True {
		t.Errorf("verdict %s, though the city in doubt is not watched", n.w.Verdict())
	}
	n.w = n.watcher(watch.Options{Open: n.Open})
	if e := n.want(n.round(), "jp-minato", watch.State, "RED", "signed two histories"); e.Light != logtime.Red {
		t.Errorf("who begins to watch later sees a %s light", e.Light)
	}
	if n.w.Verdict() != audit.False {
		t.Errorf("verdict %s of an alliance with a city in doubt", n.w.Verdict())
	}
}

func TestWatchTellsEntriesThatBreakARule(t *testing.T) {
	n := newWorld(t, city)
	n.round()
	n.Logs[city].Append([]byte("{"))
	n.wantOnly(n.round(), city, watch.Alarm, "entry 3 is void")
	n.quiet("it was told")
	n.Registry.Append(n.Registry.Entries[1], n.Registry.FileOf(1)) // admits a member again
	n.wantOnly(n.round(), "", watch.Alarm, "the registry's keys", "entry 6")
	n.quiet("it was told")
	if n.w.Verdict() != audit.False {
		t.Errorf("verdict %s", n.w.Verdict())
	}
}

func TestWatchingWhoIsNoMemberIsAnError(t *testing.T) {
	n := newWorld(t)
	var none *audit.UnknownMemberError
	if err := n.watcher(watch.Options{Open: n.Open, Members: []string{"fr-nowhere"}}).Run(t.Context()); !errors.As(err, &none) {
		t.Errorf("Run = %v, want %T", err, none)
	}
}

func TestWatchTellsSilenceAndAbsenceOnce(t *testing.T) {
	testenv.Variant(t)
	n := newWorld(t)
	n.round()
	n.Now = n.Now.Add(2 * time.Hour)
	for id := range n.Cities {
		if id != city {
			n.BeatOf(id)
		}
	}
	n.Anchor()
	n.Away[node] = true
	events := n.round()
	n.want(events, city, watch.Lag, "silent (amber)", "last anchor")
	n.want(events, city, watch.Away, "does not answer")
	if len(events) != 2 {
		t.Errorf("and more:\n%s", text(events))
	}
	// While its node is away it is followed from the copies.
	n.Logs[city].State("use/9", declaration.Publish, video("P3D"), "officer-1")
	n.wantOnly(n.round(), city, watch.Declared, "use/9")
	n.Away[node] = false
	n.Beat(time.Minute)
	events = n.round()
	n.want(events, city, watch.Back, "answers again")
	n.want(events, city, watch.Lag, "lives again")

	all := []string{alliancetest.RegistryURL}
	for _, c := range n.Cities {
		all = append(all, c.Entry.GetHttp())
	}
	for _, a := range all {
		n.Away[a] = true
	}
	n.want(n.round(), "", watch.Away, "the registry can't be read anywhere")
	clear(n.Away)
	n.want(n.round(), "", watch.Back, "can be read again")
	n.Now = n.Now.Add(3 * time.Hour)
	n.want(n.round(), "", watch.Lag, "the registry is silent (amber)")
}

// A node that shows an old head hides nothing for long: others are asked, too.
func TestWatchSeesPastANodeThatIsFrozen(t *testing.T) {
	n := newWorld(t)
	n.round()
	size, hash := n.Logs[city].Head()
	old, err := (&client.Final{Checkpoint: n.Cities[city].Note(t, size, hash, n.Now, n.Witnesses()...)}).Format()
	if err != nil {
		t.Fatal(err)
	}
	n.Instead[node+"/"+client.FinalPath(n.Cities[city].Origin)] = old
	n.Logs[city].Declare(1, "officer-1")
	n.wantOnly(n.round(), city, watch.Declared, "entry 3")
}

// A city is always one head ahead of the witnesses. It hides nothing by showing that head without its entries.
func TestWatchReadsWithheldEntriesFromMirrors(t *testing.T) {
	n := newWorld(t, city)
	n.round()
	path := client.FinalPath(n.Cities[city].Origin)
	n.Logs[city].Declare(1, "officer-1")
	get, _ := n.Open(node)
	older, err := get.Get(t.Context(), path, 1<<20)
	if err != nil {
		t.Fatal(err)
	}
	n.Logs[city].Declare(1, "officer-1")
	var bundles []string
	for id, c := range n.Cities {
		if at := c.Entry.GetHttp(); id != city {
			n.Instead[at+"/"+path] = older
			bundles = append(bundles, client.MirrorURL(at, n.Cities[city].Origin)+"/tile/entries/000.p/5")
		}
	}
	n.Instead[node+"/log/tile/entries/000.p/5"] = nil
	for _, url := range bundles {
		n.Instead[url] = nil
	}
	n.wantOnly(n.round(), city, watch.Trouble, "entry 3 is final, but could not be read")
	delete(n.Instead, bundles[0])
	events := n.round()
	n.want(events, city, watch.Declared, "entry 3")
	n.want(events, city, watch.Declared, "entry 4")
}

// hideFinalHead makes these nodes answer that the city's log has no final head.
func (n *world) hideFinalHead(ids ...string) {
	for _, id := range ids {
		n.Instead[n.Cities[id].Entry.GetHttp()+"/"+client.FinalPath(n.Cities[city].Origin)] = nil
	}
}

func TestWatchWarnsWhenTheWitnessesStopConfirming(t *testing.T) {
	for _, more := range [][]string{{"xx-secretariat"}, {"xx-secretariat", city}} {
		n := newWorld(t, city)
		n.round()
		n.hideFinalHead("jp-minato", "kr-busan")
		for range 10 {
			n.quiet("two witnesses confirm")
		}
		n.hideFinalHead(more...)
		var events []watch.Event
		for range 10 {
			events = append(events, n.round()...)
		}
		n.wantOnly(events, city, watch.Trouble, "too few witnesses confirm")
	}
}

func TestWatchTellsWhatItCouldNotReadAtFirst(t *testing.T) {
	n := newWorld(t, city)
	n.hideFinalHead(slices.Collect(maps.Keys(n.Cities))...)
	n.want(n.round(), city, watch.State, "no head was seen")
	n.Logs[city].Declare(1, "officer-1")
	clear(n.Instead)
	n.want(n.round(), city, watch.Declared, "entry 3")
}

func TestWatchTellsAnEntryByAnEndedKey(t *testing.T) {
	n := newWorld(t, city)
	n.round()
	c := n.Cities[city]
	n.Do(c.WithOfficer("officer-1", "officer-3"), act.Change, city+" officer-2", city+" recovery", city+" officer-3")
	size, hash := n.Logs[city].Head()
	n.End(c, size, hash)
	n.Logs[city].Declare(1, "officer-1")
	n.want(n.round(), city, watch.Trouble, "entry 3", "a key that had ended")
}

func TestWatchTellsAllThatANewMemberHasDeclared(t *testing.T) {
	n := newWorld(t)
	n.round()
	lyon := alliancetest.NewCity(t, "fr-lyon")
	n.Admit(lyon)
	n.Logs[lyon.ID].Declare(1, "officer-1")
	n.want(n.round(), lyon.ID, watch.Declared, "entry 0")
}

// T-16: a second history that witnesses have signed is met, and comes with its proof.
func TestT16WatchMeetsTwoFinalHistories(t *testing.T) {
	n := newWorld(t)
	n.round()
	n.Logs[city].Declare(3, "officer-1")
	n.round()
	lie, err := (&client.Final{Checkpoint: n.Lie(n.Cities[city], 5, n.Witnesses()...)}).Format()
	if err != nil {
		t.Fatal(err)
	}
	n.Instead["https://minato.example/"+client.FinalPath(n.Cities[city].Origin)] = lie
	var events []watch.Event
	for range 3 { // the nodes take turns
		events = append(events, n.round()...)
	}
	e := n.wantOnly(events, city, watch.Evidence, "there is proof (E2)")
	got, err := evidence.Parse(e.Proof)
	if err == nil {
		_, err = got.Verify(n.Roster.EvidenceKeys())
	}
	if err != nil {
		t.Errorf("the proof: %v", err)
	}
	if n.w.Verdict() != audit.False {
		t.Errorf("verdict %s", n.w.Verdict())
	}
}

func TestWatchTellsEvidenceThatNodesKeep(t *testing.T) {
	n := newWorld(t)
	n.round()
	list, err := json.Marshal(map[string]any{"evidence": []client.KnownEvidence{{Evidence: n.Cities[city].TwoRoots(t, 3)}, {Evidence: []byte("junk")}}})
	if err != nil {
		t.Fatal(err)
	}
	n.Instead["https://busan.example/api/v1/evidence"], n.Instead["https://minato.example/api/v1/evidence"] = list, list
	n.wantOnly(n.round(), city, watch.Evidence, "there is proof (E1)")
	n.quiet("it was told")
}

func TestWatchTellsWhatNobodySigned(t *testing.T) {
	n := newWorld(t)
	n.round()
	n.Logs[city].Declare(1, "officer-1")
	n.Instead[node+"/log/checkpoint"] = []byte("junk")
	events := n.round()
	n.want(events, city, watch.Trouble, "kanaalstad.example")
	n.want(events, city, watch.Declared, "dep/4") // from a copy
	n.quiet("it was told")
}

// A city whose node hangs holds up nobody, and Run ends when it is told to.
func TestRunGoesOnAroundOneThatHangs(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		n := newWorld(t)
		ctx, stop := context.WithCancel(t.Context())
		w := n.watcher(watch.Options{
			Every: 20 * time.Second, Patience: 10 * time.Second,
			Open: func(base string) (client.Getter, error) {
				if strings.HasPrefix(base, node) {
					return hangs{}, nil
				}
				return n.Open(base)
			},
		})
		done := make(chan error)
		go func() { done <- w.Run(ctx) }()
		time.Sleep(3 * time.Minute) // in the bubble's time
		synctest.Wait()
		n.mu.Lock()
		events := slices.Clone(n.events)
		n.mu.Unlock()
		n.want(events, "jp-minato", watch.State, "3 entries")
		n.want(events, city, watch.Away)
		n.want(events, city, watch.State, "3 entries") // from a copy
		stop()
		if err := <-done; err != nil {
			t.Errorf("Run = %v", err)
		}
	})
}

// hangs never answers.
type hangs struct{}

func (hangs) String() string { return "a node that hangs" }
func (hangs) Get(ctx context.Context, _ string, _ int) ([]byte, error) {
	<-ctx.Done()
	return nil, ctx.Err()
}

func TestWordsThatChangeReachWhoWatchesWeakenings(t *testing.T) {
	n := newWorld(t)
	n.w = n.watcher(watch.Options{Open: n.Open, Kinds: []watch.Kind{watch.Weakened}})
	n.round()
	state := func(op declaration.Operation, kept, cell string) {
		body := video(kept)
		body.Words = declaration.Cell{Head: "Shared", Meaning: "recipients", Value: cell}.Pieces()
		n.Logs[city].State("use/9", op, body, "officer-1")
	}
	state(declaration.Publish, "P3D", "With nobody")
	state(declaration.Amend, "P2D", "With nobody")
	state(declaration.Amend, "P2D", "With anybody")
	n.wantOnly(n.round(), city, watch.Changed, "NOT_COMPARED", "[-nobody-]{+anybody+}")
}

func TestWatchCallsAnErasureOne(t *testing.T) {
	n := newWorld(t)
	log := n.Logs[city]
	sum := log.State("use/9", declaration.Publish, video("P3D"), "officer-1")
	leaf := proof.LeafHash(log.Entries[len(log.Entries)-1])
	n.round()
	log.Erase(sum, leaf)
	if e := n.wantOnly(n.round(), city, watch.Declared, "use/9 revision 1 is erased"); e.Erases != "use/9" || strings.Contains(e.Text, "Pleinbeeld") {
		t.Errorf("%+v", e)
	}
}
