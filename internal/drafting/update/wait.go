package update

import (
	"fmt"
	"slices"

	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/cell"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/table"
)

// This file decides which rows wait for a yes. It does so for systems, data uses and places alike.

// Doubt says why a row waits.
type Doubt string

// The doubts, of which an earlier one counts more. All covers only Unticked, and MayBeRenamed once the
// missing rows are withdrawn or kept. Every other row needs a yes to its own key.
const (
	HeldBefore    Doubt = "held"              // it was declined, so it stays out and nobody is asked
	MayBePrivate  Doubt = "erased_or_private" // see erased.go
	Shifted       Doubt = "shifted"           // see shifted.go
	Drafted       Doubt = "drafted"           // it was struck from drafts, or edited in drafts that the log lacks
	Namesake      Doubt = "namesake"          // another record has its name or its place
	MayBeWithheld Doubt = "withheld"          // it may have places or a value that the town withholds
	Untraced      Doubt = "untraced"          // see untraced.go
	MayBeRenamed  Doubt = "renamed"           // it is new while another row is missing
	Conflict      Doubt = "conflict"          // its change would undo a correction, or contradict a code that must stay
	Adopted       Doubt = "adopted"           // it differs from a record that an earlier release has imported
	Unticked      Doubt = "new"               // it is new, or may be another thing under a published row's id or place

	// These are only among the rows of Result.Undecided.
	Lacking    Doubt = "missing"    // its record is neither withdrawn nor kept
	Unsettled  Doubt = "unsettled"  // a value stays published although its cell no longer says it
	Unanswered Doubt = "unanswered" // no answer covers its value in a column that decides about rows
)

// IsTicking reports whether a yes for each new row takes the place of the questions about all rows.
func (r *Result) IsTicking() bool { return !r.c.log.AllowsNew }

// hold fills in Result.Doubtful, and gives the rows their rare cells.
func (c *comparison) hold() error {
	c.indexNoes()
	if err := c.findShifted(); err != nil {
		return err
	}
	c.carrySecrets()
	c.arrivals = c.findArrivals()
	c.findPrivate(c.arrivals)
	c.markKept()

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

	if c.log.HasPerson && c.Known > 0 {
		c.noteRare()
	}
	return nil
}

// markKept marks the missing rows whose records somebody has kept.
func (c *comparison) markKept() {
	isKept := setOf(c.card.Kept)
	for i, row := range c.Rows {
		c.Rows[i].IsKept = row.State == Missing && isKept[row.Key]
	}
}

// tester has what the doubts of one comparison need.
type tester struct {
	*comparison
	others  *otherRecords
	listed  *listedRows
	drafted []*said // the rows that were in drafts, and are not signed
	// missing has the rows that no row of the file continues. That of a place or a declined row lacks its id.
	missing []*said
	// missingWithholders has the records of those that withhold a value. A row that renames one would publish it.
	missingWithholders []*Record
	texts              map[string]bool // see declinedTexts
	struck             map[string]bool // see struckEarlier
	lost               map[string]bool // see lostChanges
	afterErasure       map[string]bool // see listsAfterErasure
	grades             grades
	markings           markings
	isRenumbered       bool // a published system has another id, so different ids settle nothing
	hidden, aside      hiddenRows
	untraced           untracedRows
	hasTurned          bool    // see hasTurnedPrivate and hasLostMarks
	orphans            []*said // see findOrphans
}

func (c *comparison) newTester() *tester {
	t := &tester{comparison: c, others: c.newOtherRecords(), listed: newListedRows(c.log.Stops), texts: c.declinedTexts()}
	t.orphans = append(c.findOrphans(), c.erasedOrphans()...)
	t.struck = c.struckEarlier()
	t.lost = c.lostChanges()
	t.afterErasure = c.listsAfterErasure()
	t.grades, t.markings = c.findGrades(), c.findMarkings()
	t.isRenumbered = !c.isPlaces && slices.ContainsFunc(c.pairs, func(p *pair) bool {
		return p.candidate != nil && p.system != nil && !p.says.MadeUp && !p.base.MadeUp && p.says.ID != p.base.ID
	})
	t.hidden, t.aside = c.indexHidden()
	t.untraced = c.indexUntraced()
	t.hasTurned = c.log.AllowsNew && (c.hasTurnedPrivate() || c.hasLostMarks())
	c.needsOwnYes = map[string]bool{}
	isEdited := map[string]bool{}
	for _, e := range c.card.Rows {
		isEdited[e.Subject] = e.IsEdited || c.saysMoreThanRecords(e)
		if e.Subject == "" || e.IsEdited && !e.isLinked {
			t.drafted = append(t.drafted, e.Said)
		}
		if e.Subject == "" && !slices.ContainsFunc(c.pairs, func(p *pair) bool { return p.system != nil && p.says.isRowOf(e.Said) }) {
			t.orphans = append(t.orphans, e.Said) // It was struck, and may have another name now.
		}
	}

	for _, row := range c.missingDeclined() {
		t.missing = append(t.missing, &said{MadeUp: !row.HasID})
	}
	if len(c.vanishedHidden()) > 0 {
		t.missing = append(t.missing, &said{MadeUp: true})
	}
	for _, row := range c.mayBeRenamed() {
		was := &said{MadeUp: true}
		if r := c.bySubject[row.Key]; r != nil && !c.isPlaces {
			was = describe(r.Body)
			if slices.ContainsFunc(c.partsOf(r), withholdsValue) {
				t.missingWithholders = append(t.missingWithholders, r)
			} else if isEdited[row.Key] { // Its row may still have what she took out of the draft.
				t.orphans = append(t.orphans, was)
			}
		}
		t.missing = append(t.missing, was)
	}
	return t
}

// saysMoreThanRecords reports whether an entry's row had something that its records lack. An assessment that an update
// has added names no revision, because its number was not known yet.
func (c *comparison) saysMoreThanRecords(e *entry) bool {
	for i, b := range e.Said.Bodies {
		isAdded := b.Body.GetAssessment() != nil && (e.Said.Of == nil || e.Said.Of[i].Subject == "") &&
			e.isLinked && c.assessmentsOf(c.bySubject[e.Subject]) != nil
		if b.Body != nil && !isAdded {
			return true
		}
	}
	return false
}

// mayBeRenamed returns the missing rows that a new one may continue.
func (c *comparison) mayBeRenamed() (rows []Row) {
	for _, row := range c.Rows {
		if row.State == Missing && !row.IsKept && row.Line == 0 {
			rows = append(rows, row)
		}
	}
	for _, n := range c.Notes {
		if n.Why == Untold && !c.isPlaces {
			rows = append(rows, Row{Key: n.Key})
		}
	}
	return rows
}

// doubtOf returns why a row waits, or "".
func (t *tester) doubtOf(a *arrival) (Doubt, error) {
	switch {
	case t.isDeclined(a):
		return HeldBefore, nil
	case t.lookalikes[a.row.Key], a.pair != nil && a.pair.isDoubtful:
		return MayBePrivate, nil
	case a.row.State == Changed && !a.row.IsList && t.listed.hasCell(t.in, t.in.Table.Rows[a.row.Index-1]):
		return MayBePrivate, nil
	case t.isMarkedSecret(a.row), a.losesEdits, a.row.State == Changed && t.lost[a.row.Subject.String()]:
		t.needsOwnYes[a.row.Key] = true
		return MayBePrivate, nil
	case t.wasHidden(a), t.mayBeTwin(a), t.isGradedOtherwise(a.row), a.row.IsPlace && a.isNew && t.afterErasure[a.row.Subject.String()]:
		return MayBePrivate, nil
	case t.hasTurned && a.row.State == New && !a.row.IsList && !t.isFreedByRule(a):
		t.needsOwnYes[a.row.Key] = true
		return Shifted, nil
	case t.shifts.isSure(a.row.Key) && !t.isFreedByRule(a):
		if a.row.State == New && t.texts[a.marks.text] { // That is the likelier cause.
			return MayBePrivate, nil
		}
		return Shifted, nil
	case a.row.State == New:
		if doubt, err := t.doubtOfNew(a); doubt != "" || err != nil {
			return doubt, err
		}
	case a.row.Overrides, a.pair != nil && a.pair.kept[Coded] != nil:
		return Conflict, nil
	case t.IsAdoption && !t.log.HasPerson && a.pair != nil && t.differs(a.pair):
		return Adopted, nil
	}

	if a.row.State == Changed && a.row.IsPlace && a.isNew { // It agrees with its place in only one of id, point and name.
		if r := t.others.withholding(false); r != nil {
			a.row.Like = r.Key()
			return MayBeWithheld, nil
		}
	}

	// A declined row may have a published row's id, and so stand for a change of that record under any name.
	if isRenamed := a.row.State == Changed && a.pair != nil && a.marks.all != nil; isRenamed && t.missingDeclined() != nil {
		return MayBeRenamed, nil
	}

	if t.shifts[a.row.Key] != nil && a.row.State != New {
		return Shifted, nil
	}
	if a.isNew && !a.row.IsList && !t.log.AllowsNew {
		return Unticked, nil
	}
	return "", nil
}

func (t *tester) isDeclined(a *arrival) bool {
	isDeclined := a.isTwin
	for _, n := range t.noes.find(a.marks) {
		if !t.isFreed(n, a) && (!isDeclined || n.By == "") {
			isDeclined = true
			a.heldBy = n.By
		}
	}
	if isDeclined || a.row.State != New || a.row.IsList {
		return isDeclined
	}

	a.isListed = t.listed.hasRow(a) || t.listed.hasCell(t.in, t.in.Table.Rows[a.row.Index-1])
	return a.isListed
}

func (t *tester) doubtOfNew(a *arrival) (Doubt, error) {
	a.wasStruck = a.pair != nil && t.struck[a.pair.mark()]
	if a.wasStruck || a.pair != nil && slices.ContainsFunc(t.drafted, a.pair.says.isRowOf) {
		return Drafted, nil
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

	isOrphan := func(was *said) bool { return !t.isPlaces && (was.MadeUp || was.ID == a.pair.says.ID) }
	if t.texts[a.marks.text] {
		return MayBePrivate, nil
	}
	if slices.ContainsFunc(t.orphans, isOrphan) {
		t.needsOwnYes[a.row.Key] = true
		return MayBeRenamed, nil
	}

	mayBe := func(was *said) bool {
		return t.isPlaces || t.isRenumbered || was.MadeUp || a.pair.says.MadeUp || was.ID == a.pair.says.ID
	}
	for _, r := range t.missingWithholders {
		if mayBe(describe(r.Body)) {
			a.row.Like = r.Key()
			return MayBeWithheld, nil
		}
	}
	if !a.row.IsList && slices.ContainsFunc(t.missing, mayBe) {
		t.needsOwnYes[a.row.Key] = t.untraced.has(a)
		return MayBeRenamed, nil
	}
	if t.untraced.has(a) {
		return Untraced, nil
	}
	return "", nil
}

// isRowOf reports whether two bases are of one row, or of one list.
func (s *said) isRowOf(other *said) bool {
	if s.Group != "" || other.Group != "" {
		return s.Group == other.Group
	}
	return s.Name == other.Name && s.Organisation == other.Organisation || !s.MadeUp && s.ID == other.ID
}

// differs reports whether a system's row, or a published place or the cells of a list, would change its record.
func (c *comparison) differs(p *pair) bool {
	return !c.isPlaces || p.drafts != nil || slices.ContainsFunc(c.Rows, func(row Row) bool {
		return row.State == Changed && row.Subject == p.record.Statement.Subject
	})
}

// held returns the keys of the rows that wait, and that some choices don't settle.
func (c *comparison) held(choices Choices) map[string]bool {
	isConfirmed := setOf(choices.Confirm)
	areMissingSettled := c.areMissingSettled(choices)
	held := map[string]bool{}
	for _, row := range c.Doubtful {
		switch {
		case isConfirmed[row.Key]:
		case row.IsPlace && (row.Doubt == Shifted || c.needsOwnYes[row.Key]): // Its list would take its cells, even if the place is kept.
			held[row.Key] = true
		case row.State == Changed && choices.Keep[row.Key] && (!row.IsList || row.Doubt != MayBePrivate):
		case row.Doubt == Unticked && isConfirmed[All]:
		case row.Doubt == MayBeRenamed && areMissingSettled && !c.needsOwnYes[row.Key] && (isConfirmed[All] || c.log.AllowsNew):
		default:
			held[row.Key] = true
		}
	}

	if isConfirmed[All] && !c.shifts.hasTaker(held) {
		for _, row := range c.Doubtful {
			if row.Doubt == Shifted && !c.shifts.isSure(row.Key) && !c.needsOwnYes[row.Key] {
				delete(held, row.Key)
			}
		}
	}
	return held
}

// areMissingSettled reports whether some choices withdraw or keep all that a new row may continue.
func (c *comparison) areMissingSettled(choices Choices) bool {
	isOpen := func(row Row) bool { return !choices.Yes[row.Key] && !choices.Keep[row.Key] }
	return c.missingDeclined() == nil && len(c.vanishedHidden()) == 0 && !slices.ContainsFunc(c.mayBeRenamed(), isOpen)
}

// Plain returns the keys of the rows that wait and of which nothing warns, given what some choices
// withdraw. "Tick all" means only these.
func (r *Result) Plain(choices Choices) map[string]bool {
	held := r.c.held(Choices{Yes: choices.Yes, Confirm: []string{All}})
	plain := map[string]bool{}
	for _, row := range r.Doubtful {
		plain[row.Key] = !held[row.Key] && row.Rare == nil && row.Erased == nil
	}
	return plain
}

// HasFreshDoubts reports whether a row waits that was not declined. Without one, nobody need be asked.
func (r *Result) HasFreshDoubts() bool {
	return !r.c.isOnlyHeld && slices.ContainsFunc(r.Doubtful, func(row Row) bool { return row.Doubt != HeldBefore })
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
	if r.HasFreshDoubts() {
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
	all := slices.DeleteFunc(r.Unconfirmed(choices), func(row Row) bool { return row.Doubt == HeldBefore || r.c.isOnlyHeld })
	for _, row := range r.Rows {
		if row.State == Missing && !row.IsKept && !choices.Yes[row.Key] && !choices.Keep[row.Key] {
			row.Doubt = Lacking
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

// HoldsRows reports whether a new row waits that some choices don't confirm. It may be a missing
// row under another name, so nothing should be withdrawn wholesale.
func (r *Result) HoldsRows(choices Choices) bool {
	return slices.ContainsFunc(r.Unconfirmed(choices), func(row Row) bool { return row.State == New && row.Doubt != HeldBefore })
}

// linesOf returns the lines of the rows with some keys. Those of a new list are all its places'.
func (c *comparison) linesOf(keys map[string]bool) map[importer.Line]bool {
	lines := map[importer.Line]bool{}
	for _, a := range c.arrivals {
		switch {
		case !keys[a.row.Key]:
		case a.row.IsList:
			for _, s := range a.spots {
				lines[importer.Line{Sheet: s.place.Sheet, Number: s.place.Line}] = true
			}
		case a.row.State == New || a.row.IsPlace:
			lines[importer.Line{Sheet: a.row.Sheet, Number: a.row.Line}] = true
		}
	}
	return lines
}

// CountConfirmed lets Report.Cells count the rows that have a yes already. keys is as Choices.Confirm.
func (r *Result) CountConfirmed(keys []string) {
	if r.c != nil && keys != nil {
		r.c.countHeld(Choices{Confirm: keys})
	}
}

// countHeld takes the rows and words that have no yes out of the account, and returns the lines of those rows.
func (c *comparison) countHeld(choices Choices) map[importer.Line]bool {
	lines := c.linesOf(c.held(choices))
	staysOut := map[int]bool{}
	for _, p := range c.pairs {
		isErased := p.candidate != nil && p.system != nil && p.record.Body == nil
		if isErased {
			staysOut[p.system.Row] = true
		}
		if isErased || p.candidate != nil && declaration.WithholdsSites(p.record.Body) {
			for _, s := range p.new {
				staysOut[s.place.Row] = true
			}
		}
	}

	var rows []int
	for i, row := range c.in.Table.Rows {
		if staysOut[i+1] || len(lines) > 0 && lines[lineOf(row)] {
			rows = append(rows, i+1)
		}
	}

	var notAdded map[string]int
	if !choices.AddWords {
		notAdded = c.offeredCells(lines)
	}
	c.trace.Hold(rows, notAdded)
	return lines
}

// without returns the comparison that gives the drafts while some rows are held. A place also counts
// in its list's devices, details and tallies, so a list is compared again as if the file lacked those rows.
func (c *comparison) without(lines map[importer.Line]bool) (*comparison, error) {
	if !c.isPlaces || len(lines) == 0 {
		return c, nil
	}
	opt, log := c.given.opt, c.given.log
	opt.Held, log.Attachment = lines, c.attachment
	without := newComparison(log)
	without.revisions = c.revisions
	return without, without.run(c.in, opt, c.given.memory)
}

// offeredCells counts the cells that would be published only as words, which their records are offered.
// It leaves out the rows in some lines.
func (c *comparison) offeredCells(but map[importer.Line]bool) map[string]int {
	counts := map[string]int{}
	for _, p := range c.pairs {
		for _, column := range c.used {
			isOffered := func(o Cell) bool { return fingerprint(table.Key(o.Column)) == column.head }
			if column.to != mapping.Text || !slices.ContainsFunc(p.offered, isOffered) {
				continue
			}
			rows := map[int]bool{p.system.Row: true}
			for _, s := range p.new {
				rows[s.place.Row] = true
			}
			for index := range rows {
				row := c.in.Table.Rows[index-1]
				if cell.Said(row.Cell(column.index)) && !but[lineOf(row)] {
					counts[column.title]++
				}
			}
		}
	}
	return counts
}

func setOf(keys []string) map[string]bool {
	set := make(map[string]bool, len(keys))
	for _, key := range keys {
		set[key] = true
	}
	return set
}
