package index

import (
	"context"
	"fmt"
	"slices"
	"strings"
)

// Organisation is a name that standing records give to a party, with the number of those records and of their cities.
type Organisation struct {
	Name            string
	Cities, Records int
	Roles           []string
}

// Organisations returns one page of all organisations, and the number of all. Those that most cities name come first.
func (v *View) Organisations(ctx context.Context, offset, limit int) (page []Organisation, total int, err error) {
	s := &selection{"answer a INDEXED BY answer_id CROSS JOIN party p USING (id)", "a.logged_on <= ?1 AND a.gone_on > ?1 AND p.name <> ''", []any{v.upto}}
	query := "SELECT p.name, count(DISTINCT id / " + s.arg(perCity) + "), count(DISTINCT id), ifnull(group_concat(DISTINCT p.role), ''), count(*) OVER ()" +
		s.String() + " GROUP BY p.name ORDER BY 2 DESC, 3 DESC, 1" + s.page(offset, limit)
	type result struct {
		page  []Organisation
		total int
	}
	found := remember(v, fmt.Sprintf("%s%#v", query, s.args), func() (r result, size int) {
		for scan := range v.rows(ctx, query, s.args...) {
			var o Organisation
			var roles string
			scan(&o.Name, &o.Cities, &o.Records, &roles, &r.total)
			o.Roles = slices.Sorted(strings.FieldsSeq(strings.ReplaceAll(roles, ",", " ")))
			r.page, size = append(r.page, o), size+len(o.Name)+len(roles)+64
		}
		return r, size
	})
	return slices.Clone(found.page), found.total, v.err
}
