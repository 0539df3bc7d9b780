package index

// This file has the Go and SQL forms of one rule: a planned system is in use from its start date.
// The views facet and system spell it out, because their files are plain SQL for people to read.

import (
	"cmp"
	"fmt"
)

// startsMark stands in a segment between the status PLANNED and the day from which it counts as IN_USE.
const startsMark = " until "

// statusOn returns the status on a day. starts is zero unless the system is planned and has a start date.
func statusOn[Day cmp.Ordered](status string, starts, day Day) string {
	var never Day
	if starts != never && starts <= day {
		return "IN_USE"
	}
	return status
}

// statusOnDay is the column status of a kind's table on the day of as_of.
const statusOnDay = "iif(status = 'PLANNED' AND starts_on <= day, 'IN_USE', status)"

// facetsOnDay is the column answer.facets with the status of the day ?1.
const facetsOnDay = "iif(a.starts_on <= ?1, replace(a.facets, '|status=PLANNED|', '|status=IN_USE|'), a.facets)"

// runsOn returns the condition that a row of deployment_fields is in use or on trial on a day. Both
// arguments are SQL. A system that states no status counts as in use.
func runsOn(row, day string) string {
	return fmt.Sprintf("(ifnull(%[1]s.status, 'IN_USE') IN ('IN_USE', 'PILOT') OR %[1]s.status = 'PLANNED' AND %[1]s.starts_on <= %[2]s)", row, day)
}
