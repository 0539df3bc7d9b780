//go:build unix

package cli_test

import (
	"html"
	"net"
	"net/http"
	"net/http/httptest"
	"net/textproto"
	"os"
	"os/exec"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/serve/web"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// printedCommands returns the commands that a site tells its readers to paste.
func printedCommands(t *testing.T, opts web.Options) (lines []string) {
	x := index.Open(t.TempDir(), index.Options{})
	defer x.Close()
	must(t, x.Update(t.Context(), nil))
	opts.Look.Program = "https://kanaalstad.example/program"
	page := httptest.NewRecorder()
	web.New(x, opts).ServeHTTP(page, httptest.NewRequest(http.MethodGet, opts.Base+"/en/about", nil))
	section := regexp.MustCompile(`(?s)id="program".*?</section>`).FindString(page.Body.String())
	for _, m := range regexp.MustCompile(`<pre>(.*)</pre>`).FindAllStringSubmatch(section, -1) {
		lines = append(lines, html.UnescapeString(m[1]))
	}
	if len(lines) != 4 || !strings.Contains(section, opts.Look.Program) || !strings.Contains(page.Body.String(), "/en/about#program") {
		t.Fatalf("the page lacks a command or a link:\n%s", page.Body)
	}
	return lines
}

// readersMailbox is a mail server that takes everything.
func readersMailbox(t *testing.T) (address string, mails chan string) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	must(t, err)
	t.Cleanup(func() { l.Close() })
	mails = make(chan string, 100)
	go func() {
		for conn, err := l.Accept(); err == nil; conn, err = l.Accept() {
			c := textproto.NewConn(conn)
			_ = c.PrintfLine("220 here")
			for line, err := c.ReadLine(); err == nil && line != "QUIT"; line, err = c.ReadLine() {
				if line == "DATA" {
					_ = c.PrintfLine("354 go on")
					text, _ := c.ReadDotBytes()
					mails <- string(text)
				}
				_ = c.PrintfLine("250 fine")
			}
			_ = c.PrintfLine("221 bye")
			c.Close()
		}
	}()
	return l.Addr().String(), mails
}

func TestTheSitesCommandsSetUpAMonitor(t *testing.T) {
	testenv.Variant(t)
	_, err := exec.LookPath("curl")
	testenv.Require(t, "curl", err == nil, "the program curl")
	follow := func(opts web.Options, now string, publish func()) {
		home := t.TempDir()
		server, mails := readersMailbox(t)
		sh := func(line string) {
			const crontab = `crontab() { if [ "$1" = -l ]; then echo '# older job'; else cat >~/jobs; fi; }; `
			cmd := exec.CommandContext(t.Context(), "sh", "-c", crontab+line)
			cmd.Dir, cmd.Env = home, []string{"HOME=" + home, "TEST_NOW=" + now, "PATH=" + os.Getenv("PATH")}
			if out, err := cmd.CombinedOutput(); err != nil {
				t.Fatalf("%s: %v\n%s", line, err, out)
			}
		}
		arrived := func() (all string) {
			for len(mails) > 0 {
				all += <-mails
			}
			return all
		}
		unattended := strings.NewReplacer(" use ", " use --yes ", " --mail ", " --mail-server "+server+" --mail ")
		for _, line := range printedCommands(t, opts) {
			sh(unattended.Replace(line))
		}
		job, ok := strings.CutPrefix(string(read(t, home+"/jobs")), "# older job\n17 * * * * ")
		if sample := arrived(); !ok || sample == "" || strings.Contains(job, "--silence 48h") != (opts.Root != nil) {
			t.Fatalf("the crontab is %q, and the sample %q", job, sample)
		}
		sh("PATH=; " + job)
		arrived()
		publish()
		sh("PATH=; " + job)
		if got := arrived(); !strings.Contains(got, "com/2") {
			t.Errorf("after a publication, the monitor of %s mails %q", opts.URL, got)
		}
	}
	c := startTown(t)
	c.publish("com/1", pledge("first", texts("nl", "Nooit.")), nil)
	follow(web.Options{URL: c.url, City: owner}, "", func() { c.publish("com/2", pledge("second", texts("nl", "Nimmer.")), nil) })
	w := newWorld(t)
	w.Anchor()
	follow(web.Options{URL: w.url + "/" + owner, Base: "/" + owner, City: owner, Root: w.Roster.Root}, w.Now.Format(time.RFC3339), func() {
		w.mu.Lock()
		defer w.mu.Unlock()
		w.logs[w.Cities[owner].Origin].State("com/2", declaration.Publish, pledge("second", texts("nl", "Nimmer.")), "officer-1")
	})
}
