package observatory

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/sighting"
)

func TestReadsOverpass(t *testing.T) {
	var nodes []string
	for i, tags := range []string{
		`"surveillance:type": "camera", "operator": "Stadt Muster", "camera:direction": "NE"`,
		`"surveillance:type": "ALPR", "operator": "Stadt Muster", "camera:direction": "360"`,
		`"surveillance:type": "guard", "operator": "Stadt Muster"`,
		`"surveillance:type": "gunshot_detector", "operator": "Stadt Muster"`,
		`"camera:direction": "90"`,
	} {
		nodes = append(nodes, fmt.Sprintf(`{"type": "node", "id": 4711%d, "lat": 47.%[1]d1, "lon": 8.5, "tags": {"man_made": "surveillance", %s}}`, i, tags))
	}
	file := []byte(`{"osm3s": {}, "elements": [` + strings.Join(nodes, ",") + `]}`)
	// The owner of the rows that name none must not get a stranger's camera.
	s := Source{Name: "osm", Format: "table", Country: "CH", Organisation: "Stadt Muster", Mapping: &mapping.Mapping{Rows: mapping.Places}}
	now := time.Date(2026, 5, 1, 0, 0, 0, 0, time.UTC)
	r, err := s.Read(file, now, now)
	if err != nil {
		t.Fatal(err)
	}
	var got []string
	for _, d := range r.rows {
		if !slices.Contains(d.Body.GetImportedFrom(), sighting.OpenStreetMap) || !strings.Contains(changes.Cells(d.Body)["licence"], "ODbL") {
			t.Errorf("%s does not credit OpenStreetMap", Title(d.Body))
		}
		for _, site := range d.Body.GetDeployment().GetSites() {
			got = append(got, fmt.Sprintf("%s/%s/%t %d", changes.Organisation(d.Body), site.GetId(), site.Direction != nil, site.GetDirection()))
		}
	}
	if diff := cmp.Diff([]string{"Stadt Muster/47110/true 45", "Stadt Muster/47111/false 0", "/47114/true 90"}, got); diff != "" {
		t.Errorf("the places (-want +got):\n%s", diff)
	}
	s.OwnList = true
	if _, err := s.Read(file, now, now); err == nil {
		t.Error("OpenStreetMap is taken for an organisation's own list")
	}
}
