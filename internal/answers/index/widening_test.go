package index_test

import (
	"context"
	"fmt"
	"testing"

	"github.com/cityproof/cityproof/internal/answers/index"
)

func TestEverydayWordsFindOtherLanguages(t *testing.T) {
	w := newWorld(t)
	w.publishNamed("Old|Near the parking", "Bewonersparkeren", "Text|Le stationnement", "공영 주차장", "Bibliotheekpas", "Antistationnement",
		"Aides sociales", "Sécurité des ponts", "Sécurité sociale", "بالمستشفيات", "Parkeren bij de bibliotheek")
	for typed, want := range map[string]string{
		"parking":             "[Old Parkeren bij de bibliotheek 공영 주차장 Bewonersparkeren Text]",
		"駐車":                  "[Parkeren bij de bibliotheek 공영 주차장 Bewonersparkeren Text Old]",
		`"parking"`:           "[Old]",
		"parkingmeter":        "[]",
		"libraries":           "[Parkeren bij de bibliotheek Bibliotheekpas]",
		"parking library":     "[Parkeren bij de bibliotheek]",
		"parking bij":         "[Parkeren bij de bibliotheek]",
		"social assistance":   "[Aides sociales]",
		`social "assistance"`: "[]",
		"social security":     "[Sécurité sociale]",
		"puentes":             "[Sécurité des ponts]",
		"hospital":            "[بالمستشفيات]",
		"المكتبة":             "[Parkeren bij de bibliotheek Bibliotheekpas]",
	} {
		got, _ := w.found(typed)
		w.want(typed, got, want)
	}
}

func TestWideningNamesOnlyWordsThatAddedARecord(t *testing.T) {
	w := newWorld(t)
	w.publishNamed("Parking aparcamiento", "Parkeervak Zuid", "Stationnement Nord", "駐車場")
	w.amend("dep/4", camera("Renamed", "use/1"))
	w.update()
	for typed, want := range map[string]string{
		"parking":            `{[{parkeer nl} {stationnement fr}] [] [] "parking"}`,
		"zuid  Parking":      `{[{parkeer nl}] [] [zuid] zuid  "Parking"}`,
		"kanaalstad parking": `{[{parkeer nl} {stationnement fr}] [] [] kanaalstad "parking"}`,
		`"parking" 12`:       "{[] [] [parking] }",
		"library":            "{[] [] [] }",
		"face recognition":   "{[] [face recognition] [] }",
	} {
		w.read("", func(ctx context.Context, v *index.View) error {
			got, err := v.Widening(ctx, index.Query{Text: typed})
			w.want(typed, fmt.Sprint(got), want)
			return err
		})
	}
}

func TestFruitfulFollowsTheRecordsWithinADay(t *testing.T) {
	w := newWorld(t)
	wantFruitful := func(when, want string) {
		t.Helper()
		w.update()
		w.read("", func(ctx context.Context, v *index.View) error {
			got, err := v.Fruitful(ctx, []string{"parking", "waste", "fraud"})
			w.want(when, got, want)
			return err
		})
	}
	w.publishNamed("Afvalpas", "Parkeercontrole", "Parkeermeter")
	wantFruitful("at first", "[parking waste]")
	w.amend("dep/3", camera("Fraudecheck", "use/1"))
	wantFruitful("with another record for parking", "[parking waste fraud]")
	w.amend("dep/2", camera("Renamed", "use/1"))
	wantFruitful("without one", "[waste fraud]")
	w.erase(0)
	wantFruitful("after an erasure", "[fraud]")
}
