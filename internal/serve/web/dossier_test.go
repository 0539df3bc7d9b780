package web

import (
	"errors"
	"fmt"
	"testing"

	"github.com/cityproof/cityproof/internal/audit/prooffile"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/serve/describe"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// dossierOf lists the revisions in a record's dossier of a day.
func (w *world) dossierOf(key, day string) string {
	w.t.Helper()
	sources, err := describe.RecordSources(w.t.Context(), w.site.register(), key, day)
	if err != nil {
		w.t.Fatal(err)
	}
	var names []string
	for _, r := range sources {
		names = append(names, fmt.Sprint(r.Subject, "@", r.Revision))
	}
	return fmt.Sprint(names)
}

func TestDossierHoldsWhatBecameOfARecord(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	_, second, _ := w.square()
	w.say(town+"/use/2", declaration.Publish, video("P90D"))
	third := w.endDay()
	w.say(town+"/dep/1", declaration.Amend, `deployment {data_uses: "use/2"}`)
	w.endDay()
	for day, want := range map[string]string{
		"":     "[dep/1@1 use/1@1 use/1@2 use/2@1 dep/1@2]",
		second: "[dep/1@1 use/1@2 use/2@1 dep/1@2 use/1@1]",
		third:  "[dep/1@1 use/1@2 use/2@1 dep/1@2]",
	} {
		if got := w.dossierOf(town+"/dep/1", day); got != want {
			t.Errorf("the dossier of %q rests on %s, want %s", day, got, want)
		}
	}
	for range prooffile.MaxReceipts {
		w.say(town+"/use/2", declaration.Amend, video("P90D"))
	}
	w.endDay()
	if _, err := describe.RecordSources(t.Context(), w.site.register(), town+"/dep/1", ""); !errors.Is(err, describe.ErrLongHistory) {
		t.Errorf("RecordSources() = %v, want ErrLongHistory", err)
	}
}
