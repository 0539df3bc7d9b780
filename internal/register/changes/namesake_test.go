package changes

import (
	"fmt"
	"slices"
	"testing"

	"github.com/cityproof/cityproof/internal/register/declaration"
)

func TestARecordSucceedsTheNamesakeOfItsOffice(t *testing.T) {
	forms := map[string]string{
		"a system":                     `deployment{name<Faults> parties{role:PARTY_ROLE_ACCOUNTABLE name:%q}}`,
		"a data use":                   `data_use{name<Faults> parties{role:PARTY_ROLE_ACCOUNTABLE name:%q}}`,
		"a data use with a controller": `data_use{name<Faults> parties{role:PARTY_ROLE_DATA_CONTROLLER name:%q}}`,
		"a data use of a department":   `data_use{name<Faults> parties{role:PARTY_ROLE_ACCOUNTABLE name:"City" department:%q}}`,
		"a service":                    `service{name<Faults> competent_body{name:%q}}`,
	}
	for _, tc := range []struct {
		withdrawn []string // the offices, in the order of the log
		office    string
		want      int // the number of the predecessor that readers are told, or 0
	}{
		{[]string{"Harbour"}, "Parks", 0},
		{[]string{"Harbour"}, " HARBOUR", 1},
		{[]string{"Harbour"}, "", 1},
		{[]string{""}, "Parks", 1},
		{[]string{"Harbour", "Harbour", "Parks"}, "Harbour", 2},
	} {
		for name, form := range forms {
			entry := func(number int, op declaration.Operation, office string) Entry {
				b := body(t, fmt.Sprintf(form, office))
				kind, _ := declaration.KindOf(b)
				subject := declaration.Subject{Kind: kind, Number: uint32(number)}
				return Entry{&declaration.Statement{Subject: subject, Operation: op, Provenance: declaration.CityOwn}, b}
			}
			log := NewOverlay(Alone{})
			for i, office := range tc.withdrawn {
				log.Append([]Entry{entry(i+1, declaration.Publish, office), entry(i+1, declaration.Withdraw, office)})
			}

			predecessor := func(all []Change) int {
				i := slices.IndexFunc(all, func(c Change) bool { return c.Field == "replaces" })
				if i < 0 {
					return 0
				}
				subject, _ := declaration.ParseSubject(all[i].Old.Code)
				return int(subject.Number)
			}
			e := entry(9, declaration.Publish, tc.office)
			told := predecessor(Explain(e.Statement, e.Body, log))
			ruled := predecessor(AsRuled(e.Statement, e.Body, log))
			if told != tc.want || ruled != len(tc.withdrawn) {
				t.Errorf("%s of %q after those of %q succeeds number %d for readers and %d for rules, want %d and the last",
					name, tc.office, tc.withdrawn, told, ruled, tc.want)
			}
		}
	}
}
