package cli_test

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

const resident = "Bérta Quillfeather"

func meter(nickname, name, summary string) string {
	return fmt.Sprintf("deployment: %s\nname: %s\nsummary: %s\ntype: sensor_network\nsector: city_management\nstatus: in_use\nstarts_on: 2020-01\n"+
		"space: public_space\nsenses_people: no\nimpact: low\npurpose: safety_security\npurpose_text: Planning\n"+
		"parties: [{name: Harbour office, role: accountable, country: NL, contact: open@city.example}]\n", nickname, name, summary)
}

// digestOf returns the digest in the id that earlier releases gave to a row with a name, and with no id of its own.
func digestOf(name string) string {
	sum := sha256.Sum256([]byte("\x00\x00" + strings.ReplaceAll(strings.ToLower(name), "é", "e")))
	return fmt.Sprintf("%x", sum[:8])
}

// publicWith returns the revisions whose bodies or attached files match a pattern.
func (c *town) publicWith(pattern string) (found []string) {
	c.t.Helper()
	ctx, sought := c.t.Context(), regexp.MustCompile(pattern)
	files, err := c.cl.Files()
	must(c.t, err)

	must(c.t, c.cl.List(ctx, "", true, func(newest *client.Record) error {
		history, err := c.cl.History(ctx, newest.Statement.Subject.String(), "")
		for _, r := range history {
			content := slices.Clone(r.Raw)
			for _, a := range declaration.Attachments(r.Body) {
				file, err := files.Attachment(ctx, [sha256.Size]byte(a.GetSha256()))
				must(c.t, err)
				content = append(content, file...)
			}
			if sought.Match(content) {
				found = append(found, fmt.Sprintf("%s@%d", r.Statement.Subject, r.Statement.Revision))
			}
		}
		return err
	}))
	return found
}

// drawHistory publishes systems and changes them, with the resident's name in drawn places. It returns a
// pattern for the name, also where it is cut, and for the ids that are made of it.
func (c *eraserDesk) drawHistory(random *rand.Rand, systems int) string {
	write(c.t, c.dir, "plain.csv", []byte("place,owner\nQuay,"+resident+"\n"))
	write(c.t, c.dir, "latin.csv", []byte("place,owner\nQuay,B\xe9rta Quillfeather\n"))
	write(c.t, c.dir, "escaped.json", []byte(`{"owner": "Ask\nB\u00e9rta Quillfeather"}`))
	write(c.t, c.dir, "clean.csv", []byte("place,owner\nQuay,the town\n"))
	traces := []string{"(?i)quillf"}

	for n := 1; n <= systems; n++ {
		subject, name := fmt.Sprint("dep/", n), fmt.Sprint("Meter ", n)
		named := name + " for " + resident
		change := func(set string) string { return amending(subject, "A correction.", set) }
		first := meter(fmt.Sprint("meter-", n), name, "It measures.")

		stories := [][]string{
			{first, change("summary: Asked for by BERTA  QUILLFEATHER."), change("summary: It measures noise.")},
			{first + "sites: [{label: At " + resident + "'s}]\n", change("sites[1].label: Mill Lane")},
			{first, amending(subject, resident+" has asked.", "units: 2")},
			{first + "attachments: [plain.csv]\n", change("attachments: [clean.csv]")},
			{first + "attachments: [latin.csv]\n"},
			{first + "attachments: [escaped.json]\n"},
			{first, "notice: correction\nabout: [" + subject + "]\ntext: We thank " + resident + ".\n"},
			{meter(fmt.Sprintf("meter-%d-for-berta-quillf", n), named, "It measures."), change("name: " + name)},
			{meter(fmt.Sprint("meter-", n), named, "It measures."), change("source_id: table:#" + digestOf(named)), change("name: " + name)},
		}
		c.declare(stories[random.IntN(len(stories))]...)
		traces = append(traces, digestOf(named))

		switch random.IntN(4) {
		case 0:
			c.declare(change("starts_on: 2020-02"))
		case 1:
			c.declare("withdraw: " + subject + "\nreason: " + []string{"It has ended.", resident + " has left."}[random.IntN(2)] + "\n")
		}
	}
	return strings.Join(traces, "|")
}

// A script that follows the command's list ends with the exit code 0, and only once nothing public has the name.
func TestErasureIsWholeInDrawnHistories(t *testing.T) {
	t.Parallel()
	const systems = 5
	for seed := range uint64(testenv.Pick(2, 30)) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			random := rand.New(rand.NewPCG(seed, 0))
			c := newEraser(t, "en")
			c.town = startTown(t)
			traces := c.drawHistory(random, systems)

			next := fmt.Sprint("dep/", 1+random.IntN(systems))
			for range systems {
				r := c.erase(nil, next+" --yes --json --keep-without Berta-Quillfeather")
				var result struct {
					Left []string `json:"records_left"`
				}
				must(t, json.Unmarshal([]byte(r.out), &result))
				public := c.publicWith(traces)

				if public == nil {
					r.exit(t, 0)
					return
				}
				if r.code != 2 || len(result.Left) == 0 || slices.Contains(result.Left, next) {
					t.Fatalf("erase %s exits %d and lists %q, and the name is in %q:\n%s", next, r.code, result.Left, public, r.err)
				}
				next = result.Left[random.IntN(len(result.Left))]
			}
			t.Fatalf("after an order for each system, the name is in %q", c.publicWith(traces))
		})
	}
}

func TestPersonDecidesAboutEachNamesake(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	c := newEraser(t, "en")
	c.town = startTown(t)
	write(t, c.dir, "report.pdf", []byte("%PDF-1.7\x00"))
	c.declare(meter("a", "A", "For Jan Visser."), meter("b", "B", "Run by Jan Visser."), amending("dep/2", "Staff.", "summary: Run by us."),
		meter("c", "C", "At the Jan Visser school.")+"attachments: [report.pdf]\n", meter("d", "D", "For Jan Visser."))

	c.erase(nil, "dep/4 --yes --keep-without Jan-Visser --allow-erased").exit(t, 0, "erase each:\n  dep/1")
	c.erase(strings.NewReader("y\nn\ny\n"), "dep/1 --keep-without Jan-Visser").exit(t, 0, "dep/2, revision 1: Run by Jan Visser.", "dep/3: report")
	if got := c.publicWith("Visser"); !slices.Equal(got, []string{"dep/3@1"}) {
		t.Errorf("the name is in %q, want it only where she has kept it", got)
	}
}

func TestEarlierRevisionsStayOnlyIfAsked(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	c := newEraser(t, "en")
	c.town = startTown(t)
	c.declare(meter("a", "A", "For Jan Visser."), amending("dep/1", "Counted.", "units: 2"))
	c.erase(nil, "dep/1 --yes --keep-without Visser --all-revisions=false").exit(t, 0, "erase each:\n  dep/1, revision 1")
	c.erase(nil, "dep/1 --yes --keep-without Visser").exit(t, 0)
	if got := c.publicWith("Visser"); got != nil {
		t.Errorf("the name is in %q", got)
	}
}

func TestOrderWithoutWordsReplacesAnIDOfTheErasedName(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	c := newEraser(t, "en")
	c.town = startTown(t)
	named := "Alarm for " + resident
	c.declare(meter("alarm", "Alarm", "It calls."), amending("dep/1", "Named.", "name: "+named+"\n  source_id: table:#"+digestOf(named)),
		amending("dep/1", "Counted.", "units: 2"), amending("dep/1", "Renamed.", "name: Alarm"), amending("dep/1", "Counted.", "units: 3"))

	c.erase(nil, "dep/1 --yes --revision 2").exit(t, 0, "stay public: 1, 3, 4, 5") // The third revision still has the name.
	c.erase(nil, "dep/1 --yes --revision 3").exit(t, 2, "source_id: table:#00000000", "dep/1, revision 4: its id")
	c.erase(nil, "dep/1 --yes --revision 4").exit(t, 0)
	if got := c.publicWith(digestOf(named)); got != nil {
		t.Errorf("the digest is in %q", got)
	}
	c.ask("show", "dep/1").exit(t, 0, "It calls.")
}

func TestOrderWithoutWordsReplacesADigestInTheNickname(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	c := newEraser(t, "en")
	c.town = startTown(t)
	const named, nickname = "김민수 경보", "system-1fa93c"
	c.declare(meter(nickname, "Alarm", "It calls."), amending("dep/1", "Named.", "name: "+named+"\n  source_id: table:#"+digestOf(named)),
		amending("dep/1", "Renamed.", "name: Alarm"))

	c.erase(nil, "dep/1 --yes --revision 2").exit(t, 0, "dep/1 dep-1 (amended)")
	if shown := c.ask("show", "dep/1", "--json"); strings.Contains(shown.out, nickname) {
		t.Errorf("the record still has the nickname:\n%s", shown.out)
	}
}

func TestOrderWithoutWordsReplacesADigestBesideABlankID(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	c := newEraser(t, "en")
	c.town = startTown(t)
	const nickname, id = "system-1fa93c", "table:#0000007c1d2e3f40"
	c.declare(meter(nickname, "Alarm", "It calls."), amending("dep/1", "Named.", "name: 김민수 경보\n  source_id: "+id),
		amending("dep/1", "Renamed.", "name: Alarm"))

	c.erase(nil, "dep/1 --yes --revision 2").exit(t, 0, "dep/1 dep-1 (amended)")
	shown := c.ask("show", "dep/1", "--json")
	shown.exit(t, 0, id) // An update still finds the row.
	if strings.Contains(shown.out, nickname) {
		t.Errorf("the record still has the nickname:\n%s", shown.out)
	}
}

func TestScriptsStopUntilALostErasureIsSettled(t *testing.T) {
	f := startFolders(t)
	publish := func(name, summary string) ran {
		return f.sign("publish", write(t, ".", name+".yaml", []byte(meter(name, name, summary))))
	}
	for i, name := range []string{"Visser", "Bakker"} {
		publish(fmt.Sprint("m", i), "For "+name+" and Smit.").exit(t, 0)
		f.erase(fmt.Sprint("dep/", i+1), "--keep-without", name).exit(t, 0)
	}
	publish("third", "It measures.").exit(t, 0)

	must(t, os.Remove(f.tray))
	f.away()
	publish("fourth", "For Visser.").exit(t, 2, "erased from dep/1, dep/2", "erase --forget dep/1")
	f.sign("withdraw", "dep/3", "--reason", "It has ended.").exit(t, 0)
	f.sign("erase", "dep/1", "--keep-without", "Visser").exit(t, 0, "The stop list has them now")
	f.erase("dep/1", "--keep-without", "Misspelt").exit(t, 1, "none of its texts")

	// The words of a later order don't stand for those of an earlier one.
	f.erase("dep/2", "--keep-without", "Smit", "--allow-erased").exit(t, 0)
	publish("fourth", "For Bakker.").exit(t, 2, "erased from dep/2,")
	f.sign("erase", "--forget", "dep/2").exit(t, 0, "are waived")

	f.away()
	wantStopped(t, publish("fourth", "For Visser."), "Visser")
	publish("fourth", "For Bakker.").exit(t, 0)
}

func TestShutTrayLetsOnlyWithdrawalsAndErasuresOut(t *testing.T) {
	f := startFolders(t)
	f.sign("publish", write(t, ".", "a.yaml", []byte(meter("a", "A", "For Visser.")+"---\n"+meter("b", "B", "It measures.")))).exit(t, 0)
	open := f.url
	node, err := url.Parse(open)
	must(t, err)
	proxy := httputil.NewSingleHostReverseProxy(node)
	shut := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if strings.HasSuffix(r.URL.Path, "/tray") {
			http.Error(w, "forbidden", http.StatusForbidden)
			return
		}
		proxy.ServeHTTP(w, r)
	}))
	t.Cleanup(shut.Close)

	f.url = shut.URL
	f.sign("publish", write(t, ".", "c.yaml", []byte(meter("c", "C", "It measures.")))).exit(t, 3, "tray can't be read")
	f.erase("dep/1", "--keep-without", "Visser").exit(t, 3, "The erasure is in the log", "tray can't be asked")
	f.sign("withdraw", "dep/2", "--reason", "It has ended.").exit(t, 0)

	f.url = open
	f.away()
	f.sign("publish", write(t, ".", "c.yaml", []byte(meter("c", "C", "For Visser.")))).exit(t, 2, "erased from dep/1")
}
