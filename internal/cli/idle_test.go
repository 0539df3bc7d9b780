package cli_test

import (
	"strings"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/audit/memory"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/testkit/citiestest"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

func TestOnlyReadersSkipIdleAnchors(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	log := citiestest.Fill(t, w.Alliance, w.Witnesses()[:1], 10)[0].Source.(*alliancetest.Log)
	w.logs[log.City.Origin] = log
	for range 72 {
		w.Now = w.Now.Add(time.Hour)
		size, root := log.Head()
		log.Append(w.Final(log.City, size, root))
		w.Anchor()
	}
	w.days = int(w.Now.Sub(alliancetest.FoundedAt).Hours()/24) + 1
	file, err := w.Root.Format()
	must(t, err)
	root := "--root=" + write(t, w.dir, "root.json", file)
	yesterday := w.Now.AddDate(0, 0, -1).Format(time.DateOnly)
	isSkimmed := func() bool { return memory.Cache(w.cache + "/cityproof").Roster(w.Root).Skimmed() }

	w.cache = t.TempDir()
	skimmed := w.do("scores", "--json", "--as-of", yesterday, root)
	if skimmed.code != 0 || !isSkimmed() {
		t.Fatalf("first scores = %+v, skimmed: %v, want them from a skimmed registry", skimmed, isSkimmed())
	}
	if r := w.do("findings", "list", root); r.code != 0 || isSkimmed() {
		t.Errorf("findings list = %+v, skimmed: %v, want a verified registry", r, isSkimmed())
	}

	w.cache = t.TempDir()
	if r := w.do("audit", root, log.City.ID); r.code != 0 || !strings.Contains(r.out, "idle anchors") || isSkimmed() {
		t.Errorf("audit = %+v, skimmed: %v, want idle anchors and a verified registry", r, isSkimmed())
	}
	if verified := w.do("scores", "--json", "--as-of", yesterday, root); verified.out != skimmed.out {
		t.Errorf("scores by the verified registry:\n%s\nby the skimmed one:\n%s", verified.out, skimmed.out)
	}
}
