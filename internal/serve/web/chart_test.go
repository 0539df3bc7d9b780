package web

import (
	"bytes"
	"encoding/csv"
	"encoding/json"
	"encoding/xml"
	"fmt"
	"image/png"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"
	"google.golang.org/protobuf/encoding/prototext"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/listing"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

const (
	chartedBodies = listing.ShownBars + 5
	oddBody       = `=<script>"x"</script>`
)

// chartedWorld is the square, and an observer's copies about more bodies than a chart shows. It
// read three of oddBody in January, and one of each other body in April.
func chartedWorld(t *testing.T) *world {
	w := newWorld(t)
	w.say("kr-busan/mem/1", declaration.Publish, `member {id: "kr-busan" kind: MEMBER_KIND_OBSERVER names `+english("De Krant")+`}`)
	for i := range chartedBodies + 2 {
		name, month := fmt.Sprint("Body ", i), 4
		if i < 3 {
			name, month = oddBody, 1
		}
		body := &declarationv1.Body{}
		if err := prototext.Unmarshal(fmt.Appendf(nil, `nonce: "%16d" language: "en" source {register: "nl-algoritmeregister" reader: 1}
			deployment {name %s status: STATUS_IN_USE parties {name: %q role: PARTY_ROLE_ACCOUNTABLE}}`, i, english("=1+1"), name), body); err != nil {
			t.Fatal(err)
		}
		w.Logs["kr-busan"].State(fmt.Sprint("dep/", i+1), declaration.Publish, body, "officer-1", func(s *declaration.Statement) {
			s.Provenance, s.EffectiveOn = declaration.ImportedByOthers, declaration.Date{Year: 2026, Month: month, Day: 9}
		})
	}
	w.square()
	return w
}

// chartFile is the JSON of a list or of its chart.
type chartFile struct {
	Total, Counted int
	Rows           []struct {
		Name, URL, Month string
		Count            int
	}
}

func (w *world) chartFile(address string) (f chartFile) {
	w.t.Helper()
	path, query, _ := strings.Cut(strings.TrimPrefix(address, base), "?")
	if err := json.Unmarshal(w.get(path+".json?"+query, ok).Body.Bytes(), &f); err != nil {
		w.t.Fatalf("reading %s as JSON: %v", address, err)
	}
	return f
}

func TestEveryChartAddsUpAndEachBarLeadsToItsRows(t *testing.T) {
	testenv.Variant(t)
	w := chartedWorld(t)
	w.get("/en/organisations", ok).lacks("by=region") // None has a region.
	for _, list := range []string{"/en/records?", "/en/records?kind=deployment&q=body", "/en/changes?", "/en/who-uses-what?", "/en/overdue?due=all", "/en/new?since=2026-02-01&what=new"} {
		whole := w.chartFile(list).Total
		page := w.get(list, ok).click("Chart")
		for _, by := range []string{listing.ByOrganisation, listing.ByRegion, listing.ByStatus, listing.ByMonth} {
			if !strings.Contains(page.Body.String(), "by="+by) {
				continue
			}
			counted, sum := w.chartFile(list+"&by="+by), 0
			for _, bar := range counted.Rows {
				sum += bar.Count
			}
			if sum != whole || counted.Counted != whole {
				t.Errorf("%s by %s: the bars add up to %d and say %d, want %d", list, by, sum, counted.Counted, whole)
			}
			for _, bar := range first(counted.Rows, 4) {
				_, address, leads := strings.Cut(bar.URL, base)
				if !leads && bar.Count > 0 && bar.Name != words.English().Text("chart.lacking."+by) {
					t.Errorf("%s by %s: %s leads nowhere", list, by, bar.Name)
				}
				if leads && w.chartFile(address).Total != bar.Count {
					t.Errorf("%s by %s: %s has %d rows, want %d", list, by, address, w.chartFile(address).Total, bar.Count)
				}
			}
		}
	}
}

func TestChartTravelsWithItsSource(t *testing.T) {
	testenv.Variant(t)
	w := chartedWorld(t)
	const copies, source = "?city=kr-busan&kind=deployment", "the Dutch Algorithm Register, as copied by De Krant"
	page := w.get("/en/records"+copies, ok).click("Next page").click("Chart").says("Systems (City: De Krant), by organisation", oddBody+"3", "Counted in all: 37.", source)
	dated := "As of " + words.English().Day(w.Now)
	svg := page.click("SVG")
	embed := w.get("/en/records.embed"+copies+"&by=organisation", ok)
	for _, r := range []reply{page, svg, embed} {
		r.says("Systems (City: De Krant), by organisation", "The other 5 together", source, dated, "City: De Krant", "Last read: 9 April 2026.").lacks("<script", "⟦", " style=")
		if framed := strings.Contains(r.Header().Get("Content-Security-Policy"), "frame-ancestors *"); framed != (r.path == embed.path) {
			t.Errorf("%s may be framed: %t", r.path, framed)
		}
	}
	embed.lacks("<form", "<button")
	page.says(`<iframe src="https://site.example/town/en/records.embed?by=organisation&amp;city=kr-busan`)
	if err := xml.Unmarshal(svg.Body.Bytes(), new(struct{})); err != nil {
		t.Errorf("reading the SVG: %v", err)
	}
	if _, err := png.Decode(page.click("PNG").Body); err != nil {
		t.Errorf("reading the PNG: %v", err)
	}
	if rows, err := csv.NewReader(page.click("CSV").Body).ReadAll(); err != nil || len(rows) != 1+chartedBodies || rows[1][1] != "'"+oddBody {
		t.Errorf("the CSV is %q (%v), want every body", rows, err)
	}
	page.click("Excel").unzipped().says(source, dated, "Systems (City: De Krant), by organisation")
	w.get("/en/records?city="+town+"&by=status", ok).lacks("Algorithm Register")
	w.get("/en/records.svg?by=status&stauts=paused", ok).says("stauts")

	var months []string
	for _, bar := range w.chartFile("/en/records" + copies + "&by=month").Rows {
		months = append(months, fmt.Sprint(bar.Month, " ", bar.Count))
	}
	if want := []string{"2026-01 3", "2026-02 0", "2026-03 0", "2026-04 34"}; !slices.Equal(months, want) {
		t.Errorf("the months are %q, want %q", months, want)
	}
	w.get("/en/records.svg"+copies+"&by=month", ok).says("in the observer’s word")

	// A PNG has no letters for four languages, and is English there.
	inEnglish := w.get("/en/records.png?by=status", ok).Body.Bytes()
	for tag, same := range map[string]bool{"ja": true, "zh": true, "ko": true, "ar": true, "fr": false} {
		if bytes.Equal(w.get("/"+tag+"/records.png?by=status", ok).Body.Bytes(), inEnglish) != same {
			t.Errorf("the PNG in %s is the English one: %t", tag, !same)
		}
	}
	w.get("/ja/records?by=status", ok).says("PNG（英語）")

	for path, advice := range map[string]string{
		"/records?by=colour": "organisation, region, status, month", "/records.png?by=month&by=status": "not a possible value", "/about?by=month": "no list that can be counted",
	} {
		w.get(path, http.StatusBadRequest).says(advice)
	}
	w.get("/about.embed", http.StatusNotFound)
	w.get("/records.atom?by=month", http.StatusNotFound)
}

func TestWorkbookHoldsTheWholeListOrSaysSo(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	const n = index.MaxLimit + 5
	w.Logs["kr-busan"].Declare(n, "officer-1")
	w.endDay()
	f, err := excelize.OpenReader(w.get("/en/records?city=kr-busan&page=2", ok).click("Excel").Body)
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	rows, err := f.GetRows("Data")
	head, _ := csv.NewReader(w.get("/en/records.csv", ok).Body).Read()
	if err != nil || len(rows) != n+1 || !slices.Equal(rows[0][1:], head[1:]) {
		t.Fatalf("the workbook has %d rows (%v), want %d under the head %q", len(rows), err, n, head)
	}
	if about, _ := f.GetRows("Source"); !strings.Contains(fmt.Sprint(about), "Source: ") || strings.Contains(fmt.Sprint(about), "only") {
		t.Errorf("the second sheet says %q", about)
	}

	whole := formats[".xlsx"]
	t.Cleanup(func() { formats[".xlsx"] = whole })
	formats[".xlsx"] = format{whole.contentType, 100, whole.write, whole.served}
	w.get("/en/records.xlsx?page=2", ok).unzipped().says("only the rows 101 to 200 of 205", "/en/records.xlsx?page=3")
}
