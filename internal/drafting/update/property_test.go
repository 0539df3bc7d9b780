package update_test

import (
	"bytes"
	"encoding/csv"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/drafting/update"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/places"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// sheet is an invented table that somebody edits.
type sheet struct {
	*rand.Rand
	head   []string
	rows   [][]string
	serial int
	invent func() []string
	edit   func(row []string)
}

func (s *sheet) file() []byte { return numbered(s.head, s.rows) }

func (s *sheet) unique(word string) string {
	s.serial++
	return fmt.Sprint(word, " ", s.serial)
}

func (s *sheet) pick(all ...string) string { return all[s.IntN(len(all))] }

// other returns one of some values that a cell does not have.
func (s *sheet) other(cell string, all ...string) string {
	return s.pick(slices.DeleteFunc(all, func(v string) bool { return v == cell })...)
}

// revise changes, adds and removes rows, and shuffles them. It returns the lines of the changed and
// the new rows.
func (s *sheet) revise(changed, added, removed int) (want map[int]update.State) {
	states := map[*string]update.State{}
	s.Shuffle(len(s.rows), func(i, j int) { s.rows[i], s.rows[j] = s.rows[j], s.rows[i] })
	s.rows = s.rows[removed:]
	for _, row := range s.rows[:changed] {
		s.edit(row)
		states[&row[0]] = update.Changed
	}
	for range added {
		row := s.invent()
		s.rows, states[&row[0]] = append(s.rows, row), update.New
	}
	s.Shuffle(len(s.rows), func(i, j int) { s.rows[i], s.rows[j] = s.rows[j], s.rows[i] })
	want = map[int]update.State{}
	for i, row := range s.rows {
		if state, ok := states[&row[0]]; ok {
			want[i+2] = state
		}
	}
	return want
}

// check brings a revised table twice. The first time it must give exactly the edits.
func (s *sheet) check(c *city, changed, added, removed int) {
	c.t.Helper()
	want := s.revise(changed, added, removed)
	r := c.compare(s.file())
	for _, row := range r.Rows {
		if row.State != update.Missing && want[row.Line] != row.State {
			c.t.Errorf("line %d is %s in %q, want %q: %q", row.Line, row.State, row.Fields, want[row.Line], s.rows[row.Line-2])
		}
	}
	if r.Count(update.Changed) != changed || r.Count(update.New) != added || r.Count(update.Missing) != removed {
		c.t.Fatalf("%d changed, %d added and %d removed rows give %q and the notes %q", changed, added, removed, told(r), notes(r))
	}
	c.accept(c.save(r, true))
	c.wantNotes(c.unchanged(s.file()))
}

// begin publishes a table: by an update, or by a plain import.
func (s *sheet) begin(c *city, rows int, isPlain bool) {
	for range rows {
		s.rows = append(s.rows, s.invent())
	}
	if isPlain {
		c.imports(s.file(), nil)
	} else {
		c.bring(s.file(), "*")
	}
}

func systemsSheet(seed uint64, hasID bool) *sheet {
	s := &sheet{Rand: rand.New(rand.NewPCG(seed, 1))}
	s.head = []string{"No.", "Name", "Department", "Description", "Status", "Supplier", "Retention", "Recipients", "DPIA"}
	s.invent = func() []string {
		row := []string{"", s.unique("System"), s.pick("Traffic", "Waste", "Tax"), s.unique("It does task"), s.pick("In use", "Pilot"),
			s.pick("Acme", "Borealis", ""), s.pick("30 days", "1 year", ""), s.pick("Police", "Police; Water board", ""), s.pick("2024-03-15", "")}
		if hasID {
			row = append(row, strings.ReplaceAll(s.unique("SYS"), " ", "-"))
		}
		return row
	}
	if hasID {
		s.head = append(s.head, "ID")
	}
	s.edit = func(row []string) {
		switch column := 1 + s.IntN(8); column {
		case 1:
			row[1] = s.unique("Renamed")
		case 2, 3:
			row[3] = s.unique("It does another task")
		case 4:
			row[4] = s.other(row[4], "In use", "Pilot")
		case 5:
			row[5] = s.other(row[5], "Acme", "Borealis", "Acme; Cedar")
		case 6:
			row[6] = s.other(row[6], "30 days", "60 days", "1 year")
		case 7:
			row[7] = s.other(row[7], "Police", "Police; Water board", "Province", "None")
		case 8:
			row[8] = s.other(row[8], "2024-03-15", "2025-06-20")
		}
	}
	return s
}

func TestEditsOfSystemsGiveExactlyThoseDifferences(t *testing.T) {
	testenv.Variant(t)
	for seed := range uint64(testenv.Pick(4, 60)) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			c, s := newCity(t), systemsSheet(seed, seed%2 == 0)
			s.begin(c, 12, seed%4 < 2)
			for range 3 {
				s.check(c, s.IntN(5), s.IntN(3), s.IntN(3))
			}
		})
	}
}

func placesSheet(seed uint64) *sheet {
	s := &sheet{Rand: rand.New(rand.NewPCG(seed, 2))}
	s.head = []string{"No.", "Location", "Latitude", "Longitude", "Number of cameras", "Status"}
	latitude := func() string {
		s.serial++
		return fmt.Sprintf("52.%06d", 300000+s.serial)
	}
	s.invent = func() []string {
		return []string{"", s.unique("Corner"), latitude(), "4.9001", s.pick("1", "2", "3"), s.pick("In use", "In use", "Planned")}
	}
	s.edit = func(row []string) {
		switch s.IntN(4) {
		case 0:
			row[1] = s.unique("Square")
		case 1:
			row[2] = latitude()
		case 2:
			row[4] = s.other(row[4], "1", "2", "3", "4")
		case 3:
			row[5] = s.other(row[5], "In use", "Planned")
		}
	}
	return s
}

// sameAsImport checks that the standing records have the places and devices of a fresh import.
func sameAsImport(c *city, file []byte) {
	c.t.Helper()
	fresh := newCity(c.t)
	fresh.opt = c.opt
	fresh.imports(file, nil)
	devices := func(of *city) map[string]int {
		out := map[string]int{}
		for s := range of.revisions {
			r := of.newest(s)
			if s.Kind != declaration.Deployment || r.Statement.Operation == declaration.Withdraw {
				continue
			}
			sites, err := places.All(r.Body, of.attachment)
			if err != nil {
				c.t.Fatal(err)
			}
			system := fmt.Sprint(changes.Organisation(r.Body), r.Body.GetDeployment().GetStatus())
			out[system] += int(r.Body.GetDeployment().GetUnits())
			for _, site := range sites {
				p := site.GetPoint()
				out[fmt.Sprintln(system, site.GetLabel(), p.GetLatitudeE7(), p.GetLongitudeE7(), site.GetKeptFor(), site.GetPurpose())] += int(max(site.GetUnits(), 1))
			}
		}
		return out
	}
	got, want := devices(c), devices(fresh)
	for _, all := range []map[string]int{got, want} {
		for key := range all {
			if got[key] != want[key] {
				c.t.Fatalf("the records have %d devices at %s, and an import of the file has %d", got[key], key, want[key])
			}
		}
	}
}

func TestEditsOfPlacesGiveExactlyThoseDifferences(t *testing.T) {
	testenv.Variant(t)
	for seed := range uint64(testenv.Pick(4, 60)) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			c, s := newCity(t), placesSheet(seed)
			c.opt.As = "cameras"
			s.begin(c, 40, seed%2 == 0)
			for range 3 {
				s.check(c, s.IntN(6), s.IntN(4), s.IntN(4))
				sameAsImport(c, s.file())
				c.opt.As = strings.ReplaceAll(s.unique("list"), " ", "-") // The desk takes any free name.
			}
		})
	}
}

// Equal rows are further devices at one site, so nobody can tell which of them was edited.
func TestEditsOfEqualRowsGiveTheSitesOfAnImport(t *testing.T) {
	testenv.Variant(t)
	for seed := range uint64(testenv.Pick(4, 60)) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			c, s := newCity(t), placesSheet(seed)
			invent := s.invent
			s.invent = func() []string {
				if len(s.rows) > 0 && s.IntN(2) == 0 {
					return slices.Clone(s.rows[s.IntN(len(s.rows))])
				}
				return invent()
			}
			c.opt.As = "cameras"
			s.begin(c, 30, seed%2 == 0)
			for range 3 {
				s.revise(s.IntN(5), s.IntN(4), s.IntN(4))
				c.bring(s.file(), "*")
				sameAsImport(c, s.file())
				c.wantNotes(c.unchanged(s.file()))
			}
		})
	}
}

func TestAListCrossesTheLimitOfABody(t *testing.T) {
	testenv.Variant(t)
	c, s := newCity(t), placesSheet(1)
	c.opt.As, s.head = "cameras", s.head[:5]
	invent := s.invent
	s.invent = func() []string { return invent()[:5] }
	s.edit = func(row []string) { row[1] = s.unique("Square") }
	s.begin(c, places.MaxInBody+1, true)
	isAttached := func() bool { return len(c.record("dep/1").Body.GetAttachments()) == 1 }
	if s.check(c, 4, 3, 2); !isAttached() {
		t.Error("the changed list is not in one attachment")
	}
	sameAsImport(c, s.file())
	if s.check(c, 0, 0, 1900); isAttached() {
		t.Error("the shortened list is still attached")
	}
	sameAsImport(c, s.file())
}

func TestBusanGivesExactlyItsEighteenDifferences(t *testing.T) {
	testenv.Long(t)
	file, err := os.ReadFile(filepath.Join(testenv.Shared(t, "busan-cameras"), "cctv.csv"))
	if err != nil {
		t.Fatal(err)
	}
	all, err := csv.NewReader(bytes.NewReader(file)).ReadAll()
	if err != nil {
		t.Fatal(err)
	}
	const address, cameras, days, latitude = 2, 5, 8, 11
	for _, isPlain := range []bool{true, false} {
		c := newCity(t)
		c.opt.As, c.opt.Language, c.opt.Country, c.opt.Accountable = "cctv", "ko", "KR", "부산광역시"
		if isPlain {
			c.imports(file, nil)
		} else {
			c.bring(file, "*")
		}
		s := &sheet{Rand: rand.New(rand.NewPCG(18, 3)), head: all[0]}
		for _, row := range all[1:] {
			s.rows = append(s.rows, slices.Clone(row))
		}
		s.invent = func() []string {
			row := slices.Clone(s.rows[s.IntN(len(s.rows))])
			row[address], row[latitude] = s.unique("새로"), fmt.Sprintf("35.15%05d", s.serial)
			return row
		}
		s.edit = func(row []string) {
			n, _ := strconv.Atoi(row[cameras])
			switch s.serial++; s.serial % 4 {
			case 0:
				row[cameras] = fmt.Sprint(n + 1)
			case 1:
				row[address] += " 앞"
			case 2:
				row[latitude] = fmt.Sprintf("35.16%05d", s.serial)
			case 3:
				row[days] = "60"
			}
		}
		s.check(c, 10, 5, 3)
	}
}
