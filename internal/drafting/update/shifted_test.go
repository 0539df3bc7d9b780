package update_test

import (
	"bytes"
	"encoding/csv"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"google.golang.org/protobuf/proto"

	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/drafting/update"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// slippery is a published table whose private cells have the word SECRET, or are left empty.
type slippery struct {
	*rand.Rand
	*city
	rows [][]string // the first is the header
}

type slipperyColumn struct {
	head, to string
	cell     func(row int) string
}

func newSlippery(t *testing.T, seed uint64) *slippery {
	s := &slippery{Rand: rand.New(rand.NewPCG(seed, 7)), city: newCity(t)}
	counted := func(format string) func(int) string { return func(row int) string { return fmt.Sprintf(format, row) } }
	oneOf := func(values ...string) func(int) string {
		return func(int) string { return values[s.IntN(len(values))] }
	}

	kind, columns := "systems", []slipperyColumn{{"Code", "id", counted("A-%d")}, {"Name", "name", counted("Tool %d")},
		{"Description", "summary", counted("Sorts pile %d.")}, {"Office", "office", oneOf("Tax", "Waste Department")},
		{"Status", "status", oneOf("Pilot", "In use")}, {"Since", "start", oneOf("15/03/2020", "21/04/2021")},
		{"Audited", "text", oneOf("yes", "no")}, {"Review", "text", counted("Seen in month %d")}}
	if seed%2 == 1 {
		s.opt.As = "cameras"
		kind, columns = "places", []slipperyColumn{{"Code", "site.id", counted("C-%d")}, {"Location", "site.label", counted("Corner %d")},
			{"Latitude", "site.latitude", counted("52.37%d")}, {"Longitude", "site.longitude", counted("4.89%d")},
			{"Supplier", "vendor", oneOf("Acme", "Borealis")}, {"Mount", "text", oneOf("wall", "pole")}}
	}
	columns = append(columns, slipperyColumn{"Remark", "unused", oneOf("SECRET tip", "SECRET lead", "")},
		slipperyColumn{"Keyholder", "unused", counted("SECRET person %d")})
	s.Shuffle(len(columns), func(i, j int) { columns[i], columns[j] = columns[j], columns[i] })

	text := "public: yes\nrows: " + kind + "\ncolumns:\n"
	s.rows = make([][]string, 5)
	for _, column := range columns {
		text += fmt.Sprintf("  %s: %s\n", column.head, column.to)
		s.rows[0] = append(s.rows[0], column.head)
		for i := 1; i < len(s.rows); i++ {
			s.rows[i] = append(s.rows[i], column.cell(i))
		}
	}

	var err error
	if s.opt.Mapping, err = mapping.Parse("mapping", []byte(text)); err != nil {
		t.Fatal(err)
	}
	s.bring(s.file(nil), "*")
	return s
}

// file returns the table after an edit of a copy of its rows.
func (s *slippery) file(edit func(rows [][]string)) []byte {
	var rows [][]string
	for _, row := range s.rows {
		rows = append(rows, slices.Clone(row))
	}
	if edit != nil {
		edit(rows)
	}

	var b bytes.Buffer
	_ = csv.NewWriter(&b).WriteAll(rows) // into memory
	return b.Bytes()
}

// bringCleanedCopy updates the table from a copy whose private columns are empty.
func (s *slippery) bringCleanedCopy() {
	s.bring(s.file(func(rows [][]string) {
		for _, row := range rows[1:] {
			row[slices.Index(rows[0], "Remark")] = ""
			row[slices.Index(rows[0], "Keyholder")] = ""
		}
	}), "*")
}

// slip draws one way in which cells leave their columns, in one row or in all.
func (s *slippery) slip(rows [][]string) {
	from, to, way := s.IntN(len(rows[0])), s.IntN(len(rows[0])), s.IntN(4)
	slipping := rows[1:]
	if s.IntN(3) > 0 {
		slipping = slipping[s.IntN(len(slipping)):][:1]
	}
	for _, row := range slipping {
		switch last := len(row) - 1; {
		case way == 0:
			row[from], row[to] = row[to], row[from]
		case way == 1 && from != to:
			row[to], row[from] = row[from], ""
		case way == 2 && row[last] == "":
			copy(row[from+1:], row[from:])
			row[from] = ""
		default:
			copy(row[from:], row[from+1:])
			row[last] = ""
		}
	}
}

func TestNoSlippedSecretGoesOut(t *testing.T) {
	waited := 0
	for seed := range testenv.Pick[uint64](6, 150) {
		s := newSlippery(t, seed)
		if seed%3 == 2 {
			s.bringCleanedCopy()
		}
		for range 40 {
			file := s.file(s.slip)
			r, err := update.Compare(s.open(file), s.opt, s.log(), nil)
			if err != nil {
				continue // Nothing can be signed.
			}
			out, err := r.Drafts(update.Choices{Reason: "All.", Confirm: []string{update.All}})
			if err != nil {
				t.Fatal(err)
			}

			var signed []byte
			for _, d := range slices.Concat(out.New, out.Changed) {
				body, _ := proto.Marshal(d.Body) // A draft always encodes.
				signed = append(signed, body...)
			}
			for _, f := range out.Files {
				signed = append(signed, f.Content...)
			}
			if bytes.Contains(signed, []byte("SECRET")) {
				t.Fatalf("seed %d: a secret goes out when\n%s\nbecomes\n%s", seed, s.file(nil), file)
			}
			isListed := map[string]bool{}
			for _, row := range r.Doubtful {
				if isListed[row.Key] {
					t.Fatalf("seed %d: %s waits twice in\n%s", seed, row.Key, file)
				}
				isListed[row.Key] = true
			}
			if slices.ContainsFunc(r.Doubtful, func(row update.Row) bool { return row.Doubt == update.Shifted }) {
				waited++
			}
		}
	}
	if waited == 0 {
		t.Error("no row has waited as shifted")
	}
}

func TestSwappedCellsWaitAlthoughBothWereEdited(t *testing.T) {
	for seed := range uint64(2) {
		s := newSlippery(t, seed)
		private := slices.Index(s.rows[0], "Keyholder")
		public := slices.IndexFunc(s.rows[0], func(head string) bool { return head == "Review" || head == "Location" })
		for _, last := range []int{1, len(s.rows) - 1} {
			r := s.compare(s.file(func(rows [][]string) {
				for _, row := range rows[1 : last+1] {
					row[public], row[private] = row[private]+" (2027)", "Now: "+row[public]+", or later"
				}
			}))
			if len(r.Doubtful) != last || r.Doubtful[0].Doubt != update.Shifted {
				t.Errorf("seed %d: of %d swapped rows, these wait: %+v", seed, last, r.Doubtful)
			}
		}
	}
}

func TestAPrivateCellThatIsJoinedToAPublicOneWaits(t *testing.T) {
	for seed := range uint64(2) {
		s := newSlippery(t, seed)
		private := slices.Index(s.rows[0], "Keyholder")
		public := slices.IndexFunc(s.rows[0], func(head string) bool { return head == "Description" || head == "Location" })
		for _, format := range []string{"%s %s", "%[2]s|%[1]s", "%s (%s), as of 2027"} {
			r := s.compare(s.file(func(rows [][]string) { rows[1][public] = fmt.Sprintf(format, rows[1][public], rows[1][private]) }))
			if len(r.Doubtful) != 1 || r.Doubtful[0].Doubt != update.Shifted {
				t.Errorf("seed %d: with the cell %q, these wait: %+v", seed, format, r.Doubtful)
			}
		}
	}
}

func TestOrdinaryEditsAreNoShift(t *testing.T) {
	for seed := range uint64(2) {
		s := newSlippery(t, seed)
		keyholder := slices.Index(s.rows[0], "Keyholder")
		public := slices.IndexFunc(s.rows[0], func(head string) bool { return head == "Description" || head == "Location" })
		change := func(edit func(rows [][]string)) []byte {
			return s.file(func(rows [][]string) {
				rows[1][public] += " anew"
				edit(rows)
			})
		}

		for name, file := range map[string][]byte{
			"another secret":   change(func(rows [][]string) { rows[1][keyholder] = "Her successor" }),
			"a quoting secret": change(func(rows [][]string) { rows[1][keyholder] = "Ask about " + s.rows[1][public] }),
			"a cleared column": change(func(rows [][]string) {
				for _, row := range rows[1:] {
					row[keyholder] = ""
				}
			}),
			"a deleted column": change(func(rows [][]string) {
				for i, row := range rows {
					rows[i] = slices.Delete(row, keyholder, keyholder+1)
				}
			}),
		} {
			if r := s.compare(file); len(r.Rows) != 1 || r.Doubtful != nil {
				t.Errorf("seed %d: with %s, the differences are %q, and %+v wait", seed, name, told(r), r.Doubtful)
			}
		}

		s.rows[1][keyholder] = ""
		s.unchanged(s.file(nil))
		s.bring(change(func([][]string) {}), "*") // The card has followed the emptied cell.
	}
}

func TestDeletedColumnOfFiguresWhileAllRowsChange(t *testing.T) {
	c := newCity(t)
	var err error
	if c.opt.Mapping, err = mapping.Parse("mapping", []byte(
		"public: yes\nrows: systems\ncolumns:\n  Code: id\n  Name: name\n  Review: text\n  Phone: unused\n")); err != nil {
		t.Fatal(err)
	}
	c.bring([]byte("Code,Name,Review,Phone\n8811,Sorter,Seen in May,0611111111\n9402,Counter,Seen in June,0622222222\n"), "*")

	for reviews, want := range map[[2]string]int{
		{"Seen in July", "Seen in August"}: 0,
		{"0611111111", "0622222222"}:       2,
	} {
		r := c.compare(fmt.Appendf(nil, "Code,Name,Review\n8811,Sorter,%s\n9402,Counter,%s\n", reviews[0], reviews[1]))
		if len(r.Rows) != 2 || len(r.Doubtful) != want {
			t.Errorf("with the reviews %q, the differences are %q, and %+v wait; want %d to wait", reviews, told(r), r.Doubtful, want)
		}
	}
}

func TestKnownRegistersIDIsNoSlippedFigure(t *testing.T) {
	c := newCity(t)
	var err error
	if c.opt.Mapping, err = mapping.Parse("mapping", []byte("public: yes\nours: yes\nhave: yes\nrows: systems\ncolumns:\n"+
		"  id: id\n  title: name\n  organisatie: accountable\n  status: status\n  doel: purpose\n  url: url\n  impactassessment: text\n"+
		"  juridische_basis: text\n  laatst_gewijzigd: unused\n")); err != nil {
		t.Fatal(err)
	}
	const row = `{"algoritmes": [{"id": "11243612", "title": "Sorter", "organisatie": "Gemeente Kanaalstad", "status": "in_gebruik",
		"doel": "Sorteert post", "impactassessment": "Onbekend", "juridische_basis": "", "url": "https://algoritmes.overheid.nl/%s"%s}]}`
	c.bring(fmt.Appendf(nil, row, "old", `, "laatst_gewijzigd": "2026-04-28"`), "*")

	if r := c.compare(fmt.Appendf(nil, row, "new", "")); len(r.Rows) != 1 || r.Doubtful != nil {
		t.Errorf("the differences are %q, and %+v wait", told(r), r.Doubtful)
	}
}
