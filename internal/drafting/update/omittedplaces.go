package update

import (
	"fmt"
	"slices"
	"strings"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/places"
)

// This file does for the places of a list what omitted.go does for fields. A row is masked before it
// is compared: it takes the texts of its site that have the mark, in place of its own.

// markedSite is a published site from whose texts or details words were erased.
type markedSite struct {
	of     *pair
	at     int
	site   *declarationv1.Site
	fields []protoreflect.FieldDescriptor // that no row replaces
	hasRow bool
}

// siteText is what a site says in one field.
type siteText struct {
	field protoreflect.FieldDescriptor
	text  string
}

func textAt(s *declarationv1.Site, fd protoreflect.FieldDescriptor) siteText {
	return siteText{fd, s.ProtoReflect().Get(fd).String()}
}

func textsOfSite(s *declarationv1.Site) (texts []siteText) {
	for _, fd := range fieldsOf(s.ProtoReflect()) {
		if freeTexts(s.ProtoReflect(), fd) != nil {
			texts = append(texts, textAt(s, fd))
		}
	}
	return texts
}

// markedFields returns the fields of a site that have the mark. A label may be made of an address.
func markedFields(s *declarationv1.Site) (fields []protoreflect.FieldDescriptor) {
	isAddressCut := hasMark(s.GetAddress() + s.GetLotAddress())
	for _, fd := range fieldsOf(s.ProtoReflect()) {
		if slices.ContainsFunc(freeTexts(s.ProtoReflect(), fd), hasMark) || isAddressCut && fd.Name() == "label" {
			fields = append(fields, fd)
		}
	}
	return fields
}

// positionOf is empty for a site that has only a label.
func positionOf(s *declarationv1.Site) string {
	return string(encoded(&declarationv1.Site{Point: s.Point, Area: s.Area}))
}

// findMarkedSites fills in erasedLists, markedDetails and markedSites. It returns the sites without a marked text.
func (k *marking) findMarkedSites() (plain []*declarationv1.Site, _ error) {
	for _, p := range k.pairs {
		if p.candidate == nil {
			continue
		}
		bodies := k.erasedBodies(p.record)
		k.erasedLists = append(k.erasedLists, bodies...)
		if bodies == nil || declaration.WithholdsSites(p.record.Body) {
			continue
		}
		sites, err := k.sitesOf(p.record)
		if err != nil {
			return nil, err
		}
		details, err := importer.ReadDetails(p.record.Body, k.attachment, sites)
		if err != nil {
			return nil, err
		}
		if details.MarkedHeads() != nil { // The first one's rows count.
			k.markedDetails = details.Adding(k.markedDetails)
		} else {
			k.markedDetails = k.markedDetails.Adding(details)
		}
		hasMarkedDetail := details.MarkedPlaces()
		for i, s := range sites {
			fields := markedFields(s)
			if fields != nil || hasMarkedDetail(s) {
				k.markedSites = append(k.markedSites, &markedSite{of: p, at: i, site: s, fields: fields})
			}
			if fields == nil {
				plain = append(plain, s)
			}
		}
	}
	return plain, nil
}

// maskRows masks the rows that have the id or the position of a marked site, and then all rows that
// repeat one of their texts.
func (k *marking) maskRows() error {
	plain, err := k.findMarkedSites()
	if err != nil || k.markedSites == nil {
		return err
	}
	isPublic, isPlain := map[siteText]bool{}, map[[3]string]bool{}
	for _, s := range plain {
		isPlain[[3]string{positionOf(s), s.GetId(), s.GetLabel()}] = true
		for _, t := range textsOfSite(s) {
			isPublic[t] = true
		}
	}
	var all []*spot
	byID, byPosition := map[string][]*spot{}, map[string][]*spot{}
	for _, p := range k.pairs {
		for _, row := range p.new {
			all = append(all, row)
			if s := row.place.Site; row.key != "" && !isPlain[[3]string{positionOf(s), s.GetId(), s.GetLabel()}] {
				byID[s.GetId()] = append(byID[s.GetId()], row)
				byPosition[positionOf(s)] = append(byPosition[positionOf(s)], row)
			}
		}
	}
	delete(byID, "")
	masks := map[siteText]string{}
	for _, m := range k.markedSites {
		for _, row := range m.rowsAmong(slices.Concat(byID[m.site.GetId()], byPosition[positionOf(m.site)])) {
			for _, fd := range m.fields {
				if t := textAt(row.place.Site, fd); !isPublic[t] && row.written == nil {
					masks[t] = textAt(m.site, fd).text
				}
			}
			m.mask(row)
		}
	}
	k.masks = map[siteText]string{}
	for t, marked := range masks {
		blinded := func(text string) string { return blindValue(t.field, protoreflect.ValueOfString(text)).String() }
		k.masks[siteText{t.field, blinded(t.text)}] = blinded(marked)
	}
	for _, row := range all {
		row.rewrite(masked(row.place.Site, masks))
	}
	return nil
}

// rowsAmong returns the rows that say what the site says, with any words in place of its marks.
// Without a position or an id, they must all say the same.
func (m *markedSite) rowsAmong(near []*spot) []*spot {
	near = slices.DeleteFunc(near, func(row *spot) bool {
		return row.written != nil || m.fields == nil || slices.ContainsFunc(textsOfSite(m.site), func(t siteText) bool {
			isCompared := hasMark(t.text) || t.field.Name() == "label" || t.field.Name() == "id"
			return isCompared && !importer.MayOmit(t.text, textAt(row.place.Site, t.field).text)
		})
	})
	isAmbiguous := slices.ContainsFunc(near, func(row *spot) bool { return row.place.Site.GetLabel() != near[0].place.Site.GetLabel() })
	if isAmbiguous && positionOf(m.site) == "" {
		return nil
	}
	return near
}

// masked returns a site with other texts in place of some.
func masked(s *declarationv1.Site, masks map[siteText]string) *declarationv1.Site {
	s = proto.CloneOf(s)
	for _, t := range textsOfSite(s) {
		if text, ok := masks[t]; ok && text != "" {
			s.ProtoReflect().Set(t.field, protoreflect.ValueOfString(text))
		}
	}
	return s
}

func (m *markedSite) mask(row *spot) {
	s := proto.CloneOf(row.place.Site)
	for _, fd := range m.fields {
		copyField(s.ProtoReflect(), m.site.ProtoReflect(), fd)
	}
	row.rewrite(s)
	m.hasRow = true
}

// rewrite gives a row of the file another site.
func (s *spot) rewrite(site *declarationv1.Site) {
	if proto.Equal(site, s.place.Site) {
		return
	}
	if s.written == nil {
		s.written = s.place.Site
	}
	place, again := *s.place, newSpot(site, s.devices, s.of)
	if s.of.devices != nil {
		s.of.devices[s.key] += int(s.devices)
		s.of.devices[again.key] -= int(s.devices)
	}
	place.Site = site
	s.place, s.site, s.key = &place, again.site, again.key
}

// maskOldRows gives a list's old rows the masks of the new ones.
func (k *marking) maskOldRows(p *pair) {
	if len(k.masks) == 0 {
		return
	}
	for _, s := range p.old {
		s.site = masked(s.site, k.masks)
		s.key = string(encoded(s.site))
	}
}

// maskPairedRows masks the rows that pairing has led to a marked site, however they were edited.
func (k *marking) maskPairedRows(rows []*spot) {
	if k.markedSites == nil {
		return
	}
	type place struct {
		of *pair
		at int
	}
	marked, keys := map[place]*markedSite{}, map[string]bool{}
	for _, m := range k.markedSites {
		marked[place{m.of, m.at}] = m
	}
	for _, row := range rows {
		keys[row.key] = true
		if row.other == nil {
			continue
		}
		if m := marked[place{row.other.of, row.other.at}]; m != nil {
			m.mask(row)
		}
	}
	for _, m := range k.markedSites {
		if !m.hasRow && m.of.isCompared() && !keys[m.of.keys[m.at]] && !slices.Contains(k.rowless, m.of) {
			k.rowless = append(k.rowless, m.of)
		}
	}
}

// holdPlace keeps a move from adding a site unasked while a marked site has no row. It may be that one.
func (k *marking) holdPlace(m *move) {
	if m.isMade || m.old != nil && m.old.at >= 0 {
		return
	}
	for _, p := range k.rowless {
		if m.old == nil {
			k.lookalikes[m.key] = true
			k.noteLookalikes(p.record)
		} else if m.old.of == p {
			m.isMade, m.new.of.isHeldBack = true, true
		}
	}
}

// detailsToPublish returns the details of a list's rows, with the published cells in place of those
// that may have erased words. isHeld reports that there are such cells.
func (k *marking) detailsToPublish(p *pair) (_ *importer.Details, isHeld bool) {
	if k.erasedLists == nil {
		return p.system.Details, false
	}
	var rewritten, moved [][2]*declarationv1.Site
	for _, s := range p.new {
		if s.written != nil {
			rewritten = append(rewritten, [2]*declarationv1.Site{s.written, s.place.Site})
		}
		if s.other != nil && s.other.at >= 0 {
			moved = append(moved, [2]*declarationv1.Site{s.other.of.sites[s.other.at], s.place.Site})
		}
	}
	o := k.omissionsOf(p)
	detailed := k.markedDetails.MarkedHeads()
	if p.candidate != nil {
		for _, summed := range declaration.Words(p.record.Body, declaration.DetailsMeaning) {
			detailed = append(detailed, summed.Head)
		}
	}
	var held []string // Their words were erased while all places shared them.
	for _, head := range p.system.Details.Heads() {
		column := k.in.Mapping.Column(k.in.Mapping.HeadOf(head))
		isMarked := o.heads[blindCell(declaration.Cell{Head: head}).Head] || column != nil && o.paths[column.To.Path()]
		if isMarked && !slices.Contains(detailed, head) {
			held = append(held, head)
		}
	}
	says, isHeld := p.system.Details.Without(held).Copying(rewritten).KeepingMarked(k.markedDetails.Copying(moved))
	return says, isHeld || held != nil
}

// noteOmissions notes the places and the details of a list that don't follow their cells.
func (k *marking) noteOmissions(p *pair) {
	if p.isHeldBack || slices.ContainsFunc(p.new, func(s *spot) bool { return s.written != nil }) {
		p.keep(Omitted, sitesPath)
	}
	if _, isHeld := k.detailsToPublish(p); isHeld {
		p.keep(Omitted, "attachments")
	}
}

// maskNewLists keeps erased words out of a table's new lists. The first camera to be retired makes one.
func (k *marking) maskNewLists() error {
	for _, p := range k.pairs {
		if p.candidate != nil || k.erasedLists == nil {
			continue
		}
		k.noteOmissions(p)
		if p.kept != nil {
			if err := k.relist(p); err != nil {
				return fmt.Errorf("the places of %s: %w", p.name(), err)
			}
		}
		o := k.omissionsOf(p)
		for _, b := range p.fileBodies() {
			k.leaveOutOmitted(p, b, o)
		}
		if fields := p.kept[Omitted]; fields != nil {
			k.Notes = append(k.Notes, Note{Key: p.row(New).Key, Why: Omitted, Name: p.name(), Fields: fields})
		}
	}
	return nil
}

// relist gives the draft of a new list the sites and the details of its masked rows.
func (k *marking) relist(p *pair) error {
	e := &siteEditor{pair: p, joins: map[string]bool{}}
	for _, s := range p.new {
		e.joins[s.key] = e.joins[s.key] || s.place.Joins
	}
	for _, s := range p.new {
		e.put(s, (&move{new: s}).after())
	}
	d := p.system.Drafts[0]
	dropSites(d.Body)
	d.Files = nil
	details, _ := k.detailsToPublish(p)
	if _, err := details.Of(e.out).Put(d, d.Nickname()); err != nil {
		return err
	}
	_, err := places.Put(d, d.Nickname(), e.out)
	return err
}

// leaveOutOmitted takes out of a new list what no list of its table says yet, in the fields and the
// words that have a mark in one of them. It can't do without a name, so there it waits for a yes.
func (k *marking) leaveOutOmitted(p *pair, b *declarationv1.Body, o omissions) {
	public := textsByPath(k.erasedLists)
	record, _ := declaration.Record(b)
	kind, _ := declaration.KindOf(b)
	for _, fd := range fieldsOf(record) {
		path := string(kind) + "." + string(fd.Name())
		isNew := func(text string) bool { return !strings.Contains(public[path], text) }
		if !o.paths[path] || !slices.ContainsFunc(freeTexts(record, fd), isNew) {
			continue
		}
		p.keep(Omitted, path)
		switch {
		case fd.Name() == "name":
			p.isDoubtful, k.lookalikes[p.row(New).Key] = true, true
		case fd.IsList():
			setItems(record, fd, slices.DeleteFunc(itemsOf(record.Get(fd).List()), func(item protoreflect.Value) bool {
				only := record.New()
				setItems(only, fd, []protoreflect.Value{item})
				return slices.ContainsFunc(freeTexts(only, fd), isNew)
			}))
		default:
			record.Clear(fd)
		}
	}
	declaration.DropWords(b, func(cell declaration.Cell) bool {
		_, path := fieldOf(b, cell)
		isHeld := !cell.IsDetail() && o.holdsCell(path, blindCell(cell), declaration.Cell{})
		if isHeld {
			p.keep(Omitted, path)
		}
		return isHeld
	})
}
