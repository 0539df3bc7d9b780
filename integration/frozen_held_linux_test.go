package integration_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"net/http"
	"net/url"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/cli"
)

// heldID is a lone city whose tables still have what it has erased, and rows that it has held back.
const heldID = "nl-stil"

const (
	erasedName = "Wilma Zeldenrust"
	toolsTable = "Name,Description,Status\n" +
		"Noise meter,Measures noise after complaints by " + erasedName + " in the old town.,In use\n" +
		"Debtor tracer,Follows the debts of Quirijn Achterberg.,In use\n" + // This record is erased as a whole.
		"Tree counter,Counts trees.,In use\n" +
		"Salt planner,Plans the gritting of roads.,In use\n"
	heldTool   = "Informant list,Ranks tips.,In use\n"
	mastsTable = "Spot,latitude,longitude,DIR\n" +
		"Garden of " + erasedName + ",52.11,4.91,hedge\nQuay,52.12,4.92,water\nLock,52.13,4.93,gate\n"
	heldMast     = "Safe house,52.14,4.94,door\n"
	mastsMapping = "rows: places\ncoordinates: EPSG:4326\nours: yes\nhave: yes\npublic: ask\ncolumns:\n" +
		"  Spot: site.label\n  latitude: site.latitude\n  longitude: site.longitude\n  DIR: {to: text, label: Looks towards}\n"
)

// playHeld publishes a table of systems and a list of places, and holds a new row of each back at the
// desk. Then it erases a name from a system and from a place, and another system as a whole.
func playHeld(t *testing.T, a *alliance) *member {
	m, c := startLone(t, a, heldID, "language: en\ncountry: NL\naccountable: Stil\ncontact: open@stil.example\n")
	c.write("tools.csv", toolsTable)
	c.write("asking.yaml", "public: ask\n")
	c.must(0, "cityproof import table tools.csv --mapping asking.yaml --update --confirm all --yes")
	c.write("masts.csv", mastsTable)
	c.write("masts.mapping.yaml", mastsMapping)
	c.must(0, "cityproof import table masts.csv --as masts --update --confirm all --yes")

	desk, stop := c.openDesk()
	for file, table := range map[string]string{"tools.csv": toolsTable + heldTool, "masts.csv": mastsTable + heldMast} {
		c.write(file, table)
		bring(t, desk, file, table).press("Continue", func(form url.Values) {
			form.Set("case", "other")
			form.Set("rows.devices", "yes")
			sayYes(form)
		}).press("Publish none of them", nil)
	}
	stop()

	const order = " --ground personal_data --authority Council --reason Private. --yes"
	c.vars["name"] = erasedName
	contains(t, c.must(2, "cityproof erase dep/1 --keep-without $name"+order), "dep/1", "dep/5")
	c.must(0, "cityproof erase dep/5 --keep-without $name"+order)
	c.must(0, "cityproof erase dep/2"+order)
	return m
}

// heldRowsStayPrivate adopts both tables, and brings them again with a change and a new row in each. Then a
// colleague who has none of the officer's files brings one. Only the changes may reach the log.
func heldRowsStayPrivate(n *thawed) {
	t := n.t
	mastsFlags := []string{"--as", "masts"}
	if _, err := os.Stat(n.file(".cityproof-stop-list-" + heldID)); err != nil {
		// The list has an erased revision, whose words no stop list has. So each change of it needs a yes.
		mastsFlags = append(mastsFlags, "--confirm", "dep/5")
	}

	n.opensWhole()
	n.awaitReady()
	n.waiveErasures()
	n.adoptsOnce("tools.csv", "")
	n.adoptsOnce("masts.csv", "--as masts")

	// Release 5727295a has saved the officer's yes at the desk as "public: yes". It covers no later row.
	tools := strings.Replace(toolsTable, "Counts trees.", "Counts oaks.", 1) + heldTool
	masts := strings.Replace(mastsTable, "water", "ferry", 1) + heldMast
	n.update(2, ".", "tools.csv", tools+"Garden kite,Films gardens.,In use\n")
	n.update(2, ".", "masts.csv", masts+"Back yard,52.15,4.95,shed\n", mastsFlags...)

	n.newWorkspace("colleague")
	for _, brought := range [][]string{
		{".", "tools.csv", tools},
		append([]string{".", "masts.csv", masts}, mastsFlags...),
		{"colleague", "tools.csv", strings.Replace(tools, "gritting of roads", "gritting of paths", 1)},
	} {
		if waiting := n.updateWithCode(brought[0], brought[1], brought[2], brought[3:]...).Unconfirmed; len(waiting) != 1 || waiting[0].Why != "held" {
			t.Errorf("of %s in %s, the rows %+v wait, want one that was kept out", brought[1], brought[0], waiting)
		}
	}

	_, _, bodies := fetch(t, http.MethodGet, fmt.Sprintf("%s/log/bodies/bundle/000.p/%d", n.url, n.head("/log/checkpoint").Size))
	// The places' details are in an attached file.
	logged := string(bodies) + awaitPage(t, n.url+"/en/records/"+heldID+"/dep/5/places.csv", `(?s).*ferry.*`)
	for _, public := range []string{"Counts oaks.", "Looks towards", "gritting of paths", "complaints by […]", "Garden of […]"} {
		if !strings.Contains(logged, public) {
			t.Errorf("the log lacks %q", public)
		}
	}
	for _, private := range []string{"Zeldenrust", "Debtor tracer", "Achterberg", "Informant", "Garden kite", "Safe house", "Back yard"} {
		if strings.Contains(logged, private) {
			t.Errorf("the log has %q", private)
		}
	}
}

// updated is the JSON of an update.
type updated struct {
	Unconfirmed []struct{ Why string }
	Review      struct{ Code string }
}

// update saves a table in a workspace, and publishes its changes as a script does.
func (n *thawed) update(wantCode int, workspace, name, table string, flags ...string) (printed updated) {
	n.t.Helper()
	n.t.Chdir(n.file(workspace))
	noError(n.t, os.WriteFile(name, []byte(table), 0o600))
	args := []string{"import", "table", name, "--update", "--reason", "Review.", "--yes", "--json", "--key", n.file("officer.key"), "--trust", n.file("node/trust.json")}
	var out, said bytes.Buffer
	a := n.app(&out)
	a.Err = &said
	if code := cli.Main(n.t.Context(), a, slices.Concat(args, flags)); code != wantCode {
		n.t.Fatalf("updating from %s in %s: exit code %d, want %d\n%s", name, workspace, code, wantCode, &said)
	}
	noError(n.t, json.Unmarshal(out.Bytes(), &printed))
	return printed
}

// updateWithCode is update for a working file. It gives the code of the review.
func (n *thawed) updateWithCode(workspace, name, table string, flags ...string) updated {
	n.t.Helper()
	code := n.update(2, workspace, name, table, flags...).Review.Code
	return n.update(0, workspace, name, table, append([]string{"--confirm", code}, flags...)...)
}
