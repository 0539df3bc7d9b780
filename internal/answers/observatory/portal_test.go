package observatory

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/register/table"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// namesAt returns the column "name" of a register, which must be whole.
func namesAt(t *testing.T, address string) (names []string) {
	t.Helper()
	data := downloaded(t, openStore(t), address)
	got, err := table.Read([]byte(data), table.Options{})
	if err != nil || got.More != nil || got.Column("name") < 0 {
		t.Fatalf("%s: %v, after reading %.400s", address, err, data)
	}
	for _, row := range got.Rows {
		names = append(names, row.Cell(got.Column("name")))
	}
	return names
}

func TestArcGISGivesEachRowOnceWhateverItsFilterDrops(t *testing.T) {
	testenv.Variant(t)
	for seed := range uint64(60) {
		random := rand.New(rand.NewPCG(seed, 0))
		row := []string{services["ArcGIS"].row, `{"type": "Feature", "id": %d, "geometry": null, "properties": {"name": "Pole %[1]d"}}`}[seed%2]
		size, share, candidates := 2+random.IntN(8), random.Float64(), make([]string, 40)
		var want []string
		for i := range candidates {
			if i == 20 || random.Float64() < share {
				candidates[i], want = fmt.Sprintf(row, i), append(want, fmt.Sprint("Pole ", i))
			}
		}
		server := serve(t, routes{"/query": func(w http.ResponseWriter, r *http.Request) {
			from, _ := strconv.Atoi(r.FormValue("resultOffset"))
			page := slices.DeleteFunc(slices.Clone(candidates[from:min(from+size, 40)]), func(s string) bool { return s == "" })
			fmt.Fprintf(w, `{"features": %s, "exceededTransferLimit": %v}`, list(page), from+size < 40)
		}})
		query := []string{"geometry=4,52,5,53", fmt.Sprint("resultRecordCount=", size), "resultRecordCount=5000"}[seed%3]
		if got := namesAt(t, server+"/query?"+query); !slices.Equal(got, want) {
			t.Errorf("seed %d: got %q, want %q", seed, got, want)
		}
	}
}

func poles(n int) string {
	rows := make([]string, n)
	for i := range rows {
		rows[i] = fmt.Sprintf(plainRow, i)
	}
	return list(rows)
}

// queried answers a $query for 1,205 rows as Socrata does.
func queried(w http.ResponseWriter, r *http.Request) {
	if len(r.URL.Query()) > 1 {
		http.Error(w, "With $query, no other option may be given.", http.StatusBadRequest)
		return
	}
	limit := 1000
	if _, n, ok := strings.Cut(r.FormValue("$query"), "LIMIT "); ok {
		limit, _ = strconv.Atoi(n)
	}
	fmt.Fprint(w, poles(min(limit, 1205)))
}

func TestAPastedQueryAndAPlainFileAreReadWhole(t *testing.T) {
	server := serve(t, routes{"/resource/abcd-1234.json": queried, "/resource/file.json": sends(poles(1205))})
	for _, path := range []string{`abcd-1234.json?$query=SELECT * WHERE name > "é"`, "abcd-1234.json?$query=SELECT * LIMIT 2000", "file.json"} {
		if got := len(namesAt(t, server+"/resource/"+path)); got != 1205 {
			t.Errorf("%s gives %d rows, want 1205", path, got)
		}
	}
}

func TestAPortalThatCannotBeReadNamesTheCause(t *testing.T) {
	const records = "/api/explore/v2.1/catalog/datasets/poles/records"
	server := serve(t, routes{
		"/robots.txt":              sends("User-agent: *\nDisallow: /api/3/"),
		"/resource/abcd-1234.json": queried,
		records:                    sends(`{"total_count": 10001, "results": ` + poles(10) + `}`),
		"/interpreter":             sends(`{"elements": [], "remark": "runtime error: Query timed out"}`),
		"/stuck/query":             sends(`{"features": [{"attributes": {"OBJECTID": 1}}], "exceededTransferLimit": true}`),
		"/bare/query":              sends(`{"features": [{"attributes": {"name": "Pole"}}], "exceededTransferLimit": true}`),
	})
	for _, c := range []struct {
		path, says string
		is         error
	}{
		{"/api/3/action/datastore_search", "/robots.txt", ErrRobots},
		{"/resource/abcd-1234.json?$query=SELECT * LIMIT 1100", "row 1100", ErrQueryLimit},
		{records, "page 1", ErrRecordsLimit},
		{"/interpreter", "timed out", ErrOverpass},
		{"/stuck/query?resultRecordCount=5", "repeats rows", nil},
		{"/bare/query?geometry=4,52,5,53", "outFields", nil},
	} {
		_, err := openStore(t).download(t.Context(), Source{From: server + c.path}, krant, time.Now())
		if err == nil || !strings.Contains(err.Error(), c.says) || c.is != nil && !errors.Is(err, c.is) {
			t.Errorf("%s: got %v, want %v with %q", c.path, err, c.is, c.says)
		}
	}
}

func TestOverpassCSVIsKnownByItsAddress(t *testing.T) {
	for query, want := range map[string]bool{"[out:csv(name)];": true, "%5Bout%3Acsv(name)%5D": true, "[out:json];": false} {
		if got := (Source{From: "https://overpass.example/api/interpreter?data=" + query}).IsOverpassCSV(); got != want {
			t.Errorf("IsOverpassCSV() of %s = %v", query, got)
		}
	}
}
