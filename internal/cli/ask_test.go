package cli_test

import (
	"bytes"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	"google.golang.org/protobuf/encoding/protojson"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// askWorld is an alliance in which Kanaalstad has lengthened a retention, and nobody else has published.
func askWorld(t *testing.T) (*world, *alliancetest.Log) {
	w := newWorld(t)
	w.Anchor()
	log := alliancetest.NewLog(t, w.Cities["nl-kanaalstad"])
	w.logs[log.City.Origin] = log
	state := func(subject string, op declaration.Operation, members string) {
		body := &declarationv1.Body{}
		members = strings.NewReplacer("<", `{"texts":[{"lang":"en","value":"`, ">", `"}]}`).Replace(members)
		must(t, protojson.Unmarshal([]byte(`{"language":"en",`+members+"}"), body))
		log.State(subject, op, body, "officer-1")
	}
	const video = `"data_use":{"name":<Plaza video>,"identifiability":"IDENTIFIABILITY_IDENTIFIABLE",
		"retention":[{"what":<video>,"mode":"RETENTION_MODE_FIXED","duration":%q}]}`
	state("use/1", declaration.Publish, fmt.Sprintf(video, "P7D"))
	state("dep/1", declaration.Publish, `"deployment":{"name":<Plaza cameras\u001b[2J>,"data_uses":["use/1"]}`)
	state("svc/1", declaration.Publish, `"service":{"name":<Parking permit>,"channels":[{"kind":"CHANNEL_KIND_WEB"}]}`)
	state("use/1", declaration.Amend, fmt.Sprintf(video, "P28D")+`,"reason":<The police asked.\u001b[2J>`)
	w.do("use", w.url+"/nl-kanaalstad", "--yes").exit(t, 0)
	return w, log
}

func TestAsk(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	w, _ := askWorld(t)
	w.away["nl-kanaalstad"] = true // Its mirrors will do.
	w.do("search", "camera", "--where", "kept=MONTH", "--count", "city").exit(t, 0, "nl-kanaalstad/dep/1  yes", `cameras\x1b[2J`, "1  nl-kanaalstad", "1 record,")
	w.do("search", "--as-of", "2999-01-01").exit(t, 0, "the answer for today")
	w.do("search", "--json", "--as-of", "2020-01-01").exit(t, 0, `"total": 0`)
	w.do("search", "--where", "assessed=maybe").exit(t, 0, "No record fits", `"maybe" is not a possible value of assessed`, "YES, NO, NOT_SAID")
	w.do("search", "camera", "--where", "kept=month").exit(t, 0, "1 record,")
	w.do("search", "--city", "nl-nowhere").exit(t, 2, "jp-minato")
	w.do("changes", "--effect", "weakens", "--field", "retention", "--since", "2026-01-01").exit(t, 0, "WEAKENS", "28 days instead of 7", `asked.\x1b[2J`)
	w.do("changes", "--field", "retension").exit(t, 2, "retention")
	w.do("diff", "nl-kanaalstad/dep/1").exit(t, 0, "7 days → 28 days")
	w.do("diff", "nl-kanaalstad/use/1", "--revision", "2", "--json").exit(t, 0, `"old": "P7D"`, `"nl-kanaalstad/dep/1"`)
	w.do("query", "SELECT name FROM deployment").exit(t, 0, `cameras\x1b[2J`)
	w.do("query", "DELETE FROM body").exit(t, 2, "only SELECT")
	w.do("export", "--out", w.in("all.sqlite")).exit(t, 0)
	if b := read(t, w.in("all.sqlite")); !bytes.HasPrefix(b, []byte("SQLite format 3")) || !bytes.Contains(b, []byte("Parking permit")) {
		t.Error("the export is no database with the records")
	}
	var ld struct {
		Graph []struct {
			Type string `json:"@type"`
		} `json:"@graph"`
	}
	must(t, json.Unmarshal([]byte(w.do("export", "--format", "jsonld").out), &ld))
	if got, want := fmt.Sprint(ld.Graph), "[{cpsv:PublicService} {dcat:Dataset} {dcat:Catalog}]"; got != want {
		t.Errorf("the JSON-LD has %s, want %s", got, want)
	}
}

func TestVoidEntrySpoilsNoAnswer(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	w, log := askWorld(t)
	log.Append([]byte("junk"))
	w.do("search", "camera").exit(t, 0, "nl-kanaalstad/dep/1", "nl-kanaalstad has 1 void entry")
}

func TestI10AskTrustsNoServer(t *testing.T) {
	t.Parallel()
	w, log := askWorld(t)
	w.lie = func(_, path string) *client.Final {
		if path != client.FinalPath(log.City.Origin) {
			return nil
		}
		f := w.final(log, w.Now)
		size, root := log.Head()
		f.Checkpoint = w.Signed(log.City, size, root, log.City)
		return f
	}
	w.do("search").exit(t, 3, "No record fits", "no node shows a final head of nl-kanaalstad")
	if got := w.do("scores", "--json"); got.code != 3 || !strings.Contains(got.err, "nobody is ranked") || strings.Contains(got.out, rulebook.SilentLog) {
		t.Errorf("scores blames a city for what it could not read: %+v", got)
	}
	w.Now, w.days = w.Now.AddDate(0, 0, 1), 1 // A report ends yesterday.
	year, file := w.Now.Format("2006"), filepath.Join(t.TempDir(), "report.html")
	w.do("alliance", "report", year, "--json").exit(t, 3, "nobody is ranked")
	w.do("alliance", "report", year, "-o", file).exit(t, 3, "Wrote no report", "no node shows a final head of nl-kanaalstad")
	w.do("alliance", "report", year, "-o", file, "--partial").exit(t, 3, "Wrote "+file)
	w.lie = nil
	body := log.FileOf(1)
	log.Files[sha256.Sum256(body)] = bytes.Replace(body, []byte("cameras"), []byte("flowers"), 1)
	w.do("search", "flowers").exit(t, 3, "No record fits", "no node has 1 body of nl-kanaalstad")
	log.Entries[3] = log.Entries[0]
	w.do("changes").exit(t, 1, "false data")
}

func TestT38QueryWritesCSV(t *testing.T) {
	t.Parallel()
	w, _ := askWorld(t)
	r := w.do("query", "--csv", "--limit=1", `SELECT '=1+1' AS "@a", -2 AS b, NULL AS c, x'0aff' AS d, 'x,y' AS e FROM city`)
	r.exit(t, 0, "raise --limit")
	if want := "'@a,b,c,d,e\n'=1+1,-2,,0aff,\"x,y\"\n"; r.out != want {
		t.Errorf("query --csv prints %q, want %q", r.out, want)
	}
	w.columns = 80
	w.do("query", "--csv", "SELECT name FROM deployment").exit(t, 1, "control characters")
}
