package erasure

import (
	"context"
	"maps"
	"slices"
	"time"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/drafting/shorthand"
	"github.com/cityproof/cityproof/internal/drafting/update"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/news"
	"github.com/cityproof/cityproof/internal/register/publication"
	"github.com/cityproof/cityproof/internal/register/words"
)

// This file finds the revisions that have a table's column, and the notices that quote it.

// ColumnQuery is a Query for all that a column has published.
type ColumnQuery struct {
	Column *update.Column
	// Workspace has the accountable body and the contact that an import gives to a row without its own.
	Workspace shorthand.Workspace
	Now       time.Time
	Marks     Marks // may be nil
}

// Staying is a value that stays in the field which a column has filled, because somebody has typed it there or
// the record needs it, or a name from the column that stands in another text too.
type Staying struct {
	Subject declaration.Subject
	// Revision is the newest that has it.
	Revision uint32
	Value    string
}

// columnSearch is one call of FindColumn.
type columnSearch struct {
	*search
	ColumnQuery
	about map[string][]publication.Published // the notices, by the records that they are about
	names map[string]bool                    // the values that go, and look like a name
}

// FindColumn searches all revisions of a table's records. It chooses those that have the column, and the notices
// of change that quote it. It fails only if the log can't be read.
func FindColumn(ctx context.Context, node *client.Client, q ColumnQuery) (*Found, error) {
	log, err := node.ReadAll(ctx, nil)
	if err != nil {
		return nil, err
	}
	s := &columnSearch{search: newSearch(ctx, node, log, Query{Marks: q.Marks}), ColumnQuery: q, about: map[string][]publication.Published{}}
	s.column = q.Column
	s.names = map[string]bool{}
	s.readCity(ctx)
	for _, n := range s.quotes.notices {
		for _, subject := range n.Body.GetNotice().GetAbout() {
			s.about[subject] = append(s.about[subject], n)
		}
	}

	var having []*Revision
	for _, subject := range q.Column.Records() {
		having = append(having, s.searchRecord(ctx, subject)...)
	}

	// If the order is cut off, the next search must still find the rest. It knows a quotation only by the revision
	// that is quoted, and a typed value by the revision before it. So those go last.
	s.addQuotes(s.quoting)
	for _, quote := range s.Quotes {
		if quote.IsTaken && quote.IsPublic() {
			s.Chosen = append(s.Chosen, quote.Revision)
		}
	}
	s.Chosen = append(s.Chosen, having...)
	s.Quotes = slices.DeleteFunc(s.Quotes, func(quote Quote) bool { return quote.IsTaken })

	s.findElsewhere()
	s.finish()
	return s.Found, nil
}

// searchRecord returns the revisions of a record that have the column, the newest first.
func (s *columnSearch) searchRecord(ctx context.Context, subject string) (having []*Revision) {
	revisions := s.list(ctx, subject)
	written := s.writtenByImports(subject, revisions)
	gone := &going{subject: subject, facts: map[string]bool{}}
	texts, isListed := map[string]bool{}, map[string]bool{}

	for _, r := range slices.Backward(revisions) {
		if !r.IsPublic() {
			continue
		}
		removal, err := s.removeFrom(r, written)
		if err != nil {
			s.Warnings.noteFailure(RevisionsUnsearched, err)
			continue
		}
		for _, value := range removal.staying {
			if !isListed[value] {
				s.Staying = append(s.Staying, Staying{r.Statement.Subject, r.Statement.Revision, value})
			}
			isListed[value] = true
		}
		if !removal.hasRemoved {
			continue
		}

		having = append(having, r)
		r.withoutColumn = removal.Omission
		before, after := changes.QuotableOf(r.Body), changes.QuotableOf(removal.Draft.Body)
		maps.DeleteFunc(before.Facts, func(fact string, _ bool) bool { return after.Facts[fact] })
		maps.Copy(gone.facts, before.Facts)
		for _, text := range removal.texts {
			texts[text] = true
			if looksLikeName(text) {
				s.names[text] = true
			}
		}
	}

	if having != nil {
		gone.texts = slices.Sorted(maps.Keys(texts))
		gone.soughtTexts = changes.PhrasesOf(gone.texts)
		s.findQuotes(ctx, gone)
	}
	return having
}

// list adds a record's revisions to those that were found, and returns them.
func (s *columnSearch) list(ctx context.Context, subject string) []*Revision {
	s.groups[subject] = subject
	revisions := s.revisionsOf(ctx, subject)
	for _, r := range revisions {
		r.Group = subject
		r.IsOwn = true
		s.noteOrder(r)
	}
	s.Revisions = append(s.Revisions, revisions...)
	return revisions
}

// findQuotes notes the notices about a record that repeat what goes. That of an update has only counts.
func (s *columnSearch) findQuotes(ctx context.Context, gone *going) {
	for _, n := range s.about[gone.subject] {
		if !isSearched(n.Body) || news.UpdateOf(n.Body) != "" {
			continue
		}
		found := s.quotes.inNotice(ctx, n, gone)
		if found != nil && s.groups[n.Key()] == "" {
			s.list(ctx, n.Key())
		}
		s.quoting = append(s.quoting, found...)
	}
}

// writtenByImports returns the keys of the values that an import has written into the column's fields of a record.
func (s *columnSearch) writtenByImports(subject string, revisions []*Revision) map[string]bool {
	written, isKnown := map[string]bool{}, map[string]bool{}
	for i, r := range revisions {
		if r.Body == nil {
			continue
		}
		isImports := s.mayBeImports(revisions, i)
		isTyped := s.typedBeforeSigning(subject, r)

		for at, value := range s.valuesIn(r.Body) {
			continues := slices.ContainsFunc(value.keys, func(key string) bool { return written[key] })
			for _, key := range value.keys {
				written[key] = written[key] || continues || isImports && !isTyped[at] && !isKnown[key]
				isKnown[key] = true
			}
		}
	}
	return written
}

// mayBeImports reports whether an import may have written what is new in one of a record's revisions.
func (s *columnSearch) mayBeImports(revisions []*Revision, i int) bool {
	if i == 0 {
		return true
	}
	r, before := revisions[i], revisions[i-1]
	isOfUpdate := slices.ContainsFunc(s.about[r.Statement.Subject.String()], func(n publication.Published) bool {
		return news.UpdateOf(n.Body) != "" && n.Index > r.Index && (i+1 == len(revisions) || n.Index < revisions[i+1].Index)
	})

	if isOfUpdate || before.Body != nil {
		return isOfUpdate
	}
	if before.ErasedBy == nil {
		return true
	}

	// Nobody can tell what is new after an erasure. But an order about this column has left only typed values, except
	// in the revisions that it was cut off from.
	notice := before.ErasedBy.Body.GetNotice()
	return !s.Column.WasOrdered(before.Hash[:], notice) || s.Column.WasOrdered(r.Hash[:], notice)
}

// typedBeforeSigning says, by their places among valuesIn, which values of a first revision its row never had.
func (s *columnSearch) typedBeforeSigning(subject string, r *Revision) map[int]bool {
	if r.Statement.Operation != declaration.Publish {
		return nil
	}
	row, record := s.Column.FirstSaid(subject, r.Body)
	if row == nil {
		return nil
	}

	inRow := map[string]bool{}
	for _, value := range s.valuesLike(row, r.Body) {
		for _, key := range value.keys {
			inRow[key] = true
		}
	}
	isTyped := map[int]bool{}
	for at, value := range s.valuesLike(record, r.Body) {
		isTyped[at] = !value.isOfSite && !slices.ContainsFunc(value.keys, func(key string) bool { return inRow[key] })
	}
	return isTyped
}

// SayColumn says what the order about a column does, if it erases all that is chosen.
func (found *Found) SayColumn(l *words.Language) words.Phrase {
	revisions, withdrawn, isRecord := 0, 0, map[declaration.Subject]bool{}
	for _, r := range found.Chosen {
		if r.withoutColumn == nil {
			continue
		}
		revisions++
		isRecord[r.Statement.Subject] = true
		if r.Statement.Operation == declaration.Withdraw && found.isNewest(r) {
			withdrawn++
		}
	}

	plan := l.Say("order.column.plan", "column", words.Own(found.column.Head, ""),
		"records", len(isRecord), "versions", revisions, "notices", len(found.Chosen)-revisions)
	if withdrawn == 0 {
		return plan
	}
	return words.Join(" ", plan, l.Say("order.column.withdrawn", "records", withdrawn))
}

func (found *Found) isNewest(r *Revision) bool {
	return !slices.ContainsFunc(found.Revisions, func(other *Revision) bool {
		return other.Statement.Subject == r.Statement.Subject && other.Index > r.Index
	})
}
