package update_test

import (
	"bytes"
	"crypto/sha256"
	"slices"
	"strings"
	"testing"

	"google.golang.org/protobuf/encoding/protojson"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/update"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/publication"
)

const resident = "Thistlewick"

// omit does to each record what cityproof erase --keep-without does.
func (c *city) omit(word string) {
	c.t.Helper()
	for _, r := range c.log().Records {
		raw, _ := protojson.Marshal(r.Body)
		if !bytes.Contains(raw, []byte(word)) {
			continue
		}
		c.byHand(r.Key(), declaration.Amend, func(b *declarationv1.Body) {
			if err := protojson.Unmarshal(replace(raw, word, "[…]"), b); err != nil {
				c.t.Fatal(err)
			}
			b.Reason = text("en", "A name.")
			if strings.Contains(b.GetNickname(), strings.ToLower(word)) {
				b.Nickname = new(strings.ReplaceAll(r.Key(), "/", "-"))
			}
			for _, a := range b.GetAttachments() {
				content := replace(c.files[[sha256.Size]byte(a.GetSha256())], word, "[…]")
				sum := sha256.Sum256(content)
				c.files[sum] = content
				a.Sha256, a.Size = sum[:], new(uint32(len(content)))
			}
		})
		c.revisions[r.Statement.Subject][r.Statement.Revision-1].Body = nil
		number, _ := c.Next(declaration.Notice)
		s := &declaration.Statement{Subject: declaration.Subject{Kind: declaration.Notice, Number: number}, Revision: 1}
		notice := &declarationv1.Notice{About: []string{r.Key()}, Erasure: &declarationv1.Erasure{}}
		body := &declarationv1.Body{Record: &declarationv1.Body_Notice{Notice: notice}}
		c.revisions[s.Subject] = []update.Record{{Record: publication.Record{Statement: s, Body: body}}}
	}
}

func hasResident(out *update.Outcome) bool {
	return slices.ContainsFunc(slices.Concat(out.New, out.Changed), func(d *draft.Draft) bool {
		return strings.Contains(d.Body.String(), resident)
	})
}

func TestARecordThatLostANameKeepsItsRow(t *testing.T) {
	for name, file := range map[string][]byte{
		"with ids":       lines("ID,Name,Status", "A-1,Camera of Thistlewick,In use", "A-2,Bins,Pilot"),
		"without ids":    lines("Name,Status", "Camera of Thistlewick,In use", "Bins,Pilot"),
		"the only row":   lines("Name,Status", "Camera of Thistlewick,In use"),
		"in all texts":   replace(register, "Permits", "Permits of Thistlewick", "an application", "Thistlewick"),
		"in its summary": replace(register, "an application", "Thistlewick"),
	} {
		t.Run(name, func(t *testing.T) {
			bothWays(t, "", file, func(t *testing.T, c *city) {
				c.omit(resident)
				for _, brought := range [][]byte{file, file, replace(file, resident, "[…]")} {
					r := c.compare(brought)
					out := c.save(r, true)
					if r.Count(update.New)+r.Count(update.Missing) > 0 || len(out.New)+len(out.Changed) > 0 {
						t.Fatalf("the table gives %q, and %d drafts", told(r), len(out.New)+len(out.Changed))
					}
				}
			})
		})
	}
}

func TestARecordThatLostItsWholeNameKeepsItsRow(t *testing.T) {
	file := lines("Name,Status", "Thistlewick,In use", "Bins,Pilot")
	bothWays(t, "", file, func(t *testing.T, c *city) {
		c.omit(resident)
		for range 2 {
			r := c.compare(file)
			c.want(r)
			c.wantNotes(r, "omitted […] deployment.name")
			if hasResident(c.choose(r, update.Choices{Reason: "All."})) {
				t.Fatal("the name comes back")
			}
		}
	})
}

func TestAPlaceThatLostANameKeepsItsDetails(t *testing.T) {
	for name, file := range map[string][]byte{
		"in a label":    replace(facing, "Shelter", "At Thistlewick"),
		"in each label": replace(facing, "Shelter", "At Thistlewick", "Market", "Near Thistlewick", "Bridge", "Behind Thistlewick"),
		"in a detail":   replace(facing, "Doorway", "Doorway of Thistlewick"),
	} {
		for _, way := range []string{"update", "import"} {
			t.Run(name+" after an "+way, func(t *testing.T) {
				c := newCity(t)
				c.opt.As = "cams"
				c.opt.Mapping = c.open(file).Mapping
				c.opt.Mapping.Decide("Looks", true)
				if way == "update" {
					c.bring(file, "*")
				} else {
					c.imports(file, nil)
				}
				c.omit(resident)
				if out := c.save(c.compare(file), true); hasResident(out) {
					t.Fatal("the name comes back without a yes")
				}
				turned := replace(file, "Eastbound", "Northbound")
				c.confirmAll(turned)
				if got := detailsOf(c); !strings.Contains(got, "Northbound") || strings.Count(got, "Doorway") != 2 || strings.Count(got, "bound") != 4 {
					t.Errorf("the details are %q, want every place's", got)
				}
			})
		}
	}
}
