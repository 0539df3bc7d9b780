package finding

import (
	"context"
	"errors"
	"slices"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// Evidenced returns, for each of some records, the rules by which a city has a duty met that rests on it. The rules can't
// read an erased text, so the city loses that mark unless something else shows the same.
func Evidenced(ctx context.Context, v *index.View, marks []rulebook.Mark, records []*client.Record) ([][]string, error) {
	restsOn := map[int64][]*rulebook.Mark{}
	for i, m := range marks {
		if m.Verdict == rulebook.Met {
			for _, id := range m.Because {
				restsOn[id] = append(restsOn[id], &marks[i])
			}
		}
	}

	rules := make([][]string, len(records))
	for i, r := range records {
		s := r.Statement
		indexed, err := v.Revision(ctx, s.City+"/"+s.Subject.String(), int(s.Revision))
		if errors.Is(err, index.ErrNotFound) { // It is not final yet.
			continue
		}
		if err != nil {
			return nil, err
		}
		for _, m := range restsOn[indexed.ID] {
			if about, _ := m.Record(); about != indexed.Key() || s.Subject.Kind == declaration.Commitment {
				rules[i] = append(rules[i], m.Rule) // Any other record takes its own duties with it.
			}
		}
		slices.Sort(rules[i])
		rules[i] = slices.Compact(rules[i])
	}
	return rules, nil
}
