package cli_test

import (
	"bufio"
	"bytes"
	"context"
	"fmt"
	"html"
	"io"
	"mime/multipart"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/cityproof/cityproof/internal/cli"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/office/workspace"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

const (
	trialNotice = "This is a trial."
	// undatedTable does not settle whether days or months come first.
	undatedTable = "Name,Description,Start date,Organisation\nTax chat,Answers questions.,03/04/2021,Dorp Council\n"
)

// localSite is a running cityproof try or cityproof desk.
type localSite struct {
	t         *testing.T
	url, said string
	close     func()
}

// openLocally runs a command until it prints its address. typed is what a person enters at its
// terminal, if it has one.
func openLocally(t *testing.T, typed string, args ...string) *localSite {
	t.Helper()
	temporary := t.TempDir()
	t.Setenv("TMPDIR", temporary)
	t.Setenv("PATH", "") // No browser must open.
	ctx, cancel := context.WithCancel(t.Context())
	out, in := io.Pipe()
	var running sync.WaitGroup
	running.Go(func() {
		defer in.Close()
		r := runProgram(t, func(_ context.Context, a *app.App, args []string) int {
			a.In, a.Out, a.Terminal = strings.NewReader(typed), in, typed != ""
			return cli.Main(ctx, a, args)
		}, args...)
		if r.code != 0 {
			t.Errorf("%v exits %d: %s", args, r.code, r.err)
		}
	})
	s := &localSite{t: t, close: func() {
		cancel()
		running.Wait()
		if left, _ := filepath.Glob(filepath.Join(temporary, "cityproof*")); left != nil {
			t.Errorf("%v leaves %v", args, left)
		}
	}}
	t.Cleanup(s.close)
	defer out.Close()
	for lines := bufio.NewScanner(out); lines.Scan(); s.said += lines.Text() + "\n" {
		if strings.HasPrefix(lines.Text(), "  http://127.0.0.1:") {
			s.url = strings.Trim(lines.Text(), " /")
			return s
		}
	}
	t.Fatalf("%v prints no address:\n%s", args, s.said)
	return nil
}

func (s *localSite) get(path string, header ...string) answer {
	return s.send(http.MethodGet, path, "", header...)
}

func (s *localSite) send(method, path, body string, header ...string) answer {
	s.t.Helper()
	req, err := http.NewRequestWithContext(s.t.Context(), method, s.url+path, strings.NewReader(body))
	must(s.t, err)
	req.Header.Set("Origin", "http://"+req.Host)
	for pair := range slices.Chunk(header, 2) {
		req.Header.Set(pair[0], pair[1])
	}
	req.Host = req.Header.Get("Host")
	resp, err := http.DefaultClient.Do(req)
	must(s.t, err)
	defer resp.Body.Close()
	b, err := io.ReadAll(resp.Body)
	must(s.t, err)
	return answer{resp.StatusCode, string(b) + resp.Header.Get("Cache-Control")}
}

// crawl follows one link to each path of a trial, and returns all that it was sent.
func (s *localSite) crawl() string {
	s.t.Helper()
	links := regexp.MustCompile(`href="((/(?:en|log|api|filings|trust|register)[^"?#]*)[^"#]*)`)
	proofs := regexp.MustCompile(`id="proof"|\.receipt|line\.js|trust\.json"|Last entry in the log|publishes on its own`)
	var all strings.Builder
	seen := map[string]bool{}
	for next := []string{"/en/", "/en/verify", "/en/commitments", "/en/records.embed?by=status"}; len(next) > 0; next = next[1:] {
		page := s.get(next[0])
		isUnmarked := strings.Contains(page.out, "<html") && !strings.Contains(page.out, trialNotice) && strings.Contains(page.out, `<html lang="en"`)
		if page.status != http.StatusOK || isUnmarked || proofs.MatchString(page.out) || !strings.HasSuffix(page.out, "no-store") {
			s.t.Errorf("%s has status %d, lacks the notice: %v, offers the proof %q, or may be stored", next[0], page.status, isUnmarked, proofs.FindString(page.out))
		}
		all.WriteString(page.out)
		for _, link := range links.FindAllStringSubmatch(page.out, -1) {
			if !seen[link[2]] {
				seen[link[2]], next = true, append(next, html.UnescapeString(link[1]))
			}
		}
	}
	return all.String()
}

func wantOnlyFiles(t *testing.T, want ...string) {
	t.Helper()
	if got, _ := filepath.Glob("*"); !slices.Equal(got, want) {
		t.Errorf("the folder holds %v, want %v", got, want)
	}
}

func TestI10TrialShowsNothingPrivateAndNoProof(t *testing.T) {
	t.Chdir(t.TempDir())
	write(t, ".", "list.csv", []byte("Name,Description,Categories of personal data,Publish,Zzz\n"+
		"Permit check,Compares addresses.,Address,yes,Hushed cell\nHushed row,Finds fraud.,Income,no,\n"))
	s := openLocally(t, "", "try", "list.csv")
	s.get("/en/records?q=addresses").want(t, http.StatusOK, "Permit check")
	s.get("/filings/en/gdpr-30.html").want(t, http.StatusOK, "[Draft] Permit check", trialNotice)
	s.get("/en/nowhere").want(t, http.StatusNotFound, trialNotice)
	if strings.Contains(s.crawl(), "Hushed") {
		t.Error("the trial shows a private row or an unused column")
	}
	s.get("/en/records.json", "Host", "other.example", "Origin", "").want(t, http.StatusForbidden)
	s.get("/en/records.json", "Origin", "https://other.example").want(t, http.StatusForbidden)
	run(t, "try", "list.csv", "--port", s.url[strings.LastIndex(s.url, ":")+1:]).exit(t, 2, "another --port")
	wantOnlyFiles(t, "list.csv", "list.mapping.yaml")
}

func TestTrialAnswersCarryOver(t *testing.T) {
	for name, answerIn := range map[string]func(*testing.T){
		"at the terminal": func(t *testing.T) { openLocally(t, "month-first\n", "try", "list.csv").close() },
		"in the file": func(t *testing.T) {
			run(t, "try", "list.csv").exit(t, 2, "question mark")
			write(t, ".", "list.mapping.yaml", regexp.MustCompile(`dates: "?\?"?`).ReplaceAll(read(t, "list.mapping.yaml"), []byte("dates: month-first")))
			openLocally(t, "", "try", "list.csv").close()
		},
		"at the desk": answerAtFirstPage,
	} {
		t.Run(name, func(t *testing.T) {
			t.Chdir(t.TempDir())
			write(t, ".", "list.csv", []byte(undatedTable))
			answerIn(t)
			wantOnlyFiles(t, "list.csv", "list.mapping.yaml")
			write(t, ".", "cityproof.yaml", []byte("language: en\naccountable: Dorp Council\n"))
			run(t, "import", "table", "list.csv").exit(t, 0)
			if got := read(t, "list.drafts.jsonl"); !bytes.Contains(got, []byte("2021-03-04")) || bytes.Contains(bytes.ToLower(got), []byte("by_others")) {
				t.Errorf("the import does not use the answer, or marks the row as copied:\n%s", got)
			}
		})
	}
}

func answerAtFirstPage(t *testing.T) {
	s := openLocally(t, "", "desk")
	defer s.close()
	s.get("/").want(t, http.StatusOK, `/try"`)
	upload := func(content string) answer {
		var b strings.Builder
		form := multipart.NewWriter(&b)
		file, err := form.CreateFormFile("file", "list.csv")
		must(t, err)
		fmt.Fprint(file, content)
		must(t, form.Close())
		return s.send(http.MethodPost, "/try", b.String(), "Content-Type", form.FormDataContentType())
	}
	upload("%PDF-1.7\n").want(t, http.StatusUnprocessableEntity, `/try"`)
	page := upload(undatedTable)
	fields := regexp.MustCompile(`name="(form|shown)" value="(\w*)"|type="radio" \S+ name="([^"]+)" value="(month-first)"`)
	for range 2 { // The first answer brings the account.
		form := url.Values{"case": {"algorithm"}, "own": {"all"}}
		for _, f := range fields.FindAllStringSubmatch(page.out, -1) {
			form.Set(f[1]+f[3], f[2]+f[4])
		}
		page = s.send(http.MethodPost, "/columns", form.Encode(), "Content-Type", "application/x-www-form-urlencoded")
	}
	page.want(t, http.StatusOK, trialNotice, "Tax chat", "Back to the desk")
	s.get("/trial/filings/en/gdpr-30.html").want(t, http.StatusOK, trialNotice)
	s.url = s.url[:strings.LastIndex(s.url, "/")]
	s.get("/trial/en/records").want(t, http.StatusForbidden)
}

func TestTrialDoesNotHoldOnToAGuess(t *testing.T) {
	testenv.Variant(t)
	t.Chdir(t.TempDir())
	write(t, ".", "list.csv", []byte("Name,Description\nTax chat,Answers questions.\n"))
	openLocally(t, "", "try", "list.csv").close()
	rows := []byte("Name,Vendor\n")
	for i := range 260 { // more than one tile
		rows = fmt.Appendf(rows, "System %d,Oak%[1]d Ltd\n", i)
	}
	write(t, ".", "list.csv", rows)
	openLocally(t, "", "try", "list.csv").get("/en/records/zz-trial/dep/260").want(t, http.StatusOK, "Oak259")
}

func TestTrialKeepsOutWhatTheFolderLeftOut(t *testing.T) {
	t.Chdir(t.TempDir())
	node := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) { t.Errorf("the trial asks the node for %s", r.URL) }))
	defer node.Close()
	write(t, ".", "cityproof.yaml", []byte("language: en\nnode: "+node.URL+"\n"))
	write(t, ".", "list.csv", []byte("Name,Description,Vendor\nTax chat,Answers questions.,Hushed Ltd\n"))
	openLocally(t, "", "try", "list.csv").close()
	write(t, ".", "list.mapping.yaml", bytes.Replace(read(t, "list.mapping.yaml"), []byte(": vendor"), []byte(": unused"), 1))
	openLocally(t, "", "try", "list.csv", "--mapping", "list.mapping.yaml").close()
	write(t, ".", "list.csv", []byte("Name,Description,Vendor,Publish\nTax chat,Answers questions.,Hushed Ltd,yes\nHushed row,Finds fraud.,,no\n"))
	page := openLocally(t, "", "try", "list.csv").get("/en/records.json")
	if page.want(t, http.StatusOK, "Tax chat"); strings.Contains(page.out, "Hushed") {
		t.Errorf("the trial shows what is private:\n%s", page.out)
	}
}

func TestTrialEditsFollowTheTable(t *testing.T) {
	tried, rows := t.TempDir(), []byte("Name,Description,Vendor,Zzz\nTax chat,Answers questions.,Hushed Ltd,Shorter queues\n")
	t.Chdir(tried)
	write(t, ".", "list.csv", rows)
	try := func() {
		s := openLocally(t, "", "try", "list.csv")
		if s.close(); strings.Contains(s.said, "was not used") || !strings.Contains(s.said, " shown, ") {
			t.Errorf("the trial passes over its mapping, or counts no cells as shown:\n%s", s.said)
		}
	}
	try()
	try()
	edit := strings.NewReplacer(": vendor", ": unused", "Zzz: unused", "Zzz: purpose")
	write(t, ".", "list.mapping.yaml", []byte(edit.Replace(string(read(t, "list.mapping.yaml")))))
	try()
	t.Chdir(t.TempDir())
	write(t, ".", "cityproof.yaml", []byte("language: en\n"))
	write(t, ".", "list.csv", rows)
	for _, file := range []string{filepath.Join(tried, "list.csv"), "list.csv"} { // The workspace remembers for the second.
		run(t, "import", "table", file, "--force").exit(t, 0)
		if got := string(read(t, "list.drafts.jsonl")); strings.Contains(got, "Hushed") || !strings.Contains(got, "Shorter queues") {
			t.Errorf("the import of %s loses an edit:\n%s", file, got)
		}
	}
}

func TestTrialOfPlacesAtAnAddress(t *testing.T) {
	t.Chdir(t.TempDir())
	portal := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path != "/cameras.csv" {
			http.NotFound(w, r)
			return
		}
		fmt.Fprintln(w, "Location,Latitude,Longitude")
		for i := range 2001 { // so many that they are attached
			fmt.Fprintf(w, "Pole %d,52.%04[1]d,4.9\n", i)
		}
	}))
	defer portal.Close()
	run(t, "try", portal.URL+"/gone.csv").exit(t, 3, "404")
	s := openLocally(t, "", "try", portal.URL+"/cameras.csv")
	s.get("/en/map").want(t, http.StatusOK, "2,001 places")
	s.get("/en/records/zz-trial/dep/1/places?q=17").want(t, http.StatusOK, "Pole 17")
	s.get(regexp.MustCompile(`/log/attachments/\w+`).FindString(s.get("/en/records/zz-trial/dep/1").out)).want(t, http.StatusOK, "Pole 2000")
	wantOnlyFiles(t, "cameras.mapping.yaml")
}

func TestTrialOfDrafts(t *testing.T) {
	testenv.Variant(t)
	t.Chdir(t.TempDir())
	must(t, os.Mkdir("my.drafts", 0o750))
	for name, text := range map[string]string{
		"cityproof.yaml": "language: en\ncity: nl-dorp\n",
		"chat.yaml": "deployment: chat\nname: Tax chat\nsites: [{label: Hushed corner}]\n" +
			"withheld: {field_path: deployment.sites, reason: security}\n",
		"fraud.yaml":                       "deployment: fraud\nname: Hushed system\n",
		"fraud" + workspace.ExtFilingsOnly: "",
		"gone.yaml":                        "withdraw: old\nreason: It is gone.\n",
	} {
		write(t, "my.drafts", name, []byte(text))
	}
	s := openLocally(t, "", "try", "my.drafts")
	s.get("/en/records/nl-dorp/dep/1").want(t, http.StatusOK, "Tax chat", "To fix before publishing")
	if strings.Contains(s.crawl(), "Hushed") || !strings.Contains(s.said, "Left out: 1 change") {
		t.Errorf("the trial shows what is private, or does not tell of the change:\n%s", s.said)
	}
	run(t, "try", "my.drafts/fraud.yaml").exit(t, 1, "only for filings")
	run(t, "try", "my.drafts/gone.yaml").exit(t, 2, "no new record")
}
