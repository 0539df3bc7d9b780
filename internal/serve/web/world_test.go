package web

import (
	"archive/zip"
	"bytes"
	"encoding/xml"
	"fmt"
	"io/fs"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"golang.org/x/net/html"
	"google.golang.org/protobuf/encoding/prototext"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
)

const (
	base = "/town"
	town = "nl-kanaalstad"
)

// world is an alliance with real logs, their index and the site of one member.
type world struct {
	*alliancetest.Internet
	t     testing.TB
	index *index.Index
	site  *Site

	doubted string // the city of whose fork the node has proof
}

func newWorld(t testing.TB) *world { return worldOf(t, alliancetest.NewInternet(t)) }

func worldOf(t testing.TB, n *alliancetest.Internet) *world {
	t.Helper()
	w := &world{Internet: n, t: t}
	now := func() time.Time { return w.Now }
	w.index = index.Open(t.TempDir(), index.Options{Now: now})
	t.Cleanup(func() { _ = w.index.Close() })
	w.site = New(w.index, Options{
		Roster:  func() *roster.Roster { return w.Roster },
		Patient: true, Base: base, URL: "https://site.example" + base, City: town, Root: w.Roster.Root, Now: now, Logger: slog.New(slog.NewTextHandler(t.Output(), nil)),
	})
	return w
}

// say appends a revision, written as a text proto, and returns its index.
func (w *world) say(key string, op declaration.Operation, text string) int {
	w.t.Helper()
	return w.state(key, op, parsed(text))
}

// parsed returns an English body that is written as a text proto.
func parsed(text string) *declarationv1.Body {
	body := &declarationv1.Body{}
	if err := prototext.Unmarshal([]byte(`language: "en" `+text), body); err != nil {
		panic(err)
	}
	return body
}

func (w *world) state(key string, op declaration.Operation, body *declarationv1.Body) int {
	w.t.Helper()
	city, subject, _ := strings.Cut(key, "/")
	log := w.Logs[city]
	body.Nonce = fmt.Appendf(nil, "%16d", len(log.Entries))
	log.State(subject, op, body, "officer-1")
	return len(log.Entries) - 1
}

// endDay anchors and indexes all logs, moves the clock to the next day, and returns the day that ended.
// The index gets nothing of the logs of the cities in unread.
func (w *world) endDay(unread ...string) string {
	w.t.Helper()
	w.Beat(time.Minute)
	var logs []index.Log
	for _, m := range w.Roster.Members() {
		l := index.Log{City: m.ID(), Roster: w.Roster, InDoubt: m.ID() == w.doubted}
		if !strings.Contains(strings.Join(unread, " "), m.ID()) {
			l.Source = w.Logs[m.ID()]
			l.Checkpoint, _ = w.Logs[m.ID()].Checkpoint(w.t.Context())
		}
		logs = append(logs, l)
	}
	if err := w.index.Update(w.t.Context(), logs); err != nil {
		w.t.Fatal(err)
	}
	day := w.Now.UTC().Format(time.DateOnly)
	w.Now = w.Now.AddDate(0, 0, 1)
	return day
}

func english(s string) string { return fmt.Sprintf(`{texts {lang: "en" value: %q}}`, s) }

func video(duration string) string {
	return `data_use {name ` + english("Footage") + ` identifiability: IDENTIFIABILITY_IDENTIFIABLE
		retention {what ` + english("video") + ` mode: RETENTION_MODE_FIXED duration: "` + duration + `"}
		retention {what ` + english("viewing log") + ` of: RETENTION_OF_LOGS mode: RETENTION_MODE_FIXED duration: "P1Y"}
		retention {what ` + english("counts") + ` identifiability: IDENTIFIABILITY_NONE mode: RETENTION_MODE_ENDLESS}
		government_access {mode: ACCESS_MODE_CONDITIONAL levels: GOVERNMENT_LEVEL_LAW_ENFORCEMENT}}`
}

// square declares cameras on one day and keeps their video longer on the next. It returns both days and the entry of the change.
func (w *world) square() (firstDay, secondDay string, entry int) {
	w.t.Helper()
	const faces = `{scheme: SCHEME_DPV_AI code: "FaceRecognition"}`
	w.say(town+"/mem/1", declaration.Publish, `member {id: "`+town+`" names `+english("Kanaalstad")+`}`)
	w.say(town+"/use/1", declaration.Publish, video("P7D"))
	w.say(town+"/dep/1", declaration.Publish, `deployment {name `+english("Square cameras")+` type: DEPLOYMENT_TYPE_CAMERA_SYSTEM
		summary {texts {lang: "nl" value: "Acht stuks."}} status: STATUS_IN_USE data_uses: "use/1" capabilities `+faces+`
		parties {name: "Public space office" role: PARTY_ROLE_ACCOUNTABLE} parties {name: "A/B ?#% eyes.json" role: PARTY_ROLE_VENDOR}
		sites {label: "North gate" point {latitude_e7: 520100000 longitude_e7: 44000000}}
		sites {label: "South gate" point {latitude_e7: 520000000 longitude_e7: 44000000}}}`)
	w.say("jp-minato/com/1", declaration.Publish, `commitment {kind: COMMITMENT_KIND_NEGATIVE_STATEMENT negative {term `+faces+`}}`)
	w.say("xx-secretariat/mem/1", declaration.Publish, `member {id: "xx-secretariat" kind: MEMBER_KIND_SECRETARIAT}`)
	firstDay = w.endDay()
	entry = w.say(town+"/use/1", declaration.Amend, `reason `+english("Reports come late.")+video("P28D"))
	w.Logs[town].Append(fmt.Appendf(nil, "cityproof complaints v1\n%s\ndep/1 %064x\n", firstDay, 1))
	return firstDay, w.endDay(), entry
}

// reply is a response that a test reads.
type reply struct {
	*httptest.ResponseRecorder
	w    *world
	path string
}

// get asks for a path below the base. header holds pairs of name and value.
func (w *world) get(path string, status int, header ...string) reply {
	w.t.Helper()
	request := httptest.NewRequestWithContext(w.t.Context(), http.MethodGet, base+path, nil)
	for i := 0; i < len(header); i += 2 {
		request.Header.Set(header[i], header[i+1])
	}
	r := reply{httptest.NewRecorder(), w, path}
	w.site.ServeHTTP(r, request)
	if r.Code != status {
		w.t.Errorf("GET %.200s = %d, want %d", path, r.Code, status)
	}
	return r
}

func (r reply) document() *html.Node {
	doc, _ := html.Parse(strings.NewReader(r.Body.String())) // Only its reader can make Parse fail.
	return doc
}

func textOf(n *html.Node) string {
	var b strings.Builder
	for d := range n.Descendants() {
		if d.Type == html.TextNode {
			b.WriteString(d.Data)
		}
	}
	return strings.Join(strings.Fields(b.String()), " ")
}

func attribute(n *html.Node, name string) string {
	for _, a := range n.Attr {
		if a.Key == name {
			return a.Val
		}
	}
	return ""
}

func (r reply) says(texts ...string) reply {
	r.w.t.Helper()
	all := textOf(r.document())
	for _, text := range texts {
		if !strings.Contains(all, text) {
			r.w.t.Errorf("%.200s does not say %q:\n%.2000s", r.path, text, all)
		}
	}
	return r
}

func (r reply) lacks(texts ...string) {
	r.w.t.Helper()
	all := strings.ReplaceAll(r.Body.String(), "\u00a0", " ")
	for _, text := range texts {
		if i := strings.Index(all, text); i >= 0 {
			r.w.t.Errorf("%s contains %q: %.200s", r.path, text, all[max(0, i-80):])
		}
	}
}

// above cuts the response off at a piece of markup.
func (r reply) above(markup string) reply {
	before, _, _ := strings.Cut(r.Body.String(), markup)
	r.Body.Truncate(len(before))
	return r
}

// target returns where the first link with a text leads, below the base.
func (r reply) target(text string) string {
	r.w.t.Helper()
	for n := range r.document().Descendants() {
		if n.Data == "a" && strings.Contains(textOf(n)+attribute(n, "aria-label"), text) {
			return strings.TrimPrefix(attribute(n, "href"), base)
		}
	}
	r.w.t.Fatalf("%s has no link %q:\n%s", r.path, text, textOf(r.document()))
	return ""
}

func (r reply) click(text string) reply {
	r.w.t.Helper()
	path, _, _ := strings.Cut(r.target(text), "#")
	return r.w.get(path, http.StatusOK)
}

// unzipped replaces the body of a workbook by the XML in it, so that a test can search its texts.
func (r reply) unzipped() reply {
	z, err := zip.NewReader(bytes.NewReader(r.Body.Bytes()), int64(r.Body.Len()))
	if err != nil {
		return r
	}
	r.Body = &bytes.Buffer{}
	for _, f := range z.File {
		part, err := fs.ReadFile(z, f.Name)
		if err != nil {
			r.w.t.Fatalf("reading %s of %s: %v", f.Name, r.path, err)
		}
		r.Body.Write(part)
	}
	return r
}

// crawl visits the pages and files of one language that start leads to. It combines no filters.
func (w *world) crawl(start string, check func(reply)) {
	w.t.Helper()
	seen := map[string]bool{start: true}
	for queue := []string{start}; len(queue) > 0; queue = queue[1:] {
		r := w.get(queue[0], http.StatusOK).unzipped()
		check(r)
		if strings.Count(r.path, "=") > strings.Count(start, "=") || !strings.HasPrefix(r.Header().Get("Content-Type"), "text/html") {
			continue
		}
		for n := range r.document().Descendants() {
			path, _, _ := strings.Cut(strings.TrimPrefix(attribute(n, "href"), base), "#")
			if strings.HasPrefix(path, start[:len("/en/")]) && strings.Contains(path, "as_of") == strings.Contains(start, "as_of") && !seen[path] {
				seen[path], queue = true, append(queue, path)
			}
		}
	}
}

// atomFeed is what tests read of a feed.
type atomFeed struct {
	XMLName xml.Name  `xml:"http://www.w3.org/2005/Atom feed"`
	ID      string    `xml:"id"`
	Updated time.Time `xml:"updated"`
	Entries []struct {
		ID      string    `xml:"id"`
		Title   string    `xml:"title"`
		Updated time.Time `xml:"updated"`
	} `xml:"entry"`
}
