package update

import (
	"cmp"
	"crypto/sha256"
	"slices"
	"time"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/assumption"
	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/stoplist"
	"github.com/cityproof/cityproof/internal/register/table"
)

// This file holds a new row against the records that no row of its table continues.

// otherRecords finds those that a new row would declare a second time.
type otherRecords struct {
	c *comparison
	// rowOf has the records of this table. The row of one that the file lacks is nil.
	rowOf   map[*Record]*said
	isOwned map[string]bool
	byName  map[string][]*Record // nil until it is needed
	byPlace map[string][]*Record // likewise, by where
	// sharesSource keeps the answers of mayHaveRowsOf.
	sharesSource map[*Record]bool
}

func (c *comparison) newOtherRecords() *otherRecords {
	o := &otherRecords{c: c, rowOf: map[*Record]*said{}, isOwned: c.owned(), sharesSource: map[*Record]bool{}}
	for _, p := range c.pairs {
		if p.candidate != nil && p.why != Untold {
			o.rowOf[p.record] = p.says
		}
	}
	return o
}

// twinOf returns a record that has a new row's name or place, or nil.
func (o *otherRecords) twinOf(a *arrival) (*Record, error) {
	if !o.c.isPlaces {
		return o.twinOfSystem(a.pair.system.Drafts[0].Body)
	}
	list := a.spots[0].of
	if a.row.IsPlace && list.candidate == nil { // Its list is asked about as a whole.
		return nil, nil
	}

	var sites []*declarationv1.Site
	for _, s := range a.spots {
		sites = append(sites, s.place.Site)
	}
	body := list.system.Drafts[0].Body
	if list.candidate != nil {
		body = list.record.Body
	}
	return o.atPlaceOf(body, sites, func(*Record) bool { return true })
}

func (o *otherRecords) twinOfSystem(b *declarationv1.Body) (*Record, error) {
	if o.byName == nil {
		o.byName = map[string][]*Record{}
		for _, r := range o.c.systems {
			name := describe(r.Body).Name
			o.byName[name] = append(o.byName[name], r)
		}
		delete(o.byName, "")
	}

	says := describe(b)
	for _, r := range o.byName[says.Name] {
		// An earlier release may have taken a row for the other kind.
		mayBeRow := kindOf(r.Body) == kindOf(b) || !o.isOwned[r.Key()] && importer.IsOwnID(r.Body.GetSourceId())
		row := o.rowOf[r]
		isToldApart := row != nil && (row.Organisation != says.Organisation || !row.MadeUp && !says.MadeUp && row.ID != says.ID)
		if mayBeRow && !isToldApart {
			return r, nil
		}
	}
	return o.atPlaceOf(b, b.GetDeployment().GetSites(), isList)
}

// atPlaceOf returns a record of another table, or a typed one, that has one of a system's places and that
// counts. Sensors may hang on the poles of cameras, so a system of another type is none.
func (o *otherRecords) atPlaceOf(b *declarationv1.Body, sites []*declarationv1.Site, counts func(*Record) bool) (*Record, error) {
	if len(sites) == 0 {
		return nil, nil
	}
	if err := o.indexPlaces(); err != nil {
		return nil, err
	}

	is := b.GetDeployment().GetType()
	for _, s := range sites {
		for _, r := range o.byPlace[whereabouts(s)] {
			if was := r.Body.GetDeployment().GetType(); (was == is || was == 0 || is == 0) && counts(r) {
				return r, nil
			}
		}
	}
	return nil, nil
}

// whereabouts returns a site's position, or else its name.
func whereabouts(s *declarationv1.Site) string { return cmp.Or(positionOf(s), table.Key(s.GetLabel())) }

func (o *otherRecords) indexPlaces() error {
	if o.byPlace != nil {
		return nil
	}
	o.byPlace = map[string][]*Record{}
	for _, r := range o.c.systems {
		if _, isOwn := o.rowOf[r]; isOwn || !hasSites(r.Body) {
			continue
		}
		sites, err := o.c.sitesOf(r)
		if err != nil && r.Stands() && isList(r) {
			return err // Its places would be declared a second time.
		}
		for _, s := range sites {
			if at := whereabouts(s); at != "" && !slices.Contains(o.byPlace[at], r) {
				o.byPlace[at] = append(o.byPlace[at], r)
			}
		}
	}
	return nil
}

// withholding returns a record whose withheld places nobody can hold against new ones, or nil. For a new
// list any record counts, and for a new place those whose places its file may have.
func (o *otherRecords) withholding(isNewList bool) *Record {
	for _, r := range o.c.withholders {
		if _, isOwn := o.rowOf[r]; isOwn || isNewList || o.mayHaveRowsOf(r) {
			return r
		}
	}
	return nil
}

// mayHaveRowsOf reports whether the file has all columns of another table's list, as two exports of one map do.
// The columns of a record without a card are unknown, so any list may have its rows.
func (o *otherRecords) mayHaveRowsOf(r *Record) bool {
	c := o.c
	if !c.isPlaces {
		return false
	}
	if may, isKnown := o.sharesSource[r]; isKnown {
		return may
	}

	may := true
	for _, card := range c.log.Cards {
		if card.HasRecord(r.Key()) {
			may = card.Sealed().FindsColumns(c.in.Table)
		}
	}
	o.sharesSource[r] = may
	return may
}

// Objection is a reason against signing a draft that was made without the town's records, or before they changed.
type Objection struct {
	Draft *draft.Draft
	Name  string // of its row or its place
	Doubt Doubt
	// Record is the one that it is about, if any.
	Record string
	// Key names its row or its place, as in a Review.
	Key string
}

// Objections holds some numbered drafts against the noes of the town, and of the folder whose MemoryFile has
// the content memory. It holds the new records that an import has made against all other records too. files
// has the drafts' attachments.
func Objections(log Log, memory []byte, drafts []*draft.Draft, files declaration.Getter, now time.Time) (all []Objection, err error) {
	published := log.Attachment
	log.Attachment = func(sum [sha256.Size]byte) ([]byte, error) {
		data, err := files(sum)
		if err != nil && published != nil {
			return published(sum)
		}
		return data, err
	}
	c := newComparison(log)
	if c.memory, err = parseMemory(memory); err != nil {
		return nil, err
	}
	c.indexNoes()
	t := &tester{comparison: c, others: c.newOtherRecords(), listed: newListedRows(log.Stops)}
	for _, e := range c.card.Rows {
		if e.isLinked {
			t.others.rowOf[c.bySubject[e.Subject]] = e.Said
		}
	}

	isRow := map[*draft.Draft]bool{}
	for _, d := range rowsAmong(drafts) {
		isRow[d] = true
	}
	for _, d := range drafts {
		if !isRow[d] {
			continue
		}
		found, err := t.objectionsTo(d, &Record{Record: draft.Peek(d, "", now)})
		if err != nil {
			return nil, err
		}
		all = append(all, found...)
	}
	return all, nil
}

func (t *tester) objectionsTo(d *draft.Draft, public *Record) (all []Objection, _ error) {
	origin, hasOrigin := assumption.OriginOf(d)
	isImport := d.Operation == declaration.Publish && (hasOrigin || importer.IsOwnID(d.Body.GetSourceId()))
	if !isImport && !d.HasFileOfPlaces && len(t.noes)+len(t.listed.rows) == 0 {
		return nil, nil
	}
	sites, _ := t.sitesOf(public) // A list that is not here is the published one.
	all = t.declinedPlaces(d, sites)
	about := Objection{Draft: d, Name: title(d.Body), Key: keyOfDraft(d)}
	isNewList := isImport && (origin.IsList || isList(public))
	if erased := t.erasedPlaces(d); erased != "" && (isNewList || d.HasFileOfPlaces) && t.gainsPlace(d, sites) {
		about.Doubt, about.Record = MayBeErased, erased
		return append(all, about), nil
	}
	if !isImport {
		isOther := func(r *Record) bool { return r.Key() != d.Subject.String() }
		if at := slices.IndexFunc(t.withholders, isOther); at >= 0 && d.HasFileOfPlaces && t.gainsPlace(d, sites) {
			about.Doubt, about.Record = MayBeWithheld, t.withholders[at].Key()
			all = append(all, about)
		}
		return all, nil
	}

	var twin *Record
	var err error
	switch {
	case isNewList:
		twin, err = t.others.atPlaceOf(d.Body, sites, func(*Record) bool { return true })
	case t.noes.stops(d, marksOfSystem(d.Body)):
		about.Doubt = HeldBefore
	default:
		about.Doubt, about.Record = t.listed.doubtOf(d.Body)
		twin, err = t.others.twinOfSystem(d.Body)
	}

	withholder := t.others.withholding(true)
	switch {
	case about.Doubt != "":
	case twin != nil && !slices.Contains(d.Body.GetReplaces(), twin.Key()):
		about.Doubt, about.Record = Namesake, twin.Key()
	case (isNewList || t.log.Card == nil) && len(sites) > 0 && withholder != nil:
		about.Doubt, about.Record = MayBeWithheld, withholder.Key()
	default:
		return all, err
	}
	return append(all, about), err
}

// MayBeErased is the Doubt of an Objection to a file that may have erased places.
const MayBeErased Doubt = "erased_places"

// erasedPlaces returns a record of which an order without words has erased places that a draft may bring back, or "".
// Nothing tells which places those were.
func (t *tester) erasedPlaces(d *draft.Draft) string {
	if own := d.Subject.String(); t.erasures[own] > 0 && !recordsListed(t.log.Stops, stoplist.Words)[own] {
		return own
	}
	if found := t.listed.records.Find(stoplist.HadPlaces(t.listed.city)); found != nil {
		return found[0].Of
	}
	return ""
}

// sitesBefore returns the places that a draft's record has today.
func (t *tester) sitesBefore(d *draft.Draft) []*declarationv1.Site {
	r := t.bySubject[d.Subject.String()]
	if r == nil || r.Body == nil || d.Operation == declaration.Publish {
		return nil
	}
	before, _ := t.sitesOf(r) // Without them, each place counts as new.
	return before
}

// publishedPlaces returns their whereabouts.
func (t *tester) publishedPlaces(d *draft.Draft) map[string]bool {
	isPublished := map[string]bool{}
	for _, s := range t.sitesBefore(d) {
		isPublished[whereabouts(s)] = true
	}
	return isPublished
}

func (t *tester) gainsPlace(d *draft.Draft, sites []*declarationv1.Site) bool {
	isPublished := t.publishedPlaces(d)
	return slices.ContainsFunc(sites, func(s *declarationv1.Site) bool { return !isPublished[whereabouts(s)] })
}

// declinedPlaces returns the places of a draft that the town has kept out, and that its record lacks today.
func (t *tester) declinedPlaces(d *draft.Draft, sites []*declarationv1.Site) (all []Objection) {
	if len(t.noes)+len(t.listed.rows) == 0 {
		return nil
	}
	isPublished := t.publishedPlaces(d)
	for _, s := range sites {
		var m marks
		m.addSite(s)
		if !isPublished[whereabouts(s)] && (t.noes.stops(d, m) || t.listed.hasPlace(s)) {
			all = append(all, Objection{Draft: d, Name: siteName(s), Key: keyOfSite(s), Doubt: HeldBefore})
		}
	}
	return all
}

// stops reports whether a row or a place of a draft is declined, other than by that draft's own mark.
func (all noes) stops(d *draft.Draft, m marks) bool {
	origin, _ := assumption.OriginOf(d)
	return slices.ContainsFunc(all.find(m), func(n *no) bool { return n.By != byDraft(origin) })
}
