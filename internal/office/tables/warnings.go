package tables

import (
	"slices"

	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/update"
	"github.com/cityproof/cityproof/internal/register/words"
)

// Warning is something about a table that the officer should know before she signs. The terminal,
// --json and the desk show each one of a plan, in the words of the message "table.warning.KIND".
type Warning struct {
	Kind string `json:"kind"`
	// Name is that of the row or column that it is about, if any. The message has it as {name}.
	Name string `json:"name,omitempty"`
}

// Say puts the warning into words.
func (w Warning) Say(l *words.Language) words.Phrase {
	return l.Say("table.warning."+w.Kind, "name", l.Quote(words.Own(w.Name, "")))
}

// warnings decides all that a plan warns of.
func (p *Plan) warnings(opt importer.Options) (all []Warning) {
	if p.sheet.lacksAccountable(opt) && !p.sheet.IsTrial && !p.sheet.In.IsRegister() {
		all = append(all, Warning{Kind: "no_accountable"})
	}
	for _, header := range p.sheet.LeftOut {
		if c := p.sheet.In.Mapping.Column(header); c != nil && c.Undecided {
			all = append(all, Warning{Kind: "unpublished_column", Name: header})
		}
	}
	for _, header := range p.sheet.lostColumns {
		all = append(all, Warning{Kind: "lost_column", Name: header})
	}
	for _, header := range p.sheet.madePrivate() {
		all = append(all, Warning{Kind: "made_private", Name: header})
	}
	for _, header := range p.sheet.undecidedNewColumns() {
		all = append(all, Warning{Kind: "new_column", Name: header})
	}
	if p.IsAdoption {
		all = append(all, Warning{Kind: "adoption"})
	}
	if p.sheet.HasCard() && !p.sheet.card.IsVouched {
		all = append(all, Warning{Kind: "unvouched"})
	}
	if p.Known == 0 && p.sheet.mayBePlaces() {
		all = append(all, Warning{Kind: "maybe_places"})
	}
	if !p.IsCompared { // An update lists such a row instead.
		for _, row := range p.Doubtful {
			if row.Doubt != update.Marked { // It is in the drafts, and waits when they are reviewed.
				all = append(all, Warning{Kind: "left_out", Name: row.Name})
			}
		}
	}
	return all
}

// madePrivate returns the headers of the columns that the table's card publishes, and that the sheet keeps private.
func (s *Sheet) madePrivate() (headers []string) {
	if !s.HasCard() {
		return nil
	}
	for _, c := range s.card.Sealed().Columns {
		if c.To.IsPublished() && s.In.Table.Column(c.Head) >= 0 && s.In.Mapping.ColumnLike(c.Head).IsPrivate() && !slices.Contains(s.card.Unseen, c.Head) {
			headers = append(headers, c.Head)
		}
	}
	return headers
}
