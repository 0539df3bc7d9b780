package desk_test

import (
	"errors"
	"io"
	"net/http"
	"path/filepath"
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
	o.bringPlaces("Location,Latitude,Longitude,Address\nRefuge,52.3611,4.8811,1 Elm Close\nPolice,52.3711,4.8813,\n").press("Continue").shows("Elm Close")
	o.bringPlaces(refuge).press("Continue").shows("Refuge").lacks("Elm Close", "Police, 52")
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

func TestAQuestionAboutTheEncodingLetsNoGuessAddAColumn(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	o := startDesk(t, false)
	o.draftCameras()
	o.bringPlaces(refuge).press("Continue")

	b := o.bringPlaces("Location,Latitude,Longitude,Address\nRefuge,52.3611,4.8811,1 Elm Close\nCaf\xe9,52.3711,4.8813,2 Oak Road\n")
	for range 3 {
		if strings.HasSuffix(b.url.Path, "/columns") {
			b.press("Continue")
		}
	}
	if saved := o.saved("station-square-cameras.yaml"); !strings.Contains(saved, "Café") || strings.Contains(saved, "Oak Road") {
		t.Errorf("want the new place without its address:\n%s", saved)
	}
}

func TestADraftThatIsHandedOverStillWaitsForWithheldPlaces(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	o := startDesk(t, false)
	covert := strings.NewReplacer("station-square-cameras", "covert", "Station Square", "Covert",
		"\nparties:", "\nsites: [{label: Refuge}]\nwithheld: {field_path: deployment.sites, reason: security}\nparties:").Replace(towntest.Cameras())
	o.ask("publish", write(t, t.TempDir(), "covert.yaml", []byte(covert)), "--key", o.key, "--yes",
		"--workspace", filepath.Join(o.dir, "cityproof.yaml")).exit(t, 0)
	o.draftCameras()
	o.bringPlaces(refuge).press("Continue")

	resp, err := http.Get(o.home + "drafts/station-square-cameras/file")
	must(t, err)
	content, err := io.ReadAll(resp.Body)
	must(t, errors.Join(err, resp.Body.Close()))
	r := o.ask("publish", write(t, t.TempDir(), "handed.yaml", content), "--key", o.key, "--yes", "--workspace", filepath.Join(o.dir, "cityproof.yaml"))
	if r.code != 2 || !strings.Contains(r.out, "dep/1 withholds") {
		t.Errorf("a colleague's command gives %+v", r)
	}

	o.upload("brought.yaml", string(content))
	if o.saved("brought.account") == "" {
		t.Error("a colleague's desk does not keep that the places are a file's")
	}
}
