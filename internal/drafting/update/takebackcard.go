package update

import (
	"cmp"
	"maps"
	"slices"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
)

// This file makes a card forget a column that is taken back, and nothing else.

// readRows reads all that CardAfter needs of the log, which may be out of reach by then. A row that can't be read
// holds no order up, and the card forgets its cells.
func (col *Column) readRows() {
	col.rows = map[string]*candidate{}
	for _, e := range col.c.card.Rows {
		if !e.isLinked {
			continue
		}
		row, err := col.c.candidateOf(e)
		if err != nil || row.record.Body == nil || row.isBaseErased {
			continue
		}
		if _, err := col.c.sitesOf(row.record); err == nil {
			col.rows[e.Subject] = row
		}
	}
}

// CardAfter returns the card that goes with an order's numbered drafts. It keeps the column private, and has every
// later file reviewed.
func (col *Column) CardAfter(drafts []*draft.Draft) (*Card, error) {
	next := col.c.card.clone()
	m := next.Sealed()
	for _, use := range col.Uses {
		m.Decide(cmp.Or(m.ColumnLike(use.Head), &mapping.Column{Head: use.Head}).Head, false)
		next.Unseen = slices.DeleteFunc(slices.Clone(next.Unseen), use.isNamed)
	}
	if public := m.RowAnswers[mapping.Public]; public.IsFile {
		public.IsFile = false
		m.AnswerRows(mapping.Public, public)
	}
	next.Mapping = string(m.Format(nil))
	next.Offered = nil
	next.rememberUses(col.c.card)

	var marks []string
	isErased, amendments := map[string]bool{}, map[string]*draft.Draft{}
	for _, d := range drafts {
		if notice := d.Body.GetNotice(); notice.GetErasure() != nil {
			marks = append(marks, noticeMark(notice))
			isErased[notice.GetAbout()[0]] = true
		} else {
			amendments[d.Subject.String()] = d
		}
	}
	next.noteErased(col.Uses[0], marks)

	for _, e := range next.Rows {
		e.Offers = false
		if !slices.ContainsFunc(col.c.recordsOf(e), func(subject string) bool { return isErased[subject] }) {
			continue
		}
		if err := col.follow(e, amendments); err != nil {
			return nil, err
		}
	}
	return next, nil
}

func (k *Card) noteErased(use Use, marks []string) {
	at := slices.IndexFunc(k.Former, func(f former) bool { return f.Use == use })
	if at < 0 {
		at = len(k.Former)
		k.Former = append(k.Former, former{Use: use})
	}
	k.Former[at].Erased = union(k.Former[at].Erased, marks)
}

// follow lets a row go on as if its file had never had the column. So a correction by hand is still known as one.
func (col *Column) follow(e *entry, amendments map[string]*draft.Draft) (err error) {
	c, row := col.c, col.rows[e.Subject]
	e.Pending = nil
	// The mark of a place can't be taken apart.
	if row == nil || slices.ContainsFunc(col.FilledIn(row.record.Body), importer.FilledField.IsOfSites) {
		e.Said = col.withoutUses(e.Said).identity()
		return nil
	}

	before := slices.DeleteFunc(c.partsOf(row.record), func(r *Record) bool { return r.Body == nil })
	e.Said, err = col.baseFor(row.base, before, before)
	if err != nil {
		return err
	}

	next, after := &pending{After: map[string]uint32{}}, slices.Clone(before)
	for i, r := range before {
		d := amendments[r.Key()]
		if d == nil {
			continue
		}
		next.After[r.Key()] = r.Statement.Revision
		next.Reason = fingerprint(reasonOf(textOf(d.Body.GetReason())))
		after[i] = amendedBy(r, d)
	}
	if len(next.After) == 0 {
		return nil
	}
	e.Pending = next
	next.Said, err = col.baseFor(row.base, before, after)
	return err
}

// baseFor returns what a card keeps of a row whose records change from before to after.
func (col *Column) baseFor(base *said, before, after []*Record) (*said, error) {
	c, isList := col.c, base.Group != ""
	out := col.withoutUses(base)
	out.Bodies = make([]stored, len(base.Bodies))
	for i, b := range base.Bodies {
		at := slices.IndexFunc(before, func(r *Record) bool { return isSameBut(b.Body, c.asSaid(r.Body, isList), neverMerged) })
		if at >= 0 {
			out.Bodies[i] = stored{c.asSaid(after[at].Body, isList)}
		} else {
			out.Bodies[i] = stored{col.takeOutOf(b.Body, before)}
		}
	}
	return c.compact(out, after, neverMerged)
}

// takeOutOf returns a blinded body without the column, because a short value can be guessed from its fingerprint.
func (col *Column) takeOutOf(blinded *declarationv1.Body, records []*Record) *declarationv1.Body {
	out := proto.CloneOf(blinded)
	for _, field := range col.FilledIn(records[0].Body) {
		field.Keep(out, func(protoreflect.Message, protoreflect.FieldDescriptor, protoreflect.Value) bool { return false })
	}

	isGone := map[string]bool{}
	for _, use := range col.Uses {
		isGone[blindCell(declaration.Cell{Head: cmp.Or(use.Label, use.Head)}).Head] = true
	}
	for _, r := range records { // A long header is published cut.
		for _, cell := range declaration.Words(r.Body) {
			if col.IsHeadOf(cell.Head) {
				isGone[blindCell(cell).Head] = true
			}
		}
	}
	declaration.DropWords(out, func(cell declaration.Cell) bool { return isGone[cell.Head] })
	return out
}

// withoutUses returns a base that has nothing of the column outside its bodies.
func (col *Column) withoutUses(base *said) *said {
	out := *base
	out.Columns = maps.Clone(base.Columns)
	out.Unread = maps.Clone(base.Unread)
	for _, use := range col.Uses {
		delete(out.Columns, use.To)
		delete(out.Unread, use.To)
		if use.To == mapping.Accountable || use.To == mapping.Office {
			out.Organisation = ""
		}
		if at := slices.Index(out.Shared, use.To); at >= 0 {
			out.dropShared(at)
		}
	}
	return &out
}

// dropShared removes one of the cells that each place has about its whole system. It changes no slice that s had.
func (s *said) dropShared(at int) {
	from, to := at*fingerprintSize, (at+1)*fingerprintSize
	s.Shared = slices.Delete(slices.Clone(s.Shared), at, at+1)
	s.Places = slices.Clone(s.Places)
	for i, place := range s.Places {
		if len(place.Shared) >= to {
			s.Places[i].Shared = place.Shared[:from] + place.Shared[to:]
		}
	}
}
