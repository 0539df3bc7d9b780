package index

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"slices"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/sighting"
)

// Listing is a revision of a deployment, as far as comparing its places needs it.
type Listing struct {
	ID        int64
	Key, City string
	ListingFacts

	leaf, organisation string
	knownAt            int64
	knownUntil         string
	isCopy, isUnread   bool
	located            int
}

// ListingFacts are what a Listing takes from its body.
type ListingFacts struct {
	sighting.Traits
	// Operator is the accountable party as the record spells it, and Register the name of the source
	// that it was copied from. Either may be empty.
	Operator, Register string
	// OpenStreetMap says that its places come from there, so that whoever shows them owes a credit.
	OpenStreetMap bool

	member    string // the id that the record gives its accountable party
	isOwnList bool   // it is a copy of a list that this party publishes itself
}

// stands is the condition that the revision a counts on the day ?2.
const stands = "a.known_on <= ?2 AND a.known_until > ?2 AND a.operation <> 'WITHDRAW'"

// hasPlaces narrows listings to those that list sites. It is answered from the tables of sites, so
// a log without any costs nothing.
const hasPlaces = "a.id IN (SELECT id FROM site_use WHERE id" + cityIDs + " UNION SELECT id FROM site_awaited WHERE id" + cityIDs + ")"

// listings returns a log's revisions of deployments, as a, that fit a condition, newest first.
func (v *View) listings(ctx context.Context, city, where string) (out []*Listing) {
	for scan := range v.rows(ctx, `SELECT a.id, a.subject, a.leaf, ifnull(a.organisation, ''), a.known_at, a.known_until,
		a.provenance IS 'IMPORTED_BY_OTHERS', a.body_state = 'HELD', `+lacksSites+`,
		(SELECT ifnull(sum(located), 0) FROM site_use u CROSS JOIN site_list USING (list) WHERE u.id = a.id)
		FROM city c CROSS JOIN record_revision a WHERE c.city = ?1 AND a.kind = 'deployment' AND `+where+" ORDER BY a.id DESC", city, v.upto) {
		l := &Listing{City: city}
		var isHeld bool
		scan(&l.ID, &l.Key, &l.leaf, &l.organisation, &l.knownAt, &l.knownUntil, &l.isCopy, &isHeld, &l.isUnread, &l.located)
		if isHeld {
			l.ListingFacts = v.listingFacts(ctx, l)
		}
		l.isUnread = l.isUnread || !isHeld
		out = append(out, l)
	}
	return out
}

// listingFacts parses a revision's body only once, because every page asks for them again after each
// write to its log. An erasure empties the place where they are kept.
func (v *View) listingFacts(ctx context.Context, l *Listing) ListingFacts {
	key := perLogKey{question: l.leaf, city: l.City}
	kept, _ := v.x.perLog.Load(key)
	if facts, ok := kept.(ListingFacts); ok {
		return facts
	}
	b := v.parse(v.rawBody(ctx, l.ID))
	facts := ListingFacts{
		Traits:        sighting.TraitsOf(b),
		Operator:      short(changes.Organisation(b)),
		Register:      short(b.GetSource().GetRegister()),
		OpenStreetMap: slices.Contains(b.GetImportedFrom(), sighting.OpenStreetMap),
		isOwnList:     changes.Cells(b)[sighting.PublisherColumn] != "",
	}
	for _, p := range b.GetDeployment().GetParties() {
		if p.GetRole() == declarationv1.PartyRole_PARTY_ROLE_ACCOUNTABLE && declaration.CheckMemberID(p.GetMemberId()) == nil {
			facts.member = p.GetMemberId()
		}
	}
	if v.err == nil {
		v.x.perLog.Store(key, facts)
	}
	return facts
}

// pairing says which lists are held against whose declarations. Making it reads no sites.
type pairing struct {
	Compared
	seen     []*Listing                        // the lists of others
	ties     map[int64]map[string]sighting.Tie // by list, then by organisation
	ownLists map[string][]*Listing             // the copies of lists that an organisation publishes itself
	members  map[string]City
}

// Compared says what there is to compare. The caller must not modify it.
type Compared struct {
	// Organisations has the ids of those to whom somebody else's list may attribute a place.
	Organisations map[string]bool
	// Members has the member that each of the operators in those lists stands for, if any.
	Members map[string]string
	// OpenStreetMap says that some standing record has places from there.
	OpenStreetMap bool
}

// Compared tells whether Sightings has anything to say. Unlike that, it is cheap enough for every page.
func (v *View) Compared(ctx context.Context) (Compared, error) {
	return v.pairing(ctx).Compared, v.err
}

func (v *View) pairing(ctx context.Context) *pairing {
	return remember(v, "pairing", func() (*pairing, int) {
		p := &pairing{ties: map[int64]map[string]sighting.Tie{}, ownLists: map[string][]*Listing{}, members: map[string]City{}}
		p.Organisations, p.Members = map[string]bool{}, map[string]string{}
		var copies []*Listing
		for _, l := range v.importedListings(ctx) {
			p.OpenStreetMap = p.OpenStreetMap || l.OpenStreetMap
			if l.isCopy {
				copies = append(copies, l)
			}
		}
		if len(copies) > 0 {
			v.pair(ctx, p, copies)
		}
		return p, min(128*len(copies), maxMemo/8) // Every page needs it, however large it is.
	})
}

// importedListings returns the lists of places that all logs have imported.
func (v *View) importedListings(ctx context.Context) []*Listing {
	return perLog(ctx, v, "places", func(ctx context.Context, city string) []*Listing {
		const imports = "SELECT 1 FROM city c CROSS JOIN record_revision INDEXED BY record_imported WHERE c.city = ? AND provenance <> 'CITY_OWN' AND id" + cityIDs + " LIMIT 1"
		if !value[bool](ctx, v.conn, imports, city) { // Every page asks after each write, and this reads none of the log's rows.
			return nil
		}
		return v.listings(ctx, city, hasPlaces+" AND a.provenance <> 'CITY_OWN' AND "+stands)
	})
}

func (v *View) pair(ctx context.Context, p *pairing, copies []*Listing) {
	called := v.membersByName(ctx, p)
	memberOf := func(l *Listing) string {
		if _, ok := p.members[l.member]; ok {
			return l.member
		}
		return called[l.organisation]
	}
	ownListOf := map[int64]string{}
	var operators []string
	for _, l := range copies {
		switch owner := cmp.Or(memberOf(l), l.organisation); {
		case l.isOwnList && owner != "":
			p.ownLists[owner] = append(p.ownLists[owner], l)
			ownListOf[l.ID] = owner
		case l.located > 0 && !l.Retired && !l.Future:
			p.seen = append(p.seen, l)
			operators = append(operators, l.organisation)
		}
	}
	parties := v.partyTies(ctx, operators, ownListOf)
	for _, l := range p.seen {
		ties := map[string]sighting.Tie{}
		maps.Copy(ties, parties[l.organisation])
		if owner := cmp.Or(memberOf(l), l.organisation); memberOf(l) != "" || p.ownLists[owner] != nil {
			ties[owner] = sighting.Itself
		}
		if member := called[l.organisation]; member != "" {
			p.Members[l.organisation] = member
		}
		for id := range ties {
			p.Organisations[id] = true
		}
		p.ties[l.ID] = ties
	}
}

// membersByName fills p.members, and returns their ids by the id of each of their names. A name that
// two members have stands for neither.
func (v *View) membersByName(ctx context.Context, p *pairing) map[string]string {
	cities, err := v.Cities(ctx)
	v.fail(err)
	called := map[string]string{}
	for _, c := range cities {
		p.members[c.ID] = c
		names := []string{c.Name}
		for _, t := range c.Member.GetNames().GetTexts() {
			names = append(names, t.GetValue())
		}
		for _, name := range names {
			id := v.x.opts.Directory.ID(name)
			if other, isTaken := called[id]; isTaken && other != c.ID {
				called[id] = ""
			} else if name != "" {
				called[id] = c.ID
			}
		}
	}
	for id := range p.members { // The Directory may merge a name into a member.
		called[id] = id
	}
	return called
}

// partyTies returns, for each of some operators, the organisations whose own standing records name
// it. ownListOf has the copies that count as an organisation's own.
func (v *View) partyTies(ctx context.Context, operators []string, ownListOf map[int64]string) map[string]map[string]sighting.Tie {
	ids, err := json.Marshal(operators)
	v.fail(err)
	all := map[string]map[string]sighting.Tie{}
	for scan := range v.rows(ctx, `SELECT p.organisation, a.id, iif(a.provenance = 'IMPORTED_BY_OTHERS', '', a.city),
		a.kind = 'deployment' AND ifnull(p.role, '') IN ('ACCOUNTABLE', 'OPERATOR', 'DATA_CONTROLLER', 'JOINT_CONTROLLER')
		FROM party p CROSS JOIN record_revision a USING (id)
		WHERE p.organisation IN (SELECT value FROM json_each(?1) WHERE value <> '') AND `+stands, string(ids), v.upto) {
		var operator, owner string
		var id int64
		var runs bool
		scan(&operator, &id, &owner, &runs)
		if owner = cmp.Or(owner, ownListOf[id]); owner == "" {
			continue
		}
		tie := sighting.Named
		if runs {
			tie = sighting.Runs
		}
		if all[operator] == nil {
			all[operator] = map[string]sighting.Tie{}
		}
		all[operator][owner] = max(all[operator][owner], tie)
	}
	return all
}

// ownSystems returns the standing deployments that are their members' own word. It leaves out
// software that lists no places, of which a register may have thousands.
func (v *View) ownSystems(ctx context.Context) []*Listing {
	return perLog(ctx, v, "own systems", func(ctx context.Context, city string) []*Listing {
		return v.listings(ctx, city, "a.id"+cityIDs+" AND a.provenance <> 'IMPORTED_BY_OTHERS' AND "+stands+` AND (
			EXISTS (SELECT 1 FROM site_use u WHERE u.id = a.id) OR NOT EXISTS (SELECT 1 FROM deployment_fields f WHERE f.id = a.id
				AND f.type IN ('ALGORITHM_OR_AI', 'DATA_PLATFORM', 'DIGITAL_TWIN', 'VIRTUAL_CITY', 'APP')))`)
	})
}

// listedSite is a site, and where the index has it.
type listedSite struct {
	sighting.Site
	list int64
	n    int32
	id   string
}

// eachSite calls f with every site of a revision.
func (v *View) eachSite(ctx context.Context, id int64, f func(listedSite)) {
	for scan := range v.rows(ctx, `SELECT s.list, s.n, s.latitude IS NULL, ifnull(s.latitude, 0), ifnull(s.longitude, 0), ifnull(s.precision, ''),
		ifnull(s.mobile, 0), s.area, ifnull(s.site_id, '') FROM site_use u CROSS JOIN site_row s USING (list) WHERE u.id = ? ORDER BY u.n, s.n`, id) {
		var s listedSite
		var precision string
		var area []byte
		scan(&s.list, &s.n, &s.Unlocated, &s.Latitude, &s.Longitude, &precision, &s.Mobile, &area, &s.id)
		if precision != "" {
			s.Precision = declarationv1.SitePrecision(declarationv1.SitePrecision_value["SITE_PRECISION_"+precision])
		}
		if area != nil {
			s.Area = v.corners(area)
		}
		f(s)
	}
}

func (v *View) corners(area []byte) (out []sighting.Point) {
	var corners [][2]float64
	if err := json.Unmarshal(area, &corners); err != nil {
		v.fail(fmt.Errorf("%w: %w", errDamaged, err))
	}
	for _, c := range corners {
		out = append(out, sighting.Point{Latitude: c[1], Longitude: c[0]})
	}
	return out
}

func (v *View) system(ctx context.Context, l *Listing) sighting.System {
	s := sighting.System{Traits: l.Traits, Unread: l.isUnread}
	v.eachSite(ctx, l.ID, func(site listedSite) { s.Sites = append(s.Sites, site.Site) })
	return s
}

// eachPoint calls f with the position of every site of a revision. It is quicker than eachSite.
func (v *View) eachPoint(ctx context.Context, id int64, f func(sighting.Point)) {
	for scan := range v.rows(ctx, "SELECT latitude, longitude FROM site_use CROSS JOIN site_row USING (list) WHERE id = ? AND latitude IS NOT NULL", id) {
		var p sighting.Point
		scan(&p.Latitude, &p.Longitude)
		f(p)
	}
}
