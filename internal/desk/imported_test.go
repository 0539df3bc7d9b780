package desk_test

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

func TestDeskCorrectsOneAnswerOfAnImportedDataUse(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	o, dir := startDesk(t, false), t.TempDir()
	write(t, dir, "plots.yaml", []byte(`use: plots
language: en
provenance: imported_by_city
source_id: A1
name: Allotments
identifiability: identifiable
keeps: {what: leases, mode: fixed, duration: 2 years}
words:
  - {head: Kept, meaning: retention, value: "2 years, `+strings.Repeat("or so, ", 30)+`at the least"}
  - {head: Abroad, meaning: transfers, value: India under clauses}
`))
	o.ask("publish", filepath.Join(dir, "plots.yaml"), "--key", o.key, "--yes").exit(t, 0, "imported")
	b := o.visit("change/use/1").press("Change: How long").choose("How long", say("desk.q.kept.never")).press("Continue")
	b.because("We shred them.").press("Check what").press(say("update.imported.button")).press("Check what").
		shows(say("change.effect.NOT_COMPARED"), "removes “2 years, or so", "at the least").sign()
	o.ask("show", "use/1", "--json").exit(t, 0, "RETENTION_MODE_NOT_RETAINED", "IMPORTED_BY_CITY", "India under clauses")
}
