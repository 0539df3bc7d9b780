package integration_test

import (
	"bytes"
	"crypto/sha256"
	"database/sql"
	"encoding/csv"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"mime"
	"net/http"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	_ "modernc.org/sqlite"

	"github.com/cityproof/cityproof/internal/audit/receipt"
)

// answers holds the lists that need running nodes, by the names of their files. A heading is a
// line of testdata/story/questions.txt.
type answers map[string]factList

// askEverything has a release's programs play the story, and asks them all questions.
func askEverything(t *testing.T, r release) answers {
	a := onThisMachine(t, storySettings)
	a.programs = r.programs
	// The story takes one day. Later books give no score so soon, so a score's keys would not show.
	a.hasFirstBook = true
	s := playStory(t, a)
	s.nameThings()
	lone, observer := playObserver(t, a)
	observer.write("systems.csv", systemsTable)
	observer.vars["frozen"] = s.officer.vars["frozen"]
	server, operator, town := playRequest(t, r)
	town.vars["stopped"] = s.town.url
	clerks := map[string]*clerk{"city": s.officer, "secretariat": s.overseer, "lone": observer, "pilot": operator, "town": town}
	stops := map[string][]func(){"alliance": {a.all[0].stop, a.all[1].stop, a.all[2].stop}, "lone": {lone.stop}, "pilot": {server.stop}}

	all := answers{"exit-codes": {}, "routes": {}, "json-keys": {}, "csv-columns": {}, "sql-columns": {}}
	var who string
	for line := range strings.Lines(string(read(t, "testdata/story/questions.txt"))) {
		line = strings.TrimSpace(line)
		verb, rest, _ := strings.Cut(line, " ")
		heading := who + ": " + line
		switch verb {
		case "", "#":
		case "as":
			who = rest
		case "stop":
			for _, stop := range stops[rest] {
				stop()
			}
		case "cityproof", "cityproof-node", "cityproof-verify":
			all.askCommand(clerks[who], heading, line)
		default:
			all.askRoute(clerks[who], heading, verb, rest)
		}
	}
	return all
}

// nameThings sets the variables that the questions use, and writes the files that they read.
func (s *story) nameThings() {
	c := s.officer
	text := read(s.t, c.file("longer.receipt"))
	r, err := receipt.Parse(text)
	noError(s.t, err)
	hash := func(b []byte) string { return fmt.Sprintf("%x", sha256.Sum256(b)) }
	c.vars["entry"] = strconv.FormatUint(r.Proof.Index, 10)
	c.vars["body"] = hash(r.Body)
	c.vars["attachment"] = hash([]byte(storyReport))
	c.vars["origin"] = hash([]byte(s.city.origin()))
	c.vars["evidence"] = regexp.MustCompile(`proof ([0-9a-f]{16})`).FindStringSubmatch(s.town.standing())[1]
	c.vars["sql"] = "SELECT * FROM record"
	c.vars["frozen"] = mustAbs(c.t, frozenDir)
	c.vars["asof"] = frozenAllianceDay(c.t)
	for name, value := range c.vars {
		if name != "node" {
			s.overseer.vars[name] = value
		}
	}
	r.Body = bytes.Replace(r.Body, []byte("police"), []byte("mayor"), 1)
	forged, err := r.Format()
	noError(s.t, err)
	noError(s.t, os.WriteFile(c.file("forged.receipt"), forged, 0o600))
	c.write("wrong.yaml", "deployment: wrong\nname: Wrong\nunitz: 2\n")
	c.write("early.yaml", earlyNotice)
	// Without a cell that is left out, the list of reasons is empty and shows no keys.
	c.write("rows.json", strings.ReplaceAll(registerRows(1, "Ja"), `"title"`, `"toegevoegd":"2026-01-05","title"`))
	c.write("systems.csv", systemsTable)
	c.write("gates.csv", "Name,Description,Titkos\nGate,Uses face recognition.,nem\n")
	c.write("list.csv", "location,latitude,longitude\nSquare,52.1,4.9\nNowhere,,\n")
}

func frozenAllianceDay(t *testing.T) string {
	var want frozenAlliance
	noError(t, json.Unmarshal(read(t, frozenDir+"/alliance-1/expected.json"), &want))
	return want.AsOf
}

func (all answers) askCommand(c *clerk, heading, line string) {
	out, errOut, code := c.run(line)
	if code != 0 {
		c.t.Logf("%s: exit code %d\n%.300s", heading, code, errOut)
	}
	all["exit-codes"].add(heading, strconv.Itoa(code))
	switch {
	case len(out) > 0 && (strings.Contains(line, "--json") || strings.Contains(line, "--format json")):
		all["json-keys"].add(heading, jsonKeys(c.t, out)...)
	case strings.Contains(line, "--format csv"), strings.Contains(line, "--csv"):
		all["csv-columns"].add(heading, csvColumns(c.t, out)...)
	case strings.HasSuffix(line, ".sqlite"):
		all.addViews(c.t, c.file(line[strings.LastIndex(line, " ")+1:]))
	}
}

// askRoute asks for a path. Each word after the path is a parameter that the page must read.
func (all answers) askRoute(c *clerk, heading, method, rest string) {
	words := strings.Fields(rest)
	heading = strings.TrimSuffix(heading, strings.TrimPrefix(rest, words[0]))
	address := c.vars["node"] + c.expand(words[0])
	status, media, body := fetch(c.t, method, address)
	all["routes"].add(heading, strings.TrimSpace(fmt.Sprintf("%d %s", status, media)))
	switch {
	case strings.HasSuffix(address, "/openapi.json"): // The protos have their own check.
	case strings.HasSuffix(media, "json"):
		all["json-keys"].add(heading, jsonKeys(c.t, body)...)
	case media == "text/csv":
		all["csv-columns"].add(heading, csvColumns(c.t, body)...)
	}
	for _, parameter := range words[1:] {
		// A page ignores parameters that it does not know, and refuses a control character in others.
		if status, _, _ := fetch(c.t, method, address+"?"+parameter+"=%01"); status == http.StatusBadRequest {
			all["routes"].add(heading, "?"+parameter)
		}
	}
}

// fetch follows no redirection, and asks again while the node says that it is busy.
func fetch(t *testing.T, method, address string) (status int, media string, body []byte) {
	t.Helper()
	until(t, address+" is answered", func() bool {
		req, err := http.NewRequestWithContext(t.Context(), method, address, nil)
		noError(t, err)
		resp, err := http.DefaultTransport.RoundTrip(req)
		noError(t, err)
		defer resp.Body.Close()
		body, err = io.ReadAll(resp.Body)
		noError(t, err)
		status = resp.StatusCode
		media, _, _ = mime.ParseMediaType(resp.Header.Get("Content-Type")) // An empty body has none.
		return resp.Header.Get("Retry-After") == ""
	})
	return status, media, body
}

// eachLeaf visits each value below v that has no members, with its path as jq writes it.
func eachLeaf(path string, v any, visit func(path string, value any)) {
	object, _ := v.(map[string]any)
	array, isArray := v.([]any)
	if isArray {
		path += "[]"
	}
	for _, key := range slices.Sorted(maps.Keys(object)) {
		eachLeaf(path+"."+key, object[key], visit)
	}
	for _, element := range array {
		eachLeaf(path, element, visit)
	}
	if len(object)+len(array) == 0 {
		visit(path, v)
	}
}

// keyThatIsData matches a hash or a day in the place of a key.
var keyThatIsData = regexp.MustCompile(`\.([0-9a-f]{16,}|\d{4}-\d\d-\d\d)\b`)

// jsonKeys lists the keys of one or more JSON values, such as ".sites[].label string".
func jsonKeys(t *testing.T, text []byte) (keys []string) {
	t.Helper()
	for values := json.NewDecoder(bytes.NewReader(text)); values.More(); {
		var v any
		if err := values.Decode(&v); err != nil {
			t.Fatalf("%v in %.300s", err, text)
		}
		eachLeaf("", v, func(path string, value any) {
			path = "." + strings.TrimPrefix(keyThatIsData.ReplaceAllString(path, ".*"), ".")
			switch value.(type) {
			case string:
				path += " string"
			case float64:
				path += " number"
			case bool:
				path += " boolean"
			}
			keys = append(keys, path)
		})
	}
	slices.Sort(keys)
	return slices.Compact(keys)
}

// csvColumns lists the columns with their positions, so that new ones can only come last.
func csvColumns(t *testing.T, text []byte) (columns []string) {
	t.Helper()
	header, _ := csv.NewReader(bytes.NewReader(bytes.TrimPrefix(text, []byte("\ufeff")))).Read()
	for i, name := range header {
		columns = append(columns, fmt.Sprintf("%d %s", i+1, name))
	}
	return columns
}

func (all answers) addViews(t *testing.T, file string) {
	db, err := sql.Open("sqlite", "file:"+file+"?mode=ro")
	noError(t, err)
	defer db.Close()
	rows, err := db.QueryContext(t.Context(), `SELECT v.name, c.name
		FROM sqlite_schema v, pragma_table_info(v.name) c WHERE v.type = 'view' ORDER BY v.name, c.cid`)
	noError(t, err)
	defer rows.Close()
	for rows.Next() {
		var view, column string
		noError(t, rows.Scan(&view, &column))
		all["sql-columns"].add(view, column)
	}
	noError(t, rows.Err())
}
