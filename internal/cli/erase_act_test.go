package cli_test

import (
	"bytes"
	"fmt"
	"io"
	"math/rand/v2"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/xuri/excelize/v2"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/testkit/towntest"
)

// through returns the town as it is reached through a proxy. between gets each request, and the function that passes it on.
func (c *town) through(between func(w http.ResponseWriter, r *http.Request, node http.Handler)) *town {
	node, err := url.Parse(c.url)
	must(c.t, err)
	proxy := httputil.NewSingleHostReverseProxy(node)
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { between(w, r, proxy) }))
	c.t.Cleanup(server.Close)

	behind := *c
	behind.url = server.URL
	return &behind
}

// before returns the town with a proxy that calls f before the first batch of records reaches the node.
func (c *town) before(f func()) *town {
	var once sync.Once
	return c.through(func(w http.ResponseWriter, r *http.Request, node http.Handler) {
		if r.Method == http.MethodPost && strings.Contains(r.URL.Path, "declarations") {
			once.Do(f)
		}
		node.ServeHTTP(w, r)
	})
}

// erasedLeaves counts the notices of erasure of each revision.
func (c *town) erasedLeaves() map[string]int {
	count := map[string]int{}
	must(c.t, c.cl.List(c.t.Context(), declaration.Notice, true, func(r *client.Record) error {
		if e := r.Body.GetNotice().GetErasure(); e != nil {
			count[string(e.GetLeaf())]++
		}
		return nil
	}))
	return count
}

// killedAt runs an erasure until one of its requests, which the node gets only if isAnswered. It then puts the
// officer's folder back to that moment, as if her computer had died. It reports whether the command got so far.
func (c *eraserDesk) killedAt(request int, isAnswered bool, args string) (wasKilled bool) {
	var mu sync.Mutex // guards seen and wasKilled
	seen, frozen := 0, c.t.TempDir()
	dying := *c
	dying.town = c.through(func(w http.ResponseWriter, r *http.Request, node http.Handler) {
		mu.Lock()
		defer mu.Unlock()
		seen++
		if seen < request {
			node.ServeHTTP(w, r)
			return
		}
		if seen == request {
			wasKilled = os.CopyFS(frozen, os.DirFS(c.dir)) == nil
		}
		if seen == request && isAnswered {
			node.ServeHTTP(httptest.NewRecorder(), r)
		}
		// Any other refusal would be tried again, or at the gRPC port.
		http.Error(w, `{"code": 13, "message": "her computer is off"}`, http.StatusInternalServerError)
	})
	r := dying.erase(nil, args)

	mu.Lock()
	defer mu.Unlock()
	if !wasKilled {
		r.exit(c.t, 0)
		return false
	}
	if r.code == 0 {
		c.t.Errorf("it exits with 0 without an answer to request %d:\n%s", request, r.out)
	}
	c.dir = frozen
	return true
}

func TestErasureIsFinishedByTheSameCommandAfterAKillAtAnyRequest(t *testing.T) {
	t.Parallel()
	job := func(c *eraserDesk) {
		mapping := write(c.t, c.dir, "m.yaml", []byte(handlerAs("text")))
		run(c.t, "import", "table", write(c.t, c.dir, "list.csv", []byte(handledRows)), "--out", filepath.Join(c.dir, "drafts"), "--mapping", mapping,
			"--workspace", filepath.Join(c.dir, "cityproof.yaml")).exit(c.t, 0)
		c.ask("publish", filepath.Join(c.dir, "drafts"), "--key", c.key, "--yes").exit(c.t, 0)
	}
	named := func(c *eraserDesk) {
		c.declare(meter("a", "A", "For "+resident+"."), amending("dep/1", "Shorter.", "summary: At "+resident+"."))
	}
	orders := map[string]struct {
		publish      func(*eraserDesk)
		args, traces string
	}{
		"words":      {named, "dep/1 --keep-without Berta-Quillfeather", "Quillfeather"},
		"a revision": {named, "dep/1 --revision 1 --emergency --ground court_order", "For B.rta"},
		"a column":   {job, "--column HANDLER", handlers},
	}

	for name, order := range orders {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			random, step := rand.New(rand.NewPCG(uint64(len(name)), 0)), testenv.Pick(8, 1)
			for moment, isOver := 2, false; !isOver; moment += 1 + random.IntN(step) {
				t.Run(fmt.Sprint("request ", moment/2, " answered ", moment%2 == 1), func(t *testing.T) {
					c := newEraser(t, "en")
					c.town = startTown(t)
					isOver = true
					order.publish(c)
					if !c.killedAt(moment/2, moment%2 == 1, order.args+" --yes") {
						return
					}

					c.erase(nil, order.args+" --yes").exit(t, 0, "has left the node")
					if public := c.publicWith(order.traces); public != nil {
						t.Errorf("the text is still in %q", public)
					}
					for _, notices := range c.erasedLeaves() {
						if notices > 1 {
							t.Errorf("a revision has %d notices", notices)
						}
					}
					receipts, _ := filepath.Glob(filepath.Join(c.dir, "erase*.receipt"))
					pending, _ := filepath.Glob(filepath.Join(c.dir, "*.pending"))
					if len(receipts) < len(c.erasedLeaves()) || pending != nil {
						t.Errorf("her folder has the receipts %q and the pending files %q", receipts, pending)
					}
					isOver = t.Failed()
				})
			}
		})
	}
}

// answeringSaved returns the town behind a proxy that replaces the tray's answer "saved".
func (c *town) answeringSaved(answer string) *town {
	return c.through(func(w http.ResponseWriter, r *http.Request, node http.Handler) {
		if !strings.HasSuffix(r.URL.Path, "/tray") {
			node.ServeHTTP(w, r)
			return
		}
		got := httptest.NewRecorder()
		r.Header.Del("Accept-Encoding")
		node.ServeHTTP(got, r)
		w.WriteHeader(got.Code)
		_, _ = io.Copy(w, bytes.NewReader(bytes.ReplaceAll(got.Body.Bytes(), []byte(`"saved":"saved"`), []byte(`"saved":`+answer))))
	})
}

func TestErasureEndsOnlyWhenTheNodeSaysThatItIsSaved(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	c := newEraser(t, "en")
	c.town = startTown(t)
	c.declare(meter("a", "A", "For Jan Visser."))
	direct := c.town

	for answer, says := range map[string]string{`"erasing"`: "not final yet", `"saving"`: "backup or its pages may still have", `""`: "upgrade the node"} {
		c.town = direct.answeringSaved(answer)
		c.erase(nil, "dep/1 --yes --keep-without Visser --wait 1ms").exit(t, 3, says, "same command again")
	}

	c.town = direct
	c.erase(nil, "dep/1 --yes --keep-without Visser").exit(t, 0, "An earlier run has begun")
	c.erase(nil, "dep/1 --yes --keep-without Visser").exit(t, 1, "none of its texts")
}

func TestEachBatchIsCheckedOrFound(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	start := func(t *testing.T) (sender, eraser *eraserDesk) {
		sender, eraser = newEraser(t, "en"), newEraser(t, "en")
		sender.town = startTown(t)
		eraser.town = sender.town
		eraser.declare(meter("a", "A", "For Jan Visser."))
		return sender, eraser
	}
	const erase = "dep/1 --yes --keep-without Jan-Visser"

	for summary, code := range map[string]int{"For Jan Visser.": 1, "For the town.": 0} {
		t.Run("an erasure overtakes: "+summary, func(t *testing.T) {
			sender, eraser := start(t)
			var erased ran
			late := sender.before(func() { erased = eraser.erase(nil, erase) })
			sent := late.ask("publish", write(t, sender.dir, "b.yaml", []byte(meter("b", "B", summary))), "--key", sender.key, "--yes")

			erased.exit(t, 0)
			if sent.code != code {
				t.Errorf("the sender exits with %d, want %d:\n%s%s", sent.code, code, sent.out, sent.err)
			}
			pending, _ := filepath.Glob(filepath.Join(sender.dir, "*.pending"))
			if public := eraser.publicWith("Visser"); public != nil || pending != nil {
				t.Errorf("the name is in %q, and in her files %q", public, pending)
			}
		})
	}

	t.Run("a record comes after the search", func(t *testing.T) {
		sender, eraser := start(t)
		var sent ran
		var once sync.Once
		eraser.town = eraser.through(func(w http.ResponseWriter, r *http.Request, node http.Handler) {
			if strings.HasSuffix(r.URL.Path, "/tray") {
				once.Do(func() {
					sent = sender.ask("publish", write(t, sender.dir, "b.yaml", []byte(meter("b", "B", "For Jan Visser."))), "--key", sender.key, "--yes")
				})
			}
			node.ServeHTTP(w, r)
		})
		eraser.erase(nil, erase).exit(t, 2, "dep/2, revision 1: For Jan Visser.")
		sent.exit(t, 0)
	})
}

func TestSecondSignatureIsCheckedAgainAtTheDoor(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	c := newEraser(t, "en")
	c.town = startTown(t, towntest.TwoSignatures(t))
	colleague := write(t, t.TempDir(), "colleague.key", towntest.KeyFile(towntest.Colleague()))
	approve := func(at *town) ran {
		id := strings.Fields(c.ask("approve", "--key", colleague, "--workspace", filepath.Join(c.dir, "cityproof.yaml")).out)[1]
		return at.ask("approve", id, "--key", colleague, "--yes", "--workspace", filepath.Join(c.dir, "cityproof.yaml"))
	}
	c.declare(meter("a", "A", "For Jan Visser."), meter("b", "B", "It measures."))
	c.erase(nil, "dep/1 --yes --keep-without Jan-Visser").exit(t, 3, "until a colleague has signed")
	approve(c.town).exit(t, 0)
	c.erase(nil, "dep/1 --yes --keep-without Jan-Visser").exit(t, 0)

	c.ask("publish", write(t, c.dir, "c.yaml", []byte(amending("dep/2", "Named.", "summary: For Odile."))), "--key", c.key, "--yes").exit(t, 3)
	late := c.before(func() {
		c.ask("erase", "dep/1", "--keep-without", "Odile", "--yes", "--key", c.key, "--workspace", filepath.Join(c.dir, "cityproof.yaml"))
	})
	approve(late).exit(t, 1, "Odile")
}

func TestErasureTakesOffWhatCannotHoldTheMark(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	c := newEraser(t, "en")
	c.town = startTown(t)
	book := excelize.NewFile()
	must(t, book.SetCellValue("Sheet1", "A1", resident))
	must(t, book.SaveAs(filepath.Join(c.dir, "calls.xlsx")))
	write(t, c.dir, "windows.csv", []byte("by\nB\xe9rta Quillfeather\n"))
	write(t, c.dir, "plain.json", []byte(`{"by": "B\u00e9rta Quillfeather", "at": 4}`))
	write(t, c.dir, "photo.png", []byte("\x89PNG\x00"))
	linked := camerasWith("public_page: https://town.example/b%C3%A9rta-quillfeather\nattachments: [calls.xlsx, windows.csv, plain.json, photo.png]")
	c.declare(strings.ReplaceAll(linked, "privacy@city.example", "berta.quillfeather@town.example"))

	const erase = "dep/1 --yes --keep-without Bérta-Quillfeather"
	c.erase(nil, erase).exit(t, 1, "its only contact")
	write(t, c.dir, "cityproof.yaml", []byte("language: en\ncountry: NL\ncontact: office@town.example\n"))
	c.erase(nil, erase).exit(t, 0, "WITHOUT these files", "calls.xlsx", "windows.csv", "b%C3%A9rta", "berta.quillfeather@", "dep/1: photo.png", "contact: office@")

	if public := c.publicWith("(?i)quillfeather|PK" + `\x03`); public != nil {
		t.Errorf("the name or the workbook is in %q", public)
	}
	if kept := c.publicWith(`\{"by": "\[…\]", "at": 4\}`); !slices.Equal(kept, []string{"dep/1@2"}) {
		t.Errorf("the JSON is kept in %q", kept)
	}
	again := write(t, c.dir, "b.yaml", []byte(meter("b", "B", "It measures.")+"attachments: [calls.xlsx]\n"))
	wantStopped(t, c.ask("publish", again, "--key", c.key, "--yes"), resident)
}

func TestNoDossierProvesTheAbsenceOfAWordThatAFileHas(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	c := newEraser(t, "en")
	c.town = startTown(t)
	write(t, c.dir, "calls.csv", []byte("by\nZ\xe9phyrine\n"))
	c.declare(meter("a", "A", "It measures.") + "attachments: [calls.csv]\n")

	out := filepath.Join(c.dir, "d.html")
	c.ask("dossier", towntest.City, "--absent-word", "Zéphyrine", "-o", out).exit(t, 1, `the file "calls.csv" of dep/1`)
	if _, err := os.Stat(out); err == nil {
		t.Error("a dossier was written")
	}
	c.ask("dossier", towntest.City, "--absent-word", "Kestrel", "-o", out)
	if _, err := os.Stat(out); err != nil {
		t.Errorf("another word gets no dossier: %v", err)
	}
}
