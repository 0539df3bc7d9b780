package evidence

import "strings"

// Operators has the ids of the members that ran a log with an accused key, as the registry names
// them. It is empty if only the log's own city did, or if nobody knows.
type Operators []string

// Remark returns the words that follow a clause about the fork, with a space before them, or "".
func (o Operators) Remark() string {
	if len(o) == 0 {
		return ""
	}
	return " (according to the registry, the log's keys were held by " + strings.Join(o, " and ") + ")"
}
