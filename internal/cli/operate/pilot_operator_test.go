package operate

import (
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/node/pilot"
	"github.com/cityproof/cityproof/internal/office/profile"
	"github.com/cityproof/cityproof/internal/serve/look"
)

func operatorIn(t *testing.T, dir string) string {
	t.Helper()
	v, err := profile.ReadRoot(pilot.RootFile(dir))
	if err != nil {
		t.Fatal(err)
	}
	return v.OperatorName()
}

func TestTheOperatorSaysOnceWhoItIs(t *testing.T) {
	const name, licence, terms = `Ligue "d'Été" <b>& co\`, "https://licence.example/0", "https://league.example/a:#b'"
	dir := t.TempDir()
	whole := founding(dir, "--operator", name, "--contact", "info@league.example", "--terms", terms)
	typeIn(t, 0, nil, whole...)
	typeIn(t, 0, nil, whole...) // A unit may give the same flags at each start.
	if got := operatorIn(t, dir); got != name {
		t.Errorf("the operator is called %q, want %q", got, name)
	}
	change := func(code int, flags ...string) string {
		return typeIn(t, code, nil, append([]string{"pilot", "--dir", dir, "--no-start"}, flags...)...)
	}
	if said := change(app.ExitFalse, "--operator", "Other", "--site", "https://other.example"); !strings.Contains(said, "change-the-operators-name") {
		t.Errorf("another name is refused with %q", said)
	}
	for _, isNew := range []bool{true, false} {
		if said := change(0, "--licence", licence, "--contact", noLink); strings.Contains(said, "must have agreed") != isNew {
			t.Errorf("a licence that is new (%v) brings %q", isNew, said)
		}
	}
	if got, want := savedIn(t, dir).OperatorLinks(), (look.Links{Terms: terms, Licence: licence}); got != want {
		t.Errorf("it has saved %+v, want %+v", got, want)
	}
}

func TestAPilotThatAsksForWitnessesIsSentToFollow(t *testing.T) {
	dir := t.TempDir()
	typeIn(t, 0, nil, founding(dir)...)
	said := typeIn(t, app.ExitUsage, nil, "witnesses", "--config", pilot.ConfigFile(dir))
	if !strings.Contains(said, "cityproof-node follow") || strings.Contains(said, "alliance") || operatorIn(t, dir) != "" {
		t.Errorf("it says %q", said)
	}
}
