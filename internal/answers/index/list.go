package index

import (
	"context"
	"fmt"
	"math"
	"strconv"

	"github.com/cityproof/cityproof/internal/answers/paging"
)

// Query selects standing records.
type Query struct {
	// Text holds words that must all occur.
	Text string
	// Filter maps the name of a facet to values. A record must have one of the values of each facet.
	Filter map[string][]string
	Order  Order
	// Limit is at most MaxLimit, which is also its default.
	Offset, Limit int
	// Cursor, if not nil, knows which rows the reader has got.
	Cursor *paging.Cursor
}

// Records returns one page of the records that fit a query, and the number of all.
func (v *View) Records(ctx context.Context, q Query) (page []*Record, total int, err error) {
	offset := min(max(q.Offset, 0), math.MaxInt32/4) // No list is as long, and sums can't overflow.
	first, total, err := paging.Head(q.Cursor, offset+pageSize(q.Limit), func(n int) ([]place, int, error) { return v.firstOf(ctx, q, n) })
	if err != nil {
		return nil, 0, err
	}
	var ids []int64
	for _, p := range paging.Take(q.Cursor, first, offset, pageSize(q.Limit), func(p place) paging.Key { return rowKey(p.id) }) {
		ids = append(ids, p.id)
	}
	page, err = v.loadAll(ctx, ids)
	return page, total, err
}

// rowKey is the key of a revision in a list. So a record that is amended comes again.
func rowKey(id int64) paging.Key { return paging.KeyOf("", id) }

// loadPart loads one page of the revisions whose ids a query of s selects in order.
func (v *View) loadPart(ctx context.Context, query string, s *selection, c *paging.Cursor, offset, limit int) ([]*Record, error) {
	offset, limit = max(offset, 0), pageSize(limit)
	ids, _, err := paging.Head(c, offset+limit, func(n int) ([]int64, int, error) {
		query += " LIMIT " + s.arg(n)
		return v.numbers(ctx, query, s.args...), 0, v.err
	})
	if err != nil {
		return nil, err
	}
	return v.loadAll(ctx, paging.Take(c, ids, offset, limit, rowKey))
}

// IDs returns the ids of all records that fit a query, in ascending order.
func (v *View) IDs(ctx context.Context, q Query) ([]int64, error) {
	f, err := v.newSieve(ctx, q)
	if err != nil {
		return nil, err
	}
	ids := v.ids(ctx, f)
	return ids, v.err
}

func pageSize(limit int) int {
	if limit <= 0 || limit > MaxLimit {
		return MaxLimit
	}
	return limit
}

// selection is the FROM and WHERE of a query, with its numbered arguments.
type selection struct {
	from, where string
	args        []any
}

func (s *selection) arg(v any) string {
	s.args = append(s.args, v)
	return "?" + strconv.Itoa(len(s.args))
}

func (s *selection) String() string { return " FROM " + s.from + " WHERE " + s.where }

func (s *selection) key() string { return fmt.Sprintf("%s%#v", s, s.args) }

// inCity restricts a column of ids to one log.
func (s *selection) inCity(column, city string) {
	first := fmt.Sprintf("(SELECT number * %d FROM city WHERE city = %s)", perCity, s.arg(city))
	s.where += fmt.Sprintf(" AND %s BETWEEN %s AND %[2]s + %d", column, first, perCity-1)
}

// among restricts a column to some ids.
func (s *selection) among(column string, ids []int64) {
	array := []byte{'['}
	for i, id := range ids {
		if i > 0 {
			array = append(array, ',')
		}
		array = strconv.AppendInt(array, id, 10)
	}
	s.where += " AND " + column + " IN (SELECT value FROM json_each(" + s.arg(string(array)+"]") + "))"
}

// page returns the LIMIT clause of the first page.
func (s *selection) page(limit int) string {
	return " LIMIT " + s.arg(pageSize(limit))
}

// selectAnswers selects the rows of answer, as a, that fit a query, for a join with other tables.
// The argument ?1 is the day.
func (v *View) selectAnswers(ctx context.Context, q Query) (*selection, error) {
	f, err := v.newSieve(ctx, q)
	if err != nil {
		return nil, err
	}
	s := &selection{"answer a", "a.known_on <= ?2 AND a.known_until > ?2", []any{v.Day, v.upto}}
	if f.searches || len(f.filters) > 0 {
		s.among("a.id", v.ids(ctx, f))
	}
	return s, v.err
}

// maxParties is the most parties that one call returns.
const maxParties = 10_000

// Party is an organisation's role in one record.
type Party struct {
	City, Key                        string // of the record
	Role, Name, Country, ContractRef string
}

// Parties returns the roles that an organisation, given by id or name, has in standing records.
func (v *View) Parties(ctx context.Context, name string) (out []Party, err error) {
	for scan := range v.rows(ctx, `SELECT r.city, r.subject, ifnull(p.role, ''), p.name, ifnull(p.country, ''), ifnull(p.contract_ref, '')
		FROM party p CROSS JOIN record_revision r USING (id)
		WHERE p.organisation = ?1 AND r.known_on <= ?2 AND r.known_until > ?2 AND r.operation <> 'WITHDRAW' ORDER BY p.id, p.n LIMIT ?3`, v.organisationID(ctx, name), v.upto, maxParties) {
		var p Party
		scan(&p.City, &p.Key, &p.Role, &p.Name, &p.Country, &p.ContractRef)
		out = append(out, p)
	}
	return out, v.err
}
