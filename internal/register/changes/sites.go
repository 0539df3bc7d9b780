package changes

import (
	"bytes"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"slices"
	"strconv"
	"sync"

	"google.golang.org/protobuf/proto"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// The fields of changes in a list of sites as a whole. Their values are numbers of
// places. Places that come or go have the field "deployment.sites".
const (
	// FieldSiteDetails counts the places that stay, and of which something else is said.
	FieldSiteDetails = "deployment.sites.details"
	// FieldSitesInText counts the places in the body, where the other revision has an unmarked list.
	FieldSitesInText = "deployment.sites.in_text"
	// FieldSitesUnread says that the lists differ, and that their files were not compared.
	FieldSitesUnread = "deployment.sites.unread"

	fieldSites = "deployment.sites"
	placesType = "places"
)

// Sites are all sites of a deployment, with the attachments that held some of them.
type Sites struct {
	Sites []*declarationv1.Site
	From  []*declarationv1.Attachment
	// Details reads the file of details, and is nil if there is none. The function that it returns
	// gives equal texts for two sites of which the files say the same, and "" where they say nothing.
	Details func() (func(*declarationv1.Site) string, error)
}

func placesValue(n int) Value { return Value{Type: placesType, Code: strconv.Itoa(n)} }

// Tally returns the number of places that came, went or changed, with a plus or a
// minus for the first two. Such a change has no value before and after: its empty side does not
// mean that the list was empty.
func (c Change) Tally() (sign string, places Value, ok bool) {
	switch {
	case c.Old.Type == placesType && c.New.IsZero():
		return "−", c.Old, true
	case c.New.Type != placesType || !c.Old.IsZero():
		return "", Value{}, false
	case c.Field != fieldSites:
		return "", c.New, true
	}
	return "+", c.New, true
}

func isMarked(lists []declaration.SiteList) bool {
	return len(lists) > 0 && lists[0].Form == declaration.MarkedList
}

// listedSites compares the sites of two deployments if either has them in attachments, and reports
// whether it did. It returns the attachments that its changes account for.
//
// For rules the effect follows from the two bodies alone. They count the revisions that weaken, and a
// score must not depend on which files a reader happens to have.
func (d *differ) listedSites(at place) (lists []*declarationv1.Attachment, done bool) {
	old, new := declaration.SiteLists(at.old), declaration.SiteLists(at.new)
	marked := isMarked(old) || isMarked(new)
	switch {
	case at.old.GetDeployment() == nil || at.new.GetDeployment() == nil:
		return nil, false
	case !marked && (len(old)+len(new) == 0 || d.view.Sites == nil):
		return nil, false
	case !marked && (declaration.WithholdsSites(at.old) || declaration.WithholdsSites(at.new)):
		return nil, false
	case slices.EqualFunc(old, new, sameList) && !d.comparesDetails(at): // Only the sites in the body can differ.
		return nil, false
	case declaration.WithholdsSites(at.new):
		return nil, true // The value is hidden, not gone.
	}
	at.path = fieldSites
	at.blank = declaration.WithholdsSites(at.old)
	before, after := declaration.CountSites(at.old), declaration.CountSites(at.new)
	unmarked := len(old) > 0 && !isMarked(old) || len(new) > 0 && !isMarked(new)
	effect := Neutral
	// Marking an unmarked list adds no places, although it raises the count.
	if before != after && (!unmarked || !isMarked(new)) {
		effect = d.devicesEffect(at, MoreSites)
	}
	was, is, err := d.readSites(at)
	if !marked && (err == nil && len(was.From)+len(is.From) == 0 || errors.Is(err, errNoFiles)) {
		return nil, false // The files were something else, or nothing shows that they are lists.
	}
	report := func(field string, old, new Value, e Effect, names ...Edit) {
		c := at.change(old, new).with(e)
		c.Field, c.Edits = field, names
		d.add(at, c)
	}
	if unmarked && effect != Neutral {
		report(FieldSitesInText, placesValue(before), placesValue(after), effect)
		effect = Neutral
	}
	if err != nil {
		if !unmarked && before != after {
			report(fieldSites, placesValue(before), placesValue(after), effect)
		}
		report(FieldSitesUnread, Value{}, Value{}, Neutral)
		return nil, true
	}
	if !d.asRuled {
		d.tellPlaces(at, was, is, effect)
		return slices.Concat(was.From, is.From), true
	}
	added, removed, altered := compareSites(was.Sites, is.Sites)
	sharesLocations := declaration.CountPlaces(was.Sites) < len(was.Sites) || declaration.CountPlaces(is.Sites) < len(is.Sites)
	count := func(sites []*declarationv1.Site) Value {
		v := placesValue(len(sites))
		v.Entries = sharesLocations
		return v
	}
	effects := [2]Effect{effect, Neutral}
	if len(removed) > len(added) {
		effects = [2]Effect{Neutral, effect}
	}
	if len(added) > 0 {
		report(fieldSites, Value{}, count(added), effects[0], namePlaces(Inserted, added)...)
	}
	if len(removed) > 0 {
		report(fieldSites, count(removed), Value{}, effects[1], namePlaces(Deleted, removed)...)
	}
	if len(altered) > 0 {
		report(FieldSiteDetails, Value{}, count(altered), Neutral, namePlaces(Kept, altered)...)
	}
	return slices.Concat(was.From, is.From), true
}

func sameList(a, b declaration.SiteList) bool {
	return a.Form == b.Form && a.Count == b.Count && bytes.Equal(a.GetSha256(), b.GetSha256())
}

var errUnread = errors.New("the lists are not read")

// maxListPairs is how many pairs of lists one Explain reads.
const maxListPairs = 2

func (d *differ) readSites(at place) (was, is Sites, err error) {
	d.listPairs++
	if d.view.Sites == nil || d.listPairs > maxListPairs {
		return was, is, errUnread
	}
	old, new, shared := withoutSharedLists(at.old, at.new)
	if d.comparesDetails(at) { // They may differ for any place.
		old, new, shared = at.old, at.new, nil
	}
	if was, err = d.view.Sites(old); err != nil {
		return was, is, err
	}
	is, err = d.view.Sites(new)
	is.From = slices.Concat(is.From, shared)
	return was, is, err
}

// withoutSharedLists takes the marked lists that both bodies have out of them, because their sites
// cancel out. A list that only grows at its end then costs one file to compare.
func withoutSharedLists(old, new *declarationv1.Body) (a, b *declarationv1.Body, shared []*declarationv1.Attachment) {
	a, b = proto.CloneOf(old), proto.CloneOf(new)
	was, is := declaration.SiteLists(a), declaration.SiteLists(b)
	if !isMarked(was) || !isMarked(is) {
		return a, b, nil
	}
	for _, l := range was {
		i := slices.IndexFunc(is, func(other declaration.SiteList) bool { return sameList(l, other) })
		if i >= 0 {
			shared = append(shared, l.Attachment, is[i].Attachment)
			is = slices.Delete(is, i, i+1)
		}
	}
	// Other attachments go too, because they could begin to count once the marked lists are gone.
	keep := func(body *declarationv1.Body) {
		var rest []*declarationv1.Attachment
		for _, l := range declaration.SiteLists(body) {
			if !slices.Contains(shared, l.Attachment) {
				rest = append(rest, l.Attachment)
			}
		}
		body.Attachments = rest
	}
	keep(a)
	keep(b)
	return a, b, shared
}

// compareSites returns the differences between two lists for rules, whatever their order. However the sites
// pair, added and removed differ in number as the lists do, so no weakening rests on the pairing.
// Unlike for readers any id pairs, because what rules see stays the same in every release.
func compareSites(old, new []*declarationv1.Site) (added, removed, altered []*declarationv1.Site) {
	p := &sitePairing{old: old, new: new}
	p.byEquality()
	unequal := slices.Clone(p.new)
	p.byPlace(idKey, uniqueIn(old, new, (*declarationv1.Site).GetLabel))

	isNew := make(map[*declarationv1.Site]bool, len(p.new))
	for _, s := range p.new {
		isNew[s] = true
	}
	return p.new, p.old, slices.DeleteFunc(unequal, func(s *declarationv1.Site) bool { return isNew[s] })
}

// PairSites returns, for each new site, the old one that is the same place, if there is one. It
// pairs sites that agree in two of id, position and label, then those with an id that each list has once,
// then those with the same position, and then those with a label that each list has once. Where as many
// sites are left on each side that differ in nothing but their positions and devices, those were corrected.
//
// The order of the lists means nothing. Values are only tested for equality, so they may be
// fingerprints. A list must not hold one pointer twice.
func PairSites(old, new []*declarationv1.Site) map[*declarationv1.Site]*declarationv1.Site {
	return PairSitesAmong(old, new, old, new)
}

// PairSitesAmong is PairSites for parts of the lists allOld and allNew, in which ids and labels are counted.
func PairSitesAmong(old, new, allOld, allNew []*declarationv1.Site) map[*declarationv1.Site]*declarationv1.Site {
	p := &sitePairing{old: old, new: new, partners: map[*declarationv1.Site]*declarationv1.Site{}}
	p.byEquality()
	p.byPlace(uniqueIn(allOld, allNew, (*declarationv1.Site).GetId), uniqueIn(allOld, allNew, (*declarationv1.Site).GetLabel))
	p.byAllButPosition()
	return p.partners
}

func (p *sitePairing) byAllButPosition() {
	keys, surplus := map[*declarationv1.Site]string{}, map[string]int{}
	note := func(sites []*declarationv1.Site, sign int) {
		for _, s := range sites {
			if s.GetLabel() != "" {
				rest := proto.CloneOf(s)
				rest.Point, rest.Area, rest.Units = nil, nil, nil
				keys[s] = string(encoded(rest))
				surplus[keys[s]] += sign
			}
		}
	}
	note(p.old, 1)
	note(p.new, -1)

	p.by(func(s *declarationv1.Site) []byte {
		if surplus[keys[s]] != 0 {
			return nil
		}
		return []byte(keys[s])
	})
}

// sitePairing matches the sites of two lists, in rounds from the surest likeness to the vaguest.
type sitePairing struct {
	old, new []*declarationv1.Site // without a partner
	// partners has the old site of each new one, unless it is nil.
	partners map[*declarationv1.Site]*declarationv1.Site
}

// byPlace pairs the sites that differ but are one place. id and label are the keys that pair on their own.
func (p *sitePairing) byPlace(id, label siteKey) {
	// Sites whose id, position and label are all as they were go first, so that the cameras on one
	// pole keep their own partners.
	p.by(func(s *declarationv1.Site) []byte {
		return joinKeys(idKey(s), joinKeys(positionKey(s), labelKey(s)))
	})

	// Position and label go before the id. Where numbers have shifted, a site has the old id of its
	// neighbour, which may be on the same pole or have the same label.
	p.by(bothKeys(positionKey, labelKey))
	p.by(bothKeys(idKey, positionKey))
	p.by(bothKeys(idKey, labelKey))

	p.by(id)
	p.by(positionKey)
	p.by(label)
}

// uniqueIn returns a key that only those sites have whose value each of two lists has once. "Main Street"
// may name many poles, and every junction may have a camera 2. Neither then says which one is meant.
func uniqueIn(old, new []*declarationv1.Site, value func(*declarationv1.Site) string) siteKey {
	countIn := func(sites []*declarationv1.Site) func() map[string]int {
		return sync.OnceValue(func() map[string]int { // Most lists are paired before it is needed.
			counts := make(map[string]int, len(sites))
			for _, s := range sites {
				counts[value(s)]++
			}
			return counts
		})
	}
	inOld := countIn(old)
	inNew := countIn(new)

	return func(s *declarationv1.Site) []byte {
		if inOld()[value(s)] != 1 || inNew()[value(s)] != 1 {
			return nil
		}
		return []byte(value(s))
	}
}

// siteKey returns what partners have in common, or nothing if a site lacks that.
type siteKey func(*declarationv1.Site) []byte

func idKey(s *declarationv1.Site) []byte { return []byte(s.GetId()) }

func labelKey(s *declarationv1.Site) []byte { return []byte(s.GetLabel()) }

// positionKey has the point, and then the corners of the area.
func positionKey(s *declarationv1.Site) (key []byte) {
	add := func(p *declarationv1.Point) {
		key = binary.BigEndian.AppendUint32(key, uint32(p.GetLatitudeE7()))  //nolint:gosec // Only the bits count.
		key = binary.BigEndian.AppendUint32(key, uint32(p.GetLongitudeE7())) //nolint:gosec // Likewise.
	}

	if s.GetPoint() != nil {
		add(s.GetPoint())
	}
	for _, corner := range s.GetArea().GetCorners() {
		add(corner)
	}
	return key
}

// joinKeys returns a key that no other two keys give. It is empty if both are.
func joinKeys(a, b []byte) []byte {
	if len(a)+len(b) == 0 {
		return nil
	}
	return slices.Concat(binary.AppendUvarint(nil, uint64(len(a))), a, b)
}

// bothKeys returns the key of the sites that have two keys, and agree in both.
func bothKeys(first, second siteKey) siteKey {
	return func(s *declarationv1.Site) []byte {
		a := first(s)
		b := second(s)
		if len(a) == 0 || len(b) == 0 {
			return nil
		}
		return joinKeys(a, b)
	}
}

func encoded(s *declarationv1.Site) []byte {
	raw, _ := proto.MarshalOptions{Deterministic: true}.Marshal(s) // a parsed site always encodes
	return raw
}

// byEquality pairs the sites that are equal, and sorts the others by their content. So the order of
// the lists does not decide which of several sites with one key finds a partner later.
func (p *sitePairing) byEquality() {
	if len(p.old) == 0 || len(p.new) == 0 {
		return
	}

	p.by(encoded)
	p.old = byContent(p.old)
	p.new = byContent(p.new)
}

// by pairs the sites with the same key, in their order. An empty key pairs none.
func (p *sitePairing) by(key siteKey) {
	if len(p.old) == 0 || len(p.new) == 0 {
		return
	}
	type sum = [16]byte
	keysOf := func(sites []*declarationv1.Site) ([]sum, map[sum]int) {
		keys, counts := make([]sum, len(sites)), make(map[sum]int, len(sites))
		for i, s := range sites {
			if k := key(s); len(k) > 0 {
				full := sha256.Sum256(k)
				keys[i] = sum(full[:len(sum{})])
				counts[keys[i]]++
			}
		}
		return keys, counts
	}
	rest := func(sites []*declarationv1.Site, keys []sum, partners map[sum]int, note func(sum, *declarationv1.Site)) []*declarationv1.Site {
		var left []*declarationv1.Site
		for i, s := range sites {
			if partners[keys[i]] == 0 {
				left = append(left, s)
				continue
			}
			partners[keys[i]]--
			if p.partners != nil {
				note(keys[i], s)
			}
		}
		return left
	}
	oldKeys, oldCounts := keysOf(p.old)
	newKeys, newCounts := keysOf(p.new)
	waiting := map[sum][]*declarationv1.Site{}
	p.old = rest(p.old, oldKeys, newCounts, func(key sum, s *declarationv1.Site) {
		waiting[key] = append(waiting[key], s)
	})
	p.new = rest(p.new, newKeys, oldCounts, func(key sum, s *declarationv1.Site) {
		p.partners[s], waiting[key] = waiting[key][0], waiting[key][1:]
	})
}

func byContent(sites []*declarationv1.Site) []*declarationv1.Site {
	type encodedSite struct {
		content []byte
		site    *declarationv1.Site
	}
	all := make([]encodedSite, len(sites))
	for i, s := range sites {
		all[i] = encodedSite{encoded(s), s}
	}

	slices.SortFunc(all, func(a, b encodedSite) int { return bytes.Compare(a.content, b.content) })
	for i, e := range all {
		sites[i] = e.site
	}
	return sites
}

// asCompared returns a body whose files are whole. If its sites were compared as lists, it also lacks
// those, and the attachments that held them. Readers hear of no file that is known to be about places.
func (d *differ) asCompared(body *declarationv1.Body, lists []*declarationv1.Attachment, sitesDone bool) *declarationv1.Body {
	body = declaration.Joined(body)
	if !sitesDone {
		return body
	}
	body = proto.CloneOf(body)
	known := declaration.SiteLists(body)
	body.GetDeployment().Sites = nil
	body.Attachments = slices.DeleteFunc(body.Attachments, func(a *declarationv1.Attachment) bool {
		isAboutPlaces := declaration.IsDetails(a) || slices.ContainsFunc(known, func(l declaration.SiteList) bool {
			return l.Form == declaration.MarkedList && l.Attachment == a
		})
		return isAboutPlaces && !d.asRuled || slices.ContainsFunc(lists, func(l *declarationv1.Attachment) bool { return proto.Equal(a, l) })
	})
	return body
}
