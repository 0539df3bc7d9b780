package desk_test

import (
	"errors"
	"fmt"
	"io"
	"net/http"
	"path/filepath"
	"regexp"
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

func TestThePlacesOfAFileAreReviewedBesideTheirMargins(t *testing.T) {
	testenv.Variant(t)
	o := startDesk(t, false)
	t.Chdir(o.dir)
	o.draftCameras()
	list := "Location,Latitude,Longitude,Xq\nRefuge,52.3611,4.8811,Undercover\n"
	for i := range 12 {
		list += fmt.Sprintf("Pole %c,52.37%d1,4.89,\n", 'A'+i, 10+i)
	}
	o.bringPlaces(list).makeDrafts()
	o.ask("publish", "station-square-cameras.yaml", "--key", o.key, "--yes").exit(t, 2, "nobody has read")

	b := o.visit("drafts/station-square-cameras/check").shows(say("ticks.warned", "count", "1"), "Xq: Undercover")
	b.isTicked("Pole A", "Pole B").isUnticked("Refuge").untick("Pole B").sign()
	if text, _ := o.publicText(); !strings.Contains(text, "Pole A") || regexp.MustCompile("Refuge|Undercover|Pole B").MatchString(text) {
		t.Errorf("want only the ticked places:\n%s", text)
	}
	if left, _ := filepath.Glob("*.margins"); left != nil {
		t.Errorf("the draft is signed, and the folder has %v", left)
	}
}

func TestAColumnThatAFileOfPlacesGainsIsReviewedInAnyEncoding(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	for _, cafe := range []string{"Café", "Caf\xe9"} {
		o := startDesk(t, false)
		o.draftCameras()
		o.bringPlaces(refuge).press("Continue")

		b := o.bringPlaces("Location,Latitude,Longitude,Address\nRefuge,52.3611,4.8811,1 Elm Close\n" + cafe + ",52.3711,4.8813,2 Oak Road\n")
		for range 3 {
			if strings.HasSuffix(b.url.Path, "/columns") {
				b.press("Continue")
			}
		}
		o.visit("drafts/station-square-cameras/check").shows("1 Elm Close", "2 Oak Road").isTicked("Refuge", "Café")
	}
}

func TestADraftThatIsHandedOverStillWaitsForWithheldPlaces(t *testing.T) {
	testenv.Variant(t)
	o := startDesk(t, false)
	t.Chdir(o.dir)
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
	publish := []string{"publish", write(t, t.TempDir(), "handed.yaml", content), "--key", o.key, "--yes", "--workspace", filepath.Join(o.dir, "cityproof.yaml")}
	unread := o.ask(publish...)
	unread.exit(t, 2, "nobody has read")
	r := o.ask(append(publish, unread.confirming()...)...)
	if r.code != 2 || !strings.Contains(r.out, "dep/1 withholds") {
		t.Errorf("a colleague's command gives %+v", r)
	}

	o.upload("brought.yaml", string(content))
	if o.saved("brought.account") == "" {
		t.Error("a colleague's desk does not keep that the places are a file's")
	}
}
