package importer_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
)

func TestAListHasOnlyTheCountsThatItsFileSupports(t *testing.T) {
	numbers := map[string]uint32{"0": 0, "1": 1, "3": 3, "12": 12}
	cells := []string{"0", "1", "3", "12", "-", "", "n.v.t.", "veel", "2-3"}
	for seed := range uint64(40) {
		rng := rand.New(rand.NewPCG(seed, 2))
		var rows [][]string
		var counted, missing uint32
		for range 2 + rng.IntN(5) {
			text := cells[rng.IntN(len(cells)-int(seed%2)*5)]
			n, isNumber := numbers[text]
			counted += n
			if !isNumber {
				missing++
			}
			place := rng.IntN(3) // Some rows share one.
			rows = append(rows, []string{fmt.Sprint("Markt ", place), text, fmt.Sprint("52.02", place), "5.55"})
		}
		file := asCSV([]string{"Locatie", "Aantal camera's", "Breedtegraad", "Lengtegraad"}, rows)
		for _, isOneEach := range []bool{false, true} {
			opt := dutchPlaces
			if isOneEach {
				opt.Mapping = &mapping.Mapping{}
				opt.Mapping.AnswerRows(mapping.Devices, mapping.RowAnswer{All: true})
			}
			in, err := importer.Open(importer.Table, file, opt)
			if err != nil {
				t.Fatal(err)
			}
			drafts, _, err := in.Apply(opt)
			if err != nil {
				t.Fatal(err)
			}
			dep, isUnknown := drafts[0].Body.GetDeployment(), missing > 0 && !isOneEach
			isTold := slices.ContainsFunc(in.Mapping.Doubts, func(d mapping.Doubt) bool {
				return d.Why == mapping.DoubtUncounted && d.Rows == int(missing)
			})
			if (dep.Units == nil) != isUnknown || isTold != isUnknown || !isUnknown && dep.GetUnits() != counted+missing {
				t.Fatalf("one each: %v, told: %v; the record is %v for\n%s", isOneEach, isTold, dep, file)
			}
			atSites := uint32(0)
			for _, s := range dep.GetSites() {
				atSites += s.GetUnits()
			}
			if isUnknown && atSites != counted {
				t.Fatalf("the sites have %d devices, want %d, for\n%s", atSites, counted, file)
			}
		}
	}
}
