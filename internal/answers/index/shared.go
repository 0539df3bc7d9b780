package index

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"
	"unique"

	"github.com/cityproof/cityproof/internal/register/spelling"
)

// System is a present member's own system, with what it may share with those of others.
type System struct {
	ID                      int64 // of the revision
	City, Key               string
	Name, Language          string
	NameKey, DescriptionKey string // see SharedKeyOf and DescriptionKey
	Status                  string // a value of that facet, or ""
	Assessed                string // Yes, No or NotSaid
	KnownAt                 time.Time
}

// Shared is the systems of several members that have the same name, or the same description.
// Callers must not modify it.
type Shared struct {
	Key            string // the NameKey or the DescriptionKey
	Name, Language string // the spelling that most cities use
	// Cities has one system for each city, in the order of their ids. See speakerFirst.
	Cities  []System
	Systems int // a city may have several
	// Yes, No and NotSaid count the Cities by their answer on an assessment.
	Yes, No, NotSaid int
	// Typical is the id of a revision with the description that most cities give, or 0.
	Typical int64

	order []byte // the sort key of Name, if it has been made
}

// systemsSQL selects the standing systems k. The caller adds a condition.
const systemsSQL = `SELECT k.id, r.subject, ifnull(r.name, ''), k.language, ifnull(k.name_key, ''), ifnull(k.description_key, ''), r.known_at, ` +
	facetsOnDay + ` FROM likeness k CROSS JOIN answer a INDEXED BY answer_id ON a.id = k.id CROSS JOIN record_revision r ON r.id = k.id
	WHERE a.known_on <= ?2 AND a.known_until > ?2 AND `

// maxShared limits the systems that one question reads (I8).
const maxShared = 100_000

// readSystems returns the systems that fit a condition, in the order of their ids.
func (v *View) readSystems(ctx context.Context, condition string, args ...any) (out []System) {
	for scan := range v.rows(ctx, systemsSQL+condition, append([]any{v.Day, v.upto}, args...)...) {
		var s System
		var at int64
		var facets string
		scan(&s.ID, &s.Key, &s.Name, &s.Language, &s.NameKey, &s.DescriptionKey, &at, &facets)
		s.City, _, _ = strings.Cut(s.Key, "/")
		s.Status, s.Assessed, s.KnownAt = facetIn(facets, "status"), cmp.Or(facetIn(facets, "assessed"), NotSaid), time.Unix(at, 0).UTC()
		if out = append(out, s); len(out) == maxShared {
			break
		}
	}
	slices.SortFunc(out, func(a, b System) int { return cmp.Compare(a.ID, b.ID) })
	return out
}

// presentSystems returns the systems of present members that have a value in a column of likeness.
func (v *View) presentSystems(ctx context.Context, column, key string) []System {
	members, _ := v.CitiesByID(ctx) // The view keeps its error.
	return slices.DeleteFunc(v.readSystems(ctx, "k."+column+" = ?3", key), func(s System) bool { return members[s.City].Left })
}

// facetIn returns the first value of a facet in the column answer.facets.
func facetIn(facets, name string) string {
	_, rest, _ := strings.Cut(facets, "|"+name+"=")
	value, _, _ := strings.Cut(rest, "|")
	return unique.Make(value).Value()
}

// SystemsNamed returns all systems with a NameKey, also if one city has them all.
func (v *View) SystemsNamed(ctx context.Context, key string) ([]System, error) {
	all := v.presentSystems(ctx, "name_key", key)
	return all, v.err
}

// SystemsDescribed returns all systems with a DescriptionKey, also if one city has them all.
func (v *View) SystemsDescribed(ctx context.Context, key string) ([]System, error) {
	all := v.presentSystems(ctx, "description_key", key)
	return all, v.err
}

// SameName returns the group with a NameKey, or nil if fewer than two cities have it.
func (v *View) SameName(ctx context.Context, key string) (*Shared, error) {
	return v.sameKey(ctx, "name_key", key)
}

// SameDescription returns the group with a DescriptionKey, or nil if fewer than two cities have it.
func (v *View) SameDescription(ctx context.Context, key string) (*Shared, error) {
	return v.sameKey(ctx, "description_key", key)
}

func (v *View) sameKey(ctx context.Context, column, key string) (*Shared, error) {
	if key == "" {
		return nil, nil
	}
	group := remember(v, column+" "+key, func() (*Shared, int) {
		// Most names stand in one log, and the index on the key tells that without a row being read.
		const inTwoLogs = "SELECT (SELECT min(id) FROM likeness WHERE %[1]s = ?1) / %[2]d <> (SELECT max(id) FROM likeness WHERE %[1]s = ?1) / %[2]d"
		if !value[bool](ctx, v.conn, fmt.Sprintf(inTwoLogs, column, perCity), key) {
			return nil, 0
		}
		group := ShareOf(key, v.presentSystems(ctx, column, key))
		if len(group.Cities) < 2 {
			return nil, 0
		}
		return group, systemBytes * len(group.Cities)
	})
	return group, v.err
}

// systemBytes estimates the memory of a System.
const systemBytes = 300

// SharedNames returns the names that two or more present members have, first those of most cities. It reads
// the systems of only those cities that have written since the last call. Callers must not modify the result.
func (v *View) SharedNames(ctx context.Context) ([]*Shared, error) {
	all := remember(v, "shared", func() (all []*Shared, size int) {
		for key, systems := range inSeveralLogs(v.systemsByLog(ctx)) {
			group := ShareOf(key, systems)
			group.order = spelling.SortKey(group.Name)
			all, size = append(all, group), size+systemBytes*len(group.Cities)
		}
		slices.SortFunc(all, MostCitiesFirst)
		return all, min(size, maxMemo/4)
	})
	return all, v.err
}

// HasSharedNames reports whether SharedNames has any. It stops at the first, and sums up none.
func (v *View) HasSharedNames(ctx context.Context) (bool, error) {
	has := remember(v, "has shared", func() (bool, int) {
		cityOf := map[string]string{}
		for _, systems := range v.systemsByLog(ctx) {
			for i := range systems {
				s := &systems[i]
				if other, seen := cityOf[s.NameKey]; seen && other != s.City {
					return true, 0
				}
				cityOf[s.NameKey] = s.City
			}
		}
		return false, 0
	})
	return has, v.err
}

// systemsByLog returns the systems with a NameKey of each present member, or nil if there is only one member.
func (v *View) systemsByLog(ctx context.Context) [][]System {
	members, _ := v.CitiesByID(ctx) // The view keeps its error.
	if len(members) < 2 {
		return nil
	}
	logs := perLog(ctx, v, "systems", func(ctx context.Context, city string) [][]System {
		return [][]System{v.readSystems(ctx, "+k.name_key IS NOT NULL AND k.id"+idsOfThird, city)}
	})
	return slices.DeleteFunc(logs, func(systems []System) bool { return systems == nil || members[systems[0].City].Left })
}

// idsOfThird is the range of ids of the city ?3.
const idsOfThird = " BETWEEN (SELECT number * 1000000000 FROM city WHERE city = ?3) AND (SELECT number * 1000000000 + 999999999 FROM city WHERE city = ?3)"

// inSeveralLogs returns, by NameKey, the systems whose name stands in two or more of the logs.
func inSeveralLogs(logs [][]System) map[string][]System {
	size := 0
	for _, systems := range logs {
		size += len(systems)
	}
	firstLog, shared := make(map[string]int, size), map[string][]System{}
	for log, systems := range logs {
		for i := range systems {
			key := systems[i].NameKey
			if first, seen := firstLog[key]; !seen {
				firstLog[key] = log
			} else if first != log {
				shared[key] = nil
			}
		}
	}
	for _, systems := range logs {
		for i := range systems {
			if same, ok := shared[systems[i].NameKey]; ok {
				shared[systems[i].NameKey] = append(same, systems[i])
			}
		}
	}
	return shared
}

// TypicalOf returns the revision with the description that most cities of a group give, or nil if they give none.
func (v *View) TypicalOf(ctx context.Context, s *Shared) (*Record, error) {
	if s.Typical == 0 {
		return nil, nil
	}
	r := v.load(ctx, s.Typical)
	return r, v.err
}

// MostCitiesFirst is the order of SharedNames.
func MostCitiesFirst(a, b *Shared) int {
	if len(a.Cities) != len(b.Cities) {
		return len(b.Cities) - len(a.Cities)
	}
	return cmp.Or(bytes.Compare(a.sortKey(), b.sortKey()), strings.Compare(a.Name, b.Name), strings.Compare(a.Key, b.Key))
}

func (s *Shared) sortKey() []byte {
	if s.order != nil {
		return s.order
	}
	return spelling.SortKey(s.Name)
}

// GroupSystems sorts systems by a key, and leaves out those whose key is empty.
func GroupSystems(all []System, key func(System) string) map[string][]System {
	groups := map[string][]System{}
	for _, s := range all {
		if k := key(s); k != "" {
			groups[k] = append(groups[k], s)
		}
	}
	return groups
}

// ShareOf sums up some systems, however few cities they are of.
func ShareOf(key string, systems []System) *Shared {
	group := &Shared{Key: key, Systems: len(systems)}
	speakers := make([]*System, len(systems))
	for i := range systems {
		speakers[i] = &systems[i]
	}
	slices.SortStableFunc(speakers, speakerFirst)
	speakers = slices.CompactFunc(speakers, func(a, b *System) bool { return a.City == b.City })
	group.Cities = slices.Grow(group.Cities, len(speakers))
	for _, s := range speakers {
		group.Cities = append(group.Cities, *s)
		switch s.Assessed {
		case Yes:
			group.Yes++
		case No:
			group.No++
		default:
			group.NotSaid++
		}
	}
	named := commonest(systems, func(s *System) string { return s.Name })
	group.Name, group.Language = named.Name, named.Language
	group.Typical = commonest(systems, func(s *System) string { return s.DescriptionKey }).ID
	return group
}

// speakerFirst sorts by city, and puts the system that answers for a city first. Only those nearest to use
// count. Of these, one that says no outweighs one that says nothing, so the city says yes only if all of them do.
func speakerFirst(a, b *System) int {
	if a.City != b.City {
		return strings.Compare(a.City, b.City)
	}
	weight := func(s *System) int { return slices.Index([]string{No, NotSaid, Yes}, s.Assessed) }
	return cmp.Or(cmp.Compare(PhaseOf(a.Status), PhaseOf(b.Status)), weight(a)-weight(b))
}

// commonest returns the first system with the value that most cities give, or the zero System if all
// values are empty. The systems of one city must follow each other.
func commonest(systems []System, value func(*System) string) (best System) {
	type users struct{ first, last, cities int } // the first two are places in systems
	byValue, most := make(map[string]users, len(systems)), 0
	for i := range systems {
		text := value(&systems[i])
		u, isKnown := byValue[text]
		if text == "" || isKnown && systems[u.last].City == systems[i].City {
			continue
		}
		if !isKnown {
			u.first = i
		}
		u.last, u.cities = i, u.cities+1
		byValue[text] = u
		if u.cities > most || u.cities == most && systems[u.first].ID < best.ID {
			best, most = systems[u.first], u.cities
		}
	}
	return best
}

// Of returns the system that answers for a city, or nil.
func (s *Shared) Of(city string) *System {
	at, found := slices.BinarySearchFunc(s.Cities, city, func(s System, city string) int { return strings.Compare(s.City, city) })
	if !found {
		return nil
	}
	return &s.Cities[at]
}
