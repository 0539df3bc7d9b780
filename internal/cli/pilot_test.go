package cli_test

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

func TestReadersOfAPilotSaySo(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	const words = "nobody independent has witnessed"
	w := witnessedWorld(t, 1)
	w.mu.Lock()
	w.kept = []byte(`{"evidence": []}`)
	w.logs[w.Cities[owner].Origin].Declare(1, "officer-1")
	w.Anchor()
	w.mu.Unlock()
	w.do("use", w.url+"/jp-minato", "--yes").exit(t, 0, words, "with the secretariat")
	w.do("archive", w.in("site"), "--lang", "en").exit(t, 0, words)
	w.do("dossier", owner+"/dep/1", "--out", w.in("dossier.html")).exit(t, 0, words)
	if !strings.Contains(string(read(t, w.in("site/en/index.html"))), `id="pilot">`+root.PilotNotice) {
		t.Error("the archive's home page lacks the notice")
	}
	receipt := w.in("site/api/v1/receipts/" + owner + "/0.receipt")
	w.do("verify", receipt).exit(t, 0, "?   witness")
	w.do("receipt", "renew", receipt).exit(t, 0, "Final: City of secretariat (xx-secretariat) runs everything")
	w.do("audit").exit(t, 0, "verify, but "+words)
	for _, args := range [][]string{
		{"verify", receipt}, {"verify", w.in("dossier.html")}, {"audit"}, {"watch", "--once"}, {"alliance", "status"},
		{"search", "a"}, {"changes"}, {"commitments"}, {"scores"}, {"query", "select 1"},
	} {
		if r := w.do(args...); !strings.Contains(r.out+r.err, root.PilotNotice) {
			t.Errorf("%q lacks the notice: %+v", args, r)
		}
		var first struct{ Pilot string }
		r := w.do(append(args, "--json")...)
		if err := json.NewDecoder(strings.NewReader(strings.TrimPrefix(r.out, "["))).Decode(&first); first.Pilot != root.PilotNotice {
			t.Errorf("%q --json lacks the notice (%v): %+v", args, err, r)
		}
	}
}
