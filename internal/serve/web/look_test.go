package web

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/alliance/ticket"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/serve/listing"
	"github.com/cityproof/cityproof/internal/serve/look"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// dress gives the site a look, a complaint form, and two sites that may frame it.
func (w *world) dress() {
	w.t.Helper()
	l, err := look.Open(town, look.Settings{
		Name: "Gemeente <b>Kanaalstad", Colour: "#b00020", Privacy: "https://town.example/privacy",
		EmbedIn: []string{"https://town.example", "https://news.example:8443"},
	})
	if err != nil {
		w.t.Fatal(err)
	}
	if l.Logo, err = look.ParseLogo([]byte(`<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 10 1"/>`)); err != nil {
		w.t.Fatal(err)
	}
	opts := w.site.opts
	opts.Look = l
	opts.Complain = func(*http.Request, ticket.Submission) (*ticket.Complaint, error) {
		w.t.Error("a complaint was taken")
		return nil, http.ErrNotSupported
	}
	w.site = New(w.index, opts)
}

// leaveAlliance makes the site that of a lone city, whose index has only its own log.
func (w *world) leaveAlliance() {
	w.t.Helper()
	w.site.opts.Root, w.site.opts.Roster = nil, nil
	trust, err := receipt.TrustIn(w.Roster.Member(town))
	if err != nil {
		w.t.Fatal(err)
	}
	note, _ := w.Logs[town].Checkpoint(w.t.Context())
	if err := w.index.Update(w.t.Context(), []index.Log{{City: town, Trust: trust, Checkpoint: note, Source: w.Logs[town]}}); err != nil {
		w.t.Fatal(err)
	}
}

func TestLookIsOnlyOnTheCitysOwnPages(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	w.square()
	w.get(cameras, ok).lacks("colour.css", "own-logo", "This site:", "iframe")
	w.get(cameras+".frame", http.StatusNotFound)
	w.dress()
	lookFile := regexp.MustCompile(base + `(/static/\w+/(?:colour\.css|logo\.svg))`)
	for _, path := range []string{"/", "/records", cameras, "/cities/" + town, "/records?city=jp-minato&city=" + town} {
		r := w.get(path, ok).says("Gemeente <b>Kanaalstad Shared register: ", "Privacy statement")
		files := lookFile.FindAllStringSubmatch(r.Body.String(), -1)
		if len(files) != 2 || !strings.Contains(r.Body.String(), `width="200" height="20"`) {
			t.Fatalf("%s names the files %v, want the stylesheet and the logo in its size", path, files)
		}
		w.get(files[0][1], ok).says("#b00020")
		if policy := w.get(files[1][1], ok).Header().Get("Content-Security-Policy"); !strings.Contains(policy, "sandbox") {
			t.Errorf("the logo has the policy %q", policy)
		}
	}
	const other = "/records/jp-minato/com/1"
	for _, path := range []string{
		other, other + "/revisions", other + ".frame", "/cities/jp-minato", "/cities/jp-minato/badge",
		"/records?city=jp-minato", "/changes?record=jp-minato/com/1",
	} {
		w.get(path, ok).above("<footer").lacks("colour.css", "logo.svg", "Gemeente")
	}
	w.get(other, ok).says("This site: Gemeente <b>Kanaalstad Privacy statement")
}

func TestArchiveHasTheLookAndNoFrames(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	w.leaveAlliance()
	w.dress()
	folder := memoryFolder{}
	_, err := Archive(t.Context(), w.index, w.site.opts, ArchiveOptions{
		Folder: folder, Languages: []string{"en"}, Progress: func(uint64, uint64) {},
		Failed: func(address string, err error) { t.Errorf("writing %s: %v", address, err) },
	})
	if err != nil {
		t.Fatal(err)
	}
	page := folder["en/records/index.html"]
	for _, path := range []string{w.site.lookFiles.stylesheet, w.site.lookFiles.logo} {
		if !folder.Has(path[1:]) || !strings.Contains(page, base+path) {
			t.Errorf("the archive or its page lacks %s", path)
		}
	}
	if strings.Contains(page, "iframe") {
		t.Error("the archive offers a frame")
	}
}

func TestOnlySlimListsAndRecordsMayBeFramed(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	w.namesakes()
	w.square()
	w.dress()
	name, description := deskHelpKeys()
	const named, nobody = "frame-ancestors https://town.example https://news.example:8443;", "frame-ancestors 'none';"
	args := strings.NewReplacer("/shared/*", "/shared/"+name, "/descriptions/*", "/descriptions/"+description,
		"/records/*/*/*", cameras, "/cities/*", "/cities/"+town, "/rules/*", "/rules/O-01", "*", index.OrganisationID("Public space office"))
	for _, route := range routes() {
		path := "/en" + (&url.URL{Path: args.Replace(route.pattern)}).EscapedPath()
		full := w.get(path, ok)
		if !strings.Contains(full.Header().Get("Content-Security-Policy"), nobody) {
			t.Errorf("%s may be framed", path)
		}
		status, want := http.StatusNotFound, nobody
		if slices.Contains(frameable, route.pattern) {
			status, want = ok, named
			full.says(`<iframe src="https://site.example` + base + path + `.frame"`)
		}
		slim := w.get(path+".frame", status)
		if policy := slim.Header().Get("Content-Security-Policy"); !strings.Contains(policy, want) {
			t.Errorf("%s has the policy %q, want %q in it", slim.path, policy, want)
		}
		if status != ok {
			continue
		}
		slim.says("From the register of", "checked no proof").lacks("masthead", "<script", `method="post"`, "<textarea", "cp-proof")
		for n := range slim.document().Descendants() {
			to := attribute(n, "href") + attribute(n, "action")
			stays := strings.HasPrefix(to, "#") || strings.HasPrefix(to, base+path+".frame")
			if (n.Data == "a" || n.Data == "form") && stays == (attribute(n, "target") == "_blank") {
				t.Errorf("%s leads to %s with the target %q", slim.path, to, attribute(n, "target"))
			}
		}
	}
	w.get("/en/records.frame?by=month", http.StatusNotFound)
	w.get("/en/records.frame.csv", http.StatusNotFound)
	posted := httptest.NewRecorder()
	w.site.ServeHTTP(posted, httptest.NewRequestWithContext(t.Context(), http.MethodPost, base+cameras+"/complaints.frame", nil))
	if posted.Code != http.StatusNotFound {
		t.Errorf("a complaint from a frame gets %d", posted.Code)
	}
}

func TestFiltersAndPagingStayInTheFrame(t *testing.T) {
	w := newWorld(t)
	w.Logs[town].Declare(listing.PageRows+1, "officer-1")
	w.Logs["kr-busan"].Declare(1, "officer-1")
	w.endDay()
	w.dress()
	second := w.get("/en/records.frame", ok).click("Next page").says("21 to 22 of 22").click("Last published here").click("Next page")
	if want := "/en/records.frame?order=newest&page=2&seen="; !strings.HasPrefix(second.path, want) {
		t.Errorf("the second page is %s, want %s", second.path, want)
	}
	if got, want := second.target("Open the full page"), "/en/records?order=newest&page=2"; got != want {
		t.Errorf("the full page is %s, want %s", got, want)
	}
	w.get("/en/records.frame?page=9", http.StatusNotFound).says("no page with that number").lacks("masthead")
}

func TestLoneCityHasNoScore(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	w.say(town+"/use/1", declaration.Publish, video("P7D"))
	w.say(town+"/dep/1", declaration.Publish, `deployment {name `+english("Cameras")+` status: STATUS_IN_USE data_uses: "use/1"}`)
	w.leaveAlliance()
	score := regexp.MustCompile(`\d\s?%[^"]|/scores[?"]|Weight \d|scores \d|its score|class="track"`)
	check := func(r reply) {
		if found := score.FindString(r.Body.String()); found != "" && !strings.Contains(r.path, "/rules") {
			t.Errorf("%s shows %q", r.path, found)
		}
		r.lacks(`class="track"`, "Weight 2<")
	}
	for _, path := range []string{
		"/", "/cities", "/cities/" + town, "/cities/" + town + "/badge", "/cities/" + town + "/badge.svg",
		"/compare?city=" + town, "/overdue", "/board", "/rules", "/rules/O-26",
	} {
		check(w.get("/en"+path, ok))
	}
	w.get("/en/scores?city="+town, ok).says("has no scores", "outside any alliance").lacks("%")
	w.get("/en/scores.csv", ok).says(",NO_ALLIANCE,,,,,,,")
	w.get("/en/scores.atom", ok).says("belongs to no alliance").lacks("%")
	var file struct{ Rows []map[string]any }
	if err := json.Unmarshal(w.get("/en/scores.json", ok).Body.Bytes(), &file); err != nil || len(file.Rows) != 1 {
		t.Fatalf("the JSON has %d rows (%v)", len(file.Rows), err)
	}
	for _, key := range []string{"rank", "all", "privacy", "security", "standards", "promises", "fairness"} {
		if value, has := file.Rows[0][key]; !has || value != nil || file.Rows[0]["not_ranked"] != "NO_ALLIANCE" {
			t.Errorf("the JSON has %v, want null as %s", file.Rows[0], key)
		}
	}
}

func TestOverdueConditionStandsBesideTheTick(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	due := w.Now.AddDate(0, 0, 1).Format("2006-01-02")
	assessment := func(met bool) string {
		return fmt.Sprintf(`assessment {state: ASSESSMENT_STATE_COMPLETED kind: ASSESSMENT_KIND_DPIA covers: "dep/1"
			conditions {text %s due_on: "2999"} conditions {text %s due_on: %q met: %t}}`,
			english("Train the staff"), english("Mask the windows"), due, met)
	}
	w.square()
	w.say(town+"/asm/1", declaration.Publish, assessment(false))
	w.endDay()
	late := w.get(cameras, ok).says("2 are not reported as metCondition 2: 2 days late Mask the windows", "Condition 1, due by 2999: Train")
	late.click("Condition 2").says("Follow the assessment", "2 days late")
	late.lacks("Condition 1:", "Condition 2, due")
	w.say(town+"/asm/1", declaration.Amend, assessment(true))
	w.endDay()
	w.get(cameras, ok).says("1 is not reported as met").lacks("Condition 2")
}
