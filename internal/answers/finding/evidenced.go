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

// Evidenced returns the rules by which a city has a duty met that rests on one of some records. The rules can't read an
// erased text, so the city loses that mark unless something else shows the same.
func Evidenced(ctx context.Context, v *index.View, marks []rulebook.Mark, records []*client.Record) (rules []string, _ error) {
	for _, r := range records {
		s := r.Statement
		indexed, err := v.Revision(ctx, s.City+"/"+s.Subject.String(), int(s.Revision))
		if errors.Is(err, index.ErrNotFound) { // It is not final yet.
			continue
		}
		if err != nil {
			return nil, err
		}
		for _, m := range marks {
			about, _ := m.Record()
			if m.Verdict == rulebook.Met && slices.Contains(m.Because, indexed.ID) && (about != indexed.Key() || s.Subject.Kind == declaration.Commitment) {
				rules = append(rules, m.Rule) // Any other record takes its own duties with it.
			}
		}
	}
	slices.Sort(rules)
	return slices.Compact(rules), nil
}
