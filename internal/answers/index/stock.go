package index

import (
	"context"
	"maps"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/register/declaration"
)

// Class is a set of the sorts of things that members list.
type Class uint8

// The classes.
const (
	Cameras Class = 1 << iota
	Algorithms
	OtherSystems
	DataUses // only of a member that has no system of its own
	Services

	Systems    = Cameras | Algorithms | OtherSystems
	Everything = Systems | DataUses | Services
)

// Population is a set of records, by their owner and their phase.
type Population uint8

// The populations, beside those of Own.
const (
	// Current is what a member calls its own, and is running or has no status.
	Current Population = 1<<Running | 1<<Unstated
	// AllOwn is what a member calls its own, in any phase.
	AllOwn Population = 1<<(Retired+1) - 1
	// OfOthers is what a member lists of other owners, and is running or has no status.
	OfOthers Population = 1 << (Retired + 1)

	idleOfOthers Population = OfOthers << 1
)

// Own returns the population of what a member calls its own, and is in a phase.
func Own(p Phase) Population { return 1 << p }

// Measures are the counts of some records.
type Measures struct {
	Records int
	// Devices is the sum over the camera systems that give their number, and Uncounted is how many
	// give none. A system's number is its units, or else the sum over its sites if each gives one.
	Devices, Uncounted int
	// Assessed and NotAssessed count the systems whose facet assessed is Yes and No.
	Assessed, NotAssessed int
}

func (m *Measures) add(other Measures) {
	m.Records += other.Records
	m.Devices += other.Devices
	m.Uncounted += other.Uncounted
	m.Assessed += other.Assessed
	m.NotAssessed += other.NotAssessed
}

// stockFacets tell the records of a log apart, as far as a class or a population depends on it.
var stockFacets = [...]string{"kind", "type", "status", "provenance"}

// stockValues has a value for each of stockFacets.
type stockValues [len(stockFacets)]string

// tally counts the records of one log that have the same values.
type tally struct {
	class      Class
	population Population
	Measures
	values stockValues
}

// Stock counts the standing systems, data uses and services of some logs. The zero value is empty.
type Stock struct{ logs [][]tally }

// Add adds the logs of another stock.
func (s *Stock) Add(other Stock) { s.logs = append(s.logs, other.logs...) }

// Count returns the measures of a class in a population.
func (s Stock) Count(c Class, p Population) (sum Measures) {
	for _, tallies := range s.logs {
		for i := range tallies {
			if t := &tallies[i]; t.class&c != 0 && t.population&p != 0 {
				sum.add(t.Measures)
			}
		}
	}
	return sum
}

// Cities returns the number of logs that have a record of a class in a population.
func (s Stock) Cities(c Class, p Population) (n int) {
	for _, tallies := range s.logs {
		if slices.ContainsFunc(tallies, func(t tally) bool { return t.class&c != 0 && t.population&p != 0 }) {
			n++
		}
	}
	return n
}

// Filter returns a filter that selects, within the stock's logs, the records that Count counts. The
// class must be of one kind of record. A facet that would exclude nothing is left out.
func (s Stock) Filter(c Class, p Population) map[string][]string {
	var wanted [len(stockFacets)][]string
	for _, tallies := range s.logs {
		for i := range tallies {
			if t := &tallies[i]; t.class&c != 0 && t.population&p != 0 {
				for f, value := range t.values {
					if !slices.Contains(wanted[f], value) {
						wanted[f] = append(wanted[f], value)
					}
				}
			}
		}
	}

	filter := map[string][]string{"kind": wanted[0]}
	for f := 1; f < len(stockFacets); f++ {
		isExcluded := func(t tally) bool {
			return slices.Contains(wanted[0], t.values[0]) && !slices.Contains(wanted[f], t.values[f])
		}
		if slices.ContainsFunc(s.logs, func(tallies []tally) bool { return slices.ContainsFunc(tallies, isExcluded) }) {
			slices.Sort(wanted[f])
			filter[stockFacets[f]] = wanted[f]
		}
	}
	return filter
}

// cityStock is the stock of one log.
type cityStock struct {
	city string
	Stock
}

// Stocks returns the stock of each log that has any, by its city. After a write it counts only that log again.
func (v *View) Stocks(ctx context.Context) (map[string]Stock, error) {
	all := perLog(ctx, v, "stock", v.countStock)
	stocks := make(map[string]Stock, len(all))
	for _, s := range all {
		stocks[s.city] = s.Stock
	}
	return stocks, v.err
}

// StockOf is Stocks for one city.
func (v *View) StockOf(ctx context.Context, city string) (Stock, error) {
	for _, s := range InLog(ctx, v, city, "stock", v.countStock) {
		return s.Stock, v.err
	}
	return Stock{}, v.err
}

// stockRow is one record of a stock.
type stockRow struct {
	id       int64
	values   stockValues
	assessed string
}

func (v *View) countStock(ctx context.Context, city string) []cityStock {
	var tallies []tally
	cameras := map[int64]int{} // the index of each camera system's tally
	v.eachStockRow(ctx, city, func(r *stockRow) {
		at := 0
		for at < len(tallies) && tallies[at].values != r.values {
			at++
		}
		if at == len(tallies) {
			tallies = append(tallies, newTally(r.values))
		}

		t := &tallies[at]
		t.Records++
		switch r.assessed {
		case Yes:
			t.Assessed++
		case No:
			t.NotAssessed++
		}
		if t.class == Cameras {
			cameras[r.id] = at
			t.Uncounted++
		}
	})

	for id, n := range v.devicesOf(ctx, slices.Sorted(maps.Keys(cameras))) {
		tallies[cameras[id]].Devices += n
		tallies[cameras[id]].Uncounted--
	}

	if (Stock{[][]tally{tallies}}).Count(Systems, AllOwn).Records > 0 {
		tallies = slices.DeleteFunc(tallies, func(t tally) bool { return t.class == DataUses })
	}
	if len(tallies) == 0 {
		return nil
	}
	return []cityStock{{city, Stock{[][]tally{tallies}}}}
}

// eachStockRow calls visit for each standing system, data use and service of a log. The row's texts
// are parts of a segment.
func (v *View) eachStockRow(ctx context.Context, city string, visit func(*stockRow)) {
	kinds := []string{string(declaration.Deployment), string(declaration.DataUse), string(declaration.Service)}
	f, err := v.newSieve(ctx, Query{Filter: map[string][]string{"city": {city}, "kind": kinds}})
	if err != nil {
		v.fail(err)
		return
	}

	var all []stockRow
	for s, rows := range v.sift(ctx, f) {
		table := s.rows()
		all = slices.Grow(all[:0], table.len())[:table.len()]
		for i := range all {
			all[i] = stockRow{values: stockValues{NotSaid, NotSaid, NotSaid, NotSaid}}
		}
		for n, facet := range stockFacets {
			v.facetColumn(ctx, facet).eachRow(s, func(i int, value string) { all[i].values[n] = value })
		}
		v.facetColumn(ctx, "assessed").eachRow(s, func(i int, value string) { all[i].assessed = value })

		for i := range rows.backward() {
			all[i].id = table.id(i)
			visit(&all[i])
		}
	}
}

// eachRow calls visit for each row of a segment that has a value of the facet.
func (c facetColumn) eachRow(s segment, visit func(row int, value string)) {
	rows := newRowSet(s.rows().len())
	for stored, b := range s.values(c.name) {
		value := c.value(stored)
		clear(rows)
		rows.add(b)
		for i := range rows.backward() {
			visit(i, value)
		}
	}
}

func newTally(values stockValues) tally {
	var t tally
	for i, value := range values {
		t.values[i] = strings.Clone(value) // A stock must not keep a segment alive.
	}
	kind, typeOfSystem, status, provenance := values[0], values[1], values[2], values[3]

	switch {
	case kind == string(declaration.Service):
		t.class = Services
	case kind == string(declaration.DataUse):
		t.class = DataUses
	case typeOfSystem == "CAMERA_SYSTEM":
		t.class = Cameras
	case typeOfSystem == "ALGORITHM_OR_AI":
		t.class = Algorithms
	default:
		t.class = OtherSystems
	}

	own := Own(PhaseOf(status))
	switch {
	case provenance != string(declaration.ImportedByOthers):
		t.population = own
	case own&Current != 0:
		t.population = OfOthers
	default:
		t.population = idleOfOthers
	}
	return t
}

// siteDevices is the sum of the units of the sites of the revision a.id. It is NULL unless the index
// has all of its sites, and each gives its units.
var siteDevices = `(SELECT iif(sum(counted) >= sum(sites) AND NOT ` + lacksSites + `, sum(devices), NULL)
	FROM site_use CROSS JOIN site_list USING (list) WHERE site_use.id = a.id)`

// devicesOf returns the number of devices of those revisions of deployments that give one above zero.
func (v *View) devicesOf(ctx context.Context, ids []int64) map[int64]int {
	if len(ids) == 0 {
		return nil
	}
	s := &selection{from: "deployment_fields a", where: "1"}
	s.among("a.id", ids)

	devices := make(map[int64]int, len(ids))
	for scan := range v.rows(ctx, "SELECT a.id, coalesce(a.units, "+siteDevices+", 0)"+s.String(), s.args...) {
		var id int64
		var n int
		if scan(&id, &n); n > 0 {
			devices[id] = n
		}
	}
	return devices
}

// CameraPurposes divides the Devices of a city's Current cameras by the purposes that their sites
// give, the largest count first. It leaves out a system whose sites add up to another number than its own.
func (v *View) CameraPurposes(ctx context.Context, city string) ([]Count, error) {
	const mostPurposes = 12
	stock, err := v.StockOf(ctx, city)
	if err != nil || stock.Count(Cameras, Current).Devices == 0 {
		return nil, err
	}

	counts := InLog(ctx, v, city, "camera purposes", func(ctx context.Context, city string) (out []Count) {
		q := Query{Filter: stock.Filter(Cameras, Current)}
		q.Filter["city"] = []string{city}
		f, err := v.newSieve(ctx, q)
		if err != nil {
			v.fail(err)
			return nil
		}

		s := &selection{from: "deployment_fields a CROSS JOIN site_use su ON su.id = a.id CROSS JOIN site_list sl ON sl.list = su.list" +
			" CROSS JOIN site_row r ON r.list = su.list"}
		s.where = "sl.devices > 0 AND r.purpose IS NOT NULL AND " + siteDevices + " = ifnull(a.units, " + siteDevices + ")"
		s.among("a.id", v.ids(ctx, f))
		query := "SELECT r.purpose, sum(r.units) AS total" + s.String() + " GROUP BY 1 HAVING total > 0 ORDER BY total DESC, 1" + s.page(mostPurposes)
		for scan := range v.rows(ctx, query, s.args...) {
			var c Count
			scan(&c.Value, &c.N)
			out = append(out, c)
		}
		return out
	})
	return slices.Clone(counts), v.err
}
