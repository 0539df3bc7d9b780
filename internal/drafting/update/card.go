package update

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
)

// cardLayout is that of a card's content. A program refuses a later one.
const cardLayout = 2

// ErrCard means that the content of a card, or of a run, can't be read.
var ErrCard = errors.New("the card of a table can't be read")

// Card is what a town has decided about one table. Its content is JSON, in which a fingerprint stands
// for each cell. CARD.md has the format.
type Card struct {
	// These are of the signed envelope. See package register/card.
	Name          string `json:"-"`
	Version       uint64 `json:"-"`
	IsVouched     bool   `json:"-"`
	MayBeOutdated bool   `json:"-"`

	Layout int `json:"layout"`
	Decisions
	// Offered has the yeses that came with drafts. Link lets them count once the log has one of those.
	Offered  *Offered   `json:"offered,omitempty"`
	Rows     []*entry   `json:"rows,omitempty"`
	Declined []declined `json:"declined,omitempty"`
	// HasHadMargin says that a row of one of the table's files had a margin.
	HasHadMargin bool `json:"margin,omitempty"`
	// NeedsReview says that release 0.9.0 had doubts about some rows, which nobody has read since.
	NeedsReview bool `json:"review,omitempty"`
	// Former has the columns that the table has published, and no longer does in that way.
	Former []former `json:"former,omitempty"`
	// Kept has the keys of the missing rows whose records somebody has kept.
	Kept []string `json:"kept,omitempty"`
	// Runs has the keys of the runs of which some drafts are not signed yet.
	Runs []string `json:"runs,omitempty"`
}

// addNoes adds all that another card keeps from going out.
func (k *Card) addNoes(other *Card) {
	k.Declined = withDeclined(k.Declined, other.Declined)
	k.HasHadMargin = k.HasHadMargin || other.HasHadMargin
}

// Decisions say how a table is read, and what of it may go out.
type Decisions struct {
	// Mapping is the file of a sealed mapping.
	Mapping string `json:"mapping"`
	// Unseen has the headers of the columns that have a meaning, although nobody has agreed to any of
	// their cells. Such a column is undecided as soon as it is filled.
	Unseen []string `json:"unseen,omitempty"`
	// Sheets has the sheetMark of each sheet, if the table is joined of several.
	Sheets []string `json:"sheets,omitempty"`
	// OtherSheets has that of each sheet which the workbook has had beside the chosen ones.
	OtherSheets []string `json:"other_sheets,omitempty"`
	// WithYes is what importer.Input.ColumnsWithYes has returned.
	WithYes []string `json:"with_yes,omitempty"`
	// Register is the format of the known register in whose shape the table's file is, or is "".
	Register string `json:"register,omitempty"`
	// Only and As are those of importer.Options.
	Only string `json:"only,omitempty"`
	As   string `json:"as,omitempty"`
	// IsMixed says that the rows are systems of several types.
	IsMixed bool `json:"mixed,omitempty"`
	// WasUnattended is that of importer.Input.
	WasUnattended bool `json:"unattended,omitempty"`
}

// SharesFormat reports whether the table is in the shape of the known register that has some format.
func (d Decisions) SharesFormat(format string) bool { return d.Register != "" && d.Register == format }

// Suggested returns the decisions that a card suggests. If it is only begun, they don't count yet.
func (k *Card) Suggested() Decisions {
	if k.IsBegun() {
		return k.Offered.Decisions
	}
	return k.Decisions
}

// Offered are decisions that don't count yet.
type Offered struct {
	Decisions
	// Base is the version of the card that they replace.
	Base uint64 `json:"base"`
}

// Sealed returns the sealed mapping. ParseCard has checked that there is one.
func (d Decisions) Sealed() *mapping.Mapping {
	m, _ := mapping.Parse("card", []byte(d.Mapping))
	return m.Clone()
}

// entry is one row of a table, or one of its lists of places.
type entry struct {
	// Subject is the number under which the row was signed. It is empty while its draft is not signed.
	Subject string `json:"subject,omitempty"`
	Mark    string `json:"mark"`             // see markOf
	Source  string `json:"source,omitempty"` // the fingerprint of the record's source id
	// Said is what the file said when the record last followed it.
	Said    *said    `json:"said,omitempty"`
	Pending *pending `json:"pending,omitempty"`
	// Offers says that Card.Offered counts once the log has this row's drafts.
	Offers bool `json:"offers,omitempty"`
	// IsEdited says that its record has withheld a value, or was first signed with edits. If the log
	// lacks that record, as after a restore, the row would go out without that.
	IsEdited bool `json:"edited,omitempty"`
	// Gone has the withdrawals that a run has drafted because the row was missing. It has no Said.
	Gone *pending `json:"gone,omitempty"`

	isLinked bool // the log has its record
}

// pending is what the file said when drafts were made of it. It counts once they are signed. If it
// counted earlier, a change whose draft is thrown away would never be offered again.
type pending struct {
	Said   *said             `json:"said,omitempty"`
	After  map[string]uint32 `json:"after"` // the revisions that the drafts follow, by subject; 0 for a new assessment
	Reason string            `json:"reason"`
}

// markOf tells a record from others before it has a number, and from another log's with its number.
func markOf(b *declarationv1.Body) string { return fingerprint(b.GetSourceId(), b.GetNickname()) }

func newEntry(subject string, b *declarationv1.Body) *entry {
	return &entry{Subject: subject, Mark: markOf(b), Source: fingerprint(b.GetSourceId())}
}

// ParseCard reads a card's content. Its errors wrap ErrCard.
func ParseCard(content []byte) (*Card, error) {
	card := &Card{}
	if err := json.Unmarshal(content, card); err != nil {
		return nil, fmt.Errorf("%w: %w", ErrCard, err)
	}
	if err := card.check(); err != nil || card.Layout == cardLayout {
		return card, err
	}
	return card, card.takeLayout1(content)
}

func (k *Card) check() error {
	if k.Layout > cardLayout {
		return fmt.Errorf("%w: a later version of Cityproof wrote it", ErrCard)
	}
	if k.Layout < 1 || slices.ContainsFunc(k.Rows, isBroken) {
		return fmt.Errorf("%w: it is damaged", ErrCard)
	}

	all := []Decisions{k.Decisions}
	if k.Offered != nil {
		all = append(all, k.Offered.Decisions)
	}
	for _, d := range all {
		if _, err := mapping.Parse("its mapping", []byte(d.Mapping)); err != nil {
			return fmt.Errorf("%w: %v", ErrCard, err) //nolint:errorlint // Wrapped, it would pass for a mistake in her file.
		}
	}
	return nil
}

func isBroken(e *entry) bool {
	return e == nil || !e.Said.isWhole() || e.Pending != nil && !e.Pending.Said.isWhole()
}

// Format returns the card's content. Cards that say the same have the same.
func (k *Card) Format() []byte {
	sorted := *k
	sorted.Rows = slices.Clone(k.Rows)
	slices.SortStableFunc(sorted.Rows, func(a, b *entry) int { return cmp.Or(cmp.Compare(a.Subject, b.Subject), cmp.Compare(a.Mark, b.Mark)) })
	sorted.Kept = slices.Sorted(slices.Values(k.Kept))

	content, _ := json.Marshal(sorted) // It has only texts, numbers and bodies.
	return content
}

// clone returns a card whose lists and entries may be changed.
func (k *Card) clone() *Card {
	out := *k
	out.Rows = make([]*entry, len(k.Rows))
	for i, e := range k.Rows {
		out.Rows[i] = new(*e)
	}
	out.Declined, out.Kept, out.Runs = slices.Clone(k.Declined), slices.Clone(k.Kept), slices.Clone(k.Runs)
	return &out
}

// HasRecords reports whether Link has found one of the card's rows in the log.
func (k *Card) HasRecords() bool {
	return slices.ContainsFunc(k.Rows, func(e *entry) bool { return e.isLinked })
}

// HasRecord reports whether Link has found that one of the card's rows is a record, such as "dep/7".
func (k *Card) HasRecord(subject string) bool {
	return slices.ContainsFunc(k.Rows, func(e *entry) bool { return e.isLinked && e.Subject == subject })
}

// IsBegun reports whether the table's first drafts were to be signed, and the log has none of them. Only
// its noes count then. Call Link first.
func (k *Card) IsBegun() bool { return k.Offered != nil && !k.HasRecords() }

// Underway returns the subjects of the drafts that were to be signed, and that Link has not found.
func (k *Card) Underway() (subjects []string) {
	for _, e := range k.Rows {
		if e.Pending != nil {
			subjects = slices.AppendSeq(subjects, maps.Keys(e.Pending.After))
		}
		if e.Subject != "" && !e.isLinked {
			subjects = append(subjects, e.Subject)
		}
	}
	return subjects
}

// Erase takes out of a card what it has of the texts of some records, and the columns whose headers
// have erased words. It keeps the fingerprints by which their rows are known again.
func (k *Card) Erase(subjects []string, hasWords func(text string) bool) {
	for _, e := range k.Rows {
		isOfPart := slices.ContainsFunc(e.Said.Of, func(r revision) bool { return slices.Contains(subjects, r.Subject) })
		if isOfPart || slices.Contains(subjects, e.Subject) {
			e.Said = e.Said.identity()
			e.Pending = nil
		}
	}

	k.Former = slices.DeleteFunc(slices.Clone(k.Former), func(f former) bool { return hasWords(f.Head) || hasWords(f.Label) })
	k.Decisions.erase(hasWords)
	if k.Offered != nil {
		k.Offered.erase(hasWords)
	}
}

func (d *Decisions) erase(hasWords func(text string) bool) {
	m := d.Sealed()
	before := len(m.Columns)
	m.Columns = slices.DeleteFunc(m.Columns, func(c mapping.Column) bool { return hasWords(c.Head) || hasWords(c.Label) })
	if len(m.Columns) < before {
		d.Mapping = string(m.Format(nil))
		d.Unseen = slices.DeleteFunc(d.Unseen, hasWords)
	}
}

// Forget takes out of a linked card all fingerprints of what was erased from some records. The row of a
// wholly erased one then counts as new. Any other is found by what its record says now.
func (k *Card) Forget(subjects []string, log Log) {
	c := newComparison(log)
	var rows []*entry
	for _, e := range k.Rows {
		switch r := c.bySubject[e.Subject]; {
		case !e.isLinked || !slices.Contains(subjects, e.Subject):
			rows = append(rows, e)
		case r.Body != nil:
			fresh := newEntry(e.Subject, r.Body)
			fresh.Said = describe(r.Body)
			fresh.Said.Group = e.Said.Group
			rows = append(rows, fresh)
		}
	}
	k.Rows = rows
}
