package connect

import (
	"context"
	"slices"

	"github.com/cityproof/cityproof/internal/answers/finding"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
)

// keptMarks holds the last marks of a city, because the rules take half a second for 3,000 systems.
type keptMarks struct {
	index *index.Index
	stamp string
	marks []rulebook.Mark
}

// of returns a city's marks of today. The caller may change the slice.
func (k *keptMarks) of(ctx context.Context, r *finding.Register, city string) ([]rulebook.Mark, error) {
	stamp, err := r.Judge.Stamp(ctx, city)
	if err != nil {
		return nil, err
	}
	if r.Index != k.index || stamp != k.stamp {
		marks, err := r.Judge.Marks(ctx, "", []string{city}, "", 0)
		if err != nil {
			return nil, err
		}
		*k = keptMarks{r.Index, stamp, marks}
	}
	return slices.Clone(k.marks), nil
}
