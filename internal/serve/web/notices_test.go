package web

import (
	"context"
	"encoding/csv"
	"encoding/json"
	"io"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// listAddresses returns the address of every route that has a CSV file, with a chart and an empty list.
func listAddresses(w *world) (all []string) {
	stars := strings.NewReplacer("/records/*/*/*", "/records/"+town+"/dep/1", "/cities/*", "/cities/"+town, "/organisations/*", "/organisations/"+town, "/rules/*", "/rules/O-1")
	for _, r := range routes() {
		path := "/en" + stars.Replace(r.pattern)
		answer := httptest.NewRecorder()
		w.site.ServeHTTP(answer, httptest.NewRequestWithContext(w.t.Context(), http.MethodGet, base+path+".csv", nil))
		if answer.Code == ok {
			all = append(all, path+".FORMAT")
		}
	}
	if len(all) < 20 {
		w.t.Fatalf("only these routes have a list: %q", all)
	}
	return append(all, "/en/records.FORMAT?by=status", "/en/records.FORMAT?q=nothing+has+these+words")
}

func tableAt(w *world, address string) [][]string {
	body := w.get(strings.Replace(address, "FORMAT", "csv", 1), ok).Body.String()
	rows, err := csv.NewReader(strings.NewReader(strings.TrimPrefix(body, "\uFEFF"))).ReadAll() // It refuses rows of several lengths.
	if err != nil {
		w.t.Fatalf("%s: %v", address, err)
	}
	return rows
}

func keyAt(w *world, address, format, key string) string {
	var keys map[string]any
	if err := json.Unmarshal(w.get(strings.Replace(address, "FORMAT", format, 1), ok).Body.Bytes(), &keys); err != nil {
		w.t.Fatalf("%s: %v", address, err)
	}
	text, _ := keys[key].(string)
	return text
}

func TestFilesSayWhatPagesSayOfGapsAndAge(t *testing.T) {
	for name, c := range map[string]struct {
		spoil        func(*world)
		key, because string
	}{
		"a cut-off copy": {func(w *world) { w.Now = w.Now.AddDate(0, 0, 40) }, "stale", "last heard"},
		"an index that is being built": {func(w *world) {
			const other = "jp-minato"
			w.say(other+"/use/1", declaration.Publish, video("P7D"))
			w.Beat(time.Minute)
			var logs []index.Log
			for _, m := range w.Roster.Members() {
				l := index.Log{City: m.ID(), Roster: w.Roster, Source: w.Logs[m.ID()]}
				l.Checkpoint, _ = w.Logs[m.ID()].Checkpoint(w.t.Context())
				if m.ID() == other {
					l.Source = cutOff{l.Source}
				}
				logs = append(logs, l)
			}
			_ = w.index.Update(w.t.Context(), logs) // It fails for that log.
		}, "incomplete", "read all"},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			w.square()
			addresses := listAddresses(w)
			heads := map[string][]string{}
			for _, address := range addresses {
				heads[address] = tableAt(w, address)[0]
				if slices.Contains(heads[address], c.key) || keyAt(w, address, "json", c.key) != "" {
					t.Errorf("%s of a sound site is called %s", address, c.key)
				}
			}
			c.spoil(w)
			w.get("/en/records", ok).says(c.because)
			for _, address := range addresses {
				text, rows := keyAt(w, address, "json", c.key), tableAt(w, address)
				if !strings.Contains(text, c.because) {
					t.Errorf("%s has the key %s = %q, want %q in it", address, c.key, text, c.because)
				}
				last := c.key
				if len(rows) == 1 {
					last += ": " + text
				}
				if want := append(heads[address], last); !slices.Equal(rows[0], want) {
					t.Errorf("%s has the columns %q, want %q", address, rows[0], want)
				}
				if i := slices.IndexFunc(rows[1:], func(row []string) bool { return row[len(row)-1] != text }); i >= 0 {
					t.Errorf("%s has the row %q, want %q at its end", address, rows[1+i], text)
				}
			}
			if text := keyAt(w, "/en/map.FORMAT", "geojson", c.key); !strings.Contains(text, c.because) {
				t.Errorf("the map has the key %s = %q", c.key, text)
			}
			w.get("/en/records.atom", ok).says(c.because)
			w.get("/en/records.xlsx", ok).unzipped().says(c.because)
		})
	}
}

func TestFilesNameTheLogThatWasNotRead(t *testing.T) {
	w := newWorld(t)
	w.endDay("kr-busan")
	w.get("/en/records.json", ok).says(`"incomplete":"City of busan: This site could not read all of the log"`)
	w.get("/en/records.json?city="+town, ok).lacks("incomplete")
}

// cutOff is a log whose head is known, and whose entries can't be fetched.
type cutOff struct{ index.Source }

func (cutOff) Bundle(context.Context, uint64, int) ([][]byte, error) { return nil, io.ErrUnexpectedEOF }
