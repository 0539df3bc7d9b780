package cli_test

import (
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/drafting/shorthand"
	"github.com/cityproof/cityproof/internal/testkit/towntest"
)

func TestOfficerPublishesABudget(t *testing.T) {
	t.Parallel()
	c := startTown(t)
	dir := t.TempDir()
	key := write(t, dir, "officer.key", towntest.KeyFile(towntest.Officer()))
	write(t, dir, "cityproof.yaml", []byte("city: nl-kanaalstad\nlanguage: en\n"))
	text, _, _, err := shorthand.Template("camera", shorthand.Workspace{Language: "en"})
	must(t, err)
	file := func(budget string) string {
		return write(t, dir, "camera.yaml", []byte(shorthand.Answered(text)+"budget: "+budget+"\n"))
	}
	run(t, "validate", file("{amount: 120.000, currency: EUR, period: per_year}")).exit(t, 2, "without thousands separators")
	if r := run(t, "validate", file("{amount: -5, currency: EUR, period: in total}")); r.code != 1 || !strings.Contains(r.out, "can't be negative") {
		t.Errorf("a negative budget: exit %d, %s", r.code, r.out)
	}
	c.ask("publish", file("{amount: 120000, currency: EUR, period: per_year}"), "--key", key, "--yes").exit(t, 0)
	c.ask("show", "dep/1").exit(t, 0, "Budget", "120000 EUR per year")
	for subject, want := range map[string]int64{"dep/1": 2, "use/1": 1} {
		rec, err := c.cl.Newest(t.Context(), subject, "")
		must(t, err)
		if rec.Statement.Schema != want {
			t.Errorf("%s has schema %d, want %d", subject, rec.Statement.Schema, want)
		}
	}
}
