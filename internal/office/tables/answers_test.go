package tables_test

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/office/tables"
)

const (
	townsTable    = "Name,Description,Grade\nPermit check,Compares applications.,A\nBin forecast,Predicts full bins.,B\n"
	railwaysTable = "Name,Description,Grade\nPlatform watcher,Finds people.,A\nFare checker,Flags dodgers.,B\n"
)

// bring opens a table under a name, with its own mapping if the folder has one, and makes its first plan.
func bring(t *testing.T, folder, name, content string, hasPerson bool) *tables.Sheet {
	t.Helper()
	s := newSheet(folder, name, []byte(content))
	s.HasPerson, s.IsChosen = hasPerson, hasPerson
	check(t, s.Read(&mapping.Mapping{}))
	draftsOf(t, s)
	return s
}

func answerAndCommit(t *testing.T, s *tables.Sheet, answers map[mapping.RowQuestion]mapping.RowAnswer) {
	t.Helper()
	for q, a := range answers {
		s.AnswerRows(s.In.Mapping, q, a)
	}
	check(t, draftsOf(t, s).Commit())
}

func TestAPlainYesBelongsToOneTable(t *testing.T) {
	type answers = map[mapping.RowQuestion]mapping.RowAnswer
	yes := mapping.RowAnswer{All: true}
	rule := mapping.RowAnswer{Column: "Grade", Values: map[string]bool{"A": true, "B": false}}
	folder := t.TempDir()
	answerAndCommit(t, bring(t, folder, "town.csv", townsTable, true), answers{mapping.Ours: yes, mapping.Public: yes, mapping.Have: rule})

	for _, hasPerson := range []bool{false, true} {
		railway := bring(t, folder, "railway.csv", railwaysTable, hasPerson)
		if diff := cmp.Diff(answers{mapping.Have: rule}, railway.In.Mapping.RowAnswers); diff != "" {
			t.Errorf("another table with the same headers, with a person: %t (-want +got):\n%s", hasPerson, diff)
		}
		if draftsOf(t, railway).Run.IsPublic {
			t.Errorf("the drafts of another table, with a person: %t, need no review", hasPerson)
		}
	}
}

func TestEachCardKeepsItsOwnAnswers(t *testing.T) {
	c, folder := newCity(t), t.TempDir()
	isOurs := map[string]bool{townsTable: true, railwaysTable: false}
	for content, yes := range isOurs {
		s := bring(t, folder, "list.csv", content, true)
		s.AnswerRows(s.In.Mapping, mapping.Ours, mapping.RowAnswer{All: yes})
		c.update(s)
	}

	for content, want := range isOurs {
		s := bring(t, folder, "next year.csv", content, true)
		_, drafts := c.update(s)
		if got, isAnswered := s.In.Mapping.RowAnswers[mapping.Ours]; !isAnswered || got.All != want || drafts > 0 {
			t.Errorf("%q gives %d drafts and the answer %+v, want none and %t", content, drafts, got, want)
		}
	}
}

func TestAPersonsYesIsSavedAsAsk(t *testing.T) {
	for yaml, want := range map[string]string{"": "ask", "public: ask": "ask", "public: yes": "yes", "public: no": "ask"} {
		s := openSheet(t, t.TempDir(), "", []byte(townsTable), yaml)
		s.AnswerRows(s.In.Mapping, mapping.Public, mapping.RowAnswer{All: true})
		if got := string(s.In.Mapping.Format(nil)); !strings.Contains(got, "public: "+want+"\n") {
			t.Errorf("a yes after %q gives:\n%s\nwant public: %s", yaml, got, want)
		}
	}
}
