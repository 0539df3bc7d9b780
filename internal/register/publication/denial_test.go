package publication_test

import (
	"slices"
	"testing"

	pb "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/publication"
	"github.com/cityproof/cityproof/internal/register/vocabulary"
)

func denialOf(w vocabulary.WatchTerm) publication.Record {
	return record("com/1", noneBody(term(pb.Scheme(pb.Scheme_value["SCHEME_"+string(w.Term.Scheme)]), w.Term.Code)))
}

func systemThatSays(subject, sentence string) publication.Record {
	b := body()
	b.Record = &pb.Body_Deployment{Deployment: &pb.Deployment{Name: nl("Balie"), PurposeText: nl("De balie is open. " + sentence)}}
	return record(subject, b)
}

func TestEachDenialMeetsTheRecordThatNamesItsTechnology(t *testing.T) {
	for _, w := range vocabulary.WatchTerms() {
		sentence := "It uses " + w.Term.Label("en") + "."
		published := []publication.Published{{Record: systemThatSays("dep/1", "It counts bins.")}, {Record: systemThatSays("dep/2", sentence)}}
		got := publication.Clashes([]publication.Record{record("not/1", policyBody()), denialOf(w)}, published)
		if len(got) != 1 || got[0].Denial != 1 || got[0].Record.Statement.Subject.Number != 2 || got[0].Sentence() != sentence || got[0].Language != "nl" {
			t.Errorf("Clashes() of a denial of %s = %+v, want dep/2 with %q", w.Name, got, sentence)
		}
	}
}

func TestDenialMeetsOnlyWhatTheCityStandsBy(t *testing.T) {
	const faces = "Zij past gezichtsvergelijking toe."
	terms := vocabulary.WatchTerms()
	ofFaces := terms[slices.IndexFunc(terms, func(w vocabulary.WatchTerm) bool { return w.Term.Code == "FaceRecognition" })]
	type records = []publication.Record
	for name, c := range map[string]struct {
		change func(system, denial *publication.Record)
		beside records
		want   int
	}{
		"an import counts":              {change: func(s, _ *publication.Record) { s.Statement.Provenance = declaration.ImportedByCity }, want: 1},
		"a copy does not":               {change: func(s, _ *publication.Record) { s.Statement.Provenance = declaration.ImportedByOthers }},
		"nor a withdrawn record":        {change: func(s, _ *publication.Record) { s.Statement.Operation = declaration.Withdraw }},
		"nor an erased one":             {change: func(s, _ *publication.Record) { s.Body = nil }},
		"nor one that ended before":     {change: func(s, _ *publication.Record) { s.Body.GetDeployment().EndsOn = ptr("2025") }},
		"one that ended since counts":   {change: func(s, _ *publication.Record) { s.Body.GetDeployment().EndsOn = ptr("2026-02") }, want: 1},
		"a withdrawal denies nothing":   {change: func(_, d *publication.Record) { d.Statement.Operation = declaration.Withdraw }},
		"another technology is no case": {change: func(s, _ *publication.Record) { *s = systemThatSays("dep/1", "It reads number plates.") }},
		"the batch may mend the record": {beside: records{systemThatSays("dep/1", "Zij telt bezoekers.")}},
		"the batch may bring another":   {beside: records{systemThatSays("dep/2", faces)}, want: 2},
	} {
		system, denial := systemThatSays("dep/1", faces), denialOf(ofFaces)
		if c.change != nil {
			c.change(&system, &denial)
		}
		if got := publication.Clashes(append(c.beside, denial), []publication.Published{{Record: system}}); len(got) != c.want {
			t.Errorf("%s: Clashes() = %+v, want %d", name, got, c.want)
		}
	}
}
