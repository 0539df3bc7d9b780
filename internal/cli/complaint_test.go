package cli_test

import (
	"bytes"
	"crypto/ed25519"
	"encoding/base64"
	"fmt"
	"html"
	"io"
	"net/http"
	"net/url"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/ticket"
	"github.com/cityproof/cityproof/internal/ledger/tray"
	"github.com/cityproof/cityproof/internal/node"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/testkit/towntest"
)

const complainedPage = "/en/records/" + owner + "/com/1"

// answer is an HTTP status, and the body followed by the header Cache-Control.
type answer struct {
	status int
	out    string
}

func (a answer) want(t *testing.T, status int, texts ...string) {
	t.Helper()
	if a.status != status || slices.ContainsFunc(texts, func(s string) bool { return !strings.Contains(a.out, s) }) {
		t.Errorf("the node answers %d, want %d with %q:\n%s", a.status, status, texts, a.out)
	}
}

// request sends a form, or a GET if the body is empty.
func (c *town) request(path, body string, header ...string) answer {
	c.t.Helper()
	req, err := http.NewRequestWithContext(c.t.Context(), http.MethodPost, c.url+path, strings.NewReader(body))
	must(c.t, err)
	if req.Header.Set("Content-Type", "application/x-www-form-urlencoded"); body == "" {
		req.Method = http.MethodGet
	}
	if header != nil {
		req.Header.Set(header[0], header[1])
	}
	resp, err := http.DefaultClient.Do(req)
	must(c.t, err)
	defer resp.Body.Close()
	b, err := io.ReadAll(resp.Body)
	must(c.t, err)
	return answer{resp.StatusCode, string(b) + resp.Header.Get("Cache-Control")}
}

func (c *town) awaitPage(text string) {
	c.t.Helper()
	for tick, end := time.Tick(20*time.Millisecond), time.Now().Add(time.Minute); !strings.Contains(c.request(complainedPage, "").out, text); <-tick {
		if time.Now().After(end) {
			c.t.Fatalf("the record's page never says %q", text)
		}
	}
}

func TestComplaintCannotBeSwallowed(t *testing.T) {
	t.Chdir(t.TempDir())
	var daysAgo atomic.Int64
	var trayDir string
	reload := make(chan os.Signal)
	c := startTown(t, func(cfg *config.Config, opts *node.Options) {
		trayDir, opts.Reload = cfg.Members[0].Tray, reload
		must(t, cfg.SetClock(func() time.Time { return time.Now().AddDate(0, 0, -int(daysAgo.Load())) }))
	})
	key := write(t, ".", "officer.key", fmt.Appendf(nil, "cityproof-key 1\nrole publisher\nlabel a\nalgorithm ed25519\nseed %s\n", base64.StdEncoding.EncodeToString(towntest.Officer().Seed())))
	c.publish("com/1", pledge("faces", texts("nl", "Geen gezichtsherkenning.")), nil)
	c.awaitPage(`method="post" action="` + complainedPage + `/complaints"`)
	send := func(name string) *ticket.Complaint {
		c.ask("complaint", "send", owner+"/com/1", "--text", "Secret \u202e"+name, "--out", name).exit(t, 0)
		k, err := ticket.Parse(read(t, name))
		must(t, err)
		return k
	}
	check := func(name string) ran { return c.ask("complaint", "check", name) }

	daysAgo.Store(50)
	send("swallowed")
	must(t, os.RemoveAll(trayDir))
	moved := send("postdated")
	must(t, os.Rename(trayDir+"/"+moved.ReceivedOn(), trayDir+"/"+moved.AnswerBy()))
	late := send("late")
	daysAgo.Store(2)
	page := c.request(complainedPage+"/complaints", "text="+url.QueryEscape("<script>Secret</script>\r\nform"))
	page.want(t, http.StatusOK, "&lt;script&gt;Secret", "no-store")
	file, err := base64.StdEncoding.DecodeString(html.UnescapeString(regexp.MustCompile(`base64,([^"]*)`).FindStringSubmatch(page.out)[1]))
	must(t, err)
	write(t, ".", "form", file)
	daysAgo.Store(0)
	reload <- syscall.SIGHUP
	c.awaitPage("3 received, 0 answered, 1 late")

	check("swallowed").exit(t, 1, "SWALLOWED")
	check("postdated").exit(t, 1, "POSTDATED")
	check("form").exit(t, 0, "OPEN")
	check(write(t, ".", "short", bytes.TrimSpace(late.WithoutText().Format()))).exit(t, 0, "LATE")
	moved.About.Number++
	check(write(t, ".", "forged", moved.Format())).exit(t, 1, "not signed")

	c.ask("complaint", "tray", "--key", key).exit(t, 0, "LATE", `> Secret \u202elate`, "> form", "3 shown of 3")
	c.ask("complaint", "answer", "com/1", "--ticket", late.Hash.String(), "--text", "Sorry.", "--key", key, "--yes").exit(t, 0)
	c.awaitPage("3 received, 1 answered, 1 late")
	c.ask("complaint", "tray", "--key", key).exit(t, 0, "2 shown of 3")
	c.ask("complaint", "answer", "com/1", "--all", "--text", "It holds.", "--key", key, "--yes").exit(t, 0)
	check("late").exit(t, 0, "ANSWERED", "Sorry.")
	check("form").exit(t, 0, "ANSWERED", "It holds.", "all open complaints")
	c.ask("complaint", "erase", late.Hash.String(), "--key", key, "--yes").exit(t, 0)
	c.ask("complaint", "tray", "--all", "--key", key).exit(t, 0, "The text is erased.", "3 shown")
	run(t, "audit", c.url, "--trust", c.trust).exit(t, 0, "lists of complaints")
	if db := c.request("/register.sqlite", "").out; !strings.Contains(db, late.Hash.String()) || strings.Contains(db, "Secret") {
		t.Error("the register lacks a ticket, or holds a complaint's text")
	}

	send("new")
	must(t, os.RemoveAll(trayDir))
	check("new").exit(t, 3, "UNLISTED")
	daysAgo.Store(-5)
	c.ask("complaint", "send", owner+"/com/1", "--text", "When?").exit(t, 1, "in the future")
}

func TestI8ComplaintsAreBoundedAndPrivate(t *testing.T) {
	t.Parallel()
	now := time.Now()
	c := startTown(t, func(cfg *config.Config, _ *node.Options) { must(t, cfg.SetClock(func() time.Time { return now })) })
	c.publish("com/1", pledge("faces", texts("nl", "Geen gezichtsherkenning.")), nil)
	const api, form = "/api/v1/complaints", complainedPage + "/complaints"
	about := func(key, text string) string { return fmt.Sprintf(`{"about":%q,"text":%q}`, key, text) }
	c.request(api, about(owner+"/com/2", "a")).want(t, http.StatusNotFound)
	c.request(api, about("nl-other/com/1", "a")).want(t, http.StatusNotFound)
	for path, body := range map[string]string{api: about(owner+"/com/1", "a"), form: "text=a"} {
		c.request(path, body+strings.Repeat(" ", ticket.MaxRequest)).want(t, http.StatusBadRequest)
		c.request(path, body, "Sec-Fetch-Site", "cross-site").want(t, http.StatusForbidden)
	}
	for i := range tray.PerSender {
		c.request(api, about(owner+"/com/1", strconv.Itoa(i))).want(t, http.StatusOK)
	}
	c.request(form, "text=</textarea>kept").want(t, http.StatusTooManyRequests, "&lt;/textarea&gt;kept</textarea>")
	c.request(form, "text=Secret", "X-Forwarded-For", "192.0.2.1").want(t, http.StatusOK)

	open := func(payloadType, log string, age time.Duration, key ed25519.PrivateKey) answer {
		e, err := declaration.Sign(payloadType, fmt.Appendf(nil, `{"log":%q,"at":%q}`, log, now.Add(-age).Format(time.RFC3339)), key)
		must(t, err)
		return c.request("/api/v1/tray", string(e.Format()))
	}
	c.awaitPage("lists no complaint")
	open(ticket.TrayType, origin, 0, towntest.Officer()).want(t, http.StatusOK, "Secret", "no-store")
	open(ticket.TrayType, origin, 0, alliancetest.Key("stranger")).want(t, http.StatusForbidden)
	open(ticket.TrayType, origin, time.Hour, towntest.Officer()).want(t, http.StatusForbidden)
	open(ticket.TrayType, "other.example/log", 0, towntest.Officer()).want(t, http.StatusForbidden)
	open(declaration.PayloadType, origin, 0, towntest.Officer()).want(t, http.StatusForbidden)
}

func TestOnlyLogTimeAndACurrentKeyProveASwallowedTicket(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	w, log := askWorld(t)
	check := func(daysAgo int, by *alliancetest.City) ran {
		c := ticket.Complaint{Ticket: ticket.Ticket{City: owner, Day: w.Now.UTC().AddDate(0, 0, -daysAgo)}}
		c.About = declaration.Subject{Kind: declaration.Deployment, Number: 1}
		var err error
		c.Signature, err = by.Log(t)[0].Sign(c.Statement(), w.Now)
		must(t, err)
		return w.do("complaint", "check", "--json", write(t, w.dir, "ticket", c.Format()))
	}
	old := log.City
	log.City = old.Renew(t, "", map[string]string{"log": owner + " log 2"})
	w.Do(log.City, act.Change, "root 1", "root 2", "root 3", owner+" log 2")
	check(2, log.City).exit(t, 3, "UNLISTED")
	size, root := log.Head()
	log.Append(w.Final(log.City, size, root))
	w.away[owner] = true // Its mirrors will do.
	check(1, log.City).exit(t, 3, "UNLISTED")
	check(2, log.City).exit(t, 1, "SWALLOWED")
	check(2, old).exit(t, 3, "SWALLOWED", `"retired_key": true`)
	check(2, w.Cities["jp-minato"]).exit(t, 1, "not signed")
}
