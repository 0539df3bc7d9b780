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

// SharedNames returns the names that two or more present members have, first those of most cities. It sums
// up only the names whose systems have changed since the last call. Callers must not modify the result.
func (v *View) SharedNames(ctx context.Context) ([]*Shared, error) {
	logs := v.systemsByLog(ctx)
	if v.err != nil {
		return nil, v.err
	}

	key := joinedKey{sharedNamesQuestion, v.IsToday()}
	found, _ := v.x.perLog.Load(key)
	last, _ := found.(sharedNames)

	now := last.after(logs)
	if v.x.dir != "" { // as in inState
		v.x.perLog.Store(key, now)
	}
	return now.groups, nil
}

// sharedNamesQuestion names the last sharedNames in Index.perLog.
const sharedNamesQuestion = "shared names"

// sharedNames is a result of SharedNames, with the systems that it was made of.
type sharedNames struct {
	logs   [][]System // as of systemsByLog
	groups []*Shared
}

// after returns the names that other logs share. It compares the systems themselves, so s may be of
// any snapshot or day.
func (s sharedNames) after(logs [][]System) sharedNames {
	if s.logs == nil {
		return sharedNames{logs, groupsOf(logs)}
	}
	changed := changedNames(s.logs, logs)
	if len(changed) == 0 {
		return sharedNames{logs, s.groups}
	}

	affected := make([][]System, len(logs))
	for log, systems := range logs {
		for i := range systems {
			if changed[systems[i].NameKey] {
				affected[log] = append(affected[log], systems[i])
			}
		}
	}
	kept := slices.DeleteFunc(slices.Clone(s.groups), func(group *Shared) bool { return changed[group.Key] })

	var groups []*Shared
	for _, group := range groupsOf(affected) {
		at, _ := slices.BinarySearchFunc(kept, group, MostCitiesFirst)
		groups = append(append(groups, kept[:at]...), group)
		kept = kept[at:]
	}
	return sharedNames{logs, append(groups, kept...)}
}

// groupsOf sums up the names that stand in two or more of the logs, in the order of SharedNames.
func groupsOf(logs [][]System) (groups []*Shared) {
	for key, systems := range inSeveralLogs(logs) {
		group := ShareOf(key, systems)
		group.order = spelling.SortKey(group.Name)
		groups = append(groups, group)
	}
	slices.SortFunc(groups, MostCitiesFirst)
	return groups
}

// changedNames returns the NameKeys of the systems that only one of two results of systemsByLog has.
func changedNames(before, after [][]System) map[string]bool {
	byCity := map[string][2][]System{}
	for side, logs := range [][][]System{before, after} {
		for _, systems := range logs {
			both := byCity[systems[0].City]
			both[side] = systems
			byCity[systems[0].City] = both
		}
	}

	changed := map[string]bool{}
	for _, both := range byCity {
		was, is := both[0], both[1]
		if len(was) == len(is) && &was[0] == &is[0] { // The log was not read again.
			continue
		}
		for len(was) > 0 || len(is) > 0 {
			switch {
			case len(was) > 0 && len(is) > 0 && was[0] == is[0]:
				was = was[1:]
				is = is[1:]
			case len(is) == 0 || len(was) > 0 && was[0].ID <= is[0].ID:
				changed[was[0].NameKey] = true
				was = was[1:]
			default:
				changed[is[0].NameKey] = true
				is = is[1:]
			}
		}
	}
	return changed
}

// HasSharedNames reports whether SharedNames has any. It stops at the first, and sums up none.
func (v *View) HasSharedNames(ctx context.Context) (bool, error) {
	has := remember(v, "has shared", func() (bool, int) {
		members, _ := v.CitiesByID(ctx) // The view keeps its error.
		if len(members) < 2 {
			return false, 0
		}
		// Every list asks after each write. The logs that were written last come last, because
		// only their systems must be read again.
		states := slices.SortedFunc(slices.Values(v.logStates(ctx)), func(a, b logState) int { return cmp.Compare(a.row, b.row) })

		cityOf := map[string]string{}
		for _, state := range states {
			if members[state.city].Left {
				continue
			}
			for _, systems := range inState(ctx, v, state, systemsQuestion, v.namedSystems) {
				for i := range systems {
					if other, seen := cityOf[systems[i].NameKey]; seen && other != state.city {
						return true, 0
					}
					cityOf[systems[i].NameKey] = state.city
				}
			}
		}
		return false, 0
	})
	return has, v.err
}

// systemsByLog returns the systems with a NameKey of each present member that has any, or nil if
// there is only one member.
func (v *View) systemsByLog(ctx context.Context) [][]System {
	members, _ := v.CitiesByID(ctx) // The view keeps its error.
	if len(members) < 2 {
		return nil
	}
	logs := perLog(ctx, v, systemsQuestion, v.namedSystems)
	return slices.DeleteFunc(logs, func(systems []System) bool { return systems == nil || members[systems[0].City].Left })
}

// systemsQuestion names the results of namedSystems that are kept for each log.
const systemsQuestion = "systems"

// namedSystems returns a city's systems with a NameKey as one element, so that perLog copies none.
func (v *View) namedSystems(ctx context.Context, city string) [][]System {
	return [][]System{v.readSystems(ctx, "+k.name_key IS NOT NULL AND k.id"+idsOfThird, city)}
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
