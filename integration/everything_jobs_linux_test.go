package integration_test

import (
	"bytes"
	"cmp"
	"io"
	"mime/multipart"
	"net/http"
	"net/url"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"golang.org/x/net/html"
)

func (w *walker) runCommand(who *walkPerson, j walkJob) spent {
	cmd := w.commandOf(who, strings.Fields(w.expand(j.Run))...)
	var out bytes.Buffer
	cmd.Stdout, cmd.Stderr = &out, &out
	noError(w.t, cmd.Start())
	ended := make(chan struct{})
	go func() {
		_ = cmd.Wait() // ProcessState has the exit code.
		close(ended)
	}()

	// The peak in a child's rusage is never below that of this process, so ask while it runs.
	var peak int64
	for isRunning := true; isRunning; {
		peak = max(peak, peakOf(cmd.Process.Pid))
		select {
		case <-ended:
			isRunning = false
		case <-time.After(5 * time.Millisecond):
		}
	}

	if code := cmd.ProcessState.ExitCode(); code != 0 && code != j.OrCode {
		w.t.Fatalf("%s: exit code %d\n%.2000s", j.Run, code, &out)
	}
	w.checkAnswer(j, out.String())
	return spent{cpu: spentBy(cmd.ProcessState).cpu, peak: peak}
}

func (w *walker) checkAnswer(j walkJob, answer string) {
	found := regexp.MustCompile(j.Want).FindStringSubmatch(answer)
	if found == nil {
		w.t.Fatalf("the answer to %s lacks %q:\n%.3000s", cmp.Or(j.Run, j.address()), j.Want, answer)
	}
	if len(found) > 1 {
		w.values["KEPT"] = found[1]
	}
	if testing.Verbose() {
		w.t.Logf("%.500s", answer)
	}
}

func (w *walker) useDesk(who *walkPerson, j walkJob) {
	who.page.t = w.t
	address := who.desk + w.expand(j.address())
	if start, ok := strings.CutSuffix(w.expand(j.Get), "*"); ok {
		address = who.page.linkTo(start)
	}

	switch {
	case j.Save != "":
		_, content := w.fetch(j.method(), address)
		noError(w.t, os.WriteFile(filepath.Join(who.dir, j.Save), content, 0o600))
		w.checkAnswer(j, strings.ToValidUTF8(string(content), ""))
		return
	case j.Button != "":
		who.page.linkTo(w.expand(j.Post)) // The page must have that form.
		who.page = who.page.press(j.Button, func(form url.Values) { w.fillIn(form, j) })
	case j.Upload != "":
		var body bytes.Buffer
		form := multipart.NewWriter(&body)
		file, err := form.CreateFormFile("file", j.Upload)
		noError(w.t, err)
		_, _ = file.Write(read(w.t, filepath.Join(who.dir, j.Upload))) // It goes to memory.
		noError(w.t, form.Close())
		who.page = loadPage(w.t, http.MethodPost, address, form.FormDataContentType(), &body)
	default:
		form := url.Values{}
		w.fillIn(form, j)
		who.page = loadPage(w.t, j.method(), address, formMedia, strings.NewReader(form.Encode()))
	}

	text := mainTextOf(who.page.doc)
	if want := w.expand(cmp.Or(j.Lands, j.address())); !who.isAt(want) {
		w.t.Fatalf("%s leads to %s, want %s:\n%.2000s", j.address(), who.page.url, want, text)
	}
	w.checkAnswer(j, text)
}

const formMedia = "application/x-www-form-urlencoded"

func (w *walker) fillIn(form url.Values, j walkJob) {
	for name, value := range j.Form {
		form.Set(name, w.expand(value))
	}
}

// isAt reports whether the last page has the path of an address.
func (p *walkPerson) isAt(address string) bool {
	want, _, _ := strings.Cut(address, "?")
	got, _, _ := strings.Cut(strings.TrimPrefix(p.page.url.String(), p.desk), "?")
	got, _, _ = strings.Cut(got, "#")
	matches, _ := path.Match(want, got)
	return matches
}

func mainTextOf(doc *html.Node) string {
	for n := range doc.Descendants() {
		if n.Type == html.ElementNode && n.Data == "main" {
			return textOf(n)
		}
	}
	return textOf(doc)
}

// linkTo returns the first address in the page that has some text.
func (p deskPage) linkTo(text string) string {
	for n := range p.doc.Descendants() {
		for _, a := range n.Attr {
			if to, err := p.url.Parse(a.Val); err == nil && strings.Contains(a.Val, text) {
				return to.String()
			}
		}
	}
	p.t.Fatalf("%s has no link to %s", p.url, text)
	return ""
}

// fetch returns an answer and where it came from.
func (w *walker) fetch(method, address string) (*url.URL, []byte) {
	return w.fetchUntil(time.Now().Add(patience), method, address)
}

func (w *walker) fetchUntil(giveUp time.Time, method, address string) (*url.URL, []byte) {
	req, err := http.NewRequestWithContext(w.t.Context(), method, address, nil)
	noError(w.t, err)
	req.Header.Set("Content-Type", formMedia)
	req.Header.Set("Origin", "http://"+req.Host)
	resp, err := http.DefaultClient.Do(req)
	noError(w.t, err)
	defer resp.Body.Close()

	content, err := io.ReadAll(resp.Body)
	if method == http.MethodGet && resp.StatusCode == http.StatusServiceUnavailable && time.Now().Before(giveUp) {
		time.Sleep(time.Second) // The rules are still running.
		return w.fetchUntil(giveUp, method, address)
	}
	if err != nil || resp.StatusCode/100 != 2 {
		w.t.Fatalf("%s %s: %s, %v\n%.1000s", method, address, resp.Status, err, content)
	}
	return resp.Request.URL, content
}

var downloadLink = regexp.MustCompile(`href="([^"]+\.(?:csv|xlsx|json|jsonl|jsonld|geojson|atom|ics|sqlite|receipt|zip|yaml|sql|svg|png|embed)(?:\?[^"]*)?)"`)

// readSite measures a public page, and each download on it that no earlier page has offered.
func (w *walker) readSite(page string) {
	address := w.url + w.expand(page)
	w.offerPage(page, address)

	at, content := w.fetch(http.MethodGet, address)
	for _, link := range downloadLink.FindAllSubmatch(content, -1) {
		to, err := at.Parse(html.UnescapeString(string(link[1])))
		noError(w.t, err)
		if to.Host == at.Host && !strings.HasPrefix(to.Path, "/static/") && !slices.Contains(w.downloads, to.Path) {
			w.downloads = append(w.downloads, to.Path)
			w.offerPage(to.Path, to.String())
		}
	}
}

func (w *walker) offerPage(name, address string) {
	w.offer("site/"+nameOfJob(name), func() effort {
		return w.measure(w.process().Pid, func() spent {
			w.fetch(http.MethodGet, address)
			return spent{}
		})
	})
}
