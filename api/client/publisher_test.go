package client_test

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/api/client"
	"github.com/cityproof/cityproof/internal/drafting/shorthand"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/office/erasure"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/testkit/towntest"
)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func read(t *testing.T, path ...string) string {
	t.Helper()
	b, err := os.ReadFile(filepath.Join(path...))
	must(t, err)
	return string(b)
}

func open(t *testing.T, opts client.Options) *client.Log {
	t.Helper()
	log, err := client.New(opts)
	must(t, err)
	t.Cleanup(log.Close)
	return log
}

// job publishes at a real node, over a line that a test can cut.
type job struct {
	*client.Publisher
	t    *testing.T
	town *towntest.Town
	log  *client.Log
	dir  string
	cut  atomic.Pointer[func(deliver func())] // takes the next publication
}

func newJob(t *testing.T, setup ...towntest.Setup) *job {
	t.Helper()
	t.Parallel()
	j := &job{t: t, town: towntest.Start(t, setup...)}
	node, err := url.Parse(j.town.URL)
	must(t, err)
	proxy := httputil.NewSingleHostReverseProxy(node)
	line := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if cut := j.cut.Load(); cut != nil && r.Method == http.MethodPost {
			(*cut)(func() { proxy.ServeHTTP(httptest.NewRecorder(), r) })
			panic(http.ErrAbortHandler)
		}
		proxy.ServeHTTP(w, r)
	}))
	t.Cleanup(line.Close)
	j.log = open(t, client.Options{Node: line.URL, Trust: []byte(read(t, j.town.Trust))})
	j.restart(t.TempDir())
	return j
}

func (j *job) restart(dir string) {
	j.t.Helper()
	must(j.t, os.WriteFile(filepath.Join(dir, "cityproof.yaml"), []byte("language: en\ncountry: NL\n"), 0o600))
	p, err := j.log.Publisher(j.t.Context(), dir, towntest.KeyFile(towntest.Officer()), "")
	must(j.t, err)
	j.t.Cleanup(p.Close)
	j.Publisher, j.dir = p, dir
}

func (j *job) size() uint64 {
	head, _, err := j.town.Client.HeadNow(j.t.Context())
	must(j.t, err)
	return head.Size
}

// put wants results such as "dep/1@2* use/1@1", where the star marks a change, or a part of an error.
// Only a change may make the log grow.
func (j *job) put(r client.Record, want string) {
	j.t.Helper()
	before := j.size()
	results, err := j.Put(j.t.Context(), r)
	var got []string
	for _, r := range results {
		got = append(got, fmt.Sprintf("%s@%d%s", r.Subject, r.Revision, map[bool]string{true: "*"}[r.Changed]))
	}
	matches := strings.Join(got, " ") == want || err != nil && strings.Contains(err.Error(), want)
	if added := j.size() - before; !matches || added > 0 != strings.Contains(want, "*") {
		j.t.Fatalf("Put(%q) = %q, %v with %d new entries, want %q", r.ID, got, err, added, want)
	}
}

// lose puts a record and gets no answer.
func (j *job) lose(r client.Record, arrives bool) {
	j.t.Helper()
	ctx, cancel := context.WithCancel(j.t.Context())
	defer cancel()
	j.cut.Store(new(func(deliver func()) {
		if arrives {
			deliver()
		}
		cancel()
	}))
	defer j.cut.Store(nil)
	if _, err := j.Put(ctx, r); err == nil || ctx.Err() == nil {
		j.t.Fatalf("Put() = %v on a line that was cut", err)
	}
}

// byHand publishes as an officer does beside the job.
func (j *job) byHand(drafts ...*draft.Draft) {
	j.t.Helper()
	o := j.town.Office(j.t, towntest.Officer())
	plan, err := o.Prepare(j.t.Context(), office.Composed(j.t.TempDir(), "by", "hand", drafts...))
	must(j.t, err)
	_, err = o.Send(j.t.Context(), plan, nil)
	must(j.t, err)
}

// erase returns the index of the notice.
func (j *job) erase(subject string, revision uint32) uint64 {
	j.t.Helper()
	found, err := erasure.Find(j.t.Context(), j.town.Client, erasure.Query{Subject: subject, Revision: revision, Chooses: func(r *erasure.Revision) bool { return r.IsNamed }})
	must(j.t, err)
	order := erasure.Order{Erase: found.Chosen, Ground: declarationv1.ErasureGround_ERASURE_GROUND_PERSONAL_DATA, Authority: "The city", Reason: "It named a person."}
	plan, err := erasure.Plan(found, order, time.Now())
	must(j.t, err)
	j.byHand(plan.Drafts...)
	return j.size() - 1
}

func pledge(id, words string) client.Record {
	return client.Record{ID: id, Reason: "The list has changed.",
		Text: fmt.Appendf(nil, "pledge: adopt_policy\ntarget: open_data\ntext: We keep %s.\ndue_on: 2099-06-01\nconsequence: none\n", words)}
}

func cameras(edits ...string) client.Record {
	return client.Record{ID: "../gis/7", Reason: "A review.", Text: []byte(strings.NewReplacer(edits...).Replace(towntest.Cameras()))}
}

func TestOnlyWhatHasChangedIsAppended(t *testing.T) {
	testenv.Variant(t)
	j := newJob(t)
	j.put(cameras(), "dep/1@1* use/1@1*")
	j.put(cameras(), "dep/1@1 use/1@1")
	j.put(cameras("7 days", "30 days"), "dep/1@1 use/1@2*")
	if all, _, err := follow(t, j.log, nil); err != nil || all[len(all)-1].Subject != "not/1" {
		t.Errorf("the longer retention got no notice: %v", err)
	}
	j.restart(t.TempDir())
	j.put(cameras("7 days", "30 days"), "dep/1@1 use/1@2")
	j.put(cameras("station-square", "plaza"), "dep/1@2* use/1@3*")
	j.put(cameras("station-square", "plaza"), "dep/1@2 use/1@3")
}

func TestBadRecordsAppendNothing(t *testing.T) {
	j := newJob(t)
	a := pledge("a", "bees")
	j.put(a, "com/1@1*")
	j.put(pledge("", "bees"), "give an ID")
	j.put(client.Record{ID: "b"}, "no records")
	j.put(client.Record{ID: "a", Text: pledge("a", "wasps").Text}, "give a reason")
	j.put(client.Record{ID: "b", Text: fmt.Appendf(nil, "%s---\n%[1]s", a.Text)}, "a source_id of its own")
	j.put(client.Record{ID: "b", Text: fmt.Appendf(nil, "%sscope: [dep/9]\n", a.Text)}, "V-16")
	withdrawal := []byte("withdraw: com/1\nreason: It is over.\n")
	j.put(client.Record{ID: "a", Text: withdrawal}, "whole records")
	drafts, err := shorthand.Parse("", withdrawal, shorthand.Workspace{Language: "en"}, nil)
	must(t, err)
	j.byHand(drafts...)
	j.put(a, client.ErrWithdrawn.Error())
}

func TestWithheldValueStaysHidden(t *testing.T) {
	j := newJob(t)
	const hidden = "\nwithheld: {field_path: deployment.units, reason: security}\n---"
	j.put(cameras("---", "units: 7"+hidden), "dep/1@1* use/1@1*")
	j.put(cameras("---", "units: 7"+hidden), "dep/1@1 use/1@1")
	j.put(cameras("---", "units: 8"+hidden), "dep/1@2* use/1@1")
	j.put(cameras("---", "units: 8"+hidden), "dep/1@2 use/1@1")
	j.put(cameras("---", "units: 8\n---"), "withholds deployment.units")
	j.restart(t.TempDir())
	j.put(cameras("---", "units: 9"+hidden), ".secret")
}

func TestJobCanBeRepeatedAfterAnyLoss(t *testing.T) {
	testenv.Variant(t)
	j, random := newJob(t), rand.New(rand.NewPCG(3, 4))
	for n := 1; n <= 10; n++ {
		id, revision, inLog := fmt.Sprint(n), 0, ""
		for night := range 3 {
			words, arrives := fmt.Sprint(night, " bees"), random.IntN(2) == 0
			j.lose(pledge(id, words), arrives)
			if arrives {
				revision, inLog = revision+1, words
			}
			if way := random.IntN(4); way < 2 {
				j.restart([]string{j.dir, t.TempDir()}[way])
			}
			words = []string{words, words, "wasps"}[random.IntN(3)]
			mark := ""
			if words != inLog {
				revision, inLog, mark = revision+1, words, "*"
			}
			j.put(pledge(id, words), fmt.Sprintf("com/%d@%d%s", n, revision, mark))
			if left, _ := filepath.Glob(filepath.Join(j.dir, "*", "*.pending")); left != nil {
				t.Fatalf("%q is left", left)
			}
		}
	}
}

func TestErasedTextDoesNotComeBack(t *testing.T) {
	testenv.Variant(t)
	j := newJob(t)
	j.put(pledge("old", "Jansen"), "com/1@1*")
	j.put(pledge("old", "bees"), "com/1@2*")
	j.put(pledge("newest", "Jansen"), "com/2@1*")
	j.put(pledge("other", "ants"), "com/3@1*")
	j.lose(pledge("lost", "Jansen"), true)
	j.erase("com/4", 1)
	j.erase("com/1", 1)
	last := j.erase("com/2", 1)
	for range 2 {
		for _, id := range []string{"old", "newest", "lost", "renumbered"} {
			j.put(pledge(id, "Jansen"), client.ErrErased.Error())
		}
		j.put(pledge("old", "bees"), "com/1@2")
		j.restart(t.TempDir())
	}
	j.put(pledge("other", "moths"), "com/3@2*")
	all, _, err := follow(t, j.log, nil)
	must(t, err)
	for _, e := range all {
		if e.Revision == 1 && strings.HasPrefix(e.Subject, "com/") && (e.Body == nil) == (e.Subject == "com/3") {
			t.Errorf("%s has the body %q", e.Subject, e.Body)
		}
	}
	cleaned := pledge("newest", "wasps")
	cleaned.ErasuresChecked = last
	j.put(cleaned, "com/5@1*")
	j.erase("com/5", 1)
	j.put(cleaned, client.ErrErased.Error())
}

func TestSecondOfficerSeesOnlyTheLatestVersion(t *testing.T) {
	j := newJob(t, towntest.TwoSignatures(t))
	j.put(pledge("a", "ants"), "com/1@1*")
	for _, words := range []string{"bees", "bees", "wasps"} {
		if _, err := j.Put(t.Context(), pledge("a", words)); !errors.Is(err, client.ErrWaiting) {
			t.Fatalf("Put(%s) = %v, want ErrWaiting", words, err)
		}
	}
	colleague := j.town.Office(t, towntest.Colleague())
	waiting, err := colleague.Waiting(t.Context())
	if len(waiting) != 1 {
		t.Fatalf("%d batches wait, want 1: %v", len(waiting), err)
	}
	_, err = colleague.Approve(t.Context(), waiting[0])
	must(t, err)
	j.put(pledge("a", "wasps"), "com/1@2")
}

func TestExampleRunsInAnotherModule(t *testing.T) {
	testenv.Variant(t)
	j, root := newJob(t), testenv.Root(t)
	const module = "github.com/cityproof/cityproof"
	for name, content := range map[string]string{
		"main.go": strings.NewReplacer("client_test", "main", "ExamplePublisher_Put", "main").Replace(read(t, "example_put_test.go")),
		"go.mod": strings.Replace(read(t, root, "go.mod"), module, "city.example/job", 1) +
			fmt.Sprintf("require %s v0.0.0\nreplace %[1]s => %q\n", module, root),
		"go.sum":      read(t, root, "go.sum"),
		"trust.json":  read(t, j.town.Trust),
		"officer.key": string(towntest.KeyFile(towntest.Officer())),
	} {
		must(t, os.WriteFile(filepath.Join(j.dir, name), []byte(content), 0o600))
	}
	for _, want := range []string{"com/1 changed: true\n", "com/1 changed: false\n"} {
		cmd := exec.CommandContext(t.Context(), "go", "run", ".")
		cmd.Dir, cmd.Env = j.dir, append(os.Environ(), "NODE="+j.town.URL, "GOPROXY=off", "GOWORK=off")
		if out, err := cmd.CombinedOutput(); err != nil || string(out) != want {
			t.Fatalf("the example printed %q, want %q: %v", out, want, err)
		}
	}
}

func TestPutRefusesWhatIsOnlyForFilings(t *testing.T) {
	j := newJob(t)
	mark := filepath.Join(j.dir, "kept.filings-only")
	must(t, os.WriteFile(filepath.Join(j.dir, "kept.yaml"), cameras("\nname:", "\nsource_id: gis:7\nname:").Text, 0o600))
	must(t, os.WriteFile(mark, nil, 0o600))
	r := cameras()
	r.ID = "gis:7"
	j.put(r, "only for filings in the draft kept")
	must(t, os.Remove(mark))
	j.put(r, "dep/1@1* use/1@1*")
}
