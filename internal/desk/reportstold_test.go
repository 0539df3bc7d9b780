package desk_test

import "testing"

func TestTheOfferedSuspensionNeedsOnlyAReason(t *testing.T) {
	t.Parallel()
	const imported = `deployment: ranker
language: en
provenance: imported_by_city
source_id: A1
effective: 2025-06-12
name: Ranker
type: algorithm_or_ai
status: in_use
words:
  - {head: Stage, meaning: status, value: Running daily}
`
	for provenance, system := range map[string]string{"IMPORTED_BY_CITY": imported, "CITY_OWN": unclassed("Ranker") + "language: en\n"} {
		t.Run(provenance, func(t *testing.T) {
			t.Parallel()
			o := startDesk(t, false)
			o.ask("publish", write(t, t.TempDir(), "ranker.yaml", []byte(system)), "--key", o.key, "--yes").exit(t, 0)
			o.visit("change/dep/1").lacks("instead of 12 June")
			write(t, o.dir, "pause.yaml", []byte("notice: suspension\nabout: [dep/1]\ntext: It is switched off.\n"))
			b := o.visit("drafts/pause/check").press("Change the status of Ranker to suspended").shows("suspended").lacks("instead of 12 June")
			b.because("It ranks wrongly.").press("Check what").sign()
			o.ask("show", "dep/1", "--json").exit(t, 0, "STATUS_SUSPENDED", provenance)
			o.visit("drafts/pause/check").lacks("Change the status")
			if system == imported {
				o.ask("show", "dep/1", "--json").exit(t, 0, "removes “Running daily”")
			}
		})
	}
}
