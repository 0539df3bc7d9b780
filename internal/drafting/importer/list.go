package importer

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"math"
	"slices"
	"strings"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/table"
	"github.com/cityproof/cityproof/internal/register/words"
)

// groupKey is what the places of one system have in common. A list becomes a deployment for each
// owner, network, status and type in it, so that no removed camera counts as one in use.
type groupKey struct{ owner, name, status, kind string }

// group gathers the rows of one system.
type group struct {
	groupKey
	*row
	devices     uint64
	isUncounted bool // some row's number of devices is not known
	sites       []*declarationv1.Site
	known       map[siteKey]*declarationv1.Site
	seen        map[valueKey]int // where a value stands in row.given
}

// siteKey is a digest of what a row says of its place, but for its number of devices.
type siteKey [16]byte

type valueKey struct {
	*column
	text string
}

// places makes the drafts of a table whose rows are places.
func (im *importer) places(which []int) error {
	groups := im.gather(which, true)
	own := 0
	for _, g := range groups {
		if g.isOwn() {
			own++
		}
	}
	for _, g := range groups {
		nickname := im.opt.As
		switch differs := strings.Join([]string{g.owner, g.name, g.status, g.kind}, " "); {
		case len(groups) == 1 || g.isOwn() && own == 1:
		case im.Format == Table:
			nickname += " " + readable(cmp.Or(strings.TrimSpace(differs), "no owner"), differs, "")
		default:
			nickname += " " + differs
		}
		if err := g.draft(nickname); err != nil {
			return fmt.Errorf("the places of %s: %w", slug(nickname), err)
		}
		g.traceList(nickname)
	}
	return nil
}

// isKind reports whether a field's term divides a list into systems.
func isKind(f mapping.Field) bool { return f == mapping.Status || f == mapping.Type }

// isNaming reports whether a field's text divides a list into systems.
func isNaming(f mapping.Field) bool {
	return f == mapping.Accountable || f == mapping.Office || f == mapping.Name
}

// gather sorts the rows into their systems, or all into one.
func (im *importer) gather(which []int, bySystem bool) (groups []*group) {
	var shared []mapping.Field
	for _, f := range mapping.Fields() {
		if im.columns[f] != nil && !f.IsSite() && f != mapping.Number && f != mapping.Filter && f != mapping.Publish {
			shared = append(shared, f)
		}
	}
	im.traceShared(shared)
	byKey := map[groupKey]*group{}
	ids := map[string]idUse{}
	var points []rowPoint
	mayHaveDetails := slices.ContainsFunc(shared, im.takesDetails)
	for _, i := range which {
		r := im.row(i)
		if !im.begin(r) || r.leavePrivate() {
			continue
		}
		s, isPlace := r.site()
		if !isPlace && !r.saysAnything() {
			r.leaveOut(NothingSaid, "", "no column that is used says anything")
			continue
		}
		if s.id != "" && r.repeats(s.id, ids) {
			continue
		}
		key := groupKey{r.organisation(), r.peek(mapping.Name), r.termOf(mapping.Status), r.termOf(mapping.Type)}
		if key.status == "" && r.hasEnded() {
			key.status = retired
		}
		if !bySystem && key.status == retired {
			r.leaveOut(Filtered, s.label, "it is out of use")
			continue
		}
		if !bySystem {
			if v, ok := r.firstSaid(mapping.Status); ok && key.status == "" {
				r.notUnderstood(v, "the place is kept, but its status is unknown: give it a term under values in the mapping")
			}
			key = groupKey{}
		}
		g := byKey[key]
		if g == nil {
			g = &group{groupKey: key, known: map[siteKey]*declarationv1.Site{}, seen: map[valueKey]int{}}
			g.row = &row{im: im, at: r.at, lang: im.lang, isList: true, given: map[mapping.Field][]value{}, placeless: map[valueKey]int{}}
			byKey[key], groups = g, append(groups, g)
		}
		im.rep.Used++
		g.rows++
		if len(s.points) == 1 {
			points = append(points, rowPoint{s.points[0], i})
		}
		before := len(g.sites)
		g.addSite(r, s, isPlace)
		if joins := isPlace && len(g.sites) == before; !joins || r.is(mapping.Devices) {
			g.places = append(g.places, r.tracePlaces(s, joins)...)
		}
		if im.isSites {
			for _, one := range s.sites() {
				im.placed = append(im.placed, member{i, keyOfPlace(one)})
			}
		}
		if mayHaveDetails {
			g.members = append(g.members, member{i, keyOfPlace(s.sites()[0])})
		}
		for _, f := range shared {
			g.addValues(f, r.said(f))
		}
	}
	im.reportCrowded(points)
	return groups
}

func (r *row) saysAnything() bool {
	for f := range r.im.columns {
		if f.Path() != "" && r.said(f) != nil {
			return true
		}
	}
	return false
}

// termOf returns the term of a field's first cell, or "".
func (r *row) termOf(f mapping.Field) string {
	if v, ok := r.firstSaid(f); ok {
		return v.term(v.text)
	}
	return ""
}

const retired = "retired"

// hasEnded reports whether the row's end date has passed.
func (r *row) hasEnded() bool {
	v, ok := r.firstSaid(mapping.End)
	if !ok || v.isPartly || r.im.opt.Now.IsZero() {
		return false
	}
	day, err := r.date(v)
	today := declaration.DateOf(r.im.opt.Now).String()
	return err == nil && day.String() < today[:len(day.String())]
}

// idUse is the first row that had an id.
type idUse struct {
	row        int
	isReported bool
}

// repeats leaves out a row that has the id and all other cells of an earlier one: it is the same
// device. Rows that share only their id are kept.
func (r *row) repeats(id string, ids map[string]idUse) bool {
	use, isKnown := ids[id]
	if !isKnown {
		ids[id] = idUse{row: r.at.row - 1}
		return false
	}
	first := r.im.row(use.row)
	if first.content() == r.content() {
		r.leaveOut(Repeat, id, fmt.Sprintf("it repeats line %d, with the same id", first.at.line))
		return true
	}
	if !use.isReported {
		r.problem(r.valueOf(r.im.headOf(mapping.SiteID), mapping.SiteID, id), fmt.Sprintf("line %d has this id too; the rows differ, so all are taken", first.at.line))
		ids[id] = idUse{use.row, true}
	}
	return false
}

// addSite adds a row's devices. Rows that say the same of their place are further devices there.
func (g *group) addSite(r *row, s site, isPlace bool) {
	devices := uint32(1)
	if s.units != nil {
		devices = *s.units
	} else if !s.isArea {
		devices = uint32(max(len(s.points), 1)) //nolint:gosec // a cell is shorter than that
	}
	g.devices += uint64(devices)
	g.isUncounted = g.isUncounted || s.lacksCount || !r.is(mapping.Devices)
	if !isPlace {
		r.problem(r.valueOf("", mapping.Label, s.id), "it has neither a name nor a point: it counts as a device, and is no place")
		r.loseSite()
		for f := range ofEachPlace {
			for _, v := range r.said(f) {
				g.placeless[valueKey{v.column, v.text}]++
			}
		}
		return
	}
	direction := -1
	if s.direction != nil {
		direction = int(*s.direction)
	}
	text := fmt.Appendf(nil, "%s\x00%s\x00%d\x00%x", s.label, s.id, direction, s.detailsKey())
	for _, p := range s.points {
		text = fmt.Appendf(text, " %d %d", p.Latitude, p.Longitude)
	}
	if s.points == nil && !g.im.opt.Quote { // Only its words tell it from another place on the same road.
		for _, v := range r.said(mapping.Text) {
			text = fmt.Appendf(text, "\x00%d %s", v.index, v.text)
		}
	}
	sum := sha256.Sum256(text)
	key := siteKey(sum[:len(siteKey{})])
	if same := g.known[key]; same != nil && !s.isOwnRow() {
		if !r.is(mapping.Devices) {
			return
		}
		before := uint64(1)
		if same.Units != nil {
			before = uint64(same.GetUnits())
		}
		same.Units = new(uint32(min(before+uint64(devices), math.MaxInt32)))
		return
	}
	sites := s.sites()
	if len(sites) == 1 && !g.im.isPlain && !s.lacksCount {
		g.known[key] = sites[0]
	}
	g.sites = append(g.sites, sites...)
}

// addValues keeps each different value of a field once, and counts its rows.
func (g *group) addValues(f mapping.Field, cells []value) {
	for _, v := range cells {
		key := valueKey{v.column, v.text}
		switch {
		case isNaming(f) && v.column != cells[0].column && v.text != cells[0].text:
			g.lose(v, Unfit) // The first column names the system.
			continue
		case isNaming(f):
			key = valueKey{nil, string(f)} // They are the same after cleaning.
		case isKind(f) && v.term(v.text) != "":
			key.text = v.term(v.text)
		}
		i, isKnown := g.seen[key]
		if !isKnown {
			g.seen[key] = len(g.given[f])
			g.given[f] = append(g.given[f], v)
			continue
		}
		g.given[f][i].rows++
		if isKind(f) && g.given[f][i].text != v.text && table.Key(g.given[f][i].text) != table.Key(v.text) {
			g.inPart(f) // One term stands for several words.
		}
	}
	if cells == nil {
		g.gaps = append(slices.DeleteFunc(g.gaps, func(have mapping.Field) bool { return have == f }), f)
	}
}

// hasGaps reports whether some place of a list says nothing for a field.
func (r *row) hasGaps(f mapping.Field) bool { return slices.Contains(r.gaps, f) }

func (g *group) isOwn() bool {
	if g.owner == "" {
		return !g.im.Mapping.UnownedAreOthers
	}
	return g.given[mapping.Accountable] == nil || g.im.isOwn(g.owner)
}

// draft makes the drafts of the group's system.
func (g *group) draft(nickname string) error {
	r, im := g.row, g.im
	g.known, g.seen = nil, nil
	// Without a known term the system has no status or type, and each value is reported as unknown.
	for _, f := range []mapping.Field{mapping.Status, mapping.Type} {
		if r.termOf(f) == "" {
			for _, v := range r.given[f] {
				r.notUnderstood(v, whyUnlisted)
				if im.takesDetails(f) {
					r.keepDetail(v)
				}
			}
			delete(r.given, f)
		}
	}
	r.deployment()
	// A list has no id, so later imports identify it by its nickname.
	r.d.Body.Nickname = new(im.nickname(nickname, ""))
	r.d.Body.SourceId = new(im.Format + ":" + r.d.Nickname())
	if !g.isUncounted {
		r.dep.Units = new(uint32(min(g.devices, math.MaxInt32)))
	}
	r.describe()
	if g.status == retired && r.dep.Status == nil {
		r.dep.Status = new(declarationv1.Status_STATUS_RETIRED)
		r.confirm(r.valueOf(im.headOf(mapping.End), mapping.End, ""), "deployment.status", "the end of these places has passed, so they are out of use")
	}
	if im.Format == Table && im.Mapping.Type != "" && g.kind == "" {
		r.confirm(r.valueOf("", mapping.Type, im.Mapping.Type), "deployment.type", "no column says it: correct it as type in the mapping")
	}
	if r.dep.Name == nil && (im.Format == Table || im.Mapping.Name != "") {
		g.chooseName()
	}
	if r.dep.PurposeText == nil && im.Mapping.Purpose != "" && g.isOwn() { // The officer can't speak for another owner.
		purpose, _ := clean(im.Mapping.Purpose, true)
		r.dep.PurposeText = r.local(r.fit(r.valueOf("", mapping.Purpose, purpose), purpose, maxText, "deployment.purpose_text"))
	}
	return r.finish(g.sites)
}

// chooseName names a system whose list does not, so that its record can be told from the others.
func (g *group) chooseName() {
	l := words.In(g.lang)
	name, _ := clean(g.im.Mapping.Name, false)
	if name == "" {
		name = words.Capital(strings.ReplaceAll(g.im.opt.As, "-", " "))
		if g.dep.Type != nil && g.hasWords() {
			name = words.Capital(l.Enum(g.dep.GetType()))
		}
		g.confirm(g.valueOf("", mapping.Name, name), "deployment.name", "the file gives no name: write one as name into the mapping")
	}
	if g.owner != "" && table.Key(g.owner) != table.Key(g.im.opt.Accountable) {
		name += ": " + g.owner
	}
	if status := g.dep.GetStatus(); status != 0 && status != declarationv1.Status_STATUS_IN_USE {
		name += " (" + l.Enum(status) + ")"
	}
	name, _ = shorten(name, maxName)
	g.dep.Name = g.local(name)
}

// hasWords reports whether the catalogue has the language of the row's texts. Its Chinese is Simplified.
func (r *row) hasWords() bool {
	base, variant, _ := strings.Cut(r.lang, "-")
	return slices.Contains(words.Tags(), base) && (base != "zh" || variant == "" || variant == "CN" || variant == "Hans")
}
