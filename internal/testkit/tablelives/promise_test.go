package tablelives_test

import (
	"maps"
	"slices"
)

// This file holds a run against the three statements. It knows what the manual promises, and nothing of how that is kept.

// decisions is what the town is certain to know of a table. A restore takes it back to the backup's.
type decisions struct {
	keptOut      canaries // see file.marksOf
	hasHadMargin bool
	hasCard      bool
}

// run is one try to publish a file.
type run struct {
	*consent
	file *file
	// isSaved says that the rows were read without the register, and so are all compared with each other.
	isSaved bool
	// wasPublic says that some drafts were saved while their file was public.
	wasPublic bool
	// isOffered says that an update has written a review for a script, and isDone that the run has ended with 0.
	isOffered, isDone bool
}

func (t *table) isPublic(f *file) bool {
	isClean := t.public == allRows && !t.hasHadMargin && !f.hasMargin()
	return (t.public == wholeFile || isClean) && !f.isWorkedIn()
}

// check reads what a run has signed, and fails if it breaks a statement. It reports whether anything was signed.
func (t *table) check(r run) (hasSigned bool) {
	isPublic := r.wasPublic || t.isPublic(r.file)
	wasSigned, wasSaid, before := maps.Clone(t.register.signed), t.said(), t.entries()
	waiting := t.waitingRows(r, isPublic)
	hasSigned = t.readRegister()
	fresh := t.register.signed.without(wasSigned)
	fresh.add(t.said().without(wasSaid)) // A record that comes back is signed again.

	unseen := fresh.without(r.approved).without(t.typed)
	if isPublic {
		for _, row := range r.file.rows {
			unseen = unseen.without(r.file.published(row))
		}
	}
	if unticked := fresh.within(waiting).without(r.ticked); len(unticked) > 0 {
		t.t.Fatalf("statement 2: %v is signed, and its row has had no tick of its own", unticked)
	}
	if len(unseen) > 0 {
		t.t.Fatalf("statement 1: %v is signed, and was neither in a public file nor approved", unseen)
	}
	if removed := t.lostSince(before).without(r.shown); len(removed) > 0 && !isPublic {
		t.t.Fatalf("statement 1: %v is taken back, and no review has shown that", removed)
	}

	t.byHand.add(r.insisted.within(wasSaid))
	t.learn(r)
	if !r.isDone {
		return hasSigned
	}

	differing := t.differences(r)
	if t.hasLostCard { // Only the card could tell what a run has changed or withdrawn, so that now counts as done by hand.
		t.byHand.add(differing)
		t.byHand.add(t.register.gone.without(t.standing()))
		t.hasLostCard = false
	} else if len(differing) > 0 {
		t.t.Fatalf("statement 3: the run has ended with 0, and the file and the register differ in the rows of %v", differing)
	}
	return hasSigned
}

// lostSince returns the values that some entries have lost. A place that goes is shown without its details, so those are left out.
func (t *table) lostSince(before []entry) canaries {
	lost, said := canaries{}, t.said()
	for _, e := range before {
		if own := e.values.without(e.details).without(said); len(own) > 0 {
			lost.add(own)
		} else {
			lost.add(e.details.without(said))
		}
	}
	return lost
}

// waitingRows returns the published cells of the rows that are marked, kept out or left without a tick.
func (t *table) waitingRows(r run, isPublic bool) canaries {
	f, waiting, standing := r.file, r.unticked.without(r.approved), t.standing()
	for _, row := range f.rows {
		values := f.published(row)
		marks := f.marksOf(row)
		isKeptOut := !values.touches(standing) && marks.touches(t.keptOut)
		if values.touches(t.register.gone) { // It has a record to come back to, so only a no to this very row holds it.
			isKeptOut = isKeptOut && len(marks.without(t.keptOut)) == 0
		}
		if isKeptOut || row.isHidden || row.isRuledOut() || !isPublic && t.isMarked(r, row) {
			waiting.add(values)
		}
	}
	return waiting
}

// isMarked finds the marks that are beyond doubt: a part of a row's margin that all the rows lack with which it is compared. Those
// must be ten in a first table, and later three that have not changed. The product marks more, and its review says which.
func (t *table) isMarked(r run, marked row) bool {
	f, standing, entries := r.file, t.standing(), t.entries()
	isFirst := r.isSaved || entries == nil
	parts, witnesses := f.marginOf(marked), 0
	for _, other := range f.rows {
		values := f.published(other)
		if maps.Equal(other.cells, marked.cells) || other.isHidden {
			continue
		}
		if isFirst || values.touches(t.register.signed) {
			parts = slices.DeleteFunc(parts, func(part string) bool { return slices.Contains(f.marginOf(other), part) })
		}
		isUnchanged := len(values.without(standing)) == 0 && slices.ContainsFunc(entries, func(e entry) bool { return t.says(e, f, other) })
		if isFirst || isUnchanged && !other.isRuledOut() {
			witnesses++
		}
	}
	return len(parts) > 0 && witnesses >= map[bool]int{true: 10, false: 3}[isFirst]
}

// learn notes what the town knows after a run.
func (t *table) learn(r run) {
	f, standing := r.file, t.standing()
	isHeard := r.isDone || r.isOffered && !t.hasLostCard // A card from a backup takes nothing until somebody confirms it.
	remembers := isHeard && t.kind != poles && t.hasRecords()
	for _, row := range f.rows {
		values, identity := f.published(row), f.canariesOf(row, column.identifies)
		isOut := row.isHidden || row.isRuledOut() || r.isDone && values.touches(r.declined)
		if isOut && remembers && !values.touches(standing) {
			t.keptOut.add(f.marksOf(row))
		}
		if values.touches(standing) {
			t.keptOut = t.keptOut.without(f.marksOf(row))
		}

		isSkipped := values.touches(r.declined) || r.isSaved && values.touches(r.unticked)
		if row.isHidden || row.isRuledOut() || row.isUnanswered() || isSkipped || values.touches(t.mayBeKeptOut.without(standing)) {
			t.mayBeKeptOut.add(identity)
		}
		if values.touches(t.byHand) {
			t.byHand.add(values)
		}
	}
	t.hasCard = t.hasCard || remembers && r.isDone
	t.hasHadMargin = t.hasHadMargin || remembers && f.hasMargin()
}

// says reports whether an entry has just the values of a row.
func (t *table) says(e entry, f *file, r row) bool {
	return maps.Equal(e.values, f.canariesOf(r, func(c column) bool { return c.isPublished() && c.meaning != "id" }))
}

// differences returns the values of the rows and the records that ought to have their like on the other side, and don't.
// A working file is held to that too, but for the rows that got no tick.
func (t *table) differences(r run) canaries {
	f, entries, differing := r.file, t.entries(), canaries{}
	excused, standing := maps.Clone(t.byHand), t.standing()
	for _, row := range f.rows {
		values, identity := f.published(row), f.canariesOf(row, column.identifies)
		mayBeNew := len(identity.without(standing)) > 0
		isKeptOut := row.isHidden || row.isRuledOut() || mayBeNew && identity.touches(t.mayBeKeptOut)
		isUnticked := values.touches(r.unticked.without(r.ticked))

		at := slices.IndexFunc(entries, func(e entry) bool { return t.says(e, f, row) })
		switch {
		case at >= 0 && !row.isRuledOut():
			entries = slices.Delete(entries, at, at+1)
		case isKeptOut, isUnticked, row.isUnreadable(), values.touches(t.byHand):
			excused.add(values)
		default:
			differing.add(values)
		}
	}

	for _, e := range entries {
		if !e.all.touches(excused) {
			differing.add(e.values)
		}
	}
	return differing
}
