package update

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"time"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/assumption"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
)

// This file makes a table's next card of what a run has decided, and of the drafts that are signed with it.

// Run is what one reading of a table has decided. It lies beside drafts that are signed later. It has
// fingerprints of all their cells, also of those that somebody takes out.
type Run struct {
	// ID is made of the content.
	ID    string `json:"-"`
	Table string `json:"table"`
	// IsNamed says that somebody has chosen that name. Otherwise it may give way to another.
	IsNamed bool `json:"named,omitempty"`
	// IsCompared says that the run has read the town's records and cards.
	IsCompared bool `json:"compared,omitempty"`
	// Base is the version of the card that it has read, or that its mapping carries. BaseMapping is the
	// fingerprint of the mapping that this card had.
	Base        uint64 `json:"base,omitempty"`
	BaseMapping string `json:"base_mapping,omitempty"`
	// Card is the next card, without the new rows.
	Card *Card    `json:"card"`
	New  []*entry `json:"new,omitempty"`
	// Marks has, for each of those, what its row is known by, or each of its places. What is not signed is declined.
	Marks map[string][]declined `json:"marks,omitempty"`
	// Confirmed has the marks of those that may go out although something speaks against them.
	Confirmed []string `json:"confirmed,omitempty"`
	// IsPublic says that its drafts need no review.
	IsPublic bool `json:"public,omitempty"`
	// IsUpdate says that the town has published the table before.
	IsUpdate bool `json:"update,omitempty"`
	// Dated is the day or year that the table states of itself, or "".
	Dated string `json:"dated,omitempty"`

	// Read is the linked card that the run has read, or nil. A run from a file lacks it.
	Read *Card  `json:"-"`
	noes string // see noesOf
	// IsUnreviewed says that its drafts must not be signed as they are, because nobody has read their review.
	IsUnreviewed bool `json:"-"`
	// Unticked has the marks of the new rows that a review has shown, and that have got no tick.
	Unticked []string `json:"-"`
	// Margins has those of the new rows that are not signed yet, by their marks. The ID is not made of them.
	Margins map[string][]draft.Margin `json:"-"`

	written []byte // what ParseRun has read, without the margins
}

// ParseRun reads what Format has written. Its errors wrap ErrCard.
func ParseRun(content []byte) (*Run, error) {
	content, margins, _ := bytes.Cut(content, []byte("\n"))
	r := &Run{ID: runID(content), written: content}
	err := json.Unmarshal(content, r)
	if err == nil && len(margins) > 0 {
		err = json.Unmarshal(margins, &r.Margins)
	}
	if err != nil {
		return nil, fmt.Errorf("%w: %w", ErrCard, err)
	}
	if r.Card == nil || slices.ContainsFunc(r.New, isBroken) {
		return nil, fmt.Errorf("%w: it is damaged", ErrCard)
	}

	if err := r.Card.check(); err != nil || r.Card.Layout == cardLayout {
		return r, err
	}
	return r, r.takeLayout1(content)
}

func runID(content []byte) string { return fmt.Sprintf("%.6x", sha256.Sum256(content)) }

// key stands for the run in a card. Unlike its ID, it is not made of the cells, of which some may be withheld later.
func (r *Run) key() string {
	parts := []string{fmt.Sprint(r.Base), r.Card.Mapping}
	for _, e := range r.New {
		parts = append(parts, e.Mark)
	}
	return fingerprint(parts...)
}

// IsOpenIn reports whether a card, which may be nil, was written for the run, and still takes its drafts.
func (r *Run) IsOpenIn(card *Card) bool { return card != nil && slices.Contains(card.Runs, r.key()) }

// Format returns the run as one line of JSON, and its margins as a second one.
func (r *Run) Format() []byte {
	if len(r.Margins) == 0 {
		return r.withoutMargins()
	}
	margins, _ := json.Marshal(r.Margins) // They have only texts and numbers.
	return slices.Concat(r.withoutMargins(), []byte("\n"), margins)
}

func (r *Run) withoutMargins() []byte {
	if r.written != nil {
		return r.written
	}
	content, _ := json.Marshal(r) // It has only texts, numbers and bodies.
	return content
}

// Conclude completes the outcome's Run with the table's name and its decisions, and notes the run on
// each new draft. Call it once, and after SetApart.
func (o *Outcome) Conclude(name string, isNamed bool, decisions Decisions) {
	r := o.Run
	r.Table, r.IsNamed, r.Card.Decisions = name, isNamed, decisions

	isDrafted := map[string]bool{}
	for _, d := range o.New {
		isDrafted[o.pairs[d].mark()] = true
	}
	r.New = slices.DeleteFunc(r.New, func(e *entry) bool { return !isDrafted[e.Mark] })
	if len(o.New) == 0 {
		return
	}

	r.ID = runID(r.withoutMargins())
	for _, d := range o.New {
		assumption.NoteOrigin(d, assumption.Origin{Table: name, Run: r.ID, Row: o.pairs[d].mark(), IsList: o.of.isPlaces})
	}
}

func (p *pair) mark() string { return markOf(p.system.Drafts[0].Body) }

// noesOf stands for the rows that some cards have declined.
func noesOf(cards []*Card) string {
	var all []string
	for _, card := range cards {
		for _, row := range card.Declined {
			all = append(all, row.key())
		}
	}
	slices.Sort(all)
	return fingerprint(all...)
}

// IsCurrent reports whether the town's cards still say what a run has read of them.
func (r *Run) IsCurrent(cards []*Card) bool {
	version := uint64(0)
	for _, card := range cards {
		if card.Name == r.Table {
			version = card.Version
		}
	}
	return version == r.Base && noesOf(cards) == r.noes
}

// Decides reports whether somebody has decided or declined something in the run, which its card lacks.
func (r *Run) Decides() bool {
	was := r.Read
	if was == nil || !was.IsVouched {
		return true
	}
	return r.Card.Sealed().Disagreements(was.Sealed()) != nil || len(r.Card.Sealed().Columns) != len(was.Sealed().Columns) ||
		!slices.Equal(r.Card.Unseen, was.Unseen) || r.Card.HasHadMargin != was.HasHadMargin || noesOf([]*Card{r.Card}) != noesOf([]*Card{was})
}

// IsAllPrivate reports whether the run has declined rows, and no new one that may be signed.
func (r *Run) IsAllPrivate() bool { return len(r.New) == 0 && len(r.Card.Declined) > 0 }

// OnlyNoes returns the card that the run has read, with the rows that it declines and the columns and values that
// it keeps private. It returns nil if there is no such card, or nothing to add.
func (r *Run) OnlyNoes() *Card {
	if r.Read == nil || !r.Read.IsVouched {
		return nil
	}

	next, was := r.Read.clone(), r.Read.Sealed()
	next.addNoes(r.Card)
	within := r.Card.Sealed().Within(was)
	isNarrower := !next.IsBegun() && slices.ContainsFunc(within.Disagreements(was), func(d mapping.Disagreement) bool { return d.HoldsBack })
	if isNarrower {
		next.Mapping, next.Offered = string(within.Format(nil)), nil
	}
	next.Unseen = union(next.Unseen, r.Card.Unseen)
	isAsRead := slices.Equal(next.Unseen, r.Read.Unseen) && next.HasHadMargin == r.Read.HasHadMargin
	if !isNarrower && isAsRead && noesOf([]*Card{next}) == noesOf([]*Card{r.Read}) {
		return nil
	}
	next.rememberUses(r.Read)
	r.noteOnlyNoes(next)
	return next
}

// noteOnlyNoes lets the run go on from the next version of a card, if only its own noes have changed that.
func (r *Run) noteOnlyNoes(next *Card) {
	if r.hasRead(next) {
		next.noteRun(r.keyAt(next.Version + 1))
	}
}

func (r *Run) keyAt(version uint64) string { return fingerprint(r.key(), fmt.Sprint(version)) }

// hasRead reports whether the run knows all that a card says.
func (r *Run) hasRead(card *Card) bool {
	return r.IsCompared && (r.Base == card.Version || slices.Contains(card.Runs, r.keyAt(card.Version)))
}

func (k *Card) noteRun(key string) {
	const mostRuns = 20
	k.Runs = append(k.Runs[max(0, len(k.Runs)-mostRuns+1):], key)
}

// Fits reports whether the run's new rows may be signed while a card, which may be nil, says what it does.
func (r *Run) Fits(card *Card) bool {
	switch {
	case card == nil:
		return r.BaseMapping == ""
	case r.hasRead(card):
		return true
	case card.IsBegun():
		ours, theirs := r.Card.Sealed(), card.Sealed()
		return r.Base == card.Version || !slices.ContainsFunc(ours.Columns, func(c mapping.Column) bool {
			return c.To.IsPublished() && theirs.ColumnLike(c.Head).IsPrivate()
		})
	case !card.IsVouched:
		return false
	case r.IsOpenIn(card), r.IsCompared && r.Base > 0:
		return fingerprint(card.Mapping) == r.BaseMapping || r.Card.Sealed().Disagreements(card.Sealed()) == nil
	}
	return false
}

// Apply returns the card that follows old, which may be nil, if some numbered drafts are signed. They may be
// only some of the run's, and somebody may have edited them. files has their attachments.
func (r *Run) Apply(old *Card, drafts []*draft.Draft, files declaration.Getter, now time.Time) (*Card, error) {
	next, isWhole := r.begin(old)
	isAmended := map[string]bool{}
	gained := map[string][]string{} // the new assessments of each system
	for _, d := range drafts {
		isAmended[d.Subject.String()] = d.Operation != declaration.Publish
		if covers := d.Body.GetAssessment().GetCovers(); len(covers) == 1 && d.Operation == declaration.Publish {
			gained[covers[0]] = append(gained[covers[0]], d.Subject.String())
		}
	}

	var underway []*entry
	for _, e := range next.Rows {
		switch {
		case e.Pending == nil || !isWhole:
		case slices.ContainsFunc(slices.Collect(maps.Keys(e.Pending.After)), func(subject string) bool { return isAmended[subject] }):
			underway = append(underway, e)
		case len(e.Pending.After) == 0 && gained[e.Subject] != nil:
			e.Pending = &pending{Said: e.Pending.Said, After: map[string]uint32{}}
			for _, subject := range gained[e.Subject] {
				e.Pending.After[subject] = 0
			}
			underway = append(underway, e)
		default:
			e.Pending = nil
		}
	}

	c := newComparison(Log{Attachment: files})
	added, unseen, err := r.addNew(c, next, r.recordsByRow(drafts, now), now)
	if err != nil {
		return nil, err
	}
	if !isWhole {
		if fingerprint(old.Mapping) != r.BaseMapping || old.Offered != nil {
			return next, nil
		}
		next.Decisions = r.Card.Decisions // Nobody has decided anything else since the run.
	}

	if old == nil || !old.HasRecords() {
		next.Unseen = slices.Compact(slices.Sorted(slices.Values(append(unseen, next.Unseen...))))
	}
	next.offer(old, append(underway, added...))
	next.rememberUses(old)
	return next, nil
}

// begin returns the card to which the new rows are added. isWhole says that it has the run's decisions.
// Otherwise another run has written since, or a part of this one has.
func (r *Run) begin(old *Card) (next *Card, isWhole bool) {
	next, isWhole = r.Card.clone(), true
	switch {
	case old == nil:
	case r.hasRead(old):
	case old.IsBegun():
		next.Declined = slices.Clone(old.Declined)
		next.HasHadMargin = old.HasHadMargin
		next.addNoes(r.Card)
	default:
		next, isWhole = old.clone(), false
		next.addNoes(r.Card)
	}

	if old != nil && isWhole && r.Base != old.Version { // Its noes were written meanwhile.
		next.addNoes(old)
	}

	next.Name, next.IsVouched = r.Table, true
	if old != nil {
		next.Name, next.Version = old.Name, old.Version
	}
	return next, isWhole
}

// recordsByRow returns the first revisions that some drafts will be, by the marks of their rows. A row's own comes first.
func (r *Run) recordsByRow(drafts []*draft.Draft, now time.Time) map[string][]*Record {
	byRow := map[string][]*Record{}
	for _, d := range drafts {
		if origin, _ := assumption.OriginOf(d); origin.Run == r.ID && r.ID != "" && d.Operation == declaration.Publish {
			byRow[origin.Row] = append(byRow[origin.Row], &Record{Record: draft.Peek(d, "", now)})
		}
	}

	for _, records := range byRow {
		rank := func(r *Record) int {
			return slices.Index([]declaration.Kind{declaration.Deployment, declaration.Service, declaration.DataUse, declaration.Assessment}, kindOf(r.Body))
		}
		slices.SortStableFunc(records, func(a, b *Record) int { return cmp.Compare(rank(a), rank(b)) })
	}
	return byRow
}

// addNew gives a card the run's new rows. It returns those that are signed now, and the headers of the
// columns whose cells somebody has taken out of all their drafts.
func (r *Run) addNew(c *comparison, next *Card, byRow map[string][]*Record, now time.Time) (added []*entry, unseen []string, _ error) {
	isSigned, isWaiting := map[string]bool{}, map[string]bool{}
	for _, e := range next.Rows {
		isSigned[e.Said.key()] = isSigned[e.Said.key()] || e.isLinked
		isWaiting[e.Said.key()] = isWaiting[e.Said.key()] || !e.isLinked
	}

	seen := newColumnsSeen(r.Card.Sealed())
	isReplaced, isOpen := map[string]bool{}, false
	signed := map[string]map[string]bool{}
	var struck []*entry
	for _, row := range r.New {
		records := byRow[row.Mark]
		if records == nil || kindOf(records[0].Body) != row.Said.kind() {
			isOpen = isOpen || !isSigned[row.Said.key()]
			if !isSigned[row.Said.key()] && !isWaiting[row.Said.key()] {
				struck = append(struck, &entry{Mark: row.Mark, Said: row.Said.identity()})
				signed[row.Mark] = nil
			}
			continue
		}

		e := newEntry(records[0].Key(), records[0].Body)
		var err error
		if e.Said, err = c.compact(row.Said, records, neverMerged); err != nil {
			return nil, nil, err
		}
		e.IsEdited = isEdited(e.Said, records)
		sites, _ := c.sitesOf(records[0]) // Sending reports a list that can't be read.
		signed[row.Mark] = marksOfSigned(e, r.Marks[row.Mark], sites)
		seen.note(row.Said, records, sites)
		added = append(added, e)
		isReplaced[row.Said.key()] = true
	}

	next.Rows = slices.DeleteFunc(next.Rows, func(e *entry) bool { return !e.isLinked && isReplaced[e.Said.key()] })
	next.Rows = slices.Concat(next.Rows, added, struck)
	r.declineUnsigned(next, signed, now)
	key := r.key()
	next.Runs = slices.DeleteFunc(next.Runs, func(other string) bool { return other == key })
	if len(added) > 0 || isOpen { // The signing may also stop halfway.
		next.noteRun(key)
	}
	return added, seen.takenOut(), nil
}

// isEdited reports whether a row's records may say less than its compact base.
func isEdited(base *said, records []*Record) bool {
	return slices.ContainsFunc(records, withholdsValue) || base.differsFromRecords() || base.Places != nil
}

// differsFromRecords reports whether a compact base says something else than the revisions that it names.
func (s *said) differsFromRecords() bool {
	return slices.ContainsFunc(s.Bodies, func(b stored) bool { return b.Body != nil })
}

func withholdsValue(r *Record) bool { return len(r.Body.GetWithheld()) > 0 }

// key is equal for the bases of one row in one file.
func (s *said) key() string {
	if s.Group != "" {
		return s.Group
	}
	return s.ID + s.Name + s.Organisation
}

// columnsSeen notes which columns have cells in the rows that are signed, and which in their records.
type columnsSeen struct {
	columns          []usedColumn
	inRows, inPublic map[string]bool
}

func newColumnsSeen(m *mapping.Mapping) *columnsSeen {
	s := &columnsSeen{inRows: map[string]bool{}, inPublic: map[string]bool{}}
	for _, column := range m.Columns {
		if column.To.IsPublished() {
			s.columns = append(s.columns, newUsedColumn(column, 0))
		}
	}
	return s
}

func (s *columnsSeen) note(row *said, records []*Record, sites []*declarationv1.Site) {
	s.columns = slices.DeleteFunc(s.columns, func(column usedColumn) bool { return s.inPublic[column.title] })
	if len(s.columns) == 0 {
		return
	}

	places := slices.Clone(row.body(declaration.Deployment).GetDeployment().GetSites())
	for _, place := range row.Places {
		places = append(places, place.site())
	}
	file, public := traces{row.whole(), fieldsOfSites(places)}, tracesOf(records, sites)
	for _, column := range s.columns {
		s.inRows[column.title] = s.inRows[column.title] || file.of(column) != nil
		s.inPublic[column.title] = public.of(column) != nil || column.isWithheldIn(records)
	}
}

func (s *columnsSeen) takenOut() (headers []string) {
	for _, column := range s.columns {
		if s.inRows[column.title] && !s.inPublic[column.title] {
			headers = append(headers, column.title)
		}
	}
	return headers
}

// offer lets the card's new yeses count only once the log has one of some rows' drafts. Its noes count at once.
func (k *Card) offer(old *Card, underway []*entry) {
	ours := k.Sealed()
	if !ours.IsDecided() { // She has said yes before the signature, which covers the rows that she has seen.
		ours.AsksPublic = true
		k.Mapping = string(ours.Format(nil))
	}
	k.Offered = nil
	for _, e := range k.Rows {
		e.Offers = false
	}

	earlier, base := &mapping.Mapping{}, uint64(0)
	if old != nil {
		earlier, base = old.Sealed(), old.Version
	}
	within := string(ours.Within(earlier).Format(nil))
	if len(underway) == 0 || within == k.Mapping {
		return
	}

	k.Offered = &Offered{k.Decisions, base}
	k.Mapping = within
	for _, e := range underway {
		e.Offers = true
	}
}
