package index_test

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

func TestBadDirectoriesNameTheLineAndAWayOut(t *testing.T) {
	for file, want := range map[string]string{
		"Old: New":                                        `line 1: "Old" is no section`,
		"- Old":                                           "line 1: want names:",
		"names:\n  - Old":                                 "line 2: want a name, a colon",
		"names:\n  Old:":                                  "a name is missing",
		"names:\n  Old: [A, B]":                           "line 2: want one name",
		"names:\n  Old: A\n  Old: B":                      "already defined",
		"names:\n  Old: A\n  OLD.: B":                     `line 3: "OLD." is already a name of "A" in line 2`,
		"names:\n  A: B\n  B: C\n  C: a":                  `line 2: "A" leads to names that go round`,
		"names:\n  nl-kanaalstad: A":                      "is the id of a member",
		"names:\n  Gemeente *: A":                         "line 2: a star works only",
		"names:\n\u00a0 A: B":                             "line 2: a no-break space",
		"names:\n  \"A\\e\": B":                           "line 2: \"A\\x1b\" has a control character",
		"kinds:\n  council:\n    - *raad":                 "double quotes",
		"kinds:\n  council:\n    - Raad: A":               "line 3: want one name",
		"names: {A: B}\nregions:\n  X: [A]\n  Y: [b]":     `line 4: "b" stands under both "X" and "Y"`,
		"kinds:\n  x:" + strings.Repeat("\n  - A *", 201): "line 203: \"A *\" is one pattern too many",
	} {
		if _, err := index.ParseDirectory([]byte(file)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("ParseDirectory(%.60q) = %v, want %q", file, err, want)
		}
	}
}

const organisationsFile = "\ufeff# Saved by Notepad.\r\n" + `
names:
  Gemeente Oudendam: Gemeente Tussendam
  Gemeente Tussendam: Gemeente Nieuwendam
  ZICHT BV: Zicht BV
  Stad Kanaal: nl-kanaalstad
  Mistyped: Zicht BV
kinds:
  Municipality: [nl-kanaalstad]
  supplier: "* bv"
regions:
  01:
    - gemeente oudendam
  Noord:
    - Gemeente *
`

func FuzzParseDirectory(f *testing.F) {
	for _, seed := range []string{organisationsFile, "", "# nothing yet\n", "names:\n---\nkinds:"} {
		if _, err := index.ParseDirectory([]byte(seed)); err != nil {
			f.Errorf("ParseDirectory(%q): %v", seed, err)
		}
		f.Add([]byte(seed))
	}
	f.Fuzz(func(_ *testing.T, file []byte) { _, _ = index.ParseDirectory(file) })
}

// copyOwnedRow publishes or amends a row of a register, as it was read on a day in May.
func (w *world) copyOwnedRow(subject string, op declaration.Operation, day int, owner, vendor, assessed string) {
	body := w.body(fmt.Sprintf(`"source":{"register":"r","reader":1,"said":[{"column":"assessment","value":%q}]},
		"deployment":{"name":%s,"status":"STATUS_IN_USE","parties":[
		{"name":%q,"role":"PARTY_ROLE_ACCOUNTABLE"},{"name":%q,"role":"PARTY_ROLE_VENDOR"}]}`, assessed, text(subject), owner, vendor))
	w.log.State(subject, op, body, "officer-1", func(s *declaration.Statement) {
		s.Provenance, s.EffectiveOn = declaration.ImportedByOthers, declaration.Date{Year: 2026, Month: 5, Day: day}
	})
}

func TestTheDirectoryMergesAndGroupsInQueriesAndInSQL(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	w.copyOwnedRow("dep/1", declaration.Publish, 1, "Gemeente Oudendam", "zicht bv.", "yes")
	w.copyOwnedRow("dep/2", declaration.Publish, 1, "GEMEENTE  NIEUWENDAM", "Zicht BV", "")
	w.copyOwnedRow("dep/3", declaration.Publish, 1, "Gemeente Elders", "Gemeentebelangen", "no")
	w.copyOwnedRow("dep/4", declaration.Publish, 9, "Stad Kanaal", "Zicht BV", "yes")
	w.copyOwnedRow("dep/1", declaration.Amend, 9, "Gemeente Oudendam", "zicht bv.", "no")
	w.endDay()
	const municipalities = "SELECT organisation, systems FROM organisation WHERE organisation_kind = 'municipality' ORDER BY 1"
	w.wantSQL("", municipalities, "[[GEMEENTE NIEUWENDAM 1] [Gemeente Elders 1] [Gemeente Oudendam 1]]")

	var err error
	w.opts.Directory, err = index.ParseDirectory([]byte(organisationsFile))
	must(t, err)
	w.reopen()
	w.update()
	w.read("", func(ctx context.Context, v *index.View) error {
		all, err := v.Organisations(ctx)
		var rows []string
		for _, o := range all {
			rows = append(rows, fmt.Sprint(o.ID, "/", o.Kind, "/", o.Region, "/", o.Records, "/", o.Systems))
		}
		w.want("Organisations", rows, "[zichtbv/supplier//3/0 gemeentenieuwendam/Municipality/01/2/2 "+
			"gemeenteelders/Municipality/Noord/1/1 Municipality//1/1 gemeentebelangen///1/0]")
		for _, name := range []string{"gemeenteoudendam", "gemeentetussendam", "Gemeente oudendam.", "gemeentenieuwendam"} {
			o, _ := v.Organisation(ctx, name)
			w.want("the name of "+name, o.Name, "Gemeente Nieuwendam")
		}
		w.want("Unnamed", fmt.Sprintln(v.Unnamed(ctx)), `[line 8: no record names "Mistyped"] <nil>`+"\n")
		return err
	})
	const lacking = "SELECT subject, organisation, region, assessed, first_known_on, known_on FROM system WHERE assessed <> 'yes' ORDER BY 1"
	const always = "[dep/2 Gemeente Nieuwendam 01 not said 2026-05-01 2026-05-01] [dep/3 Gemeente Elders Noord no 2026-05-01 2026-05-01]]"
	w.wantSQL("2026-05-08", lacking, "["+always)
	w.wantSQL("", lacking, "[[dep/1 Gemeente Nieuwendam 01 no 2026-05-01 2026-05-09] "+always)
	w.wantSQL("", "SELECT organisation, in_use, in_use_without_assessment, named_in FROM organisation WHERE named_in > 1 ORDER BY 1",
		"[[Gemeente Nieuwendam 2 2 2] [Zicht BV 0 0 3]]")
	const changed = "SELECT DISTINCT known_on, by_reading, organisation FROM known_change"
	w.wantSQL("", changed, "[[2026-05-09 1 Gemeente Nieuwendam]]")
	w.wantSQL("2026-05-08", changed, "[]")

	w.erase(2)
	w.endDay()
	w.wantSQL("", "SELECT count(*) FROM directory WHERE organisation_id LIKE '%elders%'", "[[0]]")
}

func TestRulesDoNotSeeTheOperatorsWord(t *testing.T) {
	w := newWorld(t)
	w.update()
	must(t, w.x.Session(t.Context(), "", func(s *index.Session) error {
		if _, err := s.Select(t.Context(), "SELECT * FROM directory", 1); err == nil {
			t.Error("a rule can read the table directory")
		}
		return s.Define(t.Context(), "CREATE TEMP VIEW system AS SELECT 1")
	}))
}
