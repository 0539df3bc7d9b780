package update_test

import (
	"bytes"
	"crypto/ed25519"
	"encoding/base64"
	"errors"
	"fmt"
	"math/rand/v2"
	"regexp"
	"strings"
	"testing"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/drafting/update"
	"github.com/cityproof/cityproof/internal/register/card"
)

// wantNoneKept checks that the card and the folder's memory have none of some words, also not in base64.
func (c *city) wantNoneKept(words ...string) {
	c.t.Helper()
	kept := string(c.cards[c.table].Content) + string(c.memory)
	for _, text := range regexp.MustCompile(`[A-Za-z0-9+/]+=*`).FindAllString(kept, -1) {
		if decoded, err := base64.StdEncoding.DecodeString(text); err == nil {
			kept += string(decoded)
		}
	}

	for _, word := range words {
		if strings.Contains(kept, word) {
			c.t.Errorf("the card or the memory has the word %q", word)
		}
	}
}

func TestACardIsReadAsItWasWritten(t *testing.T) {
	for as, file := range map[string][]byte{"": register, "cameras": cameras} {
		c := newCity(t)
		c.opt.As = as
		c.bring(file, "*")
		changed := replace(file, "30 days", "60 days", "Park", "Old Park")
		c.bring(changed, "*")

		written := c.cards[c.table]
		read, err := update.ParseCard(written.Content)
		if err != nil {
			t.Fatal(err)
		}
		if got := read.Format(); !bytes.Equal(got, written.Content) {
			t.Errorf("the card\n%s\nis read as\n%s", written.Content, got)
		}

		linked := c.log().Card.Format()
		if c.unchanged(changed); !bytes.Equal(c.log().Card.Format(), linked) {
			t.Errorf("a run that changes nothing turns the card\n%s\ninto\n%s", linked, c.log().Card.Format())
		}
	}
}

func TestADamagedOrLaterCardIsRefused(t *testing.T) {
	c := newCity(t)
	c.bring(register, "*")
	content := c.cards[c.table].Content

	for name, test := range map[string]struct {
		content []byte
		want    string
	}{
		"a later layout":          {replace(content, `"layout":2`, `"layout":3`), "a later version"},
		"no layout":               {replace(content, `"layout":2,`, ""), "damaged"},
		"cut off":                 {content[:len(content)/2], "JSON"},
		"a null row":              {replace(content, `"rows":[`, `"rows":[null,`), "damaged"},
		"a row without its base":  {replace(content, `"rows":[`, `"rows":[{"mark":"x"},`), "damaged"},
		"a body without revision": {replace(content, `"rows":[`, `"rows":[{"said":{"bodies":[null]}},`), "damaged"},
		"a body of other bytes":   {replace(content, `"rows":[`, `"rows":[{"said":{"bodies":["/w=="]}},`), "proto"},
		"a broken mapping":        {replace(content, `"mapping":"`, `"mapping":"[`), "its mapping"},
	} {
		_, ofCard := update.ParseCard(test.content)
		_, ofRun := update.ParseRun([]byte(`{"table":"register","card":` + string(test.content) + "}"))
		if !errors.Is(ofCard, update.ErrCard) || !strings.Contains(ofCard.Error(), test.want) || !errors.Is(ofRun, update.ErrCard) {
			t.Errorf("%s: ParseCard = %v and ParseRun = %v, want ErrCard with %q", name, ofCard, ofRun, test.want)
		}
	}
	if _, err := update.ParseRun([]byte(`{"table":"register"}`)); !errors.Is(err, update.ErrCard) {
		t.Errorf("ParseRun without a card = %v, want ErrCard", err)
	}
}

func TestAYesCountsOnceTheLogHasItsDrafts(t *testing.T) {
	c := newCity(t)
	drafts := c.writeCard(c.save(c.compare(register), false))
	if begun := c.log().Card; !begun.IsBegun() || begun.Sealed().Has(mapping.Name) {
		t.Errorf("before the signature the card has the mapping\n%s", begun.Mapping)
	}

	c.submit(drafts)
	if signed := c.log().Card; signed.IsBegun() || !signed.Sealed().Has(mapping.Name) || !signed.Sealed().AsksPublic {
		t.Errorf("after the signature the card has the mapping\n%s", signed.Mapping)
	}
}

func TestADeclinedRowStaysOutAndLeavesNoCell(t *testing.T) {
	for _, test := range []struct {
		as   string
		file []byte
		row  string
	}{
		{"", register, "SECRET-9,Shelter door,Watches the refuge.,In use,Nightowl,,\n"},
		{"cameras", cameras, "Shelter door,52.379,4.899\n"},
	} {
		c := newCity(t)
		c.opt.As = test.as
		c.bring(test.file, "*")

		longer := []byte(string(test.file) + test.row)
		r := c.compare(longer)
		c.choose(r, update.Choices{Shown: []string{r.Rows[0].Key}})
		c.wantNoneKept("SECRET", "helter", "refuge", "Nightowl", "52.379")

		c.memory = nil // Another folder has only the card.
		for _, file := range [][]byte{longer, replace(longer, "Shelter door", "Side door")} {
			r = c.compare(file)
			choices := update.Choices{Reason: "All."}
			if out := c.choose(r, choices); len(out.New)+len(out.Changed) > 0 || len(r.Undecided(choices)) > 0 {
				t.Errorf("the declined row gives %d drafts, and leaves %+v open", len(out.New)+len(out.Changed), r.Undecided(choices))
			}
		}
	}
}

// A fingerprint of a short value can be guessed, so the card must be the same whatever the withheld cell says.
func TestACardTellsNothingOfAWithheldField(t *testing.T) {
	for _, test := range []struct {
		as, path      string
		file          []byte
		cell, another string
	}{
		{"", "deployment.units", lines("Name,Description,Number of units", "Gates,Reads plates.,4"), "4", "7"},
		{"", "deployment.sites", lines("Name,Description,Status,Address", "Gates,Reads plates.,Pilot,Mill Lane 2"), "Mill Lane 2", "Quay 3"},
		{"", "data_use.storage", lines(usesHead, news), "USA", "India"},
		{"", "data_use.storage", lines(usesHead, news), "USA (standard contractual clauses)", "Japan (adequacy)"},
		{"cameras", "deployment.sites", cameras, "Harbour,52.373", "Shelter,52.379"},
	} {
		withhold := func(b *declarationv1.Body) {
			b.Withheld = []*declarationv1.Withheld{{FieldPath: &test.path, LegalCitation: new("Section 5"), ReviewOn: new("2027-06-01"),
				Reason: declarationv1.WithheldReason_WITHHELD_REASON_SECURITY.Enum()}}
		}
		cardsOf := func(file []byte) (all string) {
			c := newCity(t)
			c.opt.As = test.as
			out := c.save(c.compare(file), false)
			withhold(out.New[0].Body)
			c.submit(c.writeCard(out))

			for range 2 {
				read := c.log().Card
				all += string(read.Format()) + "\n"
				c.unchanged(file)
			}
			return all
		}

		if one, other := cardsOf(test.file), cardsOf(replace(test.file, test.cell, test.another)); one != other {
			t.Errorf("the cards differ by the withheld %s:\n%s\n%s", test.path, one, other)
		}
	}
}

// A card grows no faster than its list, so a hundredth of the places may take a hundredth of the bytes.
func TestACardOf250000UnchangedPlacesIsUnderOneMiB(t *testing.T) {
	const share = 100
	s := &sheet{Rand: rand.New(rand.NewPCG(1, 6))}
	s.head = []string{"No.", "Location", "Latitude", "Longitude", "Number of cameras", "Supplier", "Retention", "Start date", "Internal notes"}
	for i := range 250_000 / share {
		s.rows = append(s.rows, []string{"", s.unique("Corner"), fmt.Sprintf("52.%06d", 300000+i), "4.9001", s.pick("1", "2", "3"),
			s.pick("Acme", "Borealis", "Cedar"), s.pick("30 days", "60 days"), fmt.Sprintf("20%02d-03-15", 10+s.IntN(15)), s.pick("", s.unique("Ask"))})
	}

	c := newCity(t)
	c.opt.As = "cameras"
	c.imports(s.file(), nil)
	c.unchanged(s.file())

	key := ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize))
	sealed, err := card.Seal(c.opt.City, c.table, c.cards[c.table].Content, nil, card.WriteID{}, key)
	if err != nil {
		t.Fatal(err)
	}
	if size := len(sealed.Bytes()); size*share >= 1<<20 {
		t.Errorf("the card of %d places takes %d bytes", len(s.rows), size)
	}
}
