package membership

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/cityproof/cityproof/internal/alliance/act"
)

func TestRowsLabelEveryField(t *testing.T) {
	var facts []Fact
	for field := range FieldKey {
		facts = append(facts, Fact{Field: field, Value: "v"})
	}
	facts = append(facts, Fact{Field: FieldKey, Role: act.RoleWitness, Value: "v"})
	var want [][]string
	for _, label := range []string{"name", "country", "region", "run by", "log", "address", "grpc", "kind", "officer", "witness key"} {
		want = append(want, []string{"  " + label, "v"})
	}
	if diff := cmp.Diff(want, Rows(facts)); diff != "" {
		t.Errorf("Rows (-want +got):\n%s", diff)
	}
}
