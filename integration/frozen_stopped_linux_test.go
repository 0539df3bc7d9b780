package integration_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/url"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// stoppedID is a lone city whose stop list has an entry of every kind. Since 0.9.0, its cards have the rows and values instead.
const stoppedID = "nl-hekwerk"

// A mapping of the command keeps the column Remarks private, and each row with "igen".
const (
	programsTable = "Name,Description,Status,Remarks,Titkos\n" +
		"Permit sorter,Sorts requests for permits.,In use,Password under the mat,nem\n" +
		"Phone tapper,Listens to suspects.,In use,Ask the detective,igen\n" +
		"Leak finder,Finds leaks in water mains.,Pilot,Bought without tender,nem\n" +
		"Queue caller,Calls the next visitor.,In use,Due for the scrapheap,nem\n"
	programsMapping = "rows: systems\nours: yes\nhave: yes\npublic: {column: Titkos, yes: [nem], no: [igen]}\n" +
		"columns:\n  Name: name\n  Description: summary\n  Status: status\n  Remarks: unused\n  Titkos: unused\n"
)

// A mapping of the command keeps the column Key private, and each place with "igen".
const (
	polesTable = "Number,Spot,latitude,longitude,Key,Rejtett\n" +
		"P1,Market,52.21,4.81,Code 4711,nem\nP2,Shelter for women,52.22,4.82,Code 4712,igen\n" +
		"P3,Station,52.23,4.83,Code 4713,nem\nP4,Harbour,52.24,4.84,Code 4714,nem\n"
	polesMapping = "rows: places\ncoordinates: EPSG:4326\nours: yes\nhave: yes\ndevices: yes\n" +
		"public: {column: Rejtett, yes: [nem], no: [igen]}\ncolumns:\n" +
		"  Number: site.id\n  Spot: site.label\n  latitude: site.latitude\n  longitude: site.longitude\n  Key: unused\n  Rejtett: unused\n"
)

// At the desk the officer leaves out the last column, which a guess would publish, and later holds heldMeter back.
const (
	metersTable = "Name,Description,Status,Supplier\n" +
		"Smell meter,Measures smells after complaints by " + erasedName + " near the docks.,In use,Hush Holdings\n" +
		"Rent tracer,Follows the arrears of Quirijn Achterberg.,In use,Hush Holdings\n" + // This record is erased as a whole.
		"Bicycle counter,Counts bicycles.,In use,Hush Holdings\n" +
		"Rain gauge,Measures rain.,In use,Hush Holdings\n"
	heldMeter = "Squatter watch,Reports empty houses.,In use,Hush Holdings\n"
)

// privateInHekwerk has a word of each private column, and of each row that is private, held or erased.
var privateInHekwerk = []string{
	"Password", "tender", "Phone tapper", "Car follower", "Code 471", "Shelter", "Hush Holdings", "Squatter",
	"Zeldenrust", "Rent tracer", "Achterberg",
}

// playStopped publishes two tables by the command and one at the desk, and leaves the files as they
// were last brought. stop-list.json is what the release has listed, after one entry was deleted.
func playStopped(t *testing.T, a *alliance) *member {
	m, c := startLone(t, a, stoppedID, "language: en\ncountry: NL\naccountable: Hekwerk\ncontact: open@hekwerk.example\n")

	c.write("meters.csv", metersTable+heldMeter)
	desk, stop := c.openDesk()
	bring(t, desk, "meters.csv", metersTable).press("Continue", func(form url.Values) {
		form.Set("case", "other")
		form["column"][3] = ""
		sayYes(form)
	}).press("No time", nil).press("Sign and publish", nil)
	bring(t, desk, "meters.csv", metersTable+heldMeter).press("Publish none of them", nil)
	stop()

	c.write("programs.csv", programsTable)
	c.write("programs.mapping.yaml", programsMapping)
	c.must(0, "cityproof import table programs.csv --update --yes")
	c.write("poles.csv", polesTable)
	c.write("poles.mapping.yaml", polesMapping)
	c.must(0, "cityproof import table poles.csv --as poles --update --yes")

	const order = " --ground personal_data --authority Council --reason Private. --yes"
	c.vars["name"] = erasedName
	c.must(0, "cityproof erase dep/1 --keep-without $name --all-revisions"+order)
	c.must(0, "cityproof erase dep/2"+order)

	c.write("thanks.yaml", notice("We thank Fenna Oosterhout for her help."))
	c.must(0, "cityproof publish thanks.yaml --yes")
	c.vars["name"] = "Fenna Oosterhout"
	c.must(0, "cityproof erase not/3 --keep-without $name --all-revisions"+order)
	c.must(0, "cityproof erase --forget not/3 --yes")

	listed := c.must(0, "cityproof erase --forget --json")
	contains(t, listed, `"words"`, `"record"`)
	c.write("stop-list.json", listed)

	return m
}

// stopListHolds wants the release's entries from the tray alone, or from the folder's copy alone.
func stopListHolds(n *thawed, lostCopy string) {
	const office = " --workspace ./cityproof.yaml --trust ./node/trust.json --key ./officer.key"
	t := n.t
	noError(t, os.Remove(n.file(lostCopy)))
	n.opensWhole()
	n.awaitReady()

	var want, got struct {
		Entries []struct{ ID, Kind, Of, Day string }
	}
	noError(t, json.Unmarshal(read(t, n.file("stop-list.json")), &want))
	printed := n.cityproof(0, "erase --forget --json"+office)
	noError(t, json.Unmarshal([]byte(printed[strings.Index(printed, "\n{")+1:]), &got)) // The list for people comes first.
	if len(want.Entries) == 0 {
		t.Fatal("stop-list.json has no entries")
	}
	for _, entry := range want.Entries {
		if !slices.Contains(got.Entries, entry) {
			t.Errorf("the stop list has lost %v", entry)
		}
	}

	noError(t, os.WriteFile(n.file("erased.yaml"), []byte(notice("We have heard "+erasedName+".")), 0o600))
	contains(t, n.cityproof(1, "publish ./erased.yaml --yes"+office), "--allow-erased")

	// The officer has deleted the entry of this name. Only since 0.9.0 does the list remember that she has.
	noError(t, os.WriteFile(n.file("forgotten.yaml"), []byte(notice("We have heard Fenna Oosterhout.")), 0o600))
	if !n.hasCards() {
		contains(t, n.cityproof(2, "publish ./forgotten.yaml --yes"+office), "erased from not/3,")
		n.waiveErasures()
	}
	n.cityproof(0, "publish ./forgotten.yaml --yes"+office)
}

// waiveErasures takes the upgrade step for the erasures of which the release has left no entry on the stop list.
func (n *thawed) waiveErasures() {
	const office = " --workspace ./cityproof.yaml --trust ./node/trust.json --key ./officer.key"
	next := regexp.MustCompile(`To waive them: cityproof (erase --forget \S+)`)
	for {
		step := next.FindStringSubmatch(n.cityproof(0, "erase --forget"+office))
		if step == nil {
			return
		}
		contains(n.t, n.cityproof(0, step[1]+" --yes"+office), "are waived")
	}
}

// scriptAdoptsNoDifference brings a table that differs from its records, and a list under another nickname.
func scriptAdoptsNoDifference(n *thawed) {
	t := n.t
	n.opensWhole()
	n.awaitReady()
	n.waiveErasures()

	size := n.head("/log/checkpoint").Size
	n.update(2, ".", "changed.csv", strings.Replace(programsTable, "Sorts", "Shreds", 1), "--mapping", "programs.mapping.yaml")
	n.update(2, ".", "poles.csv", polesTable, "--as", "posts")
	if got := n.head("/log/checkpoint").Size; got != size {
		t.Errorf("tables without a card made the log grow from %d to %d", size, got)
	}
}

// decisionsHold adopts the three tables, and then brings them with a change in each. Then a colleague
// who has none of the officer's files brings them. Only the changes may reach the log.
func decisionsHold(n *thawed) {
	t := n.t
	n.opensWhole()
	n.awaitReady()
	n.waiveErasures()

	nextSystem := func() string { return awaitPage(t, n.url+"/api/v1/next-subject/dep", `(?s).*\d.*`) }
	firstFree := nextSystem()
	bringAll := func(workspace string, edit *strings.Replacer) {
		for _, args := range [][]string{{"programs.csv"}, {"poles.csv", "--as", "poles"}, {"meters.csv"}} {
			n.updateWithCode(workspace, args[0], edit.Replace(string(read(t, n.file(args[0])))), args[1:]...)
		}
	}

	n.adoptsOnce("programs.csv", "")
	n.adoptsOnce("poles.csv", "--as poles")
	n.adoptsOnce("meters.csv", "")

	bringAll(".", strings.NewReplacer(
		"Sorts requests", "Ranks requests", "Station", "Bus station", "Counts bicycles.", "Counts mopeds.",
		"Leak finder,", "Car follower,Follows cars.,In use,None,igen\nLeak finder,",
	))

	n.newWorkspace("colleague")
	bringAll("colleague", strings.NewReplacer("next visitor", "next guest", "Harbour", "Old harbour", "Measures rain.", "Measures hail."))

	if got := nextSystem(); got != firstFree {
		t.Errorf("the next system is %s, want %s: a row was doubled, or a private one was published", got, firstFree)
	}

	_, _, bodies := fetch(t, http.MethodGet, fmt.Sprintf("%s/log/bodies/bundle/000.p/%d", n.url, n.head("/log/checkpoint").Size))
	// The places' details are in an attached file.
	places := awaitPage(t, n.url+"/en/records/"+stoppedID+"/dep/8/places.csv", `(?s).*Old harbour.*`)
	if rows := strings.Count(places, "\n") - 1; rows != 3 {
		t.Errorf("the list has %d places, want 3:\n%s", rows, places)
	}

	logged := string(bodies) + places
	contains(t, logged, "Ranks requests", "Bus station", "Counts mopeds.", "next guest", "Measures hail.")
	for _, private := range privateInHekwerk {
		if strings.Contains(logged, private) {
			t.Errorf("the log has %q", private)
		}
	}
}
