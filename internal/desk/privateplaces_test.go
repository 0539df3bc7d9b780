package desk_test

import (
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/testkit/towntest"
)

const refuge = "Location,Latitude,Longitude\nRefuge,52.3611,4.8811\n"

func (o *workplace) bringPlaces(content string) *tab {
	return o.visit("drafts/station-square-cameras/ask/what").attach("Or choose a file", "places.csv", content).press("Continue")
}

func TestAFileOfPlacesThatIsBroughtAgainReplacesItsOwn(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	o := startDesk(t, false)
	o.draftCameras()
	o.bringPlaces("Location,Latitude,Longitude,Address\nRefuge,52.3611,4.8811,1 Elm Close\n").press("Continue").shows("Elm Close")
	o.bringPlaces(refuge).press("Continue").shows("Refuge").lacks("Elm Close")
}

func TestTheFolderRemembersANoToAllPlacesUntilItIsTakenBack(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	o := startDesk(t, false)
	o.draftCameras()
	write(t, o.dir, "export.csv", []byte(refuge))
	typed := strings.NewReplacer("\nparties:", "\nsites: export.csv\nparties:", "station-square-cameras", "other").Replace(towntest.Cameras())
	publish := func() ran {
		return o.ask("publish", write(t, o.dir, "other.yaml", []byte(typed)), "--key", o.key, "--yes")
	}

	b := o.bringPlaces(refuge).choose("be public", "publish none").press("Continue").shows("may become public: 0 of 1")
	if r := publish(); r.code != 2 || !strings.Contains(r.out, `"Refuge" was left out`) {
		t.Fatalf("after her no, a script gives %+v", r)
	}
	b.choose("be public", "Yes").press("Continue").press("Continue").shows("Refuge, 52.36")
	publish().exit(t, 0)
}
