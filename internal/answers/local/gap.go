package local

import (
	"errors"

	"github.com/cityproof/cityproof/internal/answers/index"
)

// cityError is a gap in one member's log.
type cityError struct {
	error
	city string
}

func (l *Logs) addGap(city string, err error) { l.Gaps = append(l.Gaps, cityError{err, city}) }

// GapsByCity sorts Gaps by the member whose log has them. Those that concern all members, such as
// a gap in the registry, stand under the empty id.
func (l *Logs) GapsByCity() map[string][]error {
	all := map[string][]error{}
	for _, gap := range l.Gaps {
		city := ""
		if own, ok := errors.AsType[cityError](gap); ok {
			city = own.city
		} else if unread, ok := errors.AsType[*index.LogError](gap); ok {
			city = unread.City
		}
		all[city] = append(all[city], gap)
	}
	return all
}

// addUnread notes that a part of a city's log could not be read. That is a gap if the answer is about that city.
func (l *Logs) addUnread(city string, err error) {
	if l.counts(city) {
		l.addGap(city, err)
		return
	}
	if l.unread == nil {
		l.unread = map[string][]error{}
	}
	l.unread[city] = append(l.unread[city], err)
}

// GapsOfOthers is like GapsByCity for the cities that the answer is not about. It is for an answer
// about one city that also passes on what the others have said.
func (l *Logs) GapsOfOthers() map[string][]error {
	all := l.GapsByCity()
	delete(all, "")
	delete(all, l.only)
	for city, unread := range l.unread {
		all[city] = append(all[city], unread...)
	}
	return all
}
