package office_test

import (
	"errors"
	"os"
	"testing"

	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/testkit/towntest"
)

func TestPrepareRefusesWhatIsOnlyForFilings(t *testing.T) {
	t.Parallel()
	c := newClerk(t)
	c.Home = office.Folder(c.dir)
	c.write("kept.filings-only", "")
	_, err := c.prepare(c.write("kept.yaml", towntest.Cameras()))
	wantFault(t, err, office.Refusal, "only for filings")

	must(t, os.Mkdir(c.path("below"), 0o750))
	for _, file := range []string{"copy.yaml", "below/copy.yaml"} {
		_, err := c.prepare(c.write(file, towntest.Cameras()))
		wantFault(t, err, office.Refusal, "only for filings in the draft kept")
	}

	c.write("kept.yaml", "deployment: [")
	if _, err := c.prepare(c.path("copy.yaml")); !errors.As(err, new(*office.PrivateError)) {
		t.Errorf("Prepare() = %v beside a private draft that can't be read, want a PrivateError", err)
	}
}

func TestSendRefusesAPlanThatPrepareHasNotFinished(t *testing.T) {
	t.Parallel()
	c := newClerk(t)
	plan, err := c.prepare(c.write("a.yaml", pledge("first")), c.write("b.yaml", keep(3)))
	if err == nil || plan.Count() == 0 {
		t.Fatalf("Prepare() = %d records and %v, want the first file and an error", plan.Count(), err)
	}
	if _, sent := c.send(plan); !errors.Is(sent, err) {
		t.Errorf("Send() = %v, want %v", sent, err)
	}
	c.wantSize(0)
}
