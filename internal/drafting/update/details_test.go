package update_test

import (
	"crypto/sha256"
	"fmt"
	"slices"
	"strings"
	"testing"

	"google.golang.org/protobuf/proto"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/drafting/update"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/withholding"
	"github.com/cityproof/cityproof/internal/register/words"
)

var facing = lines("Location,Latitude,Longitude,Looks", "Market,52.1,5.1,Eastbound", "Shelter,52.2,5.2,Doorway", "Bridge,52.3,5.3,Westbound")

// detailsOf returns the attached details of the list, with its words.
func detailsOf(c *city) string {
	body := c.record("dep/1").Body
	all := fmt.Sprint(declaration.Words(body))
	for _, a := range body.GetAttachments() {
		content, err := c.attachment([sha256.Size]byte(a.GetSha256()))
		if err != nil {
			c.t.Fatal(err)
		}
		all += string(content)
	}
	return all
}

func TestDetailsFollowThePlacesOfTheirRecord(t *testing.T) {
	bothWays(t, "cams", facing, func(t *testing.T, c *city) {
		c.opt.Mapping = c.open(facing).Mapping
		c.opt.Mapping.Decide("Looks", true)
		want := func(has, lacks string) {
			t.Helper()
			if got := detailsOf(c); strings.Count(got, has) != 2 || strings.Contains(got, lacks) {
				t.Fatalf("the details are %q, want %s in the words and the file, and no %s", got, has, lacks)
			}
		}
		offered := c.compare(facing)
		if !offered.IsEmpty() || len(offered.Offers) != 1 {
			t.Fatalf("a new column gives %v and %v, want only an offer", offered.Lists, offered.Offers)
		}
		c.accept(c.choose(offered, update.Choices{Reason: "More.", AddWords: true}))
		want("Doorway", "Northbound")
		c.unchanged(facing)

		turned := replace(facing, "Eastbound", "Northbound")
		c.bring(turned, "*")
		want("Northbound", "Eastbound")

		held := c.opt.Mapping.Clone()
		c.opt.Mapping.AnswerRows(mapping.Ours, mapping.RowAnswer{Column: "Location", Values: map[string]bool{"Market": true, "Shelter": true, "Bridge": false}})
		disowned := c.compare(turned)
		if out := c.save(disowned, false); disowned.Count(update.Missing) != 1 || len(out.Changed) > 0 {
			t.Fatalf("a disowned place gives %v and %d drafts, want it offered as missing, and no change without a yes", told(disowned), len(out.Changed))
		}
		c.opt.Mapping = nil // Another folder has not decided about the column.
		c.unchanged(turned)
		c.opt.Mapping = held

		c.byHand("dep/1", declaration.Amend, func(b *declarationv1.Body) {
			before := declaration.ReadingsOf(b, true)
			b.GetDeployment().Sites = slices.Delete(b.GetDeployment().Sites, 1, 2)
			before.DropCorrected(b)
		})
		if got := detailsOf(c); got != "[]" {
			t.Fatalf("after a place was taken out, the details are %q", got)
		}
		c.accept(c.choose(c.compare(turned), update.Choices{Reason: "Again.", AddWords: true}))
		want("Northbound", "Doorway")

		withheld := proto.CloneOf(c.record("dep/1").Body)
		withheld.Withheld = []*declarationv1.Withheld{{FieldPath: new("deployment.sites")}}
		if signed := withholding.Preview(withheld); len(signed.GetAttachments())+len(signed.GetWords()) > 0 {
			t.Errorf("withheld places keep their details: %v", signed)
		}
	})
}

func TestWhatARegisterShowsIsOnlyOfferedToItsPublishedRows(t *testing.T) {
	file := lines("id,title,organisatie,doel,impactassessment", "7,Balie,Gemeente Dorp,Helpt.,Ja")
	c := newCity(t)
	c.opt.Mapping = c.open(file).Mapping
	c.opt.Mapping.Column("impactassessment").To = mapping.Note
	c.bring(file, "*")
	c.opt.Mapping = nil
	for range 2 {
		r := c.compare(file)
		if out := c.save(r, false); len(out.Changed) > 0 || len(r.Offers) != 1 {
			t.Fatalf("the same file gives %v and the offers %v", told(r), r.Offers)
		}
	}
	c.accept(c.choose(c.compare(file), update.Choices{Reason: "More.", AddWords: true}))
	if got := changes.AssessedInWords(c.record("dep/1").Body); got != changes.AssessedYes {
		t.Errorf("AssessedInWords() = %v, want yes", got)
	}
	c.unchanged(file)
}

func TestAPublishedListIsOnlyOfferedItsKinds(t *testing.T) {
	file := lines("Location,Kind,Looks", "Market,Speed trap,Eastbound", "Shelter,Street watch,Doorway")
	plain := replace(replace(file, "Speed trap", "Camera system"), "Street watch", "Camera system")
	for _, other := range []mapping.Field{mapping.Text, mapping.Unused} {
		c := newCity(t)
		c.opt.As = "cams"
		c.opt.Mapping = &mapping.Mapping{Rows: mapping.Places, Columns: []mapping.Column{
			{Head: "Location", To: mapping.Label}, {Head: "Looks", To: other},
			{Head: "Kind", To: mapping.Type, Values: map[string]string{"Speed trap": "camera_system", "Street watch": "camera_system", "Camera system": "camera_system"}},
		}}
		c.opt.Mapping.AnswerRows(mapping.Ours, mapping.RowAnswer{All: true})
		c.bring(plain, "*") // An earlier release made the same record of the other file.
		offered := c.compare(file)
		if out := c.save(offered, false); len(out.Changed) > 0 || len(offered.Offers) != 1 {
			t.Fatalf("beside %s the kinds give %d drafts and the offers %v, want only an offer", other, len(out.Changed), offered.Offers)
		}
		c.accept(c.choose(c.compare(file), update.Choices{Reason: "More.", AddWords: true}))
		if got := detailsOf(c); !strings.Contains(got, "Speed trap (1×)") || strings.Contains(got, "Doorway") != (other == mapping.Text) {
			t.Fatalf("beside %s the details are %q", other, got)
		}
		c.unchanged(file)
		c.bring(replace(file, "Speed trap", "Street watch"), "*")
		if got := detailsOf(c); !strings.Contains(got, "Street watch (2×)") {
			t.Errorf("beside %s the kinds do not follow the table: %q", other, got)
		}
	}
}

func TestAColumnOfDetailsComesBackAfterItWasEmpty(t *testing.T) {
	empty := replace(facing, "Eastbound", "", "Doorway", "", "Westbound", "")
	for name, files := range map[string][][]byte{"emptied": {facing, empty}, "empty at first": {empty}} {
		c := newCity(t)
		c.opt.As = "cams"
		c.publishOwnColumns(facing)
		c.bring(files[0], "*")
		if len(files) > 1 {
			c.bring(empty, "changed Market", "changed Shelter", "changed Bridge")
		}

		r := c.compare(facing)
		review, err := r.Review(words.English(), update.Choices{})
		if err != nil || !strings.Contains(fmt.Sprint(review.Rows), "Doorway") {
			t.Errorf("%s: the review is %v, %v, want the cells", name, review, err)
		}
		if c.bring(facing, "changed Market", "changed Shelter", "changed Bridge"); !strings.Contains(detailsOf(c), "Doorway") {
			t.Errorf("%s: the details are %q", name, detailsOf(c))
		}
		c.unchanged(facing)
	}
}
