package integration_test

import (
	"fmt"
	"os/exec"
	"strconv"
	"testing"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// TestGuideOfFewCities has three lone cities witness each other. One then joins an alliance.
func TestGuideOfFewCities(t *testing.T) {
	t.Parallel()
	r := newGuideReader(t)
	_, err := exec.LookPath("curl")
	testenv.Require(t, "curl", err == nil, "the program curl")
	a := newAlliance(t, 3)
	r.swap("8200", strconv.Itoa(localPorts(t, 3)))
	r.swap("https://secretariat.example", a.all[0].url)
	const guide = "docs/witnesses.md"
	r.follow([]string{guide}, map[string]string{
		guide: fmt.Sprintf("cp %q %q %q .", a.root, a.holder("secretariat-1"), a.holder("secretariat-2")),
	})
}
