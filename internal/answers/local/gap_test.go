package local_test

import (
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/local"
	"github.com/cityproof/cityproof/internal/audit"
)

func TestAnAnswerAboutOneCityKnowsWhichOthersItCouldNotRead(t *testing.T) {
	n, sum := declared(t)
	delete(n.Logs[busan].Files, sum)
	logs, err := local.OfAlliance(t.Context(), audit.AllianceOptions{Root: n.Root, Open: n.Open, AsOf: n.Now}, "jp-minato")
	must(t, err)
	opts := local.Options{Now: func() time.Time { return n.Now }}
	must(t, logs.Use(t.Context(), opts, func(*index.Index) error { return nil }))
	if others := logs.GapsOfOthers(); len(logs.Gaps) > 0 || len(others) != 1 || others[busan] == nil {
		t.Errorf("the gaps are %v and those of others %v, want none and one of %s", logs.Gaps, others, busan)
	}
}
