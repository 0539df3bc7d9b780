package integration_test

import (
	"encoding/json"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// apiExamples returns the commands of docs/reference/api.md for any node, and those that need an alliance.
func apiExamples(t *testing.T) (general, allied string) {
	for section := range strings.SplitSeq(string(read(t, "../docs/reference/api.md")), "\n## ") {
		for _, example := range regexp.MustCompile("(?s)```sh\n(.*?)```").FindAllStringSubmatch(section, -1) {
			if strings.HasPrefix(section, "Members and evidence") {
				allied += example[1]
			} else {
				general += example[1]
			}
		}
	}
	return general, allied
}

func TestExamplesOfTheAPIRun(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	_, err := exec.LookPath("sqlite3")
	testenv.Require(t, "sqlite3", err == nil, "the program sqlite3")
	buf, err := exec.Command("go", "-C", "..", "tool", "-modfile=internal/tools/go.mod", "-n", "buf").Output()
	noError(t, err)
	m := lone(t)
	m.pledge("first", "open_data")
	m.pledge("second", "dig_once")
	until(t, "the index has both", func() bool { _, code, _ := m.get(m, "/en/records/"+city+"/com/2"); return code == http.StatusOK })
	copyAll(t, m.file("node/trust.json"), m.a.file("trust.json"))
	path := strings.Join([]string{filepath.Dir(cityproof), filepath.Dir(strings.TrimSpace(string(buf))), os.Getenv("PATH")}, ":")
	m.a.env = []string{"NODE=" + m.url, "GRPC=" + m.grpc, "PATH=" + path}
	examples, _ := apiExamples(t)
	out := m.must(0, "sh", "-ec", examples)
	contains(t, string(read(t, m.a.file("entry-1.json"))), `"envelope"`)
	contains(t, out, `"grpc_addr"`, `"swagger"`, "TRUE", "LedgerService/GetReceipt", `"declaration": {`, city+"/com/2|")

	var metadata struct {
		Databases map[string]struct {
			Tables  map[string]struct{ Facets []string }
			Queries map[string]struct{ SQL string }
		}
	}
	noError(t, json.Unmarshal(read(t, "../api/datasette.json"), &metadata))
	register := metadata.Databases["register"]
	if len(register.Tables) == 0 || len(register.Queries) == 0 {
		t.Fatal("datasette.json describes no register")
	}
	for name, table := range register.Tables {
		m.must(0, "sqlite3", "register.sqlite", "SELECT "+strings.Join(append(table.Facets, "1"), ", ")+" FROM "+name)
	}
	for _, query := range register.Queries {
		m.must(0, "sqlite3", "register.sqlite", ".parameter set :word first", query.SQL)
	}
}
