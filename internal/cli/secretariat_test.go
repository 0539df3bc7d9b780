package cli_test

import (
	"bufio"
	"bytes"
	"context"
	"crypto/rand"
	"encoding/base64"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"html"
	"io"
	"mime/multipart"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/encoding/protojson"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	registryv1 "github.com/cityproof/cityproof/api/cityproof/registry/v1"
	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/cli"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/testkit/towntest"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// bureau is a running desk.
type bureau struct {
	t         *testing.T
	home, dir string
}

func openBureau(t *testing.T, settings, workspace string, now func() time.Time, args ...string) *bureau {
	t.Helper()
	b := &bureau{t: t, dir: t.TempDir()}
	write(t, b.dir, "cityproof.yaml", []byte("language: en\n"+workspace))
	ctx, stop := context.WithCancel(t.Context())
	printed, out := io.Pipe()
	ended := make(chan int, 1)
	a := &app.App{Out: out, Err: out, Now: now, Rand: rand.Reader, Getenv: func(name string) string {
		return map[string]string{"XDG_CONFIG_HOME": settings, "XDG_CACHE_HOME": settings}[name]
	}}
	go func() {
		defer out.Close()
		ended <- cli.Main(ctx, a, append([]string{"desk", b.dir}, args...))
	}()
	t.Cleanup(func() { stop(); <-ended })
	for lines := bufio.NewScanner(printed); !strings.HasPrefix(b.home, "http"); b.home = strings.TrimSpace(lines.Text()) {
		if !lines.Scan() {
			t.Fatal("the desk did not start:", b.home)
		}
	}
	go func() { _, _ = io.Copy(io.Discard, printed) }()
	return b
}

// leaf is a page of a desk.
type leaf struct {
	t                *testing.T
	path, html, text string
}

// open gets a page, or sends it a form of names and values. The value of "key" is a file's path.
func (b *bureau) open(page string, form ...string) leaf {
	b.t.Helper()
	var body bytes.Buffer
	w, method := multipart.NewWriter(&body), http.MethodGet
	for pair := range slices.Chunk(form, 2) {
		if method = http.MethodPost; pair[0] != "key" {
			must(b.t, w.WriteField(pair[0], pair[1]))
			continue
		}
		part, err := w.CreateFormFile("key", "some.key")
		must(b.t, err)
		_, _ = part.Write(read(b.t, pair[1]))
	}
	must(b.t, w.Close())
	r, err := http.NewRequestWithContext(b.t.Context(), method, b.home+page, bytes.NewReader(body.Bytes()))
	must(b.t, err)
	r.Header.Set("Content-Type", w.FormDataContentType())
	r.Header.Set("Origin", "http://"+r.Host)
	answer, err := http.DefaultClient.Do(r)
	must(b.t, err)
	defer answer.Body.Close()
	raw, err := io.ReadAll(answer.Body)
	must(b.t, err)
	text := html.UnescapeString(regexp.MustCompile(`<[^>]*>`).ReplaceAllString(string(raw), ""))
	l := leaf{b.t, strings.TrimPrefix(answer.Request.URL.String(), b.home), string(raw), strings.Join(strings.Fields(text), " ")}
	return l.lacks("⟦", "Something went wrong")
}

func (l leaf) shows(texts ...string) leaf {
	l.t.Helper()
	for _, text := range texts {
		if !strings.Contains(l.text, text) {
			l.t.Fatalf("%s does not say %q:\n%s", l.path, text, l.text)
		}
	}
	return l
}

func (l leaf) lacks(texts ...string) leaf {
	l.t.Helper()
	for _, text := range texts {
		if strings.Contains(l.text, text) {
			l.t.Fatalf("%s says %q:\n%s", l.path, text, l.text)
		}
	}
	return l
}

func (l leaf) seal() string {
	l.t.Helper()
	m := regexp.MustCompile(`name="seal" value="(\w+)"`).FindStringSubmatch(l.html)
	if m == nil {
		l.t.Fatalf("%s has no seal:\n%s", l.path, l.text)
	}
	return m[1]
}

// overseenWorld is a world with a secretariat.
func overseenWorld(t *testing.T) *world {
	t.Helper()
	w := &world{t: t, dir: t.TempDir(), settings: t.TempDir(), logs: map[string]*alliancetest.Log{}, away: map[string]bool{}}
	server := httptest.NewServer(w)
	t.Cleanup(server.Close)
	w.url = server.URL
	secretariat := w.city("xx-secretariat")
	secretariat.Entry.Kind = registryv1.MemberKind_MEMBER_KIND_SECRETARIAT.Enum()
	w.Alliance = alliancetest.Found(t, secretariat, w.city("nl-kanaalstad"), w.city("jp-minato"), w.city("ke-mwambao"))
	w.Next(func(d *root.Draft) { d.Terms.Registry.URL = w.url + "/registry" })
	return w
}

// bureau opens the secretariat's desk. The nodes of a world take no records, so it can't publish.
func (w *world) bureau(t *testing.T) *bureau {
	t.Helper()
	w.do("use", w.url+"/jp-minato", "--yes").exit(t, 0)
	now := w.Now
	return openBureau(t, w.settings, "city: xx-secretariat\nnode: "+w.url+"/xx-secretariat\n", func() time.Time { return now })
}

// pass lets days go by, after which every log gives a sign of life.
func (w *world) pass(days int) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.Now, w.days = w.Now.AddDate(0, 0, days), w.days+days
	w.Anchor()
	for _, l := range w.logs {
		size, hash := l.Head()
		l.Append(w.Final(l.City, size, hash))
	}
}

func (w *world) state(city, subject, members string) {
	w.mu.Lock()
	defer w.mu.Unlock()
	body := &declarationv1.Body{}
	members = strings.NewReplacer("<", `{"texts":[{"lang":"en","value":"`, ">", `"}]}`).Replace(members)
	must(w.t, protojson.Unmarshal([]byte(`{"language":"en",`+members+"}"), body))
	w.logs[w.Cities[city].Origin].State(subject, declaration.Publish, body, "officer-1")
}

func TestDeskAdmitsByNumberAndTwoKeys(t *testing.T) {
	t.Parallel()
	w := overseenWorld(t)
	keepRequests(t, w)
	c := w.city("no-skarhaven")
	c.Entry.Operator = new("jp-minato")
	request := &act.Request{Act: c.Act(t, w.Roster, act.Admit, c.AllKeys()...)}
	roots := w.Roster.Roots()
	newest := roots[len(roots)-1]
	registry, err := client.NewWeb(newest.Terms.Registry.URL, client.HTTPOptions{})
	must(t, err)
	defer registry.Close()
	number := request.Number(newest.ID)
	must(t, client.PutRequest(t.Context(), registry, number, request))

	b := w.bureau(t)
	b.open("admit", "number", "12345").shows("six groups of five digits")
	b.open("admit", "number", strings.Repeat("7", 30)).shows("no request has the number")
	b.open("admit", "number", number.String()).shows("City of skarhaven", "Hosted by jp-minato", "0 of 2")
	sign := func(form ...string) leaf {
		t.Helper()
		return b.open("admit", append(form, "number", number.String(), "answer", "sign", "called", "1")...)
	}
	first, second := w.key("secretariat 1", signingkey.Secretariat), w.key("secretariat 2", signingkey.Secretariat)
	b.open("admit", "number", number.String(), "answer", "sign", "key", first).shows("0 of 2") // nobody has called back
	sign().shows("Choose the file", "0 of 2")
	sign("key", w.key("xx-secretariat officer-1", signingkey.Publisher), "keep", "1").shows("not one of the secretariat’s keys")
	sign("key", first, "keep", "1").shows("is no member yet", "still needed: 1")
	sign().shows("This key has signed already", "1 of 2") // The desk has kept it.
	if w.Roster.Member(c.ID) != nil {
		t.Fatal("one key has admitted the city")
	}
	sign("key", second).shows("City of skarhaven is a member")
	if w.Roster.Member(c.ID) == nil {
		t.Error("the registry lacks the city")
	}
	b.open("admit", "number", number.String()).shows("is a member")
	if kept, _ := filepath.Glob(filepath.Join(w.settings, "*", "secretariat.key*")); len(kept) != 1 || !bytes.Equal(read(t, kept[0]), read(t, first)) {
		t.Errorf("the desk keeps %v, want only the first key", kept)
	}
}

// lateWorld has two cities that are late with a pledge, and returns the day on which they made it.
func lateWorld(t *testing.T) (w *world, day string) {
	t.Helper()
	w = overseenWorld(t)
	w.Anchor()
	for _, city := range []string{"nl-kanaalstad", "jp-minato"} {
		w.state(city, "com/1", `"commitment":{"kind":"COMMITMENT_KIND_PLEDGE","text":<Plant trees>,"due_on":"2026-11-20"}`)
	}
	day = w.Now.Format(time.DateOnly)
	w.pass(0)
	w.pass(15)
	return w, day
}

// publishDraft signs a desk's draft at another desk, whose node takes records.
func (b *bureau) publishDraft(check leaf, files ...string) {
	b.t.Helper()
	town := towntest.Start(b.t)
	key := write(b.t, b.t.TempDir(), "officer.key", towntest.KeyFile(towntest.Officer()))
	other := openBureau(b.t, b.t.TempDir(), "node: "+town.URL+"\n", time.Now, "--key", key, "--trust", town.Trust)
	for _, name := range append(files, strings.Split(check.path, "/")[1]+".yaml") {
		write(b.t, other.dir, name, read(b.t, filepath.Join(b.dir, name)))
	}
	other.open(check.path, "seal", other.open(check.path).seal()).shows("It is public")
}

func TestDeskChecksNodesAndTellsFirst(t *testing.T) {
	t.Parallel()
	w, day := lateWorld(t)
	b := w.bureau(t)
	b.open("checks").shows("No check yet", "City of mwambao").lacks("Publish the good")
	w.mu.Lock()
	w.away["jp-minato"] = true
	w.mu.Unlock()
	list := b.open("checks", "all", "1")
	for strings.Contains(list.text, "Leave this page open") {
		list = b.open("checks")
	}
	list.shows("Publish the good results (1)", "Offer open data: not met", "No answer came. That counts for nothing").lacks("O-28")

	passed := b.open("checks", "publish", "1")
	if text := string(read(t, filepath.Join(b.dir, strings.Split(passed.path, "/")[1]+".yaml"))); !strings.Contains(text, "ke-mwambao") ||
		strings.Contains(text, "nl-kanaalstad") || strings.Contains(text, "jp-minato") {
		t.Errorf("the good results are:\n%s", text)
	}
	passed.shows("Serve every text: met", "Cities: 1", "City of mwambao")
	file := strings.Split(passed.path, "/")[1] + ".yaml"
	write(t, b.dir, file, bytes.Replace(read(t, filepath.Join(b.dir, file)), []byte("(O-22): met."), []byte("(O-22): met. The mayor lies."), 1))
	b.open(passed.path).shows("The mayor lies.").lacks("Cities: 1") // Nothing can hide in the summary.
	w.do("findings", "check", "--all").exit(t, 3, "nl-kanaalstad lacks something", "jp-minato could not be checked", "Cities that passed: 1 of 3.")
	const page = "checks/nl-kanaalstad"
	b.open(page, "seal", b.open(page).shows("The node offers no list of records").seal())
	b.open(page, "told", w.Now.Format(time.DateOnly)).shows("still has time to reply")
	write(t, b.dir, "letter-nl-kanaalstad-"+day+".txt", nil) // about something else
	b.open(page, "told", day).shows("has no letter to this city")
	b.publishDraft(b.open(page, "told", day, "otherwise", day))
}

func TestDeskPublishesScoresAndCountsAgain(t *testing.T) {
	t.Parallel()
	w, day := lateWorld(t)
	b := w.bureau(t)
	b.open("scores?day=" + w.Now.Format(time.DateOnly)).shows("only a day that is over")
	page := "scores?day=" + day
	hash := b.open(page).shows("City of kanaalstad").seal()
	w.do("scores", "--as-of", day).exit(t, 0, hash)
	b.open(page, "seal", "other").shows("nothing was done")
	b.publishDraft(b.open(page, "seal", hash), "scores-"+day+".txt")

	base64Of := func(sum string) string {
		raw, err := hex.DecodeString(sum)
		must(t, err)
		return `"` + base64.StdEncoding.EncodeToString(raw) + `"`
	}
	const pledge = `"rule_id":"O-10","about":{"city":"nl-kanaalstad","subject":"com/1"},"due_on":"2026-11-20","verdict":`
	for n, c := range [][2]string{
		{`"type":"FINDING_TYPE_SCORECARD","scorecard_sha256":` + base64Of(hash), "It follows from the records"},
		{`"type":"FINDING_TYPE_SCORECARD","scorecard_sha256":` + base64Of(rulebook.Shipped().Hash), "It is wrong"},
		{`"rule_id":"O-22","about":{"city":"nl-kanaalstad"},"verdict":"VERDICT_MET"`, "No log shows what a node answered"},
		{pledge + `"VERDICT_OVERDUE"`, "It follows from the records"},
	} {
		subject := fmt.Sprint("fin/", n+1)
		w.state("xx-secretariat", subject, fmt.Sprintf(`"finding":{"as_of":%q,"ruleset_sha256":%s,%s}`, day, base64Of(rulebook.Shipped().Hash), c[0]))
		b.open("findings/xx-secretariat/" + subject).shows(c[1])
	}
	log := w.logs[w.Cities["xx-secretariat"].Origin]
	last := proof.LeafHash(log.Entries[len(log.Entries)-1])
	w.state("nl-kanaalstad", "not/1", fmt.Sprintf(`"notice":{"type":"NOTICE_TYPE_DISPUTE","text":<They stand.>,"about_ref":{"origin":%q,"leaf":%s}}`,
		log.City.Origin, base64Of(hex.EncodeToString(last[:]))))
	disputed := b.open("findings/xx-secretariat/fin/4").shows("They stand.", "Answer the dispute of City of kanaalstad", "The city is right")
	b.open(regexp.MustCompile(`new/decision[^"]+`).FindString(disputed.html)).shows("City of kanaalstad disputed this")
	b.open("findings").shows("1 dispute waits", "City of kanaalstad · Plant trees (commitment) · Keep a pledge: overdue").lacks("com/1", "O-10")
	b.open("findings/xx-secretariat/fin/9").shows("There is nothing here")
}

func TestOneMembersGapFailsNoPageAndBlamesNobody(t *testing.T) {
	t.Parallel()
	w, _ := lateWorld(t)
	b := w.bureau(t)
	b.open("late").shows("City of minato", "City of kanaalstad").lacks("can’t confirm")
	b.open("late/nl-kanaalstad").shows("- Plant trees (commitment): due on 20 November 2026").lacks("com/1")

	// Only its own node shows a final head of this city. The others show one that nobody has signed.
	w.mu.Lock()
	w.lie = func(node, path string) *client.Final {
		if node != "jp-minato" && path == client.FinalPath(w.Cities["jp-minato"].Origin) {
			return &client.Final{Checkpoint: []byte("no head\n")}
		}
		return nil
	}
	w.mu.Unlock()
	const gap = "can’t confirm that it has all records of: City of minato."
	for _, page := range []string{"late", "late/jp-minato", "checks", "scores", "findings"} {
		b.open(page).shows(gap, "too few witnesses confirm")
	}
	if list := b.open("late"); !strings.Contains(list.html, "late/nl-kanaalstad") || strings.Contains(list.html, "late/jp-minato") {
		t.Errorf("the late members are:\n%s", list.text)
	}
	b.open("late/nl-kanaalstad").shows("Dear colleagues").lacks(gap)
	b.open("late/jp-minato", "told", "2026-11-24", "otherwise", "2026-11-24").shows("no letter and no finding")
	if entries, err := os.ReadDir(b.dir); err != nil || len(entries) != 1 {
		t.Errorf("the desk has written %v, %v", entries, err)
	}
}

func TestNoScoresArePublishedOfADayBeforeTheAlliance(t *testing.T) {
	t.Parallel()
	w, day := lateWorld(t)
	before := alliancetest.FoundedAt.AddDate(0, 0, -1).Format(time.DateOnly)
	b, town := w.bureau(t), towntest.Start(t)
	var card struct{ SHA256 string }
	must(t, json.Unmarshal([]byte(w.do("scores", "--json", "--as-of", before).out), &card))
	if page := b.open("scores?day="+before, "seal", card.SHA256); strings.Contains(page.path, "drafts") {
		t.Errorf("the desk offers %s", page.path)
	}
	publish := []string{
		"scores", "publish", "--dir", w.dir, "--trust", town.Trust,
		"--key", write(t, w.dir, "officer.key", towntest.KeyFile(towntest.Officer())),
		"--workspace", write(t, w.dir, "cityproof.yaml", []byte("city: "+towntest.City+"\nlanguage: en\nnode: "+town.URL+"\n")),
	}
	w.do(append(publish, "--as-of", before)...).exit(t, 2, "did not exist on "+before)
	w.do(append(publish, "--as-of", day)...) // It writes the table, and stops at the question.
	read(t, w.in("scores-"+day+".txt"))
}
