package rulebook

import (
	"context"
	"slices"
	"strings"
	"time"
)

// Year is like Report for the last day that the report on a year covers. The year must have begun.
// One that is not over is covered up to yesterday, whose scores others can count again. If no city
// had a score then, or yesterday was in another year, it is covered up to today.
func (j *Judge) Year(ctx context.Context, year, today string, patience time.Duration) (*Report, error) {
	if !strings.HasPrefix(today, year) {
		return j.Report(ctx, year+"-12-31", patience)
	}
	r, err := j.Report(ctx, max(year+"-01-01", AddDays(today, -1)), patience)
	if err != nil || slices.ContainsFunc(r.Accounts, func(a *Account) bool { return !a.Secretariat && a.HasScore() }) {
		return r, err
	}
	return j.Report(ctx, today, patience)
}
