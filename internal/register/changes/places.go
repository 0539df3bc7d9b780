package changes

import (
	"slices"
	"strconv"
	"sync"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
)

// This file tells readers what became of a system's places, in the same way for every list.

// Places counts what became of places. One that stays may be in several of the last four counts.
type Places struct {
	Added      int `json:"added,omitempty"`
	Gone       int `json:"gone,omitempty"`
	Moved      int `json:"moved,omitempty"`
	Renamed    int `json:"renamed,omitempty"`
	Renumbered int `json:"renumbered,omitempty"`
	Changed    int `json:"changed,omitempty"` // in anything else
}

// CountPlaces adds up the places of some changes of Explain.
func CountPlaces(all []Change) (sum Places) {
	for _, c := range all {
		sum.Added += c.Places.Added
		sum.Gone += c.Places.Gone
		sum.Moved += c.Places.Moved
		sum.Renamed += c.Places.Renamed
		sum.Renumbered += c.Places.Renumbered
		sum.Changed += c.Places.Changed
	}
	return sum
}

// The kinds of change of a place that stays, beside FieldSiteDetails. Each is the Field of its count.
const (
	sitesMoved      = fieldSites + ".point"
	sitesRenamed    = fieldSites + ".label"
	sitesRenumbered = fieldSites + ".id"
	sitesBlurred    = fieldSites + ".precision"
)

// sitePair is one place before and after.
type sitePair struct {
	old, new *declarationv1.Site
	inFile   bool // the files of details differ about it
}

// kindOf returns the kind of change in a field of the pair, or "" if there is none.
func (p sitePair) kindOf(fd protoreflect.FieldDescriptor) string {
	a, b := p.old.ProtoReflect(), p.new.ProtoReflect()
	hasBoth := a.Has(fd) && b.Has(fd) // A first name is no renaming, and a first point no move.
	switch name := fd.Name(); {
	case a.Has(fd) == b.Has(fd) && (!hasBoth || a.Get(fd).Equal(b.Get(fd))):
		return ""
	case hasBoth && (name == "point" || name == "area"):
		return sitesMoved
	case hasBoth && name == "label":
		return sitesRenamed
	case hasBoth && name == "id":
		return sitesRenumbered
	case name == "precision" && rules()[sitesBlurred].effect(fieldValue(a, fd), fieldValue(b, fd)) == Weakens:
		return sitesBlurred
	}
	return FieldSiteDetails
}

// siteFields returns the fields of a site.
var siteFields = sync.OnceValue(func() (all []protoreflect.FieldDescriptor) {
	fields := new(declarationv1.Site).ProtoReflect().Descriptor().Fields()
	for i := range fields.Len() {
		all = append(all, fields.Get(i))
	}
	return all
})

// kinds returns the kinds of change of the pair, each once.
func (p sitePair) kinds() (kinds []string) {
	if p.inFile {
		kinds = append(kinds, FieldSiteDetails)
	}
	for _, fd := range siteFields() {
		if kind := p.kindOf(fd); kind != "" && !slices.Contains(kinds, kind) {
			kinds = append(kinds, kind)
		}
	}
	return kinds
}

// comparesDetails reports whether readers must hear of another file of details.
func (d *differ) comparesDetails(at place) bool { return !d.asRuled && !SameDetails(at.old, at.new) }

// sitesInBodies is listedSites for the deployments that it leaves: their files of sites, if they have
// any, are the same or no lists.
func (d *differ) sitesInBodies(at place) (done bool) {
	old, new := at.old.GetDeployment(), at.new.GetDeployment()
	at.path, at.blank = fieldSites, declaration.WithholdsSites(at.old)
	switch {
	case old == nil || new == nil:
		return false
	case declaration.WithholdsSites(at.new) && !at.blank && len(new.GetSites()) == 0: // They are hidden, not gone.
		return true
	case at.blank && len(old.GetSites()) == 0 && reveals(at.new, fieldSites): // They are shown, not new.
		return true
	case slices.EqualFunc(old.GetSites(), new.GetSites(), func(a, b *declarationv1.Site) bool { return proto.Equal(a, b) }) && !d.comparesDetails(at):
		return false
	}
	at.blank = at.blank && len(old.GetSites()) == 0

	was, is, effect := Sites{Sites: old.GetSites()}, Sites{Sites: new.GetSites()}, Neutral
	if len(was.Sites) != len(is.Sites) {
		effect = d.devicesEffect(at, MoreSites)
	}
	if d.comparesDetails(at) {
		a, b, err := d.readSites(at)
		was.Details, is.Details = a.Details, b.Details
		if err != nil {
			is.Details = func() (func(*declarationv1.Site) string, error) { return nil, err }
		}
	}
	d.tellPlaces(at, was, is, effect)
	return true
}

// tellPlaces adds one change for each kind. effect is that of the number of places.
func (d *differ) tellPlaces(at place, was, is Sites, effect Effect) {
	at.codes, at.answers, at.completes = false, false, false // A cell about places speaks of all of them.
	t := placeTeller{d, at, declaration.CountPlaces(was.Sites) < len(was.Sites) || declaration.CountPlaces(is.Sites) < len(is.Sites)}
	differs, err := d.detailsDiffer(at, was, is)

	var added []*declarationv1.Site
	partners, stays, byKind := PairSites(was.Sites, is.Sites), map[*declarationv1.Site]bool{}, map[string][]sitePair{}
	blurredOnly := 0
	for _, s := range is.Sites {
		old := partners[s]
		if old == nil {
			added = append(added, s)
			continue
		}
		stays[old] = true
		pair := sitePair{old, s, differs(old, s)}
		kinds := pair.kinds()
		for _, kind := range kinds {
			byKind[kind] = append(byKind[kind], pair)
		}
		blurredOnly += count(slices.Contains(kinds, sitesBlurred) && !slices.Contains(kinds, FieldSiteDetails))
	}
	gone := slices.DeleteFunc(slices.Clone(was.Sites), func(s *declarationv1.Site) bool { return stays[s] })

	// A city must not blur a place by giving it another name and another point.
	for i := range min(len(gone), len(added)) {
		if pair := (sitePair{old: gone[i], new: added[i]}); slices.Contains(pair.kinds(), sitesBlurred) {
			byKind[sitesBlurred] = append(byKind[sitesBlurred], pair)
		}
	}

	ofAdded, ofGone := effect, Neutral
	if len(gone) > len(added) {
		ofAdded, ofGone = Neutral, effect
	}
	t.cameOrWent(Deleted, gone, ofGone, Places{Gone: len(gone)})
	t.cameOrWent(Inserted, added, ofAdded, Places{Added: len(added)})
	t.stayed(sitesMoved, byKind, Places{Moved: len(byKind[sitesMoved])})
	t.stayed(sitesRenamed, byKind, Places{Renamed: len(byKind[sitesRenamed])})
	t.stayed(sitesRenumbered, byKind, Places{Renumbered: len(byKind[sitesRenumbered])})
	t.stayed(sitesBlurred, byKind, Places{Changed: blurredOnly})
	t.stayed(FieldSiteDetails, byKind, Places{Changed: len(byKind[FieldSiteDetails])})
	// Another file that says the same of each place may still differ in rows that name none.
	if err != nil || d.comparesDetails(at) && len(added)+len(gone)+len(byKind) == 0 {
		t.at.path = FieldSitesUnread
		d.add(t.at, t.at.change(Value{}, Value{}).about("devices"))
	}
}

// detailsDiffer returns a function that tells whether the files of details differ about a place. With
// an error it finds no difference.
func (d *differ) detailsDiffer(at place, was, is Sites) (func(old, new *declarationv1.Site) bool, error) {
	none := func(_, _ *declarationv1.Site) bool { return false }
	if !d.comparesDetails(at) {
		return none, nil
	}
	read := func(s Sites) (func(*declarationv1.Site) string, error) {
		if s.Details == nil {
			return func(*declarationv1.Site) string { return "" }, nil
		}
		return s.Details()
	}
	before, err := read(was)
	if err != nil {
		return none, err
	}
	after, err := read(is)
	if err != nil {
		return none, err
	}
	return func(old, new *declarationv1.Site) bool { return before(old) != after(new) }, nil
}

// placeTeller adds the changes of one list. It counts several places, and tells a single one in full.
type placeTeller struct {
	d               *differ
	at              place
	sharesLocations bool
}

func (t placeTeller) cameOrWent(op Op, sites []*declarationv1.Site, effect Effect, n Places) {
	if len(sites) == 0 {
		return
	}
	c := t.counted(fieldSites, op, sites).with(effect)
	if len(sites) == 1 && siteName(sites[0]) != "" {
		c.New, c.Named = messageValue(sites[0].ProtoReflect()), nil
	}
	if c.Places = n; op == Deleted {
		c.Old, c.New = c.New, Value{}
	}
	t.d.add(t.at, c)
}

func (t placeTeller) stayed(kind string, byKind map[string][]sitePair, n Places) {
	pairs, from := byKind[kind], len(t.d.out)
	switch {
	case len(pairs) == 0:
		return
	case len(pairs) == 1 && !(kind == FieldSiteDetails && pairs[0].inFile):
		var others []string
		for _, fd := range siteFields() {
			if pairs[0].kindOf(fd) != kind {
				others = append(others, string(fd.Name()))
			}
		}
		t.at.item = messageValue(pairs[0].old.ProtoReflect())
		t.d.fields(t.at, pairs[0].old.ProtoReflect(), pairs[0].new.ProtoReflect(), others...)
	default:
		sites := make([]*declarationv1.Site, len(pairs))
		for i, p := range pairs {
			sites[i] = p.new
		}
		t.d.add(t.at, t.counted(kind, Kept, sites).with(weakensIf(kind == sitesBlurred)))
	}
	if len(t.d.out) > from {
		t.d.out[from].Places = n
	}
}

// counted returns a change whose new value is the number of some sites.
func (t placeTeller) counted(field string, op Op, sites []*declarationv1.Site) Change {
	n := placesValue(len(sites))
	n.Entries = t.sharesLocations
	c := t.at.change(Value{}, n)
	if c.Field = field; field == sitesBlurred {
		c.Topic = rules()[field].Topic
	}
	for _, s := range first(sites, maxPlaces) {
		if name := siteName(s); name != "" && len(c.Named) < maxNamed {
			c.Named = append(c.Named, name)
		}
	}
	if len(sites) > len(c.Named) {
		c.Edits = namePlaces(op, sites)
	}
	return c
}

// names lists the places that c names, and says how many more it counts.
func (c Change) names(l *words.Language) words.Phrase {
	var all []words.Phrase
	for _, name := range c.Named {
		all = append(all, words.Own(name, ""))
	}
	_, places, _ := c.Tally()
	if n, _ := strconv.Atoi(places.Code); n > len(all) {
		all = append(all, l.Say("change.line.more", "n", n-len(all)))
	}
	return l.List(all...)
}
