package update

import (
	"maps"
	"slices"

	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
)

// This file lets records follow their rows out of a file, and back into it.

// settleMissing says of each missing row whether its record follows it, and whether somebody has kept that before.
func (c *comparison) settleMissing() error {
	pairOf, moveOf := c.pairsByRecord(), map[string]*move{}
	for _, m := range c.moves {
		moveOf[m.key] = m
	}

	isKept, isWholeList := setOf(c.card.Kept), c.in.Mapping.IsWholeFile()
	for i := range c.Rows {
		row := &c.Rows[i]
		if row.State != Missing {
			continue
		}
		row.IsKept = isKept[row.Key]
		wasWithdrawn := row.IsPlace && moveOf[row.Key].old.of.isBack
		row.Follows = !row.IsKept && (row.Follows || wasWithdrawn || isWholeList && row.Line == 0)
		if !row.Follows || wasWithdrawn {
			continue
		}

		isCorrected, err := c.isCorrected(*row, pairOf[row.Subject.String()], moveOf[row.Key])
		if err != nil {
			return err
		}
		if isCorrected {
			row.Follows, row.Doubt = false, Conflict
		}
	}
	return nil
}

// pairsByRecord returns the pairs that have a record, by its key.
func (c *comparison) pairsByRecord() map[string]*pair {
	pairOf := map[string]*pair{}
	for _, p := range c.pairs {
		if p.candidate != nil {
			pairOf[p.record.Key()] = p
		}
	}
	return pairOf
}

// isCorrected reports whether somebody has corrected or completed what a missing row would withdraw. p is nil for an
// assessment, and m for all but a place.
func (c *comparison) isCorrected(row Row, p *pair, m *move) (bool, error) {
	switch {
	case m != nil && (m.old.of.system != nil || m.isCorrected()): // Otherwise its whole list goes.
		return m.isCorrected(), nil
	case p == nil:
		return !c.bySubject[row.Key].Statement.Provenance.Imported(), nil
	case !p.record.Statement.Provenance.Imported():
		return true, nil
	}
	base, err := c.compact(p.base, c.partsOf(p.record), neverMerged)
	return err == nil && base.differsFromRecords(), err
}

// Followed returns some choices with a yes to each missing row that is withdrawn without one, or that they confirm.
func (r *Result) Followed(choices Choices) Choices {
	isConfirmed, yes := setOf(choices.Confirm), map[string]bool{}
	maps.Copy(yes, choices.Yes)
	for _, row := range r.Rows {
		isMeant := row.Follows || row.Doubt == Conflict && isConfirmed[row.Key]
		if row.State == Missing && isMeant && !choices.Keep[row.Key] {
			yes[row.Key] = true
		}
	}
	choices.Yes = yes
	return choices
}

// goneAfter returns a pair's entry.Gone once some drafts are signed.
func (c *comparison) goneAfter(p *pair, drafts []*draft.Draft, reason string) *pending {
	if !p.record.Stands() && p.entry != nil {
		return p.entry.Gone
	}
	if p.system != nil || len(drafts) == 0 || drafts[0].Operation != declaration.Withdraw {
		return nil
	}

	gone := &pending{After: map[string]uint32{}, Reason: fingerprint(reason)}
	for _, d := range drafts {
		gone.After[d.Target] = c.bySubject[d.Target].Statement.Revision
	}
	return gone
}

// findReturning finds the records that a run has withdrawn, and whose rows are in the file again. They are compared as
// if they stood. One that somebody has withdrawn or touched herself stays as it is.
func (c *comparison) findReturning() error {
	for _, p := range c.pairs {
		if p.system == nil || p.candidate == nil || p.why != "" || p.entry == nil || p.entry.Gone == nil {
			continue
		}

		var parts []*Record
		for subject, after := range p.entry.Gone.After {
			r := c.bySubject[subject]
			isSigned, err := c.hasRevision(r, after, p.entry.Gone.Reason)
			if err != nil {
				return err
			}
			if isSigned && r.Body != nil && !r.Stands() && r.Statement.Revision == after+1 {
				parts = append(parts, r)
			}
		}

		p.isBack = slices.Contains(parts, p.record)
		for _, r := range parts {
			c.returning[r] = p.isBack
		}
	}
	return nil
}

// stands reports whether a record stands, or comes back.
func (c *comparison) stands(r *Record) bool { return r.Stands() || c.returning[r] }

func (p *pair) stands() bool { return p.record.Stands() || p.isBack }

// withReinstated makes reinstatements of the amendments of a pair that comes back, and adds those of its unchanged parts.
func (c *comparison) withReinstated(p *pair, drafts []*draft.Draft) []*draft.Draft {
	if !p.isBack {
		return drafts
	}

	var out []*draft.Draft
	for _, r := range c.withParts(p.record, false) {
		at := slices.IndexFunc(drafts, func(d *draft.Draft) bool { return d.Target == r.Key() })
		switch {
		case !c.returning[r]:
		case at < 0:
			out = append(out, c.revise(r, declaration.Reinstate, editable(r.Body)))
		case drafts[at].Operation == declaration.Withdraw: // Its cell was emptied meanwhile.
			drafts = slices.Delete(drafts, at, at+1)
		default:
			drafts[at].Operation = declaration.Reinstate
			out = append(out, drafts[at])
			drafts = slices.Delete(drafts, at, at+1)
		}
	}
	return append(out, drafts...)
}
