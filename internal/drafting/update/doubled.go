package update

import (
	"errors"
	"fmt"
	"slices"
)

// This file finds a list that would be published a second time.

var (
	// ErrDiscontinued means that no row of the file is a place of the list that the user has named.
	ErrDiscontinued = errors.New("no row of the file is a place of the published list")
	// ErrDoubled means that a list under a new nickname has just the places of another list.
	ErrDoubled = errors.New("the file has just the places of a published list")
)

// CheckContinued returns an ErrDiscontinued if the file would add all its rows to a list, and leave
// all places of that list missing. A wrong guess of the column that names the places looks like that.
func (r *Result) CheckContinued() error {
	var list *pair
	for _, p := range r.c.pairs {
		isKnown := func(s *spot) bool { return s.other != nil || s.isInRecord() }
		if slices.ContainsFunc(p.new, isKnown) {
			return nil
		}
		if p.candidate != nil && len(p.new) > 0 && len(p.sites) > 0 {
			list = p
		}
	}
	if list == nil {
		return nil
	}
	return fmt.Errorf("%w %q (%s), so its places would be doubled", ErrDiscontinued, list.name(), list.record.Key())
}

// CheckNew returns an ErrDoubled if a new list of the file has the places of another, and no others.
func (r *Result) CheckNew() error {
	if twin := r.c.doubled; twin != nil {
		return fmt.Errorf("%w: those of %s, whose nickname is %q", ErrDoubled, twin.Key(), twin.Body.GetNickname())
	}
	return nil
}
