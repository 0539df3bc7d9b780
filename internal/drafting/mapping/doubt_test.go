package mapping

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/register/table"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

func guessText(t *testing.T, rows Rows, text string) (*table.Table, *Mapping) {
	t.Helper()
	read, err := table.Read([]byte(text), table.Options{HeaderRow: 1})
	if err != nil {
		t.Fatal(err)
	}
	m, _ := Guess(read, &Mapping{Rows: rows}, Hints{Country: "GB", Language: "en"})
	return read, m
}

func TestUnknownWordLeavesNoHeadCertain(t *testing.T) {
	testenv.Variant(t)
	random, used := rand.New(rand.NewPCG(1, 2)), 0
	pick := func(all ...string) string { return all[random.IntN(len(all))] }
	all := slices.Concat(lines(headsFile), lines(dataUsesFile))
	for range 2000 {
		line := all[random.IntN(len(all))]
		head := fmt.Sprintf(pick("%s %s", "%[2]s %[1]s", "%s (%s)", "%s_%s", "%s [%s]"), pick(strings.Split(line[len(line)-1], ",")...), pick("former", "zorbly", "予定"))
		value := pick("Yes", "No", "Retired", "7 days", "Alder Ltd", "12", "2020-01-31")
		_, m := guessText(t, Rows(pick("systems", "places", "data_uses")), fmt.Sprintf("Qq,%q\na,%s\nb,%[2]s\n", head, value))
		if c := m.Column(head); c != nil && c.To.IsPublished() {
			if used++; !c.Unsure {
				t.Errorf("%q with %q is taken for %s without a doubt", head, value, c.To)
			}
		}
	}
	if used < 200 {
		t.Errorf("only %d columns were used", used)
	}
}

func TestRemarkLeavesNoAnswerCertain(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	pick := func(all ...string) string { return all[random.IntN(len(all))] }
	for range 300 {
		head, answer := pick("DPIA", "Personal data", "Special categories"), pick("Yes", "No", "Ja", "oui", "Nein")
		hedged := answer + fmt.Sprintf(pick(", %s", " - %s", " (%s)", ": %s", ". %s", " %s"), pick("needed", "in part", "2031", "see below"))
		for text, want := range map[string]bool{answer: false, hedged: true} {
			_, m := guessText(t, Systems, fmt.Sprintf("Name,%s\nGate,%q\n", head, text))
			if c := m.Column(head); c.Unsure != want || want && Reassures(c.To, c.Term(text, "en")) {
				t.Errorf("%q under %q is read as %+v", text, head, c)
			}
		}
	}
}

func TestDoubtLastsUntilAPersonHasSeenIt(t *testing.T) {
	for why, text := range map[string]string{
		DoubtCount:   "Location,Qq cameras\nWeir,32\nQuay,9",
		DoubtStatus:  "Location,Qq\nWeir,\nQuay,2016-11-21",
		DoubtApart:   "Location,Qq\nHigh Street,Alderton\nHigh Street,Birchley",
		DoubtLabel:   "Lat,Lon,Qq\n52.1,-1.1,Alder Square\n52.2,-1.2,Birch Bridge",
		DoubtPrivate: "Location,Should it be withheld?\nWeir,Yes\nQuay,No",
		DoubtSome:    "Location,Supplier\nWeir,Acme\nQuay,",
		"phone":      "Location,Supplier\nWeir,Acme 07700 900123",
	} {
		read, m := guessText(t, Places, text)
		saved, err := Parse("", m.Format(nil))
		if err != nil {
			t.Fatal(err)
		}
		again, _ := Guess(read, saved, Hints{Country: "GB"})
		for i := range saved.Columns {
			saved.Columns[i].Seen = true
		}
		seen, _ := Guess(read, saved, Hints{Country: "GB"})
		if len(m.Doubts) != 1 || m.Doubts[0].Why != why || !slices.Equal(again.Doubts, m.Doubts) || seen.Doubts != nil {
			t.Errorf("%q has the doubts %v, then %v, and once seen %v; want %s", text, m.Doubts, again.Doubts, seen.Doubts, why)
		}
	}
}

func TestCountryOfTransferIsAGuess(t *testing.T) {
	for text, want := range map[string]int{"Canada": 1, "No": 0} {
		if _, m := guessText(t, DataUses, "Processing activity,Transfers to third countries\nPayroll,"+text); len(m.Doubts) != want || want == 1 && m.Doubts[0].Why != DoubtStored {
			t.Errorf("%q has the doubts %v", text, m.Doubts)
		}
	}
}
