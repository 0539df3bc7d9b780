package update

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/cityproof/cityproof/internal/drafting/importer"
)

// This file decides which rows wait for a yes of their own. It does so for systems, data uses and places alike.

// Doubt says why a row waits.
type Doubt string

// The doubts. A row waits for the first that it has.
const (
	HeldBefore    Doubt = "held"              // the town has kept it out, so nobody is asked
	MayBePrivate  Doubt = "erased_or_private" // see erased.go
	HasErased     Doubt = "erased_words"      // see Row.Erased
	Namesake      Doubt = "namesake"          // another record has its name or its place
	MayBeWithheld Doubt = "withheld"          // it may have places or a value that the town withholds
	Conflict      Doubt = "conflict"          // it would undo or withdraw what somebody has corrected or completed
	Marked        Doubt = "marked"            // something is rare in its margin

	// These are only among the rows of Result.Undecided.
	Unticked   Doubt = "unticked"   // a person has left the tick of a changed row out
	Lacking    Doubt = "missing"    // its record is neither withdrawn nor kept
	Unsettled  Doubt = "unsettled"  // a value stays published although its cell no longer says it
	Unanswered Doubt = "unanswered" // no answer covers its value in a column that decides about rows
)

// hold fills in Result.Doubtful.
func (c *comparison) hold() error {
	c.arrivals = c.findArrivals()
	if err := c.settleMissing(); err != nil {
		return err
	}

	t := c.newTester()
	for _, a := range c.arrivals {
		doubt, err := t.doubtOf(a)
		if err != nil {
			return err
		}
		if a.row.Doubt = doubt; doubt != "" {
			c.Doubtful = append(c.Doubtful, a.row)
		}
	}
	return nil
}

// tester has what the doubts of one comparison need.
type tester struct {
	*comparison
	others *otherRecords
	listed *listedRows
	// struck has the rows that were left out of signed drafts, and edited those whose edited drafts the log lacks.
	struck, edited []*said
	// missingWithholders has the records of the missing rows that withhold a value. A row that renames one would publish it.
	missingWithholders []*Record

	lackedByText  map[string][]*declined // see findLacked
	struckEarlier map[string]bool        // see findStruckEarlier
	afterErasure  map[string]bool        // see listsAfterErasure
	erased        map[string][]string
}

func (c *comparison) newTester() *tester {
	t := &tester{comparison: c, others: c.newOtherRecords(), listed: newListedRows(c.log.Stops), erased: map[string][]string{}}
	t.struckEarlier = c.findStruckEarlier()
	t.afterErasure = c.listsAfterErasure()

	for _, e := range c.card.Rows {
		if e.Subject == "" {
			t.struck = append(t.struck, e.Said)
		} else if e.IsEdited && !e.isLinked {
			t.edited = append(t.edited, e.Said)
		}
	}
	for _, row := range c.Rows {
		if row.Erased != nil {
			t.erased[row.Key] = row.Erased
		}
	}
	for _, p := range c.pairs {
		isMissing := !c.isPlaces && p.system == nil && p.why != Unseen && p.record.Stands() && !slices.Contains(c.card.Kept, p.record.Key())
		if isMissing && slices.ContainsFunc(c.partsOf(p.record), withholdsValue) {
			t.missingWithholders = append(t.missingWithholders, p.record)
		}
	}
	return t
}

// doubtOf returns why a row waits, or "".
func (t *tester) doubtOf(a *arrival) (Doubt, error) {
	a.row.Erased = t.erased[a.row.Key]
	switch {
	case t.isKeptOut(a):
		return HeldBefore, nil
	case t.mayBringErasedBack(a):
		return MayBePrivate, nil
	case a.row.Erased != nil && !t.log.AllowsErased:
		return HasErased, nil
	case a.row.State == New:
		if doubt, err := t.doubtOfNew(a); doubt != "" || err != nil {
			return doubt, err
		}
	case a.row.Overrides, a.losesEdits, a.pair != nil && a.pair.kept[Coded] != nil:
		return Conflict, nil
	case a.row.IsPlace && a.isNew:
		if r := t.others.withholding(false); r != nil {
			a.row.Like = r.Key()
			return MayBeWithheld, nil
		}
	}

	if !a.row.IsList && t.isMarked(a.row) {
		return Marked, nil
	}
	return "", nil
}

func (t *tester) isKeptOut(a *arrival) bool {
	isDeclined := a.isTwin || slices.ContainsFunc(a.spots, func(s *spot) bool { return s.isStruck && !a.row.IsList })
	for _, n := range slices.Concat(t.noes.find(a.marks), t.renamedNoes(a)) {
		if !t.isFreed(n) && (!isDeclined || n.By == "") {
			isDeclined = true
			a.heldBy = n.By
			a.row.KeptOutOn, a.row.WasHidden = n.On, n.By == byHiding
		}
	}
	if isDeclined || a.row.State != New {
		return isDeclined
	}
	if a.pair != nil && (t.struckEarlier[a.pair.mark()] || slices.ContainsFunc(t.struck, a.pair.says.isRowOf)) {
		return true
	}

	a.isListed = !a.row.IsList && (t.listed.hasRow(a) || t.listed.hasCell(t.in, t.in.Table.Rows[a.row.Index-1]))
	return a.isListed
}

func (t *tester) mayBringErasedBack(a *arrival) bool {
	isOfErasedRecord := t.lookalikes[a.row.Key] || a.pair != nil && a.pair.isDoubtful
	mayBeErasedPlace := a.row.IsPlace && a.isNew && t.afterErasure[a.row.Subject.String()]
	hasListedCell := a.row.State == Changed && !a.row.IsList && t.listed.hasCell(t.in, t.in.Table.Rows[a.row.Index-1])
	return isOfErasedRecord || mayBeErasedPlace || hasListedCell
}

func (t *tester) doubtOfNew(a *arrival) (Doubt, error) {
	if a.pair != nil && slices.ContainsFunc(t.edited, a.pair.says.isRowOf) {
		return MayBeWithheld, nil
	}

	twin, err := t.others.twinOf(a)
	if err != nil {
		return "", err
	}
	if twin != nil {
		a.row.Like = twin.Key()
		return Namesake, nil
	}

	// A new table of systems with places may be a withheld list that was read in another way.
	isListOfSystems := !t.isPlaces && t.log.Card == nil && hasSites(a.pair.system.Drafts[0].Body)
	if r := t.others.withholding(a.row.IsList || isListOfSystems); r != nil && (t.isPlaces || isListOfSystems) {
		a.row.Like = r.Key()
		return MayBeWithheld, nil
	}

	for _, r := range t.missingWithholders {
		if was, is := describe(r.Body), a.pair.says; was.MadeUp || is.MadeUp || was.ID == is.ID {
			a.row.Like = r.Key()
			return MayBeWithheld, nil
		}
	}
	return "", nil
}

// held returns the keys of the rows that wait, and that some choices don't settle.
func (c *comparison) held(choices Choices) map[string]bool {
	isConfirmed, isShown := setOf(choices.Confirm), setOf(choices.Shown)
	held := map[string]bool{}
	for _, a := range c.arrivals {
		switch row := a.row; {
		case isConfirmed[row.Key]:
		case row.State == Changed && choices.Keep[row.Key] && !row.IsPlace && (!row.IsList || row.Doubt != MayBePrivate):
		case row.State == Changed && choices.Keep[row.Key] && row.IsPlace && row.Doubt != Marked: // A kept place gives its list its cells.
		case isShown[row.Key]:
			held[row.Key] = true
		case row.Doubt == Marked && choices.ReviewsLater && row.Subject.IsZero():
		case row.Doubt != "":
			held[row.Key] = true
		}
	}
	return held
}

// isRowOf reports whether two bases are of one row, or of one list.
func (s *said) isRowOf(other *said) bool {
	if s.Group != "" || other.Group != "" {
		return s.Group == other.Group
	}
	return s.Name == other.Name && s.Organisation == other.Organisation || !s.MadeUp && s.ID == other.ID
}

// dropOnlyHeld takes back the doubt about a list as a whole, if only its declined places would change it.
func (c *comparison) dropOnlyHeld() error {
	isDeclined := func(row Row) bool { return row.Doubt == HeldBefore }
	isWhole := func(row Row) bool { return row.IsList }
	if !slices.ContainsFunc(c.Doubtful, isDeclined) || !slices.ContainsFunc(c.Doubtful, isWhole) {
		return nil
	}

	held := map[string]bool{}
	for _, row := range c.Doubtful {
		held[row.Key] = isDeclined(row)
	}
	without, err := c.without(c.linesOf(held))
	if err != nil {
		return err
	}
	c.isOnlyHeld = without.IsEmpty()
	return nil
}

// ChangesNothing reports whether the file is as it was, but for declined rows and for records that are kept without one.
func (r *Result) ChangesNothing() bool {
	if !r.c.isOnlyHeld && slices.ContainsFunc(r.Doubtful, func(row Row) bool { return row.Doubt != HeldBefore }) {
		return false
	}
	held := r.c.held(Choices{})
	if slices.ContainsFunc(r.Rows, func(row Row) bool { return !held[row.Key] && !row.IsKept }) {
		return false
	}
	if len(r.Lists) == 0 {
		return true
	}
	out, err := r.Drafts(Choices{Reason: "any"})
	return err == nil && len(out.New)+len(out.Changed) == 0
}

// Unconfirmed returns the rows of Doubtful that some choices don't settle.
func (r *Result) Unconfirmed(choices Choices) []Row {
	held := r.c.held(choices)
	return slices.DeleteFunc(slices.Clone(r.Doubtful), func(row Row) bool { return !held[row.Key] })
}

// Undecided returns all that somebody has yet to decide after some choices, each with its Doubt. A declined
// row is decided. A script that leaves any of these has not brought the register up to date.
func (r *Result) Undecided(choices Choices) []Row {
	choices = r.Followed(choices)
	held, isShown := r.c.held(choices), setOf(choices.Shown)
	var all []Row
	for _, a := range r.c.arrivals {
		row := a.row
		isDeclined := row.Doubt == HeldBefore || row.State == New && isShown[row.Key]
		if held[row.Key] && !isDeclined && !r.c.isOnlyHeld {
			row.Doubt = cmp.Or(row.Doubt, Unticked)
			all = append(all, row)
		}
	}
	for _, row := range r.Rows {
		if row.State == Missing && !row.IsKept && !choices.Yes[row.Key] && !choices.Keep[row.Key] {
			row.Doubt = cmp.Or(row.Doubt, Lacking)
			all = append(all, row)
		}
	}

	isSettled := choices.settled()
	for _, row := range slices.Concat(all, r.Unconfirmed(choices)) {
		isSettled[row.Key] = true // It is told once, and a yes to its note would also be one to a declined row.
	}
	for _, n := range r.Notes {
		if n.IsUnsettled && !isSettled[n.Key] {
			all = append(all, Row{Key: n.Key, Doubt: Unsettled, Line: n.Line, Sheet: n.Sheet, Name: n.Name, Subject: n.Subject})
			isSettled[n.Key] = true
		}
	}

	for _, left := range r.Report.Left {
		if left.Reason == importer.Unanswered {
			all = append(all, Row{Key: fmt.Sprint("line/", left.Line), Doubt: Unanswered, Line: left.Line, Sheet: left.Sheet, Name: left.Text})
		}
	}
	return all
}
