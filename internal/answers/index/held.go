package index

import (
	"context"

	"github.com/cityproof/cityproof/internal/register/changes"
)

// Held returns a few of an observer's standing notices that differences wait for a person. It looks only at the
// newest 200 notices, because it must read their bodies.
func (v *View) Held(ctx context.Context, city string) ([]*Record, error) {
	s, err := v.selectAnswers(ctx, Query{Filter: map[string][]string{"city": {city}, "kind": {"notice"}}})
	if err != nil {
		return nil, err
	}
	query := "SELECT id FROM (SELECT a.id" + s.String() + ` ORDER BY a.id DESC LIMIT 200) CROSS JOIN body USING (id)
		WHERE octet_length(json) < 4096 AND json ->> 'nickname' GLOB ` + s.arg(changes.HeldPrefix+"*") + " LIMIT 3"
	return v.loadAll(ctx, v.numbers(ctx, query, s.args...))
}
