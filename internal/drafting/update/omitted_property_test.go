package update_test

import (
	"bytes"
	"crypto/sha256"
	"encoding/csv"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/update"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// grid is a table whose first row has the heads.
type grid [][]string

func gridOf(rows ...string) (s grid) {
	for _, row := range rows {
		s = append(s, strings.Split(row, ","))
	}
	return s
}

func (s grid) bytes() []byte {
	var b bytes.Buffer
	_ = csv.NewWriter(&b).WriteAll(s) // into memory
	return b.Bytes()
}

func (s grid) drop(heads ...string) {
	for _, head := range heads {
		at := slices.Index(s[0], head)
		for i := range s {
			s[i] = slices.Delete(s[i], at, at+1)
		}
	}
}

// set changes a cell, if the table has its column.
func (s grid) set(row int, head string, change func(string) string) {
	if at := slices.Index(s[0], head); at >= 0 {
		s[row][at] = change(s[row][at])
	}
}

func becomes(text string) func(string) string { return func(string) string { return text } }

// publishOwnColumns lets a city publish a table's columns that have no meaning.
func (c *city) publishOwnColumns(file []byte) {
	c.opt.Mapping = nil
	m := c.open(file).Mapping
	for _, head := range []string{"Looks", "Colour", "Remark"} {
		if m.Column(head) != nil {
			m.Decide(head, true)
		}
	}
	c.opt.Mapping = m
}

// public returns all that the newest revisions and their files say.
func (c *city) public() string {
	var all strings.Builder
	for _, r := range c.log().Records {
		all.WriteString(r.Body.String())
		for _, a := range r.Body.GetAttachments() {
			if len(a.GetSha256()) == sha256.Size {
				all.Write(c.files[[sha256.Size]byte(a.GetSha256())])
			}
		}
	}
	return all.String()
}

// rows counts the standing places, and the standing systems without any.
func (c *city) rows() (n int) {
	for _, r := range c.log().Records {
		if dep := r.Body.GetDeployment(); dep != nil && r.Stands() {
			n += max(len(dep.GetSites()), 1)
		}
	}
	return n
}

// confirmAll brings a file with a yes to the key of each changed row that waits.
func (c *city) confirmAll(file []byte) comparison {
	c.t.Helper()
	c.publishOwnColumns(file)
	r := c.compare(file)
	choices := update.Choices{Reason: "The yearly review.", AddWords: true, Yes: map[string]bool{}}
	for _, row := range r.Doubtful {
		if row.State == update.Changed {
			choices.Confirm = append(choices.Confirm, row.Key)
		}
	}
	for _, row := range r.Rows {
		choices.Yes[row.Key] = row.State == update.Missing && !slices.ContainsFunc(r.Unconfirmed(choices), func(row update.Row) bool { return row.State == update.New })
	}
	c.accept(c.choose(r, choices))
	return r
}

func drawSystems(rnd *rand.Rand) (s grid, texts []string) {
	s = gridOf("ID,Name,Description,Purpose,Status,Supplier,Retention,Recipients,Legal basis,DPIA,Looks,Colour",
		"A-1,Permits,Checks an application.,Shorter queues,In use,Acme,30 days,Police,Consent,2024-03-15,Plain,Red",
		"A-2,Bins,Predicts full bins.,Clean streets,Pilot,Borealis,1 year,,,,Round,Green",
		"A-3,Lights,Dims the street lights.,Dark skies,In use,,,,,,Tall,Grey",
		"A-4,Ferry,Plans the crossings.,Less waiting,In use,Corvus,,,,,Wide,Blue")
	for _, head := range []string{"ID", "Purpose"} {
		if rnd.IntN(2) == 0 {
			s.drop(head)
		}
	}
	return s, []string{"Name", "Description", "Purpose", "Status", "Supplier", "Retention", "Recipients", "Legal basis", "DPIA", "Looks"}
}

func drawPlaces(rnd *rand.Rand) (s grid, texts []string) {
	s = gridOf("ID,Location,Address,Latitude,Longitude,Status,Supplier,Purpose,Cameras,Looks,Colour",
		"C-1,Market,Market Street 1,52.1,5.1,In use,Acme,Crowds,1,East,Red",
		"C-2,Shelter,Mill Lane 2,52.2,5.2,In use,Acme,Theft,2,Doorway,Green",
		"C-3,Bridge,Quay 3,52.3,5.3,In use,Borealis,Traffic,1,West,Grey",
		"C-4,Station,Rail Road 4,52.4,5.4,In use,Acme,Theft,1,North,Blue",
		"C-5,Depot,Yard 5,52.5,5.5,In use,Acme,Theft,1,South,Blue")
	for _, heads := range [][]string{{"ID"}, {"Address"}, {"Latitude", "Longitude"}, {"Purpose"}} {
		if rnd.IntN(3) == 0 {
			s.drop(heads...)
		}
	}
	if rnd.IntN(2) == 0 {
		s.set(5, "Status", becomes("Retired"))
	}
	return s, []string{"Location", "Address", "Supplier", "Purpose", "Looks"}
}

// editRow changes a row as a year may, and leaves the name in its cell.
func editRow(rnd *rand.Rand, s grid, row int, head string) {
	long := strings.Repeat(" It has run for years.", 20)
	switch rnd.IntN(11) {
	case 0, 1:
		s.set(row, head, func(text string) string { return "Newly checked. " + text })
	case 2:
		s.set(row, head, becomes("Only "+resident))
	case 3:
		s.set(row, head, func(text string) string { return text + "." + long })
	case 4:
		s.set(row, "Status", func(text string) string {
			return strings.NewReplacer("In use", "Retired", "Pilot", "In use").Replace(text)
		})
	case 5:
		s.set(row, "Name", func(text string) string { return "Smart " + text })
		s.set(row, "Location", func(text string) string { return "Old " + text })
	case 6:
		s.set(row, "Latitude", func(text string) string { return text + []string{"0001", "5"}[rnd.IntN(2)] })
		s.set(row, "Retention", func(text string) string { return strings.TrimSpace("7 days " + text) })
	case 7:
		s.set(row, "Cameras", becomes("3"))
		s.set(row, "DPIA", func(text string) string { return strings.TrimSpace("2026-01-10 " + text) })
	case 8:
		s.set(0, "Looks", becomes("Remark"))
	case 9:
		s.set(row, "Colour", becomes("Black"))
	default:
	}
}

func TestNoUpdateBringsAnErasedNameBack(t *testing.T) {
	for seed := range uint64(testenv.Pick(40, 400)) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			rnd, c := rand.New(rand.NewPCG(seed, 5)), newCity(t)
			s, texts := drawSystems(rnd)
			if seed%2 == 1 {
				s, texts = drawPlaces(rnd)
				c.opt.As = "cams"
			}
			texts = slices.DeleteFunc(texts, func(head string) bool { return !slices.Contains(s[0], head) })
			row, head := 1+rnd.IntN(3), texts[rnd.IntN(len(texts))]
			s.set(row, head, func(text string) string {
				long := text + ". That is how it began." + strings.Repeat(" So it went on.", 30)
				return strings.TrimSpace([]string{text + " of ", text + " of ", "", long + " "}[rnd.IntN(4)] + resident)
			})
			c.publishOwnColumns(s.bytes())
			if rnd.IntN(2) == 0 {
				c.bring(s.bytes(), "*")
			} else {
				c.imports(s.bytes(), nil)
			}
			if !strings.Contains(c.public(), resident) {
				return // Its cell was not understood.
			}
			c.omit(resident)
			mentions := func() int { return strings.Count(strings.ToLower(c.public()), strings.ToLower(resident)) }
			inNicknames, story := mentions(), string(s.bytes()) // Those of the parts that had it in no text.
			for year := range 3 {
				for range rnd.IntN(4) {
					editRow(rnd, s, row, head)
				}
				if rnd.IntN(3) == 0 {
					c.forget()
				}
				colour := fmt.Sprint("Shade ", year)
				s.set(4, "Colour", becomes(colour))
				story += fmt.Sprintf("\nwith a card: %v\n%s\n%s", len(c.cards) > 0, s[0], s[row])
				r := c.confirmAll(s.bytes())
				isListed := slices.ContainsFunc(r.Notes, func(n update.Note) bool { return n.Why == update.Omitted || n.Why == update.Lookalike })
				switch public := c.public(); {
				case strings.Contains(public, resident) || mentions() > inNicknames:
					t.Fatalf("the name is back after %q:\n%s\n%s", told(r), story, public)
				case !isListed:
					t.Fatalf("the notes %q don't list its cell:\n%s", notes(r), story)
				case !strings.Contains(public, colour):
					t.Fatalf("another row was not updated:\n%s", story)
				case c.rows() != len(s)-1:
					t.Fatalf("the city has %d systems or places after %q, want %d:\n%s", c.rows(), told(r), len(s)-1, story)
				}
			}
		})
	}
}

func TestOtherCellsOfARowFollowAfterAnErasure(t *testing.T) {
	file := lines("ID,Name,Description,Purpose,Status", "A-1,Ranking,Built for Thistlewick.,Fair claims,Pilot", "A-2,Bins,Predicts.,Clean streets,Pilot")
	bothWays(t, "", file, func(t *testing.T, c *city) {
		c.omit(resident)
		next := replace(file, "Built", "Ranks claims. Built", "Fair claims,Pilot", "Quick claims,In use")
		if out := c.save(c.compare(next), true); out.Changed != nil {
			t.Fatal("a difference from an erased revision needs no yes of its own")
		}
		c.wantNotes(c.confirmAll(next), "omitted Ranking deployment.summary")
		dep := c.record("dep/1").Body.GetDeployment()
		if got := dep.String(); dep.GetStatus() != declarationv1.Status_STATUS_IN_USE || !strings.Contains(got, "Quick claims") || strings.Contains(got, "Ranks") {
			t.Errorf("the record is %v, want the new purpose and status beside the earlier summary", dep)
		}
		c.byHand("dep/1", declaration.Amend, func(b *declarationv1.Body) { b.GetDeployment().Summary = text("en", "Ranks claims.") })
		c.confirmAll(next)
		if strings.Contains(c.public(), resident) {
			t.Error("the name is back once the mark was amended away")
		}
	})
}

func TestTheMarkWithoutAnErasureHoldsNothing(t *testing.T) {
	file := lines("ID,Name,Description,Status", "A-1,Ranking,The law says […] claims.,Pilot", "A-2,Bins,Predicts.,Pilot")
	bothWays(t, "", file, func(t *testing.T, c *city) {
		c.wantNotes(c.bring(replace(file, "[…]", "all"), "changed Ranking"))
	})
}

func TestARowThatMayBeAMarkedRecordNeedsItsOwnKey(t *testing.T) {
	file := lines("Name,Description,Status", "Ranking,Built for Thistlewick.,Pilot", "Bins,Predicts.,Pilot", "Lights,Dims.,Pilot")
	bothWays(t, "", file, func(t *testing.T, c *city) {
		c.omit(resident)
		r := c.compare(replace(file, "Ranking,Built for Thistlewick.", "Ferry,Plans crossings."))
		c.wantNotes(r, "lookalike Ranking")
		for key, want := range map[string]int{"all": 0, "new/ferry": 1} {
			if out := c.choose(r, update.Choices{Confirm: []string{key}}); len(out.New) != want {
				t.Errorf("confirming %s gives %d new drafts, want %d", key, len(out.New), want)
			}
		}
	})
}

func TestAnErasedNameStaysOutOfOtherColumnsOfItsRow(t *testing.T) {
	const head = "ID,Name,Description,Purpose,Remark"
	file := lines(head, "A-1,Ranking,Built for Thistlewick.,Fair claims,Old", "A-2,Bins,Predicts.,Clean streets,Old")
	for _, row := range []string{"Ranks claims.,Built for Thistlewick.,Old", "Ranks claims.,Fair claims,It was Built for Thistlewick"} {
		bothWays(t, "", file, func(t *testing.T, c *city) {
			c.omit(resident)
			c.confirmAll(lines(head, "A-1,Ranking,"+row, "A-2,Bins,Predicts.,Clean streets,Old"))
			if strings.Contains(c.public(), resident) {
				t.Errorf("the row %q brings the name back", row)
			}
		})
	}
}
