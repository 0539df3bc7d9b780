package conditiontest

import "github.com/cityproof/cityproof/internal/node/condition"

// Look returns what a source says.
func Look(source condition.Source) (found []condition.Condition, notes []string) {
	var r condition.Report
	source(&r)
	return r.Found, r.Notes
}

// LookAt returns how a promise stands if all that a source finds is listed.
func LookAt(p condition.Promise, source condition.Source) condition.Standing {
	var r condition.Report
	source(&r)
	for _, s := range r.Standings(r.Found, nil) {
		if s.Promise == p {
			return s
		}
	}
	return condition.Standing{Promise: p, State: condition.Unused}
}
