package update

import (
	"cmp"
	"maps"
	"slices"

	"github.com/cityproof/cityproof/internal/drafting/importer"
)

// This file finds the records of a card's rows, and sorts the records that a row may continue.

// Link finds the record of each row of the log's cards, and lets count what came with drafts that the log
// has by now. It changes the cards. All else in this package expects cards that are linked.
func Link(log Log) error {
	c := newComparison(log)
	for _, card := range log.Cards {
		isOfferSigned := false
		for _, e := range card.Rows {
			if err := c.link(e); err != nil {
				return err
			}
			isOfferSigned = isOfferSigned || e.Offers && e.isLinked && e.Pending == nil
		}

		if isOfferSigned && card.Offered != nil {
			card.Decisions = card.Offered.Decisions
			card.Offered = nil
		}
		for _, e := range card.Rows {
			e.Offers = e.Offers && card.Offered != nil
		}
	}
	return nil
}

// link finds an entry's record. Its number was written down before the signature, so another record may have it.
func (c *comparison) link(e *entry) error {
	r := c.bySubject[e.Subject]
	if r == nil || !c.isRecordOf(e, r) {
		r = c.byMark[e.Mark]
	}
	e.isLinked = r != nil
	if r == nil {
		return nil
	}

	e.Subject = r.Key()
	if r.Body == nil {
		e.Said = e.Said.identity()
		e.Pending = nil
	}
	e.Said.addOffice(r)
	if e.Pending == nil || len(e.Pending.After) == 0 {
		return nil
	}

	for subject, after := range e.Pending.After {
		part := c.bySubject[subject]
		if after == 0 && part != nil && isPartOf(part, r) { // Another record may have got its number.
			continue
		}
		if isSigned, err := c.hasRevision(part, after, e.Pending.Reason); !isSigned {
			return err
		}
	}
	e.Said = e.Pending.Said
	e.Said.addOffice(r)
	e.Pending = nil
	return nil
}

// addOffice takes the office from a row's service or data use. Earlier releases have stored none for those.
func (s *said) addOffice(r *Record) {
	if s.Organisation == "" && r.Body.GetDeployment() == nil {
		s.Organisation = describe(r.Body).Organisation
	}
}

func (c *comparison) isRecordOf(e *entry, r *Record) bool {
	if r.Body == nil || markOf(r.Body) == e.Mark {
		return true
	}
	// An amendment may change its nickname, and an erasure its id too.
	return r.Statement.Revision > 1 && (fingerprint(r.Body.GetSourceId()) == e.Source || c.erasuresOf(r) > 0)
}

// hasRevision reports whether the revision of a record that follows another gives a reason.
func (c *comparison) hasRevision(r *Record, after uint32, reason string) (bool, error) {
	if r == nil || after == 0 || r.Statement.Revision <= after {
		return false, nil
	}
	_, body, err := c.revision(r, after+1)
	if err != nil {
		return false, err
	}
	return body == nil || c.log.Revision == nil || fingerprint(reasonOf(textOf(body.GetReason()))) == reason, nil
}

// owned returns the subjects of the records that some card has.
func (c *comparison) owned() map[string]bool {
	isOwned := map[string]bool{}
	for _, card := range c.log.Cards {
		for _, e := range card.Rows {
			if e.isLinked {
				isOwned[e.Subject] = true
			}
		}
	}
	return isOwned
}

// unowned returns the imported records that no card has.
func (c *comparison) unowned() []*Record {
	isOwned := c.owned()
	return slices.DeleteFunc(slices.Clone(c.systems), func(r *Record) bool { return isOwned[r.Key()] || importer.RowID(r.Body) == "" })
}

// Accounts reports whether the log's cards tell of all that tables have published. If they don't, a
// folder's copies may be older than the node's.
func Accounts(log Log) bool {
	c := newComparison(log)
	if slices.ContainsFunc(c.unowned(), func(r *Record) bool { return importer.IsOwnID(r.Body.GetSourceId()) }) {
		return false
	}

	isAhead := func(of revision) bool {
		r := c.bySubject[of.Subject]
		return r != nil && r.Stands() && r.Statement.Revision > of.Number
	}
	return !slices.ContainsFunc(log.Cards, func(card *Card) bool {
		return slices.ContainsFunc(card.Rows, func(e *entry) bool { return slices.ContainsFunc(e.Said.Of, isAhead) })
	})
}

// origins has the records that a row may continue.
type origins struct {
	own    []*candidate // of the table's card
	loose  []*candidate // imported, and of no card; nil unless the run may adopt them
	chosen []*candidate // any others that Log.Same names
}

func (c *comparison) origins() (*origins, error) {
	o := &origins{}
	isSorted := map[string]bool{}
	for _, e := range c.card.Rows {
		if !e.isLinked || isSorted[e.Subject] {
			continue
		}
		m, err := c.candidateOf(e)
		if err != nil {
			return nil, err
		}
		o.own = append(o.own, m)
		isSorted[e.Subject] = true
	}
	slices.SortStableFunc(o.own, func(a, b *candidate) int {
		return cmp.Or(count(b.record.Stands())-count(a.record.Stands()), cmp.Compare(a.record.Statement.Subject.Number, b.record.Statement.Subject.Number))
	})

	var err error
	if o.loose, err = c.adoptable(); err != nil {
		return nil, err
	}
	for _, m := range o.loose {
		isSorted[m.record.Key()] = true
	}

	for _, subject := range slices.Sorted(maps.Values(c.log.Same)) {
		r := c.bySubject[subject]
		if r == nil || r.Body == nil || isSorted[subject] {
			continue
		}
		m, err := c.recall(r, c.first)
		if err != nil {
			return nil, err
		}
		m.trust = completed
		o.chosen = append(o.chosen, m)
	}
	return o, nil
}

// addUnpaired makes a pair of each record of this table that no row has.
func (c *comparison) addUnpaired(o *origins) {
	isPaired := map[*candidate]bool{}
	for _, p := range c.pairs {
		isPaired[p.candidate] = true
		c.Known += count(p.candidate != nil)
	}

	for _, m := range o.own {
		if !isPaired[m] {
			c.pairs = append(c.pairs, &pair{candidate: m})
		}
	}
	c.addUnadopted(o.loose, isPaired)
}
