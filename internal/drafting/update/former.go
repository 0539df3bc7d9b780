package update

import (
	"slices"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/table"
)

// This file remembers the columns that a table no longer publishes, because their earlier values are still public.

// Use is one way in which a column has been published.
type Use struct {
	Head  string        `json:"head"`
	Label string        `json:"label,omitempty"` // see mapping.Column
	To    mapping.Field `json:"to"`
}

func (u Use) isNamed(header string) bool {
	return table.Key(u.Head) == table.Key(header) || u.Label != "" && table.Key(u.Label) == table.Key(header)
}

// IsHeadOf reports whether a record's cell, or a column of its places' details, is of the column.
func (u Use) IsHeadOf(published string) bool {
	return importer.IsPublishedHead(published, &mapping.Column{Head: u.Head, Label: u.Label})
}

// former is a use that has ended.
type former struct {
	Use
	// Erased has the noticeMark of each notice by which an order has taken it back.
	Erased []string `json:"erased,omitempty"`
}

// noticeMark stands for a notice of erasure. It has the reason, because the card is written before the signature,
// and another order may erase the same revision.
func noticeMark(notice *declarationv1.Notice) string {
	return leafMark(notice.GetErasure().GetLeaf(), notice)
}

func leafMark(leaf []byte, ofOrder *declarationv1.Notice) string {
	return fingerprint(string(leaf), reasonOf(textOf(ofOrder.GetText())))
}

func (d Decisions) uses() (all []Use) {
	for _, c := range d.Sealed().Columns {
		if c.To.IsPublished() {
			all = append(all, Use{c.Head, c.Label, c.To})
		}
	}
	return all
}

// latest returns the decisions that count once all drafts are signed.
func (k *Card) latest() Decisions {
	if k.Offered != nil {
		return k.Offered.Decisions
	}
	return k.Decisions
}

// allUses returns the uses that have ended, and then those of today.
func (k *Card) allUses() []former {
	all := slices.Clone(k.Former)
	for _, use := range k.Decisions.uses() {
		if !slices.ContainsFunc(all, func(f former) bool { return f.Use == use }) {
			all = append(all, former{Use: use})
		}
	}
	return all
}

// rememberUses notes those that end with the card which follows old. old may be nil.
func (k *Card) rememberUses(old *Card) {
	if old == nil {
		return
	}
	now := k.latest().uses()
	k.Former = slices.DeleteFunc(old.allUses(), func(f former) bool { return f.Erased == nil && slices.Contains(now, f.Use) })
}

// takenBack returns the noticeMark of each notice that has only taken a column back. Such a notice casts no doubt
// on a row, because the card keeps that column private.
func takenBack(cards []*Card) map[string]bool {
	marks := map[string]bool{}
	for _, card := range cards {
		for _, f := range card.Former {
			for _, mark := range f.Erased {
				marks[mark] = true
			}
		}
	}
	return marks
}

// PublishesPrivate reports whether the run's drafts have a column that their table's card keeps private by now.
func (r *Run) PublishesPrivate(cards []*Card) bool {
	at := slices.IndexFunc(cards, func(c *Card) bool { return c.Name == r.Table })
	if at < 0 {
		return false
	}
	now := cards[at].latest().Sealed()
	return slices.ContainsFunc(r.Card.uses(), func(use Use) bool { return now.ColumnLike(use.Head).IsPrivate() })
}

// StillPublic returns the table's name, and the headers of the columns that the file no longer publishes although
// its records have them. It leaves out those that FindColumn refuses.
func (r *Result) StillPublic() (tableName string, heads []string) {
	c := r.c
	if c == nil || !c.card.HasRecords() {
		return "", nil
	}

	for _, f := range c.card.allUses() {
		now, col := c.in.Mapping.ColumnLike(f.Head), c.in.Table.Column(f.Head)
		isPrivate := now == nil || !now.To.IsPublished()
		isEmptied := !isPrivate && (col < 0 || !c.in.Table.IsFilled(col))
		if !isPrivate && !isEmptied || c.identifies(f.Use) || slices.Contains(heads, f.Head) {
			continue
		}

		fillsField := isPrivate && f.Erased == nil && f.To != mapping.Text && !c.in.Mapping.Has(f.To)
		if fillsField || c.hasCellOf(f.Use) {
			heads = append(heads, f.Head)
		}
	}
	return c.card.Name, heads
}

// Headers returns those of all columns that the table has or has had. The card need not be linked.
func (k *Card) Headers() (heads []string) {
	for _, c := range slices.Concat(k.Sealed().Columns, k.latest().Sealed().Columns) {
		heads = append(heads, c.Head)
	}
	for _, f := range k.Former {
		heads = append(heads, f.Head)
	}
	return heads
}

// HeadersOf returns those of the columns from which some cells of a record come. It returns none for a record of
// another table, and leaves out the rows' names and ids. The card need not be linked.
func (k *Card) HeadersOf(subject string, cells []declaration.Cell) (heads []string) {
	if !slices.ContainsFunc(k.Rows, func(e *entry) bool { return e.Subject == subject }) {
		return nil
	}

	uses := k.latest().uses()
	for _, f := range k.allUses() {
		uses = append(uses, f.Use)
	}
	for _, f := range uses {
		hasCell := slices.ContainsFunc(cells, func(c declaration.Cell) bool { return f.IsHeadOf(c.Head) })
		if hasCell && f.To != mapping.Name && f.To != mapping.ID && !slices.Contains(heads, f.Head) {
			heads = append(heads, f.Head)
		}
	}
	return heads
}

// hasCellOf reports whether the newest revision of one of the card's records has a cell of a column.
func (c *comparison) hasCellOf(use Use) bool {
	hasCell := func(r *Record) bool {
		return slices.ContainsFunc(declaration.Words(r.Body), func(cell declaration.Cell) bool { return use.IsHeadOf(cell.Head) })
	}
	return slices.ContainsFunc(c.card.Rows, func(e *entry) bool {
		return e.isLinked && slices.ContainsFunc(c.partsOf(c.bySubject[e.Subject]), hasCell)
	})
}
