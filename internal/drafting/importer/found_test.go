package importer_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// findable lists cells for each field. After "=" stands the code that says all of the cell; any
// other cell must be found as it is written. "#" becomes the row's number, and "~" a long text.
var findable = [][]string{
	{"type", "Speed trap", "Street watch", "Noise post", "Camera system=CAMERA_SYSTEM", "Gadget #"},
	{"status", "In use=STATUS_IN_USE", "Planned=STATUS_PLANNED", "Down, since the storm", "Down, for painting", "Wobbly #"},
	{"name", "North net", "South net"}, {"name too", "Old net #"},
	{"accountable", "Eastport", "Harbour Trust"}, {"office", "Roads office", "Parks office"},
	{"purpose", "Counting bikes", "Purpose #", "Why # ~"}, {"summary", "Watches quay #"},
	{"text", "By the bakery", "Pole #"}, {"vendor", "Oak", "Elm # Ltd", "Made by our own people, mostly"},
	{"start", "2021-03-04", "2019-05-06", "Before the flood"}, {"end", "2091-01-02", "2092-03-04"},
	{"retention", "28 days=P28D", "6 years=P6Y", "As judge # says"},
	{"recipients", "Police", "Court #", "If a parent appeals, the panel"},
	{"legal_basis", "Roads Act #", "Consent=Consent"},
	{"personal_data", "Shoe size #", "Hat # ~", "Not collected: faces"},
	{"safeguards", "Padlock #", "No guards"}, {"tech", "Periscope #"},
	{"oversight", "Warden # looks"}, {"public_page", "https://eastport.example/#", "ask desk #"},
	{"contact", "roads@eastport.example", "parks@eastport.example"}, {"units", "7001"},
	{"site.address", "Road # west", "Lane # ~"}, {"site.id", "70#07", "Id # ~"},
	{"site.direction", "123", "231", "124;214"}, {"site.view", "Towards gate #", "View # ~"},
	{"site.installed_on", "2018-07-08"},
}

var termsOfKinds = map[string]string{
	"Speed trap": "camera_system", "Street watch": "camera_system", "Camera system": "camera_system", "Noise post": "sensor_network", "Gadget #": "",
	"In use": "in_use", "Planned": "planned", "Down, since the storm": "suspended", "Down, for painting": "suspended",
}

func TestACellThatCountsAsPublishedCanBeFound(t *testing.T) {
	testenv.Variant(t)
	long := strings.Repeat("and so on ", 25) + "until the end"
	for seed := range uint64(testenv.Pick(200, 5000)) {
		rng := rand.New(rand.NewPCG(seed, 5))
		columns := [][]string{{"site.label", "Place #", "Place #", "Place #", "Spot # ~"}}
		rows := []mapping.Rows{mapping.Places, mapping.Places, mapping.Places, mapping.Systems}[seed%4]
		if rows == mapping.Systems {
			columns = append(columns, []string{"name", "System #"})
		}
		for _, i := range rng.Perm(len(findable))[:1+rng.IntN(6)] {
			if rows == mapping.Places || findable[i][0] != "name" {
				columns = append(columns, findable[i])
			}
		}
		var heads []string
		cells, codes := make([][]string, 1+rng.IntN(5)), map[string]string{}
		for _, c := range columns {
			heads = append(heads, c[0])
			values := append(slices.Clone(c[1:]), "")
			rng.Shuffle(len(values), func(i, j int) { values[i], values[j] = values[j], values[i] })
			values = values[:1+rng.IntN(len(values))]
			for n := range cells {
				text, code, _ := strings.Cut(values[rng.IntN(len(values))], "=")
				text = strings.NewReplacer("#", fmt.Sprint(n), "~", long).Replace(text)
				cells[n], codes[text] = append(cells[n], text), code
			}
		}
		heads = append(heads, "number") // A row after an empty one may be read as a footnote.
		for n := range cells {
			cells[n] = append(cells[n], fmt.Sprint(n+1))
		}
		opt := mapped(rows, heads...)
		opt.Mapping.Own = []string{"Eastport"}
		for i, c := range opt.Mapping.Columns {
			if c.To == mapping.Type || c.To == mapping.Status {
				opt.Mapping.Columns[i].Values = map[string]string{}
				for _, row := range cells {
					opt.Mapping.Columns[i].Values[row[i]] = termsOfKinds[row[i]]
				}
			}
		}
		isAttended := rng.IntN(2) == 0
		if isAttended {
			opt.Mapping.AnswerRows(mapping.Ours, mapping.RowAnswer{All: true})
		}
		file := asCSV(heads, cells)
		drafts, rep, err := importer.Import(importer.Table, strings.NewReader(string(file)), opt)
		if err != nil {
			t.Fatalf("seed %d: %v\n%s", seed, err, file)
		}
		public := strings.Join(bodies(t, drafts), "\n")
		for _, f := range rep.Files {
			public += string(f.Content)
		}
		for col, head := range heads {
			var missing []string
			for _, row := range cells {
				if text := row[col]; !strings.Contains(public, text) && (codes[text] == "" || !strings.Contains(public, codes[text])) {
					missing = append(missing, text)
				}
			}
			admitted := 0
			for _, r := range rep.Cells.Reasons {
				if r.Column == head {
					admitted += r.Cells
				}
			}
			if len(missing) > admitted || head == "type" && isAttended && rows == mapping.Places && missing != nil {
				t.Errorf("seed %d: nobody finds %.30q under %s, and the account admits %d:\n%s", seed, missing, head, admitted, file)
			}
		}
		checkCells(t, rep)
	}
}
