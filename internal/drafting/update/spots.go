package update

import (
	"fmt"
	"maps"
	"slices"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/table"
)

// This file pairs the rows of a table of places with the rows that it had, and finds their sites.

// list is the places of one system on all three sides.
type list struct {
	new, old []*spot

	sites []*declarationv1.Site // of the record
	spare []*spot               // the sites that no old row has: somebody added them
	keys  []string              // of each site
	rows  []int                 // how many old rows each site has
	// devices has the record's devices less the file's, by the keys of their sites.
	devices map[string]int
	// isReread says that the record was imported by a release whose sites said less.
	isReread    bool
	isCorrected bool                     // a site differs from a row that has not changed
	details     []importer.ChangedDetail // see noteDetails
	isAsked     bool                     // the system is a missing row itself
	isHeldBack  bool                     // see holdPlace
}

// spot is one row of a list, as it is or as it was.
type spot struct {
	site    *declarationv1.Site // blinded, without units
	key     string              // encoded site; empty if the row names no place
	devices uint32
	shared  string // a fingerprint for each of said.Shared
	of      *pair

	place *importer.Place     // of a row of the file
	real  *declarationv1.Site // of an old row that comes from a first revision
	at    int                 // the place of an old row's site in the record, or -1
	other *spot
	// written is the site of a row of the file before it was masked, or nil.
	written *declarationv1.Site
	// isStruck says that the file has had the row before, and that somebody has taken it out of the record.
	isStruck bool
	// isSpare says that it is a site of the record, and was never a row.
	isSpare bool
}

func newSpot(site *declarationv1.Site, devices uint32, of *pair) *spot {
	s := &spot{site: blind(site), devices: devices, of: of, at: -1}
	s.site.Units = nil
	s.key = string(encoded(s.site))
	return s
}

// saved has a masked row as it was written, so that it does not pass for a change once its site is amended.
func (s *spot) saved() savedPlace {
	key := s.key
	if s.written != nil {
		key = newSpot(s.written, s.devices, s.of).key
	}
	return savedPlace{[]byte(key), s.devices, s.shared}
}

func unitsOf(s *declarationv1.Site) uint32 {
	if s.Units == nil {
		return 1
	}
	return s.GetUnits()
}

func (c *comparison) spotsOf(system *importer.System, p *pair) []*spot {
	out := make([]*spot, len(system.Places))
	for i := range system.Places {
		place := &system.Places[i]
		out[i] = newSpot(place.Site, place.Devices, p)
		out[i].place = place
		for _, text := range place.Shared {
			out[i].shared += fingerprint(text)
		}
	}
	return out
}

// load reads a record's sites and its old rows, and finds the site of each of those.
func (c *comparison) load(p *pair) (err error) {
	if p.sites, err = c.sitesOf(p.record); err != nil {
		return err
	}
	p.devices, p.rows = map[string]int{}, make([]int, len(p.sites))
	sites := make([]*spot, len(p.sites))
	for i, s := range p.sites {
		sites[i] = newSpot(s, unitsOf(s), p)
		sites[i].at, sites[i].isSpare = i, true
		p.keys = append(p.keys, sites[i].key)
		p.devices[sites[i].key] += int(unitsOf(s))
	}
	for _, s := range p.new {
		p.devices[s.key] -= int(s.devices)
	}
	if p.trust == remembered {
		for _, s := range p.base.Places {
			p.old = append(p.old, &spot{site: s.site(), key: string(s.Site), devices: s.Devices, shared: s.Shared, of: p, at: -1})
		}
	} else if err := c.guessRows(p); err != nil {
		return err
	}
	c.marking.maskOldRows(p)
	locate(p, sites)
	return nil
}

// locate finds the site of each old row. Rows that say the same may share one.
func locate(p *pair, sites []*spot) {
	rows := slices.DeleteFunc(slices.Clone(p.old), func(s *spot) bool { return s.key == "" })
	at := map[string]int{}
	settle := func() {
		for _, s := range rows {
			if s.other != nil {
				s.at, at[s.key] = s.other.at, s.other.at
			}
		}
		for _, s := range rows {
			if i, ok := at[s.key]; ok && s.at < 0 {
				s.at = i
			}
		}
	}
	joinBy(sites, rows, func(s *spot) string { return fmt.Sprint(s.devices, " ", s.key) })
	joinBy(sites, rows, func(s *spot) string { return s.key })
	settle()
	isOffered := map[string]bool{}
	joinPlaces(sites, slices.DeleteFunc(slices.Clone(rows), func(s *spot) bool {
		isSecond := isOffered[s.key]
		isOffered[s.key] = true
		return s.at >= 0 || isSecond
	}))
	settle()
	for _, s := range rows {
		if s.other = nil; s.at >= 0 {
			p.rows[s.at]++
		}
	}
	p.spare = unjoined(sites)
}

// guessRows makes old rows of the sites of a record's first revision. A site may stand for several
// rows, so its devices are divided as the file's rows suggest.
func (c *comparison) guessRows(p *pair) error {
	first, err := c.first(p.record)
	if err != nil {
		return err
	}
	sites := p.sites
	if first.Body != p.record.Body && hasSites(first.Body) {
		if earlier, err := c.sitesOf(first); err == nil && earlier != nil { // An erased list leaves the newest.
			sites = earlier
		}
	}
	now, near, twins := map[string][]uint32{}, map[string][]*spot{}, map[string]int{}
	for _, s := range p.new {
		now[s.key] = append(now[s.key], s.devices)
		near[where(s.site)], near[s.site.GetLabel()] = append(near[where(s.site)], s), append(near[s.site.GetLabel()], s)
	}
	var whole []*spot
	rest := int(first.Body.GetDeployment().GetUnits())
	for _, site := range sites {
		s := newSpot(site, unitsOf(site), p)
		s.real, whole = site, append(whole, s)
		twins[s.key]++
		rest -= int(s.devices)
	}
	isCounted := c.in.Mapping.Has(mapping.SiteUnits) || p.base.Columns[mapping.SiteUnits] > 0
	for _, s := range whole {
		isMoved := func(devices uint32) bool {
			fits := func(n *spot) bool { return n.key != "" && twins[n.key] == 0 && n.devices == devices }
			return slices.ContainsFunc(near[where(s.site)], fits) || s.site.Label != nil && slices.ContainsFunc(near[s.site.GetLabel()], fits)
		}
		parts := []uint32{s.devices}
		if twins[s.key] == 1 {
			parts = divide(s.devices, now[s.key], isCounted, isMoved)
		}
		for _, n := range parts {
			row := *s
			row.site, row.devices = proto.CloneOf(s.site), n
			p.old = append(p.old, &row)
		}
	}
	for _, n := range now[""] { // The record counts such rows among its devices, and lists them nowhere.
		if rest -= int(n); rest >= 0 || first.Body.GetDeployment().Units == nil {
			p.old = append(p.old, &spot{site: &declarationv1.Site{}, devices: n, of: p, at: -1})
		}
	}
	p.isReread = saysLess(whole, now)
	return nil
}

// divide returns the devices of the rows that a site was made of. now has those of the file's rows
// with just that site. isMoved reports whether a changed row nearby has so many.
func divide(devices uint32, now []uint32, isCounted bool, isMoved func(uint32) bool) []uint32 {
	const mostRows = 1000 // at one site
	sum := uint32(0)
	for _, n := range now {
		sum += n
	}
	switch {
	case len(now) == 0 || devices == 0:
		return []uint32{devices}
	case !isCounted && devices <= mostRows && (len(now) > 1 || devices == 2 || isMoved(1)):
		return slices.Repeat([]uint32{1}, int(devices))
	case sum == devices:
		return now
	case sum < devices && isMoved(devices-sum):
		return append(slices.Clone(now), devices-sum)
	case sum > devices && slices.Contains(now, sum-devices):
		i := slices.Index(now, sum-devices)
		return slices.Delete(slices.Clone(now), i, i+1)
	}
	if others := sum - now[len(now)-1]; others < devices {
		return append(slices.Clone(now[:len(now)-1]), devices-others)
	}
	return []uint32{devices}
}

// saysLess reports whether sites have only labels and positions, and most differ from the file's.
func saysLess(old []*spot, now map[string][]uint32) bool {
	equal := 0
	for _, s := range old {
		r := s.real
		if !proto.Equal(r, &declarationv1.Site{Label: r.Label, Point: r.Point, Area: r.Area, Precision: r.Precision, Mobile: r.Mobile}) {
			return false
		}
		equal += count(slices.Contains(now[s.key], 1))
	}
	return 2*equal < len(old)
}

// isRereadOf reports whether a row is an old site that said less. That has the row's position, and
// one of its cells as label, or its id and its name.
func isRereadOf(new, old *spot) bool {
	if !old.of.isReread || old.real == nil || new.of != old.of || !proto.Equal(old.real.GetPoint(), new.place.Site.GetPoint()) {
		return false
	}
	site, label := new.place.Site, table.Key(old.real.GetLabel())
	names := []string{site.GetLabel(), site.GetId() + " " + site.GetLabel()}
	for _, text := range new.place.Cells.All() {
		names = append(names, text)
	}
	// A label that was only a number may have been the running number.
	return !mapping.HasLetters(label) || slices.ContainsFunc(names, func(name string) bool { return table.Key(name) == label })
}

func unjoined(all []*spot) []*spot {
	return slices.DeleteFunc(slices.Clone(all), func(s *spot) bool { return s.other != nil })
}

// joinBy pairs the rows with one key, in their order.
func joinBy(old, new []*spot, key func(*spot) string) {
	waiting := map[string][]*spot{}
	for _, s := range old {
		if s.other == nil {
			k := key(s)
			waiting[k] = append(waiting[k], s)
		}
	}
	delete(waiting, "")
	for _, s := range new {
		if s.other != nil || len(waiting) == 0 {
			continue
		}
		if k := key(s); len(waiting[k]) > 0 {
			s.other, waiting[k][0].other, waiting[k] = waiting[k][0], s, waiting[k][1:]
		}
	}
}

// joinPlaces pairs the rows that changes.PairSites takes for one place. The rows that have a partner
// still count, because an id or a label that one of them shares tells no place apart.
func joinPlaces(allOld, allNew []*spot) {
	old, new := unjoined(allOld), unjoined(allNew)
	if len(old) == 0 || len(new) == 0 {
		return
	}
	joinBy(old, new, func(s *spot) string { return s.key })
	joinBy(old, new, func(s *spot) string {
		if s.key == "" {
			return ""
		}
		return string(encoded(&declarationv1.Site{Id: s.site.Id, Label: s.site.Label, Point: s.site.Point, Area: s.site.Area}))
	})
	spots := map[*declarationv1.Site]*spot{}
	sitesOf := func(all []*spot) (out []*declarationv1.Site) {
		for _, s := range unjoined(all) {
			spots[s.site], out = s, append(out, s.site)
		}
		return out
	}
	for is, was := range changes.PairSitesAmong(sitesOf(old), sitesOf(new), distinctSites(allOld), distinctSites(allNew)) {
		spots[is].other, spots[was].other = spots[was], spots[is]
	}
}

// distinctSites returns the sites of some rows. Rows that say the same are devices of one site.
func distinctSites(rows []*spot) []*declarationv1.Site {
	sites := map[string]*declarationv1.Site{}
	for _, s := range rows {
		sites[s.key] = s.site
	}
	return slices.Collect(maps.Values(sites))
}

// joinRows pairs the old and the new rows of one system.
func joinRows(p *pair) {
	joinBy(p.old, p.new, func(s *spot) string { return fmt.Sprint(s.devices, " ", s.shared, " ", s.key) })
	joinBy(p.old, p.new, func(s *spot) string { return fmt.Sprint(s.devices, " ", s.key) })
	joinBy(p.old, p.new, func(s *spot) string { return " " + s.key })
}

// differing returns the fields of a site that a row has changed. Where the row has no cell that can be read it takes
// the old row's value, so that a later change of that cell is seen.
func differing(new, old *spot) (out []protoreflect.FieldDescriptor) {
	// The row is counted anew. Under a key that nothing counts, the record would seem to have it.
	if devices := new.of.devices; devices != nil {
		devices[new.key] += int(new.devices)
		defer func() { devices[new.key] -= int(new.devices) }()
	}
	is, was := new.site.ProtoReflect(), old.site.ProtoReflect()
	isSure := old.of.trust != completed && !old.isSpare
	isRemembered := old.of.trust == remembered && !old.isSpare
	for _, fd := range fieldsOf(is) {
		isEmptied := isSure && new.place.Blank.Has(fd)
		switch isSilent := new.place.Silent.Has(fd) && !isEmptied; {
		case fd.Name() == "units" && isSilent && isRemembered:
			new.devices = old.devices
		case fd.Name() == "units":
			if new.devices != old.devices && !isSilent {
				out = append(out, fd)
			}
		case isSameField(is, was, fd):
		case isSilent && isRemembered:
			copyField(is, was, fd)
			new.key = string(encoded(new.site))
		case fd.Name() == "label" && new.of.hasLost(labelFields...):
		case !isSilent && (is.Has(fd) || isSure):
			out = append(out, fd)
		}
	}
	return out
}
