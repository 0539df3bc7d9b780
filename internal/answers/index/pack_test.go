package index_test

import (
	"context"
	"fmt"
	"testing"

	"github.com/cityproof/cityproof/internal/answers/index"
)

func TestAJoinedNameCountsForTheVendorsThatAreNamedAlone(t *testing.T) {
	w := newWorld(t)
	for i, vendor := range []string{"Nimbrel", "Corvane AND nimbrel", "Arbolex; Nimbrel, and Quill", "Quill & Nimbrel", "Nimbrel Island"} {
		w.publish(fmt.Sprint("dep/", i+1), camera("A", "use/1", `"parties":[{"role":"PARTY_ROLE_VENDOR","name":"`+vendor+`"}]`))
	}
	w.publish("dep/6", camera("A", "use/1", `"parties":[{"role":"PARTY_ROLE_ACCOUNTABLE","name":"Parks and Nimbrel"}]`))
	w.update()
	wantCounts := func(want map[string]int) {
		t.Helper()
		w.read("", func(ctx context.Context, v *index.View) error {
			counts, err := v.Facets(ctx, index.Query{}, "vendor")
			for name, n := range want {
				ids, err := v.IDs(ctx, where("party", name))
				must(t, err)
				if counted := index.CountOf(counts["vendor"], name); counted != n || len(ids) != n {
					t.Errorf("%s is counted %d times and finds %d records, want %d", name, counted, len(ids), n)
				}
			}
			return err
		})
	}
	wantCounts(map[string]int{"Nimbrel": 4, "Quill & Nimbrel": 1, "Quill": 0, "Corvane": 0})

	w.publish("dep/7", camera("A", "use/1", `"parties":[{"role":"PARTY_ROLE_VENDOR","name":"Quill"}]`))
	w.update()
	wantCounts(map[string]int{"Quill": 3})
	w.wantRebuilt()
}
