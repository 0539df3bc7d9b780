package importer_test

import (
	"bytes"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/testkit/tabletest"
)

func signedText(t *testing.T, data []byte, opt importer.Options) (string, *importer.Report) {
	t.Helper()
	drafts, rep, err := importer.Import(importer.Table, bytes.NewReader(data), opt)
	if err != nil {
		t.Fatal(err)
	}
	return strings.Join(bodies(t, drafts), "\n"), rep
}

// odsSheet writes a sheet from "cell|cell / cell|cell".
func odsSheet(name, lines string) string {
	const open, shut = "<table-cell><p>", "</p></table-cell>"
	cells := strings.NewReplacer("|", shut+open, " / ", shut+"</table-row><table-row>"+open).Replace(lines)
	return `<table name="` + name + `"><table-row>` + open + cells + shut + "</table-row></table>"
}

func TestAMappingMayNameFieldsAndCodesOrTheirAliases(t *testing.T) {
	const layer = `{"fields":[{"name":"F1","alias":"Locatie"},{"name":"F2","alias":"Zicht",
		"domain":{"codedValues":[{"code":1,"name":"Open"},{"code":2,"name":"Verdekt"}]}}],
		"features":[{"attributes":{"F1":"Markt","F2":1}},{"attributes":{"F1":"Haven","F2":2}}]}`
	for _, names := range [][3]string{{"F1", "F2", "2"}, {"f1", "f2", "2"}, {"Locatie", "Zicht", "Verdekt"}, {"F1", "Zicht", "2"}, {"Locatie", "F2", "Verdekt"}} {
		opt := dutchPlaces
		opt.Mapping = &mapping.Mapping{Type: "camera_system", Columns: []mapping.Column{{Head: names[0], To: mapping.Label},
			{Head: names[1], To: mapping.Filter, Values: map[string]string{names[2]: mapping.LeaveOut}}}}
		if got, _ := signedText(t, []byte(layer), opt); !strings.Contains(got, "Markt") || strings.Contains(got, "Haven") {
			t.Errorf("a mapping with %q gives %s, want Markt alone", names, got)
		}
	}
}

func TestTheDutchWorkbookReadsLikeItsCSV(t *testing.T) {
	const rest = "|Gemeente Kanaalstad / Korte omschrijving|Plant werk. / Doel en impact|Minder ritten. / Impacttoetsen|DPIA / Versie publicatiestandaard|"
	book := tabletest.OpenDocument("", odsSheet("1.0", "Naam|Veegplanner / Organisatienaam"+rest+"1.0 / Algoritme-ID|77000001")+
		odsSheet("0.4", "Naam|Boomteller / Organisatie"+rest+"0.4 / Algoritme-ID|77000002"))
	const csv = "name,organization,description_short,goal,impacttoetsen_grouping,standard_version,algorithm_id,impacttoetsen\n" +
		"Veegplanner,Gemeente Kanaalstad,Plant werk.,Minder ritten.,DPIA,1.0,77000001,\n" +
		"Boomteller,Gemeente Kanaalstad,Plant werk.,Minder ritten.,,0.4,77000002,DPIA\n"
	opt := dutchSystems
	opt.Quote = true
	want, _ := signedText(t, []byte(csv), opt)
	got, rep := signedText(t, book, opt)
	if diff := cmp.Diff(want, got); diff != "" || rep.Used != 2 {
		t.Errorf("%d rows are used, want 2 (-CSV +workbook):\n%s", rep.Used, diff)
	}
}

func TestALinkBehindACellIsReportedAndNotSigned(t *testing.T) {
	const address = "https://intranet.example/dpia.pdf"
	got, rep := signedText(t, tabletest.OpenDocument("", odsSheet("S", `Naam|DPIA / Veegplanner|<a href="`+address+`">ja</a>`)), dutchSystems)
	if strings.Contains(got, address) || !slices.ContainsFunc(rep.NotUnderstood, func(c importer.Cell) bool { return c.Value == address && c.Line == 2 }) {
		t.Errorf("the drafts are %s, and the report has %v", got, rep.NotUnderstood)
	}
}

func TestADateMayBeMilliseconds(t *testing.T) {
	for number, want := range map[string]string{"1681732800000": "2023-04-17", "946684800000": "2000-01-01", "202304031030": "", "8712345678906": ""} {
		got, _ := signedText(t, []byte(`[{"Naam":"Veegplanner","Startdatum":`+number+`}]`), dutchSystems)
		if strings.Contains(got, "starts_on") != (want != "") || !strings.Contains(got, want) {
			t.Errorf("the start %s gives %s, want %q", number, got, want)
		}
	}
}

func TestLabelsComeFromTheTableInADescription(t *testing.T) {
	for _, name := range []string{"kml_%d", "%d", "<!--%d-->"} {
		kml := "<kml>"
		for i, place := range []string{"Grote Markt", "Oude Haven"} {
			kml += fmt.Sprintf("<Placemark><name>"+name+"</name><description><![CDATA[<table><tr><th>Locatie<td>%s<tr><th>Sleutel<td>geheim</table>]]>"+
				"</description><Point><coordinates>5.55,52.0%d</coordinates></Point></Placemark>", i+1, place, i+1)
		}
		if got, _ := signedText(t, []byte(kml+"</kml>"), dutchPlaces); !strings.Contains(got, `"Oude Haven"`) || strings.Contains(got, "geheim") {
			t.Errorf("placemarks named %s give %s, want the labels alone", name, got)
		}
	}
}
