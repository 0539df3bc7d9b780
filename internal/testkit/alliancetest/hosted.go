package alliancetest

import (
	"fmt"

	registryv1 "github.com/cityproof/cityproof/api/cityproof/registry/v1"
	"github.com/cityproof/cityproof/internal/alliance/act"
)

// HandOver has a city name another operator, who goes on with the same log keys.
func (a *Alliance) HandOver(id, operator string) {
	a.t.Helper()
	next := a.Cities[id].Edit(func(e *registryv1.Member) { e.Operator = &operator })
	a.Do(next, act.Change, id+" officer-1", id+" officer-2")
}

// Rehost has a city name another operator, who brings new log keys.
func (a *Alliance) Rehost(id, operator string) {
	a.t.Helper()
	key := fmt.Sprintf("%s log %d", id, a.Roster.Size())
	next := a.Cities[id].Renew(a.t, "", map[string]string{"log": key})
	next.Entry.Operator = &operator
	a.Put(next.Act(a.t, a.Roster, act.Change, next.Keys("officer-1", "officer-2", "log")...).Format())
	a.Cities[id] = next
}
