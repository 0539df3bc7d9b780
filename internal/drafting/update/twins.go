package update

import "slices"

// This file watches the published rows that have a private *twin*: a declined or hidden row with the same name, id
// or point. Once the published row leaves the file, its twin looks just like a change of it, however it was edited.

// missingTwins returns the declined rows that a changed row may be, because the file has them nowhere else.
func (c *comparison) missingTwins(a *arrival) (twins []*declined) {
	for _, n := range c.noes.find(a.whole) {
		if n.isOwn && !n.IsGone && !c.isPresent[n.declined] {
			twins = append(twins, n.declined)
		}
	}
	return twins
}

// mayBeTwin reports whether a changed row may be a private twin of its record's row. A filter can exchange a hidden
// twin for that row, so it does not matter whether the file still hides one.
func (c *comparison) mayBeTwin(a *arrival) bool {
	isTwinned := func(mark string) bool {
		_, is := slices.BinarySearch(c.card.Twinned, mark)
		return is
	}
	return slices.ContainsFunc(a.whole.all, isTwinned) || c.missingTwins(a) != nil
}

// twinnedAfter returns Card.Twinned for the next card. A yes to a changed row ends its doubt, unless the
// file still hides a twin. held has the keys of the rows that wait.
func (c *comparison) twinnedAfter(held map[string]bool) []string {
	isSettled := map[string]bool{}
	var marked []string // A marking that goes must not free the change that it has held.
	for _, a := range c.arrivals {
		if held[a.row.Key] && c.needsOwnYes[a.row.Key] {
			marked = append(marked, a.whole.all...)
		}
		for _, mark := range a.whole.all {
			isSettled[mark] = isSettled[mark] || !held[a.row.Key]
		}
	}
	all := unionWithout(c.card.Twinned, marked, isSettled)

	hidden := c.in.HiddenLines()
	if len(hidden) == 0 {
		return all
	}
	isPublic := c.outgoingMarks(held)
	isPrivate := func(mark string) bool { return !isPublic[mark] }
	for at, m := range c.unreadRows() {
		if hidden[at] && slices.ContainsFunc(m.withText(), isPrivate) { // Otherwise it is the published row itself.
			all = append(all, slices.DeleteFunc(slices.Clone(m.all), isPrivate)...)
		}
	}
	return union(nil, all)
}
